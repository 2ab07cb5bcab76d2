//! How the lock recipe continues after a lost connection.

use super::lock::ZooKeeperClient;
use super::options::Naming;
use super::state::{LockInstruction, PendingRequest, RequestPurpose};
use crate::judge::{Ask, Testimony};
use crate::sim::Outcome;
use crate::systems::zookeeper::protocol::Request;
use crate::systems::{ClientCx, LockStep, asks};

impl ZooKeeperClient {
    /// Handles a request whose connection broke before the reply.
    pub(super) fn broken(&mut self, cx: &mut ClientCx, open: PendingRequest) {
        let lock = open.lock;
        if open.aim == RequestPurpose::Create {
            let lives = self.attempt(open.attempt).is_some();
            self.place(lock).unsure = lives;
            if !lives && self.options.naming != Naming::Plain {
                return self.park(PendingRequest { aim: RequestPurpose::FindToClean, ..open });
            }
        }
        let Some(attempt) = self.attempt(open.attempt) else {
            if !self.options.releases_once && open.aim != RequestPurpose::Tidy {
                self.park(open);
            }
            return;
        };
        let ask = match attempt.word {
            LockInstruction::Acquire => return self.park(open),
            LockInstruction::Release if !self.options.releases_once => return self.park(open),
            LockInstruction::Release => Ask::Release,
            LockInstruction::Renew => Ask::Renew,
            LockInstruction::Step(LockStep::List) => Ask::List,
            LockInstruction::Step(LockStep::Watch) => self.watching(lock).asked(),
            _ => Ask::Enter,
        };
        match ask {
            Ask::Release => {
                let place = self.place(lock);
                place.znode = None;
                place.kept.clear();
            }
            // The client does not know whether it joined the queue. The acquire ends here.
            Ask::Enter if self.place(lock).wants => {
                return self.conclude(cx, attempt, Outcome::Closed);
            }
            _ => {}
        }
        cx.note(Testimony::Answer(lock, ask, Outcome::Closed));
        self.finish(cx, attempt.id, Outcome::Closed);
    }

    /// Retries a pending request after a reconnect.
    pub(super) fn resume(&mut self, cx: &mut ClientCx, open: PendingRequest) {
        let lock = open.lock;
        match (open.aim, self.attempt(open.attempt)) {
            (RequestPurpose::Clean(path), _) => self.clean(cx, lock, path),
            (RequestPurpose::FindToClean, _) => {
                let path = self.parent(lock);
                let request = Request::GetChildren { path, watch: false, stat: false };
                let open = PendingRequest { attempt: 0, lock, aim: RequestPurpose::FindToClean };
                self.ask(cx, open, request, None);
            }
            (_, None) => {}
            (
                RequestPurpose::Create
                | RequestPurpose::Parent
                | RequestPurpose::Find
                | RequestPurpose::Owner(_),
                Some(attempt),
            ) => {
                self.create(cx, attempt, asks(lock, Ask::Acquire, false, None));
            }
            (RequestPurpose::Delete, Some(attempt)) => self.delete(cx, attempt, false),
            (_, Some(attempt)) => self.list(cx, attempt),
        }
    }
}
