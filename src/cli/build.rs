//! `lockscope build`: writes a static site from a folder of lessons.

use std::fs;
use std::path::{Component, Path};

use lockscope_site::Outline;
use lockscope_site::files::{Files, write_files};

use super::args::Args;
use super::output::Report;
use super::shell::quoted;
use super::site_source::{SiteSource, add_unsaid};
use super::{built_in, check};

/// The text for `--help`.
pub const HELP: &str = "\
lockscope build [FOLDER] [--out SITE]

Checks the lessons in FOLDER, and writes a site that any static web server can host.
Without a FOLDER, the site has the built-in lessons.

  --out SITE    The folder to write. The command replaces only files that it wrote itself. [site]

Exit code: 0 the site is written; 1 a lesson is wrong, and nothing is written; 2 bad usage.
";

/// The file in which a site lists its files, so that the next build knows which ones it may remove.
const WRITTEN: &str = ".lockscope-files";

/// Runs the command.
pub fn command(arguments: &[&str]) -> Report {
    let parsed = Args::parse(arguments, &["--out"]).and_then(|args| {
        Ok((SiteSource::of(&args, "build")?, args.one("--out")?.unwrap_or("site")))
    });
    let (source, out) = match parsed {
        Ok((source, out)) => (source, Path::new(out)),
        Err(message) => return Report::usage(message),
    };
    let (base, compiled) = match built_in::for_publishing() {
        Ok(built) => built,
        Err(message) => return Report::refused(vec![message]),
    };
    let outline = source.outline(base);
    let mut errors =
        source.to_check(outline.as_ref().ok()).map(check::problems).unwrap_or_default();
    let site = outline.and_then(Outline::write).and_then(|mut site| {
        site.files.extend(compiled.files);
        site.finish(&compiled.program, true).map(|()| site)
    });
    add_unsaid(site.as_ref().err().map(String::as_str), &mut errors);
    let Some(site) = site.ok().filter(|_| errors.is_empty()) else {
        errors.push("The site was not written. Fix the lessons, then build again.".into());
        return Report { errors, code: 1, ..Report::default() };
    };
    if let Err(message) = replace(out, &site.files) {
        return Report::refused(vec![message]);
    }
    let (lessons, out) = (site.lessons.len(), quoted(out));
    let told = format!(
        "Wrote {lessons} lesson{} to {out}. Copy that whole folder to a web server.\n\
         To look at it first:  lockscope serve {out}\n",
        if lessons == 1 { "" } else { "s" }
    );
    Report { errors: site.warnings, ..Report::done(told) }
}

/// Replaces the last build in `out`. Other files stay, such as a host's `CNAME` or `.git`.
fn replace(out: &Path, files: &Files) -> Result<(), String> {
    let written = fs::read_to_string(out.join(WRITTEN)).unwrap_or_default();
    let is_below =
        |name: &&str| Path::new(name).components().all(|c| matches!(c, Component::Normal(_)));
    let written: Vec<&str> = written.lines().filter(is_below).collect();
    let is_foreign = |name: &&String| out.join(name).exists() && !written.contains(&name.as_str());
    if let Some(name) = files.keys().find(is_foreign) {
        return Err(format!(
            "{} is not from `lockscope build`, so it stays. Choose another folder with --out.",
            out.join(name).display()
        ));
    }
    // The list comes first, so that the next build can finish an interrupted one.
    let list = |names: Vec<&str>| Files::from([(WRITTEN.into(), names.join("\n").into())]);
    let names: Vec<&str> = files.keys().map(String::as_str).collect();
    write_files(out, &list([&names[..], &written].concat()))?;
    write_files(out, files)?;
    for name in written.iter().filter(|name| !files.contains_key(**name)) {
        let file = out.join(name);
        // The file may be gone already, and its folder goes only when it is empty.
        let _ = fs::remove_file(&file);
        let _ = file.parent().map(fs::remove_dir);
    }
    write_files(out, &list(names))
}
