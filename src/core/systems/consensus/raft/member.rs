//! One server's Raft state machine. It has no clock: its caller reports each timeout.

use super::leader::{Leadership, Read};
use super::message::{RaftEntry, RaftMessage, Rpc};
use crate::systems::consensus::log::Log;
use crate::systems::consensus::progress::Peers;
use crate::systems::consensus::{LogEntry, MemberRole, Peer, Stamp};

/// An action that the member's caller must perform.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum RaftEffect<C> {
    /// Send this message.
    Send(Peer, RaftMessage<C>),
    /// Apply this committed entry. Entries come in order, and again after a restart.
    Commit(RaftEntry<C>),
    /// The role or the leader has changed.
    Became(MemberRole),
    /// Start the election timeout again.
    ResetTimeout,
    /// The applied entries now include all that were committed before the read with this ticket.
    Readable(u64),
}

#[derive(Clone, PartialEq, Eq, Hash, Debug)]
enum Role {
    Follower(Option<Peer>),
    Candidate { pre: bool, votes: Peers },
    Leader(Leadership),
}

/// One server's state machine. The term, the vote, the log and the commit index survive a crash.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct RaftMember<C> {
    me: Peer,
    of: u8,
    pre_vote: bool,
    term: u32,
    voted: Option<Peer>,
    log: Log<Option<C>>,
    commit: u32,
    applied: u32,
    role: Role,
    /// The tickets of reads, each with the index that must be applied first.
    reads: Vec<(u64, u32)>,
    effects: Vec<RaftEffect<C>>,
}

impl<C: Clone> RaftMember<C> {
    /// A server whose cluster elected `leader` before the run, and committed that leader's first
    /// entry. With `pre_vote`, a candidate asks whether it could win before it raises its term.
    pub fn established(me: Peer, of: u8, leader: Peer, pre_vote: bool) -> RaftMember<C> {
        let mut log = Log::new();
        log.push(LogEntry { stamp: Stamp { term: 1, index: 1 }, command: None });
        let mut leadership = Leadership::new(of, 1);
        (0..of).for_each(|peer| leadership.logged.logged(Peer(peer), 1));
        RaftMember {
            me,
            of,
            pre_vote,
            term: 1,
            voted: Some(leader),
            log,
            commit: 1,
            applied: 0,
            role: if me == leader {
                Role::Leader(leadership)
            } else {
                Role::Follower(Some(leader))
            },
            reads: Vec::new(),
            effects: Vec::new(),
        }
    }

    /// The server's role.
    pub fn role(&self) -> MemberRole {
        match self.role {
            Role::Leader(_) => MemberRole::Leading,
            Role::Follower(Some(leader)) => MemberRole::Following(leader),
            _ => MemberRole::Looking,
        }
    }

    /// The latest term that the server has seen.
    pub fn term(&self) -> u32 {
        self.term
    }

    /// The last logged entry.
    pub fn last(&self) -> Stamp {
        self.log.last()
    }

    /// Whether the server has logged this entry.
    pub fn has(&self, stamp: Stamp) -> bool {
        self.stamp(stamp.index) == Some(stamp)
    }

    /// For each server by index, whether it has acknowledged this index. Empty except on a leader.
    pub fn have(&self, index: u32) -> Vec<bool> {
        match &self.role {
            Role::Leader(leadership) => leadership.logged.have(index as usize).collect(),
            _ => Vec::new(),
        }
    }

    /// Removes and returns the actions that the inputs so far have asked for.
    pub fn take_effects(&mut self) -> Vec<RaftEffect<C>> {
        std::mem::take(&mut self.effects)
    }

    /// The process starts, for the first time or again.
    pub fn start(&mut self) {
        self.effects.extend([RaftEffect::Became(self.role()), RaftEffect::ResetTimeout]);
        self.commit_to(self.commit);
        if self.of == 1 && self.role() == MemberRole::Looking {
            self.election_timeout();
        }
    }

    /// Crashes the process.
    pub fn crash(&mut self) {
        (self.role, self.applied) = (Role::Follower(None), 0);
        self.reads.clear();
    }

    /// The election timeout has passed. A leader steps down unless a majority has answered since
    /// its last timeout. Any other server begins an election.
    pub fn election_timeout(&mut self) {
        let Role::Leader(leadership) = &mut self.role else { return self.campaign(self.pre_vote) };
        let mut active = std::mem::take(&mut leadership.active);
        active.insert(self.me);
        if active.are_majority(self.of) {
            self.effects.push(RaftEffect::ResetTimeout);
        } else {
            self.take_role(self.term, Role::Follower(None));
        }
    }

    /// A leader tells its followers that it is alive.
    pub fn heartbeat(&mut self) {
        for peer in self.others() {
            let Role::Leader(leadership) = &self.role else { return };
            // A follower may commit only the entries that it is known to share with the leader.
            let commit = self.commit.min(leadership.logged.of(peer) as u32);
            let (end, round) = (self.last().index, leadership.confirmed.of(self.me));
            self.send(peer, Rpc::Heartbeat { commit, end, round });
        }
    }

