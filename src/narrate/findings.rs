//! Sentences for the judge's findings, which follow an event's sentence or explain the verdict.

use lockscope_core::judge::{
    CellId, Finding, Grant, IntervalKind, Judge, LockId, Section, SectionEnd, Testimony, Work,
};
use lockscope_core::run::{NodeKind, Run, why};
use lockscope_core::sim::{Binary, EventId, Expr, Micros, ProcId, What};

use super::format::{and, count, one_line, ordinal, quoted, span};
use super::narrator::Narrator;
use super::values::{cell_label, shown_value};

/// Why the token of this event has not risen, if its server is new since the token before.
pub fn lost_counter(run: &Run, issued: EventId) -> Option<String> {
    let (narrator, server) = (Narrator::of(run), run.record.event(issued).node);
    let is_token = |note: &Testimony| {
        matches!(note, Testimony::Grant { token: Some(_), .. } | Testimony::Mint(..))
    };
    let since =
        narrator.events_to(issued).skip(1).take_while(|own| !own.note().is_some_and(is_token));
    let when = since.filter(|own| own.node == server).find_map(|own| match own.note() {
        Some(Testimony::Lead(_)) => Some("the failover"),
        _ => matches!(own.what, What::Restart).then_some("its restart"),
    })?;
    run.has_ordered_tokens()
        .then(|| format!("{} did not have the latest token after {when}.", narrator.name(server)))
}

/// The first cell that fails a comparison such as `balance == 130`, and the value it should have.
/// `values` begins with this many cells.
fn expected_value(rule: &Expr, values: &[i64], cells: usize) -> Option<(usize, i64)> {
    let Expr::Binary(operator, left, right) = rule else { return None };
    let is_cell = |index: usize| index < cells;
    match (operator, &**left) {
        _ if rule.eval(values) != 0 => None,
        (Binary::And | Binary::Or, _) => {
            expected_value(left, values, cells).or_else(|| expected_value(right, values, cells))
        }
        (Binary::Equal, &Expr::Var(cell))
            if is_cell(cell) && !right.first_var().is_some_and(is_cell) =>
        {
            Some((cell, right.eval(values)))
        }
        _ => None,
    }
}

