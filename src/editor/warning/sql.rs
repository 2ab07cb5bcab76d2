//! The warnings about the forms of SQL that PostgreSQL rejects, such as the short spelling.

use lockscope_core::sim::{Lexeme, Scanner};

use super::locals::Locals;
use super::sql_types::{COMPARISONS, Checker, Columns, Found, rejected};
use crate::tokens::is_name;

/// The place and the words of a statement's first warning. It also adds to what `columns` knows.
pub(super) fn warning(code: &str, locals: &Locals, columns: &mut Columns) -> Option<Found> {
    let tokens = lexemes(code);
    let lower = Vec::from_iter(tokens.iter().map(|token| token.text.to_ascii_lowercase()));
    let lower = Vec::from_iter(lower.iter().map(String::as_str));
    let types = Checker::check(&tokens, locals, columns);
    let at = |at: usize| Some((tokens[at].at, form(&lower, &tokens, at)?));
    let all = (0..tokens.len()).filter_map(at).chain(types);
    // What PostgreSQL rejects matters more than what it accepts with an odd meaning.
    all.min_by_key(|found| !found.1.starts_with(&rejected("")))
}

/// The tokens, with `stock-1` as three.
fn lexemes(code: &str) -> Vec<Lexeme<'_>> {
    let (mut s, mut all) = (Scanner::new(code), Vec::new());
    while let Ok(Lexeme { mut text, mut at }) = s.take("") {
        while let Some((left, right)) = text.split_once('-').filter(|_| text != "-") {
            let sign = at + left.chars().count();
            all.extend([Lexeme { text: left, at }, Lexeme { text: "-", at: sign }]);
            (text, at) = (right, sign + 1);
        }
        all.push(Lexeme { text, at });
    }
    all
}

/// What is wrong with the words from this one on, whatever their types. They are in small letters.
fn form(words: &[&str], tokens: &[Lexeme<'_>], at: usize) -> Option<String> {
    let touches = |next: Option<&Lexeme<'_>>| {
        next.is_some_and(|next| next.at == tokens[at].at + tokens[at].text.chars().count())
    };
    let (touches, before) = (touches(tokens.get(at + 1)), &words[..at]);
    let is_alone = |name: &str, after: &[&str]| {
        is_name(name)
            && before.contains(&"where")
            && [before.last(), after.first()]
                .iter()
                .flatten()
                .all(|sign| !["+", "-", "*", ":"].contains(sign))
    };
    Some(match words[at..] {
        [name, sign, same, ref after @ ..]
            if name == same && COMPARISONS.contains(&sign) && is_alone(name, after) =>
        {
            let name = tokens[at].text;
            format!(
                "this compares the column `{name}` with itself, so every row gives the same answer; write `:{name}` for your local"
            )
        }
        ["==", ..] => rejected("it has no `==`; write `=`"),
        ["!=", "-", ..] if touches => rejected("it reads `!=-` as one operator; write `!= -`"),
        ["<", ">", ..] if !touches => rejected("`<>` has no space in it; write `<>`"),
        ["insert", "into", _, ref rest @ ..] if at == 0 && !rest.contains(&"values") => rejected(
            "an `INSERT` needs `VALUES`; write `(COLUMNS) VALUES (…)`, or `DEFAULT VALUES`",
        ),
        ["as", name, ..] if name.contains('.') || words.get(at + 2) == Some(&"-") => {
            rejected("a name after `AS` has no dot and no hyphen; write `_` in its place")
        }
        ["conflict", "do", "update", ..] => {
            rejected("`DO UPDATE` needs the key; write `ON CONFLICT (id) DO UPDATE`")
        }
        ["start", "transaction", "transaction" | "work", ..] => {
            rejected("that is one word too many; write `START TRANSACTION`")
        }
        ["interval", "'", _, "'", unit, ..]
            if words[at + 2].parse::<u64>().is_ok()
                && !["second", "minute", "hour", "day"].contains(&unit) =>
        {
            let count = words[at + 2];
            rejected(&format!(
                "this unit belongs inside the quotes; write `interval '{count} {unit}'`"
            ))
        }
        _ => return None,
    })
}
