//! Resolves a transcript's role names to servers: `leader`, `follower1`, `old leader`, `survivor`.

use std::cell::Cell;
use std::rc::Rc;

use lockscope_core::sim::{Micros, ProcId};

use crate::runner::PATIENCE;
use crate::testbed::Testbed;

/// A server's role as `srvr` reports it. `None` while the server has no leader.
pub type ReportedRole = Option<&'static str>;
/// The shared cell where a server publishes its role.
pub type RoleCell = Rc<Cell<ReportedRole>>;

/// The maximum number of variants tried for a transcript's open choices.
const MOST_TURNS: usize = 16;

/// The mapping from role names to servers.
pub struct Roles {
    modes: Vec<RoleCell>,
    /// Names refer to the roles at the start, or at the last election.
    pub leader: Option<ProcId>,
    pub followers: Vec<ProcId>,
    old_leader: Option<ProcId>,
    /// `rest` is the part of the variant number left for later choices. `ways` counts the variants
    /// so far.
    rest: usize,
    ways: usize,
}

impl Roles {
    /// Creates the mapping from the servers' role cells.
    pub fn new(modes: Vec<RoleCell>, turn: usize) -> Roles {
        let (leader, followers, old_leader) = (None, Vec::new(), None);
        Roles { modes, leader, followers, old_leader, rest: turn, ways: 1 }
    }

    /// Waits for the ensemble to form, then assigns the role names.
    pub fn begin(&mut self, testbed: &mut Testbed) {
        let until = testbed.now().plus(PATIENCE);
        while (0..self.modes.len()).any(|place| self.mode(ProcId(place as u16)).is_none())
            && testbed.now() < until
        {
            testbed.pass(Micros::from_millis(1));
        }
        self.name(testbed);
    }

    /// The number of variants for the transcript's open choices.
    pub fn turns(&self) -> usize {
        self.ways.min(MOST_TURNS)
    }

    fn mode(&self, server: ProcId) -> ReportedRole {
        self.modes.get(usize::from(server.0)).and_then(|sign| sign.get())
    }

    fn alive(&self, testbed: &Testbed) -> Vec<ProcId> {
        let all = (0..self.modes.len() as u16).map(ProcId);
        all.filter(|server| !testbed.is_down(*server)).collect()
    }

    /// Whether a majority is alive.
    pub fn most_live(&self, testbed: &Testbed) -> bool {
        self.alive(testbed).len() * 2 > self.modes.len()
    }

    fn name(&mut self, testbed: &Testbed) {
        let alive = self.alive(testbed);
        let leads = |server: &&ProcId| matches!(self.mode(**server), Some("leader" | "standalone"));
        self.leader = alive.iter().find(|s| leads(s) && Some(**s) != self.old_leader).copied();
        self.followers = alive
            .into_iter()
            .filter(|server| Some(*server) != self.leader && Some(*server) != self.old_leader)
            .collect();
    }

    /// Whether a new leader has been elected. If so, reassigns the role names.
    pub fn elected(&mut self, testbed: &Testbed) -> bool {
        let alive = self.alive(testbed);
        let before = self.leader;
        let others = alive.iter().filter(|server| Some(**server) != before);
        let modes = Vec::from_iter(others.map(|server| self.mode(*server)));
        if !modes.contains(&Some("leader")) || modes.contains(&None) {
            return false;
        }
        self.old_leader = before;
        self.name(testbed);
        true
    }

    /// Waits until a server has a role.
    pub fn await_mode(&self, testbed: &mut Testbed, server: ProcId) -> ReportedRole {
        let until = testbed.now().plus(PATIENCE);
        while self.mode(server).is_none() && testbed.now() < until {
            testbed.pass(Micros::from_millis(1));
        }
        self.mode(server)
    }

    /// The server that a step means.
    pub fn find(&self, testbed: &Testbed, name: Option<&str>) -> Option<ProcId> {
        let Some(name) = name else { return testbed.server(None) };
        if let Some(number) = name.strip_prefix("follower") {
            let place = if number.is_empty() { Ok(1) } else { number.parse::<usize>() };
            return self.followers.get(place.ok()?.checked_sub(1)?).copied();
        }
        match name {
            "leader" | "standalone" => self.leader,
            "old leader" => self.old_leader.or(self.leader),
            name => testbed.server(Some(name)),
        }
    }

    /// The server that a client reaches under this name. If the named leader is dead, returns the
    /// current leader.
    pub fn goes_to(&self, testbed: &Testbed, name: Option<&str>) -> Option<ProcId> {
        let found = self.find(testbed, name);
        if name != Some("leader") || !found.is_some_and(|leader| testbed.is_down(leader)) {
            return found;
        }
        let alive = self.alive(testbed);
        alive.into_iter().find(|server| self.mode(*server) == Some("leader")).or(found)
    }

    /// Picks a live server for a step that names `survivor`. Prefers the client's last server. If
    /// that server is dead, each variant picks a different one.
    pub fn survivor(
        &mut self,
        testbed: &Testbed,
        named: Option<&str>,
        last: Option<ProcId>,
    ) -> Option<ProcId> {
        if named != Some("survivor") {
            return None;
        }
        let alive = self.alive(testbed);
        if let Some(last) = last.filter(|last| alive.contains(last)) {
            return Some(last);
        }
        let count = alive.len().max(1);
        let place = self.rest % count;
        self.rest /= count;
        self.ways = self.ways.saturating_mul(count);
        alive.get(place).copied()
    }
}

/// Strips the role prefix from a server name: `role:leader` becomes `leader`.
pub fn role(named: &str) -> &str {
    named.strip_prefix("role:").unwrap_or(named)
}