    /// Proposes a command through the leader. Without a leader, the command is lost.
    pub fn propose(&mut self, command: C) {
        match self.role() {
            MemberRole::Leading => self.append(Some(command)),
            MemberRole::Following(leader) => self.send(leader, Rpc::Propose(command)),
            MemberRole::Looking => {}
        }
    }

    /// Begins a linearizable read. It ends with [`RaftEffect::Readable`], or never.
    pub fn read(&mut self, ticket: u64) {
        match self.role() {
            MemberRole::Following(leader) => self.send(leader, Rpc::ReadIndex(ticket)),
            _ => self.confirm_leadership(self.me, ticket),
        }
    }

    /// Handles a message. With `trusts_leader`, the shortest election timeout has not passed since
    /// the server heard from its leader. It then ignores candidates.
    pub fn receive(&mut self, from: Peer, message: RaftMessage<C>, trusts_leader: bool) {
        let RaftMessage { term, rpc } = message;
        let has_leader = trusts_leader && self.role() != MemberRole::Looking;
        let by_leader = matches!(rpc, Rpc::Append { .. } | Rpc::Heartbeat { .. } | Rpc::Commit(_));
        match rpc {
            Rpc::Propose(command) => return self.propose(command),
            Rpc::ReadIndex(ticket) => return self.confirm_leadership(from, ticket),
            // The reply's term deposes the sender.
            _ if term < self.term && by_leader => return self.send(from, Rpc::Reject(0)),
            Rpc::Vote { pre: true, .. } if term < self.term => {
                return self.send(from, Rpc::VoteReply { granted: false, pre: true });
            }
            _ if term < self.term => return,
            Rpc::Vote { .. } if term > self.term && has_leader => return,
            Rpc::Vote { pre: true, .. } | Rpc::VoteReply { pre: true, granted: true } => {}
            _ if by_leader => self.take_role(term, Role::Follower(Some(from))),
            _ if term > self.term => self.take_role(term, Role::Follower(None)),
            _ => {}
        }
        match rpc {
            Rpc::Vote { last, pre } => self.vote(from, term, last, pre),
            Rpc::VoteReply { granted: true, pre } if term == self.term + u32::from(pre) => {
                self.count_vote(from, pre);
            }
            Rpc::Append { prev, entries, commit } => self.accept(from, prev, &entries, commit),
            Rpc::Commit(index) => self.commit_to(index),
            Rpc::Heartbeat { commit, end, round } => {
                self.commit_to(commit);
                self.send(from, Rpc::HeartbeatReply { end, round });
            }
            Rpc::ReadIndexReply(ticket, index) => self.await_index(ticket, index),
            reply => self.hear_follower(from, &reply),
        }
    }

    fn others(&self) -> impl Iterator<Item = Peer> + use<C> {
        let me = self.me;
        (0..self.of).map(Peer).filter(move |peer| *peer != me)
    }

    /// The id of the entry at this index. Index 0 precedes every log.
    fn stamp(&self, index: u32) -> Option<Stamp> {
        match index.checked_sub(1) {
            Some(place) => self.log.get(place as usize).map(|entry| entry.stamp),
            None => Some(Stamp::default()),
        }
    }

    fn send(&mut self, to: Peer, rpc: Rpc<C>) {
        self.effects.push(RaftEffect::Send(to, RaftMessage { term: self.term, rpc }));
    }

    fn take_role(&mut self, term: u32, role: Role) {
        let (before, is_new_term) = (self.role(), term > self.term);
        if is_new_term {
            (self.term, self.voted) = (term, None);
        }
        self.role = role;
        if self.role() != before || is_new_term && before != MemberRole::Looking {
            self.effects.push(RaftEffect::Became(self.role()));
        }
        self.effects.push(RaftEffect::ResetTimeout);
    }

    fn campaign(&mut self, pre: bool) {
        let term = self.term + 1;
        let role = Role::Candidate { pre, votes: Peers::default() };
        self.take_role(if pre { self.term } else { term }, role);
        if !pre {
            self.voted = Some(self.me);
        }
        let request = RaftMessage { term, rpc: Rpc::Vote { last: self.last(), pre } };
        self.effects.extend(self.others().map(|peer| RaftEffect::Send(peer, request.clone())));
        self.count_vote(self.me, pre);
    }

    /// The election rule: one vote a term, and only for a log that is at least as new as this one.
    fn vote(&mut self, candidate: Peer, term: u32, last: Stamp, pre: bool) {
        let is_free = self.voted.is_none() && self.role() == MemberRole::Looking;
        let may_vote = is_free || self.voted == Some(candidate) || pre && term > self.term;
        let granted = may_vote && last >= self.last();
        if granted && !pre {
            self.voted = Some(candidate);
            self.effects.push(RaftEffect::ResetTimeout);
        }
        let term = if granted { term } else { self.term };
        let reply = RaftMessage { term, rpc: Rpc::VoteReply { granted, pre } };
        self.effects.push(RaftEffect::Send(candidate, reply));
    }

