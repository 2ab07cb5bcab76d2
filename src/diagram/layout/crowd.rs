//! Compact layout for runs with many clients: narrow lanes, one header, slim bars and bundled
//! messages.

use super::Composer;
use super::labels::{LabelRequest, LabelSlots, single};
use super::lanes::{BARS, COLUMN};
use super::queue::{BURST, Woken};
use crate::diagram::palette::Role;
use crate::diagram::picture::{LaneStatus, Point, Shape};
use crate::diagram::scene::labels::{cut_short, short};
use crate::diagram::scene::{End, Flight, Scene};
use crate::diagram::text_width::{SIZE, width};
use crate::judge::Testimony;
use crate::run::{NodeKind, Run};
use crate::sim::{EventId, Micros, ProcId, Set, Table};

/// More clients than this are a crowd.
const CROWD: usize = 8;

/// How far the parts of a client's bars lie to the left of its lifeline.
#[derive(Clone, Copy, Debug)]
pub(crate) struct BarOffsets {
    /// The belief's edges.
    pub belief: [i32; 2],
    /// The truth's edges.
    pub truth: [i32; 2],
    /// The edges of a flat cap.
    pub cap: [i32; 2],
    /// The total extent of the bars.
    pub reach: i32,
    /// The extra width of each additional column.
    pub column: i32,
}

impl BarOffsets {
    /// The bar measures for a run.
    pub fn of(run: &Run) -> BarOffsets {
        if is_crowd(run) {
            BarOffsets { belief: [13, 8], truth: [7, 3], cap: [14, 2], reach: 13, column: 12 }
        } else {
            let (belief, truth, cap) = ([BARS, 21], [17, 7], [34, 5]);
            BarOffsets { belief, truth, cap, reach: BARS, column: COLUMN }
        }
    }
}

/// Whether the run has enough clients to need the compact layout.
pub(crate) fn is_crowd(run: &Run) -> bool {
    run.names().of_kind(NodeKind::Client).count() > CROWD
}

/// The minimum and maximum distance between two lanes of a crowd.
pub(crate) const NARROW: [i32; 2] = [19, 44];

/// The header text of a crowd.
pub(crate) fn label(run: &Run) -> String {
    format!("{} clients", run.names().of_kind(NodeKind::Client).count())
}

/// The running count of woken clients, shown in the crowd's header. The counts beside the servers
/// are usually off screen while the first clients are visible.
pub(crate) fn sayings(story: &Scene) -> Vec<LaneStatus> {
    let told = |woken: &Woken| LaneStatus {
        event: woken.event,
        from: woken.at,
        text: format!("{} woken so far", woken.all),
    };
    story.woken.iter().map(told).collect()
}

/// The short name of a client in a crowd.
pub(crate) fn name(run: &Run, node: ProcId, most: i32) -> String {
    let name = short(run, node);
    if width(&name, SIZE, false, false) <= most + 2 {
        name
    } else {
        cut_short(run, node, most, SIZE, false)
    }
}

/// A bundle of messages between many clients and one server, in one instant or burst.
#[derive(Clone, Debug)]
pub(crate) struct MessageBundle {
    /// The first send event. Its mark represents the whole bundle.
    pub event: EventId,
    /// The other send events.
    pub others: Vec<EventId>,
    /// Sender, receiver, send time and arrival time of each message.
    pub legs: Vec<(ProcId, ProcId, Micros, Micros)>,
    pub from: Micros,
    /// All were sent in one instant.
    pub at_once: bool,
    words: String,
    /// The messages wake waiting clients.
    wakes: bool,
}

