//! Sentences for a client's dealings with a lock: requests, beliefs, sections and sessions.

use lockscope_core::judge::{
    Ask, BeliefEnd, Grant, IntervalKind, LockId, Mode, SectionEnd, SessionState, Testimony,
    TruthEnd,
};
use lockscope_core::sim::{Event, EventId, Local, Outcome, ProcId, What};

use crate::account::{is_regained, is_suspension};
use crate::format::ordinal;
use crate::narrator::Narrator;

impl Narrator<'_> {
    pub(super) fn ask(&self, me: &str, lock: LockId, ask: Ask, first: bool) -> String {
        let lock = self.lock(lock);
        match ask {
            Ask::Watch => format!("{me} asks to watch the entry ahead of it in the queue."),
            Ask::WatchAll => format!("{me} asks to watch the whole queue."),
            Ask::Find => format!("{me} checks whether it is in the queue for {lock}."),
            _ if !first => format!("{me} retries its {}.", request(ask, &lock)),
            Ask::Acquire => format!("{me} asks for {lock}."),
            Ask::Renew => format!("{me} asks to renew {lock}."),
            Ask::Release => format!("{me} sends a request to release {lock}."),
            Ask::Token => format!("{me} asks for a fencing token."),
            Ask::Holder => format!("{me} asks which client holds {lock}."),
            Ask::Enter => format!("{me} asks to join the queue for {lock}."),
            Ask::List => format!("{me} asks which clients are in the queue for {lock}."),
        }
    }

    pub(super) fn believe(
        &self,
        id: EventId,
        me: &str,
        lock: LockId,
        grant: Grant,
        mode: Mode,
    ) -> String {
        let (name, token) = (self.lock(lock), self.bracket(grant, id));
        let holds = if mode == Mode::Shared { "shares" } else { "holds" };
        let over = self.in_fact(id, me, grant);
        let again = match is_regained(self.run, grant, id) && over.is_empty() {
            true => format!(" Its earlier hold on {name} had not ended, so this is the same one."),
            false => String::new(),
        };
        format!("{me} now thinks it {holds} {name}{token}.{over}{again}")
    }

    /// Corrects a client that relies on a grant that has ended or never existed.
    fn in_fact(&self, id: EventId, me: &str, grant: Grant) -> String {
        let end = self.interval(IntervalKind::Truth, grant).and_then(|truth| truth.ended);
        if end.is_none_or(|end| end >= id) {
            return String::new();
        }
        let noun = self.run.names().wording.lock;
        match self.is_only_assumed(grant) {
            true => format!(" In fact, {me} is not the holder."),
            false => format!(" In fact, {me} has already lost the {noun}."),
        }
    }

    /// Whether the client only assumed this grant, and no server issued it.
    pub fn is_only_assumed(&self, grant: Grant) -> bool {
        if !lockscope_core::run::why::is_presumed(self.run, grant.0) {
            return false;
        }
        let Some(truth) = self.interval(IntervalKind::Truth, grant) else { return false };
        truth.ended.map(|end| self.run.record.event(end)).is_some_and(|end| {
            end.node == truth.client
                && matches!(end.note(), Some(Testimony::Free(_, TruthEnd::Forgotten)))
        })
    }

    /// Whether the service says, at this event, that a client holds a lock.
    pub fn holds_at(&self, client: ProcId, lock: LockId, id: EventId) -> bool {
        self.holders(lock, id).iter().any(|truth| truth.client == client)
    }

    pub(super) fn doubt(&self, id: EventId, node: ProcId, which: LockId, why: BeliefEnd) -> String {
        let (me, lock) = (self.name(node), self.lock(which));
        let ends_belief = || self.open_at(IntervalKind::Belief, id).any(|i| i.ended == Some(id));
        match why {
            BeliefEnd::Released if !ends_belief() => format!("{me} stops waiting for {lock}."),
            BeliefEnd::Released => format!("{me} stops using {lock}."),
            // A refused client concludes that it lost the lock. The service may disagree.
            BeliefEnd::Refused if self.holds_at(node, which, id) => {
                format!("{me} wrongly concludes that it has lost {lock}.")
            }
            // A `GET` that finds another value succeeds, and the program need not look at it.
            BeliefEnd::Refused if self.outcome_seen(id) == Some(Outcome::Ok) => {
                format!("The reply shows that {me} no longer holds {lock}.")
            }
            BeliefEnd::Refused => format!("{me} learns that it no longer holds {lock}."),
            BeliefEnd::Notice if is_suspension(self.run, id) => {
                format!("{me} is notified that {lock} is suspended: it may or may not be lost.")
            }
            BeliefEnd::Notice => format!("{me} is notified that it has lost {lock}."),
            BeliefEnd::Disconnected => {
                format!("{me} stops using {lock} because it has closed its connection.")
            }
            BeliefEnd::Ignored if self.holds_at(node, which, id) => {
                format!("{me} wrongly concludes that it has lost {lock}, but keeps working anyway.")
            }
            BeliefEnd::Ignored => {
                format!("{me} learns that it has lost {lock}, but keeps working anyway.")
            }
            BeliefEnd::Deadline => {
                format!("{me} treats {lock} as lost because its local deadline has passed.")
            }
            BeliefEnd::GivenUp => format!("{me} abandons {lock} without releasing it."),
            BeliefEnd::Exited => format!("{me} stops using {lock} because its program has ended."),
            BeliefEnd::Crashed => {
                format!("{me} has {}, so it no longer uses {lock}.", self.went_down(node, id))
            }
        }
    }

    /// Whether a client's program stops because it has learned that a lock is gone.
    pub(super) fn stops(&self, id: EventId, node: ProcId, why: BeliefEnd) -> bool {
        let lost = |e: &Event<Testimony>| matches!(e.note(), Some(Testimony::Doubt(_, why)) if why.is_loss());
        let before = self.run.record.events.iter().take(id.0 as usize).rev();
        let mut since =
            before.filter(|e| e.node == node).take_while(|e| !matches!(e.what, What::Restart));
        // The program stops only once, but its last handler may lose another lock afterwards.
        why.is_loss() && self.run.setting("renew.failure", id) != "carry-on" && !since.any(lost)
    }

    pub(super) fn check(
        &self,
        id: EventId,
        node: ProcId,
        lock: LockId,
        holds: bool,
        deadline: Option<Local>,
    ) -> String {
        let (me, name) = (self.name(node), self.lock(lock));
        let belief = self
            .open_at(IntervalKind::Belief, id)
            .find(|i| i.client == node && i.lock == lock && i.began < id);
        if !holds {
            return match belief {
                Some(_) => format!("{me} checks its clock and sees that its deadline has passed."),
                None => format!("{me} checks and finds that it does not hold {name}."),
            };
        }
        let but = belief.map_or_else(String::new, |belief| self.in_fact(id, &me, belief.grant));
        format!("{me} {} and concludes that it still holds {name}.{but}", checks(deadline))
    }
}

