//! The animation-frame loop that drives playback and dragging.
//!
//! During playback, components render only when the playhead reaches an event. The loop writes
//! moving parts directly to the DOM: clip rectangle, playhead, message dots, scrubber and clock.

use std::cell::{Cell, RefCell};
use std::rc::Rc;

use wasm_bindgen::JsCast;
use wasm_bindgen::closure::Closure;
use web_sys::{Element, HtmlElement, HtmlInputElement};
use yew::NodeRef;

use super::diagram_scroll::{PlayheadMove, Viewport, time_at, y_at};
use super::dispatch::{Dispatcher, Shared};
use super::panel_feed::PanelFeed;
use crate::diagram::{Picture, Shape};
use crate::narrate;
use crate::sim::Micros;
use crate::ui::browser;
use crate::ui::state::action::{DragAction, PlaybackAction};
use crate::ui::state::model::Number;
use crate::ui::state::playhead::{Playhead, StepSize};
use crate::ui::state::shown_run::ShownRun;
use crate::ui::state::{Action, State};

/// The playhead's normal speed, in pixels per second.
const PACE: f64 = 72.0;
/// The cap on one frame's duration, so that a hidden tab resumes where it stopped.
const LONGEST_FRAME: f64 = 50.0;
/// The display time per event with reduced motion, in milliseconds.
const SLIDE: f64 = 1500.0;
/// The maximum pointer movement that still counts as a click, in pixels.
const TREMBLE: i32 = 3;
/// The distance from the viewport's edge where dragging starts to scroll, in pixels.
const CLOSE: i32 = 28;
/// How many messages in flight are drawn at once.
pub const DOTS: usize = 24;

/// The nodes that the player writes to.
#[derive(Clone, PartialEq, Default)]
pub struct Nodes {
    /// The rectangle that the past is clipped to.
    pub clip: NodeRef,
    /// The playhead.
    pub head: NodeRef,
    /// The playhead's label.
    pub label: NodeRef,
    /// Messages in flight.
    pub dots: [NodeRef; DOTS],
    /// The diagram's scroll container.
    pub scroll: NodeRef,
    /// That container's scroll state.
    pub viewport: Rc<Viewport>,
    /// The scrubber.
    pub range: NodeRef,
    /// The clock beside the scrubber.
    pub clock: NodeRef,
    /// The playhead's drag handle.
    pub plate: NodeRef,
}

/// The target of a drag.
#[derive(Clone, Copy, PartialEq)]
pub enum DragTarget {
    /// The playhead.
    Now,
    /// An edge of a pause.
    Edge(Number),
}

/// A pointer drag in progress.
#[derive(Clone, Copy)]
struct PointerDrag {
    held: DragTarget,
    /// The target's initial y in the diagram.
    y: i32,
    /// The pointer's initial y and the initial scroll offset.
    from: (i32, i32),
    /// The pointer's current y.
    client: i32,
    /// The drag has millisecond precision.
    fine: bool,
    /// The pointer moved too far for a click.
    moved: bool,
    /// The pointer moved since the last frame.
    due: bool,
}

/// A message in flight. Its dot sits where its track crosses the playhead.
struct MovingMessage {
    sent: f64,
    arrives: f64,
    track: Vec<(f64, f64)>,
}

impl MovingMessage {
    fn x(&self, y: f64) -> Option<f64> {
        let pair = self.track.windows(2).find(|p| p[0].1 <= y && y <= p[1].1)?;
        let (from, to) = (pair[0], pair[1]);
        Some(from.0 + (to.0 - from.0) * (y - from.1) / (to.1 - from.1).max(1.0))
    }
}

struct Inner {
    show: Option<Rc<ShownRun>>,
    flights: Vec<MovingMessage>,
    halts: Vec<u32>,
    event: Option<u32>,
    at: f64,
    jumps: u32,
    playing: bool,
    speed: f64,
    /// The ratio of displayed size to layout size.
    scale: f64,
    frame: Option<i32>,
    last: Option<f64>,
    slide: f64,
    pull: Option<PointerDrag>,
}

/// The animation-frame callback.
type Tick = Closure<dyn FnMut(f64)>;

/// The animation loop. Each open lesson has one.
pub struct Player {
    nodes: Nodes,
    to: Dispatcher,
    inner: RefCell<Inner>,
    moved: Cell<bool>,
    /// The render scheduler for the side panels.
    pub side: PanelFeed,
    tick: RefCell<Option<Tick>>,
}

