//! What the compiler finds wrong with a program, and the limits on a program's size.

use lockscope_core::run::ScenarioError;

use crate::tokens::tokens;

/// The limit on a program's characters. A link must carry them.
pub const MOST_CHARACTERS: usize = 4000;
/// The limit on a program's lines.
pub const MOST_LINES: usize = 120;

/// An error in a program.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Mistake {
    /// The line.
    pub line: usize,
    /// The characters before the error in that line.
    pub at: usize,
    /// The compiler's message. Backticks enclose code.
    pub message: String,
}

impl Mistake {
    /// The client's id and the mistake, if the error lies in a client's main program.
    pub fn of(error: &ScenarioError) -> Option<(&str, Mistake)> {
        let [_, client, part, line] = &error.place.path[..] else { return None };
        let line = line.parse().ok().filter(|_| part == "program")?;
        Some((client, Mistake { line, at: error.place.at, message: error.message.clone() }))
    }

    /// The mistake of a text past the limits. Ask this before anything parses the text.
    pub fn of_size(text: &str) -> Option<Mistake> {
        let is_long =
            text.chars().nth(MOST_CHARACTERS).is_some() || text.lines().nth(MOST_LINES).is_some();
        is_long.then(|| {
            let message = format!(
                "the text is too long; it may have {MOST_LINES} lines and {MOST_CHARACTERS} characters"
            );
            Mistake { line: 0, at: 0, message }
        })
    }

    /// The lines that look like a block of another language. The compiler takes some of them for
    /// labels, which do nothing.
    pub fn of_false_blocks(text: &str) -> Vec<Mistake> {
        let is_target = |label| text.lines().any(|line| tokens(line).ends_with(&["goto", label]));
        let mistake = |(line, code)| {
            let message = match tokens(code)[..] {
                [label, ":"] if is_target(label) => return None,
                ["try" | "except" | "finally", .., ":" | "{"] | ["}", "catch" | "finally", ..] => {
                    "there are no exceptions, so remove this line; after a failed call the program \
                    goes on, and `if not ok` on the next line tests for that"
                }
                ["else" | "loop", ":"] => {
                    "with a colon, this word is only a label; leave out the colon"
                }
                _ => return None,
            };
            Some(Mistake { line, at: 0, message: message.into() })
        };
        text.lines().enumerate().filter_map(mistake).collect()
    }
}
