//! Explains the marks: those of the sequence diagram for Help, and those of the diagram of all
//! messages for that diagram itself.

use lockscope_core::judge::Ballot;
use lockscope_core::run::Run;
use lockscope_core::sim::{Halt, ProcId};
use lockscope_narrate::short_name;

use super::arrows::message_arrow;
use super::primitives::{Dash, Element, Fill, Ink, Primitive, filled, in_hue, pattern, pen, text};
use super::shapes::paths;
use super::story::styled;
use crate::hue::HUES;
use crate::palette::Role;
use crate::picture::{Anchor, Area, Fate, Mark, Picture, Point, Shape, Style, Words};
use crate::text_width::{SIZE, width};

/// The height of the legend's rows.
const ROW: i32 = 22;

/// The marks of the sequence diagram: samples, name and meaning.
const HELP: &[(&[Swatch], &str, &str)] = &[
    (&[Swatch::Truth], "Solid bar", "The client holds the lock. Each client has its own colour."),
    (&[Swatch::Belief(Role::Stale)], "Hatched bar", "The client only thinks it holds the lock."),
    (&[Swatch::Section], "Empty bar", "The client works without a lock, or does not use its lock."),
    (&[Swatch::Pause], "Grey band", "The client is paused."),
    (
        &[Swatch::Arrow],
        "Arrows",
        "A solid arrow is a call, and a dashed one is its reply. An arrow with two heads stands for \
         several calls: press it to see them.",
    ),
    (&[Swatch::Sign(|at| Shape::Hourglass { at }, Role::Ink)], "Hourglass", "A lock expires."),
    (&[Swatch::Sign(|at| Shape::Accepted { at }, Role::Hold)], "Square", "A write is accepted."),
    (
        &[Swatch::Sign(|at| Shape::Rejected { at }, Role::Fenced)],
        "Green shield",
        "The storage rejects a request, and so protects the data.",
    ),
    (
        &[Swatch::Sign(|at| Shape::Corruption { at }, Role::Danger)],
        "Red star",
        "A write does harm to the data.",
    ),
    (
        &[
            Swatch::Vote(|at| Shape::Yes { at }),
            Swatch::Vote(|at| Shape::No { at }),
            Swatch::Vote(|at| Shape::Held { at }),
        ],
        "Circles",
        "A server agreed, refused, or has not answered.",
    ),
];

/// The marks of the diagram of all messages, with their captions. A caption with `{client}` appears
/// once for each client that has the mark.
const CAPTIONS: &[(Swatch, &str)] = &[
    (Swatch::Belief(Role::Hold), "thinks it holds the lock"),
    (Swatch::Truth, "holds the lock"),
    (Swatch::Belief(Role::Stale), "stale holder"),
    (Swatch::Waiting, "waiting"),
    (Swatch::Section, "works without a lock"),
    (Swatch::Valid(Role::Hold), "has the lock, but is not using it"),
    (Swatch::Sign(|at| Shape::PauseSign { at, how: Halt::Pause }, Role::Muted), "paused"),
    (Swatch::Sign(|at| Shape::PauseSign { at, how: Halt::Suspend }, Role::Muted), "suspended"),
    (Swatch::Sign(|at| Shape::PauseSign { at, how: Halt::Freeze }, Role::Muted), "frozen"),
    (Swatch::Sign(|at| Shape::Plate { at, text: "42".into(), width: 26 }, Role::Ink), "token"),
    (Swatch::Band, "two holders at once"),
    (Swatch::Kept, "{client}’s key on that server"),
    (Swatch::Silent, "no heartbeat from {client}"),
    (Swatch::Watch(false), "watches"),
    (Swatch::Watch(true), "is notified"),
    (Swatch::Decides, "completes the quorum"),
    (Swatch::Seats, "queue, holder first"),
    (Swatch::Stopwatch, "time to acquire"),
    (Swatch::Valid(Role::Ink), "time left to use the lock"),
    (Swatch::Valid(Role::Stale), "lease ended early"),
    (Swatch::Ballot, "agreed, refused, no reply"),
];

