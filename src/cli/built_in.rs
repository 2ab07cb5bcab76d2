//! What the program carries: the base of every site, the lessons and the manual.

use std::fs;
use std::path::Path;
use std::sync::OnceLock;

use lockscope_lesson::id_of_stem;
use lockscope_site::files::Files;
use lockscope_site::{Folder, Program, bundle};

/// The program's bundle. It is empty in a program that was built in a clone.
pub static BUNDLE: OnceLock<&[u8]> = OnceLock::new();

const CLONE: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../..");

fn carried() -> Option<&'static [u8]> {
    BUNDLE.get().copied().filter(|bundle| !bundle.is_empty())
}

fn folder(name: &str) -> Folder {
    match carried() {
        Some(carried) => Folder::Bundled(bundle::folder(carried, name)),
        None => Folder::Disk(Path::new(CLONE).join(name)),
    }
}

/// The lessons of Lockscope.
pub fn lessons() -> Folder {
    folder(bundle::LESSONS)
}

/// The id and the file of each lesson and case, in their newest editions.
pub fn lesson_files(lessons: &Folder) -> Vec<(String, String)> {
    let files = lessons.list().unwrap_or_default().lessons.into_iter();
    let id = |file: &str| Some(id_of_stem(Path::new(file).file_stem()?.to_str()?).to_owned());
    let newest = files.filter(|file| !file.starts_with("earlier/"));
    newest.filter_map(|file| Some((id(&file)?, file))).collect()
}

/// The pages of the manual.
pub fn docs() -> Folder {
    folder(bundle::DOCS)
}

/// The base of a site, and the program in it.
pub fn base() -> Result<(Files, Program), String> {
    let mut base = match carried() {
        Some(carried) => bundle::folder(carried, bundle::BASE),
        None => {
            let built = fs::read(Path::new(CLONE).join(bundle::IN_A_CLONE)).unwrap_or_default();
            bundle::folder(&built, bundle::BASE)
        }
    };
    let missing = || format!("The page is not built yet. Run `cargo xtask build` in {CLONE}.");
    let program = Program::take(&mut base).ok_or_else(missing)?;
    Ok((base, program))
}
