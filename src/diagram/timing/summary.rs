//! Says how a whole run ends and why, for the caption under the stage's timing diagram.

use lockscope_core::judge::{Rejection, Testimony, TruthEnd};
use lockscope_core::run::Run;
use lockscope_core::sim::{EventId, Micros};
use lockscope_narrate::facts::{Access, AccessKind, PassedCheck, RunFacts};
use lockscope_narrate::{self as narrate, Tone, short_name};

use super::clients::in_hundredths;
use super::lengths::Lengths;
use super::outcome::{Outcome, OutcomeKind, lost_sum};
use super::server_facts::survives_failover_by_luck;

/// A write that arrives at most this long after the next holder's read has only just missed it.
const JUST_AFTER: Micros = Micros::from_millis(5);

const COPY_IN_TIME: &str = "The holder began to work before the replica had its key. \
    An earlier failover would have lost the lock.";

/// How a whole run ends.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Summary {
    /// The colour of the title.
    pub tone: Tone,
    /// The result.
    pub title: String,
    /// The explanation. Empty if the run matches none of the simple explanations in this file.
    pub text: String,
}

impl Lengths {
    /// Summarises a run of this scenario, whatever length the fault has in it.
    pub fn summary(&self, run: &Run) -> Summary {
        let facts = &RunFacts::of(run);
        let (tone, title, text) = match Outcome::of(run).kind {
            OutcomeKind::Harm => {
                let title = lost_sum(facts).map(|sum| format!("{sum} is lost."));
                (Tone::Harm, title.unwrap_or_else(|| verdict(run)), why_lost(facts))
            }
            OutcomeKind::Rejected => match rejection(facts) {
                Some((title, text)) => (Tone::Fenced, title, text),
                None => (Tone::Fenced, verdict(run), None),
            },
            OutcomeKind::Caught => {
                let text = "The client checks its clock, and sees that its lock has run out.";
                (Tone::Fenced, "No harm is done.".into(), Some(text.into()))
            }
            OutcomeKind::Lucky => {
                let elsewhere = |safe| format!("{safe} The near miss is elsewhere in the run.");
                let text = why_lucky(facts).or_else(|| self.write_without_lock(facts));
                let text =
                    text.or_else(|| survives_failover_by_luck(run).then(|| COPY_IN_TIME.into()));
                let text = text.or_else(|| self.why_safe(facts).map(elsewhere));
                (Tone::Near, "Lucky: no harm is done.".into(), text.or_else(|| Some(verdict(run))))
            }
            OutcomeKind::Stuck => (Tone::Near, verdict(run), None),
            OutcomeKind::Safe => {
                // Behind a storage that checks reads too, a stale write can be safe.
                let text = self.why_safe(facts).or_else(|| why_lucky(facts));
                (
                    Tone::Calm,
                    "No harm is done.".into(),
                    text.or_else(|| self.write_without_lock(facts)),
                )
            }
        };
        Summary { tone, title, text: text.unwrap_or_default() }
    }

    /// Summarises the run with the shortest harmful length, and explains why it is that length.
    pub fn summary_of_boundary(&self, run: &Run, length: Micros) -> Summary {
        let Summary { tone, title, text } = self.summary(run);
        let lead =
            format!("The shortest harmful {} is {}.", self.noun(), unbroken(narrate::span(length)));
        let text = self.why_this_long(&RunFacts::of(run), length).unwrap_or(text);
        Summary { tone, title: format!("{lead} {title}"), text }
    }

    /// Explains, as a sum of durations, why a fault of this length is the shortest that loses an
    /// update. `None` unless the faulty client's write arrives just after the next holder has read.
    fn why_this_long(&self, facts: &RunFacts, length: Micros) -> Option<String> {
        let (run, [last, lost]) = (facts.run, facts.lost_update()?);
        let read = facts.read_behind(last).filter(|read| read.event < lost.event)?.at;
        let hold = facts.hold_at(self.client, self.origin)?;
        if lost.client != self.client
            || last.client == self.client
            || lost.at.since(read) > JUST_AFTER
        {
            return None;
        }
        let [slow, next] = [lost, last].map(|write| short_name(run, write.client));
        let ending = hold.ended.and_then(|event| run.record.event(event).note());
        let is_released = matches!(ending, Some(Testimony::Free(_, TruthEnd::Released)));
        (hold.to <= read).then(|| {
            format!(
                "{slow} {} the lock {} after the {} begins, and {next} reads {} later. \
                 Subtract the {} that {slow} still needs to finish and write.",
                if is_released { "releases" } else { "loses" },
                about(hold.to.since(self.origin)),
                self.noun(),
                about(read.since(hold.to)),
                about(lost.at.since(self.origin.plus(length))),
            )
        })
    }

