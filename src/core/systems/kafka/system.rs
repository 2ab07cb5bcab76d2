//! Kafka's `System` implementation.

use super::client::KafkaClient;
use super::events::EVENTS;
use super::protocol::HEARTBEAT;
use super::rules::RULES;
use super::server::Broker;
use super::settings::SETTINGS;
use super::words::WORDS;
use crate::judge::{EventSpec, Hearing};
use crate::sim::{Micros, ProcId};
use crate::systems::{
    AdminCommand, Deployment, Example, LockClient, OwnWord, Rules, ServerSpec, Setting, Settings,
    System, Wording,
};

/// The partitioned queue as a system.
#[derive(Clone, Copy, Debug)]
pub struct Kafka;

const CONSUMERS: Example = Example {
    settings: &[("session.timeout", "10s")],
    program: &[
        "produce 1",
        "loop",
        "poll step within 15s",
        "if not ok goto idle",
        "read x",
        "write x = x + step",
        "commit",
        "end",
        "idle:",
    ],
    edits: &[],
};

impl System for Kafka {
    fn name(&self) -> &'static str {
        "kafka"
    }

    fn note_on_setting(&self, key: &str, value: &str) -> Option<&'static str> {
        (key == "session.timeout" && Micros::parse(value)? < Micros::from_secs(6))
.then_some("A real broker refuses less than 6 s, unless you lower its `group.min.session.timeout.ms`.")
    }

    fn about(&self) -> &'static str {
        "One Kafka broker keeps a partitioned queue and assigns each partition to one consumer. \
         Its node is `broker`, and `locks` names the partitions."
    }

    fn wording(&self, _: &Settings) -> Wording {
        Wording { lock: "partition", held_by_session: true, ..Wording::default() }
    }

    fn deployment(&self, _: &Settings) -> Deployment {
        Deployment::Coordinator { beats: &[HEARTBEAT] }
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

    fn hearing(&self) -> Option<Hearing> {
        Some(Hearing::QUEUE)
    }

    fn words(&self) -> &'static [OwnWord] {
        WORDS
    }

    fn examples(&self) -> &'static [Example] {
        &[
            CONSUMERS,
            Example { edits: &["pause client-a before write#1 for 12s"], ..CONSUMERS },
            Example { edits: &["kill client-a before commit#1"], ..CONSUMERS },
        ]
    }

    fn cannot(&self, _: &Settings, order: AdminCommand) -> Option<&'static str> {
        Some(match order {
            AdminCommand::Lead { .. } => AdminCommand::NO_REPLICA,
            AdminCommand::Terminate(_) => AdminCommand::NOT_MODELLED,
            AdminCommand::Evict(_) => {
                "a consumer keeps its partition until it leaves the group; use `shut-down CLIENT`"
            }
        })
    }

    fn servers(&self, settings: &Settings, partitions: usize, _: ProcId) -> Vec<ServerSpec> {
        vec![ServerSpec::new("broker", "Broker", Box::new(Broker::new(settings, partitions)))]
    }

    fn client(&self, settings: &Settings, servers: &[ProcId]) -> Box<dyn LockClient> {
        Box::new(KafkaClient::new(settings, servers[0]))
    }
}
