//! The scenario's cells as rows. The judge hears of a write only when its transaction ends.

use std::rc::Rc;

use super::engine::{Expr, Query, Row, RowAction, Scan, Value, WaitPolicy};
use super::events::{UNCOMMITTED, report};
use super::observer::Observer;
use super::protocol::Reply;
use super::rows::{constant, int};
use super::state::{Connection, FENCE, Server, Uncommitted, VALUE, VERSION, discard};
use crate::judge::{CellId, Mode, Operation, OwnEvent, Rejection, Testimony, Token, Unmet};
use crate::sim::{Cx, MsgId};
use crate::systems::Locks;
use crate::systems::resource::check::Check;
use crate::systems::resource::{self, Request, Terms};

/// The `WHERE` clause of a cell's `UPDATE`.
struct Precondition {
    op: Operation,
    terms: Terms,
    check: Check,
    /// All cells as the statement first saw them. After a wait, it rereads only its own row.
    cells: Vec<Row>,
}

impl Precondition {
    fn test(&self, row: &[Value]) -> Result<(), Rejection> {
        let highest = Token(int(&row[FENCE]));
        if self.check == Check::TOKEN && self.op.token.ok_or(Rejection::Missing)? < highest {
            return Err(Rejection::Lower(highest));
        }
        self.terms.test(int(&row[VERSION]) as u32, self.check == Check::Version, &|| {
            let mut values: Vec<i64> = self.cells.iter().map(|cell| int(&cell[VALUE])).collect();
            values[usize::from(self.op.cell.0)] = int(&row[VALUE]);
            values
        })
    }
}

impl Server {
    pub(super) fn cell_name(&self, cell: CellId) -> Option<Rc<str>> {
        self.settings.stored().cells.get(usize::from(cell.0)).map(|cell| cell.0.clone())
    }

    fn precondition(&self, index: usize, op: Operation, terms: &Terms) -> Precondition {
        let mut cells: Vec<Row> = match &self.connections[index].snapshot {
            Some(snapshot) => snapshot.tables[self.cell_table().0].clone(),
            None => self.db.committed_rows(self.cell_table()).cloned().collect(),
        };
        for own in &self.connections[index].uncommitted {
            cells[usize::from(own.op.cell.0)] = own.row.clone();
        }
        Precondition { op, terms: terms.clone(), check: Check::of(&self.settings), cells }
    }

    fn scan(&self, cell: CellId, action: RowAction, condition: Option<Precondition>) -> Query {
        let filter: Expr = Rc::new(move |_, row| {
            let holds = || condition.as_ref().is_none_or(|condition| condition.test(row).is_ok());
            Ok(Value::Bool(int(&row[0]) == i64::from(cell.0) && holds()))
        });
        let (table, filter) = (self.cell_table(), Some(filter));
        Query::Scan(Scan { table, filter, order: Vec::new(), limit: None, action })
    }

    pub(super) fn lock_row_query(&self, cell: CellId) -> Query {
        self.scan(cell, RowAction::Lock(Mode::Exclusive, WaitPolicy::Wait), None)
    }

    pub(super) fn cell_query(&self, index: usize, request: &Request) -> Query {
        match request {
            Request::Read(op) => self.scan(op.cell, RowAction::Read, None),
            Request::Write(op, write, terms) => {
                let condition = self.precondition(index, *op, terms);
                let next_version: Expr = Rc::new(|_, row| Ok(Value::Int(int(&row[VERSION]) + 1)));
                let mut set = vec![(VALUE, constant(write.value)), (VERSION, next_version)];
                if let (Some(token), Check::TOKEN) = (op.token, condition.check) {
                    set.push((FENCE, constant(token.0)));
                }
                self.scan(op.cell, RowAction::Update(set), Some(condition))
            }
            // Only resources get these.
            Request::Claim(_) | Request::Try(..) => Query::Values(Vec::new()),
        }
    }

    pub(super) fn cell_done(
        &mut self,
        cx: &mut Cx<'_, Locks>,
        index: usize,
        request: &Request,
        msg: MsgId,
        row: Option<&Row>,
    ) -> Reply {
        Reply::Cell(match (request, row) {
            (Request::Read(op), Some(row)) => {
                let snapshot = self.connections[index].snapshot.as_ref();
                let versions = snapshot.map_or(&self.versions, |snapshot| &snapshot.versions);
                let (value, judged) = (int(&row[VALUE]), versions[usize::from(op.cell.0)]);
                let served = cx.note(Testimony::Serve(*op, judged, value));
                resource::Reply::Value(value, int(&row[VERSION]) as u32, served)
            }
            (&Request::Write(op, write, _), Some(row)) => {
                let (text, value) = (self.cell_name(op.cell), Some(write.value));
                let connection = &mut self.connections[index];
                connection.uncommitted.push(Uncommitted { op, write, msg, row: row.clone() });
                if connection.in_transaction {
                    report(cx, connection.client, OwnEvent { text, value, ..UNCOMMITTED.event() });
                }
                resource::Reply::Accepted(int(&row[VERSION]) as u32)
            }
            (Request::Write(op, write, terms), None) => {
                let condition = self.precondition(index, *op, terms);
                let tested = condition.test(&condition.cells[usize::from(op.cell.0)]);
                // Another cell of the condition may have changed while the statement waited.
                let why = tested.err().unwrap_or(Rejection::Unmet(Unmet::Cells));
                cx.note(Testimony::Reject(*op, Some((*write, msg)), why));
                resource::Reply::Rejected(why)
            }
            _ => return Reply::NoRow,
        })
    }

    pub(super) fn accept_uncommitted(&mut self, cx: &mut Cx<'_, Locks>, index: usize) {
        let writes = std::mem::take(&mut self.connections[index].uncommitted);
        for Uncommitted { op, write, msg, .. } in writes {
            let version = cx.observer::<Observer>().next_version(op.cell);
            self.versions[usize::from(op.cell.0)] = version;
            cx.note(Testimony::Accept(op, write, version, msg));
        }
    }
}

impl Connection {
    pub(super) fn void_uncommitted(&mut self, cx: &mut Cx<'_, Locks>) {
        for Uncommitted { op, write, msg, .. } in std::mem::take(&mut self.uncommitted) {
            cx.note(Testimony::Void(op, write, msg));
        }
    }

    /// Also voids the writes that the server has not executed yet.
    pub(super) fn void_all_writes(&mut self, cx: &mut Cx<'_, Locks>) {
        self.void_uncommitted(cx);
        if !self.row_writes.is_empty() {
            discard(cx, self.client, std::mem::take(&mut self.row_writes));
        }
        self.inbox.iter().for_each(|received| received.void(cx, self.client));
    }
}
