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

    pub(crate) fn shares_a_word_with(&self, other: &Term) -> bool {
        self.words.iter().any(|word| other.words.contains(word))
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
/// The mistakes of its file.
pub fn read(folder: &Folder) -> Result<Vec<Term>, String> {
    if !folder.uses(TERMS)? {
        return Ok(Vec::new());
    }
    let text = folder.text_of_kind(TERMS, FileKind::Terms)?;
    let File { terms } = read_toml(&text).map_err(|why| folder.blame(TERMS, &why.to_string()))?;
    folder.check_names(TERMS, |top, names| {
        for term in top.all("terms") {
            let is_blank = term.all("words meaning").iter().any(|one| one.text.trim().is_empty());
            if is_blank || term.get("words").is_none() {
                names.wrong(term, "this term has an empty text; expected `words` and a `meaning`");
            }
        }
        let systems = Vec::from_iter(Registry::standard().iter().map(|system| system.name()));
        for system in top.all("terms.systems") {
            names.find(system, "system", &systems, |name| name);
        }
    })?;
    Ok(terms)
}

/// Writes the terms into their script. The author's `terms` come first, and so win.
pub fn add(
    mut terms: Vec<Term>,
    built_in: &Folder,
    files: &mut Files,
) -> Result<Vec<Term>, String> {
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
