//! Puts arrows and notes in order, and gives each its row.
//!
//! A usual message is a level arrow, on the row of its server's end. That keeps the order of events
//! on both lanes, unless something else happens to its client meanwhile. Such a message slants, and
//! so does a slow one.

use lockscope_core::sim::{EventId, Micros, MsgId, ProcId, Table, sort, sort_by_key};

use super::canvas::Canvas;
use super::plot::Plot;
use super::plot::model::{Note, Subject};
use crate::picture::{Area, Knot};
use crate::scene::messages::slow;
use crate::scene::model::{End, Flight};

/// A gap of this length is drawn as a break in the lanes.
const IDLE: Micros = Micros::from_millis(4_000);
/// A gap of this length gets more room, so that a client's work shows as a bar.
const NOTABLE: Micros = Micros::from_millis(500);
/// A polling client's turn of this length gets all the room of a turn.
const LONGEST_TURN: Micros = Micros::from_millis(1_300);
/// The least distance between two rows, so that one sees which came first.
const STEP: i32 = 7;
/// Two clients' turns and one fault have this many rows, and need this height.
const USUAL_RUN: (i32, i32) = (16, 370);
/// The most room that a tall stage adds to each row.
const MOST_SPARE: i32 = 8;
/// The room under the last row.
const FOOT: i32 = 24;

/// Something that needs a row. Those of one moment and one event keep this order.
#[derive(Clone, Copy)]
enum Row<'r> {
    /// A moment without a mark of its own, such as the end of a bar.
    Silent,
    Level(&'r Flight),
    /// The two ends of an arrow that slants.
    Tail(&'r Flight),
    Head(&'r Flight),
    Note(&'r Note),
}

impl<'p> Canvas<'p> {
    /// Places all arrows and notes, and sets the picture's knots and its height.
    pub(super) fn rows(&mut self, flights: &[Flight]) {
        let plot = self.plot;
        let signs = signs_at_heads(plot, flights);
        let (mut tails, mut silent) = (Table::new(), 0);
        for (at, _, row) in ordered(plot, flights, &signs) {
            let least = self.least_row(at, matches!(row, Row::Silent));
            let sign = |flight: &Flight| signs.get(&flight.id).copied();
            let y = match row {
                Row::Silent => least,
                Row::Note(note) => self.note(note, least),
                Row::Level(flight) => self.level_arrow(flight, sign(flight), least),
                Row::Tail(flight) => *tails.entry(flight.id).or_insert(self.tail(flight, least)),
                Row::Head(flight) => {
                    let tail = tails.get(&flight.id).copied().unwrap_or(least);
                    self.slanted_arrow(flight, tail, sign(flight), least)
                }
            };
            if let Row::Level(flight) = row {
                self.pull_down(silent, flight.sent, y);
            }
            let knots = &mut self.picture.knots;
            let is_new = knots.pop_if(|last| last.at == at).is_none();
            knots.push(Knot { at, y });
            silent = if is_new && matches!(row, Row::Silent) { silent + 1 } else { 0 };
            self.first_rows.entry(at).or_insert(y);
        }
        let last = self.picture.knots.last().map_or(0, |knot| knot.y);
        self.picture.height = self.skyline.bottom().max(last) + FOOT;
        self.wait_at_first_rows();
    }

    /// Keeps the playhead above a moment's rows until that moment has come. On its way to the last
    /// row it would uncover what begins at the first, such as the hatched bar after an expiry.
    fn wait_at_first_rows(&mut self) {
        let mut knots: Vec<Knot> = Vec::new();
        for &knot in &self.picture.knots {
            let (at, y) = (knot.at.since(Micros(1)), self.y(knot.at));
            if knots.last().is_some_and(|last| last.at < at && last.y < y && y < knot.y) {
                knots.push(Knot { at, y });
            }
            knots.push(knot);
        }
        self.picture.knots = knots;
    }

    /// Brings the moment at which a request leaves down to its arrow, if no mark stands between
    /// them. A bar then ends at its release. `silent` counts the last knots that have no mark.
    fn pull_down(&mut self, silent: usize, sent: Micros, y: i32) {
        let knots = self.picture.knots.iter_mut().rev().take(silent);
        for (above, knot) in (1..).zip(knots.take_while(|knot| knot.at >= sent)) {
            knot.y = knot.y.max(y - above);
            self.first_rows.insert(knot.at, knot.y);
        }
    }

    /// The highest row that the passing of time allows for something at this time.
    fn least_row(&mut self, at: Micros, is_silent: bool) -> i32 {
        let Some(&last) = self.picture.knots.last() else { return self.picture.header_height + 4 };
        let gap = at.since(last.at);
        if gap >= IDLE {
            let y = self.skyline.bottom().max(last.y) + 11;
            self.skyline.take(Area { left: 0, top: 0, right: self.picture.width, bottom: 7 }, y);
            self.breaks.push((y, last.at));
            return y + 12;
        }
        let spare = ((self.visible - USUAL_RUN.1) / USUAL_RUN.0).clamp(0, MOST_SPARE);
        let step = match (is_silent, gap) {
            (_, Micros::ZERO) => 0,
            (true, _) if self.plot.crowd => self.crowd_step(gap),
            (_, gap) if gap >= NOTABLE => 2 * STEP + spare,
            (true, _) => 1,
            (false, _) => STEP + spare,
        };
        if !is_silent && spare > 0 && gap > Micros::ZERO {
            self.skyline.lower(spare);
        }
        last.y + step
    }

    /// Each turn of a crowd has three rows, and all turns should be in sight together.
    fn crowd_step(&self, gap: Micros) -> i32 {
        let thin = (self.visible / (3 * self.picture.lanes.len() as i32)).clamp(2, 12);
        if self.plot.run.judgement.metrics.failed_attempts == 0 {
            return if gap < Micros::from_millis(10) { thin / 3 + 1 } else { thin };
        }
        // Rows in proportion to time keep the dots of polling clients apart.
        (gap.0.min(LONGEST_TURN.0) * 3 * thin as u64 / LONGEST_TURN.0).max(1) as i32
    }
}

/// The signs that stand where the arrow of their message ends.
fn signs_at_heads<'r>(plot: &'r Plot, flights: &[Flight]) -> Table<MsgId, &'r Note> {
    let at_head = |note: &'r Note| {
        let flight = &flights[flights.binary_search_by_key(&note.message?, |f| f.id).ok()?];
        (flight.to == note.node && flight.end == End::Arrives(note.at)).then_some((flight.id, note))
    };
    let mut signs = Table::new();
    for (id, note) in plot.notes.iter().filter_map(at_head) {
        signs.entry(id).or_insert(note);
    }
    signs
}