impl Player {
    /// Creates a paused player.
    pub fn new(nodes: Nodes, to: Dispatcher, state: Shared<State>) -> Rc<Player> {
        let inner = Inner {
            show: None,
            flights: Vec::new(),
            halts: Vec::new(),
            event: None,
            at: 0.0,
            jumps: u32::MAX,
            playing: false,
            speed: 1.0,
            scale: 1.0,
            frame: None,
            last: None,
            slide: 0.0,
            pull: None,
        };
        let tick = RefCell::new(None);
        let player = Rc::new(Player {
            nodes,
            to,
            inner: RefCell::new(inner),
            moved: Cell::new(false),
            side: PanelFeed::new(state),
            tick,
        });
        let weak = Rc::downgrade(&player);
        let closure = Tick::new(move |now| {
            if let Some(player) = weak.upgrade() {
                player.frame(now);
            }
        });
        *player.tick.borrow_mut() = Some(closure);
        player
    }

    /// Syncs the player with the state. Called after every render.
    pub fn sync(&self, state: &Shared<State>) {
        self.side.put(state);
        let mut inner = self.inner.borrow_mut();
        let is_new = inner.show.as_ref().is_none_or(|s| !Rc::ptr_eq(s, &state.show));
        if is_new {
            inner.flights = flights(&state.show.picture);
            inner.show = Some(state.show.clone());
        }
        // Answering a question can add a stop.
        inner.halts = state.halts();
        let jumped = inner.jumps != state.playback.jumps;
        let rested = inner.playing && !state.playback.playing && !jumped;
        inner.jumps = state.playback.jumps;
        inner.event = state.head.event;
        inner.speed = f64::from(state.playback.speed) / 4.0;
        inner.scale = f64::from(super::diagram_scroll::scale(state)) / 100.0;
        if jumped {
            inner.at = state.head.at.0 as f64;
        }
        if inner.playing != state.playback.playing {
            inner.playing = state.playback.playing;
            inner.last = None;
            inner.slide = 0.0;
        }
        let at = Micros(inner.at as u64);
        if is_new || jumped || rested {
            self.draw(&inner);
            let way = if jumped {
                PlayheadMove::jumped(state.playback.elsewhere)
            } else {
                PlayheadMove::Played
            };
            self.follow(&inner, way);
        }
        if inner.playing || inner.pull.is_some_and(|p| p.due) {
            self.request(&mut inner);
        } else {
            self.cancel(&mut inner);
        }
        drop(inner);
        if rested && at != state.head.at {
            self.to.dispatch(Action::Playback(PlaybackAction::Rested(at)));
        }
    }

    fn request(&self, inner: &mut Inner) {
        if inner.frame.is_some() {
            return;
        }
        let tick = self.tick.borrow();
        let (Some(window), Some(tick)) = (browser::window(), tick.as_ref()) else { return };
        inner.frame = window.request_animation_frame(tick.as_ref().unchecked_ref()).ok();
    }

    fn cancel(&self, inner: &mut Inner) {
        if let (Some(frame), Some(window)) = (inner.frame.take(), browser::window()) {
            let _ = window.cancel_animation_frame(frame);
        }
    }

    fn frame(&self, now: f64) {
        let mut inner = self.inner.borrow_mut();
        inner.frame = None;
        if inner.pull.is_some() {
            let actions = self.pulled(&mut inner);
            drop(inner);
            actions.into_iter().flatten().for_each(|action| self.to.dispatch(action));
            return;
        }
        if !inner.playing {
            return;
        }
        let passed = inner.last.map_or(0.0, |last| (now - last).clamp(0.0, LONGEST_FRAME));
        inner.last = Some(now);
        let action = if browser::reduced_motion() {
            slide(&mut inner, passed)
        } else {
            glide(&mut inner, passed)
        };
        // Scroll before writing to the DOM, to avoid a second layout in this frame.
        self.follow(&inner, PlayheadMove::Played);
        self.draw(&inner);
        self.request(&mut inner);
        // Release the borrow: the action triggers a render, which may re-enter this player.
        drop(inner);
        self.side.frame(action.is_some());
        if let Some(action) = action {
            self.to.dispatch(action);
        }
    }

    /// Starts dragging a target at diagram coordinate `y`.
    pub fn take_hold(&self, held: DragTarget, y: i32, client: i32) {
        self.moved.set(false);
        let top = self.nodes.scroll.cast::<HtmlElement>().map_or(0, |s| s.scroll_top());
        let y = match held {
            // Use the playhead's drawn position.
            DragTarget::Now => {
                let inner = self.inner.borrow();
                let show = inner.show.as_ref();
                show.map_or(0, |s| y_at(&s.picture, inner.at) as i32)
            }
            DragTarget::Edge(_) => y,
        };
        let from = (client, top);
        let pull = PointerDrag { held, y, from, client, fine: false, moved: false, due: false };
        self.inner.borrow_mut().pull = Some(pull);
        self.nodes.viewport.held.set(true);
    }

