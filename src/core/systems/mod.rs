//! The simulated systems: lock services, their client libraries and the protected resource.
//!
//! A new system adds its own files and one line in [`Registry::standard`]. A system shows its state
//! as [`Fact`]s and reports events as [`Testimony`]. Both sets are closed, so the diagram,
//! inspector and judge need not know any system.

mod admin;
mod client;
pub mod consensus;
mod deployment;
mod domain;
mod facts;
mod lease;
mod message;
mod observer;
pub mod redis;
mod resource;
mod rules;
mod settings;
mod system;
mod vocabulary;
mod wording;
pub mod zookeeper;

pub use admin::AdminCommand;
pub use client::{
    Client, ClientCx, ClientState, LockCall, LockClient, LockStep, Op, Requests, asks,
    link_origins, link_writes, parse_word,
};
pub use deployment::{Group, Traffic};
pub use domain::Locks;
pub use facts::{CLOSED, Fact, ON_DISK, Piece};
pub use message::{Body, Content, Inquiry, Spell};
pub use resource::{Condition, Gateway, RESOURCE_RULES, Resource, by_hand};
pub use rules::{Basis, Rule, Rules, TranscriptSteps};
pub use settings::{COMMON, Preset, Setting, SettingKind, Settings, SettingsError};
pub use system::System;
pub use vocabulary::Vocabulary;
pub use wording::{NumberFormat, UNORDERED};

/// The available systems.
#[derive(Clone)]
pub struct Registry {
    systems: Vec<&'static dyn System>,
}

impl Registry {
    /// All built-in systems.
    pub fn standard() -> Registry {
        Registry {
            systems: vec![&lease::Lease, &redis::Redis, &redis::Redlock, &zookeeper::ZooKeeper],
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
