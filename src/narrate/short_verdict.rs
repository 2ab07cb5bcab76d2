//! The verdict in at most six words, and who holds the lock while there is no verdict yet.

use lockscope_core::judge::{
    Ask, BeliefEnd, Finding, Interval, IntervalKind, Stall, Testimony, Work,
};
use lockscope_core::run::{NodeKind, Run};
use lockscope_core::sim::{EventId, Micros, ProcId, What, sort};

use super::format::{and, capital, count, one_line, span, tally, times};
use super::harm::Harm;
use super::ledger::Ledger;
use super::narrator::Narrator;
use super::result::{Ending, Headline, Tone};

const MOST_WORDS: usize = 6;
/// From this many clients on, the load on the service says more about a calm run than its data does.
const CROWD: usize = 5;
/// A lock that outlasts its use by less than this is not worth the verdict.
const NOTABLE_WAIT: Micros = Micros::from_secs(1);

/// The result of the events up to `last`, with the tone to show it in: `Lost update: 20 is gone`.
/// `ending` and `headline` judge the same events, and `is_final` says that nothing can change that any more.
pub fn verdict_line(
    run: &Run,
    (ending, headline): (Ending, &Headline),
    last: EventId,
    is_final: bool,
) -> (Tone, String) {
    let events = run.record.events.get(..=last.0 as usize).unwrap_or(&run.record.events);
    let narrator = Narrator { events, ..Narrator::of(run) };
    let word = headline.word.trim_end_matches('.');
    let mut tone = headline.tone;
    let is_over = is_final && run.cut_off.is_empty();
    let mut clients = run.names().of_kind(NodeKind::Client);
    let is_stuck = is_over && clients.any(|client| has_unanswered_write(run, client));
    let (result, detail) = match headline.tone {
        // The lessons keep “duplicate work” for a repeat that leaves nothing to repair.
        Tone::Harm if ending == Ending::Duplicate => match narrator.counted_twice() {
            Some(sum) => ("Wrong data", Some(sum)),
            None => {
                tone = Tone::Near;
                (word, narrator.repeats())
            }
        },
        Tone::Harm if matches!(ending, Ending::Missed | Ending::CommitLost) => (word, None),
        Tone::Harm => narrator.short_harm(word),
        // “Safe” would hide that a write has never arrived.
        Tone::Fenced | Tone::Calm if is_stuck => {
            tone = Tone::Near;
            ("Write never applied", narrator.only_value())
        }
        Tone::Fenced => match (narrator.has_retried(), is_over) {
            (true, true) => ("Safe", narrator.only_value()),
            (true, false) => ("Retry accepted", narrator.only_value()),
            (false, true) => ("Safe", Some("stale write rejected".into())),
            (false, false) => ("Stale write rejected", None),
        },
        // A risk to the data is not the cause of a stall.
        Tone::Near if matches!(ending, Ending::Stalled(stall) if stall != Stall::Victim) => {
            (word, None)
        }
        Tone::Near if is_stuck && ending == Ending::NearMiss => {
            (word, Some("a write never arrived".into()))
        }
        Tone::Near => (word, narrator.short_risk().map(String::from)),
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
    (tone, both.filter(|both| is_short(both)).unwrap_or_else(|| result.into()))
}

/// Whether the last write of a client never arrives, for example because of a partition.
pub fn has_unanswered_write(run: &Run, client: ProcId) -> bool {
    let mut own = run.record.events.iter().rev().filter(|event| event.node == client);
    let last = own.find(|event| matches!(event.note(), Some(Testimony::Write(..))));
    last.is_some_and(|write| {
        matches!(write.what, What::Send(id, _) if run.record.message(id).delivered.is_none())
    })
}

fn is_short(words: &str) -> bool {
    words.split_whitespace().count() <= MOST_WORDS
}

/// Who holds a lock after the event `last`, and who only thinks so. Empty before the first grant.
pub fn holders(run: &Run, last: EventId, now: Micros) -> String {
    let noun = run.names().wording.lock;
    let narrator = Narrator::of(run);
    let begun = || run.judgement.intervals.iter().filter(|i| i.began <= last);
    let lasts = |i: &Interval| i.ended.map_or(i.open || now < i.to, |end| last < end);
    let open = |kind| begun().filter(move |i| i.kind == kind && lasts(i));
    let truths: Vec<_> = open(IntervalKind::Truth).collect();
    let is_stale = |i: &&Interval| !truths.iter().any(|t| (t.lock, t.client) == (i.lock, i.client));
    let stale: Vec<_> = open(IntervalKind::Belief).filter(is_stale).collect();
    // Of several locks, tell of the one that is in dispute or was taken last.
    let Some(lock) = stale.last().or(truths.last()).map(|i| i.lock) else {
        let free = if run.names().locks.len() > 1 {
            format!("All {noun}s are")
        } else {
            format!("The {noun} is")
        };
        return begun().next().map_or_else(String::new, |_| format!("{free} free."));
    };
    let clients = |intervals: &[&Interval]| {
        let mut all: Vec<_> =
            intervals.iter().filter(|i| i.lock == lock).map(|i| i.client).collect();
        sort(&mut all);
        all.dedup();
        all
    };
    let (holding, mistaken) = (clients(&truths), clients(&stale));
    let has = narrator.clause(&holding, "has", "have");
    if let ([holder], []) = (&holding[..], &mistaken[..]) {
        let (who, lock) = (narrator.short_label(*holder), narrator.lock(lock));
        let belief = begun().rfind(|i| i.kind == IntervalKind::Belief && i.client == *holder);
        let is_kept = |belief: &&Interval| truths.iter().any(|truth| truth.grant == belief.grant);
        let end = belief.filter(is_kept).and_then(|belief| belief.ended).filter(|end| *end <= last);
        let doubt = end.and_then(|end| run.record.event(end).note());
        if is_down(run, *holder, last) {
            return capital(&format!("{who} is down, but still has {lock}."));
        } else if matches!(doubt, Some(Testimony::Doubt(_, why)) if *why != BeliefEnd::Released) {
            return capital(&format!("{lock} is still in {who}’s name."));
        }
    }
    if mistaken.is_empty() {
        return capital(&format!("{has} {}.", narrator.lock(lock)));
    }
    let thinks = narrator.clause(&mistaken, "thinks it holds", "think they hold");
    let fact = if holding.is_empty() { "it is free".into() } else { has + " it" };
    capital(&format!("{thinks} the {noun}, but {fact}."))
}

fn is_down(run: &Run, node: ProcId, last: EventId) -> bool {
    let past = run.record.events.iter().take(last.0 as usize + 1).rev();
    let mut own = past.filter(|event| event.node == node).map(|event| &event.what);
    let latest = own.find(|what| matches!(what, What::Crash(_) | What::Restart | What::Send(..)));
    matches!(latest, Some(What::Crash(_)))
}

impl Narrator<'_> {
    /// `A has`, `A and B have`, `three clients have`.
    fn clause(&self, clients: &[ProcId], singular: &str, plural: &str) -> String {
        match *clients {
            [one] => format!("{} {singular}", self.short_label(one)),
            [one, other] => format!("{} {plural}", and(&[one, other].map(|c| self.short_label(c)))),
            _ => format!("{} clients {plural}", count(clients.len())),
        }
    }

    /// `A` for `Client A`. A bare number would read as a count, so `Client 1` stays.
    fn short_label(&self, client: ProcId) -> String {
        let label = self.name(client);
        let short = ["Client ", "Consumer "]
            .iter()
            .find_map(|role| label.strip_prefix(role))
            .filter(|rest| rest.starts_with(char::is_alphabetic));
        short.unwrap_or(&label).into()
    }

    fn short_harm<'w>(&self, word: &'w str) -> (&'w str, Option<String>) {
        let mut lost = self.findings_so_far().filter(|f| matches!(f, Finding::LostUpdate { .. }));
        match (lost.next(), lost.count()) {
            (Some(finding), 0) => ("Lost update", self.what_is_gone(finding)),
            (Some(_), more) => {
                ("Lost updates", Some(format!("{} writes are gone", count(more + 1))))
            }
            (None, _) if self.findings_so_far().any(|f| matches!(f, Finding::Torn { .. })) => {
                (word, self.repeats())
            }
            (None, _) => (word, self.only_value()),
        }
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
        Some(harm.words(self.run, &|client| self.short_label(client)))
    }

    /// `balance is 130`, if the run has one cell and somebody has written it.
    fn only_value(&self) -> Option<String> {
        let [cell] = self.run.names().cells.as_slice() else { return None };
        // `seats is 3` would be bad grammar.
        let is = if cell.ends_with('s') { "=" } else { "is" };
        self.events.iter().rev().find_map(|event| match event.note()? {
            Testimony::Accept(_, write, ..) => {
                Some(format!("{} {is} {}", one_line(cell), write.value))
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

    /// What came closest to harm.
    fn short_risk(&self) -> Option<&'static str> {
        let ranked = self.findings_so_far().filter_map(|finding| match finding {
            Finding::StaleAccepted { .. } => Some((0, "stale write accepted")),
            Finding::Overlap { .. } => Some((1, "two holders at once")),
            Finding::DoubleGrant { .. } => Some((2, "lock granted twice")),
            Finding::Broken { .. } => Some((3, "lease ended early")),
            Finding::Outlived { .. } => Some((4, "client overran its lease")),
            _ => None,
        });
        let unprotected = || self.unprotected_work().map(|_| "work without the lock");
        ranked.min().map(|(_, risk)| risk).or_else(unprotected)
    }
}
