//! The follower's side of Zab: connects to the leader, synchronises, then logs proposals.
//!
//! Source: ZooKeeper's `Learner` and `Follower`.

use std::rc::Rc;

use super::member::{Then, Turn};
use crate::sim::{Local, Micros};
use crate::systems::consensus::{Entry, Link, Peer, QuorumPacket, Role, Stamp};

/// The number of connection attempts, and the delay between them. The elected server may not know
/// yet that it leads. Source: `Learner.connectToLeader`, `leaderConnectDelayDuringRetryMs`.
const TRIES: u32 = 5;
const BETWEEN_TRIES: Micros = Micros::from_millis(100);

/// The follower's synchronisation phase.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
enum Stage {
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
    pub link: Link,
    stage: Stage,
    /// The connection attempts so far, and the retry time after a refusal.
    tries: u32,
    again: Option<Local>,
    /// When a silent leader times out.
    silent: Local,
    /// The leader's epoch.
    epoch: u32,
    /// The last entry to keep and the entries to append once synchronisation completes.
    sync: Option<(Stamp, Rc<[Entry<C>]>)>,
    /// Proposals and commits that arrived before the follower was up to date.
    queued: Vec<Entry<C>>,
    decided: Stamp,
}

impl<C: Clone> Following<C> {
    /// Starts following the elected leader.
    pub fn begin(turn: &mut Turn<C>, leader: Peer) -> Following<C> {
        let link = turn.open(leader);
        Following::new(leader, link, Stage::Connecting, turn.now.plus(turn.own.timing.init()))
    }

    /// A follower that was up to date before the run began.
    pub fn established(turn: &mut Turn<C>, leader: Peer) -> Following<C> {
        let link = Link { by: turn.own.me, number: turn.own.opened };
        let silent = turn.now.plus(turn.own.timing.sync());
        Following {
            epoch: turn.own.current,
            ..Following::new(leader, link, Stage::UpToDate, silent)
        }
    }

    fn new(leader: Peer, link: Link, stage: Stage, silent: Local) -> Following<C> {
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

    fn say(&self, turn: &mut Turn<C>, packet: QuorumPacket<C>) {
        turn.say(self.leader, self.link, packet);
    }

    /// Handles a packet from the leader.
    pub fn hear(&mut self, turn: &mut Turn<C>, packet: QuorumPacket<C>) -> Then {
        let then = match (self.stage, packet) {
            (_, QuorumPacket::Close) => return self.refused(turn),
            (Stage::Connecting, QuorumPacket::LeaderInfo(epoch)) => self.accept(turn, epoch),
            (Stage::Syncing, QuorumPacket::Sync { keep, entries, .. }) => {
                self.sync = Some((keep, entries));
                Then::Stay
            }
            (Stage::Syncing, QuorumPacket::NewLeader(_)) => self.log_all(turn),
            (Stage::Synced, QuorumPacket::UpToDate) => self.take_part(turn),
            (Stage::Syncing | Stage::Synced, QuorumPacket::Propose(entry)) => {
                self.queued.push(entry);
                Then::Stay
            }
            (Stage::Syncing | Stage::Synced, QuorumPacket::Commit(stamp)) => {
                self.decided = stamp;
                Then::Stay
            }
            (Stage::UpToDate, QuorumPacket::Propose(entry)) => self.log(turn, entry),
            (Stage::UpToDate, QuorumPacket::Commit(stamp)) => {
                turn.carry_out(turn.own.log.up_to(stamp));
                Then::Stay
            }
            (Stage::UpToDate, QuorumPacket::Ping) => {
                self.say(turn, QuorumPacket::Ping);
                Then::Stay
            }
            _ => Then::Stay,
        };
        let timing = turn.own.timing;
        let patience = if self.stage < Stage::Synced { timing.init() } else { timing.sync() };
        self.silent = turn.now.plus(patience);
        then
    }

    /// Accepts the leader's epoch. A follower never promises one epoch to two servers
    /// (`Learner.registerWithLeader`).
    fn accept(&mut self, turn: &mut Turn<C>, epoch: u32) -> Then {
        if epoch < turn.own.accepted {
            return self.leave(turn);
        }
        let current = (epoch > turn.own.accepted).then_some(turn.own.current);
        turn.own.accepted = epoch;
        (self.epoch, self.stage) = (epoch, Stage::Syncing);
        self.say(turn, QuorumPacket::AckEpoch { current, last: turn.own.log.last() });
        Then::Stay
    }

    /// Adopts the leader's log and epoch in one step, once all entries have arrived.
    fn log_all(&mut self, turn: &mut Turn<C>) -> Then {
        let Some((keep, entries)) = self.sync.take() else { return self.leave(turn) };
        let kept = turn.own.log.up_to(keep);
        turn.own.log.truncate(kept);
        for entry in entries.iter() {
            turn.own.log.push(entry.clone());
        }
        turn.own.current = self.epoch;
        self.stage = Stage::Synced;
        self.say(turn, QuorumPacket::Ack(Stamp::beginning(self.epoch)));
        Then::Stay
    }

    /// Becomes active once a majority is in sync. Applies the log, then handles the queued packets.
    fn take_part(&mut self, turn: &mut Turn<C>) -> Then {
        self.stage = Stage::UpToDate;
        turn.carry_out(turn.own.log.len());
        turn.own.vote.epoch = self.epoch;
        turn.become_role(Role::Following(self.leader));
        for entry in std::mem::take(&mut self.queued) {
            if let Then::Look = self.log(turn, entry) {
                return Then::Look;
            }
        }
        turn.carry_out(turn.own.log.up_to(self.decided));
        Then::Stay
    }

    /// Logs a proposal. On a gap the follower leaves, because its acknowledgement would cover the
    /// missing entries.
    fn log(&mut self, turn: &mut Turn<C>, entry: Entry<C>) -> Then {
        let stamp = entry.stamp;
        if stamp != turn.own.log.last().max(Stamp::beginning(self.epoch)).next() {
            return self.leave(turn);
        }
        turn.own.log.push(entry);
        self.say(turn, QuorumPacket::Ack(stamp));
        Then::Stay
    }

    /// Disconnects from the leader.
    fn leave(&mut self, turn: &mut Turn<C>) -> Then {
        self.say(turn, QuorumPacket::Close);
        Then::Look
    }

    /// Handles a closed connection. The follower retries if the leader never replied.
    pub fn refused(&mut self, turn: &mut Turn<C>) -> Then {
        if self.stage > Stage::Connecting || self.tries >= TRIES {
            return Then::Look;
        }
        self.again = Some(turn.now.plus(BETWEEN_TRIES));
        Then::Stay
    }

    /// When [`Following::alarm`] is to be called.
    pub fn next_alarm(&self) -> Local {
        self.again.unwrap_or(self.silent).min(self.silent)
    }

    /// Handles the timer: leaves a silent leader, or retries the connection.
    pub fn alarm(&mut self, turn: &mut Turn<C>) -> Then {
        if turn.now >= self.silent {
            return self.leave(turn);
        }
        if self.again.is_some_and(|again| turn.now >= again) {
            self.again = None;
            self.tries += 1;
            self.link = turn.open(self.leader);
        }
        Then::Stay
    }
}
