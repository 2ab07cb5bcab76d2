//! What a client makes of the reply to a read, a write or a claim.

use super::context::ClientCx;
use crate::judge::{BeliefEnd, CellId, Operation, Rejection, Testimony};
use crate::sim::{Micros, Outcome};
use crate::systems::resource::{Reply, Request};

#[derive(Clone, Copy, Debug)]
pub(super) enum CallKind {
    Read { place: usize, line: u64 },
    Write { number: u32, insists: bool },
    Claim,
}

/// A task's pending operation on a cell.
#[derive(Clone, Copy, Debug)]
pub struct CellCall {
    /// The waiting task.
    pub task: usize,
    /// The operation.
    pub op: Operation,
    /// The instruction's own time limit.
    pub within: Option<Micros>,
    pub(super) kind: CallKind,
}

/// A read or write that is ready to be sent.
#[derive(Clone, Debug)]
pub struct CellAccess {
    /// The call to end with [`ClientCx::cell_answered`] or [`ClientCx::cell_failed`].
    pub call: CellCall,
    /// The message's name.
    pub name: &'static str,
    /// The request.
    pub request: Request,
    /// The testimony for sending it.
    pub note: Testimony,
}

impl ClientCx<'_, '_> {
    /// Consumes a reply and resumes the task.
    pub fn cell_answered(&mut self, CellCall { task, op, kind, .. }: CellCall, reply: Reply) {
        let rejected = matches!(reply, Reply::Rejected(_));
        let outcome = if rejected { Outcome::Rejected } else { Outcome::Ok };
        let unread = self.unread(op, kind);
        self.note(match reply {
            Reply::Value(.., served) => Testimony::Learn(served),
            _ => Testimony::Told(op.section, outcome, unread),
        });
        match (reply, kind) {
            (Reply::Value(value, version, _), CallKind::Read { place, line }) => {
                self.state.work.note_read(line, op.cell, Some((version, value)));
                self.set_local(place, value);
                self.state.work.know(op.section, op.cell, version, true);
            }
            (Reply::Accepted(version), _) => {
                self.state.work.know(op.section, op.cell, version, false);
            }
            (Reply::Rejected(why), CallKind::Write { number, insists }) => {
                if insists {
                    self.state.work.expect_retry(op.section, number);
                }
                let outdated =
                    matches!(why, Rejection::Version | Rejection::Unread | Rejection::Unmet(_));
                self.state.work.refused(self.sim, op.section, number, outdated);
            }
            _ => {}
        }
        // Another client has been granted the lock since, or the lock service denies this holder.
        if matches!(reply, Reply::Rejected(Rejection::Lower(_) | Rejection::NotHolder)) {
            self.doubt(op.lock, BeliefEnd::Refused);
        }
        self.finish(task, outcome);
    }

    /// Ends a call that got an error or no reply.
    pub fn cell_failed(&mut self, CellCall { task, op, kind, .. }: CellCall, outcome: Outcome) {
        if let CallKind::Write { number, .. } = kind {
            self.state.work.expect_retry(op.section, number);
        }
        let unread = self.unread(op, kind);
        self.note(Testimony::Told(op.section, outcome, unread));
        self.finish(task, outcome);
    }

    /// What the program takes for the cell's value if a read fails.
    fn unread(&self, op: Operation, kind: CallKind) -> Option<(CellId, i64)> {
        let CallKind::Read { place, .. } = kind else { return None };
        Some((op.cell, self.locals()[place]))
    }
}
