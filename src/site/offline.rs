//! Tells the service worker which files make up a release.

use serde_json::{Map, Value, json};

use super::boot_tags::Release;
use super::files::{Files, integrity, versioned};
use super::pages::{FIGURE_PAGES, NOT_FOUND};
use super::scripts::{MODULES, ON_DEMAND, address_of};

const WORKER: &str = "service-worker.js";
/// The release in the worker's source. With it, the worker saves nothing and drops earlier releases.
const NO_RELEASE: &str = r#"{ id: "", files: {} }"#;

/// The place of the size, in the start page's button.
const SIZE: &str = r#"<span id="offline-size"></span>"#;

/// Whether a reader without a network can do without this file.
pub fn stays_online(name: &str) -> bool {
    name.starts_with("evidence/")
        || name.starts_with(FIGURE_PAGES)
        || name.ends_with(".png")
        || [WORKER, NOT_FOUND, "boot.mjs"].contains(&name)
}

/// Writes the list into the worker. `files` must be complete.
pub fn list_release(id: &str, release: &Release<'_>, files: &mut Files) -> Result<(), String> {
    state_size(files);
    let mut list = Map::new();
    for (name, bytes) in files.iter().filter(|(name, _)| !stays_online(name)) {
        if name.ends_with(".html") {
            list.insert(name.clone(), Value::Null);
        } else {
            list.insert(address(name, release, files)?, integrity(bytes).into());
        }
    }
    let source = String::from_utf8_lossy(files.get(WORKER).map_or(&[], Vec::as_slice));
    if !source.contains(NO_RELEASE) {
        return Err(format!("static/{WORKER} must contain `{NO_RELEASE}`."));
    }
    let worker = source.replacen(NO_RELEASE, &json!({ "id": id, "files": list }).to_string(), 1);
    files.insert(WORKER.into(), worker.into());
    Ok(())
}

/// The build cannot know whether the host compresses, so this is an upper bound.
fn state_size(files: &mut Files) {
    let bytes: usize =
        files.iter().filter(|(name, _)| !stays_online(name)).map(|(_, bytes)| bytes.len()).sum();
    if let Some(page) = files.get_mut("index.html") {
        let size = format!(" (at most {} MB)", bytes.div_ceil(1_000_000));
        *page = String::from_utf8_lossy(page).replacen(SIZE, &size, 1).into();
    }
}

/// The address by which the pages request a file.
fn address(name: &str, release: &Release<'_>, files: &Files) -> Result<String, String> {
    if MODULES.contains(&name) || ON_DEMAND.contains(&name) {
        Ok(address_of(name, &release.layout.imports))
    } else if name.starts_with("lessons/") {
        Ok(format!("{name}?v={}", release.lessons_version))
    } else if name.contains('/') {
        // The program's folders carry a hash. For any other file, the worker asks the host first.
        Ok(name.into())
    } else {
        versioned(name, files)
    }
}
