//! Texts for the stage, the time line and the verdict.

pub const NO_DIAGRAM_NAME: &str = "Sequence diagram";
pub const ROWS: &str = "Rows of the sequence diagram";
pub const ROWS_BELOW: &str = "↓ Newer rows";
pub const AT_START: &str = "The run has not started yet.";
pub const ONE_EVENT_BACK: &str = "One event back";
pub const VERDICT_DETAILS: &str = "The verdict in full";
pub const VERDICT_QUOTATIONS: &str = "The lines of the log that the verdict rests on";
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
pub const LEGEND: &str = "Legend";
pub const ENLARGE_TOOLS: &str = "More room for the tools";
pub const SHOWS_DIAGRAM: &str = "The page now shows the sequence diagram. Time runs downward.";
pub const SHOWS_CLUSTER: &str =
    "The page now shows the cluster: all nodes and links at this moment.";
// The names of release 0.2.0.
pub use {CLUSTER as TOPOLOGY, SHOWS_CLUSTER as SHOWS_TOPOLOGY};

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
