//! The text that all dialogs share.

pub const CLOSE: &str = "Close";
