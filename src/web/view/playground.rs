//! The playground on the start page. `lockscope_playground` has its stops and words, and the stage
//! is that of every page. `static/playground.js` stands in until this view has drawn.

use std::rc::Rc;

use lockscope_cluster::{Act, Caption};
use lockscope_core::sim::Micros;
use lockscope_narrate::{Tone, isolated};
use lockscope_playground::{Play, Press, ROUTE, Words, markup, words};
use lockscope_state::action::PlaybackAction;
use lockscope_state::model::Field;
use lockscope_state::{Action, strings};
use web_sys::Element;
use yew::prelude::*;

use super::live_number::number_field;
use super::playground_opening::{Opening, tab_of};
use super::playground_tabs::{Change, Tabs, open_tab};
use super::stage::classroom::Classroom;
use super::stage::pictures::Pictures;
use super::stage::timeline::{play_button, timeline};
use super::widgets::Choice;
use crate::browser::animation::{Animation, use_animation};
use crate::browser::dispatch::{Dispatcher, Shared, StateProps};
use crate::browser::svg_nodes::node;
use crate::browser::{self, listen, site};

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
    let to =
        &Dispatcher(use_callback(change.clone(), |action, to| to.dispatch(Change::Stage(action))));
    let (file, play) = tabs.file.as_ref().zip(tabs.play()).expect("a play has opened");
    let page = &StateProps { state: Shared(play.state.clone()), to: to.clone() };
    let is_loading = matches!(tabs.wanted, Some((_, false)));
    let is_in_sight = use_sight(host);
    let (nodes, animation) = use_animation(page, play.stop(), is_in_sight && !is_loading);
    let onclick = use_presses(props, &animation);
    use_address(play, tabs.shown, is_in_sight);
    let words = loading_words(tabs).unwrap_or_else(|| words(play));
    let linked = play.clone();
    let tab = tabs.wanted.filter(|_| is_loading).map_or(tabs.shown, |wanted| wanted.0);
    let (stopped, toolbar) = (to.clone(), use_node_ref());
    html! {
        <div
            class={classes!("play", is_loading.then_some("play-loading"))}
            data-stage=""
            data-playing={play.state.playback.playing.then_some("")}
            {onclick}
        >
            <div class="play-bar">
                { node(&markup::tabs(&file.lesson, tab)) }
                { scenario_choice(props, play) }
                { setup(play, page) }
                <div class="play-network" ref={&toolbar} />
                { node(&markup::switch(play)) }
            </div>
            <Pictures {page} nodes={(*nodes).clone()} {animation} options={play.options()} opens_with_both=true {toolbar} />
            <div class="play-words">
                <div aria-live="polite" aria-atomic="true">
                    if play.state.stage.stepped {
                        <span class="aloud">{ isolated(&play.state.stepped_rows()) }</span>
                    }
                    { node(&markup::caption(play, &words)) }
                </div>
                if let Some((.., title)) = play.next_scenario() {
                    <button type="button" class="play-next" data-press="forward">
                        { strings::playground::NEXT }{ " " }{ isolated(title) }
                    </button>
                }
            </div>
            <div class="play-tools">
                { play_button(page) }
                { timeline(page, &nodes, play.is_free) }
                <div class="play-ways">
                    { node(&match play.is_free {
                        true => markup::button("quietly", "again", strings::playground::START_AGAIN),
                        false => markup::button("plain", "free", strings::playground::PLAY_FREELY),
                    }) }
                    <Classroom
                        id="playground"
                        title={file.lesson.title.clone()}
                        link_words={strings::COPY_MOMENT}
                        route={move |()| linked.link()}
                        on_open={move |()| stopped.dispatch(Action::Playback(PlaybackAction::Pause))}
                    />
                </div>
            </div>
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
        (_, false) => (strings::playground::LOADING, ""),
        (_, true) => (strings::playground::NOT_LOADED, strings::playground::PRESS_AGAIN),
    };
    let caption = Caption { tone: Tone::Calm, title: title.into(), text: text.into() };
    Some(Words { caption, prompt: String::new(), is_written: false })
}

/// Carries out the press with this name: a button's `data-press`, or a clicker's key.
fn press(name: &str, button: &Element, StageProps { tabs, change, .. }: &StageProps, now: Micros) {
    let Some((file, play)) = tabs.file.as_ref().zip(tabs.play()) else { return };
    let open = |tab| open_tab(tab, file.clone(), change.clone());
    let press = match (name, play.next_scenario()) {
        ("forward", Some((tab, ..))) if tab != tabs.shown => return open(tab),
        ("forward", Some((_, next, _))) => return change.dispatch(Change::Scenario(next.into())),
        ("forward", None) => Press::Forward,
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

/// Listens to the clicker, whose keys `static/playground.js` reports. Returns the buttons' handler.
#[hook]
fn use_presses(props: &StageProps, clock: &Shared<Animation>) -> Callback<MouseEvent> {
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
/// run of a visit needs no address until the learner has changed it.
#[hook]
fn use_address(play: &Play, tab: usize, is_in_sight: bool) {
    let (state, play) = (&play.state, play.clone());
    let grain = if state.playback.playing { Micros::from_secs(1).0 } else { 1 };
    let is_own = tab > 0 || play.is_free || !state.editing.past.is_empty();
    let run = (Shared(state.show.run.clone()), play.is_free, state.selection.view);
    use_effect_with((run, state.head.at.0 / grain, is_in_sight), move |_| {
        let route = site::route();
        // In a frame, such an address would show the stage alone after a reload.
        let is_home = matches!(&*route, "" | "#/") && is_own && !browser::is_framed();
        // A link that did not fit stays, beside the words that say so.
        if (is_home || route.starts_with(ROUTE)) && play.state.notices.notes.is_empty() {
            browser::replace_route_later(move || play.link());
        }
    });
}

/// The list of the tab's scenarios, if it has any.
fn scenario_choice(StageProps { tabs, change, .. }: &StageProps, play: &Play) -> Html {
    let all = tabs.file.iter().flat_map(|file| file.scenarios_of(tabs.shown));
    let (options, change) =
        (Vec::from_iter(all.map(|own| (own.0.into(), own.1.into()))), change.clone());
    html! {
        if !options.is_empty() {
            <Choice
                class="play-scenario"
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
