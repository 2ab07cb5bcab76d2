//! The startup and runtime configuration of a Redis server.

use std::rc::Rc;

use super::persistence::{Fsync, Persistence};
use super::version::Version;
use crate::sim::{Micros, ProcId};

/// A supported `CONFIG SET` parameter and its value.
#[derive(Clone, PartialEq, Eq, Debug)]
#[allow(missing_docs, reason = "the names are those of the settings")]
pub enum ConfigParameter {
    NotifyKeyspaceEvents(Notify),
    MinReplicasToWrite(i64),
    MinReplicasMaxLag(i64),
    AppendOnly(bool),
    AppendFsync(Fsync),
    Save(Rc<[(i64, u64)]>),
    MaxMemory(i64),
    MaxMemoryPolicy(Policy),
}

/// The eviction policy for a server that is out of memory.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[allow(missing_docs, reason = "the names are those of the settings")]
pub enum Policy {
    NoEviction,
    Volatile,
    AllKeys,
}

/// The keyspace notification flags: which events are published, and on which channels.
#[derive(Clone, Copy, PartialEq, Eq, Default, Debug)]
pub struct Notify(pub u16);

impl Notify {
    /// On the channel of the key.
    pub const KEYSPACE: u16 = 1;
    /// On the channel of the event.
    pub const KEYEVENT: u16 = 2;
    /// Commands for any type: `del`, `expire`, `persist`.
    pub const GENERIC: u16 = 4;
    /// Commands on strings.
    pub const STRING: u16 = 8;
    /// Commands on lists.
    pub const LIST: u16 = 16;
    /// A key was deleted because it expired.
    pub const EXPIRED: u16 = 32;
    /// A key was evicted.
    pub const EVICTED: u16 = 64;

    /// Parses flags such as `KEA`. Returns `None` for an unknown letter.
    pub fn parse(text: &str) -> Option<Notify> {
        let mut flags = 0;
        for letter in text.chars() {
            flags |= match letter {
                'K' => Notify::KEYSPACE,
                'E' => Notify::KEYEVENT,
                'g' => Notify::GENERIC,
                '$' => Notify::STRING,
                'l' => Notify::LIST,
                'x' => Notify::EXPIRED,
                'e' => Notify::EVICTED,
                'A' => 124,
                // Types that are not modelled have no events here.
                's' | 'h' | 'z' | 't' | 'd' | 'm' | 'n' => 0,
                _ => return None,
            };
        }
        Some(Notify(flags))
    }

    /// Whether this flag is set.
    pub const fn has(self, flag: u16) -> bool {
        self.0 & flag != 0
    }
}

/// The current configuration, which `CONFIG SET` changes.
#[derive(Clone, Debug)]
pub(super) struct Config {
    pub(super) persistence: Persistence,
    pub(super) notify: Notify,
    pub(super) min_replicas: i64,
    pub(super) max_lag: i64,
    pub(super) max_memory: i64,
    pub(super) policy: Policy,
    pub(super) active_expire: bool,
}

impl Config {
    pub(super) fn of(start: &Start) -> Config {
        Config {
            persistence: start.persistence.clone(),
            notify: Notify::default(),
            min_replicas: 0,
            max_lag: 10,
            max_memory: 0,
            policy: Policy::NoEviction,
            active_expire: true,
        }
    }
}

/// A server's startup configuration. Changes made by commands are lost when the process ends.
#[derive(Clone, Debug)]
pub struct Start {
    /// The product and version.
    pub version: Version,
    /// The persistence settings.
    pub persistence: Persistence,
    /// The master, if this server is a replica.
    pub master: Option<ProcId>,
    /// The restart delay. During this time the server ignores all messages.
    pub stays_out: Micros,
}
