//! A fencing gateway: checks tokens and forwards operations to a resource that cannot check.
//!
//! The check and the write are not atomic. The gateway's own delay and the network latency separate
//! them. To prevent overtaking, the gateway must forward one operation at a time and wait for each
//! reply. A client that bypasses the gateway is not checked at all.

use std::collections::VecDeque;

use super::fencing::{CheckedBy, Guard};
use super::protocol::{Reply, Request, Touch};
use crate::judge::{Operation, Testimony, Write};
use crate::sim::{Actor, ClockKind, Clocks, ConnId, CrashKind, Cx, Micros, MsgId, ProcId, TimerId};
use crate::systems::{Body, Fact, Locks, Settings};

/// An operation on its way through the gateway.
#[derive(Clone, Debug)]
pub(super) struct Item {
    pub request: Request,
    /// For a write, the message that carried it.
    msg: Option<MsgId>,
    conn: ConnId,
    number: u64,
}

impl Item {
    fn parts(&self) -> Option<(Touch, &Operation)> {
        match &self.request {
            Request::Read(op) => Some((Touch::Read, op)),
            Request::Claim(op) => Some((Touch::Claim, op)),
            Request::Write(op, ..) => Some((Touch::Write, op)),
            Request::Try(..) => None,
        }
    }

    /// The write and the message that carried it.
    fn write(&self) -> Option<(Operation, Write, MsgId)> {
        match &self.request {
            Request::Write(op, write, _) => self.msg.map(|msg| (*op, *write, msg)),
            _ => None,
        }
    }
}

/// The state of an operation that passed the check.
#[derive(Clone, Debug)]
pub(super) enum GatewayState {
    /// Not forwarded yet.
    Checked(Item),
    /// Forwarded. The gateway waits for the resource's reply and relays it to the client.
    PassedOn { way: ForwardedTo, conn: ConnId, number: u64, patience: Option<TimerId> },
}

/// The resource and connection that an operation was forwarded to.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) struct ForwardedTo {
    home: ProcId,
    conn: Option<ConnId>,
}

/// A gateway in front of all resources.
#[derive(Clone, Default, Debug)]
pub struct Gateway {
    pub(super) guard: Guard,
    gap: Micros,
    timeout: Micros,
    /// One operation at a time.
    serial: bool,
    /// The resource of each cell.
    homes: Vec<ProcId>,
    /// Operations in progress. They are in memory only, so a restart loses them.
    pub(super) stages: Vec<(u64, GatewayState)>,
    pub(super) waiting: VecDeque<Item>,
    numbers: u64,
}

impl Gateway {
    /// A gateway in front of the resources that hold these cells.
    pub fn new(settings: &Settings, homes: Vec<ProcId>) -> Gateway {
        let guard = Guard::new(CheckedBy::Gateway);
        let mut gateway = Gateway { guard, homes, ..Gateway::default() };
        gateway.on_settings(settings);
        gateway
    }

    /// Processes waiting operations. In serial mode, only one may be in progress.
    fn next(&mut self, cx: &mut Cx<'_, Locks>) {
        while !self.serial || self.stages.is_empty() {
            let Some(item) = self.waiting.pop_front() else { return };
            self.examine(cx, item);
        }
    }

    fn examine(&mut self, cx: &mut Cx<'_, Locks>, item: Item) {
        let Some((touch, op)) = item.parts() else { return };
        let op = *op;
        if let Err(why) = self.guard.examine(touch, &op) {
            let write = item.write().map(|(_, write, msg)| (write, msg));
            cx.note(Testimony::Reject(op, write, why));
            cx.send(item.conn, Reply::Rejected(why).body(item.number, op.token), None);
            return;
        }
        if touch == Touch::Claim && self.guard.check.keeps_mark() {
            cx.note(Testimony::Mark(op));
            cx.send(item.conn, Reply::Claimed.body(item.number, op.token), None);
            return;
        }
        self.numbers += 1;
        let number = self.numbers;
        let (checks, write) = (self.guard.check.keeps_mark(), item.write());
        if let (true, Some((op, write, msg))) = (checks && self.gap > Micros::ZERO, write) {
            cx.note(Testimony::Admit(op, write, msg));
            let at = cx.clock(ClockKind::Mono).plus(self.gap);
            cx.timer(ClockKind::Mono, at, number << 1);
            self.stages.push((number, GatewayState::Checked(item)));
        } else {
            self.pass_on(cx, number, item);
        }
    }

