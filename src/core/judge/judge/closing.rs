//! The judge's end-of-run pass: closes open intervals and sums up durations.

use super::Judge;
use crate::judge::ids::LockId;
use crate::judge::spans::{Span, total, union, without};
use crate::judge::terms::{Ask, Mode, TruthEnd};
use crate::judge::verdict::{Finding, Judgement, Orphaned};
use crate::sim::{EventId, Micros, ProcId, Table, sort, sort_by_key};

impl Judge {
    /// Finishes the judgement: cuts open intervals at `end` and sums up durations.
    pub fn close(mut self, end: Micros) -> Judgement {
        let last = EventId(self.heard);
        for (moment, grant) in self.grants.lapsed(end.plus(Micros(1))) {
            self.over(None, last, moment, grant, TruthEnd::Expired(moment));
        }
        self.close_progress(end);
        self.close_work();
        self.close_torn_sections();
        self.close_updates();
        self.out.count_stalls_and_questions();
        self.out.values = self.values();
        let stale_pending =
            self.attempts.values().filter(|own| self.grants.is_stale(&own.0)).count();
        let regressions = self.grants.regressions();
        let v = &mut self.out.verdict;
        v.token_regress = Some(regressions.len() as u64);
        let regress = regressions.into_iter().map(|event| Finding::TokenRegress { event });
        self.out.findings.extend(regress);
        v.stale_pending = stale_pending as u64;
        v.stale_attempts = v.stale_accepted + v.stale_rejected + v.stale_pending;
        let null = |used: bool, value: &mut Option<u64>| {
            *value = used.then(|| value.unwrap_or(0));
        };
        null(self.setup.tokens, &mut v.token_regress);
        null(self.setup.jobs || v.duplicate_work > Some(0), &mut v.duplicate_work);
        null(self.setup.jobs, &mut v.missed_work);
        null(self.setup.final_condition.is_some(), &mut v.final_broken);
        null(self.setup.renews, &mut v.renewal_failures);
        null(self.setup.invariant.is_some(), &mut v.invariant_broken);
        null(self.setup.invariant.is_some(), &mut v.invariant_judged);
        for lock in self.overlaps.keys().copied().collect::<Vec<_>>() {
            self.overlap_over(end, lock);
        }
        self.close_requests(end);
        for node in self.paused.keys().copied().collect::<Vec<_>>() {
            self.resumed(node, end);
        }
        for ((lock, client), belief) in std::mem::take(&mut self.beliefs) {
            self.belief_over(lock, client, &belief, end, None);
            let unnoticed = self.grants.get(belief.grant).is_some_and(|g| g.unnoticed);
            self.out.verdict.loss_unreported += u64::from(unnoticed);
        }
        self.grants.intervals(end, &mut self.out.intervals);
        self.spans(end);
        sort_by_key(&mut self.out.intervals, |i| (i.from, i.client, i.kind, i.grant));
        sort_by_key(&mut self.out.findings, Finding::event);
        self.out
    }

    fn close_requests(&mut self, end: Micros) {
        for ((lock, client, ask), request) in std::mem::take(&mut self.requests) {
            let overdue = request.within.is_some_and(|w| end >= request.from.plus(w));
            if ask == Ask::Renew && overdue {
                *self.out.verdict.renewal_failures.get_or_insert(0) += 1;
            }
            self.request_over((lock, client, ask), &request, end);
        }
    }

    /// Records the spans in which a client had a grant but neither believed in it nor had a request
    /// pending.
    fn orphaned(&mut self, (lock, client): (LockId, ProcId), spans: Vec<Span>) {
        let Some(from) = spans.first().map(|s| s.0) else { return };
        let us = total(&spans);
        let mut asked: Table<ProcId, Vec<Span>> = Table::new();
        let waits = [&self.acquires, &self.backoffs].map(|spans| spans.get(&lock));
        for (who, span) in waits.into_iter().flatten().flatten() {
            if *who != client {
                asked.entry(*who).or_default().push(*span);
            }
        }
        let left = |asked: Vec<Span>| us - total(&without(spans.clone(), asked));
        let waited = asked.into_iter().map(|(who, asked)| (who, left(asked)));
        let waited = waited.filter(|w| w.1 > 0).collect();
        self.out.orphaned.push(Orphaned { lock, client, from, us, waited });
    }

