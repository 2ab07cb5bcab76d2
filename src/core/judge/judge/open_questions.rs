//! Finds the results that depend on what a program means, and leaves them open instead of guessing.

use super::Judge;
use super::progress::PATIENCE;
use crate::judge::ids::Section;
use crate::judge::question::Question;
use crate::judge::sections::SectionState;
use crate::judge::stalls::ROUNDS;
use crate::judge::terms::{Ask, SectionEnd};
use crate::judge::verdict::{Finding, Stall};
use crate::judge::work::{Ahead, Duty};
use crate::sim::{EventId, Micros, ProcId};

impl Judge {
    /// Looks at a run that ends while clients loop or wait, and nothing has had an effect for a while.
    /// That is a stall only with proof, such as a dead holder, a cycle or an owed job.
    pub(super) fn close_quiet_clients(&mut self, end: Micros) {
        let Some(ahead) = self.ahead.as_ref().filter(|ahead| !ahead.is_stuck) else { return };
        let loopers = || self.setup.rests.keys().copied();
        self.out.working = loopers().filter(|client| self.has_effects(*client, end)).collect();
        if let Some(question) = self.idle_holder(ahead, end) {
            // Programs with jobs have said what they owe, and none of that is undone.
            let has_jobs = !self.ledger.is_empty() || !self.setup.duties.is_empty();
            self.out.questions.extend((!has_jobs).then_some(question));
            self.out.suspects = std::mem::take(&mut self.out.stalled);
            return;
        } else if self.out.stalled.iter().any(|own| own.1 != Stall::Waits) {
            return;
        }
        let waits = !self.out.stalled.is_empty();
        let question = self.unpolled(end).or_else(|| self.busy_holder(end)).filter(|_| !waits);
        let is_quiet = !self.setup.writers.iter().any(|client| self.works(*client, end));
        let question = question.or_else(|| self.fruitless_loop(end).filter(|_| is_quiet));
        self.out.questions.extend(question.filter(|_| self.setup.final_condition.is_none()));
        // A client may have nothing to do because another one has crashed, or be about to recover.
        let is_settled = end.since(self.progress.last_fault.max(ahead.last_message_fault))
            >= PATIENCE
            && !self.crashed.iter().any(|client| self.has_crashed(*client));
        if is_quiet && is_settled && !waits && ahead.serves {
            let living = loopers().filter(|client| self.runs(*client));
            self.out.suspects = living.map(|client| (client, Stall::InVain)).collect();
        }
    }

    pub(super) fn has_effects(&self, client: ProcId, end: Micros) -> bool {
        let last = self.progress.last_sign(client, false);
        last.is_some_and(|last| end.since(last) < self.patience_with(client))
    }

    /// The question behind the stalls, if they all rest on living holders that still go through their
    /// loop. A holder that does not even read cannot find any work, so it is stuck.
    fn idle_holder(&self, ahead: &Ahead, end: Micros) -> Option<Question> {
        let only_waits =
            self.out.stalled.iter().all(|own| matches!(own.1, Stall::Outage | Stall::Waits));
        let is_long = self.out.stalled.iter().any(|own| own.1 == Stall::Outage);
        let is_unbegun = |duty: &Duty| {
            !duty.is_on_demand
                && self.ledger.keys().all(|work| work.job != duty.job)
                && self.is_owed(&|other| other.job == duty.job)
        };
        let is_owed = self.ledger.values().any(|tally| tally.is_undone())
            || self.setup.duties.iter().any(is_unbegun);
        let has_failures = !self.out.blockers.is_empty() || !self.progress.rejections.is_empty();
        let is_idle = self.grants.open().all(|grant| {
            let belief = self.beliefs.get(&(grant.lock, grant.client));
            let is_recent = |at: &Micros| end.since(*at) < self.patience_with(grant.client);
            let looks_for_work = self.progress.last_reads.get(&grant.client).is_some_and(is_recent);
            (looks_for_work || ahead.silent.contains(&grant.client))
                && self.runs(grant.client)
                && grant.died.is_none()
                && belief.is_some_and(|own| own.from >= grant.from)
        });
        if !only_waits || !is_long || is_owed || has_failures || !is_idle {
            return None;
        }
        let grant = self.grants.open().next()?;
        let waiter =
            self.out.stalled.iter().map(|own| own.0).find(|client| *client != grant.client);
        let since = |client| {
            let key = (grant.lock, client);
            let retry = self.retries.get(&key).map(|retry| retry.since);
            let request = self.requests.get(&(key.0, key.1, Ask::Acquire)).map(|own| own.from);
            retry
                .or(request)
                .or(self.progress.looks.get(&client).map(|looks| looks.first))
                .unwrap_or(grant.from)
        };
        Some(Question::IdleHolder {
            holder: grant.client,
            waiter: waiter.map(|client| (client, since(client))),
        })
    }

