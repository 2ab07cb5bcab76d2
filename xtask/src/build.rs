//! `cargo xtask build`: writes the page to a folder that any static host can serve.

use std::path::Path;
use std::time::Instant;

use crate::failure::Failure;
use crate::files::{Files, read_folder, write_folder};
use crate::wasm::Profile;
use crate::workspace::{concurrently, dev_page, dist, root, seconds, tested};
use crate::{evidence, index_page, lessons, prerequisites, sizes, style_sheet, wasm};

const RELEASED_LESSONS: &str = "tests/released/lessons";

/// Runs the subcommand.
pub fn command(arguments: &[String]) -> Result<(), Failure> {
    match arguments {
        [] => Ok(release()?),
        [flag] if flag == "--dev" => {
            Ok(build(Profile::Dev, &[("lessons", &dev_page()), (RELEASED_LESSONS, &tested())])?)
        }
        _ => Err(Failure::Usage(format!(
            "build takes only --dev, but got \"{}\".",
            arguments.join(" ")
        ))),
    }
}

/// Writes `dist/`, and the same page with released lessons for the browser tests.
pub fn release() -> Result<(), String> {
    build(Profile::Release, &[("lessons", &dist()), (RELEASED_LESSONS, &tested())])
}

/// Builds the program, and writes one page for each pair of a lesson folder and an output folder.
/// A compile error or a wrong lesson leaves the output folders as they were.
pub fn build(profile: Profile, pages: &[(&str, &Path)]) -> Result<(), String> {
    let start = Instant::now();
    prerequisites::wasm_target()?;
    let mut program_files = Files::new();
    let (program, contents) = concurrently(
        || wasm::program(profile, &mut program_files),
        || pages.iter().map(|(lessons, _)| content(lessons)).collect::<Result<Vec<_>, _>>(),
    );
    let program = program?;
    for ((views, mut files), (_, folder)) in contents?.into_iter().zip(pages) {
        files.extend(program_files.clone());
        index_page::add(&program, &views, &mut files)?;
        write_folder(folder, &files)?;
        if *folder == dist() {
            print!("{}", sizes::table(&files));
        }
        println!("Wrote {} in {}.", folder.display(), seconds(start.elapsed()));
    }
    Ok(())
}

/// The start page's views for a lesson folder, and every file that does not depend on the program.
fn content(folder: &str) -> Result<(String, Files), String> {
    let mut files = Files::new();
    let mut lessons = lessons::pack_lessons(&root().join(folder), &mut files)?;
    read_folder(&root().join("static"), "", &mut files)?;
    style_sheet::join(&mut files)?;
    lessons::pages(&lessons, &mut files)?;
    // The start page lists only the newest editions.
    lessons.retain(|lesson| lesson.newest_edition.is_none());
    evidence::pages(&mut files)?;
    Ok((index_page::views(&root().join(folder), &lessons)?, files))
}
