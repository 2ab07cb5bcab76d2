//! What the program carries: the base of every site, the lessons and the manual.

use std::borrow::Cow;
use std::fs;
use std::path::{Path, PathBuf};
use std::sync::OnceLock;

use lockscope_lesson::id_of_stem;
use lockscope_site::{Base, Compiled, Folder, TRANSCRIPTS, bundle};

/// The program's bundle. It is empty in a program that was built in a clone.
pub static BUNDLE: OnceLock<&[u8]> = OnceLock::new();

/// Where `cargo xtask serve` leaves the unoptimised page.
const DEV_BUNDLE: &str = "target/dev.bundle";

/// The clone in which the program was built. This package lies two folders below it.
fn clone() -> &'static Path {
    let package = Path::new(env!("CARGO_MANIFEST_DIR"));
    package.ancestors().nth(2).unwrap_or(package)
}

fn carried() -> Option<&'static [u8]> {
    BUNDLE.get().copied().filter(|bundle| !bundle.is_empty())
}

fn folder(name: &str) -> Folder {
    match carried() {
        Some(carried) => Folder::Bundled(bundle::folder(carried, name)),
        None => Folder::Disk(clone().join(name)),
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

/// The base and the page of a site that others will visit. A clone may not have built its page yet,
/// and can still tell an author what is wrong with a folder.
pub fn for_publishing() -> (Result<Base, String>, Result<Compiled, String>) {
    let read = || fs::read(clone().join(bundle::IN_A_CLONE)).unwrap_or_default().into();
    let bundle = carried().map_or_else(read, Cow::Borrowed);
    let Some(compiled) = Compiled::of_bundle(&bundle) else {
        let clone = clone().display();
        return (
            live_base(),
            Err(format!("The page is not built yet. Run `cargo xtask build` in {clone}.")),
        );
    };
    (Base::of_bundle(&bundle), Ok(compiled))
}

/// The base for `check` and `serve`. In a clone, it has the scripts and styles as they are now.
pub fn live_base() -> Result<Base, String> {
    carried().map_or_else(|| Base::of_clone(clone()), Base::of_bundle)
}

/// The notices of the dependencies. Each site has the same file.
pub fn notices() -> Result<String, String> {
    let base = live_base()?;
    let text = base.file("third-party-notices.txt").ok_or("This build lacks its notices.")?;
    Ok(String::from_utf8_lossy(text).into())
}

/// The page for `serve`. In a clone, it is that of the last build, if there was one.
pub fn newest_page() -> Compiled {
    let last_build = || {
        let written = |file: &PathBuf| fs::metadata(file).and_then(|facts| facts.modified()).ok();
        Compiled::of_bundle(&fs::read(built_bundles().into_iter().max_by_key(written)?).ok()?)
    };
    carried().map_or_else(last_build, Compiled::of_bundle).unwrap_or_default()
}

/// Whether this is a clone in which no page has been built yet.
pub fn lacks_page() -> bool {
    carried().is_none() && !built_bundles().iter().any(|file| file.exists())
}

fn built_bundles() -> [PathBuf; 2] {
    [DEV_BUNDLE, bundle::IN_A_CLONE].map(|name| clone().join(name))
}

/// The files and folders that `serve` reads in a clone. What a program carries never changes.
pub fn changing_places() -> Vec<PathBuf> {
    let names =
        ["index.html", "static", bundle::LESSONS, TRANSCRIPTS, DEV_BUNDLE, bundle::IN_A_CLONE];
    if carried().is_some() { Vec::new() } else { names.map(|name| clone().join(name)).into() }
}
