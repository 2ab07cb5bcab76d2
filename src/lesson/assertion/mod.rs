//! Parses and evaluates lesson assertions, and the event references that anchor beats.
//!
//! ```text
//! stale_accepted == 1 and balance == 90          figures of the verdict, metrics, cells at the end
//! invariant_broken == null                       the figure does not apply to this run
//! expire client-a#1 before write client-a#1      order of events
//! accept client-a#1 token 41 value 90 at 13.2s   an event and facts about it
//! no reject client-a                             an event that must not happen
//! verdict Lost update                            the first words of the verdict
//! setting resource.check token                   a setting, from the start to the end
//! at most 2 faults                               a limit on the number of faults
//! without pause freeze on client-a               faults that must not happen
//! paused less than 9s                            a limit on the length of all pauses
//! 0 of 81 pauses do harm                         the result of the exhaustive search
//! 2 of 9 crashes do harm                         the result of trying every crash point
//! after every crash balance == 110               an expression at the end of each of those runs
//! ```

mod evaluate;
mod events;
mod model;
mod parser;
mod restriction;
mod searches;

pub use evaluate::cells_at_end;
pub(crate) use evaluate::{holds, is_true, values};
pub(crate) use events::{EventFact, happen};
pub use events::{EventRef, anchor};
pub use model::Assertion;
pub(crate) use model::AssertionForm;
pub(crate) use restriction::{fault_count, pause_length};
