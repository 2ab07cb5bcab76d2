//! Names and lists within a sentence.

use lockscope_core::run::Run;
use lockscope_core::sim::ProcId;
use lockscope_narrate::with_article;

use crate::tiers::short_name;

/// A longer list is only counted.
const MOST_LISTED: usize = 4;

/// `A`, `the storage`, `Client 7`.
pub(crate) fn name_in_sentence(run: &Run, node: ProcId) -> String {
    let short = short_name(run, node);
    if short.len() == 1 { short } else { with_article(&run.names().node(node).label) }
}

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
