//! Raft's safety and liveness, by random runs and by every order of events within bounds.
//!
//! `CASES=20000 cargo test --test consensus raft` makes more random runs.
//! After an intended change, update the counts with `UPDATE_EXPECT=1 cargo test --test consensus raft -- --include-ignored`.

use std::collections::HashSet;
use std::hash::{BuildHasherDefault, Hash, Hasher};
use std::rc::Rc;

use expect_test::expect;
use lockscope_core::systems::consensus::{
    MemberRole, Peer, RaftEffect, RaftEntry, RaftMember, RaftMessage,
};

use crate::random::{Draws, seeds};
use crate::state_key::Key;

#[derive(Clone, Copy, PartialEq, Debug)]
enum Step {
    /// Delivers or loses the message at this index.
    Deliver(usize),
    Lose(usize),
    Timeout(usize),
    Heartbeat(usize),
    Propose(usize),
    Read(usize),
    /// The server crashes and starts again.
    Restart(usize),
}

/// The servers, the messages in flight, and an observer's record of what has happened.
#[derive(Clone, Hash)]
struct Cluster {
    members: Vec<Rc<RaftMember<u16>>>,
    /// Sender, receiver and message. The list is sorted by the pair, and by age within a pair.
    messages: Vec<(usize, usize, Rc<RaftMessage<u16>>)>,
    committed: Vec<RaftEntry<u16>>,
    /// The newest term of any server when each entry was committed.
    committed_in: Vec<u32>,
    applied: Vec<usize>,
    leaders: Vec<(u32, usize)>,
    commands: u16,
    /// For each read, how many entries were committed when it began.
    reads: Vec<usize>,
    served: u8,
}

impl Cluster {
    fn new(of: u8, pre_vote: bool) -> Cluster {
        let member = |me| Rc::new(RaftMember::established(Peer(me), of, Peer(of - 1), pre_vote));
        let mut cluster = Cluster {
            members: (0..of).map(member).collect(),
            messages: Vec::new(),
            committed: Vec::new(),
            committed_in: Vec::new(),
            applied: vec![0; of.into()],
            leaders: Vec::new(),
            commands: 0,
            reads: Vec::new(),
            served: 0,
        };
        for server in (0..of.into()).rev() {
            cluster.tell(server, RaftMember::start).expect("nothing is wrong at the start");
        }
        cluster
    }

    fn leads(&self, server: usize) -> bool {
        self.members[server].role() == MemberRole::Leading
    }

    fn take(&mut self, step: Step) -> Result<(), String> {
        match step {
            Step::Deliver(index) => {
                let (from, to, message) = self.messages.remove(index);
                // A server that trusts its leader ignores a candidate, which equals a lost message.
                self.tell(to, |m| m.receive(Peer(from as u8), Rc::unwrap_or_clone(message), false))
            }
            Step::Lose(index) => {
                self.messages.remove(index);
                Ok(())
            }
            Step::Timeout(server) => self.tell(server, RaftMember::election_timeout),
            Step::Heartbeat(server) => self.tell(server, RaftMember::heartbeat),
            Step::Propose(server) => {
                self.commands += 1;
                let command = self.commands;
                self.tell(server, |member| member.propose(command))
            }
            Step::Read(server) => {
                let ticket = self.reads.len() as u64;
                self.reads.push(self.committed.len());
                self.tell(server, |member| member.read(ticket))
            }
            Step::Restart(server) => {
                Rc::make_mut(&mut self.members[server]).crash();
                self.applied[server] = 0;
                self.tell(server, RaftMember::start)
            }
        }
    }

