//! What every Zab role works with in one step: the member's state, its timing and its effects.

use super::election::{Notification, Recipients, Vote};
use crate::sim::{Local, Micros, Table};
use crate::systems::consensus::log::Log;
use crate::systems::consensus::{
    LeaderLink, LogEntry, MemberRole, Message, Peer, QuorumPacket, Stamp,
};

/// How long servers wait for one another.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct Timing {
    /// The unit of all timeouts. A leader pings its followers twice per tick.
    pub tick: Micros,
    /// How many ticks a follower may take to synchronise.
    pub init_limit: u32,
    /// After how many silent ticks a leader and a follower disconnect.
    pub sync_limit: u32,
}

impl Timing {
    pub(crate) fn half(&self) -> Micros {
        Micros((self.tick.0 / 2).max(1))
    }

    pub(crate) fn init(&self) -> Micros {
        Micros(self.tick.0.saturating_mul(self.init_limit.into()))
    }

    pub(crate) fn sync(&self) -> Micros {
        Micros(self.tick.0.saturating_mul(self.sync_limit.into()))
    }
}

/// An action that the member's caller must perform.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum MemberEffect<C> {
    /// Send this message.
    Send(Peer, Message<C>),
    /// Apply this committed entry. Entries come in order, once per process lifetime. A restarted
    /// process applies them again once it knows which logged entries are committed.
    Commit(LogEntry<C>),
    /// The role has changed. A server leads or follows only once it knows all committed entries.
    Became(MemberRole),
}

/// The state that all roles share.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub(crate) struct MemberState<C> {
    pub me: Peer,
    pub of: u8,
    pub timing: Timing,

    // Durable state: survives a crash.
    pub log: Log<C>,
    /// The largest epoch promised to a leader (`acceptedEpoch`).
    pub accepted: u32,
    /// The epoch of the last leader with which it was in sync (`currentEpoch`).
    pub current: u32,
    /// The number of connections opened. The count only keeps connection ids unique.
    pub opened: u32,

    // Volatile state: lost in a crash.
    pub role: MemberRole,
    /// The number of connections opened before this process started.
    pub before: u32,
    /// The number of applied log entries.
    pub applied: usize,
    /// The stamp of the last applied entry, or the start of a term that this server led.
    pub processed: Stamp,
    /// The election round and the last vote.
    pub round: u32,
    pub vote: Vote,
    /// For each peer, the last connection that this server closed.
    pub shut: Table<Peer, u32>,
}

/// The context of one step: the server's state, the time and the effects so far.
pub(crate) struct StepContext<'a, C> {
    pub own: &'a mut MemberState<C>,
    pub now: Local,
    pub effects: Vec<MemberEffect<C>>,
}

/// The state transition after a step.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Transition {
    /// Keep the current role.
    Stay,
    /// Look for a leader.
    Look,
}

impl<C: Clone> StepContext<'_, C> {
    /// Sends a packet on a connection.
    pub fn say(&mut self, to: Peer, link: LeaderLink, packet: QuorumPacket<C>) {
        self.effects.push(MemberEffect::Send(to, Message::Linked(link, packet)));
    }

    /// Opens a connection to a leader.
    pub fn open(&mut self, leader: Peer) -> LeaderLink {
        self.own.opened += 1;
        let link = LeaderLink { by: self.own.me, number: self.own.opened };
        self.say(leader, link, QuorumPacket::FollowerInfo(self.own.accepted));
        link
    }

    /// Marks a peer's connection as closed, so that later packets on it count as stale.
    pub fn shut(&mut self, link: LeaderLink) {
        self.own.shut.insert(link.by, link.number);
    }

    /// Answers a packet on an unknown connection with a close, like a TCP reset (RST).
    pub fn reset(&mut self, from: Peer, link: LeaderLink, packet: &QuorumPacket<C>) {
        let known = if link.by == self.own.me {
            link.number > self.own.before
        } else {
            self.own.shut.get(&link.by).is_some_and(|n| link.number <= *n)
        };
        if !known && !matches!(packet, QuorumPacket::Close) {
            self.say(from, link, QuorumPacket::Close);
        }
    }

    /// Applies the first `decided` entries, skipping those already applied.
    pub fn carry_out(&mut self, decided: usize) {
        for entry in self.own.log.range(self.own.applied, decided) {
            self.own.applied += 1;
            self.own.processed = entry.stamp.max(self.own.processed);
            self.effects.push(MemberEffect::Commit(entry.clone()));
        }
    }

    pub fn become_role(&mut self, role: MemberRole) {
        if self.own.role != role {
            self.own.role = role;
            self.effects.push(MemberEffect::Became(role));
        }
    }

    pub fn tell(&mut self, whom: Recipients, what: Notification) {
        let others = (0..self.own.of).map(Peer).filter(|p| *p != self.own.me);
        let told = |p: &Peer| whom == Recipients::All || whom == Recipients::Only(*p);
        let send = |p| MemberEffect::Send(p, Message::Notification(what));
        self.effects.extend(others.filter(told).map(send));
    }
}
