//! How far a saga has got, from the writes to the cell of each step.

use std::cmp::Ordering;

use lockscope_core::judge::{CellId, Testimony};
use lockscope_core::run::NodeKind;
use lockscope_core::sim::Instr;
use lockscope_core::systems::Op;
use lockscope_narrate::{SagaStep, StoryTerms};

use super::model::SagaLink;
use super::reading::Reading;
use crate::program;

impl Reading<'_> {
    pub(super) fn saga(&self) -> Vec<SagaLink> {
        let steps = StoryTerms::of(self.run).into_iter().flat_map(|terms| &terms.saga);
        steps.filter_map(|step| self.saga_link(step)).collect()
    }

    /// Counts how often a step was done and compensated so far. The first write to its cell sets
    /// the forward direction (up or down), and a write in the opposite direction is a compensation.
    fn saga_link(&self, step: &SagaStep) -> Option<SagaLink> {
        let index = self.run.names().cells.iter().position(|name| *name == step.cell)?;
        let cell = CellId(index as u16);
        let undo = step.undo.clone().filter(|_| self.has_second_write(cell));
        let mut link =
            SagaLink { name: step.name.clone(), undo, done: 0, undone: 0, is_rejected: false };
        let (mut value, mut forward) = (self.run.compiled.setup.cells[index], None::<Ordering>);
        for event in &self.run.record.events[..self.moment.count()] {
            match event.note() {
                Some(Testimony::Accept(op, write, ..)) if op.cell == cell => {
                    let direction = write.value.cmp(&value);
                    let first = *forward.get_or_insert(direction);
                    link.done += u32::from(direction == first);
                    link.undone += u32::from(direction.is_ne() && direction == first.reverse());
                    (value, link.is_rejected) = (write.value, false);
                }
                Some(Testimony::Reject(op, Some(_), _)) if op.cell == cell => {
                    link.is_rejected = true
                }
                _ => {}
            }
        }
        Some(link)
    }

    /// Whether some client's program has two or more writes to this cell. The second is taken to be
    /// a compensation.
    fn has_second_write(&self, cell: CellId) -> bool {
        self.run.names().of_kind(NodeKind::Client).any(|client| {
            let lines = program::lines(self.run, client);
            let writes = lines.filter(|line| matches!(&line.instr, Instr::Call(Op::Write { cell: own, .. }) if *own == cell));
            writes.count() > 1
        })
    }
}
