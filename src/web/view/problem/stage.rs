//! Plays a run of the learner's programs. The cluster takes presses as in a lesson.

use lockscope_cluster::Caption;
use lockscope_narrate::{Tone, isolated};
use lockscope_problem::RoleMark;
use lockscope_state::action::PlaybackAction;
use lockscope_state::main_button::MainEffect;
use lockscope_state::problem::{PackedProblem, client_marks};
use lockscope_state::strings::{PICTURE_IS_OLD, problem as strings};
use lockscope_state::{Action, State};
use yew::prelude::*;

use crate::browser::animation::use_animation;
use crate::browser::dispatch::{Shared, use_page};
use crate::browser::svg_nodes::node;
use crate::view::dialogs::current::dialogs;
use crate::view::page_effects::use_live_region;
use crate::view::stage::classroom::Classroom;
use crate::view::stage::pictures::stage;
use crate::view::stage::timeline::timeline;
use crate::view::stage::verdict::tone_class;
use crate::view::story::controls::press_main;

#[derive(Properties, PartialEq)]
pub struct StageProps {
    pub packed: Shared<PackedProblem>,
    /// The stage begins with this state, and keeps it until its key changes.
    pub opened: Shared<State>,
    /// The learner has pressed *Play* for this stage.
    pub plays_at_once: bool,
    /// The route of the programs on stage. It repeats the attack if one is on stage.
    pub route: AttrValue,
    /// Gets the lines that the clients are at.
    pub on_move: Callback<Vec<RoleMark>>,
    /// Only if the editors have other programs by now: asks for a stage that plays those.
    pub on_renew: Option<Callback<()>>,
}

#[component]
pub fn ProblemStage(
    StageProps { packed, opened, plays_at_once, route, on_move, on_renew }: &StageProps,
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
    use_effect_with(client_marks(&packed.problem, state), move |marks| on_move.emit(marks.clone()));
    let (is_old, to) = (on_renew.is_some(), props.to.clone());
    use_effect_with(is_old && state.playback.playing, move |plays_old| {
        if *plays_old {
            to.dispatch(Action::Playback(PlaybackAction::Pause));
        }
    });
    let (pressed, route) = (props.clone(), route.clone());
    let on_play =
        on_renew.clone().unwrap_or_else(|| Callback::from(move |()| press_main(&pressed)));
    html! {
        <div class="problem-stage" data-stage="">
            <div class="problem-run" inert={is_old}>{ stage(props, &nodes, animation) }</div>
            <div class="news">
                <div class="news-line">
                    <button type="button" class="plain" id="play" onclick={on_play.reform(|_| ())}>
                        { isolated(&if is_old { strings::PLAY.into() } else { play_label(state) }) }
                    </button>
                    <p class="problem-remark">{ if is_old { PICTURE_IS_OLD.into() } else { remark(state) } }</p>
                    <Classroom
                        id={packed.problem.id.clone()}
                        title={packed.problem.title.clone()}
                        link_words={strings::COPY_RUN_LINK}
                        route={move |()| route.to_string()}
                        on_open={props.to.0.reform(|()| Action::Playback(PlaybackAction::Pause))}
                    />
                </div>
                <div class="problem-run" inert={is_old}>{ timeline(props, &nodes, true) }</div>
                <p role="status" aria-atomic="true" class="aloud" id="said" ref={said} />
                { dialogs(props) }
            </div>
        </div>
    }
}

fn play_label(state: &State) -> String {
    let button = state.main_button();
    if state.playback.playing || matches!(button.effect, MainEffect::Do(Action::Hand(..))) {
        return button.label;
    }
    if state.at_end() { strings::REPLAY } else { strings::PLAY }.into()
}

/// What has just happened, and how things stand.
fn remark(state: &State) -> Html {
    let cluster = state.show.cluster();
    let Caption { tone, title, text } = state.caption();
    let in_hues = |words: &str| Html::from_iter(cluster.with_hues(words).iter().map(node));
    html! {
        if let Some(notice) = state.notices.notice {
            { notice }
        } else if state.at_end() && tone != Tone::Harm {
            { strings::ENDED }
        } else if state.head.event.is_none() && !state.playback.playing {
            <span class="quiet">{ strings::BEFORE_PLAYING }</span>
        } else {
            <strong class={tone_class(tone)}>{ in_hues(&title) }</strong>{ " " }{ in_hues(&text) }
        }
    }
}
