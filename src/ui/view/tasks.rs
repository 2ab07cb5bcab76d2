//! The task views: guidance levels, the current task, manual token sending and the progress
//! checklist.

use web_sys::{MouseEvent, SubmitEvent};
use yew::{Callback, Html};

use super::widgets::icon;
use crate::ui::browser::dispatch::StateProps;
use crate::ui::browser::html::html;
use crate::ui::state::Action;
use crate::ui::state::action::{EditAction, TaskAction};
use crate::ui::state::tasks::StepStatus;
use crate::ui::{browser, strings};

const TICK: &str = "M4 10.5l4 4 8-9";
const RING: &str = "M10 4a6 6 0 100 12 6 6 0 000-12z";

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

/// Buttons that open the lesson's tasks, each with a mark once it is solved.
pub fn task_links(props: &StateProps) -> Html {
    let state = &props.state;
    if state.lesson.tasks.is_empty() {
        return html! {};
    }
    let links = state.lesson.tasks.iter().zip(&state.tasks.solved).map(|(task, solved)| {
        let (to, level) = (props.to.clone(), Some(task.level));
        let onclick = Callback::from(move |_: MouseEvent| {
            to.dispatch(Action::Task(TaskAction::Level(level)));
            browser::focus_soon("task-title");
        });
        let current = (state.tasks.level == level).then_some("true");
        html! {
            <button type="button" class="plain" aria-current={current} {onclick}>
                if *solved { { sign(true, strings::STEP_DONE) }{ " " } }
                { strings::level(level) }
            </button>
        }
    });
    html! { <div class="acts task-links">{ for links }</div> }
}
