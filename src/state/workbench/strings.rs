//! The texts of the workbench.
#![allow(missing_docs, reason = "the words say what they are")]

// Texts for *Attack this run*. The narrator words its results.

pub const TRY_TO_BREAK: &str = "Attack this run";
pub const ADVERSARY_OFFER: &str = "Can any fault break it?";
pub const ADVERSARY_GOAL: &str = "Look for";
pub const GOAL_ANY: &str = "Any failure";
pub const GOAL_HARM: &str = "Harm to the data";
pub const GOAL_OVERLAP: &str = "Two holders at once";
pub const GOAL_STALL: &str = "No progress";
pub const GOAL_MISSED: &str = "Missed work";
pub const ADVERSARY_MOST: &str = "With up to";
pub const ADVERSARY_STOP: &str = "Stop";
pub const ADVERSARY_AGAIN: &str = "Search again";
pub const ADVERSARY_SEARCHES: &str = "Searching…";
pub const ADVERSARY_FAILED: &str =
    "The search failed to load or stopped working. Check the connection and try again.";
pub const ADVERSARY_WITHSTOOD: &str = "It withstood these, for example:";
pub const OWN_OUTAGES: [&str; 2] =
    ["These stop the work", "The flaw lies in this program or its settings."];
pub const WATCH_ATTACK: &str = "Watch";

pub fn allowed_faults(allowed: usize, all: usize) -> String {
    format!("Kinds of faults: {allowed} of {all}")
}

pub fn folded_attacks(heading: &str, count: usize) -> String {
    format!("{heading} ({count} more)")
}

pub fn adversary_about(run_title: Option<&str>) -> String {
    let run = run_title.map_or("your run".into(), |title| format!("the run “{title}”"));
    format!("An adversary keeps the programs and settings of {run}, and tries faults of its own.")
}

// Texts for the comparison of two runs.

pub const FIRST_AND_SECOND: [&str; 2] = ["in run 1", "In run 2"];
pub const WITH_AND_WITHOUT: [&str; 2] = ["with the fix", "Without the fix"];
pub const COMPARED: &str = "Two runs compared";
pub const WITH_FIX: &str = "With the fix";
pub const WITHOUT_FIX: &str = "Without the fix";
pub const FIGURES_DIFFER: &str = "Figures that differ";
pub const NO_FIGURE_DIFFERS: &str = "Both runs have the same figures.";
pub const FIGURE: &str = "Figure";
pub const ABOVE_EQUAL: &str = "Both pictures use the same scale and begin just before the runs differ. A mark shows the first difference. The verdicts and figures cover the whole runs.";
pub const PICTURE: &str = "Picture";

pub fn cannot_compare(why: &str) -> String {
    format!("Lockscope can no longer simulate that run ({why}).")
}

pub fn numbered_run(number: usize, name: &str) -> String {
    format!("Run {number} ({name})")
}

pub fn with_wakeups(verdict: &str, count: u64) -> String {
    format!("{verdict}, {count} notification{}", if count == 1 { "" } else { "s" })
}

pub const WATCH_THIS_RUN: &str = "Watch this run";

// Texts for the dialog that jumps to a step.

pub const GO: &str = "Go to a step";
pub const GO_BUTTON: &str = "Go";

pub fn step_up_to(all: usize) -> String {
    format!("Step, 0 to {all}")
}

// Texts for the inspector.

pub const KNOWS: &str = "What each node knows";
pub const KNOWS_TABLE: &str = "What each node knows, as a table";

/// The note below a truncated list of a server's knowledge.
pub fn more_lines(more: usize) -> String {
    format!("and {more} more; select it to see all")
}

/// The note below a truncated queue.
pub fn more_queued(more: usize) -> String {
    format!("and {more} more in the queue; select it to see all")
}

// Texts for the event log.

pub const HAPPENED: &str = "What happened";
pub const ALL: &str = "All";
pub const LATER: &str = "Show later";
pub const DECISIONS: &str = "Decisions";
pub const SHOW: &str = "Show";
pub const EARLIER: &str = "Show earlier";
pub const NOTHING_YET: &str = "Nothing yet.";
pub const EVENTS: &str = "Event by event";

pub fn go_to(step: usize) -> String {
    format!("Go to step {step}")
}

// Texts for a node's perspective.

pub const LIFT_FOG: &str = "See everything";
pub const FOG_LIFTED: &str = "You can see all nodes again.";
pub const PERSPECTIVE_NOTE: &str = "You see only what this node did, sent and received. All times come from the node’s clock. The node cannot tell a slow peer from a crashed peer.";
pub const PERSPECTIVE_ASLEEP: &str = "This node sees nothing because it is not running.";

pub fn see_as(label: &str) -> String {
    format!("See as {label}")
}

pub fn sees_as(label: &str) -> String {
    format!("You see only what {label} sees.")
}

pub fn perspective_title(label: &str) -> String {
    format!("You are {label}")
}

pub fn perspective_picture(label: &str) -> String {
    format!("What {label} has seen, by its own clock")
}

