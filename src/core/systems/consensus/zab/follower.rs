//! The follower's side of Zab: connects to the leader, synchronises, then logs proposals.
//!
//! Source: ZooKeeper's `Learner` and `Follower`.

use std::rc::Rc;

use super::step::{StepContext, Transition};
use crate::sim::{Local, Micros};
use crate::systems::consensus::{LeaderLink, LogEntry, MemberRole, Peer, QuorumPacket, Stamp};

/// The number of connection attempts, and the delay between them. The elected server may not know
/// yet that it leads. Source: `Learner.connectToLeader`, `leaderConnectDelayDuringRetryMs`.
const TRIES: u32 = 5;
const BETWEEN_TRIES: Micros = Micros::from_millis(100);

/// The follower's synchronisation phase.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
enum SyncPhase {
    /// The follower has asked to join and does not know yet whether the peer leads.
    Connecting,
    /// The follower has accepted the epoch and receives the missing entries.
    Syncing,
    /// The follower has logged those entries and waits for a majority to do so.
    Synced,
    /// The follower is active.
    UpToDate,
}

/// A server that follows another, or is about to.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub(crate) struct Following<C> {
    pub leader: Peer,
    pub link: LeaderLink,
    stage: SyncPhase,
    /// The connection attempts so far, and the retry time after a refusal.
    tries: u32,
    again: Option<Local>,
    /// When a silent leader times out.
    silent: Local,
    /// The leader's epoch.
    epoch: u32,
    /// The last entry to keep and the entries to append once synchronisation completes.
    sync: Option<(Stamp, Rc<[LogEntry<C>]>)>,
    /// Proposals and commits that arrived before the follower was up to date.
    queued: Vec<LogEntry<C>>,
    decided: Stamp,
}

impl<C: Clone> Following<C> {
    /// Starts following the elected leader.
    pub fn begin(turn: &mut StepContext<C>, leader: Peer) -> Following<C> {
        let link = turn.open(leader);
        Following::new(leader, link, SyncPhase::Connecting, turn.now.plus(turn.own.timing.init()))
    }

    /// A follower that was up to date before the run began.
    pub fn established(turn: &mut StepContext<C>, leader: Peer) -> Following<C> {
        let link = LeaderLink { by: turn.own.me, number: turn.own.opened };
        let silent = turn.now.plus(turn.own.timing.sync());
        Following {
            epoch: turn.own.current,
            ..Following::new(leader, link, SyncPhase::UpToDate, silent)
        }
    }

    fn new(leader: Peer, link: LeaderLink, stage: SyncPhase, silent: Local) -> Following<C> {
        Following {
            leader,
            link,
            stage,
            tries: 1,
            again: None,
            silent,
            epoch: 0,
            sync: None,
            queued: Vec::new(),
            decided: Stamp::default(),
        }
    }

    fn say(&self, turn: &mut StepContext<C>, packet: QuorumPacket<C>) {
        turn.say(self.leader, self.link, packet);
    }

    /// Handles a packet from the leader.
    pub fn hear(&mut self, turn: &mut StepContext<C>, packet: QuorumPacket<C>) -> Transition {
        let mut then = Transition::Stay;
        match (self.stage, packet) {
            (_, QuorumPacket::Close) => return self.refused(turn),
            (SyncPhase::Connecting, QuorumPacket::LeaderInfo(epoch)) => {
                then = self.accept(turn, epoch);
            }
            (SyncPhase::Syncing, QuorumPacket::Sync { keep, entries, .. }) => {
                self.sync = Some((keep, entries));
            }
            (SyncPhase::Syncing, QuorumPacket::NewLeader(_)) => then = self.log_all(turn),
            (SyncPhase::Synced, QuorumPacket::UpToDate) => then = self.take_part(turn),
            (SyncPhase::Syncing | SyncPhase::Synced, QuorumPacket::Propose(entry)) => {
                self.queued.push(entry);
            }
            (SyncPhase::Syncing | SyncPhase::Synced, QuorumPacket::Commit(stamp)) => {
                self.decided = stamp;
            }
            (SyncPhase::UpToDate, QuorumPacket::Propose(entry)) => then = self.log(turn, entry),
            (SyncPhase::UpToDate, QuorumPacket::Commit(stamp)) => {
                turn.carry_out(turn.own.log.up_to(stamp));
            }
            (SyncPhase::UpToDate, QuorumPacket::Ping) => self.say(turn, QuorumPacket::Ping),
            _ => {}
        }
        let timing = turn.own.timing;
        let patience = if self.stage < SyncPhase::Synced { timing.init() } else { timing.sync() };
        self.silent = turn.now.plus(patience);
        then
    }

