//! The store. It compares versions and never looks at a clock. Its records survive a crash.

use super::protocol::{NO_REPLY, Record, Reply, Request, Write};
use crate::judge::{Ask, Grant, LockId, Mode, Reason, Testimony, Token, TruthEnd};
use crate::sim::{Actor, Clocks, ConnId, CrashKind, Cx, Micros, ProcId};
use crate::systems::{Body, Fact, Inquiry, Locks, lock_to_delete, report_deletion};

#[derive(Clone, Copy)]
struct Holder {
    client: ProcId,
    grant: Grant,
    token: Option<Token>,
}

#[derive(Clone)]
struct Slot {
    record: Option<Record>,
    /// The processes that have written the record under its current identity.
    holders: Vec<Holder>,
    /// The last version, if the store chooses the versions. It outlasts a deletion, so that no
    /// version comes twice.
    counter: Option<i64>,
}

#[derive(Clone)]
pub(super) struct RecordStore(Vec<Slot>);

impl RecordStore {
    /// An empty store whose clients choose the versions.
    pub fn new(locks: usize) -> RecordStore {
        RecordStore(vec![Slot { record: None, holders: Vec::new(), counter: None }; locks])
    }

    /// A store that numbers the versions itself, with the first record of each lock.
    pub fn numbered(records: impl Iterator<Item = Option<Record>>) -> RecordStore {
        let slot = |record: Option<Record>| {
            let counter = Some(record.map_or(0, |record| record.version));
            Slot { record, holders: Vec::new(), counter }
        };
        RecordStore(records.map(slot).collect())
    }
}

impl Slot {
    fn write(
        &mut self,
        cx: &mut Cx<'_, Locks>,
        lock: LockId,
        client: ProcId,
        write: Write,
    ) -> Reply {
        if !write.expected.contains(&self.record.map(|record| record.version)) {
            let why =
                Reason::Because("the record no longer has the version that the request names");
            cx.note(Testimony::Refuse(lock, client, write.ask, why));
            return Reply::Conflict;
        }
        let identity = |record: Option<Record>| record.and_then(|record| record.holder);
        let (before, after) = (identity(self.record), identity(write.record));
        self.counter = self.counter.map(|last| last + 1);
        let numbered = |new: Record| Record { version: self.counter.unwrap_or(new.version), ..new };
        self.record = write.record.map(numbered);
        let ends = |held: &mut Holder| {
            before != after || held.client == client && held.token != write.token
        };
        for held in self.holders.extract_if(.., ends) {
            let why = match after {
                Some(_) => TruthEnd::Expired(cx.now()),
                None if held.client == client => TruthEnd::Released,
                None => TruthEnd::Removed(client),
            };
            cx.note(Testimony::Free(held.grant, why));
        }
        let Some(record) = self.record.filter(|_| after.is_some()) else {
            return Reply::Written(None);
        };
        let (term, token) = (record.duration, write.token);
        if let Some(held) = self.holders.iter().find(|held| held.client == client) {
            cx.note(Testimony::Extend(held.grant, term, None, client));
            return Reply::Written(Some((record, held.grant)));
        }
        let grant = Grant(cx.note(Testimony::Grant {
            lock,
            client,
            mode: Mode::Exclusive,
            token,
            term,
            expires: None,
            asked: write.ask == Ask::Acquire,
            woken: false,
        }));
        self.holders.push(Holder { client, grant, token });
        Reply::Written(Some((record, grant)))
    }
}

impl Actor<Locks> for RecordStore {
    fn boxed(&self) -> Box<dyn Actor<Locks>> {
        Box::new(self.clone())
    }

    fn on_message(&mut self, cx: &mut Cx<'_, Locks>, from: ProcId, conn: ConnId, body: &Body) {
        let reply = match (body.get(), body.get()) {
            (Some(&Request::Get(lock)), _) => {
                Body::new("record", body.request, Reply::Found(self.0[usize::from(lock.0)].record))
            }
            (Some(&Request::Write(lock, write)), _) => {
                let reply = self.0[usize::from(lock.0)].write(cx, lock, from, write);
                let name = if matches!(reply, Reply::Conflict) { "conflict" } else { "ok" };
                Body::new(name, body.request, reply)
            }
            (_, Some(&Inquiry::Holds(lock, token))) => {
                let holders = &self.0[usize::from(lock.0)].holders;
                let holds = holders.iter().any(|held| held.token == Some(token));
                Inquiry::answer(body.request, token, holds)
            }
            _ => return,
        };
        if body.request != NO_REPLY {
            cx.send(conn, reply, None);
        }
    }

    fn heeds(&self, body: &Body, _: Micros, _: &Clocks) -> bool {
        lock_to_delete(body).is_some_and(|lock| self.0[usize::from(lock.0)].record.is_some())
    }

    /// An administrator deletes a record, whatever its version.
    fn on_outside(&mut self, cx: &mut Cx<'_, Locks>, body: &Body) {
        let Some(lock) = lock_to_delete(body) else { return };
        let slot = &mut self.0[usize::from(lock.0)];
        if slot.record.take().is_some() && slot.holders.is_empty() {
            cx.note(Testimony::Evict(lock));
        }
        slot.holders.drain(..).for_each(|held| report_deletion(cx, lock, held.grant));
    }

    fn on_crash(&mut self, _: &mut Cx<'_, Locks>, _: CrashKind) {}

    fn facts(&self, _: Micros, _: &Clocks) -> Vec<Fact> {
        let mut facts = Vec::new();
        for (lock, slot) in (0..).map(LockId).zip(&self.0) {
            facts.extend(
                slot.holders.iter().map(|held| Fact::holder(lock, held.client, held.token)),
            );
            if slot.holders.is_empty() {
                facts.push(Fact::free(lock));
            }
            facts.extend(slot.record.map(|record| Fact::Version { lock, version: record.version }));
        }
        facts
    }
}
