//! Reads, writes and their results, harm included.

use lockscope_core::judge::{CellId, Finding, Operation, Testimony, Write};
use lockscope_core::run::NodeKind;
use lockscope_core::sim::{EventId, Instr, Line, Outcome};
use lockscope_core::systems::Op;

use super::draft::Plot;
use super::model::{Arrow, Note, Subject};
use crate::palette::Role;
use crate::scene::inbox::{is_email, is_inbox};
use crate::scene::names::{short, value};
use crate::scene::signs::SignKind;

impl Plot<'_> {
    pub(super) fn reads_and_writes(&mut self) {
        let record = &self.run.record;
        for (id, event) in (0..).map(EventId).zip(&record.events) {
            let Some(note) = event.note().filter(|_| self.has_room_for(id)) else { continue };
            let carrying = |op: &Operation| Arrow { token: op.token, ..Arrow::NEWS };
            let refusal = Arrow { role: Role::Fenced, ..Arrow::NEWS };
            match note {
                Testimony::Learn(served) => self.read(id, *served),
                Testimony::Write(op, write) => {
                    self.draw(event.message(), carrying(op));
                    self.write(id, op, write);
                }
                Testimony::Claim(op) | Testimony::Forward(op, Some(_)) => {
                    self.draw(event.message(), carrying(op));
                }
                Testimony::Reject(op, write, _) => {
                    self.draw(write.map(|w| w.1).or_else(|| self.trigger(id)), carrying(op));
                    self.draw(self.reply(id), refusal);
                }
                Testimony::Told(_, Outcome::Rejected) => self.draw(self.trigger(id), refusal),
                Testimony::Told(_, Outcome::Closed) => {
                    self.say(id, Subject::Moment, &["connection closed", "closed"]);
                }
                Testimony::Told(_, outcome) if outcome.unknown() => {
                    self.say(id, Subject::Moment, &["gets no reply", "no reply"]);
                }
                Testimony::Inquire(..) => self.draw(event.message(), Arrow::ROUTINE),
                _ => {}
            }
        }
    }

    /// `X: `, where there are several cells, or where an `insert` makes the cell's name a key.
    fn cell_prefix(&self, cell: CellId) -> String {
        let names = self.run.names();
        let tasks = self.run.compiled.plan.procs.iter().flat_map(|node| node.tasks.iter());
        let is_key = |line: &Line<Op>| matches!(&line.instr, Instr::Call(op @ Op::Write { .. }) if op.verb() == "insert");
        if names.cells.len() > 1 || tasks.flat_map(|task| &task.lines).any(is_key) {
            format!("{}: ", names.cell(cell))
        } else {
            String::new()
        }
    }

    /// Only the answer to a read has news, so the request is left out unless its token matters.
    fn read(&mut self, id: EventId, served: EventId) {
        let answer = self.run.record.event(served);
        let Some(Testimony::Serve(op, _, read)) = answer.note() else { return };
        if op.token.is_some() && self.fences_next(served) {
            self.draw(self.trigger(served), Arrow { token: op.token, ..Arrow::ROUTINE });
        }
        self.draw(self.reply(served), Arrow::ROUTINE);
        self.draw(self.trigger(id), Arrow::ROUTINE);
        let full = format!("reads\u{a0}{}{read}", self.cell_prefix(op.cell));
        let brief = format!("reads\u{a0}{read}");
        let wordings = [full.as_str(), &brief];
        match self.trigger(id) {
            Some(reply) => self.word(Some(reply), Some(id), &wordings),
            None => _ = self.say(id, Subject::Moment, &wordings),
        }
    }

    /// Whether the first request after this read is rejected because of the read's token.
    fn fences_next(&self, served: EventId) -> bool {
        let events = &self.run.record.events[served.0 as usize..];
        let mut notes = events.iter().filter_map(|event| event.note());
        let token = notes.next().and_then(Testimony::token);
        let next = notes.find(|note| {
            matches!(note, Testimony::Accept(..) | Testimony::Reject(..) | Testimony::Serve(..))
        });
        matches!(next, Some(Testimony::Reject(op, ..)) if op.token < token)
    }

    fn write(&mut self, id: EventId, op: &Operation, write: &Write) {
        let record = &self.run.record;
        let Some(message) = record.event(id).message() else { return };
        if is_email(self.run, op.cell) {
            return self.word(Some(message), Some(id), &["sends email", "email"]);
        }
        let sum = self.ledger.sum(op, write).replace(' ', "\u{a0}");
        let full = format!("writes {}{sum}", self.cell_prefix(op.cell));
        let brief =
            if self.ledger.change(op, write).is_some() { sum } else { format!("writes {sum}") };
        self.word(Some(message), Some(id), &[&full, &brief]);
    }

    /// Marks accepted writes and harm. Harm stands at the event at which the judge finds it.
    pub(super) fn results(&mut self) {
        let run = self.run;
        let mut findings = run.judgement.findings.as_slice();
        // The harm that explains the present state of the resource.
        let mut explained = None;
        for (id, event) in (0..).map(EventId).zip(&run.record.events) {
            let found;
            (found, findings) = findings.split_at(findings.partition_point(|f| f.event() <= id));
            let worst = found.iter().filter_map(|f| self.harm(f)).min_by_key(|harm| harm.0);
            let harm = worst.map(|harm| harm.1);
            let mut harms = found.iter().filter(|f| f.is_harm());
            let follows = harms.all(|f| matches!(f, Finding::InvariantBroken { .. }));
            if let Some(Testimony::Accept(op, write, _, message)) = event.note() {
                explained = harm.as_ref().filter(|harm| harm.role == Role::Danger).map(|_| id);
                if self.has_room_for(id) || !found.is_empty() {
                    self.draw(Some(*message), Arrow { token: op.token, ..Arrow::NEWS });
                    let note = self.result(id, op, write, harm, found);
                    // A transaction's write takes effect when its commit arrives.
                    let message = match run.names().is_in_database(op.cell) {
                        true => self.request(id, op.section.client),
                        false => Some(*message),
                    };
                    self.notes.push(Note { message, node: event.node, ..note });
                }
            } else if let Some(harm) = harm {
                match explained.filter(|_| follows) {
                    Some(cause) => self.shared.push((id, cause)),
                    None => self.notes.push(harm),
                }
            }
        }
    }

    /// The new value of a cell, above the words for what is wrong with it.
    fn result(
        &self,
        id: EventId,
        op: &Operation,
        write: &Write,
        harm: Option<Note>,
        found: &[Finding],
    ) -> Note {
        let (full, brief) = if is_email(self.run, op.cell) {
            ("email arrives".into(), "email".into())
        } else {
            (value(self.run, "", op.cell, write.value), write.value.to_string())
        };
        let sign = |kind, words: &[&str]| Note::new(self.run, id, Subject::Sign(kind), words);
        let stale = found.iter().any(|f| matches!(f, Finding::StaleAccepted { .. }));
        let words = if self.run.judgement.verdict.harmed() {
            "stale write"
        } else {
            "stale write,\nno harm"
        };
        let stale = stale.then(|| sign(SignKind::StaleAccepted, &[words]));
        let Some(mut note) = harm.or(stale.map(|note| note.stressed(Role::Stale))) else {
            return sign(SignKind::Accepted, &[&full, &brief]).stressed(Role::Hold);
        };
        let ends = [(full, note.wordings.first()), (brief, note.wordings.last())];
        let above =
            |(value, words): (String, Option<&String>)| Some(format!("{value}\n{}", words?));
        note.wordings = ends.into_iter().filter_map(above).collect();
        note
    }

    /// The note for a harm, after its rank. The lowest rank says most about its event.
    fn harm(&self, finding: &Finding) -> Option<(u8, Note)> {
        let (run, id) = (self.run, finding.event());
        let sign = |kind, words: &[&str]| {
            Note::new(run, id, Subject::Sign(kind), words).stressed(Role::Danger)
        };
        // The short name of a client in a crowd is a number, which would read as an amount.
        let who = |client| match self.crowd {
            true => run.names().node(client).label.clone(),
            false => short(run, client),
        };
        let harm = self.ledger.harm(run, finding);
        // A line may break only before the verb.
        let told = harm.map(|harm| {
            harm.words(run, &who).replace("’s ", "’s\u{a0}").replace("is gone", "is\u{a0}gone")
        });
        Some(match finding {
            Finding::LostUpdate { .. } => {
                (0, sign(SignKind::Corruption, &[told.as_deref().unwrap_or("lost update")]))
            }
            Finding::Corruption { .. } => {
                (1, sign(SignKind::Corruption, &["inconsistent data", "corrupt"]))
            }
            Finding::Torn { section, .. } => {
                let note = sign(SignKind::Torn, &["half-finished update", "half done"]);
                (2, Note { node: section.client, ..note })
            }
            Finding::Duplicate { .. } => {
                let role = if harm?.is_damage() { Role::Danger } else { Role::Stale };
                let is_mail = is_inbox(run, run.record.event(id).node) && role == Role::Stale;
                let words = if is_mail { "sent twice".into() } else { told? };
                (3, sign(SignKind::Duplicate, &[&words]).stressed(role))
            }
            Finding::InvariantBroken { .. } => {
                let words = self.ledger.breaches.get(&id).map_or("wrong data", String::as_str);
                let note = sign(SignKind::Corruption, &[words]);
                let cell = run.compiled.setup.invariant.as_ref().and_then(|rule| rule.first_var());
                let home = cell.and_then(|cell| run.names().homes.get(cell).copied());
                let home = home.or_else(|| run.names().of_kind(NodeKind::Resource).next());
                (4, Note { node: home.unwrap_or(note.node), ..note })
            }
            Finding::FinalBroken { .. } => {
                let home = run.names().of_kind(NodeKind::Resource).next().or(run.names().database);
                let note = sign(SignKind::Corruption, &["wrong data"]);
                (4, Note { node: home.unwrap_or(note.node), ..note })
            }
            Finding::Missed { .. } => (5, sign(SignKind::Corruption, &["missed work"])),
            _ => return None,
        })
    }
}
