//! Reads all files in and below a folder.

use std::fs::{self, File};
use std::io;
use std::path::Path;

use lockscope_homework::{HandedIn, is_clutter, strings, unpack};

/// `path` may also be one file.
pub fn collect(path: &Path) -> Result<Vec<HandedIn>, String> {
    let name = path.file_name().unwrap_or_default().to_string_lossy();
    let found = if path.is_dir() { folder(path, "") } else { file(path, &name) };
    found.map_err(|error| match error.kind() {
        io::ErrorKind::NotFound => format!("{}: there is no such folder or file", path.display()),
        _ => format!("{}: the system says: {error}", path.display()),
    })
}

fn file(path: &Path, name: &str) -> io::Result<Vec<HandedIn>> {
    Ok(unpack(name, File::open(path)?))
}

fn folder(path: &Path, prefix: &str) -> io::Result<Vec<HandedIn>> {
    let mut found = Vec::new();
    for entry in fs::read_dir(path)? {
        let entry = entry?;
        let (path, name) = (entry.path(), format!("{prefix}{}", entry.file_name().display()));
        // A link to a folder may lead in a circle, and a pipe may never end.
        let more = match entry.file_type() {
            _ if is_clutter(&name) => continue,
            Ok(kind) if kind.is_dir() => folder(&path, &format!("{name}/")).ok(),
            _ if path.is_file() => file(&path, &name).ok(),
            _ => None,
        };
        found.extend(
            more.unwrap_or_else(|| vec![HandedIn::new(&name, Err(strings::UNREADABLE.into()))]),
        );
    }
    Ok(found)
}
