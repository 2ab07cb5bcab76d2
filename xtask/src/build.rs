//! `cargo xtask build`: writes the site to a folder that any static host can serve.

use std::path::{Path, PathBuf};
use std::process::Command;
use std::time::Instant;

use crate::failure::Failure;
use crate::profile::Profile;
use crate::workspace::{dev_page, dist, program, root, run, seconds, tested};
use crate::{bundle, cargo_build, prerequisites};

const RELEASED_LESSONS: &str = "tests/released/lessons";

/// Whether a browser saves a site.
#[derive(Clone, Copy)]
pub enum Caching {
    /// It saves nothing.
    Online,
    /// It saves all files after its first use.
    Offline,
}

impl Caching {
    /// The unoptimised program is too large to save after each build.
    pub fn of(profile: Profile) -> Caching {
        if profile == Profile::Dev { Caching::Online } else { Caching::Offline }
    }
}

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
    let writer = cargo_build::binary("lockscope-pages")?;
    let folder = write_site(profile, &writer)?;
    write_tested_site(profile, &writer)?;
    println!("Wrote {} in {}.", folder.display(), seconds(start.elapsed()));
    Ok(())
}

/// Lets `lockscope-pages` write the site of the last bundle, and returns its folder.
pub fn write_site(profile: Profile, writer: &Path) -> Result<PathBuf, String> {
    let folder = if profile == Profile::Dev { dev_page() } else { dist() };
    write_site_to(&folder, profile, Caching::of(profile), writer)?;
    Ok(folder)
}

/// Like [`write_site`], into any folder.
pub fn write_site_to(
    folder: &Path,
    profile: Profile,
    caching: Caching,
    writer: &Path,
) -> Result<(), String> {
    let previews = if profile == Profile::Dev { None } else { previews(profile, writer)? };
    run(site(profile, caching, writer, "lessons", folder).args(previews))
}

/// Writes the same site with released lessons, for the browser tests.
pub fn write_tested_site(profile: Profile, writer: &Path) -> Result<(), String> {
    run(&mut site(profile, Caching::of(profile), writer, RELEASED_LESSONS, &tested()))
}

fn site(profile: Profile, caching: Caching, writer: &Path, lessons: &str, out: &Path) -> Command {
    let kind = match caching {
        Caching::Online => "online",
        Caching::Offline => "offline",
    };
    let mut command = program(writer);
    command.arg("site").arg(profile.bundle()).arg(lessons).arg(out).arg(kind);
    command
}

/// The folder of the pictures that a chat shows for a link to a lesson, if Node.js is there to draw them.
/// Link previews take no SVG.
fn previews(profile: Profile, writer: &Path) -> Result<Option<PathBuf>, String> {
    if let Err(reason) = prerequisites::build_packages() {
        println!("Link previews get no pictures: {reason}");
        return Ok(None);
    }
    let folder = root().join("target/previews");
    run(program(writer).arg("previews").arg(profile.bundle()).arg("lessons").arg(&folder))?;
    run(program("node").arg("xtask/previews.mjs").arg(&folder))?;
    Ok(Some(folder))
}
