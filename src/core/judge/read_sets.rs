//! Tracks the latest version of each cell that each task has read. A section depends on such a read
//! if its write uses a value from before the section began.

use super::ids::{CellId, Cells, Section};
use super::terms::{Operation, Write};
use crate::sim::{EventId, ProcId, Table};

/// The last read of a cell that a task has finished, whether or not it succeeded.
#[derive(Clone, Copy, Debug)]
pub(super) struct Basis {
    /// The event in which the read ended.
    pub read: EventId,
    /// `None` if the read failed.
    pub version: Option<u32>,
    /// What the read's local holds.
    pub value: i64,
}

/// A task's latest knowledge of a cell.
#[derive(Clone, Copy, Debug)]
struct LastRead {
    task: u16,
    cell: CellId,
    version: u32,
    /// The client's section that read or wrote this version. 0 if a rejection revealed it, or if
    /// its round is over.
    section: u32,
    /// The task wrote this version itself.
    written: bool,
}

/// The knowledge of one client's tasks.
#[derive(Clone, Default, Debug)]
struct ClientReads {
    /// Ordered from oldest to newest.
    known: Vec<LastRead>,
    /// The cells that influence a task's next write: those behind a rejection, and those the
    /// rejected section read.
    decided: Table<u16, Cells>,
    bases: Table<(u16, CellId), Basis>,
}

/// The knowledge of all tasks.
#[derive(Clone, Default, Debug)]
pub(super) struct ReadSets {
    clients: Table<ProcId, ClientReads>,
    /// The cell versions that caused a rejection, kept for when the writer learns of it.
    met: Table<Section, Vec<(CellId, u32)>>,
}

impl ReadSets {
    fn keep(&mut self, client: ProcId, known: LastRead) {
        let all = &mut self.clients.entry(client).or_default().known;
        all.retain(|k| (k.task, k.cell) != (known.task, known.cell));
        all.push(known);
    }

    /// Records that a task read a version.
    pub fn read(&mut self, op: &Operation, version: u32) {
        let Section { client, number, task } = op.section;
        let known = LastRead { task, cell: op.cell, version, section: number, written: false };
        self.keep(client, known);
    }

    pub fn set_basis(&mut self, section: Section, cell: CellId, basis: Basis) {
        self.clients.entry(section.client).or_default().bases.insert((section.task, cell), basis);
    }

    pub fn basis(&self, op: &Operation) -> Option<Basis> {
        self.clients.get(&op.section.client)?.bases.get(&(op.section.task, op.cell)).copied()
    }

    /// The versions that a section has read last.
    pub fn of_section(&self, section: Section) -> impl Iterator<Item = (CellId, u32)> {
        let known = self.clients.get(&section.client).into_iter().flat_map(|client| &client.known);
        known
            .filter(move |k| k.section == section.number && !k.written)
            .map(|k| (k.cell, k.version))
    }

    /// Records an accepted write, but only for a cell that the task already knows. Writing a cell
    /// is no substitute for reading it.
    pub fn wrote(&mut self, op: &Operation, version: u32) {
        let Section { client, number, task } = op.section;
        let known = self.clients.get(&client).into_iter().flat_map(|c| &c.known);
        if known.into_iter().any(|k| (k.task, k.cell) == (task, op.cell)) {
            let known = LastRead { task, cell: op.cell, version, section: number, written: true };
            self.keep(client, known);
        }
    }

    /// Records the cell versions that made the resource reject a write.
    pub fn refuse(&mut self, section: Section, met: Vec<(CellId, u32)>) {
        self.met.insert(section, met);
    }

    /// Records that the writer learned of a rejection. `over` means that the rejection ends the
    /// section. The next section then depends on all reads of this one.
    pub fn refused(&mut self, section: Section, over: bool) {
        let Section { client, number, task } = section;
        let mut decided = Cells::default();
        for (cell, version) in self.met.get(&section).cloned().unwrap_or_default() {
            let state = self.clients.entry(client).or_default();
            let own = |k: &&LastRead| (k.task, k.cell, k.section) == (task, cell, number);
            if over || !state.known.iter().any(|k| own(&k)) {
                self.keep(client, LastRead { task, cell, version, section: 0, written: false });
            }
            decided.join(Cells::one(cell));
        }
        let state = self.clients.entry(client).or_default();
        for known in state.known.iter().filter(|k| over && (k.task, k.section) == (task, number)) {
            decided.join(Cells::one(known.cell));
        }
        state.decided.entry(task).or_default().join(decided);
    }

    /// The cell versions that a write depends on but its own section did not read. These are the
    /// write's inputs and the cells behind a preceding rejection. The target cell counts too if the
    /// task has read it and not written it since.
    pub fn behind(&mut self, op: &Operation, write: &Write) -> Vec<(CellId, u32)> {
        let Section { client, number, task } = op.section;
        let Some(state) = self.clients.get_mut(&client) else { return Vec::new() };
        let mut from = write.from;
        let decided = state.decided.remove(&task).unwrap_or_default();
        // A condition that tests a cell again replaces what the rejection told about it.
        for cell in decided.iter().filter(|cell| !write.tests.has(*cell)) {
            from.join(Cells::one(cell));
        }
        let latest = |cell: CellId| {
            let of = |k: &&LastRead| k.cell == cell;
            let own = state.known.iter().find(|k| of(k) && k.task == task);
            // Another task may have read the cell on behalf of this one.
            own.or_else(|| state.known.iter().rev().find(|k| of(k) && from.has(cell)))
        };
        let mut cells = from;
        if latest(op.cell).is_some_and(|k| !k.written) {
            cells.join(Cells::one(op.cell));
        }
        let known = cells.iter().filter_map(latest).filter(|k| k.section != number);
        known.map(|k| (k.cell, k.version)).collect()
    }

    /// Lets a section's reads carry over to its next round, as they would to the next section.
    pub fn end_round(&mut self, section: Section) {
        let known = &mut self.clients.entry(section.client).or_default().known;
        known.iter_mut().filter(|k| k.section == section.number).for_each(|k| k.section = 0);
    }

    /// Drops the knowledge of a crashed process.
    pub fn forget(&mut self, client: ProcId) {
        self.clients.remove(&client);
    }
}
