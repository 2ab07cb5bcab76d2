//! The data model of a diagram: lanes, marks, shapes and the time-to-height map.

use super::layout::time_axis;
use super::palette::Role;
use super::text_width;
use crate::judge::{Ballot, ServerRole};
use crate::run::NodeKind;
use crate::sim::{EventId, Halt, Micros, MsgId, ProcId};

/// How large text and signs are.
#[derive(Clone, Copy, PartialEq, Eq, Default, Debug)]
pub enum Scale {
    /// For a screen: the smallest text is 12 px.
    #[default]
    Page,
    /// For a projector: the smallest text is 20 px.
    Wall,
}

/// The layout options.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Layout {
    /// The requested width in pixels. The picture grows if the lanes need more.
    pub width: i32,
    /// How large text and signs are.
    pub scale: Scale,
}

impl Default for Layout {
    fn default() -> Self {
        Layout { width: 800, scale: Scale::Page }
    }
}

/// A position in a picture, in pixels.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Default, Debug)]
pub struct Point {
    /// From the left.
    pub x: i32,
    /// From the top.
    pub y: i32,
}

/// A box in a picture, in pixels.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Default, Debug)]
pub struct Area {
    /// The left edge.
    pub left: i32,
    /// The top edge.
    pub top: i32,
    /// The right edge.
    pub right: i32,
    /// The bottom edge.
    pub bottom: i32,
}

impl Area {
    /// Whether two boxes share more than an edge.
    pub fn meets(&self, other: &Area) -> bool {
        self.left < other.right
            && other.left < self.right
            && self.top < other.bottom
            && other.top < self.bottom
    }
}

/// The status line under a lane's name, from a given time on.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct LaneStatus {
    /// The time at which the status begins.
    pub from: Micros,
    /// The event that set the status.
    pub event: EventId,
    /// `holds 42`, `42 → B`, `highest seen 42`.
    pub text: String,
}

/// The shared header of a group of lanes.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct GroupHeader {
    /// The box around the names of its lanes.
    pub area: Area,
    /// The group's name.
    pub label: String,
    /// The status texts beside the name, in time order.
    pub sayings: Vec<LaneStatus>,
}

impl GroupHeader {
    /// The status at that time, with its start.
    pub fn saying(&self, at: Micros) -> Option<&LaneStatus> {
        let next = self.sayings.partition_point(|s| s.from <= at);
        next.checked_sub(1).and_then(|i| self.sayings.get(i))
    }
}

/// A lane: a node's header box and its lifeline.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Lane {
    /// The node that the lane shows.
    pub node: ProcId,
    /// The kind of node.
    pub kind: NodeKind,
    /// The x coordinate of the lifeline.
    pub x: i32,
    /// The header box.
    pub header: Area,
    /// The node's name. In a group, only the distinguishing part.
    pub label: String,
    /// Whether the lane is under a group header.
    pub grouped: bool,
    /// The status lines, in time order.
    pub sayings: Vec<LaneStatus>,
    /// The server's consensus roles, each with its start time.
    pub stands: Vec<(Micros, ServerRole)>,
}

impl Lane {
    /// The status line at that time.
    pub fn saying(&self, at: Micros) -> &str {
        let next = self.sayings.partition_point(|s| s.from <= at);
        let last = next.checked_sub(1).and_then(|i| self.sayings.get(i));
        last.map_or("", |s| s.text.as_str())
    }

    /// The time of the last status or role change up to `at`, or zero if there was none.
    fn turned(&self, at: Micros) -> Micros {
        let said = self.sayings.partition_point(|s| s.from <= at);
        let said = said.checked_sub(1).and_then(|i| self.sayings.get(i)).map(|s| s.from);
        let stood = self.stands.partition_point(|s| s.0 <= at);
        let stood = stood.checked_sub(1).and_then(|i| self.stands.get(i)).map(|s| s.0);
        said.max(stood).unwrap_or_default()
    }

    /// The server's consensus role at that time.
    pub fn stand(&self, at: Micros) -> Option<ServerRole> {
        let next = self.stands.partition_point(|s| s.0 <= at);
        next.checked_sub(1).and_then(|i| self.stands.get(i)).map(|s| s.1)
    }
}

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