impl Narrator<'_> {
    /// The findings of the narrated events.
    pub fn findings_so_far(&self) -> impl Iterator<Item = &Finding> {
        self.judged.findings.iter().filter(|f| (f.event().0 as usize) < self.events.len())
    }

    /// The findings attached to an event.
    pub fn found_at(&self, id: EventId) -> &[Finding] {
        let found = &self.judged.findings;
        let first = found.partition_point(|f| f.event() < id);
        let length = found[first..].partition_point(|f| f.event() == id);
        &found[first..first + length]
    }

    /// Whether the write of an event is stale.
    pub fn is_stale(&self, id: EventId) -> bool {
        let stale = |f: &Finding| {
            matches!(f, Finding::StaleAccepted { .. } | Finding::StaleRejected { .. })
        };
        self.found_at(id).iter().any(stale)
    }

    /// The consequences of an event, as sentences to append to the event's sentence.
    pub fn consequences(&self, id: EventId) -> Vec<String> {
        let found = self.found_at(id);
        let lost = found.iter().any(|f| matches!(f, Finding::LostUpdate { .. }));
        let mut said: Vec<String> =
            found.iter().filter_map(|f| self.consequence(f, lost)).collect();
        // A token may be out of order with several others; one of them is example enough.
        said.dedup();
        said
    }

    /// The consequence of one finding. `lost` says that a lost update at its event is told too.
    #[deny(clippy::wildcard_enum_match_arm, reason = "a new finding needs its sentence")]
    pub fn consequence(&self, finding: &Finding, lost: bool) -> Option<String> {
        let event = finding.event();
        let is_row = self.own_event(event).is_some();
        match finding {
            Finding::StaleAccepted { .. } if lost => None,
            Finding::LostUpdate { lost, .. } if !self.is_accepted(*lost) => {
                Some(self.lost_change(event, *lost))
            }
            Finding::Corruption { .. } if is_row && lost => None,
            Finding::Corruption { culprit, .. } if is_row => Some(self.outdated(event, *culprit)),
            Finding::StaleAccepted { .. } => self.why_stale(event),
            // The event's sentence already says "stale" and gives the reason for the rejection.
            Finding::StaleRejected { .. } => None,
            Finding::Outlived { .. } if self.is_stale(event) => None,
            Finding::Outlived { grant, .. } => Some(self.outlived(*grant, event)),
            Finding::Overlap { lock, from, to, clients, .. } => {
                let lasted = (*to <= self.now).then(|| to.since(*from));
                Some(self.so_does(event, *lock, lasted, clients))
            }
            Finding::LostUpdate { lost, .. } => {
                Some(format!("The write overwrites {}.", self.overwritten(event, *lost)))
            }
            Finding::Corruption { culprit, .. } => Some(self.corrupted(event, *culprit)),
            Finding::LegitRejected { .. } => {
                let holder = self.name(self.client(event)?);
                let lock = match self.run.record.event(event).note() {
                    Some(Testimony::Reject(op, ..)) => self.lock(op.lock),
                    _ => "the lock".into(),
                };
                let lags = why::lag(self.run, event).map_or_else(String::new, |lag| {
                    let server = self.name(lag.server);
                    format!(" {server} lags behind, so it does not know the new holder yet.")
                });
                let outlived = |f: &Finding| matches!(f, Finding::Outlived { .. });
                let holds = match self.found_at(event).iter().any(outlived) {
                    true => format!("{lock} is still in its name"),
                    false => format!("it holds {lock}"),
                };
                Some(format!("{holder} is rejected even though {holds}.{lags}"))
            }
            Finding::Torn { section, .. } => Some(self.torn(*section, event)),
            Finding::InvariantBroken { .. } => Some(self.invariant_broken(event)),
            Finding::FinalBroken { .. } => Some(self.final_broken()),
            &Finding::Duplicate { job, subject, .. } => {
                let again = self.repeated(event, Work { job, subject }, "again");
                Some(match self.counted_twice_at(finding) {
                    Some(sum) => format!("{again}, so {sum}."),
                    None => again + ", which is duplicate work.",
                })
            }
            Finding::Missed { job, subject, .. } => Some(self.missed(*job, *subject)),
            Finding::LostCommit { section, .. } => Some(self.lost_commit(event, *section)),
            Finding::DoubleGrant { .. } => self.double_grant(event),
            Finding::Broken { grant, .. } => Some(self.broken(*grant, event)),
            // Token order is irrelevant if no node compares tokens.
            Finding::TokenRegress { .. } if !self.run.compares_tokens(event) => None,
            Finding::TokenRegress { .. } => self.token_regress(event),
            _ => None,
        }
    }

    /// Describes an operation, and calls it stale if it was.
    pub fn named(&self, event: EventId) -> String {
        self.operation(event, self.is_stale(event)).unwrap_or_else(|| "an operation".into())
    }

    /// The name of the client that received a grant.
    pub fn holder_name(&self, grant: Grant) -> String {
        self.holder(grant).map_or_else(|| "the holder".into(), |client| self.name(client))
    }

    /// The client that received a grant.
    pub fn holder(&self, grant: Grant) -> Option<ProcId> {
        lockscope_core::run::event::grantee(&self.run.record, grant)
    }

    fn why_stale(&self, event: EventId) -> Option<String> {
        let Testimony::Accept(op, ..) = self.run.record.event(event).note()? else {
            return None;
        };
        let newer = self.newer_grant(op, event)?;
        let (who, lock) = (self.name(newer.client), self.lock(newer.lock));
        // If the check and the write are not atomic, the write may have arrived in time.
        let gap = self.run.check(event).has_gap();
        // A server that keeps the cells itself applies a write at its commit.
        let commits =
            self.run.names().node(self.run.record.event(event).node).kind == NodeKind::Service;
        let then = if gap || commits { "was applied" } else { "arrived" };
        Some(format!(
            "{who} got {lock}{} before the write {then}.",
            self.bracket(newer.grant, event)
        ))
    }

    /// Says why a client could no longer rely on a grant when its operation arrived.
    pub fn outlived(&self, grant: Grant, event: EventId) -> String {
        let who = self.holder_name(grant);

        let at = self.run.record.event(event).at;
        let promise = self.interval(IntervalKind::Promise, grant);
        // A promise can end before its lease: the holder sent the release, or the service's clock
        // is slow.
        let (end, is_given_up) = promise.map_or((at, false), |i| (i.to, i.ended.is_some()));
        let truth = self.interval(IntervalKind::Truth, grant);
        let lasted_longer = truth.is_some_and(|i| i.to > end && (is_given_up || i.to >= at));
        let what = if self.term(grant).is_some() && !lasted_longer {
            self.run.names().wording.timed_grant
        } else {
            &format!("right to the {}", self.run.names().wording.lock)
        };
        match at.since(end) {
            Micros::ZERO => format!("{who}'s {what} had just ended."),
            late => format!("{who}'s {what} had ended {} earlier.", span(late)),
        }
    }

    /// Names the other believing clients at the start of an overlap. Adds the duration if the
    /// overlap has ended.
    fn so_does(
        &self,
        event: EventId,
        lock: LockId,
        lasted: Option<Micros>,
        clients: &[ProcId],
    ) -> String {
        let me = self.run.record.event(event).node;
        let others: Vec<String> = self
            .open_at(IntervalKind::Belief, event)
            .filter(|i| i.lock == lock && i.client != me && clients.contains(&i.client))
            .map(|i| self.name(i.client))
            .collect();
        let think = if others.len() == 1 { "thinks it holds" } else { "think they hold" };
        let (who, many) = (and(&others), count(others.len() + 1));
        let lasted = lasted.map_or_else(String::new, |d| format!(" for {}", span(d)));
        let lock = self.lock(lock);
        format!("{who} still {think} {lock} too, so there are {many} holders at once{lasted}.")
    }

    /// What a lost update loses: `Client B's value 90, which Client A never read`.
    pub fn overwritten(&self, event: EventId, lost: EventId) -> String {
        let (Some(Testimony::Accept(op, new, ..)), Some(Testimony::Accept(old, write, ..))) =
            (self.note(event), self.note(lost))
        else {
            return "a value that the writer never read".into();
        };
        let (who, whose) = (self.name(op.section.client), self.whose(old.section.client));
        let value = shown_value(self.run, old.cell, write.value, self.now);
        if op.section.client == old.section.client && op.section <= old.section {
            return format!("{whose} own newer value {value}");
        }
        if new.older_read.is_some() {
            return format!("{whose} value {value}, which is newer than the read that {who} used");
        }
        if op.section.client == old.section.client {
            let other = ordinal(old.section.number);
            return format!("the unread value {value} from {whose} {other} critical section");
        }
        format!("{whose} value {value}, which {who} never read")
    }

    /// Whether an event is an accepted write to a cell.
    pub fn is_accepted(&self, event: EventId) -> bool {
        matches!(self.run.record.event(event).note(), Some(Testimony::Accept(..)))
    }

    /// A lost update whose victim `lost` is a statement on a table, a rejected write, or a failed read.
    pub fn lost_change(&self, event: EventId, lost: EventId) -> String {
        if let Some(Testimony::Reject(op, Some((write, _)), _)) = self.run.record.event(lost).note()
        {
            let (late, later) = (self.named(event), self.assignment(op, write.value));
            return format!(
                "{late} arrived too late. Its own later write ({later}) had already failed without it."
            );
        }
        if let Some(Testimony::Told(..)) = self.run.record.event(lost).note() {
            return format!(
                "{} overwrote a value that its client had failed to read.",
                self.named(event)
            );
        }
        let (writer, other) = (self.client(event), self.client(lost));
        let row = self.row_of(lost).unwrap_or_default();
        let who = writer.map_or("a client".into(), |client| self.name(client));
        match other.filter(|_| writer != other) {
            Some(other) => {
                format!(
                    "{who} overwrote {} change to {row}, which {who} never read.",
                    self.whose(other)
                )
            }
            None => format!(
                "An earlier statement of {who} arrived late, and undid its later one on {row}."
            ),
        }
    }

    /// A write that rests on a read of a table, although `missed` has changed the result since.
    pub fn outdated(&self, event: EventId, missed: EventId) -> String {
        let name = |id| self.client(id).map_or("a client".into(), |client| self.name(client));
        let (who, other) = (name(event), name(missed));
        let row = self.row_of(missed).unwrap_or_else(|| "its changes".into());
        if self.waited_in_vain(event, missed) {
            return format!(
                "{who} waited for a row and then found none, although {other} had written {row}. \
                 {who} acted on that answer, so the data is inconsistent."
            );
        }
        format!(
            "{who} acted on what it had read before {other} wrote {row}. No order of their updates \
             gives this result, so the data is inconsistent."
        )
    }

    fn corrupted(&self, event: EventId, culprit: EventId) -> String {
        let mut findings = self.judged.findings.iter();
        let first = findings.find(|f| matches!(f, Finding::Corruption { .. }));
        let harm = if first.is_none_or(|f| f.event() == event) {
            "The data is now inconsistent."
        } else {
            "This operation adds another inconsistency."
        };
        harm.to_string() + &self.stale_before(event, culprit)
    }

    /// A sentence to append if a stale operation came before the event that completes a corruption.
    pub fn stale_before(&self, event: EventId, culprit: EventId) -> String {
        match event != culprit && self.is_stale(culprit) {
            true => format!(" Before that came {}.", self.named(culprit)),
            false => String::new(),
        }
    }

    fn torn(&self, section: Section, event: EventId) -> String {
        let (who, half) = (self.name(section.client), self.half(section, event));
        format!("{who} leaves a half-finished update because it {half}.")
    }

    /// `wrote “x” but not “y”`.
    pub fn half(&self, section: Section, event: EventId) -> String {
        let (mut written, missing) = self.parts(section, event);
        written.extend(self.written_rows(section, event));
        if written.is_empty() {
            return "stored its offset in the queue, but did not finish the message".into();
        }
        let written = and(&written);
        let closed = self.events_to(event).find_map(|e| match e.note() {
            Some(Testimony::Close(of, why, _)) if *of == section => Some(*why),
            _ => None,
        });
        if closed == Some(SectionEnd::Undone) {
            return format!("wrote {written} and could not roll everything back");
        }
        // If the missing write targets an already written cell, naming that cell adds nothing.
        if missing.is_empty() || missing.iter().any(|m| written.contains(m.as_str())) {
            return format!("wrote {written} but did not complete its other writes");
        }
        format!("wrote {written} but not {}", and(&missing))
    }

    /// The values of the invariant's variables after an event.
    fn values_at(&self, event: EventId) -> Vec<i64> {
        Judge::after(&self.run.record.events[..=event.0 as usize], &self.run.compiled.setup)
            .values()
    }

    /// The values that a condition mentions: `x = 1 and y = 2`.
    pub fn mentioned(&self, condition: Option<&Expr>, values: &[i64]) -> String {
        let (cells, measures) = (&self.run.names().cells, &self.run.compiled.setup.measures);
        let mut used = vec![false; values.len()];
        condition.inspect(|condition| condition.places(&mut |place| used[place] = true));
        let mut said = Vec::new();
        for (place, value) in values.iter().enumerate().filter(|(place, _)| used[*place]) {
            let one = match place.checked_sub(cells.len()) {
                None => self.cell_with_value(CellId(place as u16), *value),
                Some(0) if *value == 1 => "1 completed critical section".into(),
                Some(0) => format!("{value} completed critical sections"),
                Some(measure) => format!("{} = {value}", one_line(&measures[measure - 1].text)),
            };
            said.extend((!said.contains(&one)).then_some(one));
        }
        and(&said)
    }

    /// Quotes the invariant, with the values at the event that broke it.
    fn invariant_broken(&self, event: EventId) -> String {
        let invariant = self.run.compiled.setup.invariant.as_ref();
        let values = self.mentioned(invariant, &self.values_at(event));
        let text = self.run.compiled.scenario.invariant.as_deref().unwrap_or("");
        format!("The data breaks the invariant {}, with {values}.", quoted(text))
    }

    /// Says what is wrong with the data at the event that broke the invariant, without the formula.
    pub fn wrong_data(&self, event: EventId) -> String {
        let (values, cells) = (self.values_at(event), &self.run.names().cells);
        let invariant = self.run.compiled.setup.invariant.as_ref();
        if let Some((index, expected)) =
            invariant.and_then(|rule| expected_value(rule, &values, cells.len()))
        {
            let cell = CellId(index as u16);
            let shown = |value| shown_value(self.run, cell, value, self.now);
            let (label, is) = (quoted(cell_label(self.run, cell)), shown(values[index]));
            return format!("The value of {label} was {is} instead of {}.", shown(expected));
        }
        format!("The data reached an invalid state, with {}.", self.mentioned(invariant, &values))
    }

    fn double_grant(&self, event: EventId) -> Option<String> {
        let Testimony::Grant { lock, client, mode, .. } = self.run.record.event(event).note()?
        else {
            return None;
        };
        let at = self.run.record.event(event).at;
        let mut open = self.judged.intervals.iter().filter(|i| {
            i.kind == IntervalKind::Promise
                && i.lock == *lock
                && i.client != *client
                && i.mode.conflicts(*mode)
                && i.began < event
                && i.to > at
        });
        let other = self.name(open.next_back()?.client);
        Some(format!("{other} is still entitled to the same lock."))
    }

    fn broken(&self, grant: Grant, event: EventId) -> String {
        let noun = self.run.names().wording.lock;
        let who = self.holder_name(grant);
        let at = self.run.record.event(event).at;
        let term = self.events_to(event).find_map(|e| match e.note() {
            Some(Testimony::Extend(of, term, _, by))
                if *of == grant && self.holder(grant) == Some(*by) =>
            {
                Some((e.at, *term))
            }
            _ => None,
        });
        let (from, term) =
            term.unwrap_or_else(|| (self.run.record.event(grant.0).at, self.term(grant)));
        match term {
            Some(term) => {
                let left = span(from.plus(term).since(at));
                format!("{who}'s lease ended {left} early.")
            }
            None => format!("{who} lost the {noun} without releasing it."),
        }
    }

    fn token_regress(&self, event: EventId) -> Option<String> {
        let (grant, token) = match self.run.record.event(event).note()? {
            Testimony::Grant { token: Some(token), .. } => (Grant(event), *token),
            Testimony::Mint(grant, token) => (*grant, *token),
            _ => return None,
        };
        let own = self.interval(IntervalKind::Truth, grant)?;
        let mut truths =
            self.judged.intervals.iter().filter(|i| {
                i.kind == IntervalKind::Truth && i.lock == own.lock && i.grant != grant
            });
        let wrong = truths.find_map(|i| {
            let other = self.token_at(i.grant, event)?;
            let low = i.ordinal < own.ordinal && token <= other;
            let high = i.ordinal > own.ordinal && token >= other;
            (low || high).then_some((i, other, low))
        })?;
        let (other, its, low) = (self.name(wrong.0.client), self.figure(wrong.1), wrong.2);
        let (token, age) = (self.figure(token), if low { "earlier" } else { "later" });
        let why = lost_counter(self.run, event).map(|why| format!(" {why}")).unwrap_or_default();
        Some(format!(
            "Token {token} is out of order because {other} got the lock {age} with token {its}.{why}"
        ))
    }
}
