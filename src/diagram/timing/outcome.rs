//! How a whole run ends, in the few categories of an outcome band.

use lockscope_core::judge::{Ask, Testimony};
use lockscope_core::run::Run;
use lockscope_core::sim::Micros;
use lockscope_core::systems::Check;
use lockscope_narrate as narrate;
use lockscope_narrate::Ending;
use lockscope_narrate::account::{Account, Moment, Severity};
use lockscope_narrate::facts::RunFacts;

use super::server_facts::survives_failover_by_luck;

/// The categories of a band.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum OutcomeKind {
    /// Nothing went wrong.
    Safe,
    /// A client noticed by its own clock that its lock had run out, and did not write.
    Caught,
    /// The lock failed to protect the data, but the data is correct anyway.
    Lucky,
    /// The storage rejected a write.
    Rejected,
    /// The data is right, but some work did not get done.
    Stuck,
    /// The data is wrong, or work was done twice.
    Harm,
}

impl OutcomeKind {
    /// The category's name in class names and source files.
    pub const fn word(self) -> &'static str {
        match self {
            OutcomeKind::Safe => "safe",
            OutcomeKind::Caught => "caught",
            OutcomeKind::Lucky => "lucky",
            OutcomeKind::Rejected => "rejected",
            OutcomeKind::Stuck => "stuck",
            OutcomeKind::Harm => "harm",
        }
    }
}

/// How a run ends.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Outcome {
    /// The category.
    pub kind: OutcomeKind,
    /// The short label on the band, such as `A’s $10 lost`.
    pub label: String,
    /// The label for a narrow cell, such as `lost`.
    pub short_label: String,
}

impl Outcome {
    /// Sorts the verdict of a run into a category.
    pub fn of(run: &Run) -> Outcome {
        let (ending, facts) = (Ending::of(run), RunFacts::of(run));
        let verdict = || narrate::result(run).word.trim_end_matches('.').to_lowercase();
        let mut short_label = None;
        let (kind, label) = match ending {
            _ if narrate::named_rule(run).is_some_and(|rule| rule.broken_at.is_some()) => {
                (OutcomeKind::Harm, "rule broken".into())
            }
            _ if ending.severity() >= Severity::Waste => {
                let loss = lost_sum(&facts).map(|sum| sum + " lost");
                let is_loss =
                    loss.is_some() || matches!(ending, Ending::LostUpdate | Ending::CommitLost);
                short_label = is_loss.then_some("lost");
                (OutcomeKind::Harm, loss.unwrap_or_else(verdict))
            }
            Ending::Rejected | Ending::RejectedByLuck | Ending::HolderRejected => {
                short_label = Some("rejected");
                let client =
                    facts.first_rejection().map(|(_, client)| narrate::short_name(run, client));
                (OutcomeKind::Rejected, client.map_or_else(verdict, |name| name + " rejected"))
            }
            Ending::NoHolder(_) => (OutcomeKind::Stuck, "no lock".into()),
            Ending::Stalled(_)
            | Ending::NeverApplied
            | Ending::CannotTell
            | Ending::ArithmeticError => (OutcomeKind::Stuck, verdict()),
            Ending::Safe if all_clients_are_down(run) => (OutcomeKind::Stuck, verdict()),
            Ending::Safe | Ending::NearMiss
                if has_noticed_expiry(run) && run.judgement.verdict.stale_attempts == 0 =>
            {
                (OutcomeKind::Caught, "caught".into())
            }
            Ending::Safe if !survives_failover_by_luck(run) => (OutcomeKind::Safe, "safe".into()),
            Ending::Harmless | Ending::NearMiss if guards_reads_too(run) => {
                (OutcomeKind::Safe, "safe".into())
            }
            _ => (OutcomeKind::Lucky, "lucky".into()),
        };
        Outcome { kind, short_label: short_label.unwrap_or(&label).into(), label }
    }
}

/// The owner and amount that a lost update erased, as in `A’s $10`, or `A’s update` for a
/// withdrawal. `None` unless the run has exactly one lost update.
pub(super) fn lost_sum(facts: &RunFacts) -> Option<String> {
    let (run, (sum, owner)) = (facts.run, facts.erased_sum()?);
    let lost = if sum < 0 { "update".into() } else { narrate::amount(run, sum) };
    Some(format!("{}’s {lost}", narrate::short_name(run, owner)))
}

/// The deposit that a run's only lost update erased, as in `$10`.
pub fn lost_deposit(run: &Run) -> Option<String> {
    RunFacts::of(run)
        .erased_sum()
        .filter(|(sum, _)| *sum > 0)
        .map(|(sum, _)| narrate::amount(run, sum))
}

/// Whether the storage rejects every write that follows another client's read or write. A stale
/// write that it accepts then does no harm, and that takes no luck.
fn guards_reads_too(run: &Run) -> bool {
    let is_guarded = |at| match run.check_at(at) {
        Check::Version => true,
        Check::Claim | Check::LastClaim => claims_before_each_read(run),
        Check::TOKEN => run.has_ordered_tokens() && run.setting_at("resource.reads", at) == "token",
        _ => false,
    };
    run.judgement.verdict.double_grant == 0 && is_guarded(Micros::ZERO) && is_guarded(run.end)
}

fn claims_before_each_read(run: &Run) -> bool {
    let mut claimed = Vec::new();
    run.record.events.iter().all(|event| match event.note() {
        Some(Testimony::Mark(op)) => {
            claimed.push(op.section);
            true
        }
        Some(Testimony::Serve(op, ..)) => claimed.contains(&op.section),
        _ => true,
    })
}

fn all_clients_are_down(run: &Run) -> bool {
    let account = Account::at(run, Moment::at(run, run.end));
    account.clients().all(|client| account.node(client).is_down())
}

/// Whether a client's check has failed, or a client has discarded a majority that came too late.
fn has_noticed_expiry(run: &Run) -> bool {
    run.record.events.iter().any(|event| match event.note() {
        Some(Testimony::Check(_, passes, _)) => !passes,
        Some(Testimony::Count(_, Ask::Acquire, ballot, _, None)) => ballot.carried(),
        _ => false,
    })
}
