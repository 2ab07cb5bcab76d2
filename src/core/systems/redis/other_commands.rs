//! The Redis commands that no lock library sends. Programs and transcripts name them.

use std::collections::VecDeque;

use super::commands::{CommandResult, Engine};
use super::config::{Config, ConfigParameter, Notify, Policy};
use super::connection::{Caller, Connection};
use super::keyspace::{KeyEvent, KeyValue};
use super::protocol::{Bounds, Command, Lifetime, Packet, Refusal, Reply, SetCondition};
use super::server::Server;
use super::string::Text;
use crate::sim::{ConnId, Cx};
use crate::systems::{Body, Locks};

impl Engine<'_> {
    /// Executes the remaining key commands. Returns `None` for other commands.
    pub(super) fn other_command(&mut self, command: &Command) -> Option<CommandResult> {
        Some(match command {
            Command::GetMany(keys) => {
                Ok(Reply::Array(keys.iter().map(|k| self.string_or_nil(k)).collect()))
            }
            Command::SetMany(pairs, only) => Ok(self.set_many(pairs, only)),
            Command::GetDel(key) => self.string(key).map(|old| {
                self.delete(key);
                Reply::bulk(old)
            }),
            Command::GetEx(key, life) => self.get_and_expire(key, life.as_ref()),
            Command::Append(key, more) => self.append(key, more),
            Command::DelIf(key, only) => self.delete_if(key, only),
            Command::Exists(keys) => {
                let there = keys.iter().filter(|key| self.find(key).is_some()).count();
                Ok(Reply::Number(there as i64))
            }
            Command::Left { key, seconds, absolute } => Ok(self.left(key, *seconds, *absolute)),
            Command::Persist(key) => Ok(Reply::yes(self.persist(key))),
            Command::Type(key) => Ok(Reply::Word(match self.find(key).map(|e| &e.value) {
                None => "none",
                Some(KeyValue::Text(_)) => "string",
                Some(KeyValue::List(_)) => "list",
                Some(KeyValue::Holds(..)) => "hash",
            })),
            Command::Strlen(key) => {
                self.string(key).map(|text| Reply::Number(text.map_or(0, |t| t.bytes())))
            }
            Command::Push { key, values, left, only_present } => {
                self.push(key, values, *left, *only_present)
            }
            Command::ListLen(key) => match self.find(key).map(|e| &e.value) {
                None => Ok(Reply::Number(0)),
                Some(KeyValue::List(list)) => Ok(Reply::Number(list.len() as i64)),
                Some(KeyValue::Text(_) | KeyValue::Holds(..)) => Err(Refusal::WrongType),
            },
            Command::Rename { from, to, only_absent } => self.rename(from, to, *only_absent),
            Command::DbSize => Ok(Reply::Number(self.keys.len() as i64)),
            Command::Flush => Ok(self.flush()),
            Command::Ping => Ok(Reply::Word("PONG")),
            Command::Malformed { refusal, .. } => Err(*refusal),
            _ => return None,
        })
    }

    fn flush(&mut self) -> Reply {
        for key in self.keys.those(|_| true) {
            self.keys.put(key.clone(), None);
            self.changes.push((key, KeyEvent::Flushed));
        }
        Reply::OK
    }

    fn string_or_nil(&mut self, key: &Text) -> Reply {
        self.string(key).map_or(Reply::Nil, Reply::bulk)
    }

    fn set_many(&mut self, pairs: &[(Text, Text)], only: &SetCondition) -> Reply {
        let taken = pairs.iter().filter(|pair| self.find(&pair.0).is_some()).count();
        let holds = *only != SetCondition::Absent || taken == 0;
        if holds {
            for (key, value) in pairs {
                self.place(key, KeyValue::Text(value.clone()), None, KeyEvent::Set);
            }
        }
        if *only == SetCondition::Absent { Reply::yes(holds) } else { Reply::OK }
    }

    fn get_and_expire(
        &mut self,
        key: &Text,
        life: Result<&Option<Lifetime>, &Refusal>,
    ) -> CommandResult {
        if let (Ok(Some(life)), true) = (life, self.stores_no_past) {
            // Valkey validates the time first.
            self.end(*life)?;
        }
        let old = self.string(key)?;
        if old.is_none() {
            return Ok(Reply::Nil);
        }
        match *life.map_err(|refusal| *refusal)? {
            None => {}
            Some(Lifetime::Forever | Lifetime::Kept) => {
                self.persist(key);
            }
            Some(life) => {
                self.expire(key, life, Bounds::default())?;
            }
        }
        Ok(Reply::bulk(old))
    }

    fn append(&mut self, key: &Text, more: &Text) -> CommandResult {
        let old = self.string(key)?;
        let expires = self.keys.live(key, self.now).and_then(|e| e.expires);
        let text = match old {
            None => more.clone(),
            Some(old) => Text::new(&format!("{old}{more}")),
        };
        let length = text.bytes();
        self.place(key, KeyValue::Text(text), expires, KeyEvent::Append);
        Ok(Reply::Number(length))
    }

    fn delete_if(&mut self, key: &Text, only: &SetCondition) -> CommandResult {
        let holds = match (only, self.string(key)?) {
            (SetCondition::Equal(wanted), Some(held)) => held == *wanted,
            (SetCondition::Unequal(other), Some(held)) => held != *other,
            _ => false,
        };
        Ok(Reply::yes(holds && self.delete(key)))
    }

    fn left(&mut self, key: &Text, seconds: bool, absolute: bool) -> Reply {
        let now = self.now;
        Reply::Number(match self.find(key).map(|entry| entry.expires) {
            None => -2,
            Some(None) => -1,
            Some(Some(end)) => {
                let ms = if absolute { end } else { end.saturating_sub(now).max(0) };
                if seconds { ms.saturating_add(500) / 1_000 } else { ms }
            }
        })
    }

    fn persist(&mut self, key: &Text) -> bool {
        self.touch(key);
        let held = self.keys.live_mut(key, self.now).and_then(|entry| entry.expires.take());
        if held.is_some() {
            self.changes.push((key.clone(), KeyEvent::Persist));
        }
        held.is_some()
    }

    fn push(
        &mut self,
        key: &Text,
        values: &[Text],
        left: bool,
        only_present: bool,
    ) -> CommandResult {
        self.touch(key);
        let there = self.keys.live(key, self.now);
        let expires = there.and_then(|entry| entry.expires);
        let mut list = match there.map(|entry| &entry.value) {
            Some(KeyValue::Text(_) | KeyValue::Holds(..)) => return Err(Refusal::WrongType),
            Some(KeyValue::List(list)) => list.clone(),
            None if only_present => return Ok(Reply::Number(0)),
            None => VecDeque::new(),
        };
        for value in values.iter().cloned() {
            if left {
                list.push_front(value);
            } else {
                list.push_back(value);
            }
        }
        let length = list.len() as i64;
        let what = if left { KeyEvent::LPush } else { KeyEvent::RPush };
        self.place(key, KeyValue::List(list), expires, what);
        Ok(Reply::Number(length))
    }

    fn rename(&mut self, from: &Text, to: &Text, only_absent: bool) -> CommandResult {
        let entry = self.find(from).cloned().ok_or(Refusal::NoKey)?;
        if only_absent && self.find(to).is_some() {
            return Ok(Reply::Number(0));
        }
        if from != to {
            self.keys.put(from.clone(), None);
            self.keys.put(to.clone(), Some(entry));
            self.changes.push((from.clone(), KeyEvent::RenameFrom));
            self.changes.push((to.clone(), KeyEvent::RenameTo));
        }
        Ok(if only_absent { Reply::Number(1) } else { Reply::OK })
    }
}

