//! Normalises typographic quotes and spaces in a lesson file's syntax, and splits off the front
//! matter.
//!
//! Word processors turn `"` into `“` and insert non-breaking spaces. Outside strings, and in a
//! heading's braces, the author must have meant the ASCII character. Each replacement is one
//! character for one, so lines and columns stay the same. The contents of strings never change.

use std::ops::Range;

/// The delimiter line above and below the front matter.
pub const FENCE: &str = "+++";

/// The parts of a file, as byte offsets.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Parts {
    /// The front matter between two `+++` lines, and the start of the body.
    Both(Range<usize>, usize),
    /// Only front matter, without delimiters.
    Bare,
    /// The opening `+++` is missing. Holds the offset where the content begins.
    Unopened(usize),
    /// The closing `+++` is missing. Holds the offset where the front matter begins.
    Unclosed(usize),
}

impl Parts {
    /// Splits a text into its parts.
    pub fn of(text: &str) -> Parts {
        let start = text.len() - text.trim_start().len();
        let first = text[start..].split_inclusive('\n').next().unwrap_or("");
        if first.trim_end() != FENCE {
            return if is_bare(text) { Parts::Bare } else { Parts::Unopened(start) };
        }
        let from = start + first.len();
        let mut at = from;
        for line in text[from..].split_inclusive('\n') {
            if line.trim_end() == FENCE {
                return Parts::Both(from..at, at + line.len());
            }
            at += line.len();
        }
        Parts::Unclosed(from)
    }
}

/// Whether the whole text is front matter, because it begins with a table or a key.
fn is_bare(text: &str) -> bool {
    let mut lines = text.lines().map(str::trim).filter(|l| !l.is_empty() && !l.starts_with('#'));
    let fenced = text.lines().any(|line| line.trim_end() == FENCE);
    !fenced
        && lines.next().is_some_and(|line| {
            let table = line.starts_with('[') && line.split('#').next().unwrap_or("").contains(']');
            let link = line.contains("](");
            table && !link || begins_with_key(&line.chars().collect::<Vec<_>>(), 0)
        })
}

