//! What the library keeps for a program that makes ZooKeeper's calls itself.

use super::call_words::Pick;
use crate::judge::{Ask, Grant, LockId, Token};
use crate::sim::{Flow, Outcome, Table};
use crate::systems::ClientCx;
use crate::systems::zookeeper::observer::{COPY_OF_ZNODE, QueueObserver};
use crate::systems::zookeeper::path::{Path, number_of};
use crate::systems::zookeeper::protocol::Request;

/// What `pick` gives if no number fits. No znode has it.
pub(super) const NO_NUMBER: i64 = -1;

#[derive(Clone, Default, Debug)]
pub(super) struct NamedCalls {
    /// The program has made such a call, so `await` is its watcher's latch.
    pub is_used: bool,
    pub open: Vec<OpenCall>,
    /// The znodes that the client knows it has created, in the order in which it learned of them.
    pub created: Vec<Path>,
    /// The same by lock and sequence number, which is how a program names them. If a number repeats, it means the newest.
    pub by_number: Table<(LockId, i32), Path>,
    /// The znodes of the last listing.
    pub listed: Vec<Path>,
    pub listed_lock: Option<LockId>,
    /// What tells this session's znodes from all others, for `pick own`.
    pub guid: Option<String>,
    /// The watcher events that no `await` has consumed yet, oldest first.
    pub news: Vec<News>,
    /// The tasks that are blocked in `await`, each with its local variable if it uses `await as`.
    pub waiting: Vec<(usize, Option<usize>)>,
}

/// An event for a client's watcher.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum News {
    WatchFired,
    Disconnected,
    SessionExpired,
}

impl News {
    /// Returns the outcome of the `await` that receives this event. For `await as`, it also sets
    /// the local `into` to 1 if a watch fired, and to 0 otherwise.
    pub fn tell(self, cx: &mut ClientCx, into: Option<usize>) -> Outcome {
        if let Some(place) = into {
            cx.set_local(place, (self == News::WatchFired).into());
        }
        if self == News::SessionExpired { Outcome::Lost } else { Outcome::Ok }
    }
}

#[derive(Clone, Debug)]
pub(super) struct OpenCall {
    pub number: u64,
    pub task: usize,
    pub lock: LockId,
    pub request: Request,
    /// What the call means for the lock, if anything.
    pub ask: Option<Ask>,
    pub into: Option<usize>,
}

impl NamedCalls {
    pub fn task_of(&self, request: u64) -> Option<usize> {
        self.open.iter().find(|open| open.number == request).map(|open| open.task)
    }

    pub fn record_own_znode(&mut self, lock: LockId, path: &Path) {
        self.created.push(path.clone());
        if let Some(number) = number_of(path.name()) {
            self.by_number.insert((lock, number), path.clone());
        }
    }

    pub fn listed_with_guid(&self) -> Option<Path> {
        let guid = self.guid.as_ref()?;
        let with_guid = self.listed.iter().filter(|path| path.name().starts_with(guid));
        with_guid.min_by_key(|path| number_of(path.name())).cloned()
    }

    /// A `pick` sends nothing, so only this keeps a loop over a long listing within a run's limits.
    pub fn charge_scan(&self, cx: &mut ClientCx) {
        cx.charge_file_scan(COPY_OF_ZNODE * self.listed.len() as u64);
    }

    pub fn pick(&self, cx: &mut ClientCx, pick: &Pick) -> Flow {
        self.charge_scan(cx);
        let [below, above] = [&pick.below, &pick.above]
            .map(|bound| bound.as_ref().map(|bound| bound.eval(cx.locals())));
        let numbers = self.listed.iter().filter_map(|path| number_of(path.name())).map(i64::from);
        let fitting = numbers
            .filter(|n| below.is_none_or(|end| *n < end) && above.is_none_or(|end| *n > end));
        let picked = if pick.is_highest { fitting.max() } else { fitting.min() };
        cx.set_local(pick.into, picked.unwrap_or(NO_NUMBER));
        Flow::Done(if picked.is_some() { Outcome::Ok } else { Outcome::Refused })
    }

    /// Passes on what the watcher has heard. News that nobody waits for is kept for the next `await`.
    pub fn notify(&mut self, cx: &mut ClientCx, news: News) {
        self.waiting.retain(|(task, _)| cx.waits(*task));
        if self.is_used && self.waiting.is_empty() {
            self.news.push(news);
        }
        for (task, into) in std::mem::take(&mut self.waiting) {
            let outcome = news.tell(cx, into);
            cx.finish(task, outcome);
        }
    }

    /// The grant of the client's newest znode under this parent that has had one.
    pub fn grant(&self, cx: &mut ClientCx, lock: LockId) -> Option<(Grant, Option<Token>)> {
        self.created
            .iter()
            .rev()
            .find_map(|path| cx.observer::<QueueObserver>().grant_of(lock, path))
    }
}
