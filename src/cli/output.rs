//! A command's output and exit code, and how they reach the terminal.

use std::fmt::Display;
use std::io::{self, Write};
use std::process::ExitCode;

use serde::{Serialize, Serializer};

/// A command's output and exit code.
#[derive(Clone, PartialEq, Eq, Default, Debug)]
pub struct Report {
    /// For standard output.
    pub out: String,
    /// For standard error, a line each.
    pub errors: Vec<String>,
    /// The exit code.
    pub code: u8,
}

impl Report {
    pub fn done(out: String) -> Report {
        Report { out, ..Report::default() }
    }

    /// The report of a command that cannot run.
    pub fn refused(errors: Vec<String>) -> Report {
        Report { errors, code: 2, ..Report::default() }
    }

    pub fn usage(message: impl Into<String>) -> Report {
        Report::refused(vec![message.into(), "Try `lockscope help`.".into()])
    }

    /// Prints an output that is too large to keep, and returns the report of that.
    pub fn streamed(out: &dyn Display) -> Report {
        match print(out) {
            Ok(()) => Report::default(),
            Err(error) => Report::refused(vec![format!("The output cannot be written: {error}.")]),
        }
    }

    /// Prints the report and returns its exit code.
    pub fn print(&self) -> ExitCode {
        // Print errors first, so that the summary stays last when both streams are merged.
        self.errors.iter().for_each(|error| complain(error));
        let printed = Report::streamed(&self.out);
        printed.errors.iter().for_each(|error| complain(error));
        ExitCode::from(self.code.max(printed.code))
    }
}

/// The `--format` of a command that prints either text or JSON.
#[derive(Clone, Copy, PartialEq, Eq, clap::ValueEnum)]
pub enum Format {
    Text,
    Json,
}

/// The output of `--format json`.
pub(crate) fn json_text(value: &impl Serialize) -> String {
    // This cannot fail: an output holds only text and numbers under string keys.
    serde_json::to_string_pretty(value).unwrap_or_default() + "\n"
}

/// Writes pairs as a JSON object in their order. A map would sort them.
pub(crate) fn in_order<S: Serializer>(
    pairs: &[(&str, impl Serialize)],
    serializer: S,
) -> Result<S::Ok, S::Error> {
    serializer.collect_map(pairs.iter().map(|(key, value)| (key, value)))
}

/// Prints to standard output. A broken pipe is not an error.
fn print(out: &dyn Display) -> io::Result<()> {
    let mut stdout = io::BufWriter::new(io::stdout().lock());
    match write!(stdout, "{out}").and_then(|()| stdout.flush()) {
        Err(error) if error.kind() == io::ErrorKind::BrokenPipe => Ok(()),
        result => result,
    }
}

/// Prints to standard error. Write failures are ignored, because no channel is left to report them.
pub fn complain(line: &str) {
    let line = clean(line);
    let words: Vec<_> = line.split(' ').map(|word| beginning(word, LONGEST_WORD)).collect();
    let _ = writeln!(io::stderr(), "{}", words.join(" "));
}

/// The maximum word length in an error message. Arguments and files may contain longer words.
const LONGEST_WORD: usize = 200;

/// Replaces control characters, so that user-supplied names cannot move the cursor or start a new
/// line.
pub fn clean(line: &str) -> String {
    line.chars().map(|c| if c.is_control() { ' ' } else { c }).collect()
}

/// Truncates a text to `most` characters, and marks the cut with an ellipsis.
pub fn beginning(text: &str, most: usize) -> String {
    let mut words: String = text.chars().take(most).collect();
    if text.chars().nth(most).is_some() {
        words.push('…');
    }
    words
}
