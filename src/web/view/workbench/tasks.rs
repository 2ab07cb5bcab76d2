//! The task views: the goal, the means and the help, the buttons that open tasks, and sending a token by hand.

use lockscope_lesson::LessonTask;
use lockscope_narrate::isolated;
use lockscope_state::action::{EditAction, PageAction, StoryAction, TaskAction};
use lockscope_state::page::DialogKind;
use lockscope_state::page::layout::Layout;
use lockscope_state::story::main_button::MainEffect;
use lockscope_state::story::script::Content;
use lockscope_state::story::tasks::StepStatus;
use lockscope_state::{Action, State, strings};
use yew::prelude::*;

use super::fixes::{has_switches, switches};
use crate::browser::dispatch::{StateProps, on_click};
use crate::browser::{self, has_layout};
use crate::view::handlers::on_click_then;
use crate::view::homework::exercise::{ExerciseStatus, is_linked_run};
use crate::view::homework::in_task::{assignment_link, author, is_homework};
use crate::view::story::challenge::Challenge;
use crate::view::story::controls::{focus_task, to_next_lesson};
use crate::view::widgets::{TICK_ICON, button, icon, reveal_opened};

/// The words of a task: its goal, what is still missing, the means besides the cluster, and help.
pub fn task(props: &StateProps) -> Html {
    let state = &props.state;
    let Some((_, task)) = state.task() else { return html! {} };
    let challenge = Challenge::of(state);
    let title = challenge.as_ref().map_or(strings::level(state.story.level()), |own| &own.name);
    // Below a phone's switches, the hint would be out of sight.
    let leads_with_help = has_layout(Layout::Phone) && has_switches(state);
    html! {
        <section class={classes!("task", (!state.is_at_start_of_task()).then_some("is-begun"))} aria-labelledby="task-title">
            <h1 id="task-title" tabindex="-1">{ isolated(title) }</h1>
            if let Some(challenge) = &challenge {
                <p class="challenge-about">{ isolated(&challenge.about) }</p>
            }
            { author(is_linked_run(state)) }
            { goal(state, task) }
            if leads_with_help {
                { guidance(props, task) }
            }
            if !state.workbench.is_open() {
                { means(props) }
            }
            if !leads_with_help {
                { guidance(props, task) }
            }
            if is_homework() {
                { way_to_assignment(state) }
                <ExerciseStatus ..props.clone() />
            }
        </section>
    }
}

/// The goal and the learner's progress. It marks success explicitly, because a solved task often
/// has a red verdict.
fn goal(state: &State, task: &LessonTask) -> Html {
    let is_solved = state.has_solved();
    html! {
        <div class={classes!("task-goal", is_solved.then_some("is-solved"))}>
            if is_solved {
                <p class="solved">{ icon(TICK_ICON) }{ strings::SOLVED }</p>
            } else {
                <p class="goal">{ isolated(if state.at_goal() { strings::A_SOLUTION } else { &task.goal }) }</p>
            }
            <p class="reached">{ isolated(&progress(state)) }</p>
        </div>
    }
}

/// What the learner can do now, what their run lacks, or why it is a solution.
fn progress(state: &State) -> String {
    let remark = || state.remarks().pop().map(|remark| remark.title).unwrap_or_default();
    if state.at_goal() {
        state.solution_in_words()
    } else if state.shows_solution() {
        strings::SOLUTION_SHOWN.into()
    } else if let Some(hint) = state.hint_for_hand().filter(|_| state.awaits_hand()) {
        format!("{} {hint}", remark())
    } else if state.is_at_start_of_task() {
        how_to_begin(state).into()
    } else if state.playback().playing {
        remark()
    } else {
        state.goal_status()
    }
}

fn how_to_begin(state: &State) -> &'static str {
    if !state.task_needs(|edit| edit.setting().is_none()) {
        return strings::frame::CHANGE_A_SETTING;
    }
    match (state.task_needs_rows(), state.head().event) {
        (true, None) => strings::USE_YOUR_HAND,
        (true, Some(_)) => strings::PRESS_A_ROW,
        (false, _) => strings::PRESS_A_NAME,
    }
}

