//! The lesson page: owns the state and fills the frame. Cases and the sandbox use it too.

use lockscope_cluster::{Options, fix};
use lockscope_core::run::parse_edit;
use lockscope_core::systems::Check;
use lockscope_lesson::Defence;
use lockscope_narrate::isolated;
use lockscope_state::action::{EditAction, PageAction, PresentAction};
use lockscope_state::page::layout::Layout;
use lockscope_state::story::script::Content;
use lockscope_state::{Action, State, strings};
use yew::prelude::*;

use super::explore::is_exploring;
use super::frame::{Narration, Panel, Stage, caption};
use super::page_effects::{
    use_address, use_first_press, use_focus, use_folded_header, use_handout, use_hands,
    use_help_link, use_live_region, use_question_guard, use_root_attribute,
};
use super::saved_work_chunk::{self, use_saved_work};
use super::shortcuts::use_shortcuts;
use super::stage::steps::steps;
use super::stage::verdict::verdict;
use super::story::challenge::Challenge;
use super::story::contents::contents;
use super::story::controls::{previous_button, story_controls, story_tools};
use super::story::words::words;
use super::translation::translatable;
use super::widgets::{button, toggle_with_subtitle};
use super::workbench_chunk::{self, use_workbench_chunk};
use crate::browser::animation::{Animation, Nodes, use_animation};
use crate::browser::dispatch::{Shared, StateProps, on_click, use_page};
use crate::browser::storage::keeping;
use crate::browser::{self, has_layout, tab_memory, use_layout, use_reveal};

#[derive(Properties, PartialEq)]
pub struct LessonPageProps {
    pub state: Shared<State>,
}

/// Which controls the page has now.
struct Look {
    is_phone: bool,
    /// A story shows only the controls that its part asks for.
    is_calm: bool,
    /// See [`Stage::is_bare`].
    is_bare: bool,
    options: Options,
}

impl Look {
    fn of(state: &State, is_phone: bool) -> Look {
        let is_calm = state.has_story() && !state.workbench.is_open() && !is_exploring();
        // An exercise asks for the cards' buttons, and may ask for *Partition*.
        let is_bare = is_phone && is_calm && !state.task_needs(|edit| edit.fault.word == "cut");
        let options = match state.story.level() {
            None if is_calm => state.guided_cluster_options(),
            _ => state.cluster_options(),
        };
        Look { is_phone, is_calm, is_bare, options }
    }
}

