//! The etcd server's process: runs Raft, applies committed entries and sets its one timer.

use std::rc::Rc;

use super::events::{OVERDUE, REFRESH};
use super::lessor::{Lessor, seconds};
use super::observer::{self, LockObserver};
use super::protocol::{Error, Key, Keys, Op, Packet, Range, Request, Response};
use super::state::{Memory, Origin, Proposal, Server};
use crate::judge::{Ballot, OwnEvent, ServerRole, Testimony, Token};
use crate::sim::insides::Insides;
use crate::sim::{
    Actor, ClockKind, Clocks, ConnId, CrashKind, Cx, Local, Micros, ProcId, Purpose, up_to,
};
use crate::systems::consensus::{MemberRole, RaftEffect, RaftEntry, RaftMessage};
use crate::systems::{Body, Fact, Inquiry, Locks, commits, lock_to_delete};

impl Server {
    fn leads(&self) -> bool {
        self.member.role() == MemberRole::Leading
    }

    /// The holder's key of the lock that an administrator wants to delete, as this server knows it.
    fn key_to_delete(&self, body: &Body) -> Option<Key> {
        let keys = self.memory.store.live.values();
        let queue = observer::queue(&self.config.locks, lock_to_delete(body)?, keys);
        Some(queue.first()?.key.clone())
    }

    /// Does all the work that an input has made possible, and sets the timer for the next.
    fn settle(&mut self, cx: &mut Cx<'_, Locks>) {
        loop {
            let effects = self.member.take_effects();
            if effects.is_empty() && !self.advance_request(cx) {
                break;
            }
            effects.into_iter().for_each(|effect| self.perform(cx, effect));
        }
        let next = self.next_alarm(cx.clock(ClockKind::Mono));
        if self.memory.alarm.map(|alarm| alarm.0) != next {
            if let Some((_, timer)) = self.memory.alarm {
                cx.cancel(timer);
            }
            self.memory.alarm = next.map(|at| (at, cx.timer(ClockKind::Mono, at, 0)));
        }
    }

    fn next_alarm(&self, now: Local) -> Option<Local> {
        let (memory, has_peers) = (&self.memory, self.config.servers.len() > 1);
        let alarms = [
            has_peers.then_some(memory.election[1]),
            (has_peers && self.leads()).then_some(memory.next_heartbeat),
            memory.lessor.as_ref().and_then(|lessor| lessor.next_check(memory.started)),
            memory.overdue_turn.map(|turn| turn.max(now)),
        ];
        alarms.into_iter().flatten().chain(memory.pending.iter().map(|p| p.deadline)).min()
    }

    fn perform(&mut self, cx: &mut Cx<'_, Locks>, effect: RaftEffect<Proposal>) {
        match effect {
            RaftEffect::Send(peer, message) => {
                let (name, index) = (message.rpc.name(), message.rpc.index());
                let body = Body::new(name, 0, message).with_token(index.map(|i| Token(i.into())));
                self.tell_peer(cx, peer, body);
            }
            RaftEffect::Commit(entry) => self.apply(cx, &entry),
            RaftEffect::Became(role) => self.became(cx, role),
            RaftEffect::ResetTimeout => {
                let (now, least) = (cx.clock(ClockKind::Mono), self.config.election);
                self.draws += 1;
                // Random timeouts make it unlikely that two candidates split the vote.
                let extra = up_to(cx.random(Purpose::Backoff, self.draws), least.0 / 1000 - 1);
                let extra = Micros::from_millis(if self.leads() { 0 } else { extra });
                self.memory.election = [now, now.plus(least).plus(extra)];
            }
            RaftEffect::Readable(ticket) => self.serve_read(cx, ticket),
        }
    }

    fn became(&mut self, cx: &mut Cx<'_, Locks>, role: MemberRole) {
        if self.config.servers.len() > 1 {
            cx.note(Testimony::Stand(match role {
                MemberRole::Leading => ServerRole::Leads(self.member.term()),
                MemberRole::Following(peer) => {
                    ServerRole::Follows(self.config.servers[usize::from(peer.0)])
                }
                MemberRole::Looking => ServerRole::Seeks,
            }));
        }
        self.memory.lessor = None;
        self.memory.next_heartbeat = cx.clock(ClockKind::Mono).plus(self.config.heartbeat);
        if role != MemberRole::Looking {
            self.leader_changed(cx);
        }
    }

