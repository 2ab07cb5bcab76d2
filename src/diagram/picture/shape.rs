//! The shapes of marks, with their sizes and their behaviour.

use lockscope_core::judge::Ballot;
use lockscope_core::sim::{Halt, Micros, MsgId};

use super::geometry::{Area, Point};
use crate::text_width::{SIZE, width};

/// The horizontal alignment of text relative to its anchor point.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Anchor {
    /// The text starts at the point.
    Start,
    /// The text is centred on the point.
    Middle,
    /// The text ends at the point.
    End,
}

/// A positioned line of text. `y` is the baseline.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Words {
    /// The text to show.
    pub text: String,
    /// The anchor point, on the baseline.
    pub at: Point,
    /// The alignment relative to the anchor point.
    pub anchor: Anchor,
    /// The font size, in pixels.
    pub size: i32,
    /// Whether the text is bold.
    pub strong: bool,
    /// Whether the font is monospaced, so that digits line up.
    pub mono: bool,
    /// Whether an outline in the background colour separates the letters from crossing lines.
    pub halo: bool,
}

impl Words {
    /// Plain text in the default size.
    pub(crate) fn new(text: String, at: Point, anchor: Anchor) -> Words {
        Words { text, at, anchor, size: SIZE, strong: false, mono: false, halo: false }
    }

    /// The bounding box.
    pub(crate) fn bounds(&self) -> Area {
        let wide = width(&self.text, self.size, self.strong, self.mono);
        let left = match self.anchor {
            Anchor::Start => self.at.x,
            Anchor::Middle => self.at.x - wide / 2,
            Anchor::End => self.at.x - wide,
        };
        let top = self.at.y - self.size + 1;
        Area { left, top, right: left + wide, bottom: self.at.y + self.size / 4 }
    }
}

/// The outcome of a message.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Fate {
    /// The message arrives.
    Arrives,
    /// The message is lost in transit.
    Lost,
    /// The message is still in flight when the run ends.
    Open,
}

/// The shape of a mark. The page and exported files draw every variant through
/// [`crate::paths`].
#[derive(Clone, PartialEq, Eq, Debug)]
#[allow(missing_docs, reason = "each variant says what its fields are")]
pub enum Shape {
    /// A stretch of a lifeline; dashed while its process is dead.
    Lifeline { x: i32, top: i32, bottom: i32, dashed: bool },
    /// A faint line: the lane of a client in a crowd, or a row of wake-ups.
    Guide { from: Point, to: Point },
    /// The point of a lifeline that words refer to. A large dot is a wake-up.
    Dot { at: Point, radius: i32 },
    /// The clients of a crowd that one change wakes: a dot each.
    Dots { xs: Vec<i32>, y: i32, radius: i32 },
    /// The background colour behind words that cross a lane.
    Backing { area: Area },
    /// A moment on the time axis.
    Tick { left: i32, right: i32, y: i32 },
    /// Elided time: two wavy lines across each lane, from the left to the right of its marks.
    Fold { across: Vec<(i32, i32)>, y: i32 },
    /// Two or more believers: a band behind the lanes, with dotted edges and a bracket.
    Band { area: Area },
    /// A client believes that it holds the lock: an outlined, hatched bar.
    Belief { area: Area },
    /// A client holds the lock according to the service: a solid bar.
    Truth { area: Area },
    /// Where a promise ends: a tick beside the bars.
    PromiseEnd { left: i32, right: i32, y: i32 },
    /// Where a truth ends other than by its holder's release: a flat cap.
    Cap { left: i32, right: i32, y: i32 },
    /// Time ran out: an hourglass in a ring.
    Hourglass { at: Point },
    /// A contender waits: a dotted outline.
    Waiting { area: Area },
    /// A client is at work without any lock: an empty bar.
    Section { area: Area },
    /// One server of a majority lock records this client as holder: a slim bar in the client's
    /// pattern.
    Kept { area: Area, whose: u16 },
    /// A lock attempt from its first request to its decision: a thin bracket.
    Stopwatch { area: Area },
    /// The validity time that a client computed: a slim empty bar.
    Valid { area: Area },
    /// The servers' votes: one box each, with a tick, a stroke or nothing. `at` is the top left
    /// corner.
    Ballot { at: Point, ballot: Ballot },
    /// A server votes yes: a small box with a tick.
    Yes { at: Point },
    /// A server votes no: a small box with a stroke.
    No { at: Point },
    /// A client retries after a delay: a line across its waiting outline.
    Rung { left: i32, right: i32, y: i32 },

