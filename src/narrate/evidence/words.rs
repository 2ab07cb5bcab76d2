//! Describes one step of the evidence.

use lockscope_core::judge::{BeliefEnd, EventMeaning, Finding, Mode, Testimony};
use lockscope_core::run::NodeKind;
use lockscope_core::sim::{EventId, Expr, Instr, MessageFault, Table, Turn};

use super::rows::EvidenceRow;
use super::steps::{PROMPT, Step};
use crate::articles::{inside_sentence, sentence_case};
use crate::facts::{Strike, StrikeKind};
use crate::format::{moment, one_line, span};
use crate::narrator::Narrator;
use crate::short_names::short_name;
use crate::typed_commands::command_of;

/// Longer code is cut short.
const LONGEST_CODE: usize = 100;

impl Narrator<'_> {
    /// `until` is the last event of the evidence.
    pub(super) fn row_of_step(&self, step: &Step, until: EventId) -> EvidenceRow {
        let line = step.turns.first().map(|turn| turn.line);
        let event = step.before.min(until);
        let node = line.map_or(self.run.record.event(event).node, |line| line.client);
        let mut who = one_line(&short_name(self.run, node));
        if let Some(line) = line.filter(|line| line.task > 0) {
            who += &format!(", {}", self.run.names().tasks[usize::from(node.0)][line.task]);
        }
        let (code, mut what) = (self.code_as_sent(step), self.result_of(step, until));
        if step.fault.is_none()
            && step.turns.first().is_some_and(|own| step.at.since(own.at) >= PROMPT)
        {
            what.push(format!("began at {}", moment(step.turns[0].at)));
        }
        if let Some((more, last)) = &step.repeats {
            // Its effects are of the same kinds, and would only make the row long.
            let seen = Step { events: Vec::new(), ..(**last).clone() };
            let changed =
                self.result_of(&seen, until).into_iter().filter(|own| !what.contains(own));
            let other_code = Some(self.code_as_sent(last)).filter(|own| *own != code);
            let news = Vec::from_iter(other_code.into_iter().chain(changed)).join(", ");
            let with = if news.is_empty() { news } else { format!(": {news}") };
            what.push(format!("in {} rounds, the last at {}{with}", more + 1, moment(last.at)));
        }
        // A line that causes no event follows the one before it.
        let is_later = line.is_some() && self.run.record.event(event).at > step.at;
        let event = if is_later { EventId(event.0.saturating_sub(1)) } else { event };
        let effects = step.events.iter().filter(|id| self.run.record.event(**id).at == step.at);
        let event = effects.copied().fold(event, EventId::max);
        let what = what.join("; ");
        let what = if line.is_none() { sentence_case(self.run.names(), &what) } else { what };
        EvidenceRow { event, at: step.at, who, line, code, what, is_fault: step.fault.is_some() }
    }

    fn is_raw_command(&self, call: &Turn) -> bool {
        command_of(&self.code(call.line)).is_some()
    }

    /// A raw command or a write with the values that it sent. Any other line as it was written.
    fn code_as_sent(&self, step: &Step) -> String {
        let Some(turn) = step.turns.first() else { return String::new() };
        let written = self.code(turn.line);
        let sent = step.call().and_then(|call| {
            let (record, requests) = (&self.run.record, self.requests_of(call));
            let id = *requests.first()?;
            let request = record.message(id);
            if let Some(Testimony::Write(op, write)) = record.event(request.sent).note()
                && written.starts_with("write ")
            {
                let is_checked = op.fenced || self.run.check(request.sent).keeps_mark();
                let token = if is_checked { self.carried(op) } else { String::new() };
                let condition = written.find(" where ").map_or("", |start| &written[start..]);
                let cell = self.run.names().cell(op.cell);
                return Some(format!("write {cell} = {}{condition}{token}", write.value));
            }
            let label = || self.run.label(id).map(|label| label.code);
            let full = request.body.in_full(&self.run.names().locks).or_else(label);
            let full = full.filter(|_| self.is_raw_command(call))?;
            Some(match requests.len() {
                _ if !self.run.names().deployment.is_independent() => full,
                1 => format!("{full} on {}", self.name(request.to)),
                _ => format!("{full} on all"),
            })
        });
        let mut code = one_line(&sent.unwrap_or(written));
        if let Some((end, _)) = code.char_indices().nth(LONGEST_CODE) {
            code.truncate(code[..end].rfind(' ').unwrap_or(end));
            code += " …";
        }
        code
    }

    /// The clauses on what the program saw, followed by those on what happened at the servers.
    fn result_of(&self, step: &Step, until: EventId) -> Vec<String> {
        if let Some(strike) = &step.fault {
            return vec![self.fault_in_words(strike, !step.turns.is_empty())];
        }
        let Some(turn) = step.turns.first() else {
            return step.events.iter().map(|id| self.clause(*id)).collect();
        };
        let mut said = Vec::from_iter(step.branch().map(|is_true| is_true.to_string()));
        match (step.call(), step.returned) {
            (Some(call), Some(returned)) => {
                said.push(returned.outcome.word().into());
                let is_only = call.waiting.is_some() && self.requests_of(call).len() <= 1;
                let reply = returned.reply.filter(|_| {
                    is_only && !returned.outcome.unknown() && self.is_raw_command(call)
                });
                said.extend(reply.map(|reply| format!("reply {}", self.reply_text(reply))));
            }
            (Some(_), None) => {
                let end = if Some(until) == self.last() {
                    self.now
                } else {
                    self.run.record.event(until).at
                };
                said.push(format!("has not returned by {}", moment(end)));
            }
            (None, _) => {}
        }
        let named = self.named_values(step, turn);
        match (step.branch(), said.first_mut()) {
            (Some(_), Some(truth)) if !named.is_empty() => {
                *truth += &format!(" ({})", named.join(", "))
            }
            _ => said.extend(named),
        }
        said.extend(step.events.iter().filter_map(|id| self.effect(*id)));
        said.dedup();
        said
    }

    /// `owner = 1` for each local that a line has set or tested. `first` is its first turn.
    fn named_values(&self, step: &Step, first: &Turn) -> Vec<String> {
        let turns =
            step.turns.iter().filter(|own| own.waiting.is_none() || step.returned.is_some());
        let values = Table::from_iter(turns.flat_map(|own| own.values.clone()));
        let locals = &self.run.names().locals[usize::from(first.line.client.0)];
        let reads_clock = matches!(self.instruction(first).instr, Instr::Let(_, Expr::WallClock));
        let clock = first.values.first().filter(|_| reads_clock && step.branch().is_some());
        let named = values.iter().map(|(place, value)| (&*locals[*place], value));
        let named = named.filter(|own| !own.0.is_empty()).chain(clock.map(|own| ("now()", &own.1)));
        named.map(|(name, value)| format!("{name} = {value}")).collect()
    }

    /// In a line's row, a struck message is that line's request or reply.
    pub(super) fn fault_in_words(&self, strike: &Strike, has_line: bool) -> String {
        let (id, fault) = match strike.kind {
            StrikeKind::Message(id, fault) => (id, fault),
            StrikeKind::Partition(ways) => {
                return self.partition(ways, "cuts") + &self.length(strike, "for");
            }
            _ => return self.clause(strike.event),
        };
        let message = self.run.record.message(id);
        let which = match self.run.names().node(message.from).kind {
            _ if !has_line => self.struck_message(id),
            NodeKind::Client => format!("its request to {}", self.name(message.to)),
            _ => format!("the reply from {}", self.name(message.from)),
        };
        match fault {
            MessageFault::Drop => format!("{which} is lost"),
            MessageFault::Delay(by) => format!("{which} is delayed by {}", span(by)),
            MessageFault::Duplicate(_) => format!("{which} is duplicated"),
        }
    }

    /// What a line has caused in this event, unless its outcome and its reply say it.
    fn effect(&self, id: EventId) -> Option<String> {
        let event = self.run.record.event(id);
        let overwritten = self.found_at(id).iter().find_map(|finding| match finding {
            Finding::LostUpdate { lost, .. } => self.client(*lost),
            _ => None,
        });
        Some(match *event.note()? {
            _ if let Some(other) = overwritten => format!("overwrites {} write", self.whose(other)),
            Testimony::Grant { client, .. } if client == event.node => return None,
            Testimony::Grant { .. } => self.gets(id)?,
            Testimony::Free(grant, why) if why.is_routine() => {
                let lock = lockscope_core::run::event::lock(&self.run.record, grant.0, event)?;
                format!("frees {}", self.lock(lock))
            }
            Testimony::Reject(ref op, _, why) => self.reason(op, why),
            Testimony::Own(ref own) if own.spec.meaning == EventMeaning::Commit => return None,
            Testimony::Accept(..)
            | Testimony::Read(_)
            | Testimony::Write(..)
            | Testimony::Line(..)
            | Testimony::Doubt(_, BeliefEnd::Refused)
            | Testimony::Answer(..)
            | Testimony::Believe(..)
            | Testimony::Begin(_)
            | Testimony::Job { .. } => return None,
            _ => inside_sentence(&self.clause(id)),
        })
    }

    /// `gets the lock for 10 s (token 41)`, if the event is a grant.
    fn gets(&self, id: EventId) -> Option<String> {
        let &Testimony::Grant { lock, term, token, mode, .. } = self.run.record.event(id).note()?
        else {
            return None;
        };
        let how = if mode == Mode::Shared { " in shared mode" } else { "" };
        let term = term.map(|term| format!(" for {}", span(term))).unwrap_or_default();
        Some(format!("gets {}{how}{term}{}", self.lock(lock), self.in_brackets(token)))
    }

    /// What the log says on an event, without what it adds about the end of a grant.
    fn clause(&self, id: EventId) -> String {
        let event = self.run.record.event(id);
        let said = match (event.note(), self.gets(id)) {
            (Some(&Testimony::Grant { client, .. }), Some(gets)) if client != event.node => {
                format!("{} {gets}", self.name(client))
            }
            (Some(&Testimony::Free(grant, why)), _) => {
                self.end_of_grant(id, &self.actor(id), grant, why)
            }
            (Some(note), _) => self.testimony(id, event.node, note),
            (None, _) => self.happening(id, event.node, &event.what),
        };
        said.trim_end_matches('.').into()
    }
}
