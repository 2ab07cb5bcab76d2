//! What lessons in other languages need: counted words, own units and own headings.

use crate::live::LiveValue;
use crate::model::Lesson;
use crate::text::{Block, Inline};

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

/// What [`Lesson::remember`] holds. An author's own headings stand in it as strong paragraphs,
/// because a released struct can have no further field.
pub struct Summary<'l> {
    /// The author's words for `# Remember`.
    pub heading: Option<&'l str>,
    /// What to remember.
    pub lines: &'l [Block],
    /// The author's words for `# Go deeper`.
    pub deeper_heading: Option<&'l str>,
}

impl<'l> Summary<'l> {
    /// The summary of a lesson.
    pub fn of(lesson: &'l Lesson) -> Summary<'l> {
        Summary::of_blocks(&lesson.remember)
    }

    pub(crate) fn of_blocks(mut lines: &'l [Block]) -> Summary<'l> {
        let deeper_heading = lines.last().and_then(heading_in);
        lines = &lines[..lines.len() - usize::from(deeper_heading.is_some())];
        let heading = lines.first().and_then(heading_in);
        Summary { heading, lines: &lines[usize::from(heading.is_some())..], deeper_heading }
    }
}

pub(crate) fn own_heading(title: &str) -> Block {
    Block::Paragraph(vec![Inline::Strong(vec![Inline::Text(title.into())])])
}

fn heading_in(block: &Block) -> Option<&str> {
    let Block::Paragraph(inlines) = block else { return None };
    let [Inline::Strong(strong)] = inlines.as_slice() else { return None };
    let [Inline::Text(title)] = strong.as_slice() else { return None };
    Some(title)
}
