//! Breaks a label into lines. Its pieces differ in font and colour.

use crate::palette::Role;
use crate::text_width::width;

/// How a piece of a label is set.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Font {
    Plain,
    Strong,
    Code,
}

/// Words in one font and colour.
#[derive(Clone)]
pub(super) struct Piece {
    pub text: String,
    pub font: Font,
    pub role: Role,
}

impl Piece {
    pub fn new(text: &str, font: Font, role: Role) -> Piece {
        Piece { text: text.into(), font, role }
    }
}

/// A label in lines.
#[derive(Default)]
pub(super) struct Label {
    /// Each piece with its line, and its distance from that line's start.
    pub pieces: Vec<(i32, i32, Piece)>,
    pub lines: i32,
    pub width: i32,
    /// Where the last line ends.
    pub end: i32,
    /// A word had to be broken.
    pub is_cramped: bool,
}

impl Label {
    /// Sets the pieces one after the other, with a space between them. `\n` begins a line.
    pub fn set(pieces: &[Piece], most: i32, size: i32) -> Label {
        let mut label = Label { lines: 1, ..Label::default() };
        for piece in pieces {
            for (index, paragraph) in piece.text.split('\n').enumerate() {
                if index > 0 {
                    label.break_line();
                }
                label.flow(paragraph.trim(), piece, most, size);
            }
        }
        label
    }

    fn break_line(&mut self) {
        (self.lines, self.end) = (self.lines + 1, 0);
    }

    fn flow(&mut self, mut rest: &str, piece: &Piece, most: i32, size: i32) {
        let measure =
            |text: &str| width(text, size, piece.font == Font::Strong, piece.font == Font::Code);
        while !rest.is_empty() {
            let x = if self.end > 0 { self.end + (size + 2) / 3 } else { 0 };
            let fits = |end: &usize| x + measure(&rest[..*end]) <= most;
            let spaces =
                rest.match_indices(' ').map(|(at, _)| at).filter(|at| !clings(&rest[at + 1..]));
            // A statement reads best with its whole condition on one line.
            let clause =
                || rest.find(" WHERE ").filter(|at| fits(at) && measure(&rest[at + 1..]) <= most);
            let end = match Some(rest.len())
                .filter(fits)
                .or_else(clause)
                .or_else(|| spaces.take_while(fits).last())
            {
                Some(end) => end,
                None if x > 0 => 0,
                None => {
                    self.is_cramped = true;
                    let mut ends = rest.char_indices().map(|(at, own)| at + own.len_utf8());
                    let first = ends.next().unwrap_or(rest.len());
                    ends.take_while(fits).last().unwrap_or(first)
                }
            };
            if end > 0 {
                self.pieces.push((
                    self.lines - 1,
                    x,
                    Piece::new(&rest[..end], piece.font, piece.role),
                ));
                self.end = x + measure(&rest[..end]);
                self.width = self.width.max(self.end);
            }
            rest = rest[end..].trim_start();
            if !rest.is_empty() {
                self.break_line();
            }
        }
    }
}

/// A unit stays with its number.
fn clings(rest: &str) -> bool {
    matches!(rest.split([' ', '\u{a0}']).next(), Some("s" | "ms"))
}
