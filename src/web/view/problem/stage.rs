//! Plays a run of the learner's programs. The cluster takes presses as in a lesson.

use lockscope_narrate::{Tone, isolated};
use lockscope_problem::RoleMark;
use lockscope_state::action::PlaybackAction;
use lockscope_state::main_button::MainEffect;
use lockscope_state::problem::{PackedProblem, client_marks};
use lockscope_state::strings::{PICTURE_IS_OLD, problem as strings};
use lockscope_state::{Action, State};
use yew::prelude::*;

use crate::browser::animation::use_player;
use crate::browser::dispatch::{PageStore, Shared, StateProps};
use crate::view::dialogs::current::dialogs;
use crate::view::page_effects::use_live_region;
use crate::view::stage::current::stage;
use crate::view::stage::picture_button::picture_button;
use crate::view::stage::timeline::timeline;
use crate::view::stage::verdict::tone_class;
use crate::view::story::controls::press_main;

#[derive(Properties, PartialEq)]
pub struct StageProps {
    pub packed: Shared<PackedProblem>,
    /// The stage begins with this state, and keeps it until its key changes.
    pub opened: Shared<State>,
    /// Gets the lines that the clients are at.
    pub on_move: Callback<Vec<RoleMark>>,
    /// Asks for a new stage, without the faults that the learner has added.
    pub on_reset: Callback<()>,
    /// Only if the editors have other programs by now: asks for a stage that plays those.
    pub on_renew: Option<Callback<()>>,
}

#[component]
pub fn ProblemStage(
    StageProps { packed, opened, on_move, on_reset, on_renew }: &StageProps,
) -> Html {
    let store = use_reducer(|| PageStore { state: opened.0.clone(), waiting: Vec::new() });
    let props = &StateProps { state: Shared(store.state.clone()), to: store.dispatcher() };
    let ((nodes, player), said) = (use_player(props), use_live_region(props));
    let (state, on_move) = (&props.state, on_move.clone());
    use_effect_with(client_marks(&packed.problem, state), move |marks| on_move.emit(marks.clone()));
    let (is_old, to) = (on_renew.is_some(), props.to.clone());
    use_effect_with(is_old && state.playback.playing, move |plays_old| {
        if *plays_old {
            to.dispatch(Action::Playback(PlaybackAction::Pause));
        }
    });
    let pressed = props.clone();
    let on_play =
        on_renew.clone().unwrap_or_else(|| Callback::from(move |()| press_main(&pressed)));
    html! {
        <>
            <div class="problem-run" inert={is_old}>{ stage(props, &nodes, player) }</div>
            <div class="news">
                <div class="news-line">
                    <button type="button" class="plain" id="play" onclick={on_play.reform(|_| ())}>
                        { isolated(&if is_old { strings::PLAY.into() } else { play_label(state) }) }
                    </button>
                    <p class="problem-remark">{ if is_old { PICTURE_IS_OLD.into() } else { remark(state) } }</p>
                    if state.edits != opened.edits && !is_old {
                        <button type="button" class="link" onclick={on_reset.reform(|_| ())}>{ strings::UNDO_MY_FAULTS }</button>
                    }
                    { picture_button(props) }
                </div>
                <div class="problem-run" inert={is_old}>{ timeline(props, &nodes) }</div>
                <p role="status" aria-atomic="true" class="aloud" id="said" ref={said} />
                { dialogs(props) }
            </div>
        </>
    }
}

fn play_label(state: &State) -> String {
    let button = state.main_button();
    if state.playback.playing || matches!(button.effect, MainEffect::Do(Action::Hand(..))) {
        return button.label;
    }
    if state.at_end() { strings::REPLAY } else { strings::PLAY }.into()
}

/// The last thing that has happened.
fn remark(state: &State) -> Html {
    let cluster = state.show.cluster();
    let last = cluster.remarks().iter().rfind(|remark| Some(remark.event) <= state.head.event);
    html! {
        if let Some(notice) = state.notices.notice {
            { notice }
        } else if state.at_end() && last.is_none_or(|remark| remark.tone != Tone::Harm) {
            { strings::ENDED }
        } else if let Some(remark) = last {
            <strong class={tone_class(remark.tone)}>{ isolated(&remark.title) }</strong>
            // A calm remark's text expects a lesson's program, and gives advice for that.
            if remark.tone != Tone::Calm {
                { " " }{ isolated(&remark.text) }
            }
        } else if state.head.event.is_none() && !state.playback.playing {
            <span class="quiet">{ strings::BEFORE_PLAYING }</span>
        }
    }
}
