//! Finds the update that a write loses because it was computed from an outdated read.

use super::Judge;
use crate::judge::read_sets::Basis;
use crate::judge::terms::{Operation, Retry, SectionEnd, Write};
use crate::sim::EventId;

impl Judge {
    /// A write that was computed from a read loses an update if another write took effect between
    /// the two. Returns the write that it replaces, or its failed read if it replaces the first value.
    ///
    /// The task knows the writes that it has sent since that read, so those do not count. Nor do
    /// copies, the write's own earlier tries, and the writes of its own transaction.
    pub(super) fn outdated_basis(
        &self,
        op: &Operation,
        write: &Write,
        basis: Basis,
    ) -> Option<EventId> {
        if !write.from.has(op.cell) {
            return None;
        }
        let is_atomic = self.sections.get(op.section)?.closed == Some(SectionEnd::Committed);
        let is_known = |&(event, section, number): &(EventId, _, u32)| {
            self.bases.get(&event) == Some(&basis.read)
                || section == op.section
                    && (is_atomic || write.retry != Retry::Never && number == write.number)
        };
        let last = self.history.writes_after(op.cell, 0).next();
        let has_changed = match basis.version {
            Some(version) => self.history.writes_after(op.cell, version).next().is_some(),
            None => self.data.cells.get(usize::from(op.cell.0)) != Some(&basis.value),
        };
        // If the last write is one of those, it has lost the update already.
        (has_changed && !last.as_ref().is_some_and(is_known))
            .then(|| last.map_or(basis.read, |last| last.0))
    }

    /// The write that a write replaces, if that came after the older of two reads and the value is from
    /// the older one.
    pub(super) fn missed_by_older_read(&self, op: &Operation, write: &Write) -> Option<EventId> {
        let (event, section, _) = self.history.writes_after(op.cell, write.older_read?).next()?;
        (!section.shares_task_with(op.section)).then_some(event)
    }

    /// The version of an outdated read whose value is back, if the write's condition tests that cell.
    /// The write then does just what it would after a new read.
    pub(super) fn confirmed(&self, op: &Operation, write: &Write, basis: Basis) -> Option<u32> {
        let is_back = self.data.cells.get(usize::from(op.cell.0)) == Some(&basis.value);
        basis.version.filter(|_| is_back && write.tests.has(op.cell))
    }
}
