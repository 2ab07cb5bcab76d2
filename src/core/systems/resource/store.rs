//! The resource server: stores versioned cells and tracks operations between check and apply.
//!
//! `write` first asks the `Guard` whether the write's token is acceptable. Then `apply` stores the
//! value, or `refuse` rejects it. Both report to the judge. `on_message`, below, is the entry point.

use super::check::{Check, Tokens};
use super::fencing::{CheckedBy, Guard};
use super::protocol::{Reply, Request, Terms, Touch};
use crate::judge::{CellId, Operation, Rejection, Testimony, Write};
use crate::sim::{
    Actor, ClockKind, Clocks, ConnId, CrashKind, Cx, Disk, Micros, MsgId, ProcId, Table,
};
use crate::systems::{Body, Fact, Inquiry, Locks, Settings};

/// A protected resource.
#[derive(Clone, Default, Debug)]
pub struct Resource {
    pub(super) guard: Guard,
    gap: Micros,
    timeout: Micros,
    pub(super) data: Disk<Table<CellId, Cell>>,
    /// The servers to ask who holds a lock. The first answer counts.
    services: Vec<ProcId>,
    /// The index of the server to ask first: the last one that answered. This models a client that
    /// keeps its connection.
    at: usize,
    /// Pending operations in arrival order, in memory only. Each has its number and its count of
    /// failed queries.
    pub(super) parked: Vec<(u64, Parked, usize)>,
    numbers: u64,
}

impl Resource {
    /// Checks a write's token, and then applies it, unless the configured check has to wait.
    fn write(&mut self, cx: &mut Cx<'_, Locks>, came: ReceivedWrite) {
        if let Err(why) = self.guard.examine(Touch::Write, &came.op) {
            return self.refuse(cx, &Parked::Later(came), why);
        }
        if self.guard.check == Check::Session {
            return self.inquire(cx, Parked::Asked(came), 0);
        }
        if self.guard.check == Check::Token(Tokens::Racy) && self.gap > Micros::ZERO {
            cx.note(Testimony::Admit(came.op, came.write, came.msg));
            self.park(cx, Parked::Later(came), 0);
            return;
        }
        self.apply(cx, &came);
    }

    /// Checks the preconditions and writes, atomically.
    fn apply(&mut self, cx: &mut Cx<'_, Locks>, came: &ReceivedWrite) {
        if let Err(why) = self.terms_hold(&came.op, &came.terms) {
            return self.refuse(cx, &Parked::Later(came.clone()), why);
        }
        let (op, write) = (came.op, came.write);
        let cell = Cell { value: write.value, version: self.cell(op.cell).version + 1 };
        self.data.write().insert(op.cell, cell);
        self.data.sync();
        cx.note(Testimony::Accept(op, write, cell.version, came.msg));
        cx.send(came.conn, Reply::Accepted(cell.version).body(came.request, op.token), None);
    }

    fn refuse(&mut self, cx: &mut Cx<'_, Locks>, what: &Parked, why: Rejection) {
        let (op, write, conn, request) = match what {
            Parked::Later(w) | Parked::Asked(w) => {
                (&w.op, Some((w.write, w.msg)), w.conn, w.request)
            }
            Parked::AskedRead(op, conn, request) => (op, None, *conn, *request),
        };
        cx.note(Testimony::Reject(*op, write, why));
        cx.send(conn, Reply::Rejected(why).body(request, op.token), None);
    }

    fn read(&mut self, cx: &mut Cx<'_, Locks>, op: &Operation, conn: ConnId, request: u64) {
        match self.guard.examine(Touch::Read, op) {
            Ok(()) if self.guard.check == Check::Session => {
                self.inquire(cx, Parked::AskedRead(*op, conn, request), 0);
            }
            Ok(()) => self.serve(cx, op, conn, request),
            Err(why) => self.refuse(cx, &Parked::AskedRead(*op, conn, request), why),
        }
    }

