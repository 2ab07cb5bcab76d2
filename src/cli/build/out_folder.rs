//! Replaces the last build in a folder. Other files stay, such as a host's `CNAME` or `.git`.

use std::collections::BTreeMap;
use std::fs;
use std::path::{Component, Path};

use lockscope_site::files::{Files, content_hash, write_files};
use lockscope_site::pages::NOT_FOUND;

/// The file in which a site lists its files, so that the next build knows which ones it may remove.
/// A tab and the content's hash may follow each name.
const WRITTEN: &str = ".lockscope-files";

/// Writes the files. Returns a warning for each one that somebody had changed since the last build.
pub fn replace(out: &Path, mut files: Files) -> Result<Vec<String>, String> {
    let list = fs::read_to_string(out.join(WRITTEN)).unwrap_or_default();
    let is_below = |name| Path::new(name).components().all(|c| matches!(c, Component::Normal(_)));
    let lines = list.lines().map(|line| line.split_once('\t').unwrap_or((line, "")));
    let written: BTreeMap<&str, &str> = lines.filter(|(name, _)| is_below(*name)).collect();
    let is_foreign =
        |name: &&String| !written.contains_key(name.as_str()) && out.join(name).exists();
    // A host's own page for wrong addresses serves as well.
    files.retain(|name, _| name != NOT_FOUND || !is_foreign(&name));
    if let Some(name) = files.keys().find(is_foreign) {
        return Err(refusal(out, name));
    }
    let warnings =
        written.iter().filter_map(|(name, hash)| lost_change(&out.join(name), hash)).collect();
    // The list comes first, so that the next build can finish an interrupted one.
    write_list(out, files.keys().cloned().chain(written.keys().map(|name| (*name).into())))?;
    write_files(out, &files)?;
    for name in written.keys().filter(|name| !files.contains_key(**name)) {
        let file = out.join(name);
        // The file may be gone already, and its folder goes only when it is empty.
        let _ = fs::remove_file(&file);
        let _ = file.parent().map(fs::remove_dir);
    }
    write_list(
        out,
        files.iter().map(|(name, bytes)| format!("{name}\t{}", content_hash([&bytes[..]]))),
    )?;
    Ok(warnings)
}

fn write_list(out: &Path, lines: impl Iterator<Item = String>) -> Result<(), String> {
    write_files(out, &Files::from([(WRITTEN.into(), Vec::from_iter(lines).join("\n").into())]))
}

fn refusal(out: &Path, name: &str) -> String {
    let file = out.join(name).display().to_string();
    if out.join("service-worker.js").exists() && !out.join(WRITTEN).exists() {
        return format!(
            "{file} stays, because the folder lacks the hidden file {WRITTEN}, which lists what a \
             build may replace. Copy that file from the built site too, or choose another folder with --out."
        );
    }
    format!("{file} is not from `lockscope build`, so it stays. Choose another folder with --out.")
}

fn lost_change(file: &Path, hash: &str) -> Option<String> {
    let is_changed = !hash.is_empty() && content_hash([&fs::read(file).ok()?[..]]) != hash;
    let file = file.display();
    is_changed.then(|| {
        format!("{file} was changed after the last build. This build has undone that change.")
    })
}
