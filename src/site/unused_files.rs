//! Finds TOML files that the build ignores although their author probably meant them to be used.
//! They cause warnings and not errors, because earlier releases accepted such folders.

use lockscope_lesson::{FileKind, plain_toml, top_level_keys};

use super::folder::Folder;
use super::{playground, quiz, terms};

/// One warning per ignored file, saying where the file belongs or what it is missing.
pub fn unused_files(folder: &Folder) -> Vec<String> {
    let is_toml = |name: &String| name.to_lowercase().trim_end_matches(".txt").ends_with(".toml");
    let names = folder.names().unwrap_or_default().into_iter().filter(is_toml);
    let warning =
        |name: String| {
            let why = why_unused(folder, &name)?;
            Some(folder.blame(
                &name,
                &format!("{}. The site leaves the file out.", why.trim_end_matches('.')),
            ))
        };
    names.filter_map(warning).collect()
}

/// Why the build ignores this file. `None` if the file is used or does not seem meant for the site.
fn why_unused(folder: &Folder, name: &str) -> Option<String> {
    let path = name.to_lowercase();
    let (kind, named) = (folder.kind(name), FileKind::named(name));
    let place = named.filter(|named| named.file_name() == Some(path.trim_end_matches(".txt")));
    let text = folder.text(name).ok()??;
    let (expected, table) = match place {
        _ if path.starts_with("problems/") => {
            let errors = folder.problem(name).err().filter(|_| !folder.is_problem(name))?;
            let first = errors.lines().next()?.strip_prefix(&folder.shown(name))?;
            return Some(first.trim_start_matches([':', ' ']).into());
        }
        // Earlier editions of the playground keep their scenarios there.
        _ if path.starts_with("earlier/") => return None,
        None if kind == FileKind::Problem || kind.file_name().is_some() => {
            return Some(format!("this file has {}. {}", kind.noun(), kind.place()));
        }
        Some(FileKind::Terms) if !terms::is_meant(&text) => (FileKind::Terms, "terms"),
        Some(FileKind::Quiz) if !quiz::is_meant(&text) => (FileKind::Quiz, "templates"),
        Some(FileKind::Playground) if !playground::is_meant(&text) => {
            (FileKind::Playground, "scenarios")
        }
        _ => return None,
    };
    kind.refusal(&[expected, FileKind::Empty], expected.noun()).or_else(|| {
        let keys = top_level_keys(&plain_toml(&text));
        let (key, place) = keys.iter().find(|(key, _)| key != "ideas").or(keys.first())?;
        Some(format!("{place}: found the key `{key}`, but no line `[[{table}]]`"))
    })
}
