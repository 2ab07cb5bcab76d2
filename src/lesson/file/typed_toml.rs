//! Deserialises a TOML file with serde, and rewrites serde's errors in the style of the lesson
//! parser's: "found …, expected …".

use std::ops::Range;

use lockscope_core::sim::{instead, meant};
use serde::de::DeserializeOwned;
use toml::Spanned;
use toml::de::{DeTable, DeValue, Deserializer, Error};

use super::source::{Located, Source};
use super::toml_errors::syntax_errors;
use super::toml_reader::short;
use crate::position::SourcePosition;

/// How many times `read_toml` may deserialise again while it looks for an unknown key.
const MOST_RETRIES: usize = 30;

/// Reads a text from [`super::plain_toml`]. The spans in the result are bytes of that text.
///
/// # Errors
/// The first unknown key, or else the first mistake.
pub fn read_toml<T: DeserializeOwned>(text: &str) -> Result<T, Located> {
    let (tree, errors) = DeTable::parse_recoverable(text);
    let mut source = Source::new(text);
    syntax_errors(&mut source, 0, &errors);
    match (source.errors.into_iter().min(), deserialise::<T>(&tree)) {
        (None, Ok(value)) => Ok(value),
        (None, Err(first)) => {
            Err(first_unknown_key::<T>(text, tree, &first).unwrap_or_else(|| Located {
                place: place_of(text, &first),
                message: in_plain_words(text, &first),
            }))
        }
        // A misspelt `[[table]]` can make a later header a duplicate, which is a syntax error.
        (Some(syntax), Err(first)) => Err(first_unknown_key::<T>(text, tree, &first)
            .filter(|key| key.place.line < syntax.place.line)
            .unwrap_or(syntax)),
        (Some(syntax), Ok(_)) => Err(syntax),
    }
}

fn deserialise<T: DeserializeOwned>(tree: &Spanned<DeTable<'_>>) -> Result<T, Error> {
    T::deserialize(Deserializer::from(tree.clone()))
}

/// A misspelt or misplaced key can leave another table incomplete, and serde may report that table
/// `first`. The key is the more useful error, so this removes each failing value and retries until
/// an unknown key turns up.
fn first_unknown_key<T: DeserializeOwned>(
    text: &str,
    mut tree: Spanned<DeTable<'_>>,
    first: &Error,
) -> Option<Located> {
    let mut error = first.clone();
    for _ in 0..MOST_RETRIES {
        if is_unknown_key(&error) {
            return Some(unknown_key::<T>(text, tree, &error, first));
        }
        if !remove(tree.get_mut(), &error.span()?) {
            break;
        }
        error = deserialise::<T>(&tree).err()?;
    }
    None
}

/// The keys at the top of a TOML text, each with its position.
pub fn top_level_keys(text: &str) -> Vec<(String, SourcePosition)> {
    let tree = DeTable::parse_recoverable(text).0.into_inner();
    let keys = tree
        .keys()
        .map(|key| (short(key.get_ref()), SourcePosition::of_byte(text, key.span().start)));
    let mut keys = Vec::from_iter(keys);
    keys.sort_by_key(|(_, place)| *place);
    keys
}

fn is_unknown_key(error: &Error) -> bool {
    error.message().starts_with("unknown field `")
}

fn place_of(text: &str, error: &Error) -> SourcePosition {
    SourcePosition::of_byte(text, error.span().map_or(0, |span| span.start))
}

/// The names in backticks in one of serde's messages.
fn names(error: &Error) -> impl Iterator<Item = &str> {
    error.message().split('`').skip(1).step_by(2)
}

/// Removes the innermost key or value with this span. Returns whether there is one.
fn remove(table: &mut DeTable<'_>, span: &Range<usize>) -> bool {
    if table.iter_mut().any(|(_, value)| remove_below(value.get_mut(), span)) {
        return true;
    }
    let key = table
        .iter()
        .find(|(key, value)| [key.span(), value.span()].contains(span))
        .map(|(key, _)| key.clone());
    key.is_some_and(|key| table.remove(&key).is_some())
}

/// Like `remove`, for the values nested in a table or an array.
fn remove_below(value: &mut DeValue<'_>, span: &Range<usize>) -> bool {
    match value {
        DeValue::Table(table) => remove(table, span),
        DeValue::Array(items) => {
            if items.as_mut().iter_mut().any(|item| remove_below(item.get_mut(), span)) {
                return true;
            }
            let before = items.len();
            *items = items.iter().filter(|item| item.span() != *span).cloned().collect();
            items.len() < before
        }
        _ => false,
    }
}