/// All rows, each with its time and its event.
fn ordered<'r>(
    plot: &'r Plot,
    flights: &'r [Flight],
    signs: &Table<MsgId, &Note>,
) -> Vec<(Micros, Option<EventId>, Row<'r>)> {
    let (run, lanes, slow) = (plot.run, Lanes::of(plot, flights), slow(plot.run));
    let mut moments = vec![Micros::ZERO, run.end];
    moments.extend(plot.bars.iter().flat_map(|bar| [bar.from, bar.to]));
    moments.extend(plot.spans.pauses.iter().map(|pause| pause.to));
    moments.extend(plot.woken.iter().map(|row| row.at));
    let mut rows = Vec::new();
    for flight in flights {
        let info = run.record.message(flight.id);
        let (sent, ended) = (Some(flight.event), info.delivered.or(info.lost));
        match flight.end {
            End::Arrives(at) if at <= flight.sent.plus(slow) && lanes.is_calm(flight, at) => {
                let has_sign = signs.contains_key(&flight.id);
                let is_at_head = plot.is_client(flight.from) || has_sign;
                let (own, other) = if is_at_head { (at, flight.sent) } else { (flight.sent, at) };
                rows.push((own, if is_at_head { ended } else { sent }, Row::Level(flight)));
                moments.push(other);
            }
            End::Arrives(at) | End::Lost(at, _) => {
                rows.extend([
                    (flight.sent, sent, Row::Tail(flight)),
                    (at, ended, Row::Head(flight)),
                ]);
            }
            End::Open => {
                let last = Some(EventId(u32::MAX));
                rows.extend([
                    (flight.sent, sent, Row::Tail(flight)),
                    (run.end, last, Row::Head(flight)),
                ]);
            }
        }
    }
    let is_placed = |note: &Note| {
        note.message.and_then(|id| signs.get(&id)).is_some_and(|sign| std::ptr::eq(*sign, note))
    };
    let notes = plot.notes.iter().filter(|note| !is_placed(note));
    let (of_bars, others): (Vec<_>, Vec<_>) = notes.partition(|note| note.subject == Subject::Bar);
    rows.extend(others.into_iter().map(|note| (note.at, Some(note.event), Row::Note(note))));
    let mut marked = Vec::from_iter(rows.iter().map(|row| row.0));
    sort(&mut marked);
    sort(&mut moments);
    moments.dedup();
    moments.retain(|at| marked.binary_search(at).is_err());
    rows.extend(moments.into_iter().map(|at| (at, None, Row::Silent)));
    // A bar's words follow what has started the bar.
    rows.extend(of_bars.into_iter().map(|note| (note.at, Some(note.event), Row::Note(note))));
    sort_by_key(&mut rows, |row| (row.0, row.1));
    rows
}

/// When each lane has a note or the end of an arrow. Within one instant, only a note on an event
/// has a place in the order: two requests that leave together are both level.
struct Lanes(Vec<Vec<(Micros, Option<EventId>)>>);

impl Lanes {
    fn of(plot: &Plot, flights: &[Flight]) -> Lanes {
        let mut lanes = vec![Vec::new(); plot.run.names().nodes.len()];
        let mut add = |node: ProcId, at, event| lanes[usize::from(node.0)].push((at, event));
        for note in &plot.notes {
            add(note.node, note.at, (note.subject != Subject::Bar).then_some(note.event));
        }
        for flight in flights {
            add(flight.from, flight.sent, None);
            if let End::Arrives(at) = flight.end {
                add(flight.to, at, None);
            }
        }
        lanes.iter_mut().for_each(|times| sort(times));
        Lanes(lanes)
    }

    /// Whether nothing happens to a message's client while the message travels.
    fn is_calm(&self, flight: &Flight, arrives: Micros) -> bool {
        let times = &self.0[usize::from(flight.from.min(flight.to).0)];
        let next = times.get(times.partition_point(|at| *at <= (flight.sent, Some(flight.event))));
        flight.held.is_none() && next.is_none_or(|next| next.0 >= arrives)
    }
}