    fn tell(
        &mut self,
        server: usize,
        input: impl FnOnce(&mut RaftMember<u16>),
    ) -> Result<(), String> {
        let member = Rc::make_mut(&mut self.members[server]);
        input(member);
        for effect in member.take_effects() {
            match effect {
                RaftEffect::Send(to, message) => {
                    let pair = (server, usize::from(to.0));
                    assert_ne!(pair.0, pair.1, "a server writes to itself");
                    let index = self.messages.partition_point(|m| (m.0, m.1) <= pair);
                    self.messages.insert(index, (pair.0, pair.1, Rc::new(message)));
                }
                RaftEffect::Commit(entry) => self.applies(server, entry)?,
                RaftEffect::Became(MemberRole::Leading) => self.elected(server)?,
                RaftEffect::Readable(ticket)
                    if self.applied[server] < self.reads[ticket as usize] =>
                {
                    return Err(format!("{server} serves a stale read"));
                }
                RaftEffect::Readable(_) => self.served = self.served.saturating_add(1),
                RaftEffect::Became(_) | RaftEffect::ResetTimeout => {}
            }
        }
        Ok(())
    }

    /// All servers apply the same entries, and a majority has logged each.
    fn applies(&mut self, server: usize, entry: RaftEntry<u16>) -> Result<(), String> {
        let index = self.applied[server];
        self.applied[server] += 1;
        match self.committed.get(index) {
            Some(known) if *known == entry => return Ok(()),
            Some(known) => return Err(format!("{server} applies {entry:?} in place of {known:?}")),
            None => {}
        }
        let copies = self.members.iter().filter(|member| member.has(entry.stamp)).count();
        if copies <= self.members.len() / 2 {
            return Err(format!("{server} commits {entry:?} with {copies} copies"));
        }
        self.committed.push(entry);
        self.committed_in.push(self.members[server].term());
        Ok(())
    }

    /// A term has one leader, and that leader has all entries that earlier terms have committed.
    fn elected(&mut self, server: usize) -> Result<(), String> {
        let member = &self.members[server];
        if self.leaders.iter().any(|leader| leader.0 == member.term()) {
            return Err(format!("{server} leads term {} after {:?}", member.term(), self.leaders));
        }
        let mut earlier = self.committed.iter().zip(&self.committed_in);
        if earlier.any(|(entry, term)| *term < member.term() && !member.has(entry.stamp)) {
            return Err(format!("{server} leads without a committed entry"));
        }
        self.leaders.push((member.term(), server));
        Ok(())
    }

    fn deliver_all(&mut self) -> Result<(), String> {
        for _ in 0..10_000 {
            if self.messages.is_empty() {
                return Ok(());
            }
            self.take(Step::Deliver(0))?;
        }
        Err("the servers never stop talking".into())
    }

    /// Without further faults, a leader emerges, and all servers apply its next command.
    fn recover(mut self) -> Result<(), String> {
        for server in (0..self.members.len()).cycle().take(4 * self.members.len()) {
            self.deliver_all()?;
            if !self.leads(server) {
                self.take(Step::Timeout(server))?;
            }
            for step in [Step::Heartbeat(server), Step::Propose(server), Step::Heartbeat(server)] {
                self.deliver_all()?;
                self.take(step)?;
            }
            self.deliver_all()?;
            let is_last = self.committed.last().is_some_and(|e| e.command == Some(self.commands));
            if is_last && self.applied.iter().all(|count| *count == self.committed.len()) {
                return Ok(());
            }
        }
        Err("the cluster does not recover".into())
    }
}

#[test]
fn whatever_happens_no_committed_entry_is_lost_and_no_read_is_stale() {
    let (mut elections, mut reads) = (0, 0);
    for seed in seeds(600) {
        let mut draws = Draws::new(seed);
        let of = draws.pick(&[1, 3, 3, 3, 5]);
        let mut cluster = Cluster::new(of, seed % 2 == 0);
        // A server that is cut off for a while makes the logs differ.
        let mut cut_off = None;
        for _ in 0..400 {
            let server = draws.up_to(u64::from(of) - 1) as usize;
            let index = draws.up_to(cluster.messages.len().max(1) as u64 - 1) as usize;
            let touches = |m: &(usize, usize, _)| [Some(m.0), Some(m.1)].contains(&cut_off);
            let step = match (draws.up_to(39), cluster.messages.get(index)) {
                (0, _) => {
                    cut_off = cut_off.is_none().then_some(server);
                    Step::Heartbeat(server)
                }
                (1, _) => Step::Restart(server),
                (2 | 3, _) => Step::Timeout(server),
                (4..=6, _) => Step::Propose(server),
                (7 | 8, _) => Step::Read(server),
                (9, Some(message)) => {
                    cluster.messages.insert(index, message.clone());
                    Step::Deliver(index)
                }
                (roll, Some(message)) if roll == 10 || touches(message) => Step::Lose(index),
                (_, Some(_)) => Step::Deliver(index),
                (_, None) => Step::Heartbeat(server),
            };
            cluster.take(step).unwrap_or_else(|wrong| panic!("{wrong}"));
        }
        elections += cluster.leaders.len() - 1;
        reads += usize::from(cluster.served);
        cluster.recover().unwrap_or_else(|wrong| panic!("{wrong}"));
    }
    assert!(std::env::var("SEED").is_ok() || elections > 600 && reads > 600, "{elections} {reads}");
}

