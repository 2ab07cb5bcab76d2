//! The leader's side of Zab: agrees on an epoch, synchronises followers, proposes and commits
//! entries.
//!
//! Source: ZooKeeper's `Leader` and `LearnerHandler`.

use std::rc::Rc;

use super::step::{MemberState, StepContext, Transition};
use crate::sim::{Local, Table};
use crate::systems::consensus::progress::{Peers, ReplicationProgress};
use crate::systems::consensus::{
    LeaderLink, LogEntry, MemberRole, Peer, QuorumPacket, Stamp, majority,
};

/// The leader's start-up phase.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
enum LeaderPhase {
    /// The leader waits for a majority to report their accepted epochs.
    Discovering,
    /// The leader waits for a majority to accept its new epoch.
    Agreeing,
    /// The leader waits for a majority to copy its log.
    Syncing,
    /// The leader is active.
    Established,
}

/// One follower's synchronisation phase, as the leader sees it.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
enum LearnerPhase {
    /// The follower has reported its accepted epoch.
    Informed,
    /// The leader has sent the new epoch.
    Told,
    /// The follower has accepted the new epoch.
    Agreed,
    /// The leader has sent the missing entries and forwards all later ones.
    Sent,
    /// The follower has logged the missing entries.
    Logged,
    /// The follower is active.
    UpToDate,
}

/// A server connected to the leader.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
struct Learner {
    link: LeaderLink,
    learning: LearnerPhase,
    /// The follower's last log entry when it connected.
    last: Stamp,
    /// When the leader last heard from the follower.
    heard: Local,
}

/// A server that leads, or is about to.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub(crate) struct Leading {
    stage: LeaderPhase,
    epoch: u32,
    /// The leader's epoch and last entry at election. No server in its majority is ahead of these.
    began: (u32, Stamp),
    /// The servers that have reported their epoch, accepted the new one, and copied the log.
    informed: Peers,
    agreed: Peers,
    synced: Peers,
    learners: Table<Peer, Learner>,
    progress: ReplicationProgress,
    /// The deadline for a majority in the current start-up phase.
    patience: Local,
    /// The time of the next ping, and whether the leader then counts its followers.
    ping: Local,
    counts: bool,
}

impl Leading {
    /// Starts leading after winning an election.
    pub fn begin<C: Clone>(turn: &mut StepContext<C>) -> Leading {
        let own = &turn.own;
        let mut leading = Leading {
            stage: LeaderPhase::Discovering,
            epoch: own.accepted.saturating_add(1),
            began: (own.current, own.log.last()),
            informed: Peers::default(),
            agreed: Peers::default(),
            synced: Peers::default(),
            learners: Table::new(),
            progress: ReplicationProgress::new(own.of),
            patience: turn.now.plus(own.timing.init()),
            ping: turn.now,
            counts: false,
        };
        leading.informed.insert(own.me);
        leading
    }

    /// A leader that all other servers followed before the run began.
    pub fn established<C: Clone>(turn: &mut StepContext<C>) -> Leading {
        let mut leading = Leading::begin(turn);
        leading.epoch = turn.own.current;
        for place in (0..turn.own.of).filter(|p| *p != turn.own.me.0) {
            let peer = Peer(place);
            let link = LeaderLink { by: peer, number: turn.own.opened };
            let (learning, last, heard) = (LearnerPhase::UpToDate, Stamp::default(), turn.now);
            leading.learners.insert(peer, Learner { link, learning, last, heard });
        }
        leading.lead(turn);
        leading
    }

    /// Whether the leader has finished its start-up.
    pub fn is_established(&self) -> bool {
        self.stage == LeaderPhase::Established
    }

    /// The active followers.
    pub fn followers(&self) -> impl Iterator<Item = Peer> {
        let takes_part = |l: &Learner| l.learning == LearnerPhase::UpToDate;
        self.learners.iter().filter(move |(_, l)| takes_part(l)).map(|(peer, _)| *peer)
    }

    /// For each server by index, whether it has acknowledged this many entries.
    pub fn have(&self, entries: usize) -> impl Iterator<Item = bool> {
        self.progress.have(entries)
    }

    /// Whether the connection belongs to an active follower.
    pub fn is_linked(&self, link: LeaderLink) -> bool {
        let learner = self.learners.get(&link.by);
        learner.is_some_and(|l| l.link == link && l.learning == LearnerPhase::UpToDate)
    }