    fn apply(&mut self, cx: &mut Cx<'_, Locks>, entry: &RaftEntry<Proposal>) {
        let first = cx.next_event();
        self.memory.applied = entry.stamp.index;
        let is_news = cx.observer::<LockObserver>().is_first_to_apply(entry.stamp.index);
        let copies = self.member.have(entry.stamp.index);
        if is_news && copies.len() > 1 {
            let ballot = Ballot::of(copies.into_iter().map(|has| has.then_some(true)));
            cx.note(Testimony::Decide(Token(entry.stamp.index.into()), ballot));
        }
        let Some(proposal) = &entry.command else {
            if self.leads() && entry.stamp.term == self.member.term() {
                self.promote(cx);
            }
            return;
        };
        let (store, now) = (&mut self.memory.store, cx.clock(ClockKind::Mono));
        let before = store.history.len();
        let response = store.execute(&proposal.request);
        let events = store.history[before..].to_vec();
        if let Response::Lease { id, .. } = response {
            self.memory.owners.insert(id, proposal.by);
        }
        match (&mut self.memory.lessor, &*proposal.request, &response) {
            (Some(lessor), _, &Response::Lease { id, ttl }) => {
                lessor.set(id, now.plus(seconds(ttl)))
            }
            (Some(lessor), Request::Revoke(id), _) => lessor.remove(*id),
            _ => {}
        }
        if is_news {
            observer::testify(cx, &self.config.locks, entry, &response, &events);
            let keys = events.iter().map(|event| &*event.kv.key);
            commits::applied(cx, entry.stamp.index.into(), Some(proposal.ticket), first, keys);
        }
        self.notify_watchers(cx, &events);
        if proposal.ticket.0 == self.me {
            self.finish(cx, proposal.ticket.1, response);
        }
    }

    /// A new leader does not know when each lease was renewed, so it starts all of them again.
    fn promote(&mut self, cx: &mut Cx<'_, Locks>) {
        let (mut lessor, extra) = (Lessor::default(), self.config.election);
        for (lease, ttl) in &self.memory.store.leases {
            lessor.set(*lease, cx.clock(ClockKind::Mono).plus(extra).plus(seconds(*ttl)));
        }
        if !self.memory.store.leases.is_empty() {
            cx.note(Testimony::Own(OwnEvent { span: Some(extra), ..REFRESH.event() }));
        }
        self.memory.lessor = Some(lessor);
    }

    /// The lessor has a goroutine of its own. So after a pause it finds expired leases before Raft
    /// has read any message, and its revocations start after Raft has read them (etcd#15247).
    fn check_leases(&mut self, cx: &mut Cx<'_, Locks>) {
        let (now, memory) = (cx.clock(ClockKind::Mono), &mut self.memory);
        let is_due = |lessor: &&mut Lessor| {
            lessor.next_check(memory.started).is_some_and(|check| check <= now)
        };
        let Some(lessor) = memory.lessor.as_mut().filter(is_due) else { return };
        for (lease, late) in lessor.take_expired(now, self.config.request_timeout()) {
            if let client @ Some(_) = memory.owners.get(&lease).copied() {
                cx.note(Testimony::Own(OwnEvent { client, span: Some(late), ..OVERDUE.event() }));
            }
            memory.overdue.push((lease, self.member.term()));
            memory.overdue_turn = Some(now);
        }
    }
}

impl Actor<Locks> for Server {
    fn boxed(&self) -> Box<dyn Actor<Locks>> {
        Box::new(self.clone())
    }

    fn on_start(&mut self, cx: &mut Cx<'_, Locks>) {
        self.memory = Memory::new(&self.config, cx.clock(ClockKind::Mono));
        if std::mem::take(&mut self.is_down) {
            self.greet_peers(cx);
        }
        self.member.start();
        self.settle(cx);
    }

