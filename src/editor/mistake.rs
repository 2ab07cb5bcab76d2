//! What the compiler finds wrong with a program, and the limits on a program's size.

use lockscope_core::run::ScenarioError;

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
}
