//! Finds repeated request-reply exchanges, such as refused polls and renewals.

use lockscope_core::judge::{Ask, LockId, Testimony};
use lockscope_core::run::Run;
use lockscope_core::sim::{EventId, Micros, MsgId, ProcId, Set, Table, What, sort_by_key};

use super::broadcasts::Broadcast;

/// The kind of a repeated exchange.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Routine {
    Refused,
    Renewed,
}

/// A request and its replies, which a fold may hide together.
#[derive(Clone, Debug)]
pub(super) struct Exchange {
    pub messages: Vec<MsgId>,
    /// Other events of the exchange that would have their own marks.
    pub events: Vec<EventId>,
    pub routine: Routine,
    pub from: Micros,
    pub to: Micros,
}

/// Refused polls and accepted renewals in time order, except the first of each kind.
pub(super) fn exchanges(run: &Run, broadcasts: &[Broadcast]) -> Vec<Exchange> {
    let record = &run.record;
    // Request numbers are per client. A reply carries the number of its request.
    let mut answers: Table<(ProcId, ProcId, u64), MsgId> = Table::new();
    for (index, info) in record.messages.iter().enumerate() {
        if info.copy_of.is_none() {
            answers.insert((info.from, info.to, info.body.request), MsgId(index as u32));
        }
    }
    let mut renewed: Set<ProcId> = Set::new();
    let mut found: Vec<Exchange> = Vec::new();
    for event in &record.events {
        let routine = match event.note() {
            Some(Testimony::Refuse(_, _, Ask::Acquire, _)) => Routine::Refused,
            Some(Testimony::Extend(..)) => Routine::Renewed,
            Some(Testimony::Believe(..)) => {
                renewed.remove(&event.node);
                continue;
            }
            _ => continue,
        };
        let cause = event.causes.iter().next().and_then(|c| record.event(c).message());
        let Some(asked) = cause else { continue };
        let info = record.message(asked);
        let again = match record.event(record.sending(asked)).note() {
            Some(Testimony::Ask { ask: Ask::Acquire, first, .. }) => !first,
            Some(Testimony::Ask { ask: Ask::Renew, .. }) => !renewed.insert(info.from),
            _ => false,
        };
        let Some(answer) = answers.get(&(info.to, info.from, info.body.request)) else { continue };
        let (Some(last), true) = (record.message(*answer).delivered, again) else { continue };
        let (from, to) = (record.event(info.sent).at, record.event(last).at);
        let messages = vec![asked, *answer];
        found.push(Exchange { messages, events: Vec::new(), routine, from, to });
    }
    found.extend(refused_broadcasts(run, broadcasts));
    sort_by_key(&mut found, |e| (e.from, e.messages.first().copied()));
    found
}

/// Finds refused acquire retries that changed nothing. Each includes the request, the client's
/// cleanup and all replies.
fn refused_broadcasts(run: &Run, broadcasts: &[Broadcast]) -> Vec<Exchange> {
    let record = &run.record;
    // For each message: the server's refusals, and whether its record of the lock changed.
    let mut said: Table<MsgId, (Vec<EventId>, bool)> = Table::new();
    let mut counts: Table<(ProcId, LockId, Micros), EventId> = Table::new();
    for (id, event) in (0..).map(EventId).zip(&record.events) {
        let cause = event.causes.iter().next().map(|cause| &record.event(cause).what);
        match (event.note(), cause) {
            (Some(Testimony::Decline(..)), Some(What::Deliver(message))) => {
                said.entry(*message).or_default().0.push(id);
            }
            (Some(Testimony::Keep { .. }), Some(What::Deliver(message))) => {
                said.entry(*message).or_default().1 = true;
            }
            (Some(Testimony::Count(lock, Ask::Acquire, ballot, ..)), _) if !ballot.carried() => {
                counts.insert((event.node, *lock, event.at), id);
            }
            _ => {}
        }
    }
    let mut found = Vec::new();
    for (index, broadcast) in broadcasts.iter().enumerate() {
        let Some((Ask::Acquire, false, lock)) = broadcast.ask else { continue };
        let later = broadcasts.get(index + 1..).unwrap_or_default();
        let clean = later.iter().find(|f| f.client == broadcast.client);
        let clean = clean.filter(|f| matches!(f.ask, Some((Ask::Release, ..))));
        let Some(clean) = clean else { continue };
        let Some(count) = counts.get(&(broadcast.client, lock, clean.sent)) else { continue };
        let parts = [&broadcast.out, &broadcast.back, &clean.out, &clean.back];
        let messages: Vec<MsgId> = parts.into_iter().flatten().copied().collect();
        let arrivals = messages.iter().map(|id| record.message(*id).delivered);
        let Some(arrivals) = arrivals.collect::<Option<Vec<EventId>>>() else { continue };
        if messages.len() != 4 * broadcast.out.len()
            || messages.iter().any(|id| said.get(id).is_some_and(|said| said.1))
        {
            continue;
        }
        let to = arrivals.iter().map(|id| record.event(*id).at).max().unwrap_or(clean.sent);
        let mut events = vec![*count];
        events
            .extend(messages.iter().filter_map(|id| said.get(id)).flat_map(|said| said.0.clone()));
        let (routine, from) = (Routine::Refused, broadcast.sent);
        found.push(Exchange { messages, events, routine, from, to });
    }
    found
}