impl Server {
    /// Executes pub/sub and configuration commands, and returns their optional reply. Returns
    /// `None` for other commands.
    pub(super) fn other_command(
        &mut self,
        cx: &mut Cx<'_, Locks>,
        caller: Caller,
        command: &Command,
    ) -> Option<Option<Reply>> {
        Some(match command {
            Command::Subscribe(channels, patterns) => {
                confirm(cx, caller.conn, self.session(caller).subscribe(channels, *patterns))
            }
            Command::Unsubscribe(channels, patterns) => {
                confirm(cx, caller.conn, self.session(caller).unsubscribe(channels, *patterns))
            }
            Command::Ping if self.session(caller).listens() => {
                let words = ["pong", ""].map(|word| Reply::Bulk(Text::Word(word.into())));
                Some(Reply::Array(words.to_vec()))
            }
            Command::Publish(channel, message) => {
                Some(Reply::Number(self.publish(cx, channel, message)))
            }
            Command::Configure(settings) => Some(self.configure(cx, settings)),
            Command::ActiveExpire(on) => {
                self.config.active_expire = *on;
                self.plan_sweep(cx);
                Some(Reply::OK)
            }
            _ => return None,
        })
    }

    /// Sends keyspace notifications to subscribers.
    pub(super) fn notify(&mut self, cx: &mut Cx<'_, Locks>, changes: &[(Text, KeyEvent)]) {
        if self.config.notify != Notify::default() {
            for (key, what) in changes {
                self.notify_of(cx, key, *what);
            }
        }
    }

