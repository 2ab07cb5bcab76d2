//! The line under a lesson's pictures before its verdict: who has which lock.

use lockscope_core::run::Run;
use lockscope_core::sim::EventId;
use lockscope_narrate::account::{Account, Belief, Moment, Tenure};
use lockscope_narrate::{self as narrate, name_in_sentence};

use crate::remarks::capital;
use crate::scene::Scene;

/// A sentence that says who holds which lock. `None` before the first grant.
pub(crate) fn of_locks(run: &Run, moment: Moment) -> Option<String> {
    let last = EventId(moment.event?);
    let words = of_two_locks(run, moment).unwrap_or_else(|| narrate::holders(run, last, moment.at));
    (!words.is_empty()).then_some(words)
}

/// A further sentence, if one client waits at the server for the only lock.
pub(crate) fn only_waiter(run: &Run, scene: &Scene) -> Option<String> {
    let server = scene.servers.first()?;
    let ([wait], [key]) = (&server.insides.waits[..], &server.keys[..]) else { return None };
    key.holder.filter(|holder| *holder != wait.client)?;
    let how = if wait.is_watch { "watches the key, and waits" } else { "waits for it" };
    let is_waiting = scene.clients.get(usize::from(wait.client.0))?.belief == Belief::Waits;
    is_waiting.then(|| format!(" {} {how}.", capital(&name_in_sentence(run, wait.client))))
}

/// `A has P1, and B has P2.`
fn of_two_locks(run: &Run, moment: Moment) -> Option<String> {
    let account = (run.names().locks.len() > 1).then(|| Account::at(run, moment))?;
    let [one, other] = Vec::from_iter(account.held())[..] else { return None };
    let are_in_use = [one.tenure, other.tenure] == [Tenure::Holding; 2];
    if !are_in_use || one.lock == other.lock || account.stale().next().is_some() {
        return None;
    }
    let [first, second] = [one, other].map(|hold| run.names().lock(hold.lock));
    let who = capital(&name_in_sentence(run, one.client));
    Some(if one.client == other.client {
        format!("{who} has “{first}” and “{second}”.")
    } else {
        format!("{who} has “{first}”, and {} has “{second}”.", name_in_sentence(run, other.client))
    })
}
