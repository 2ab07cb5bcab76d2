//! Finds the limits of every lease in one that a program builds itself, such as a row with an end time.
//!
//! No server reports its expiry. But that depends on the clocks, and a flaw of the lock does not.
//! So the run is repeated with all clocks set back. If the rival then stays out, the lease had expired.

use lockscope_core::judge::{BeliefEnd, Grant, Mode, Operation, Section, Testimony, TruthEnd};
use lockscope_core::sim::{Event, Micros, ProcId, Record, Set, Table};

use crate::arena::Arena;
use crate::faults::Kind;
use crate::strike::{Aim, Strike};

/// A hand-made lease that has run out while its holder thought that it held it.
pub(crate) struct Expiry {
    holder: ProcId,
    /// When the holder took the lease, or renewed it for the last time.
    pub since: Micros,
    pub is_renewed: bool,
    /// The index of the event from which the lock has two holders.
    pub event: usize,
}

impl Expiry {
    /// Whether the holder goes on with its work.
    pub fn is_ignored(&self, events: &[Event<Testimony>]) -> bool {
        let lets_go = |event: &Event<Testimony>| {
            event.node == self.holder && matches!(event.note(), Some(Testimony::Doubt(..)))
        };
        let held = events[self.event..].iter().take_while(|event| !lets_go(event));
        let mut sections = held.filter_map(Event::note).filter_map(|note| match note {
            Testimony::Job { section, .. } | Testimony::Serve(Operation { section, .. }, ..) => {
                Some(*section)
            }
            _ => writer(note),
        });
        sections.any(|section| section.client == self.holder)
    }
}

/// Whether a write takes effect after its client has stopped waiting for it, and declared the lock free.
pub(crate) fn has_late_write(events: &[Event<Testimony>]) -> bool {
    let (mut holders, mut locked, mut closed) = (Set::new(), Set::new(), Set::new());
    events.iter().any(|event| {
        match event.note() {
            Some(Testimony::Grant { client, term: None, .. }) if *client == event.node => {
                holders.insert(event.node)
            }
            Some(Testimony::Doubt(..)) => holders.remove(&event.node),
            Some(Testimony::Begin(section)) if holders.contains(&event.node) => {
                locked.insert(*section)
            }
            Some(Testimony::Close(section, ..)) if locked.contains(section) => {
                closed.insert(*section)
            }
            note => {
                let is_late =
                    |own: Section| closed.contains(&own) && !holders.contains(&own.client);
                return note.and_then(writer).is_some_and(is_late);
            }
        };
        false
    })
}

/// The section whose write of data takes effect. A statement on a lock's table has the section 0.
fn writer(note: &Testimony) -> Option<Section> {
    match note {
        Testimony::Accept(op, ..) => Some(op.section),
        Testimony::Own(own) => own.writer().filter(|section| section.number > 0),
        _ => None,
    }
}

/// A client that thinks it holds a hand-made lock.
#[derive(Clone, Copy)]
struct Holder {
    client: ProcId,
    grant: Grant,
    mode: Mode,
    /// When a server carried out its last request before that.
    taken: Micros,
}

/// The first expiry in a run with these strikes. Later ones may be its consequences.
pub(crate) fn first_expiry(
    arena: &Arena,
    strikes: &[Strike],
    events: &[Event<Testimony>],
) -> Option<Expiry> {
    let (event, [loser, rival]) = first_rivals(arena, events)?;
    let is_served = |one: &&Event<Testimony>| served(arena, one) == Some(loser.client);
    let before = events[..event].iter().filter(|one| one.at < rival.taken);
    let renewal = before.filter(is_served).map(|one| one.at).rfind(|at| *at > loser.taken);
    let mut moments = [Some(loser.taken), renewal].into_iter().flatten();
    let since = moments.find(|at| !happens_anyway(arena, strikes, *at, &events[event]))?;
    let is_renewed = since > loser.taken;
    Some(Expiry { holder: loser.client, since, is_renewed, event })
}

/// The client whose request a server carries out in this event.
fn served(arena: &Arena, event: &Event<Testimony>) -> Option<ProcId> {
    event.note()?.client().filter(|_| arena.servers.contains(&event.node))
}

/// The first two holders at once, if no lock service has ended the earlier one's grant by itself.
fn first_rivals(arena: &Arena, events: &[Event<Testimony>]) -> Option<(usize, [Holder; 2])> {
    let (mut holders, mut last_served) = (Table::<_, Holder>::new(), Table::new());
    for (index, event) in events.iter().enumerate() {
        if let Some(client) = served(arena, event) {
            last_served.insert(client, event.at);
        }
        match event.note() {
            Some(&Testimony::Believe(lock, grant, mode)) => {
                let taken = last_served.get(&event.node).copied().unwrap_or(event.at);
                let new = Holder { client: event.node, grant, mode, taken };
                let other = holders.iter().find(|((client, of), old)| {
                    let is_shared = (old.mode, mode) == (Mode::Shared, Mode::Shared);
                    *client != new.client && *of == lock && !is_shared
                });
                if let Some((_, &old)) = other {
                    // A late reply lets the earlier holder learn of its lease after its rival.
                    let both = if new.taken < old.taken { [new, old] } else { [old, new] };
                    return is_hand_made(events, both[0]).then_some((index, both));
                }
                holders.insert((event.node, lock), new);
            }
            Some(Testimony::Doubt(lock, why)) if *why != BeliefEnd::Ignored => {
                holders.remove(&(event.node, *lock));
            }
            _ => {}
        }
    }
    None
}

/// Whether the grant has no TTL that a server knows, and is either the holder's own word or a key
/// that another client overwrites.
fn is_hand_made(events: &[Event<Testimony>], holder: Holder) -> bool {
    let made = &events[holder.grant.0.0 as usize];
    let is_removed = |note: &Testimony| match note {
        Testimony::Free(grant, TruthEnd::Removed(_)) => *grant == holder.grant,
        _ => false,
    };
    matches!(made.note(), Some(Testimony::Grant { term: None, .. }))
        && (made.node == holder.client || events.iter().filter_map(Event::note).any(is_removed))
}

/// Whether the lock gets two holders in the same moment, although all clocks go back after `since`.
fn happens_anyway(
    arena: &Arena,
    strikes: &[Strike],
    since: Micros,
    overlap: &Event<Testimony>,
) -> bool {
    let nodes = (0..arena.clients as u16).map(ProcId).chain(arena.servers.iter().copied());
    let (at, kind, aim, length) = (since.plus(Micros(1)), Kind::ClockBack, Aim::Node, Micros::ZERO);
    let jumps = nodes.map(|node| Strike { at, kind, node, aim, length });
    let all = Vec::from_iter(strikes.iter().copied().chain(jumps));
    let (mut world, mut record) = (arena.with(&arena.start(), &all).world, Record::default());
    let end = overlap.at.plus(Micros(1));
    arena.counted(&mut world, |world| while world.step_before(end, &mut record) {});
    first_rivals(arena, &record.events).is_some()
}