    /// With a single task, a consumer that sleeps is on its way to its next poll.
    fn unpolled(&self, end: Micros) -> Option<Question> {
        let overdue = self.overdue_partitions(end);
        let mut owners = self
            .grants
            .open()
            .filter(|grant| overdue.contains(&grant.lock) && end.since(grant.from) >= PATIENCE);
        let is_late = |client: ProcId| {
            let last_poll = self.queue.handlers.get(&client).map(|handler| handler.2);
            !self.setup.single_task.contains(&client)
                && !self.works(client, end)
                && last_poll.is_none_or(|at| end.since(at) >= PATIENCE)
        };
        owners.find(|grant| is_late(grant.client)).map(|grant| Question::Unpolled(grant.client))
    }

    fn busy_holder(&self, end: Micros) -> Option<Question> {
        let wait = self.progress.row_waits.iter().find(|wait| {
            wait.has_timed_out()
                && end.since(wait.since) >= PATIENCE
                && self.runs(wait.client)
                && !wait.blockers.iter().any(|holder| self.has_effects(*holder, end))
        })?;
        Some(Question::BusyHolder { holder: *wait.blockers.first()?, waiter: wait.client })
    }

    /// A loop that has never had an effect. One that has had any is an idle poll.
    fn fruitless_loop(&self, end: Micros) -> Option<Question> {
        let keeps_failing = |(client, count): (&ProcId, &u32)| {
            (*count >= ROUNDS && self.runs(*client) && end >= PATIENCE).then_some(*client)
        };
        let has_worked =
            self.setup.rests.keys().any(|client| self.progress.last_sign(*client, false).is_some());
        let declined =
            self.progress.declines.iter().find_map(keeps_failing).filter(|_| !has_worked);
        let unused = self.progress.unused_wins.iter().find_map(keeps_failing);
        declined.map(Question::NeverMet).or(unused.map(Question::UnusedQuorums))
    }

    /// Only a final condition says whether the writes after a restart have finished an unnamed update,
    /// and whether the writes before a declined job were a part of it.
    pub(super) fn close_torn_sections(&mut self) {
        if self.out.verdict.final_broken > Some(0) {
            return;
        }
        for section in self.torn.clone() {
            let question = if let Some(redo) = self.sections.redo_of(section) {
                self.count_as_torn(EventId(self.heard), redo, false);
                Question::Restarted(section.client)
            } else if self.sections.get(section).is_some_and(SectionState::lacks_only_its_job) {
                Question::WroteBeforeJob(section.client)
            } else {
                continue;
            };
            self.count_as_torn(EventId(self.heard), section, false);
            self.out.questions.extend(self.setup.final_condition.is_none().then_some(question));
        }
    }

    /// Leaves open the harm that depends on where one update ends and the next begins. A final
    /// condition says what is right, so a scenario with one has no such question.
    pub(super) fn close_updates(&mut self) {
        let verdict = &self.out.verdict;
        if self.setup.final_condition.is_some()
            || verdict.lost_updates > 0
            || verdict.invariant_broken > Some(0)
        {
            return;
        }
        for section in self.torn.clone() {
            if self
                .sections
                .get(section)
                .is_some_and(|state| state.round > 0 && state.has_only_whole_rounds())
            {
                self.count_as_torn(EventId(self.heard), section, false);
                self.out.questions.push(Question::SomeRounds(section.client));
            }
        }
        let end = |section| self.sections.get(section).and_then(|state| state.closed);
        let is_corruption = |finding: &Finding| matches!(finding, Finding::Corruption { .. });
        let cycle = match self.out.findings.iter().find(|finding| is_corruption(finding)) {
            Some(Finding::Corruption { cycle, .. }) => {
                let may_split =
                    |one| !matches!(end(one), Some(SectionEnd::Committed | SectionEnd::Undone));
                let is_certain =
                    self.tables.has_cycle || self.history.has_cycle_if_split(&may_split);
                (!is_certain).then(|| cycle.clone())
            }
            // A loop that outlasts its lock or the run is not one update.
            _ => self.history.cycle_if_whole(&|one| end(one) == Some(SectionEnd::Released)),
        };
        if let Some(question) = cycle.as_deref().and_then(|cycle| self.interleaving(cycle)) {
            self.out.findings.retain(|finding| !is_corruption(finding));
            self.out.verdict.corruption = 0;
            self.out.questions.push(question);
        }
        let has_effect = |one| self.sections.get(one).is_some_and(SectionState::has_applied);
        if let Some([writer, reader]) = self.tables.split.half_seen(has_effect) {
            self.out
                .questions
                .push(Question::HalfSeen { writer: writer.client, reader: reader.client });
        }
    }

    /// The section that began first is the one that the other came between.
    fn interleaving(&self, cycle: &[Section]) -> Option<Question> {
        let first = self.history.first_of(cycle)?;
        let other = cycle.iter().find(|other| **other != first)?;
        Some(Question::Interleaved { client: first.client, other: other.client })
    }
}
