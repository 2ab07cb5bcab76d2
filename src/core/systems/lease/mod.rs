//! A lease service: one server that grants time-limited locks with an increasing generation.
//!
//! All rules are *inferred* from the common behaviour of well-known lease services:
//!
//! - The generation is durable and increases with every new grant of a lock.
//! - A lease expires on the service's clock, one TTL after the last accepted grant or renewal.
//! - The service refuses a later renewal and never re-creates the lease.
//! - Re-entry by the current holder renews the lease and keeps the generation.
//!
//! Other token schemes exist for comparison. One is a random value, which identifies its owner but
//! has no order. Another is a counter that is incremented in a second step after the grant.

mod client;
mod server;

use super::client::LockClient;
use super::settings::{Setting, SettingKind, Settings};
use super::{Locks, Rule, Rules, System, UNORDERED};
use crate::judge::{Grant, LockId, Mode, Token};
use crate::sim::{Actor, Micros, ProcId};
use client::LeaseClient;
use server::Server;

/// The lease service as a system.
#[derive(Clone, Copy, Debug)]
pub struct Lease;

const SETTINGS: &[Setting] = &[
    Setting {
        key: "lease.ttl",
        kind: SettingKind::Term,
        default: "10s",
        about: "How long a grant or an accepted renewal lasts.",
    },
    Setting {
        key: "lease.token",
        kind: SettingKind::Choice(&[
            "generation",
            "random",
            "set-then-incr",
            "timestamp",
            "read-late",
        ]),
        default: "generation",
        about: "Where a token comes from: minted with the grant; drawn at random; a counter \
                incremented in a second request after the grant; the service's wall clock at the \
                grant, in milliseconds; the lock's newest generation, read in a second request \
                after the grant.",
    },
    Setting {
        key: "lock.first_token",
        kind: SettingKind::Number,
        default: "1",
        about: "The first generation, or the counter's first value; `lock.first_token.NAME` is that of \
                one lock.",
    },
    Setting {
        key: "lease.clock",
        kind: SettingKind::Choice(&["mono", "wall", "boot"]),
        default: "mono",
        about: "Which of its clocks the service expires leases by.",
    },
    Setting {
        key: "lease.deadline",
        kind: SettingKind::Choice(&["send", "receipt", "none"]),
        default: "send",
        about: "From when a client counts its own deadline, or that it keeps none and believes until \
                it is told. A grant that waited in the queue is counted from its receipt in any case.",
    },
    Setting {
        key: "renew.rule",
        kind: SettingKind::Choice(&["correct", "careless"]),
        default: "correct",
        about: "What a renewal does that finds no lease: it is refused; it sets the lease again, \
                exclusive, and says nothing of it.",
    },
    Setting {
        key: "release.rule",
        kind: SettingKind::Choice(&["correct", "careless", "get-then-del"]),
        default: "correct",
        about: "What a release ends: its own grant; whatever lease there is; the same, after the \
                client asked in a request of its own whether the lease is its own.",
    },
    Setting {
        key: "lock.delay",
        kind: SettingKind::Span,
        default: "0s",
        about: "How long the service grants a lock to nobody after a lease expired.",
    },
    Setting {
        key: "lease.store",
        kind: SettingKind::Choice(&["durable", "cached", "memory"]),
        default: "durable",
        about: "Where the service has leases and the last number: on its disk, synced; in its host’s \
                cache, never synced, so that they are lost with its power; in its memory only.",
    },
];

const MODEL: &str = "Lockscope’s reference lease service";

const fn inferred(says: &'static str) -> Rule {
    Rule::inference(says, MODEL)
}

const RULES: &[Rule] = &[
    inferred(
        "A lease lasts for its term, counted from the grant or from the last renewal that was accepted.",
    )
    .under(&["grant", "extend", "granted", "renewed"]),
    inferred(
        "While another holds the lock, a request waits in the order of arrival, or is refused and its client asks again.",
    )
    .under(&["queue", "refuse acquire"]),
    inferred(
        "A client that gives up waiting says so, and of a process that died the service hears that its connection is closed: both are passed over. A client that fell silent, without power or behind a cut, is granted the lock all the same, and that costs a lease.",
    )
    .under(&["queue", "grant"]),
    inferred("The service ends it by its own clock, and tells nobody.").under(&["expire", "shift"]),
    inferred("At the holder’s release it ends at once.").under(&["free"]),
    Rule::document(
        "Each new grant of a lock gets a token that is higher than all before.",
        "Distributed Locks and Fencing Tokens, “The lease expiration race”",
    )
    .under(&["grant", "mint"]),
    inferred("Token and grant are made in one step; a renewal keeps the token.").under(&["grant", "mint", "extend"]),
    inferred(
        "A timestamp for a token grows only as long as the service’s wall clock does not go back.",
    ),
    inferred(
        "A token that is read after the grant is the newest one at that moment, and perhaps another’s.",
    ),
    inferred(
        "Leases and the last token are durable, unless a setting leaves them in the host’s cache or in memory only. The queue of waiters is memory.",
    )
    .under(&["forget"]),
    inferred(
        "A renewal or release that comes after the end is refused. A renewal never brings a lease back.",
    )
    .under(&["refuse renew", "refuse release", "refuse fetch-token"]),
    Rule::document(
        "A careless renewal sets a lease again that is gone, so that nobody hears that another \
               held the lock in between.",
        "Public reports: swarthy/redis-semaphore #175, samcook/RedLock.net #48",
    )
    .under(&["extend"]),
    Rule::document(
        "A careless release ends whatever lease there is. A question whether it is one’s own, \
               asked in a request before, is answered for the moment before.",
        "Public reports: nexspence/nexspence #223, BerriAI/litellm #21225",
    )
    .under(&["remove", "refuse ask-holder", "question it is yours", "question it is not yours"]),
    inferred(
        "A client that asks again while it holds the lock renews its lease and keeps its token.",
    )
    .under(&["extend"]),
    inferred(
        "A client counts its own deadline from when it sent its request; where it waited in the queue, from when the grant reached it.",
    )
    .under(&["believe", "doubt", "check"]),
];

