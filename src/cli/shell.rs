//! Quotes the arguments of the commands that the program suggests.

use std::ffi::OsStr;

/// A text or a path as one types it in this system's shell.
pub fn quoted(argument: impl AsRef<OsStr>) -> String {
    quoted_for(&argument.as_ref().to_string_lossy(), cfg!(windows))
}

fn quoted_for(text: &str, is_windows: bool) -> String {
    let signs = if is_windows { r"-_./\:" } else { "-_./" };
    if !text.is_empty() && text.chars().all(|c| c.is_ascii_alphanumeric() || signs.contains(c)) {
        text.into()
    } else if is_windows {
        // cmd.exe knows no single quotes.
        format!("\"{}\"", text.replace('"', "\"\""))
    } else {
        format!("'{}'", text.replace('\'', r"'\''"))
    }
}

#[cfg(test)]
mod tests {
    use super::quoted_for;

    #[test]
    fn each_shell_gets_its_own_quotes_and_only_where_it_needs_them() {
        for (text, unix, windows) in [
            ("lessons/a-b.md", "lessons/a-b.md", "lessons/a-b.md"),
            (r"C:\course", r"'C:\course'", r"C:\course"),
            ("", "''", r#""""#),
            (r#"Ann's "lock""#, r#"'Ann'\''s "lock"'"#, r#""Ann's ""lock""""#),
        ] {
            assert_eq!(
                [false, true].map(|is_windows| quoted_for(text, is_windows)),
                [unix, windows]
            );
        }
    }
}
