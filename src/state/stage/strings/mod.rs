//! The texts of the stage.
#![allow(missing_docs, reason = "the words say what they are")]

pub mod playground;
pub mod timing;

use lockscope_core::systems::Basis;

// Texts for the stage, the time line and the verdict.

pub const NO_DIAGRAM_NAME: &str = "Sequence diagram";
pub const ROWS: &str = "Rows of the sequence diagram";
pub const ROWS_BELOW: &str = "↓ Newer rows";
pub const AT_START: &str = "The run has not started yet.";
pub const ONE_EVENT_BACK: &str = "One event back";
pub const VERDICT_DETAILS: &str = "The verdict in full";
pub const EXECUTED_LINES: &str = "Executed lines";
pub const SELECTED: &str = "selected";
pub const DIAGRAM: &str = "Diagram";
pub const CLUSTER: &str = "Cluster";
pub const SEQUENCE_DIAGRAM: &str = "Sequence diagram";
pub const BOTH_PICTURES: &str = "Side by side";
/// The hint above the sequence diagram. It is a term, whose meaning is the diagram's legend.
pub const LEGEND_HINT: &str = "Reading the diagram";
pub const REPLAY: &str = "Replay";
pub const WAITS_RUN_FASTER: &str = "Waits run faster";
pub const LOSE_MESSAGE: &str = "Lose this message";
pub const DELAY_MESSAGE: &str = "Delay this message";
pub const EVERY_MESSAGE: &str = "Show every message";
pub const ENLARGE_TOOLS: &str = "More room for the tools";
pub const SHOWS_DIAGRAM: &str = "The page now shows the sequence diagram. Time runs downward.";
pub const SHOWS_CLUSTER: &str =
    "The page now shows the cluster: all nodes and links at this moment.";

/// The figures under the full verdict, by their keys. Exports have the others too.
pub const VERDICT_FIGURES: [(&str, &str); 10] = [
    ("grants", "Times a client got a lock"),
    ("overlap_us", "Two clients thought they held it"),
    ("broken_promises", "Leases that ended early"),
    ("stale_accepted", "Stale writes accepted"),
    ("stale_rejected", "Stale writes rejected"),
    ("lost_updates", "Lost updates"),
    ("torn_sections", "Half-finished updates"),
    ("duplicate_work", "Duplicate work"),
    ("missed_work", "Missed work"),
    ("foreign_release", "Releases of another client’s lock"),
];

pub fn break_node(label: &str) -> String {
    format!("{label}: break it")
}

pub fn diagram_name(step: usize, all: usize) -> String {
    format!(
        "Sequence diagram, step {step} of {all}. The “What happened” list describes the same \
         events."
    )
}

/// The name of the story's picture, with the sentence of its newest event.
pub fn story_picture_name(newest: Option<&str>) -> String {
    format!("{NO_DIAGRAM_NAME}. {}", newest.unwrap_or(AT_START))
}

/// `delayed` names the messages whose lines come down from those rows.
pub fn rows_above<'n>(count: usize, delayed: impl Iterator<Item = &'n str>) -> String {
    let rows = format!("↑ {}", lockscope_narrate::tally(count as u32, "earlier row"));
    delayed.fold(rows, |words, name| format!("{words} · {name} was held up"))
}

// Texts for evidence badges.

pub const EVIDENCE_TITLE: &str = "The evidence for this";
pub const EVIDENCE_OPENS: &str = ": see the evidence, in a new window";

/// Explains a kind of evidence.
pub fn basis(basis: Basis) -> &'static str {
    match basis {
        Basis::Recorded => "a real server behaved this way in a recording.",
        Basis::Source => "the source code shows this behaviour.",
        Basis::Document => "a published text states this.",
        Basis::Inference => "this follows from the sources, but no source states it directly.",
        Basis::Disputed => "experts disagree about this.",
    }
}

pub fn where_from(kind: &str) -> String {
    format!("{kind}: where this comes from")
}

// Texts for playback.

pub const POSITION: &str = "Position in the run";
pub const NOTHING_MORE_SEEN: &str = "This node sees no further events.";

pub fn at_speed(quarters: u32) -> String {
    format!("Speed {}.", speed(quarters))
}

pub fn position(seconds: &str, step: usize, all: usize) -> String {
    format!("{seconds}, step {step} of {all}")
}

pub fn speed(quarters: u32) -> String {
    match quarters {
        1 => "0.25×".into(),
        2 => "0.5×".into(),
        n => format!("{}×", n / 4),
    }
}
