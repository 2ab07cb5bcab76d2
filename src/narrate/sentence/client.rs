//! Sentences for a client's dealings with a lock: requests, beliefs, sections and sessions.

use crate::judge::{
    Ask, BeliefEnd, Grant, IntervalKind, LockId, Mode, SectionEnd, SessionState, Testimony,
    TruthEnd,
};
use crate::narrate::narrator::Narrator;
use crate::sim::{Event, EventId, Outcome, ProcId, What};

impl Narrator<'_> {
    pub(super) fn ask(&self, me: &str, lock: LockId, ask: Ask, first: bool) -> String {
        let lock = self.lock(lock);
        let again = if first { "" } else { " again" };
        match ask {
            Ask::Acquire => format!("{me} asks for {lock}{again}."),
            Ask::Renew => format!("{me} asks for more time with {lock}{again}."),
            Ask::Release => format!("{me} sends its release of {lock}{again}."),
            Ask::Token => format!("{me} asks for a token for its grant{again}."),
            Ask::Holder => format!("{me} asks who holds {lock}{again}."),
            Ask::Enter => format!("{me} asks for a place in the queue for {lock}{again}."),
            Ask::List => format!("{me} asks who stands in the queue for {lock}{again}."),
            Ask::Watch => {
                format!("{me} asks to be told when what stands before it in the queue is gone.")
            }
            Ask::WatchAll => format!("{me} asks to be told when anything changes in the queue."),
            Ask::Find => {
                format!("{me} looks whether it has a place in the queue for {lock} after all.")
            }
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
        let over = self
            .interval(IntervalKind::Truth, grant)
            .filter(|i| i.ended.is_some_and(|end| end < id))
            .map_or("", |_| match self.is_only_assumed(grant) {
                true => " But nobody has granted it.",
                false => " But that grant has ended already.",
            });
        format!("{me} believes that it {holds} {name}{token}.{over}")
    }

    /// Whether the client only assumed this grant, and no server issued it.
    pub fn is_only_assumed(&self, grant: Grant) -> bool {
        if !crate::run::why::is_presumed(self.run, grant.0) {
            return false;
        }
        let truth = self.interval(IntervalKind::Truth, grant);
        truth.is_some_and(|truth| {
            let end = truth.ended.map(|end| self.run.record.event(end));
            let own = |end: &Event<Testimony>| {
                let forgotten = matches!(end.note(), Some(Testimony::Free(_, TruthEnd::Forgotten)));
                end.node == truth.client && forgotten
            };
            end.is_some_and(own)
        })
    }

    /// Whether the service says, at this event, that a client holds a lock.
    pub fn holds_at(&self, client: ProcId, lock: LockId, id: EventId) -> bool {
        self.judged.intervals.iter().any(|i| {
            let his = i.kind == IntervalKind::Truth && i.client == client && i.lock == lock;
            his && i.began < id && i.ended.is_none_or(|end| end > id)
        })
    }

    pub(super) fn doubt(&self, id: EventId, node: ProcId, which: LockId, why: BeliefEnd) -> String {
        let (me, lock) = (self.label(node), self.lock(which));
        match why {
            BeliefEnd::Released => format!("{me} gives {lock} up."),
            // A refused client concludes that it lost the lock. The service may disagree.
            BeliefEnd::Refused if self.holds_at(node, which, id) => {
                format!("{me} concludes that it no longer holds {lock}, although it does.")
            }
            BeliefEnd::Refused => format!("{me} learns that it no longer holds {lock}."),
            BeliefEnd::Notice => format!("{me} is told that it has lost {lock}."),
            BeliefEnd::Ignored => {
                format!(
                    "{me} is told that it no longer holds {lock}. Its program goes on as holder."
                )
            }
            BeliefEnd::Deadline => {
                format!("{me} no longer believes that it holds {lock}: its own deadline is over.")
            }
            BeliefEnd::GivenUp => format!("{me} declares {lock} lost, and tells nobody."),
            BeliefEnd::Exited => format!("{me} acts on {lock} no more: its program is over."),
            BeliefEnd::Crashed => format!("{me} acts on {lock} no more: it has crashed."),
        }
    }

    /// Whether a client's program stops because it has learned that a lock is gone.
    pub(super) fn stops(&self, id: EventId, node: ProcId, why: BeliefEnd) -> bool {
        let lost = |e: &Event<Testimony>| matches!(e.note(), Some(Testimony::Doubt(_, why)) if why.is_loss());
        let before = self.run.record.events.iter().take(id.0 as usize).rev();
        let mut since = before.filter(|e| e.node == node).take_while(|e| e.what != What::Restart);
        // The program stops only once, but its last handler may lose another lock afterwards.
        why.is_loss() && self.setting("renew.failure", id) != "carry-on" && !since.any(lost)
    }

    pub(super) fn check(&self, id: EventId, node: ProcId, lock: LockId, holds: bool) -> String {
        let (me, name) = (self.label(node), self.lock(lock));
        let belief = self
            .open_at(IntervalKind::Belief, id)
            .find(|i| i.client == node && i.lock == lock && i.began < id);
        if !holds {
            return match belief {
                Some(_) => format!("{me} looks at its clock: its own deadline has passed."),
                None => format!("{me} checks whether it holds {name}: it does not."),
            };
        }
        let truth = belief.and_then(|b| self.interval(IntervalKind::Truth, b.grant));
        let over = truth.filter(|t| t.ended.is_some_and(|end| end < id));
        let but = match over {
            Some(truth) if self.is_only_assumed(truth.grant) => ". But nobody has granted it",
            Some(_) => ". But that grant has ended already",
            None => "",
        };
        format!("{me} looks at its clock: by its own deadline it holds {name}{but}.")
    }
}