    fn serve(&mut self, cx: &mut Cx<'_, Locks>, op: &Operation, conn: ConnId, request: u64) {
        let cell = self.cell(op.cell);
        let served = cx.note(Testimony::Serve(*op, cell.version, cell.value));
        let reply = Reply::Value(cell.value, cell.version, served);
        cx.send(conn, reply.body(request, op.token), None);
    }

    /// Creates a resource with these initial cell values. The resource asks `services` in turn who
    /// holds a lock.
    pub fn new(
        settings: &Settings,
        services: Vec<ProcId>,
        cells: impl IntoIterator<Item = (CellId, i64)>,
    ) -> Resource {
        let cells = cells.into_iter().map(|(id, value)| (id, Cell { value, version: 0 })).collect();
        let (guard, data) = (Guard::new(CheckedBy::Resource), Disk::new(cells));
        let mut resource = Resource { guard, data, services, ..Resource::default() };
        resource.on_settings(settings);
        resource
    }

    fn cell(&self, id: CellId) -> Cell {
        self.data.read().get(&id).copied().unwrap_or_default()
    }

    /// Keeps an operation until its timer fires, or the service answers before that.
    fn park(&mut self, cx: &mut Cx<'_, Locks>, what: Parked, tries: usize) -> u64 {
        // Each server gets an equal share of the timeout, as when a client connects.
        let each = self.timeout.0 / (self.services.len().max(1) as u64);
        let span = if matches!(what, Parked::Later(_)) { self.gap } else { Micros(each) };
        self.numbers += 1;
        self.parked.push((self.numbers, what, tries));
        cx.timer(ClockKind::Mono, cx.clock(ClockKind::Mono).plus(span), self.numbers);
        self.numbers
    }

    fn unpark(&mut self, number: u64) -> Option<(Parked, usize)> {
        let index = self.parked.iter().position(|p| p.0 == number)?;
        let (_, what, tries) = self.parked.remove(index);
        Some((what, tries))
    }

    /// Asks the lock service about an operation's token and parks the operation until the reply.
    /// `tries` counts the servers that already failed to answer.
    fn inquire(&mut self, cx: &mut Cx<'_, Locks>, what: Parked, tries: usize) {
        let op = *what.op();
        let Some(token) = op.token else {
            return self.refuse(cx, &what, Rejection::Missing);
        };
        if tries >= self.services.len() {
            // No server is left to ask, so refuse.
            return self.refuse(cx, &what, Rejection::Unasked);
        }
        let service = self.services[(self.at + tries) % self.services.len()];
        let number = self.park(cx, what, tries);
        let body = Body::new("question", number, Inquiry::Holds(op.lock, token));
        let note = Some(Testimony::Inquire(op.lock, token));
        cx.ask(service, body.with_token(Some(token)), note);
        // Each query uses its own connection, so no reply waits for another.
        cx.abandon(service);
    }

    /// A server of the lock service has answered.
    fn answered(&mut self, cx: &mut Cx<'_, Locks>, from: ProcId, number: u64, answer: Inquiry) {
        let Some((what, tries)) = self.unpark(number) else { return };
        let Inquiry::Answer(holds) = answer else { return self.inquire(cx, what, tries + 1) };
        self.at = self.services.iter().position(|s| *s == from).unwrap_or(self.at);
        match what {
            what if !holds => self.refuse(cx, &what, Rejection::NotHolder),
            Parked::Asked(came) | Parked::Later(came) => self.apply(cx, &came),
            Parked::AskedRead(op, conn, request) => self.serve(cx, &op, conn, request),
        }
    }

    fn claim(&mut self, cx: &mut Cx<'_, Locks>, op: &Operation, conn: ConnId, request: u64) {
        let reply = match self.guard.examine(Touch::Claim, op) {
            Ok(()) => {
                cx.note(Testimony::Mark(*op));
                Reply::Claimed
            }
            Err(why) => {
                cx.note(Testimony::Reject(*op, None, why));
                Reply::Rejected(why)
            }
        };
        cx.send(conn, reply.body(request, op.token), None);
    }

