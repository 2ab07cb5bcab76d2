//! The animation-frame loop that drives playback and dragging.
//!
//! During playback, components render only when the playhead reaches an event. The loop writes
//! moving parts directly to the DOM: clip rectangle, playhead, message dots and time line.

use std::cell::{Cell, RefCell};
use std::rc::{Rc, Weak};

use lockscope_core::sim::Micros;
use lockscope_diagram::{Picture, Shape};
use lockscope_narrate as narrate;
use lockscope_state::action::{DragAction, PlaybackAction};
use lockscope_state::model::Number;
use lockscope_state::progress::{Progress, time_at, y_at};
use lockscope_state::time_scale::percent;
use lockscope_state::{Action, State};
use web_sys::{Element, HtmlElement};
use yew::{Callback, NodeRef, hook, use_effect, use_memo, use_state};

use super::diagram_scroll::Viewport;
use super::dispatch::{Dispatcher, Shared, StateProps};
use super::frames::Frames;
use super::panel_feed::PanelFeed;
use crate::browser;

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
    /// The playhead on the time line.
    pub thumb: NodeRef,
    /// The time on the thumb.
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
    state: Shared<State>,
    flights: Vec<MovingMessage>,
    progress: Progress,
    pull: Option<PointerDrag>,
}

/// The animation loop. Each open lesson has one.
pub struct Player {
    nodes: Nodes,
    to: Dispatcher,
    inner: RefCell<Inner>,
    moved: Cell<bool>,
    /// The render scheduler for the side panels.
    pub side: PanelFeed,
    /// Tells the cluster the count of jumps and the time of each frame.
    pub on_frame: RefCell<Callback<(u32, Micros)>>,
    frames: Frames,
}

/// A player that follows the state, and the nodes that it writes to.
#[hook]
pub fn use_player(props: &StateProps) -> (Rc<Nodes>, Shared<Player>) {
    let StateProps { state, to } = props;
    let nodes = use_memo((), |()| Nodes::default());
    let player = use_state(|| Player::new((*nodes).clone(), to.clone(), state.clone()));
    let (synced, latest) = ((*player).clone(), state.clone());
    use_effect(move || synced.sync(&latest));
    (nodes, Shared((*player).clone()))
}

impl Player {
    /// Creates a paused player.
    pub fn new(nodes: Nodes, to: Dispatcher, state: Shared<State>) -> Rc<Player> {
        let inner = Inner {
            state: state.clone(),
            flights: flights(&state.show.picture),
            progress: Progress::new(&state),
            pull: None,
        };
        Rc::new_cyclic(|player: &Weak<Player>| {
            let player = player.clone();
            Player {
                nodes,
                to,
                inner: RefCell::new(inner),
                moved: Cell::new(false),
                side: PanelFeed::new(state),
                on_frame: RefCell::default(),
                frames: Frames::new(move |millis| {
                    if let Some(player) = player.upgrade() {
                        player.frame(millis);
                    }
                }),
            }
        })
    }

    /// Syncs the player with the state. Called after every render.
    pub fn sync(&self, state: &Shared<State>) {
        self.side.put(state);
        let mut inner = self.inner.borrow_mut();
        let before = std::mem::replace(&mut inner.state, state.clone());
        if !Rc::ptr_eq(&before.show.picture, &state.show.picture) {
            inner.flights = flights(&state.show.picture);
        }
        let way = |s: &State| (s.playback.playing, s.playback.jumps, s.is_travelling());
        let progress = Progress::new(state);
        // Stopping settles on the last event, because the state's playhead stands there. The
        // cluster's countdowns would jump back, so there the playhead moves up to the last frame.
        let is_stop = way(&before).0 && !way(state).0 && way(&before).1 == way(state).1;
        if is_stop && state.cluster().is_some() && inner.progress.at > progress.at {
            self.to
                .dispatch(Action::Playback(PlaybackAction::Seek(Micros(inner.progress.at as u64))));
        }
        if !state.playback.playing
            || way(&before) != way(state)
            || progress.halt != inner.progress.halt
        {
            inner.progress = progress;
            self.frames.restart();
        }
        self.draw(&inner);
        self.frames.want(state.playback.playing || inner.pull.is_some_and(|p| p.due));
    }

    fn frame(&self, millis: f64) {
        let mut inner = self.inner.borrow_mut();
        if inner.pull.is_some() {
            let actions = self.pulled(&mut inner);
            drop(inner);
            actions.into_iter().flatten().for_each(|action| self.to.dispatch(action));
            return;
        }
        let state = inner.state.clone();
        if !state.playback.playing {
            return;
        }
        let action = inner.progress.advance(&state, millis, browser::reduced_motion());
        // Scroll before writing to the DOM, to avoid a second layout in this frame.
        self.follow(&inner);
        self.draw(&inner);
        self.frames.want(true);
        let at = Micros(inner.progress.at as u64);
        // Release the borrow: the action triggers a render, which may re-enter this player.
        drop(inner);
        self.on_frame.borrow().emit((state.playback.jumps, at));
        self.side.frame(action.is_some());
        if let Some(action) = action {
            self.to.dispatch(Action::Playback(action));
        }
    }

