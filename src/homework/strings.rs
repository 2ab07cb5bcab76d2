//! The wording of homework, for the page and the terminal.
#![allow(missing_docs, reason = "the words say what they are")]

use lockscope_narrate::tally;

pub const HOMEWORK: &str = "Homework";
pub const SET: &str = "Set homework";
pub const SET_LEAD: &str =
    "Tick problems and exercises, and send one link to your class. Each student hands in one file.";
pub const THE_LIST: &str = "The list of tasks";
pub const TITLE: &str = "Title";
pub const TEACHERS: &str = "Back to Teachers";
pub const PROBLEMS: &str = "Problems";
pub const PROBLEMS_LEAD: &str = "The student writes a few lines in Lockscope’s own small language, with commands such as `SET lock me NX`. The page explains each word.";
pub const EXERCISES: &str = "Exercises and challenges";
pub const EXERCISES_LEAD: &str = "The student breaks or mends a lesson’s run, and writes no code. An exercise leads to its goal in steps. A challenge gives only the goal.";
pub const OPEN: &str = "Open";
pub const NOTHING_TO_SET: &str = "This site has no problems, and its lessons have no tasks.";
pub const YOUR_ASSIGNMENT: &str = "Your assignment";
pub const STUDENTS_LINK: &str = "Link for your students";
pub const COPY_LINK: &str = "Copy the link";
pub const COPY_BY_HAND: &str = "The browser refused to copy. Copy the link from its field.";
pub const LOCAL_LINK: &str =
    "This link works only on your computer. Set the homework on a published site.";
pub const PREVIEW: &str = "See it as a student";
pub const GRADE_THIS: &str = "Grade this assignment";
pub const SOLUTIONS_ARE_PUBLIC: &str = "The built-in solutions are public, and some problems start with the solution of another. For an exam, write a problem of your own.";

pub fn show_all(count: usize) -> String {
    format!("Choose from {}", tally(count as u32, "task"))
}

pub fn open_task(title: &str) -> String {
    format!("{OPEN} in a new tab: {title}")
}

pub(crate) fn gives_away(giver: &str, solved: &str) -> String {
    format!("“{giver}” starts with a solution of “{solved}”.")
}

pub const SET_APART: &str = "Students can copy it, so set them in different weeks.";

pub fn ticked(count: usize) -> String {
    match count {
        0 => "Tick at least one task to get the link.".into(),
        _ => format!("{} ticked. Each is worth one point.", tally(count as u32, "task")),
    }
}

pub const STUDENT_LEAD: &str = "Work through the tasks in any order. This browser keeps your answers. At the end, download one file and hand it in.";
pub const NOT_KEPT: &str = "This browser refuses to store your answers, so they cannot reach your file. Allow this site to store data, or use another browser.";
pub const NOT_BEGUN: &str = "Not begun";
pub const CHECKING: &str = "Checking…";
pub const SOLVED: &str = "Solved";
pub const NOT_SOLVED: &str = "Not solved yet";
pub const NOT_CHECKED: &str = "Not checked";
pub const MY_ANSWER: &str = "My answer";
pub const HAND_IN: &str = "Hand in";
pub const YOUR_NAME: &str = "Your name";
pub const YOUR_ID: &str = "Student number or e-mail (optional)";
pub const DOWNLOAD: &str = "Download my answers";
pub const NOT_DOWNLOADED: &str = "The browser refused the download.";
pub const ANSWER_KEPT: &str = "Your assignment has a run that solves this task.";
pub const OTHER_SCENARIO: &str = "This run does not count, because it has another seed or scenario than the task. Open the task from the assignment again.";
pub const NOT_ASSIGNED: &str = "This task is no part of your assignment.";

pub fn solved(count: usize, all: usize) -> String {
    format!("{count} of {all} solved")
}

pub fn downloaded(file: &str) -> String {
    format!("Your file is {file}. Nothing has been sent, so hand it in as your teacher asks.")
}

