//! Decides which files belong to one student. A name alone never does, because a class can have
//! namesakes.

use lockscope_core::sim::sort;

/// What a file tells about its student. Each part may be empty.
#[derive(Clone, PartialEq, Eq, Default, Debug)]
pub struct Identity {
    /// The name's words in lower case and in order, so that “Müller, Anna” is “Anna Müller”.
    pub name: String,
    /// The student number in lower case.
    pub number: String,
    /// The student's id in a course system, such as `Moodle id 701`.
    pub account: String,
    /// The [`profiles`](crate::Submission::profiles) of the file. Different ones prove nothing.
    pub profiles: String,
}

impl Identity {
    /// `file` is the file's path, which may name an account.
    pub fn new(name: &str, number: &str, file: &str) -> Identity {
        let name = name.to_lowercase();
        let is_gap = |c: char| c.is_whitespace() || c.is_ascii_punctuation() || c == '，';
        let mut words = Vec::from_iter(name.split(is_gap).filter(|word| !word.is_empty()));
        sort(&mut words);
        Identity {
            name: words.join(" "),
            number: number.trim().to_lowercase(),
            account: account(file).unwrap_or_default(),
            profiles: String::new(),
        }
    }

    /// Whether the names differ, or the numbers or accounts that both have.
    pub fn contradicts(&self, other: &Identity) -> bool {
        self.name != other.name
            || differ(&self.number, &other.number)
            || differ(&self.account, &other.account)
    }

    /// Whether the numbers or accounts that both have differ by more than leading zeros.
    pub(crate) fn has_other_id(&self, other: &Identity) -> bool {
        differ(bare_number(&self.number), bare_number(&other.number))
            || differ(&self.account, &other.account)
    }

    /// Whether both have the same number or the same account.
    pub(crate) fn shares_an_id(&self, other: &Identity) -> bool {
        let agree = |a: &str, b: &str| !a.is_empty() && a == b;
        agree(&self.number, &other.number) || agree(&self.account, &other.account)
    }

    /// Whether both files were worked on as the same student of one browser.
    pub(crate) fn shares_a_profile(&self, other: &Identity) -> bool {
        self.profiles
            .split_whitespace()
            .any(|own| other.profiles.split(' ').any(|profile| profile == own))
    }
}

fn differ(a: &str, b: &str) -> bool {
    !a.is_empty() && !b.is_empty() && a != b
}

/// A student may leave out a number's leading zeros.
pub(crate) fn bare_number(number: &str) -> &str {
    Some(number.trim_start_matches('0')).filter(|bare| !bare.is_empty()).unwrap_or(number)
}

/// The outermost name decides, because the student has chosen those inside it.
fn account(path: &str) -> Option<String> {
    path.split(['/', '\\']).find_map(|name| {
        let parts = Vec::from_iter(name.split('_'));
        moodle_id(&parts).or_else(|| canvas_id(&parts).filter(|_| name.contains('.')))
    })
}

fn is_number(part: &str) -> bool {
    !part.is_empty() && part.bytes().all(|byte| byte.is_ascii_digit())
}

/// `NAME_ID_assignsubmission_file`, after `mod/assign/classes/downloader.php` of Moodle at 2a6fd31.
fn moodle_id(parts: &[&str]) -> Option<String> {
    let mut pairs = parts.array_windows();
    let [id, _] = pairs.find(|[id, next]| is_number(id) && *next == "assignsubmission")?;
    Some(format!("Moodle id {id}"))
}

/// `NAME_[LATE_]ID_ATTACHMENT_FILE`, or `[LATE_]anon_ID_ATTACHMENT_FILE` with any letters in the id,
/// after `lib/content_zipper.rb` of Canvas at 05e9653.
fn canvas_id(parts: &[&str]) -> Option<String> {
    let [_, id, ..] = parts.array_windows().find(|[before, id, attachment, _]| {
        (is_number(id) || *before == "anon") && is_number(attachment)
    })?;
    Some(format!("Canvas id {id}"))
}
