//! The judge: computes a run's verdict from truths, promises, beliefs and effects at the resource.
//!
//! The judge computes two independent layers. *Order facts* say whether a write came late. *Harm*
//! follows from the accepted history alone. The judge reads only [`Testimony`], so it never knows
//! which system it judges.

mod conflict_graph;
mod corruption;
mod data;
mod grants;
mod harm;
mod ids;
#[expect(clippy::module_inception, reason = "a reader looks for `Judge` in judge.rs")]
mod judge;
mod own_event;
mod question;
mod queue_state;
mod read_sets;
mod report;
pub(crate) mod row_history;
mod row_reads;
mod sections;
mod spans;
mod split_updates;
mod stalls;
mod table_state;
mod tasks;
mod terms;
mod testimony;
mod transactions;
mod unconfirmed;
mod undecided;
mod verdict;
mod work;

pub use corruption::{Effect, History, Ruling};
pub use data::Measure;
pub use harm::Harm;
pub(crate) use ids::Access;
pub use ids::{CellId, Cells, Grant, LockId, RowId, Section, Targets, Token};
pub(crate) use judge::Feed;
pub use judge::{Hearing, Judge, Setup, judge};
pub(crate) use own_event::RowDetail;
pub use own_event::{EventMark, EventMeaning, EventSpec, MarkIcon, MarkTone, OwnEvent};
pub use question::Question;
pub(crate) use report::{Attempt, Guards, Report, RowChange, RowQuery, RowWrite};
pub use report::{SealedReport, WaitFor};
pub use row_history::{CommittedChange, committed_changes};
pub use spans::{Span, total, union, without};
pub use terms::{
    Ask, Ballot, BeliefEnd, Mode, Operation, Reason, Rejection, Retry, Seat, SectionEnd,
    ServerRole, SessionState, TruthEnd, Unmet, Weight, Write,
};
pub use testimony::Testimony;
pub(crate) use undecided::CalmRun;
pub use verdict::{
    Finding, Interval, IntervalKind, Judgement, Metrics, Orphaned, Repeat, Stall, Verdict,
};
pub(crate) use work::{Ahead, Duty};
pub use work::{Subject, Work};
