//! The Redis command engine: executes one command on a keyspace at a fixed wall-clock time.

use super::keyspace::{KeyEntry, KeyEvent, KeyValue, Keyspace};
use super::protocol::{
    Bounds, Command, Lifetime, Refusal, Reply, SetCommand, SetCondition, SetReply,
};
use super::string::Text;

/// A keyspace at the moment of a command.
#[derive(Debug)]
pub struct Engine<'a> {
    /// The keys.
    pub keys: &'a mut Keyspace,
    /// The wall clock, in milliseconds.
    pub now: i64,
    /// Whether accessing an expired key deletes it. A replica waits for its master's delete, but
    /// hides the key from readers.
    pub sweeps: bool,
    /// The error for a script's write, if the server refuses writes.
    pub refused: Option<Refusal>,
    /// Whether the server is out of memory.
    pub short: bool,
    /// Whether a key with an expiry in the past is not stored at all.
    pub stores_no_past: bool,
    /// The keyspace events so far, in order.
    pub changes: Vec<(Text, KeyEvent)>,
}

pub(super) type CommandResult = Result<Reply, Refusal>;

impl Engine<'_> {
    /// Executes a command on keys. Returns `None` for other commands.
    pub fn run(&mut self, command: &Command) -> Option<Reply> {
        let result = match command {
            Command::Get(key) => self.string(key).map(Reply::bulk),
            Command::Set(set) => self.set(set),
            Command::Del(keys) => {
                let gone = keys.iter().filter(|key| self.delete(key)).count();
                Ok(Reply::Number(gone as i64))
            }
            Command::Expire { key, life, only } => self.expire(key, *life, *only).map(Reply::yes),
            Command::Add(key, by) => self.add(key, *by).map(Reply::Number),
            _ => self.other_command(command)?,
        };
        Some(result.unwrap_or_else(Reply::Error))
    }

    /// Whether a script may write here.
    pub(super) fn may_write(&self) -> Result<(), Refusal> {
        self.refused.map_or(Ok(()), Err)
    }

    /// Whether a script may allocate memory.
    pub(super) fn may_grow(&self) -> Result<(), Refusal> {
        if self.short { Err(Refusal::Memory) } else { Ok(()) }
    }

    /// Deletes an expired key, if this server expires keys itself.
    pub(super) fn touch(&mut self, key: &Text) {
        if self.sweeps && self.keys.raw(key).is_some_and(|entry| entry.is_over(self.now)) {
            self.keys.put(key.clone(), None);
            self.changes.push((key.clone(), KeyEvent::Expired));
        }
    }

    pub(super) fn find(&mut self, key: &Text) -> Option<&KeyEntry> {
        self.touch(key);
        self.keys.live(key, self.now)
    }

    /// The string under a key.
    pub(super) fn string(&mut self, key: &Text) -> Result<Option<Text>, Refusal> {
        match self.find(key).map(|entry| &entry.value) {
            None => Ok(None),
            Some(KeyValue::Text(text)) => Ok(Some(text.clone())),
            Some(_) => Err(Refusal::WrongType),
        }
    }

    /// The absolute expiry for a lifetime. Fails if the time overflows.
    pub(super) fn end(&self, life: Lifetime) -> Result<Option<i64>, Refusal> {
        match life {
            Lifetime::Forever | Lifetime::Kept => Ok(None),
            Lifetime::For(ms) => self.now.checked_add(ms).map(Some).ok_or(Refusal::ExpireTime),
            Lifetime::Until(end) => Ok(Some(end)),
        }
    }

    pub(super) fn place(
        &mut self,
        key: &Text,
        value: KeyValue,
        expires: Option<i64>,
        what: KeyEvent,
    ) {
        self.keys.put(key.clone(), Some(KeyEntry { value, expires }));
        self.changes.push((key.clone(), what));
    }

    /// `SET` and its older forms.
    pub(super) fn set(&mut self, set: &SetCommand) -> CommandResult {
        let SetCommand { key, value, only, life, reply } = set;
        let end = self.end(*life)?;
        let old = match (reply, only) {
            // Comparing or returning the old value requires a string. Other forms replace any type.
            (SetReply::Old, _) | (_, SetCondition::Equal(_) | SetCondition::Unequal(_)) => {
                self.string(key)?
            }
            _ => None,
        };
        let there = self.find(key);
        let holds = match only {
            SetCondition::Always => true,
            SetCondition::Absent => there.is_none(),
            SetCondition::Present => there.is_some(),
            SetCondition::Equal(wanted) => old.as_ref() == Some(wanted),
            SetCondition::Unequal(other) => old.as_ref() != Some(other),
        };
        let end = if *life == Lifetime::Kept { there.and_then(|e| e.expires) } else { end };
        if holds && self.stores_no_past && end.is_some_and(|end| end <= self.now) {
            self.drop_as(key, KeyEvent::Expired);
        } else if holds {
            self.place(key, KeyValue::Text(value.clone()), end, KeyEvent::Set);
            if end.is_some() && *life != Lifetime::Kept {
                self.changes.push((key.clone(), KeyEvent::Expire));
            }
        }
        Ok(match reply {
            SetReply::Plain if holds => Reply::OK,
            SetReply::Plain => Reply::Nil,
            SetReply::Count => Reply::yes(holds),
            SetReply::Old => Reply::bulk(old),
        })
    }

    /// Deletes a key. Returns false if it does not exist.
    pub(super) fn delete(&mut self, key: &Text) -> bool {
        self.drop_as(key, KeyEvent::Del)
    }

    pub(super) fn drop_as(&mut self, key: &Text, what: KeyEvent) -> bool {
        let there = self.find(key).is_some();
        if there {
            self.keys.put(key.clone(), None);
            self.changes.push((key.clone(), what));
        }
        there
    }

    /// Sets a key's expiry. Returns false if the key is missing or a condition fails. An expiry in
    /// the past deletes the key.
    pub(super) fn expire(
        &mut self,
        key: &Text,
        life: Lifetime,
        only: Bounds,
    ) -> Result<bool, Refusal> {
        let Some(end) = self.end(life)? else { return Ok(false) };
        let (now, sweeps) = (self.now, self.sweeps);
        let Some(current) = self.find(key).map(|entry| entry.expires) else { return Ok(false) };
        let unfit = (only.absent && current.is_some())
            || (only.present && current.is_none())
            || (only.later && current.is_none_or(|current| end <= current))
            || (only.earlier && current.is_some_and(|current| end >= current));
        if unfit {
            return Ok(false);
        }
        if end <= now && sweeps {
            let what = if self.stores_no_past { KeyEvent::Expired } else { KeyEvent::Del };
            return Ok(self.drop_as(key, what));
        }
        if let Some(entry) = self.keys.live_mut(key, now) {
            entry.expires = Some(end);
        }
        self.changes.push((key.clone(), KeyEvent::Expire));
        Ok(true)
    }

    /// Adds to the number under a key and keeps its expiry.
    pub(super) fn add(&mut self, key: &Text, by: i64) -> Result<i64, Refusal> {
        let old = self.string(key)?.unwrap_or(Text::Number(0));
        let old = old.number().ok_or(Refusal::NotInteger)?;
        let sum = old.checked_add(by).ok_or(Refusal::Overflow)?;
        let expires = self.keys.live(key, self.now).and_then(|e| e.expires);
        self.place(key, KeyValue::Text(Text::Number(sum)), expires, KeyEvent::IncrBy);
        Ok(sum)
    }

    /// Runs an active expiry cycle, which deletes every expired key.
    pub fn sweep(&mut self) {
        for key in self.keys.over(self.now) {
            self.touch(&key);
        }
    }

    /// Evicts the keys with an expiry, or all keys.
    pub fn evict(&mut self, all: bool) {
        for key in self.keys.those(|entry| all || entry.expires.is_some()) {
            self.keys.put(key.clone(), None);
            self.changes.push((key, KeyEvent::Evicted));
        }
    }
}
