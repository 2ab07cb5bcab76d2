//! `cargo xtask package`: makes the files of a release.

use std::env::consts::{ARCH, EXE_SUFFIX, OS};
use std::fs;
use std::path::Path;

use crate::failure::Failure;
use crate::files::{Files, about, below, read, read_folder, write_folder};
use crate::profile::Profile;
use crate::workspace::{cargo, dist, npm, program, root, run};
use crate::{build, cargo_build, notices, prerequisites};

const LICENCE: &str = env!("CARGO_PKG_LICENSE");
const VERSION: &str = env!("CARGO_PKG_VERSION");
/// `build.rs` and the key `include` in `Cargo.toml` name it too.
const PACKAGED_BUNDLE: &str = ".cargo/packaged.bundle";
/// The size limit of crates.io. The main crate, which includes the compiled page, is about half
/// that.
const MOST_CRATE_BYTES: usize = 10 * 1024 * 1024;
const SITE_README: &str = include_str!("../site-readme.txt");
const PROGRAM_README: &str = include_str!("../program-readme.txt");
/// Without it, the Windows program needs a library that comes with Visual Studio, and not with Windows.
const STATIC_C_RUNTIME: &str =
    "--config=target.'cfg(target_env=\"msvc\")'.rustflags=['-Ctarget-feature=+crt-static']";

/// Runs the subcommand.
pub fn command(arguments: &[String]) -> Result<(), Failure> {
    let with_program = match arguments {
        [] => true,
        [flag] if flag == "--site" => false,
        _ => return Err(Failure::Usage("package takes only --site.".into())),
    };
    // Without them, a release would be larger and have no link previews.
    prerequisites::build_packages()?;
    build::build(Profile::Release)?;
    let out = root().join("target/packages");
    write_folder(&out, &Files::new())?;
    let mut site = with_licences(SITE_README)?;
    site.append(&mut read_folder(&dist())?);
    write_zip(&out, &format!("lockscope-site-{VERSION}"), &site)?;
    write_npm_package(&out, site)?;
    if with_program {
        write_zip(&out, &format!("lockscope-{VERSION}-{OS}-{ARCH}"), &program_files()?)?;
        write_crates(&out)?;
    }
    println!("The packages are in {}.", out.display());
    Ok(())
}

fn with_licences(readme: &str) -> Result<Files, String> {
    let mut files = Files::from([("README.txt".into(), readme.into())]);
    for name in ["LICENSE-APACHE", "LICENSE-MIT"] {
        files.insert(name.into(), read(&root().join(name))?);
    }
    files.insert(notices::NAME.into(), read(&notices::path())?);
    Ok(files)
}

/// The program for this machine, with its manual.
fn program_files() -> Result<Files, String> {
    let binary = cargo_build::with_bundle(cargo().args(["build", "--release", STATIC_C_RUNTIME]))?;
    let mut files = with_licences(PROGRAM_README)?;
    files.insert(format!("lockscope{EXE_SUFFIX}"), read(&binary)?);
    // The pages link to each other and to the lessons by their paths in the repository.
    for folder in ["docs/", "lessons/"] {
        files.extend(below(folder, read_folder(&root().join(folder))?));
    }
    Ok(files)
}

/// Packages the workspace into `crates/`. The main crate carries the compiled page, so installing
/// it needs no WebAssembly target.
fn write_crates(out: &Path) -> Result<(), String> {
    let (bundle, target) = (root().join(PACKAGED_BUNDLE), root().join("target/crates"));
    fs::copy(Profile::Release.bundle(), &bundle).map_err(about(&bundle))?;
    // Git does not have the bundle. Verifying would compile the whole program once more.
    let options = ["--workspace", "--allow-dirty", "--no-verify", "--quiet", "--target-dir"];
    let private = ["xtask*", "lockscope-reader", "lockscope-sweeper", "lockscope-web"]
        .map(|name| ["--exclude", name]);
    write_folder(&target, &Files::new())?;
    let packaged = run(cargo().arg("package").args(options).arg(&target).args(private.concat()));
    fs::remove_file(&bundle).map_err(about(&bundle))?;
    packaged?;
    let mut crates = read_folder(&target.join("package"))?;
    crates.retain(|name, _| name.ends_with(".crate") && !name.contains('/'));
    if let Some((name, bytes)) = crates.iter().find(|(_, bytes)| bytes.len() > MOST_CRATE_BYTES) {
        let size = bytes.len();
        return Err(format!(
            "{name} has {size} bytes, but crates.io takes at most {MOST_CRATE_BYTES}."
        ));
    }
    write_folder(&out.join("crates"), &crates)
}

/// Writes `NAME.zip`, which unpacks into the folder `NAME`.
fn write_zip(out: &Path, name: &str, files: &Files) -> Result<(), String> {
    let (archive, folder) = (out.join(format!("{name}.zip")), root().join("target/zipped"));
    write_folder(&folder, files)?;
    let mut zip = program(cargo_build::release_tool()?);
    run(zip.arg("zip").arg(archive).arg(folder).args(files.keys()))
}

fn write_npm_package(out: &Path, mut site: Files) -> Result<(), String> {
    let manifest = format!(
        r#"{{
  "name": "lockscope-site",
  "version": "{VERSION}",
  "description": "Lockscope as static files: lessons on distributed locks that run in the browser.",
  "license": "{LICENCE}"
}}
"#
    );
    site.insert("package.json".into(), manifest.into());
    let folder = root().join("target/npm-package");
    write_folder(&folder, &site)?;
    run(npm().args(["pack", "--silent", "--pack-destination"]).arg(out).current_dir(folder))
}
