//! Runs one query: scans, row locks, unique keys and built-in functions.

use std::cmp::Ordering;

use super::heap::{Duplicate, Storage, Version, VersionState};
use super::lock_manager::{LockEntry, LockManager, LockTag};
use super::session::{Running, Tick, Transaction};
use super::statement::{
    Context, Expr, Function, Interrupt, OnConflict, Order, Query, Row, RowAction, Scan, Scope,
    SessionId, SqlState, TableId, Value, WaitPolicy,
};
use crate::judge::Mode;
use crate::sim::sort_by;

type Step<T> = Result<T, Interrupt>;

pub(super) struct Executor<'a> {
    pub storage: &'a mut Storage,
    pub locks: &'a mut LockManager,
    pub session: SessionId,
    pub transaction: &'a mut Transaction,
    pub running: &'a mut Running,
    /// The calls from before a wait that this run has not repeated yet.
    pub earlier_calls: Vec<(Function, Value)>,
    /// The time at the end of the last wait before the present step.
    pub time: Option<i64>,
}

/// A row as the snapshot shows it.
struct Seen {
    slot: usize,
    written: Tick,
    row: Row,
}

impl Context for Executor<'_> {
    fn call(&mut self, function: Function) -> Step<Value> {
        if let Some(index) = self.earlier_calls.iter().position(|call| call.0 == function) {
            return Ok(self.earlier_calls.remove(index).1);
        }
        let value = self.evaluate(function)?;
        self.running.calls.push((function, value.clone()));
        Ok(value)
    }

    fn query(&mut self, query: &Query) -> Step<Vec<Row>> {
        let mut rows = Vec::new();
        match query {
            Query::Scan(scan) => return self.scan(scan),
            Query::Computed(compute) => return compute(self),
            Query::Values(lists) => {
                for list in lists {
                    rows.push(self.project(list, &[])?);
                }
            }

            Query::Insert(table, source, on_conflict) => {
                for row in self.query(source)? {
                    rows.extend(self.insert(*table, row, on_conflict.as_ref())?);
                }
            }
        }
        Ok(rows)
    }
}

