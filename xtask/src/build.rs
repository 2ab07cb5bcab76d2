//! `cargo xtask build`: writes the page to a folder that any static host can serve.

use std::path::Path;
use std::time::Instant;

use crate::files::{Files, write_folder};
use crate::wasm::Profile;
use crate::workspace::{dist, root, seconds, tested};
use crate::{Failure, index_page, lessons, prerequisites, sizes, wasm};

/// Runs the subcommand.
pub fn command(arguments: &[String]) -> Result<(), Failure> {
    if let Some(argument) = arguments.first() {
        return Err(Failure::Usage(format!("build takes no arguments, but got \"{argument}\".")));
    }
    Ok(build(Profile::Release, &dist())?)
}

/// Builds the page and writes it to `folder`, replacing what is there only once everything has worked.
/// Beside it, the same page with the lessons of a released version: browser tests open that one, so that
/// they hold whatever becomes of today's lessons.
pub fn build(profile: Profile, folder: &Path) -> Result<(), String> {
    let start = Instant::now();
    prerequisites::wasm_target()?;
    let mut files = Files::new();
    let program = wasm::program(profile, &mut files)?;
    let with = |lessons: &str| -> Result<Files, String> {
        let mut files = files.clone();
        let lessons = lessons::pack_lessons(&root().join(lessons), &mut files)?;
        index_page::shell(&program, &lessons, &mut files)?;
        Ok(files)
    };
    let files = with("lessons")?;
    write_folder(folder, &files)?;
    write_folder(&tested(), &with("tests/released/lessons")?)?;
    if profile == Profile::Release {
        print!("{}", sizes::table(&files));
    }
    println!("Wrote {} in {}.", folder.display(), seconds(start.elapsed()));
    Ok(())
}
