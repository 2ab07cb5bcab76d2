//! Texts for the export dialog and for copying a link.

pub const EXPORT: &str = "Export";
pub const COPY_LINK: &str = "Copy link";
pub const COPY_MERMAID: &str = "Copy as Mermaid";
pub const SAVE_SVG: &str = "Download picture (SVG)";
pub const SAVE_JSON: &str = "Download run (JSON)";
pub const SAVE_MARKDOWN: &str = "Download report (Markdown)";
pub const PRINT: &str = "Print hand-out";
pub const TEACHER: &str = "Teacher’s sheet";
pub const EXPORT_ABOUT: &str =
    "The link leads to the moment that is shown. All else tells of the whole run.";
pub const COPIED: &str = "Copied.";
pub const NOT_COPIED: &str =
    "The browser did not allow copying. Select the text and copy it with the keyboard:";
pub const LINK_COPIED: &str = "Link copied.";
pub const LINK_NOT_COPIED: &str = "The browser did not allow copying. “Export” shows the link.";

pub fn saved_as(name: &str) -> String {
    format!("Saved as {name}.")
}