/// What a client does at a `check`.
pub(crate) fn checks(deadline: Option<Local>) -> &'static str {
    if deadline.is_some() { "checks its clock" } else { "has no deadline to check" }
}

/// The sentence that explains the meaning of a timeout.
pub(super) const UNKNOWN: &str = "The request may or may not have taken effect.";

/// A request as a noun: `renewal request`.
pub(crate) fn request(ask: Ask, lock: &str) -> String {
    match ask {
        Ask::Acquire => format!("request for {lock}"),
        Ask::Renew => "renewal request".into(),
        Ask::Release => "release request".into(),
        Ask::Token => "request for a token".into(),
        Ask::Holder => "request to look up the holder".into(),
        Ask::Enter => format!("request to join the queue for {lock}"),
        Ask::List => "request to list the queue".into(),
        Ask::Watch | Ask::WatchAll => "request to set a watch".into(),
        Ask::Find => "request to find its queue entry".into(),
    }
}

/// Describes the end of a section. `down` says how the client went down, if it did.
pub(super) fn close(
    me: &str,
    number: u32,
    why: SectionEnd,
    noun: &str,
    down: impl Fn() -> &'static str,
) -> String {
    let section = format!("its {} critical section", ordinal(number));
    let how = match why {
        SectionEnd::Crashed => return format!("{me} has {} inside {section}.", down()),
        SectionEnd::Aborted => return format!("{me} aborts {section}."),
        SectionEnd::Committed => "to commit its transaction",
        SectionEnd::Released => &format!("to release the {noun}"),
        SectionEnd::Dropped => &format!("because it no longer thinks it holds the {noun}"),
        SectionEnd::StartedOver => "to start a new one",
        SectionEnd::Exited => "because its program has ended",
        SectionEnd::Undone => "after rolling back as much as it could",
        SectionEnd::Refused => "without any changes because its write was rejected",
    };
    format!("{me} leaves {section} {how}.")
}

/// Describes the outcome of a client's queue request. `None` if the client learns nothing.
pub(super) fn queued(me: &str, lock: &str, ask: Ask, outcome: Outcome) -> Option<String> {
    Some(match (ask, outcome) {
        (Ask::Enter, Outcome::Ok) => {
            format!("{me} learns that it has joined the queue for {lock}.")
        }
        (Ask::List, Outcome::Ok) => {
            format!("{me} sees no entry ahead of its own in the queue for {lock}.")
        }
        (Ask::List, Outcome::Refused) => {
            format!("{me} sees that it is not first in the queue for {lock}.")
        }
        (Ask::List, Outcome::Lost) => {
            format!("{me} sees that it is no longer in the queue for {lock}.")
        }
        (Ask::Acquire, Outcome::Lost) => {
            format!("{me} has lost its queue entry, so its request for {lock} fails.")
        }
        (Ask::Watch, Outcome::Ok) => {
            format!("{me} now watches the entry ahead of it in the queue.")
        }
        (Ask::WatchAll, Outcome::Ok) => {
            format!("{me} now watches the whole queue.")
        }
        (Ask::Watch | Ask::WatchAll, Outcome::Refused) => {
            format!("{me} learns that the entry it wanted to watch has already been deleted.")
        }
        (Ask::Find, Outcome::Ok) => format!("{me} finds its entry in the queue for {lock}."),
        (Ask::Find, Outcome::Refused) => {
            format!("{me} learns that it is not in the queue for {lock}.")
        }
        _ => return None,
    })
}

/// Describes a session state that the client library reports.
pub(super) fn session(me: &str, state: SessionState) -> String {
    match state {
        SessionState::Begun => format!("{me} opens a session with the lock service."),
        SessionState::Resumed => format!("{me} reconnects and keeps its session."),
        SessionState::Unsure => {
            format!("{me} is disconnected, so it cannot tell whether its session is still alive.")
        }
        SessionState::Over => {
            format!(
                "{me} learns from its library that it has lost its session and any locks it held."
            )
        }
    }
}
