//! The verdict in at most six words.

use lockscope_core::judge::{
    Ask, CellId, EventMeaning, Finding, Rejection, Stall, Testimony, Unmet, Work,
};
use lockscope_core::run::{NodeKind, Run};
use lockscope_core::sim::{EventId, Micros};

use super::account::Tone;
use super::format::{amount, count, one_line, span, tally, times};
use super::harm::Harm;
use super::ledger::Ledger;
use super::narrator::Narrator;
use super::result::{Ending, Headline};
use super::short_names::name_in_sentence;
use super::values::{cell_label, cell_value, named_rule};

const MOST_WORDS: usize = 6;
/// From this many clients on, the load on the service says more about a calm run than its data does.
const CROWD: usize = 5;
/// A lock that outlasts its use by less than this is not worth the verdict.
const NOTABLE_WAIT: Micros = Micros::from_secs(1);

/// The result of the events up to `last`, with the tone to show it in: `Lost update: 20 is gone`.
/// `headline` judges the same events, and `is_final` says that nothing can change that any more.
pub fn verdict_line(
    run: &Run,
    headline: &Headline,
    last: EventId,
    is_final: bool,
) -> (Tone, String) {
    let events = run.record.events.get(..=last.0 as usize).unwrap_or(&run.record.events);
    let narrator = Narrator { events, ..Narrator::of(run) };
    let ending = headline.ending;
    let word = headline.word.trim_end_matches('.');

    // The lesson's name for the broken rule is more specific than the judge's generic result.
    if let Some(rule) = named_rule(run).filter(|rule| rule.broken_at.is_some_and(|at| at <= last)) {
        return (ending.tone(), format!("Rule broken: {}", one_line(rule.name)));
    }
    let is_over = is_final && run.cut_off.is_empty();
    let (result, detail) = match headline.tone {
        Tone::Harm if ending == Ending::CountedTwice => (word, narrator.counted_twice()),
        Tone::Harm if ending == Ending::Duplicate => (word, narrator.repeats()),
        Tone::Harm if matches!(ending, Ending::Missed | Ending::CommitLost) => (word, None),
        Tone::Harm => narrator.short_harm(word),
        Tone::Fenced => match (narrator.has_retried(), is_over) {
            (true, true) => ("Safe", narrator.only_value()),
            (true, false) => ("Retry accepted", narrator.only_value()),
            (false, true) => ("Safe", Some("stale write rejected".into())),
            (false, false) => ("Stale write rejected", None),
        },
        Tone::Near => match ending {
            // A risk to the data is not the cause of a stall.
            Ending::Stalled(stall) if stall != Stall::Victim => (word, None),
            Ending::CannotTell | Ending::ArithmeticError => (word, None),
            Ending::NeverApplied => (word, narrator.only_value()),
            _ => (word, narrator.short_risk().map(String::from)),
        },
        Tone::Calm if narrator.has_rejected_duplicate() => {
            (word, Some("duplicate rejected".into()))
        }
        Tone::Calm if is_final && run.judgement.verdict.orphan_us >= NOTABLE_WAIT.0 => {
            let unused = span(Micros(run.judgement.verdict.orphan_us));
            let noun = run.names().wording.lock;
            let timed = format!("{noun} unused for {unused}");
            let fits = is_short(&format!("{word}: {timed}"));
            (word, Some(if fits { timed } else { format!("{noun} unused") }))
        }
        Tone::Calm if is_over => (word, narrator.load().or_else(|| narrator.only_value())),
        Tone::Calm => (word, None),
    };
    // A long name can leave no room for the detail.
    let both = detail.map(|detail| format!("{result}: {detail}"));
    (ending.tone(), both.filter(|both| is_short(both)).unwrap_or_else(|| result.into()))
}

fn is_short(words: &str) -> bool {
    words.split_whitespace().count() <= MOST_WORDS
}

