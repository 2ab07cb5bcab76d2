//! Quotes the arguments of the commands that the program suggests.

use std::ffi::OsStr;

/// A text or a path as one types it in this system's shell.
pub fn quoted(argument: impl AsRef<OsStr>) -> String {
    let text = argument.as_ref().to_string_lossy();
    let signs = if cfg!(windows) { r"-_./\:" } else { "-_./" };
    if !text.is_empty() && text.chars().all(|c| c.is_ascii_alphanumeric() || signs.contains(c)) {
        text.into()
    } else if cfg!(windows) {
        // cmd.exe knows no single quotes.
        format!("\"{}\"", text.replace('"', "\"\""))
    } else {
        format!("'{}'", text.replace('\'', r"'\''"))
    }
}