    /// Handles a packet on a connection that another server opened.
    pub fn hear<C: Clone>(
        &mut self,
        turn: &mut StepContext<C>,
        link: LeaderLink,
        packet: QuorumPacket<C>,
    ) -> Transition {
        let from = link.by;
        if let QuorumPacket::FollowerInfo(accepted) = packet {
            self.inform(turn, link, accepted);
            return Transition::Stay;
        }
        let Some(learner) = self.learners.get_mut(&from).filter(|l| l.link == link) else {
            turn.reset(from, link, &packet);
            return Transition::Stay;
        };
        learner.heard = turn.now;
        match (learner.learning, packet) {
            (_, QuorumPacket::Close) => self.lose(turn, from),
            (LearnerPhase::Told, QuorumPacket::AckEpoch { current, last }) => {
                (learner.learning, learner.last) = (LearnerPhase::Agreed, last);
                self.agree(turn, from, current, last);
            }
            (LearnerPhase::Sent, QuorumPacket::Ack(stamp)) if stamp.index == 0 => {
                learner.learning = LearnerPhase::Logged;
                self.synced.insert(from);
                if self.stage == LeaderPhase::Syncing && self.synced.are_majority(turn.own.of) {
                    self.lead(turn);
                }
                self.finish(turn);
            }
            (LearnerPhase::UpToDate, QuorumPacket::Ack(stamp)) => {
                self.progress.logged(from, turn.own.log.up_to(stamp));
                self.decide(turn);
            }
            _ => {}
        }
        Transition::Stay
    }

    /// A server wants to follow (`Leader.getEpochToPropose`).
    fn inform<C: Clone>(&mut self, turn: &mut StepContext<C>, link: LeaderLink, accepted: u32) {
        self.progress.forget(link.by);
        let (learning, last, heard) = (LearnerPhase::Informed, Stamp::default(), turn.now);
        self.learners.insert(link.by, Learner { link, learning, last, heard });
        if self.stage == LeaderPhase::Discovering {
            self.informed.insert(link.by);
            self.epoch = self.epoch.max(accepted.saturating_add(1));
            if self.informed.are_majority(turn.own.of) {
                turn.own.accepted = self.epoch;
                self.agreed.insert(turn.own.me);
                self.enter(turn, LeaderPhase::Agreeing);
            }
        }
        if self.stage > LeaderPhase::Discovering {
            self.each(turn, LearnerPhase::Informed, LearnerPhase::Told, QuorumPacket::LeaderInfo);
        }
    }

    fn enter<C>(&mut self, turn: &StepContext<C>, stage: LeaderPhase) {
        self.stage = stage;
        self.patience = turn.now.plus(turn.own.timing.init());
    }

    /// Advances all followers in phase `from` and sends each a packet with the epoch.
    fn each<C: Clone>(
        &mut self,
        turn: &mut StepContext<C>,
        from: LearnerPhase,
        to: LearnerPhase,
        packet: impl Fn(u32) -> QuorumPacket<C>,
    ) {
        for learner in self.learners.values_mut().filter(|l| l.learning == from) {
            learner.learning = to;
            learner.heard = turn.now;
            turn.say(learner.link.by, learner.link, packet(self.epoch));
        }
    }

    /// Handles an epoch acknowledgement. Until a majority agrees, the leader rejects followers that
    /// are ahead of it (`Leader.waitForEpochAck`).
    fn agree<C: Clone>(
        &mut self,
        turn: &mut StepContext<C>,
        from: Peer,
        current: Option<u32>,
        last: Stamp,
    ) {
        if self.stage == LeaderPhase::Agreeing
            && let Some(current) = current
        {
            if (current, last) > self.began {
                return self.give_up(turn, from);
            }
            self.agreed.insert(from);
            if self.agreed.are_majority(turn.own.of) {
                turn.own.current = self.epoch;
                self.synced.insert(turn.own.me);
                self.enter(turn, LeaderPhase::Syncing);
            }
        }
        if self.stage < LeaderPhase::Syncing {
            return;
        }
        for learner in self.learners.values_mut().filter(|l| l.learning == LearnerPhase::Agreed) {
            learner.learning = LearnerPhase::Sent;
            send_what_it_lacks(turn, learner, self.stage, self.epoch);
        }
    }

    /// Commits the whole log and starts leading, once a majority has copied it
    /// (`Leader.startZkServer`).
    fn lead<C: Clone>(&mut self, turn: &mut StepContext<C>) {
        self.stage = LeaderPhase::Established;
        let all = turn.own.log.len();
        self.progress.logged(turn.own.me, all);
        turn.carry_out(all);
        turn.own.processed = Stamp::beginning(self.epoch);
        turn.own.vote.epoch = self.epoch;
        self.ping = turn.now.plus(turn.own.timing.half());
        turn.become_role(MemberRole::Leading);
    }

    /// Activates the followers that have copied the log.
    fn finish<C: Clone>(&mut self, turn: &mut StepContext<C>) {
        if self.is_established() {
            let packet = |_| QuorumPacket::UpToDate;
            self.each(turn, LearnerPhase::Logged, LearnerPhase::UpToDate, packet);
        }
    }

    /// The stamp of the next entry.
    pub fn next<C: Clone>(&self, own: &MemberState<C>) -> Stamp {
        own.log.last().max(Stamp::beginning(self.epoch)).next()
    }

    /// Proposes an entry. At the last index the leader resigns instead, which forces a new epoch
    /// (ZOOKEEPER-1277, `Leader.propose`).
    pub fn propose<C: Clone>(&mut self, turn: &mut StepContext<C>, command: C) -> Transition {
        let stamp = self.next(turn.own);
        if stamp.index == u32::MAX {
            return self.resign(turn);
        }
        let entry = LogEntry { stamp, command };
        turn.own.log.push(entry.clone());
        self.progress.logged(turn.own.me, turn.own.log.len());
        self.forward(turn, || QuorumPacket::Propose(entry.clone()));
        self.decide(turn);
        Transition::Stay
    }

