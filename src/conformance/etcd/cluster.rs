//! Starts a simulated cluster, and finds out which server has which role.

use std::rc::Rc;

use lockscope_core::sim::{Micros, ProcId};
use lockscope_core::systems::etcd::{Config, Packet, Request, Server, Version};

use crate::testbed::{Named, Received, Testbed};
use crate::transcript::NotModelled;

/// The servers of a transcript's `version` and `server`, as `e1`, `e2`, ….
pub fn servers(version: &str, described: &str) -> Result<Vec<Named>, NotModelled> {
    let numbers = version.strip_prefix("etcd 3.").and_then(|rest| rest.split_once('.'));
    let version = match numbers.map(|(minor, patch)| (minor, patch.parse::<u32>())) {
        Some(("4", Ok(..=30))) => Version::V3_4,
        Some(("5", Ok(..=12))) => Version::V3_5_1,
        Some(("5", Ok(_))) => Version::V3_5_13,
        _ => return Err(format!("the version `{version}`")),
    };
    let count = match described.split(' ').next() {
        _ if !described.contains("default") => None,
        Some("single") => Some(1),
        Some("3") => Some(3),
        Some("5") => Some(5),
        _ => None,
    };
    let count: u8 = count.ok_or_else(|| format!("servers described as `{described}`"))?;
    let config = Rc::new(Config {
        servers: (0..count.into()).map(ProcId).collect(),
        version,
        heartbeat: Micros::from_millis(100),
        election: Micros::from_secs(1),
        locks: Rc::new([]),
    });
    let server =
        |index| (format!("e{}", index + 1), Box::new(Server::new(config.clone(), index)) as _);
    Ok((0..count).map(server).collect())
}

/// Sends a request, and returns its number.
pub fn send(testbed: &mut Testbed, client: ProcId, server: ProcId, request: Request) -> u64 {
    let number = testbed.next_request();
    testbed.send(client, server, Packet::Request(Rc::new(request)).body(number));
    number
}

/// The packets that have reached the clients, for a caller that has no runner.
pub fn packets(testbed: &mut Testbed) -> Vec<Packet> {
    let received = std::iter::from_fn(|| testbed.receive());
    let packets = received.filter_map(|(_, received)| match received {
        Received::Message(_, body) => body.get::<Packet>().cloned(),
        Received::Closed(_) => None,
    });
    packets.collect()
}

/// The servers behind a transcript's role names. Followers keep their names through an election.
pub struct Roles {
    pub leader: ProcId,
    pub old_leader: ProcId,
    pub followers: Vec<ProcId>,
    /// The term at the start, or after the last election.
    pub term: u32,
}

impl Roles {
    pub fn new(servers: usize) -> Roles {
        let leader = ProcId(servers as u16 - 1);
        Roles {
            leader,
            old_leader: leader,
            followers: (0..leader.0).map(ProcId).collect(),
            term: 1,
        }
    }

    pub fn find(&self, testbed: &Testbed, name: Option<&str>) -> Option<ProcId> {
        let Some(name) = name else { return testbed.server(None) };
        match name.strip_prefix("role:").unwrap_or(name) {
            "leader" | "new leader" => Some(self.leader),
            "old leader" => Some(self.old_leader),
            "follower" => self.followers.first().copied(),
            "survivor" => (0..testbed.servers() as u16).map(ProcId).find(|s| !testbed.is_down(*s)),
            name => match name.strip_prefix("follower").map(str::parse::<usize>) {
                Some(number) => self.followers.get(number.ok()?.checked_sub(1)?).copied(),
                None => testbed.server(Some(name)),
            },
        }
    }
}