    /// Text in the background colour on a filled plate.
    Plaque { area: Area, text: String },

    /// A paused span: a ladder on the lifeline.
    Ladder { x: i32, top: i32, bottom: i32 },
    /// The sign at both ends of a pause.
    PauseSign { at: Point, how: Halt },
    /// A clock was stepped, or runs at another rate: a clock's face.
    ClockFace { at: Point },
    /// A message arrow. Height is time, so the message is where its track crosses the playhead.
    /// `soft` draws a routine reply more lightly. The label and token plate are separate marks. A
    /// lost message ends at a cross.
    Message {
        id: MsgId,
        track: Vec<Point>,
        sent: Micros,
        arrives: Option<Micros>,
        fate: Fate,
        soft: bool,
    },
    /// A message is held at this point until the cut heals.
    Held { at: Point },
    /// A token in a rounded plate, centred there.
    Plate { at: Point, text: String, width: i32 },
    /// A line of text.
    Words(Words),
    /// The resource accepts a write: a filled square with a tick.
    Accepted { at: Point },
    /// The resource accepts a stale write that did no harm by itself: an outlined square with a
    /// tick.
    StaleAccepted { at: Point },
    /// A job was done once more: two stacked squares.
    Duplicate { at: Point },
    /// The resource rejects an operation: an octagon with a cross.
    Rejected { at: Point },
    /// Harm: a starburst with an exclamation mark.
    Corruption { at: Point },
    /// A section ended with a part of its writes: a torn square.
    Torn { at: Point },
    /// A process dies: lightning across its lifeline.
    Crash { at: Point },
    /// A dead process starts again: a turning arrow.
    Restart { at: Point },
    /// A network cut between two lanes: a jagged line over its duration.
    Cut { x: i32, top: i32, bottom: i32 },
    /// A network cut heals.
    Heal { at: Point },
    /// A lane that the chosen node cannot observe: a tinted area.
    Fog { area: Area },

    /// A node's box.
    Box { area: Area },
    /// An input from outside the diagram: a short dashed arrow to the edge of its sign.
    Hand { from: Point, to: Point },
    /// Something changed that has no sign of its own: a small diamond.
    Notice { at: Point },
    /// A replication round: thin lines for proposal, acknowledgements and commit. A dot marks each
    /// acknowledgement. A larger dot marks the one that completes the majority.
    Round { legs: Vec<[Point; 2]>, acks: Vec<Point>, decides: Option<Point> },
    /// Watches that start together: an eye and a dashed curve each. When they fire, the eyes open
    /// and the curves are solid. A watch with identical ends has no curve.
    Watch { ends: Vec<[Point; 2]>, fired: bool },
    /// Simultaneous messages from many nodes to one, or from one to many: a thin line each.
    Fan { legs: Vec<[Point; 2]> },
    /// A client's session is silent: a slim bar in that client's pattern.
    Silent { area: Area, whose: u16 },
    /// A lock queue: one box per entry, filled for holders, then the count of hidden entries. `at`
    /// is the top left corner.
    Seats { at: Point, seats: Vec<(String, bool)>, more: usize },
}

/// How a shape is stacked, revealed, selected and highlighted.
#[derive(Clone, Copy)]
pub(crate) struct ShapeBehaviour {
    /// Higher layers are drawn on top.
    pub layer: u8,
    /// The playhead reveals the shape from top to bottom.
    pub grows: bool,
    /// A click can select the shape.
    pub selectable: bool,
    /// A still picture outlines the shape when it highlights its event.
    pub outlined: bool,
}

/// The side length of a vote box.
pub(crate) const TICK: i32 = 12;
/// The height of a queue entry.
pub(crate) const SEAT: i32 = 17;

/// The width of a queue entry with this name.
pub(crate) fn seat_width(name: &str) -> i32 {
    (width(name, SIZE, true, false) + 6).max(SEAT)
}

/// The label for the number of hidden entries.
pub(crate) fn more_words(more: usize) -> String {
    if more == 0 { String::new() } else { format!("+{more}") }
}

