//! The lesson format: text, a scenario, its variants, and assertions that verify the text.
//!
//! The page never parses lesson files itself ([`parse`], [`read`]). It receives the same
//! [`Lesson`] packed as JSON. The text is a closed tree of [`Block`]s, so file content never
//! reaches a page as markup. All builds share beat anchors ([`anchor`]) and assertions
//! ([`Assertion`]).

mod answer_order;
mod assertion;
mod attack;
mod debate;
mod edition;
mod exercise;
mod figures;
mod file;
pub mod input;
pub mod live;
mod misconception;
mod model;
mod packed;
mod position;
mod race;
mod restriction;
pub mod sandbox;
mod standings;
mod sweep;
mod sweep_plan;
mod text;
mod unmet;

pub use assertion::{Assertion, EventRef, anchor, cells_at_end};
pub use attack::{Design, RunOutcome};
pub use debate::{DebatePoint, Pin, PointRun, Ruling};
pub use edition::earlier_stem;
pub use exercise::{Answer, LessonTask, Level, Predict, Recall, TaskStep};
pub use figures::{FIGURES, Figure, figures};
pub use file::{
    Checked, Draft, Located, ReadError, check, draft, draft_of_bytes, id_of_stem, parse,
    plain_toml, read, read_for_page, scenario_without_clients, schema, schema_of,
};
pub use misconception::{MISCONCEPTIONS, misconception, mistaken_belief};
pub use model::{
    BASE, Beat, Card, CaseReport, Class, Cue, Deed, Defence, Evidence, Lesson, NextLesson,
    PictureKind, RealServer, Teach, Typed, Variant,
};
pub use packed::{pack, unpack};
pub use position::{SourcePosition, SourceText};
pub use race::{FaultScript, RACE_VIEW, Race};
pub use standings::{Finish, RaceSearch, SkippedFault, Standing, Standings};
pub use sweep::{Sweep, SweepLine};
pub use text::{Block, Inline, LinkTarget};
pub use unmet::unmet;