impl Executor<'_> {
    fn evaluate(&mut self, function: Function) -> Step<Value> {
        Ok(match function {
            Function::Lock(key, mode, scope) => {
                Value::Bool(self.lock(LockTag::Advisory(key), mode, scope, WaitPolicy::Wait)?)
            }
            Function::TryLock(key, mode, scope) => {
                Value::Bool(self.locks.try_lock(self.entry(LockTag::Advisory(key), mode, scope)))
            }
            Function::Unlock(key, mode) => {
                let held = self.locks.unlock(self.session, LockTag::Advisory(key), mode);
                if !held {
                    self.running.warnings.push(SqlState::WARNING);
                }
                Value::Bool(held)
            }
            Function::UnlockAll => {
                self.locks.release(self.session, Scope::Session, 0);
                Value::Null
            }
            Function::NextValue(sequence) => Value::Int(self.storage.draw(self.session, sequence)),
            Function::TransactionId => Value::Int(self.transaction_id()),
            Function::SnapshotXmin => Value::Int(self.running.snapshot.xmin),
        })
    }

    fn transaction_id(&mut self) -> i64 {
        *self.transaction.id.get_or_insert_with(|| {
            self.storage.last_transaction += 1;
            self.storage.last_transaction
        })
    }

    fn entry(&self, tag: LockTag, mode: Mode, scope: Scope) -> LockEntry {
        LockEntry { session: self.session, tag, mode, scope, command: self.running.command }
    }

    /// Takes a lock. Returns false if the policy skips it.
    fn lock(&mut self, tag: LockTag, mode: Mode, scope: Scope, policy: WaitPolicy) -> Step<bool> {
        let request = self.entry(tag, mode, scope);
        if self.locks.try_take(request) {
            return Ok(true);
        }
        match policy {
            WaitPolicy::SkipLocked => Ok(false),
            WaitPolicy::NoWait => Err(Interrupt::Error(SqlState::LOCK_NOT_AVAILABLE)),
            WaitPolicy::Wait => {
                self.locks.enqueue(request);
                Err(Interrupt::Wait)
            }
        }
    }

    fn project(&mut self, list: &[Expr], row: &[Value]) -> Step<Row> {
        list.iter().map(|expr| expr(self, row)).collect()
    }

    fn passes(&mut self, filter: Option<&Expr>, row: &[Value]) -> Step<bool> {
        filter.map_or(Ok(true), |filter| Ok(self.value(filter, row)? == Value::Bool(true)))
    }

    fn value(&mut self, expr: &Expr, row: &[Value]) -> Step<Value> {
        match self.time {
            Some(time) => expr(self, &[row, &[Value::Int(time)]].concat()),
            None => expr(self, row),
        }
    }

    /// Goes on after the waits for the first rows of the scan.
    fn follow_waits(&mut self, rows: usize) {
        self.time = self.running.waits.iter().rfind(|wait| wait.0 < rows).map(|wait| wait.1);
    }

    fn visible_rows(&self, scan: &Scan) -> Vec<Seen> {
        let (heap, mut seen) = (&self.storage.tables[scan.table.0], Vec::new());
        let slots: &mut dyn Iterator<Item = _> = match self.running.id {
            Some(id) => &mut heap.slots_with(0, Value::Int(id)),
            None => &mut heap.slots(),
        };
        for (slot, versions) in slots {
            let visible = versions.iter().rfind(|v| v.is_visible(self.session, self.running));
            if let Some(Version { row: Some(row), command, .. }) = visible {
                seen.push(Seen { slot, written: *command, row: row.clone() });
            }
        }
        sort_by(&mut seen, |a, b| {
            let by_keys = scan.order.iter().map(|order| match *order {
                Order::Ascending(column) => a.row[column].cmp(&b.row[column]),
                Order::Descending(column) => b.row[column].cmp(&a.row[column]),
            });
            by_keys.fold(Ordering::Equal, Ordering::then).then(a.written.cmp(&b.written)).is_le()
        });
        seen
    }

    fn scan(&mut self, scan: &Scan) -> Step<Vec<Row>> {
        let mut rows = Vec::new();
        for (passed, seen) in self.visible_rows(scan).into_iter().enumerate() {
            self.running.passed = passed;
            self.follow_waits(passed);
            let full = scan.limit == Some(rows.len());
            // A sort needs all its input, so the filter's side effects reach beyond the limit.
            if full && scan.order.is_empty() {
                break;
            }
            if self.passes(scan.filter.as_ref(), &seen.row)? && !full {
                rows.extend(self.act_on(scan, seen)?);
            }
        }
        Ok(rows)
    }

    fn act_on(&mut self, scan: &Scan, Seen { slot, mut row, .. }: Seen) -> Step<Option<Row>> {
        let (mode, policy) = match scan.action {
            RowAction::Read => return Ok(Some(row)),
            RowAction::Lock(mode, policy) => (mode, policy),
            RowAction::Update(_) | RowAction::Delete => (Mode::Exclusive, WaitPolicy::Wait),
        };
        // A serialization failure needs no wait, and a deleted row needs no lock.
        let change = self.change_since_snapshot(scan.table, slot)?.map(|it| it.row.clone());
        if matches!(change, Some(None))
            || !self.lock(LockTag::Row(scan.table, slot), mode, Scope::Transaction, policy)?
        {
            return Ok(None);
        }
        self.transaction_id();
        if let Some(newest) = change.flatten() {
            // PostgreSQL evaluates a row again only if it has changed.
            self.follow_waits(self.running.passed + 1);
            if !self.passes(scan.filter.as_ref(), &newest)? {
                return Ok(None);
            }
            row = newest;
        }
        match &scan.action {
            RowAction::Update(set) => row = self.update(scan.table, slot, set, &row, row.len())?,
            RowAction::Delete => self.write(scan.table, slot, None),
            RowAction::Read | RowAction::Lock(..) => {}
        }
        Ok(Some(row))
    }

    fn newest(&self, table: TableId, slot: usize) -> Option<&Version> {
        self.storage.tables[table.0].versions(slot).last()
    }

    /// A row's last committed version, if the snapshot is older. `REPEATABLE READ` then fails.
    fn change_since_snapshot(&self, table: TableId, slot: usize) -> Step<Option<&Version>> {
        let committed =
            self.storage.tables[table.0].versions(slot).iter().rfind(|v| v.is_committed());
        let change = committed.filter(|version| !version.is_visible(self.session, self.running));
        if change.is_some() && self.transaction.keeps_snapshot() {
            return Err(Interrupt::Error(SqlState::SERIALIZATION_FAILURE));
        }
        Ok(change)
    }

    /// Updates a locked row. The first `width` values of `input` are the row's present ones.
    fn update(
        &mut self,
        table: TableId,
        slot: usize,
        set: &[(usize, Expr)],
        input: &[Value],
        width: usize,
    ) -> Step<Row> {
        let mut row = input[..width].to_vec();
        for (column, expr) in set {
            row[*column] = self.value(expr, input)?;
        }
        self.check(table, &row)?;
        self.write_unique(table, slot, row)
    }

    fn insert(
        &mut self,
        table: TableId,
        row: Row,
        on_conflict: Option<&OnConflict>,
    ) -> Step<Option<Row>> {
        self.check(table, &row)?;
        let new_slot = self.storage.tables[table.0].new_slot;
        if let Some(clause) = on_conflict
            && let Some(slot) = self.duplicate(table, clause.key, &row, new_slot)?
        {
            return self.resolve_conflict(table, slot, row, clause);
        }
        self.write_unique(table, new_slot, row).map(Some)
    }

    fn resolve_conflict(
        &mut self,
        table: TableId,
        slot: usize,
        mut excluded: Row,
        clause: &OnConflict,
    ) -> Step<Option<Row>> {
        self.change_since_snapshot(table, slot)?;
        if clause.set.is_empty() {
            return Ok(None);
        }
        let tag = LockTag::Row(table, slot);
        self.lock(tag, Mode::Exclusive, Scope::Transaction, WaitPolicy::Wait)?;
        // One statement must not write a row twice.
        let existing = self.newest(table, slot).filter(|v| v.command != self.running.command);
        let Some(mut input) = existing.and_then(|version| version.row.clone()) else {
            return Err(Interrupt::Error(SqlState::CARDINALITY_VIOLATION));
        };
        let width = input.len();
        input.append(&mut excluded);
        self.follow_waits(usize::MAX);
        if !self.passes(clause.filter.as_ref(), &input)? {
            return Ok(None);
        }
        self.update(table, slot, &clause.set, &input, width).map(Some)
    }

    fn check(&mut self, table: TableId, row: &[Value]) -> Step<()> {
        let check = self.storage.tables[table.0].def.check.clone();
        check.map_or(Ok(()), |check| check(self, row).map(drop))
    }

    /// The slot of another row with the same value in this unique key, or in any.
    fn duplicate(
        &mut self,
        table: TableId,
        only_key: Option<usize>,
        row: &[Value],
        own_slot: usize,
    ) -> Step<Option<usize>> {
        let heap = &self.storage.tables[table.0];
        let mut keys = only_key.map_or(0..heap.def.unique.len(), |key| key..key + 1);
        match keys.find_map(|key| heap.duplicate(self.session, key, row, own_slot)) {
            None => Ok(None),
            Some(Duplicate::Certain(slot)) => Ok(Some(slot)),
            Some(Duplicate::Undecided(command)) => {
                let tag = LockTag::Writes(command);
                self.locks.enqueue(self.entry(tag, Mode::Shared, Scope::Transaction));
                Err(Interrupt::Wait)
            }
        }
    }

    fn write_unique(&mut self, table: TableId, slot: usize, row: Row) -> Step<Row> {
        if self.duplicate(table, None, &row, slot)?.is_some() {
            return Err(Interrupt::Error(SqlState::UNIQUE_VIOLATION));
        }
        self.write(table, slot, Some(row.clone()));
        Ok(row)
    }

    fn write(&mut self, table: TableId, slot: usize, row: Option<Row>) {
        self.transaction_id();
        let command = self.running.command;
        let writes = self.entry(LockTag::Writes(command), Mode::Exclusive, Scope::Transaction);
        self.locks.try_take(writes);
        let state = VersionState::Uncommitted(self.session);
        self.storage.tables[table.0].write(slot, Version { row, command, state });
    }
}
