//! The playground on the start page. `lockscope_playground` has its stops and words, and the stage
//! is that of every page. `static/playground.js` stands in until this view has drawn.

use std::rc::Rc;

use lockscope_core::sim::Micros;
use lockscope_playground::{Next, Play, Press, ROUTE, markup};
use lockscope_state::action::PlaybackAction;
use lockscope_state::page::layout::Layout;
use lockscope_state::{Action, strings};
use web_sys::Element;
use yew::prelude::*;

use super::explore::is_exploring;
use super::frame::{MainButton, Stage};
use super::playground_opening::tab_of;
use super::playground_panel::{PlayPanel, use_tick};
use super::playground_tabs::{Change, Content, StageProps, TabDownload, Tabs, open_tab};
use super::stage::classroom::Classroom;
use super::translation::translatable;
use crate::browser::animation::{Animation, use_animation};
use crate::browser::dispatch::{Dispatcher, Shared, StateProps};
use crate::browser::svg_nodes::node;
use crate::browser::{self, listen, site};

/// The address of the list of lessons, below the playground.
const COURSE: &str = "#/lessons";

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

/// The play at the stop to which `static/playground.js` has turned the stills.
fn with_early_presses(play: Play, host: &Element) -> Play {
    let presses = host.get_attribute("data-presses").and_then(|count| count.parse().ok());
    (0..presses.unwrap_or(0_usize)).fold(play, |play, _| play.at_stop_after_press())
}

#[component]
pub fn Playground(PlaygroundProps { host, opening }: &PlaygroundProps) -> Html {
    let tabs = use_reducer(Tabs::default);
    let (to, place) = (tabs.dispatcher(), host.clone());
    use_effect_with(opening.clone(), move |opening| {
        let play = opening.play.clone();
        let play = if opening.is_linked { play } else { with_early_presses(play, &place) };
        to.dispatch(Change::Show(opening.file.clone(), opening.tab, Content::Opened(play)));
    });
    html! {
        if tabs.play().is_some() {
            <PlayStage host={host.clone()} tabs={Shared(Rc::new((*tabs).clone()))} change={tabs.dispatcher()} />
        }
    }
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
    // A control far below may have started time.
    browser::use_reveal("stage", play.state.playback().playing.then_some(()));
    let on_press = use_presses(props, &animation);
    use_address(play, tabs, is_in_sight);
    use_tick(play);
    let is_phone = browser::use_layout(Layout::Phone);
    let is_bare = is_phone && !play.is_free() && !is_exploring();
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
    let panel = PlayPanel { props, play, page, nodes: &nodes, options: &options, is_phone };
    let panel = panel.view(main_button);
    let tools = html! {
        <>
            { for markup::ways_out(play).iter().map(node) }
            <Classroom
                id="playground"
                title={file.lesson.title.clone()}
                route={move |()| linked.link()}
                slides={move |()| printed.slides()}
                on_open={to.doing(Action::Playback(PlaybackAction::Pause))}
            />
        </>
    };
    let stage = match play.comparison() {
        Some(comparison) => html! {
            <div class="stage-area">
                <section class="stage comparison" id="stage" tabindex="0" aria-label={strings::playground::COMPARISON}>
                    { node(&comparison.markup()) }
                </section>
                <div class="transport"><div class="stage-tools">{ tools }</div></div>
            </div>
        },
        None => Stage {
            page,
            nodes: &nodes,
            animation: &animation,
            options,
            caption: html! {},
            tools,
            has_undo: true,
            is_bare,
            on_renew: None,
        }
        .view(),
    };
    let mode_class =
        if play.is_free() { Some("is-free") } else { play.comparison().map(|_| "is-comparing") };
    // A scenario's words need the room more than its cards do.
    let height = play.state.show().cluster().height_class().filter(|_| !play.state.is_guided());
    html! {
        <div
            class={classes!("stage-frame", "play", mode_class, height, is_bare.then_some("is-bare"), is_loading.then_some("play-loading"))}
            translate="no"
            data-stage=""
            data-playing={play.state.playback().playing.then_some("")}
            onclick={on_button(on_press)}
        >
            { translatable(panel) }
            { translatable(stage) }
        </div>
    }
}

/// Carries out the press with this name: a button's `data-press`, or a clicker's key.
fn press(name: &str, button: &Element, props: &StageProps, now: Micros) {
    let StageProps { tabs, change, .. } = props;
    let Some((file, play)) = tabs.file.as_ref().zip(tabs.play()) else { return };
    let open = |tab, content| open_tab(tab, file.clone(), content, change.clone());
    let press = match (name, play.next()) {
        ("forward" | "main", Some(Next::Tab(tab, _))) => return open(tab, Content::Kept),
        ("forward", Some(Next::Course | Next::Lesson(_)))
            if browser::turn_plan(1, &play.link()) =>
        {
            return;
        }
        ("main", Some(Next::Lesson(lesson))) => {
            return browser::visit(&format!("#/lesson/{}", lesson.id));
        }
        ("main", Some(Next::Course)) => return browser::visit(COURSE),
        // `static/playground.js` scrolls there.
        ("course", _) => return,
        ("back", _) if play.has_nothing_to_take_back() && tabs.shown > 0 => {
            return open(tabs.shown - 1, Content::Kept);
        }
        ("back", _) if play.has_nothing_to_take_back() && browser::turn_plan(-1, &play.link()) => {
            return;
        }
        _ if let Some(press) = Press::named(name) => press,
        ("same-pause", _) => return open(tab_of(button), Content::SamePause),
        _ => return open(tab_of(button), Content::Kept),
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
    let grain = if state.playback().playing { Micros::from_secs(1).0 } else { 1 };
    let picture = state.picture_word();
    let is_own = tabs.shown > 0
        || play.is_free()
        || !state.current.undo().past().is_empty()
        || picture.is_some();
    let run = (Shared(state.show().run.clone()), play.mode, picture);
    // The previously shown play, and the value of `links_opened` at that time.
    let (last, links) = (use_mut_ref(|| None::<(Play, u32)>), tabs.links_opened);
    use_effect_with((run, state.head().at.0 / grain, is_in_sight), move |_| {
        let (route, before) = (site::route(), last.replace(Some((play.clone(), links))));
        let is_here = matches!(&*route, "" | "#/") || route == COURSE && is_in_sight;
        // In a frame, such an address would show the stage alone after a reload.
        let is_home = is_here && is_own && !browser::is_framed();
        // A link that did not fit stays, beside the words that say so.
        if !(is_home || route.starts_with(ROUTE)) || !play.state.page.link_notes().is_empty() {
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
