//! The playground on the start page. `lockscope_playground` has its rules, and this file gives it
//! presses, time and its systems. `static/playground.js` stands in until this view has drawn.

use std::rc::Rc;

use lockscope_cluster::Act;
use lockscope_core::systems::Registry;
use lockscope_lesson::Lesson;
use lockscope_playground::{Notice, Play, Press, ROUTE, STAGE, markup, system_of, tab_of_link};
use wasm_bindgen::JsCast;
use wasm_bindgen_futures::spawn_local;
use web_sys::Element;
use yew::prelude::*;

use super::cluster::ClusterView;
use crate::browser::dispatch::Shared;
use crate::browser::frames::Frames;
use crate::browser::svg_nodes::{node, tag};
use crate::browser::{self, Listener, lessons, site};

/// The playground in its place on the start page, if the page has one.
pub fn playground(visit: u32) -> Html {
    match browser::document().and_then(|document| document.get_element_by_id("playground")) {
        Some(host) => create_portal(html! { <Playground host={host.clone()} {visit} /> }, host),
        None => html! {},
    }
}

#[derive(Properties, PartialEq)]
struct Props {
    host: Element,
    /// It changes with the address, which may then be a link to a round.
    visit: u32,
}

enum Message {
    Fetched(Option<Rc<Lesson>>),
    /// A tab's system has arrived, or has not.
    Loaded(usize, bool),
    /// A click on this button.
    Press(Element),
    Act(Act),
    /// So many milliseconds have passed.
    Frame(f64),
    /// The playground has come into sight, or has left it.
    Sight,
    Copied(bool),
}

/// What the learner has asked to see.
enum Wanted {
    Tab(usize),
    Link(String),
}

struct Playground {
    lesson: Option<Rc<Lesson>>,
    play: Option<Play>,
    /// It waits for the file, or for its system.
    wanted: Option<Wanted>,
    notice: Option<Notice>,
    frames: Frames,
    _listeners: [Listener; 2],
}

fn link_in_address() -> Option<Wanted> {
    let route = site::route();
    route.starts_with(ROUTE).then_some(Wanted::Link(route))
}

fn tab_of(element: &Element) -> usize {
    element.get_attribute("data-tab").and_then(|tab| tab.parse().ok()).unwrap_or(0)
}

impl Component for Playground {
    type Message = Message;
    type Properties = Props;

    fn create(context: &Context<Self>) -> Self {
        let (host, link) = (&context.props().host, context.link());
        let [fetched, pressed, seen, framed] = [(); 4].map(|()| link.clone());
        spawn_local(async move {
            fetched.send_message(Message::Fetched(lessons::playground().await.map(Rc::new)));
        });
        let on_click = Listener::new(host, "click", move |event| {
            let target = event.target().and_then(|target| target.dyn_into::<Element>().ok());
            if let Some(button) = target.and_then(|target| target.closest("[data-press]").ok()?) {
                pressed.send_message(Message::Press(button));
            }
        });
        let on_sight = Listener::new(host, "sight", move |_| seen.send_message(Message::Sight));
        Playground {
            lesson: None,
            play: None,
            wanted: link_in_address(),
            notice: None,
            frames: Frames::new(move |millis| framed.send_message(Message::Frame(millis))),
            _listeners: [on_click, on_sight],
        }
    }

    fn changed(&mut self, context: &Context<Self>, _: &Props) -> bool {
        if let Some(link) = link_in_address() {
            self.wanted = Some(link);
            self.open(context);
        }
        self.keep_time(context);
        true
    }

    fn update(&mut self, context: &Context<Self>, message: Message) -> bool {
        let mut has_changed = true;
        match (message, &mut self.play) {
            (Message::Fetched(None) | Message::Loaded(_, false), None) => {
                let _ = context.props().host.set_attribute("data-failed", "");
            }
            (Message::Fetched(lesson), _) => {
                self.lesson = lesson;
                self.open(context);
            }
            (Message::Loaded(_, true), None) => self.open(context),
            (Message::Loaded(tab, has_arrived), _) if self.notice == Some(Notice::Loading(tab)) => {
                self.notice = Some(Notice::NotLoaded);
                if has_arrived {
                    self.open(context);
                }
            }
            (Message::Press(button), Some(_)) => self.press(context, &button),
            (Message::Act(act), Some(play)) => {
                play.act(act);
                self.notice = None;
            }
            (Message::Frame(millis), Some(play)) => {
                let cue = play.cue();
                has_changed = play.advance(millis);
                self.notice = self.notice.filter(|_| cue == play.cue());
            }
            (Message::Copied(true), _) => self.notice = Some(Notice::Copied),
            (Message::Copied(false), Some(play)) => {
                browser::replace_route_soon(play.link());
                self.notice = Some(Notice::NotCopied);
            }
            _ => has_changed = false,
        }
        self.keep_time(context);
        has_changed
    }

