//! One server's Zab state machine: takes messages and timers, returns effects.

use super::election::{Election, ElectionState, Notification, Recipients, Vote};
use super::follower::Following;
use super::leader::Leading;
use super::step::{MemberEffect, MemberState, StepContext, Timing, Transition};
use crate::sim::{Local, Table};
use crate::systems::consensus::log::Log;
use crate::systems::consensus::{
    LeaderLink, LogEntry, MemberRole, Message, Peer, QuorumPacket, Stamp,
};

/// One server's state machine for the replicated log.
///
/// Entries are durable before the server acknowledges them. No kind of crash loses an entry or a
/// promise.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Member<C> {
    own: MemberState<C>,
    part: RoleState<C>,
}

/// The server's current mode and its state.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
enum RoleState<C> {
    /// The server is not running.
    Down,
    /// The server will start already established under this leader.
    Before(Peer),
    /// The server is standalone.
    Alone,
    Looking(Election),
    Following(Following<C>),
    Leading(Leading),
}

impl<C: Clone> Member<C> {
    /// A server that has never started, in an ensemble of size `of`.
    pub fn new(me: Peer, of: u8, timing: Timing) -> Member<C> {
        let vote = Vote { epoch: 0, last: Stamp::default(), leader: me };
        let own = MemberState {
            me,
            of,
            timing,
            log: Log::new(),
            accepted: 0,
            current: 0,
            opened: 0,
            role: MemberRole::Looking,
            before: 0,
            applied: 0,
            processed: Stamp::default(),
            round: 0,
            vote,
            shut: Table::new(),
        };
        Member { own, part: RoleState::Down }
    }

    /// A server whose ensemble elected its leader before the run. All servers have `log`, fully
    /// committed. The leader's term is the last entry's, and at least 1. All servers must start at
    /// the same time. A later restart is an ordinary one.
    ///
    /// A standalone server has no terms: its entries have term 0.
    pub fn established(
        me: Peer,
        of: u8,
        leader: Peer,
        log: Vec<LogEntry<C>>,
        timing: Timing,
    ) -> Member<C> {
        let mut member = Member::new(me, of, timing);
        for entry in log {
            member.own.log.push(entry);
        }
        if of > 1 {
            let term = member.own.log.last().term.max(1);
            (member.own.accepted, member.own.current) = (term, term);
            let last = member.own.log.last();
            (member.own.round, member.own.vote) = (1, Vote { epoch: term, last, leader });
            member.part = RoleState::Before(leader);
        }
        member
    }

    /// The server's role.
    pub fn role(&self) -> MemberRole {
        self.own.role
    }

    /// The term of the server's current or last leader, which may be itself.
    pub fn term(&self) -> u32 {
        self.own.current
    }

    /// The largest term promised to a leader. The server follows no leader with a smaller term.
    ///
    /// A server that failed to become leader may have promised more than the current leader's term.
    /// It then cannot join, and retries until that leader is gone.
    pub fn promised(&self) -> u32 {
        self.own.accepted
    }

    /// The last logged entry. On a leader, this is the last proposal.
    pub fn last(&self) -> Stamp {
        self.own.log.last()
    }

    /// The position reported to clients: the last applied entry, or the start of a new leader's
    /// term. The position never decreases during a process lifetime.
    pub fn processed(&self) -> Stamp {
        self.own.processed
    }

    /// Whether the server has logged this entry.
    pub fn has(&self, stamp: Stamp) -> bool {
        let place = self.own.log.up_to(stamp).checked_sub(1);
        place.and_then(|place| self.own.log.get(place)).is_some_and(|e| e.stamp == stamp)
    }

    fn leading(&self) -> Option<&Leading> {
        if let RoleState::Leading(leading) = &self.part { Some(leading) } else { None }
    }

    /// This leader's active followers, excluding itself. Empty on other servers.
    pub fn followers(&self) -> impl Iterator<Item = Peer> {
        self.leading().into_iter().flat_map(Leading::followers)
    }

    /// Whether the server is still in an election.
    pub fn elects(&self) -> bool {
        matches!(self.part, RoleState::Looking(_))
    }

