//! Finds the messages that get an arrow, and how each one ends.

use super::model::{End, Flight};
use super::names::message;
use crate::run::Run;
use crate::sim::{EventId, Micros, MsgId, ProcId, Set, Table, What};

/// The travel time above which a message is labelled as slow.
pub(crate) fn slow(run: &Run) -> Micros {
    let settings = &run.compiled.settings;
    let usual = settings.span("link.delay").plus(settings.span("link.jitter"));
    usual.plus(Micros::from_millis(500))
}

/// All messages except the hidden ones, in the order of their ids.
pub(super) fn flights(run: &Run, hidden: &Set<MsgId>) -> Vec<Flight> {
    let mut flights = Vec::new();
    let record = &run.record;
    let mut held: Table<MsgId, (Micros, EventId)> = Table::new();
    let mut heals: Vec<(ProcId, ProcId, Micros)> = Vec::new();
    for (index, event) in record.events.iter().enumerate() {
        match event.what {
            What::Hold(id) => {
                held.entry(id).or_insert((event.at, EventId(index as u32)));
            }
            What::Heal(to) => heals.push((event.node, to, event.at)),
            _ => {}
        }
    }
    for (index, info) in record.messages.iter().enumerate() {
        let id = MsgId(index as u32);
        if hidden.contains(&id) {
            continue;
        }
        let (mut words, plate, mut soft) = message(run, id, info);
        if info.copy_of.is_some() {
            (words, soft) = (format!("×2 {words}").trim_end().into(), true);
        }
        let end = match (info.delivered, info.lost) {
            (Some(event), _) => End::Arrives(record.event(event).at),
            (None, Some(event)) => {
                let event = record.event(event);
                End::Lost(event.at, event.node == info.to)
            }
            (None, None) => End::Open,
        };
        let held = held.get(&id).map(|(at, event)| {
            let healed = heals.iter().find(|h| (h.0, h.1) == (info.from, info.to) && h.2 >= *at);
            (*at, healed.map_or(run.end, |h| h.2), *event)
        });
        let (from, to, event) = (info.from, info.to, info.sent);
        let sent = record.event(event).at;
        let (many, hushed, spare) = (false, false, false);
        flights.push(Flight {
            id,
            from,
            to,
            event,
            sent,
            end,
            held,
            words,
            plate,
            soft,
            many,
            hushed,
            spare,
        });
    }
    flights
}
