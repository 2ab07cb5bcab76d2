//! Checks a single configuration file of a site, whatever the file is called.

use lockscope_lesson::FileKind;

use super::folder::Folder;
use super::{index_page, terms, tools};

/// Checks a course file, terms, interview questions or an advisor's file.
///
/// # Errors
/// The file's first mistake.
pub fn check_file(
    kind: FileKind,
    folder: &Folder,
    name: &str,
    built_in: &Folder,
) -> Result<(), String> {
    match kind {
        FileKind::Course => index_page::course_in(folder, name).map(drop),
        FileKind::Terms => terms::read_file(folder, name).map(drop),
        _ => tools::check_file(kind, folder, name, built_in),
    }
}
