//! Parses labels, and tells them from the block heads of other languages, which also end in a colon.

use super::state::{Parsed, Parser};
use crate::sim::program::Instr;
use crate::sim::scanner::{Lexeme, LineError, Scanner};

/// The message for a line such as `try:` or `} catch (e) {`.
pub const NO_EXCEPTIONS: &str = "there are no exceptions, so remove this line; after a failed call \
    the program goes on, and `if not ok` on the next line tests for that";

const EXCEPTION_WORDS: [&str; 6] = ["try", "except", "catch", "finally", "rescue", "ensure"];
/// The other words that open or divide a block, here or in a common language.
const BLOCK_WORDS: &str = "if elif elsif elseif else otherwise then do while until for foreach loop \
    repeat forever spawn with switch match case default def defer synchronized atomic parallel \
    transaction ok refused rejected timeout closed";

fn is_exception_word(word: &str) -> bool {
    EXCEPTION_WORDS.iter().any(|own| own.eq_ignore_ascii_case(word))
}

/// The error for such a line, unless it may be a label.
pub(super) fn exception_clause(s: &Scanner<'_>) -> Option<LineError> {
    let (first, second) = (s.peek()?, s.peek_second());
    let is_head = s.line().trim_end().ends_with([':', '{']) && second != ":";
    (is_head && is_exception_word(first.text) || first.text == "}" && is_exception_word(second))
        .then(|| s.wrong(first, NO_EXCEPTIONS.into()))
}

impl<Op> Parser<'_, Op> {
    /// Parses a line that begins with a name and a colon.
    pub(super) fn label(&mut self, name: Lexeme<'_>, s: &mut Scanner<'_>) -> Parsed {
        if name.text == "else" && self.blocks.last().is_some_and(|block| block.word == "if") {
            return self.control(name, s).map(drop);
        } else if self.scope.labels.iter().any(|label| label.0 == name.text) {
            return Err(s.wrong(name, format!("the label `{}` appears twice", name.text)));
        }
        let advice = match name.text {
            word if is_exception_word(word) => Some(NO_EXCEPTIONS.into()),
            "loop" | "spawn" => Some("leave out the colon, and close the block with `end`".into()),
            word => BLOCK_WORDS.split(' ').any(|own| own.eq_ignore_ascii_case(word)).then(|| {
                format!(
                    "`{word}:` opens no block here; a block begins with `if CONDITION`, \
                     `while CONDITION`, `loop` or `repeat 3`, and `end` closes it"
                )
            }),
        };
        let mistake = |message| (name.text.into(), self.line, s.wrong(name, message));
        self.scope.doubtful.extend(advice.map(mistake));
        self.scope.labels.push((name.text.into(), self.code.len()));
        self.emit(Instr::Nop);
        Ok(())
    }
}
