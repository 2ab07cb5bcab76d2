//! The wording of homework, for the page and the terminal.
#![allow(missing_docs, reason = "the words say what they are")]

use lockscope_narrate::tally;

pub const HOMEWORK: &str = "Homework";
pub const SET: &str = "Set homework";
pub const SET_LEAD: &str =
    "Tick problems and exercises, and send one link to your class. Each student hands in one file.";
pub const THE_LIST: &str = "The list of tasks";
pub const TITLE: &str = "Title";
pub const REQUIRE_NUMBER: &str = "Require a student number, which tells namesakes apart";
pub const TEACHERS: &str = "Back to Teachers";
pub const PROBLEMS: &str = "Problems";
pub const PROBLEMS_LEAD: &str = "The student writes a few lines in Lockscope’s own small language, with commands such as `SET lock me NX`. The page explains each word.";
pub const EXERCISES: &str = "Exercises";
pub const EXERCISES_LEAD: &str = "The student breaks or fixes a lesson’s run, and writes no code. An exercise leads to its goal in steps. A challenge gives only the goal.";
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
pub const SOLUTIONS_ARE_PUBLIC: &str = "The built-in solutions are public, and some problems start with the solution of another. For an exam, ";
pub const WRITE_YOUR_OWN: &str = "write a problem of your own";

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

pub fn ticked(count: usize, minutes: usize) -> String {
    match count {
        0 => "Tick at least one task to get the link.".into(),
        _ => format!(
            "{} ticked. Each is worth one point. Allow roughly {minutes} min.",
            tally(count as u32, "task")
        ),
    }
}

pub const STUDENT_LEAD: &str = "Work through the tasks in any order. At the end, download one file and hand it in. This browser keeps your answers, but it may forget them in a private window or after a week. The file is also your backup.";
pub const STORES_NOTHING: &str = "This browser does not let the site store anything, so your answers cannot reach your file. Allow this site to store data, or use another browser.";
pub const STORAGE_FULL: &str = "This browser’s storage is full or blocked, so your newest answers may be lost when you leave. Work in this one tab, and download your file before you close it.";
pub const NOT_BEGUN: &str = "Not begun";
pub const CHECKING: &str = "Checking…";
pub const SOLVED: &str = "Solved";
pub const NOT_SOLVED: &str = "Not solved yet";
pub const NOT_CHECKED: &str = "Not checked";
pub const PASSED_BEFORE: &str =
    "An answer of yours passed before, but fails on this version of the site.";
pub const EARLIER_PASS: &str =
    "Your last attempt is a different one. Your file gets the answer that passed last.";
pub const MY_ANSWER: &str = "My answer";
pub const HAND_IN: &str = "Hand in";
pub const YOUR_NAME: &str = "Your name";
pub const YOUR_NUMBER: &str = "Student number";
pub const YOUR_ID: &str = "Student number or e-mail (optional)";
pub const DOWNLOAD: &str = "Download my answers";
pub const NOT_DOWNLOADED: &str = "The browser refused the download.";
pub const DOWNLOAD_AGAIN: &str =
    "Your answers or your name have changed since the download. Download the file again.";
pub const ANSWER_KEPT: &str = "Your assignment has a run that solves this task.";
pub const PROGRAM_KEPT: &str =
    "Your assignment keeps the program that has passed, even if you change it.";
pub const RUN_FROM_LINK: &str = "This run came with the link, so it is not your answer yet.";
pub const OTHER_SCENARIO: &str = "This run does not count, because it has another seed or scenario than the task. Open the task from the assignment again.";
pub const WAS_SHOWN: &str = "This browser has shown you this solution, so it does not count.";
pub const NOT_ASSIGNED: &str = "This task is no part of your assignment.";

pub fn solved(count: usize, all: usize) -> String {
    format!("{count} of {all} solved")
}

pub fn downloaded(file: &str, answers: usize, tasks: usize) -> String {
    let tasks = tally(tasks as u32, "task");
    format!(
        "Your file is {file}, with answers to {answers} of {tasks}. Nothing has been sent, so hand it in as your teacher asks."
    )
}

pub const STUDENTS: &str = "Who is working";
pub const NOT_YOUR_WORK: &str = "This browser has work without a name. Not yours?";
pub const NAME_FIRST: &str = "On a shared computer, type your name first.";
pub const NAMELESS_ANSWERS: &str = "This browser has answers without a name. Are they yours?";
pub const THEY_ARE_MINE: &str = "They are mine";
pub const ANOTHER_STUDENT: &str = "Start as another student";
pub const BEGUN_ANEW: &str = "You have started as another student. The earlier work is kept apart.";
pub const TYPE_YOUR_NAME: &str = "Now type your name under “Hand in”.";
pub const NOT_SWITCHED: &str =
    "The browser’s storage is full or blocked, so it cannot keep another student apart.";
