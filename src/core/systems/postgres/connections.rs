//! A client's connections: one for all its tasks, or one for each.

use super::client::PostgresClient;
use crate::sim::{ConnId, Flow, ProcId};
use crate::systems::{Body, CellAccess, ClientCx, LockCall, LockClient, OwnOp, Settings};

#[derive(Clone)]
pub(super) struct Connections {
    /// The connection of each task so far. The first one is everybody's if they share it.
    all: Vec<PostgresClient>,
    is_per_task: bool,
}

impl Connections {
    pub fn new(settings: &Settings, servers: &[ProcId]) -> Connections {
        let is_per_task = settings.choice("postgres.connections") == "per-task";
        Connections { all: vec![PostgresClient::new(settings, servers)], is_per_task }
    }

    fn of(&mut self, task: usize) -> &mut PostgresClient {
        let index = if self.is_per_task { task } else { 0 };
        while self.all.len() <= index {
            self.all.push(self.all[0].another());
        }
        &mut self.all[index]
    }
}

/// Each connection ignores the messages and timers of the others.
impl LockClient for Connections {
    fn boxed(&self) -> Box<dyn LockClient> {
        Box::new(self.clone())
    }

    fn acquire(&mut self, cx: &mut ClientCx, call: LockCall) -> Flow {
        self.of(call.task).acquire(cx, call)
    }

    fn renew(&mut self, cx: &mut ClientCx, call: LockCall) -> Flow {
        self.of(call.task).renew(cx, call)
    }

    fn release(&mut self, cx: &mut ClientCx, call: LockCall) -> Flow {
        self.of(call.task).release(cx, call)
    }

    fn call(&mut self, cx: &mut ClientCx, task: usize, op: &OwnOp) -> Flow {
        self.of(task).call(cx, task, op)
    }

    fn access(&mut self, cx: &mut ClientCx, access: CellAccess) -> Flow {
        self.of(access.call.task).access(cx, access)
    }

    fn on_message(&mut self, cx: &mut ClientCx, from: (ProcId, ConnId), body: &Body) {
        self.all.iter_mut().for_each(|one| one.on_message(cx, from, body));
    }

    fn on_timer(&mut self, cx: &mut ClientCx, request: u64) {
        self.all.iter_mut().for_each(|one| one.on_timer(cx, request));
    }

    fn on_closed(&mut self, cx: &mut ClientCx, peer: ProcId, conn: ConnId) {
        self.all.iter_mut().for_each(|one| one.on_closed(cx, peer, conn));
    }

    fn on_exit(&mut self, cx: &mut ClientCx) {
        self.all.iter_mut().for_each(|one| one.on_exit(cx));
    }

    fn task_of(&self, request: u64) -> Option<usize> {
        self.all.iter().find_map(|one| one.task_of(request))
    }

    fn on_crash(&mut self) {
        self.all.iter_mut().for_each(LockClient::on_crash);
    }

    fn on_settings(&mut self, settings: &Settings) {
        self.all.iter_mut().for_each(|one| one.on_settings(settings));
    }
}
