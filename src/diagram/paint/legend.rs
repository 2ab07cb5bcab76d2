//! The one list that explains the marks, for the page's Help and for exported files.

use lockscope_core::judge::Ballot;
use lockscope_core::run::Run;
use lockscope_core::sim::{Halt, ProcId};
use lockscope_narrate::short_name;

use super::primitives::{Dash, Element, Fill, Ink, Primitive, filled, pen, text};
use super::shapes::paths;
use super::story::styled;
use crate::palette::Role;
use crate::picture::{Anchor, Area, Mark, Picture, Point, Shape, Style, Words};
use crate::text_width::{SIZE, width};

/// The height of the legend's rows.
const ROW: i32 = 22;

/// The explanation of one kind of mark.
struct LegendEntry {
    /// The mark's name and meaning in the Help.
    help: Option<(&'static str, &'static str)>,
    /// An exported file draws samples with short captions. A caption with `{client}` appears once
    /// for each client that has the mark. Only the Help draws a sample without a caption.
    samples: &'static [(Swatch, &'static str)],
}

const LEGEND: &[LegendEntry] = &[
    LegendEntry {
        help: Some((
            "Time runs down",
            "The lock service is on the left, and the data is on the right. With every message, \
             a wavy line skips time in which nothing new happens.",
        )),
        samples: &[(
            Swatch::Sign(
                |at| Shape::Fold { across: vec![(at.x - 12, at.x + 12)], y: at.y },
                Role::Muted,
            ),
            "",
        )],
    },
    LegendEntry {
        help: Some((
            "One bar, in the story",
            "A solid bar means that the client holds the lock. A hatched bar means that the \
             client only thinks it holds the lock. An empty bar means that the client works without \
             a lock, or has a lock that it does not use. A grey band marks a pause.",
        )),
        samples: &[(Swatch::Truth, ""), (Swatch::Belief(Role::Stale), ""), (Swatch::Section, "")],
    },
    LegendEntry {
        help: Some((
            "Arrows, in the story",
            "A solid arrow is a call, and a dashed arrow is its reply. A call stands where it took \
             effect. Half an arrow with a ring is a message that has only left so far. Press a \
             count of rows to see them.",
        )),
        samples: &[],
    },
    LegendEntry {
        help: Some((
            "Circles, in the story",
            "A tick means that this server agreed, and a cross means that it refused. An empty \
             circle means that it has not answered.",
        )),
        samples: &[
            (Swatch::Vote(|at| Shape::Yes { at }), ""),
            (Swatch::Vote(|at| Shape::No { at }), ""),
            (Swatch::Vote(|at| Shape::Held { at }), ""),
        ],
    },
    LegendEntry {
        help: Some((
            "Eye, large dot",
            "With every message, an eye marks a watch. A large dot marks a notification.",
        )),
        samples: &[
            (Swatch::Watch(false), ""),
            (Swatch::Sign(|at| Shape::Dot { at, radius: 5 }, Role::Ink), ""),
        ],
    },
    LegendEntry {
        help: Some((
            "Question mark, ring",
            "A question mark shows where the run waits for your answer. A ring marks the event \
             that decided the answer.",
        )),
        samples: &[],
    },
    LegendEntry {
        help: Some(("Hatched bar, with every message", "The client thinks it holds the lock.")),
        samples: &[(Swatch::Belief(Role::Hold), "thinks it holds the lock")],
    },
    LegendEntry {
        help: Some((
            "Solid bar, with every message",
            "The lock service lists the client as the holder.",
        )),
        samples: &[(Swatch::Truth, "holds the lock")],
    },
    LegendEntry { help: None, samples: &[(Swatch::Belief(Role::Stale), "stale holder")] },
    LegendEntry { help: None, samples: &[(Swatch::Waiting, "waiting")] },
    LegendEntry { help: None, samples: &[(Swatch::Section, "works without a lock")] },
    LegendEntry {
        help: None,
        samples: &[(Swatch::Valid(Role::Hold), "has the lock, but is not using it")],
    },
    LegendEntry {
        help: Some((
            "Ladder, with every message",
            "The process is not running. Two strokes mark a pause, during which the clocks keep \
             running. A moon marks a suspended host. A snowflake marks a frozen machine, whose \
             clocks all stop.",
        )),
        samples: &[
            (
                Swatch::Sign(
                    |at| Shape::Ladder { x: at.x, top: at.y - 12, bottom: at.y + 12 },
                    Role::Muted,
                ),
                "",
            ),
            (Swatch::Sign(|at| Shape::PauseSign { at, how: Halt::Pause }, Role::Muted), ""),
            (Swatch::Sign(|at| Shape::PauseSign { at, how: Halt::Suspend }, Role::Muted), ""),
            (Swatch::Sign(|at| Shape::PauseSign { at, how: Halt::Freeze }, Role::Muted), ""),
        ],
    },
    LegendEntry {
        help: Some((
            "Number in a box",
            "The number is the token that a grant or a message carries.",
        )),
        samples: &[(
            Swatch::Sign(|at| Shape::Plate { at, text: "42".into(), width: 26 }, Role::Ink),
            "",
        )],
    },
    LegendEntry {
        help: Some((
            "Band with dotted edges",
            "Two clients think they hold the lock at the same time.",
        )),
        samples: &[(Swatch::Band, "two holders at once")],
    },
    LegendEntry {
        help: Some((
            "Slim bar on a narrow lane",
            "This server stores a client’s key. The letter and the pattern identify the client.",
        )),
        samples: &[(Swatch::Kept, "{client}’s key on that server")],
    },
    LegendEntry { help: None, samples: &[(Swatch::Silent, "no heartbeat from {client}")] },
    LegendEntry {
        help: None,
        samples: &[(Swatch::Watch(false), "watches"), (Swatch::Watch(true), "is notified")],
    },
    LegendEntry { help: None, samples: &[(Swatch::Decides, "completes the quorum")] },
    LegendEntry { help: None, samples: &[(Swatch::Seats, "queue, holder first")] },
    LegendEntry {
        help: Some((
            "Bracket, then an empty bar",
            "The bracket shows how long an attempt took. The bar shows how long the client thinks \
             it may use the lock.",
        )),
        samples: &[
            (Swatch::Stopwatch, "time to acquire"),
            (Swatch::Valid(Role::Ink), "time left to use the lock"),
        ],
    },
    LegendEntry {
        help: Some((
            "Empty bar under a solid one",
            "The lease ended early. The empty bar shows how long it should have lasted.",
        )),
        samples: &[(Swatch::Valid(Role::Stale), "lease ended early")],
    },
    LegendEntry {
        help: Some((
            "Small boxes",
            "Each box shows one server’s reply. A tick means that the server agreed, and a stroke \
             means that it refused. An empty box means that no reply arrived.",
        )),
        samples: &[(Swatch::Ballot, "agreed, refused, no reply")],
    },
    LegendEntry {
        help: Some((
            "Square, octagon, starburst",
            "A square marks an accepted write. An octagon marks a rejected write. A starburst \
             marks harm to the data.",
        )),
        samples: &[
            (Swatch::Sign(|at| Shape::Accepted { at }, Role::Hold), ""),
            (Swatch::Sign(|at| Shape::Rejected { at }, Role::Fenced), ""),
            (Swatch::Sign(|at| Shape::Corruption { at }, Role::Danger), ""),
        ],
    },
];

