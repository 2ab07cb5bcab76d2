//! Finds the messages that get an arrow, their labels, and how each one ends.

use lockscope_core::judge::{CellId, Testimony, Token, TruthEnd};
use lockscope_core::run::Run;
use lockscope_core::sim::{EventId, Micros, MsgId, ProcId, Set, Table, What};

use super::model::{End, Flight};
use super::names::value;

/// The longest time that a message takes unless something holds it back.
pub fn usual_travel(run: &Run) -> Micros {
    let settings = &run.compiled.settings;
    settings.duration("link.delay").plus(settings.duration("link.jitter"))
}

/// The travel time above which a message is labelled as slow.
pub(crate) fn slow(run: &Run) -> Micros {
    usual_travel(run).plus(Micros::from_millis(500))
}

/// All messages except the hidden ones, in the order of their ids.
pub(crate) fn flights(run: &Run, hidden: &Set<MsgId>) -> Vec<Flight> {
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
    for (id, info) in (0..).map(MsgId).zip(&record.messages) {
        if hidden.contains(&id) {
            continue;
        }
        let (mut words, plate, mut soft) = message_label(run, id);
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

/// A message's label, the token on its plate, and whether it is a routine reply.
pub(crate) fn message_label(run: &Run, id: MsgId) -> (String, Option<Token>, bool) {
    let (record, info) = (&run.record, run.record.message(id));
    let sent = record.event(record.sending(id));
    if let Some(note) = sent.note() {
        return match note {
            Testimony::Claim(op) => ("claim".into(), op.token, false),
            Testimony::Forward(op, None) if op.claims => ("claim".into(), op.token, false),
            Testimony::Read(op) | Testimony::Forward(op, None) => {
                // Show the token only if the resource checks it.
                let reads = run.compiled.settings.choice("resource.reads") == "token";
                (cell(run, "read", op.cell), op.token.filter(|_| reads || op.fenced), false)
            }
            Testimony::Write(op, write) | Testimony::Forward(op, Some((write, _))) => {
                (value(run, "write ", op.cell, write.value), op.token, false)
            }
            Testimony::Ask { lock, .. } if run.names().locks.len() > 1 => {
                let words = format!("{} {}", info.body.name, run.names().lock(*lock));
                (words, info.body.token, false)
            }
            _ => (info.body.name.into(), info.body.token, false),
        };
    }
    let cause = sent.causes.iter().next().map(|c| record.event(c));
    // A forwarded reply keeps the label of the original.
    if let Some(What::Deliver(answer)) = cause.map(|c| &c.what)
        && record.message(*answer).body.name == info.body.name
    {
        return message_label(run, *answer);
    }
    match cause.and_then(|c| c.note()) {
        Some(Testimony::Grant { .. } | Testimony::Mint(..)) => match info.body.token {
            Some(token) => (String::new(), Some(token), false),
            None => (info.body.name.into(), None, false),
        },
        Some(Testimony::Serve(op, _, read)) => (value(run, "", op.cell, *read), None, true),
        Some(Testimony::Accept(..) | Testimony::Reject(..) | Testimony::Mark(_)) => {
            (String::new(), None, true)
        }
        Some(Testimony::Free(_, TruthEnd::Released)) => (String::new(), None, true),
        Some(Testimony::Extend(..)) => (info.body.name.into(), None, true),
        _ => (info.body.name.into(), None, false),
    }
}

fn cell(run: &Run, verb: &str, cell: CellId) -> String {
    match run.names().cells.len() {
        0 | 1 if !lockscope_narrate::has_label(run, cell) => verb.into(),
        _ => format!("{verb} {}", lockscope_narrate::cell_label(run, cell)),
    }
}