pub fn not_on_site(item: &str) -> String {
    format!("This site lacks the task “{item}” of the assignment.")
}

pub const GRADE: &str = "Grade homework";
pub const GRADE_LEAD: &str = "Drop your class’s files, and get a table of grades. Each answer runs again, and no file leaves your computer.";
pub const DROP: &str = "Drop files or a zip archive anywhere on this page.";
pub const CHOOSE_FILES: &str = "Choose files";
pub const CHOOSE_FOLDER: &str = "Choose a folder";
pub const ASSIGNMENTS_LINK: &str = "The assignment’s link (optional)";
pub const FROM_FILES: &str =
    "Most students’ files name this assignment. To grade another, paste its link above.";
pub const READING: &str = "Reading the files…";
pub const GRADING: &str = "Grading…";
pub const WAITING: &str = "waiting";
pub const GRADES: &str = "Grades";
pub const STUDENT: &str = "Student";
pub const POINTS: &str = "Points";
pub const GRADESCOPE: &str = "Gradescope";
pub const SHOW_GRADESCOPE: &str = "Show files for Gradescope";
pub const RESULTS_FILE: &str = "results.json";
pub const DOWNLOAD_CSV: &str = "Download CSV";
pub const CLEAR: &str = "Remove all files";
pub const OPENS_RUN: &str = "Each result opens its run in a new tab.";
pub const IDENTICAL: &str = "Identical answers";
pub const IDENTICAL_NOTE: &str = "Comments and spacing do not count. Short answers often agree by chance, so this is no proof of copying.";

pub fn graded((done, all): (usize, usize)) -> String {
    format!("{done} of {} graded", tally(all as u32, "answer"))
}

pub fn passed((passes, students): (usize, usize)) -> String {
    format!("{passes} of {students} passed")
}

pub fn in_group(number: usize) -> String {
    format!("identical: group {number}")
}

pub const EMPTY: &str = "The file is empty.";
pub const TOO_LARGE: &str =
    "The file is too large. Homework may have 1 MiB, and an archive 128 MiB.";
pub const NO_HOMEWORK: &str =
    "The file is no Lockscope homework. “Download my answers” gives the right one.";
pub const DAMAGED: &str = "The file is cut off or changed. The student can download it again.";
pub const NEWER_FILE: &str = "A newer version of Lockscope has written the file.";
pub const UNREADABLE: &str = "The file cannot be read.";
pub const MAYBE_FOLDER: &str =
    "The browser cannot read this. If it is a folder, press “Choose a folder”.";
pub const READER_FAILED: &str =
    "The page’s file reader did not load, or has failed. Add the file again.";
pub const EMPTY_ARCHIVE: &str = "The archive is empty.";
pub const DAMAGED_ARCHIVE: &str = "The archive is cut off or damaged.";
pub const ARCHIVE_TOO_LARGE: &str =
    "The archive is too large to read in full. Unpack it, and grade its files.";
pub const TOO_DEEP: &str = "The archive lies inside three others. Unpack it, and grade its files.";
pub const LOCKED: &str =
    "The archive has a password, an unusual compression or damage. Unpack it, and grade its files.";
pub const WRONG_ROLES: &str = "The answer does not have one program for each role.";
pub const SEARCH_FAILED: &str = "The adversary did not load, or has failed.";

pub(crate) fn other_assignment(named: &str, own: &str) -> String {
    match named == own {
        true => "The file is from another assignment, with the same title and other tasks.".into(),
        false => format!("The file is from another assignment: “{named}”."),
    }
}

pub(crate) fn last_of(files: usize) -> String {
    format!("Handed in {files} times. This file counts.")
}

pub(crate) fn replaced(by: &str, is_copy: bool) -> String {
    format!("Does not count: {by} {}.", if is_copy { "has the same answers" } else { "is newer" })
}
