//! Gives each moment that the plot shows a row.
//!
//! A row's height depends only on the rows above it. Two runs that begin alike therefore begin in
//! the same places, and a rejection stands where the harm stood.

use lockscope_core::sim::{Micros, Table, sort};

use super::plot::Plot;
use super::plot::model::{Note, Subject};
use crate::layout::signs::icon_shape;
use crate::picture::{Knot, Picture, Point, Shape, TICK};
use crate::scene::model::{End, Flight};
use crate::text_width::SIZE;

/// A gap of this length is drawn as a break in the lanes.
pub(super) const IDLE: Micros = Micros::from_millis(4_000);
/// Shorter gaps get less than the usual room, and longer ones more.
const USUAL: [Micros; 2] = [Micros::from_millis(10), Micros::from_millis(500)];
/// A polling client's turn of this length gets all the room of a turn.
const LONGEST_TURN: Micros = Micros::from_millis(1_300);
/// The visible height holds two clients' turns and one fault. They take this many usual rows, and
/// a fixed height for signs, a break and the margins.
const VISIBLE_ROWS: i32 = 16;
const FIXED_HEIGHT: i32 = 104;
/// The least and the greatest usual distance between rows.
const STEP: [i32; 2] = [16, 32];
/// The same in a narrow picture, where steeper arrows would leave no room for their words.
const NARROW_STEP: [i32; 2] = [16, 20];
/// With more lanes than this, labels need more lines, and runs have more rows.
const DENSE: (usize, [i32; 2]) = (4, [23, 26]);
/// Words of more letters than this are likely to take several lines.
const ONE_LINE: usize = 12;
/// The radius of the largest sign that a write can get.
const RESULT: i32 = 16;

/// The heights of a plot.
pub(super) struct Rows {
    pub knots: Vec<Knot>,
    /// The height of each note. Signs of one lane and moment stand under each other.
    pub notes: Vec<i32>,
}

/// The moments at which something is drawn, in order.
pub(super) fn moments(plot: &Plot, flights: &[Flight]) -> Vec<Micros> {
    let mut moments = vec![Micros::ZERO, plot.run.end];
    moments.extend(plot.notes.iter().map(|note| note.at));
    moments.extend(plot.bars.iter().flat_map(|bar| [bar.from, bar.to]));
    moments.extend(plot.spans.pauses.iter().map(|pause| pause.to));
    moments.extend(plot.woken.iter().map(|row| row.at));
    for flight in flights {
        moments.push(flight.sent);
        if let End::Arrives(at) | End::Lost(at, _) = flight.end {
            moments.push(at);
        }
    }
    sort(&mut moments);
    moments.dedup();
    moments
}

/// The sign of a note, if it has one on its lane.
pub(super) fn sign(note: &Note, at: Point) -> Option<Shape> {
    match note.subject {
        Subject::Sign(kind) => icon_shape(kind, at),
        Subject::Pause(how) => Some(Shape::PauseSign { at, how }),
        Subject::WakeUp => Some(Shape::Dot { at, radius: 6 }),
        Subject::Votes(ballot) => {
            let at = Point { x: at.x - TICK * ballot.counts()[2] as i32 / 2, y: at.y - TICK / 2 };
            Some(Shape::Ballot { at, ballot })
        }
        Subject::Watch(_) | Subject::Moment | Subject::Bar | Subject::Arrow(_) => None,
    }
}

/// Lays out the rows for a visible height. `extra` is the room that words need above each row.
pub(super) fn rows(
    plot: &Plot,
    frame: &Picture,
    height: i32,
    moments: &[Micros],
    extra: &[i32],
) -> Rows {
    let visible = height - frame.header_height;
    let [least, most] = if plot.run.names().nodes.len() > DENSE.0 {
        DENSE.1
    } else if frame.style.text() > SIZE {
        STEP
    } else {
        NARROW_STEP
    };
    let step = ((visible - FIXED_HEIGHT) / VISIBLE_ROWS).clamp(least, most);
    // Each turn of a crowd has three rows, and all turns should be in sight together.
    let thin = if plot.crowd {
        (visible / (3 * frame.lanes.len() as i32)).clamp(2, step / 2)
    } else {
        step
    };
    let polls = plot.crowd && plot.run.judgement.metrics.failed_attempts > 0;
    let mut rows = Rows { knots: Vec::new(), notes: Vec::new() };
    let mut free: Table<i32, i32> = Table::new();
    let mut y = frame.header_height + 12;
    for (&at, extra) in moments.iter().zip(extra) {
        let rest = &plot.notes[rows.notes.len()..];
        let notes = &rest[..rest.partition_point(|note| note.at <= at)];
        let usual = if notes.is_empty() { thin } else { step };
        y += extra;
        // A delay's words stand between a message and its own words.
        if notes.iter().any(|note| note.subject == Subject::Moment && note.duration.is_some()) {
            y += STEP[0];
        }
        y += match rows.knots.last().map(|last| at.since(last.at)) {
            None if notes.iter().any(|note| note.strong) => step,
            None => 0,
            Some(gap) if gap >= IDLE => step + 36,
            // Rows in proportion to time keep the dots of polling clients apart.
            Some(gap) if polls && notes.is_empty() => {
                (gap.0.min(LONGEST_TURN.0) * 3 * thin as u64 / LONGEST_TURN.0).max(1) as i32
            }
            Some(gap) if gap >= USUAL[1] => usual * 5 / 4,
            Some(gap) if notes.is_empty() && (gap < USUAL[0] || at == plot.run.end) => {
                usual / 3 + 1
            }
            Some(_) => (usual * 7 / 8).max(2),
        };
        let claim = |note: &Note| {
            let radius = sign(note, Point::default())?.bounds().bottom;
            Some((
                frame.lane(note.node)?.x,
                radius,
                if note.message.is_some() { RESULT } else { radius },
            ))
        };
        for (x, _, above) in notes.iter().filter_map(claim) {
            y = y.max(free.get(&x).unwrap_or(&frame.header_height) + above);
        }
        rows.knots.push(Knot { at, y });
        let row = y;
        for note in notes {
            let own = claim(note).map_or(row, |(x, radius, _)| {
                let free = free.entry(x).or_default();
                let own = row.max(*free + radius);
                let long = note.wordings.first().is_some_and(|words| words.len() > ONE_LINE);
                *free = own + radius + if long { 20 } else { 2 };
                own
            });
            rows.notes.push(own);
            y = y.max(own);
        }
        // Several faults at one moment need room for their words.
        let worded = notes.iter().filter(|note| note.strong);
        y += step * (worded.count() as i32 - 1).max(0);
    }
    rows
}
