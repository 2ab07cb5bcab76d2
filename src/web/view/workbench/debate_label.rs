//! The view of the label exercise. The learner pins a label on a design, and the first harmful
//! attack removes it.

use lockscope_documents as documents;
use lockscope_lesson::RunOutcome;
use lockscope_narrate::isolated;
use lockscope_state::action::DebateAction;
use lockscope_state::{Action, State, strings};
use yew::prelude::*;

use crate::browser::dispatch::{Dispatcher, StateProps, on_click};
use crate::browser::{self, pending};
use crate::view::handlers::on_click_then;
use crate::view::widgets::{button, named_button};

/// Runs the attacks one per timer callback, so that the page stays responsive.
#[hook]
pub fn use_trial(state: &State, to: &Dispatcher) {
    let tried =
        state.story.trial().as_ref().filter(|_| state.tries()).map(|trial| trial.outcomes.len());
    let to = to.clone();
    use_effect_with(tried, move |tried| {
        let next = tried.map(|_| {
            pending::after("attacks", 0, move || {
                to.dispatch(Action::Debate(DebateAction::TryAttack))
            })
        });
        move || drop(next)
    });
}

/// The label, the button that pins it, and what each attack did.
pub fn label(props: &StateProps) -> Html {
    let state = &props.state;
    let Some(pin) = state.lesson().pin.as_ref().filter(|_| state.story.level().is_none()) else {
        return html! {};
    };
    let trial = state.story.trial();
    let tries = state.tries();
    let (look, word) = match trial {
        None => (Some("loose"), strings::LOOSE),
        Some(trial) if !trial.stays() => (Some("fallen"), strings::FALLEN),
        Some(_) if tries => (None, strings::HOLDS),
        Some(_) => (None, strings::STAYS),
    };
    let on = state.lesson().defences.iter().zip(state.lesson().design(state.edits()));
    let on: Vec<&str> = on.filter(|(_, on)| *on).map(|(d, _)| d.title.as_str()).collect();
    let onclick = on_click(&props.to, Action::Debate(DebateAction::PinLabel));
    let all = pin.attacks.len();
    let attacks =
        (0..all).map(|i| attack(props, i, trial.and_then(|t| t.outcomes.get(i).copied())));
    let pin_words = match trial {
        None => strings::pin_it(&pin.label),
        Some(_) => strings::PIN_AGAIN.into(),
    };
    html! {
        <section class="panel pinning" id="pinning" aria-labelledby="pin-title">
            <h2 id="pin-title" tabindex="-1">{ strings::pin_title(&pin.label) }</h2>
            <p class="quiet">{ strings::pin_about(all) }</p>
            <p class="board">
                <span class={classes!("tag", look)}>
                    <span class="hole" aria-hidden="true" />
                    { isolated(&pin.label) }
                </span>
                { " " }
                <strong>{ word }</strong>
            </p>
            <p>{ strings::design(&on) }</p>
            <p>
                { button("plain", onclick, pin_words) }
            </p>
            if let Some(trial) = trial {
                { progress(state, trial.outcomes.len(), all) }
            }
            <ol class="attacks">
                { for attacks }
            </ol>
            if let Some(trial) = trial.filter(|_| !tries) {
                <p class="came-of">{ isolated(&state.came_of(trial)) }</p>
            }
        </section>
    }
}

fn progress(state: &State, done: usize, all: usize) -> Html {
    if !state.tries() {
        return html! {};
    }
    let words = strings::attack_of(done + 1, all);
    html! {
        <p>
            <progress aria-label={words.clone()} value={done.to_string()} max={all.to_string()} />
            { " " }
            { words }
        </p>
    }
}

/// Renders an attack, its outcome for this design, and a button that opens its run.
fn attack(props: &StateProps, index: usize, outcome: Option<RunOutcome>) -> Html {
    let title = props.state.attack_title(index);
    let word = outcome.as_ref().map_or(strings::NOT_TRIED, documents::withstood);
    let harm = outcome.is_some_and(|o| o.harmed());
    let show = Action::Debate(DebateAction::ShowAttack(index));
    let onclick = on_click_then(&props.to, show, || _ = browser::focus("stage"));
    html! {
        <li>
            <span>
                { isolated(title) }
                { ": " }
                <span class={if harm { "harm" } else { "quiet" }}>{ word }</span>
            </span>
            if outcome.is_some() {
                { named_button("quietly", strings::see_attack(title), onclick, strings::SHOW_ATTACK) }
            }
        </li>
    }
}
