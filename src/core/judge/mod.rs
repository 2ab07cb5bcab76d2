//! The judge: computes a run's verdict from truths, promises, beliefs and effects at the resource.
//!
//! The judge computes two independent layers. *Order facts* say whether a write came late. *Harm*
//! follows from the accepted history alone. The judge reads only [`Testimony`], so it never knows
//! which system it judges.

mod corruption;
mod grants;
mod ids;
#[expect(clippy::module_inception, reason = "a reader looks for `Judge` in judge.rs")]
mod judge;
mod own_event;
mod read_sets;
mod sections;
mod spans;
mod stalls;
mod terms;
mod testimony;
mod verdict;

pub use corruption::{Effect, Harm, History};
pub use ids::{CellId, Cells, Grant, LockId, Section, Token};
pub use judge::{Judge, Setup, judge};
pub use own_event::{EventMark, EventSpec, MarkIcon, MarkTone, OwnEvent};
pub use spans::{Span, total, union, without};
pub use terms::{
    Ask, Ballot, BeliefEnd, Mode, Operation, Reason, Rejection, Seat, SectionEnd, ServerRole,
    SessionState, TruthEnd, Unmet, Weight, Write,
};
pub use testimony::Testimony;
pub use verdict::{Finding, Interval, IntervalKind, Judgement, Metrics, Orphaned, Stall, Verdict};
