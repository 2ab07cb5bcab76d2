//! A scanner for one line of text. Its tokens and errors carry their column.
//!
//! Programs, edits, expressions and assertions all use this scanner, so their error messages are
//! consistent.

use std::fmt;

use super::suggestions::instead;
use super::time::meant;

/// A parse error in a line: its position, the text found and the text expected.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct LineError {
    /// The error's offset in the line, in Unicode scalar values.
    pub at: usize,
    /// One plain sentence, without the position.
    pub message: String,
}

impl std::error::Error for LineError {}

impl fmt::Display for LineError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}", self.message)
    }
}

/// A token of a line.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Lexeme<'a> {
    /// The text: a word, a number, or a symbol of one or two characters.
    pub text: &'a str,
    /// The token's offset in the line, in Unicode scalar values.
    pub at: usize,
}

/// A line cut into tokens, read from left to right.
#[derive(Clone, Debug)]
pub struct Scanner<'a> {
    line: &'a str,
    tokens: Vec<Lexeme<'a>>,
    next: usize,
    /// The offset of the last name that was not found. It is kept here, because a parser may
    /// replace the [`LineError`] with its own advice.
    unknown_at: Option<usize>,
}

const DOUBLE: [&str; 4] = ["==", "!=", "<=", ">="];

impl<'a> Scanner<'a> {
    /// Cuts `line` into words (letters, digits, `_`, `-`, `.`), numbers and symbols.
    ///
    /// A `-` belongs to a word only between two letters or digits, so that `x - 1` is three tokens.
    pub fn new(line: &'a str) -> Scanner<'a> {
        let chars: Vec<(usize, char)> = line.char_indices().collect();
        let end_of = |i: usize| chars.get(i).map_or(line.len(), |c| c.0);
        let mut tokens = Vec::new();
        let mut i = 0;
        while i < chars.len() {
            let (start, c) = chars[i];
            if c.is_whitespace() {
                i += 1;
                continue;
            }
            let first = i;
            if word_char(c) {
                while i < chars.len() && (word_char(chars[i].1) || inner_mark(&chars, i)) {
                    i += 1;
                }
            } else {
                i += 1;
                if i < chars.len() && DOUBLE.contains(&&line[start..end_of(i + 1)]) {
                    i += 1;
                }
            }
            tokens.push(Lexeme { text: &line[start..end_of(i)], at: first });
        }
        Scanner { line, tokens, next: 0, unknown_at: None }
    }

    /// The whole line.
    pub fn line(&self) -> &'a str {
        self.line
    }