/// What the cluster has no button for.
fn means(props: &StateProps) -> Html {
    let StateProps { state, to } = props;
    let is_solution = state.shows_solution();
    let can_undo =
        !state.current.undo().past().is_empty() && (is_solution || !state.is_at_start_of_task());
    let undo = Action::Edit(EditAction::Undo);
    let add = Action::Page(PageAction::Dialog(Some(DialogKind::Fault(None))));
    // The main button would only give the solution away, so this is the one to press.
    let main_solves = state.main_button().effect == MainEffect::Do(Action::Task(TaskAction::Solve));
    let needs_fault =
        state.task_needs(|edit| edit.setting().is_none() && edit.fault.word != "send");
    let look = if main_solves && needs_fault { "primary" } else { "plain" };
    // Each button keeps its place, so that a second tap on Undo cannot start the task again.
    html! {
        <div class={classes!("means", (state.is_at_start_of_task() && !can_undo).then_some("is-untried"))}>
            { switches(props) }
            if state.task_needs(|edit| edit.fault.word == "send") {
                { by_hand(props) }
            }
            <p class="acts">
                <button type="button" class={look} aria-haspopup="dialog" onclick={on_click(to, add)}>
                    { strings::CHANGE_THE_RUN }
                </button>
                { button("plain", on_click(to, Action::Task(TaskAction::Restart)), strings::START_TASK_AGAIN) }
                <button
                    type="button"
                    class="plain"
                    aria-disabled={(!can_undo).then_some("true")}
                    onclick={can_undo.then(|| on_click(to, undo))}
                >
                    { if is_solution { strings::BACK_TO_OWN_RUN } else { strings::UNDO } }
                </button>
            </p>
        </div>
    }
}

/// The task at the top of the workbench, for screens on which the workbench replaces the card.
pub fn task_in_brief(props: &StateProps) -> Html {
    let Some((_, task)) = props.state.task() else { return html! {} };
    html! {
        <div class="panel task-brief" id="task-brief" tabindex="-1">
            { goal(&props.state, task) }
            { guidance(props, task) }
            if is_homework() {
                { way_to_assignment(&props.state) }
            }
        </div>
    }
}

/// The first step that the run lacks, with its hint, and then the hint for the whole task.
fn hint(state: &State, task: &LessonTask) -> Html {
    let mut steps = task.steps.iter().enumerate();
    let step = steps.find(|(index, _)| state.status(*index) == StepStatus::Open);
    let of_step = step.map(|(_, step)| {
        format!("{} {} {}", strings::STEP_OPEN, step.text, step.hint.as_deref().unwrap_or_default())
    });
    let hints = Vec::from_iter(of_step.iter().chain(&task.hint));
    html! {
        if !hints.is_empty() && !state.at_goal() {
            <details class="hint" ontoggle={reveal_opened}>
                <summary>{ strings::HINT }</summary>
                for words in hints {
                    <p>{ isolated(words) }</p>
                }
            </details>
        }
    }
}

/// Once a task is solved, its main button leads there.
fn way_to_assignment(state: &State) -> Html {
    html! {
        if !state.has_solved() {
            <p class="pair">{ assignment_link(None) }</p>
        }
    }
}

/// The hint and, outside homework, the solution and the way back.
fn guidance(props: &StateProps, task: &LessonTask) -> Html {
    if is_homework() {
        return hint(&props.state, task);
    }
    let state = &props.state;
    // Both buttons disappear when pressed, so each passes the focus on.
    let solve = on_click_then(&props.to, Action::Task(TaskAction::Solve), focus_task);
    let resume = Action::Story(StoryAction::Resume);
    let leave = on_click_then(&props.to, resume, || browser::focus_soon("main"));
    let open = !state.at_goal();
    let follows_summary = open && state.slide().content == Content::End;
    let main = state.main_button().effect;
    let main_leaves = main == MainEffect::Do(Action::Story(StoryAction::Resume));
    let main_solves = main == MainEffect::Do(Action::Task(TaskAction::Solve));
    html! {
        <>
            { hint(state, task) }
            <p class="pair">
                if open && !state.shows_solution() && !main_solves && !task.hides_solution {
                    { button("quietly", solve, strings::SHOW_SOLUTION) }
                }
                if follows_summary {
                    { button("quietly", to_next_lesson(state), strings::SKIP_EXERCISE) }
                } else if !main_leaves {
                    { button("quietly", leave, if Challenge::of(state).is_some() { strings::frame::OPEN_LESSON } else { strings::LEAVE_TASK }) }
                }
            </p>
        </>
    }
}

/// The form that sends a token to the resource at the playhead, if the lesson offers it.
pub fn by_hand(props: &StateProps) -> Html {
    let state = &props.state;
    if !state.lesson().faults.iter().any(|f| f == "send") {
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
                ~defaultValue="42"
            />
            <button type="submit" class="plain">{ strings::SEND }</button>
        </form>
    }
}