    fn spans(&mut self, end: Micros) {
        let mut truths: Table<LockId, Vec<Span>> = Table::new();
        let mut orphaned: Table<(LockId, ProcId), Vec<Span>> = Table::new();
        let mut acquires: Table<(LockId, ProcId), Vec<Span>> = Table::new();
        for (lock, waits) in &self.acquires {
            for (client, span) in waits {
                acquires.entry((*lock, *client)).or_default().push(*span);
            }
        }
        let mut exclusive: Table<(LockId, ProcId), Vec<Span>> = Table::new();
        for (_, g) in self.grants.iter().filter(|(_, g)| g.mode == Mode::Exclusive) {
            let truth = (g.from, g.truth_end.map_or(end, |t| t.0));
            exclusive.entry((g.lock, g.client)).or_default().push(truth);
        }
        // Sort and merge the spans, so that each grant scans only those within its lifetime.
        let all = [&mut self.request_spans, &mut acquires, &mut exclusive];
        for spans in all.into_iter().flat_map(|table| table.values_mut()) {
            *spans = union(std::mem::take(spans));
        }
        for (grant, g) in self.grants.iter() {
            let truth = (g.from, g.truth_end.map_or(end, |t| t.0));
            truths.entry(g.lock).or_default().push(truth);
            let key = (g.lock, g.client);
            let mut used = meeting(self.request_spans.get(&key), truth);
            // While a client has both modes, only its exclusive grant can be orphaned.
            used.extend(meeting(exclusive.get(&key).filter(|_| g.mode == Mode::Shared), truth));
            // The client waits for this grant until it believes in it. A new request waits for a
            // different grant.
            let until = g.believed.or(g.forgotten).unwrap_or(end);
            let own = meeting(acquires.get(&key), truth);
            used.extend(without(own, vec![(until, end)]));
            let acted = self.belief_spans.get(grant).into_iter().flatten().copied();
            // After the client dies, its grant is orphaned, even if the restarted client asks
            // again.
            let death = g.died.map_or(truth.1, |died| died.clamp(truth.0, truth.1));
            let left = without(vec![(truth.0, death)], used.into_iter().chain(acted).collect());
            orphaned.entry(key).or_default().extend(left.into_iter().chain([(death, truth.1)]));
        }
        for (key, spans) in orphaned {
            self.orphaned(key, without(spans, Vec::new()));
        }
        self.out.verdict.orphan_us = self.out.orphaned.iter().map(|o| o.us).sum();
        let mut idle = 0;
        for (lock, waits) in &self.acquires {
            let waits = waits.iter().map(|w| w.1).collect();
            idle += total(&without(waits, truths.remove(lock).unwrap_or_default()));
        }
        sort(&mut self.waits);
        let rank = |percent: usize| {
            let n = self.waits.len();
            (n > 0).then(|| self.waits[(n * percent).div_ceil(100).max(1) - 1])
        };
        let ranks = (rank(50), rank(95), rank(100));
        let recovery = self.recovery();
        let m = &mut self.out.metrics;
        (m.wait_us_p50, m.wait_us_p95, m.wait_us_max) = ranks;
        (m.idle_us, m.recovery_us) = (idle, recovery);
    }

    fn recovery(&self) -> Option<u64> {
        let one = |(at, lock): &(Micros, LockId)| {
            let lasting = self.acquires.get(lock)?.iter().map(|a| a.1).filter(|span| span.1 > *at);
            let from = lasting.map(|span| span.0).min()?.max(*at);
            let next = self.grant_moments.iter().find(|g| g.1 == *lock && g.0 >= from)?;
            Some(next.0.since(from).0)
        };
        self.holder_crashes.iter().filter_map(one).max()
    }
}

/// Those of the sorted, separate spans that overlap `span`.
fn meeting(spans: Option<&Vec<Span>>, span: Span) -> Vec<Span> {
    let spans = spans.map_or(&[][..], Vec::as_slice);
    let later = &spans[spans.partition_point(|one| one.1 <= span.0)..];
    later.iter().take_while(|one| one.0 < span.1).copied().collect()
}
