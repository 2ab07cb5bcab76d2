//! What static pages share: the HTML around their content.

use lockscope_diagram::Element;
use lockscope_documents::handout::patterns;
use lockscope_documents::prose::{tag, text_tag};

use super::elements::meta;
use super::header::header;
use super::html::html;

/// Stands at the end of each page's head. The site build puts its own tags there.
pub const BUILD_TAGS: &str = "<!--build-->";

/// The Content Security Policy. `index.html` explains it, and adds the hash of its style.
const POLICY: &str = "default-src 'none'; script-src 'self' 'wasm-unsafe-eval'; worker-src 'self'; \
    frame-src 'self'; connect-src 'self'; style-src 'self'; style-src-attr 'unsafe-inline'; img-src 'self' data: blob:; \
    font-src 'self' data:; base-uri 'none'; form-action 'self'";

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

/// A page whose `main` may have diagrams.
pub(crate) fn page(shell: &Shell<'_>, title: &str, about: &str, main: Element) -> String {
    document(shell, title, about, &header(shell.home, false), [patterns(), main])
}

/// Builds a complete HTML document from the header's HTML and the body's elements. `title` and
/// `about` also make the preview of a link to it.
pub(crate) fn document(
    shell: &Shell<'_>,
    title: &str,
    about: &str,
    header: &str,
    body: impl IntoIterator<Item = Element>,
) -> String {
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
    let head: String = head.iter().map(html).collect();
    let body = Vec::from_iter(body);
    let root_class = if body.contains(&app()) { " class=\"has-stage\"" } else { "" };
    let body: String = body.iter().map(html).collect();
    format!(
        "<!DOCTYPE html>\n<html lang=\"en\"{root_class}><head>{head}{BUILD_TAGS}</head>\
         <body>{header}{body}</body></html>\n"
    )
}

/// The element that the program draws into. It marks by itself what a browser may translate.
pub(super) fn app() -> Element {
    tag("div", "", []).with("id", "app").with("translate", "no").with("hidden", "")
}