    /// Accepts the leader's epoch. A follower never promises one epoch to two servers
    /// (`Learner.registerWithLeader`).
    fn accept(&mut self, turn: &mut StepContext<C>, epoch: u32) -> Transition {
        if epoch < turn.own.accepted {
            return self.leave(turn);
        }
        let current = (epoch > turn.own.accepted).then_some(turn.own.current);
        turn.own.accepted = epoch;
        (self.epoch, self.stage) = (epoch, SyncPhase::Syncing);
        self.say(turn, QuorumPacket::AckEpoch { current, last: turn.own.log.last() });
        Transition::Stay
    }

    /// Adopts the leader's log and epoch in one step, once all entries have arrived.
    fn log_all(&mut self, turn: &mut StepContext<C>) -> Transition {
        let Some((keep, entries)) = self.sync.take() else { return self.leave(turn) };
        let kept = turn.own.log.up_to(keep);
        turn.own.log.truncate(kept);
        for entry in entries.iter() {
            turn.own.log.push(entry.clone());
        }
        turn.own.current = self.epoch;
        self.stage = SyncPhase::Synced;
        self.say(turn, QuorumPacket::Ack(Stamp::beginning(self.epoch)));
        Transition::Stay
    }

    /// Becomes active once a majority is in sync. Applies the log, then handles the queued packets.
    fn take_part(&mut self, turn: &mut StepContext<C>) -> Transition {
        self.stage = SyncPhase::UpToDate;
        turn.carry_out(turn.own.log.len());
        turn.own.vote.epoch = self.epoch;
        turn.become_role(MemberRole::Following(self.leader));
        for entry in std::mem::take(&mut self.queued) {
            if let Transition::Look = self.log(turn, entry) {
                return Transition::Look;
            }
        }
        turn.carry_out(turn.own.log.up_to(self.decided));
        Transition::Stay
    }

    /// Logs a proposal. On a gap the follower leaves, because its acknowledgement would cover the
    /// missing entries.
    fn log(&mut self, turn: &mut StepContext<C>, entry: LogEntry<C>) -> Transition {
        let stamp = entry.stamp;
        if stamp != turn.own.log.last().max(Stamp::beginning(self.epoch)).next() {
            return self.leave(turn);
        }
        turn.own.log.push(entry);
        self.say(turn, QuorumPacket::Ack(stamp));
        Transition::Stay
    }

    /// Disconnects from the leader.
    fn leave(&mut self, turn: &mut StepContext<C>) -> Transition {
        self.say(turn, QuorumPacket::Close);
        Transition::Look
    }

    /// Handles a closed connection. The follower retries if the leader never replied.
    pub fn refused(&mut self, turn: &mut StepContext<C>) -> Transition {
        if self.stage > SyncPhase::Connecting || self.tries >= TRIES {
            return Transition::Look;
        }
        self.again = Some(turn.now.plus(BETWEEN_TRIES));
        Transition::Stay
    }

    /// When [`Following::alarm`] is to be called.
    pub fn next_alarm(&self) -> Local {
        self.again.unwrap_or(self.silent).min(self.silent)
    }

    /// Handles the timer: leaves a silent leader, or retries the connection.
    pub fn alarm(&mut self, turn: &mut StepContext<C>) -> Transition {
        if turn.now >= self.silent {
            return self.leave(turn);
        }
        if self.again.is_some_and(|again| turn.now >= again) {
            self.again = None;
            self.tries += 1;
            self.link = turn.open(self.leader);
        }
        Transition::Stay
    }
}