    /// Records a pointer move. The next frame applies it.
    pub fn pull(&self, client: i32, fine: bool) {
        let mut inner = self.inner.borrow_mut();
        let Some(pull) = &mut inner.pull else { return };
        (pull.client, pull.fine) = (client, fine);
        if pull.moved || (client - pull.from.0).abs() > TREMBLE {
            pull.due = true;
            self.request(&mut inner);
        }
    }

    /// Ends the drag. Returns whether the target moved.
    pub fn release(&self) -> bool {
        let mut inner = self.inner.borrow_mut();
        let due = inner.pull.is_some_and(|p| p.due);
        let last = if due { self.pulled(&mut inner) } else { [None, None] };
        let moved = inner.pull.take().is_some_and(|p| p.moved);
        self.nodes.viewport.held.set(false);
        drop(inner);
        self.moved.set(moved);
        last.into_iter().flatten().for_each(|action| self.to.dispatch(action));
        if moved {
            self.to.dispatch(Action::Drag(DragAction::LetGo));
        }
        moved
    }

    /// Whether the last press was a drag. Reading resets the flag.
    pub fn has_moved(&self) -> bool {
        self.moved.replace(false)
    }

    /// Abandons the current drag.
    pub fn forget(&self) {
        let held = self.inner.borrow_mut().pull.take().is_some();
        self.nodes.viewport.held.set(false);
        // Ignore the click that ends a cancelled drag.
        self.moved.set(held || self.moved.get());
    }

    /// The playhead's drag handle.
    pub fn plate(&self) -> NodeRef {
        self.nodes.plate.clone()
    }

    /// Converts the pointer movement since the last frame into actions.
    fn pulled(&self, inner: &mut Inner) -> [Option<Action>; 2] {
        let (Some(mut pull), Some(scroll)) = (inner.pull, self.nodes.scroll.cast::<HtmlElement>())
        else {
            return [None, None];
        };
        let grabs = !pull.moved;
        (pull.moved, pull.due) = (true, false);
        // Scroll automatically near the viewport's edge.
        let area = scroll.get_bounding_client_rect();
        let head = inner.show.as_ref().map_or(0, |s| s.picture.header_height);
        let (top, bottom) = (area.top() as i32 + head, area.bottom() as i32);
        let by = (pull.client - bottom + CLOSE).max(0) - (top + CLOSE - pull.client).max(0);
        if by != 0 {
            let before = scroll.scroll_top();
            scroll.set_scroll_top(before + by.clamp(-CLOSE, CLOSE) / 3);
            pull.due = scroll.scroll_top() != before;
        }
        let y = pull.y + pull.client - pull.from.0 + scroll.scroll_top() - pull.from.1;
        inner.pull = Some(pull);
        if pull.due {
            self.request(inner);
        }
        match (pull.held, &inner.show) {
            (DragTarget::Now, Some(show)) => [
                Some(Action::Playback(PlaybackAction::Seek(Micros(time_at(
                    &show.picture,
                    f64::from(y),
                ) as u64)))),
                None,
            ],
            (DragTarget::Now, None) => [None, None],
            (DragTarget::Edge(number), _) => [
                grabs.then_some(Action::Drag(DragAction::Grab(number))),
                Some(Action::Drag(DragAction::Move(y, pull.fine))),
            ],
        }
    }

    fn draw(&self, inner: &Inner) {
        let Some(show) = &inner.show else { return };
        let picture = &show.picture;
        let y = y_at(picture, inner.at);
        let from_top = y - f64::from(picture.header_height);
        if let Some(clip) = self.nodes.clip.cast::<Element>() {
            let _ = clip.set_attribute("height", &tenths(from_top.max(0.0)));
        }
        if let Some(head) = self.nodes.head.cast::<Element>() {
            let _ = head.set_attribute("transform", &format!("translate(0 {})", tenths(y)));
        }
        if let Some(plate) = self.nodes.plate.cast::<HtmlElement>() {
            let _ = plate.set_attribute("style", &format!("top:{}px", tenths(from_top)));
        }
        // Round during playback, because the last digits would only flicker.
        let grain = if inner.playing { 10_000 } else { 1 };
        let moment = narrate::moment(Micros(inner.at as u64 / grain * grain));
        for node in [&self.nodes.label, &self.nodes.clock] {
            if let Some(node) = node.cast::<Element>() {
                node.set_text_content(Some(&moment));
            }
        }
        if let Some(range) = self.nodes.range.cast::<HtmlInputElement>() {
            range.set_value_as_number(inner.at);
        }
        self.draw_dots(inner, y);
    }