    /// Publishes one keyspace event on the configured channels.
    fn notify_of(&mut self, cx: &mut Cx<'_, Locks>, key: &Text, what: KeyEvent) {
        let (kind, word) = match what {
            KeyEvent::Set => (Notify::STRING, "set"),
            KeyEvent::IncrBy => (Notify::STRING, "incrby"),
            KeyEvent::Append => (Notify::STRING, "append"),
            KeyEvent::LPush => (Notify::LIST, "lpush"),
            KeyEvent::RPush => (Notify::LIST, "rpush"),
            KeyEvent::Expire => (Notify::GENERIC, "expire"),
            KeyEvent::Del => (Notify::GENERIC, "del"),
            KeyEvent::Persist => (Notify::GENERIC, "persist"),
            KeyEvent::RenameFrom => (Notify::GENERIC, "rename_from"),
            KeyEvent::RenameTo => (Notify::GENERIC, "rename_to"),
            KeyEvent::Expired => (Notify::EXPIRED, "expired"),
            KeyEvent::Evicted => (Notify::EVICTED, "evicted"),
            KeyEvent::Flushed => return,
        };
        let notify = self.config.notify;
        if !notify.has(kind) {
            return;
        }
        if notify.has(Notify::KEYSPACE) {
            let channel = Text::new(&format!("__keyspace@0__:{key}"));
            self.publish(cx, &channel, &Text::Word(word.into()));
        }
        if notify.has(Notify::KEYEVENT) {
            let channel = Text::new(&format!("__keyevent@0__:{word}"));
            self.publish(cx, &channel, key);
        }
    }

    pub(super) fn publish(
        &mut self,
        cx: &mut Cx<'_, Locks>,
        channel: &Text,
        message: &Text,
    ) -> i64 {
        let mut heard = 0;
        let word = |word: &str| Text::Word(word.into());
        for session in &self.sessions {
            let exact = session.channels.iter().filter(|c| *c == channel).map(|_| None);
            let fits = session.patterns.iter().filter(|pattern| matches(pattern, channel));
            for pattern in exact.chain(fits.map(Some)) {
                heard += 1;
                let mut parts = match pattern {
                    None => vec![word("message")],
                    Some(pattern) => vec![word("pmessage"), pattern.clone()],
                };
                parts.extend([channel.clone(), message.clone()]);
                let push = Reply::Array(parts.into_iter().map(Reply::Bulk).collect());
                let note = self.witness.wakes(channel, session.peer);
                cx.send(session.conn, Body::new("message", 0, Packet::Push(push)), note);
            }
        }
        heard
    }

    fn configure(&mut self, cx: &mut Cx<'_, Locks>, settings: &[ConfigParameter]) -> Reply {
        for setting in settings {
            if matches!(setting, ConfigParameter::AppendOnly(true))
                && !self.config.persistence.append_only
            {
                self.files.rewrite(&self.keys);
            }
            self.config.set(setting);
        }
        self.plan_save(cx);
        self.make_room(cx);
        Reply::OK
    }

