//! The findings that only the end of a run shows: missed work, lost commits and the final condition.

use super::Judge;
use crate::judge::verdict::{Finding, Judgement, Repeat};
use crate::judge::work::{Ahead, Duty, Subject, Tally, Work, may_be_same};
use crate::sim::{EventId, Micros};

impl Judge {
    /// Closes the judgement of a run that is over.
    pub(crate) fn finish(mut self, end: Micros, ahead: &Ahead) -> Judgement {
        let event = EventId(self.heard);
        for (copy, _, Work { job, subject }) in std::mem::take(&mut self.queue.copies) {
            *self.out.verdict.duplicate_work.get_or_insert(0) += 1;
            self.out.findings.push(Finding::Duplicate { event: copy, job, subject });
        }
        for (key, task) in self.tasks.0.iter_mut() {
            // A living client's task is still on its way.
            task.is_unfinished &= self.dead.contains(&key.0);
            task.conclude_all(&mut self.ledger);
            if self.exits.contains_key(&key.0) {
                self.out.unmade.extend(task.unmade.map(|event| (key.0, event)));
            }
        }
        for &section in self.statements.values().filter(|own| self.exits.contains_key(&own.client))
        {
            let (task, state) = (self.tasks.of(section), self.sections.state(section));
            self.out.unanswered.extend(task.still_lacks(section, state).then_some(section.client));
        }
        for work in self.missed_work(end, ahead) {
            *self.out.verdict.missed_work.get_or_insert(0) += 1;
            let is_begun = self.ledger.get(&work).is_some_and(|tally| tally.has_effect);
            self.out.partly_done.extend(is_begun.then_some(work));
            self.out.findings.push(Finding::Missed { event, job: work.job, subject: work.subject });
        }
        if let Some(condition) = &self.setup.final_condition {
            let is_broken = condition.eval(&self.values()) == 0;
            self.out.verdict.final_broken = Some(is_broken.into());
            self.out.findings.extend(is_broken.then_some(Finding::FinalBroken { event }));
            if !is_broken && self.out.verdict.lost_updates == 0 {
                self.drop_repaired_corruption();
            }
        } else {
            self.close_unseen_rows(end);
        }
        self.ahead = Some(ahead.clone());
        self.close(end)
    }

    /// Inconsistent data no longer counts once another section has rewritten it, and has thereby made
    /// the final condition true.
    fn drop_repaired_corruption(&mut self) {
        let (sections, repairs) = (&self.sections, &self.repairs);
        let is_repaired = |finding: &mut Finding| {
            let Finding::Corruption { event, cycle, .. } = finding else { return false };
            repairs.iter().any(|(at, by)| {
                let mut states =
                    cycle.iter().filter_map(|one| sections.get(*one).zip(sections.get(*by)));
                *at > *event
                    && !cycle.contains(by)
                    && states.any(|(one, by)| one.shares_data_with(by))
            })
        };
        self.out.verdict.corruption -= self.out.findings.extract_if(.., is_repaired).count() as u64;
    }

    /// Adds what stays true until a later event mends it.
    pub(super) fn close_work(&mut self) {
        for (event, section) in std::mem::take(&mut self.lost_commits) {
            let work = self.sections.state(section).performs;
            let tally = work.and_then(|work| self.ledger.get(&work));
            if tally.is_none_or(|tally| tally.performers.is_empty()) {
                self.out.verdict.lost_commits += 1;
                self.out.findings.push(Finding::LostCommit { event, section });
            }
        }
        for reservation in std::mem::take(&mut self.tables.reservations) {
            // A row that keeps others out is a lock, and its dead owner is an outage.
            let is_lock = self.out.blockers.iter().any(|pair| pair.1 == reservation.section.client);
            let has_failed = self.exits.contains_key(&reservation.section.client)
                && self.tasks.of(reservation.section).unmade.is_some();
            if !is_lock && (reservation.stopped.is_some() || has_failed) {
                self.count_as_torn(
                    reservation.stopped.unwrap_or(reservation.event),
                    reservation.section,
                    true,
                );
            }
        }
        // Two workers on one job also get in each other's way. The harm is the duplicate work.
        for tally in self.ledger.values().filter(|tally| tally.performers.len() > 1) {
            if tally.performers.iter().any(|section| self.repeaters.contains(section)) {
                self.repeaters.extend_from_slice(&tally.performers);
            }
        }
        let (verdict, repeaters) = (&mut self.out.verdict, &self.repeaters);
        let effects = &self.tables.side_effects;
        self.out.findings.retain(|finding| {
            let count = match finding {
                Finding::LostUpdate { .. } => &mut verdict.lost_updates,
                Finding::Corruption { .. } => &mut verdict.corruption,
                _ => return true,
            };
            let from = effects.partition_point(|effect| effect.0 < finding.event());
            let is_part = effects
                .get(from)
                .is_some_and(|effect| effect.0 == finding.event() && repeaters.contains(&effect.1));
            *count -= u64::from(is_part);
            !is_part
        });
        for (work, tally) in &self.ledger {
            if work.job != Work::UNNAMED && tally.begun > 1 && tally.performers.len() == 1 {
                self.out.repeats.push(Repeat { work: *work, begun: tally.begun });
            }
        }
    }

