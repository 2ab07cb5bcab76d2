//! The judge: computes a run's verdict from truths, promises, beliefs and effects at the resource.
//!
//! The judge computes two independent layers. *Order facts* say whether a write came late. *Harm*
//! follows from the accepted history alone. The judge reads only [`Testimony`], so it never knows
//! which system it judges.

mod grants;
mod history;
mod judge;
mod progress;
mod read_sets;
mod sections;
mod spans;
mod testimony;
mod verdict;

pub use history::{Effect, Harm, History};
pub use judge::{Judge, Setup, judge};
pub use spans::{Span, total, union, without};
pub use testimony::{
    Ask, Ballot, BeliefEnd, CellId, Cells, Grant, LockId, Mode, Operation, Reason, Rejection, Seat,
    Section, SectionEnd, ServerRole, SessionState, Testimony, Token, TruthEnd, Unmet, Write,
};
pub use verdict::{Finding, Interval, IntervalKind, Judgement, Metrics, Orphaned, Stall, Verdict};