    /// Returns the next token without consuming it.
    pub fn peek(&self) -> Option<Lexeme<'a>> {
        self.tokens.get(self.next).copied()
    }

    /// The next token's text, or an empty text at the end.
    pub fn peek_text(&self) -> &'a str {
        self.peek().map_or("", |t| t.text)
    }

    /// The token after the next one, or an empty text.
    pub fn peek_second(&self) -> &'a str {
        self.tokens.get(self.next + 1).map_or("", |t| t.text)
    }

    /// The unconsumed rest of the line, as written.
    pub fn rest(&self) -> &'a str {
        let from = self.peek().and_then(|token| self.line.char_indices().nth(token.at));
        from.map_or("", |(byte, _)| &self.line[byte..])
    }

    /// Takes the next token, or reports that `expected` is missing.
    pub fn take(&mut self, expected: &str) -> Result<Lexeme<'a>, LineError> {
        let token = self.peek().ok_or_else(|| self.expected(expected))?;
        self.next += 1;
        Ok(token)
    }

    /// Takes the next token if it is `text`.
    pub fn accept(&mut self, text: &str) -> bool {
        let found = self.peek_text() == text;
        self.next += usize::from(found);
        found
    }

    /// Like [`Self::accept`], but in any case.
    pub(crate) fn accept_keyword(&mut self, keyword: &str) -> bool {
        let found = self.peek_text().eq_ignore_ascii_case(keyword);
        self.next += usize::from(found);
        found
    }

    /// Makes three tokens of a next one like `stock-1`, for a language whose names have no hyphen.
    pub(crate) fn split_at_hyphen(&mut self) {
        let Some(Lexeme { text, at }) = self.peek() else { return };
        let Some((left, right)) = text.split_once('-').filter(|_| text != "-") else { return };
        let sign = at + left.chars().count();
        let parts =
            [(left, at), ("-", sign), (right, sign + 1)].map(|(text, at)| Lexeme { text, at });
        self.tokens.splice(self.next..=self.next, parts);
    }

    /// Passes over the tokens that begin before this byte of the line.
    pub(crate) fn skip_to(&mut self, byte: usize) {
        let at = self.line[..byte].chars().count();
        self.next = self.tokens.partition_point(|token| token.at < at);
    }

    /// Takes exactly `text`.
    pub fn demand(&mut self, text: &str) -> Result<(), LineError> {
        if self.accept(text) { Ok(()) } else { Err(self.expected(&format!("`{text}`"))) }
    }

    /// Takes the `=` of an assignment to `name`. For `x -= 1`, the error suggests the long form.
    pub fn demand_set(&mut self, name: &str) -> Result<(), LineError> {
        if self.peek_second() == "=" && ["+", "-", "*"].contains(&self.peek_text()) {
            let value = self.rest().replacen('=', "", 1);
            return Err(self.expected(&format!("`=`, as in `{name} = {name} {value}`")));
        }
        self.demand("=")
    }

    /// The error for a name that does not exist. `hint` follows the sentence.
    pub(crate) fn unknown_name(&mut self, name: Lexeme<'_>, hint: &str) -> LineError {
        self.unknown_at = Some(name.at);
        self.wrong(name, format!("there is no `{}` here{hint}", name.text))
    }

    /// Whether an error of this line is about a name that does not exist.
    pub(crate) fn is_unknown_name(&self, error: &LineError) -> bool {
        self.unknown_at == Some(error.at)
    }

    /// Takes a duration such as `250ms`.
    pub fn duration(&mut self) -> Result<super::Micros, LineError> {
        let Some(token) = self.peek() else {
            return Err(self.expected(&super::Micros::wanted("")));
        };
        if let Some(span) = super::Micros::parse(token.text) {
            self.next += 1;
            return Ok(span);
        }
        // `5 s` and `1,5s` are more than one token.
        let (second, third) = (self.peek_second(), self.tokens.get(self.next + 2));
        let whole = match third {
            Some(third) if second == "," => format!("{},{}", token.text, third.text),
            _ => format!("{} {second}", token.text),
        };
        let found = if meant(token.text).is_none() && meant(&whole).is_some() {
            &whole
        } else {
            token.text
        };
        super::Micros::read(found).map_err(|message| self.wrong(token, message))
    }

    /// Takes a whole number, not negative.
    pub fn number(&mut self, what: &str) -> Result<u32, LineError> {
        let number = self.peek_text().parse().map_err(|_| self.expected(what))?;
        self.next += 1;
        Ok(number)
    }

    /// Takes an integer with an optional minus sign. A magnitude above `i64::MAX` saturates if it
    /// fits in a `u64`.
    pub fn whole(&mut self, what: &str) -> Result<i64, LineError> {
        let below = self.accept("-");
        let size: u64 = self.peek_text().parse().map_err(|_| self.expected(what))?;
        self.next += 1;
        let size = i64::try_from(size).unwrap_or(i64::MAX);
        Ok(if below { -size } else { size })
    }

    /// Fails if any token is left.
    pub fn end(&self) -> Result<(), LineError> {
        let hint = match self.peek_text() {
            "" => return Ok(()),
            "=" => "; `==` compares",
            "," | ";" if !self.peek_second().is_empty() => "; each line needs its own quotes",
            _ => "",
        };
        Err(self.expected(&format!("the end of the line{hint}")))
    }

    /// Builds an error saying that `expected` should come next.
    pub fn expected(&self, expected: &str) -> LineError {
        match self.peek() {
            Some(token) => LineError {
                at: token.at,
                message: format!("found `{}`, expected {expected}", token.text),
            },
            None => LineError {
                at: self.line.chars().count(),
                message: format!("the line ends here, expected {expected}"),
            },
        }
    }

    /// Builds an error saying that one of `words` should come next.
    pub fn expected_one(&self, what: &str, words: &[&str]) -> LineError {
        let mut error = self.expected(what);
        error.message += &instead(self.peek_text(), "words", words.iter().copied());
        error
    }

    /// Builds an error at `token` with a custom message.
    pub fn wrong(&self, token: Lexeme<'_>, message: String) -> LineError {
        LineError { at: token.at, message }
    }
}

fn word_char(c: char) -> bool {
    c.is_alphanumeric() || c == '_' || c == '.'
}

fn inner_mark(chars: &[(usize, char)], i: usize) -> bool {
    chars[i].1 == '-'
        && i > 0
        && word_char(chars[i - 1].1)
        && chars.get(i + 1).is_some_and(|c| word_char(c.1))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn tokens_know_their_place_in_scalar_values() {
        let scanner = Scanner::new("é write x1 = x1 - 10 client-a>resource#1 a<=b");
        let texts: Vec<&str> = scanner.tokens.iter().map(|t| t.text).collect();
        assert_eq!(
            texts,
            [
                "é", "write", "x1", "=", "x1", "-", "10", "client-a", ">", "resource", "#", "1",
                "a", "<=", "b"
            ]
        );
        assert_eq!(scanner.tokens[1].at, 2);
    }
}
