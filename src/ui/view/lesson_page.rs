//! The lesson page: owns the state, lays out the panels and handles the keyboard.

use wasm_bindgen::JsCast;
use web_sys::{KeyboardEvent, MouseEvent};
use yew::{
    Callback, Html, Properties, UseStateHandle, UseStateSetter, component, hook, use_effect,
    use_effect_with, use_memo, use_mut_ref, use_node_ref, use_reducer, use_state, use_state_eq,
};

use super::branches::StorageWarning;
use super::debate_label::use_trial;
use super::handout::use_handout;
use super::header::{Header, HeaderProps};
use super::log::Log;
use super::program::Program;
use super::story::story_column;
use super::{diagram, inspector, perspective, presenter, timeline, verdict};
use crate::ui::browser::animation::{Nodes, Player};
use crate::ui::browser::component::part;
use crate::ui::browser::dispatch::{Dispatcher, PageStore, Shared, StateProps, on_click};
use crate::ui::browser::html::html;
use crate::ui::browser::live_region::LiveRegion;
use crate::ui::browser::storage::{keeping, use_store};
use crate::ui::browser::{self, Listener, use_media};
use crate::ui::state::action::{EditAction, PageAction, PresentAction, StoryAction};
use crate::ui::state::address::Route;
use crate::ui::state::keyboard::{KeyCommand, Press, command_for};
use crate::ui::state::model::{DialogKind, Panel};
use crate::ui::state::{Action, State};
use crate::ui::strings;

#[derive(Properties, PartialEq)]
pub struct LessonPageProps {
    pub state: Shared<State>,
}

#[component]
pub fn LessonPage(props: &LessonPageProps) -> Html {
    let first = props.state.clone();
    let model = use_reducer(move || PageStore(first.0));
    let to = model.dispatcher();
    let state = Shared(model.0.clone());
    let nodes = (*use_memo((), |()| Nodes::default())).clone();
    let narrow = use_media("(max-width: 71.24rem)");

    let player = {
        let (nodes, to, state) = (nodes.clone(), to.clone(), state.clone());
        use_state(move || Player::new(nodes, to, state))
    };
    {
        let (player, state) = ((*player).clone(), state.clone());
        use_effect(move || player.sync(&state));
    }
    let said = use_live_region(&state, &to);
    let tab = use_state_eq(|| 0_usize);
    use_surroundings(&state, &to);
    use_trial(&state, &to);
    use_sight_of_story(&state, *tab == 0);
    use_sight_of_picture(state.playback.playing && narrow);
    use_answer(state.selection.asked.is_some() && narrow, &tab);
    use_keys(&state, &to, &tab);
    let dialog = super::dialogs::dialogs(&StateProps { state: state.clone(), to: to.clone() });
    let page = StateProps { state: state.clone(), to: to.clone() };
    let stage = diagram::stage(&page, &nodes, Shared((*player).clone()));
    let class = if state.presenter.present { "lesson present" } else { "page lesson" };
    let paper = use_handout(&state);
    html! {
        <div {class}>
            { paper }
            if state.presenter.present {
                { presenter::view(&page, stage) }
            } else {
                { part::<Head>("head", HeadProps { to: to.clone() }) }
                { notes(&state, &to) }
                if keeping().is_some() {
                    { super::edition::edition_note(&state) }
                    { part::<StorageWarning>("unkept", StateProps { state: state.clone(), to: to.clone() }) }
                }
                { body(&page, stage, &nodes, narrow, &tab, Shared((*player).clone())) }
            }
            <p role="status" aria-live="polite" aria-atomic="true" class="aloud" id="said" ref={said}></p>
            if let Some(words) = state.notices.notice { <p class="notice" aria-hidden="true">{ words }</p> }
            { dialog }
        </div>
    }
}

/// Connects the announcer to the live region, and returns the region's node reference.
#[hook]
fn use_live_region(state: &Shared<State>, to: &Dispatcher) -> yew::NodeRef {
    let said = use_node_ref();
    let speaker = {
        let said = said.clone();
        use_state(move || LiveRegion::new(said))
    };
    let (speaker, state, to) = ((*speaker).clone(), state.clone(), to.clone());
    use_effect(move || speaker.hear(&state, &to));
    said
}