#[component]
pub fn LessonPage(opened: &LessonPageProps) -> Html {
    let (page, waiting) = use_page(&opened.state);
    let page = use_saved_work(page);
    let (props, StateProps { state, to }) = (&page, &page);
    let (nodes, animation) = use_animation(props, None, true);
    // A button far from the picture, such as the sandbox's, may have started time.
    browser::use_reveal("stage", state.playback().playing.then_some(()));
    // A phone has the workbench's switch below its first screen.
    browser::use_reveal("stage", state.workbench.is_open().then_some(()));
    use_effect_with(state.workbench.is_open(), |is_open| tab_memory::keep_workbench(*is_open));
    use_address(state);
    use_workbench_chunk(state.is_near_a_tool(), waiting, to);
    let (chunk, waits) = (workbench_chunk::loaded(), waiting > 0);
    use_root_attribute("data-class-view", state.page.is_presenting());
    use_root_attribute("data-challenge", Challenge::of(state).is_some());
    use_focus(state);
    use_hands(&props.state);
    super::lesson_progress::use_progress(props);
    use_question_guard(props);
    use_shortcuts(props);
    use_help_link(to);
    use_reveal("words", has_layout(Layout::Low).then_some(state.story.slide()));
    let look = Look::of(state, use_layout(Layout::Phone));
    use_folded_header(!state.is_sandbox());
    use_first_press(props);
    let (said, handout) = (use_live_region(props), use_handout(state));
    let layout = match (state.page.is_presenting(), state.workbench.is_open()) {
        (true, _) => Some("present"),
        (false, true) => Some("with-workbench"),
        (false, false) => state.story.level().map(|_| "with-goal"),
    };
    let kind = if state.is_sandbox() { "has-editor" } else { "has-story" };
    let height = state.show().cluster().height_class();
    let height = if state.second_run().is_some() { Some("has-two-clusters") } else { height };
    let shows_summary = !state.is_sandbox()
        && !state.workbench.is_open()
        && state.shows_slide()
        && state.slide().content == Content::End;
    let on_screen = html! {
        <>
            { link_notes(props) }
            if let Some(chunk) = saved_work_chunk::loaded().filter(|_| keeping().is_some()) {
                { (chunk.warning)(props) }
            }
            <main
                id="lesson"
                class={classes!("stage-frame", kind, height, look.is_bare.then_some("is-bare"), shows_summary.then_some("shows-summary"))}
                tabindex="-1"
                data-stage=""
                data-slide={state.slide().content.id(state.lesson())}
                data-playing={state.playback().playing.then_some("")}
            >
                { panel(props, &nodes, &look) }
                { stage(props, &nodes, &animation, look) }
                if let Some(chunk) = chunk {
                    { (chunk.workbench)(props, animation) }
                }
            </main>
            <p role="status" aria-live="polite" aria-atomic="true" class="aloud" id="said" translate="yes" ref={said} />
            { overlays(props, waits) }
            if let Some(chunk) = chunk {
                { (chunk.dialogs)(props) }
            }
        </>
    };
    html! { <div class={classes!("lesson", layout)} lang="en">{ handout }{ translatable(on_screen) }</div> }
}

/// A short notice, and the blank screen of the class view.
fn overlays(StateProps { state, to }: &StateProps, waits: bool) -> Html {
    html! {
        <>
            if let Some(words) = state.page.notice() {
                <p class="notice" aria-hidden="true">{ words }</p>
            }
            if waits {
                <p class="notice waiting" role="status">{ strings::LOADING }</p>
            }
            if state.page.is_blank() {
                <button
                    type="button"
                    class="blank"
                    aria-label={strings::END_BLANK}
                    onclick={on_click(to, Action::Present(PresentAction::Blank(false)))}
                />
            }
        </>
    }
}

/// Whether the verdict is in a strip under the pictures. The sandbox's panel is full with its editor,
/// and in class the verdict is too large for the panel.
fn has_strip(state: &State) -> bool {
    state.is_sandbox() || state.page.is_presenting()
}

/// Whether the words take the room of the algorithm's steps.
fn has_long_words(state: &State) -> bool {
    let is_long = match state.slide().content {
        Content::Question(_) | Content::Feedback(_) | Content::End => true,
        Content::Opening => state.lesson().report.is_some(),
        _ => state.has_goal() && !state.pause_places().is_empty(),
    };
    is_long && state.shows_slide() || state.story.level().is_some()
}

