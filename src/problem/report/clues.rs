//! Finds what leads from an attack to its result. A clue blames a line only if that line is on the
//! chain of the verdict's cause. Without such a chain, the report only tells what happened.

use lockscope_core::judge::{Ask, EventMeaning, Finding, Testimony};
use lockscope_core::run::NodeKind;
use lockscope_core::sim::{EventId, Outcome, ProcId, ProgramLine, Set, Table};
use lockscope_editor::{MarkKind, compares_number_with_string, mentions};
use lockscope_narrate::account::{Account, Moment};
use lockscope_narrate::adversary::capital;
use lockscope_narrate::facts::RunFacts;
use lockscope_narrate::{
    Explanation, Harm, Ledger, Loss, LossKind, amount, losses_behind, missed_release, program_line,
    span, why_unfinished,
};

use super::scene::Scene;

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
        let update = self.run.judgement.findings.iter().find_map(|found| self.lost_update(found));
        let writes = update.as_ref().map_or(&[][..], |(writes, _)| writes);
        let mut losses = losses_behind(self.run, writes);
        // Once both writers have read, the update is lost whatever becomes of the lock.
        losses.retain(|loss| writes.last().is_none_or(|lost| self.has_read(loss.event, *lost)));
        let mut told = Table::from_iter(losses.iter().filter_map(|loss| self.lost_lock(loss)));
        told.extend(self.unchecked_call(writes));
        let mut cast = Vec::from_iter(writes.iter().filter_map(|write| self.client(*write)));
        let Some(([overwrite, lost], sentence)) = update else {
            told.extend(self.tested_release());
            return self.trail(told);
        };
        told.extend(self.early_turn(&cast));
        told.extend(self.missing_lock([lost, overwrite], &cast));
        told.insert(overwrite, sentence);
        cast.extend(losses.iter().map(|loss| loss.client));
        self.trail_of(&cast, overwrite, told)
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
        let mut clients = run.names().of_kind(NodeKind::Client);
        let mut told = clients.find_map(|client| missed_release(run, client))?;
        if let Some(ProgramLine { client, index, .. }) = told.line
            && compares_number_with_string(&self.script(client, index))
        {
            let release =
                format!("{}’s release in line {}", capital(&self.name(client)), index + 1);
            told.words = release + " frees nothing, because it compares a number with a string.";
        }
        Some(self.with_line(told))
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
                let before = last.replace((own.spec.meaning, event.at));
                let follows_conflict = before == Some((EventMeaning::Conflict, event.at));
                failures += u32::from(own.spec.meaning == EventMeaning::Rollback && follows_conflict);
                (failures == 2).then(|| format!("{name}’s `insert` is `rejected` in each retry, because its key exists. A rejected statement fails its whole transaction, so no `commit` after it is `ok`."))
            }
            _ => None,
        })
    }

    fn has_read(&self, from: EventId, until: EventId) -> bool {
        let mut between = self.events().filter(|(id, _)| (from..until).contains(id));
        between.any(|(_, event)| matches!(event.note(), Some(Testimony::Serve(..))))
    }

    pub fn client(&self, event: EventId) -> Option<ProcId> {
        self.run.record.event(event).note()?.client()
    }

    /// Tells a loss with the line that its client had reached.
    fn lost_lock(&mut self, loss: &Loss) -> Clue {
        let mut shared = None;
        let how = match (&loss.kind, loss.ttl) {
            (LossKind::Expired, Some(ttl)) => format!("expires (TTL {})", span(ttl)),
            (LossKind::Expired, None) => "expires".into(),
            (LossKind::Removed(other), _) => {
                shared = self.shared_value(loss.client, *other);
                let line = self.mark_request(loss.event, *other, " removes another’s lock")?;
                format!("is removed by {}’s request from {line}", self.name(*other))
            }
            (LossKind::Forgotten(_), _) => "is forgotten in the server’s restart".into(),
            (LossKind::Failover(new, _), _) => {
                format!("is lost in the failover to {}", self.name(*new))
            }
            (LossKind::Evicted(server), _) => format!("is deleted on {}", self.name(*server)),
            (LossKind::StrayRelease, _) => "is freed by an earlier release of its own".into(),
            (LossKind::SessionEnded | LossKind::LeftGroup, _) => "ends with its session".into(),
            // The trail says that.
            (LossKind::Released | LossKind::NeverHeld, _) => return None,
        };
        let (at, name) = (span(loss.at), self.name(loss.client));
        // A client whose release is still on its way may have ended its program.
        let told = match self.before(loss.event).source_line(loss.client, 0) {
            Some((_, line)) => {
                let line = self.mark(loss.client, line, MarkKind::Client, " loses the lock");
                format!("At {at}, {name} is at {line}, and its lock {how}.")
            }
            None => format!("At {at}, {name}’s lock {how}."),
        };
        Some((loss.event, told + &shared.map(|why| format!(" {why}")).unwrap_or_default()))
    }

    /// A test after a release that makes a client repeat a write. It is often meant for that write.
    fn tested_release(&self) -> Clue {
        self.events().find_map(|(id, event)| {
            let Testimony::Answer(_, Ask::Release, outcome) = *event.note()? else { return None };
            let writes = self.events().filter(|(write, own)| {
                matches!(own.note(), Some(Testimony::Accept(..)))
                    && self.client(*write) == Some(event.node)
            });
            let repeats = || Set::from_iter(writes.map(|(write, _)| write < id)).len() == 2;
            let (release, test) = (outcome != Outcome::Ok && repeats()).then(|| self.test_after(id))??;
            let (test, word) = (test?.index, outcome.word());
            ["ok", word].into_iter().find(|own| mentions(self.code(event.node, test), own))?;
            let (name, line, test) = (capital(&self.name(event.node)), release.index + 1, test + 1);
            Some((id, format!("{name}’s release in line {line} ends in `{word}`. Line {test} tests that, and not the outcome of an earlier call.")))
        })
    }

    /// The two writes of a lost update of a cell, the later one first, and the sentence about them.
    fn lost_update(&mut self, finding: &Finding) -> Option<([EventId; 2], String)> {
        let (run, &Finding::LostUpdate { event, lost }) = (self.run, finding) else { return None };
        let accepted = |id| match run.record.event(id).note()? {
            Testimony::Accept(op, write, ..) => Some((op, amount(run, write.value))),
            _ => None,
        };
        let ((op, new), (earlier, old)) = accepted(event).zip(accepted(lost))?;
        let line = self.mark_request(event, op.section.client, &format!(" overwrites {old}"))?;
        let [name, other] = [op, earlier].map(|op| self.name(op.section.client));
        let mut told =
            format!("{} overwrites {other}’s {old} with {new} in {line}.", capital(&name));
        if let Some(harm @ (Harm::SumErased(..) | Harm::SumSwapped { .. })) =
            Ledger::of(run).harm(run, finding)
        {
            told += &format!(" {}.", capital(&harm.words(run, &|client| self.name(client))));
        }
        let has_fenced_read = self
            .events()
            .any(|(_, own)| matches!(own.note(), Some(Testimony::Serve(read, ..)) if read.fenced));
        if op.fenced && !has_fenced_read && earlier.token < op.token {
            told += &format!(
                " The storage accepts both writes, because it sees the higher token only after {other}’s write."
            );
        }
        let mut later = run.record.events[event.0 as usize + 1..].iter();
        if later.any(|event| matches!(event.note(), Some(Testimony::Accept(..)))) {
            told += " Another write follows.";
        }
        Some(([event, lost], told))
    }

    /// The first failed call on the cause's chain that no line tests. That is a client's last call
    /// before it makes one of these writes without the lock, or a write that is never made again.
    fn unchecked_call(&mut self, writes: &[EventId]) -> Clue {
        let facts = RunFacts::of(self.run);
        let answers = |client: ProcId| {
            let has_held = facts.holds().any(|hold| hold.client == client);
            self.events().filter_map(move |(id, event)| match *event.note()? {
                // A program needs no answer to these.
                Testimony::Answer(_, Ask::Release | Ask::Holder, _) => None,
                // The mistake is then that it never got the lock.
                Testimony::Answer(_, Ask::Renew, _) if !has_held => None,
                Testimony::Answer(_, _, outcome) | Testimony::Told(_, outcome, _) => {
                    (event.node == client).then_some((id, outcome))
                }
                _ => None,
            })
        };
        let mut all = Table::new();
        for (write, client) in writes.iter().filter_map(|id| Some((*id, self.client(*id)?))) {
            let account = Account::at(self.run, Moment::of_event(self.run, write.0));
            if account.held().all(|hold| hold.client != client) {
                all.extend(answers(client).rfind(|(id, _)| *id < write));
            }
        }
        for &(client, rejection) in &self.run.judgement.unmade {
            all.extend(answers(client).find(|(id, _)| *id > rejection));
        }
        all.into_iter().filter(|(_, outcome)| *outcome != Outcome::Ok).find_map(|(id, outcome)| {
            let (call, None) = self.test_after(id)? else { return None };
            let fate = match outcome.unknown() {
                true => "gets no answer".into(),
                false => format!("is {}", outcome.word()),
            };
            let line =
                self.mark(call.client, call.index, MarkKind::Client, &format!("’s call {fate}"));
            let name = capital(&self.name(call.client));
            let told = format!("{name}’s call in {line} {fate}.");
            Some((id, told + " Your program goes on as if it had worked."))
        })
    }

    /// The call that ends in this answer, and the condition that its task tests before its next
    /// call. `None` if the task does neither.
    fn test_after(&self, answer: EventId) -> Option<(ProgramLine, Option<ProgramLine>)> {
        let call = program_line(self.run, answer)?;
        let next = self.run.turns().iter().find(|turn| {
            (turn.line.client, turn.line.task) == (call.client, call.task)
                && turn.events.start > answer
                && (turn.test.is_some() || turn.waiting.is_some())
        })?;
        Some((call, next.test))
    }
}
