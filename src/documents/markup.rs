//! The sections, folds and tables of which documents are made.

use lockscope_diagram::{Element, tag, text_tag};

/// A section that begins with its heading.
pub fn section(class: &str, title: &str, content: impl IntoIterator<Item = Element>) -> Element {
    tag("section", class, [text_tag("h2", "", title)]).holding(content)
}

/// Content that stays folded until the reader presses its summary.
pub fn details(class: &str, summary: &str, content: impl IntoIterator<Item = Element>) -> Element {
    tag("details", class, [text_tag("summary", "", summary)]).holding(content)
}

/// A table with a heading above each column.
pub fn headed_table(
    class: &str,
    columns: &[&str],
    rows: impl IntoIterator<Item = Element>,
) -> Element {
    let headings = columns.iter().map(|words| text_tag("th", "", *words).with("scope", "col"));
    tag("table", class, [tag("thead", "", [tag("tr", "", headings)]), tag("tbody", "", rows)])
}

/// The cell that names a table's row.
pub fn row_heading(words: &str) -> Element {
    text_tag("th", "", words).with("scope", "row")
}