/// How wide a queue is.
pub(crate) fn seats_width(seats: &[(String, bool)], more: usize) -> i32 {
    if seats.is_empty() {
        return width(EMPTY_QUEUE, SIZE, false, false);
    }
    let wide: i32 = seats.iter().map(|seat| seat_width(&seat.0)).sum();
    let more = more_words(more);
    wide + if more.is_empty() { 0 } else { 4 + width(&more, SIZE, false, false) }
}

/// The bounding box of these points, padded by `room`.
fn around(points: &[Point], room: i32) -> Area {
    Area {
        left: points.iter().map(|p| p.x).min().unwrap_or(0) - room,
        top: points.iter().map(|p| p.y).min().unwrap_or(0) - room,
        right: points.iter().map(|p| p.x).max().unwrap_or(0) + room,
        bottom: points.iter().map(|p| p.y).max().unwrap_or(0) + room,
    }
}

/// The label of an empty queue.
pub(crate) const EMPTY_QUEUE: &str = "empty queue";

impl Shape {
    /// The behaviour of each shape, from the back of the picture to its front.
    pub(crate) fn behaviour(&self) -> ShapeBehaviour {
        let whole =
            |layer| ShapeBehaviour { layer, grows: false, selectable: true, outlined: true };
        let growing = |layer| ShapeBehaviour { grows: true, ..whole(layer) };
        let background = |base| ShapeBehaviour { selectable: false, ..base };
        let no_outline = |base| ShapeBehaviour { outlined: false, ..base };
        match self {
            Shape::Band { .. } => background(growing(0)),
            Shape::Backing { .. } => no_outline(background(whole(5))),
            Shape::Dot { .. } | Shape::Dots { .. } => whole(6),
            Shape::Lifeline { .. } | Shape::Guide { .. } => no_outline(background(growing(1))),
            Shape::Tick { .. } => no_outline(background(whole(1))),
            Shape::Belief { .. }
            | Shape::Truth { .. }
            | Shape::Waiting { .. }
            | Shape::Kept { .. }
            | Shape::Silent { .. }
            | Shape::Stopwatch { .. }
            | Shape::Valid { .. }
            | Shape::Section { .. } => growing(2),
            Shape::Ladder { .. } => growing(3),
            Shape::Rung { .. } => whole(3),
            Shape::PromiseEnd { .. } | Shape::Cap { .. } => no_outline(whole(3)),
            Shape::Fold { .. } => background(whole(4)),
            Shape::Cut { .. } | Shape::Round { .. } | Shape::Fan { .. } => growing(5),
            Shape::Heal { .. } => whole(5),
            Shape::Message { .. } if self.level_ends().is_some() => whole(6),
            Shape::Message { .. } => growing(6),
            Shape::Held { .. } | Shape::Hand { .. } => whole(6),
            Shape::Fog { .. } | Shape::Box { .. } => background(whole(7)),
            Shape::Plate { .. } => no_outline(whole(8)),
            Shape::Words(_) => no_outline(whole(9)),
            // Icons and small boxes lie above the arrows and below the text.
            _ => whole(7),
        }
    }

    /// The tail and the head of a level arrow, which only the story's picture has.
    pub(crate) fn level_ends(&self) -> Option<[Point; 2]> {
        let Shape::Message { track, .. } = self else { return None };
        <[Point; 2]>::try_from(&track[..]).ok().filter(|[tail, head]| tail.y == head.y)
    }

    /// The tail and the tip of a level arrow whose message travels at this time.
    pub fn travelled(&self, at: Micros) -> Option<[Point; 2]> {
        let Shape::Message { sent, arrives: Some(arrives), .. } = *self else { return None };
        let [tail, head] = self.level_ends().filter(|_| (sent..arrives).contains(&at))?;
        let length = u64::from(tail.x.abs_diff(head.x));
        // A message that is just leaving already shows its direction.
        let gone = (length * at.since(sent).0 / arrives.since(sent).0).max(length.min(20));
        Some([tail, Point { x: tail.x + (head.x - tail.x).signum() * gone as i32, ..tail }])
    }

    /// The box of the eye of a watch.
    pub(crate) fn eye(at: Point) -> Area {
        Area { left: at.x - 9, top: at.y - 6, right: at.x + 9, bottom: at.y + 6 }
    }

