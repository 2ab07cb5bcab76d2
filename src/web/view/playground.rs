//! The playground on the start page. `lockscope_playground` has its stops and words, and the stage
//! is that of every page. `static/playground.js` stands in until this view has drawn.

use std::rc::Rc;

use lockscope_cluster::{Act, Caption};
use lockscope_core::sim::Micros;
use lockscope_narrate::{Tone, isolated};
use lockscope_playground::{Play, Press, ROUTE, Words, markup, words};
use lockscope_state::action::PlaybackAction;
use lockscope_state::layout::Layout;
use lockscope_state::model::Field;
use lockscope_state::{Action, strings};
use web_sys::Element;
use yew::prelude::*;

use super::frame::{MainButton, Panel, Stage};
use super::live_number::number_field;
use super::playground_opening::tab_of;
use super::playground_tabs::{Change, TabDownload, Tabs, open_tab};
use super::stage::classroom::Classroom;
use super::stage::steps::steps;
use super::terms::with_terms;
use super::translation::translatable;
use super::widgets::Choice;
use crate::browser::animation::{Animation, use_animation};
use crate::browser::dispatch::{Dispatcher, Shared, StateProps};
use crate::browser::svg_nodes::node;
use crate::browser::{self, listen, site};

/// A play that is ready for the stage.
pub struct Opening {
    /// The newest edition of the playground's file.
    pub file: Rc<lockscope_playground::Playground>,
    pub tab: usize,
    pub play: Play,
    pub is_linked: bool,
}

#[derive(Properties, PartialEq)]
pub struct PlaygroundProps {
    /// The element of the start page that holds the playground.
    pub host: Element,
    /// It changes when the address becomes a link to a moment.
    pub opening: Shared<Opening>,
}

/// The play with the presses that `static/playground.js` has noted.
fn with_early_presses(mut play: Play, host: &Element) -> Play {
    if host.has_attribute("data-switched") {
        play = play.press(Press::Switch, Micros::ZERO);
    }
    if host.has_attribute("data-free") {
        play = play.press(Press::Free, Micros::ZERO);
    }
    for act in host.get_attribute("data-acts").unwrap_or_default().lines().filter_map(Act::parse) {
        play = play.after(Action::Hand(act, play.state.head.at));
    }
    play
}

#[component]
pub fn Playground(PlaygroundProps { host, opening }: &PlaygroundProps) -> Html {
    let tabs = use_reducer(Tabs::default);
    let (to, place) = (tabs.dispatcher(), host.clone());
    use_effect_with(opening.clone(), move |opening| {
        let play = opening.play.clone();
        let play = if opening.is_linked { play } else { with_early_presses(play, &place) };
        to.dispatch(Change::Show(opening.file.clone(), opening.tab, Some(play)));
    });
    html! {
        if tabs.play().is_some() {
            <PlayStage host={host.clone()} tabs={Shared(Rc::new((*tabs).clone()))} change={tabs.dispatcher()} />
        }
    }
}

#[derive(Clone, Properties, PartialEq)]
struct StageProps {
    host: Element,
    tabs: Shared<Tabs>,
    change: UseReducerDispatcher<Tabs>,
}

#[component]
fn PlayStage(props: &StageProps) -> Html {
    let StageProps { host, tabs, change } = props;
    let to = &Dispatcher(use_callback(change.clone(), |message, to| {
        to.dispatch(Change::Stage(message))
    }));
    let (file, play) = tabs.file.as_ref().zip(tabs.play()).expect("a play has opened");
    let page = &StateProps { state: Shared(play.state.clone()), to: to.clone() };
    let is_loading = matches!(tabs.wanted, Some(TabDownload::UnderWay { .. }));
    let is_in_sight = use_sight(host);
    let (nodes, animation) = use_animation(page, play.stop(), is_in_sight && !is_loading);
    let on_press = use_presses(props, &animation);
    use_address(play, tabs, is_in_sight);
    let is_phone = browser::use_layout(Layout::Phone);
    let words = loading_words(tabs).unwrap_or_else(|| words(play));
    let (linked, printed, options) = (play.clone(), play.clone(), play.options());
    let pressing = |name: &'static str| {
        let host = host.clone();
        on_press.reform(move |_| (name.into(), host.clone()))
    };
    let main_button = MainButton {
        label: play.main_label(),
        is_way_out: false,
        on_press: pressing("main"),
        on_skip: play.halt().map(|_| pressing("forward")),
    };
    let panel = Panel {
        top: heading_and_choices(props, play),
        body: html! { if !is_phone { { steps(&play.state, &options) } } },
        body_key: String::new(),
        options: html! { <>{ node(&markup::switch(play)) }{ setup(play, page) }{ node(&markup::ways(play)) }</> },
        foot: main_button.view(),
    };
    let stage = Stage {
        page,
        nodes: &nodes,
        animation: &animation,
        options,
        task: html! {},
        caption: caption(play, &words),
        tools: html! {
            <Classroom
                id="playground"
                title={file.lesson.title.clone()}
                link_words={strings::COPY_MOMENT}
                route={move |()| linked.link()}
                slides={move |()| printed.slides()}
                on_open={to.doing(Action::Playback(PlaybackAction::Pause))}
            />
        },
        has_undo: play.is_free,
        on_renew: None,
    };
    html! {
        <div
            class={classes!("stage-frame", "play", play.is_free.then_some("is-free"), is_loading.then_some("play-loading"))}
            translate="no"
            data-stage=""
            data-playing={play.state.playback.playing.then_some("")}
            onclick={on_button(on_press)}
        >
            { translatable(panel.view()) }
            { translatable(stage.view()) }
        </div>
    }
}

