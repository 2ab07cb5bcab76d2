//! The page for a wrong address. A host shows it at any path, so it needs no other file.

use lockscope_diagram::escape;

/// The name under which hosts look for the page.
pub const NOT_FOUND: &str = "404.html";

/// The page. Without scripts, its link leads to the site's public `address`.
pub(crate) fn not_found_page(address: Option<&str>) -> String {
    include_str!("not_found.html").replace("{{home}}", &escape(address.unwrap_or("/")))
}
