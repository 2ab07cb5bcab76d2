//! Texts for the settings dialog.

pub const SETTINGS: &str = "Settings";
pub const THEME: &str = "Colours";
pub const THEMES: &[(&str, &str)] =
    &[("auto", "System default"), ("light", "Light"), ("dark", "Dark")];
pub const MOTION: &str = "Motion";
pub const MOTIONS: &[(&str, &str)] = &[("auto", "System default"), ("reduced", "Reduced")];
pub const VERBOSITY: &str = "Tell a screen reader";
pub const VERBOSITIES: &[(&str, &str)] =
    &[("off", "Nothing"), ("decisions", "Decisions"), ("events", "Every event")];
pub const LETTERS: &str = "Single-letter keys";
pub const FORGETS: &str =
    "This browser does not allow saving, so settings last only until you leave this lesson.";
