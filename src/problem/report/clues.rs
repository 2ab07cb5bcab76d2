//! Finds what leads from an attack to its result. Only a failed attempt gets these warnings, so
//! they never disturb a solution.

use lockscope_core::judge::{Ask, BeliefEnd, Testimony};
use lockscope_core::run::NodeKind;
use lockscope_core::sim::{EventId, Expr, Instr, Line, Outcome, ProcId, Set, Table};
use lockscope_core::systems::Op;
use lockscope_editor::{MarkKind, mentions};
use lockscope_narrate::account::{Account, Moment};
use lockscope_narrate::adversary::capital;
use lockscope_narrate::{Explanation, missed_release, why_unfinished};
use lockscope_narrate::{Harm, Ledger, Loss, LossKind, amount, losses_behind, span};

use super::scene::{Scene, is_calling};

/// Each look at a failed call replays a part of the run.
const MOST_CALLS: usize = 60;

const UNTOLD: &str = "although nothing has told it that it holds the lock";

/// A sentence, with the event that gives its place in the story.
pub(super) type Clue = Option<(EventId, String)>;

impl Scene<'_> {
    /// Why the data is wrong.
    pub fn data_clues(&mut self, programs: &[String]) -> Vec<String> {
        let steps = self.run.compiled.scenario.steps.iter();
        let mut needed = steps.filter(|(_, step)| step.result.is_some()).map(|(name, _)| name);
        if let Some(step) = needed.find(|step| !programs.iter().any(|text| mentions(text, step))) {
            return vec![format!(
                "No line calls `{step}`. Its result differs between the data sets."
            )];
        }
        let (unchecked, overwrite) = (self.unchecked_call(), self.overwrite());
        let writes = overwrite.as_ref().map_or_else(Vec::new, |clue| self.last_writes(clue.0));
        let losses = losses_behind(self.run, &writes);
        let mut told = Table::from_iter(losses.iter().filter_map(|loss| self.lost_lock(loss)));
        let is_enough = unchecked.is_some() && self.run.compiled.scenario.tables.is_empty();
        told.extend(unchecked);
        if overwrite.is_some() {
            let writers = Vec::from_iter(writes.iter().filter_map(|write| self.client(*write)));
            told.extend(self.missing_lock(&writers).into_iter().chain(overwrite));
        } else if !is_enough {
            return self.tested_release().into_iter().chain(self.trail(told)).collect();
        }
        told.into_values().collect()
    }

    /// Why a client does not end.
    pub fn progress_clues(&mut self) -> Vec<String> {
        if self.run.limit().is_some() {
            return Vec::new();
        }
        let chain = why_unfinished(self.run);
        let retry = self.hopeless_retry();
        if chain.is_empty() || retry.is_some() {
            return retry.into_iter().chain(self.trail(Table::new())).collect();
        }
        chain.into_iter().map(|step| self.with_line(step)).collect()
    }

    /// A release that leaves its own client's key.
    pub fn missed_release(&mut self) -> Option<String> {
        let run = self.run;
        let explanation =
            run.names().of_kind(NodeKind::Client).find_map(|client| missed_release(run, client))?;
        Some(self.with_line(explanation))
    }

    /// Marks the program line that an explanation cites, and returns its text with the report's
    /// quotation marks and apostrophes.
    fn with_line(&mut self, Explanation { words, line }: Explanation) -> String {
        if let Some(line) = line {
            self.mark(line.client, line.index, MarkKind::Client, " runs this line");
        }
        words.replace("'s ", "’s ").replace("s' ", "s’ ").replace(['“', '”'], "`")
    }

    /// Why a client that does not end is rejected again and again.
    fn hopeless_retry(&self) -> Option<String> {
        let (client, mut tokens, mut failures) = (*self.run.cut_off.first()?, Set::new(), 0);
        let name = capital(&self.name(client));
        let mut last = None;
        self.events().find_map(|(_, event)| match event.note()? {
            Testimony::Reject(op, write, _) if op.section.client == client && op.fenced => {
                let token = op.token?.0;
                (!tokens.insert((token, write.is_some()))).then(|| format!("{name} keeps trying with token {token}, but the storage has seen a higher one."))
            }
            Testimony::Own(own) if own.client == Some(client) => {
                let before = last.replace((own.spec.kind, event.at));
                failures += u32::from(own.spec.kind == "rollback" && before == Some(("conflict", event.at)));
                (failures == 2).then(|| format!("{name}’s `insert` is `rejected` in each retry, because its key exists. A rejected statement fails its whole transaction, so no `commit` after it is `ok`."))
            }
            _ => None,
        })
    }

    /// An overwrite, and the write that it has replaced.
    fn last_writes(&self, overwrite: EventId) -> Vec<EventId> {
        let writes = self.events().rev().filter(|(id, event)| {
            *id <= overwrite && matches!(event.note(), Some(Testimony::Accept(..)))
        });
        writes.map(|(id, _)| id).take(2).collect()
    }

    /// An unlocked write by one of these clients, and what has misled that client.
    fn missing_lock(&mut self, writers: &[ProcId]) -> Vec<(EventId, String)> {
        let Some((write, flaw)) = self.unlocked_write(writers) else { return Vec::new() };
        let event = self.run.record.event(write);
        let client = event.node;
        let false_yes = self.false_yes(client, write).filter(|_| flaw == UNTOLD);
        let flaw = if false_yes.is_some() { "although it does not hold the lock" } else { flaw };
        let cause = false_yes.or_else(|| self.vanished_waiter(client, write)).or_else(|| {
            let shared = writers.iter().find_map(|other| self.shared_value(client, *other));
            Some((EventId(0), shared.filter(|_| flaw == UNTOLD && self.has_looked(client))?))
        });
        let told = self.line_of(write).map(|line| {
            let line = self.mark(client, line, MarkKind::Client, " writes without the lock");
            (write, format!("{} writes in {line}, {flaw}.", capital(&self.name(client))))
        });
        cause.into_iter().chain(told).collect()
    }

    fn has_looked(&self, client: ProcId) -> bool {
        self.events().any(|(_, event)| {
            event.node == client
                && matches!(event.note(), Some(Testimony::Answer(_, Ask::Holder, _)))
        })
    }

    /// A write by one of these clients, which does not even think it holds the lock.
    fn unlocked_write(&self, writers: &[ProcId]) -> Option<(EventId, &'static str)> {
        let mut account = Account::at(self.run, Moment::default());
        // Only the program knows what it makes of these replies.
        let verbs = self.run.names().verbs.iter().flatten().flatten();
        let is_open = verbs.clone().any(|verb| *verb == "GETSET")
            && verbs.clone().all(|verb| *verb != "locked");
        let mut writes = self.events().filter(|(_, event)| {
            writers.contains(&event.node) && matches!(event.note(), Some(Testimony::Write(..)))
        });
        writes.find_map(|(id, write)| {
            account.advance(Moment::of_event(self.run, id.0));
            if account.believed().any(|hold| hold.client == write.node) {
                return None;
            }
            let earlier = self.run.record.events[..id.0 as usize].iter().rev();
            let flaw =
                earlier.filter(|event| event.node == write.node).find_map(|event| {
                    match event.note()? {
                        Testimony::Ask { ask: Ask::Acquire, .. } if !is_open => Some(Some(UNTOLD)),
                        Testimony::Doubt(_, why) => Some(
                            (*why == BeliefEnd::Released)
                                .then_some("after it has released the lock"),
                        ),
                        _ => None,
                    }
                });
            Some((id, flaw??))
        })
    }

    pub fn client(&self, event: EventId) -> Option<ProcId> {
        self.run.record.event(event).note()?.client()
    }

    /// Tells a loss with the line that its client had reached.
    fn lost_lock(&mut self, loss: &Loss) -> Clue {
        let how = match (&loss.kind, loss.ttl) {
            (LossKind::Expired, Some(ttl)) => format!("expires (TTL {})", span(ttl)),
            (LossKind::Expired, None) => "expires".into(),
            (LossKind::Removed(other), _) => format!("is removed by {}", self.name(*other)),
            (LossKind::Forgotten(_), _) => "is forgotten in the server’s restart".into(),
            (LossKind::Failover(new, _), _) => {
                format!("is lost in the failover to {}", self.name(*new))
            }
            (LossKind::Evicted(server), _) => format!("is deleted on {}", self.name(*server)),
            (LossKind::StrayRelease, _) => "is freed by an earlier release of its own".into(),
            (LossKind::SessionEnded | LossKind::LeftGroup, _) => "ends with its session".into(),
            (LossKind::NeverHeld, _) => "is one that it only assumes".into(),
            // The program's own line says that.
            (LossKind::Released, _) => return None,
        };
        let line = self.before(loss.event).source_line(loss.client, 0)?.1;
        let line = self.mark(loss.client, line, MarkKind::Client, " loses the lock");
        let (at, name) = (span(loss.at), self.name(loss.client));
        let told = format!("At {at}, {name} is at {line}, and its lock {how}.");
        let shared = match loss.kind {
            LossKind::Removed(other) => self.shared_value(loss.client, other),
            _ => None,
        };
        Some((loss.event, shared.into_iter().fold(told, |told, why| told + " " + &why)))
    }

    /// A test after a release is often meant for the write before it.
    fn tested_release(&self) -> Option<String> {
        let (id, event, outcome) = self.events().find_map(|(id, event)| match event.note()? {
            Testimony::Answer(_, Ask::Release, outcome) if *outcome != Outcome::Ok => {
                Some((id, event, *outcome))
            }
            _ => None,
        })?;
        let (world, client) = (self.before(id), event.node);
        let lines = &self.run.compiled.plan.procs[usize::from(client.0)].tasks[0].lines;
        let (name, line) = (capital(&self.name(client)), world.source_line(client, 0)?.1 + 1);
        let told = format!(
            "{name}’s release in line {line} ends in `{}`. The next `if` or `until` tests that, and not the outcome of an earlier call.",
            outcome.word()
        );
        is_tested(lines, world.next_instruction(client, 0)?.1, outcome).then_some(told)
    }

    /// ` Teller B’s $20 is gone.`, if this write has erased a known sum.
    fn what_is_gone(&self, write: EventId) -> Option<String> {
        let (run, ledger) = (self.run, Ledger::of(self.run));
        let findings = run.judgement.findings.iter().filter(|finding| finding.event() == write);
        let harm = findings
            .filter_map(|finding| ledger.harm(run, finding))
            .find(|harm| matches!(harm, Harm::SumErased(..) | Harm::SumSwapped { .. }))?;
        Some(format!(" {}.", capital(&harm.words(run, &|client| self.name(client)))))
    }

    /// The first write whose client has not read the value that it replaces.
    fn overwrite(&mut self) -> Clue {
        let (run, mut reads, mut writes) = (self.run, Table::new(), Table::new());
        self.events().find_map(|(id, event)| {
            let op = event.note()?.operation()?;
            let (client, cell) = (op.section.client, run.names().cell(op.cell));
            if let Testimony::Serve(_, _, value) = event.note()? {
                reads.insert((client, cell), (id, *value, op.fenced));
            }
            let Testimony::Accept(_, write, _, message) = event.note()? else { return None };
            let (written, other, lost) = writes.insert(cell, (id, client, write.value))?;
            let &(read, old, has_fenced_read) = reads.get(&(client, cell))?;
            if other == client || read > written {
                return None;
            }
            let [old, lost, new] = [old, lost, write.value].map(|value| amount(run, value));
            let line = self.line_of(run.record.sending(*message))?;
            let line = self.mark(client, line, MarkKind::Client, &format!(" overwrites {lost}"));
            let (name, other) = (capital(&self.name(client)), self.name(other));
            let mut told = format!("{name} reads {old} before {other} writes {lost}. {name} overwrites that with {new} in {line}.");
            told += &self.what_is_gone(id).unwrap_or_default();
            if op.fenced && !has_fenced_read && run.record.event(written).note()?.operation()?.token < op.token {
                told += &format!(" The storage accepts both writes, because it sees the higher token only after {other}’s write.");
            }
            let mut later = run.record.events[id.0 as usize + 1..].iter();
            if later.any(|event| matches!(event.note(), Some(Testimony::Accept(..)))) {
                told += " Another write follows.";
            }
            Some((id, told))
        })
    }

    fn unchecked_call(&mut self) -> Clue {
        let failures = self.events().filter_map(|(id, event)| match event.note()? {
            // A program needs no answer to these.
            Testimony::Answer(_, Ask::Release | Ask::Holder, _) => None,
            Testimony::Own(own) => match own.spec.kind {
                "no-answer" => Some((id, event.node, Outcome::Timeout)),
                "no-row" => Some((id, own.client?, Outcome::Refused)),
                _ => None,
            },
            Testimony::Answer(_, _, outcome) | Testimony::Told(_, outcome) => {
                (*outcome != Outcome::Ok).then_some((id, event.node, *outcome))
            }
            _ => None,
        });
        failures.take(MOST_CALLS).find_map(|(id, client, outcome)| {
            let world = self.before(id);
            let tasks = &self.run.compiled.plan.procs[usize::from(client.0)].tasks;
            let is_main = (0..tasks.len()).filter(|task| is_calling(&world, client, *task)).eq([0]);
            let next = world.next_instruction(client, 0)?.1;
            // A statement without an answer ends in either outcome.
            let mut outcomes =
                [outcome].into_iter().chain(outcome.unknown().then_some(Outcome::Closed));
            if !is_main || outcomes.any(|outcome| is_tested(&tasks[0].lines, next, outcome)) {
                return None;
            }
            let fate = if outcome.unknown() {
                "gets no answer".into()
            } else {
                format!("is {}", outcome.word())
            };
            let gets = format!("’s call {fate}");
            let line = self.mark(client, world.source_line(client, 0)?.1, MarkKind::Client, &gets);
            let name = capital(&self.name(client));
            Some((
                id,
                format!(
                    "{name}’s call in {line} {fate}. Your program goes on as if it had worked."
                ),
            ))
        })
    }
}

