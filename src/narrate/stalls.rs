//! Says who makes no progress, and why.

use lockscope_core::judge::{Stall, Testimony, WaitFor};
use lockscope_core::run::NodeKind;
use lockscope_core::sim::{Event, EventId, Micros, ProcId, What};
use lockscope_core::systems::Fact;

use super::account::{Process, Tenure};
use super::format::{and, moment, span};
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
            None => {
                let cause = self.coming_expiry().or_else(|| self.what_keeps());
                [self.kept(), cause.or_else(|| self.stalled_holder())]
            }
        }
    }

    /// Says when a lock that nobody uses will expire. A run can end in the middle of a takeover.
    fn coming_expiry(&self) -> Option<String> {
        let (account, wording) = (self.account(), self.run.names().wording);
        let is_gone = |client| account.node(client).process != Process::Started;
        let hold = account.held().find(|hold| is_gone(hold.client))?;
        let lease =
            (0..).map(EventId).zip(self.events).filter_map(|(id, event)| match *event.note()? {
                Testimony::Grant { expires, .. } if id == hold.grant.0 => Some(expires),
                Testimony::Extend(of, _, expires, _) | Testimony::Expires(of, expires)
                    if of == hold.grant =>
                {
                    Some(expires)
                }
                _ => None,
            });
        let (what, until) = match lease.last().flatten() {
            Some(until) => (wording.timed_grant, until),
            None => (wording.untimed_grant, self.session_end(hold.client)?),
        };
        let (whose, left) = (self.whose(hold.client), span(until.since(self.now)));
        let at = moment(until);
        (until > self.now).then(|| {
            format!("{whose} {what} has {left} left, so another client can take over at {at}.")
        })
    }

    fn session_end(&self, client: ProcId) -> Option<Micros> {
        let world = self.run.world_at(self.last()?);
        let servers =
            self.run.names().of_kind(NodeKind::Service).filter(|own| !world.is_down(*own));
        servers.flat_map(|server| world.facts(server)).find_map(|fact| match fact {
            Fact::Session { client: of, until, .. } if of == client => until,
            _ => None,
        })
    }

    /// Describes a stalled client that waits for nothing, and has the lock itself.
    fn stalled_holder(&self) -> Option<String> {
        let is_stalled = |client| self.judged.stalled.contains(&(client, Stall::Outage));
        let held = self.account().held().find(|hold| is_stalled(hold.client))?;
        let (who, lock) = (self.name(held.client), self.lock(held.lock));
        Some(match held.tenure == Tenure::Holding {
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
        let state = match self.account().node(blocker).is_down() {
            true => " although it is down",
            false if has_ended => " although it has ended",
            false => "",
        };
        format!("{who} needs {what}, and {other} keeps it{state}.")
    }
}
