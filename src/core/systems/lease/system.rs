//! The lease service's `System` implementation.

use super::client::LeaseClient;
use super::protocol::TokenRule;
use super::rules::RULES;
use super::server::Server;
use super::settings::SETTINGS;
use crate::sim::ProcId;
use crate::systems::steps::Step;
use crate::systems::{
    Example, LockClient, Rules, ServerSpec, Setting, Settings, System, UNORDERED, Wording,
};

/// The lease service as a system.
#[derive(Clone, Copy, Debug)]
pub struct Lease;

impl System for Lease {
    fn name(&self) -> &'static str {
        "lease"
    }

    fn about(&self) -> &'static str {
        "One lock service grants leases with increasing tokens. Its node is `lock-service`."
    }

    fn wording(&self, settings: &Settings) -> Wording {
        let token = match TokenRule::of(settings) {
            TokenRule::Generation | TokenRule::ReadLate | TokenRule::SetThenIncr => "token",
            TokenRule::Timestamp => "timestamp",
            TokenRule::Random => UNORDERED,
        };
        Wording { token, ..Wording::default() }
    }

    fn settings(&self) -> &'static [Setting] {
        SETTINGS
    }

    fn steps(&self, settings: &Settings) -> Vec<Step> {
        super::steps::steps(settings)
    }

    fn rules(&self) -> &'static [Rules] {
        &[RULES]
    }

    fn examples(&self) -> &'static [Example] {
        &[Example { edits: &["at 1s pause client-a for 15s"], ..Example::COUNTER }]
    }

    fn deletes_locks(&self) -> bool {
        true
    }

    fn servers(&self, settings: &Settings, locks: usize, _first: ProcId) -> Vec<ServerSpec> {
        let service = Server::new(settings, locks);
        vec![ServerSpec::new("lock-service", "Lock service", Box::new(service))]
    }

    fn client(&self, settings: &Settings, servers: &[ProcId]) -> Box<dyn LockClient> {
        Box::new(LeaseClient::new(settings, servers[0]))
    }
}