/// The legend for the Help: each mark's picture, name and meaning.
pub fn help_legend() -> Vec<(Option<Element>, &'static str, &'static str)> {
    let row =
        |entry: &LegendEntry| entry.help.map(|(name, meaning)| (entry.picture(), name, meaning));
    LEGEND.iter().filter_map(row).collect()
}

impl LegendEntry {
    /// The samples side by side. They use the hatch patterns that the page defines.
    fn picture(&self) -> Option<Element> {
        let (mut drawn, mut x) = (Vec::new(), 2);
        for (swatch, _) in self.samples {
            drawn.extend(swatch.drawn(Point { x, y: 10 }, 0));
            x += swatch.width() + 8;
        }
        let svg = Element::new("svg").with("width", x).with("height", 32).with("aria-hidden", true);
        (!drawn.is_empty()).then(|| svg.holding(drawn.iter().map(Primitive::element)))
    }
}

/// The legend for the marks that a picture uses, as an image of this width. It uses the hatch
/// patterns that the page defines.
pub fn legend_image(run: &Run, picture: &Picture, width: i32) -> Element {
    let (drawn, height) = legend(run, picture, width, 0);
    let svg = Element::new("svg").with("viewBox", format!("0 0 {width} {height}"));
    svg.with("aria-hidden", true).holding(drawn.iter().map(Primitive::element))
}

/// Draws the legend for the marks that the picture uses, from `top` down. Also returns its height.
pub(super) fn legend(run: &Run, picture: &Picture, right: i32, top: i32) -> (Vec<Primitive>, i32) {
    let mut drawn = Vec::new();
    let (mut x, mut y) = (16, top + 8);
    let samples = LEGEND.iter().flat_map(|entry| entry.samples);
    for (swatch, caption) in samples.filter(|(_, caption)| !caption.is_empty()) {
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
            | Swatch::Band => 20,
            Swatch::Seats | Swatch::Ballot => 36,
        }
    }

    fn drawn(self, at: Point, whose: u16) -> Vec<Primitive> {
        let area = Area { left: at.x, top: at.y, right: at.x + 20, bottom: at.y + 11 };
        let slim = Area { left: at.x + 1, right: at.x + 8, ..area };
        let framed = |role, dash, fill| vec![filled(&area, Some(pen(role, 15, dash)), fill, 0)];
        match self {
            Swatch::Belief(role) => paths(&Shape::Belief { area }, role),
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
            Swatch::Stopwatch => {
                let (left, right, top, bottom) = (slim.left, slim.right, slim.top, slim.bottom);
                paths(&Shape::Stopwatch { left, right, top, bottom }, Role::Ink)
            }
            Swatch::Valid(role) => paths(&Shape::Valid { area: slim }, role),
            Swatch::Sign(shape, role) => paths(&shape(Point { x: at.x + 14, y: at.y + 6 }), role),
            Swatch::Vote(shape) => styled(
                Style::Story { text: SIZE },
                &shape(Point { x: at.x + 9, y: at.y + 6 }),
                Role::Hold,
            ),
            Swatch::Ballot => {
                let ballot = Ballot::of([Some(true), Some(false), None].into_iter());
                paths(&Shape::Ballot { at, ballot }, Role::Ink)
            }
        }
    }
}
