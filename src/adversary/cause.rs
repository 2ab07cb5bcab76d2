//! Tells a program's own flaw from the limits that a correct lock has too.

use lockscope_core::judge::{BeliefEnd, Grant, Testimony, TruthEnd};
use lockscope_core::sim::{Event, Micros, ProcId, Record, Set, Table, What};
use lockscope_core::systems::{Check, Registry};
use serde::{Deserialize, Serialize};

use crate::arena::Arena;
use crate::faults::Kind;
use crate::goal::{Hit, NamedGoal};
use crate::hand_made_lease::{Expiry, first_expiry, has_late_write};
use crate::strike::Strike;

/// Whose flaw an attack shows. The search prefers the earlier ones.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Serialize, Deserialize)]
pub enum Cause {
    /// Neither of the others applies, so the flaw lies in this program or its settings.
    Own,
    /// A holder loses its lease to a long fault or to its servers and goes on, or its write arrives
    /// after it has stopped waiting. Only fencing helps.
    EveryLease,
    /// No lock prevents it: the program ignores a failed read, repeats its write after a restart
    /// or stops between two writes, or the lock service is gone for good or has its clock set back.
    AnyLock,
}

impl Cause {
    /// The name in JSON.
    pub fn word(self) -> &'static str {
        match self {
            Cause::Own => "own",
            Cause::EveryLease => "every-lease",
            Cause::AnyLock => "any-lock",
        }
    }
}

pub(crate) fn cause(arena: &Arena, strikes: &[Strike], hit: &Hit) -> Cause {
    let goal = NamedGoal::among(&hit.values);
    // Nobody knows what a correct lock does about a condition of the user's own.
    if arena.limits.wants_one || strikes.is_empty() || goal.is_none() {
        return Cause::Own;
    }
    if matches!(goal, Some(NamedGoal::Stall | NamedGoal::Missed | NamedGoal::Unfinished)) {
        let delays_expiry = |s: &Strike| s.kind == Kind::ClockBack && !arena.is_client(s.node);
        let is_at_servers = service_is_gone(arena, strikes) || strikes.iter().any(delays_expiry);
        return if is_at_servers { Cause::AnyLock } else { Cause::Own };
    }
    let (mut world, mut record) = (arena.with(&arena.start(), strikes).world, Record::default());
    arena.counted(&mut world, |world| world.run(&mut record));
    let (events, is_overlap) = (&record.events, goal == Some(NamedGoal::Overlap));
    let is_fenced = arena.names().fences || Check::of(&arena.compiled.settings) != Check::None;
    let loses_lease = || {
        let mut losses = ignored_losses(events, is_overlap).into_iter();
        losses.any(|loss| is_unavoidable(arena, strikes, loss))
            || !is_overlap && (has_abandoned_write(events) || has_late_write(events))
            || first_expiry(arena, strikes, events).is_some_and(|expiry| {
                (is_overlap || expiry.is_ignored(events))
                    && is_unavoidable(arena, strikes, Loss::of(events, &expiry))
            })
    };
    if !is_overlap && blind_writer(events).is_some() {
        Cause::AnyLock
    } else if (is_overlap || !is_fenced) && loses_lease() {
        Cause::EveryLease
    } else if !is_overlap && (hit.is_only_torn || repeating_writer(events).is_some()) {
        Cause::AnyLock
    } else {
        Cause::Own
    }
}

fn service_is_gone(arena: &Arena, strikes: &[Strike]) -> bool {
    let is_dead = |server: &&ProcId| {
        let is_killed = |strike: &&Strike| matches!(strike.kind, Kind::Kill | Kind::FailOver);
        strikes.iter().filter(is_killed).any(|strike| strike.node == **server)
    };
    if !arena.can_fail_over {
        return 2 * arena.servers.iter().filter(is_dead).count() >= arena.servers.len();
    }
    let successor = strikes.iter().rfind(|s| s.kind == Kind::FailOver).and_then(Strike::peer);
    is_dead(&&successor.unwrap_or(arena.servers[0]))
}

/// A grant that has ended without its holder's or another client's doing.
#[derive(Clone, Copy)]
struct Loss {
    granted: Micros,
    ttl: Option<Micros>,
    at: Micros,
    /// A late message to a server may be a renewal. A database also has the data.
    may_renew: bool,
    /// No server has made the grant.
    is_assumed: bool,
}

impl Loss {
    fn of(events: &[Event<Testimony>], expiry: &Expiry) -> Loss {
        let (granted, at) = (expiry.since, events[expiry.event].at);
        Loss {
            granted,
            ttl: Some(at.since(granted)),
            at,
            may_renew: expiry.is_renewed,
            is_assumed: false,
        }
    }
}