/// The course's heading, the tabs, and the list of scenarios.
fn heading_and_choices(props: &StageProps, play: &Play) -> Html {
    let StageProps { host, tabs, .. } = props;
    let tab = if let Some(TabDownload::UnderWay { tab }) = tabs.wanted { tab } else { tabs.shown };
    let given = |name| host.get_attribute(name).unwrap_or_default();
    html! {
        <>
            <hgroup>
                <h1 tabindex="-1">{ given("data-title") }</h1>
                <p>{ given("data-lead") }</p>
                if let Some(href) = host.get_attribute("data-article") {
                    <p class="to-article"><a {href}>{ strings::playground::TO_ARTICLE }</a></p>
                }
            </hgroup>
            { node(&markup::tabs(play, tab)) }
            { scenario_choice(props, play) }
        </>
    }
}

fn caption(play: &Play, words: &Words) -> Html {
    html! {
        <div class="caption-words" aria-live="polite" aria-atomic="true">
            if play.state.stage.stepped {
                <span class="aloud">{ isolated(&play.state.stepped_rows()) }</span>
            }
            { with_terms(&play.state, node(&markup::caption(play, words))) }
        </div>
    }
}

/// The TTL and *Add a client*, which appear after the guided round.
fn setup(play: &Play, StateProps { state, to }: &StateProps) -> Html {
    let is_exact = |key: &str| key.ends_with(".ttl");
    html! {
        if play.is_free {
            <div class="play-setup">
                if let Some((key, _)) = state.ttl() {
                    <label title={(!is_exact(key)).then_some(strings::playground::ENDS_AT_A_TICK)}>
                        { if is_exact(key) { strings::playground::TTL } else { strings::playground::TIMEOUT } }
                        { " " }
                        { number_field(state, to, Field::Live(key.into()), "play-ttl".into()) }
                    </label>
                }
                <button type="button" class="plain" data-press="client" aria-disabled={(!play.has_room_for_client()).then_some("true")}>
                    { strings::ADD_CLIENT }
                </button>
            </div>
        }
    }
}

fn loading_words(tabs: &Tabs) -> Option<Words> {
    let (title, text) = match tabs.wanted? {
        TabDownload::UnderWay { .. } => (strings::playground::LOADING, ""),
        TabDownload::Failed => (strings::playground::NOT_LOADED, strings::playground::PRESS_AGAIN),
    };
    let caption = Caption { tone: Tone::Calm, title: title.into(), text: text.into() };
    Some(Words { action: String::new(), caption, prompt: String::new(), is_written: false })
}

/// Carries out the press with this name: a button's `data-press`, or a clicker's key.
fn press(name: &str, button: &Element, StageProps { tabs, change, .. }: &StageProps, now: Micros) {
    let Some((file, play)) = tabs.file.as_ref().zip(tabs.play()) else { return };
    let open = |tab| open_tab(tab, file.clone(), change.clone());
    let press = match (name, play.next_scenario()) {
        ("forward" | "main", Some((tab, ..))) if tab != tabs.shown => return open(tab),
        ("forward" | "main", Some((_, next, _))) => {
            return change.dispatch(Change::Scenario(next.into()));
        }
        ("main", None) if let Some(lesson) = play.next_lesson() => {
            return browser::visit(&format!("#/lesson/{}", lesson.id));
        }
        ("forward", None) => Press::Forward,
        ("main", None) => Press::Main,
        // `static/playground.js` scrolls there.
        ("course", _) => return,
        ("back", _) if play.state.editing.past.is_empty() && tabs.shown > 0 => {
            return open(tabs.shown - 1);
        }
        ("back", _) => Press::Back,
        ("switch", _) => Press::Switch,
        ("free", _) => Press::Free,
        ("client", _) => Press::AddClient,
        ("again", _) => Press::Again,
        _ => return open(tab_of(button)),
    };
    change.dispatch(Change::Press(press, now));
}

