//! A lesson's buttons: the main one with *Previous*, and the tools beside the transport.

use lockscope_lesson::Level;
use lockscope_state::action::{
    PageAction, PresentAction, StoryAction, TaskAction, WorkbenchAction,
};
use lockscope_state::links::address::Route;
use lockscope_state::page::DialogKind;
use lockscope_state::page::layout::Layout;
use lockscope_state::story::Pace;
use lockscope_state::story::main_button::{MainButton, MainEffect};
use lockscope_state::story::script::Content;
use lockscope_state::{Action, State, strings};
use yew::prelude::*;

use super::challenge::Challenge;
use crate::browser;
use crate::browser::dispatch::{StateProps, on_click};
use crate::view::frame;
use crate::view::handlers::on_click_then;
use crate::view::widgets::{button, toggle};

/// Lets a button that leads out of the last lesson lead to the page that follows it, or else to the course.
pub fn with_tool(button: MainButton) -> MainButton {
    if !matches!(&button.effect, MainEffect::Visit(route) if route == "#/") {
        return button;
    }
    let then = browser::built("data-then").unwrap_or_default();
    let (label, page) = then
        .split_once(' ')
        .map_or((button.label, "#/lessons"), |(page, title)| (strings::next_slide(title), page));
    MainButton { label, effect: MainEffect::Visit(page.into()) }
}

/// The main button, with the ways on that only the site's build knows.
fn on_this_site(state: &State) -> MainButton {
    let next_challenge = Challenge::of(state).and_then(|challenge| challenge.way_on(state));
    next_challenge.unwrap_or_else(|| with_tool(state.main_button()))
}

/// Does what the main button says. While time runs, this skips or stops.
pub fn press_main(props: &StateProps) {
    match on_this_site(&props.state).effect {
        MainEffect::Do(action) => {
            // In a narrow window the workbench covers the words that the press leads to.
            if matches!(action, Action::Story(_))
                && props.state.workbench.is_open()
                && !browser::has_layout(Layout::Wide)
            {
                props.to.dispatch(Action::Workbench(WorkbenchAction::Open(false)));
            }
            props.to.dispatch(action);
        }
        MainEffect::Visit(fragment) => {
            if let Some(next) =
                props.state.lesson().next.as_ref().filter(|_| props.state.page.is_presenting())
            {
                browser::tab_memory::keep_way_back(&next.id, &Route::of(&props.state));
            }
            browser::visit(&fragment);
        }
    }
}

/// The click handler that goes to the next lesson, or to whatever else follows this one.
pub fn to_next_lesson(state: &State) -> Callback<MouseEvent> {
    let effect = with_tool(state.button_to_next_lesson()).effect;
    Callback::from(move |_| {
        if let MainEffect::Visit(fragment) = &effect {
            browser::visit(fragment);
        }
    })
}

/// The click handler that opens an exercise. Its button disappears, so the focus moves to the task.
pub fn open_task(level: Level, props: &StateProps) -> Callback<MouseEvent> {
    on_click_then(&props.to, Action::Task(TaskAction::Level(Some(level))), focus_task)
}

/// Focuses the task where it is visible. A hidden element takes no focus.
pub fn focus_task() {
    browser::focus_soon("task-brief");
    browser::focus_soon("task-title");
}

/// *Previous part*, if there is one.
pub fn previous_button(StateProps { state, to }: &StateProps) -> Html {
    html! {
        if state.can_go_back() && Challenge::of(state).is_none() {
            { button("quietly previous", on_click(to, Action::Story(StoryAction::Back)), strings::frame::PREVIOUS) }
        }
    }
}

/// The foot of the panel. A phone has no room there for *Previous part*.
pub fn story_controls(props: &StateProps, has_previous: bool) -> Html {
    html! {
        <>
            if has_previous {
                { previous_button(props) }
            }
            <>
                if props.state.offers_exercise() && !props.state.workbench.is_open() {
                    { button("plain to-exercise", open_task(Level::Help, props), strings::frame::TRY_EXERCISE) }
                }
            </>
            { main_button(props) }
        </>
    }
}

/// *Workbench*, *Present* and *Share*. The class view has only its way out.
pub fn story_tools(props: &StateProps, is_calm: bool) -> Html {
    let StateProps { state, to } = props;
    let present = |action| on_click(to, Action::Present(action));
    let workbench =
        on_click(to, Action::Workbench(WorkbenchAction::Open(!state.workbench.is_open())));
    html! {
        if state.page.is_presenting() {
            <button key="leave" type="button" class="quietly" data-fullscreen="leave" onclick={present(PresentAction::Leave)}>
                { strings::LEAVE }
            </button>
        } else {
            if !is_calm {
                { toggle(strings::WORKBENCH_SWITCH, state.workbench.is_open(), workbench) }
            }
            <button type="button" class="quietly" data-fullscreen="enter" onclick={present(PresentAction::Enter)}>
                { strings::PRESENT }
            </button>
            { share_button("quietly", props) }
        }
    }
}

/// The button that opens the share dialog.
pub fn share_button(class: &'static str, props: &StateProps) -> Html {
    let onclick = on_click(&props.to, Action::Page(PageAction::Dialog(Some(DialogKind::Share))));
    html! {
        <button type="button" {class} aria-haspopup="dialog" data-tool="" {onclick}>
            { strings::OPEN_SHARE }
        </button>
    }
}

fn main_button(props: &StateProps) -> Html {
    let state = &props.state;
    let pressed = props.clone();
    let decides = state.slide().stops && !state.playback().playing;
    let slide = state.story.slide();
    let on_press = Callback::from(move |event: MouseEvent| match event.detail() {
        0 => press_main(&pressed),
        // The second click of a double click must not pass a stop that the first has reached.
        2 if decides => {}
        _ => {
            // A new question ignores only keys, because a key may have been meant to skip.
            if pressed.state.story.pace() == Pace::Guard {
                pressed.to.dispatch(Action::Story(StoryAction::Read(slide)));
            }
            press_main(&pressed);
        }
    });
    let button = on_this_site(state);
    let is_unsorted = matches!(state.slide().content, Content::Card(card) if state.story.answers().trays[card].is_none());
    let is_way_out = (state.asked().is_some() || is_unsorted) && !state.page.is_presenting()
        || state.has_goal() && !state.deed_is_done()
        || button.effect == MainEffect::Do(Action::Task(TaskAction::Solve));
    let label = (!state.playback().playing).then_some(button.label);
    let on_skip = state.skip_action().map(|action| on_click(&props.to, action));
    frame::MainButton { label, is_way_out, on_press, on_skip }.view()
}