pub const ONLY_CORRECTED: &str = "That is me. Correct my details";
pub const SHARED_COMPUTER: &str = "On a shared computer, the next person can see your answers.";
pub const REMOVE_WORK: &str = "Remove my work from this computer";
pub const REMOVE_FOR_SURE: &str = "This removes your name, programs, saved runs and progress from this browser, also those of other assignments.\n\nYour file has only your answers to this assignment. Make sure that you have it.";
pub const REMOVED: &str = "Your work is removed from this browser. The downloaded file is still on the computer, so delete it once you have handed it in.";

pub const NONE_IS_MINE: &str = "None of this is mine";

pub fn not_downloaded_by(who: &str) -> String {
    format!(
        "{who} has answers here that are in no download yet. Did you write one under that name?"
    )
}

pub fn i_wrote(title: &str) -> String {
    format!("I wrote “{title}”")
}

pub fn now_yours(title: &str) -> String {
    format!("The answer to “{title}” is now yours.")
}

pub const TAKEN_BY_ANOTHER: &str = "Another student says that they wrote answers under your name, \
    so those have left your file. Did you write one yourself?";

pub fn who_is_there(who: &str) -> String {
    format!("{who} has saved answers to a file here. Who is working now?")
}

pub fn i_am(who: &str) -> String {
    format!("I am {who}")
}

pub fn working_as(who: &str) -> String {
    format!("You are working as {who}.")
}

pub fn switch_to(who: &str) -> String {
    format!("Switch to {who}")
}

pub fn switched_to(who: &str) -> String {
    format!("The page now shows the work of {who}.")
}

pub fn not_you(name: &str) -> String {
    format!("Not {name}?")
}

pub fn answers_belong_to(who: &str) -> String {
    format!("The work in this browser belongs to {who}.")
}

pub const CONTINUE: &str = "Continue from my file";
pub const NOT_OPENED: &str = "Nothing was opened.";
pub const OWN_FILE_DAMAGED: &str =
    "The file is cut off or changed. Download it again on the computer where you have worked.";
pub const SEVERAL_FILES: &str = "That is more than one file of homework. Open one at a time.";
pub const KEEP_APART: &str = "Keep them apart";
pub const COMBINE: &str = "Both are mine. Combine them";
pub const CANCEL: &str = "Cancel";
pub const OPEN_ITS_ASSIGNMENT: &str = "Open the file’s assignment";

pub fn whose_file(file_of: &str, here: &str) -> String {
    format!(
        "The file is from {file_of}. This browser has the work of {here}. Combining keeps each pass and each newer attempt."
    )
}

pub fn file_opened(answers: usize) -> String {
    format!("Opened {} from the file.", tally(answers as u32, "answer"))
}

pub fn programs_replaced(titles: &str) -> String {
    format!(
        "In {titles}, the file’s program is now in the editor. This browser’s is under “Earlier versions”."
    )
}

pub fn programs_kept(titles: &str) -> String {
    format!(
        "In {titles}, this browser’s program is newer and stays. The file’s is under “Earlier versions”."
    )
}

pub fn has_work_here(who: &str) -> String {
    format!("{who} already has work in this browser.")
}

pub fn downloaded_at(time: &str) -> String {
    format!("downloaded {time}")
}

