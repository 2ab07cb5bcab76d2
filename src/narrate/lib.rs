//! Turns a run into text: sentences, log, Mermaid, JSON and Markdown.
//!
//! Everything here is a pure function of a [`Run`](lockscope_core::run::Run). The page, screen reader,
//! terminal and exports all use these texts, so they agree. Texts come from labels, the system's
//! facts and the judge's findings. They should not depend on the system's name.

pub mod account;
pub mod adversary;
mod articles;
mod cause;
mod checks;
mod comparison;
mod csv;
mod edit;
mod evidence;
mod exhaustive;
pub mod facts;
mod findings;
mod format;
mod harm;
mod headline;
mod headline_clauses;
mod holders;
mod inspector;
mod json;

mod ledger;
mod markdown;
mod mermaid;
mod named_steps;
mod narrator;
mod perspective;
mod phases;
mod questions;
mod quorum;
mod result;
mod sentence;
mod short_names;
mod short_verdict;
mod stalls;
mod steps;
mod story_terms;
mod summary;
pub mod sweep;
mod sweep_export;
mod terminal_log;
mod text_table;
mod typed_commands;
mod unprotected;
mod values;
mod verdict_counts;
mod why;
mod why_not;
mod why_not_servers;
mod work;

pub use account::Tone;
pub use articles::with_article;
pub use cause::{Loss, LossKind, program_line, request_behind};
pub use comparison::{differing, divergence};
pub use csv::csv_field;
pub use edit::{edit_sentence, edit_text};
pub use evidence::{Evidence, EvidenceRow};
pub use exhaustive::{bounds, without_pause};
pub use findings::lost_counter;
pub use format::{
    amount, carried, change, figure, isolated, moment, named_token, ordinal, reading, span,
    stopped, tally,
};
pub use harm::Harm;
pub use headline::{Explained, explained, explained_at, explained_for_goal, headline};
pub use headline_clauses::{VERSION_RULE, removed};
pub use holders::{holders, only_holder};
pub use inspector::{ClientGroup, NodeReport, PROGRAM, alike, line_of, node_report};
pub use json::json;

pub use ledger::Ledger;
pub use markdown::markdown;
pub use mermaid::{TOO_LONG_FOR_MERMAID, fits_mermaid, mermaid};
pub use named_steps::NamedSteps;
pub use perspective::{
    message_words, own_report, own_time, own_world, seen_sentence, seen_words, worth_telling,
};
pub use phases::{Phase, phases};
pub use quorum::{is_latency, validity_terms};
pub use result::{Ending, Headline, former_result, result, result_at};
pub use sentence::{fill, fill_at, overflowed, sentence, sentence_then};
pub use short_names::{name_in_sentence, short_name};
pub use short_verdict::verdict_line;
pub use steps::Algorithm;
pub use story_terms::{
    MessageTerms, SagaStep, Schedule, SharedTerms, StoryTerms, ValueFormat, ValueTerms,
    client_with_id,
};
pub use summary::summary;
pub use sweep_export::{plan_json, sweep_csv, sweep_json};
pub use terminal_log::{folded_log, log, log_without_verdict};
pub use unprotected::unprotected_release;
pub use values::{
    NamedRule, cell_label, cell_value, column_assignment, column_label, column_value, has_label,
    named_rule, pictured_value, reported_value,
};
pub use verdict_counts::{Count, counts};
pub use why::{Why, why, why_text};
pub use why_not::{Missing, beliefs, missing, waits};
