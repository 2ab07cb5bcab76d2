//! The page for a wrong address. A host shows it at any path, so it needs no other file.

use lockscope_diagram::escape;

use super::header::{START_PAGE, header};

/// The name under which hosts look for the page.
pub const NOT_FOUND: &str = "404.html";

/// The page, with this style sheet inside it. Without scripts, its links lead to the site's public
/// `address`.
pub(crate) fn not_found_page(address: Option<&str>, style: &str) -> String {
    let home = format!("{}/", address.unwrap_or_default().trim_end_matches('/'));
    include_str!("not_found.html")
        .replace("{{style}}", style)
        .replace("{{header}}", &header(START_PAGE, false))
        .replace("{{home}}", &escape(&home))
}
