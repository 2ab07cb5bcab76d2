//! How the site tells a lesson's editions apart.

use lockscope_core::run::link::FIRST_EDITION;

use super::model::Lesson;

/// The name of an outdated edition's files on the site. No id has a dot, so no lesson has this name.
pub fn earlier_stem(id: &str, edition: u32) -> String {
    format!("{id}.{edition}")
}

impl Lesson {
    /// The name of this edition's files on the site, without their ending.
    pub fn stem(&self) -> String {
        match self.newest_edition {
            Some(_) => earlier_stem(&self.id, self.edition),
            None => self.id.clone(),
        }
    }

    /// Whether the lesson has several editions, so that a link must say which one it means.
    pub fn has_editions(&self) -> bool {
        self.edition != FIRST_EDITION || self.newest_edition.is_some()
    }
}
