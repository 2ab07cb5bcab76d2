//! The simulated systems: lock services, their client libraries and the protected resource.
//!
//! A system is one folder here and one entry in `registry.rs`. It shows its state as
//! [`Fact`]s and reports events as [`Testimony`](crate::judge::Testimony). So the judge, the
//! narrator and the diagram need not know any system.
//!
//! Every system's folder uses these file names, as far as it needs them. `lease/` is the smallest.
//!
//! | file | content |
//! |---|---|
//! | `system.rs` | its [`System`] implementation |
//! | `settings.rs`, `presets.rs` | its [`Setting`]s, and bundles of them for real libraries |
//! | `protocol.rs` | requests and replies |
//! | `server.rs` | the server process |
//! | `client.rs` | its [`LockClient`] |
//! | `words.rs` | its own [program words](OwnWord) |
//! | `observer.rs` | who truly holds the lock, if no single server knows |
//! | `events.rs` | its own [events](crate::judge::EventSpec), with their sentences and marks |
//! | `facts.rs` | the state of servers and clients for inspectors and pictures |
//! | `insides.rs` | its sessions, rows and timers, for the cluster |
//! | `wording.rs` | its [`Wording`], and the full text of its messages |
//! | `labels.rs` | what the pictures write on its messages |
//! | `rules.rs` | the [`Rules`] that it follows, with their evidence |

mod admin;
mod client;
pub(crate) mod commits;
pub mod consensus;
mod deployment;
mod domain;
pub mod etcd;
mod facts;
mod kafka;
pub(crate) mod label;
mod lease;
pub(crate) mod mechanism;
mod message;
mod observer;
mod own_word;
pub mod postgres;
mod records;
pub mod redis;
mod registry;
pub(crate) mod resource;
mod rules;
mod settings;
pub(crate) mod steps;
mod stored;
mod system;
mod vocabulary;
mod wording;
mod writes_ahead;
pub mod zookeeper;

pub use admin::{AdminCommand, lock_to_delete, report_deletion};
pub use client::{
    CellAccess, CellCall, Client, ClientCx, ClientState, JobSubject, LockCall, LockClient,
    LockStep, Op, Requests, asks, link_guards, link_origins, link_writes, parse_word,
    retries_after_rejection,
};
pub(crate) use client::{
    HandMadeLocks, Ways, cells_read_twice, declared_locks, is_avoidable, is_keyword, is_poll,
    is_repeated_work, lock_tables, own_instructions, reachable, reachable_before, round_openers,
    target, unserved_locks, writes_after_spawn,
};
pub use commits::{Commit, Commits};
pub use deployment::{Deployment, Group};
pub use domain::Locks;
pub use facts::{Fact, ON_DISK, Piece, TableRow, UNNUMBERED};
pub use label::Label;
pub use mechanism::{Mechanism, TokenOrder};
pub use message::{Body, Content, Inquiry, Spell};
pub(crate) use own_word::KeyUse;
pub(crate) use own_word::Source;
pub use own_word::{OwnOp, OwnWord, ParseWord, WordDoc, WorkRole};
pub use registry::{NotLoaded, Registry};
pub use resource::check::{Check, Tokens};
pub use resource::{Condition, Gateway, RESOURCE_RULES, Resource, by_hand};
pub use rules::{Basis, Rule, Rules, TranscriptSteps};
pub use settings::{COMMON, Preset, Setting, SettingKind, Settings, SettingsError};
pub use steps::{Activity, Step};
pub use stored::{KEY_COLUMN, Stored, TableSpec};
pub use system::{Example, ServerSpec, System};
pub use vocabulary::Vocabulary;
pub(crate) use wording::CHOSEN;
pub use wording::{NumberFormat, UNORDERED, Wording, is_unordered};
