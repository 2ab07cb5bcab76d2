//! Finds the rows that belong to one operation of a lock library, and says what they achieved.
//!
//! Only adjacent rows form an operation, so folding them reorders nothing. A client that waits has
//! two operations: one up to its watch, and one from the notification on.

use std::ops::Range;

use lockscope_core::judge::{Ask, Ballot, Mode, SessionState, Testimony};
use lockscope_core::sim::{Instr, Micros, MsgId, ProcId, Set, sort};
use lockscope_core::systems::Op;

use super::draft::Plot;
use super::model::{Bearing, Call, Content, Instant, Leg, Note, Operation, Row};
use crate::scene::message_words::label;

/// A client that is silent for longer than this has waited, which ends its operation.
const LONGEST_GAP: Micros = Micros::from_millis(400);

/// A later row belongs to another vote.
const LONGEST_CONTEST: Micros = Micros::from_secs(1);

/// What a row contributes to an operation.
#[derive(Clone, Copy, PartialEq)]
enum Part {
    Call(Ask),
    Notification,
    Connect,
    /// The library reports on its session, or suspends its lock.
    Session(Option<SessionState>),
    /// The client finds its entry at the front of the queue.
    Holds(Mode),
    /// The client counts the votes, and has won or not.
    Count(Ballot, bool),
}

impl Part {
    /// The name of the operation that begins with this part. `None` if it cannot begin one.
    fn opens(self) -> Option<&'static str> {
        match self {
            Part::Call(Ask::Acquire) => Some("acquire"),
            Part::Notification => Some("notified"),
            Part::Session(Some(SessionState::Unsure)) => Some("reconnect"),
            _ => None,
        }
    }

    /// Whether this part continues the operation after `previous`. A request to several servers
    /// may take several rows.
    fn follows(self, previous: Part, continues_a_call: bool) -> bool {
        use Ask::{Acquire, List, Release, Watch, WatchAll};
        match (previous, self) {
            (Part::Call(one), Part::Call(next)) if one == next && continues_a_call => true,
            (Part::Call(Acquire), Part::Count(..)) => true,
            (Part::Count(_, has_won), Part::Call(Release)) => !has_won,
            (
                Part::Call(Acquire | List | Watch | WatchAll) | Part::Notification,
                Part::Call(List | Watch | WatchAll) | Part::Holds(_),
            ) => true,
            (Part::Session(_) | Part::Connect, Part::Session(state)) => {
                state != Some(SessionState::Unsure)
            }
            (Part::Session(_), Part::Connect) => true,
            _ => false,
        }
    }
}

