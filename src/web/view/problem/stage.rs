//! Plays a run of the learner's programs. The cluster takes presses as in a lesson.

use lockscope_cluster::Caption;
use lockscope_narrate::{EvidenceRow, Tone};
use lockscope_problem::RoleMark;
use lockscope_state::action::PlaybackAction;
use lockscope_state::page::layout::Layout;
use lockscope_state::print::printed_slides;
use lockscope_state::problem::variables::{ClientVariables, client_variables};
use lockscope_state::problem::{PackedProblem, client_marks};
use lockscope_state::stage::caption_markup::caption_markup;
use lockscope_state::strings::{PICTURE_IS_OLD, problem as strings};
use lockscope_state::{Action, State};
use yew::prelude::*;

use crate::browser;
use crate::browser::animation::use_animation;
use crate::browser::dispatch::{Shared, use_page};
use crate::browser::svg_nodes::node;
use crate::view::dialogs::current::dialogs;
use crate::view::frame::{self, Stage};
use crate::view::page_effects::use_live_region;
use crate::view::stage::classroom::Classroom;
use crate::view::terms::with_terms;
use crate::view::translation::translatable;

/// Where the clients are at the playhead, and what they know.
#[derive(Clone, Default, PartialEq)]
pub struct Replay {
    pub marks: Vec<RoleMark>,
    pub clients: Vec<ClientVariables>,
    /// The learner has changed the run on the stage, for example with a fault.
    pub is_changed: bool,
}

#[derive(Properties, PartialEq)]
pub struct StageProps {
    pub packed: Shared<PackedProblem>,
    /// The stage begins with this state, and keeps it until its key changes.
    pub opened: Shared<State>,
    /// The learner has pressed *Play* for this stage.
    pub plays_at_once: bool,
    /// The row of the report that the learner has pressed last.
    pub chosen: Option<Shared<EvidenceRow>>,
    /// The route of the programs on stage. It repeats the attack if one is on stage.
    pub route: AttrValue,
    pub on_move: Callback<Replay>,
    /// Only if the editors have other programs by now: asks for a stage that plays those.
    pub on_renew: Option<Callback<()>>,
}

#[component]
pub fn ProblemStage(
    StageProps { packed, opened, plays_at_once, chosen, route, on_move, on_renew }: &StageProps,
) -> Html {
    let (page, _) = use_page(opened);
    let props = &page;
    let ((nodes, animation), said) = (use_animation(props, None, true), use_live_region(props));
    let (plays, playing) = (*plays_at_once, props.to.clone());
    use_effect_with((), move |()| {
        if plays {
            playing.dispatch(Action::Playback(PlaybackAction::Play));
        }
    });
    let (state, on_move) = (&props.state, on_move.clone());
    let (to, problem, names) = (props.to.clone(), packed.clone(), state.show().run.names().clone());
    use_effect_with(chosen.clone(), move |chosen| {
        let Some(row) = chosen else { return };
        to.dispatch(Action::Playback(PlaybackAction::GoTo(Some(row.event.0))));
        let role = row.line.and_then(|line| problem.problem.role_of(&names.node(line.client).id));
        reveal_row(role.zip(row.line.map(|line| line.index)));
    });
    let replay = Replay {
        marks: client_marks(&packed.problem, state, chosen.as_deref()),
        clients: client_variables(state),
        is_changed: state.show().run.compiled.edits != opened.show().run.compiled.edits,
    };
    use_effect_with(replay, move |replay| on_move.emit(replay.clone()));
    let (is_old, to) = (on_renew.is_some(), props.to.clone());
    use_effect_with(is_old && state.playback().playing, move |plays_old| {
        if *plays_old {
            to.dispatch(Action::Playback(PlaybackAction::Pause));
        }
    });
    let (route, printed) = (route.clone(), state.clone());
    let words = with_terms(state, node(&caption_markup(state, &caption(state, is_old), "")));
    let stage = Stage {
        page: props,
        nodes: &nodes,
        animation: &animation,
        options: state.cluster_options(),
        caption: frame::caption(&nodes, html! { <div class="caption-words">{ words }</div> }),
        tools: html! {
            <Classroom
                id={packed.problem.id.clone()}
                title={packed.problem.title.clone()}
                route={move |()| route.to_string()}
                slides={move |()| printed_slides::of_run(&printed)}
                on_open={props.to.doing(Action::Playback(PlaybackAction::Pause))}
            />
        },
        is_bare: false,
        has_undo: true,
        on_renew: on_renew.clone(),
    };
    translatable(html! {
        <>
            { stage.view() }
            <p role="status" aria-atomic="true" class="aloud" id="said" translate="yes" ref={said} />
            { dialogs(props) }
        </>
    })
}

/// Scrolls to a role's line. A phone has no room for both, and shows the stage.
fn reveal_row(place: Option<(usize, usize)>) {
    if browser::has_layout(Layout::Phone) {
        return browser::reveal("stage");
    }
    let Some((role, index)) = place else { return };
    let selector = format!(":nth-child({} of .role) [data-line='{}']", role + 1, index + 1);
    if let Some(line) = browser::document().and_then(|page| page.query_selector(&selector).ok()?) {
        browser::scroll_into_sight(&line);
    }
}

/// What has just happened, and how things stand.
fn caption(state: &State, is_old: bool) -> Caption {
    let of_run = state.caption();
    let text = if is_old {
        PICTURE_IS_OLD
    } else if let Some(notice) = state.page.notice() {
        notice
    } else if state.at_end() && of_run.tone != Tone::Harm {
        strings::ENDED
    } else if state.head().event.is_none() && !state.playback().playing {
        strings::BEFORE_PLAYING
    } else {
        return of_run;
    };
    Caption { tone: Tone::Calm, title: String::new(), text: text.into() }
}