/// The shape of a mark. The page and exported files draw every variant through [`super::paths`].
#[derive(Clone, PartialEq, Eq, Debug)]
#[allow(missing_docs, reason = "each variant says what its fields are")]
pub enum Shape {
    /// A stretch of a lifeline; dashed while its process is dead.
    Lifeline { x: i32, top: i32, bottom: i32, dashed: bool },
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
    Stopwatch { left: i32, right: i32, top: i32, bottom: i32 },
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
    /// A countdown to a deadline. `left` is the remaining share in thousandths, or `None` while the
    /// clock is stopped.
    Ring { at: Point, left: Option<u16> },
    /// Text in the background colour on a filled plate.
    Plaque { area: Area, text: String },
    /// A countdown to a session's expiry. `left` holds the remaining timeout and the remaining
    /// round-up, in thousandths of the whole. `None` means that the clock is stopped.
    Session { at: Point, left: Option<[u16; 2]> },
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
    /// The resource rejects an operation: an octagon with a shield and a slash.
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
    /// A network link between two nodes. A dotted line only joins a lock to the resource it guards.
    Link { from: Point, to: Point, dotted: bool },
    /// A node's box.
    Box { area: Area },
    /// An input from outside the diagram: a short dashed arrow to the edge of its sign.
    Hand { from: Point, to: Point },
    /// Something changed that has no sign of its own: a small diamond.
    Notice { at: Point },
    /// A replication round: thin lines for proposal, acknowledgements and commit. A dot marks each
    /// acknowledgement. A larger dot marks the one that completes the majority.
    Round { legs: Vec<[Point; 2]>, words: Vec<Point>, decides: Option<Point> },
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

/// One mark of a picture.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Mark {
    /// The event that the mark shows. Every event has a sentence.
    pub event: EventId,
    /// The meaning, which selects the colour.
    pub role: Role,
    /// The shape to draw.
    pub shape: Shape,
    /// The time at which the mark appears.
    pub from: Micros,
    /// The end time, if the mark shows a span.
    pub until: Option<Micros>,
    /// The bounding box.
    pub bounds: Area,
}

/// The side length of a vote box.
pub(super) const TICK: i32 = 12;
/// The height of a queue entry.
pub(super) const SEAT: i32 = 17;

/// The width of a queue entry with this name.
pub(super) fn seat_width(name: &str) -> i32 {
    (text_width::width(name, text_width::SIZE, true, false) + 6).max(SEAT)
}

/// The label for the number of hidden entries.
pub(super) fn more_words(more: usize) -> String {
    if more == 0 { String::new() } else { format!("+{more}") }
}

/// How wide a queue is.
pub(super) fn seats_width(seats: &[(String, bool)], more: usize) -> i32 {
    if seats.is_empty() {
        return text_width::width(NOBODY, text_width::SIZE, false, false);
    }
    let wide: i32 = seats.iter().map(|seat| seat_width(&seat.0)).sum();
    let more = more_words(more);
    wide + if more.is_empty() {
        0
    } else {
        4 + text_width::width(&more, text_width::SIZE, false, false)
    }
}

/// The bounding box of these lines, padded by `room`.
fn around(lines: &[[Point; 2]], room: i32) -> Area {
    let points = || lines.iter().flatten();
    Area {
        left: points().map(|p| p.x).min().unwrap_or(0) - room,
        top: points().map(|p| p.y).min().unwrap_or(0) - room,
        right: points().map(|p| p.x).max().unwrap_or(0) + room,
        bottom: points().map(|p| p.y).max().unwrap_or(0) + room,
    }
}

/// The label of an empty queue.
pub(super) const NOBODY: &str = "nobody queues";

impl Shape {
    /// The box of the eye of a watch.
    pub(super) fn eye(at: Point) -> Area {
        Area { left: at.x - 9, top: at.y - 6, right: at.x + 9, bottom: at.y + 6 }
    }

    /// The bounding box.
    pub fn bounds(&self) -> Area {
        let upright = |x: i32, reach: i32, top: i32, bottom: i32| Area {
            left: x - reach,
            top,
            right: x + reach,
            bottom,
        };
        match self {
            Shape::Lifeline { x, top, bottom, .. } => upright(*x, 1, *top, *bottom),
            Shape::Ladder { x, top, bottom } => upright(*x, 6, *top, *bottom),
            Shape::Cut { x, top, bottom } => upright(*x, 6, *top, *bottom),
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
            Shape::Stopwatch { left, right, top, bottom } => {
                Area { left: *left, top: *top, right: *right, bottom: *bottom }
            }
            Shape::Ballot { at, ballot } => Area {
                left: at.x,
                top: at.y,
                right: at.x + TICK * ballot.counts()[2] as i32,
                bottom: at.y + TICK,
            },
            Shape::Link { from, to, .. } => Area {
                left: from.x.min(to.x) - 1,
                top: from.y.min(to.y) - 1,
                right: from.x.max(to.x) + 1,
                bottom: from.y.max(to.y) + 1,
            },
            Shape::Message { track, .. } => Area {
                left: track.iter().map(|p| p.x).min().unwrap_or(0) - 5,
                top: track.iter().map(|p| p.y).min().unwrap_or(0) - 5,
                right: track.iter().map(|p| p.x).max().unwrap_or(0) + 5,
                bottom: track.iter().map(|p| p.y).max().unwrap_or(0) + 5,
            },
            Shape::Plate { at, width, .. } => Area {
                left: at.x - width / 2,
                top: at.y - 10,
                right: at.x - width / 2 + width,
                bottom: at.y + 10,
            },
            Shape::Words(words) => super::text_width::area(words),
            Shape::Hand { from, to } => {
                let (top, bottom) = (from.y.min(to.y) - 4, from.y.max(to.y) + 4);
                Area { left: from.x.min(to.x), top, right: from.x.max(to.x), bottom }
            }
            sign => match (sign.area(), sign.sign()) {
                (Some(area), _) => area,
                (None, sign) => {
                    let (at, reach) = sign.unwrap_or_default();
                    upright(at.x, reach, at.y - reach, at.y + reach)
                }
            },
        }
    }

