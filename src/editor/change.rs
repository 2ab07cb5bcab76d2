//! A change that the editor makes to the text, and the offsets by which a browser counts.

use std::ops::Range;

/// One replacement. The browser records it as a step of its own undo.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Change {
    /// The bytes that go.
    pub range: Range<usize>,
    /// What takes their place.
    pub text: String,
    /// The caret in the new text.
    pub caret: usize,
}

impl Change {
    /// The shortest replacement that turns `old` into `new`, with the caret after it.
    pub fn between(old: &str, new: &str) -> Change {
        fn common(pairs: impl Iterator<Item = (char, char)>) -> usize {
            pairs.take_while(|(a, b)| a == b).map(|(a, _)| a.len_utf8()).sum()
        }
        let start = common(old.chars().zip(new.chars()));
        let tail = common(old[start..].chars().rev().zip(new[start..].chars().rev()));
        let caret = new.len() - tail;
        Change { range: start..old.len() - tail, text: new[start..caret].into(), caret }
    }

    /// Only moves the caret, to the end of a line.
    pub fn to_line(text: &str, line: usize) -> Change {
        let caret = text.match_indices('\n').nth(line).map_or(text.len(), |(at, _)| at);
        Change { range: caret..caret, text: String::new(), caret }
    }

    /// The new text.
    pub fn applied(&self, old: &str) -> String {
        [&old[..self.range.start], &self.text, &old[self.range.end..]].concat()
    }
}

/// A browser's offset in bytes.
pub fn byte_offset(text: &str, utf16: u32) -> usize {
    let mut units = 0;
    let beyond = text.char_indices().find(|(_, c)| {
        units += c.len_utf16();
        units > utf16 as usize
    });
    beyond.map_or(text.len(), |(at, _)| at)
}

/// A byte offset as a browser counts it.
pub fn utf16_offset(text: &str, byte: usize) -> u32 {
    text.get(..byte).unwrap_or(text).encode_utf16().count() as u32
}
