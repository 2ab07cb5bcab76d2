//! Finds the files that a site does not use. They cause warnings and not errors, because an author
//! may keep other things in the folder.

use lockscope_lesson::{FileKind, plain_toml, top_level_keys};

use super::folder::{Folder, is_toml};

/// The folders and files that a site reads, or that a clone has, beside those with a [`FileKind`].
const KNOWN: [&str; 4] = ["designs/", "earlier/", "article/", "sandbox.toml"];

/// A warning for each file that seems meant for the site, and one for all other unused files.
pub fn unused_files(folder: &Folder) -> Vec<String> {
    let (names, mut warnings) = (folder.names().unwrap_or_default(), Vec::new());
    let mut others = folder.list().unwrap_or_default().others;
    for name in names.iter().filter(|name| is_toml(name)) {
        let why = why_unused(folder, name);
        if why.is_some() || FileKind::named(name).is_some() || folder.is_problem(name) {
            others.retain(|other| other != name);
        }
        let warning =
            |why: String| format!("{}. The site leaves the file out.", why.trim_end_matches('.'));
        warnings.extend(why.map(|why| folder.blame(name, &warning(why))));
    }
    let built_sites = names.iter().filter_map(|name| name.strip_suffix("service-worker.js"));
    let known = Vec::from_iter(built_sites.chain(KNOWN));
    others.retain(|name| !known.iter().any(|start| name.starts_with(start)));
    if let [first, more @ ..] = &others[..] {
        let more =
            if more.is_empty() { String::new() } else { format!(" and {} more", more.len()) };
        warnings.push(format!(
            "{}{more}: skipped because lesson files end in .md",
            folder.shown(first)
        ));
    }
    warnings
}

/// Why the build ignores this file. `None` if the file is used or does not seem meant for the site.
fn why_unused(folder: &Folder, name: &str) -> Option<String> {
    let path = name.to_lowercase();
    let (kind, named) = (folder.kind(name), FileKind::named(name));
    let place = named.filter(|named| named.file_name() == Some(path.trim_end_matches(".txt")));
    let usual = place.and_then(FileKind::file_name).unwrap_or_default();
    let read = folder.spelling(usual).unwrap_or_else(|| name.into());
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
        Some(_) if read != name => {
            return Some(format!("`{read}` is read in its place; keep only one of the two"));
        }
        Some(_) if folder.uses(usual) != Ok(false) => return None,
        Some(FileKind::Terms) => (FileKind::Terms, "terms"),
        Some(FileKind::Quiz) => (FileKind::Quiz, "templates"),
        Some(FileKind::Playground) => (FileKind::Playground, "scenarios"),
        _ => return None,
    };
    kind.refusal(&[expected, FileKind::Empty], expected.noun()).or_else(|| {
        let keys = top_level_keys(&plain_toml(&text));
        let (key, place) = keys.iter().find(|(key, _)| key != "ideas").or(keys.first())?;
        Some(format!("{place}: found the key `{key}`, but no line `[[{table}]]`"))
    })
}
