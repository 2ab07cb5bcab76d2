//! The lease service's `System` implementation.

use super::client::LeaseClient;
use super::protocol::TokenRule;
use super::rules::RULES;
use super::server::Server;
use super::settings::SETTINGS;
use crate::sim::{Actor, ProcId};
use crate::systems::{LockClient, Locks, Rules, Setting, Settings, System, UNORDERED};

/// The lease service as a system.
#[derive(Clone, Copy, Debug)]
pub struct Lease;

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
        &[RULES]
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
