//! An article's page, and the pages that show one figure each.

use lockscope_diagram::{Element, tag, text_tag};
use lockscope_documents::handout::patterns;
use lockscope_documents::prose::plain;

use super::figure::FigureMarkup;
use super::prose;
use super::source::{Article, FigureSource, Section, Text};
use crate::pages::elements::link;
use crate::pages::{LISTINGS, Shell, document, html, page, report};

/// An article. `figure` supplies each figure and file by the name that the text gives it.
pub fn article_page(
    Article { page: path, text, files }: &Article,
    figure: &dyn Fn(&str) -> Result<Element, String>,
    shell: &Shell<'_>,
) -> Result<String, String> {
    let mut main = tag("main", "article", []).with("data-page", path);
    for (index, section) in text.sections.iter().enumerate() {
        let blocks = prose::blocks(&section.text, figure)?;
        let element = if index == 0 { opening(text, blocks) } else { later(section, blocks) };
        main.children.push(element.with("id", &section.id));
    }
    let mut written = page(shell, &text.title, &text.about, main);
    for (name, markup) in files.iter().filter(|(name, _)| is_drawing(name)) {
        let drawing = format!(r#"<div class="drawing">{}</div>"#, markup.trim());
        written = written.replace(&html(&file_in_text(name, markup)), &drawing);
    }
    Ok(written)
}

/// The first section, which has the article's heading.
fn opening(text: &Text, blocks: Vec<Element>) -> Element {
    let class = if text.teaser.is_some() { "has-teaser" } else { "" };
    tag("section", class, [text_tag("h1", "", &text.title)])
        .holding(text.byline.iter().map(|words| byline(words)))
        .holding(text.teaser.iter().map(|words| tag("p", "teaser", prose::with_hues(words))))
        .holding(blocks)
}

fn byline(words: &str) -> Element {
    let about = link("About", report::ABOUT);
    let links = tag("span", "", [plain(" · "), about, plain(" · "), report::link("")]);
    tag("p", "byline", [plain(words), links])
}

fn later(section: &Section, blocks: Vec<Element>) -> Element {
    let anchors = section.former_ids.iter().map(|id| Element::new("span").with("id", id));
    let element = tag("section", "", anchors);
    if section.folded {
        let summary = tag("summary", "", [text_tag("h3", "", &section.title)]);
        return element.holding([tag("details", "folded", [summary]).holding(blocks)]);
    }
    let heading = (!section.title.is_empty()).then(|| text_tag("h2", "", &section.title));
    element.holding(heading).holding(blocks)
}

pub fn is_drawing(name: &str) -> bool {
    name.rsplit('.').next() == Some("svg")
}

/// A listing with a link to its file, or the placeholder of a drawing. An `Element` cannot hold raw
/// markup, so `article_page` replaces the placeholder after rendering the page to a string.
pub fn file_in_text(name: &str, content: &str) -> Element {
    if is_drawing(name) {
        return Element::new("div").with("data-drawing", name);
    }
    let link = link(format!("Download {name}"), format!("{LISTINGS}{name}")).with("download", "");
    // A keyboard can only scroll what has the focus.
    let code = text_tag("pre", "", content).with("translate", "no").with("tabindex", 0);
    tag("div", "listing", [link, code.with("role", "group").with("aria-label", name)])
}

/// One figure, for an iframe, and so without a header. `home` is the page of its article.
pub fn figure_page(
    source: &FigureSource,
    markup: &FigureMarkup,
    home: &str,
    shell: &Shell<'_>,
) -> String {
    let parts = [
        text_tag("h1", "", &source.title),
        tag("p", "", prose::with_hues(&source.setup)),
        markup.alone(home),
    ];
    let main = tag("main", "article is-one-figure", parts);
    document(shell, &source.title, &source.setup, "", [patterns(), main])
}
