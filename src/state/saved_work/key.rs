//! The keys of saved work. Each edition has its own, because runs and answers do not carry over.

use std::fmt;

use lockscope_core::run::link::FIRST_EDITION;

/// Where a lesson comes from.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Origin {
    /// An edition on the site.
    Edition(u32),
    /// The user's own file.
    File,
}

/// A key of saved work: `ID` for the first edition, `ID.2` for the second, `ID.file` for a file.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct SavedKey<'k> {
    /// The lesson's id.
    pub lesson: &'k str,
    /// Which of the lessons with this id the work belongs to.
    pub origin: Origin,
}

impl SavedKey<'_> {
    /// Parses a key. Each key has only one spelling.
    pub fn parse(text: &str) -> Option<SavedKey<'_>> {
        let (lesson, origin) = match text.split_once('.') {
            None => (text, Origin::Edition(FIRST_EDITION)),
            Some((lesson, "file")) => (lesson, Origin::File),
            Some((lesson, edition)) => {
                (lesson, Origin::Edition(edition.parse().ok().filter(|e| *e > FIRST_EDITION)?))
            }
        };
        let key = SavedKey { lesson, origin };
        let good = |c: char| c.is_ascii_lowercase() || c.is_ascii_digit() || c == '-';
        (!lesson.is_empty() && lesson.chars().all(good) && key.to_string() == text).then_some(key)
    }
}

impl fmt::Display for SavedKey<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.origin {
            Origin::Edition(FIRST_EDITION) => f.write_str(self.lesson),
            Origin::Edition(edition) => write!(f, "{}.{edition}", self.lesson),
            Origin::File => write!(f, "{}.file", self.lesson),
        }
    }
}
