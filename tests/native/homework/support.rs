//! An assignment, and what a class hands in.

use std::io::{Cursor, Write};

use lockscope_homework::{Assignment, Item, Submission};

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

pub fn zipped(files: &[(&str, &[u8])]) -> Vec<u8> {
    let mut zip = zip::ZipWriter::new(Cursor::new(Vec::new()));
    for (name, bytes) in files {
        zip.start_file(*name, zip::write::SimpleFileOptions::default()).unwrap();
        zip.write_all(bytes).unwrap();
    }
    zip.finish().unwrap().into_inner()
}
