//! Joins the files of `static/style/` into `style.css`, and fills in its colours and layouts.
//! Those of `static/style/workbench/` become `workbench.css`, which loads with the workbench or
//! the timing diagram.
//! Those of `static/style/tools/` become `tools.css`, which only the tools' pages load.
//! Those of `static/style/article/` become `article.css`, for the article and its figures.
//! `home.css` and those of `static/style/playground/` stay apart, because only the start page needs them.

use lockscope_diagram::palette::{DARK, LIGHT, PRINT, Palette, Role};
use lockscope_state::page::layout::Layout;

use crate::files::Files;

/// The rules that only the start page has. That page takes them out of the site's files.
pub const HOME: &str = "home.css";
pub const PLAYGROUND: &str = "playground.css";
/// The rules that only the tools' pages load.
pub const TOOLS: &str = "tools.css";
/// The rules of the article and its figures.
pub const ARTICLE: &str = "article.css";
/// The subset of `style.css` that pictures need. An embedded figure loads it instead of
/// `style.css`.
pub const PICTURES: &str = "pictures.css";
const PICTURE_PARTS: [&str; 7] =
    ["tokens.css", "fonts.css", "base.css", "controls.css", "diagram.css", "stage.css", "cluster/"];
/// The subset that the page for a wrong address has inside it.
pub const NOT_FOUND: &str = "not-found.css";
const NOT_FOUND_PARTS: [&str; 5] =
    ["tokens.css", "base.css", "controls.css", "header.css", "plain_page.css"];

/// Replaces the parts in `files` with the sheets. Pages link to them by their hash, so this comes first.
pub fn join(files: &mut Files) -> Result<(), String> {
    name_layouts(files);
    // The timing diagram and the articles need the outcome band's rules. The first lesson does not,
    // so they go into those two sheets instead of `style.css`.
    if let Some(band) = files.remove("style/band.css") {
        files.insert("style/workbench/band.css".into(), band.clone());
        files.insert("style/article/band.css".into(), band);
    }
    join_folder("style/workbench/", "workbench.css", files)?;
    join_folder("style/tools/", TOOLS, files)?;
    join_folder("style/article/", ARTICLE, files)?;
    join_folder("style/home.css", HOME, files)?;
    join_folder("style/playground/", PLAYGROUND, files)?;
    for (sheet, parts) in [(PICTURES, &PICTURE_PARTS[..]), (NOT_FOUND, &NOT_FOUND_PARTS)] {
        let is_part =
            |name: &str| parts.iter().any(|part| name.starts_with(&format!("style/{part}")));
        files.insert(sheet.into(), sheet_of(is_part, files)?);
    }
    join_folder("style/", "style.css", files)
}

/// Replaces each layout's name, such as `(--phone)`, with its media query.
fn name_layouts(files: &mut Files) {
    for (_, bytes) in files.iter_mut().filter(|(name, _)| name.rsplit('.').next() == Some("css")) {
        let mut sheet = String::from_utf8_lossy(bytes).into_owned();
        for layout in Layout::ALL {
            sheet = sheet.replace(layout.name(), layout.query());
        }
        *bytes = sheet.into_bytes();
    }
}

fn join_folder(folder: &str, joined: &str, files: &mut Files) -> Result<(), String> {
    let sheet = sheet_of(|name| name.starts_with(folder), files)?;
    files.retain(|name, _| !name.starts_with(folder));
    files.insert(joined.into(), sheet);
    Ok(())
}

/// Concatenates the matching files in cascade order, removing comments and filling in colours.
fn sheet_of(is_part: impl Fn(&str) -> bool, files: &Files) -> Result<Vec<u8>, String> {
    let mut parts: Vec<_> = files.iter().filter(|(name, _)| is_part(name)).collect();
    parts.sort_by_key(|&(name, _)| (rank(name), name));
    let mut sheet = String::new();
    for (name, bytes) in parts {
        let part = coloured(&without_comments(&String::from_utf8_lossy(bytes)));
        sheet.push_str(&part.map_err(|error| format!("static/{name}: {error}"))?);
        sheet.push('\n');
    }
    Ok(sheet.into_bytes())
}