impl Plot<'_> {
    /// All finished operations that have more than one row, in row order.
    pub fn operations(&self) -> Vec<Operation> {
        let parts = Vec::from_iter(self.rows.iter().map(|row| self.part_of(row)));
        // For the first row of each call, the index of the call's last row.
        let mut reach = Vec::from_iter(0..self.rows.len());
        for (index, row) in self.rows.iter().enumerate() {
            reach[row.origin.unwrap_or(index)] = index;
        }
        let (mut operations, mut start) = (Vec::new(), 0);
        while start < self.rows.len() {
            if let Some(contest) = self.is_plain.then(|| self.contest(start)).flatten() {
                start = contest.rows.end;
                operations.push(contest);
                continue;
            }
            let end = self.end_of_operation(&parts, start);
            // A call must not be partly inside and partly outside the fold.
            let is_closed = (start..end).all(|row| {
                reach[row] < end && self.rows[row].origin.is_none_or(|origin| origin >= start)
            });
            let is_new = self.rows[start].fold.is_none();
            if end - start > 1 && is_closed && is_new {
                operations.extend(self.operation(start..end, &parts[start..end]));
            }
            start = end;
        }
        operations
    }

    /// The rows from `start` on in which several clients ask for votes at once, and one of them wins.
    fn contest(&self, start: usize) -> Option<Operation> {
        let record = &self.run.record;
        let first = self.rows[start].call().filter(|_| self.rows[start].fold.is_none())?;
        let begins = self.sent(*first.messages.first().filter(|id| self.is_with_a_voter(**id))?);
        let (mut counts, mut end) = (Vec::new(), start);
        for row in &self.rows[start..] {
            let is_part = match &row.content {
                Content::Call(call) => self.is_with_a_voter(call.messages[0]) && row.fold.is_none(),
                Content::Note(note) => match self.part_of_note(&self.notes[*note]) {
                    Some((client, Part::Count(ballot, has_won))) => {
                        counts.push((!has_won, client, ballot.counts()));
                        true
                    }
                    // The delay that has let one request overtake another.
                    _ => record.event(self.notes[*note].event).message().is_some(),
                },
                Content::Silent => counts.is_empty(),
            };
            if !is_part || row.opens.at > begins.at.plus(LONGEST_CONTEST) {
                break;
            }
            end += 1;
        }
        sort(&mut counts);
        let [(false, client, [yes, _, all]), (true, other, [few, ..])] = counts[..] else {
            return None;
        };
        let result = format!(
            "{yes} of {all}, {}; {} gets {few}",
            self.holds(Mode::Exclusive),
            self.name(other)
        );
        let known = self.rows[end - 1].ends;
        Some(Operation {
            rows: start..end,
            client,
            name: "acquire",
            result,
            begins: begins.event,
            known,
        })
    }

    /// The index after the last row of the operation that begins at `start`. It is `start + 1` if
    /// no operation begins there.
    fn end_of_operation(&self, parts: &[Option<(ProcId, Part)>], start: usize) -> usize {
        let opening = parts[start].filter(|(_, part)| part.opens().is_some());
        let Some((client, mut previous)) = opening else { return start + 1 };
        for (index, row) in self.rows.iter().enumerate().skip(start + 1) {
            let is_prompt = row.opens.at <= self.rows[index - 1].ends.at.plus(LONGEST_GAP);
            match parts[index] {
                Some((owner, part))
                    if owner == client
                        // A vote waits for a server that is down.
                        && (is_prompt || matches!(part, Part::Count(..)))
                        && part.follows(previous, row.origin.is_some()) =>
                {
                    previous = part;
                }
                _ => return index,
            }
        }
        self.rows.len()
    }

    /// A row's client, and its part in an operation. `None` for a row that must not be folded.
    fn part_of(&self, row: &Row) -> Option<(ProcId, Part)> {
        match &row.content {
            Content::Call(call) => self.part_of_call(call),
            Content::Note(note) => self.part_of_note(&self.notes[*note]),
            Content::Silent => None,
        }
    }

    /// Like `part_of`, for a call. A call is not folded if it is split across rows, was answered by
    /// a lagging server, or has an effect worth showing.
    fn part_of_call(&self, call: &Call) -> Option<(ProcId, Part)> {
        let (record, first) = (&self.run.record, self.pairs.call(call.messages[0]));
        // An emphasised or labelled effect prevents folding, unless it has its label only because
        // the lesson mentions it.
        let is_news = |note: &usize| {
            let note = &self.notes[*note];
            note.strong || !note.words.is_empty() && !self.told.contains(&note.event)
        };
        let mut messages = call.messages.iter().chain(&call.replies);
        let is_smooth = match self.pairs.is_broadcast(first) {
            true => matches!(call.leg, Leg::Whole | Leg::Arrival),
            false => call.leg == Leg::Whole && messages.all(|id| self.arrives_at_once(*id)),
        };
        // The row of a reply from a lagging server explains why it is out of date.
        let lags = |reply: &MsgId| self.run.commits().lag(record.sending(*reply)).is_some();
        if !is_smooth || call.replies.iter().any(lags) || call.effects.iter().any(is_news) {
            return None;
        }
        let message = record.message(first);
        match record.event(message.sent).note() {
            Some(Testimony::Ask { ask: Ask::Enter, .. }) => {
                Some((message.from, Part::Call(Ask::Acquire)))
            }
            Some(Testimony::Ask { ask, .. }) => Some((message.from, Part::Call(*ask))),
            Some(Testimony::Wake(..)) => Some((message.to, Part::Notification)),
            None if message.body.name == "connect" => Some((message.from, Part::Connect)),
            _ => None,
        }
    }

    fn part_of_note(&self, note: &Note) -> Option<(ProcId, Part)> {
        let part = match *self.run.record.event(note.event).note()? {
            Testimony::Believe(.., mode) if note.strong => Part::Holds(mode),
            Testimony::Count(_, Ask::Acquire, ballot, _, left) => {
                Part::Count(ballot, left.is_some())
            }
            Testimony::Session(state) => Part::Session(Some(state)),
            Testimony::Doubt(..) => Part::Session(None),
            _ => return None,
        };
        (note.bearing != Bearing::Explains).then_some((note.node, part))
    }

    /// Builds the operation for these rows. `None` if they reach no result that can be summarised,
    /// or if the client uses no lock library.
    fn operation(&self, rows: Range<usize>, parts: &[Option<(ProcId, Part)>]) -> Option<Operation> {
        let (client, opening) = parts[0].filter(|(client, _)| self.uses_a_library(*client))?;
        let parts = Vec::from_iter(parts.iter().flatten().map(|(_, part)| *part));
        let own = &self.rows[rows.clone()];
        let (result, known) = match opening {
            Part::Session(_) => session_result(own, &parts)?,
            _ if self.run.names().deployment.is_independent() => {
                self.vote_result(client, own, &parts)?
            }
            _ => self.queue_result(client, own, &parts)?,
        };
        let begins = own[0].call().map_or(own[0].when, |call| self.sent(call.messages[0])).event;
        Some(Operation { rows, client, name: opening.opens()?, result, begins, known })
    }

    /// Whether a client's program acquires the lock through a library. A program that makes its own
    /// calls is not folded into operations, because its author has to debug those calls.
    fn uses_a_library(&self, client: ProcId) -> bool {
        let tasks = &self.run.compiled.plan.procs[usize::from(client.0)].tasks;
        let mut lines = tasks.iter().flat_map(|task| &task.lines);
        lines.any(|line| matches!(line.instr, Instr::Call(Op::Acquire { .. })))
    }

    /// Text such as `holds the lock` or `shares the lock`.
    fn holds(&self, mode: Mode) -> String {
        let verb = if mode == Mode::Shared { "shares" } else { "holds" };
        format!("{verb} the {}", self.run.names().wording.lock)
    }

    /// The result of an operation on a queue lock, and when it is known. Examples:
    /// `lock-0, holds the lock` and `waits for lock-1`.
    fn queue_result(
        &self,
        client: ProcId,
        rows: &[Row],
        parts: &[Part],
    ) -> Option<(String, Instant)> {
        let last = &rows[rows.len() - 1];
        let (state, known) = match parts[parts.len() - 1] {
            Part::Holds(mode) => (self.holds(mode), last.when),
            _ => self.wait_result(client, last.call()?)?,
        };
        if parts[0] == Part::Notification {
            return Some((state, known));
        }
        // Only a service that names the entries itself replies with the new entry's name.
        let entry = label(self.run, *rows[0].call()?.replies.first()?).0.gloss;
        self.names_entries().then(|| (format!("{entry}, {state}"), known))
    }

    /// A result such as `waits for lock-0`, and when it is known. `None` unless this call sets a
    /// watch.
    fn wait_result(&self, client: ProcId, call: &Call) -> Option<(String, Instant)> {
        let (request, reply) = (call.messages[0], *call.replies.first()?);
        let [asked, answered] = [request, reply].map(|id| self.sent(id));
        let during = &self.run.record.events[asked.event.0 as usize..answered.event.0 as usize];
        let watched = during.iter().find_map(|event| match event.note()? {
            Testimony::Watched { watcher, of, .. } if *watcher == client => Some(*of),
            _ => None,
        })?;
        let what = match watched {
            Some(_) => self.argument_of(request)?,
            None => "any change".into(),
        };
        Some((format!("waits for {what}"), answered))
    }

    fn argument_of(&self, request: MsgId) -> Option<String> {
        let code = label(self.run, request).0.code;
        code.split_once(' ').map(|(_, argument)| argument.into())
    }

    /// The result of an attempt on a majority lock, such as `5 of 5, holds the lock` or
    /// `refused, 2 of 5`, and when it is known. `None` if that would hide something: a majority
    /// that came too late, or stored keys that do not match the result.
    fn vote_result(
        &self,
        client: ProcId,
        rows: &[Row],
        parts: &[Part],
    ) -> Option<(String, Instant)> {
        let (ballot, has_won) = parts.iter().find_map(|part| match part {
            Part::Count(ballot, has_won) => Some((*ballot, *has_won)),
            _ => None,
        })?;
        let ([yes, _, all], known) = (ballot.counts(), rows[rows.len() - 1].ends);
        let keys = Vec::from_iter(self.keys_left(client, rows[0].when, known.at).iter().copied());
        let result = match has_won {
            true if keys.len() != yes as usize => return None,
            true if yes == all => format!("{yes} of {all}, {}", self.holds(Mode::Exclusive)),
            true => format!("OK at {}; {}", self.servers(&keys), self.holds(Mode::Exclusive)),
            false if ballot.carried() || !keys.is_empty() => return None,
            false => format!("refused, {yes} of {all}"),
        };
        Some((result, known))
    }

    /// The servers that stored a key of this client since `from`, and still have it at `until`.
    fn keys_left(&self, client: ProcId, from: Instant, until: Micros) -> Set<ProcId> {
        let (events, mut servers) = (&self.run.record.events[from.event.0 as usize..], Set::new());
        for event in events.iter().take_while(|event| event.at <= until) {
            match event.note() {
                Some(Testimony::Keep { of: Some((owner, _)), .. }) if *owner == client => {
                    servers.insert(event.node);
                }
                Some(Testimony::Keep { .. }) => _ = servers.remove(&event.node),
                _ => {}
            }
        }
        servers
    }
}

/// The result `session lost` and its time, if a client reconnects and finds its session expired.
fn session_result(rows: &[Row], parts: &[Part]) -> Option<(String, Instant)> {
    let connect = parts.iter().position(|part| *part == Part::Connect)?;
    let over = parts.iter().position(|part| *part == Part::Session(Some(SessionState::Over)));
    over.filter(|over| *over > connect).map(|over| ("session lost".into(), rows[over].when))
}
