//! An article's page, and the pages that show one figure each.

use lockscope_diagram::{Element, tag, text_tag};

use super::figure::FigureMarkup;
use super::prose;
use super::source::{Article, FigureSource};
use crate::pages::{Shell, html, page, page_without_header};

/// An article. `figure` supplies each figure, drawing and table by the name that the text gives it.
pub fn article_page(
    Article { page: path, text, drawings }: &Article,
    figure: &dyn Fn(&str) -> Result<Element, String>,
    shell: &Shell<'_>,
) -> Result<String, String> {
    let mut main =
        tag("main", "article", [text_tag("h1", "", &text.title)]).with("data-page", path);
    for section in &text.sections {
        let heading = (!section.title.is_empty()).then(|| text_tag("h2", "", &section.title));
        let blocks = prose::blocks(&section.text, figure)?;
        main.children.push(tag("section", "", heading).with("id", &section.id).holding(blocks));
    }
    let mut written = page(shell, &text.title, &text.about, main);
    for (name, markup) in drawings {
        let drawing = format!(r#"<div class="drawing">{}</div>"#, markup.trim());
        written = written.replace(&html(&place_of_drawing(name)), &drawing);
    }
    Ok(written)
}

/// A placeholder for an SVG drawing. An `Element` cannot hold raw markup, so `article_page`
/// replaces the placeholder after rendering the page to a string.
pub fn place_of_drawing(name: &str) -> Element {
    Element::new("div").with("data-drawing", name)
}

/// One figure, for an iframe. `home` is the page of its article.
pub fn figure_page(
    source: &FigureSource,
    markup: &FigureMarkup,
    home: &str,
    shell: &Shell<'_>,
) -> String {
    let parts = [
        text_tag("h1", "", &source.title),
        tag("p", "", prose::with_hues(&source.setup)),
        markup.alone(&format!("../{home}#{}", source.id)),
    ];
    let main = tag("main", "article is-one-figure", parts);
    page_without_header(shell, &source.title, &source.setup, main)
}
