//! Why a grant lasts although nobody uses it, and when it will end.

use lockscope_core::judge::{Interval, Testimony};
use lockscope_core::run::NodeKind;
use lockscope_core::sim::{EventId, Micros, ProcId};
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
    RenewedByHolder,
    TtlRemoved(Renewal),
    /// Its last renewal came from another client, or set a longer TTL than the original one.
    TtlRaised(Renewal),
    Ttl(Micros),
}

impl Narrator<'_> {
    /// Why a grant still exists. `truth` is the interval in which the servers consider the client
    /// the holder.
    pub(super) fn retention(&self, truth: &Interval) -> Option<Retention> {
        let last = self.last()?;
        match self.outlives_session(truth, last) {
            true => Some(Retention::Persistent),
            false => self.why_unexpired(truth, last),
        }
    }

    /// Why a grant has not expired by the event `last`. Returns the first reason that applies,
    /// checking for mistakes in a program before falling back on the plain TTL.
    pub(super) fn why_unexpired(&self, truth: &Interval, last: EventId) -> Option<Retention> {
        let holder = truth.client;
        let renewals =
            Vec::from_iter(between(self.run, truth.began, last).filter_map(|(event, stated)| {
                match *stated.note()? {
                    Testimony::Extend(grant, ttl, _, by) if grant == truth.grant => {
                        Some(Renewal { event, by, ttl })
                    }
                    _ => None,
                }
            }));
        // It takes two renewals by others to count as keeping the lock alive. One only sets the
        // TTL.
        let mut foreign =
            renewals.iter().filter(|renewal| renewal.by != holder && renewal.ttl.is_some());
        if let Some((latest, _)) = foreign.next().zip(foreign.next()) {
            return Some(Retention::RenewedByOther(*latest));
        }
        let first_ttl = self.term(truth.grant);
        let had_ttl = first_ttl.is_some() || renewals.iter().any(|renewal| renewal.ttl.is_some());
        // The renewals go back in time, so this is the first of those that leave no TTL.
        let removal = renewals.iter().take_while(|renewal| renewal.ttl.is_none()).last();
        match (removal, renewals.first()) {
            (Some(removal), _) => had_ttl.then_some(Retention::TtlRemoved(*removal)),
            (None, Some(newest)) if newest.ttl > first_ttl || newest.by != holder => {
                Some(Retention::TtlRaised(*newest))
            }
            (None, Some(_)) => {
                self.believes(truth.grant, last).then_some(Retention::RenewedByHolder)
            }
            (None, None) => first_ttl.map(Retention::Ttl),
        }
    }

    /// Whether a later request removed the grant's TTL.
    pub(crate) fn has_lost_ttl(&self, truth: &Interval, last: EventId) -> bool {
        matches!(self.why_unexpired(truth, last), Some(Retention::TtlRemoved(_)))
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
