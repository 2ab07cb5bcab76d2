//! ZooKeeper's `System` implementation: its servers and lock client.

use std::rc::Rc;

use super::client::lock::ZooKeeperClient;
use super::client::words::WORDS;
use super::events::EVENTS;
use super::labels::label;
use super::path::Path;
use super::presets::PROFILES;
use super::rules::RULES;
use super::server::{Server, Start};
use super::settings::SETTINGS;
use super::wording::wording;
use crate::judge::EventSpec;
use crate::sim::{Micros, ProcId};
use crate::systems::consensus::Timing;
use crate::systems::label::Labeller;
use crate::systems::mechanism::Mechanism;
use crate::systems::steps::Step;
use crate::systems::{
    AdminCommand, Deployment, Example, Group, LockClient, OwnWord, Preset, Rules, ServerSpec,
    Setting, Settings, System, Wording,
};

/// An ensemble of ZooKeeper servers, as nodes `zk-a` to `zk-e`.
#[derive(Clone, Copy, Debug)]
pub struct ZooKeeper;

impl System for ZooKeeper {
    fn name(&self) -> &'static str {
        "zookeeper"
    }

    fn about(&self) -> &'static str {
        "An ensemble of ZooKeeper servers has one leader and commits changes by majority. Its \
         clients use sessions and the lock recipe."
    }

    fn mechanism(&self, _: &Settings) -> Mechanism {
        Mechanism::Queue("znode")
    }

    fn wording(&self, settings: &Settings) -> Wording {
        wording(settings)
    }

    fn labeller(&self) -> Labeller {
        label
    }

    fn settings(&self) -> &'static [Setting] {
        SETTINGS
    }

    fn presets(&self) -> &'static [Preset] {
        PROFILES
    }

    fn ttl_bounds(&self, settings: &Settings) -> Option<[Micros; 2]> {
        let limit = settings.choice("zookeeper.session_limit").parse().unwrap_or(20);
        let tick = settings.duration("zookeeper.tick");
        Some([2, limit].map(|ticks| Micros(tick.0.saturating_mul(ticks))))
    }

    fn steps(&self, settings: &Settings) -> Vec<Step> {
        super::steps::steps(settings)
    }

    fn queue_path(&self, lock: &str) -> Option<String> {
        Some(Path::of_lock(lock).as_str().into())
    }

    fn entry_label(&self, name: &str, _: i64) -> String {
        super::labels::znode(name)
    }

    fn token_meaning(&self) -> Option<&'static str> {
        Some("the number of the change that made the znode")
    }

    fn rules(&self) -> &'static [Rules] {
        const { &[RULES] }
    }

    fn deployment(&self, _settings: &Settings) -> Deployment {
        Deployment::Consensus {
            group: Group { name: "ZooKeeper ensemble", each: "ZooKeeper " },
            beats: &["ping"],
            round: ["proposal", "ack", "commit"],
        }
    }

    fn examples(&self) -> &'static [Example] {
        &[Example { edits: &["at 2s kill zk-c"], ..Example::COUNTER }]
    }

    fn events(&self) -> &'static [EventSpec] {
        EVENTS
    }

    fn words(&self) -> &'static [OwnWord] {
        WORDS
    }

    fn stepless(&self) -> Option<&'static str> {
        None
    }

    fn cannot(&self, _settings: &Settings, order: AdminCommand) -> Option<&'static str> {
        order.refusal(AdminCommand::ELECTED)
    }

    fn servers(&self, settings: &Settings, _locks: usize, first: ProcId) -> Vec<ServerSpec> {
        let number = |key| settings.choice(key).parse::<u32>().unwrap_or(1);
        let count = number("zookeeper.servers") as u16;
        let servers: Rc<[ProcId]> = (first.0..first.0 + count).map(ProcId).collect();
        let timing = Timing {
            tick: settings.duration("zookeeper.tick"),
            init_limit: number("zookeeper.init_limit"),
            sync_limit: number("zookeeper.sync_limit"),
        };
        let locks: Rc<[Path]> = settings.locks().iter().map(|name| Path::of_lock(name)).collect();
        let counter = |lock| {
            // The setting is limited to `i32::MAX`.
            let created = settings.count_for("zookeeper.created", lock);
            i32::try_from(created).unwrap_or(i32::MAX)
        };
        let parents = locks.iter().enumerate().map(|(lock, path)| (path.clone(), counter(lock)));
        let installed: Rc<[(Path, i32)]> =
            std::iter::once((Path::new("/locks"), 0)).chain(parents).collect();
        let server = |place: u8| {
            let start = Start {
                servers: servers.clone(),
                place,
                timing,
                session_timeouts: self.ttl_bounds(settings).unwrap_or_default(),
                runs_over: settings.choice("zookeeper.version") == "zookeeper-3.5",
                locks: locks.clone(),
                installed: installed.clone(),
            };
            let server = Box::new(Server::new(start).under(settings));
            ServerSpec::lettered("zk", "ZooKeeper", place.into(), server)
        };
        (0..count as u8).map(server).collect()
    }

    /// The resource may ask any server, as clients do. The reply may be stale.
    fn witnesses(&self, servers: &[ProcId]) -> Vec<ProcId> {
        servers.to_vec()
    }

    fn client(&self, settings: &Settings, servers: &[ProcId]) -> Box<dyn LockClient> {
        Box::new(ZooKeeperClient::new(settings, servers))
    }
}