impl System for Lease {
    fn name(&self) -> &'static str {
        "lease"
    }

    fn about(&self) -> &'static str {
        "One lock service that grants leases with a growing generation, as node `lock-service`."
    }

    fn token_word(&self) -> &'static str {
        "generation"
    }

    fn token_word_under(&self, settings: &Settings) -> &'static str {
        match TokenRule::of(settings) {
            TokenRule::Generation | TokenRule::ReadLate => self.token_word(),
            TokenRule::Timestamp => "timestamp",
            TokenRule::Random => UNORDERED,
            TokenRule::SetThenIncr => "counter",
        }
    }

    fn settings(&self) -> &'static [Setting] {
        SETTINGS
    }

    fn rules(&self) -> &'static [Rules] {
        const { &[Rules { name: "lease", title: "The lease service and its client", list: RULES }] }
    }

    fn servers(
        &self,
        settings: &Settings,
        locks: usize,
        _first: ProcId,
    ) -> Vec<(String, String, Box<dyn Actor<Locks>>)> {
        let service = Server::new(settings, locks);
        vec![("lock-service".into(), "Lock service".into(), Box::new(service))]
    }

    fn client(&self, settings: &Settings, servers: &[ProcId]) -> Box<dyn LockClient> {
        Box::new(LeaseClient::new(settings, servers[0]))
    }
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
enum TokenRule {
    Generation,
    Random,
    SetThenIncr,
    Timestamp,
    ReadLate,
}

impl TokenRule {
    fn of(settings: &Settings) -> TokenRule {
        match settings.word("lease.token") {
            "random" => TokenRule::Random,
            "set-then-incr" => TokenRule::SetThenIncr,
            "timestamp" => TokenRule::Timestamp,
            "read-late" => TokenRule::ReadLate,
            _ => TokenRule::Generation,
        }
    }
}

/// A client's identity at the service: its process and incarnation.
type Owner = (ProcId, u32);

#[derive(Clone, Copy, Debug)]
enum Request {
    Acquire {
        lock: LockId,
        mode: Mode,
        owner: Owner,
        queue: bool,
    },
    /// Cancels the acquire with the number `asked`. The client expects no reply.
    Withdraw {
        lock: LockId,
        owner: Owner,
        asked: u64,
    },
    Renew {
        lock: LockId,
        owner: Owner,
        /// `None` if the client never had a grant.
        grant: Option<Grant>,
        /// Re-creates the lease if it is gone.
        careless: bool,
    },
    Release {
        lock: LockId,
        owner: Owner,
        grant: Option<Grant>,
        /// Ends any lease, regardless of its owner.
        careless: bool,
    },
    /// Asks whether this grant's lease still exists.
    Holder {
        lock: LockId,
        owner: Owner,
        grant: Option<Grant>,
    },
    /// Fetches a grant's token: a counter's next value, or the lock's newest generation.
    Token {
        lock: LockId,
        grant: Grant,
        rule: TokenRule,
    },
}

impl Request {
    fn lock(self) -> LockId {
        match self {
            Request::Acquire { lock, .. }
            | Request::Withdraw { lock, .. }
            | Request::Renew { lock, .. }
            | Request::Release { lock, .. }
            | Request::Holder { lock, .. }
            | Request::Token { lock, .. } => lock,
        }
    }
}

#[derive(Clone, Copy, Debug)]
enum Reply {
    /// `waited` means that the request was queued before the grant.
    Granted {
        grant: Grant,
        token: Option<Token>,
        ttl: Micros,
        waited: bool,
    },
    Refused,
    Queued,
    Renewed {
        ttl: Micros,
    },
    Released,
    Holder(bool),
    Count(Token),
}
