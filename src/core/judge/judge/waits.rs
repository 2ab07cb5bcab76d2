//! Measures the waits that no single request shows: a program's own retry loop, and a client that
//! keeps its place in a queue while it does something else.

use super::{Judge, Retry};
use crate::judge::ids::LockId;
use crate::judge::spans::Span;
use crate::judge::terms::Ask;
use crate::judge::testimony::Testimony;
use crate::sim::{Event, Micros, ProcId, What};

impl Judge {
    /// An attempt has failed. If another one follows, both belong to one wait.
    pub(super) fn will_retry(&mut self, lock: LockId, client: ProcId, (since, failed): Span) {
        self.retries.entry((lock, client)).or_insert(Retry { since, failed }).failed = failed;
    }

    pub(super) fn tries_again(&mut self, lock: LockId, client: ProcId, at: Micros) {
        if let Some(retry) = self.retries.get(&(lock, client)) {
            self.backoffs.entry(lock).or_default().push((client, (retry.failed, at)));
        }
    }

    /// Ends the waits of a client that turns to something else.
    pub(super) fn follow_waits(&mut self, event: &Event<Testimony>) {
        let client = event.node;
        let moves_on = matches!(event.what, What::Work(_) | What::Crash(_))
            || matches!(event.note(), Some(Testimony::Write(..) | Testimony::Believe(..)));
        let own = self.retries.keys().filter(|key| moves_on && key.1 == client);
        for key in Vec::from_iter(own.copied()) {
            self.retries.remove(&key);
        }
        let is_busy = matches!(event.what, What::Work(_) | What::Sleep(_));
        if is_busy && self.setup.single_task.contains(&client) {
            let open = self.requests.keys().filter(|key| (key.1, key.2) == (client, Ask::Acquire));
            for lock in Vec::from_iter(open.map(|key| key.0)) {
                if !self.is_unserved(lock) {
                    self.unattended.entry((lock, client)).or_insert(event.at);
                }
            }
        }
    }
}