    fn view(&self, context: &Context<Self>) -> Html {
        let Some(play) = &self.play else { return html! {} };
        let mut whole = markup(play, self.notice);
        let parts = std::mem::take(&mut whole.children);
        let mut whole = tag(&whole);
        for (index, part) in parts.iter().enumerate() {
            if index != STAGE || play.shows_history() {
                whole.add_child(node(part));
                continue;
            }
            let mut stage = tag(part);
            stage.add_child(html! {
                <ClusterView
                    cluster={Shared(play.cluster().clone())}
                    moment={play.moment()}
                    options={play.options(browser::reduced_motion())}
                    on_act={context.link().callback(Message::Act)}
                />
            });
            whole.add_child(stage.into());
        }
        whole.into()
    }
}

impl Playground {
    /// Opens what is wanted, or first loads its system.
    fn open(&mut self, context: &Context<Self>) {
        let (Some(lesson), host) = (self.lesson.clone(), &context.props().host) else { return };
        let tab = match &self.wanted {
            Some(Wanted::Link(route)) => tab_of_link(&lesson, route),
            Some(Wanted::Tab(tab)) => *tab,
            None => tab_of(host),
        };
        if Registry::standard().find(system_of(&lesson, tab)).is_none() {
            self.notice = Some(Notice::Loading(tab));
            let link = context.link().clone();
            return spawn_local(async move {
                let has_arrived = Registry::load(system_of(&lesson, tab)).await.is_ok();
                link.send_message(Message::Loaded(tab, has_arrived));
            });
        }
        self.notice = None;
        self.play = match self.wanted.take() {
            Some(Wanted::Link(route)) => Play::of_link(&lesson, &route),
            Some(Wanted::Tab(_)) => Play::open(&lesson, tab),
            None => Play::open(&lesson, tab).map(|play| with_early_presses(play, host)),
        };
    }

    fn press(&mut self, context: &Context<Self>, button: &Element) {
        let Some(play) = &mut self.play else { return };
        (self.notice, self.wanted) = (None, None);
        match button.get_attribute("data-press").unwrap_or_default().as_str() {
            "tab" => self.wanted = Some(Wanted::Tab(tab_of(button))),
            "again" => self.wanted = Some(Wanted::Tab(play.tab())),
            "switch" => play.press(Press::Switch),
            "time" => play.press(Press::Time),
            "why" => {
                if let Ok(Some(stage)) = context.props().host.query_selector(".play-stage") {
                    play.press(Press::Why([stage.client_width(), stage.client_height()]));
                }
            }
            "link" => {
                let (url, link) = (site::url_of(&play.link()), context.link().clone());
                spawn_local(async move {
                    link.send_message(Message::Copied(browser::copy(url).await));
                });
            }
            _ => {}
        }
        if self.wanted.is_some() {
            self.open(context);
        }
    }

    /// Asks for animation frames only while time runs in sight.
    fn keep_time(&self, context: &Context<Self>) {
        let is_loading = matches!(self.notice, Some(Notice::Loading(_)));
        let is_running = self.play.as_ref().is_some_and(Play::is_running) && !is_loading;
        self.frames.want(is_running && !context.props().host.has_attribute("data-unseen"));
    }
}

/// Applies the presses that `static/playground.js` has noted.
fn with_early_presses(mut play: Play, host: &Element) -> Play {
    if host.has_attribute("data-switched") {
        play.press(Press::Switch);
    }
    for act in host.get_attribute("data-acts").unwrap_or_default().lines().filter_map(Act::parse) {
        play.act(act);
    }
    play
}
