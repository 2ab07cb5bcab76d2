//! Keeps the browser in step with the state: address, focus, preferences, timer, live region and
//! printing.

use lockscope_state::action::{PageAction, StoryAction};
use lockscope_state::links::address::Route;
use lockscope_state::page::DialogKind;
use lockscope_state::{Action, State, strings};
use yew::prelude::*;

use super::story::controls::press_main;
use super::story::vote;
use super::workbench_chunk;
use crate::browser::dispatch::{Dispatcher, Shared, StateProps};
use crate::browser::live_region::LiveRegion;
use crate::browser::{self, listen, pending, site, use_media};

/// The URL tracks the state, so that a reload or a copied link restores it. A lesson's plain address
/// stays until the learner moves on from the opening.
#[hook]
pub fn use_address(state: &Shared<State>) {
    let moving = state.playback().playing
        || state.current.editing().drag.is_some()
        || state.current.editing().tuning;
    let at_rest = (!moving).then_some(state);
    let opening = use_mut_ref(|| {
        at_rest.filter(|_| !site::route().contains('?')).map(|state| Route::of(state))
    });
    let mut opening = opening.borrow_mut();
    opening.take_if(|opening| {
        at_rest.is_none_or(|state| state.links_to_another_run() || Route::of(state) != *opening)
    });
    use_effect_with(at_rest.filter(|_| opening.is_none()).cloned(), |state| {
        // The page is drawn first. The link may need a simulation of its own, which would double the
        // time of a press.
        if let Some(state) = state.clone() {
            browser::replace_route_later(move || Route::of(&state));
        }
    });
    // A fault that the learner adds may start a long playback. A reload during it must not undo that.
    let (playing, last) = (state.clone(), use_mut_ref(|| state.edits().to_vec()));
    use_effect_with(state.edits().to_vec(), move |edits| {
        if last.replace(edits.clone()) != *edits
            && playing.playback().playing
            && !playing.shows_slide()
        {
            browser::replace_route_later(move || Route::to_carry_on(&playing));
        }
    });
    use_effect_with(strings::page_title(&state.lesson().title), |title| {
        browser::set_title(title);
        browser::forget_address
    });
}

/// Puts the focus where the next key belongs: on a question, or else on the main button.
#[hook]
pub fn use_focus(state: &State) {
    let own_tools = state.workbench.is_open() || state.page.dialog().is_some();
    use_effect_with((state.asked(), state.page.is_presenting()), move |(asked, in_class)| {
        if asked.is_some() && !own_tools {
            browser::offer_focus(&if *in_class { vote::field_id(0) } else { "question".into() });
        }
    });
    // Each of these can remove the focused control.
    let story = &state.story;
    let shown = (story.slide(), story.pace(), story.run_id(), state.shows_slide());
    let around = (
        state.page.is_presenting(),
        state.page.link_notes().len(),
        state.story.answers().trays.clone(),
    );
    use_effect_with((shown, around), |_| browser::keep_focus("main"));
}

/// Remembers a class's votes.
#[hook]
pub fn use_hands(state: &Shared<State>) {
    let voted = state.clone();
    use_effect_with(state.story.answers().hands.clone(), move |_| {
        browser::tab_memory::keep_hands(&voted)
    });
}

/// Sets an attribute on `<html>` while `is_on`, for the styles of what lies outside the program.
#[hook]
pub fn use_root_attribute(name: &'static str, is_on: bool) {
    let mark = move |is_on| {
        let root = browser::document().and_then(|document| document.document_element());
        let _ = root.map(|root| root.toggle_attribute_with_force(name, is_on));
    };
    use_effect_with(is_on, move |is_on| {
        mark(*is_on);
        move || mark(false)
    });
}

/// Folds a phone's header into the row above the picture, where only its menu stays.
#[hook]
pub fn use_folded_header(is_folded: bool) {
    use_effect_with(is_folded, |is_folded| {
        site::fold_header(*is_folded);
        || site::fold_header(false)
    });
}

/// Carries out a press that the static page's main button has taken while the program loaded.
#[hook]
pub fn use_first_press(props: &StateProps) {
    let props = props.clone();
    use_effect_with((), move |()| {
        if site::take_first_press() {
            press_main(&props);
        }
    });
}

/// Lets the header's *Help* open the dialog, so that the run stays on screen.
#[hook]
pub fn use_help_link(to: &Dispatcher) {
    use_effect_with(to.clone(), |to| {
        let to = to.clone();
        // A phone has the link in the header's menu.
        let header = browser::document().and_then(|page| page.query_selector(".top").ok()?);
        let listener = header.map(|header| {
            listen(&header, "click", move |event| {
                let target = event.target_dyn_into::<web_sys::Element>();
                if target.is_some_and(|link| link.matches("[href$='help.html']") == Ok(true)) {
                    event.prevent_default();
                    to.dispatch(Action::Page(PageAction::Dialog(Some(DialogKind::Help))));
                }
            })
        });
        move || drop(listener)
    });
}

/// Tells the story when a new question stops ignoring the main button.
#[hook]
pub fn use_question_guard(props: &StateProps) {
    let to = props.to.clone();
    use_effect_with((props.state.story.slide(), props.state.reading_ms()), move |&(slide, ms)| {
        let read = move || to.dispatch(Action::Story(StoryAction::Read(slide)));
        let timer = ms.map(|ms| pending::after("question", ms, read));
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

/// Renders the hand-out during printing. The hand-out must come first in the DOM, so that its
/// diagrams use its own SVG patterns. Patterns in hidden elements do not render.
///
/// Some browsers signal printing through the media query, others through the event.
#[hook]
pub fn use_handout(state: &State) -> Html {
    let media = use_media("print");
    let asked = use_state_eq(|| false);
    let setter = asked.setter();
    use_effect_with((), move |()| {
        let listeners = [("beforeprint", true), ("afterprint", false)].map(|(name, now)| {
            let setter = setter.clone();
            browser::listen_to_window(name, move |_| {
                setter.set(now);
                // The browser prints the DOM as it is when this handler returns.
                browser::flush_renders();
            })
        });
        move || drop(listeners)
    });
    let (prints, chunk) = (media || *asked, workbench_chunk::loaded());
    // Printing cannot wait for a download.
    use_effect_with(prints && chunk.is_none(), |on| site::print_static(*on));
    chunk.filter(|_| prints).map(|chunk| (chunk.handout)(state)).unwrap_or_default()
}
