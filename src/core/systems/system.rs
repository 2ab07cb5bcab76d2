//! The interface that a lock service implements.

use super::LockClient;
use super::admin::AdminCommand;
use super::deployment::{Group, Traffic};
use super::domain::Locks;
use super::rules::Rules;
use super::settings::{Preset, Setting, Settings};
use super::wording::NumberFormat;
use crate::sim::{Actor, ProcId};

/// A named lock service: its servers and its client library.
pub trait System: Sync {
    /// The name that scenarios use.
    fn name(&self) -> &'static str;
    /// One sentence for the schema.
    fn about(&self) -> &'static str;
    /// The system's name for its token: `generation`, `zxid`, `revision`.
    fn token_word(&self) -> &'static str;
    /// The token's name under these settings. Some settings change the kind of token.
    fn token_word_under(&self, _settings: &Settings) -> &'static str {
        self.token_word()
    }
    /// The display format of tokens under these settings.
    fn figures_under(&self, _settings: &Settings) -> NumberFormat {
        NumberFormat::Decimal
    }
    /// The system's own settings, in addition to [`COMMON`].
    fn settings(&self) -> &'static [Setting];
    /// Named bundles of settings.
    fn presets(&self) -> &'static [Preset] {
        &[]
    }
    /// The rules that the system follows, with their evidence, grouped by kind of node.
    fn rules(&self) -> &'static [Rules] {
        &[]
    }
    /// The group that the servers form, if any.
    fn group(&self) -> Option<Group> {
        None
    }
    /// Describes the system's messages for the diagram.
    fn traffic(&self) -> Traffic {
        Traffic::default()
    }
    /// The reason why the system has no shared locks, or `None` if it has them.
    fn exclusive(&self) -> Option<&'static str> {
        None
    }
    /// The reason why programs cannot use `enter`, `list`, `watch` and `await`, or `None` if they
    /// can.
    fn stepless(&self) -> Option<&'static str> {
        Some("this system has no such steps")
    }
    /// The reason why the servers can never execute this admin command, or `None` if they can.
    fn cannot(&self, _settings: &Settings, order: AdminCommand) -> Option<&'static str> {
        Some(match order {
            AdminCommand::Lead { .. } => "there is no replica that could take a server’s place",
            AdminCommand::Evict(_) => "its servers throw out nothing that they were told",
        })
    }
    /// Creates the servers as (id, label, actor). The first server takes lane `first`, after all
    /// clients.
    fn servers(
        &self,
        settings: &Settings,
        locks: usize,
        first: ProcId,
    ) -> Vec<(String, String, Box<dyn Actor<Locks>>)>;
    /// The servers that a resource can ask who holds a lock, in the order to try them.
    fn witnesses(&self, servers: &[ProcId]) -> Vec<ProcId> {
        servers.first().copied().into_iter().collect()
    }
    /// Creates the client library that talks to these servers.
    fn client(&self, settings: &Settings, servers: &[ProcId]) -> Box<dyn LockClient>;
}
