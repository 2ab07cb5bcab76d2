//! Finds statements that compile, but hardly mean what their author wants.

use lockscope_core::sim::{Language, Statement, statements};

use crate::mistake::Mistake;
use crate::tokens::{is_name, mentions, tokens};

pub(crate) fn warnings(text: &str) -> Vec<Mistake> {
    let lines = Vec::from_iter(text.split('\n'));
    let warning = |statement: &Statement<'_>| {
        let tokens = tokens(&statement.code);
        let message = match statement.language {
            Language::Sql => self_comparison(&tokens).or_else(|| early_negation(&tokens))?,
            _ if tokens.first()?.eq_ignore_ascii_case("getset") && !mentions(text, "locked") => {
                "the reply of `GETSET` does not show who holds the lock; for a true picture, add a line `locked` before the work, and a line `unlocked` after it".into()
            }
            _ => return None,
        };
        Some(Mistake { line: statement.lines.start, at: usize::MAX, message })
    };
    statements(&lines).iter().filter_map(warning).collect()
}

/// The tokens from `WHERE` on.
fn condition<'t>(tokens: &'t [&'t str]) -> &'t [&'t str] {
    &tokens[tokens
        .iter()
        .position(|token| token.eq_ignore_ascii_case("where"))
        .unwrap_or(tokens.len())..]
}

/// `WHERE id = id`. A column comes before a local of its name.
fn self_comparison(tokens: &[&str]) -> Option<String> {
    let condition = [condition(tokens), &[""]].concat();
    let name = condition.windows(5).find_map(|part| match *part {
        [before, name, "=" | "==" | "!=" | "<" | ">" | "<=" | ">=", same, after]
            if name == same && is_name(name) =>
        {
            [before, after].iter().all(|sign| !["+", "-", "*", ":"].contains(sign)).then_some(name)
        }
        _ => None,
    })?;
    Some(format!(
        "this compares the column `{name}` with itself, so every row gives the same answer; write `:{name}` for your local"
    ))
}

/// The spelling of version 0.3.0 reads `not a < b` as `(not a) < b`.
fn early_negation(tokens: &[&str]) -> Option<String> {
    let is_there = |part: &[&str]| matches!(part, ["not", name, "==" | "!=" | "<" | ">" | "<=" | ">="] if is_name(name));
    condition(tokens)
        .windows(3)
        .any(is_there)
        .then(|| "`not` in small letters may negate only the next name; write `NOT`".into())
}
