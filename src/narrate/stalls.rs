//! Says who makes no progress, and why.

use lockscope_core::judge::{IntervalKind, Stall, Testimony, WaitFor};
use lockscope_core::sim::{Event, EventId, ProcId, What};

use super::format::and;
use super::narrator::Narrator;
use super::result::Ending;

impl Narrator<'_> {
    /// A clause about the stalled clients, for a result that is a stall.
    pub(super) fn who_is_stalled(&self, ending: Ending) -> Option<String> {
        let (Ending::NoHolder(how) | Ending::Stalled(how)) = ending else { return None };
        let stalled = self.judged.stalled.iter().filter(|stalled| stalled.1 == how);
        let all: Vec<String> = stalled.map(|stalled| self.name(stalled.0)).collect();
        let who = and(&all);
        Some(match how {
            _ if ending == Ending::NoHolder(how) => format!("{who} failed to get the lock"),
            Stall::Deadlocked if all.len() == 1 => {
                format!("{who} is deadlocked waiting for itself")
            }
            Stall::Deadlocked => format!("{who} are waiting for each other"),
            Stall::InVain => format!("{who} kept retrying while no work got done"),
            Stall::Retired => {
                format!("{who} stopped leading for good, and no other client does the work")
            }
            Stall::Outage | Stall::Waits => format!("{who} could not go on while no work got done"),
            Stall::Victim => {
                format!(
                    "{} ended a deadlock with a rollback, and {who} never tried again",
                    self.service()
                )
            }
        })
    }

    /// Why the stalled clients cannot go on.
    pub fn causes_of_stall(&self) -> [Option<String>; 2] {
        match self.judged.blockers.first() {
            Some(&(client, blocker)) => [Some(self.blocked_by(client, blocker)), None],
            None => [self.kept(), self.what_keeps().or_else(|| self.stalled_holder())],
        }
    }

    /// Describes a stalled client that waits for nothing, and has the lock itself.
    fn stalled_holder(&self) -> Option<String> {
        let last = EventId((self.events.len() as u32).checked_sub(1)?);
        let is_stalled = |client| self.judged.stalled.contains(&(client, Stall::Outage));
        let held = self.open_at(IntervalKind::Truth, last).find(|i| is_stalled(i.client))?;
        let (who, lock) = (self.name(held.client), self.lock(held.lock));
        Some(match self.believes(held.grant, last) {
            true => format!("{who} still holds {lock}, but has stopped working."),
            false => format!("{who} holds {lock}, but does not know it."),
        })
    }

    fn blocked_by(&self, client: ProcId, blocker: ProcId) -> String {
        let mut own = self.events.iter().rev().filter_map(|event| event.note());
        let wait = own.find_map(|note| match note {
            Testimony::Own(own) => own.wait_of(client),
            _ => None,
        });
        let what = if wait == Some(WaitFor::Pool) { "a session of the pool" } else { "a row" };
        let (who, other) = (self.name(client), self.name(blocker));
        let has_crashed = |event: &Event<Testimony>| {
            event.node == blocker && matches!(event.what, What::Crash(_))
        };
        if blocker == client && self.events.iter().any(has_crashed) {
            return format!("{who} needs {what} that it has kept since before its restart.");
        } else if blocker == client {
            return format!("{who} needs {what}, and another of its own tasks keeps it.");
        }
        let has_ended = !self.run.cut_off.contains(&blocker) && self.tells_all();
        let state = match self.is_down(blocker, EventId(self.events.len() as u32 - 1)) {
            true => " although it is down",
            false if has_ended => " although it has ended",
            false => "",
        };
        format!("{who} needs {what}, and {other} keeps it{state}.")
    }
}
