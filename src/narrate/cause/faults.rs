//! Finds the faults that a result needs, by running again without them. With n faults that takes at
//! most 2n + 1 runs.

use std::mem::{Discriminant, discriminant};
use std::rc::Rc;

use lockscope_core::judge::{CellId, Finding, LockId, Work};
use lockscope_core::run::{Run, event};
use lockscope_core::sim::{EventId, ProcId, Set};

use super::loss::Loss;
use crate::facts::{Strike, strikes};
use crate::narrator::Narrator;

/// The faults that bring a result about, oldest first.
#[derive(Default)]
pub(crate) struct Faults<'r> {
    pub strikes: Vec<Strike<'r>>,
    /// They are enough together, but the result survives the removal of one of them, usually
    /// because another fault then takes its place.
    pub is_merely_enough: bool,
}

/// What makes the findings of two runs the same.
#[derive(PartialEq)]
pub(super) struct Identity {
    kind: Discriminant<Finding>,
    clients: Set<ProcId>,
    lock: Option<LockId>,
    cell: Option<CellId>,
    work: Option<Work>,
}

impl Identity {
    pub fn of(run: &Run, finding: &Finding) -> Identity {
        let (kind, clients) = (discriminant(finding), Set::new());
        let plain = Identity { kind, clients, lock: None, cell: None, work: None };
        let at = |events: &[EventId]| {
            let events = events.iter().filter_map(|id| run.record.events.get(id.0 as usize));
            let note = events.clone().find_map(|own| own.note());
            let whose = |own| event::client(&run.record, own).unwrap_or(own.node);
            Identity {
                kind,
                clients: events.map(whose).collect(),
                lock: note.and_then(|note| note.lock()),
                cell: note.and_then(|note| Some(note.operation()?.cell)),
                work: None,
            }
        };
        match *finding {
            Finding::LostUpdate { event, lost: other }
            | Finding::Corruption { event, culprit: other, .. } => at(&[event, other]),
            Finding::Overlap { lock, ref clients, .. } => {
                Identity { lock: Some(lock), clients: clients.iter().copied().collect(), ..plain }
            }
            Finding::Torn { section, .. } | Finding::LostCommit { section, .. } => {
                Identity { clients: Set::from_iter([section.client]), ..plain }
            }
            Finding::Duplicate { job, subject, .. } | Finding::Missed { job, subject, .. } => {
                Identity { work: Some(Work { job, subject }), ..plain }
            }
            Finding::InvariantBroken { .. } | Finding::FinalBroken { .. } => plain,
            Finding::Broken { grant, .. } => at(&[grant.0]),
            _ => at(&[finding.event()]),
        }
    }
}

impl<'r> Narrator<'r> {
    /// The faults behind a result that shows in the event `until`. `stays` says whether another run
    /// has that result too. A fault that has ended one of the `losses` is named in any case.
    pub(super) fn experiment(
        &self,
        until: EventId,
        losses: &[Loss],
        stays: &dyn Fn(&Run) -> bool,
    ) -> Faults<'r> {
        let stays_without = |edits: &Set<usize>, more: &[&Strike]| {
            let removed = edits.iter().copied().chain(more.iter().map(|strike| strike.edit));
            stays(&self.without(&removed.collect()))
        };
        let mut all = strikes(self.run, until);
        let (named, spare): (Vec<_>, Vec<_>) = all
            .iter()
            .filter(|strike| stays_without(&Set::new(), &[strike]))
            .partition(|strike| losses.iter().any(|loss| loss.is_due_to(strike)));
        // A fault that has not struck by then might strike once others are gone, and stand in for them.
        let edits = self.run.edit_events.iter().enumerate();
        let unused = edits.filter(|(_, event)| event.is_none_or(|event| event > until));
        let mut removed = Set::from_iter(unused.map(|(edit, _)| edit));
        let needs_spare = !spare.is_empty() && !stays_without(&removed, &spare);
        for strike in spare.into_iter().rev() {
            if !needs_spare || stays_without(&removed, &[strike]) {
                removed.insert(strike.edit);
            }
        }
        let is_merely_enough = needs_spare || !named.is_empty();
        all.retain(|strike| !removed.contains(&strike.edit));
        Faults { strikes: all, is_merely_enough }
    }

    /// The same run without these edits. The restart after a crash that is left out does nothing.
    fn without(&self, edits: &Set<usize>) -> Run {
        let mut compiled = self.run.compiled.clone();
        let plan = Rc::make_mut(&mut compiled.plan);
        plan.faults.retain(|(.., edit)| !edits.contains(edit));
        plan.stops.retain(|stop| !edits.contains(&stop.edit));
        plan.message_faults.retain(|(.., edit)| !edits.contains(edit));
        // An interim verdict must not depend on what is still to come.
        if !self.tells_all() {
            plan.until = self.now;
        }
        Run::of(compiled)
    }
}
