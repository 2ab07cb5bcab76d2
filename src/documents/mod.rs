//! Documents for a lesson: hand-outs with film strips, questions and answers, teacher's sheets, and
//! static pages.
//!
//! Each document is a tree of [`Element`](crate::diagram::Element)s, a pure function of a lesson
//! and its runs. The page renders [`handout()`] for printing. Native builds write the same content as
//! static pages that need no scripts. They also write the evidence pages for the rules.
//!
//! Each file holds its own fixed texts. Texts about a run come from `narrate`.

mod cards;
#[cfg(not(target_arch = "wasm32"))]
mod course;
mod debate;
#[cfg(not(target_arch = "wasm32"))]
mod evidence;
mod evidence_links;
mod film_strip;
mod handout;
#[cfg(not(target_arch = "wasm32"))]
mod html;
#[cfg(not(target_arch = "wasm32"))]
mod opening;
mod prose;
mod questions;
mod race;
#[cfg(not(target_arch = "wasm32"))]
mod read_and_print;
mod real_server;
mod scenes;
pub mod scoreboard;
#[cfg(not(target_arch = "wasm32"))]
mod start_page;
#[cfg(not(target_arch = "wasm32"))]
mod static_page;
mod sweep;
#[cfg(not(target_arch = "wasm32"))]
mod teacher;
#[cfg(not(target_arch = "wasm32"))]
pub mod tools;

#[cfg(not(target_arch = "wasm32"))]
pub use course::{Course, Tool};
pub use debate::{RunLinks, debate, figures, withstood};
#[cfg(not(target_arch = "wasm32"))]
pub use evidence::{Recording, evidence_page, recording_page};
pub use evidence_links::{evidence_of, whereabouts};
pub use film_strip::{Frame, WIDTH, story};
pub use handout::{handout, patterns, reported, story_handout};
#[cfg(not(target_arch = "wasm32"))]
pub use html::html;
#[cfg(not(target_arch = "wasm32"))]
pub use opening::Opening;
pub use race::{RaceSheet, race_legend};
#[cfg(not(target_arch = "wasm32"))]
pub use read_and_print::lesson_page;
pub use real_server::shell_lines;
pub use scenes::{PrintedRun, heading};
#[cfg(not(target_arch = "wasm32"))]
pub use start_page::{navigation, start_page};
#[cfg(not(target_arch = "wasm32"))]
pub use static_page::{BUILD_TAGS, Shell};
pub use sweep::sweep_table;
#[cfg(not(target_arch = "wasm32"))]
pub use teacher::{teacher, teacher_page};
