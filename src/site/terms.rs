//! Reads the terms that explain themselves, and hands them to `static/terms.js`.

use lockscope_core::systems::Registry;
use lockscope_lesson::{FileKind, read_toml};
use serde::{Deserialize, Serialize};

use super::files::Files;
use super::folder::{Folder, TERMS};

/// The script has this in the place of its JSON. Unlike a comment, a string outlasts minifying.
const PLACEHOLDER: &str = "\"{{terms}}\"";

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct File {
    terms: Vec<Term>,
}

/// A word of the field, with its meaning.
#[derive(Debug, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Term {
    /// Its spellings. The first one is its name.
    words: Vec<String>,
    meaning: String,
    /// The systems in whose runs it has this meaning. Empty for all.
    #[serde(default)]
    systems: Vec<String>,
}

impl Term {
    pub(crate) fn name(&self) -> &str {
        &self.words[0]
    }

    pub(crate) fn meaning(&self) -> &str {
        &self.meaning
    }

    /// Whether a text about this system has one of the spellings as whole words.
    pub(crate) fn is_used_in(&self, text: &str, system: &str) -> bool {
        let spaced = |text: &str| {
            format!(
                " {} ",
                text.to_lowercase().replace(|letter: char| !letter.is_alphanumeric(), " ")
            )
        };
        (self.systems.is_empty() || self.systems.iter().any(|name| name == system))
            && self.words.iter().any(|word| spaced(text).contains(&spaced(word)))
    }
}

/// The terms of a folder.
///
/// # Errors
/// The first mistake of its file.
pub fn read(folder: &Folder) -> Result<Vec<Term>, String> {
    match folder.text(TERMS)? {
        Some(text) if is_meant(&text) => read_file(folder, TERMS),
        _ => Ok(Vec::new()),
    }
}

/// Whether a file looks like a list of terms. A folder from an earlier release may have an
/// unrelated file with the same name.
pub(crate) fn is_meant(text: &str) -> bool {
    text.contains("meaning") || text.contains("words")
}

pub(crate) fn read_file(folder: &Folder, name: &str) -> Result<Vec<Term>, String> {
    let (text, place) = (folder.text_of_kind(name, FileKind::Terms)?, folder.shown(name));
    let File { terms } = read_toml(&text).map_err(|why| format!("{place}:{why}"))?;
    for (number, Term { words, meaning, systems }) in (1..).zip(&terms) {
        if words.is_empty() || words.iter().chain([meaning]).any(|text| text.trim().is_empty()) {
            return Err(format!(
                "{place}: term {number} has an empty text; expected `words` and a `meaning`"
            ));
        }
        if let Some(name) = systems.iter().find(|name| Registry::standard().find(name).is_none()) {
            return Err(format!(
                "{place}: term {number} has the unknown system `{name}`; expected a lesson's `system`"
            ));
        }
    }
    Ok(terms)
}

/// Writes the terms into their script. The folder's own come first, and so win.
pub fn add(folder: &Folder, built_in: &Folder, files: &mut Files) -> Result<Vec<Term>, String> {
    let mut terms = read(folder)?;
    for term in read(built_in)? {
        if !terms.iter().any(|known| known.words == term.words && known.systems == term.systems) {
            terms.push(term);
        }
    }
    if let Some(script) = files.get_mut("terms.js") {
        let literal = serde_json::json!(serde_json::json!(terms).to_string()).to_string();
        *script = String::from_utf8_lossy(script).replace(PLACEHOLDER, &literal).into();
    }
    Ok(terms)
}