/// A front matter error that would confuse the TOML parser: its byte offset and message.
pub type Trouble = (usize, &'static str);

/// Returns the normalised text, and the first error found in its front matter.
pub fn plain(text: &str) -> (String, Option<Trouble>) {
    let (front, words) = match Parts::of(text) {
        Parts::Both(front, words) => (front, words),
        Parts::Bare => (0..text.len(), text.len()),
        Parts::Unopened(_) => return (text.into(), None),
        Parts::Unclosed(from) => (from..text.len(), text.len()),
    };
    let mut matter = Normaliser { out: text[..front.start].into(), ..Normaliser::default() };
    matter.read(&text[front.clone()].chars().collect::<Vec<_>>());
    if let Some(open) = matter.open.first() {
        matter.stumble(no_end(*open));
    }
    let (mut out, trouble) = (matter.out, matter.trouble);
    out.push_str(&text[front.end..words]);
    let mut code = false;
    for line in text[words..].split_inclusive('\n') {
        code ^= line.trim_start().starts_with("```");
        if code { out.push_str(line) } else { heading(line, &mut out) }
    }
    (out, trouble)
}

/// Whether the character is any kind of space except a line break.
fn is_space(c: char) -> bool {
    let unseen = matches!(c, '\u{200b}' | '\u{2060}' | '\u{feff}');
    unseen || c.is_whitespace() && !matches!(c, '\n' | '\u{85}' | '\u{2028}' | '\u{2029}')
}

/// The ASCII equivalent of any quote character.
fn quote(c: char) -> Option<char> {
    match c {
        '"' | '“' | '”' | '„' | '‟' | '«' | '»' | '″' | '＂' => Some('"'),
        '\'' | '‘' | '’' | '‚' | '‛' | '′' | '＇' => Some('\''),
        _ => None,
    }
}

/// Copies a body line. In a heading, normalises the characters around the `#` and inside the
/// braces.
fn heading(line: &str, out: &mut String) {
    let is_heading = line.trim_start_matches(is_space).starts_with('#');
    let braces = line.rfind('{').unwrap_or(line.len());
    let (mut title, mut quoted) = (false, false);
    for (at, c) in line.char_indices() {
        title |= c != '#' && !is_space(c);
        let grammar = is_heading && (!title || at > braces);
        quoted ^= grammar && quote(c) == Some('"');
        out.push(match quote(c) {
            // A button's label keeps its apostrophes.
            Some('\'') if quoted => c,
            Some(plain) if grammar => plain,
            None if grammar && is_space(c) => ' ',
            _ => c,
        });
    }
}

/// Rewrites the front matter character by character.
#[derive(Default)]
struct Normaliser {
    out: String,
    /// The open brackets of values, each with its byte offset in `out`.
    open: Vec<(char, usize)>,
    trouble: Option<Trouble>,
    /// A string is unterminated, so later brackets cannot be matched.
    lost: bool,
}

impl Normaliser {
    fn read(&mut self, chars: &[char]) {
        let mut at = 0;
        // The last non-space character, and whether the line is a table header.
        let (mut last, mut header) = ('\n', false);
        while let Some(c) = chars.get(at).copied() {
            let taken = match c {
                '#' => chars[at..].iter().position(|c| *c == '\n').unwrap_or(chars.len() - at),
                _ if quote(c).is_some() => self.text(chars, at),
                _ => 0,
            };
            if taken > 0 {
                if c == '#' {
                    self.out.extend(&chars[at..at + taken]);
                } else {
                    last = '"';
                }
                at += taken;
                continue;
            }
            header = c != '\n' && (header || c == '[' && last == '\n' && self.open.is_empty());
            if !header {
                self.bracket(c, last);
            }
            if c.is_control() && c != '\n' && !is_space(c) {
                let found = "found a terminal control character, such as a colour code; remove it";
                self.stumble((self.out.len(), found));
            }
            self.out.push(if is_space(c) { ' ' } else { c });
            if !is_space(c) && (c != '\n' || self.open.is_empty()) {
                last = c;
            }
            at += 1;
        }
    }

    /// Records the first error. Ignores errors after an unterminated string, because they are
    /// spurious.
    fn stumble(&mut self, trouble: Trouble) {
        if !self.lost {
            self.trouble = self.trouble.or(Some(trouble));
        }
    }

    /// Tracks brackets. A list never contains `=`, and a `[` in an inline table must follow `=`.
    fn bracket(&mut self, c: char, last: char) {
        let inner = self.open.last().copied();
        match (c, inner) {
            ('=', Some(open @ ('[', _))) => self.stumble(no_end(open)),
            ('[', Some(open @ ('{', _))) if last != '=' => self.stumble(no_end(open)),
            _ => {}
        }
        match c {
            '[' | '{' => self.open.push((c, self.out.len())),
            ']' | '}' => drop(self.open.pop()),
            _ => {}
        }
    }

    /// Writes the string that starts at `at` with ASCII quotes. Returns the number of characters
    /// consumed.
    fn text(&mut self, chars: &[char], at: usize) -> usize {
        let rest = &chars[at..];
        let first = rest[0];
        let begins = self.out.len();
        // A quote after a word is an apostrophe, or ends a string that lacks its opening quote.
        let bare = self.out.ends_with(char::is_alphanumeric);
        let plain = matches!(first, '"' | '\'');
        let end = if plain { plain_end(rest) } else { None };
        if let Some(end) = end {
            self.out.extend(&rest[..end]);
            if !bare && rest.get(end).is_some_and(|c| c.is_alphanumeric()) {
                let inside: String = rest[1..end - 1].iter().collect();
                // After a comma, the closing quote was probably meant to open the next string.
                let two = inside.trim_end().ends_with(',');
                self.stumble(if two { (begins, ENDLESS) } else { (self.out.len() - 1, INNER) });
            }
            self.lost |= bare;
            return end;
        }
        let kind = quote(first);
        let on_line = |i: &usize| rest.get(*i).is_some_and(|c| *c != '\n');
        let closes = |i: &usize| quote(rest[*i]) == kind && ends_here(rest, i + 1);
        let Some(end) = (1..).take_while(on_line).find(closes) else {
            // The string's end is unknown, so later text cannot be classified.
            if !bare {
                self.stumble((begins, ENDLESS));
            }
            self.lost = true;
            let line = rest.iter().position(|c| *c == '\n').unwrap_or(rest.len());
            self.out.extend(&rest[..line]);
            return line;
        };
        let inside = &rest[1..end];
        let (own, other) = if kind == Some('"') { ('"', '\'') } else { ('\'', '"') };
        let spared = inside.contains(&own) && !inside.contains(&other) && !inside.contains(&'\\');
        let quote = if spared { other } else { own };
        self.out.push(quote);
        self.out.extend(inside);
        self.out.push(quote);
        end + 1
    }
}

/// The message for an unterminated string.
const ENDLESS: &str = "this text is not closed, expected a closing quote";
/// The message for an inner quote that ends its string early.
const INNER: &str = "this quote ends the text, expected `'` for a quote inside the text";

/// The error for an unclosed bracket.
fn no_end((bracket, at): (char, usize)) -> Trouble {
    match bracket {
        '{' => (at, "this bracket is not closed, expected `}`"),
        _ => (at, "this bracket is not closed, expected `]`"),
    }
}

/// The length in characters of a string that starts with an ASCII quote. `None` if it is
/// unterminated.
fn plain_end(rest: &[char]) -> Option<usize> {
    let quote = rest[0];
    let long = rest.starts_with(&[quote; 3]);
    let width = if long { 3 } else { 1 };
    let mut at = width;
    while let Some(c) = rest.get(at) {
        if *c == '\\' && quote == '"' {
            at += 2;
        } else if *c == '\n' && !long {
            return None;
        } else if rest[at..].starts_with(&[quote; 3][..width]) {
            at += width;
            // A multi-line string may have up to two quotes just before its delimiter.
            let own = rest[at..].iter().take(2).take_while(|c| long && **c == quote).count();
            return Some(at + own);
        } else {
            at += 1;
        }
    }
    None
}

/// Whether the text at `at` can follow a value. If so, the preceding quote ends the string.
fn ends_here(chars: &[char], at: usize) -> bool {
    let after = skip_spaces(chars, at);
    match chars.get(after) {
        None | Some('\n' | ']' | '}' | '#' | '=') => true,
        Some(',') => {
            let next = skip_spaces(chars, after + 1);
            let value =
                |c: &char| quote(*c).is_some() || c.is_ascii_digit() || "\n[]{}#".contains(*c);
            chars.get(next).is_none_or(value) || begins_with_key(chars, next)
        }
        Some(_) => false,
    }
}

fn skip_spaces(chars: &[char], from: usize) -> usize {
    from + chars[from.min(chars.len())..].iter().take_while(|c| is_space(**c)).count()
}

/// Whether `key =` starts at `at`.
pub(super) fn begins_with_key(chars: &[char], at: usize) -> bool {
    let key = |c: &&char| c.is_ascii_alphanumeric() || "-_.\"".contains(**c);
    let length = chars[at..].iter().take_while(key).count();
    length > 0 && chars.get(skip_spaces(chars, at + length)) == Some(&'=')
}

#[cfg(test)]
mod tests {
    use super::*;

    fn front(text: &str) -> String {
        let (plain, _) = plain(&format!("+++\n{text}\n+++\n"));
        plain.trim_start_matches("+++\n").trim_end_matches("\n+++\n").into()
    }

    #[test]
    fn quotes_and_spaces_outside_of_texts_become_plain_and_texts_stay() {
        for (typed, read) in [
            ("title = “Small”", "title = \"Small\""),
            ("title\u{a0}=\u{202f}\"a\u{a0}b\"", "title = \"a\u{a0}b\""),
            ("title = “She said “yes”, and left”", "title = \"She said “yes”, and left\""),
            ("a = [“x”, „y“, «z»] # “r”", "a = [\"x\", \"y\", \"z\"] # “r”"),
            ("a = { text = “No”, when = “x”}", "a = { text = \"No\", when = \"x\"}"),
            ("a = “say \"x\"”", "a = 'say \"x\"'"),
            ("a = ‘it’s’", "a = 'it’s'"),
            ("a = \"Small”", "a = \"Small\""),
        ] {
            assert_eq!(front(typed), read);
            assert_eq!(typed.chars().count(), read.chars().count(), "columns stay");
        }
        for kept in [
            "a = \"“x”, \\\" “y”\" # it’s",
            "a = \"\"\"\n“x”\u{a0}\"\"\"\"\nb = '''\u{a0}'''",
            "a = 'C:\\' # “",
        ] {
            assert_eq!(front(kept), kept);
        }
    }

    #[test]
    fn a_heading_has_plain_signs_where_they_are_grammar() {
        let text =
            "+++\n+++\n##\u{a0}“A”\u{a0}writes {#a\u{a0}at=“grant a”}\n“B”\n```\n##\u{a0}x\n```\n";
        let read = "+++\n+++\n## “A”\u{a0}writes {#a at=\"grant a\"}\n“B”\n```\n##\u{a0}x\n```\n";
        assert_eq!(plain(text).0, read);
    }

    #[test]
    fn a_bracket_without_its_end_is_found_where_it_begins() {
        for (text, at) in [
            ("a = [1, 2\nb = 3", Some(4)),
            ("a = [\n1,\n\n[b.c]\nd = 3", Some(4)),
            ("a = { b = 1\n\n[c]\nd = 1", Some(4)),
            ("a = [1", Some(4)),
            ("a = \u{1b}[32m1", Some(4)),
            ("a = [\"b, c]\nd = 1", Some(5)),
            ("a = [\"b\", \"c, \"d\"]\n[e]", Some(10)),
            ("a = \"b \"c\" d\"", Some(7)),
            ("a = [b\", \"c\"]", None),
            ("a = Ann's\nb = [1", None),
            ("a = [[1], [2]]\n[b]\nc = [{ d = [1] },\n{ e = '[' }]", None),
        ] {
            let trouble = plain(&format!("+++\n{text}\n+++\n")).1;
            assert_eq!(trouble.map(|trouble| trouble.0), at.map(|at| at + 4), "{text}");
        }
    }

    #[test]
    fn a_front_matter_alone_is_one_and_a_text_is_none() {
        assert_eq!(Parts::of("# a try\n\n[scenario]\nsystem = 1\n"), Parts::Bare);
        assert_eq!(Parts::of("scenario.system = \"lease\"\n"), Parts::Bare);
        for text in ["", "# Hello\n", "[x](y)\n", "Two tills = one account\n", "[scenario]\n+++\n"]
        {
            assert!(matches!(Parts::of(text), Parts::Unopened(_)), "{text}");
        }
    }
}
