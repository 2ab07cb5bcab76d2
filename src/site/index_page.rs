//! Fills in the template `index.html`.

use lockscope_diagram::escape;
use lockscope_playground::Play;

use super::files::{Files, integrity, versioned};
use super::style_sheet;
use crate::pages::{self, Areas, Course};

const PAGE: &str = "index.html";

/// Fills in the base's `index.html`, and adds the page that leads there from a wrong address.
pub fn add(
    course: &Course,
    areas: &Areas<'_>,
    playground: Option<&Play>,
    files: &mut Files,
) -> Result<(), String> {
    let sheet = files.remove(style_sheet::HOME).unwrap_or_default();
    let template = String::from_utf8_lossy(files.get(PAGE).map_or(&[], Vec::as_slice));
    let or = |own: &Option<String>, usual| escape(own.as_deref().unwrap_or(usual));
    let about = "Lockscope shows why a distributed lock is not a mutex: a deterministic simulation \
        that you break and fix.";
    // A browser makes the same replacement before it compares the hash.
    let style = String::from_utf8_lossy(&sheet).replace("\r\n", "\n");
    let stills = playground.map(|_| versioned("playground.js", files)).transpose()?;
    let stills =
        stills.map(|address| format!(r#"<script type="module" src="{address}"></script>"#));
    let parts = [
        ("stills script", stills.unwrap_or_default()),
        ("style hash", integrity(style.as_bytes())),
        ("style", style),
        ("views", pages::start_page_of(course, areas, playground)),
        ("footer links", areas.footer()),
        ("header", pages::header::header("", playground.is_some())),
        ("title", or(&course.title, "Lockscope")),
        ("preview title", or(&course.title, "Lockscope: break a distributed lock")),
        ("description", or(&course.lead, about)),
    ];
    let html = fill(&without_comments(&template), &parts, files)?;
    files.insert(PAGE.into(), html.into_bytes());
    let style = files.remove(style_sheet::NOT_FOUND).unwrap_or_default();
    let page = pages::not_found_page(course.address.as_deref(), &String::from_utf8_lossy(&style));
    files.insert(pages::NOT_FOUND.into(), page.into());
    Ok(())
}

/// The template's comments would delay the first paint. The build's mark has no space, so it stays.
fn without_comments(template: &str) -> String {
    let mut pieces = template.split("<!-- ");
    let first = pieces.next();
    let rest = pieces.map(|piece| piece.split_once("-->").map_or(piece, |(_, after)| after));
    first.into_iter().chain(rest).collect()
}

/// Replaces each `{{name}}` of the template with that part, or with that file's address. An unknown name is an error.
fn fill(template: &str, parts: &[(&str, String)], files: &Files) -> Result<String, String> {
    let mut html = String::new();
    let mut rest = template;
    while let Some((before, after)) = rest.split_once("{{") {
        let (name, after) =
            after.split_once("}}").ok_or("index.html: a \"{{\" has no \"}}\" after it.")?;
        html.push_str(before);
        html.push_str(&match parts.iter().find(|(part, _)| *part == name.trim()) {
            Some((_, html)) => html.clone(),
            None => versioned(name.trim(), files)?,
        });
        rest = after;
    }
    html.push_str(rest);
    Ok(html)
}

#[cfg(test)]
mod tests {
    use super::{Files, fill};

    fn filled(template: &str) -> Result<String, String> {
        let files = Files::from([("style.css".to_owned(), b"foobar".to_vec())]);
        fill(template, &[("views", "<p>".into())], &files)
    }

    #[test]
    fn names_are_replaced_and_the_rest_is_kept() {
        assert_eq!(filled("a {{ views }} b").unwrap(), "a <p> b");
        assert_eq!(filled("{{style.css}}").unwrap(), "style.css?v=85944171f73967e8");
        assert_eq!(filled("nothing to do").unwrap(), "nothing to do");
    }

    #[test]
    fn an_unknown_or_unfinished_name_is_an_error() {
        assert!(filled("{{favicon.ico}}").unwrap_err().contains("{{favicon.ico}}"));
        assert!(filled("{{style.css").is_err());
    }
}
