//! Finds out which files have changed, by their lengths and times.

use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};
use std::time::SystemTime;

use lockscope_site::Folder;

/// The kinds of file that a site can use, besides lessons. A log in the folder must not start a build.
const USED: [&str; 5] = [".toml", ".css", ".js", ".mjs", ".svg"];

/// The state of the files that a site is made of.
#[derive(Clone, PartialEq)]
pub struct Stamps(BTreeMap<PathBuf, Option<(u64, SystemTime)>>);

impl Stamps {
    /// Looks at these files, and at those in these folders that a site can use.
    pub fn of(places: &[PathBuf]) -> Stamps {
        let stamp = |file: &Path| {
            let facts = fs::metadata(file).ok()?;
            Some((facts.len(), facts.modified().ok()?))
        };
        let files = places.iter().flat_map(|place| files_of(place));
        Stamps(files.map(|file| (file.clone(), stamp(&file))).collect())
    }

    /// Whether a file was different, or missing, at an earlier time.
    pub fn has_changed(&self, file: &Path, earlier: &Stamps) -> bool {
        self.0.get(file) != earlier.0.get(file)
    }
}

fn files_of(place: &Path) -> Vec<PathBuf> {
    let folder = Folder::Disk(place.into());
    let Ok(listing) = folder.list() else { return vec![place.into()] };
    let unlisted = ["course.toml", "playground.toml", "terms.toml", "quiz.toml"]
        .into_iter()
        .filter_map(|n| folder.spelling(n));
    let used = listing.others.into_iter().filter(|name| USED.iter().any(|end| name.contains(end)));
    let names = listing.lessons.into_iter().chain(used).chain(unlisted);
    names.map(|name| place.join(name)).collect()
}
