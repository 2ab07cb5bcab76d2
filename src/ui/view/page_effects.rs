//! Keeps the browser in step with the state: address, focus, preferences, timer and live region.

use gloo_timers::callback::Timeout;
use yew::{NodeRef, hook, use_effect, use_effect_with, use_mut_ref, use_node_ref, use_state};

use super::story::vote;
use crate::ui::browser::dispatch::StateProps;
use crate::ui::browser::live_region::LiveRegion;
use crate::ui::state::action::StoryAction;
use crate::ui::state::address::Route;
use crate::ui::state::script::Content;
use crate::ui::state::settings::PageSettings;
use crate::ui::state::{Action, State};
use crate::ui::{browser, strings};

/// The URL tracks the state, so that a reload or a copied link restores it.
#[hook]
pub fn use_address(state: &State) {
    let moving = state.playback.playing || state.editing.drag.is_some() || state.editing.tuning;
    use_effect_with((!moving).then(|| Route::of(state)), |hash| {
        if let Some(hash) = hash {
            browser::replace_hash_soon(hash.clone());
        }
    });
    use_effect_with(strings::page_title(&state.lesson.title), |title| {
        browser::set_title(title);
        browser::forget_address
    });
}

/// Puts the focus where the next key belongs: on a question, or else on the main button.
#[hook]
pub fn use_focus(state: &State) {
    let own_tools = state.workbench || state.dialog.is_some();
    use_effect_with((state.asked(), state.presenter.present), move |(asked, in_class)| {
        if asked.is_some() && !own_tools {
            browser::offer_focus(&if *in_class { vote::field_id(0) } else { "question".into() });
        }
    });
    // Each of these can remove the focused control.
    let story = &state.story;
    let shown = (story.slide, story.pace, story.run_id, state.shows_slide());
    let around = (state.presenter.present, state.notices.notes.len(), state.answers.trays.clone());
    use_effect_with((shown, around), |_| browser::keep_focus("main"));
}

/// Applies the setting for waiting. Remembers the workbench switch, hands and a finished lesson.
#[hook]
pub fn use_preferences(props: &StateProps) {
    let (state, to) = (&props.state, props.to.clone());
    use_effect_with((browser::settings().wait, state.story.always_waits), move |(wanted, now)| {
        if wanted != now {
            to.dispatch(Action::Story(StoryAction::Wait(*wanted)));
        }
    });
    // A link or a task that opens the workbench does not change the learner's choice.
    let for_task = state.tasks.level.is_some();
    let last = use_mut_ref(|| state.workbench);
    use_effect_with(state.workbench, move |open| {
        if last.replace(*open) != *open && !for_task {
            browser::change_settings(PageSettings { workbench: *open, ..browser::settings() });
        }
    });
    let voted = state.clone();
    use_effect_with(state.answers.hands.clone(), move |_| browser::tab_memory::keep_hands(&voted));
    let finished = (state.slide().content == Content::End && state.own_file.is_none())
        .then(|| state.lesson.id.clone());
    use_effect_with(finished, |finished| finished.iter().for_each(|id| browser::mark_done(id)));
}

/// Tells the story when the time to read a slide is over.
#[hook]
pub fn use_reading_time(props: &StateProps) {
    let to = props.to.clone();
    use_effect_with((props.state.story.slide, props.state.reading_ms()), move |&(slide, ms)| {
        let read = move || to.dispatch(Action::Story(StoryAction::Read(slide)));
        let timer = ms.map(|ms| Timeout::new(ms, read));
        move || drop(timer)
    });
}

/// Connects the announcer to the live region, and returns the region's node reference.
#[hook]
pub fn use_live_region(props: &StateProps) -> NodeRef {
    let said = use_node_ref();
    let speaker = use_state(|| LiveRegion::new(said.clone()));
    let props = props.clone();
    use_effect(move || speaker.hear(&props.state, &props.to));
    said
}
