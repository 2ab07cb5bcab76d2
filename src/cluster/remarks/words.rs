//! Lists and capitals within a sentence.

/// A longer list is only counted.
const MOST_LISTED: usize = 4;

/// `A`, `A and B`, `A, B and C`, `7 nodes`.
pub(crate) fn listed(names: &[String]) -> String {
    match names {
        _ if names.len() > MOST_LISTED => format!("{} nodes", names.len()),
        [first @ .., last] if !first.is_empty() => format!("{} and {last}", first.join(", ")),
        _ => names.concat(),
    }
}

/// Words that begin a sentence. Only an article changes, because a name keeps its spelling.
pub(crate) fn capital(words: &str) -> String {
    words.strip_prefix("the ").map_or_else(|| words.into(), |rest| format!("The {rest}"))
}