/// The sentence that explains the meaning of a timeout.
pub(super) const UNKNOWN: &str = "Whether it was carried out is unknown.";

pub(super) fn close(me: &str, number: u32, why: SectionEnd) -> String {
    let how = match why {
        SectionEnd::Released => "it releases the lock",
        SectionEnd::Dropped => "it no longer believes that it holds the lock",
        SectionEnd::Crashed => "it has crashed",
        SectionEnd::StartedOver => "it starts over",
        SectionEnd::Aborted => "it gives the section up by intention",
        SectionEnd::Exited => "its program is over",
        SectionEnd::Undone => "it has taken back what it could",
        SectionEnd::Refused => "its write was refused, and nothing of it was written",
    };
    format!("{me} ends section {number}: {how}.")
}

/// Describes the outcome of a client's queue request. `None` if the client learns nothing.
pub(super) fn queued(me: &str, lock: &str, ask: Ask, outcome: Outcome) -> Option<String> {
    Some(match (ask, outcome) {
        (Ask::Enter, Outcome::Ok) => format!("{me} has its place in the queue for {lock}."),
        (Ask::List, Outcome::Ok) => format!("{me} finds nobody before it in the queue for {lock}."),
        (Ask::List, Outcome::Refused) => {
            format!("{me} finds others before it in the queue for {lock}.")
        }
        (Ask::List, Outcome::Lost) => {
            format!("{me} finds that its own place in the queue for {lock} is gone.")
        }
        (Ask::Acquire, Outcome::Lost) => {
            format!("{me} has lost its place in the queue for {lock}, and with it its request.")
        }
        (Ask::Watch, Outcome::Ok) => {
            format!("{me} will be told when what stands before it in the queue is gone.")
        }
        (Ask::WatchAll, Outcome::Ok) => {
            format!("{me} will be told when anything changes in the queue.")
        }
        (Ask::Watch | Ask::WatchAll, Outcome::Refused) => {
            format!("{me} finds that what it wanted to watch is gone already.")
        }
        (Ask::Find, Outcome::Ok) => format!("{me} finds its place in the queue for {lock}."),
        (Ask::Find, Outcome::Refused) => {
            format!("{me} finds no place of its own in the queue for {lock}.")
        }
        _ => return None,
    })
}

/// Describes a session state that the client library reports.
pub(super) fn session(me: &str, state: SessionState) -> String {
    match state {
        SessionState::Begun => format!("{me} begins a session with the service."),
        SessionState::Resumed => format!("{me} is connected again: its session goes on."),
        SessionState::Unsure => {
            format!("{me} has lost its connection and cannot know whether its session goes on.")
        }
        SessionState::Over => {
            format!(
                "{me} hears from its library that its session is over, with all that was bound to it."
            )
        }
    }
}