    /// For each server by index, whether it has acknowledged this entry. Empty except on a leader.
    pub fn have(&self, stamp: Stamp) -> impl Iterator<Item = bool> {
        let entries = self.own.log.up_to(stamp);
        self.leading().into_iter().flat_map(move |leading| leading.have(entries))
    }

    /// A follower's connection to its leader. `None` on other servers.
    pub fn link(&self) -> Option<LeaderLink> {
        match &self.part {
            RoleState::Following(following) if self.own.role != MemberRole::Looking => {
                Some(following.link)
            }
            _ => None,
        }
    }

    /// Whether the connection belongs to an active follower of this leader. Packets on other
    /// connections are stale: their sender has abandoned the connection.
    pub fn is_linked(&self, link: LeaderLink) -> bool {
        matches!(&self.part, RoleState::Leading(leading) if leading.is_linked(link))
    }

    fn turn(
        &mut self,
        now: Local,
        act: impl FnOnce(&mut RoleState<C>, &mut StepContext<C>) -> Transition,
    ) -> Vec<MemberEffect<C>> {
        let mut turn = StepContext { own: &mut self.own, now, effects: Vec::new() };
        if act(&mut self.part, &mut turn) == Transition::Look {
            self.part = look(&mut turn);
        }
        turn.effects
    }

    /// The process starts, for the first time or again.
    pub fn start(&mut self, now: Local) -> Vec<MemberEffect<C>> {
        self.turn(now, |part, turn| {
            match part {
                RoleState::Down if turn.own.of > 1 => return Transition::Look,
                RoleState::Down => {
                    turn.carry_out(turn.own.log.len());
                    turn.become_role(MemberRole::Leading);
                    *part = RoleState::Alone;
                }
                RoleState::Before(leader) if *leader == turn.own.me => {
                    turn.own.opened = 1;
                    *part = RoleState::Leading(Leading::established(turn));
                }
                RoleState::Before(leader) => {
                    let leader = *leader;
                    turn.own.opened = 1;
                    turn.carry_out(turn.own.log.len());
                    turn.become_role(MemberRole::Following(leader));
                    *part = RoleState::Following(Following::established(turn, leader));
                }
                _ => {}
            }
            Transition::Stay
        })
    }

    /// The stamp of the next proposal. Only a leader has one.
    pub fn next(&self) -> Option<Stamp> {
        match &self.part {
            RoleState::Alone => Some(self.own.log.last().next()),
            RoleState::Leading(leading) if leading.is_established() => {
                Some(leading.next(&self.own))
            }
            _ => None,
        }
    }

    /// Proposes an entry with the stamp from [`Member::next`]. If the indexes run out, the entry is
    /// lost. The leader then resigns, so that a new term begins.
    pub fn propose(&mut self, now: Local, command: C) -> Vec<MemberEffect<C>> {
        self.turn(now, |part, turn| match part {
            RoleState::Alone => {
                let stamp = turn.own.log.last().next();
                turn.own.log.push(LogEntry { stamp, command });
                turn.carry_out(turn.own.log.len());
                Transition::Stay
            }
            RoleState::Leading(leading) if leading.is_established() => {
                leading.propose(turn, command)
            }
            _ => Transition::Stay,
        })
    }

    /// Handles a message from another server.
    pub fn receive(&mut self, now: Local, from: Peer, message: Message<C>) -> Vec<MemberEffect<C>> {
        self.turn(now, |part, turn| match message {
            Message::Notification(heard) => vote(part, turn, from, heard),
            Message::Linked(link, packet) => linked(part, turn, from, link, packet),
        })
    }

    /// The connection to another server is gone.
    pub fn lost(&mut self, now: Local, peer: Peer) -> Vec<MemberEffect<C>> {
        self.turn(now, |part, turn| {
            match part {
                RoleState::Following(f) if f.leader == peer => return f.refused(turn),
                RoleState::Leading(leading) => leading.lose(turn, peer),
                _ => {}
            }
            Transition::Stay
        })
    }