    /// The bounding box of a shape made only of boxes or lines.
    fn area(&self) -> Option<Area> {
        Some(match self {
            Shape::Band { area }
            | Shape::Fog { area }
            | Shape::Box { area }
            | Shape::Belief { area }
            | Shape::Truth { area }
            | Shape::Section { area }
            | Shape::Kept { area, .. }
            | Shape::Plaque { area, .. }
            | Shape::Silent { area, .. }
            | Shape::Valid { area }
            | Shape::Waiting { area } => *area,
            Shape::Round { legs, .. } | Shape::Fan { legs } => around(legs, 5),
            Shape::Watch { ends, .. } => around(ends, 9),
            Shape::Seats { at, seats, more } => Area {
                left: at.x,
                top: at.y,
                right: at.x + seats_width(seats, *more),
                bottom: at.y + SEAT,
            },
            _ => return None,
        })
    }

    /// The centre and radius of an icon.
    fn sign(&self) -> Option<(Point, i32)> {
        let (at, reach) = match self {
            Shape::PauseSign { at, .. }
            | Shape::ClockFace { at }
            | Shape::Held { at }
            | Shape::Hourglass { at }
            | Shape::Ring { at, .. }
            | Shape::Session { at, .. }
            | Shape::Torn { at }
            | Shape::Restart { at } => (at, 9),
            Shape::Accepted { at } | Shape::StaleAccepted { at } => (at, 8),
            Shape::Duplicate { at } | Shape::Crash { at } => (at, 11),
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
        let pair = track.windows(2).find(|p| p[0].y <= y && y < p[1].y.max(p[0].y + 1))?;
        let (from, to) = (pair[0], pair[1]);
        let (rise, run) = (i64::from((to.y - from.y).max(1)), i64::from(to.x - from.x));
        Some(Point { x: from.x + (run * i64::from(y - from.y) / rise) as i32, y })
    }
}

impl Mark {
    /// Whether the mark grows over time, so that the page clips it at the playhead. Other marks
    /// appear whole at [`Mark::from`].
    pub fn grows(&self) -> bool {
        matches!(
            self.shape,
            Shape::Lifeline { .. }
                | Shape::Band { .. }
                | Shape::Belief { .. }
                | Shape::Truth { .. }
                | Shape::Waiting { .. }
                | Shape::Section { .. }
                | Shape::Kept { .. }
                | Shape::Stopwatch { .. }
                | Shape::Valid { .. }
                | Shape::Ladder { .. }
                | Shape::Round { .. }
                | Shape::Fan { .. }
                | Shape::Silent { .. }
                | Shape::Message { .. }
                | Shape::Cut { .. }
        )
    }
}

/// A point of the time-to-height map. The map is linear between two knots.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Knot {
    /// The moment.
    pub at: Micros,
    /// The y coordinate.
    pub y: i32,
}

/// A run, laid out.
#[derive(Clone, PartialEq, Eq, Default, Debug)]
pub struct Picture {
    /// The width in pixels.
    pub width: i32,
    /// The requested width. The picture is wider if the lanes need more.
    pub room: i32,
    /// The height in pixels, including the header.
    pub height: i32,
    /// The height of the header. Lifelines begin there.
    pub header_height: i32,
    /// How large text and signs are.
    pub scale: Scale,
    /// The lanes, from left to right.
    pub lanes: Vec<Lane>,
    /// The headers of lane groups.
    pub heads: Vec<GroupHeader>,
    /// The marks, in drawing order.
    pub marks: Vec<Mark>,
    /// Events that have no mark of their own, each with the event whose mark shows them, sorted.
    pub shared: Vec<(EventId, EventId)>,
    /// The map between time and height, from the start of the run to its end.
    pub knots: Vec<Knot>,
}

impl Picture {
    /// The height at which a moment lies.
    pub fn y_of(&self, at: Micros) -> i32 {
        time_axis::y_of(&self.knots, at).unwrap_or(self.header_height)
    }

    /// The first moment that lies at a height; the inverse of [`Picture::y_of`] at every knot.
    pub fn time_of(&self, y: i32) -> Micros {
        time_axis::time_of(&self.knots, y).unwrap_or_default()
    }

    /// The time of the last header change up to `at`. The header is constant between the two.
    pub fn turned(&self, at: Micros) -> Micros {
        let heads = self.heads.iter().filter_map(|head| head.saying(at)).map(|said| said.from);
        self.lanes.iter().map(|lane| lane.turned(at)).chain(heads).max().unwrap_or_default()
    }

    /// The event whose mark shows this one.
    pub fn shows(&self, event: EventId) -> EventId {
        let found = self.shared.binary_search_by_key(&event, |shared| shared.0);
        found.ok().and_then(|i| self.shared.get(i)).map_or(event, |shared| shared.1)
    }

    /// The marks that intersect a vertical range, in drawing order.
    pub fn marks_between(&self, top: i32, bottom: i32) -> impl Iterator<Item = &Mark> + '_ {
        self.marks.iter().filter(move |m| m.bounds.bottom >= top && m.bounds.top <= bottom)
    }
}
