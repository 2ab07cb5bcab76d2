//! Cuts a line into the parser's tokens, and keeps the spaces between them.

use lockscope_core::sim::Scanner;

/// The tokens and the spaces. Together they are the line.
pub(crate) fn pieces(line: &str) -> Vec<&str> {
    let (mut scanner, mut rest, mut pieces) = (Scanner::new(line), line, Vec::new());
    while let Ok(token) = scanner.take("") {
        let (space, after) = rest.split_once(token.text).unwrap_or((rest, ""));
        pieces.extend([space, token.text]);
        rest = after;
    }
    pieces.push(rest);
    pieces.retain(|piece| !piece.is_empty());
    pieces
}

/// The tokens before the comment.
pub(crate) fn tokens(line: &str) -> Vec<&str> {
    let mut tokens = pieces(split_comment(line).0);
    tokens.retain(|piece| !piece.trim().is_empty());
    tokens
}

/// The first token, and the trimmed rest.
pub(crate) fn split_first(code: &str) -> (&str, &str) {
    let first = Scanner::new(code).peek_text();
    (first, code.trim_start()[first.len()..].trim())
}

/// The code, and the comment with its `#` or `//`.
pub(crate) fn split_comment(line: &str) -> (&str, &str) {
    line.split_at(line.find('#').into_iter().chain(line.find("//")).min().unwrap_or(line.len()))
}

pub(crate) fn is_name(token: &str) -> bool {
    token.starts_with(|c: char| c.is_alphabetic() || c == '_')
}

/// Whether a program has this word outside its comments.
pub fn mentions(program: &str, word: &str) -> bool {
    program.lines().any(|line| tokens(line).contains(&word))
}

/// Replaces a whole word wherever the line has it.
pub fn replace_word(line: &str, old: &str, new: &str) -> String {
    pieces(line).into_iter().map(|piece| if piece == old { new } else { piece }).collect()
}
