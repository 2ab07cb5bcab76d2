//! Writes the project's own sites for `cargo xtask build`.
//!
//! Unlike `lockscope build`, it runs no assertions, and it adds pictures for link previews.

use std::path::Path;
use std::process::ExitCode;
use std::{env, fs};

use lockscope_site::files::{Files, about, read_folder, write_folder};
use lockscope_site::pages::first_slide::preview_svg;
use lockscope_site::{Base, Compiled, Folder, Outline};

const USAGE: &str = "\
lockscope-pages previews BUNDLE LESSONS OUT
lockscope-pages site BUNDLE LESSONS OUT offline|online [PREVIEWS]";

fn main() -> ExitCode {
    let arguments: Vec<String> = env::args().skip(1).collect();
    let result = match Vec::from_iter(arguments.iter().map(String::as_str))[..] {
        ["previews", bundle, lessons, out] => previews(bundle, lessons, out.as_ref()),
        ["site", bundle, lessons, out, kind, ref previews @ ..] => {
            site(bundle, lessons, kind == "offline", previews.first().copied())
                .and_then(|files| write_folder(out.as_ref(), &files))
        }
        _ => Err(USAGE.into()),
    };
    match result {
        Ok(()) => ExitCode::SUCCESS,
        Err(message) => {
            eprintln!("{message}");
            ExitCode::FAILURE
        }
    }
}

fn outline(bundle: &str, lessons: &str) -> Result<(Outline, Compiled), String> {
    let bytes = fs::read(bundle).map_err(about(bundle.as_ref()))?;
    let compiled = Compiled::of_bundle(&bytes).ok_or(format!("{bundle} has no page."))?;
    let lessons = Folder::Disk(lessons.into());
    let (outline, warnings) = Outline::new(Base::of_bundle(&bytes)?, &lessons, &lessons)?;
    warnings.iter().for_each(|warning| eprintln!("{warning}"));
    Ok((outline, compiled))
}

/// Writes the picture of each lesson as `ID.svg`, and those of the articles.
fn previews(bundle: &str, lessons: &str, out: &Path) -> Result<(), String> {
    let (outline, _) = outline(bundle, lessons)?;
    let pictures = outline
        .lessons
        .iter()
        .filter_map(|lesson| Some((format!("{}.svg", lesson.id), preview_svg(lesson)?.into())));
    let mut pictures: Files = pictures.collect();
    if let Some(articles) = outline.articles() {
        for article in &articles.all {
            let name = article.page.replace(".html", ".svg");
            pictures.insert(name, articles.preview_svg(article)?.into());
        }
    }
    write_folder(out, &pictures)
}

fn site(
    bundle: &str,
    lessons: &str,
    offline: bool,
    previews: Option<&str>,
) -> Result<Files, String> {
    let (outline, compiled) = outline(bundle, lessons)?;
    let mut site = outline.write()?;
    site.files.extend(compiled.files);
    if let Some(previews) = previews {
        read_folder(previews.as_ref(), "previews/", &mut site.files)?;
    }
    let variable = |name| env::var(name).ok().filter(|text| !text.is_empty());
    if let Some(address) = variable("LOCKSCOPE_ADDRESS") {
        site.default_address(address);
    }
    if let Some(address) = variable("LOCKSCOPE_REPOSITORY") {
        site.default_repository(address);
    }
    site.finish(&compiled.program, offline)?;
    Ok(site.files)
}