/// The legend for the Help: each mark's picture, name and meaning. The hatched one has its own
/// pattern, because that of a hidden stage paints nothing.
pub fn help_legend() -> Vec<(Option<Element>, &'static str, &'static str)> {
    let picture = |samples: &[Swatch]| {
        let (mut drawn, mut x) = (Vec::new(), 2);
        for swatch in samples {
            drawn.extend(swatch.drawn(Point { x, y: 11 }, 0));
            x += swatch.width() + 4;
        }
        let svg = Element::new("svg").with("width", x).with("height", 34).with("aria-hidden", true);
        let is_hatched = matches!(samples, [Swatch::Belief(Role::Stale)]);
        let hatching = is_hatched.then(|| pattern(Role::Stale, "help").with("class", HUES[0]));
        let svg = svg.with("class", "help-sample").holding(hatching);
        (!drawn.is_empty()).then(|| svg.holding(in_hue(HUES[0], &drawn)))
    };
    HELP.iter().map(|(samples, name, meaning)| (picture(samples), *name, *meaning)).collect()
}

/// The legend for the marks that a picture uses, as an image of this width. It uses the hatch
/// patterns that the page defines.
pub fn legend_image(run: &Run, picture: &Picture, width: i32) -> Element {
    let (drawn, height) = legend(run, picture, width, 0);
    let svg = Element::new("svg").with("viewBox", format!("0 0 {width} {height}"));
    svg.with("aria-hidden", true).holding(in_hue(HUES[0], &drawn))
}

/// Draws the legend for the marks that the picture uses, from `top` down. Also returns its height.
pub(super) fn legend(run: &Run, picture: &Picture, right: i32, top: i32) -> (Vec<Primitive>, i32) {
    let mut drawn = Vec::new();
    let (mut x, mut y) = (16, top + 8);
    for (swatch, caption) in CAPTIONS {
        let per_client = caption.contains("{client}");
        let nodes = if per_client { run.names().nodes.len() as u16 } else { 1 };
        for whose in 0..nodes {
            if !picture.marks.iter().any(|mark| swatch.explains(mark, whose)) {
                continue;
            }
            let words = if per_client {
                caption.replace("{client}", &short_name(run, ProcId(whose)))
            } else {
                caption.to_string()
            };
            let wide = swatch.width();
            let room = wide + 6 + width(&words, SIZE, false, false) + 22;
            if x + room > right && x > 16 {
                (x, y) = (16, y + ROW);
            }
            drawn.extend(swatch.drawn(Point { x, y }, whose));
            let words = Words::new(words, Point { x: x + wide + 7, y: y + 10 }, Anchor::Start);
            drawn.push(text(&words, Ink::Role(Role::Muted)));
            x += room;
        }
    }
    let high = if drawn.is_empty() { 0 } else { y + ROW - top };
    (drawn, high)
}

/// A sample of a mark.
#[derive(Clone, Copy)]
enum Swatch {
    Belief(Role),
    Truth,
    Waiting,
    Section,
    Band,
    Kept,
    Silent,
    /// A watch, and whether it has fired.
    Watch(bool),
    Decides,
    Seats,
    Stopwatch,
    Valid(Role),
    Ballot,
    Arrow,
    Pause,
    /// A server's answer in the story's picture.
    Vote(fn(Point) -> Shape),
    /// A shape around its centre.
    Sign(fn(Point) -> Shape, Role),
}

impl Swatch {
    /// Whether the sample stands for this mark. `client` selects among the clients' patterns.
    fn explains(self, mark: &Mark, client: u16) -> bool {
        match (self, &mark.shape) {
            (Swatch::Belief(role), Shape::Belief { .. })
            | (Swatch::Valid(role), Shape::Valid { .. }) => mark.role == role,
            (Swatch::Kept, Shape::Kept { whose, .. })
            | (Swatch::Silent, Shape::Silent { whose, .. }) => *whose == client,
            // A grey band is a pause.
            (Swatch::Band, Shape::Band { .. }) => mark.role != Role::Muted,
            (Swatch::Watch(open), Shape::Watch { fired, .. }) => *fired == open,
            (Swatch::Decides, Shape::Round { decides, .. }) => decides.is_some(),
            (Swatch::Sign(sample, _), Shape::PauseSign { at, .. }) => sample(*at) == mark.shape,
            (Swatch::Sign(sample, _), Shape::Plate { at, .. }) => {
                matches!(sample(*at), Shape::Plate { .. })
            }
            (Swatch::Truth, Shape::Truth { .. })
            | (Swatch::Waiting, Shape::Waiting { .. })
            | (Swatch::Section, Shape::Section { .. })
            | (Swatch::Seats, Shape::Seats { .. })
            | (Swatch::Stopwatch, Shape::Stopwatch { .. })
            | (Swatch::Ballot, Shape::Ballot { .. }) => true,
            _ => false,
        }
    }

