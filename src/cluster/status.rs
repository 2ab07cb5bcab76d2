//! One sentence on a moment of a lesson: who has which lock, or else what has happened last.

use lockscope_core::judge::{EventSpec, Testimony};
use lockscope_core::run::Run;
use lockscope_core::sim::{Event, EventId, Micros, ProcId, What};
use lockscope_narrate::account::{Account, Belief, Moment, Tenure};
use lockscope_narrate::{self as narrate, Ledger, name_in_sentence};

use crate::remarks::capital;
use crate::scene::{NO_ROW, Scene};
use crate::tiers::Tiers;

/// The sentence. A phone leaves out the first kind, because its cluster shows the same.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Status {
    /// `A has the lock.`
    Locks(String),
    /// `The message from PostgreSQL to A is lost.`
    News(String),
}

/// The sentence on who holds which lock. Nothing before the first grant, or if a message has just
/// been lost.
pub(crate) fn of_locks(run: &Run, moment: Moment) -> Option<String> {
    let last = EventId(moment.event?);
    if matches!(run.record.event(last).what, What::Lose(_))
        && run.record.event(last).at == moment.at
    {
        return None;
    }
    let words = of_two_locks(run, moment).unwrap_or_else(|| narrate::holders(run, last, moment.at));
    (!words.is_empty()).then_some(words)
}

/// A further sentence, if one client waits at the server for the only lock.
pub(crate) fn only_waiter(run: &Run, scene: &Scene) -> Option<String> {
    let server = scene.servers.first()?;
    let ([wait], [key]) = (&server.insides.waits[..], &server.keys[..]) else { return None };
    key.holder.filter(|holder| *holder != wait.client)?;
    let how = if wait.is_watch { "watches the key, and waits" } else { "waits for it" };
    let is_waiting = scene.clients.get(usize::from(wait.client.0))?.belief == Belief::Waits;
    is_waiting.then(|| format!(" {} {how}.", capital(&name_in_sentence(run, wait.client))))
}

/// The client for whose row a statement has waited, if the server has done nothing else for that statement's client since.
fn awaited_rival(run: &Run, client: ProcId, now: Micros) -> Option<ProcId> {
    let earlier = run.record.events.iter().rev().skip_while(|event| event.at >= now);
    let last = earlier.filter_map(Event::note).find(|note| note.client() == Some(client))?;
    let Testimony::Own(wait) = last else { return None };
    wait.other.filter(|_| wait.spec.kind == EventSpec::ROW_WAIT)
}

/// `A has P1, and B has P2.`
fn of_two_locks(run: &Run, moment: Moment) -> Option<String> {
    let account = (run.names().locks.len() > 1).then(|| Account::at(run, moment))?;
    let [one, other] = Vec::from_iter(account.held())[..] else { return None };
    let are_in_use = [one.tenure, other.tenure] == [Tenure::Holding; 2];
    if !are_in_use || one.lock == other.lock || account.stale().next().is_some() {
        return None;
    }
    let [first, second] = [one, other].map(|hold| run.names().lock(hold.lock));
    let who = capital(&name_in_sentence(run, one.client));
    Some(if one.client == other.client {
        format!("{who} has “{first}” and “{second}”.")
    } else {
        format!("{who} has “{first}”, and {} has “{second}”.", name_in_sentence(run, other.client))
    })
}

/// The sentence for a lost message, a write, or a database's decision.
pub(crate) fn news(
    run: &Run,
    tiers: &Tiers,
    ledger: &Ledger,
    event: &Event<Testimony>,
) -> Option<String> {
    let name = |node| name_in_sentence(run, node);
    if let What::Lose(id) = event.what {
        let message = run.record.message(id);
        return Some(format!(
            "A message from {} to {} is lost.",
            name(message.from),
            name(message.to)
        ));
    }
    match event.note()? {
        note @ (Testimony::Write(op, write) | Testimony::Accept(op, write, ..))
            if !tiers.is_email(run, op.cell) =>
        {
            let verb =
                if matches!(note, Testimony::Write(..)) { "has sent" } else { "has written" };
            Some(format!(
                "{} {verb} {} = {}.",
                name(op.section.client),
                run.names().cell(op.cell),
                ledger.sum(op, write)
            ))
        }
        Testimony::Own(decision) if decision.spec.kind == NO_ROW => {
            let client = decision.client?;
            let rival = awaited_rival(run, client, event.at);
            let reason = rival.map_or("No row matches".into(), |rival| {
                format!("{} got the row first", name(rival))
            });
            Some(format!("{reason}, so {}’s statement changes nothing.", name(client)))
        }
        Testimony::Own(decision)
            if decision.spec.mark.is_some() && tiers.databases.contains(&event.node) =>
        {
            let first_sentence = decision.spec.says.split_inclusive(". ").next()?.trim_end();
            Some(narrate::fill(run, event.node, decision, first_sentence))
        }
        _ => None,
    }
}
