//! Lists the verdict's counts, each with its key and a short description.

use lockscope_core::run::Run;
use lockscope_core::sim::Micros;

use super::format::span;

/// One count of the verdict.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Count {
    /// The key in JSON and in assertions: `stale_accepted`.
    pub key: &'static str,
    /// The value. `None` if this count does not apply to the run.
    pub value: Option<u64>,
    /// A short description of the count.
    pub about: &'static str,
}

impl Count {
    /// Formats the value for display. Durations get a unit.
    pub fn text(&self) -> String {
        match self.value {
            None => "–".into(),
            Some(us) if self.key.ends_with("_us") => span(Micros(us)),
            Some(n) => n.to_string(),
        }
    }
}

/// All counts of a run's verdict, in the order of their documentation.
pub fn counts(run: &Run) -> Vec<Count> {
    let v = &run.judgement.verdict;
    let rows = [
        ("grants", Some(v.grants), "times a client got a lock, not counting renewals"),
        ("overlap_us", Some(v.overlap_us), "time with two or more holders at once"),
        (
            "double_grant",
            Some(v.double_grant),
            "times a client got the lock while another was entitled to it",
        ),
        ("broken_promises", Some(v.broken_promises), "leases that ended early"),
        ("outlived", Some(v.outlived), "times a client overran its lease"),
        (
            "stale_attempts",
            Some(v.stale_attempts),
            "stale writes (a newer holder already had the lock)",
        ),
        ("stale_accepted", Some(v.stale_accepted), "stale writes that were accepted"),
        ("stale_rejected", Some(v.stale_rejected), "stale writes that were rejected"),
        ("stale_pending", Some(v.stale_pending), "stale writes still pending at the end"),
        ("legit_rejected", Some(v.legit_rejected), "rejected requests from the current holder"),
        ("token_regress", v.token_regress, "tokens issued out of order"),
        ("corruption", Some(v.corruption), "operations that made the data inconsistent"),
        (
            "lost_updates",
            Some(v.lost_updates),
            "writes that overwrote an update without reading it",
        ),
        ("torn_sections", Some(v.torn_sections), "half-finished updates"),
        ("invariant_broken", v.invariant_broken, "times the data broke the invariant"),
        ("invariant_judged", v.invariant_judged, "times the invariant was checked"),
        ("duplicate_work", v.duplicate_work, "times a piece of work took effect again"),
        ("missed_work", v.missed_work, "pieces of work that nobody did"),
        ("lost_commits", Some(v.lost_commits), "commits that a failover lost"),
        ("final_broken", v.final_broken, "1 if the data breaks the final condition"),
        ("false_expiry", Some(v.false_expiry), "locks that expired while the holder was alive"),
        ("foreign_release", Some(v.foreign_release), "requests that deleted another client's lock"),
        ("silent_reacquire", Some(v.silent_reacquire), "locks taken without a proper request"),
        (
            "loss_unreported",
            Some(v.loss_unreported),
            "locks that a client lost and did not notice in time",
        ),
        (
            "orphan_us",
            Some(v.orphan_us),
            "time a client had a lock that it was not using, requesting or releasing",
        ),
        ("stalled", Some(v.stalled), "clients that wait or keep failing while no work gets done"),
        ("undecided", Some(v.undecided), "open questions and arithmetic errors"),
        ("renewal_failures", v.renewal_failures, "renewals that failed or timed out"),
    ];
    rows.map(|(key, value, about)| Count { key, value, about }).into()
}
