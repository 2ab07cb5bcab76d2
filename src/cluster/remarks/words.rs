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
    let has_article = words.starts_with("the ") || words.starts_with("a message ");
    if has_article { lockscope_narrate::adversary::capital(words) } else { words.into() }
}