    fn count_vote(&mut self, voter: Peer, is_pre: bool) {
        let Role::Candidate { pre, votes } = &mut self.role else { return };
        if *pre != is_pre {
            return;
        }
        votes.insert(voter);
        if !votes.are_majority(self.of) {
            return;
        }
        if is_pre {
            return self.campaign(false);
        }
        self.take_role(self.term, Role::Leader(Leadership::new(self.of, self.last().index)));
        self.append(None);
    }

    /// A leader adds an entry and replicates it.
    fn append(&mut self, command: Option<C>) {
        let stamp = Stamp { term: self.term, index: self.last().index + 1 };
        self.log.push(LogEntry { stamp, command });
        self.others().for_each(|peer| self.replicate(peer));
        self.hear_follower(self.me, &Rpc::Ack(stamp.index));
    }

    fn replicate(&mut self, peer: Peer) {
        let end = self.last().index;
        let Role::Leader(leadership) = &mut self.role else { return };
        let sent = std::mem::replace(&mut leadership.sent[usize::from(peer.0)], end);
        let entries = self.log.range(sent as usize, end as usize).cloned().collect();
        let prev = self.stamp(sent).unwrap_or_default();
        self.send(peer, Rpc::Append { prev, entries, commit: self.commit });
    }

    /// A follower logs the leader's entries, and discards its own entries that contradict them.
    fn accept(&mut self, leader: Peer, prev: Stamp, entries: &[RaftEntry<C>], commit: u32) {
        if !self.has(prev) {
            return self.send(leader, Rpc::Reject(self.commit));
        }
        for entry in entries {
            if !self.has(entry.stamp) {
                self.log.truncate(entry.stamp.index as usize - 1);
                self.log.push(entry.clone());
            }
        }
        let end = prev.index + entries.len() as u32;
        self.send(leader, Rpc::Ack(end));
        self.commit_to(commit.min(end));
    }

    fn hear_follower(&mut self, peer: Peer, reply: &Rpc<C>) {
        let Role::Leader(leadership) = &mut self.role else { return };
        let logged = leadership.logged.of(peer) as u32;
        match *reply {
            Rpc::Ack(index) => {
                leadership.active.insert(peer);
                leadership.logged.logged(peer, index as usize);
                if peer != self.me && logged < index.min(self.commit) {
                    self.send(peer, Rpc::Commit(index.min(self.commit)));
                }
                self.commit_with_majority();
            }
            Rpc::Reject(committed) => {
                leadership.active.insert(peer);
                leadership.sent[usize::from(peer.0)] = committed.max(logged);
                self.replicate(peer);
            }
            Rpc::HeartbeatReply { end, round } => {
                leadership.active.insert(peer);
                leadership.confirmed.logged(peer, round);
                // An entry or its acknowledgement was lost.
                if logged < end {
                    self.replicate(peer);
                }
            }
            _ => {}
        }
        self.serve_reads();
    }

    /// A leader counts copies only for an entry of its own term. A later leader could still replace
    /// an older entry that a majority has logged (figure 8 of the paper).
    fn commit_with_majority(&mut self) {
        let Role::Leader(leadership) = &self.role else { return };
        let index = leadership.logged.decided() as u32;
        if index <= self.commit || !self.has(Stamp { term: self.term, index }) {
            return;
        }
        let (before, logged) = (self.commit, leadership.logged.clone());
        self.commit_to(index);
        for peer in self.others() {
            let shared = index.min(logged.of(peer) as u32);
            if shared > before {
                self.send(peer, Rpc::Commit(shared));
            }
        }
    }

    fn commit_to(&mut self, index: u32) {
        self.commit = self.commit.max(index);
        let entries = self.log.range(self.applied as usize, self.commit as usize);
        self.effects.extend(entries.cloned().map(RaftEffect::Commit));
        self.applied = self.commit;
        let readable = self.reads.extract_if(.., |read| read.1 <= self.applied);
        self.effects.extend(readable.map(|read| RaftEffect::Readable(read.0)));
    }

    /// A deposed leader may not know it yet, so a read needs a round of heartbeats.
    fn confirm_leadership(&mut self, server: Peer, ticket: u64) {
        let Role::Leader(leadership) = &mut self.role else { return };
        leadership.add_read(self.me, server, ticket);
        self.heartbeat();
        self.serve_reads();
    }

    /// A leader knows the latest commit index only after it has committed an entry of its own.
    fn serve_reads(&mut self) {
        let knows_commit = self.has(Stamp { term: self.term, index: self.commit });
        let (Role::Leader(leadership), true) = (&mut self.role, knows_commit) else { return };
        for Read { server, ticket, .. } in leadership.confirmed_reads() {
            if server == self.me {
                self.await_index(ticket, self.commit);
            } else {
                self.send(server, Rpc::ReadIndexReply(ticket, self.commit));
            }
        }
    }

    fn await_index(&mut self, ticket: u64, index: u32) {
        self.reads.push((ticket, index));
        self.commit_to(self.commit);
    }
}
