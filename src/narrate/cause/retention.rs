//! Why a grant lasts although nobody uses it, and when it will end.

use lockscope_core::judge::{Ask, BeliefEnd, Interval, Testimony};
use lockscope_core::run::NodeKind;
use lockscope_core::sim::{EventId, Micros, Outcome, ProcId};
use lockscope_core::systems::Fact;

use super::loss::between;
use crate::account::{Account, Process};
use crate::narrator::Narrator;

/// A change of a grant's TTL.
#[derive(Clone, Copy)]
pub(super) struct Renewal {
    pub event: EventId,
    pub by: ProcId,
    pub ttl: Option<Micros>,
}

pub(super) enum Retention {
    /// Its queue entry belongs to no session.
    Persistent,
    RenewedByOther(Renewal),
    /// Its holder's program has ended without a release.
    NeverReleased,
    /// Its holder has acquired it again, and has released only the inner hold.
    OuterHoldLeft,
    RenewedByHolder,
    TtlRemoved(Renewal),
    /// Its last renewal has given it a longer TTL than its grant.
    TtlRaised(Renewal),
    Ttl(Micros),
}

impl Narrator<'_> {
    /// The first reason that applies, from the program's mistakes down to a plain TTL. `truth` is
    /// the time for which the servers have a client as the holder.
    pub(super) fn retention(&self, truth: &Interval) -> Option<Retention> {
        let (holder, last) = (truth.client, self.last()?);
        let renewals =
            Vec::from_iter(between(self.run, truth.began, last).filter_map(|(event, stated)| {
                match *stated.note()? {
                    Testimony::Extend(grant, ttl, _, by) if grant == truth.grant => {
                        Some(Renewal { event, by, ttl })
                    }
                    _ => None,
                }
            }));
        if self.outlives_session(truth, last) {
            return Some(Retention::Persistent);
        }
        if let Some(foreign) =
            renewals.iter().find(|renewal| renewal.by != holder && renewal.ttl.is_some())
        {
            return Some(Retention::RenewedByOther(*foreign));
        }
        if self
            .notes_of(holder, last)
            .any(|(_, note)| *note == Testimony::Doubt(truth.lock, BeliefEnd::Exited))
        {
            return Some(Retention::NeverReleased);
        }
        if self.has_outer_hold(truth, last) {
            return Some(Retention::OuterHoldLeft);
        }
        let first_ttl = self.term(truth.grant);
        let had_ttl = first_ttl.is_some() || renewals.iter().any(|renewal| renewal.ttl.is_some());
        // The renewals go back in time, so this is the first of those that leave no TTL.
        let removal = renewals.iter().take_while(|renewal| renewal.ttl.is_none()).last();
        match (removal, renewals.first()) {
            (Some(removal), _) => had_ttl.then_some(Retention::TtlRemoved(*removal)),
            (None, Some(newest)) if newest.ttl > first_ttl => Some(Retention::TtlRaised(*newest)),
            (None, Some(_)) => {
                self.believes(truth.grant, last).then_some(Retention::RenewedByHolder)
            }
            (None, None) => first_ttl.map(Retention::Ttl),
        }
    }

    /// Whether the holder of a reentrant lock has released it, but less often than it has acquired
    /// it.
    fn has_outer_hold(&self, truth: &Interval, last: EventId) -> bool {
        let [acquires, releases] = [Ask::Acquire, Ask::Release].map(|ask| {
            let since = self.notes_of(truth.client, last).take_while(|(id, _)| *id > truth.began);
            since
                .filter(|(_, note)| **note == Testimony::Answer(truth.lock, ask, Outcome::Ok))
                .count()
        });
        truth.open && releases > 0 && acquires > releases
    }

    /// Whether a program's own queue entry is still there after its client and its session have gone.
    pub(crate) fn outlives_session(&self, truth: &Interval, last: EventId) -> bool {
        let is_gone = || {
            Account::at(self.run, self.after(last)).node(truth.client).process != Process::Started
        };
        truth.open
            && self.has_verb(truth.client, "create")
            && is_gone()
            && self.session_end(truth.client).is_none()
    }

    /// When a grant with a TTL will expire, if nobody renews it.
    pub(super) fn expiry_of(&self, truth: &Interval) -> Option<Micros> {
        between(self.run, truth.began, self.last()?).find_map(|(id, event)| {
            match *event.note()? {
                Testimony::Grant { expires, .. } if id == truth.grant.0 => Some(expires),
                Testimony::Extend(grant, _, expires, _) | Testimony::Expires(grant, expires)
                    if grant == truth.grant =>
                {
                    Some(expires)
                }
                _ => None,
            }
        })?
    }

    /// When a running server will end a client's session, unless it hears from that client.
    pub(super) fn session_end(&self, client: ProcId) -> Option<Micros> {
        let world = self.run.world_at(self.last()?);
        let servers =
            self.run.names().of_kind(NodeKind::Service).filter(|server| !world.is_down(*server));
        servers.flat_map(|server| world.facts(server)).find_map(|fact| match fact {
            Fact::Session { client: of, until, .. } if of == client => until,
            _ => None,
        })
    }
}