    /// The owed work that is undone, and that no living client is on its way to.
    fn missed_work(&self, end: Micros, ahead: &Ahead) -> Vec<Work> {
        let mut missed = Vec::new();
        for (work, tally) in &self.ledger {
            let is_ahead = ahead.has_job(work.job, work.subject.value())
                || work.job == Work::UNNAMED && !ahead.pollers.is_empty();
            // A worker that ends after its rounds may never have been meant to take every row.
            let mut workers = self.setup.feeds.iter().filter(|feed| feed.job == work.job);
            let is_spare =
                tally.is_unpicked && !workers.any(|feed| self.disturbed.contains(&feed.client));
            // A consumer that commits past a message whose write has failed has not filtered it.
            let is_skipped = work.is_message() && tally.lacks_write && tally.is_passed;
            let is_dropped = tally.performers.is_empty()
                && (self.is_dropped(*work, end) || self.is_left_behind(tally, ahead) || is_skipped);
            if is_dropped || tally.is_undone() && (tally.is_passed || !is_ahead && !is_spare) {
                missed.push(*work);
            }
        }
        // A row that a worker picked and reserved is work, even if no `job` line says so.
        for reservation in self
            .tables
            .reservations
            .iter()
            .filter(|reservation| reservation.is_picked && reservation.stopped.is_some())
        {
            let subject = Subject::Row(reservation.row);
            let is_lock = self
                .progress
                .row_waits
                .iter()
                .any(|w| w.blockers.contains(&reservation.section.client));
            if !is_lock && !self.ledger.keys().any(|work| work.subject == subject) {
                missed.push(Work::unnamed(subject));
            }
        }
        let duties = &self.setup.duties;
        for (index, duty) in duties.iter().enumerate() {
            let Duty { job, subject, .. } = *duty;
            let is_same = |other: &Duty| other.job == job && may_be_same(other.subject, subject);
            if duties[..index].iter().any(is_same) {
                continue;
            }
            let begun = || {
                self.ledger.iter().filter(|(work, tally)| {
                    work.job == job && may_be_same(work.subject.value(), subject) && tally.begun > 0
                })
            };
            match (begun().next().map(|entry| entry.0.subject), duty.period) {
                (None, _) if !ahead.has_job(job, subject) && self.is_owed(&is_same) => {
                    let subject = subject.map_or(Subject::None, Subject::Value);
                    missed.push(Work { job, subject });
                }
                (Some(Subject::Period(first)), Some(period)) => {
                    let period_at = |at: Micros| (at.0 / period.0).cast_signed();
                    // A clock that is behind names periods that were over before the job first ran.
                    let start = begun().filter_map(|entry| entry.1.first_named).min();
                    let first = first.max(start.map_or(0, period_at));
                    let periods = first..period_at(self.last_on_duty(job, end));
                    let all = periods.take(MOST_PERIODS);
                    let all = all.map(|period| Work { job, subject: Subject::Period(period) });
                    missed.extend(all.filter(|work| !self.ledger.contains_key(work)));
                }
                _ => {}
            }
        }
        missed
    }

    /// Whether a consumer waits beyond a message that has failed. To skip its redelivery without a
    /// commit settles nothing.
    fn is_left_behind(&self, tally: &Tally, ahead: &Ahead) -> bool {
        let Some(grant) = tally.delivered_under.and_then(|grant| self.grants.get(grant)) else {
            return false;
        };
        let lasts = grant.truth_end.is_none() && grant.died.is_none() && self.runs(grant.client);
        let has_failed = tally.is_undone() || tally.lacks_write && !tally.is_passed;
        has_failed && lasts && ahead.idle.contains(&grant.client)
    }

    /// Whether a job that never began is missing. A client may have read that it need not run.
    pub(super) fn is_owed(&self, is_for_job: &dyn Fn(&Duty) -> bool) -> bool {
        let duties = || self.setup.duties.iter().filter(|duty| is_for_job(duty));
        let is_disturbed = |duty: &Duty| self.disturbed.contains(&duty.client);
        let decided = duties().any(|duty| {
            !is_disturbed(duty) && (!duty.is_certain || self.deciders.contains(&duty.client))
        });
        !decided || duties().any(|duty| duty.is_certain && is_disturbed(duty))
    }

    /// A periodic job is due until its last client ends of its own accord.
    fn last_on_duty(&self, job: u16, end: Micros) -> Micros {
        let exit = |duty: &Duty| {
            let exit = self.exits.get(&duty.client);
            exit.filter(|_| !self.disturbed.contains(&duty.client)).map_or(end, |at| *at)
        };
        self.setup.duties.iter().filter(|duty| duty.job == job).map(exit).max().unwrap_or(end)
    }
}

/// The judge looks for missed periods among this many.
const MOST_PERIODS: usize = 10_000;
