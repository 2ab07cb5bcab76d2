//! Finds a client that works on without its lock, and then releases it as if it had it.
//!
//! The program's own `release` says that the work was meant to be under the lock.

use lockscope_core::judge::{Ask, LockId, Testimony};
use lockscope_core::run::Run;
use lockscope_core::sim::{EventId, Micros, Outcome, Set, Table, What};

use super::narrator::Narrator;

/// A request for a lock has failed, and no later one has succeeded.
#[derive(Clone, Copy)]
struct Failure {
    ask: Ask,
    /// The client has worked since.
    has_worked: bool,
    /// The end of the work that was under way at the failure.
    busy_until: Option<Micros>,
}

/// What a client has done so far.
#[derive(Clone, Default)]
struct History {
    failures: Table<LockId, Failure>,
    held: Set<LockId>,
    /// The end of its latest work.
    busy: Option<Micros>,
}

/// The release with which a client first shows that it has worked without its lock.
pub fn unprotected_release(run: &Run) -> Option<EventId> {
    Narrator::of(run).unprotected_work().map(|(release, ..)| release)
}

impl Narrator<'_> {
    /// That release, its lock, and the request that had failed.
    pub(super) fn unprotected_work(&self) -> Option<(EventId, LockId, Ask)> {
        let mut histories = vec![History::default(); self.run.names().nodes.len()];
        for (id, event) in (0..).map(EventId).zip(self.events) {
            let History { failures, held, busy } = &mut histories[usize::from(event.node.0)];
            match (&event.what, event.note()) {
                // One task may fail to get a lock that another task of its client has.
                (_, Some(Testimony::Answer(lock, Ask::Acquire, _))) if held.contains(lock) => {}
                // A renewal with a condition, such as `EXPIRE … GT`, can fail although the lock stays.
                (_, Some(&Testimony::Answer(lock, Ask::Renew, _)))
                    if held.contains(&lock) && self.holds_at(event.node, lock, id) => {}
                (_, Some(&Testimony::Answer(lock, ask, outcome))) if has_failed(ask, outcome) => {
                    let busy_until = busy.filter(|end| *end > event.at);
                    failures.entry(lock).or_insert(Failure { ask, has_worked: false, busy_until });
                }
                (What::Crash(_), _) => (*failures, *held) = (Table::new(), Set::new()),
                (_, Some(Testimony::Believe(lock, ..))) => {
                    held.insert(*lock);
                    failures.remove(lock);
                }
                (_, Some(Testimony::Doubt(lock, _))) => _ = held.remove(lock),
                (_, Some(Testimony::Ask { lock, ask: Ask::Acquire, .. })) => {
                    _ = failures.remove(lock)
                }
                (
                    _,
                    Some(
                        &(Testimony::Ask { lock, ask: Ask::Release, .. }
                        | Testimony::Refuse(lock, _, Ask::Release, _)),
                    ),
                ) => {
                    let Some(own) = failures.remove(&lock) else { continue };
                    if own.has_worked || own.busy_until.is_some_and(|end| end <= event.at) {
                        return Some((id, lock, own.ask));
                    }
                }
                (What::Work(_), _) | (_, Some(Testimony::Write(..))) => {
                    if let What::Work(span) = event.what {
                        *busy = Some(event.at.plus(span));
                    }
                    failures.values_mut().for_each(|failure| failure.has_worked = true);
                }
                _ => {}
            }
        }
        None
    }

    /// `Client B failed to get the lock, and worked without it.`
    pub(super) fn worked_without_lock(&self) -> Option<String> {
        let (release, lock, ask) = self.unprotected_work()?;
        let (who, lock) = (self.actor(release), self.lock(lock));
        Some(match ask {
            Ask::Renew => format!("{who} went on without {lock} after its renewal failed."),
            _ => format!("{who} failed to get {lock}, and worked without it."),
        })
    }
}

/// A renewal without an answer may have succeeded, and the old lease may still last.
fn has_failed(ask: Ask, outcome: Outcome) -> bool {
    ask == Ask::Acquire && outcome != Outcome::Ok
        || (ask, outcome) == (Ask::Renew, Outcome::Refused)
}
