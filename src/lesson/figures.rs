//! The names and definitions of the verdict figures and metrics that assertions can use.

use lockscope_core::judge::Judgement;

/// A figure that assertions can name.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Figure {
    /// The key in JSON and in assertions.
    pub key: &'static str,
    /// True for a verdict figure, false for a metric.
    pub verdict: bool,
    /// A one-sentence definition.
    pub about: &'static str,
}

const fn verdict(key: &'static str, about: &'static str) -> Figure {
    Figure { key, verdict: true, about }
}

const fn metric(key: &'static str, about: &'static str) -> Figure {
    Figure { key, verdict: false, about }
}

/// All figures, in the order of the documentation. Spans are in microseconds.
pub const FIGURES: &[Figure] = &[
    verdict("grants", "Grants of a lock, not counting renewals and re-entries."),
    verdict(
        "overlap_us",
        "Time, summed over locks, in which several clients think they hold the \
        same lock in conflicting modes.",
    ),
    verdict(
        "double_grant",
        "Grants made while another client's conflicting lease should still have been valid.",
    ),
    verdict("broken_promises", "Leases that the lock service ended early."),
    verdict(
        "outlived",
        "Leases that a client overran: its operation arrived after the guaranteed time or its \
         release.",
    ),
    verdict(
        "stale_attempts",
        "Stale writes to cells, including duplicates. A write is stale if it arrives after another \
         client's newer, conflicting grant.",
    ),
    verdict("stale_accepted", "Stale writes that the resource accepted."),
    verdict("stale_rejected", "Stale writes that the resource rejected."),
    verdict("stale_pending", "Stale writes that were still undecided when the run ended."),
    verdict(
        "legit_rejected",
        "Operations that were rejected although their client held the lock and no newer grant \
         existed. A failed `where` or `insert` and an ended session do not count.",
    ),
    verdict(
        "token_regress",
        "Grants whose token was not higher than an earlier token of that lock.",
    ),
    verdict(
        "corruption",
        "Accepted operations with a result that the critical sections could not produce one after \
         another.",
    ),
    verdict(
        "lost_updates",
        "Writes that overwrote a value that their critical section had not read, except blind \
         writes made in turn.",
    ),
    verdict(
        "torn_sections",
        "Half-finished updates: critical sections in which only some writes were applied.",
    ),
    verdict("invariant_broken", "How many times the invariant became false."),
    verdict(
        "invariant_judged",
        "How many times the judge checked the invariant. It checks after each critical section, unless \
         another is still changing that data.",
    ),
    verdict(
        "duplicate_work",
        "Duplicate work: how often a job, a message or a retried statement took effect again.",
    ),
    verdict(
        "missed_work",
        "Jobs, messages and rows that nobody has handled at the end, and that no running client \
         is about to handle.",
    ),
    verdict("lost_commits", "Critical sections whose committed writes a failover lost."),
    verdict("final_broken", "1 if the final condition is false at the end, and 0 if it is true."),
    verdict(
        "false_expiry",
        "Locks that expired while the holder was alive and had not sent its release.",
    ),
    verdict("foreign_release", "Locks that another client's request removed."),
    verdict(
        "silent_reacquire",
        "Locks that a client got unasked, or by a `SET` without `NX` outside a script.",
    ),
    verdict(
        "loss_unreported",
        "Locks that a client lost while it thought it held them. It found out only after it had \
         acted, or never, or ignored the news.",
    ),
    verdict(
        "orphan_us",
        "Time in which a client held a lock, but did not think so and awaited no reply about \
         that grant. Such a client may still write.",
    ),
    verdict("stalled", "Clients that wait, keep failing or have given up while no work gets done."),
    verdict(
        "renewal_failures",
        "Renewals that the client did not see confirmed before the timeout. Those of Redis's \
         watchdog and the etcd, Kubernetes and DynamoDB libraries count too.",
    ),
    verdict("undecided", "Questions that the run leaves open, and arithmetic errors."),
    metric("attempts", "Acquire requests sent, including retries."),
    metric(
        "failed_attempts",
        "Acquire requests that were refused, got no answer in time or missed a quorum, and polls \
         that found the lock held.",
    ),
    metric("wait_us_p50", "The lower median of the waits for a granted lock, a row or a session."),
    metric("wait_us_p95", "The 95th percentile of the waits, by nearest rank."),
    metric("wait_us_max", "The longest of these waits."),
    metric("messages", "Messages sent, including heartbeats but not network duplicates."),
    metric("round_trips_to_acquire", "Requests of the first call that acquired a lock."),
    metric("wakeups", "Notifications to waiting clients, including grants from a queue."),
    metric(
        "releases",
        "Releases sent, without retries and some of a library's automatic clean-ups.",
    ),
    metric(
        "recovery_us",
        "The longest time from a holder's crash (or the first waiter, if later) to the next grant.",
    ),
    metric(
        "idle_us",
        "Time in which the lock was free although a client had asked for it. This includes the \
         request's trip to the lock service.",
    ),
    metric(
        "paused_us",
        "The total time for which whole processes were paused, suspended or frozen.",
    ),
];

/// The value of every figure, in the order of [`FIGURES`]. `None` if a figure does not apply.
pub fn figures(judgement: &Judgement) -> Vec<Option<u64>> {
    let (verdict, metrics) = (judgement.verdict.figures(), judgement.metrics.figures());
    let value = |f: &Figure| {
        let mut figures = if f.verdict { &verdict } else { &metrics }.iter();
        figures.find(|(key, _)| *key == f.key).and_then(|(_, value)| *value)
    };
    FIGURES.iter().map(value).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_figure_of_the_judge_is_described_and_none_besides() {
        let judgement = Judgement::default();
        let mut there: Vec<String> = Vec::new();
        let written = |tree: Result<serde_json::Value, _>| {
            tree.unwrap().as_object().unwrap().keys().cloned().collect::<Vec<_>>()
        };
        there.extend(written(serde_json::to_value(&judgement.verdict)));
        there.extend(written(serde_json::to_value(&judgement.metrics)));
        let named = judgement.verdict.figures().into_iter().chain(judgement.metrics.figures());
        let mut named: Vec<String> = named.map(|f| f.0.to_string()).collect();
        named.sort();
        let mut described: Vec<String> = FIGURES.iter().map(|f| f.key.to_string()).collect();
        there.sort();
        described.sort();
        assert_eq!(there, described);
        assert_eq!(there, named);
        assert!(FIGURES.iter().all(|f| f.about.ends_with('.')));
    }
}
