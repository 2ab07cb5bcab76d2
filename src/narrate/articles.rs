//! Turns a node's label into its name in a sentence: `Lock service` becomes `the lock service`.

use lockscope_core::run::{Names, NodeKind};

use super::format::{capital, one_line};

/// The common nouns that labels end in. Spelling cannot tell `Storage` from `Redis`, so any other
/// label counts as a proper name and stays as its author wrote it.
const NOUNS: &str = "account auditor bank broker bucket cache client cluster consumer coordinator \
    database disk file gateway leader ledger log newcomer outbox owner pool primary producer provider \
    proxy queue reader relay replica resource scheduler server service standby storage store supplier \
    table worker writer";

/// The words that may stand before such a noun, besides the nouns themselves.
const MODIFIERS: &str =
    "card email fast first job lock mail new object old payment saga second shared slow";

/// A label as it reads in the middle of a sentence.
pub fn with_article(label: &str) -> String {
    let lower = label.to_ascii_lowercase();
    let is_in = |list: &str, word: &str| list.split(' ').any(|known| known == word);
    let mut words = lower.rsplit(' ');
    let is_common = words.next().is_some_and(|last| is_in(NOUNS, last))
        && words.all(|word| is_in(MODIFIERS, word) || is_in(NOUNS, word));
    match label.strip_prefix("The ") {
        Some(rest) => format!("the {}", one_line(rest)),
        None if is_common => format!("the {lower}"),
        None => one_line(label),
    }
}

/// Capitalises the start of a text, and each article that begins a later sentence. Also mends the
/// possessive of a label in the plural.
pub(super) fn sentence_case(names: &Names, text: &str) -> String {
    // A product may write its name with a small letter.
    let is_name = |node| {
        text.strip_prefix(&names.node(node).label)
            .is_some_and(|rest| !rest.starts_with(char::is_alphabetic))
    };
    let text =
        if names.of_kind(NodeKind::Service).any(is_name) { text.into() } else { capital(text) };
    plural_possessives(&text.replace(". the ", ". The "), "s's")
}

/// Turns `Hotels's` into `Hotels'`. An ending as in `Redis`, `Status` or `Process` is no plural.
/// `ending` has the text's kind of apostrophe.
pub(super) fn plural_possessives(text: &str, ending: &str) -> String {
    let mut mended = String::new();
    for part in text.split_inclusive(ending) {
        let stem = part.strip_suffix(ending);
        let is_plural = stem.is_some_and(|stem| !stem.ends_with(['a', 'i', 'o', 'u', 's']));
        mended.push_str(&part[..part.len() - usize::from(is_plural)]);
    }
    mended
}

/// Lowers a sentence's opening article, so that it can continue another sentence.
pub(super) fn inside_sentence(text: &str) -> String {
    text.strip_prefix("The ").map_or_else(|| text.into(), |rest| format!("the {rest}"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_common_noun_gets_an_article_and_a_name_stays() {
        let common = ["Lock service", "Storage", "Slow owner", "The Vault"].map(with_article);
        assert_eq!(common, ["the lock service", "the storage", "the slow owner", "the Vault"]);
        for name in ["Client A", "Redis", "Redis 1", "Alice", "Stripe gateway", "Speicher", ""] {
            assert_eq!(with_article(name), name);
        }
        let text = sentence_case(&Names::default(), "the client waits. the storage is down.");
        assert_eq!(text, "The client waits. The storage is down.");
    }

    #[test]
    fn only_a_plural_loses_the_s_of_its_possessive() {
        let text =
            sentence_case(&Names::default(), "Hotels's clock, Redis's key and the process's lock");
        assert_eq!(text, "Hotels' clock, Redis's key and the process's lock");
    }
}
