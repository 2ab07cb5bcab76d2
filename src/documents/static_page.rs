//! What static pages share: the HTML around their content.

use super::handout::patterns;
use super::html::html;
use super::prose::{said, tag};
use crate::diagram::Element;

/// The Content Security Policy. These pages run no code.
const POLICY: &str = "default-src 'none'; style-src 'self'; img-src 'self' data:; base-uri 'none'; form-action 'none'";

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

pub(super) fn page(shell: &Shell<'_>, title: &str, about: &str, main: Element) -> String {
    let meta = |name: &str, content: &str| {
        Element::new("meta").with("name", name).with("content", content)
    };
    let policy = Element::new("meta").with("http-equiv", "Content-Security-Policy");
    let link = |rel: &str, to: &str| Element::new("link").with("rel", rel).with("href", to);
    let head = tag(
        "head",
        "",
        [
            Element::new("meta").with("charset", "utf-8"),
            policy.with("content", POLICY),
            meta("viewport", "width=device-width, initial-scale=1"),
            meta("color-scheme", "light dark"),
            meta("description", about),
            said("title", "", format!("{title} · Lockscope")),
            link("icon", shell.icon).with("type", "image/svg+xml"),
            link("stylesheet", shell.style),
        ],
    );
    let home = said("a", "brand", "Lockscope").with("href", shell.home);
    let body = tag("body", "", [tag("header", "top", [home]), patterns(), main]);
    let document = tag("html", "", [head, body]).with("lang", "en");
    format!("<!DOCTYPE html>\n{}\n", html(&document))
}
