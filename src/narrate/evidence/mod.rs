//! A verdict's evidence: the lines that the clients executed, with the faults and the servers'
//! events between them. Every row reports the record or the interpreter's log, and infers nothing.
//!
//! `steps.rs` collects what happened, `folding.rs` and `selection.rs` shorten that, and `words.rs`
//! turns each step that remains into a row.

mod folding;
mod rows;
mod selection;
mod steps;
mod words;

use lockscope_core::run::NodeKind;
use lockscope_core::sim::{ProcId, Set};
pub use rows::{Evidence, EvidenceRow};
use steps::Focus;

use crate::cause::Cause;
use crate::narrator::Narrator;
use crate::result::Ending;

impl Narrator<'_> {
    pub(crate) fn evidence(&self, cause: &Cause) -> Evidence {
        let ending = self.ending();
        let is_safe = ending == Ending::Safe;
        if is_safe && self.judged.verdict.stalled == 0 && self.unused().is_none() {
            return Evidence::default();
        }
        let is_stall = is_safe || ending.explains_stall();
        let blocked = if is_stall { self.blocked_clients(ending) } else { Vec::new() };
        self.evidence_for(cause, &blocked, false)
    }

    /// The evidence for a cause, and for the waits of the `blocked` clients.
    pub(crate) fn evidence_for(
        &self,
        cause: &Cause,
        blocked: &[ProcId],
        needs_all_faults: bool,
    ) -> Evidence {
        let Some(until) = cause.until else { return Evidence::default() };
        let (waiting, mut keys) = self.involved_in_waits(blocked);
        let finding = self.deciding_finding(self.ending()).map(|finding| finding.event());
        // A finding about the whole run has the last event, whatever that is.
        keys.extend(finding.filter(|id| !cause.parts.is_empty() && *id <= until));
        keys.extend(&cause.parts);
        keys.extend(cause.losses.iter().flat_map(|loss| [loss.grant.0, loss.event]));
        let all = Set::from_iter(self.run.names().of_kind(NodeKind::Client));
        let nodes =
            keys.iter().flat_map(|id| self.nodes_in(*id)).filter(|node| self.has_program(*node));
        let clients = Set::from_iter(nodes.chain(waiting).chain(blocked.first().copied()));
        let faults = match needs_all_faults {
            true => Set::from_iter(0..self.run.edit_events.len()),
            false => cause.faults.strikes.iter().map(|strike| strike.edit).collect(),
        };
        // Without a lost lock or a wait to follow, any client may have a part in the cause.
        let is_open = clients.len() < 2 || cause.losses.is_empty() && blocked.is_empty();
        let clients = if is_open { all } else { clients };
        let focus = Focus { clients, keys: keys.into_iter().collect(), faults, until };
        let (steps, left_out) = self.select(self.steps(&focus), &focus);
        Evidence {
            rows: steps.iter().map(|step| self.row_of_step(step, until)).collect(),
            left_out,
        }
    }
}
