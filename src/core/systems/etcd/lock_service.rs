//! The server's `Lock` call. It runs the client library's mutex against its own server.
//!
//! Source: `etcdserver/api/v3lock/lock.go` of etcd 3.5.1.

use std::rc::Rc;

use super::protocol::{Key, LeaseId, Reply, Request, Response};
use super::recipe::{Contender, Progress, Recipe, Stage};
use super::settings::Version;
use super::state::{LockCall, Origin, Server};
use crate::sim::{Cx, ProcId};
use crate::systems::Locks;

/// A call without a lease gets one with this TTL. No process renews it.
const DEFAULT_TTL_S: i64 = 60;

impl Server {
    pub(super) fn begin_lock(
        &mut self,
        cx: &mut Cx<'_, Locks>,
        origin: Origin,
        by: ProcId,
        name: &Key,
        lease: LeaseId,
    ) {
        let contender = (lease != 0).then(|| self.contender(name, lease));
        let call = LockCall { ticket: self.ticket(), origin, by, name: name.clone(), contender };
        self.take_step(cx, call);
    }

    pub(super) fn continue_lock(&mut self, cx: &mut Cx<'_, Locks>, ticket: u64, reply: &Reply) {
        let calls = &mut self.memory.lock_calls;
        let Some(index) = calls.iter().position(|call| call.ticket == ticket) else { return };
        let mut call = calls.remove(index);
        let progress = match (&mut call.contender, &reply.response) {
            (Some(contender), _) => contender.hear(reply),
            (None, Response::Lease { id, .. }) => {
                call.contender = Some(self.contender(&call.name, *id));
                Progress::Next
            }
            (None, Response::Error(error)) => Progress::Failed(*error),
            (None, _) => Progress::Wait,
        };
        match (progress, &call.contender) {
            (Progress::Next, _) => self.take_step(cx, call),
            (Progress::Won, Some(winner)) => {
                self.respond(cx, call.origin, Response::Locked(winner.key.clone()));
            }
            (Progress::Failed(error), contender) => {
                if contender.as_ref().is_some_and(|contender| contender.stage != Stage::Enter) {
                    self.leave_queue(cx, &call);
                }
                self.respond(cx, call.origin, Response::NotLocked(error));
            }
            _ => self.memory.lock_calls.push(call),
        }
    }

    /// A call that fails or is cancelled deletes its key.
    pub(super) fn leave_queue(&mut self, cx: &mut Cx<'_, Locks>, call: &LockCall) {
        self.stop_watching(call);
        if let Some(contender) = &call.contender {
            self.submit(cx, Origin::Nobody, call.by, Rc::new(contender.unlock()));
        }
    }

    fn contender(&self, name: &str, lease: LeaseId) -> Contender {
        Contender::new(Recipe::Mutex, self.config.version > Version::V3_4, name, lease)
    }

    fn stop_watching(&mut self, call: &LockCall) {
        self.memory.watchers.retain(|watcher| watcher.origin != Origin::LockService(call.ticket));
    }

    fn take_step(&mut self, cx: &mut Cx<'_, Locks>, call: LockCall) {
        self.stop_watching(&call);
        let grant = Request::Grant { id: 0, ttl: DEFAULT_TTL_S };
        let request = call.contender.as_ref().map_or(grant, Contender::request);
        let (origin, by) = (Origin::LockService(call.ticket), call.by);
        self.memory.lock_calls.push(call);
        self.submit(cx, origin, by, Rc::new(request));
    }
}
