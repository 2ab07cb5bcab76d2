//! The name and the number that a student has typed.

use lockscope_homework::Identity;
use lockscope_state::saved_work::work_file::all_words;

use crate::browser::drafts::{draft, keep_draft};
use crate::browser::students::Student;

/// The id of the field for the name.
pub const NAME_ID: &str = "student-name";
/// `static/storage.js` reads them too.
const KEYS: [&str; 2] = ["homework.name", "homework.id"];
const PROFILES: &str = "homework.profiles";

/// The [`profiles`](lockscope_homework::Submission::profiles) for the student's files, after adding those of a file.
pub fn profiles(more: &str) -> String {
    let new = || format!("{:x}", (js_sys::Math::random() * 1e15) as u64);
    let all = all_words(&draft(PROFILES).unwrap_or_else(new), more);
    keep_draft(PROFILES, Some(all.clone()));
    all
}

#[derive(Clone, PartialEq, Default)]
pub struct Signature {
    pub name: String,
    pub number: String,
}

impl Signature {
    /// That of the current student.
    pub fn kept() -> Signature {
        let [name, number] = KEYS.map(|key| draft(key).unwrap_or_default());
        Signature { name, number }
    }

    pub fn of(student: &Student) -> Signature {
        Signature { name: student.name(), number: student.number() }
    }

    pub fn keep(&self) {
        for (key, text) in KEYS.into_iter().zip([&self.name, &self.number]) {
            keep_draft(key, Some(text.clone()).filter(|text| !text.is_empty()));
        }
    }

    pub fn identity(&self) -> Identity {
        Identity::new(&self.name, &self.number, "")
    }

    /// `Ada (17)`.
    pub fn label(&self) -> String {
        match self.number.trim() {
            "" => self.name.trim().into(),
            number => format!("{} ({number})", self.name.trim()),
        }
    }
}
