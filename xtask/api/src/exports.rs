//! Finds every path by which a program can name an item, and chooses one name for each type.

use std::collections::{HashMap, HashSet};

use rustdoc_types::{Item, ItemEnum};

use crate::list::List;
use crate::rustdoc::{Crates, ItemId, is_hidden, name};

/// An item under one of its paths.
pub struct Export<'c> {
    pub path: String,
    pub at: ItemId,
    pub item: &'c Item,
    /// Whether any part of the path is `#[doc(hidden)]`.
    pub hidden: bool,
}

/// All that the library exports, through any number of re-exports.
pub fn all(crates: &Crates) -> Result<Vec<Export<'_>>, String> {
    below(crates, crates.root, "", false)
}

fn below<'c>(
    crates: &'c Crates,
    module: ItemId,
    prefix: &str,
    hidden: bool,
) -> Result<Vec<Export<'c>>, String> {
    let Some(Item { inner: ItemEnum::Module(content), .. }) = crates.item(module) else {
        return Ok(Vec::new());
    };
    let mut found = Vec::new();
    for member in crates.members(module, &content.items) {
        let hidden = hidden || is_hidden(member) && !is_declared_in_lib_rs(member);
        let (name, at, item) = match &member.inner {
            ItemEnum::Use(import) => {
                let target = import.id.and_then(|id| crates.definition(module.beside(id)));
                let (at, item) = target.ok_or_else(|| {
                    format!("{prefix}{} is not defined in this workspace.", import.name)
                })?;
                if import.is_glob {
                    found.extend(below(crates, at, prefix, hidden)?);
                    continue;
                }
                (import.name.as_str(), at, item)
            }
            _ => (name(member), module.beside(member.id), member),
        };
        let path = format!("{prefix}{name}");
        let hidden = hidden || is_hidden(item) && !is_declared_in_lib_rs(item);
        found.extend(below(crates, at, &format!("{path}::"), hidden)?);
        found.push(Export { path, at, item, hidden });
    }
    Ok(found)
}

/// `src/lib.rs` hides most released paths from rustdoc only to keep the docs short. They are still
/// public API, so the check must not treat them as hidden.
fn is_declared_in_lib_rs(item: &Item) -> bool {
    item.span.as_ref().is_some_and(|span| span.filename.ends_with("src/lib.rs"))
}

/// The name of a type that programs reach only through a field or a signature.
pub fn pathless(item: &Item) -> String {
    format!("_::{}", name(item))
}

/// The name of each item in signatures. It is the one that the list already uses, so neither a
/// move nor a new path changes a signature.
pub fn names(exports: &[Export<'_>], listed: &List) -> HashMap<ItemId, String> {
    let defined = listed.iter().filter(|entry| !entry.text.starts_with("= "));
    let defined: HashSet<&str> = defined.map(|entry| entry.path.as_str()).collect();
    let aliases = listed.iter().filter_map(|one| Some((&one.path, one.text.strip_prefix("= ")?)));
    let aliases: HashMap<&String, &str> = aliases.collect();
    let mut ranked = Vec::from_iter(exports);
    ranked.sort_by_key(|Export { path, hidden, .. }| {
        (!defined.contains(path.as_str()), !aliases.contains_key(path), *hidden, path.len(), path)
    });
    let mut names = HashMap::new();
    for Export { path, at, item, .. } in ranked {
        let pathless = pathless(item);
        let was_pathless = match aliases.get(path) {
            Some(name) => *name == pathless,
            None => !defined.contains(path.as_str()) && defined.contains(pathless.as_str()),
        };
        names.entry(*at).or_insert(if was_pathless { pathless } else { path.clone() });
    }
    names
}
