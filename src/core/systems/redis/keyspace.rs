//! The Redis keyspace: keys, values and expiry times. Callers pass the time in milliseconds of the
//! server's wall clock.

use std::collections::VecDeque;

use super::string::Text;
use crate::sim::{PagedTable, sort};

/// The value of a key.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum KeyValue {
    /// A string.
    Text(Text),
    /// A list. It exists so that a key can have the wrong type.
    List(VecDeque<Text>),
    /// A hash with one field: the owner of a re-entrant lock, and its hold count.
    Holds(Text, i64),
}

/// A key's value and expiry.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct KeyEntry {
    /// The value.
    pub value: KeyValue,
    /// The absolute expiry on the wall clock, or `None` for a persistent key.
    pub expires: Option<i64>,
}

impl KeyEntry {
    /// Whether the key has expired. A key still exists in the exact millisecond of its expiry.
    pub fn is_over(&self, now: i64) -> bool {
        self.expires.is_some_and(|end| now > end)
    }
}

/// All keys of a server, including expired keys that have not been deleted yet.
#[derive(Clone, Default, Debug)]
pub struct Keyspace {
    entries: PagedTable<Text, KeyEntry>,
    /// The keys that have an expiry, by that time.
    ends: PagedTable<(i64, Text), ()>,
    /// The key that `live_mut` has handed out last. Its expiry may have changed, so `ends` lacks it.
    lent: Option<Text>,
}

impl PartialEq for Keyspace {
    fn eq(&self, other: &Keyspace) -> bool {
        self.iter().eq(other.iter())
    }
}

impl Eq for Keyspace {}

impl Keyspace {
    /// A key's entry, even if it has expired.
    pub fn raw(&self, key: &Text) -> Option<&KeyEntry> {
        self.entries.get(key)
    }

    /// A key's entry, unless it has expired.
    pub fn live(&self, key: &Text, now: i64) -> Option<&KeyEntry> {
        self.raw(key).filter(|entry| !entry.is_over(now))
    }

    /// A key's mutable entry, unless it has expired.
    pub fn live_mut(&mut self, key: &Text, now: i64) -> Option<&mut KeyEntry> {
        self.take_back();
        let entry = self.entries.get_mut(key).filter(|entry| !entry.is_over(now))?;
        if let Some(end) = entry.expires {
            self.ends.remove(&(end, key.clone()));
        }
        self.lent = Some(key.clone());
        Some(entry)
    }

    fn take_back(&mut self) {
        if let Some(key) = self.lent.take()
            && let Some(end) = self.raw(&key).and_then(|entry| entry.expires)
        {
            self.ends.insert((end, key), ());
        }
    }

    /// Sets a key's entry, or deletes the key for `None`.
    pub fn put(&mut self, key: Text, entry: Option<KeyEntry>) -> Option<KeyEntry> {
        self.take_back();
        let end = entry.as_ref().and_then(|entry| entry.expires);
        let old = match entry {
            Some(entry) => self.entries.insert(key.clone(), entry),
            None => self.entries.remove(&key),
        };
        if let Some(end) = old.as_ref().and_then(|old| old.expires) {
            self.ends.remove(&(end, key.clone()));
        }
        if let Some(end) = end {
            self.ends.insert((end, key), ());
        }
        old
    }

    /// The number of keys, including expired ones.
    pub fn len(&self) -> usize {
        self.entries.len()
    }

    /// Whether there are no keys.
    pub fn is_empty(&self) -> bool {
        self.len() == 0
    }

    /// All keys in order.
    pub fn iter(&self) -> impl Iterator<Item = (&Text, &KeyEntry)> {
        self.entries.iter().map(|(key, entry)| (key, entry))
    }

    /// The earliest expiry of any key.
    pub fn earliest_end(&self) -> Option<i64> {
        let lent = self.lent.as_ref().and_then(|key| self.raw(key)?.expires);
        self.ends.iter().next().map(|((end, _), ())| *end).into_iter().chain(lent).min()
    }

    /// The keys that have expired, in order.
    pub(super) fn over(&mut self, now: i64) -> Vec<Text> {
        self.take_back();
        let ends = self.ends.iter().take_while(|((end, _), ())| now > *end);
        let mut keys = Vec::from_iter(ends.map(|((_, key), ())| key.clone()));
        sort(&mut keys);
        keys
    }

    /// The keys whose entries match the predicate.
    pub fn those(&self, holds: impl Fn(&KeyEntry) -> bool) -> Vec<Text> {
        self.iter().filter(|pair| holds(pair.1)).map(|pair| pair.0.clone()).collect()
    }

    /// A copy without expired keys, as a master loads it from a snapshot.
    #[must_use]
    pub fn without_over(&self, now: i64) -> Keyspace {
        let mut live = self.clone();
        for key in live.over(now) {
            live.put(key, None);
        }
        live
    }
}

/// A keyspace event. Replicas and files receive the key's new state. Subscribers receive the
/// event's name.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[allow(missing_docs, reason = "the names are those of the events")]
pub enum KeyEvent {
    Set,
    Expire,
    Del,
    Persist,
    Expired,
    Evicted,
    IncrBy,
    Append,
    LPush,
    RPush,
    RenameFrom,
    RenameTo,
    /// All keys were flushed. Subscribers are not notified.
    Flushed,
}

impl KeyEvent {
    /// Whether the event removes the key.
    pub const fn deletes(self) -> bool {
        matches!(
            self,
            KeyEvent::Del
                | KeyEvent::Expired
                | KeyEvent::Evicted
                | KeyEvent::RenameFrom
                | KeyEvent::Flushed
        )
    }
}
