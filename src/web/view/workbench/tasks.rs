//! The task views: the current task, the buttons that open tasks, and sending a token by hand.

use lockscope_lesson::LessonTask;
use lockscope_narrate::isolated;
use lockscope_state::action::{EditAction, TaskAction};
use lockscope_state::tasks::StepStatus;
use lockscope_state::{Action, strings};
use yew::prelude::*;

use crate::browser;
use crate::browser::dispatch::StateProps;
use crate::view::widgets::icon;

const TICK: &str = "M4 10.5l4 4 8-9";
const RING: &str = "M10 4a6 6 0 100 12 6 6 0 000-12z";

/// A status icon with equivalent text.
fn sign(done: bool, word: &str) -> Html {
    let class = classes!("sign", done.then_some("done"));
    html! {
        <span {class}>
            { icon(if done { TICK } else { RING }) }
            <span>{ isolated(word) }</span>
        </span>
    }
}

fn hint(words: Option<&String>) -> Html {
    html! {
        if let Some(words) = words {
            <details>
                <summary>{ strings::HINT }</summary>
                <p>{ isolated(words) }</p>
            </details>
        }
    }
}

/// The task card: the goal, the status of each step, and optional help.
pub fn task(props: &StateProps) -> Html {
    let state = &props.state;
    let Some((_, task)) = state.task() else { return html! {} };
    html! {
        <section class="task" aria-labelledby="task-title">
            <h1 id="task-title" tabindex="-1">{ strings::level(state.tasks.level) }</h1>
            { goal(props, task) }
            { guidance(props, task) }
        </section>
    }
}

/// The task at the top of the workbench, for screens on which the workbench replaces the card.
pub fn task_in_brief(props: &StateProps) -> Html {
    let Some((_, task)) = props.state.task() else { return html! {} };
    html! {
        <div class="panel task-brief" id="task-brief" tabindex="-1">
            { goal(props, task) }
            <details>
                <summary>{ strings::STEPS_AND_HINTS }</summary>
                { guidance(props, task) }
            </details>
        </div>
    }
}

/// Focuses the task where it is visible. A hidden element takes no focus.
fn focus_task() {
    browser::focus_soon("task-brief");
    browser::focus_soon("task-title");
}

fn goal(props: &StateProps, task: &LessonTask) -> Html {
    html! {
        <>
            <p class="goal">{ isolated(&task.goal) }</p>
            <p class="reached">{ sign(props.state.at_goal(), &props.state.goal_status()) }</p>
        </>
    }
}

/// The steps, the hints, the solution and the way back.
fn guidance(props: &StateProps, task: &LessonTask) -> Html {
    let state = &props.state;
    let steps = task.steps.iter().enumerate().map(|(i, step)| {
        let status = state.status(i);
        let word = status.label();
        html! {
            <li>
                { sign(status != StepStatus::Open, word) }
                <span>{ isolated(&step.text) }</span>
                { hint(step.hint.as_ref()) }
            </li>
        }
    });
    // Both buttons disappear when pressed, so each passes the focus on.
    let to = props.to.clone();
    let solve = Callback::from(move |_: MouseEvent| {
        to.dispatch(Action::Task(TaskAction::Solve));
        focus_task();
    });
    let to = props.to.clone();
    let leave = Callback::from(move |_: MouseEvent| {
        to.dispatch(Action::Task(TaskAction::Level(None)));
        browser::focus_soon("main");
    });
    let open = !state.at_goal();
    html! {
        <>
            if !task.steps.is_empty() {
                <ol class="steps">{ for steps }</ol>
            }
            { hint(task.hint.as_ref()) }
            if open && state.shows_solution() {
                <p class="note">{ strings::SOLUTION_SHOWN }</p>
            }
            <p class="pair">
                if open && !state.shows_solution() {
                    <button type="button" class="link" onclick={solve}>
                        { strings::SHOW_SOLUTION }
                    </button>
                }
                <button type="button" class="link" onclick={leave}>
                    { strings::LEAVE_TASK }
                </button>
            </p>
        </>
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
        <form class="panel by-hand" {onsubmit}>
            <label for="token">{ strings::SEND_A_TOKEN }</label>
            <input
                type="number"
                id="token"
                min="0"
                max="999999"
                step="1"
                required=true
                value="42"
            />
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
            focus_task();
        });
        let current = (state.tasks.level == level).then_some("true");
        html! {
            <button type="button" class="plain" aria-current={current} {onclick}>
                if *solved {
                    { sign(true, strings::STEP_DONE) }
                    { " " }
                }
                { strings::level(level) }
            </button>
        }
    });
    html! { <div class="acts task-links">{ for links }</div> }
}
