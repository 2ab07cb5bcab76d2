//! `cargo xtask build`: writes the page to a folder that any static host can serve.

use std::fs;
use std::path::Path;
use std::time::Instant;

use lockscope::site::files::{Files, about, read_folder, write_folder};
use lockscope::site::{Folder, Program, Site, bundle};

use crate::failure::Failure;
use crate::profile::Profile;
use crate::workspace::{concurrently, dev_page, dist, root, seconds, tested};
use crate::{evidence, prerequisites, previews, shrink, sizes, style_sheet, wasm};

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

/// Runs `cargo xtask bundle FILE` for `build.rs`. It writes nothing into the sources.
pub fn bundle_command(arguments: &[String]) -> Result<(), Failure> {
    let [file] = arguments else { return Err(Failure::Usage("bundle takes one file.".into())) };
    let mut base = assets(Profile::Install)?;
    let program = wasm::program(Profile::Install, &mut base)?;
    Ok(write_bundle(Path::new(file), base, &program)?)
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
    let (program, sites) = concurrently(
        || wasm::program(profile, &mut program_files),
        || {
            let assets = assets(profile)?;
            let built_in = Folder::Disk(root().join("lessons"));
            let site = |(lessons, _): &(&str, _)| {
                Site::new(assets.clone(), &Folder::Disk(root().join(lessons)), &built_in)
            };
            Ok::<_, String>((pages.iter().map(site).collect::<Result<Vec<_>, _>>()?, assets))
        },
    );
    let (program, (sites, mut base)) = (program?, sites?);
    for (mut site, (_, folder)) in sites.into_iter().zip(pages) {
        site.warnings.iter().for_each(|warning| eprintln!("{warning}"));
        site.files.extend(program_files.clone());
        let is_published = *folder == dist();
        if is_published {
            previews::add(&site.lessons, &mut site.files)?;
        }
        // An author who builds again must see the change at the first reload.
        site.finish(&program, profile == Profile::Release)?;
        write_folder(folder, &site.files)?;
        if is_published {
            print!("{}", sizes::table(&program, &site.lessons, &site.files));
        }
        println!("Wrote {} in {}.", folder.display(), seconds(start.elapsed()));
    }
    base.append(&mut program_files);
    write_bundle(&root().join(bundle::IN_A_CLONE), base, &program)
}

/// The base of every site, without the program.
fn assets(profile: Profile) -> Result<Files, String> {
    let mut files = Files::new();
    read_folder(&root().join("static"), "", &mut files)?;
    style_sheet::join(&mut files)?;
    shrink::minify(profile, &mut files)?;
    evidence::pages(&mut files)?;
    let template = root().join("index.html");
    files.insert("index.html".into(), fs::read(&template).map_err(about(&template))?);
    Ok(files)
}

fn write_bundle(path: &Path, mut base: Files, program: &Program) -> Result<(), String> {
    program.store(&mut base);
    let mut files: Files =
        base.into_iter().map(|(name, bytes)| (format!("{}{name}", bundle::BASE), bytes)).collect();
    for folder in [bundle::LESSONS, bundle::DOCS] {
        read_folder(&root().join(folder), folder, &mut files)?;
    }
    fs::write(path, bundle::join(&files)).map_err(about(path))
}
