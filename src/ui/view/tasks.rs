//! The task views: guidance levels, the current task, manual token sending and the progress
//! checklist.

use web_sys::{MouseEvent, SubmitEvent};
use yew::{Callback, Html};

use super::prose::kicker;
use super::widgets::icon;
use crate::lesson::Level;
use crate::ui::browser::dispatch::StateProps;
use crate::ui::browser::html::html;
use crate::ui::state::Action;
use crate::ui::state::action::{EditAction, TaskAction};
use crate::ui::state::tasks::StepStatus;
use crate::ui::{browser, strings};

const TICK: &str = "M4 10.5l4 4 8-9";
const RING: &str = "M10 4a6 6 0 100 12 6 6 0 000-12z";

/// The buttons for the guidance levels, from worked example to goal only.
pub fn levels(props: &StateProps) -> Html {
    let state = &props.state;
    let level = |level: Option<Level>| {
        let to = props.to.clone();
        let onclick = Callback::from(move |_: MouseEvent| {
            to.dispatch(Action::Task(TaskAction::Level(level)))
        });
        let pressed = (state.tasks.level == level).to_string();
        html! { <button type="button" aria-pressed={pressed} {onclick}>{ strings::level(level) }</button> }
    };
    let there = |l: &Level| state.lesson.task(*l).is_some();
    let tasks: Vec<Level> = Level::ALL.into_iter().filter(there).collect();
    if tasks.is_empty() {
        return html! {};
    }
    html! {
        <div class="segments levels" role="group" aria-label={strings::LEVELS}>
            { level(None) }
            { for tasks.into_iter().map(|l| level(Some(l))) }
        </div>
    }
}

/// A status icon with equivalent text.
fn sign(done: bool, word: &'static str) -> Html {
    let class = if done { "sign done" } else { "sign" };
    html! { <span {class}>{ icon(if done { TICK } else { RING }) }<span>{ word }</span></span> }
}

fn hint(words: Option<&String>) -> Html {
    html! {
        if let Some(words) = words {
            <details><summary>{ strings::HINT }</summary><p>{ words }</p></details>
        }
    }
}

/// The task card: the goal, the status of each step, and optional help.
pub fn task(props: &StateProps) -> Html {
    let state = &props.state;
    let Some((index, task)) = state.task() else { return html! {} };
    let steps = task.steps.iter().enumerate().map(|(i, step)| {
        let status = state.status(i);
        let word = status.label();
        html! {
            <li key={i}>
                { sign(status != StepStatus::Open, word) }
                <span>{ &step.text }</span>
                { hint(step.hint.as_ref()) }
            </li>
        }
    });
    let reached = state.at_goal();
    let solved = state.tasks.solved.get(index) == Some(&true);
    let to = props.to.clone();
    let onclick = Callback::from(move |_: MouseEvent| {
        to.dispatch(Action::Task(TaskAction::Solve));
        // The button goes away; the focus stays in the card.
        browser::focus("task-title");
    });
    let word = match (reached, solved) {
        (true, _) => strings::GOAL_IN_THIS_RUN,
        (false, true) => strings::GOAL_IN_ANOTHER_RUN,
        _ => strings::GOAL_OPEN,
    };
    html! {
        <section class="card task" aria-labelledby="task-title">
            <p class="kicker">{ kicker(state, true) }</p>
            <h1 id="task-title" tabindex="-1">{ strings::level(state.tasks.level) }</h1>
            <p class="goal">{ &task.goal }</p>
            if !task.steps.is_empty() { <ol class="steps">{ for steps }</ol> }
            <p class="reached">{ sign(reached, word) }</p>
            { hint(task.hint.as_ref()) }
            if reached {
            } else if state.shows_solution() {
                <p class="note">{ strings::SOLUTION_SHOWN }</p>
            } else {
                <p><button type="button" class="link" {onclick}>{ strings::SHOW_SOLUTION }</button></p>
            }
        </section>
    }
}

/// The form that sends a token to the resource at the playhead, if the lesson offers it.
pub fn by_hand(props: &StateProps) -> Html {
    let state = &props.state;
    if !state.lesson.faults.iter().any(|f| f == "send") {
        return html! {};
    }
    let to = props.to.clone();
    let onsubmit = Callback::from(move |event: SubmitEvent| {
        event.prevent_default();
        if let Ok(token) = browser::typed("token").unwrap_or_default().parse() {
            to.dispatch(Action::Edit(EditAction::Send(token)));
        }
    });
    html! {
        <form class="by-hand" {onsubmit}>
            <label for="token">{ strings::SEND_A_TOKEN }</label>
            <input type="number" id="token" min="0" max="999999" step="1" required=true value="42" />
            <button type="submit" class="plain">{ strings::SEND }</button>
        </form>
    }
}

/// The closing checklist of completed and open exercises.
pub fn yours(props: &StateProps) -> Html {
    let state = &props.state;
    let said = state.said.iter().filter(|s| s.is_some()).count();
    let all = state.said.len();
    let tasks = state.lesson.tasks.iter().zip(&state.tasks.solved).map(|(task, solved)| {
        let (to, level) = (props.to.clone(), Some(task.level));
        let onclick = Callback::from(move |_: MouseEvent| {
            to.dispatch(Action::Task(TaskAction::Level(level)));
            browser::focus_soon("task-title");
        });
        html! {
            <li>
                { sign(*solved, strings::done_or_open(*solved)) }
                <button type="button" class="link" {onclick}>{ strings::level(level) }</button>
            </li>
        }
    });
    let sorted = state.cards.said.iter().flatten().count();
    let cards = state.lesson.cards.len();
    let title = if state.finished() { strings::FINISHED } else { strings::STILL_YOURS };
    html! {
        <>
            <h2>{ title }</h2>
            <ul class="yours">
                if all > 0 {
                    <li>
                        { sign(said == all, strings::done_or_open(said == all)) }
                        <span>{ strings::predictions(said, all) }</span>
                    </li>
                }
                if cards > 0 {
                    <li>
                        { sign(sorted == cards, strings::done_or_open(sorted == cards)) }
                        <span>{ strings::cards_sorted(sorted, cards) }</span>
                    </li>
                }
                { for tasks }
            </ul>
        </>
    }
}