fn panel(props: &StateProps, nodes: &Nodes, look: &Look) -> Html {
    let state = &props.state;
    let needs_legend = state.shows_full_picture() && state.cluster().is_none();
    let legend =
        workbench_chunk::loaded().filter(|_| needs_legend).map(|chunk| (chunk.legend)(state));
    let sandbox = workbench_chunk::loaded().filter(|_| state.is_sandbox());
    // Before the learner has tried anything, "Safe" would read as if the exercise were solved.
    let is_untried = state.is_at_start_of_task() && !state.stage.stepped() && state.at_end();
    // The same goes for a goal. On a phone, a question names the outcome itself, and needs the room.
    let is_asking = state.shows_slide() && state.has_goal() && !state.is_attempt()
        || look.is_phone && state.asked().is_some();
    let is_premature = is_untried || is_asking && !state.stage.stepped() && !state.is_travelling();
    let has_verdict = state.shown_sweep().is_none()
        && !state.shows_claims()
        && !has_strip(state)
        && !is_premature;
    let (legend_in_body, narration) = if state.is_sandbox() {
        (legend, None)
    } else {
        let caption = html! { if has_verdict { { caption(nodes, verdict(props)) } } };
        // The legend takes the room of the steps.
        let has_steps = !look.is_phone && !has_long_words(state);
        let steps = legend.or_else(|| has_steps.then(|| steps(state, &look.options)));
        // A phone has room for one of the two.
        let has_previous = look.is_bare && state.story.level().is_none();
        let previous = || html! { <div class="spare-room">{ previous_button(props) }</div> };
        let switch = fix_switch(props, look.is_calm).or_else(|| has_previous.then(previous));
        let switch = switch.unwrap_or_default();
        (None, Some(Narration { caption, switch, steps: steps.unwrap_or_default() }))
    };
    let panel = Panel {
        top: html! { if !state.is_sandbox() { { contents(props) } } },
        body: html! {
            <>
                { words(props) }
                if let Some(legend) = legend_in_body {
                    { legend }
                }
            </>
        },
        narration,
        body_key: format!("{} {}", state.story.slide(), strings::level(state.story.level())),
        options: html! {
            if let Some(chunk) = sandbox {
                { (chunk.variables)(state) }
                { fix_switch(props, false).unwrap_or_default() }
            }
        },
        foot: story_controls(props, !look.is_phone),
    };
    panel.view()
}

fn stage(page: &StateProps, nodes: &Nodes, animation: &Shared<Animation>, look: Look) -> Html {
    let state = &page.state;
    let stage = Stage {
        page,
        nodes,
        animation,
        options: look.options,
        is_bare: look.is_bare,
        caption: html! { if has_strip(state) { { caption(nodes, strip_words(page)) } } },
        tools: html! {
            if !look.is_bare || state.page.is_presenting() {
                if look.is_phone {
                    { previous_button(page) }
                }
                { story_tools(page, look.is_calm) }
            }
        },
        // A task has its own *Undo*, and the story has *Previous*.
        has_undo: !state.shows_slide() && state.story.level().is_none(),
        on_renew: None,
    };
    stage.view()
}

fn strip_words(page: &StateProps) -> Html {
    html! {
        <>
            { verdict(page) }
            // The sandbox's style sheet shows this in place of the verdict while a draft waits.
            if page.state.is_sandbox() {
                <p class="picture-is-old">{ strings::PICTURE_IS_OLD }</p>
            }
        </>
    }
}

/// The switch of the fix that the story offers. The workbench and a task have their own.
fn fix_switch(StateProps { state, to }: &StateProps, is_calm: bool) -> Option<Html> {
    let offered = if is_calm { state.taught_defence() } else { state.offered_defence() };
    let offered = offered.filter(|_| !state.workbench.is_open() && state.story.level().is_none());
    let switch = |index, defence: &Defence| {
        let onclick = on_click(to, Action::Edit(EditAction::Defend(index)));
        let check = parse_edit(&defence.edit.text, &[]).ok().and_then(|edit| {
            let (key, value, _) = edit.setting()?;
            Check::set_by(key, value)
        });
        let how = check
            .filter(|_| defence.title == fix::TITLE)
            .map(|check| fix::subtitle(&state.show().run, check));
        let is_on = state.edits().contains(&defence.edit.text);
        toggle_with_subtitle(&defence.title, &how.unwrap_or_default(), is_on, onclick)
    };
    offered.map(|(index, defence)| switch(index, defence))
}

/// Lists the problems with the opened link until the learner dismisses them.
fn link_notes(StateProps { state, to }: &StateProps) -> Html {
    let onclick = on_click(to, Action::Page(PageAction::HideLinkNotes));
    html! {
        if !state.page.link_notes().is_empty() {
            <section class="note about-link" role="alert" aria-labelledby="about-link">
                <h2 id="about-link">{ strings::LINK_TITLE }</h2>
                <ul>
                    for note in state.page.link_notes() {
                        <li>{ isolated(note) }</li>
                    }
                </ul>
                { button("plain", onclick, strings::CLOSE) }
            </section>
        }
    }
}