pub fn file_has_other_tasks(title: &str) -> String {
    format!("The file also has answers to other tasks, of “{title}”.")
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
pub const OPENS_RUN: &str = "Each result opens its run in a new tab. The table is not stored, so download it before you leave.";
pub const CHECK_FIRST: &str = "Check these first";
pub const IDENTICAL: &str = "Identical answers";
pub const IDENTICAL_NOTE: &str = "Comments and spacing do not count. Short answers often agree by chance, so this is no proof of copying.";

pub fn graded((done, all): (usize, usize)) -> String {
    format!("{done} of {} graded", tally(all as u32, "answer"))
}

pub fn passed((passes, students): (usize, usize)) -> String {
    format!("{passes} of {students} passed")
}

pub fn files(count: usize) -> String {
    tally(count as u32, "file")
}

pub fn in_group(number: usize) -> String {
    format!("identical: group {number}")
}

pub(crate) const WITHOUT_GRADE: &str = "These could not be graded. Their rows give the causes.";
pub(crate) const UNDECIDED: &str =
    "The adversary could not decide an answer, so it has no point. Read that program yourself.";
pub(crate) const LACKS_NAME: &str = "The file has no name in it. Find out who handed it in.";
pub(crate) const LACKS_NUMBER: &str =
    "The assignment requires a student number, and the file has none.";

/// Each pass has the title of its task, and its file.
pub(crate) fn uncounted_passes(who: &str, counted: &str, passes: &[(String, &str)]) -> String {
    let passes = passes.iter().map(|(task, file)| format!("“{task}” passes in {file}"));
    let passes = Vec::from_iter(passes).join(", and ");
    format!("{who} gets no point for work that passes. Only {counted} counts, but {passes}.")
}

pub(crate) fn similar_names(names: &[String]) -> String {
    format!(
        "The names {} are alike, and each file counts. If they are from one student, use only one, and compare their passes.",
        names.join(" and ")
    )
}

pub(crate) fn same_name(name: &str, files: usize) -> String {
    format!(
        "{files} files have the name {name}, and each counts. If they are from one student, use only one, and compare their passes."
    )
}

pub(crate) fn namesakes(name: &str, students: usize) -> String {
    format!(
        "{students} students have the name {name}. Their student numbers or their Moodle or Canvas ids differ, so each counts."
    )
}

pub(crate) fn same_number(number: &str, files: usize) -> String {
    format!(
        "{files} files have the student number {number}, and each counts. Check who has handed them in."
    )
}

pub(crate) fn same_account(account: &str, files: usize) -> String {
    format!(
        "{files} files with different names or numbers came under the {account}, and each counts."
    )
}

pub(crate) fn other_title(title: &str) -> String {
    format!("Graded, although the assignment’s title is “{title}”. The tasks are the same.")
}

pub(crate) fn more_tasks(title: &str) -> String {
    format!(
        "Graded, although the file is from a link with more tasks, “{title}”. Those earn no points here."
    )
}

pub(crate) fn fewer_tasks(title: &str) -> String {
    format!(
        "Graded, although the file is from a link with fewer tasks, “{title}”. The student may not have seen the others."
    )
}

pub(crate) fn other_tasks(title: &str, items: &[String]) -> String {
    format!(
        "Graded on the shared tasks, although the file is from a link with other tasks, “{title}”. Answers to {} earn no points here, and the student may not have seen all of yours.",
        items.join(", ")
    )
}

pub(crate) fn run_stopped(why: &str) -> String {
    format!("The run stopped because {why}.")
}

pub(crate) fn strays(files: usize) -> String {
    format!("{} in here are not Lockscope homework.", self::files(files))
}

pub(crate) fn author(who: &str, file: &str) -> String {
    format!("{who}, in {file}")
}

pub fn answer_of(who: &str) -> String {
    format!("This is the answer of {who}.")
}

pub fn changed_answer_of(who: &str) -> String {
    format!("You have changed the answer of {who}.")
}

pub const EMPTY: &str = "The file is empty.";
pub const TOO_LARGE: &str =
    "The file is too large. Homework may have 1 MiB, and an archive 128 MiB.";
pub const NO_HOMEWORK: &str =
    "The file is not Lockscope homework. “Download my answers” gives the right one.";
pub const WORK_WITHOUT_ANSWERS: &str =
    "The file is a learner’s saved work, and has no answer to this assignment.";

/// The error for a Lockscope file that is not homework. It says where that file belongs.
pub fn other_kind(kind: lockscope_lesson::FileKind) -> String {
    format!("The file has {}, and no homework. {}", kind.noun(), kind.place().replace('`', ""))
}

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

pub fn other_assignment(named: &str, own: &str) -> String {
    match named == own {
        true => "The file is from another assignment, with the same title and other tasks.".into(),
        false => format!("The file is from another assignment: “{named}”."),
    }
}

pub(crate) fn last_of(files: usize) -> String {
    format!("Handed in {files} times. This file counts.")
}

pub(crate) const HAS_SAME_ANSWERS: &str = "has the same answers";
pub(crate) const HAS_THESE_TASKS: &str = "is from this assignment";
pub(crate) const IS_NEWER: &str = "is newer";

pub(crate) fn replaced(by: &str, why: &str) -> String {
    format!("Does not count: {by} {why}.")
}

pub(crate) const PAIRS_LEFT_OUT: &str =
    "The search left out some pairs of faults in later rounds of a loop.";