/// Scrolls to the top of the story when the beat or the question changes.
#[hook]
fn use_sight_of_story(state: &State, in_front: bool) {
    let told = (state.beat(), state.question(), state.looking(), state.strayed(), state.toward);
    let first = use_mut_ref(|| true);
    use_effect_with(told, move |_| {
        if !first.replace(false) && in_front {
            browser::to_top_of_story();
        }
    });
}

/// Scrolls the diagram back into view when playback starts.
#[hook]
fn use_sight_of_picture(plays: bool) {
    use_effect_with(plays, move |plays| {
        if *plays {
            browser::picture_in_sight();
        }
    });
}

/// In the tabbed layout, opens the log tab to show the answer to “why?”.
#[hook]
fn use_answer(asks: bool, tab: &UseStateHandle<usize>) {
    let tab = tab.setter();
    use_effect_with(asks, move |asks| {
        if *asks {
            tab.set(TABS.len() - 1);
            browser::reveal("why");
        }
    });
}

#[derive(Properties, PartialEq)]
struct HeadProps {
    to: Dispatcher,
}

/// The header with the lesson's buttons. As a separate component, it skips rendering during
/// playback.
#[component]
fn Head(props: &HeadProps) -> Html {
    let to = &props.to;
    let on_take = on_click(to, open(DialogKind::Share));
    let sender = to.clone();
    let on_change = Callback::from(move |()| {
        sender.dispatch(Action::Story(StoryAction::StopAtBeats(browser::settings().wait)))
    });
    let to = to.clone();
    let present =
        Callback::from(move |_: MouseEvent| to.dispatch(Action::Present(PresentAction::Enter)));
    let more = html! {
        <>
            <button type="button" class="quietly" aria-haspopup="dialog" onclick={on_take}>{ strings::EXPORT }</button>
            <button type="button" class="quietly to-wall" onclick={present}>{ strings::PRESENT }</button>
        </>
    };
    part::<Header>("header", HeaderProps { more, on_change })
}

/// Lists the problems with the opened link until the learner dismisses them.
fn notes(state: &State, to: &Dispatcher) -> Html {
    if state.notices.notes.is_empty() {
        return html! {};
    }
    let to = to.clone();
    let onclick = Callback::from(move |_: MouseEvent| {
        to.dispatch(Action::Page(PageAction::HideLinkNotes));
        browser::focus("lesson");
    });
    html! {
        <section class="note about-link" role="alert" aria-labelledby="about-link">
            <h2 id="about-link">{ strings::LINK_TITLE }</h2>
            <ul>{ for state.notices.notes.iter().map(|words| html! { <li>{ words }</li> }) }</ul>
            <button type="button" class="plain" {onclick}>{ strings::CLOSE }</button>
        </section>
    }
}

/// Syncs storage, URL, title, focus and scroll position with the state.
#[hook]
fn use_surroundings(state: &Shared<State>, to: &Dispatcher) {
    use_store(state, to);
    {
        // The URL tracks the state, so that a reload or a copied link restores it.
        let at_rest =
            (!state.playback.playing && state.editing.drag.is_none()).then(|| Route::of(state));
        use_effect_with(at_rest, |hash| {
            if let Some(hash) = hash {
                browser::replace_hash_soon(hash.clone());
            }
        });
        use_effect_with((), |()| browser::forget_address);
    }
    // The title also updates only when paused. Setting it takes as long as rendering a step.
    let step = (!state.playback.playing).then(|| state.show.step(state.head));
    use_effect_with((Shared(state.lesson.clone()), step), |(lesson, step)| {
        if let Some(step) = step {
            browser::set_title_soon(strings::page_title(&lesson.title, *step));
        }
    });

    {
        // Focus the lesson on opening, so that shortcuts work at once.
        let to = to.clone();
        use_effect_with((), move |()| {
            browser::focus("lesson");
            to.dispatch(Action::Story(StoryAction::StopAtBeats(browser::settings().wait)));
        });
    }
    // In presenter mode, focus the element that should receive the next key.
    use_effect_with((state.presenter.present, state.presenter.vote), move |(_, vote)| {
        browser::focus_soon(if vote.is_some() { "vote-title" } else { "lesson" });
    });
    // Another run can show different text at the same event.
    let words = (state.head.event, state.beat(), state.show.variant);
    let event = (state.presenter.present, state.presenter.vote, words, state.show.picture.width);
    use_effect_with(event, |event| {
        if event.0 {
            browser::fit("fits");
        }
    });
    // Scroll a question into view when playback stops for it.
    let asked = state.stopped.is_some_and(|why| why != strings::STOPPED_TO_TELL);
    // If the story text is hidden, also reveal the navigation buttons above the question.
    let place = if state.tells_story() { "predict" } else { "told" };
    use_effect_with((asked, state.playback.jumps), move |(asked, _)| {
        if *asked {
            browser::reveal(place);
        }
    });
}

