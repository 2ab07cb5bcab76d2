//! Tells any run in a few sentences: what has just happened, and what follows from it.
//!
//! A lesson's words fit only its own runs. These remarks tell the runs that learners make, and
//! explain why a fault did no harm.
//!
//! A remark must stay true until the next one. So it uses the past tense, except for a state whose
//! end has a remark of its own, such as a pause.

mod data;
pub(crate) mod fault_words;
mod faults;
mod locks;
mod teller;
mod words;

pub use teller::Remark;
pub(crate) use words::{capital, listed};

use lockscope_core::judge::{Ask, ServerRole, Testimony};
use lockscope_core::run::Run;
use lockscope_core::sim::{EventId, Outcome, What};
use lockscope_narrate::Ledger;

use crate::tiers::Tiers;
use teller::Teller;

/// All remarks, in the order of their events.
pub(crate) fn tell(run: &Run, tiers: &Tiers, ledger: &Ledger) -> Vec<Remark> {
    let mut teller = Teller::new(run, tiers, ledger);
    for (id, event) in (0..).map(EventId).zip(&run.record.events) {
        teller.hear(id, event);
        let node = event.node;
        match (&event.what, event.note()) {
            (_, Some(Testimony::Believe(_, grant, _))) => teller.believes(node, *grant),
            (_, Some(Testimony::Stand(ServerRole::Leads(_)))) => teller.leads(node),
            (_, Some(Testimony::Doubt(_, why))) if why.is_loss() => teller.doubts(node),
            (_, Some(Testimony::Session(_))) => teller.session_changes(node),
            (_, Some(Testimony::Free(grant, why))) if !why.is_routine() => teller.frees(*grant),
            (_, Some(Testimony::Watched { watcher, of: Some(of), .. })) => {
                teller.watches(*watcher, *of)
            }
            (_, Some(Testimony::Count(_, Ask::Acquire, ballot, spent, None)))
                if ballot.carried() =>
            {
                teller.counts_too_late(node, *spent)
            }
            (
                _,
                Some(Testimony::Answer(_, Ask::Find, outcome @ (Outcome::Ok | Outcome::Refused))),
            ) => teller.looks_for_entry(node, *outcome == Outcome::Ok),
            (_, Some(Testimony::Told(_, outcome, _))) if outcome.unknown() => {
                teller.misses_reply(node)
            }
            (_, Some(Testimony::Accept(op, write, ..))) => teller.accepts(op, write),
            (_, Some(Testimony::Reject(op, write, why))) => {
                teller.rejects(op, write.is_some(), *why)
            }
            (What::Halt(how, _), _) => teller.halts(node, *how),
            (What::Resume, _) => teller.resumes(node),
            (What::Crash(how), _) => teller.crashes(node, *how),
            (What::Restart, _) => teller.restarts(node),
            _ => teller.other_fault(),
        }
        teller.other_harm();
    }
    teller.remarks
}
