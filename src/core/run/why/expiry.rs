//! Causes of expiries and lost state, found by searching the preceding interval.
//!
//! The causes are:
//! - the renewal and the clock changes that determined a lease's expiry
//! - the renewals that failed before a belief ended
//! - the faults that kept a session silent
//! - the restart in which a resource lost its high-water mark

use super::walk::Walk;
use crate::judge::{
    Ask, BeliefEnd, Grant, LockId, Operation, ServerRole, SessionState, Testimony, Token,
};
use crate::run::run::Run;
use crate::sim::{Event, EventId, Micros, MsgId, Outcome, ProcId, Set, Table, What};
use crate::systems::resource::check::{Check, Tokens};

/// The in-memory high-water mark of each lock that a resource lost in this restart. A mark shared
/// by all locks is reported under the first lock.
pub fn forgotten(run: &Run, restart: EventId) -> Vec<(LockId, Token)> {
    let Some(event) = run.record.events.get(restart.0 as usize) else { return Vec::new() };
    if !matches!(event.what, What::Restart) || !in_memory(run, restart) {
        return Vec::new();
    }
    let mut marks: Table<LockId, Token> = Table::new();
    let walk = Walk { run, id: restart, event };
    let own = walk.before().filter(|(_, e)| e.node == event.node);
    for (id, earlier) in own.take_while(|(_, e)| !matches!(e.what, What::Restart)) {
        if let Some((lock, token)) = raised(run, id, earlier) {
            let mark = marks.entry(lock).or_insert(token);
            *mark = token.max(*mark);
        }
    }
    marks.into_iter().collect()
}

fn in_memory(run: &Run, at: EventId) -> bool {
    run.check(at) == Check::Token(Tokens::Volatile)
}

/// The in-memory high-water mark that an event at a resource sets.
fn raised(run: &Run, id: EventId, event: &Event<Testimony>) -> Option<(LockId, Token)> {
    let (lock, token) = match event.note()? {
        Testimony::Serve(op, ..) if op.fenced || run.setting("resource.reads", id) == "token" => {
            (op.lock, op.token?)
        }
        Testimony::Accept(op, ..) | Testimony::Mark(op) => (op.lock, op.token?),
        Testimony::Hand(lock, token, None) => (*lock, *token),
        _ => return None,
    };
    in_memory(run, id).then(|| (shared_mark(run, id, lock), token))
}

fn shared_mark(run: &Run, at: EventId, lock: LockId) -> LockId {
    if run.setting("resource.marks", at) == "shared" { LockId(0) } else { lock }
}

