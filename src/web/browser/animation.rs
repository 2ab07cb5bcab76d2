//! The animation-frame loop that drives playback and dragging.
//!
//! During playback, components render only when the playhead reaches an event. The loop writes
//! moving parts directly to the DOM: clip rectangle, playhead, message dots and time line.

use std::cell::{Cell, RefCell};
use std::rc::{Rc, Weak};

use lockscope_core::sim::Micros;
use lockscope_diagram::{Mark, Shape, mark_hue};
use lockscope_narrate as narrate;
use lockscope_state::action::{DragAction, PlaybackAction};
use lockscope_state::current_run::Number;
use lockscope_state::current_run::shown_run::ShownRun;
use lockscope_state::stage::progress::{Progress, time_at, y_at};
use lockscope_state::stage::time_scale::percent;
use lockscope_state::{Action, State};
use web_sys::{Element, HtmlElement};
use yew::{
    Callback, NodeRef, hook, use_effect, use_effect_with, use_memo, use_state, use_state_eq,
};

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

/// The nodes that the animation writes to.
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
    /// The pauses on the time line.
    pub pauses: NodeRef,
    /// The time on the thumb.
    pub clock: NodeRef,
    /// The playhead's drag handle.
    pub plate: NodeRef,
    /// Says how much faster than real time a wait runs.
    pub haste: NodeRef,
    /// The element in the caption into which the timing diagram renders its summary of the run.
    pub summary: NodeRef,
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
    event: u32,
    shape: Shape,
    /// The classes of its colour.
    class: String,
}

impl MovingMessage {
    /// The place of the dot, and the length of a level arrow behind it.
    fn place(&self, at: f64, y: f64) -> Option<(f64, f64, i32)> {
        if let Some([tail, tip]) = self.shape.travelled(Micros(at as u64)) {
            return Some((f64::from(tip.x), f64::from(tip.y), tail.x - tip.x));
        }
        let Shape::Message { track, .. } = &self.shape else { return None };
        let legs =
            track.windows(2).map(|leg| [leg[0], leg[1]].map(|p| (f64::from(p.x), f64::from(p.y))));
        let [from, to] =
            legs.filter(|_| self.sent < at).find(|[from, to]| from.1 <= y && y <= to.1)?;
        Some((from.0 + (to.0 - from.0) * (y - from.1) / (to.1 - from.1).max(1.0), y, 0))
    }
}

struct Inner {
    state: Shared<State>,
    flights: Vec<MovingMessage>,
    progress: Progress,
    pull: Option<PointerDrag>,
}

/// The animation loop. Each open lesson has one.
pub struct Animation {
    nodes: Nodes,
    to: Dispatcher,
    inner: RefCell<Inner>,
    moved: Cell<bool>,
    /// The render scheduler for the side panels.
    pub side: PanelFeed,
    /// Called on each animation frame with the playhead's jump count and the simulated time.
    pub on_frame: RefCell<Callback<(u32, Micros)>>,
    frames: Frames,
}

/// An animation that follows the state, and the nodes that it writes to. `stop` is an event at which
/// the page wants time to wait. Time stands while the stage is not `in_sight`.
#[hook]
pub fn use_animation(
    props: &StateProps,
    stop: Option<u32>,
    in_sight: bool,
) -> (Rc<Nodes>, Shared<Animation>) {
    let StateProps { state, to } = props;
    let nodes = use_memo((), |()| Nodes::default());
    let animation = use_state(|| Animation::new((*nodes).clone(), to.clone(), state.clone()));
    let (synced, latest) = ((*animation).clone(), state.clone());
    use_effect(move || synced.sync(&latest, stop, in_sight));
    (nodes, Shared((*animation).clone()))
}

/// The simulated time to draw. During playback, the calling component re-renders on every frame.
/// Only one component at a time can use this hook.
#[hook]
pub fn use_frame_time(state: &State, animation: &Shared<Animation>) -> Micros {
    let frame = use_state_eq(|| (0, Micros::ZERO));
    let (animation, setter) = (animation.clone(), frame.setter());
    use_effect_with((), move |()| {
        animation.on_frame.replace(Callback::from(move |frame| setter.set(frame)));
        move || drop(animation.on_frame.take())
    });
    // Ignore a frame from before the last jump, and never draw past the next event.
    let (jumps, at) = *frame;
    let next = state.show().time(state.next_event());
    let is_current = state.playback().playing && jumps == state.playback().jumps;
    if is_current { at.min(next).max(state.head().at) } else { state.head().at }
}

