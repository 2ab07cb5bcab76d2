//! Fills in the templates of the page: `index.html`, and the colours of its style sheet.

use std::fs;

use lockscope::diagram::palette::{DARK, LIGHT, PRINT, Palette, Role};
use lockscope::documents;
use lockscope::lesson::Lesson;

use crate::files::{Files, content_hash, versioned};
use crate::lessons;
use crate::wasm::Program;
use crate::workspace::{about, root};

/// Adds `index.html` to `files`, which must already hold every other file.
pub fn add(program: &Program, lessons: &[Lesson], files: &mut Files) -> Result<(), String> {
    let path = root().join("index.html");
    let template = fs::read_to_string(&path).map_err(about(&path))?;
    let html = fill(&template, program, lessons, files)?;
    files.insert("index.html".into(), html.into_bytes());
    Ok(())
}

/// Replaces each `{{name}}` of the template. An unknown name is an error.
fn fill(
    template: &str,
    program: &Program,
    lessons: &[Lesson],
    files: &Files,
) -> Result<String, String> {
    let mut html = String::new();
    let mut rest = template;
    while let Some((before, after)) = rest.split_once("{{") {
        let (name, after) =
            after.split_once("}}").ok_or("index.html: a \"{{\" has no \"}}\" after it.")?;
        html.push_str(before);
        html.push_str(&match name.trim() {
            // The start page needs no program.
            "lessons" => documents::home(lessons),
            "cases" => documents::cases(lessons),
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

/// Writes the palettes into `style.css`. Pages link to it by its hash, so this must come first.
pub fn colour_style_sheet(files: &mut Files) -> Result<(), String> {
    let sheet = files.get_mut("style.css").ok_or("static/style.css is missing.")?;
    *sheet = coloured(&String::from_utf8_lossy(sheet))?.into_bytes();
    Ok(())
}

/// Replaces each `/* {{palette::NAME}} */`. An unknown name is an error.
fn coloured(template: &str) -> Result<String, String> {
    let sheet = template
        .replace("/* {{palette::LIGHT}} */", &custom_properties(&LIGHT))
        .replace("/* {{palette::DARK}} */", &custom_properties(&DARK))
        .replace("/* {{palette::PRINT}} */", &custom_properties(&PRINT));
    match sheet.lines().find(|line| line.contains("{{")) {
        Some(line) => Err(format!("static/style.css: nothing is known of \"{}\".", line.trim())),
        None => Ok(sheet),
    }
}

fn custom_properties(palette: &Palette) -> String {
    let Palette { ground, surface, hairline, border, wash, roles: _ } = *palette;
    let neutral =
        [("ground", ground), ("surface", surface), ("hairline", hairline), ("border", border)];
    let colours = neutral.into_iter().chain(Role::ALL.map(|role| (role.word(), palette.of(role))));
    let colours: String = colours.map(|(name, rgb)| format!("--{name}: #{rgb:06x}; ")).collect();
    format!("{colours}--wash: 0.{wash:02};")
}

#[cfg(test)]
mod tests {
    use super::{DARK, LIGHT, PRINT, Role, coloured, fill};
    use crate::files::Files;
    use crate::wasm::Program;

    fn filled(template: &str) -> Result<String, String> {
        let program = Program { js: "p.js".into(), wasm: "p.wasm".into() };
        let files = Files::from([
            ("p.wasm".to_owned(), vec![0; 1234]),
            ("style.css".to_owned(), b"foobar".to_vec()),
        ]);
        fill(template, &program, &[], &files)
    }

    #[test]
    fn names_are_replaced_and_the_rest_is_kept() {
        assert_eq!(filled("a {{program.js}} {{ program.bytes }} b").unwrap(), "a p.js 1234 b");
        assert_eq!(filled("{{style.css}}").unwrap(), "style.css?v=85944171f73967e8");
        assert_eq!(filled("{{lessons}}").unwrap(), "<ol class=\"cards\"></ol>");
        assert_eq!(filled("nothing to do").unwrap(), "nothing to do");
    }

    #[test]
    fn an_unknown_or_unfinished_name_is_an_error() {
        assert!(filled("{{favicon.ico}}").unwrap_err().contains("{{favicon.ico}}"));
        assert!(filled("{{style.css").is_err());
    }

    const SHEET: &str = include_str!("../../static/style.css");

    fn between<'a>(text: &'a str, from: &str, to: &str) -> &'a str {
        text.split_once(from).unwrap().1.split_once(to).unwrap().0
    }

    #[test]
    fn each_theme_gets_its_palette() {
        let sheet = coloured(SHEET).unwrap();
        for (selector, palette) in [
            (":root {", LIGHT),
            (":root:not([data-theme=\"light\"]) {", DARK),
            (":root[data-theme=\"dark\"] {", DARK),
            (":root:root:root {", PRINT),
        ] {
            for role in Role::ALL {
                let property = format!("--{}: #{:06x};", role.word(), palette.of(role));
                assert!(
                    between(&sheet, selector, "}").contains(&property),
                    "{selector} {property}"
                );
            }
        }
        assert!(coloured("/* {{palette::SEPIA}} */").unwrap_err().contains("SEPIA"));
    }

    #[test]
    fn diagram_rules_take_their_colours_only_from_custom_properties() {
        let rules = between(SHEET, ".f-none {", "/* ----");
        assert_eq!(rules.matches('#').count(), rules.matches("url(\"#").count());
    }
}
