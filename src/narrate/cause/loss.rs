//! How a client lost a lock.

use lockscope_core::judge::{Ask, Grant, Interval, IntervalKind, LockId, Testimony, TruthEnd};
use lockscope_core::run::Run;
use lockscope_core::run::why::is_presumed;
use lockscope_core::sim::{Event, EventId, Micros, ProcId, Set, What};
use lockscope_core::systems::AdminCommand;

use crate::facts::{Strike, StrikeKind};
use crate::narrator::Narrator;

/// The ways in which a grant ends.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum LossKind {
    /// Its lease, key or session ran out.
    Expired,
    /// These servers forgot it in a crash.
    Forgotten(Set<ProcId>),
    /// The first server took over from the second, and had no copy of it.
    Failover(ProcId, ProcId),
    /// This server evicted it, or deleted it for an administrator.
    Evicted(ProcId),
    /// This other node released, deleted or overwrote it.
    Removed(ProcId),
    /// Its client released it, or ended the transaction that had it.
    Released,
    /// A release of its own client ended it while that client was using it.
    StrayRelease,
    /// Its session was closed.
    SessionEnded,
    /// Its client's library left the group.
    LeftGroup,
    /// Its client only assumed it.
    NeverHeld,
}

/// The end of a grant.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Loss {
    /// The former holder.
    pub client: ProcId,
    /// The lock.
    pub lock: LockId,
    /// The grant.
    pub grant: Grant,
    /// The event that ends it. A server that is down reports nothing, so then it is the last event before.
    pub event: EventId,
    /// The time.
    pub at: Micros,
    /// How it ended.
    pub kind: LossKind,
    /// The last renewal, or else the grant's own event.
    pub renewed: EventId,
    /// The TTL from there on. A session has none.
    pub ttl: Option<Micros>,
}

impl Loss {
    /// How a grant ends, if it does within the run.
    pub fn of(run: &Run, grant: Grant) -> Option<Loss> {
        let truth =
            Narrator::of(run).interval(IntervalKind::Truth, grant).filter(|own| !own.open)?;
        let until_then = run.record.events.partition_point(|event| event.at <= truth.to) as u32;
        let last = EventId(until_then.saturating_sub(1)).max(grant.0);
        let event = truth.ended.map_or(last, |end| end.min(last));
        let (renewed, ttl) =
            between(run, grant.0, event).find_map(|(id, own)| match *own.note()? {
                Testimony::Extend(of, ttl, ..) if of == grant => Some((id, ttl)),
                Testimony::Grant { term, .. } if id == grant.0 => Some((id, term)),
                _ => None,
            })?;
        let Interval { client, lock, to: at, .. } = *truth;
        Some(Loss { client, lock, grant, event, at, kind: kind(run, truth), renewed, ttl })
    }

    /// How the grant ends that the servers have given a client since it last asked before an event.
    pub fn of_last_attempt(run: &Run, client: ProcId, before: EventId) -> Option<Loss> {
        for (id, event) in between(run, EventId(0), before) {
            match event.note() {
                Some(Testimony::Ask { ask: Ask::Acquire, .. }) if event.node == client => break,
                Some(Testimony::Grant { client: holder, .. })
                    if *holder == client && event.node != client =>
                {
                    return Loss::of(run, Grant(id));
                }
                _ => {}
            }
        }
        None
    }

    /// Whether this fault is itself the way in which the grant ended.
    pub(super) fn is_due_to(&self, strike: &Strike) -> bool {
        match (&self.kind, strike.kind) {
            _ if strike.event > self.event => false,
            (LossKind::Forgotten(servers), _) => {
                matches!(strike.what, What::Crash(_))
                    && servers.contains(&strike.node)
                    && strike.event > self.grant.0
            }
            (LossKind::Failover(node, _), StrikeKind::Admin(AdminCommand::Lead { .. })) => {
                *node == strike.node
            }
            (LossKind::Evicted(_), StrikeKind::Admin(AdminCommand::Evict(lock))) => {
                lock == self.lock && strike.event > self.grant.0
            }
            _ => false,
        }
    }

    /// By how much the grant has ended before its TTL.
    pub(super) fn early_by(&self, run: &Run) -> Option<Micros> {
        let due = run.record.event(self.renewed).at.plus(self.ttl?);
        (self.at < due).then(|| due.since(self.at))
    }
}

/// The events from `last` back to `first`.
pub(super) fn between(
    run: &Run,
    first: EventId,
    last: EventId,
) -> impl Iterator<Item = (EventId, &Event<Testimony>)> + Clone {
    (first.0..=last.0).rev().map(EventId).map(|id| (id, run.record.event(id)))
}

fn kind(run: &Run, truth: &Interval) -> LossKind {
    let Some(end) = truth.ended else { return LossKind::Expired };
    // A lock in a table ends when its client says so.
    let Some(Testimony::Free(_, why)) = run.record.event(end).note() else {
        return LossKind::Released;
    };
    match *why {
        TruthEnd::Expired(_) => LossKind::Expired,
        TruthEnd::Removed(by) if by != truth.client => LossKind::Removed(by),
        TruthEnd::Released | TruthEnd::Removed(_)
            if Narrator::of(run).believes(truth.grant, end) =>
        {
            LossKind::StrayRelease
        }
        TruthEnd::Released | TruthEnd::Removed(_) | TruthEnd::TransactionEnded => {
            LossKind::Released
        }
        TruthEnd::SessionEnded => LossKind::SessionEnded,
        TruthEnd::LeftGroup => LossKind::LeftGroup,
        TruthEnd::Forgotten if is_presumed(run, truth.began) => LossKind::NeverHeld,
        TruthEnd::Forgotten => forgetting(run, truth, end),
    }
}

/// The judge has one word for an eviction, a failover and a crash. The latest of them tells which.
fn forgetting(run: &Run, truth: &Interval, end: EventId) -> LossKind {
    let server = run.record.event(end).node;
    let latest = between(run, EventId(0), end).find_map(|(id, event)| {
        let is_here = event.node == server && id > truth.began;
        match (&event.what, event.note()) {
            (_, Some(Testimony::Evict(_))) if is_here => Some(Some(LossKind::Evicted(server))),
            (_, Some(Testimony::Lead(old))) => Some(Some(LossKind::Failover(event.node, *old))),
            (What::Crash(_) | What::Restart, _) if is_here => Some(None),
            _ => None,
        }
    });
    // It can take several servers to break a quorum.
    let others = between(run, truth.began, end).filter_map(|(id, event)| {
        let Testimony::Keep { lock, ended: Some(TruthEnd::Forgotten), .. } = *event.note()? else {
            return None;
        };
        let has_crashed = between(run, truth.began, id)
            .any(|(_, own)| own.node == event.node && matches!(own.what, What::Crash(_)));
        let owner = Narrator::of(run).kept_there(id, event.node, lock);
        (has_crashed && (lock, owner) == (truth.lock, Some(truth.client))).then_some(event.node)
    });
    latest.flatten().unwrap_or_else(|| LossKind::Forgotten(others.chain([server]).collect()))
}
