//! Folds a student's many files that are no homework, such as a zipped project, into one entry.

use lockscope_core::sim::{Set, Table};

use crate::identity::Identity;
use crate::strings;
use crate::submission::HandedIn;

/// Up to this many keep their own rows, because their names tell the teacher what went wrong.
const MOST_SHOWN: usize = 3;

/// The files, with one entry for each folder or archive that holds many strays of one student.
pub(crate) fn folded(files: &[HandedIn]) -> Vec<HandedIn> {
    let shared = shared_folders(files);
    let mut strays: Table<&str, Vec<&HandedIn>> = Table::default();
    let mut all = Vec::new();
    for one in files {
        if is_stray(one) {
            let own = folders(&one.file).find(|folder| !shared.contains(folder));
            strays.entry(own.unwrap_or(&one.file)).or_default().push(one);
        } else {
            all.push(one.clone());
        }
    }
    for (folder, strays) in strays {
        if strays.len() <= MOST_SHOWN {
            all.extend(strays.into_iter().cloned());
            continue;
        }
        // Homework may hide in what was not read.
        let causes = strays.iter().filter_map(|one| one.content.as_ref().err());
        let is_plain =
            |why: &&String| [strings::NO_HOMEWORK, strings::EMPTY].contains(&why.as_str());
        let others = Set::from_iter(causes.filter(|why| !is_plain(why)).cloned());
        // An archive that was not read in full has an entry of its own.
        let inside = strays.iter().filter(|one| one.file != folder).count();
        let words = [strings::strays(inside)].into_iter().chain(others.iter().cloned());
        all.push(HandedIn::new(folder, Err(Vec::from_iter(words).join(" "))));
    }
    all
}

/// Damaged homework is no stray.
fn is_stray(file: &HandedIn) -> bool {
    file.content.as_ref().is_err_and(|why| why != strings::DAMAGED && why != strings::NEWER_FILE)
}

/// The folders and archives around a file, the outermost first.
fn folders(path: &str) -> impl Iterator<Item = &str> {
    path.match_indices('/').map(|(end, _)| &path[..end])
}

/// The folders with several names or accounts.
fn shared_folders(files: &[HandedIn]) -> Set<&str> {
    let (mut first, mut shared) = (Table::<&str, [String; 2]>::default(), Set::default());
    for HandedIn { file, content } in files {
        let name = content.as_ref().map_or("", |submission| &submission.name);
        let Identity { name, account, .. } = Identity::new(name, "", file);
        for folder in folders(file) {
            for (known, own) in first.entry(folder).or_default().iter_mut().zip([&name, &account]) {
                if known.is_empty() {
                    known.clone_from(own);
                } else if !own.is_empty() && known != own {
                    shared.insert(folder);
                }
            }
        }
    }
    shared
}
