//! The simulated systems: lock services, their client libraries and the protected resource.
//!
//! A system is one folder here and one entry in [`Registry::standard`]. It shows its state as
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
//! | `wording.rs` | its [`Wording`], and the full text of its messages |
//! | `rules.rs` | the [`Rules`] that it follows, with their evidence |

mod admin;
mod client;
pub mod consensus;
mod deployment;
mod domain;
mod facts;
mod kafka;
mod lease;
mod message;
mod observer;
mod own_word;
pub mod postgres;
pub mod redis;
mod resource;
mod rules;
mod settings;
mod stored;
mod system;
mod vocabulary;
mod wording;
pub mod zookeeper;

pub use admin::AdminCommand;
pub use client::{
    CellAccess, CellCall, Client, ClientCx, ClientState, LockCall, LockClient, LockStep, Op,
    Requests, asks, link_origins, link_writes, parse_word,
};
pub use deployment::{Deployment, Group};
pub use domain::Locks;
pub use facts::{Fact, ON_DISK, Piece};
pub use message::{Body, Content, Inquiry, Spell};
pub use own_word::{OwnOp, OwnWord, ParseWord, WordDoc};
pub use resource::{Condition, Gateway, RESOURCE_RULES, Resource, by_hand};
pub use rules::{Basis, Rule, Rules, TranscriptSteps};
pub use settings::{COMMON, Preset, Setting, SettingKind, Settings, SettingsError};
pub use stored::{KEY_COLUMN, Stored, TableSpec};
pub use system::{Example, ServerSpec, System};
pub use vocabulary::Vocabulary;
pub use wording::{NumberFormat, UNORDERED, Wording};

/// The available systems.
#[derive(Clone)]
pub struct Registry {
    systems: Vec<&'static dyn System>,
}

impl Registry {
    /// All built-in systems. Append new ones, because the schema lists them in this order.
    pub fn standard() -> Registry {
        Registry {
            systems: vec![
                &lease::Lease,
                &redis::Redis,
                &redis::Redlock,
                &zookeeper::ZooKeeper,
                &postgres::Postgres,
                &kafka::Kafka,
            ],
        }
    }

    /// Adds a system.
    #[must_use]
    pub fn with(mut self, system: &'static dyn System) -> Registry {
        self.systems.push(system);
        self
    }

    /// The system with this name.
    pub fn find(&self, name: &str) -> Option<&'static dyn System> {
        self.systems.iter().copied().find(|s| s.name() == name)
    }

    /// All systems, in order.
    pub fn iter(&self) -> impl Iterator<Item = &'static dyn System> + '_ {
        self.systems.iter().copied()
    }
}