    /// When the lock ends that the client holds as the fault begins, and the client's next write.
    fn lock_end_and_write<'f>(&self, facts: &'f RunFacts) -> Option<(Micros, &'f Access)> {
        let write = facts.writes_from(self.origin).find(|write| write.client == self.client)?;
        Some((facts.hold_at(self.client, self.origin)?.to, write))
    }

    fn why_safe(&self, facts: &RunFacts) -> Option<String> {
        let (lock_ends, write) = self.lock_end_and_write(facts)?;
        let name = short_name(facts.run, self.client);
        (write.at < lock_ends)
            .then(|| format!("{name} still holds the lock when its write arrives."))
    }

    /// Explains a harmless write that arrives after its client has lost the lock, but before
    /// anybody else gets it. `None` in any other case.
    fn write_without_lock(&self, facts: &RunFacts) -> Option<String> {
        let (lock_ends, write) = self.lock_end_and_write(facts)?;
        let is_taken = facts.holds().any(|hold| (lock_ends..=write.at).contains(&hold.from));
        (lock_ends <= write.at && !is_taken).then(|| {
            let name = short_name(facts.run, self.client);
            format!("{name} has lost the lock, but its write arrives before anybody else gets it.")
        })
    }
}

/// The verdict, worded as in the line under a lesson's pictures.
fn verdict(run: &Run) -> String {
    let last = EventId(run.record.events.len().saturating_sub(1) as u32);
    let (_, line) = narrate::verdict_line(run, &narrate::result(run), last, true);
    line + "."
}

fn why_lost(facts: &RunFacts) -> Option<String> {
    let [last, lost] = facts.lost_update().filter(|[last, lost]| last.client != lost.client)?;
    let [writer, loser] = [last, lost].map(|write| short_name(facts.run, write.client));
    let [new, old] = [last.value?, lost.value?]
        .map(|value| narrate::pictured_value(facts.run, last.cell, value, last.at));
    Some(if last.is_stale {
        format!("{writer}’s stale write arrives after {loser}’s, and replaces {old} with {new}.")
    } else {
        facts.read_behind(last).filter(|read| read.event < lost.event)?;
        format!(
            "{writer} reads before {loser}’s write arrives, and then replaces {old} with {new}."
        )
    })
}

/// Explains a harmless stale write: it arrives before another client accesses the cell, and that
/// client then reads its value. `None` in any other case.
fn why_lucky(facts: &RunFacts) -> Option<String> {
    let run = facts.run;
    let stale =
        facts.accesses.iter().find(|write| write.is_stale && write.rejection().is_none())?;
    let [writer, next] =
        [stale, facts.next_read(stale)?].map(|access| short_name(run, access.client));
    let value = narrate::pictured_value(run, stale.cell, stale.value?, stale.at);
    let passes = match PassedCheck::of(run, stale.event) {
        Some(PassedCheck::Token(token)) => {
            format!(
                "The storage has seen no token above {} yet, and accepts it. ",
                narrate::figure(run.names(), token)
            )
        }
        Some(PassedCheck::Version) => {
            "The version has not changed yet, so the storage accepts it. ".into()
        }
        None => "So ".into(),
    };
    Some(format!(
        "{writer}’s stale write arrives before {next}’s first read. {passes}{next} reads {value}, and builds on it."
    ))
}

/// The title for the first rejection, and its reason.
fn rejection(facts: &RunFacts) -> Option<(String, Option<String>)> {
    let (run, access) = (facts.run, facts.access(facts.first_rejection()?.0)?);
    let client = short_name(run, access.client);
    let figure = |token| narrate::figure(run.names(), token);
    let reason = match (access.rejection()?, access.token) {
        (Rejection::Lower(highest), Some(token)) => Some(format!(
            "It carries {}, and the storage has already seen {}.",
            figure(token),
            figure(highest)
        )),
        (Rejection::Version, _) => Some(format!("The value has changed since {client} read it.")),
        _ => None,
    };
    let request = if access.kind == AccessKind::Write { "write" } else { "request" };
    Some((format!("The storage rejects {client}’s {request}."), reason))
}

/// Formats a duration for a sentence: rounded to 10 ms, with a non-breaking space.
fn about(length: Micros) -> String {
    unbroken(in_hundredths(length))
}

/// Keeps a number on one line with its unit.
fn unbroken(duration: String) -> String {
    duration.replace(' ', "\u{a0}")
}
