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
const TARGETS: [&str; 6] = [
    "wasm32-unknown-unknown",
    "x86_64-unknown-linux-gnu",
    "aarch64-unknown-linux-gnu",
    "aarch64-apple-darwin",
    "x86_64-apple-darwin",
    "x86_64-pc-windows-msvc",
];
/// The prefix of a crate's line in `xtask/notices/template.hbs`. The crate's name, manifest path
/// and authors follow, separated by tabs.
const CRATE: &str = "  crate ";
/// There, this line begins the section of a licence.
const RULE: &str = "==============================================================================";
/// The placeholder in a licence's standard text, which cargo-about falls back on if it does not
/// recognise a crate's licence file.
const NO_HOLDERS: &str = "<year> <copyright holders>";
/// The Apache licence requires shipping a crate's NOTICE file, and cargo-about does not collect it.
const NOTICE_FILES: [&str; 4] = ["NOTICE", "NOTICE.txt", "NOTICE.TXT", "NOTICE.md"];
const LICENCE_FILES: [&str; 4] = ["LICENSE-MIT", "license-mit", "LICENSE", "LICENSE.txt"];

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
        let lacks_holders = section.iter().any(|line| line.contains(NO_HOLDERS));
        for line in section {
            let fields = line.strip_prefix(CRATE).map(|entry| Vec::from_iter(entry.split('\t')));
            match fields.as_deref() {
                Some(&[name, manifest, authors]) if shipped.contains(name) => {
                    kept += &format!("{CRATE}{name}\n");
                    let mut append = |title: &str, text: &str| {
                        appendix
                            .insert(format!("{RULE}\nThe {title} of {name}\n\n{}\n", text.trim()))
                    };
                    if let Some(notice) = file_beside(manifest, &NOTICE_FILES) {
                        append("NOTICE", &notice);
                    }
                    match file_beside(manifest, &LICENCE_FILES) {
                        _ if !lacks_holders => {}
                        Some(licence) => {
                            append("licence", &licence);
                            kept += "    by the holders that its own licence names, at the end of this file\n";
                        }
                        None => kept += &format!("    by {}\n", credit(name, authors)),
                    }
                }
                Some(_) => {}
                None => kept += &format!("{}\n", line.trim_end()),
            }
        }
        let is_preface = text.is_empty();
        text.extend((is_preface || kept.contains(CRATE)).then_some(kept));
    }
    text.extend(appendix);
    let text = text.replace(NO_HOLDERS, "the authors who are named above");
    Ok(fs::write(path(), text).map_err(about(&path()))?)
}

/// Reads the first of the files `names` that exists next to a crate's manifest.
fn file_beside(manifest: &str, names: &[&str]) -> Option<String> {
    names.iter().find_map(|name| fs::read_to_string(Path::new(manifest).with_file_name(name)).ok())
}

/// The authors from a crate's manifest, or `the contributors to NAME` if it lists none.
fn credit(name: &str, authors: &str) -> String {
    match authors.trim_end_matches([';', ' ']) {
        "" => format!("the contributors to {name}"),
        listed => listed.into(),
    }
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