/// The losses after which the holder still reaches the data or, for `overlap`, is one of two holders.
fn ignored_losses(events: &[Event<Testimony>], overlap: bool) -> Vec<Loss> {
    let (mut lost, mut beliefs) = (Table::<Grant, Loss>::new(), Table::new());
    let mut ignored = Vec::new();
    for event in events {
        let mut acting = Vec::new();
        match event.note() {
            Some(Testimony::Free(grant, end)) => {
                let made = &events[grant.0.0 as usize];
                let is_by_client = end.is_routine() || matches!(end, TruthEnd::Removed(_));
                if let (Some(Testimony::Grant { term, client, .. }), false) =
                    (made.note(), is_by_client)
                {
                    let (granted, at) = (made.at, event.at);
                    lost.insert(
                        *grant,
                        Loss {
                            granted,
                            ttl: *term,
                            at,
                            may_renew: true,
                            is_assumed: made.node == *client,
                        },
                    );
                }
            }
            Some(Testimony::Believe(lock, grant, _)) => {
                beliefs.insert((event.node, *lock), *grant);
                let holders = Vec::from_iter(beliefs.iter().filter(|belief| belief.0.1 == *lock));
                acting
                    .extend(holders.iter().filter(|_| overlap && holders.len() > 1).map(|h| *h.1));
            }
            Some(Testimony::Doubt(lock, why)) if *why != BeliefEnd::Ignored => {
                beliefs.remove(&(event.node, *lock));
            }
            _ if overlap => {}
            Some(Testimony::Accept(op, ..) | Testimony::Serve(op, ..)) => acting.extend(op.grant),
            Some(Testimony::Job { .. }) => {
                acting.extend(beliefs.iter().filter(|b| b.0.0 == event.node).map(|b| *b.1));
            }
            _ => {}
        }
        ignored.extend(acting.iter().filter_map(|grant| lost.get(grant)));
    }
    ignored
}

/// Whether a write takes effect after its client has given up waiting for it, and let the lock go.
fn has_abandoned_write(events: &[Event<Testimony>]) -> bool {
    let (mut unanswered, mut ended) = (Set::new(), Set::new());
    events.iter().any(|event| {
        match event.note() {
            Some(Testimony::Told(section, outcome, _)) if outcome.unknown() => {
                unanswered.insert(*section)
            }
            Some(Testimony::Free(grant, _)) => ended.insert(*grant),
            Some(Testimony::Accept(op, ..)) => {
                return unanswered.contains(&op.section)
                    && op.grant.is_some_and(|g| ended.contains(&g));
            }
            _ => false,
        };
        false
    })
}

/// Whether a correct lock would lose its lease to these faults too.
///
/// Such a lock keeps a third of its TTL in reserve, and retries a renewal. So it survives a short
/// fault, a lost or late renewal, and a fault that ends long before the lease does.
fn is_unavoidable(arena: &Arena, strikes: &[Strike], loss: Loss) -> bool {
    // Only votes from independent nodes can mislead a correct client, if a node forgets in between.
    if loss.is_assumed && !arena.names().deployment.is_independent() {
        return false;
    }
    let is_server = |node: ProcId| arena.servers.contains(&node);
    let reserve = Micros(loss.ttl.unwrap_or(arena.ttl).0 / 3);
    let (mut held, mut lasts_to_the_end) = (Micros::ZERO, false);
    for strike in strikes.iter().filter(|strike| strike.at <= loss.at) {
        let is_renewal = loss.may_renew
            && strike.at > loss.granted
            && (is_server(strike.node) || strike.peer().is_some_and(is_server));
        match strike.kind {
            Kind::Drop | Kind::LateStart => {}
            Kind::Delay if is_renewal => {}
            Kind::Pause | Kind::Delay | Kind::Cut => {
                held = held.plus(strike.length);
                lasts_to_the_end |= strike.at.plus(strike.length).plus(reserve) >= loss.at;
            }
            _ if is_server(strike.node) => return true,
            _ => {}
        }
    }
    // A client that only assumes a lock has a grant that ends at once.
    let was_held = loss.at > loss.granted && held > Micros::ZERO;
    was_held && held >= reserve && (lasts_to_the_end || !renews_in_background(arena))
}

/// Whether a holder can make up for a fault while it works. A `renew` between two lines of its
/// only task cannot.
fn renews_in_background(arena: &Arena) -> bool {
    let compiled = &arena.compiled;
    let has_tasks = compiled.plan.procs.iter().any(|process| process.tasks.len() > 1);
    let system = Registry::standard().find(&compiled.scenario.system);
    let by_library = system.is_some_and(|system| system.renews_itself(&compiled.settings));
    by_library || has_tasks && compiled.setup.renews
}

/// The first client that writes although its read has failed.
pub fn blind_writer(events: &[Event<Testimony>]) -> Option<ProcId> {
    let mut unanswered = Vec::new();
    for event in events {
        match event.note() {
            Some(Testimony::Read(op)) => unanswered.push(op.section),
            Some(Testimony::Learn(_)) => unanswered.retain(|section| section.client != event.node),
            Some(Testimony::Write(op, _)) if unanswered.contains(&op.section) => {
                return Some(event.node);
            }
            _ => {}
        }
    }
    None
}

/// The first client that writes a cell again after a restart. It cannot know of its earlier write.
pub fn repeating_writer(events: &[Event<Testimony>]) -> Option<ProcId> {
    let (mut written, mut forgotten) = (Set::new(), Set::new());
    events.iter().find_map(|event| {
        if matches!(event.what, What::Restart) {
            let own = written.iter().filter(|(client, _)| *client == event.node);
            own.for_each(|write| _ = forgotten.insert(*write));
        }
        let Testimony::Accept(op, ..) = event.note()? else { return None };
        let write = (op.section.client, op.cell);
        written.insert(write);
        forgotten.contains(&write).then_some(op.section.client)
    })
}
