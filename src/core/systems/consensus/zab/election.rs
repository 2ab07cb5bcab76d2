//! ZooKeeper's leader election, FastLeaderElection.
//!
//! Each server proposes itself and broadcasts its vote. It adopts any better vote, until a majority
//! agrees. Leaders and followers reply too, so that a late server can join.
//!
//! Source: `FastLeaderElection.lookForLeader` and its `WorkerReceiver`.

use crate::sim::{Local, Micros, Table};
use crate::systems::consensus::{Peer, Stamp, majority};

/// How long a majority waits for a better vote. Also the first interval for resending a vote.
/// Source: `FastLeaderElection.finalizeWait`, `minNotificationInterval`.
const FINALIZE: Micros = Micros::from_millis(200);
/// The longest interval for resending a vote. Source: `maxNotificationInterval`.
const LONGEST: Micros = Micros::from_secs(60);

/// A proposed leader and the state of its log. The larger vote wins (`totalOrderPredicate`).
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct Vote {
    /// The epoch of the last leader with which the proposed server was in sync.
    pub epoch: u32,
    /// The proposed server's last log entry.
    pub last: Stamp,
    /// The proposed server.
    pub leader: Peer,
}

/// The sender's state in an election message.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum ElectionState {
    /// The sender looks for a leader.
    Looking,
    /// The sender follows the server it voted for.
    Following,
    /// The sender leads.
    Leading,
}

/// The election message that carries a server's vote.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct Notification {
    /// The sender's proposed or current leader.
    pub vote: Vote,
    /// The election round. Each server counts the elections it takes part in.
    pub round: u32,
    /// Whether the sender is looking, following or leading.
    pub state: ElectionState,
}

impl Notification {
    /// Whether both votes name the same leader. If both senders have a leader, its last entry is
    /// ignored (`Vote.equals`).
    fn agrees(&self, other: &Notification) -> bool {
        if self.state == ElectionState::Looking || other.state == ElectionState::Looking {
            (self.vote, self.round) == (other.vote, other.round)
        } else {
            (self.vote.leader, self.vote.epoch) == (other.vote.leader, other.vote.epoch)
        }
    }
}

/// The recipients of a server's vote.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Recipients {
    Nobody,
    Only(Peer),
    All,
}

/// An election, as one server sees it.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub(crate) struct Election {
    me: Peer,
    of: u8,
    /// This server's vote for itself.
    own: Vote,
    proposed: Vote,
    round: u32,
    /// The votes of this round (`recvset`).
    votes: Table<Peer, Notification>,
    /// The votes of servers that already have a leader (`outofelection`).
    settled: Table<Peer, Notification>,
    /// The interval and the deadline for resending the vote.
    patience: Micros,
    repeat: Local,
    /// The deadline for a better vote, once a majority agrees.
    finalize: Option<Local>,
}

impl Election {
    /// Starts the server's next election round.
    pub fn new(of: u8, own: Vote, round: u32, now: Local) -> Election {
        let mut election = Election {
            me: own.leader,
            of,
            own,
            proposed: own,
            round,
            votes: Table::new(),
            settled: Table::new(),
            patience: FINALIZE,
            repeat: now.plus(FINALIZE),
            finalize: None,
        };
        election.votes.insert(own.leader, election.says());
        election
    }

    /// The notification that this server sends.
    pub fn says(&self) -> Notification {
        Notification { vote: self.proposed, round: self.round, state: ElectionState::Looking }
    }

    /// Whether to reply directly. A server that is looking in an earlier round always gets a reply.
    ///
    /// So does a server that repeats a worse vote, because it missed this server's vote. ZooKeeper
    /// resends its last vote on every new connection (`SendWorker.run`). This model does not report
    /// new connections.
    fn answers(&self, from: Peer, heard: &Notification) -> bool {
        let missed = heard.round == self.round
            && heard.vote < self.proposed
            && self.votes.get(&from) == Some(heard);
        heard.state == ElectionState::Looking && (heard.round < self.round || missed)
    }

    /// Handles another server's vote. Returns whom to tell, and the winning vote if there is one.
    pub fn hear(
        &mut self,
        now: Local,
        from: Peer,
        heard: Notification,
    ) -> (Recipients, Option<Notification>) {
        let answer =
            if self.answers(from, &heard) { Recipients::Only(from) } else { Recipients::Nobody };
        if self.finalize.is_some() {
            if heard.vote <= self.proposed {
                self.finalize = Some(now.plus(FINALIZE));
                return (answer, None);
            }
            self.finalize = None;
        }
        self.repeat = now.plus(self.patience);
        if heard.state != ElectionState::Looking {
            return (answer, self.join(from, heard));
        }
        if heard.round < self.round {
            return (answer, None);
        }
        let before = self.says();
        if heard.round > self.round {
            self.round = heard.round;
            self.votes = Table::new();
            self.proposed = self.own;
        }
        self.proposed = self.proposed.max(heard.vote);
        let says = self.says();
        self.votes.insert(self.me, says);
        self.votes.insert(from, heard);
        if self.count(&self.votes, &says) {
            self.finalize = Some(now.plus(FINALIZE));
        }
        (if says == before { answer } else { Recipients::All }, None)
    }

    fn count(&self, votes: &Table<Peer, Notification>, vote: &Notification) -> bool {
        votes.values().filter(|v| v.agrees(vote)).count() >= majority(self.of)
    }

    /// Joins an existing leader if a majority backs it and the leader itself confirms. Otherwise
    /// the servers would keep electing a dead leader (`checkLeader`).
    fn join(&mut self, from: Peer, heard: Notification) -> Option<Notification> {
        let leads = |election: &Election, votes: &Table<Peer, Notification>| {
            let leader = heard.vote.leader;
            if leader == election.me {
                return heard.round == election.round;
            }
            votes.get(&leader).is_some_and(|v| v.state == ElectionState::Leading)
        };
        if heard.round == self.round {
            self.votes.insert(from, heard);
        }
        self.settled.insert(from, heard);
        let in_round = heard.round == self.round
            && self.count(&self.votes, &heard)
            && leads(self, &self.votes);
        let late = self.count(&self.settled, &heard) && leads(self, &self.settled);
        (in_round || late).then_some(heard)
    }

    /// When [`Election::alarm`] is to be called.
    pub fn next_alarm(&self) -> Local {
        self.finalize.unwrap_or(self.repeat)
    }

    /// Handles the timer: finalizes the election, or resends the vote after silence.
    pub fn alarm(&mut self, now: Local) -> (Recipients, Option<Notification>) {
        if now < self.next_alarm() {
            return (Recipients::Nobody, None);
        }
        if self.finalize.is_some() {
            return (Recipients::Nobody, Some(self.says()));
        }
        self.patience = Micros(self.patience.0 * 2).min(LONGEST);
        self.repeat = now.plus(self.patience);
        (Recipients::All, None)
    }
}
