//! The lesson format: text, a scenario, its variants, and assertions that verify the text.
//!
//! The page never parses lesson files itself ([`parse`], [`read`]). It receives the same
//! [`Lesson`] packed as JSON. The text is a closed tree of [`Block`]s, so file content never
//! reaches a page as markup. All builds share beat anchors ([`anchor`]) and assertions
//! ([`Assertion`]).

mod answer_order;
mod assertion;
mod beat;
mod debate;
mod design_challenge;
mod edition;
mod evidence;
mod exercise;
mod explanation;
mod figures;
mod file;
pub mod input;
pub mod language;
pub mod live;
mod misconception;
mod model;
mod packed;
mod position;
pub mod quiz;
mod race;
mod real_server;
pub mod sandbox;
mod standings;
mod summary;
mod sweep;
mod sweep_plan;
mod teacher;
mod text;
mod unmet;
mod variant;

pub use assertion::{Assertion, EventRef, anchor, cells_at_end};
pub use beat::{Beat, Deed, Detail, PictureKind};
pub use debate::{DebatePoint, Pin, PointRun, Ruling};
pub use design_challenge::{Design, RunOutcome};
pub use edition::earlier_stem;
pub use evidence::{CaseReport, Evidence};
pub use exercise::{Answer, LessonTask, Level, Predict, Recall, TaskStep};
pub use explanation::explanation;
pub use figures::{FIGURES, Figure, figures};
pub use file::{
    Checked, Draft, FileKind, Located, ReadError, check, draft, draft_of_bytes, has_only_scenarios,
    id_of_stem, is_id, parse, plain_toml, read, read_for_page, read_toml, scenario_without_clients,
    schema, schema_of, top_level_keys,
};
pub use misconception::{MISCONCEPTIONS, misconception, mistaken_belief};
pub use model::{Card, Class, Defence, Lesson, NextLesson};
pub use packed::{pack, unpack, unpack_in_page};
pub use position::{SourcePosition, SourceText};
pub use race::{FaultScript, RACE_VIEW, Race};
pub use real_server::{RealServer, Typed};
pub use standings::{Finish, RaceSearch, SkippedFault, Standing, Standings};
pub use summary::Summary;
pub use sweep::{Sweep, SweepLine};
pub use teacher::{Cue, Teach};
pub use text::{Block, Inline, LinkTarget};
pub use unmet::unmet;
pub use variant::{BASE, Variant};