    fn width(self) -> i32 {
        match self {
            Swatch::Kept | Swatch::Silent | Swatch::Stopwatch | Swatch::Valid(_) => 9,
            Swatch::Decides => 10,
            Swatch::Sign(..) => 28,
            Swatch::Watch(_) | Swatch::Vote(_) => 18,
            Swatch::Belief(_)
            | Swatch::Truth
            | Swatch::Waiting
            | Swatch::Section
            | Swatch::Pause
            | Swatch::Band => 20,
            Swatch::Seats | Swatch::Ballot | Swatch::Arrow => 36,
        }
    }

    fn drawn(self, at: Point, whose: u16) -> Vec<Primitive> {
        let area = Area { left: at.x, top: at.y, right: at.x + 20, bottom: at.y + 11 };
        let slim = Area { left: at.x + 1, right: at.x + 8, ..area };
        let framed = |role, dash, fill| vec![filled(&area, Some(pen(role, 15, dash)), fill, 0)];
        match self {
            Swatch::Belief(role) => styled(Style::Full, &Shape::Belief { area }, role),
            Swatch::Truth => framed(Role::Hold, Dash::Solid, Fill::Solid(Role::Hold)),
            Swatch::Waiting => paths(&Shape::Waiting { area }, Role::Muted),
            Swatch::Section => paths(&Shape::Section { area }, Role::Ink),
            Swatch::Band => framed(Role::Danger, Dash::Dotted, Fill::Tint(Role::Danger)),
            Swatch::Kept => paths(&Shape::Kept { area: slim, whose }, Role::Hold),
            Swatch::Silent => paths(&Shape::Silent { area: slim, whose }, Role::Muted),
            Swatch::Watch(fired) => {
                let at = Point { x: at.x + 9, y: at.y + 6 };
                let role = if fired { Role::Ink } else { Role::Muted };
                paths(&Shape::Watch { ends: vec![[at, at]], fired }, role)
            }
            Swatch::Decides => {
                let (legs, acks) = (Vec::new(), Vec::new());
                let decides = Some(Point { x: at.x + 5, y: at.y + 6 });
                paths(&Shape::Round { legs, acks, decides }, Role::Muted)
            }
            Swatch::Seats => {
                let seats = vec![(String::new(), true), (String::new(), false)];
                paths(&Shape::Seats { at: Point { y: at.y - 3, ..at }, seats, more: 0 }, Role::Hold)
            }
            Swatch::Stopwatch => paths(&Shape::Stopwatch { area: slim }, Role::Ink),
            Swatch::Valid(role) => paths(&Shape::Valid { area: slim }, role),
            Swatch::Sign(shape, role) => paths(&shape(Point { x: at.x + 14, y: at.y + 6 }), role),
            Swatch::Vote(shape) => styled(
                Style::Story { text: SIZE },
                &shape(Point { x: at.x + 9, y: at.y + 6 }),
                Role::Hold,
            ),
            Swatch::Pause => {
                styled(Style::Story { text: SIZE }, &Shape::Band { area }, Role::Muted)
            }
            Swatch::Arrow => {
                let track = [at.x, at.x + 36].map(|x| Point { x, y: at.y + 6 });
                message_arrow(&track, Fate::Arrives, false, Role::Hold)
            }
            Swatch::Ballot => {
                let ballot = Ballot::of([Some(true), Some(false), None].into_iter());
                paths(&Shape::Ballot { at, ballot }, Role::Ink)
            }
        }
    }
}
