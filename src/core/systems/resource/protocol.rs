//! Requests to the protected resource, and its replies.

use std::rc::Rc;

use crate::judge::{CellId, Cells, LockId, Operation, Rejection, Token, Unmet, Write};
use crate::sim::{EventId, Expr};
use crate::systems::Body;

/// A request to a resource.
#[derive(Clone, Debug)]
pub enum Request {
    /// Reads a cell.
    Read(Operation),
    /// Writes a cell if the preconditions hold.
    Write(Operation, Write, Terms),
    /// Only raises the mark to the operation's token.
    Claim(Operation),
    /// A bare token, sent manually. The resource checks it and writes no cell.
    Try(LockId, Token),
}

/// A write's preconditions. The resource evaluates them as it writes.
#[derive(Clone, Debug)]
pub struct Terms {
    /// The cell version that the writer knows, if any.
    pub known: Option<u32>,
    /// The resource refuses the write unless this condition holds.
    pub condition: Option<Rc<Condition>>,
}

impl Terms {
    /// Tests the terms against the cell's version and the values of all cells. With `by_version`,
    /// every write must know the present version.
    pub fn test(
        &self,
        version: u32,
        by_version: bool,
        values: &dyn Fn() -> Vec<i64>,
    ) -> Result<(), Rejection> {
        if by_version && self.known.ok_or(Rejection::Unread)? != version {
            return Err(Rejection::Version);
        }
        let (holds, unmet) = match self.condition.as_deref() {
            None => return Ok(()),
            Some(Condition::Version) => {
                (self.known.ok_or(Rejection::Unread)? == version, Unmet::Version)
            }
            Some(Condition::Fresh) => (version == 0, Unmet::Fresh),
            Some(Condition::Cells(expr)) => {
                (expr.compute(&values()).is_ok_and(|n| n != 0), Unmet::Cells)
            }
        };
        if holds { Ok(()) } else { Err(Rejection::Unmet(unmet)) }
    }
}

/// A condition of a write, evaluated in the same step as the write.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Condition {
    /// The cell is still at the version that the writer read.
    Version,
    /// The cell was never written.
    Fresh,
    /// The expression is non-zero. Its variables are the cells, indexed by id.
    Cells(Expr),
}

impl Condition {
    /// The cells that this condition tests in a write to `cell`.
    pub fn tests(&self, cell: CellId) -> Cells {
        let mut tests = Cells::default();
        match self {
            Condition::Version | Condition::Fresh => tests = Cells::one(cell),
            Condition::Cells(expr) => expr.places(&mut |place| {
                tests.join(Cells::one(CellId(place as u16)));
            }),
        }
        tests
    }
}

/// A resource's reply.
#[derive(Clone, Copy, Debug)]
pub enum Reply {
    /// The value, its version and the event that served the read.
    Value(i64, u32, EventId),
    /// The write made this version.
    Accepted(u32),
    /// The mark now equals the claim's token.
    Claimed,
    /// The operation was refused.
    Rejected(Rejection),
}

impl Reply {
    /// Wraps this reply in a message.
    pub(super) fn body(self, request: u64, token: Option<Token>) -> Body {
        Body::new(self.name(), request, self).with_token(token)
    }

    /// The name of the reply's message.
    pub fn name(self) -> &'static str {
        match self {
            Reply::Value(..) => "value",
            Reply::Accepted(_) => "accepted",
            Reply::Claimed => "claimed",
            Reply::Rejected(_) => "rejected",
        }
    }
}

/// The kind of an operation.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Touch {
    Read,
    Write,
    Claim,
}

/// A manually sent request that carries only a token.
pub fn by_hand(lock: LockId, token: Token) -> Body {
    Body::new("token", 0, Request::Try(lock, token)).with_token(Some(token))
}