impl Narrator<'_> {
    fn short_harm<'w>(&self, word: &'w str) -> (&'w str, Option<String>) {
        let mut lost = self.findings_so_far().filter(|f| matches!(f, Finding::LostUpdate { .. }));
        match (lost.next(), lost.count()) {
            (Some(finding), 0) => ("Lost update", self.what_is_gone(finding)),
            (Some(_), more) => {
                let writes = || format!("{} writes are gone", count(more + 1));
                ("Lost updates", Some(self.total_gone().unwrap_or_else(writes)))
            }
            (None, _) if self.findings_so_far().any(|f| matches!(f, Finding::Torn { .. })) => {
                (word, self.repeats())
            }
            (None, _) => (word, self.only_value().or_else(|| self.breach())),
        }
    }

    /// The value that has broken a rule last: `stock.seats is -1`. The line has no room for its bound.
    fn breach(&self) -> Option<String> {
        let breaches = Ledger::of(self.run).breaches;
        let last =
            self.findings_so_far().filter_map(|finding| breaches.get(&finding.event())).last()?;
        last.split(',').next().map(one_line)
    }

    /// The sum that the only cell lacks after several lost updates. Their count can mislead: one
    /// may erase two writes, or bring an erased one back.
    fn total_gone(&self) -> Option<String> {
        let (ledger, mut total) = (Ledger::of_sums(self.run), 0_i64);
        for lost in self.findings_so_far().filter(|f| matches!(f, Finding::LostUpdate { .. })) {
            total = match ledger.harm(self.run, lost)? {
                Harm::SumErased(sum, _) => total.checked_add(sum)?,
                Harm::SumSwapped { gone, back, .. } => {
                    total.checked_add(gone)?.checked_sub(back)?
                }
                _ => return None,
            };
        }
        (total != 0 && self.run.names().cells.len() == 1)
            .then(|| format!("{} is gone", amount(self.run, total)))
    }

    /// `job ran twice`, if any work was repeated.
    fn repeats(&self) -> Option<String> {
        self.duplicated().map(|(_, work, n)| match work.job {
            Work::UNNAMED => format!("done {}", times(n)),
            _ => format!("job ran {}", times(n)),
        })
    }

    /// The line has room for the sum or for its owner. A bare 1 would read as a count of updates.
    fn what_is_gone(&self, finding: &Finding) -> Option<String> {
        let harm = match Ledger::of_sums(self.run).harm(self.run, finding)? {
            Harm::SumErased(..=1, Some(owner)) => Harm::WriteErased(owner),
            Harm::SumErased(sum, _) => Harm::SumErased(sum, None),
            harm => harm,
        };
        Some(harm.words(self.run, &|client| name_in_sentence(self.run, client)))
    }

    /// `balance is 130`, if the run has one cell and somebody has written it.
    fn only_value(&self) -> Option<String> {
        let cell = (self.run.names().cells.len() == 1).then(|| cell_label(self.run, CellId(0)))?;
        // `seats is 3` would be bad grammar.
        let is = if cell.ends_with('s') { "=" } else { "is" };
        self.events.iter().rev().find_map(|event| match event.note()? {
            Testimony::Accept(_, write, ..) => {
                let shown = cell_value(self.run, CellId(0), write.value, self.now);
                let value = shown.unwrap_or_else(|| amount(self.run, write.value));
                Some(format!("{} {is} {value}", one_line(cell)))
            }
            _ => None,
        })
    }

    /// `45 notifications` or `325 lock requests`, if the clients are a crowd.
    fn load(&self) -> Option<String> {
        let clients = self.run.names().of_kind(NodeKind::Client).count();
        let notes = || self.events.iter().filter_map(|event| event.note());
        let notified = notes().filter(|note| matches!(note, Testimony::Wake(..))).count();
        let asked =
            notes().filter(|n| matches!(n, Testimony::Ask { ask: Ask::Acquire, .. })).count();
        match notified {
            _ if clients < CROWD => None,
            2.. => Some(tally(notified as u32, "notification")),
            _ => (asked > clients).then(|| tally(asked as u32, "lock request")),
        }
    }

    /// Whether the client whose stale write was rejected last has written since.
    fn has_retried(&self) -> bool {
        let rejections =
            self.findings_so_far().filter(|f| matches!(f, Finding::StaleRejected { .. }));
        let Some(rejected) = rejections.last().map(Finding::event) else { return false };
        let client = self.client(rejected);
        self.events.iter().skip(rejected.0 as usize).any(|event| {
            matches!(event.note(), Some(Testimony::Accept(op, ..)) if Some(op.section.client) == client)
        })
    }

    /// Whether a unique key has stopped a second write.
    fn has_rejected_duplicate(&self) -> bool {
        self.events.iter().any(|event| match event.note() {
            Some(Testimony::Reject(.., Rejection::Unmet(Unmet::Fresh))) => true,
            // Without a job, the key may be a lock's row, which stops a rival and no duplicate.
            Some(Testimony::Own(reported)) => {
                reported.spec.meaning == EventMeaning::Conflict && !self.run.names().jobs.is_empty()
            }
            _ => false,
        })
    }

    /// What came closest to harm.
    fn short_risk(&self) -> Option<&'static str> {
        let is_granted_twice =
            self.findings_so_far().any(|f| matches!(f, Finding::DoubleGrant { .. }));
        let ranked = self.findings_so_far().filter_map(|finding| match finding {
            Finding::StaleAccepted { .. } => Some((0, "stale write accepted")),
            // An overlap is the lock service's fault if it granted the lock twice. Otherwise a
            // client only believed that it still held the lock.
            Finding::Overlap { .. } if is_granted_twice => Some((1, "lock granted twice")),
            Finding::Overlap { .. } => Some((1, "a former holder kept working")),
            Finding::DoubleGrant { .. } => Some((2, "lock taken too early")),
            Finding::Broken { .. } => Some((3, "lease ended early")),
            Finding::Outlived { .. } => Some((4, "client overran its lease")),
            _ => None,
        });
        let unprotected = || self.unprotected_work().map(|_| "work without the lock");
        ranked.min().map(|(_, risk)| risk).or_else(unprotected)
    }
}
