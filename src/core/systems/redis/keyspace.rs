//! The Redis keyspace: keys, values and expiry times. Callers pass the time in milliseconds of the
//! server's wall clock.

use std::collections::VecDeque;

use super::string::Text;
use crate::sim::Table;

/// The value of a key.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum KeyValue {
    /// A string.
    Text(Text),
    /// A list. It exists so that a key can have the wrong type.
    List(VecDeque<Text>),
    /// A hash with one field: the owner of a re-entrant lock, and its hold count.
    #[doc(hidden)]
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
#[derive(Clone, PartialEq, Eq, Default, Debug)]
pub struct Keyspace(Table<Text, KeyEntry>);

impl Keyspace {
    /// A key's entry, even if it has expired.
    pub fn raw(&self, key: &Text) -> Option<&KeyEntry> {
        self.0.get(key)
    }

    /// A key's entry, unless it has expired.
    pub fn live(&self, key: &Text, now: i64) -> Option<&KeyEntry> {
        self.0.get(key).filter(|entry| !entry.is_over(now))
    }

    /// A key's mutable entry, unless it has expired.
    pub fn live_mut(&mut self, key: &Text, now: i64) -> Option<&mut KeyEntry> {
        self.0.get_mut(key).filter(|entry| !entry.is_over(now))
    }

    /// Sets a key's entry, or deletes the key for `None`.
    pub fn put(&mut self, key: Text, entry: Option<KeyEntry>) -> Option<KeyEntry> {
        match entry {
            Some(entry) => self.0.insert(key, entry),
            None => self.0.remove(&key),
        }
    }

    /// The number of keys, including expired ones.
    pub fn len(&self) -> usize {
        self.0.len()
    }

    /// Whether there are no keys.
    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// All keys in order.
    pub fn iter(&self) -> impl Iterator<Item = (&Text, &KeyEntry)> {
        self.0.iter()
    }

    /// The earliest expiry of any key.
    pub fn earliest_end(&self) -> Option<i64> {
        self.0.values().filter_map(|entry| entry.expires).min()
    }

    /// The keys whose entries match the predicate.
    pub fn those(&self, holds: impl Fn(&KeyEntry) -> bool) -> Vec<Text> {
        self.0.iter().filter(|pair| holds(pair.1)).map(|pair| pair.0.clone()).collect()
    }

    /// A copy without expired keys, as a master loads it from a snapshot.
    #[must_use]
    pub fn without_over(&self, now: i64) -> Keyspace {
        let live = self.0.iter().filter(|pair| !pair.1.is_over(now));
        Keyspace(live.map(|(key, entry)| (key.clone(), entry.clone())).collect())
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