    /// Sends a packet to every follower that was sent all earlier entries.
    fn forward<C: Clone>(&self, turn: &mut StepContext<C>, packet: impl Fn() -> QuorumPacket<C>) {
        for learner in self.learners.values().filter(|l| l.learning >= LearnerPhase::Sent) {
            turn.say(learner.link.by, learner.link, packet());
        }
    }

    /// Commits, in order, the entries that a majority has logged (`Leader.tryToCommit`).
    fn decide<C: Clone>(&mut self, turn: &mut StepContext<C>) {
        for place in turn.own.applied..self.progress.decided() {
            let Some(stamp) = turn.own.log.get(place).map(|e| e.stamp) else { return };
            self.forward(turn, || QuorumPacket::Commit(stamp));
            turn.carry_out(place + 1);
        }
    }

    /// A connection is gone.
    pub fn lose<C: Clone>(&mut self, turn: &mut StepContext<C>, peer: Peer) {
        if let Some(learner) = self.learners.remove(&peer) {
            turn.shut(learner.link);
        }
    }

    /// Closes a follower's connection.
    fn give_up<C: Clone>(&mut self, turn: &mut StepContext<C>, peer: Peer) {
        if let Some(learner) = self.learners.get(&peer) {
            turn.say(peer, learner.link, QuorumPacket::Close);
        }
        self.lose(turn, peer);
    }

    /// Steps down and closes all follower connections.
    fn resign<C: Clone>(&mut self, turn: &mut StepContext<C>) -> Transition {
        for learner in std::mem::take(&mut self.learners).into_values() {
            turn.say(learner.link.by, learner.link, QuorumPacket::Close);
            turn.shut(learner.link);
        }
        Transition::Look
    }

    /// When a silent follower times out. A follower that waits for others has no timeout.
    fn silent<C>(own: &MemberState<C>, learner: &Learner) -> Option<Local> {
        match learner.learning {
            LearnerPhase::Informed | LearnerPhase::Agreed | LearnerPhase::Logged => None,
            LearnerPhase::Told | LearnerPhase::Sent => Some(learner.heard.plus(own.timing.init())),
            LearnerPhase::UpToDate => Some(learner.heard.plus(own.timing.sync())),
        }
    }

    /// When [`Leading::alarm`] is to be called.
    pub fn next_alarm<C>(&self, own: &MemberState<C>) -> Local {
        let first = if self.is_established() { self.ping } else { self.patience };
        let silent = self.learners.values().filter_map(|l| Leading::silent(own, l));
        silent.fold(first, Local::min)
    }

    /// Handles the timer: drops silent followers, checks the majority and pings (`Leader.lead`).
    pub fn alarm<C: Clone>(&mut self, turn: &mut StepContext<C>) -> Transition {
        let is_silent = |l: &Learner| Leading::silent(turn.own, l).is_some_and(|s| turn.now >= s);
        let silent: Vec<Peer> =
            self.learners.iter().filter(|(_, l)| is_silent(l)).map(|(peer, _)| *peer).collect();
        for peer in silent {
            self.give_up(turn, peer);
        }
        if !self.is_established() {
            return if turn.now >= self.patience { self.resign(turn) } else { Transition::Stay };
        }
        if turn.now < self.ping {
            return Transition::Stay;
        }
        self.ping = turn.now.plus(turn.own.timing.half());
        if self.counts && self.learners.len() + 1 < majority(turn.own.of) {
            return self.resign(turn);
        }
        self.counts = !self.counts;
        self.forward(turn, || QuorumPacket::Ping);
        Transition::Stay
    }
}

/// Sends the commits after the last common entry, then pending proposals, then the end marker.
/// Source: `LearnerHandler.syncFollower`, `Leader.startForwarding`.
fn send_what_it_lacks<C: Clone>(
    turn: &mut StepContext<C>,
    learner: &Learner,
    stage: LeaderPhase,
    epoch: u32,
) {
    let log = &turn.own.log;
    let decided = if stage == LeaderPhase::Established { turn.own.applied } else { log.len() };
    let kept = log.up_to(learner.last).min(decided);
    let keep = kept.checked_sub(1).and_then(|p| log.get(p)).map_or(Stamp::default(), |e| e.stamp);
    let entries: Rc<[LogEntry<C>]> = log.range(kept, decided).cloned().collect();
    let proposed: Vec<LogEntry<C>> = log.range(decided, log.len()).cloned().collect();
    let truncate = keep < learner.last;
    turn.say(learner.link.by, learner.link, QuorumPacket::Sync { truncate, keep, entries });
    for entry in proposed {
        turn.say(learner.link.by, learner.link, QuorumPacket::Propose(entry));
    }
    turn.say(learner.link.by, learner.link, QuorumPacket::NewLeader(epoch));
}
