//! An assignment, and what a class hands in.

use std::io::{Cursor, Write};
use std::ops::ControlFlow;

use lockscope_adversary::search_on_all_cores;
use lockscope_homework::{Assignment, Gradebook, HandedIn, Item, Submission, Task};
use lockscope_lesson::Level;
use lockscope_problem::ProblemFile;

use crate::support::earlier;

pub const RIGHT: &str = "loop\nSET lock me NX\nif ok break\nsleep 1s\nend\nread balance\n\
    let new = deposit(balance)\nwrite balance = new\nDEL lock";
pub const WRONG: &str = "read balance\nlet new = deposit(balance)\nwrite balance = new";
pub const DELAY: &str = "at 1s cut client-a resource for 12s";
/// The challenge forbids it.
pub const PAUSE: &str = "freeze client-a before write#1 for 12s";
const ITEMS: [&str; 2] = ["take-turns", "lease-expiration.1.challenge"];

pub fn assignment() -> Assignment {
    Assignment::new("Week 3: é & #1", ITEMS.map(|item| Item::parse(item).unwrap()).into())
}

/// It shares one task with [`assignment`].
pub fn other_assignment() -> Assignment {
    Assignment::new(
        "Week 2",
        ["take-turns", "no-lock"].map(|item| Item::parse(item).unwrap()).into(),
    )
}

pub fn submission(name: &str, answers: &[&str]) -> Submission {
    let answers =
        ITEMS.iter().zip(answers).map(|(item, text)| (item.to_string(), vec![text.to_string()]));
    Submission {
        assignment: assignment().query(),
        name: name.into(),
        answers: answers.collect(),
        ..Submission::default()
    }
}

pub fn numbered(name: &str, number: &str, answers: &[&str]) -> Submission {
    Submission { student_id: number.into(), ..submission(name, answers) }
}

pub fn gradebook(files: &[HandedIn]) -> Gradebook {
    let bytes = include_bytes!("../../../lessons/problems/01-take-turns.toml");
    let problem = ProblemFile::read("01-take-turns.toml", bytes).unwrap().problem;
    let mut editions = earlier().into_iter().filter(|one| one.id == "lease-expiration");
    let exercise = editions.find_map(|one| Task::exercise(one, 1, Level::Challenge)).unwrap();
    let mut book = Gradebook::new(assignment(), vec![Task::Problem(problem.into()), exercise]);
    book.set_files(files);
    book
}

/// Grades all answers, and counts the searches.
pub fn grade(book: &mut Gradebook) -> usize {
    let mut searches = 0;
    while !book.is_done() {
        let Some(job) = book.step() else { continue };
        let search = search_on_all_cores(&job.brief, |_| ControlFlow::Continue(())).unwrap();
        book.finish(job, Some(&search));
        searches += 1;
    }
    searches
}

pub fn zipped(files: &[(&str, &[u8])]) -> Vec<u8> {
    let mut zip = zip::ZipWriter::new(Cursor::new(Vec::new()));
    for (name, bytes) in files {
        zip.start_file(*name, zip::write::SimpleFileOptions::default()).unwrap();
        zip.write_all(bytes).unwrap();
    }
    zip.finish().unwrap().into_inner()
}

/// A file from *My work*.
pub fn saved_work(drafts: &[(&str, &str)]) -> String {
    let entry = |(key, text): &(&str, &str)| (format!("lockscope.draft.{key}"), (*text).into());
    let stored = serde_json::Map::from_iter(drafts.iter().map(entry));
    serde_json::json!({ "lockscope": 2, "stored": stored }).to_string()
}