    /// Checks a write's version and condition against the current cells.
    fn terms_hold(&self, op: &Operation, terms: &Terms) -> Result<(), Rejection> {
        terms.test(self.cell(op.cell).version, self.guard.check == Check::Version, &|| {
            let last = self.data.read().keys().map(|c| usize::from(c.0)).max().unwrap_or(0);
            let mut values = vec![0; last + 1];
            for (id, cell) in self.data.read() {
                values[usize::from(id.0)] = cell.value;
            }
            values
        })
    }
}

impl Actor<Locks> for Resource {
    fn boxed(&self) -> Box<dyn Actor<Locks>> {
        Box::new(self.clone())
    }

    fn on_message(&mut self, cx: &mut Cx<'_, Locks>, from: ProcId, conn: ConnId, body: &Body) {
        if let Some(answer) = body.get::<Inquiry>() {
            return self.answered(cx, from, body.request, *answer);
        }
        match (body.get::<Request>(), cx.handling()) {
            (Some(Request::Read(op)), _) => self.read(cx, op, conn, body.request),
            (Some(Request::Claim(op)), _) => self.claim(cx, op, conn, body.request),
            (Some(Request::Write(op, write, terms)), Some(msg)) => {
                let (op, write, terms) = (*op, *write, terms.clone());
                self.write(
                    cx,
                    ReceivedWrite { op, write, terms, msg, conn, request: body.request },
                );
            }
            // Clients never send a bare token.
            _ => {}
        }
    }

    fn on_outside(&mut self, cx: &mut Cx<'_, Locks>, body: &Body) {
        self.guard.by_hand(cx, body);
    }

    fn on_timer(&mut self, cx: &mut Cx<'_, Locks>, key: u64) {
        match self.unpark(key) {
            Some((Parked::Later(came), _)) => self.apply(cx, &came),
            // The query timed out.
            Some((what, tries)) => self.inquire(cx, what, tries + 1),
            None => {}
        }
    }

    fn on_crash(&mut self, cx: &mut Cx<'_, Locks>, how: CrashKind) {
        for (_, what, _) in std::mem::take(&mut self.parked) {
            if let Parked::Later(came) | Parked::Asked(came) = what {
                cx.note(Testimony::Void(came.op, came.write, came.msg));
            }
        }
        self.data.crash(how);
        self.guard.crash(how);
    }

    fn on_settings(&mut self, settings: &Settings) {
        self.guard.configure(settings);
        self.gap = settings.duration("resource.gap");
        self.timeout = settings.duration("request.timeout");
    }

    /// Busy while a received operation still needs a reply.
    fn busy(&self) -> bool {
        !self.parked.is_empty()
    }

    fn facts(&self, _now: Micros, _clocks: &Clocks) -> Vec<Fact> {
        self.shown_facts()
    }
}

#[derive(Clone, Copy, Default, Debug)]
pub(super) struct Cell {
    pub value: i64,
    version: u32,
}

/// A received write and its reply address.
#[derive(Clone, Debug)]
pub(super) struct ReceivedWrite {
    pub op: Operation,
    pub write: Write,
    terms: Terms,
    msg: MsgId,
    conn: ConnId,
    request: u64,
}

/// An operation that waits for a timer or for the lock service.
#[derive(Clone, Debug)]
pub(super) enum Parked {
    /// Checked; applied when its timer fires.
    Later(ReceivedWrite),
    /// A write that waits for the lock service to confirm its token.
    Asked(ReceivedWrite),
    /// A read that waits for the lock service to confirm its token.
    AskedRead(Operation, ConnId, u64),
}

impl Parked {
    fn op(&self) -> &Operation {
        match self {
            Parked::Later(came) | Parked::Asked(came) => &came.op,
            Parked::AskedRead(op, ..) => op,
        }
    }
}
