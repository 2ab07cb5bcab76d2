//! The story's picture: one bar for each client, and only the messages that have news.
//!
//! `plot/` chooses and words the marks. `lanes` and `rows` set the grid. `spans`, `arrows` and
//! `labels` place the marks on it.

mod arrows;
mod canvas;
mod labels;
mod lanes;
mod plot;
mod rows;
mod spans;

use canvas::Canvas;
use labels::LAST_RESORT;
use lockscope_core::judge::Testimony;
use lockscope_core::run::Run;
use lockscope_core::sim::{EventId, Micros, MsgId, Table, sort_by_key};
pub use plot::Ledger;
use plot::model::{Note, Subject};

use super::palette::Role;
use super::picture::{Area, Picture, Point, Shape};
use super::scene::messages::flights;
use super::scene::model::Flight;

/// How far words may stand from their mark, in each pass. A pass adds room where they did not fit.
const REACH: [i32; 5] = [24, 24, 30, 42, LAST_RESORT];
/// The height added for words that did not fit.
const ROOM: i32 = 16;

/// The options of the story's picture.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct StoryLayout {
    /// The width in pixels.
    pub width: i32,
    /// The visible height in pixels. It sets the distance between rows. A long run is taller.
    pub height: i32,
    /// Whether grants and writes show their tokens. No other mark depends on this.
    pub tokens: bool,
    /// The events that the words speak of. Each gets a mark, except the end of a program.
    pub told: Vec<EventId>,
}

/// Lays out a run for the story.
pub fn layout_story(run: &Run, options: &StoryLayout) -> Picture {
    let mut plot = plot::plot(run, &options.told, lanes::is_crowd(run));
    let frame = lanes::frame(&plot, options.width);
    // Servers with lanes of their own show their votes as bars.
    let unfolded = |note: &Note| frame.lane(note.node).is_some_and(|lane| lane.grouped);
    plot.notes.retain(|note| !(matches!(note.subject, Subject::Votes(_)) && unfolded(note)));
    let hidden = (0..).map(MsgId).zip(&plot.arrows).filter(|(_, arrow)| arrow.is_none());
    let flights = flights(run, &hidden.map(|(id, _)| id).collect());
    let moments = rows::moments(&plot, &flights);
    let mut extra = vec![0; moments.len() + 1];
    let mut picture = Picture::default();
    for (pass, reach) in REACH.into_iter().enumerate() {
        let rows = rows::rows(&plot, &frame, options.height, &moments, &extra);
        let last_row = rows.knots.last().map_or(0, |knot| knot.y);
        let stacked = rows.notes.iter().fold(last_row, |a, b| a.max(*b)) - last_row;
        let mut canvas = Canvas::new(&plot, &frame, rows.knots, stacked + extra[moments.len()]);
        let cramped = compose(&mut canvas, &flights, &rows.notes, reach);
        picture = canvas.picture;
        if cramped.is_empty() {
            break;
        }
        for at in cramped {
            // Room below comes first, because it leaves the mark in its place.
            let row = moments.partition_point(|moment| *moment < at);
            extra[row + 1 - pass % 2] += ROOM;
        }
    }
    picture.marks.retain(|mark| options.tokens || !matches!(mark.shape, Shape::Plate { .. }));
    sort_by_key(&mut picture.marks, |mark| (mark.shape.behaviour().layer, !mark.grows()));
    sort_by_key(&mut picture.durations, |slot| slot.edit);
    picture
}

/// One layout pass. Returns the moments whose words did not fit.
fn compose(canvas: &mut Canvas, flights: &[Flight], heights: &[i32], reach: i32) -> Vec<Micros> {
    let plot = canvas.plot;
    let mut notes: Vec<(&Note, i32)> = plot.notes.iter().zip(heights.iter().copied()).collect();
    canvas.lifelines();
    canvas.client_bars();
    canvas.cuts();
    canvas.breaks();
    canvas.wake_ups();
    canvas.refusals();
    let signs = signs(canvas, &notes);
    canvas.server_bars();
    for flight in flights {
        if let Some(arrow) = plot.arrows[flight.id.0 as usize] {
            canvas.arrow(flight, arrow, signs.get(&flight.id).copied());
        }
    }
    notes.retain(|(note, _)| !note.wordings.is_empty());
    sort_by_key(&mut notes, |(note, _)| match note.subject {
        _ if note.role == Role::Danger || note.duration.is_some() => 0,
        Subject::Sign(_) | Subject::Pause(_) => 1,
        Subject::Arrow(_) | Subject::Watch(_) => 2,
        Subject::Moment | Subject::WakeUp | Subject::Votes(_) => 3,
        Subject::Bar => 4,
    });
    notes.retain(|(note, y)| !canvas.label(note, *y, reach));
    canvas.wake_up_counts();
    notes.iter().map(|(note, _)| note.at).collect()
}

/// Places the signs. Returns the centre and radius of each one that a message leads to.
fn signs(canvas: &mut Canvas, notes: &[(&Note, i32)]) -> Table<MsgId, (Point, i32)> {
    let mut ends = Table::new();
    for &(note, y) in notes {
        let at = Point { x: canvas.x(note.node), y };
        if let Subject::Watch(target) = note.subject {
            canvas.watch(note, target, y);
        }
        if note.subject == Subject::Moment {
            canvas.space.block(Area::around(at, 3));
            canvas.put(note.event, note.role, note.at, Shape::Dot { at, radius: 3 });
        }
        let Some(sign) = rows::sign(note, at) else { continue };
        if let Some((message, icon)) = note.message.zip(sign.icon()) {
            ends.insert(message, icon);
        }
        if let Some(Testimony::Hand(..)) = canvas.plot.run.record.event(note.event).note() {
            let (from, to) =
                (Point { x: at.x - 48, y: y - 10 }, Point { x: sign.bounds().left, y });
            canvas.space.block(Shape::Hand { from, to }.bounds());
            canvas.put(note.event, Role::Ink, note.at, Shape::Hand { from, to });
        }
        canvas.space.block(sign.bounds());
        canvas.put(note.event, note.role, note.at, sign);
    }
    ends
}
