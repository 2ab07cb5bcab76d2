//! The pages beside the lessons: the advisor, the interview room with its cheat sheet, and the sandbox.
//!
//! The first two are data files that refer to the lessons' runs. The build writes all their content as
//! HTML, and a small script shows one part at a time.

mod advisor;
mod advisor_check;
mod advisor_page;
mod answers;
mod cheat_sheet;
mod comparison;
mod interview;
mod interview_page;
mod interview_paths;
mod lesson_run;
mod plan;
mod scenario_page;
mod statement;
mod whiteboard;

pub use advisor::{Advisor, Answer, Question};
pub use advisor_page::advisor_page;
pub(crate) use answers::Answers;
pub(crate) use cheat_sheet::cheat_sheet;
pub use interview::Interview;
pub(crate) use interview_page::interview_page;
pub(crate) use interview_paths::{CHEAT_SHEET, MODEL_ANSWERS};
pub(crate) use lesson_run::lesson_named;
pub(crate) use plan::Plan;
pub(crate) use scenario_page::{program_page, scenario_page};
pub use statement::Claim;