    fn on_message(&mut self, cx: &mut Cx<'_, Locks>, from: ProcId, conn: ConnId, body: &Body) {
        self.check_leases(cx);
        if let Some(peer) = self.peer(from) {
            self.heard_peer(cx, peer, conn);
            if let Some(message) = body.get::<RaftMessage<Proposal>>() {
                let silence = self.memory.election[0].until(cx.clock(ClockKind::Mono));
                let trusts_leader = self.leads() || silence < self.config.election;
                self.member.receive(peer, message.clone(), trusts_leader);
            }
        }
        match (body.get(), body.get()) {
            (Some(Packet::Request(request)), _) => {
                let origin = Origin::Connection(conn, body.request);
                let origin = if body.request == 0 { Origin::Nobody } else { origin };
                self.submit(cx, origin, from, request.clone());
            }
            (Some(Packet::Forward(ticket, request)), _) => {
                let origin =
                    self.peer(from).map_or(Origin::Nobody, |p| Origin::Follower(p, *ticket));
                self.submit(cx, origin, from, request.clone());
            }
            (Some(Packet::Forwarded(ticket, response)), _) => {
                self.finish(cx, *ticket, response.clone())
            }
            (Some(Packet::Close), _) => self.drop_client(cx, |known| known == conn, from),
            (_, Some(&Inquiry::Holds(lock, token))) => {
                let name = self.config.locks[usize::from(lock.0)].as_str().into();
                let request = Rc::new(Request::Op(Op::Range(Range::of(Keys::Prefix(name)))));
                self.submit(cx, Origin::Inquiry(conn, body.request, lock, token), from, request);
            }
            _ => {}
        }
        self.settle(cx);
    }

    fn heeds(&self, body: &Body, _: Micros, _: &Clocks) -> bool {
        self.key_to_delete(body).is_some()
    }

    /// The deletion is an ordinary request, so it needs a leader and a majority.
    fn on_outside(&mut self, cx: &mut Cx<'_, Locks>, body: &Body) {
        self.check_leases(cx);
        if let Some(key) = self.key_to_delete(body) {
            let request = Rc::new(Request::Op(Op::Delete(Keys::One(key))));
            self.submit(cx, Origin::Administrator, cx.me(), request);
        }
        self.settle(cx);
    }

    fn on_timer(&mut self, cx: &mut Cx<'_, Locks>, _: u64) {
        let now = cx.clock(ClockKind::Mono);
        self.memory.alarm = None;
        if self.memory.overdue_turn.take().is_some() {
            self.revoke_overdue(cx);
        }
        self.check_leases(cx);
        if self.config.servers.len() > 1 && self.memory.election[1] <= now {
            self.member.election_timeout();
        }
        if self.leads() && self.memory.next_heartbeat <= now {
            self.memory.next_heartbeat = now.plus(self.config.heartbeat);
            self.member.heartbeat();
        }
        while let Some(late) = self.memory.pending.iter().find(|pending| pending.deadline <= now) {
            let never_proposed = !late.is_sent && late.request.is_logged();
            let error = if never_proposed { Error::DeadlineExceeded } else { Error::TimedOut };
            self.finish(cx, late.ticket, Response::Error(error));
        }
        self.settle(cx);
    }

    fn on_closed(&mut self, cx: &mut Cx<'_, Locks>, process: ProcId, conn: ConnId) {
        match self.peer(process) {
            Some(peer) => self.lost_peer(peer, conn),
            None => self.drop_client(cx, |known| known <= conn, process),
        }
        self.settle(cx);
    }

    fn on_crash(&mut self, _: &mut Cx<'_, Locks>, _: CrashKind) {
        self.member.crash();
        (self.memory, self.is_down) = (Memory::new(&self.config, Local(0)), true);
    }

    fn busy(&self) -> bool {
        self.memory.store.live.values().any(|kv| kv.lease != 0)
    }

    fn insides(&self, now: Micros, clocks: &Clocks) -> Insides {
        self.shown_insides(now, clocks)
    }

    fn facts(&self, now: Micros, clocks: &Clocks) -> Vec<Fact> {
        self.shown_facts(now, clocks)
    }
}
