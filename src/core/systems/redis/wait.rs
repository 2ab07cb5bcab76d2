//! `WAIT` and `WAITAOF`: block a connection until replicas or files have its writes.

use super::connection::{Blocked, Caller};
use super::protocol::{Command, Refusal, Reply};
use super::server::{Server, alarm};
use crate::sim::{ClockKind, ConnId, Cx, Micros};
use crate::systems::Locks;

impl Server {
    /// `WAIT`: replies, now or later, with the number of replicas that have the connection's
    /// writes.
    pub(super) fn wait(
        &mut self,
        cx: &mut Cx<'_, Locks>,
        caller: Caller,
        command: &Command,
    ) -> Option<Reply> {
        let (local, replicas, timeout) = match command {
            Command::Wait { replicas, timeout } => (None, *replicas, *timeout),
            Command::WaitAof { local, replicas, timeout } => {
                (Some(*local > 0), *replicas, *timeout)
            }
            _ => return None,
        };
        if let Some(refusal) = self.unfit_wait(local) {
            return Some(Reply::Error(refusal));
        }
        let replicas = usize::try_from(replicas).unwrap_or(0);
        let offset = self.session(caller).offset;
        if self.is_enough(offset, replicas, local) {
            return Some(self.count(offset, local));
        }
        self.asks_for_acks = true;
        let timer = (timeout > 0).then(|| {
            let span = Micros::from_millis(timeout.unsigned_abs().min(1 << 50));
            let at = cx.clock(ClockKind::Mono).plus(span);
            cx.timer(ClockKind::Mono, at, alarm::WAIT | u64::from(caller.conn.0))
        });
        let blocked = Blocked::Replicas { request: caller.request, replicas, local, offset, timer };
        self.session(caller).blocked = Some(blocked);
        None
    }

    fn unfit_wait(&self, local: Option<bool>) -> Option<Refusal> {
        if !self.is_master() {
            return Some(Refusal::WaitOnReplica);
        }
        let no_file = local == Some(true) && !self.config.persistence.append_only;
        no_file.then_some(Refusal::NoAppendOnly)
    }

    /// Inside a transaction, a wait returns the current count without blocking.
    pub(super) fn wait_in_transaction(&mut self, caller: Caller, command: &Command) -> Reply {
        let local = match command {
            Command::WaitAof { local, .. } => Some(*local > 0),
            _ => None,
        };
        let offset = self.session(caller).offset;
        self.unfit_wait(local).map_or_else(|| self.count(offset, local), Reply::Error)
    }

    /// The number of replicas that reached `offset`: in the stream for `WAIT`, on disk for
    /// `WAITAOF`.
    fn reached(&self, offset: u64, files: bool) -> usize {
        let far =
            |l: &super::replication_stream::ReplicaLink| if files { l.durable } else { l.acked };
        self.replicas
            .iter()
            .filter(|l| l.online && far(l) >= offset && (!files || far(l) > 0))
            .count()
    }

    /// Whether the server's own append-only file is synced up to `offset`.
    fn is_durable(&self, offset: u64) -> bool {
        self.config.persistence.append_only && self.files.synced >= offset
    }

    fn is_enough(&self, offset: u64, replicas: usize, local: Option<bool>) -> bool {
        let own = local != Some(true) || self.is_durable(offset);
        own && self.reached(offset, local.is_some()) >= replicas
    }

    fn count(&self, offset: u64, local: Option<bool>) -> Reply {
        let reached = Reply::Number(self.reached(offset, local.is_some()) as i64);
        match local {
            None => reached,
            Some(_) => Reply::Array(vec![Reply::yes(self.is_durable(offset)), reached]),
        }
    }

    /// Replies to every wait that an acknowledgement has satisfied.
    pub(super) fn end_satisfied_waits(&mut self, cx: &mut Cx<'_, Locks>) {
        let done: Vec<ConnId> = self
            .sessions
            .iter()
            .filter(|session| match &session.blocked {
                Some(Blocked::Replicas { replicas, local, offset, .. }) => {
                    self.is_enough(*offset, *replicas, *local)
                }
                _ => false,
            })
            .map(|session| session.conn)
            .collect();
        for conn in done {
            self.end_wait(cx, conn);
        }
    }

    /// Ends a wait. Replies with the current count, which may be lower than requested.
    pub(super) fn end_wait(&mut self, cx: &mut Cx<'_, Locks>, conn: ConnId) {
        let Some(session) = self.sessions.iter_mut().find(|s| s.conn == conn) else { return };
        let is_wait = |blocked: &mut Blocked| matches!(blocked, Blocked::Replicas { .. });
        if let Some(Blocked::Replicas { request, local, offset, timer, .. }) =
            session.blocked.take_if(is_wait)
        {
            if let Some(timer) = timer {
                cx.cancel(timer);
            }
            let reply = self.count(offset, local);
            Server::answer(cx, conn, request, reply);
            self.unblock(cx, conn);
        }
    }
}
