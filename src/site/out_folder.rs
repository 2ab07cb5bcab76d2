//! Replaces the last build in a folder. Other files stay, such as a host's `CNAME` or `.git`.

use std::collections::BTreeMap;
use std::fs;
use std::path::{Component, Path};

use crate::files::{Files, content_hash, write_files};
use crate::pages::NOT_FOUND;

/// The file in which a site lists its files, so that the next build knows which ones it may remove.
/// A tab and the content's hash may follow each name.
const WRITTEN: &str = ".lockscope-files";

/// Writes the files, and returns warnings. It writes nothing if that would destroy somebody's file,
/// or bring back a teacher's sheet that was deleted, unless the course `asks_for_sheets`.
///
/// # Errors
/// Why it wrote nothing, or why it could not write a file.
pub fn replace(
    out: &Path,
    mut files: Files,
    asks_for_sheets: bool,
) -> Result<Vec<String>, Vec<String>> {
    let list = fs::read_to_string(out.join(WRITTEN)).unwrap_or_default();
    let is_below = |name| Path::new(name).components().all(|c| matches!(c, Component::Normal(_)));
    let lines = list.lines().map(|line| line.split_once('\t').unwrap_or((line, "")));
    let mut written: BTreeMap<&str, &str> = lines.filter(|(name, _)| is_below(*name)).collect();
    let is_changed = |name: &str, hash: &str| {
        !hash.is_empty()
            && fs::read(out.join(name)).is_ok_and(|now| content_hash([&now[..]]) != hash)
    };
    // An edited page for wrong addresses is its author's from now on.
    written.retain(|name, hash| *name != NOT_FOUND || !is_changed(name, hash));
    let is_foreign =
        |name: &&String| !written.contains_key(name.as_str()) && out.join(name).exists();
    // A host's own page for wrong addresses serves as well.
    files.retain(|name, _| name != NOT_FOUND || !is_foreign(&name));
    let changed = written.iter().filter(|(name, hash)| is_changed(name, hash)).map(|(name, _)| {
        format!(
            "{} was changed after the last build, so nothing was written. Move or delete that \
             file, or choose another folder with --out.",
            out.join(name).display()
        )
    });
    let mut refusals = Vec::from_iter(changed);
    refusals.extend(files.keys().find(is_foreign).map(|name| refusal(out, name)));
    let deleted = deleted(out, &written, &files);
    let sheet = deleted.iter().find(|name| name.ends_with("-teacher.html") && !asks_for_sheets);
    refusals.extend(sheet.map(|name| {
        format!(
            "{} was deleted after the last build, so nothing was written. In course.toml, write \
             `teacher_sheets = false` to leave the sheets out, or `true` to publish them again.",
            out.join(name).display()
        )
    }));
    if !refusals.is_empty() {
        return Err(refusals);
    }
    write(out, &files, &written).map_err(|why| vec![why])?;
    let again = deleted.first().map(|name| {
        let more = if deleted.len() > 1 {
            format!(" and {} more", deleted.len() - 1)
        } else {
            String::new()
        };
        format!(
            "{}{more}: deleted after the last build, and now written again.",
            out.join(name).display()
        )
    });
    Ok(Vec::from_iter(again))
}

/// The files of the last build that are gone, and that this one has. An emptied folder has none.
fn deleted<'f>(out: &Path, written: &BTreeMap<&str, &str>, files: &'f Files) -> Vec<&'f String> {
    // A file without a hash may be from an interrupted build, which never wrote it.
    let was_written = |name: &str| written.get(name).is_some_and(|hash| !hash.is_empty());
    let is_gone = |name: &&String| was_written(name) && !out.join(name).exists();
    files.keys().filter(|_| out.join("index.html").exists()).filter(is_gone).collect()
}

fn write(out: &Path, files: &Files, written: &BTreeMap<&str, &str>) -> Result<(), String> {
    // The list comes first, so that the next build can finish an interrupted one.
    write_list(out, files.keys().cloned().chain(written.keys().map(|name| (*name).into())))?;
    write_files(out, files)?;
    for name in written.keys().filter(|name| !files.contains_key(**name)) {
        let file = out.join(name);
        // The file may be gone already, and its folder goes only when it is empty.
        let _ = fs::remove_file(&file);
        let _ = file.parent().map(fs::remove_dir);
    }
    write_list(
        out,
        files.iter().map(|(name, bytes)| format!("{name}\t{}", content_hash([&bytes[..]]))),
    )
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