/// Builds the message for the unknown key in `error`. `first` is serde's first error. If it says
/// that the same key is missing elsewhere, the message points to the table where the key belongs.
fn unknown_key<T: DeserializeOwned>(
    text: &str,
    tree: Spanned<DeTable<'_>>,
    error: &Error,
    first: &Error,
) -> Located {
    let mut known = names(error);
    let key = short(known.next().unwrap_or_default());
    // The key may be short for a known one, as `repo` is, or stand in the place of a required one.
    let is_long_form = |name: &&str| key.len() > 2 && name.starts_with(&key);
    let long_form = names(error).skip(1).find(is_long_form).map(String::from);
    let other = long_form.or_else(|| replaced_key::<T>(tree, error));
    let advice = if first.message() == format!("missing field `{key}`") {
        format!(
            " here, expected it in the table that begins in line {}",
            place_of(text, first).line
        )
    } else if let Some(name) = other.filter(|_| meant(&key, names(error).skip(1)).is_empty()) {
        format!("; did you mean `{name}`?")
    } else {
        let above = &text[..error.span().map_or(0, |span| span.start)];
        instead(&key, "keys here", known) + &outer_place::<T>(above, &key).unwrap_or_default()
    };
    Located { place: place_of(text, error), message: format!("found the key `{key}`{advice}") }
}

/// The required key that the table of the unknown key in `error` lacks, if it lacks one.
fn replaced_key<T: DeserializeOwned>(
    mut tree: Spanned<DeTable<'_>>,
    error: &Error,
) -> Option<String> {
    let span = error.span()?;
    remove(tree.get_mut(), &span);
    let next = deserialise::<T>(&tree).err()?;
    let missing = next.message().strip_prefix("missing field `")?.strip_suffix('`')?;
    let is_same_table =
        next.span()?.start <= span.start && names(error).any(|name| name == missing);
    is_same_table.then(|| missing.into())
}

/// Says where a key belongs, if a table around its own takes it. `above` is the text before the key.
/// Serde cannot list another table's keys, so this tries the key there with a value of a wrong type.
fn outer_place<T: DeserializeOwned>(above: &str, key: &str) -> Option<String> {
    let lines = Vec::from_iter(above.lines());
    let is_unknown_after = |count: usize, key: &str| {
        let start = lines[..count].join("\n");
        let probe = format!("{start}\n{key} = 0.5");
        let error = deserialise::<T>(&DeTable::parse(&probe).ok()?).err()?;
        (error.span()?.start > start.len()).then(|| is_unknown_key(&error))
    };
    // A table that takes any key at all says nothing about this one.
    let takes_key = |count: usize| {
        is_unknown_after(count, key) == Some(false) && is_unknown_after(count, "-") == Some(true)
    };
    let mut headers = lines.iter().enumerate().rev().filter_map(|(index, line)| {
        Some((index + 1, line.strip_prefix('[')?.trim_start_matches('[').split_once(']')?.0))
    });
    let (_, own) = headers.clone().next()?;
    match headers.find(|(number, name)| own.starts_with(name) && takes_key(*number)) {
        Some((line, _)) => Some(format!("; `{key}` belongs right below the header in line {line}")),
        None => takes_key(0).then(|| format!("; `{key}` belongs above the file's first header")),
    }
}

/// Rewrites serde's message for a missing key, an unknown choice or a wrong type, with a hint on
/// what to write instead. Other messages are returned unchanged.
fn in_plain_words(text: &str, error: &Error) -> String {
    let said = error.message();
    let mut named = names(error);
    if said.starts_with("missing field `") {
        let key = named.next().unwrap_or_default();
        return format!("expected the key `{key}` in this table");
    } else if said.starts_with("unknown variant `") {
        let word = short(named.next().unwrap_or_default());
        return format!("found `{word}`{}", instead(&word, "choices", named));
    } else if said.starts_with("wanted exactly 1 element") {
        return "found a table, expected a word in quotes; is its key below the wrong header?"
            .into();
    }
    let mismatch = said.strip_prefix("invalid type: ").or(said.strip_prefix("invalid value: "));
    let Some((_, expected)) = mismatch.and_then(|rest| rest.rsplit_once(", expected ")) else {
        return said.into();
    };
    let span = error.span().unwrap_or_default();
    let (before, value) =
        (&text[..span.start], short(text[span].lines().next().unwrap_or_default()));
    let line = before.rsplit('\n').next().unwrap_or_default();
    let key = line
        .trim_end()
        .strip_suffix('=')
        .and_then(|rest| rest.trim_end().rsplit([' ', '{', ',']).next());
    let written = |right: String| match key {
        Some(key) => format!("`{key} = {right}`"),
        None => format!("`{right}`"),
    };
    let is_header = line.trim().is_empty() && value.starts_with('[');
    let name = value.trim_matches(['[', ']']);
    let wanted = match expected {
        "a sequence" if is_header => format!("`[[{name}]]`, because there can be several"),
        "a sequence" if line.trim_start().starts_with('[') => {
            format!("a line `[[{}{value}]]` before it", line.trim_start_matches(['[', ' ']))
        }
        "a sequence" => format!("a list in brackets: {}", written(format!("[{value}]"))),
        "a string" => format!("one text in quotes, such as {}", written("\"…\"".into())),
        "a boolean" => format!("{} or `false`, without quotes", written("true".into())),
        // Serde names integer types as `i64`, `u32` and so on.
        _ if expected.starts_with(['i', 'u']) => {
            let sign = if expected.starts_with('u') { " from 0" } else { "" };
            format!("a whole number{sign} without quotes, such as {}", written("3".into()))
        }
        _ if is_header => format!("`[{name}]`, because there is only one"),
        _ => format!("a table, such as {}", written("{ key = value }".into())),
    };
    format!("found `{value}`, expected {wanted}")
}
