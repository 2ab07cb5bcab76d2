//! Turns a run into text: sentences, log, Mermaid, JSON and Markdown.
//!
//! Everything here is a pure function of a [`Run`](crate::run::Run). The page, screen reader,
//! terminal and exports all use these texts, so they agree. Texts come from labels, the system's
//! facts and the judge's findings. They should not depend on the system's name.

mod aside;
mod bounds;
mod consequence;
mod ensemble;
mod fog;
mod headline;
mod json;
mod knows;
mod lacks;
mod log;
mod mermaid;
mod misled;
mod parting;
mod phases;
mod refusal;
mod sentence;
mod several;
mod teller;
mod turned;
mod verdict;
mod why;
mod words;

pub use bounds::{bounds, without_pause};
pub use consequence::findings;
pub use fog::{
    knows_itself, message_words, own_time, own_world, reading, seen_sentence, seen_words,
    worth_telling,
};
pub use headline::{Headline, Tone, headline, headline_at};
pub use json::json;
pub use knows::{Alike, Knows, PROGRAM, alike, knows, knows_of, line_of, summary};
pub use log::{folded_log, log, markdown};
pub use mermaid::mermaid;
pub use parting::{differing, parting};
pub use phases::{Phase, phases};
pub use sentence::{sentence, sentence_then};
pub use turned::turned;
pub use verdict::{Count, counts};
pub use why::{Missing, Why, beliefs, missing, waits, why, why_text};
pub use words::{carried, change, figure, isolated, moment, ordinal, span, stopped};
