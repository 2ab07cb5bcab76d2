//! The lesson format: text, a scenario, its variants, and assertions that verify the text.
//!
//! Only native builds parse lesson files ([`parse`], [`read`]). The page fetches the same
//! [`Lesson`] packed as JSON. The text is a closed tree of [`Block`]s, so file content never
//! reaches a page as markup. Both builds share beat anchors ([`anchor`]), assertions ([`Assertion`])
//! and run thumbnails.

mod assertion;
mod debate;
mod figures;
#[cfg(not(target_arch = "wasm32"))]
mod file;
mod thumbnail;
mod misconception;
mod model;
mod packed;

pub use assertion::{Assertion, EventRef, anchor};
pub use debate::{Design, Pin, Point, PointRun, Ruling, RunOutcome};
pub use figures::{FIGURES, Figure, figures};
#[cfg(not(target_arch = "wasm32"))]
pub use file::{Checked, Draft, Located, ReadError, check, draft, pack, parse, read, schema};
pub use thumbnail::{MarkKind, Miniature, MiniatureLane, TinyMark};
pub use misconception::{MISCONCEPTIONS, misconception};
pub use model::{
    Answer, BASE, Beat, Block, Card, CaseReport, Class, Cue, Defence, Evidence, FAULTS, Inline,
    Lesson, LessonTask, Level, LinkTarget, Predict, RealServer, Recall, SourcePosition, SourceText,
    TaskStep, Teach, Typed, Variant,
};
pub use packed::unpack;