/// Listens for keys on the window, because undo must work with any focus or none.
#[hook]
fn use_keys(state: &Shared<State>, to: &Dispatcher, tab: &UseStateHandle<usize>) {
    let hands = KeyTargets { to: to.clone(), tab: tab.setter() };
    use_effect_with(state.clone(), move |state| {
        let state = state.clone();
        let listener = browser::window().map(|window| {
            Listener::new(&window, "keydown", move |event| {
                if let Some(event) = event.dyn_ref::<KeyboardEvent>() {
                    hands.press(event, &state);
                }
            })
        });
        move || drop(listener)
    });
}

fn body(
    page: &StateProps,
    stage: Html,
    nodes: &Nodes,
    narrow: bool,
    tab: &UseStateHandle<usize>,
    player: Shared<Player>,
) -> Html {
    let (state, to) = (&page.state, &page.to);
    let in_perspective = state.selection.perspective.is_some();
    let side = super::workbench::workbench(page, player);
    if narrow {
        let beside = StateProps { state: state.clone(), to: to.clone() };
        return html! {
            <main class="work narrow" id="lesson" tabindex="-1">
                { stage }
                { timeline::timeline(page, nodes) }
                { verdict::verdict(page) }
                { tabs(&beside, tab) }
            </main>
        };
    }
    html! {
        <main class="work" id="lesson" tabindex="-1">
            <div class="words" id="words" tabindex="-1">
                if in_perspective {
                    { perspective::perspective_card(state, to) }
                } else {
                    { story_column(&StateProps { state: state.clone(), to: to.clone() }) }
                }
            </div>
            { stage }
            { timeline::timeline(page, nodes) }
            { side }
        </main>
    }
}

const TABS: [&str; 4] = [strings::STORY, strings::KNOWS_TAB, strings::PROGRAM, strings::HAPPENED];

/// Renders the side panels as tabs on a narrow page.
fn tabs(props: &StateProps, chosen: &UseStateHandle<usize>) -> Html {
    let now = **chosen;
    let setter = chosen.setter();
    let onkeydown = Callback::from(move |event: KeyboardEvent| {
        let next = match event.key().as_str() {
            "ArrowRight" => (now + 1) % TABS.len(),
            "ArrowLeft" => (now + TABS.len() - 1) % TABS.len(),
            _ => return,
        };
        event.prevent_default();
        setter.set(next);
        browser::focus(&format!("tab-{next}"));
    });
    let tabs = TABS.iter().enumerate().map(|(i, word)| {
        let setter = chosen.setter();
        let onclick = Callback::from(move |_: MouseEvent| setter.set(i));
        html! {
            <button type="button" key={i} role="tab" id={format!("tab-{i}")} aria-selected={(now == i).to_string()}
                aria-controls="tab-panel" tabindex={if now == i { "0" } else { "-1" }} {onclick}>{ *word }</button>
        }
    });
    let (state, to) = (props.state.clone(), props.to.clone());
    let panel = match now {
        0 if state.selection.perspective.is_some() => perspective::perspective_card(&state, &to),
        0 => story_column(&StateProps { state, to }),
        1 => inspector::knowledge(props),
        2 => part::<Program>("program", StateProps { state, to }),
        _ => part::<Log>("log", StateProps { state, to }),
    };
    let title = &props.state.lesson.title;
    html! {
        <div class="tabs">
            <div role="tablist" class="tablist" {onkeydown}>{ for tabs }</div>
            <div role="tabpanel" id="tab-panel" tabindex="0" aria-labelledby={format!("tab-{now}")} class="tabpanel">
                // The story has a heading of its own.
                <>if now > 0 { <h1 class="aloud">{ title }</h1> }</>
                { panel }
            </div>
        </div>
    }
}

