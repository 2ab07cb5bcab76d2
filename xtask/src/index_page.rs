//! Fills in the template `index.html`.

use std::fs;
use std::io::ErrorKind;
use std::path::Path;

use lockscope::documents::{self, Course, Tool};
use lockscope::lesson::Lesson;

use crate::files::{Files, versioned};
use crate::workspace::{about, root};

/// The course of a folder of lessons: its `course.toml`, if it has one.
pub fn course(folder: &Path, lessons: &[Lesson]) -> Result<Course, String> {
    let path = folder.join("course.toml");
    let course = match fs::read_to_string(&path) {
        Ok(text) => Course::parse(&text).map_err(|why| format!("{}: {why}", path.display()))?,
        Err(error) if error.kind() == ErrorKind::NotFound => Course::default(),
        Err(error) => return Err(about(&path)(error)),
    };
    for id in course.unknown_lessons(lessons) {
        eprintln!("{}: there is no lesson `{id}`, so the page leaves it out.", path.display());
    }
    Ok(course)
}

/// Adds `index.html` to `files`, which must already hold the files of `static/`.
pub fn add(
    course: &Course,
    lessons: &[Lesson],
    tools: &[Tool],
    files: &mut Files,
) -> Result<(), String> {
    let path = root().join("index.html");
    let template = fs::read_to_string(&path).map_err(about(&path))?;
    let sandbox = tools
        .contains(&Tool::Sandbox)
        .then(|| format!("<a href=\"{}\">Sandbox</a>", Tool::Sandbox.page()));
    let parts = [
        ("views", documents::start_page(course, lessons, tools)),
        ("sandbox", sandbox.unwrap_or_default()),
    ];
    let html = fill(&template, &parts, files)?;
    files.insert("index.html".into(), html.into_bytes());
    Ok(())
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
    use super::fill;
    use crate::files::Files;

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
