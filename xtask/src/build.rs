//! `cargo xtask build`: writes the site to a folder that any static host can serve.

use std::path::{Path, PathBuf};
use std::process::Command;
use std::time::Instant;

use crate::failure::Failure;
use crate::profile::Profile;
use crate::workspace::{dev_page, dist, program, root, run, seconds, tested};
use crate::{bundle, cargo_build, prerequisites};

const RELEASED_LESSONS: &str = "tests/released/lessons";

/// Runs the subcommand.
pub fn command(arguments: &[String]) -> Result<(), Failure> {
    match arguments {
        [] => Ok(build(Profile::Release)?),
        [flag] if flag == "--dev" => Ok(build(Profile::Dev)?),
        _ => Err(Failure::Usage(format!(
            "build takes only --dev, but got \"{}\".",
            arguments.join(" ")
        ))),
    }
}

/// Compiles the page, and writes the sites.
pub fn build(profile: Profile) -> Result<(), String> {
    let start = Instant::now();
    bundle::write(profile)?;
    let folder = write_sites(profile, &[])?;
    println!("Wrote {} in {}.", folder.display(), seconds(start.elapsed()));
    Ok(())
}

/// Writes the site of the last bundle, and the same site with released lessons for the browser tests.
/// Returns the folder of the first. `options` are cargo's, for the program that writes pages.
pub fn write_sites(profile: Profile, options: &[&str]) -> Result<PathBuf, String> {
    let writer = cargo_build::binary("lockscope-pages", options)?;
    let write = |what: &str, lessons: &str, out: &Path| {
        let mut command = program(&writer);
        command.arg(what).arg(profile.bundle()).arg(lessons).arg(out);
        command
    };
    // The unoptimised program is too large to save after each build.
    let (folder, kind, previews) = match profile {
        Profile::Dev => (dev_page(), "online", None),
        _ => (dist(), "offline", previews(|out| write("previews", "lessons", out))?),
    };
    run(write("site", "lessons", &folder).arg(kind).args(previews))?;
    run(write("site", RELEASED_LESSONS, &tested()).arg(kind))?;
    Ok(folder)
}

/// The folder of the pictures that a chat shows for a link to a lesson, if Node.js is there to draw them.
/// Link previews take no SVG.
fn previews(write_svg: impl Fn(&Path) -> Command) -> Result<Option<PathBuf>, String> {
    if let Err(reason) = prerequisites::build_packages() {
        println!("Link previews get no pictures: {reason}");
        return Ok(None);
    }
    let folder = root().join("target/previews");
    run(&mut write_svg(&folder))?;
    run(program("node").arg("xtask/previews.mjs").arg(&folder))?;
    Ok(Some(folder))
}
