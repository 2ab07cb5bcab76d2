//! An assignment, and its link: `lessons/homework.html#homework=VERSION.CHECKSUM&title=…&items=…`.

use std::fmt;

use lockscope_core::run::link::{decode, encode};
use lockscope_lesson::Level;
use lockscope_state::links::address::checksum;

/// The id of the page that sets, shows and grades assignments.
pub const PAGE: &str = lockscope_state::story::tasks::HOMEWORK_PAGE;
/// The characters of a title, or of a student's name.
pub const LONGEST_NAME: usize = 100;

const VERSION: u32 = 1;
const MOST_ITEMS: usize = 1000;
const TOO_LONG: &str = "This assignment has more than 1,000 tasks. Split it into several.";
const NO_LINK: &str = "This is not the link of an assignment.";
const DAMAGED: &str = "The assignment’s link is cut off or changed. Copy the whole link again.";
const NEWER: &str = "A newer version of Lockscope has made this assignment.";

/// What a teacher has set.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Assignment {
    /// One line, never empty.
    pub title: String,
    /// Each is worth one point.
    pub items: Vec<Item>,
    /// Whether a student must give a student number.
    pub needs_number: bool,
}

/// Names a problem or an exercise: `take-turns`, `break-it.2.help`.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Item {
    /// The problem's id.
    Problem(String),
    /// The lesson's id and edition, and its task.
    Exercise(String, u32, Level),
}

impl Item {
    /// Reads what an item prints.
    pub fn parse(text: &str) -> Option<Item> {
        let parts = Vec::from_iter(text.split('.'));
        let is_plain = |c: char| c.is_ascii_lowercase() || c.is_ascii_digit() || c == '-';
        match parts[..] {
            [id, ..] if id.is_empty() || !id.chars().all(is_plain) => None,
            [id] => Some(Item::Problem(id.into())),
            [id, edition, word] => {
                let level = Level::ALL.into_iter().find(|level| level.word() == word)?;
                Some(Item::Exercise(id.into(), edition.parse().ok()?, level))
            }
            _ => None,
        }
    }
}

impl fmt::Display for Item {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Item::Problem(id) => f.write_str(id),
            Item::Exercise(id, edition, level) => write!(f, "{id}.{edition}.{}", level.word()),
        }
    }
}

impl Assignment {
    /// Tidies the title.
    pub fn new(title: &str, items: Vec<Item>) -> Assignment {
        let title = one_line(title, LONGEST_NAME);
        let title = if title.is_empty() { "Homework".into() } else { title };
        Assignment { title, items, needs_number: false }
    }

    /// Whether this one has every item of the other.
    pub fn includes(&self, other: &Assignment) -> bool {
        other.items.iter().all(|item| self.items.contains(item))
    }

    /// Whether both have some item.
    pub fn overlaps(&self, other: &Assignment) -> bool {
        other.items.iter().any(|item| self.items.contains(item))
    }

    /// Whether a teacher may have made one from the other: by a new title, or by more or fewer items.
    pub fn is_revision_of(&self, other: &Assignment) -> bool {
        !self.items.is_empty()
            && !other.items.is_empty()
            && (self.includes(other) || other.includes(self))
    }

    /// The parameters of the link. The checksum comes first, so that it outlasts a cut. It leaves
    /// `number` out, so that version 0.3.0 can read the link.
    pub fn query(&self) -> String {
        let items = Vec::from_iter(self.items.iter().map(Item::to_string)).join(",");
        let (sum, title) = (checksum(&[self.title.clone(), items.clone()]), encode(&self.title));
        let number = if self.needs_number { "&number=required" } else { "" };
        format!("homework={VERSION}.{sum}{number}&title={title}&items={items}")
    }

    /// Reads a link, or its parameters alone.
    ///
    /// # Errors
    /// A damaged link is refused, because a student would miss a part of the work.
    pub fn read(link: &str) -> Result<Assignment, &'static str> {
        // A mail may add punctuation, or escape `&` as an HTML entity.
        let link = link.trim().trim_end_matches(['.', ',', ';', '!', ')', '>', '"', '\'']);
        let value = |key: &str| {
            let mut pairs = link.split(['?', '#', '&']);
            pairs.find_map(|pair| pair.trim_start_matches("amp;").strip_prefix(key)).map(decode)
        };
        let mark = value("homework=").ok_or(NO_LINK)?;
        let (version, sum) = mark.split_once('.').ok_or(DAMAGED)?;
        if version.parse::<u32>().map_err(|_| DAMAGED)? > VERSION {
            return Err(NEWER);
        }
        let (title, names) = value("title=").zip(value("items=")).ok_or(DAMAGED)?;
        if sum != checksum(&[title.clone(), names.clone()]) {
            return Err(DAMAGED);
        }
        if names.split(',').count() > MOST_ITEMS {
            return Err(TOO_LONG);
        }
        let mut items = Vec::new();
        for name in names.split(',') {
            items.push(Item::parse(name).filter(|item| !items.contains(item)).ok_or(DAMAGED)?);
        }
        let needs_number = value("number=").as_deref() == Some("required");
        Ok(Assignment { needs_number, ..Assignment::new(&title, items) })
    }

    /// A name for a download that every file system takes: `Week-3-Ada-Lovelace.json`.
    pub fn file_name(&self, whose: &str, ending: &str) -> String {
        let words = format!("{} {}", one_line(&self.title, 30), one_line(whose, 30));
        let words = words.split(|c: char| c.is_ascii() && !c.is_ascii_alphanumeric());
        format!("{}.{ending}", Vec::from_iter(words.filter(|word| !word.is_empty())).join("-"))
    }
}

/// A user's text without the characters that move a terminal's cursor or reorder their neighbours.
pub(crate) fn one_line(text: &str, longest: usize) -> String {
    let is_gap = |c: char| {
        c.is_whitespace()
            || c.is_control()
            || matches!(c, '\u{202a}'..='\u{202e}' | '\u{2066}'..='\u{2069}' | '\u{feff}')
    };
    let line = Vec::from_iter(text.split(is_gap).filter(|word| !word.is_empty())).join(" ");
    String::from_iter(line.chars().take(longest)).trim_end().into()
}