/// Whether any way from this instruction to the next call tells the outcome from `ok`.
fn is_tested(lines: &[Line<Op>], from: usize, outcome: Outcome) -> bool {
    let (mut open, mut seen) = (vec![from], Set::new());
    // The call's reply, such as `rowcount`, tells that too.
    let reply = match lines.get(from.wrapping_sub(1)).map(|line| &line.instr) {
        Some(Instr::Call(Op::Own(_, own))) => &own.sets[..],
        _ => &[],
    };
    let uses_reply = |test: &Expr| {
        let mut uses = false;
        test.places(&mut |place| uses |= reply.contains(&place));
        uses
    };
    while let Some(place) = open.pop() {
        match lines.get(place).filter(|_| seen.insert(place)).map(|line| &line.instr) {
            Some(Instr::OnOutcome(tested, ..)) if [outcome, Outcome::Ok].contains(tested) => {
                return true;
            }
            Some(Instr::If(test, _)) if uses_reply(test) => return true,
            None | Some(Instr::Call(_) | Instr::Given(_) | Instr::Stop(None)) => {}
            Some(Instr::Goto(to) | Instr::Again(to)) => open.push(*to),
            Some(Instr::If(_, to) | Instr::OnOutcome(_, _, to)) => open.extend([*to, place + 1]),
            Some(Instr::Break { end, .. }) => open.push(end + 1),
            Some(Instr::Repeat { end, .. }) => open.extend([end + 1, place + 1]),
            Some(_) => open.push(place + 1),
        }
    }
    false
}
