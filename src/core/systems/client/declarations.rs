//! What follows from the lines `locked` and `unlocked`, which say where a program holds a hand-made lock.
//!
//! They send nothing. The judge and the pictures take them in place of a guess at the program's purpose.

use super::operations::{Declaration, Op};
use crate::judge::{Ask, LockId, Mode};
use crate::sim::{Instr, Line, Table, Task};
use crate::systems::{KeyUse, OwnOp};

fn calls(tasks: &[Task<Op>]) -> impl Iterator<Item = &Op> {
    let lines = tasks.iter().flat_map(|task| &task.lines);
    lines.filter_map(|line| if let Instr::Call(op) = &line.instr { Some(op) } else { None })
}

fn own(op: &Op) -> Option<&OwnOp> {
    if let Op::Own(_, own) = op { Some(own) } else { None }
}

fn locked(own: &OwnOp) -> Option<(LockId, Mode, Option<u16>)> {
    match *own.get()? {
        Declaration::Locked(lock, mode, table) => Some((lock, mode, table)),
        Declaration::Unlocked(_) => None,
    }
}

/// The instructions of a program that not every system has.
pub(crate) fn own_instructions(tasks: &[Task<Op>]) -> impl Iterator<Item = &OwnOp> {
    calls(tasks).filter_map(own)
}

/// The locks for which a client's program has a `locked` line.
pub(crate) fn declared_locks(tasks: &[Task<Op>]) -> Vec<LockId> {
    own_instructions(tasks).filter_map(locked).map(|(lock, ..)| lock).collect()
}

/// Those of them that no lock service grants, so that the line is all that the judge has.
pub(crate) fn unserved_locks(tasks: &[Task<Op>]) -> impl Iterator<Item = LockId> {
    let on_locks = calls(tasks).filter_map(own).filter(|own| own.role.is_on_lock);
    on_locks.filter_map(locked).map(|(lock, ..)| lock)
}

/// The tables that a client's program calls a lock, each with that lock.
pub(crate) fn lock_tables(tasks: &[Task<Op>]) -> impl Iterator<Item = (u16, LockId)> {
    let all = calls(tasks).filter_map(own).filter_map(locked);
    all.filter_map(|(lock, _, table)| Some((table?, lock)))
}

/// What tells who holds a lock.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Holders {
    /// The lock service's record, such as the client that has set the key.
    Recorded,
    /// The first count creates the key, and only the key's end lets another client count to 1.
    FirstToCount,
    /// Only the `locked` lines. A key names no readers, and nobody owns a count that also falls.
    Declared,
}

impl Holders {
    fn of(lock: LockId, calls: &[&Op]) -> Holders {
        let asks_service = calls.iter().any(|op| match op {
            Op::Acquire { lock: of, .. } | Op::Step { lock: of, .. } => *of == lock,
            _ => own(op).is_some_and(|own| own.acquires && own.role.key.is_none()),
        });
        let words = || calls.iter().filter_map(|op| own(op));
        let any = |does: fn(KeyUse) -> bool| {
            words().filter_map(|own| own.role.key).any(|(of, key)| of == lock && does(key))
        };
        let modes = || words().filter_map(locked).filter(|line| line.0 == lock).map(|line| line.1);
        let (is_set, is_counted) = (any(|key| key.sets), any(|key| key.increments || key.adds));
        let only_rises = is_counted && !is_set && !any(|key| key.adds);
        if asks_service {
            Holders::Recorded
        } else if modes().next().is_none() {
            if is_counted && !is_set { Holders::Declared } else { Holders::Recorded }
        } else if modes().any(|mode| mode == Mode::Shared) {
            Holders::Declared
        } else if only_rises && any(|key| key.removes) {
            Holders::FirstToCount
        } else if is_set && !is_counted {
            Holders::Recorded
        } else {
            Holders::Declared
        }
    }
}

/// What the programs build their locks from. One client's declaration holds for all, such as a
/// sweeper that only deletes.
pub(crate) struct HandMadeLocks {
    tables: Table<u16, LockId>,
    /// The locks whose holders are not [`Holders::Recorded`].
    holders: Table<LockId, Holders>,
}

impl HandMadeLocks {
    /// `None` if the lock service's record says all.
    pub fn of(programs: &[&[Task<Op>]], locks: usize) -> Option<HandMadeLocks> {
        let all = Vec::from_iter(programs.iter().flat_map(|tasks| calls(tasks)));
        let holders = (0..locks as u16).map(LockId).map(|lock| (lock, Holders::of(lock, &all)));
        let found = HandMadeLocks {
            tables: programs.iter().flat_map(|tasks| lock_tables(tasks)).collect(),
            holders: holders.filter(|own| own.1 != Holders::Recorded).collect(),
        };
        (!found.tables.is_empty() || !found.holders.is_empty()).then_some(found)
    }

    /// Marks the lines that use these locks. Where no lock service grants one, its first use before
    /// each `locked` line begins an attempt to take it.
    pub fn link(&self, lines: &mut [Line<Op>]) {
        let mut first_uses = Table::new();
        for pc in 0..lines.len() {
            let Instr::Call(Op::Own(_, own)) = &mut lines[pc].instr else { continue };
            let Some((lock, _, table)) = locked(own) else {
                self.mark(own);
                if own.role.is_on_lock {
                    first_uses.entry((own.role.table, own.role.key.map(|key| key.0))).or_insert(pc);
                }
                continue;
            };
            own.role.is_on_lock =
                table.is_some() || self.holders.get(&lock) == Some(&Holders::Declared);
            let first = first_uses.remove(&(table, table.is_none().then_some(lock)));
            if let Some(Instr::Call(Op::Own(_, own))) = first.map(|pc| &mut lines[pc].instr) {
                own.role.tries = Some(lock);
            }
        }
    }

    fn mark(&self, own: &mut OwnOp) {
        let role = &mut own.role;
        if role.table.is_some_and(|table| self.tables.contains_key(&table)) {
            (role.is_on_lock, role.takes) = (true, None);
        }
        let Some((lock, key)) = role.key else { return };
        match self.holders.get(&lock) {
            Some(Holders::Declared) => {
                (role.is_on_lock, role.ask) = (true, None);
                (own.acquires, own.ends_section) = (false, false);
            }
            Some(Holders::FirstToCount) if key.increments => {
                (role.counts_for_lock, role.ask) = (true, Some(Ask::Acquire));
                (own.acquires, own.ends_section) = (true, true);
            }
            // A count does not tell its reader who the holder is.
            Some(Holders::FirstToCount) if role.ask == Some(Ask::Holder) => role.ask = None,
            _ => {}
        }
    }
}
