//! A minimal parser for the shell lines that lessons offer for real servers.
//!
//! No shell runs here. A line is one command, or `for NAME in WORDS; do COMMAND; done`. The parser
//! reports all other syntax and never guesses.

use lockscope_core::sim::Micros;

use super::transcript::NotModelled;

/// The words of one command.
pub type Argv = Vec<String>;

/// The maximum number of terminals in a lesson.
pub const MOST_TERMINALS: usize = 4;

/// The name of the terminal with this index.
pub fn terminal_name(index: usize) -> String {
    format!("terminal {}", index + 1)
}

/// The index of a terminal, from words such as `terminal 2`.
///
/// # Errors
/// No terminal has that name.
pub fn terminal_named(words: &str) -> Result<usize, NotModelled> {
    let index = (0..MOST_TERMINALS).find(|index| terminal_name(*index) == words);

    index.ok_or_else(|| format!("`# {words}`; the supported form is `# terminal 1`"))
}

/// Expands a line into commands.
///
/// # Errors
/// Names the part that is not modelled.
pub fn commands(line: &str) -> Result<Vec<Argv>, NotModelled> {
    let Some(looped) = line.trim().strip_prefix("for ") else {
        return Ok(vec![words(line, None)?]);
    };
    let form = || {
        format!("this loop: {line}; the supported form is `for NAME in WORDS; do COMMAND; done`")
    };
    let (name, rest) = looped.split_once(" in ").ok_or_else(form)?;
    let (values, rest) = rest.split_once("; do ").ok_or_else(form)?;
    let body = rest.trim_end().strip_suffix("; done").ok_or_else(form)?;
    let each = |value: &str| words(body, Some((name.trim(), value)));
    values.split_whitespace().map(each).collect()
}

/// Splits a line at spaces, as a shell does. Supports quotes and one variable.
///
/// # Errors
/// Names the part that is not modelled.
pub fn words(line: &str, variable: Option<(&str, &str)>) -> Result<Argv, NotModelled> {
    let mut words: Vec<String> = Vec::new();
    let mut word: Option<String> = None;
    let mut quote = None;
    let mut rest = line;
    while let Some(c) = rest.chars().next() {
        rest = &rest[c.len_utf8()..];
        match (quote, c) {
            (None, '\'' | '"') => {
                quote = Some(c);
                word.get_or_insert_default();
            }
            (Some(open), _) if open == c => quote = None,
            (None | Some('"'), '$') => {
                let (name, value) = variable.ok_or("a variable that no loop sets")?;
                rest = rest.strip_prefix(name).ok_or("a variable that the loop does not set")?;
                word.get_or_insert_default().push_str(value);
            }
            (None, ';' | '|' | '&' | '>' | '<' | '`' | '(' | '#' | '*' | '\\')
            | (Some('"'), '`' | '\\') => return Err(format!("`{c}` in a line for the shell")),
            (None, ' ') => words.extend(word.take()),
            _ => word.get_or_insert_default().push(c),
        }
    }
    if quote.is_some() {
        return Err("a quote that is not closed".into());
    }
    words.extend(word);
    Ok(words)
}

/// Splits a command into its name and arguments.
pub fn head(argv: &Argv) -> Option<(&str, &[String])> {
    argv.split_first().map(|(first, rest)| (first.as_str(), rest))
}

/// Parses seconds, such as `10` or `1.5`.
///
/// # Errors
/// The text is not such a number.
pub fn seconds(text: &str) -> Result<Micros, NotModelled> {
    let wrong = || format!("`sleep {text}`");
    let (whole, part) = text.split_once('.').unwrap_or((text, "0"));
    let digits = |text: &str| text.parse::<u32>().map(u64::from).map_err(|_| wrong());
    if part.is_empty() || part.len() > 6 {
        return Err(wrong());
    }
    let parts = (part.len()..6).fold(digits(part)?, |parts, _| parts * 10);
    Ok(Micros(digits(whole)? * 1_000_000 + parts))
}
