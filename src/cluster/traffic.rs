//! Sorts a run's messages by how much attention they deserve.

use lockscope_core::judge::{Ask, Testimony};
use lockscope_core::run::Run;
use lockscope_core::sim::{MsgId, Table, What};
use lockscope_diagram::is_first_connect;

use crate::tiers::Tiers;

/// How a message is shown.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Traffic {
    /// It stays among the servers, or only closes a finished client's connection to its database.
    Hidden,
    /// A heartbeat, a repeated request, or the reply to one. It is a dot.
    Routine,
    /// It has a label, and time slows down for it.
    News,
}

/// The kind of each message, by its id.
pub(crate) fn classify(run: &Run, tiers: &Tiers) -> Vec<Traffic> {
    let (record, beats) = (&run.record, run.names().deployment.beats());
    let mut kinds = Vec::with_capacity(record.messages.len());
    // Whether each node only repeats its request for a lock, or has ended.
    let mut is_routine = vec![false; run.names().nodes.len()];
    // The last routine request on each link.
    let mut asked = Table::new();
    let mut events = record.events.iter();
    let mut seen = 0;
    for (id, message) in (0..).map(MsgId).zip(&record.messages) {
        let sent = message.sent.0 as usize + 1;
        for event in events.by_ref().take(sent - seen) {
            is_routine[usize::from(event.node.0)] = match (&event.what, event.note()) {
                (_, Some(Testimony::Ask { ask: Ask::Acquire, first, .. })) => !first,
                // A library may still say goodbye after its program has ended.
                (What::End(0), _) => true,
                (What::Restart, _) | (_, Some(Testimony::Believe(..) | Testimony::Begin(_))) => {
                    false
                }
                _ => continue,
            };
        }
        seen = sent;
        let (from, to, body) = (message.from, message.to, &message.body);
        let repeats = is_first_connect(run, id)
            || beats.contains(&body.name)
            || is_routine[usize::from(from.0)];
        let answers = asked.get(&(to, from)) == Some(&body.request);
        if repeats {
            asked.insert((from, to), body.request);
        }
        let note = record.event(message.sent).note();
        let wakes = matches!(note, Some(Testimony::Wake(..)));
        let only_closes =
            body.request == 0 && note.is_none() && run.names().deployment.is_consensus();
        // A crowd's requests would keep time slow for minutes.
        let is_one_of_many = tiers.is_crowd && note.and_then(Testimony::operation).is_none();
        let leaves_database =
            repeats && body.request == 0 && note.is_none() && tiers.databases.contains(&to);
        kinds.push(match tiers.wire(from, to) {
            None => Traffic::Hidden,
            Some(_) if leaves_database => Traffic::Hidden,
            Some(_) if !wakes && (only_closes || repeats || answers || is_one_of_many) => {
                Traffic::Routine
            }
            Some(_) => Traffic::News,
        });
    }
    kinds
}