    fn draw_dots(&self, inner: &Inner, y: f64) {
        let under_way = |f: &&MovingMessage| f.sent < inner.at && inner.at < f.arrives;
        let mut flying = inner.flights.iter().filter(under_way).filter_map(|f| f.x(y));
        for dot in &self.nodes.dots {
            let Some(dot) = dot.cast::<Element>() else { continue };
            let x = flying.next();
            if let Some(x) = x {
                let place = format!("translate({} {})", tenths(x), tenths(y));
                let _ = dot.set_attribute("transform", &place);
            }
            let seen = if x.is_some() { "visible" } else { "hidden" };
            let _ = dot.set_attribute("visibility", seen);
        }
    }

    /// Scrolls the diagram's container to keep the playhead visible.
    fn follow(&self, inner: &Inner, way: PlayheadMove) {
        let (Some(show), viewport) = (&inner.show, &self.nodes.viewport) else { return };
        let wanted = viewport.follow(&show.picture, inner.at, inner.scale, way);
        let Some(wanted) = wanted.filter(|top| *top != viewport.top.get()) else { return };
        if let Some(scroll) = self.nodes.scroll.cast::<HtmlElement>() {
            scroll.set_scroll_top(wanted);
            // Scrolling has already forced a layout, so this read is free.
            viewport.top.set(scroll.scroll_top());
        }
    }
}

impl Drop for Player {
    fn drop(&mut self) {
        let mut inner = self.inner.borrow_mut();
        if let (Some(frame), Some(window)) = (inner.frame.take(), browser::window()) {
            let _ = window.cancel_animation_frame(frame);
        }
    }
}

/// Advances the playhead at constant pixel speed. Folded time therefore plays in proportion to its
/// height.
fn glide(inner: &mut Inner, passed: f64) -> Option<Action> {
    let show = inner.show.clone()?;
    let y = y_at(&show.picture, inner.at) + PACE * inner.speed * passed / 1000.0;
    let at = time_at(&show.picture, y).max(inner.at).min(show.run.end.0 as f64);
    let next = inner.event.map_or(0, |e| e + 1);
    let halt = inner.halts.iter().find(|h| **h >= next).copied();
    if let Some(halt) = halt
        && show.time(halt).0 as f64 <= at
    {
        inner.at = show.time(halt).0 as f64;
        return Some(Action::Playback(PlaybackAction::Arrived(halt)));
    }
    inner.at = at;
    let events = &show.run.record.events;
    let count = events.partition_point(|e| e.at.0 as f64 <= at) as u32;
    if at >= show.run.end.0 as f64 {
        return Some(Action::Playback(PlaybackAction::Reached(show.last()?)));
    }
    if count > next {
        inner.event = Some(count - 1);
        return Some(Action::Playback(PlaybackAction::Reached(count - 1)));
    }
    None
}

/// Advances event by event at a fixed interval, for reduced motion.
fn slide(inner: &mut Inner, passed: f64) -> Option<Action> {
    let show = inner.show.clone()?;
    inner.slide += passed * inner.speed;
    if inner.slide < SLIDE {
        return None;
    }
    inner.slide = 0.0;
    let head = Playhead { event: inner.event, at: Micros(inner.at as u64) };
    let next = show.stepped(head, StepSize::Event, true).event?;
    let halt = inner.halts.iter().find(|h| Some(**h) > inner.event && **h <= next).copied();
    let event = halt.unwrap_or(next);
    inner.event = Some(event);
    inner.at = show.time(event).0 as f64;
    Some(if halt.is_some() {
        Action::Playback(PlaybackAction::Arrived(event))
    } else {
        Action::Playback(PlaybackAction::Reached(event))
    })
}

fn flights(picture: &Picture) -> Vec<MovingMessage> {
    let flight = |shape: &Shape| match shape {
        Shape::Message { track, sent, arrives: Some(arrives), .. } => Some(MovingMessage {
            sent: sent.0 as f64,
            arrives: arrives.0 as f64,
            track: track.iter().map(|p| (f64::from(p.x), f64::from(p.y))).collect(),
        }),
        _ => None,
    };
    picture.marks.iter().filter_map(|m| flight(&m.shape)).collect()
}

/// Formats a length with one decimal. Float formatting would add 20 kB of code.
fn tenths(length: f64) -> String {
    let tenths = (length * 10.0) as i64;
    format!("{}.{}", tenths / 10, tenths % 10)
}
