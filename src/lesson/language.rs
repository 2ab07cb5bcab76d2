//! What lessons in other languages need: counted words and own units.

use crate::live::LiveValue;

/// Whether a character belongs to Chinese or Japanese, which put no spaces between words.
pub(crate) fn is_unspaced(c: char) -> bool {
    matches!(c, '\u{3000}'..='\u{30ff}' | '\u{3400}'..='\u{9fff}' | '\u{f900}'..='\u{faff}' | '\u{ff00}'..='\u{ff65}')
}

/// The number of words in a text. Two Chinese or Japanese characters count as one word, which is their usual length.
pub fn word_count(text: &str) -> usize {
    let characters = text.chars().filter(|c| is_unspaced(*c) && c.is_alphabetic()).count();
    let spaced = text.split(|c: char| c.is_whitespace() || is_unspaced(c));
    spaced.filter(|word| !word.is_empty()).count() + characters.div_ceil(2)
}

/// A number of seconds in the author's words, such as `10秒` or `1,5 Sekunden`, and that unit.
pub fn own_seconds(text: &str) -> Option<(LiveValue, &str)> {
    let unit = text.trim_start_matches(|c: char| c.is_ascii_digit() || ".,".contains(c));
    let number = text[..text.len() - unit.len()].replace(',', ".");
    let is_own = LiveValue::parse(text).is_none() && unit.trim().chars().all(char::is_alphabetic);
    Some((LiveValue::parse(&(number + "s")).filter(|_| is_own)?, unit.trim()))
}
