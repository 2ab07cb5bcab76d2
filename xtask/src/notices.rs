//! `cargo xtask notices`: lets cargo-about collect the licences of all crates that Lockscope ships.
//!
//! The result is committed, so that building needs no further tool. The stage `notices` compares its
//! crates with those that cargo resolves.

use std::collections::BTreeSet;
use std::fs;
use std::path::{Path, PathBuf};

use crate::failure::Failure;
use crate::files::about;
use crate::workspace::{cargo, root, run, run_lines, shown};

/// The file's name in a site and in a zip.
pub const NAME: &str = "third-party-notices.txt";
/// Those of the page and of the released programs.
const TARGETS: [&str; 5] = [
    "wasm32-unknown-unknown",
    "x86_64-unknown-linux-gnu",
    "aarch64-unknown-linux-gnu",
    "aarch64-apple-darwin",
    "x86_64-pc-windows-msvc",
];
/// In `xtask/notices/template.hbs`, this begins a crate's line, and a tab comes before its manifest's path.
const CRATE: &str = "  crate ";
/// There, this line begins the section of a licence.
const RULE: &str = "==============================================================================";

pub fn path() -> PathBuf {
    root().join("static").join(NAME)
}

/// Runs the subcommand.
pub fn command(arguments: &[String]) -> Result<(), Failure> {
    if !arguments.is_empty() {
        return Err(Failure::Usage("notices takes no arguments.".into()));
    }
    let generate = [
        "about",
        "generate",
        "--fail",
        "--offline",
        "--workspace",
        "--all-features",
        "--config=xtask/notices/about.toml",
        "xtask/notices/template.hbs",
    ];
    run(cargo().arg("fetch"))?;
    let (lines, shipped) = (lines_of_cargo(&generate)?, shipped_crates()?);
    let (mut text, mut appendix) = (String::new(), BTreeSet::new());
    // The workspace also has macros and build tools, of which nothing is shipped.
    for section in lines.chunk_by(|_, next| next != RULE) {
        let mut kept = String::new();
        for line in section {
            match line.strip_prefix(CRATE).and_then(|entry| entry.split_once('\t')) {
                Some((name, manifest)) if shipped.contains(name) => {
                    kept += &format!("{CRATE}{name}\n");
                    let notice = notice_beside(Path::new(manifest));
                    appendix.extend(notice.map(|notice| {
                        format!("{RULE}\nThe NOTICE of {name}\n\n{}\n", notice.trim())
                    }));
                }
                Some(_) => {}
                None => kept += &format!("{}\n", line.trim_end()),
            }
        }
        let is_preface = text.is_empty();
        text.extend((is_preface || kept.contains(CRATE)).then_some(kept));
    }
    text.extend(appendix);
    // A crate without a licence file gets the licence's standard text.
    let text = text.replace("<year> <copyright holders>", "the authors of these crates");
    Ok(fs::write(path(), text).map_err(about(&path()))?)
}

/// The Apache licence asks for this file too, and cargo-about does not collect it.
fn notice_beside(manifest: &Path) -> Option<String> {
    let names = ["NOTICE", "NOTICE.txt", "NOTICE.TXT", "NOTICE.md"];
    names.iter().find_map(|name| fs::read_to_string(manifest.with_file_name(name)).ok())
}

/// Fails unless the notices name exactly the shipped crates, in their versions.
pub fn check() -> Result<(), String> {
    let text = fs::read_to_string(path()).map_err(about(&path()))?;
    let listed = text.lines().filter_map(|line| line.strip_prefix(CRATE)).map(String::from);
    let differing = &BTreeSet::from_iter(listed) ^ &shipped_crates()?;
    if differing.is_empty() {
        return Ok(());
    }
    Err(format!("static/{NAME} is out of date for {differing:?}. Run `cargo xtask notices`."))
}

/// Each as `serde v1.0.228`.
fn shipped_crates() -> Result<BTreeSet<String>, String> {
    let tree = lines_of_cargo(&[
        "tree",
        "--workspace",
        "--exclude=xtask*",
        "--all-features",
        "--edges=normal,no-proc-macro",
        "--prefix=none",
    ])?;
    // A bracket marks a repetition, or the path of one of Lockscope's own crates.
    Ok(tree.into_iter().filter(|line| !line.is_empty() && !line.contains('(')).collect())
}

fn lines_of_cargo(arguments: &[&str]) -> Result<Vec<String>, String> {
    let (mut command, mut lines) = (cargo(), Vec::new());
    command.args(arguments).args(TARGETS.map(|target| format!("--target={target}")));
    let has_passed = run_lines(&mut command, |line| lines.push(line.to_owned()))?;
    if has_passed { Ok(lines) } else { Err(format!("`{}` failed.", shown(&command))) }
}
