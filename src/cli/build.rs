//! `lockscope build`: writes a static site from a folder of lessons.

use std::fs;
use std::path::Path;

use lockscope_site::{Findings, out_folder};

use super::built_in;
use super::output::Report;
use super::shell::quoted;
use super::site_source::{SiteSource, verdict};

const NOT_WRITTEN: &str = "The site was not written. Fix these files, then build again.";

/// Check a folder of lessons, and write a site that any static web server can host.
#[derive(clap::Args)]
#[command(after_help = "\
Exit code: 0 the site is written; 1 a file has a mistake, and nothing is written;
2 bad usage, or the build would undo a change of yours in SITE.")]
pub struct Options {
    /// Without it: the current folder if that has a course.toml, or else the built-in lessons.
    folder: Option<String>,
    /// The folder to write. The command replaces only files that it wrote itself.
    #[arg(long, value_name = "SITE", default_value = "site")]
    out: String,
}

/// Runs the command.
pub fn command(options: &Options) -> Result<Report, Report> {
    let source = SiteSource::of(options.folder.as_deref(), "build").map_err(Report::usage)?;
    let out = Path::new(&options.out);
    let lessons = source.folder.and_then(|folder| fs::canonicalize(folder).ok());
    if lessons.is_some() && lessons == fs::canonicalize(out).ok() {
        let other = quoted(out.join("site"));
        return Err(Report::usage(format!(
            "--out names the folder of the lessons. Choose another, such as --out {other}"
        )));
    }
    let (base, compiled) = built_in::for_publishing();
    let mut found = Findings::default();
    let outline = source.read(base, &mut found);
    if source.folder.is_none() {
        // The built-in files pass as they come, and testing all of them would take minutes.
        found = Findings { errors: found.errors, ..Findings::default() };
    }
    let (errors, warnings) = verdict(found);
    let stop = |code, more: Vec<String>| Report {
        errors: [warnings.clone(), more].concat(),
        code,
        ..Report::default()
    };
    let wrong = |errors| stop(1, [errors, vec![NOT_WRITTEN.into()]].concat());
    let outline = outline.filter(|_| errors.is_empty()).ok_or_else(|| wrong(errors))?;
    let compiled = compiled.map_err(|why| stop(2, vec![why]))?;
    let asks_for_sheets = outline.asks_for_teacher_sheets();
    let mut site = outline.write().map_err(|why| wrong(vec![why]))?;
    site.files.extend(compiled.files);
    site.finish(&compiled.program, true).map_err(|why| wrong(vec![why]))?;
    let notes =
        out_folder::replace(out, site.files, asks_for_sheets).map_err(|why| stop(2, why))?;
    let (lessons, out) = (site.lessons.len(), quoted(out));
    let told = format!(
        "Wrote {lessons} lesson{} to {out}. Copy that whole folder to a web server.\n\
         To look at it first:  lockscope serve {out}\n",
        if lessons == 1 { "" } else { "s" }
    );
    Ok(Report { out: told, ..stop(0, notes) })
}
