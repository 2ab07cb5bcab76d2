//! Finds what a majority lock such as Redlock shows: each server's record, and the client's vote
//! count.

use lockscope_core::judge::{Ask, Ballot, IntervalKind, LockId, Testimony, TruthEnd};
use lockscope_core::run::Run;
use lockscope_core::sim::{EventId, Micros, ProcId, Table, sort_by_key};

/// An interval in which one server records a client as the holder.
#[derive(Clone, Copy, Debug)]
pub(crate) struct HeldBy {
    pub node: ProcId,
    pub lock: LockId,
    pub client: ProcId,
    pub event: EventId,
    pub from: Micros,
    pub to: Micros,
    /// The event that shows the end, unless the client released the lock.
    pub cap: Option<EventId>,
}

/// A client's vote count, from its request to its decision.
#[derive(Clone, Copy, Debug)]
pub(crate) struct VoteCount {
    pub node: ProcId,
    pub asked: EventId,
    pub from: Micros,
    pub event: EventId,
    pub at: Micros,
    pub ballot: Ballot,
    pub elapsed: Micros,
    pub left: Option<Micros>,
    /// The end of the validity time, or an earlier release or recount.
    pub good: Option<Micros>,
}

/// The lock records of all servers, in time order.
pub(crate) fn held_by(run: &Run) -> Vec<HeldBy> {
    let mut open: Table<(ProcId, LockId), (HeldBy, Option<Micros>)> = Table::new();
    let mut all = Vec::new();
    for (index, event) in run.record.events.iter().enumerate() {
        let (id, node, at) = (EventId(index as u32), event.node, event.at);
        match event.note() {
            Some(Testimony::Keep { lock, of, until, ended }) => {
                if let (None, Some(held)) = (ended, open.get_mut(&(node, *lock))) {
                    held.1 = *until;
                    continue;
                }
                if let Some((record, ends)) = open.remove(&(node, *lock)) {
                    let said = match ended {
                        Some(TruthEnd::Expired(at)) => *at,
                        _ => at,
                    };
                    let to = ends.map_or(said, |end| end.min(said));
                    let cap = (*ended != Some(TruthEnd::Released)).then_some(id);
                    all.push(HeldBy { to, cap, ..record });
                }
                if let Some((client, _)) = of {
                    let (lock, client, to) = (*lock, *client, run.end);
                    let record = HeldBy { node, lock, client, event: id, from: at, to, cap: None };
                    open.insert((node, lock), (record, *until));
                }
            }
            Some(Testimony::Moves(lock, until)) => {
                if let Some(held) = open.get_mut(&(node, *lock)) {
                    held.1 = *until;
                }
            }
            _ => {}
        }
    }
    for (_, (record, ends)) in open {
        // The record may have expired without a later request noticing it.
        let over = ends.filter(|end| *end <= run.end);
        all.push(HeldBy { to: over.unwrap_or(run.end), cap: over.map(|_| record.event), ..record });
    }
    all.retain(|record| record.from < record.to);
    sort_by_key(&mut all, |record| record.event);
    all
}

/// All vote counts of a run, in time order.
pub(crate) fn vote_counts(run: &Run) -> Vec<VoteCount> {
    let mut asks: Table<(ProcId, LockId, Ask), (EventId, Micros)> = Table::new();
    let mut all: Vec<(VoteCount, LockId)> = Vec::new();
    for (index, event) in run.record.events.iter().enumerate() {
        let (id, node, at) = (EventId(index as u32), event.node, event.at);
        match event.note() {
            Some(Testimony::Ask { lock, ask, .. }) => {
                asks.insert((node, *lock, *ask), (id, at));
            }
            Some(&Testimony::Count(lock, ask, ballot, elapsed, left)) => {
                let (asked, from) = asks.get(&(node, lock, ask)).copied().unwrap_or((id, at));
                if ask == Ask::Renew && left.is_some() {
                    // The renewal replaces the previous validity time.
                    let last = all.iter_mut().rev().find(|t| t.0.node == node && t.1 == lock);
                    if let Some(good) = last.and_then(|t| t.0.good.as_mut()) {
                        *good = at.min(*good);
                    }
                }
                let good = left.and_then(|left| until(run, (node, lock), at, left));
                let count =
                    VoteCount { node, asked, from, event: id, at, ballot, elapsed, left, good };
                all.push((count, lock));
            }
            _ => {}
        }
    }
    all.into_iter().map(|t| t.0).collect()
}

/// The end of the validity time that a client computes at `at`, or its earlier release.
fn until(run: &Run, whose: (ProcId, LockId), at: Micros, left: Micros) -> Option<Micros> {
    let mut promises = run.judgement.intervals.iter().filter(|i| {
        let his = (i.client, i.lock) == whose && i.kind == IntervalKind::Promise;
        his && i.from <= at && at <= i.to
    });
    let promise = promises.next_back()?;
    let let_go = promise.ended.map_or(Micros(u64::MAX), |_| promise.to);
    Some(at.plus(left).min(let_go).min(run.end))
}