impl Walk<'_> {
    /// The events that determined a lease's expiry: the last renewal, and later changes of the
    /// service's clock.
    pub(super) fn counted_by(&self, grant: Grant) -> Vec<EventId> {
        let mut found = Vec::new();
        let own = self.before().take_while(|(id, _)| *id > grant.0);
        for (id, event) in own.filter(|(_, e)| e.node == self.event.node) {
            match event.note() {
                Some(Testimony::Expires(of, _)) if *of == grant => found.push(id),
                Some(Testimony::Extend(of, ..)) if *of == grant => {
                    found.push(id);
                    break;
                }
                _ => {}
            }
        }
        found
    }

    /// The end of a belief, if it precedes this event.
    pub(super) fn lost(&self, lock: LockId, belief: EventId) -> Option<EventId> {
        let ended = |n: &Testimony| matches!(n, Testimony::Doubt(l, _) if *l == lock);
        self.said(self.event.node, ended).filter(|end| *end > belief)
    }

    /// The failed renewals before a client reached its deadline or gave up. Returns only the last
    /// and the first, because the others add nothing.
    pub(super) fn vain_renewals(&self) -> Vec<(EventId, MsgId)> {
        let Some(Testimony::Doubt(lock, BeliefEnd::Deadline | BeliefEnd::GivenUp)) =
            self.event.note()
        else {
            return Vec::new();
        };
        let good = |n: &Testimony| match n {
            Testimony::Believe(of, ..) => of == lock,
            Testimony::Answer(of, Ask::Renew, outcome) => of == lock && *outcome == Outcome::Ok,
            _ => false,
        };
        let mut found = Vec::new();
        for (id, event) in self.before().filter(|(_, e)| e.node == self.event.node) {
            match (event.note(), event.message()) {
                (Some(note), _) if good(note) => break,
                (Some(Testimony::Ask { lock: of, ask: Ask::Renew, .. }), Some(msg))
                    if of == lock =>
                {
                    found.push((id, msg));
                }
                _ => {}
            }
        }
        if found.len() > 2 {
            found.drain(1..found.len() - 1);
        }
        found
    }

    /// The event that made this server leader, if it has counted the session's silence since then.
    /// The action that last set its timer explains nothing.
    pub(super) fn counts_since(&self, heard: Micros) -> Vec<EventId> {
        let begins = |e: &Event<Testimony>| {
            e.at == heard && matches!(e.note(), Some(Testimony::Stand(ServerRole::Leads(_))))
        };
        self.last(self.event.node, begins).into_iter().collect()
    }

    /// Why a server has heard nothing from a client's session since `heard`. Returns stops of nodes
    /// along the route, and held or lost messages. Falls back to the server's own stops and the
    /// clock rates of both sides.
    pub(super) fn silence(&self, client: ProcId, heard: Micros, allowed: Micros) -> Vec<EventId> {
        let (me, names) = (self.event.node, self.run.names());
        let serves = |node: ProcId| node == me || names.member(node).is_some();
        let mut found = self.stood_still(client, heard, allowed);
        found.extend(self.kept_on(heard, |from, to| from == client && serves(to)));
        let messages = self.run.record.messages.iter().rev();
        let since = messages.filter(|m| m.sent < self.id && m.from == client && serves(m.to));
        let since = since.take_while(|m| self.run.record.event(m.sent).at >= heard);
        let relays: Set<ProcId> = since.map(|m| m.to).filter(|to| *to != me).collect();
        for relay in relays.iter().copied() {
            found.extend(self.stood_still(relay, heard, allowed));
            // A relay reports session activity only on request, so both directions matter.
            found.extend(
                self.kept_on(heard, |from, to| {
                    (from, to) == (relay, me) || (from, to) == (me, relay)
                }),
            );
        }
        if found.is_empty() {
            let clock = |node| self.last(node, |e| matches!(e.what, What::ClockRate(_)));
            found = self.stood_still(me, heard, allowed);
            found.extend([me, client].into_iter().filter_map(clock));
            // A client that considers its session over sends heartbeats for a new session only.
            let over = |e: &Event<Testimony>| {
                matches!(e.note(), Some(Testimony::Session(SessionState::Over)))
            };
            found.extend(self.last(client, over));
        }
        found
    }

    /// A node's stops and crashes after `since` that lasted at least a third of `allowed`. A
    /// healthy client sends a heartbeat at that interval.
    fn stood_still(&self, node: ProcId, since: Micros, allowed: Micros) -> Vec<EventId> {
        let (mut found, mut end) = (Vec::new(), self.event.at);
        for (id, event) in self.before().filter(|(_, e)| e.node == node) {
            match event.what {
                What::Halt(..) | What::Crash(_) => {
                    let lasted = end.since(event.at.max(since));
                    if lasted.0.saturating_mul(3) >= allowed.0 {
                        found.push(id);
                    }
                }
                What::Resume | What::Restart => end = event.at,
                _ => continue,
            }
            if end <= since {
                break;
            }
        }
        found
    }

    /// The first and last message held or lost on the matching links after `since`. The messages in
    /// between add nothing. The last one is omitted too if the same cut held both.
    fn kept_on(&self, since: Micros, way: impl Fn(ProcId, ProcId) -> bool) -> Vec<EventId> {
        let kept = |e: &Event<Testimony>| match e.what {
            What::Hold(msg) | What::Lose(msg) => {
                let info = self.run.record.message(msg);
                way(info.from, info.to)
            }
            _ => false,
        };
        let events = self.before().take_while(|(_, e)| e.at >= since);
        let mut found = events.filter(|(_, e)| kept(e)).map(|(id, _)| id);
        let Some(last) = found.next() else { return Vec::new() };
        let first = found.last().unwrap_or(last);
        let cut = |id| Walk { run: self.run, id, event: self.run.record.event(id) }.holding_cut();
        if cut(first).is_some() && cut(first) == cut(last) {
            vec![first]
        } else {
            vec![first, last]
        }
    }

    /// The restart in which a resource lost a high-water mark that would have blocked this
    /// operation.
    pub(super) fn let_in(&self, op: &Operation) -> Option<EventId> {
        let token = op.token.filter(|_| in_memory(self.run, self.id))?;
        let lock = shared_mark(self.run, self.id, op.lock);
        let mut starts = self
            .before()
            .filter(|(_, e)| e.node == self.event.node && matches!(e.what, What::Restart));
        let kept_out = |id: EventId| {
            let marks = forgotten(self.run, id);
            marks.iter().any(|(of, mark)| *of == lock && *mark > token)
        };
        starts.find(|(id, _)| kept_out(*id)).map(|(id, _)| id)
    }
}

/// Whether this event ends a grant because an administrator has deleted the lock.
pub fn is_deleted_by_hand(run: &Run, event: &Event<Testimony>) -> bool {
    let cause = event.causes.iter().next().and_then(|cause| run.record.event(cause).note());
    matches!((cause, event.note()), (Some(Testimony::Evict(_)), Some(Testimony::Free(..))))
        && !run.names().wording.evicts_by_itself
}
