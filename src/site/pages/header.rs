//! The header of every page: the site's areas, the search and the help.
//!
//! It is static, and stands outside the part of a page that the program draws.

use lockscope_diagram::{Element, tag, text_tag};
use lockscope_state::saved_work::work_file::PAGE;
use lockscope_state::strings;

use super::elements::{button, link};
use super::html::html;
use super::report::{self, ABOUT};

/// The path of the help.
pub const HELP: &str = "help.html";
/// A page is written before the site knows its areas. The build puts their links here.
pub const AREAS: &str = "<!--areas-->";
/// The placeholder for what stands beside the areas: a chapter's number, or a phone's link to the article.
pub const SHORTCUT: &str = "<!--shortcut-->";
pub(super) const START_PAGE: &str = "index.html";

/// The header's HTML. `home` is the way to the start page, and is empty on that page. A
/// phone has only the menu of a header that `is_folded`, in the row above the page's picture.
pub fn header(home: &str, is_folded: bool) -> String {
    let brand = text_tag("a", "brand", strings::NAME).with("href", format!("{home}#/"));
    let up = home.trim_end_matches(START_PAGE);
    let help = link(strings::OPEN_HELP, format!("{up}{HELP}"));
    let about = link("About", format!("{up}{ABOUT}"));
    let toggle = |class, words| button(class, words).with("popovertarget", "areas");
    let close = toggle("quietly close-popover", strings::CLOSE).with("popovertargetaction", "hide");
    // A small window has no room for search and help in the header, so its menu has them.
    let work = link("Save my work", format!("{up}lessons/{PAGE}.html"));
    let start = text_tag("a", "to-start", "Start page").with("href", format!("{home}#/"));
    let to_search = link("Search", format!("{home}#/search"));
    let links = [start, to_search, work.with("id", "save-work"), help.clone(), about];
    let in_menu = tag("div", "menu-only", links.into_iter().chain([report::link(up), close]));
    format!(
        "<header class=\"top{}\" lang=\"en\">{}\
         <nav id=\"areas\" popover aria-label=\"Lockscope\">{AREAS}{}</nav>{SHORTCUT}{}{}{}{}</header>",
        if is_folded { " is-folded" } else { "" },
        html(&brand.with("translate", "no")),
        html(&in_menu),
        html(&search(home)),
        html(&report::link(up)),
        html(&help.with("id", "help")),
        html(&toggle("menu-button", "Menu")),
    )
}

/// The search field. Results are shown on the start page, so on other pages the field is a form
/// that submits the query there.
fn search(home: &str) -> Element {
    let field = Element::new("input")
        .with("type", "search")
        .with("name", "q")
        .with("placeholder", "Search")
        .with("aria-label", "Search lessons, cases and interview questions")
        .with("maxlength", 100)
        .with("autocomplete", "off")
        .with("autocapitalize", "off")
        .with("spellcheck", "false")
        .with("enterkeyhint", "search");
    let search = if home.is_empty() {
        tag("div", "", [field.with("aria-keyshortcuts", "/")])
    } else {
        tag("form", "", [field]).with("action", format!("{home}#/search"))
    };
    search.with("id", "search").with("role", "search")
}
