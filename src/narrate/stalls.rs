//! Says who makes no progress, and why.

use lockscope_core::judge::{Stall, WaitFor};
use lockscope_core::sim::{Instr, ProcId, sort};
use lockscope_core::systems::Op;

use crate::account::{Hold, Tenure};
use crate::narrator::Narrator;
use crate::result::Ending;

impl Narrator<'_> {
    /// A clause about the stalled clients, for a result that is a stall.
    pub(super) fn who_is_stalled(&self, ending: Ending) -> Option<String> {
        let (Ending::NoHolder(how) | Ending::Stalled(how)) = ending else { return None };
        let stalled = self.judged.stalled.iter().filter(|stalled| stalled.1 == how);
        let who = self.names(stalled.map(|stalled| &stalled.0));
        Some(match how {
            _ if ending == Ending::NoHolder(how) => format!("{who} failed to get the lock"),
            Stall::Deadlocked if let Some(cycle) = self.deadlock() => cycle,
            Stall::InVain => format!("{who} kept looping without getting any further"),
            Stall::Retired => {
                format!("{who} stopped leading for good, and no other client does the work")
            }
            Stall::Deadlocked | Stall::Outage | Stall::Waits => format!("{who} could not go on"),
            Stall::Victim => {
                format!(
                    "{} ended a deadlock with a rollback, and {who} never tried again",
                    self.service()
                )
            }
        })
    }

    /// Describes a deadlock, naming only the clients in the wait-for cycle. The judge also marks
    /// clients as deadlocked that merely wait for one of those.
    fn deadlock(&self) -> Option<String> {
        let mut deadlocked =
            self.judged.stalled.iter().filter(|stall| stall.1 == Stall::Deadlocked);
        let mut cycle = deadlocked.find_map(|(client, _)| self.cycle_behind(*client))?;
        // A client that waits for a full pool waits for all its sessions, so include every blocked
        // client that has a transaction open.
        if cycle.len() == 1 && self.wait_of(cycle[0]) == Some(WaitFor::Pool) {
            cycle = Vec::from_iter(self.judged.blockers.iter().map(|(client, _)| *client));
            cycle.retain(|client| self.has_open_transaction(*client));
        }
        sort(&mut cycle);
        let who = self.names(cycle.iter());
        Some(match cycle[..] {
            // A client whose program does its own retries is not blocked. Its request just happened
            // to be in flight when the run ended.
            [one]
                if self.run.names().single_try(one).is_some()
                    && self.judged.blockers.is_empty() =>
            {
                format!("{who} kept looping without getting any further")
            }
            [] => return None,
            [_] => format!("{who} is deadlocked waiting for itself"),
            _ => format!("{who} are waiting for each other"),
        })
    }

    /// The clients whose wait explains a result. For missed work, those that have the job come first.
    pub(crate) fn blocked_clients(&self, ending: Ending) -> Vec<ProcId> {
        let Some((job, _)) = self.first_missed().filter(|_| ending == Ending::Missed) else {
            return self.stalled_clients();
        };
        let has_job = |client: &ProcId| {
            let tasks = self.run.compiled.plan.procs[usize::from(client.0)].tasks.iter();
            let mut lines = tasks.flat_map(|task| &task.lines);
            lines.any(|line| matches!(line.instr, Instr::Call(Op::Job { name, .. }) if name == job))
        };
        let (owing, others): (Vec<_>, _) = self.account().clients().partition(has_job);
        [owing, others].concat()
    }

    fn stalled_clients(&self) -> Vec<ProcId> {
        self.judged.stalled.iter().map(|(client, _)| *client).collect()
    }

    /// What the stalled clients wait for, or were refused by.
    pub fn why_stalled(&self) -> Option<String> {
        self.why_waiting(&self.stalled_clients())
            .or_else(|| self.what_keeps())
            .or_else(|| self.stalled_holder())
    }

    pub fn why_waiting(&self, clients: &[ProcId]) -> Option<String> {
        let chain = self.chain_of_waits(clients);
        (!chain.is_empty()).then(|| chain.join(" "))
    }

    /// How long the lock has gone unused, if it still is and keeps another client out.
    pub fn unused_until_now(&self) -> Option<String> {
        let keeps_out = |holder| self.judged.stalled.iter().any(|(client, _)| *client != holder);
        let is_idle = |hold: Hold| {
            matches!(hold.tenure, Tenure::Unused | Tenure::LeftBehind) && keeps_out(hold.client)
        };
        self.account().held().any(is_idle).then(|| self.unused())?
    }

    /// Describes a stalled client that waits for nothing, and has the lock itself.
    fn stalled_holder(&self) -> Option<String> {
        let is_stalled = |client| self.judged.stalled.contains(&(client, Stall::Outage));
        let held = self.account().held().find(|hold| is_stalled(hold.client))?;
        let (who, lock) = (self.name(held.client), self.lock(held.lock));
        let state = match held.tenure == Tenure::Holding {
            true => format!("{who} still holds {lock}, but has stopped working."),
            false => format!("{who} holds {lock}, but does not know it."),
        };
        let why = self.why_still_held(held.client);
        Some(why.into_iter().fold(state, |state, why| state + " " + &why))
    }
}
