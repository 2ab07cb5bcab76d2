//! The printable parts of a lesson: hand-outs with film strips, questions, answers and scoreboards.
//!
//! Each part is a tree of [`Element`](lockscope_diagram::Element)s, a pure function of a lesson and
//! its runs. The page renders them for printing, and `lockscope_site` puts them on static pages.
//!
//! Each file holds its own fixed texts. Texts about a run come from `lockscope_narrate`.

pub mod cards;
pub mod claims_table;
pub mod debate;
pub mod evidence_links;
pub mod film_strip;
pub mod handout;
pub mod markup;
pub mod prose;
pub mod questions;
pub mod race;
pub mod real_server;
pub mod scenes;
pub mod scoreboard;
pub mod sweep;

pub use debate::{RunLinks, debate, figures, withstood};
pub use evidence_links::{evidence_of, whereabouts};
pub use film_strip::{Frame, WIDTH, story};
pub use handout::{handout, patterns, reported, story_handout};
pub use race::{RaceSheet, race_legend};
pub use real_server::shell_lines;
pub use scenes::{PrintedRun, heading};
pub use sweep::sweep_table;
