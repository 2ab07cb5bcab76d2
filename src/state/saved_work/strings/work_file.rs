//! Texts for the file of a learner's work, and for its page.

pub const MY_WORK: &str = "My work";
pub const ABOUT: &str = "One file carries your work to another browser: progress, guesses, interview dates, runs, programs and homework.";
pub const MERGES: &str = "Opening a file adds its work to what is here. If both have a program for the same task, you keep both.";
pub const MAY_BE_DELETED: &str = "Lockscope asks this browser to keep your work, but the browser may refuse. \
    Safari deletes it after seven days of use without a visit, and a private window when it closes. So keep a file.";
pub const LOADED: &str = "Loaded.";
pub const PROGRESS_ADDED: &str = "The file’s progress, guesses and programs are now here too.";
pub const BOTH_KEPT: &str = "Where two programs differed, the editor has the newer one, and “Earlier versions” has the other.";
pub const NO_ROOM: &str =
    "This browser’s storage is blocked or full, so some of the work is missing. Keep the file.";

pub fn of_another_student(owner: &str, working: &str) -> String {
    format!(
        "The file was not loaded: its homework is signed “{owner:.60}”, and this browser’s “{working:.60}”. \
        On the assignment’s page, press “Start as another student”, or correct the name. Then open the file again."
    )
}
