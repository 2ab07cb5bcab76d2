//! Collects the steps of the evidence, and gives each event to the line whose request caused it.

use lockscope_core::judge::EventMeaning::{
    Consume, Disconnect, IdleTimeout, NoAnswer, NoRow, Overdue, Proceed, ReadColumn, Rollback,
    Select, Votes,
};
use lockscope_core::judge::{Ask, Reason, SessionState, Testimony, TruthEnd, Weight};
use lockscope_core::sim::{
    EventId, Micros, MsgId, Outcome, ProcId, Return, Set, Table, Turn, What, sort_by_key,
};

use crate::adversary::request_of;
use crate::cause::{request_behind, turn_behind};
use crate::facts::{Strike, StrikeKind, strikes};
use crate::narrator::Narrator;

/// What happens within this time is one step.
pub(super) const PROMPT: Micros = Micros::from_millis(500);

/// The part of a run that the evidence covers.
pub(super) struct Focus {
    pub clients: Set<ProcId>,
    /// The events that the verdict's sentences speak of.
    pub keys: Set<EventId>,
    /// The edits of the faults that matter.
    pub faults: Set<usize>,
    pub until: EventId,
}

/// A future row.
#[derive(Clone)]
pub(super) struct Step<'r> {
    /// The first event that does not precede it.
    pub before: EventId,
    pub at: Micros,
    /// The instructions of one written line. Empty for a step without a line.
    pub turns: Vec<&'r Turn>,
    /// The end of the line's last call, if that is part of the step.
    pub returned: Option<&'r Return>,
    pub fault: Option<Strike<'r>>,
    /// What the line caused, or else the step's own event.
    pub events: Vec<EventId>,
    /// The same step in later rounds: how many there are, and the last one.
    pub repeats: Option<(u32, Box<Step<'r>>)>,
}

impl<'r> Step<'r> {
    /// The line's last call.
    pub fn call(&self) -> Option<&'r Turn> {
        self.turns.iter().copied().rfind(|turn| turn.waiting.is_some() || turn.returned.is_some())
    }

    pub fn outcome(&self) -> Option<Outcome> {
        self.returned.map(|returned| returned.outcome)
    }

    pub fn has_failed(&self) -> bool {
        self.outcome().is_some_and(|outcome| outcome != Outcome::Ok)
    }

    pub fn branch(&self) -> Option<bool> {
        self.turns.iter().rev().find_map(|turn| turn.branch)
    }
}