    fn pass_on(&mut self, cx: &mut Cx<'_, Locks>, number: u64, item: Item) {
        let Some((touch, op)) = item.parts() else { return };
        let Some(home) = self.homes.get(usize::from(op.cell.0)).copied() else { return };
        let name = match touch {
            Touch::Read => "read",
            Touch::Write => "write",
            Touch::Claim => "claim",
        };
        let note = Testimony::Forward(*op, item.write().map(|(_, write, msg)| (write, msg)));
        let body = Body::new(name, number, item.request.clone()).with_token(op.token);
        cx.ask(home, body, Some(note));
        let way = ForwardedTo { home, conn: cx.connection(home) };
        let patience = self.serial.then(|| {
            let until = cx.clock(ClockKind::Mono).plus(self.timeout);
            cx.timer(ClockKind::Mono, until, number << 1 | 1)
        });
        if !self.serial {
            // Each operation uses its own connection, so none waits for another.
            cx.abandon(home);
        }
        let (conn, client) = (item.conn, item.number);
        self.stages.push((number, GatewayState::PassedOn { way, conn, number: client, patience }));
    }

    fn take(&mut self, number: u64) -> Option<GatewayState> {
        let index = self.stages.iter().position(|s| s.0 == number)?;
        Some(self.stages.remove(index).1)
    }
}

impl Actor<Locks> for Gateway {
    fn boxed(&self) -> Box<dyn Actor<Locks>> {
        Box::new(self.clone())
    }

    fn on_message(&mut self, cx: &mut Cx<'_, Locks>, _from: ProcId, conn: ConnId, body: &Body) {
        if let Some(reply) = body.get::<Reply>() {
            let stage = self.take(body.request);
            if let Some(GatewayState::PassedOn { conn, number, patience, .. }) = stage {
                if let Some(patience) = patience {
                    cx.cancel(patience);
                }
                cx.send(conn, reply.body(number, body.token), None);
            }
        } else if let Some(request) = body.get::<Request>() {
            let (request, msg) = (request.clone(), cx.handling());
            self.waiting.push_back(Item { request, msg, conn, number: body.request });
        }
        self.next(cx);
    }

    fn on_outside(&mut self, cx: &mut Cx<'_, Locks>, body: &Body) {
        self.guard.by_hand(cx, body);
    }

    fn on_timer(&mut self, cx: &mut Cx<'_, Locks>, key: u64) {
        match self.take(key >> 1) {
            Some(GatewayState::Checked(item)) => self.pass_on(cx, key >> 1, item),
            // The request timed out, so continue with the next one. The old request may still
            // arrive, so even a serial gateway can reorder writes.
            Some(GatewayState::PassedOn { way, .. }) => cx.hang_up(way.home, way.conn),
            None => {}
        }
        self.next(cx);
    }

    fn on_closed(&mut self, cx: &mut Cx<'_, Locks>, peer: ProcId, conn: ConnId) {
        self.stages.retain(|(_, stage)| match stage {
            GatewayState::PassedOn { way, patience, .. }
                if way.home == peer && way.conn <= Some(conn) =>
            {
                patience.iter().for_each(|timer| cx.cancel(*timer));
                false
            }
            _ => true,
        });
        self.next(cx);
    }

    fn on_crash(&mut self, cx: &mut Cx<'_, Locks>, how: CrashKind) {
        let checked = std::mem::take(&mut self.stages).into_iter().filter_map(|s| match s.1 {
            GatewayState::Checked(item) => Some(item),
            GatewayState::PassedOn { .. } => None,
        });
        let items: Vec<Item> = checked.chain(std::mem::take(&mut self.waiting)).collect();
        for (op, write, msg) in items.iter().filter_map(Item::write) {
            cx.note(Testimony::Void(op, write, msg));
        }
        self.guard.crash(how);
    }

    fn on_settings(&mut self, settings: &Settings) {
        self.guard.configure(settings);
        self.gap = settings.duration("resource.gap");
        self.timeout = settings.duration("request.timeout");
        self.serial = settings.choice("gateway.order") == "serial";
    }

    /// Busy while an operation has yet to be forwarded.
    fn busy(&self) -> bool {
        !self.waiting.is_empty()
            || self.stages.iter().any(|s| matches!(s.1, GatewayState::Checked(_)))
    }

    fn facts(&self, _now: Micros, _clocks: &Clocks) -> Vec<Fact> {
        self.shown_facts()
    }
}
