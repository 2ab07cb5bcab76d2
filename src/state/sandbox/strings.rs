//! Texts for the sandbox. The examples have their titles in `sandbox/examples.rs`.
#![allow(missing_docs, reason = "the words say what they are")]

use lockscope_core::run::Edit;
use lockscope_lesson::sandbox::{Client, Job, LONGEST_STEP, ProgramSetup, Trouble};

pub const DESIGN: &str = "Design";
pub const LOCK_SERVICE: &str = "Lock service";
pub const STARTS_AT: &str = "starts at";
pub const ADD_CLIENT: &str = "Add a client";
pub const REMOVE: &str = "Remove";
pub const SAVE: &str = "Save";
pub const NAME_OF_RUN: &str = "Name of this run";
pub const RUN_SAVED: &str = "Saved in this browser. The sandbox lists it below the clients.";
pub const SAVED_RUNS: &str = "Saved in this browser";
pub const SAVE_LESSON_FILE: &str = "Download as a lesson file";
pub const MY_INCIDENT: &str = "Rebuild my incident";
pub const WHICH_SERVICE: &str = "1. Which lock service did you use?";
pub const WHICH_JOB: &str = "2. What did the lock protect?";
pub const WHICH_TTL: &str = "3. What was the TTL or session timeout, in seconds?";
pub const WAS_RENEWED: &str = "Your own code renewed the lock in the background";
pub const WHICH_WORK: &str = "4. How long did the work take, in seconds?";
pub const WHICH_TROUBLE: &str = "5. What went wrong?";
pub const BUILD_INCIDENT: &str = "Show the run";
pub const OWN_PROGRAM: &str = "Own program";
pub const FIRST_DATA: &str = "Data at the start";
pub const RUN_DRAFT: &str = "Run";
pub const RUN_KEYS: &str = "Run what you have typed (Ctrl+Enter)";
pub const NEEDS_OTHER_SERVICE: &str = "This program has a command of another service.";

pub fn switch_service(title: &str) -> String {
    format!("Switch to {title}")
}

pub const DISCARD_DRAFT: &str = "Discard";
pub const START_FROM: &str = "Start from";
pub const LAST_TYPED: &str = "What I typed last";
pub const DROP_TYPED: &str = "This removes text that you have typed and not run. Remove it?";
pub const INPUTS: &str =
    "In a program, `me` is 1 for A, 2 for B and so on. `amount` is 10, 20, 40 and so on.";
pub(crate) const SETUP_TOO_LONG: &str = "its programs are too long";
pub(crate) const SETUP_DAMAGED: &str = "its setup is damaged or cut off";

/// Names the clients that run the own program of the client with this index.
pub fn program_title(setup: &ProgramSetup, author: usize) -> String {
    let clients = (0..setup.clients.len()).filter(|client| setup.author(*client) == author);
    let letters: Vec<String> = clients.map(|client| Client::letter(client).into()).collect();
    if letters.len() == setup.clients.len() {
        "Program of all clients".into()
    } else {
        format!("Program of {}", letters.join(", "))
    }
}

pub(crate) fn fault_at_line(edit: &Edit, client: char) -> String {
    let lasts = edit.lasts.map(|span| format!(" for {span}")).unwrap_or_default();
    format!("{} {client}{lasts}", edit.fault.word)
}

pub fn client(letter: char) -> String {
    format!("Client {letter}")
}

pub fn protected(job: Job) -> &'static str {
    match job {
        Job::Deposit => "Data that clients read and update",
        Job::Email => "A job that should run once",
    }
}

pub fn trouble(trouble: Trouble) -> &'static str {
    match trouble {
        Trouble::Pause => "The holder was paused",
        Trouble::None => "Nothing failed, but the work was slow",
        Trouble::Crash => "The holder crashed",
        Trouble::Cut => "The holder lost its network link",
        Trouble::LateWrite => "The holder’s write arrived late",
        Trouble::Restart => "The lock service restarted",
        Trouble::ClockJump => "The lock service’s clock jumped",
    }
}

pub fn longest_time() -> String {
    format!(
        "A pause or a cut will outlast the TTL; you can change it afterwards. Times can be up to {} seconds, so divide longer ones by the same number.",
        LONGEST_STEP.0 / 1_000_000
    )
}

pub fn not_built(why: &str) -> String {
    format!("That does not run: {why}.")
}

pub fn setup_changed(dropped: usize, verdict: &str) -> String {
    match dropped {
        0 => format!("The run has changed. {verdict}"),
        1 => format!("One fault or setting no longer fits, and was removed. {verdict}"),
        _ => format!("{dropped} faults or settings no longer fit, and were removed. {verdict}"),
    }
}