impl Animation {
    /// Creates a paused animation.
    pub fn new(nodes: Nodes, to: Dispatcher, state: Shared<State>) -> Rc<Animation> {
        let inner = Inner {
            state: state.clone(),
            flights: flights(state.show()),
            progress: Progress::new(&state),
            pull: None,
        };
        Rc::new_cyclic(|animation: &Weak<Animation>| {
            let animation = animation.clone();
            Animation {
                nodes,
                to,
                inner: RefCell::new(inner),
                moved: Cell::new(false),
                side: PanelFeed::new(state),
                on_frame: RefCell::default(),
                frames: Frames::new(move |millis| {
                    if let Some(animation) = animation.upgrade() {
                        animation.frame(millis);
                    }
                }),
            }
        })
    }

    /// Syncs the animation with the state. Called after every render.
    fn sync(&self, state: &Shared<State>, stop: Option<u32>, in_sight: bool) {
        self.side.put(state);
        let mut inner = self.inner.borrow_mut();
        let before = std::mem::replace(&mut inner.state, state.clone());
        if !Rc::ptr_eq(&before.show().picture, &state.show().picture) {
            inner.flights = flights(state.show());
        }
        let way = |s: &State| (s.playback().playing, s.playback().jumps, s.is_travelling());
        let mut progress = Progress::with_stop(state, stop);
        let is_same_run = Rc::ptr_eq(&before.show().run, &state.show().run);
        // Stopping settles on the last event, because the state's playhead stands there. The
        // cluster's countdowns would jump back, so there the playhead moves up to the last frame.
        let is_stop = way(&before).0 && !way(state).0 && way(&before).1 == way(state).1;
        if is_stop && is_same_run && state.takes_presses() && inner.progress.at > progress.at {
            self.to
                .dispatch(Action::Playback(PlaybackAction::Seek(Micros(inner.progress.at as u64))));
        }
        // A change between two events, such as a switch, must not send the clock back to the last one.
        if way(&before).0 && state.playback().playing && before.head().at == state.head().at {
            progress.at = progress.at.max(inner.progress.at);
        }
        if !state.playback().playing
            || !is_same_run
            || way(&before) != way(state)
            || progress.halt != inner.progress.halt
        {
            inner.progress = progress;
            self.frames.restart();
        }
        self.draw(&inner);
        self.frames.want(state.playback().playing && in_sight || inner.pull.is_some_and(|p| p.due));
    }

    fn frame(&self, millis: Option<f64>) {
        let mut inner = self.inner.borrow_mut();
        if inner.pull.is_some() {
            let actions = self.pulled(&mut inner);
            drop(inner);
            actions.into_iter().flatten().for_each(|action| self.to.dispatch(action));
            return;
        }
        let state = inner.state.clone();
        if !state.playback().playing {
            return;
        }
        // The first frame shows the press that started time. Moving on would render it twice.
        let Some(millis) = millis else { return self.frames.want(true) };
        let action = inner.progress.advance(&state, millis, browser::reduced_motion());
        // Scroll before writing to the DOM, to avoid a second layout in this frame.
        self.follow(&inner);
        self.draw(&inner);
        self.frames.want(true);
        let at = Micros(inner.progress.at as u64);
        // Release the borrow: the action triggers a render, which may re-enter this animation.
        drop(inner);
        self.on_frame.borrow().emit((state.playback().jumps, at));
        self.side.frame(action.is_some());
        if let Some(action) = action {
            self.to.dispatch(Action::Playback(action));
        }
    }

    /// The time on screen. While the run plays, it is ahead of the state's playhead.
    pub fn now(&self) -> Micros {
        Micros(self.inner.borrow().progress.at as u64)
    }

    /// Draws the moving parts again, after a diagram has joined the stage.
    pub fn redraw(&self) {
        if let Ok(inner) = self.inner.try_borrow() {
            self.draw(&inner);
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
                y_at(&inner.state.show().picture, inner.progress.at) as i32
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

    /// Ends the drag.
    pub fn release(&self) {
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
    }

    /// Whether the last press was a drag. Reading resets the flag.
    pub fn has_moved(&self) -> bool {
        self.moved.replace(false)
    }

    /// Abandons the current drag.
    pub fn cancel(&self) {
        let held = self.inner.borrow_mut().pull.take().is_some();
        self.nodes.viewport.held.set(false);
        // Ignore the click that ends a cancelled drag.
        self.moved.set(held || self.moved.get());
        self.to.dispatch(Action::Drag(DragAction::Cancel));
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
        let head = self.nodes.viewport.to_screen(inner.state.show().picture.header_height);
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
                let at = Micros(time_at(&inner.state.show().picture, f64::from(y)) as u64);
                [Some(Action::Playback(PlaybackAction::Seek(at))), None]
            }
            DragTarget::Edge(number) => [
                grabs.then_some(Action::Drag(DragAction::Grab(number))),
                Some(Action::Drag(DragAction::Move(y, pull.fine))),
            ],
        }
    }

