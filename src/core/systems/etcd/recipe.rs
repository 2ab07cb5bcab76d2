//! The steps of taking a lock, without a network: each reply leads to the next request.
//!
//! Source: `clientv3/concurrency` (`mutex.go`, `election.go`, `key.go`) of etcd 3.4.23 and 3.5.1.

use super::protocol::{
    Compare, Error, Event, Field, Key, Keys, LeaseId, Op, Put, Range, Reply, Request, Response,
    Txn, Watch,
};

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Recipe {
    /// One key, which a transaction creates if it is missing. A loser may watch it.
    SingleKey { watches: bool },
    /// `concurrency.Mutex`: one key for each lease, and the oldest key holds the lock.
    Mutex,
    /// `concurrency.Election`: the same queue. A candidate always lists it.
    Election,
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) enum Stage {
    /// Creates the contender's key.
    Enter,
    /// Looks for the key just ahead.
    List,
    /// Waits for the deletion of this key, from this revision on.
    Watch(Key, i64),
    /// Reads the contender's own key again.
    Recheck,
}

pub(super) enum Progress {
    /// The watch has reported no deletion yet.
    Wait,
    /// The next stage has begun.
    Next,
    Won,
    Failed(Error),
}

/// One attempt to take a lock under one lease.
#[derive(Clone, Debug)]
pub(super) struct Contender {
    pub recipe: Recipe,
    /// Whether a contender that has waited makes sure that its own key still exists.
    rechecks: bool,
    prefix: Key,
    pub key: Key,
    pub lease: LeaseId,
    /// The create revision of the key, once the contender knows it.
    pub revision: i64,
    pub stage: Stage,
}

impl Contender {
    pub fn new(recipe: Recipe, rechecks: bool, name: &str, lease: LeaseId) -> Contender {
        let key = match recipe {
            Recipe::SingleKey { .. } => name.into(),
            Recipe::Mutex | Recipe::Election => format!("{name}/{lease:x}").into(),
        };
        let prefix = format!("{name}/").into();
        Contender { recipe, rechecks, prefix, key, lease, revision: 0, stage: Stage::Enter }
    }

    /// The request of the current stage. Repeating it is safe.
    pub fn request(&self) -> Request {
        let own = Op::Range(Range::of(Keys::One(self.key.clone())));
        let queue = Keys::Prefix(self.prefix.clone());
        let oldest = Range { sort: Field::Create, limit: 1, ..Range::of(queue) };
        match &self.stage {
            Stage::Enter => {
                let put = Put { key: self.key.clone(), lease: self.lease, ..Put::default() };
                let owner = (self.recipe == Recipe::Mutex).then_some(Op::Range(oldest));
                Request::Txn(Txn {
                    compare: vec![Compare::equal(&self.key, Field::Create, 0)],
                    success: [Op::Put(put)].into_iter().chain(owner.clone()).collect(),
                    failure: [own].into_iter().chain(owner).collect(),
                })
            }
            Stage::List => {
                let created = [0, self.revision - 1];
                Request::Op(Op::Range(Range { descending: true, created, ..oldest }))
            }
            Stage::Watch(key, from) => Request::Watch(Watch::new(Keys::One(key.clone()), *from)),
            Stage::Recheck => Request::Op(own),
        }
    }

    /// The request that gives up the lock, or the place in its queue.
    pub fn unlock(&self) -> Request {
        let delete = Op::Delete(Keys::One(self.key.clone()));
        let is_own = match self.revision {
            _ if self.recipe == Recipe::Mutex => return Request::Op(delete),
            0 => Compare::equal(&self.key, Field::Lease, self.lease),
            revision => Compare::equal(&self.key, Field::Create, revision),
        };
        Request::Txn(Txn { compare: vec![is_own], success: vec![delete], failure: Vec::new() })
    }

    pub fn hear(&mut self, reply: &Reply) -> Progress {
        let is_single = matches!(self.recipe, Recipe::SingleKey { .. });
        self.stage = match (&self.stage, &reply.response) {
            (_, Response::Error(error)) => return Progress::Failed(*error),
            (Stage::Enter, Response::Txn { responses, .. }) => {
                return self.entered(reply.revision, responses);
            }
            (Stage::List, listed) => match listed.first_key() {
                Some(ahead) => Stage::Watch(ahead.key.clone(), reply.revision),
                None if self.rechecks => Stage::Recheck,
                None => return Progress::Won,
            },
            (Stage::Watch(..), Response::Events(events)) if events.iter().any(Event::is_delete) => {
                if is_single {
                    Stage::Enter
                } else {
                    Stage::List
                }
            }
            (_, Response::Canceled(_)) => return Progress::Failed(Error::Compacted),
            (Stage::Recheck, own) if own.first_key().is_some() => return Progress::Won,
            (Stage::Recheck, _) => return Progress::Failed(Error::SessionExpired),
            _ => return Progress::Wait,
        };
        Progress::Next
    }

    /// A key with the contender's lease counts as its own, whichever task has created it.
    fn entered(&mut self, now: i64, responses: &[Response]) -> Progress {
        let existing = responses.first().and_then(Response::first_key);
        if existing.is_some_and(|kv| kv.lease != self.lease) {
            if self.recipe == (Recipe::SingleKey { watches: false }) {
                return Progress::Failed(Error::Locked);
            }
            if self.recipe == (Recipe::SingleKey { watches: true }) {
                self.stage = Stage::Watch(self.key.clone(), now + 1);
                return Progress::Next;
            }
        }
        self.revision = existing.map_or(now, |kv| kv.create_revision);
        let owner = responses.get(1).and_then(Response::first_key);
        let is_first = owner.is_some_and(|kv| kv.create_revision == self.revision);
        if is_first || matches!(self.recipe, Recipe::SingleKey { .. }) {
            return Progress::Won;
        }
        self.stage = Stage::List;
        Progress::Next
    }
}