    /// When [`Member::alarm`] is to be called, on the process's monotonic clock.
    pub fn next_alarm(&self) -> Option<Local> {
        match &self.part {
            RoleState::Down | RoleState::Before(_) | RoleState::Alone => None,
            RoleState::Looking(election) => Some(election.next_alarm()),
            RoleState::Following(following) => Some(following.next_alarm()),
            RoleState::Leading(leading) => Some(leading.next_alarm(&self.own)),
        }
    }

    /// Handles the timer. An early call does nothing.
    pub fn alarm(&mut self, now: Local) -> Vec<MemberEffect<C>> {
        self.turn(now, |part, turn| match part {
            RoleState::Looking(election) => {
                let (whom, elected) = election.alarm(turn.now);
                turn.tell(whom, election.says());
                settle(part, turn, elected)
            }
            RoleState::Following(following) => following.alarm(turn),
            RoleState::Leading(leading) => leading.alarm(turn),
            _ => Transition::Stay,
        })
    }

    /// Crashes the process. Only the durable state survives.
    pub fn crash(&mut self) {
        let own = &mut self.own;
        self.part = RoleState::Down;
        (own.role, own.round, own.before) = (MemberRole::Looking, 0, own.opened);
        (own.applied, own.processed, own.shut) = (0, Stamp::default(), Table::new());
        own.vote = Vote { epoch: own.current, last: own.log.last(), leader: own.me };
    }
}

/// Starts an election. The vote carries the last logged entry, or the start of a later term this
/// server led (`QuorumPeer.getLastLoggedZxid`).
fn look<C: Clone>(turn: &mut StepContext<C>) -> RoleState<C> {
    turn.become_role(MemberRole::Looking);
    let own = &mut turn.own;
    own.round = own.round.saturating_add(1);
    let last = own.log.last().max(own.processed);
    let vote = Vote { epoch: own.current, last, leader: own.me };
    let election = Election::new(own.of, vote, own.round, turn.now);
    turn.tell(Recipients::All, election.says());
    RoleState::Looking(election)
}

/// Handles a vote. A server that has a leader names it to servers that are still looking.
fn vote<C: Clone>(
    part: &mut RoleState<C>,
    turn: &mut StepContext<C>,
    from: Peer,
    heard: Notification,
) -> Transition {
    let state = match part {
        RoleState::Looking(election) => {
            let (whom, elected) = election.hear(turn.now, from, heard);
            turn.tell(whom, election.says());
            return settle(part, turn, elected);
        }
        RoleState::Following(_) => ElectionState::Following,
        RoleState::Leading(_) => ElectionState::Leading,
        RoleState::Down | RoleState::Before(_) | RoleState::Alone => return Transition::Stay,
    };
    if heard.state == ElectionState::Looking {
        let says = Notification { vote: turn.own.vote, round: turn.own.round, state };
        turn.tell(Recipients::Only(from), says);
    }
    Transition::Stay
}

/// If the election is over, the server leads or follows.
fn settle<C: Clone>(
    part: &mut RoleState<C>,
    turn: &mut StepContext<C>,
    elected: Option<Notification>,
) -> Transition {
    if let Some(Notification { vote, round, .. }) = elected {
        (turn.own.vote, turn.own.round) = (vote, round);
        *part = if vote.leader == turn.own.me {
            RoleState::Leading(Leading::begin(turn))
        } else {
            RoleState::Following(Following::begin(turn, vote.leader))
        };
    }
    Transition::Stay
}

/// Handles a packet on a connection between leader and follower.
fn linked<C: Clone>(
    part: &mut RoleState<C>,
    turn: &mut StepContext<C>,
    from: Peer,
    link: LeaderLink,
    packet: QuorumPacket<C>,
) -> Transition {
    match part {
        RoleState::Down | RoleState::Before(_) => Transition::Stay,
        RoleState::Following(f) if f.link == link && f.leader == from => f.hear(turn, packet),
        RoleState::Leading(leading) if link.by == from => leading.hear(turn, link, packet),
        _ => {
            turn.reset(from, link, &packet);
            Transition::Stay
        }
    }
}
