//! `cargo xtask build`: writes the page to a folder that any static host can serve.

use std::path::Path;
use std::time::Instant;

use lockscope::documents::Course;
use lockscope::lesson::Lesson;

use crate::boot_tags::{self, Release};
use crate::failure::Failure;
use crate::files::{Files, read_folder, write_folder};
use crate::scripts::{self, Imports};
use crate::tools::{self, Tools};
use crate::wasm::Profile;
use crate::workspace::{concurrently, dev_page, dist, root, seconds, tested};
use crate::{
    evidence, index_page, lessons, offline, prerequisites, previews, shrink, sizes, style_sheet,
    wasm,
};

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
        || {
            pages
                .iter()
                .map(|(lessons, _)| content(profile, lessons))
                .collect::<Result<Vec<_>, _>>()
        },
    );
    let program = program?;
    for (content, (_, folder)) in contents?.into_iter().zip(pages) {
        let Content { mut files, lessons, course, tools, imports } = content;
        files.extend(program_files.clone());
        let is_published = *folder == dist();
        if is_published {
            previews::add(&lessons, &mut files)?;
        }
        // An author who builds again must see the change at the first reload.
        let offline = profile == Profile::Release;
        let address = course.address.as_deref();
        let release = Release {
            program: &program,
            imports: &imports,
            lessons: &lessons,
            tools: &tools,
            address,
            offline,
        };
        let id = boot_tags::write(&release, &mut files)?;
        if offline {
            offline::list_release(&id, &imports, &mut files)?;
        }
        write_folder(folder, &files)?;
        if is_published {
            print!("{}", sizes::table(&program, &lessons, &files));
        }
        println!("Wrote {} in {}.", folder.display(), seconds(start.elapsed()));
    }
    Ok(())
}

/// Everything of a site that does not depend on the program.
struct Content {
    files: Files,
    /// The newest edition of each lesson.
    lessons: Vec<Lesson>,
    course: Course,
    tools: Tools,
    imports: Imports,
}

fn content(profile: Profile, folder: &str) -> Result<Content, String> {
    let (folder, mut files) = (root().join(folder), Files::new());
    let mut lessons = lessons::pack_lessons(&folder, &mut files)?;
    read_folder(&root().join("static"), "", &mut files)?;
    style_sheet::join(&mut files)?;
    if profile == Profile::Release {
        shrink::minify(&mut files)?;
    }
    let imports = scripts::version_imports(&mut files);
    lessons::pages(&lessons, &mut files)?;
    lessons.retain(|lesson| lesson.newest_edition.is_none());
    evidence::pages(&mut files)?;
    let course = index_page::course(&folder, &lessons)?;
    let tools = tools::add(&folder, &lessons, &mut files)?;
    index_page::add(&course, &lessons, &tools.all, &mut files)?;
    Ok(Content { files, lessons, course, tools, imports })
}