/// Comments and indentation are a third of the download that the first paint waits for.
fn without_comments(sheet: &str) -> String {
    let code = String::from_iter(sheet.split("*/").filter_map(|piece| piece.split("/*").next()));
    Vec::from_iter(code.lines().map(str::trim).filter(|line| !line.is_empty())).join("\n")
}

/// Later rules win. So the shared rules come first, and the rules for print come last.
fn rank(name: &str) -> u8 {
    match name {
        "style/tokens.css" => 0,
        "style/base.css" | "style/tools/page.css" | "style/article/band.css" => 1,
        "style/controls.css" => 2,
        "style/documents.css" => 5,
        _ if name.starts_with("style/frame/") => 3,
        _ => 4,
    }
}

/// Replaces each declaration `--palette: NAME` with that palette's colours. An unknown name is an error.
fn coloured(template: &str) -> Result<String, String> {
    let mut pieces = template.split("--palette:");
    let mut sheet = pieces.next().unwrap_or_default().to_owned();
    for piece in pieces {
        // A minified sheet has no semicolon before a brace.
        let (name, rest) = piece.split_at(piece.find([';', '}']).unwrap_or(piece.len()));
        sheet += &custom_properties(match name.trim() {
            "light" => &LIGHT,
            "dark" => &DARK,
            "print" => &PRINT,
            other => return Err(format!("there is no palette \"{other}\".")),
        });
        sheet += rest;
    }
    Ok(sheet)
}

fn custom_properties(palette: &Palette) -> String {
    let Palette { ground, surface, hairline, border, wash, roles: _ } = *palette;
    let neutral =
        [("ground", ground), ("surface", surface), ("hairline", hairline), ("border", border)];
    let colours = neutral.into_iter().chain(Role::ALL.map(|role| (role.word(), palette.of(role))));
    let colours: String = colours.map(|(name, rgb)| format!("--{name}: #{rgb:06x}; ")).collect();
    let clients = palette.clients().into_iter().enumerate();
    let clients: String = clients.map(|(n, rgb)| format!("--client-{n}: #{rgb:06x}; ")).collect();
    format!("{colours}{clients}--wash: 0.{wash:02}")
}

#[cfg(test)]
mod tests {
    use super::{DARK, Files, HOME, LIGHT, PICTURES, PRINT, Role, coloured, join};

    #[test]
    fn parts_are_joined_in_cascade_order_and_not_published() {
        let order = ["tokens", "base", "controls", "added", "story", "documents"];
        let mut files = Files::from(order.map(|name| (format!("style/{name}.css"), name.into())));
        files.insert("style/workbench/dialogs.css".into(), "/* a\n note */\n  later".into());
        files.insert("style/home.css".into(), "apart".into());
        files.extend(
            ["advisor", "page"].map(|name| (format!("style/tools/{name}.css"), name.into())),
        );
        join(&mut files).unwrap();
        assert_eq!(files["tools.css"], b"page\nadvisor\n");
        assert_eq!((files.len(), &files["workbench.css"][..]), (8, &b"later\n"[..]));
        assert_eq!(files[HOME], b"apart\n");
        assert_eq!(files[PICTURES], b"tokens\nbase\ncontrols\n");
        assert!(String::from_utf8_lossy(&files["style.css"]).lines().eq(order));
    }

    fn between<'a>(text: &'a str, from: &str, to: &str) -> &'a str {
        text.split_once(from).unwrap().1.split_once(to).unwrap().0
    }

    #[test]
    fn each_theme_gets_its_palette() {
        let sheet = coloured(include_str!("../../static/style/tokens.css")).unwrap();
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
        assert!(coloured("a{--palette:sepia}").unwrap_err().contains("\"sepia\""));
    }

    #[test]
    fn diagram_rules_take_their_colours_only_from_custom_properties() {
        let rules = include_str!("../../static/style/diagram.css");
        assert_eq!(rules.matches('#').count(), rules.matches("url(\"#").count());
    }
}
