//! The lesson page: owns the state and arranges the regions. `lesson_page.css` has their sizes.

use lockscope_cluster::fix;
use lockscope_core::internal::Check;
use lockscope_core::run::parse_edit;
use lockscope_lesson::Defence;
use lockscope_narrate::isolated;
use lockscope_state::action::{EditAction, PageAction, PresentAction};
use lockscope_state::{Action, State, strings};
use yew::prelude::*;

use super::header::lesson_header;
use super::page_effects::{
    use_address, use_focus, use_handout, use_live_region, use_preferences, use_question_guard,
};
use super::shortcuts::use_shortcuts;
use super::stage::pictures::stage;
use super::stage::timeline::timeline;
use super::stage::verdict::verdict;
use super::story::controls::story_controls;
use super::story::words::words;
use super::widgets::toggle_with_subtitle;
use super::workbench_chunk::{self, use_workbench_chunk};
use crate::browser::animation::{Nodes, use_animation};
use crate::browser::dispatch::{Shared, StateProps, on_click, use_page};
use crate::browser::storage::{has_work, keeping, use_store};

#[derive(Properties, PartialEq)]
pub struct LessonPageProps {
    pub state: Shared<State>,
}

#[component]
pub fn LessonPage(opened: &LessonPageProps) -> Html {
    let (page, waiting) = use_page(&opened.state);
    let (props, StateProps { state, to }) = (&page, &page);
    let (nodes, animation) = use_animation(props, None, true);
    use_store(state, to);
    let is_returning = *use_memo((), |()| has_work());
    let has_begun = use_address(state) || is_returning;
    let is_unkept = keeping().is_some();
    use_workbench_chunk(has_begun || is_unkept || state.shown_sweep().is_some(), waiting, to);
    let (chunk, waits) = (workbench_chunk::loaded(), waiting > 0);
    use_focus(state);
    use_preferences(props);
    use_question_guard(props);
    use_shortcuts(props);
    let (said, handout) = (use_live_region(props), use_handout(state));
    let layout = match (state.presenter.present, state.workbench) {
        (true, _) => Some("present"),
        (false, true) => Some("with-workbench"),
        (false, false) => state.tasks.level.map(|_| "with-goal"),
    };
    html! {
        <div class={classes!("lesson", layout)} lang="en">
            { handout }
            if !state.presenter.present {
                { lesson_header(props) }
            }
            { link_notes(props) }
            if let Some(chunk) = chunk.filter(|_| is_unkept) {
                { (chunk.storage_warning)(props) }
            }
            <main
                id="lesson"
                tabindex="-1"
                data-stage=""
                data-slide={state.slide().content.id(&state.lesson)}
                data-playing={state.playback.playing.then_some("")}
            >
                { words(props) }
                { story_controls(props) }
                if let Some(chunk) = chunk.filter(|_| layout == Some("with-goal")) {
                    { (chunk.goal)(state) }
                }
                { stage(props, &nodes, animation.clone()) }
                { news(props, &nodes) }
                if let Some(chunk) = chunk {
                    { (chunk.workbench)(props, animation) }
                }
            </main>
            <p
                role="status"
                aria-live="polite"
                aria-atomic="true"
                class="aloud"
                id="said"
                ref={said}
            />
            if let Some(words) = state.notices.notice {
                <p class="notice" aria-hidden="true">{ words }</p>
            }
            if waits {
                <p class="notice waiting" role="status">{ strings::LOADING }</p>
            }
            if state.presenter.blank {
                <button
                    type="button"
                    class="blank"
                    aria-label={strings::END_BLANK}
                    onclick={on_click(to, Action::Present(PresentAction::Blank(false)))}
                />
            }
            if let Some(chunk) = chunk {
                { (chunk.dialogs)(props) }
            }
        </div>
    }
}

/// The strip under the picture. It has the switch, so that a fix and its result share the screen.
fn news(props: &StateProps, nodes: &Nodes) -> Html {
    let StateProps { state, to } = props;
    let offered =
        state.offered_defence().filter(|_| !state.workbench && state.tasks.level.is_none());
    // A task has its own *Undo*, and the story has *Back*.
    let is_own_run = !state.shows_slide() && state.tasks.level.is_none();
    let switch = |index, defence: &Defence| {
        let onclick = on_click(to, Action::Edit(EditAction::Defend(index)));
        let check = parse_edit(&defence.edit.text, &[]).ok().and_then(|edit| {
            let (key, value, _) = edit.setting()?;
            Check::set_by(key, value)
        });
        let how = check
            .filter(|_| defence.title == fix::TITLE)
            .map(|check| fix::subtitle(&state.show.run, check));
        let is_on = state.edits.contains(&defence.edit.text);
        toggle_with_subtitle(&defence.title, &how.unwrap_or_default(), is_on, onclick)
    };
    html! {
        <section class="news" aria-label={strings::RESULT}>
            <div class="news-line">
                { verdict(props) }
                // The sandbox's style sheet shows this in place of the verdict while a draft waits.
                if state.is_sandbox() {
                    <p class="picture-is-old">{ strings::PICTURE_IS_OLD }</p>
                }
                if let Some((index, defence)) = offered {
                    { switch(index, defence) }
                }
            </div>
            { timeline(props, nodes, is_own_run) }
        </section>
    }
}

/// Lists the problems with the opened link until the learner dismisses them.
fn link_notes(StateProps { state, to }: &StateProps) -> Html {
    let onclick = on_click(to, Action::Page(PageAction::HideLinkNotes));
    html! {
        if !state.notices.notes.is_empty() {
            <section class="note about-link" role="alert" aria-labelledby="about-link">
                <h2 id="about-link">{ strings::LINK_TITLE }</h2>
                <ul>
                    for note in &state.notices.notes {
                        <li>{ isolated(note) }</li>
                    }
                </ul>
                <button type="button" class="plain" {onclick}>{ strings::CLOSE }</button>
            </section>
        }
    }
}
