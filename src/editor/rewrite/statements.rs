//! Cuts a text into statements: at semicolons, braces, colons and comments.

use lockscope_core::sim::{self, Language, narrow_form};

use crate::indent::depth;
use crate::tokens::{is_name, split_comment, split_first, tokens};

/// Lines of the old text, each with a sentence about what the language writes otherwise.
pub(super) type Reasons = Vec<(usize, &'static str)>;

const COLON: &str = "A block has no colon, and `end` closes it.";
const BRACES: &str = "A block has no braces, and `end` closes it.";
const OWN_LINE: &str = "Each step has a line of its own, without a semicolon.";
const COMMENT: &str = "A comment starts with `#`, between spaces.";
pub(crate) const QUOTES: &str = "A name needs no quotes, and all values are numbers.";
const SIGNS: &str = "This sign only looks like `-`, `*` or a comparison.";
const FULL_WIDTH: &str = "This line has a full-width sign, such as `（` for `(`.";

const HEADS: [&str; 8] = ["if", "elif", "else", "while", "for", "loop", "repeat", "spawn"];

/// A step, a block's head, a brace, or a line without code.
pub(super) struct Statement {
    pub line: usize,
    pub depth: usize,
    pub code: String,
    /// The last statement of a line has that line's comment.
    pub comment: String,
    /// It is SQL or a script, with all its lines and comments.
    pub is_verbatim: bool,
}

impl Statement {
    pub fn new(line: usize, depth: usize, code: &str) -> Statement {
        Statement { line, depth, code: code.into(), comment: String::new(), is_verbatim: false }
    }

    pub fn is_code(&self) -> bool {
        !self.code.is_empty()
    }
}

pub(super) fn split(text: &str, reasons: &mut Reasons) -> Vec<Statement> {
    let mut statements = Vec::new();
    let lines = Vec::from_iter(text.split('\n'));
    let (all, mut verbatim_until) = (sim::statements(&lines), 0);
    for (line, written) in lines.iter().enumerate() {
        let is_foreign = |own: &&sim::Statement<'_>| own.language != Language::Own;
        if line < verbatim_until {
            continue;
        } else if written.trim_start().starts_with("--")
            || all.iter().filter(is_foreign).any(|own| own.lines.start == line)
        {
            let reach = |end: usize, own: &sim::Statement<'_>| {
                if own.lines.start < end { end.max(own.lines.end) } else { end }
            };
            verbatim_until = all.iter().fold(line + 1, reach);
            let whole =
                Statement::new(line, depth(written), &lines[line..verbatim_until].join("\n"));
            statements.push(Statement { is_verbatim: true, ..whole });
            continue;
        }
        let mut say = |reason| reasons.push((line, reason));
        let first = statements.len();
        let new = |depth, code: &str| Statement::new(line, depth, code);
        let ((code, comment), mut depth) = (split_comment(written.trim()), depth(written));
        let is_right = comment.is_empty()
            || (code.is_empty() && comment.starts_with('#'))
            || (code.ends_with(' ') && comment.starts_with("# "));
        let code = plain_signs(code, &mut say);
        for mut part in parts(&code, &mut say) {
            if let Some((head, body, reason)) = head_and_body(part, text) {
                say(reason);
                statements.push(new(depth, head));
                (part, depth) = (body, depth + 1);
            }
            if !part.is_empty() {
                statements.push(new(depth, part));
            }
        }
        let last = if statements.len() > first { statements.pop() } else { None };
        let comment = if is_right {
            comment.into()
        } else {
            say(COMMENT);
            format!("# {}", comment.trim_start_matches(['#', '/', ' ']))
        };
        statements.push(Statement { comment, ..last.unwrap_or(new(depth, "")) });
    }
    statements
}

fn plain_signs(code: &str, say: &mut impl FnMut(&'static str)) -> String {
    let narrow = String::from_iter(code.chars().map(|sign| narrow_form(sign).unwrap_or(sign)));
    if narrow != code {
        say(FULL_WIDTH);
    }
    let mut plain = narrow.replace(['"', '\'', '`', '“', '”', '„', '‘', '’'], "");
    if plain != narrow {
        say(QUOTES);
    }
    // A phone turns two hyphens into a long dash.
    let signs =
        [('–', "-"), ('−', "-"), ('—', "--"), ('×', "*"), ('≠', "!="), ('≤', "<="), ('≥', ">=")];
    for (sign, meant) in signs.into_iter().filter(|(sign, _)| code.contains(*sign)) {
        plain = plain.replace(sign, meant);
        say(SIGNS);
    }
    plain
}

/// Cuts at semicolons and around braces, outside parentheses.
fn parts<'a>(code: &'a str, say: &mut impl FnMut(&'static str)) -> Vec<&'a str> {
    let (mut parts, mut start, mut open) = (Vec::new(), 0, 0);
    for (at, sign) in code.match_indices(['(', ')', ';', '{', '}']) {
        open += i32::from(sign == "(") - i32::from(sign == ")");
        if open == 0 && !"()".contains(sign) {
            say(if sign == ";" { OWN_LINE } else { BRACES });
            parts.extend([code[start..at].trim(), sign.trim_matches(';')]);
            start = at + 1;
        }
    }
    parts.push(code[start..].trim());
    parts
}

/// Cuts `if ok: release` and `if (ok) release` in two.
fn head_and_body<'a>(code: &'a str, program: &str) -> Option<(&'a str, &'a str, &'static str)> {
    let (first, rest) = split_first(code);
    HEADS.iter().find(|head| head.eq_ignore_ascii_case(first))?;
    if let Some((head, body)) = code.split_once(':').filter(|(head, _)| !head.contains('{')) {
        let is_label = rest == ":";
        if is_label && program.lines().any(|line| tokens(line).ends_with(&["goto", first])) {
            return None;
        }
        return Some((head.trim(), body.trim(), COLON));
    }
    let body = if first == "else" { rest } else { split_parentheses(rest)?.1 };
    let next = split_first(body).0;
    let is_jump = first == "if" && ["break", "continue", "stop", "goto"].contains(&next);
    (is_name(next) && !is_jump && !["and", "or", "if"].contains(&next))
        .then(|| (code[..code.len() - body.len()].trim(), body, OWN_LINE))
}

/// What the leading parentheses enclose, and what follows them.
pub(super) fn split_parentheses(code: &str) -> Option<(&str, &str)> {
    let (inner, mut open) = (code.strip_prefix('(')?, 1);
    let end = inner.find(|sign| {
        open += i32::from(sign == '(') - i32::from(sign == ')');
        open == 0
    })?;
    Some((inner[..end].trim(), inner[end + 1..].trim()))
}
