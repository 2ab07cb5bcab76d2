//! Fills in the template `index.html`.

use std::fs;
use std::io::ErrorKind;
use std::path::Path;

use lockscope::documents::{self, Course};
use lockscope::lesson::Lesson;

use crate::files::{Files, content_hash, versioned};
use crate::lessons;
use crate::wasm::Program;
use crate::workspace::{about, root};

/// The HTML of the start page's views, arranged by the folder's `course.toml` if it has one.
pub fn views(folder: &Path, lessons: &[Lesson]) -> Result<String, String> {
    let path = folder.join("course.toml");
    let course = match fs::read_to_string(&path) {
        Ok(text) => Course::parse(&text).map_err(|why| format!("{}: {why}", path.display()))?,
        Err(error) if error.kind() == ErrorKind::NotFound => Course::default(),
        Err(error) => return Err(about(&path)(error)),
    };
    for id in course.unknown_lessons(lessons) {
        eprintln!("{}: there is no lesson `{id}`, so the page leaves it out.", path.display());
    }
    Ok(documents::start_page(&course, lessons))
}

/// Adds `index.html` to `files`, which must already hold every other file.
pub fn add(program: &Program, views: &str, files: &mut Files) -> Result<(), String> {
    let path = root().join("index.html");
    let template = fs::read_to_string(&path).map_err(about(&path))?;
    let html = fill(&template, program, views, files)?;
    files.insert("index.html".into(), html.into_bytes());
    Ok(())
}

/// Replaces each `{{name}}` of the template. An unknown name is an error.
fn fill(template: &str, program: &Program, views: &str, files: &Files) -> Result<String, String> {
    let mut html = String::new();
    let mut rest = template;
    while let Some((before, after)) = rest.split_once("{{") {
        let (name, after) =
            after.split_once("}}").ok_or("index.html: a \"{{\" has no \"}}\" after it.")?;
        html.push_str(before);
        html.push_str(&match name.trim() {
            "views" => views.to_owned(),
            name => value(name, program, files)?,
        });
        rest = after;
    }
    html.push_str(rest);
    Ok(html)
}

fn value(name: &str, program: &Program, files: &Files) -> Result<String, String> {
    match name {
        "program.js" => Ok(program.js.clone()),
        "program.reader" => Ok(program.reader.clone()),
        "program.wasm" => Ok(program.wasm.clone()),
        // Content-Length counts compressed bytes, so the progress bar needs to be told.
        "program.bytes" => Ok(files.get(&program.wasm).map_or(0, Vec::len).to_string()),
        "lessons.versions" => Ok(lessons::versions(files)),
        "build" => {
            Ok(content_hash(files.iter().flat_map(|(name, bytes)| [name.as_bytes(), bytes])))
        }
        _ => versioned(name, files),
    }
}

#[cfg(test)]
mod tests {
    use super::fill;
    use crate::files::Files;
    use crate::wasm::Program;

    fn filled(template: &str) -> Result<String, String> {
        let program = Program { js: "p.js".into(), wasm: "p.wasm".into(), reader: "r.js".into() };
        let files = Files::from([
            ("p.wasm".to_owned(), vec![0; 1234]),
            ("style.css".to_owned(), b"foobar".to_vec()),
        ]);
        fill(template, &program, "<p>", &files)
    }

    #[test]
    fn names_are_replaced_and_the_rest_is_kept() {
        assert_eq!(filled("a {{program.js}} {{ program.bytes }} b").unwrap(), "a p.js 1234 b");
        assert_eq!(filled("{{style.css}}").unwrap(), "style.css?v=85944171f73967e8");
        assert_eq!(filled("{{views}}").unwrap(), "<p>");
        assert_eq!(filled("nothing to do").unwrap(), "nothing to do");
    }

    #[test]
    fn an_unknown_or_unfinished_name_is_an_error() {
        assert!(filled("{{favicon.ico}}").unwrap_err().contains("{{favicon.ico}}"));
        assert!(filled("{{style.css").is_err());
    }
}