    /// Evicts keys when out of memory. Key sizes are not modelled, so any memory limit counts as
    /// exceeded.
    pub(super) fn make_room(&mut self, cx: &mut Cx<'_, Locks>) {
        if self.config.max_memory == 0
            || self.config.policy == Policy::NoEviction
            || !self.is_master()
        {
            return;
        }
        let all = self.config.policy == Policy::AllKeys;
        let mut engine = self.engine(Server::now(cx));
        engine.evict(all);
        let changes = engine.changes;
        self.changed(cx, &changes);
    }
}

impl Config {
    /// Applies a setting.
    pub(super) fn set(&mut self, setting: &ConfigParameter) {
        match setting {
            ConfigParameter::NotifyKeyspaceEvents(notify) => self.notify = *notify,
            ConfigParameter::MinReplicasToWrite(count) => self.min_replicas = *count,
            ConfigParameter::MinReplicasMaxLag(seconds) => self.max_lag = *seconds,
            ConfigParameter::AppendOnly(on) => self.persistence.append_only = *on,
            ConfigParameter::AppendFsync(fsync) => self.persistence.fsync = *fsync,
            ConfigParameter::Save(points) => self.persistence.save = points.clone(),
            ConfigParameter::MaxMemory(bytes) => self.max_memory = *bytes,
            ConfigParameter::MaxMemoryPolicy(policy) => self.policy = *policy,
        }
    }
}

/// Whether a glob pattern with `*` and `?` matches a channel.
fn matches(pattern: &Text, channel: &Text) -> bool {
    fn fits(pattern: &[u8], text: &[u8]) -> bool {
        match (pattern, text) {
            ([], []) => true,
            ([b'*', rest @ ..], _) => {
                fits(rest, text) || matches!(text, [_, more @ ..] if fits(pattern, more))
            }
            ([b'?', rest @ ..], [_, more @ ..]) => fits(rest, more),
            ([a, rest @ ..], [b, more @ ..]) => a == b && fits(rest, more),
            _ => false,
        }
    }
    fits(pattern.to_string().as_bytes(), channel.to_string().as_bytes())
}

impl Connection {
    fn subscriptions(&mut self, patterns: bool) -> &mut Vec<Text> {
        if patterns { &mut self.patterns } else { &mut self.channels }
    }

    fn subscribe(&mut self, channels: &[Text], patterns: bool) -> Vec<Reply> {
        let what = if patterns { "psubscribe" } else { "subscribe" };
        let add = |channel: &Text| {
            if !self.subscriptions(patterns).contains(channel) {
                self.subscriptions(patterns).push(channel.clone());
            }
            self.listening(what, Reply::Bulk(channel.clone()))
        };
        channels.iter().map(add).collect()
    }

    fn unsubscribe(&mut self, channels: &[Text], patterns: bool) -> Vec<Reply> {
        let what = if patterns { "punsubscribe" } else { "unsubscribe" };
        let all = if channels.is_empty() {
            self.subscriptions(patterns).clone()
        } else {
            channels.to_vec()
        };
        if all.is_empty() {
            return vec![self.listening(what, Reply::Nil)];
        }
        let remove = |channel: Text| {
            self.subscriptions(patterns).retain(|own| *own != channel);
            self.listening(what, Reply::Bulk(channel))
        };
        all.into_iter().map(remove).collect()
    }

    /// A subscription reply: its kind, the channel and the current number of subscriptions.
    fn listening(&self, what: &str, channel: Reply) -> Reply {
        let count = (self.channels.len() + self.patterns.len()) as i64;
        Reply::Array(vec![Reply::Bulk(Text::Word(what.into())), channel, Reply::Number(count)])
    }
}

/// Confirms the channels of a command. The first confirmation is the reply, and later ones are
/// pushed.
fn confirm(cx: &mut Cx<'_, Locks>, conn: ConnId, confirmations: Vec<Reply>) -> Option<Reply> {
    let mut confirmations = confirmations.into_iter();
    let first = confirmations.next();
    for reply in confirmations {
        cx.send(conn, Body::new(reply.name(), 0, Packet::Push(reply)), None);
    }
    first
}