/// Listens to the clicker, whose keys `static/playground.js` reports. Returns the handler of
/// all presses, which takes a press's name and its button.
#[hook]
fn use_presses(props: &StageProps, clock: &Shared<Animation>) -> Callback<(String, Element)> {
    let latest = use_mut_ref(|| props.clone());
    latest.replace(props.clone());
    let on_press = use_callback(clock.clone(), move |(name, button): (String, Element), clock| {
        let props = latest.borrow().clone();
        press(&name, &button, &props, clock.now());
    });
    use_effect_with((props.host.clone(), on_press.clone()), |(host, on_press)| {
        let listeners = ["forward", "back"].map(|name| {
            let (source, on_press) = (host.clone(), on_press.clone());
            listen(host, name, move |_| on_press.emit((name.into(), source.clone())))
        });
        move || drop(listeners)
    });
    on_press
}

/// The handler for each button with `data-press`.
fn on_button(on_press: Callback<(String, Element)>) -> Callback<MouseEvent> {
    Callback::from(move |event: MouseEvent| {
        let target = event.target_dyn_into::<Element>();
        if let Some(button) = target.and_then(|target| target.closest("[data-press]").ok()?) {
            on_press.emit((button.get_attribute("data-press").unwrap_or_default(), button));
            // Some of these buttons go with their press.
            browser::keep_focus("stage");
        }
    })
}

/// Keeps the run in the address, so that a reload and the browser's Back lose nothing. The first
/// run of a visit needs no address until the learner has changed it. Each further scenario that the
/// learner chooses gets an entry in the browser's history.
#[hook]
fn use_address(play: &Play, tabs: &Tabs, is_in_sight: bool) {
    let (state, play) = (&play.state, play.clone());
    let grain = if state.playback.playing { Micros::from_secs(1).0 } else { 1 };
    let is_own = tabs.shown > 0 || play.is_free || !state.editing.past.is_empty();
    let run = (Shared(state.show.run.clone()), play.is_free, state.selection.view);
    // The previously shown play, and the value of `links_opened` at that time.
    let (last, links) = (use_mut_ref(|| None::<(Play, u32)>), tabs.links_opened);
    use_effect_with((run, state.head.at.0 / grain, is_in_sight), move |_| {
        let (route, before) = (site::route(), last.replace(Some((play.clone(), links))));
        // In a frame, such an address would show the stage alone after a reload.
        let is_home = matches!(&*route, "" | "#/" | "#/lessons") && is_own && !browser::is_framed();
        // A link that did not fit stays, beside the words that say so.
        if !(is_home || route.starts_with(ROUTE)) || !play.state.notices.notes.is_empty() {
            return;
        }
        match before.filter(|(_, links_before)| *links_before == links && !browser::is_framed()) {
            Some((left, _)) if left.scenario_name() != play.scenario_name() => {
                browser::push_route(&left.link(), &play.link());
            }
            _ => browser::replace_route_later(move || play.link()),
        }
    });
}

/// The list of the tab's scenarios, if it has any.
fn scenario_choice(StageProps { tabs, change, .. }: &StageProps, play: &Play) -> Html {
    let all = tabs.file.iter().flat_map(|file| file.scenarios_of(tabs.shown));
    let (options, change) =
        (Vec::from_iter(all.map(|(name, title)| (name.into(), title.into()))), change.clone());
    html! {
        if !options.is_empty() {
            <Choice
                class="play-scenario"
                unseen=true
                label={strings::playground::SCENARIO}
                {options}
                value={play.scenario_name().to_string()}
                on_choice={move |name| change.dispatch(Change::Scenario(name))}
            />
        }
    }
}

/// Whether the playground is in sight. `static/playground.js` watches that.
#[hook]
fn use_sight(host: &Element) -> bool {
    let redraw = use_force_update();
    use_effect_with(host.clone(), move |host| {
        let listener = listen(host, "sight", move |_| redraw.force_update());
        move || drop(listener)
    });
    !host.has_attribute("data-unseen")
}
