//! The releases of Redis and Valkey, and where their behaviour differs.

/// The server's product and version. Some replies depend on them.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Version {
    /// Valkey, which forked from Redis at 7.2.
    pub valkey: bool,
    /// `704` is 7.4.
    pub number: u16,
}

impl Version {
    /// The version with the most recordings.
    pub const REDIS_7_0: Version = Version { valkey: false, number: 700 };
    /// The first Redis with a compare-and-delete command.
    pub const REDIS_8_4: Version = Version { valkey: false, number: 804 };
    /// A Valkey version that also has recordings.
    pub const VALKEY_9_1: Version = Version { valkey: true, number: 901 };

    /// Whether the server has at least the given Redis or Valkey version.
    pub const fn since(self, redis: u16, valkey: u16) -> bool {
        self.number >= if self.valkey { valkey } else { redis }
    }

    /// Whether `SET` supports `IFEQ`.
    pub const fn compares(self) -> bool {
        self.since(804, 801)
    }

    /// Whether a command that cannot be queued aborts its transaction.
    pub const fn spoils(self) -> bool {
        self.since(u16::MAX, 900)
    }

    /// Whether a key with an expiry in the past expires at once, without being stored.
    pub const fn stores_no_past(self) -> bool {
        self.since(u16::MAX, 900)
    }

    /// Whether a command that needs no memory can be queued when the server is out of memory.
    pub const fn queues_when_short(self) -> bool {
        self.since(u16::MAX, 900)
    }

    /// Whether `WAIT` covers every write before the connection's last command, not only the
    /// connection's own.
    pub const fn waits_for_all(self) -> bool {
        !self.since(702, 702)
    }
}
