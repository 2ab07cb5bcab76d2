//! Spreads numbered jobs over all cores, and takes their results in order.

use std::collections::BTreeMap;
use std::ops::ControlFlow;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::sync::mpsc;
use std::thread;

/// Runs the jobs `0..count`, and passes each result to `take` until that breaks.
///
/// A simulated world cannot move between threads, so each thread calls `worker` to make its own.
/// The order makes the outcome independent of the number of cores.
pub fn in_order<T: Send, W: FnMut(usize) -> T>(
    count: usize,
    worker: impl Fn() -> W + Sync,
    mut take: impl FnMut(T) -> ControlFlow<()>,
) {
    let next = AtomicUsize::new(0);
    let cores = thread::available_parallelism().map_or(1, usize::from);
    thread::scope(|scope| {
        // Dropping the receiver ends each thread after its present job.
        let (send, results) = mpsc::channel();
        for _ in 0..cores.min(count) {
            let (send, next, worker) = (send.clone(), &next, &worker);
            scope.spawn(move || {
                let mut work = worker();
                loop {
                    let job = next.fetch_add(1, Ordering::Relaxed);
                    if job >= count || send.send((job, work(job))).is_err() {
                        return;
                    }
                }
            });
        }
        drop(send);
        let (mut early, mut due) = (BTreeMap::new(), 0);
        for (job, result) in results {
            early.insert(job, result);
            while let Some(result) = early.remove(&due) {
                due += 1;
                if take(result).is_break() {
                    return;
                }
            }
        }
    });
}

/// Applies `work` to each item, on all cores.
pub fn map<I: Sync, T: Send>(items: &[I], work: impl Fn(&I) -> T + Sync) -> Vec<T> {
    let mut results = Vec::with_capacity(items.len());
    let take = |result| {
        results.push(result);
        ControlFlow::Continue(())
    };
    in_order(items.len(), || |index| work(&items[index]), take);
    results
}