    fn draw(&self, inner: &Inner) {
        let show = inner.state.show();
        let picture = &show.picture;
        // Without motion, the diagram grows event by event.
        let is_stepwise = inner.state.playback().playing && browser::reduced_motion();
        let at = if is_stepwise { inner.state.head().at.0 as f64 } else { inner.progress.at };
        let covered = inner.state.covered_from().filter(|_| !inner.state.playback().playing);
        let y = covered.map_or_else(|| y_at(picture, at), f64::from);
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
        let grain = if inner.state.playback().playing { 10_000 } else { 1 };
        let moment = narrate::moment(Micros(inner.progress.at as u64 / grain * grain));
        for node in [&self.nodes.label, &self.nodes.clock].into_iter().filter_map(NodeRef::cast) {
            write_text(&node, &moment);
        }
        self.draw_timeline(&inner.state, Micros(inner.progress.at as u64));
        if let Some(haste) = self.nodes.haste.cast::<Element>() {
            let is_timed = inner.state.stage_beat().is_some_and(|beat| beat.millis.is_some());
            let runs = !is_timed && inner.state.playback().playing && inner.state.takes_presses();
            let times =
                runs.then(|| show.cluster().tempo().fast_forward(Micros(at as u64))).flatten();
            let times = times.map_or_else(String::new, |times| format!("{times}×"));
            write_text(&haste, &times);
        }
        self.draw_dots(inner, at, y);
    }

    fn draw_timeline(&self, state: &State, now: Micros) {
        let end = state.timeline_end();
        if let Some(thumb) = self.nodes.thumb.cast::<Element>() {
            let _ = thumb.set_attribute("style", &format!("left:{}", percent(now, end)));
        }
        if let Some(pauses) = self.nodes.pauses.cast::<Element>() {
            let unseen = percent(end.since(now.max(state.playback().seen)), end);
            let _ = pauses.set_attribute("style", &format!("clip-path:inset(0 {unseen} 0 0)"));
        }
    }

    fn draw_dots(&self, inner: &Inner, at: f64, y: f64) {
        let pending = inner.state.pending_events();
        let under_way = inner
            .flights
            .iter()
            .filter(|f| f.sent <= at && at < f.arrives && !pending.contains(&f.event));
        let mut flying = under_way.filter_map(|f| Some((f.place(at, y)?, &f.class)));
        for dot in self.nodes.dots.iter().filter_map(NodeRef::cast::<Element>) {
            let Some(((x, y, behind), class)) = flying.next() else {
                // The dots in use come first.
                if dot.get_attribute("visibility").is_some_and(|seen| seen == "hidden") {
                    break;
                }
                let _ = dot.set_attribute("visibility", "hidden");
                continue;
            };
            let _ =
                dot.set_attribute("transform", &format!("translate({} {})", pixels(x), pixels(y)));
            let _ = dot.set_attribute("class", class);
            let _ = dot.set_attribute("visibility", "visible");
            if let Some(line) = dot.first_element_child() {
                let _ = line.set_attribute("x2", &behind.to_string());
            }
        }
    }

    /// Scrolls the diagram's container to keep the playhead visible.
    fn follow(&self, inner: &Inner) {
        let y = y_at(&inner.state.show().picture, inner.progress.at) as i32;
        let viewport = &self.nodes.viewport;
        if let Some(scroll) = self.nodes.scroll.cast() {
            viewport.scroll_to(&scroll, viewport.offset_for_playhead(&inner.state, y));
        }
    }
}

/// Writing the same text again would cost a layout.
fn write_text(element: &Element, text: &str) {
    if element.text_content().unwrap_or_default() != text {
        element.set_text_content(Some(text));
    }
}

/// A length to a tenth of a pixel. Printing a float, as `{:.1}` and a panic of `f64::clamp` do,
/// would add 8 kB to the download.
fn pixels(length: f64) -> String {
    let tenths = (length * 10.0) as i64;
    format!("{}{}.{}", if tenths < 0 { "-" } else { "" }, tenths.abs() / 10, tenths.abs() % 10)
}

fn flights(show: &ShownRun) -> Vec<MovingMessage> {
    let flight = |mark: &Mark| match mark.shape {
        Shape::Message { sent, arrives: Some(arrives), soft, .. } => Some(MovingMessage {
            sent: sent.0 as f64,
            arrives: arrives.0 as f64,
            event: mark.event.0,
            shape: mark.shape.clone(),
            class: format!(
                "dot {} s-{} {}",
                if soft { "is-reply" } else { "" },
                mark.role.word(),
                mark_hue(&show.run, &show.picture, mark)
            ),
        }),
        _ => None,
    };
    show.picture.marks.iter().filter_map(flight).collect()
}
