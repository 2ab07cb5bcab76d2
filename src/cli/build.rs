//! `lockscope build`: writes a static site from a folder of lessons.

mod out_folder;

use std::fs;
use std::path::Path;

use lockscope_site::Outline;

use super::output::Report;
use super::shell::quoted;
use super::site_source::{SiteSource, add_unsaid};
use super::{built_in, check};

/// Check a folder of lessons, and write a site that any static web server can host.
#[derive(clap::Args)]
#[command(after_help = "\
Exit code: 0 the site is written; 1 a lesson is wrong, and nothing is written; 2 bad usage.")]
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
    let refused = |message| Report::refused(vec![message]);
    let (base, compiled) = built_in::for_publishing().map_err(refused)?;
    let outline = source.outline(base);
    let mut errors =
        source.to_check(outline.as_ref().ok()).map(check::problems).unwrap_or_default();
    let site = outline.and_then(Outline::write).and_then(|mut site| {
        site.files.extend(compiled.files);
        site.finish(&compiled.program, true).map(|()| site)
    });
    add_unsaid(site.as_ref().err().map(String::as_str), &mut errors);
    let Some(site) = site.ok().filter(|_| errors.is_empty()) else {
        errors.push("The site was not written. Fix these files, then build again.".into());
        return Err(Report { errors, code: 1, ..Report::default() });
    };
    let overwritten = out_folder::replace(out, site.files).map_err(refused)?;
    let (lessons, out) = (site.lessons.len(), quoted(out));
    let told = format!(
        "Wrote {lessons} lesson{} to {out}. Copy that whole folder to a web server.\n\
         To look at it first:  lockscope serve {out}\n",
        if lessons == 1 { "" } else { "s" }
    );
    Ok(Report { errors: [site.warnings, overwritten].concat(), ..Report::done(told) })
}
