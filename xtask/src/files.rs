//! Folders, held in memory.

use std::collections::BTreeMap;
use std::fs;
use std::hash::{DefaultHasher, Hash as _, Hasher as _};
use std::path::{Path, PathBuf};
use std::time::SystemTime;

/// File contents by their paths below a folder, with `/` between folders.
pub type Files = BTreeMap<String, Vec<u8>>;

/// Adds the path to a file system error.
pub fn about(path: &Path) -> impl FnOnce(std::io::Error) -> String {
    move |error| format!("{}: {error}.", path.display())
}

/// The content of one file.
pub fn read(path: &Path) -> Result<Vec<u8>, String> {
    fs::read(path).map_err(about(path))
}

/// The time of a file's last change, if the file exists.
pub fn modified(path: &Path) -> Option<SystemTime> {
    fs::metadata(path).and_then(|facts| facts.modified()).ok()
}

/// The names and paths of all files below a folder, except hidden files and links.
pub fn list(folder: &Path) -> Result<BTreeMap<String, PathBuf>, String> {
    let mut found = BTreeMap::new();
    for entry in fs::read_dir(folder).map_err(about(folder))? {
        let entry = entry.map_err(about(folder))?;
        let (name, path) = (entry.file_name().to_string_lossy().into_owned(), entry.path());
        if name.starts_with('.') || path.is_symlink() {
            continue;
        }
        if path.is_dir() {
            found.extend(
                list(&path)?.into_iter().map(|(below, path)| (format!("{name}/{below}"), path)),
            );
        } else {
            found.insert(name, path);
        }
    }
    Ok(found)
}

/// Reads all files below a folder.
pub fn read_folder(folder: &Path) -> Result<Files, String> {
    list(folder)?.into_iter().map(|(name, path)| Ok((name, read(&path)?))).collect()
}

/// The files with `prefix` before each name.
pub fn below(prefix: &str, files: Files) -> impl Iterator<Item = (String, Vec<u8>)> {
    files.into_iter().map(move |(name, bytes)| (format!("{prefix}{name}"), bytes))
}

/// Replaces the contents of `folder` with `files`.
pub fn write_folder(folder: &Path, files: &Files) -> Result<(), String> {
    if folder.exists() {
        fs::remove_dir_all(folder).map_err(about(folder))?;
    }
    fs::create_dir_all(folder).map_err(about(folder))?;
    for (name, bytes) in files {
        let path = folder.join(name);
        let parent = path.parent().unwrap_or(folder);
        fs::create_dir_all(parent).map_err(about(parent))?;
        fs::write(&path, bytes).map_err(about(&path))?;
    }
    Ok(())
}

/// Sixteen hexadecimal digits that change with the files.
pub fn hash(files: &Files) -> String {
    let mut hasher = DefaultHasher::new();
    files.hash(&mut hasher);
    format!("{:016x}", hasher.finish())
}
