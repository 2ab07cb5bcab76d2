//! The adversary searches for the fewest faults that break a scenario. `docs/adversary.md` has its
//! bounds.
//!
//! A [`Brief`] says what to attack, and with which faults. A [`Search`] divides that into jobs and
//! collects the replies. Each thread or worker has an [`Attacker`], which simulates the jobs.
//!
//! A *place* is where a fault can begin. A *strike* is a place with a length. An *opening* is a
//! strike to which the search adds further ones. `explorer` has the ordered search, `rounds` its
//! part for long loops, and `sampler` the unreduced and random attacks that check it before a pass.

mod agenda;
mod arena;
mod attacker;
mod brief;
mod cause;
mod counted_loop;
mod explorer;
mod faults;
mod finding;
mod goal;
mod hand_made_lease;
mod job;
mod keys;
mod lengths;
mod longest_accepted;
mod openings;
mod outcome;
mod outlast;
mod places;
mod queue;
mod rounds;
mod sampler;
mod schedule;
mod search;
mod shrink;
mod strike;
mod survey;
mod threads;
mod trace;
mod work;

pub use attacker::Attacker;
pub use brief::{BUDGET, Brief, Extra, MOST_FAULTS, Target, is_fault, without_faults};
pub use cause::{Cause, blind_writer, repeating_writer};
pub use counted_loop::{CountedLoop, loop_around};
pub use faults::{Allowance, Kind, Scope};
pub use goal::{ANY_GOAL, NamedGoal, can_show_harm, conditions_of};
pub use job::{Attack, AttackFault, Job, Reply};
pub use outcome::{Gap, SearchOutcome};
pub use search::Search;
pub use threads::search_on_all_cores;
