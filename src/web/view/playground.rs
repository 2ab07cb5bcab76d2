//! The playground on the start page. `lockscope_playground` has its stops and words, and the stage
//! is that of every page. `static/playground.js` stands in until this view has drawn.

use std::rc::Rc;

use lockscope_cluster::{Act, Caption};
use lockscope_core::sim::Micros;
use lockscope_core::systems::Registry;
use lockscope_lesson::Lesson;
use lockscope_narrate::Tone;
use lockscope_playground::{Experiment, Play, Press, Words, markup, system_of, words};
use lockscope_state::action::{PageAction, PlaybackAction, SelectAction};
use lockscope_state::model::{Field, Stage, View};
use lockscope_state::{Action, strings};
use wasm_bindgen::JsCast;
use wasm_bindgen_futures::spawn_local;
use web_sys::Element;
use yew::prelude::*;

use super::live_number::number_field;
use super::playground_opening::{Opening, tab_of};
use super::stage::classroom::Classroom;
use super::stage::pictures::Pictures;
use super::stage::timeline::{play_button, timeline};
use crate::browser::animation::use_animation;
use crate::browser::dispatch::{Dispatcher, Shared, StateProps};
use crate::browser::svg_nodes::node;
use crate::browser::{self, listen};

#[derive(Properties, PartialEq)]
pub struct PlaygroundProps {
    /// The element of the start page that holds the playground.
    pub host: Element,
    /// It changes when the address becomes a link to a moment.
    pub opening: Shared<Opening>,
}

/// The plays of the tabs. Each keeps its own, so that a look at another tab loses nothing.
#[derive(Clone, Default)]
struct Tabs {
    file: Option<Rc<Lesson>>,
    plays: Vec<Option<Play>>,
    shown: usize,
    /// The tab whose system is on its way, and whether that download has failed.
    wanted: Option<(usize, bool)>,
}

enum Change {
    Wanted(usize, bool),
    Show(Rc<Lesson>, usize, Option<Play>),
    /// A tab's system has arrived. The learner may want another tab by now.
    Loaded(Rc<Lesson>, usize),
    Stage(Action),
    Press(Press, Micros),
}

impl Tabs {
    fn play(&self) -> Option<&Play> {
        self.plays.get(self.shown)?.as_ref()
    }
}

impl Reducible for Tabs {
    type Action = Change;

    fn reduce(self: Rc<Self>, change: Change) -> Rc<Self> {
        let mut next = (*self).clone();
        let play = match change {
            Change::Wanted(tab, has_failed) => {
                return Rc::new(Tabs { wanted: Some((tab, has_failed)), ..next });
            }
            Change::Loaded(file, tab) if self.wanted == Some((tab, false)) => {
                return self.reduce(Change::Show(file, tab, None));
            }
            Change::Loaded(..) => return self,
            Change::Show(file, tab, linked) => {
                let is_free = self.play().is_some_and(|play| play.is_free);
                next.plays.resize(file.variants.len().max(tab + 1), None);
                let kept = next.plays[tab]
                    .take()
                    .map(|own| if is_free { own.press(Press::Free, Micros::ZERO) } else { own });
                let mut play = linked.or(kept).or_else(|| Play::open(&file, tab, is_free));
                // The diagram's box stays as it is, so it will not report its size again.
                if let Some(Stage { width, height, .. }) = self.play().map(|play| play.state.stage)
                {
                    play = play
                        .map(|play| play.after(Action::Page(PageAction::Resize { width, height })));
                }
                (next.file, next.shown, next.wanted) = (Some(file), tab, None);
                play
            }
            Change::Stage(action) => self.play().map(|play| play.after(action)),
            Change::Press(press, now) => self.play().map(|play| pressed(play, press, now)),
        };
        next.wanted.take_if(|(_, has_failed)| *has_failed);
        if let Some(place) = next.plays.get_mut(next.shown) {
            *place = play;
        }
        Rc::new(next)
    }
}

fn pressed(play: &Play, press: Press, now: Micros) -> Play {
    let next = play.press(press, now);
    if press != Press::Experiment || !browser::is_narrow() {
        return next;
    }
    // Only one picture fits, so it must be the one that has the experiment's controls.
    let view = if play.proposal() == Some(Experiment::ShortestPause) {
        View::Diagram
    } else {
        View::Cluster
    };
    next.after(Action::Select(SelectAction::View(view)))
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

#[derive(Properties, PartialEq)]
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
    let (pressed, known, clock) = (change.clone(), file.clone(), animation.clone());
    let onclick = move |event: MouseEvent| {
        let target = event.target().and_then(|target| target.dyn_into::<Element>().ok());
        if let Some(button) = target.and_then(|target| target.closest("[data-press]").ok()?) {
            press(&button, &known, &pressed, clock.now());
        }
    };
    let words = loading_words(tabs).unwrap_or_else(|| words(play));
    let (linked, tone) = (play.clone(), words.caption.tone);
    let tab = tabs.wanted.filter(|_| is_loading).map_or(tabs.shown, |wanted| wanted.0);
    let stopped = to.clone();
    html! {
        <div
            class={classes!("play", is_loading.then_some("play-loading"))}
            data-stage=""
            data-playing={play.state.playback.playing.then_some("")}
            {onclick}
        >
            <div class="play-bar">
                { node(&markup::tabs(file, tab)) }
                { setup(play, page) }
                { node(&markup::switch(play, tone)) }
            </div>
            <Pictures {page} nodes={(*nodes).clone()} {animation} options={play.options()} opens_with_both=true />
            <div class="play-words">
                <div aria-live="polite" aria-atomic="true">{ node(&markup::caption(play, &words)) }</div>
                if let Some(experiment) = play.proposal().filter(|_| play.is_free) {
                    <button type="button" class="play-next" data-press="experiment">
                        <small>{ strings::playground::TRY_NEXT }</small>{ " " }{ experiment.title() }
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
                        title={file.title.clone()}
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
                        <span class={(!is_exact(key)).then_some("at-least")}>
                            { number_field(state, to, Field::Live(key.into()), "play-ttl".into()) }
                        </span>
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
    Some(Words { caption, prompt: String::new() })
}

fn press(button: &Element, file: &Rc<Lesson>, to: &UseReducerDispatcher<Tabs>, now: Micros) {
    let press = match button.get_attribute("data-press").unwrap_or_default().as_str() {
        "switch" => Press::Switch,
        "free" => Press::Free,
        "client" => Press::AddClient,
        "again" => Press::Again,
        "experiment" => Press::Experiment,
        _ => return open_tab(tab_of(button), file.clone(), to.clone()),
    };
    to.dispatch(Change::Press(press, now));
}

/// Shows a tab, or first loads its system.
fn open_tab(tab: usize, file: Rc<Lesson>, to: UseReducerDispatcher<Tabs>) {
    if Registry::standard().find(system_of(&file, tab)).is_some() {
        return to.dispatch(Change::Show(file, tab, None));
    }
    to.dispatch(Change::Wanted(tab, false));
    spawn_local(async move {
        to.dispatch(match Registry::load(system_of(&file, tab)).await {
            Ok(_) => Change::Loaded(file, tab),
            Err(_) => Change::Wanted(tab, true),
        });
    });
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