/// How many proposals, reads, timeouts, restarts and losses a search may still take.
type Budget = [u8; 5];

fn steps(cluster: &Cluster, left: Budget) -> Vec<(Step, Budget)> {
    let spend = |kind: usize, step| {
        let mut rest = left;
        rest[kind] = rest[kind].checked_sub(1)?;
        Some((step, rest))
    };
    let mut steps = Vec::new();
    for (index, message) in cluster.messages.iter().enumerate() {
        let before = index.checked_sub(1).map(|index| &cluster.messages[index]);
        if before.is_none_or(|before| (before.0, before.1) != (message.0, message.1)) {
            steps.extend([Some((Step::Deliver(index), left)), spend(4, Step::Lose(index))]);
        }
    }
    for server in 0..cluster.members.len() {
        // A follower only forwards a proposal, and a candidate drops it.
        steps.push(spend(0, Step::Propose(server)).filter(|_| cluster.leads(server)));
        steps.extend(
            [(1, Step::Read(server)), (2, Step::Timeout(server)), (3, Step::Restart(server))]
                .map(|(kind, step)| spend(kind, step)),
        );
    }
    steps.into_iter().flatten().collect()
}

/// Visits every state of three servers. Checks recovery from a fixed sample of them.
fn search(pre_vote: bool, budget: Budget) -> String {
    let mut seen: HashSet<u64, BuildHasherDefault<Key>> = HashSet::default();
    let (mut most_leaders, mut most_committed) = (0, 0);
    let mut open = vec![(Cluster::new(3, pre_vote), budget, Vec::new())];
    while let Some((cluster, left, path)) = open.pop() {
        for (step, left) in steps(&cluster, left) {
            let mut next = cluster.clone();
            next.take(step).unwrap_or_else(|wrong| panic!("{wrong} at {step:?} after {path:?}"));
            let mut key = Key::default();
            (&next, left).hash(&mut key);
            if !seen.insert(key.finish()) {
                continue;
            }
            if seen.len().is_multiple_of(256) {
                next.clone().recover().unwrap_or_else(|wrong| panic!("{wrong} after {path:?}"));
            }
            most_leaders = most_leaders.max(next.leaders.len());
            most_committed = most_committed.max(next.committed.len());
            open.push((next, left, [&path[..], &[step]].concat()));
        }
    }
    format!("{} states, up to {most_leaders} leaders and {most_committed} entries", seen.len())
}

#[test]
fn every_order_of_a_proposal_an_election_and_a_restart() {
    expect!["26135 states, up to 2 leaders and 3 entries"]
        .assert_eq(&search(false, [1, 0, 1, 1, 0]));
}

#[test]
fn every_order_of_a_proposal_a_pre_vote_and_a_lost_message() {
    expect!["34901 states, up to 2 leaders and 3 entries"]
        .assert_eq(&search(true, [1, 0, 1, 0, 1]));
}

#[test]
#[ignore = "long"]
fn every_order_of_a_proposal_and_two_candidates() {
    expect!["1029638 states, up to 3 leaders and 4 entries"]
        .assert_eq(&search(false, [1, 0, 2, 0, 0]));
}

#[test]
#[ignore = "long"]
fn every_order_of_a_read_a_proposal_and_an_election() {
    expect!["298387 states, up to 2 leaders and 3 entries"]
        .assert_eq(&search(false, [1, 1, 1, 0, 0]));
}
