//! The consumer group: members, sessions, rebalances and committed offsets.

use super::events::{COMMIT, REBALANCE, REFUSE_COMMIT, in_partition};
use super::protocol::{Envelope, MemberId, Position, Reply, ReplyTo};
use crate::judge::{LockId, Mode, OwnEvent, Report, Testimony, Token, TruthEnd};
use crate::sim::{ClockKind, Cx, Local, Micros};
use crate::systems::{Locks, Settings};

#[derive(Clone)]
pub(super) struct Member {
    pub id: MemberId,
    pub assigned: Vec<Position>,
    /// The join that waits for the end of the rebalance. The session cannot expire meanwhile.
    pub joining: Option<ReplyTo>,
    /// The number of the newest join. An older join or leave is a late copy.
    newest_join: u64,
    /// The last contact, on the broker's clock.
    pub heard: Local,
    /// The same moment in true time, for testimony.
    heard_at: Micros,
}

impl Member {
    /// The number of the client's session, from 1. Each restart begins another one.
    pub fn session(&self) -> u16 {
        self.id.1 as u16 + 1
    }

    fn keep_alive(&mut self, cx: &mut Cx<'_, Locks>, timeout: Micros) {
        (self.heard, self.heard_at) = (cx.clock(ClockKind::Mono), cx.now());
        cx.timer(ClockKind::Mono, self.heard.plus(timeout), 0);
    }

    fn revoke(&mut self, cx: &mut Cx<'_, Locks>, why: TruthEnd) {
        for position in std::mem::take(&mut self.assigned) {
            cx.note(Testimony::Free(position.grant, why));
        }
    }
}

#[derive(Clone)]
pub(super) struct ConsumerGroup {
    /// The members, oldest first.
    pub members: Vec<Member>,
    pub generation: Token,
    pub rebalancing: bool,
    /// The committed offset of each partition.
    pub committed: Vec<usize>,
    pub session_timeout: Micros,
}

impl ConsumerGroup {
    pub fn new(settings: &Settings, partitions: usize) -> ConsumerGroup {
        // All partitions share one generation.
        let first = (0..partitions).map(|lock| settings.count_for("lock.first_token", lock)).max();
        ConsumerGroup {
            members: Vec::new(),
            generation: Token(first.unwrap_or(1).cast_signed() - 1),
            rebalancing: false,
            committed: vec![0; partitions],
            session_timeout: settings.duration("session.timeout"),
        }
    }

    pub fn owner(&self, partition: LockId) -> Option<&Member> {
        self.members.iter().find(|member| member.assigned.iter().any(|p| p.partition == partition))
    }

    pub fn join(&mut self, cx: &mut Cx<'_, Locks>, id: MemberId, reply: ReplyTo) {
        let joined = Member {
            id,
            assigned: Vec::new(),
            joining: Some(reply),
            newest_join: reply.number,
            heard: cx.clock(ClockKind::Mono),
            heard_at: cx.now(),
        };
        match self.members.iter_mut().find(|member| member.id == id) {
            Some(member) if reply.number <= member.newest_join => return,
            Some(member) => std::mem::replace(member, joined).revoke(cx, TruthEnd::Released),
            None => self.members.push(joined),
        }
        self.rebalance(cx);
    }

    pub fn leave(&mut self, cx: &mut Cx<'_, Locks>, id: MemberId, number: u64, why: TruthEnd) {
        if let Some(index) = self.members.iter().position(|m| m.id == id && m.newest_join < number)
        {
            self.remove(cx, index, why);
        }
    }

    pub fn heartbeat(&mut self, cx: &mut Cx<'_, Locks>, from: &Envelope) -> Reply {
        match (self.admit(cx, from), self.rebalancing) {
            (false, _) => Reply::Fenced,
            (true, true) => Reply::Rebalancing,
            (true, false) => Reply::Ok,
        }
    }

    pub fn commit(
        &mut self,
        cx: &mut Cx<'_, Locks>,
        from: &Envelope,
        positions: &[Position],
    ) -> Reply {
        let client = from.member.0;
        if !self.admit(cx, from) {
            let (client, token) = (Some(client), from.generation);
            cx.note(Testimony::Own(OwnEvent { client, token, ..REFUSE_COMMIT.event() }));
            return Reply::Fenced;
        }
        for &Position { partition, offset, .. } in positions {
            if std::mem::replace(&mut self.committed[usize::from(partition.0)], offset) != offset {
                let report = Some(Report::Acknowledges(client, partition, offset));
                cx.note(in_partition(&COMMIT, client, partition, offset as i64, report));
            }
        }
        Reply::Ok
    }

    /// Removes the members whose sessions have timed out.
    pub fn expire(&mut self, cx: &mut Cx<'_, Locks>) {
        let (now, span) = (cx.clock(ClockKind::Mono), self.session_timeout);
        let is_silent =
            |member: &Member| member.joining.is_none() && member.heard.plus(span) <= now;
        while let Some(index) = self.members.iter().position(is_silent) {
            let member = &self.members[index];
            let (client, which) = (member.id.0, member.session());
            let (heard, silent) = (member.heard_at, member.heard.until(now));
            cx.note(Testimony::Lapse { client, which, heard, silent, span });
            self.remove(cx, index, TruthEnd::Expired(cx.now()));
        }
    }

    /// Gives every member a whole session timeout after the broker's restart.
    pub fn reload(&mut self, cx: &mut Cx<'_, Locks>) {
        for member in &mut self.members {
            member.joining = None;
            member.keep_alive(cx, self.session_timeout);
        }
    }

    /// Whether the sender is a member of the current generation. If so, its session is renewed.
    fn admit(&mut self, cx: &mut Cx<'_, Locks>, from: &Envelope) -> bool {
        let member = self.members.iter_mut().find(|member| member.id == from.member);
        let Some(member) = member.filter(|_| from.generation == Some(self.generation)) else {
            return false;
        };
        member.keep_alive(cx, self.session_timeout);
        true
    }

    fn remove(&mut self, cx: &mut Cx<'_, Locks>, index: usize, why: TruthEnd) {
        self.members.remove(index).revoke(cx, why);
        self.rebalance(cx);
    }

    /// Starts the next generation once every member has given up its partitions.
    fn rebalance(&mut self, cx: &mut Cx<'_, Locks>) {
        if self.members.iter().all(|member| member.joining.is_some()) {
            (self.generation, self.rebalancing) =
                (Token(self.generation.0.saturating_add(1)), false);
            self.assign(cx);
        } else if !std::mem::replace(&mut self.rebalancing, true) {
            cx.note(Testimony::Own(REBALANCE.event()));
        }
    }

    /// Deals out the partitions round-robin.
    fn assign(&mut self, cx: &mut Cx<'_, Locks>) {
        let count = self.members.len();
        for (turn, member) in self.members.iter_mut().enumerate() {
            for index in (turn..self.committed.len()).step_by(count) {
                let partition = LockId(index as u16);
                let token = Some(self.generation);
                let grant = cx.note_untimed_grant(partition, member.id.0, Mode::Exclusive, token);
                member.assigned.push(Position { partition, offset: self.committed[index], grant });
            }
            member.keep_alive(cx, self.session_timeout);
            if let Some(reply) = member.joining.take() {
                reply.send(cx, Reply::Assigned(self.generation, member.assigned.clone()));
            }
        }
    }
}
