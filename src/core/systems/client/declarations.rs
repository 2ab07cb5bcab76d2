//! What follows from the lines `locked` and `unlocked`, which say where a program holds a hand-made lock.
//!
//! They send nothing. The judge and the pictures take them in place of a guess at the program's purpose.

use super::operations::{Declaration, Op};
use super::paths::link_writes;
use crate::judge::LockId;
use crate::sim::{Instr, Line, Table, Task};

fn declaration(line: &Line<Op>) -> Option<Declaration> {
    let Instr::Call(Op::Own(_, own)) = &line.instr else { return None };
    own.get().copied()
}

fn locked(tasks: &[Task<Op>]) -> impl Iterator<Item = (LockId, Option<u16>)> {
    let lines = tasks.iter().flat_map(|task| &task.lines);
    lines.filter_map(|line| match declaration(line)? {
        Declaration::Locked(lock, table) => Some((lock, table)),
        Declaration::Unlocked(_) => None,
    })
}

/// The locks for which a client's program has a `locked` line.
pub(crate) fn declared_locks(tasks: &[Task<Op>]) -> Vec<LockId> {
    locked(tasks).map(|(lock, _)| lock).collect()
}

/// The tables that a client's program calls a lock, each with that lock.
pub(crate) fn lock_tables(tasks: &[Task<Op>]) -> impl Iterator<Item = (u16, LockId)> {
    locked(tasks).filter_map(|(lock, table)| Some((table?, lock)))
}

/// Marks the statements on tables that are locks, so that they count as no work. The first one
/// before each `locked` line begins an attempt to take that lock.
pub(crate) fn link_lock_tables(lines: &mut [Line<Op>], tables: &Table<u16, LockId>) {
    let mut first_uses: Table<u16, usize> = Table::new();
    for pc in 0..lines.len() {
        match (declaration(&lines[pc]), &mut lines[pc].instr) {
            (Some(Declaration::Locked(lock, Some(table))), _) => {
                let first = first_uses.remove(&table).map(|pc| &mut lines[pc].instr);
                if let Some(Instr::Call(Op::Own(_, own))) = first {
                    own.role.tries = Some(lock);
                }
            }
            (None, Instr::Call(Op::Own(_, own))) => {
                if let Some(table) = own.role.table.filter(|table| tables.contains_key(table)) {
                    (own.role.is_on_lock, own.role.takes) = (true, None);
                    first_uses.entry(table).or_insert(pc);
                }
            }
            _ => {}
        }
    }
    link_writes(lines);
}
