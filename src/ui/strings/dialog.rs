//! Texts for the dialogs for export, settings and go-to-step.

pub const THEME: &str = "Colours";
pub const CLOSE: &str = "Close";
pub const STOP_AT_BEATS: &str = "Stop at beats";
pub const TAKE: &str = "Export";
pub const COPY_LINK: &str = "Copy link";
pub const COPY_MERMAID: &str = "Copy as Mermaid";
pub const SAVE_SVG: &str = "Download picture (SVG)";
pub const SAVE_JSON: &str = "Download run (JSON)";
pub const PRINT: &str = "Print hand-out";
pub const TEACHER: &str = "Teacher’s sheet";
pub const TAKE_ABOUT: &str =
    "The link leads to the moment that is shown. All else tells of the whole run.";
pub const SAVE_MARKDOWN: &str = "Download report (Markdown)";
pub const COPIED: &str = "Copied.";
pub const NOT_COPIED: &str =
    "The browser did not allow copying. Select the text and copy it with the keyboard:";
pub const SETTINGS: &str = "Settings";
pub const MOTION: &str = "Motion";
pub const VERBOSITY: &str = "Tell a screen reader";
pub const THEMES: &[(&str, &str)] =
    &[("auto", "As the system"), ("light", "Light"), ("dark", "Dark")];
pub const MOTIONS: &[(&str, &str)] = &[("auto", "As the system"), ("reduced", "Reduced")];
pub const VERBOSITIES: &[(&str, &str)] =
    &[("off", "Nothing"), ("decisions", "Decisions"), ("events", "Every event")];
pub const FORGETS: &str = "This browser keeps nothing: settings last until you close the page.";
pub const LETTERS: &str = "Single-letter keys";
pub const GO: &str = "Go to a step";
pub const GO_BUTTON: &str = "Go";

pub fn step_up_to(all: usize) -> String {
    format!("Step, 0 to {all}")
}

pub fn saved_as(name: &str) -> String {
    format!("Saved as {name}.")
}
