//! `cargo xtask package`: makes the files of a release.

use std::env::consts::{ARCH, EXE_SUFFIX, OS};
use std::fs::{self, File};
use std::io::Write as _;
use std::path::Path;

use lockscope::site::files::{Files, about, read_folder, write_folder};
use serde_json::json;
use zip::ZipWriter;
use zip::write::SimpleFileOptions;

use crate::failure::Failure;
use crate::workspace::{compile_with_bundle, dist, npm, root, run};
use crate::{build, prerequisites};

const VERSION: &str = env!("CARGO_PKG_VERSION");
const SITE_README: &str = include_str!("../site-readme.txt");
const PROGRAM_README: &str = include_str!("../program-readme.txt");

/// Runs the subcommand.
pub fn command(arguments: &[String]) -> Result<(), Failure> {
    let with_program = match arguments {
        [] => true,
        [flag] if flag == "--site" => false,
        _ => return Err(Failure::Usage("package takes only --site.".into())),
    };
    // Without them, a release would be larger and have no link previews.
    prerequisites::build_packages()?;
    build::release()?;
    let out = root().join("target/packages");
    if out.exists() {
        fs::remove_dir_all(&out).map_err(about(&out))?;
    }
    fs::create_dir_all(&out).map_err(about(&out))?;
    let mut site = with_licences(SITE_README)?;
    read_folder(&dist(), "", &mut site)?;
    write_zip(&out, &format!("lockscope-site-{VERSION}"), &site)?;
    write_npm_package(&out, site)?;
    if with_program {
        write_zip(&out, &format!("lockscope-{VERSION}-{OS}-{ARCH}"), &program()?)?;
    }
    println!("The packages are in {}.", out.display());
    Ok(())
}

fn with_licences(readme: &str) -> Result<Files, String> {
    let mut files = Files::from([("README.txt".into(), readme.into())]);
    for name in ["LICENSE-APACHE", "LICENSE-MIT"] {
        let path = root().join(name);
        files.insert(name.into(), fs::read(&path).map_err(about(&path))?);
    }
    Ok(files)
}

/// The program for this machine, with its manual.
fn program() -> Result<Files, String> {
    let binary = compile_with_bundle(&["--release"])?;
    let mut files = with_licences(PROGRAM_README)?;
    files.insert(format!("lockscope{EXE_SUFFIX}"), fs::read(&binary).map_err(about(&binary))?);
    // The pages link to each other and to the lessons by their paths in the repository.
    for folder in ["docs/", "lessons/"] {
        read_folder(&root().join(folder), folder, &mut files)?;
    }
    Ok(files)
}

/// Writes `NAME.zip`, which unpacks into the folder `NAME`.
fn write_zip(out: &Path, name: &str, files: &Files) -> Result<(), String> {
    let path = out.join(format!("{name}.zip"));
    let write = || -> std::io::Result<()> {
        let mut zip = ZipWriter::new(File::create(&path)?);
        for (file, bytes) in files {
            let mode = if file == "lockscope" { 0o755 } else { 0o644 };
            zip.start_file(
                format!("{name}/{file}"),
                SimpleFileOptions::default().unix_permissions(mode),
            )?;
            zip.write_all(bytes)?;
        }
        Ok(zip.finish().map(drop)?)
    };
    write().map_err(about(&path))
}

fn write_npm_package(out: &Path, mut site: Files) -> Result<(), String> {
    let manifest = json!({
        "name": "lockscope-site",
        "version": VERSION,
        "description": "Lockscope as static files: lessons on distributed locks that run in the browser.",
        "license": env!("CARGO_PKG_LICENSE"),
    });
    site.insert("package.json".into(), format!("{manifest:#}\n").into());
    let folder = root().join("target/npm-package");
    write_folder(&folder, &site)?;
    run(npm().args(["pack", "--silent", "--pack-destination"]).arg(out).current_dir(folder))
}

#[cfg(test)]
mod tests {
    use std::io::Read as _;

    use super::*;

    #[test]
    fn a_zip_unpacks_into_one_folder_with_a_program_that_runs() {
        let out = std::env::temp_dir();
        let name = format!("lockscope-zip-{}", std::process::id());
        let files = [("docs/a.md", "words"), ("lockscope", "code")];
        write_zip(&out, &name, &files.map(|(file, text)| (file.into(), text.into())).into())
            .unwrap();
        let path = out.join(format!("{name}.zip"));
        let mut zip = zip::ZipArchive::new(File::open(&path).unwrap()).unwrap();
        for ((file, text), mode) in files.into_iter().zip([0o644, 0o755]) {
            let (mut entry, mut read) =
                (zip.by_name(&format!("{name}/{file}")).unwrap(), String::new());
            entry.read_to_string(&mut read).unwrap();
            assert_eq!((read.as_str(), entry.unix_mode().unwrap() & 0o777), (text, mode));
        }
        fs::remove_file(path).unwrap();
    }
}