    /// The bounding box.
    pub fn bounds(&self) -> Area {
        let upright =
            |x, reach, top, bottom| Area { left: x - reach, top, right: x + reach, bottom };
        match self {
            Shape::Lifeline { x, top, bottom, .. } => upright(*x, 1, *top, *bottom),
            Shape::Ladder { x, top, bottom } | Shape::Cut { x, top, bottom } => {
                upright(*x, 6, *top, *bottom)
            }
            Shape::Tick { left, right, y }
            | Shape::PromiseEnd { left, right, y }
            | Shape::Rung { left, right, y }
            | Shape::Cap { left, right, y } => {
                Area { left: *left, top: y - 1, right: *right, bottom: y + 1 }
            }
            Shape::Fold { across, y } => Area {
                left: across.iter().map(|a| a.0).min().unwrap_or(0),
                top: y - 7,
                right: across.iter().map(|a| a.1).max().unwrap_or(0),
                bottom: y + 7,
            },
            Shape::Ballot { at, ballot } => {
                Area::sized(at.x, at.y, TICK * ballot.counts()[2] as i32, TICK)
            }
            Shape::Guide { from, to } => around(&[*from, *to], 1),
            Shape::Message { track, .. } => around(track, 5),
            Shape::Plate { at, width, .. } => Area::sized(at.x - width / 2, at.y - 10, *width, 20),
            Shape::Words(words) => words.bounds(),
            Shape::Hand { from, to } => {
                let (top, bottom) = (from.y.min(to.y) - 4, from.y.max(to.y) + 4);
                Area { left: from.x.min(to.x), top, right: from.x.max(to.x), bottom }
            }
            Shape::Band { area }
            | Shape::Backing { area }
            | Shape::Fog { area }
            | Shape::Box { area }
            | Shape::Belief { area }
            | Shape::Truth { area }
            | Shape::Section { area }
            | Shape::Kept { area, .. }
            | Shape::Plaque { area, .. }
            | Shape::Silent { area, .. }
            | Shape::Stopwatch { area }
            | Shape::Valid { area }
            | Shape::Waiting { area } => *area,
            Shape::Round { legs, .. } | Shape::Fan { legs } => around(legs.as_flattened(), 5),
            Shape::Dots { xs, y, radius } => {
                let dots = xs.iter().map(|x| Area::around(Point { x: *x, y: *y }, *radius));
                dots.reduce(|all, dot| all.union(&dot)).unwrap_or_default()
            }
            Shape::Watch { ends, .. } => around(ends.as_flattened(), 9),
            Shape::Seats { at, seats, more } => {
                Area::sized(at.x, at.y, seats_width(seats, *more), SEAT)
            }
            _ => self.icon().map(|(at, reach)| Area::around(at, reach)).unwrap_or_default(),
        }
    }

    /// The centre and radius of an icon.
    pub(crate) fn icon(&self) -> Option<(Point, i32)> {
        let (at, reach) = match self {
            Shape::PauseSign { at, .. }
            | Shape::ClockFace { at }
            | Shape::Held { at }
            | Shape::Hourglass { at }
            | Shape::Torn { at }
            | Shape::Restart { at } => (at, 9),
            Shape::Accepted { at } | Shape::StaleAccepted { at } => (at, 8),
            Shape::Duplicate { at } | Shape::Crash { at } => (at, 11),
            Shape::Dot { at, radius } => (at, *radius),
            Shape::Rejected { at } => (at, 13),
            Shape::Corruption { at } => (at, 16),
            Shape::Heal { at } | Shape::Notice { at } => (at, 6),
            Shape::Yes { at } | Shape::No { at } => (at, 5),
            _ => return None,
        };
        Some((*at, reach))
    }

    /// A message's position when the playhead is at `y`. `None` before it is sent and after it
    /// arrives.
    pub fn on_track(&self, y: i32) -> Option<Point> {
        let Shape::Message { track, .. } = self else { return None };
        let [from, to] = track.array_windows().find(|[a, b]| a.y <= y && y < b.y.max(a.y + 1))?;
        let (rise, run) = (i64::from((to.y - from.y).max(1)), i64::from(to.x - from.x));
        Some(Point { x: from.x + (run * i64::from(y - from.y) / rise) as i32, y })
    }
}
