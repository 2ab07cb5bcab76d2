//! The settings of etcd's servers and clients. The durations default to etcd's own.

use std::rc::Rc;

use crate::sim::{Micros, ProcId};
use crate::systems::{Setting, SettingKind, Settings};

/// A release whose behaviour differs from the one before.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum Version {
    /// 3.4.23.
    V3_4,
    /// 3.5.1. A mutex rechecks its key after waiting, and elections begin with a pre-vote.
    V3_5_1,
    /// 3.5.13. Only a confirmed leader revokes expired leases. 3.5.16 can skip that check.
    V3_5_13,
}

impl Version {
    pub(super) fn of(settings: &Settings) -> Version {
        match settings.choice("etcd.version") {
            "etcd-3.4" => Version::V3_4,
            "etcd-3.5.1" => Version::V3_5_1,
            _ => Version::V3_5_13,
        }
    }
}

/// What all servers of a cluster share.
#[derive(Clone, Debug)]
pub struct Config {
    /// The servers. The last one leads at the start.
    pub servers: Vec<ProcId>,
    /// Their release.
    pub version: Version,
    /// The time between two heartbeats of the leader.
    pub heartbeat: Micros,
    /// The shortest election timeout.
    pub election: Micros,
    /// The names of the scenario's locks.
    pub locks: Rc<[String]>,
}

impl Config {
    /// A lease must outlast an election, so its TTL is at least one and a half election timeouts.
    pub(super) fn least_ttl_s(&self) -> i64 {
        (self.election.0.saturating_mul(3) / 2).div_ceil(1_000_000).cast_signed()
    }

    /// How long a server works on a request: `ServerConfig.ReqTimeout`.
    pub(super) fn request_timeout(&self) -> Micros {
        Micros::from_secs(5).plus(self.election).plus(self.election)
    }
}

pub(super) const SETTINGS: &[Setting] = &[
    Setting {
        key: "etcd.servers",
        kind: SettingKind::Choice(&["1", "3", "5"]),
        default: "3",
        fixed: true,
        about: "The number of servers. The last one leads at the start.",
    },
    Setting {
        key: "etcd.version",
        kind: SettingKind::Choice(&["etcd-3.4", "etcd-3.5.1", "etcd-3.5.13"]),
        default: "etcd-3.5.13",
        fixed: true,
        about: "The release of servers and library. In 3.4, a mutex does not read its key again \
             after waiting. Before 3.5.13, a deposed leader can revoke leases. Since 3.5.16, \
             which is not modelled, a paused one may do so again.",
    },
    Setting {
        key: "etcd.heartbeat",
        kind: SettingKind::Least(Micros::from_millis(50)),
        default: "100ms",
        fixed: true,
        about: "The time between two heartbeats of the leader.",
    },
    Setting {
        key: "etcd.election",
        kind: SettingKind::Least(Micros::from_millis(250)),
        default: "1s",
        fixed: true,
        about: "A follower starts an election after one to two times this long without a leader.",
    },
    Setting {
        key: "lease.ttl",
        kind: SettingKind::Term,
        default: "60s",
        fixed: false,
        about: "The TTL that a client asks for, rounded up to whole seconds. The server grants at \
             least one and a half election timeouts.",
    },
    Setting {
        key: "lease.keepalive",
        kind: SettingKind::Choice(&["session", "manual"]),
        default: "session",
        fixed: false,
        about: "What renews a new lease: a `Session`, in the background after each third of the TTL; \
             only the program's `renew`.",
    },
    Setting {
        key: "lease.deadline",
        kind: SettingKind::Choice(&["none", "send", "receipt"]),
        default: "none",
        fixed: false,
        about: "Whether the program keeps a deadline of its own, and whether it counts the TTL from \
             sending the last answered renewal or from receiving that answer.",
    },
    Setting {
        key: "lock.recipe",
        kind: SettingKind::Choice(&["mutex", "election", "txn"]),
        default: "mutex",
        fixed: true,
        about: "How a client locks: `concurrency.Mutex`; `concurrency.Election`; a transaction that \
             creates one key. Only `txn` reads `acquire.wait`: it watches the key, or retries.",
    },
    Setting {
        key: "lock.recheck",
        kind: SettingKind::Choice(&["library", "always"]),
        default: "library",
        fixed: false,
        about: "Whether a client reads its own key again after waiting: as its library does; always.",
    },
    Setting {
        key: "lock.waiter",
        kind: SettingKind::Choice(&["library", "ends-with-session"]),
        default: "library",
        fixed: false,
        about: "What a waiting client does when its session ends: it waits on, as the library does; \
             it starts again with a new session.",
    },
];
