//! Rewrites what people type from Python and JavaScript, and what a phone's keyboard adds.
//!
//! SQL and Lua stay as they are, because the compiler reads them.

mod blocks;
mod calls;
mod forms;
mod statements;

pub(crate) use statements::QUOTES;
use statements::Reasons;

use crate::catalogue::Word;
use crate::indent::indented;
use crate::mistake::Mistake;

/// The program in the language's own forms. A program without other forms stays as it is.
pub fn rewritten(text: &str, words: &[Word]) -> String {
    if Mistake::of_size(text).is_some() { text.into() } else { rewrite(text, words).0 }
}

/// The new text, and why lines of the old one have changed.
pub(crate) fn rewrite(text: &str, words: &[Word]) -> (String, Reasons) {
    let mut reasons = Reasons::new();
    let statements = statements::split(text, &mut reasons);
    let mut statements = calls::set_apart(statements, &mut reasons);
    for statement in
        statements.iter_mut().filter(|statement| statement.is_code() && !statement.is_verbatim)
    {
        let mut apply = |reason, rule: &dyn Fn(&str) -> Option<String>| {
            if let Some(new) = rule(&statement.code).filter(|new| *new != statement.code) {
                statement.code = new;
                reasons.push((statement.line, reason));
            }
        };
        apply(forms::CAPITALS, &|code| forms::capitals(code, text, words));
        for (reason, rule) in forms::RULES {
            apply(reason, &rule);
        }
    }
    let lines = blocks::closed(statements, &mut reasons);
    (if reasons.is_empty() { text.into() } else { indented(&lines.join("\n")) }, reasons)
}