/// The target of a digit key: an element id, and a tab index for narrow pages.
const fn place_of(part: Panel) -> (&'static str, usize) {
    match part {
        Panel::Log => ("log", 3),
        Panel::Diagram | Panel::Length => ("stage", usize::MAX),
        Panel::Program => ("program", 2),
        Panel::Knows => ("knows", 1),
    }
}

/// The state handles that keyboard commands use.
struct KeyTargets {
    to: Dispatcher,
    tab: UseStateSetter<usize>,
}

impl KeyTargets {
    fn press(&self, event: &KeyboardEvent, state: &Shared<State>) {
        let (key, target) = (event.key(), browser::belongs_to(event));
        if state.presenter.blank {
            self.to.dispatch(Action::Present(PresentAction::Blank(false)));
            return;
        }
        let control = event.ctrl_key() || event.meta_key();
        if browser::in_dialog(target.clone()) {
            return;
        }
        if control && key.eq_ignore_ascii_case("z") && !browser::is_text_field(target.clone()) {
            event.prevent_default();
            self.to.dispatch(if event.shift_key() {
                Action::Edit(EditAction::Redo)
            } else {
                Action::Edit(EditAction::Undo)
            });
            return;
        }
        let press = Press {
            key: &key,
            shift: event.shift_key(),
            ctrl: event.ctrl_key(),
            alt: event.alt_key(),
            meta: event.meta_key(),
            apple: browser::apple(),
        };
        let Some(command) = command_for(press, state, browser::settings().letters) else { return };
        // Shortcuts work with any focus, but never override a control's own keys.
        let everywhere = match command {
            KeyCommand::Turn(_) | KeyCommand::Leave => true,
            KeyCommand::Blank => !browser::is_text_field(target.clone()),
            _ => false,
        };
        if !everywhere && browser::takes_key(target, &key) {
            return;
        }
        event.prevent_default();
        if command == KeyCommand::Do(Action::Story(StoryAction::Next(true)))
            && state.neighbour(true).is_none()
        {
            browser::reveal("closing");
        }
        if command == KeyCommand::Length {
            self.tab.set(0);
            if let Some(id) = super::edits::first_length(state) {
                // Select an existing field at once, so that it receives a quickly typed next key.
                if !browser::select(&id) {
                    browser::select_soon(id);
                }
            }
            return;
        }
        self.act(command, state);
    }

    fn act(&self, command: KeyCommand, state: &State) {
        match command {
            KeyCommand::Do(action @ Action::Select(_)) => {
                self.to.dispatch(action);
                // The focused element may disappear with the closed panel.
                browser::keep_focus("stage");
            }
            KeyCommand::Do(action) => self.to.dispatch(action),
            KeyCommand::Turn(forward) => {
                self.to.dispatch(Action::Present(PresentAction::Turn(forward)))
            }
            KeyCommand::Leave => self.to.dispatch(Action::Present(PresentAction::Leave)),
            KeyCommand::Blank => self.to.dispatch(Action::Present(PresentAction::Blank(true))),
            KeyCommand::Open(sheet) => self.to.dispatch(open(sheet)),
            KeyCommand::To(what) => {
                let (id, tab) = place_of(what);
                if tab < TABS.len() {
                    self.tab.set(tab);
                }
                browser::focus_soon(id);
            }
            KeyCommand::Length => {}
            KeyCommand::Link => {
                let (to, link) = (self.to.clone(), browser::address(&Route::of(state)));
                wasm_bindgen_futures::spawn_local(async move {
                    let copied = browser::copy(link).await;
                    let words =
                        if copied { strings::LINK_COPIED } else { strings::LINK_NOT_COPIED };
                    to.dispatch(Action::Page(PageAction::Notice(words)));
                });
            }
        }
    }
}

fn open(dialog: DialogKind) -> Action {
    Action::Page(PageAction::Dialog(Some(dialog)))
}
