//! Joins the files of `static/style/` into the site's sheets, and fills in their colours and layouts.
//! A browser tries every rule that it has, so each kind of page gets only the parts that it uses.

use lockscope_diagram::palette::{DARK, LIGHT, PRINT, Palette, Role};
use lockscope_state::page::layout::Layout;

use crate::files::Files;

/// The sheet of the pages in `lessons/`.
pub const LESSON_PAGES: &str = "style.css";
/// The sheet of the pages that are only read.
pub const READING: &str = "reading.css";
/// The rules that the start page has inside it. That page takes them out of the site's files.
pub const HOME: &str = "home.css";
/// What the start page lacks for a lesson without a page of its own.
pub const STORY: &str = "story.css";
/// The rules that only the tools' pages load.
pub const TOOLS: &str = "tools.css";
/// The rules of the article and its figures.
pub const ARTICLE: &str = "article.css";
/// The sheet of the articles and of an embedded figure. Both load [`ARTICLE`] too.
pub const PICTURES: &str = "pictures.css";
/// The rules that the page for a wrong address has inside it.
pub const NOT_FOUND: &str = "not-found.css";

/// The names of files and folders in `static/style/`, in groups.
const PAGE: &str = "tokens base controls header plain_page";
const PICTURE: &str = "fonts diagram stage cluster documents";
const STAGE: &str = "frame algorithm timeline row_menu terms opening slides iframe files";
const WORDS: &str = "story exercises";
const SLIDES: &str = "lesson_page prediction summary class race";

/// Each sheet with its parts.
const SHEETS: [(&str, &[&str]); 9] = [
    (LESSON_PAGES, &[PAGE, PICTURE, STAGE, "stage_alone", WORDS, SLIDES]),
    (HOME, &["home playground", PAGE, PICTURE, STAGE, "stage_alone"]),
    (STORY, &[WORDS, SLIDES]),
    (READING, &[PAGE, PICTURE, WORDS, "algorithm evidence help"]),
    (PICTURES, &[PAGE, PICTURE, "stage_alone"]),
    (NOT_FOUND, &[PAGE]),
    (TOOLS, &["tools"]),
    (ARTICLE, &["band article"]),
    // It loads with the workbench or the timing diagram.
    ("workbench.css", &["band workbench help"]),
];

/// Replaces the parts in `files` with the sheets. Pages link to them by their hash, so this comes first.
pub fn join(files: &mut Files) -> Result<(), String> {
    name_layouts(files);
    let is_in = |groups: &[&str], name: &str| {
        groups.iter().flat_map(|group| group.split(' ')).any(|part| Some(part) == part_of(name))
    };
    let is_left_out = |name: &&String| SHEETS.iter().all(|(_, groups)| !is_in(groups, name));
    if let Some(name) = files.keys().filter(|name| part_of(name).is_some()).find(is_left_out) {
        return Err(format!("static/{name} is in no sheet of src/site/style_sheet.rs."));
    }
    for (sheet, groups) in SHEETS {
        files.insert(sheet.into(), sheet_of(|name| is_in(groups, name), files)?);
    }
    files.retain(|name, _| part_of(name).is_none());
    Ok(())
}

/// `frame` for `style/frame/1_regions.css`, and `base` for `style/base.css`.
fn part_of(name: &str) -> Option<&str> {
    name.strip_prefix("style/")?.split(['/', '.']).next()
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
        "style/home.css" => 0,
        "style/tokens.css" => 1,
        "style/base.css" | "style/tools/page.css" | "style/band.css" => 2,
        "style/controls.css" => 3,
        _ if name.starts_with("style/frame/") => 4,
        "style/documents.css" => 6,
        _ if name.starts_with("style/playground/") => 7,
        _ => 5,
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
        let order = ["tokens", "base", "controls", "story", "documents"];
        let mut files = Files::from(order.map(|name| (format!("style/{name}.css"), name.into())));
        files.insert("style/workbench/dialogs.css".into(), "/* a\n note */\n  later".into());
        files.insert("style/home.css".into(), "apart".into());
        files.extend(
            ["advisor", "page"].map(|name| (format!("style/tools/{name}.css"), name.into())),
        );
        let mut with_unknown = files.clone();
        join(&mut files).unwrap();
        assert_eq!(files["tools.css"], b"page\nadvisor\n");
        assert_eq!((files.len(), &files["workbench.css"][..]), (9, &b"later\n"[..]));
        assert_eq!(files[HOME], b"apart\ntokens\nbase\ncontrols\ndocuments\n");
        assert_eq!(files[PICTURES], b"tokens\nbase\ncontrols\ndocuments\n");
        assert!(String::from_utf8_lossy(&files["style.css"]).lines().eq(order));
        with_unknown.insert("style/added.css".into(), "added".into());
        assert!(join(&mut with_unknown).unwrap_err().contains("static/style/added.css"));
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