/// Bundles the messages that a crowd sends or receives in one burst. Applies to consensus systems
/// only. Messages between servers become light and unlabelled, because their lanes leave no room
/// for text.
pub(crate) fn gather(run: &Run, flights: &mut Vec<Flight>) -> Vec<MessageBundle> {
    let names = run.names();
    let mut all: Vec<MessageBundle> = Vec::new();
    if !names.led() {
        return all;
    }
    let crowd = is_crowd(run);
    let serves = |node: ProcId| names.node(node).kind == NodeKind::Service;
    let mut places: Table<(Micros, ProcId, bool, &str), usize> = Table::new();
    let mut taken = Set::new();
    for flight in flights.iter_mut() {
        let (asked, told) = (serves(flight.to), serves(flight.from));
        if asked && told {
            (flight.soft, flight.hushed) = (true, true);
            flight.words.clear();
        }
        if !crowd || asked == told {
            continue;
        }
        let wakes = matches!(run.record.event(flight.event).note(), Some(Testimony::Wake(..)));
        flight.soft |= !wakes;
        flight.spare = true;
        let (End::Arrives(at), None) = (flight.end, flight.held) else { continue };
        let (side, server) = if asked { (at, flight.to) } else { (flight.sent, flight.from) };
        // Bundle wake-ups by exact time, to show which clients one change wakes.
        let side = if wakes { side } else { Micros(side.0 / BURST.0) };
        let name = run.record.message(flight.id).body.name;
        let leg = (flight.from, flight.to, flight.sent, at);
        let place = places.entry((side, server, asked, name)).or_insert(all.len());
        match all.get_mut(*place) {
            Some(many) => {
                many.legs.push(leg);
                many.others.push(flight.event);
                many.at_once &= many.from == flight.sent;
                many.from = many.from.min(flight.sent);
            }
            None => all.push(MessageBundle {
                event: flight.event,
                others: Vec::new(),
                legs: vec![leg],
                from: flight.sent,
                at_once: true,
                words: name.into(),
                wakes,
            }),
        }
        taken.insert(flight.event);
    }
    let alone: Set<EventId> = all.iter().filter(|m| m.legs.len() < 2).map(|m| m.event).collect();
    all.retain(|many| many.legs.len() > 1);
    flights.retain(|flight| !taken.contains(&flight.event) || alone.contains(&flight.event));
    all
}

/// Hides messages between servers that queue behind a message held at a cut. Returns each hidden
/// send event with the held one that represents it.
pub(crate) fn behind(
    run: &Run,
    slow: Micros,
    flights: &mut Vec<Flight>,
) -> Vec<(EventId, EventId)> {
    let member = |node: ProcId| run.names().led() && run.names().member(node).is_some();
    let mut held: Table<(ProcId, ProcId), EventId> = Table::new();
    let mut waits = Vec::new();
    flights.retain(|flight| {
        let way = (flight.from, flight.to);
        if !(member(flight.from) && member(flight.to)) {
            return true;
        }
        if flight.held.is_some() {
            held.insert(way, flight.event);
            return true;
        }
        let late = match flight.end {
            End::Arrives(at) => at.since(flight.sent) > slow,
            _ => false,
        };
        let first = held.get(&way).copied().filter(|_| late);
        waits.extend(first.map(|first| (flight.event, first)));
        first.is_none()
    });
    waits
}

impl Composer<'_> {
    /// Lays out a message bundle: thin lines and one label with the count.
    pub(crate) fn many(&mut self, many: &MessageBundle) {
        let point = |node: ProcId, at: Micros| Point { x: self.x(node), y: self.y(at) };
        let leg = |(from, to, sent, at): &(ProcId, ProcId, Micros, Micros)| {
            let (from, to) = (point(*from, *sent), point(*to, *at));
            [from, Point { y: to.y.max(from.y + 1), ..to }]
        };
        let legs: Vec<[Point; 2]> = many.legs.iter().map(leg).collect();
        let wide = |leg: &&[Point; 2]| (leg[0].x - leg[1].x).abs();
        let (Some(near), Some(far)) = (legs.iter().min_by_key(wide), legs.iter().max_by_key(wide))
        else {
            return;
        };
        self.board.draw(far[0], far[1]);
        self.board.draw(near[0], near[1]);
        let track = near.to_vec();
        let face = single(&format!("{} ×{}", many.words, many.legs.len()));
        let spots = LabelSlots::Along { stretches: self.stretches(&track), track };
        let role = if many.wakes { Role::Ink } else { Role::Muted };
        let (event, from, y) = (many.event, many.from, near[0].y);
        self.wants.push(LabelRequest { event, role, from, face, spots, turn: 3, y, needed: false });
        let until = many.legs.iter().map(|leg| leg.3).max();
        self.push(event, role, from, until, Shape::Fan { legs });
    }
}
