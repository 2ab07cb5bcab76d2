//! What static pages share: the HTML around their content.

use lockscope_diagram::Element;
use lockscope_documents::handout::patterns;
use lockscope_documents::prose::{tag, text_tag};

use super::html::html;

/// Stands at the end of each page's head. The site build puts its own tags there.
pub const BUILD_TAGS: &str = "<!--build-->";

/// The Content Security Policy. `index.html` explains it, and adds the hash of its style.
const POLICY: &str = "default-src 'none'; script-src 'self' 'wasm-unsafe-eval'; worker-src 'self'; \
    frame-src 'self'; connect-src 'self'; style-src 'self'; style-src-attr 'unsafe-inline'; img-src 'self' data: blob:; \
    font-src 'self' data:; base-uri 'none'; form-action 'none'";

/// The URLs that all static pages share.
#[derive(Clone, Debug)]
pub struct Shell<'s> {
    /// The style sheet, relative to the page.
    pub style: &'s str,
    /// The icon, relative to the page.
    pub icon: &'s str,
    /// The start page, relative to the page.
    pub home: &'s str,
}

/// A page with a header above `main`.
pub(super) fn page(shell: &Shell<'_>, title: &str, about: &str, main: Element) -> String {
    document(shell, title, about, [header_with_search(shell), patterns(), main])
}

/// The logo, as a link to the start page.
pub(super) fn header(shell: &Shell<'_>) -> Element {
    let frame = Element::new("rect").with("x", 1.5).with("y", 1.5).with("rx", 4.5);
    let wave = Element::new("path").with("d", "M4 14.5h3.5v-6h4.5v8h4v-6h4");
    let logo = tag("svg", "logo", [frame.with("width", 21).with("height", 21), wave]);
    let logo = logo.with("viewBox", "0 0 24 24").with("width", 24).with("height", 24);
    let brand = [logo.with("aria-hidden", "true"), text_tag("span", "", "Lockscope")];
    tag("header", "top", [tag("a", "brand", brand).with("href", shell.home)])
}

/// The header of a page that no program takes over.
pub(super) fn header_with_search(shell: &Shell<'_>) -> Element {
    let link =
        |words, route| text_tag("a", "to-home", words).with("href", [shell.home, route].concat());
    header(shell).holding([link("Lessons", "#/"), link("Search", "#/search")])
}

/// A page with this body. `title` and `about` also make the preview of a link to it.
pub(super) fn document(
    shell: &Shell<'_>,
    title: &str,
    about: &str,
    body: impl IntoIterator<Item = Element>,
) -> String {
    let meta = |kind, name: &str, content: &str| {
        Element::new("meta").with(kind, name).with("content", content)
    };
    let link = |rel: &str, to: &str| Element::new("link").with("rel", rel).with("href", to);
    let head = [
        Element::new("meta").with("charset", "utf-8"),
        meta("http-equiv", "Content-Security-Policy", POLICY),
        meta("name", "viewport", "width=device-width, initial-scale=1, viewport-fit=cover"),
        meta("name", "color-scheme", "light dark"),
        text_tag("title", "", format!("{title} · Lockscope")),
        link("stylesheet", shell.style),
        link("icon", shell.icon).with("type", "image/svg+xml"),
        meta("name", "description", about),
        meta("property", "og:type", "website"),
        meta("property", "og:site_name", "Lockscope"),
        meta("property", "og:title", title),
        meta("property", "og:description", about),
    ];
    let (head, body): (String, _) = (head.iter().map(html).collect(), html(&tag("body", "", body)));
    format!("<!DOCTYPE html>\n<html lang=\"en\"><head>{head}{BUILD_TAGS}</head>{body}</html>\n")
}