// Texts for the program panel.

pub const NO_PROGRAM: &str = "This node has no program. It only answers requests.";
pub const PROGRAM: &str = "Program";
pub const WHOSE_PROGRAM: &str = "Whose program";
pub const WHY_NOT: &str = "Why not?";
pub const LINE_EVENT: &str = "Select this line’s latest event";

pub fn program_of(label: &str) -> String {
    format!("{label}’s program")
}

// Texts for the selected event or lane.

pub const NOT_YET_EXECUTED: &str = "This line has not run yet.";
pub const NOTHING_SELECTED: &str = "Nothing is selected.";
pub const GO_THERE: &str = "Go to this moment";
pub const CLEAR: &str = "Clear";
pub const SELECTED_EVENT: &str = "Selected";

pub fn selected(label: &str) -> String {
    format!("{label} is selected.")
}

pub fn selected_event(words: &str) -> String {
    format!("Selected: {words}")
}

// Texts for sweeps.

pub const SWEEP: &str = "Sweep";
pub const OPEN_SWEEP: &str = "Chart many runs";
pub const SWEEP_TITLE: &str = "Chart one value over many runs";
pub const SWEEP_CHART: &str = "Chart of many runs";
pub const SWEEP_VARY: &str = "Vary";
pub const SWEEP_RANDOM: &str = "What is random in each run";
pub const SWEEP_MEASURE: &str = "Measure";
pub const SWEEP_RUNS: &str = "Runs per value";
pub const SWEEP_CLIENTS: &str = "Clients";
pub const SWEEP_ONLY_SEED: &str = "Only what the seed decides";
pub const SWEEP_START: &str = "Draw";
pub const SWEEP_STOP: &str = "Stop";
pub const SWEEP_GO_ON: &str = "Go on";
pub const SWEEP_PROGRESS: &str = "Runs simulated";
pub const SWEEP_MEAN: &str = "Mean";
pub const SWEEP_WORST_RUN: &str = "Show one of the worst runs";
pub const SWEEP_CSV: &str = "Save CSV";
pub const SWEEP_JSON: &str = "Save JSON";
pub const NO_SWEEPER: &str = "the simulation for sweeps failed to load or stopped working. Check the connection and try again";

pub fn sweep_failed(why: &str) -> String {
    format!("The sweep cannot run: {why}.")
}

pub fn sweep_runs_wanted(text: &str) -> String {
    format!("found `{text}` for the runs, expected a whole number")
}

// Texts for the workbench: its tabs, playback tools, fixes and reference.

pub const TOOLS: &str = "Workbench";
pub const TAB_CHANGE: &str = "Change";
pub const TAB_INSPECT: &str = "Inspect";
pub const PLAYBACK: &str = "Playback";
pub const REWIND: &str = "To the start";
pub const STEP_BACK: &str = "Step back";
pub const STEP_FORWARD: &str = "Step forward";
pub const GO_TO_STEP: &str = "Go to step…";
pub const STEP_BY: &str = "Step by";
pub const PLAY_SPEED: &str = "Speed";
pub const FIXES: &str = "Fixes";
pub const COMPARE_FIXED: &str = "Compare with the fixed run";
pub const COMPARE_UNFIXED: &str = "Compare with the unfixed run";
pub const REAL_SERVER: &str = "Try it on a real server";
pub const COPY_COMMANDS: &str = "Copy the commands";
pub const COMMANDS_COPIED: &str = "Commands copied.";
pub const COPY_REFUSED: &str = "The browser blocked copying.";
pub const RULES_AND_EVIDENCE: &str = "Rules and evidence";
pub const ALL_RECORDINGS: &str = "All recordings of real servers, and the evidence for each rule";
pub const STEP_SIZES: [&str; 3] = ["event", "decision", "part"];

pub fn event_number(event: usize, all: usize) -> String {
    format!("Step {event} of {all}")
}

pub fn events_seen(count: usize) -> String {
    format!("{count} seen")
}

/// `same` means that the new seed changed no event.
pub fn seed_drawn(seed: u64, same: bool) -> String {
    format!("Seed {seed} gives {} run.", if same { "the same" } else { "a different" })
}

// Texts for “why?” and its answer.

pub const ASK_WHY: &str = "Why?";
pub const WHY_TITLE: &str = "Why this happened";
pub const WHY_IS_FOG: &str =
    "A single node cannot see what caused an event. Press “See everything” first.";
pub const BECAUSE: &str = "Causes";
pub const DECIDES_IT: &str = "The deciding factors in this run";
pub const GOES_ON: &str = "This node is not waiting for anything.";

pub fn why_told(steps: usize, missing: &str) -> String {
    let steps = if steps == 1 { "one step".into() } else { format!("{steps} steps") };
    format!("The panel beside the picture explains the causes in {steps}. {missing}")
        .trim_end()
        .into()
}

pub fn left_out(count: usize) -> String {
    format!("{count} more steps")
}

pub fn why_node(label: &str) -> String {
    format!("{label}: what it waits for and relies on")
}
