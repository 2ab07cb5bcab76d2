//! `lockscope build`: writes a static site from a folder of lessons.

mod out_folder;

use std::fs;
use std::path::Path;

use lockscope_site::Outline;

use super::args::Args;
use super::output::Report;
use super::shell::quoted;
use super::site_source::{SiteSource, add_unsaid};
use super::{built_in, check};

/// The text for `--help`.
pub const HELP: &str = "\
lockscope build [FOLDER] [--out SITE]

Checks the lessons in FOLDER, and writes a site that any static web server can host.
Without a FOLDER, it takes the current one if that has a course.toml, or else the built-in lessons.

  --out SITE    The folder to write. The command replaces only files that it wrote itself. [site]

Exit code: 0 the site is written; 1 a lesson is wrong, and nothing is written; 2 bad usage.
";

/// Runs the command.
pub fn command(arguments: &[&str]) -> Report {
    let parsed = Args::parse(arguments, &["--out"]).and_then(|args| {
        Ok((SiteSource::of(&args, "build")?, args.one("--out")?.unwrap_or("site")))
    });
    let (source, out) = match parsed {
        Ok((source, out)) => (source, Path::new(out)),
        Err(message) => return Report::usage(message),
    };
    let lessons = source.folder.and_then(|folder| fs::canonicalize(folder).ok());
    if lessons.is_some() && lessons == fs::canonicalize(out).ok() {
        let other = quoted(out.join("site"));
        return Report::usage(format!(
            "--out names the folder of the lessons. Choose another, such as --out {other}"
        ));
    }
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
    let overwritten = match out_folder::replace(out, site.files) {
        Ok(warnings) => warnings,
        Err(message) => return Report::refused(vec![message]),
    };
    let (lessons, out) = (site.lessons.len(), quoted(out));
    let told = format!(
        "Wrote {lessons} lesson{} to {out}. Copy that whole folder to a web server.\n\
         To look at it first:  lockscope serve {out}\n",
        if lessons == 1 { "" } else { "s" }
    );
    Report { errors: [site.warnings, overwritten].concat(), ..Report::done(told) }
}
