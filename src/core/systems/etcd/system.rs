//! etcd's `System` implementation.

use std::rc::Rc;

use super::client::EtcdClient;
use super::events::EVENTS;
use super::labels::{granted_lease, label};
use super::protocol::KEEPALIVE;
use super::rules::RULES;
use super::settings::{Config, SETTINGS, Version};
use super::state::Server;
use crate::judge::EventSpec;
use crate::sim::ProcId;
use crate::systems::label::Labeller;
use crate::systems::mechanism::Mechanism;
use crate::systems::steps::Step;
use crate::systems::{
    AdminCommand, Body, Deployment, Example, Group, LockClient, Rules, ServerSpec, Setting,
    Settings, System, Wording,
};

/// A cluster of etcd servers, as nodes `etcd-a` to `etcd-e`.
#[derive(Clone, Copy, Debug)]
pub struct Etcd;

const SHORT_LEASE: Example = Example { settings: &[("lease.ttl", "5s")], ..Example::COUNTER };

impl System for Etcd {
    fn name(&self) -> &'static str {
        "etcd"
    }

    fn about(&self) -> &'static str {
        "A cluster of etcd servers commits changes with Raft. A lock is a key with a lease, and \
             the key's create revision is its token."
    }

    fn mechanism(&self, settings: &Settings) -> Mechanism {
        if settings.choice("lock.recipe") == "txn" {
            Mechanism::Grant
        } else {
            Mechanism::Queue("key")
        }
    }

    fn wording(&self, _: &Settings) -> Wording {
        Wording { token: "revision", untimed_grant: "lease", ..Wording::default() }
    }

    fn deployment(&self, settings: &Settings) -> Deployment {
        if settings.choice("etcd.servers") == "1" {
            return Deployment::Coordinator { beats: &[KEEPALIVE] };
        }
        Deployment::Consensus {
            group: Group { name: "etcd cluster", each: "etcd " },
            beats: &["heartbeat", KEEPALIVE],
            round: ["append", "ack", "commit"],
        }
    }

    fn entry_label(&self, _: &str, revision: i64) -> String {
        format!("rev {revision}")
    }

    fn steps(&self, settings: &Settings) -> Vec<Step> {
        super::steps::steps(settings)
    }

    fn session_noun(&self) -> Option<&'static str> {
        Some("lease")
    }

    fn evident_events(&self) -> &'static [EventSpec] {
        &[super::events::LEASE]
    }

    fn labeller(&self) -> Labeller {
        label
    }

    fn opaque_id(&self, reply: &Body) -> Option<String> {
        granted_lease(reply)
    }

    fn settings(&self) -> &'static [Setting] {
        SETTINGS
    }

    fn rules(&self) -> &'static [Rules] {
        &[RULES]
    }

    fn events(&self) -> &'static [EventSpec] {
        EVENTS
    }

    fn examples(&self) -> &'static [Example] {
        &[
            Example { edits: &["at 2s kill etcd-c"], ..SHORT_LEASE },
            Example { edits: &["pause client-a before write#1 for 8s"], ..SHORT_LEASE },
        ]
    }

    fn renews_itself(&self, settings: &Settings) -> bool {
        settings.choice("lease.keepalive") == "session"
    }

    fn exclusive(&self) -> Option<&'static str> {
        Some("etcd's mutex and election have only one holder")
    }

    fn cannot(&self, _: &Settings, order: AdminCommand) -> Option<&'static str> {
        order.refusal(AdminCommand::ELECTED)
    }

    fn servers(&self, settings: &Settings, _: usize, first: ProcId) -> Vec<ServerSpec> {
        let count: u8 = settings.choice("etcd.servers").parse().unwrap_or(1);
        let config = Rc::new(Config {
            servers: (0..count).map(|index| ProcId(first.0 + u16::from(index))).collect(),
            version: Version::of(settings),
            heartbeat: settings.duration("etcd.heartbeat"),
            election: settings.duration("etcd.election"),
            locks: settings.locks().into(),
        });
        let server = |index: u8| {
            let server = Box::new(Server::new(config.clone(), index));
            match count {
                1 => ServerSpec::new("etcd-a", "etcd", server),
                // The clients have the letters.
                _ => ServerSpec {
                    label: format!("etcd {}", index + 1),
                    ..ServerSpec::lettered("etcd", "etcd", index.into(), server)
                },
            }
        };
        (0..count).map(server).collect()
    }

    /// Any server can answer, because it makes a linearizable read.
    fn witnesses(&self, servers: &[ProcId]) -> Vec<ProcId> {
        servers.to_vec()
    }

    fn client(&self, settings: &Settings, servers: &[ProcId]) -> Box<dyn LockClient> {
        Box::new(EtcdClient::new(settings, servers))
    }
}