impl<'r> Narrator<'r> {
    /// The steps in the order of time.
    pub(super) fn steps(&self, focus: &Focus) -> Vec<Step<'r>> {
        let (mut steps, step_of) = self.executed_lines(focus);
        let step_behind = |id| {
            let turn = turn_behind(self.run, id)?;
            step_of.get(&(turn.events.start, turn.line.client, turn.line.task, turn.pc)).copied()
        };
        let mut faults = strikes(self.run, focus.until);
        faults.retain(|strike| {
            focus.faults.contains(&strike.edit)
                || strike
                    .hit
                    .iter()
                    .all(|node| focus.clients.contains(node) || !self.has_program(*node))
        });
        for id in (0..=focus.until.0).map(EventId).filter(|id| self.is_evidence(*id, focus)) {
            let line = self.sending_behind(id).and_then(step_behind).map(|index| &mut steps[index]);
            let at = self.run.record.event(id).at;
            match line.filter(|step| step.at.since(at).max(at.since(step.at)) < PROMPT) {
                Some(step) => step.events.push(id),
                None if self.is_told_by_line(id) => {}
                None => steps.push(Step { events: vec![id], ..self.step_at(id) }),
            }
        }
        for strike in faults {
            let mut step = self.step_at(strike.event);
            if let StrikeKind::Message(id, _) = strike.kind {
                let request = request_of(self.run, id.0 as usize).map(|request| request.sent);
                let sent = request.unwrap_or(self.run.record.sending(id));
                let is_clients = focus.clients.contains(&self.run.record.event(sent).node);
                if let Some(line) = is_clients.then(|| step_behind(sent)).flatten() {
                    step = Step { turns: steps[line].turns.clone(), ..self.step_at(sent) };
                }
            }
            steps.push(Step { fault: Some(strike), ..step });
        }
        // The sort is stable, so lines stay in their order, and precede the event that follows them.
        sort_by_key(&mut steps, |step| step.before);
        steps
    }

    fn step_at(&self, id: EventId) -> Step<'r> {
        let (at, turns, events) = (self.run.record.event(id).at, Vec::new(), Vec::new());
        Step { before: id, at, turns, returned: None, fault: None, events, repeats: None }
    }

    /// One step for each execution of a written line, and the step of each turn.
    fn executed_lines(&self, focus: &Focus) -> (Vec<Step<'r>>, Table<TurnKey, usize>) {
        let end = self.run.record.event(focus.until).at;
        let is_in_time = |turn: &&Turn| {
            turn.events.start <= focus.until
                || turn.at <= end && turn.events.is_empty() && Some(focus.until) == self.last()
        };
        let turns = self.run.turns().all.iter().take_while(is_in_time);
        let (mut lines, mut step_of) = (Vec::<Vec<&Turn>>::new(), Table::new());
        let mut latest = Table::new();
        for turn in turns.filter(|turn| focus.clients.contains(&turn.line.client)) {
            let task = (turn.line.client, turn.line.task);
            let goes_on = |index: &usize| {
                lines[*index].last().is_some_and(|own| own.line == turn.line && own.pc < turn.pc)
            };
            let index = latest.get(&task).copied().filter(goes_on).unwrap_or(lines.len());
            lines.resize_with(lines.len().max(index + 1), Vec::new);
            lines[index].push(turn);
            latest.insert(task, index);
            step_of.insert((turn.events.start, task.0, task.1, turn.pc), index);
        }
        (lines.into_iter().map(|turns| self.step_of_line(turns, focus.until)).collect(), step_of)
    }

    /// Puts a prompt call where its request arrives, which is the order that the server sees. A line
    /// that takes longer stands where it ends.
    fn step_of_line(&self, turns: Vec<&'r Turn>, until: EventId) -> Step<'r> {
        let (first, last) = (turns[0], turns[turns.len() - 1]);
        let mut step =
            Step { before: last.events.start, at: last.at, turns, ..self.step_at(until) };
        let Some(call) = step.call() else { return step };
        let known = EventId(self.events.len() as u32);
        let returned = call.returned.as_ref().filter(|own| own.events.end <= known);
        let arrival =
            self.request_of_call(call).and_then(|id| self.run.record.message(id).delivered);
        let end = returned.map_or(self.now, |returned| returned.at);
        step.returned = returned;
        let is_in_time =
            |id: &EventId| *id <= until && returned.is_none_or(|own| *id < own.events.end);
        match (arrival.filter(is_in_time), returned) {
            _ if !std::ptr::eq(call, last) => {}
            (Some(id), _) if end.since(first.at) < PROMPT => {
                (step.before, step.at) = (id, self.run.record.event(id).at);
            }
            (_, Some(own))
                if own.events.start <= until
                    || call.waiting.is_none()
                    || until.0 + 1 == known.0 =>
            {
                (step.before, step.at) = (own.events.start, own.at);
            }
            _ => step.returned = None,
        }
        step
    }

    /// The request whose reply ended a call, or else the first one that the call sent.
    pub(super) fn request_of_call(&self, call: &Turn) -> Option<MsgId> {
        let reply = call.returned.as_ref().and_then(|returned| returned.reply);
        let answered = reply.and_then(|reply| request_of(self.run, reply.0 as usize));
        let sent = answered.map(|request| request.sent).filter(|id| *id >= call.events.start);
        let mut events =
            sent.into_iter().chain((call.events.start.0..call.events.end.0).map(EventId));
        events.find_map(|id| self.run.record.event(id).message())
    }

    /// The node of an event, the client that it is about, and the client that asked for it.
    pub(super) fn nodes_in(&self, id: EventId) -> impl Iterator<Item = ProcId> + use<> {
        [Some(self.run.record.event(id).node), self.client(id), self.requester(id)]
            .into_iter()
            .flatten()
    }

    pub(super) fn has_program(&self, node: ProcId) -> bool {
        !self.run.names().tasks[usize::from(node.0)].is_empty()
    }

    /// The client whose request a server carries out in this event.
    fn requester(&self, id: EventId) -> Option<ProcId> {
        match *self.run.record.event(id).note()? {
            Testimony::Extend(.., by)
            | Testimony::Free(_, TruthEnd::Removed(by))
            | Testimony::Keep { ended: Some(TruthEnd::Removed(by)), .. } => Some(by),
            Testimony::Line(_, ref seats) if self.expired_waiters(id).is_empty() => {
                Some(seats.last()?.client)
            }
            Testimony::Free(_, why) if !why.is_routine() => None,
            // A session ends by itself, and may be an earlier one than that of the current call.
            Testimony::Own(_) if self.ends_session(id) => None,
            Testimony::Wake(..) | Testimony::Lapse { .. } | Testimony::Void(..) => None,
            _ => self.client(id),
        }
    }

    /// Whether an event is the end of a session, or the rollback that comes with it.
    fn ends_session(&self, id: EventId) -> bool {
        let meaning = |id| self.own_event(id).map(|own| own.spec.meaning);
        let is_end = |id| matches!(meaning(id), Some(Disconnect | IdleTimeout | Overdue));
        is_end(id) || meaning(id) == Some(Rollback) && is_end(EventId(id.0 - 1))
    }

    /// The event at a client that belongs to the same line as this one.
    fn sending_behind(&self, id: EventId) -> Option<EventId> {
        let event = self.run.record.event(id);
        if self.has_program(event.node) {
            return event.note().map(|_| id);
        }
        let request = request_behind(self.run, id, self.requester(id)?)?;
        Some(request.copy_of.map_or(request.sent, |of| self.run.record.sending(of)))
    }

    /// Whether the row of a line says all that this event at its client does.
    fn is_told_by_line(&self, id: EventId) -> bool {
        let note = self.run.record.event(id).note();
        matches!(note, Some(Testimony::Answer(..))) && self.outcome_seen(id).is_some()
    }

    /// Whether an event changes the lock, the data or a client's fate.
    fn is_evidence(&self, id: EventId, focus: &Focus) -> bool {
        let event = self.run.record.event(id);
        let is_elsewhere = || {
            let clients = Vec::from_iter(self.nodes_in(id).filter(|node| self.has_program(*node)));
            !clients.is_empty() && !clients.iter().any(|client| focus.clients.contains(client))
        };
        let matters = match event.note() {
            // Only work that stays undone makes the end of a program matter.
            None if event.what == What::End(0) => Some(focus.until) == self.last(),
            None => matches!(event.what, What::Restart | What::Limit(_)),
            Some(_) if focus.keys.contains(&id) => true,
            Some(Testimony::Refuse(.., ask, why)) => {
                *ask != Ask::Acquire || !matches!(why, Reason::Held(_))
            }
            Some(Testimony::Answer(.., outcome)) => {
                outcome.unknown() || *outcome == Outcome::Rejected
            }
            Some(Testimony::Doubt(_, why)) => why.is_loss(),
            // A line's row has its request and its reply, and a closed connection's effects follow.
            Some(Testimony::Own(own)) => {
                own.spec.weight > Weight::Detail
                    && event.message().is_none()
                    && !matches!(
                        own.spec.meaning,
                        Select
                            | ReadColumn
                            | NoRow
                            | NoAnswer
                            | Votes
                            | Consume
                            | Proceed
                            | Disconnect
                    )
            }
            // A holder's next event says the same about its lock.
            Some(Testimony::Session(SessionState::Unsure | SessionState::Over)) => {
                let next = self.events.get(id.0 as usize + 1).and_then(|own| own.note());
                !matches!(next, Some(Testimony::Doubt(..)))
            }
            Some(Testimony::Line(..)) => !self.expired_waiters(id).is_empty(),
            Some(note) => matches!(
                note,
                Testimony::Grant { .. }
                    | Testimony::Job { .. }
                    | Testimony::Extend(..)
                    | Testimony::Free(..)
                    | Testimony::Accept(..)
                    | Testimony::Reject(..)
                    | Testimony::Void(..)
                    | Testimony::Wake(..)
                    | Testimony::Count(..)
                    | Testimony::Keep { ended: Some(TruthEnd::Forgotten), .. }
            ),
        };
        matters && !is_elsewhere()
    }
}

/// Names a turn: its first event, client, task and instruction.
type TurnKey = (EventId, ProcId, usize, usize);