    /// The time on screen. While the run plays, it is ahead of the state's playhead.
    pub fn now(&self) -> Micros {
        Micros(self.inner.borrow().progress.at as u64)
    }

    /// Starts dragging a target at diagram coordinate `y`.
    pub fn take_hold(&self, held: DragTarget, y: i32, client: i32) {
        self.moved.set(false);
        let top = self.nodes.scroll.cast::<HtmlElement>().map_or(0, |s| s.scroll_top());
        let y = match held {
            // Use the playhead's drawn position.
            DragTarget::Now => {
                let inner = self.inner.borrow();
                y_at(&inner.state.show.picture, inner.progress.at) as i32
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
            self.frames.want(true);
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
        let head = self.nodes.viewport.to_screen(inner.state.show.picture.header_height);
        let (top, bottom) = (area.top() as i32 + head, area.bottom() as i32);
        let by = (pull.client - bottom + CLOSE).max(0) - (top + CLOSE - pull.client).max(0);
        if by != 0 {
            let before = scroll.scroll_top();
            scroll.set_scroll_top(before + by.clamp(-CLOSE, CLOSE) / 3);
            pull.due = scroll.scroll_top() != before;
        }
        let moved = pull.client - pull.from.0 + scroll.scroll_top() - pull.from.1;
        let y = pull.y + self.nodes.viewport.to_picture(moved);
        inner.pull = Some(pull);
        if pull.due {
            self.frames.want(true);
        }
        match pull.held {
            DragTarget::Now => {
                let at = Micros(time_at(&inner.state.show.picture, f64::from(y)) as u64);
                [Some(Action::Playback(PlaybackAction::Seek(at))), None]
            }
            DragTarget::Edge(number) => [
                grabs.then_some(Action::Drag(DragAction::Grab(number))),
                Some(Action::Drag(DragAction::Move(y, pull.fine))),
            ],
        }
    }

    fn draw(&self, inner: &Inner) {
        let show = &inner.state.show;
        let picture = &show.picture;
        let y = y_at(picture, inner.progress.at);
        let from_top = y - f64::from(picture.header_height);
        if let Some(clip) = self.nodes.clip.cast::<Element>() {
            let _ = clip.set_attribute("height", &pixels(from_top.max(0.0)));
        }
        if let Some(head) = self.nodes.head.cast::<Element>() {
            let _ = head.set_attribute("transform", &format!("translate(0 {})", pixels(y)));
        }
        if let Some(plate) = self.nodes.plate.cast::<HtmlElement>() {
            let _ =
                plate.set_attribute("style", &format!("top:calc({}*var(--px))", pixels(from_top)));
        }
        // Round during playback, because the last digits would only flicker.
        let grain = if inner.state.playback.playing { 10_000 } else { 1 };
        let moment = narrate::moment(Micros(inner.progress.at as u64 / grain * grain));
        for node in [&self.nodes.label, &self.nodes.clock] {
            if let Some(node) = node.cast::<Element>() {
                node.set_text_content(Some(&moment));
            }
        }
        if let Some(thumb) = self.nodes.thumb.cast::<Element>() {
            let place = percent(Micros(inner.progress.at as u64), show.timeline_end);
            let _ = thumb.set_attribute("style", &format!("left:{place}"));
        }
        self.draw_dots(inner, y);
    }

    fn draw_dots(&self, inner: &Inner, y: f64) {
        let under_way =
            |f: &&MovingMessage| f.sent < inner.progress.at && inner.progress.at < f.arrives;
        let mut flying = inner.flights.iter().filter(under_way).filter_map(|f| f.x(y));
        for dot in &self.nodes.dots {
            let Some(dot) = dot.cast::<Element>() else { continue };
            let x = flying.next();
            if let Some(x) = x {
                let place = format!("translate({} {})", pixels(x), pixels(y));
                let _ = dot.set_attribute("transform", &place);
            }
            let seen = if x.is_some() { "visible" } else { "hidden" };
            let _ = dot.set_attribute("visibility", seen);
        }
    }

    /// Scrolls the diagram's container to keep the playhead visible.
    fn follow(&self, inner: &Inner) {
        let y = y_at(&inner.state.show.picture, inner.progress.at) as i32;
        let viewport = &self.nodes.viewport;
        if let Some(scroll) = self.nodes.scroll.cast() {
            viewport.scroll_to(&scroll, viewport.offset_for_playhead(&inner.state, y));
        }
    }
}

/// A length to a tenth of a pixel. Printing a float, as `{:.1}` and a panic of `f64::clamp` do,
/// would add 8 kB to the download.
fn pixels(length: f64) -> String {
    let tenths = (length * 10.0) as i64;
    format!("{}{}.{}", if tenths < 0 { "-" } else { "" }, tenths.abs() / 10, tenths.abs() % 10)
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
