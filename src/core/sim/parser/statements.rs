//! Cuts a program into statements. Most are one line. SQL and a Lua script can have several, and one
//! line can have several SQL statements.

use std::borrow::Cow;
use std::ops::Range;

use crate::sim::scanner::{LineError, Scanner};

/// How many characters a line or a statement may have. This also bounds the depth of `1 + 1 + …`.
pub const LONGEST_LINE: usize = 2_000;

const ON_ROWS: [&str; 4] = ["select", "insert", "update", "delete"];
const ON_TRANSACTIONS: [&str; 4] = ["begin", "start", "commit", "rollback"];
/// No SQL statement ends with one of these, and no instruction begins with one.
const JOINTS: [&str; 16] = [
    "from",
    "where",
    "set",
    "values",
    "and",
    "or",
    "returning",
    "into",
    "by",
    ",",
    "(",
    "=",
    "+",
    "-",
    "<",
    ">",
];

/// Whose language a statement is in.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Language {
    /// Lockscope's own.
    Own,
    /// PostgreSQL's.
    Sql,
    /// `EVAL` with its script.
    Lua,
}

/// One statement of a program.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Statement<'t> {
    /// The indices of its lines.
    pub lines: Range<usize>,
    /// Those lines, without comments and other statements. Each character keeps its column.
    pub code: Cow<'t, str>,
    /// Its language.
    pub language: Language,
}

impl Statement<'_> {
    /// The line and the column of a character of the code.
    pub fn place(&self, at: usize) -> (usize, usize) {
        let step = |(line, column), c| if c == '\n' { (line + 1, 0) } else { (line, column + 1) };
        self.code.chars().take(at).fold((self.lines.start, 0), step)
    }

    pub(super) fn locate(&self, error: LineError) -> (usize, LineError) {
        let (line, at) =
            if self.lines.len() > 1 { self.place(error.at) } else { (self.lines.start, error.at) };
        (line, LineError { at, ..error })
    }
}

/// The statements in their order. An empty line or a comment is a statement without code.
pub fn statements<T: AsRef<str>>(lines: &[T]) -> Vec<Statement<'_>> {
    let lines = Vec::from_iter(lines.iter().map(AsRef::as_ref));
    let mut all: Vec<Statement<'_>> = Vec::new();
    let mut next = 0;
    while let Some(line) = lines.get(next) {
        match language(line) {
            Language::Own => all.push(own_statement(
                next,
                if line.trim_start().starts_with("--") { "" } else { line },
            )),
            Language::Lua => all.push(script_statement(&lines, next)),
            Language::Sql => sql_statements(&lines, next, &mut all),
        }
        next = all.last().map_or(next + 1, |last| last.lines.end);
    }
    all
}

/// A way to cut a program into statements.
pub type Cut = for<'t> fn(&'t [String]) -> Vec<Statement<'t>>;

/// The statements for a system without SQL or scripts.
pub(crate) fn one_per_line(lines: &[String]) -> Vec<Statement<'_>> {
    lines.iter().enumerate().map(|(index, line)| own_statement(index, line)).collect()
}

pub(super) fn is_too_long(line: &str) -> bool {
    line.len() > LONGEST_LINE && line.chars().nth(LONGEST_LINE).is_some()
}

fn own_statement(index: usize, line: &str) -> Statement<'_> {
    Statement {
        lines: index..index + 1,
        code: before_comment(line).into(),
        language: Language::Own,
    }
}

fn before_comment(line: &str) -> &str {
    line.split_once(" # ").map_or(line, |(code, _)| code)
}

/// The error for a `#` in an SQL statement that PostgreSQL would read as its exclusive or.
pub(super) fn exclusive_or(line: &str) -> Option<LineError> {
    let (code, rest) = line.split_once(" # ").filter(|(code, _)| !code.contains(['#', ';']))?;
    let mut s = Scanner::new(rest);
    let is_value = s.accept(":") || s.peek_text().bytes().all(|byte| byte.is_ascii_digit());
    let next = s.peek_second();
    let is_joint = is_one_of(next, &JOINTS);
    let goes_on = is_joint && next.bytes().all(|byte| byte.is_ascii_uppercase());
    let is_operator = goes_on || is_value && (is_joint || ["", ";"].contains(&next));
    let message = "`#` is an operator in SQL, which is not supported; begin a comment with `--`";
    (is_operator && s.peek().is_some() && !code.trim().is_empty() && !code.contains("--"))
        .then(|| LineError { at: code.chars().count() + 1, message: message.into() })
}

fn is_one_of(word: &str, words: &[&str]) -> bool {
    words.iter().any(|known| known.eq_ignore_ascii_case(word))
}

/// The first word, and the rest without its leading spaces.
fn first_word(line: &str) -> (&str, &str) {
    let line = line.trim_start();
    let (word, rest) =
        line.split_at(line.find(|c: char| !c.is_alphanumeric() && c != '_').unwrap_or(line.len()));
    (word, rest.trim_start())
}

fn language(line: &str) -> Language {
    match first_word(line) {
        // A label, a given step, or a local.
        (_, rest) if rest.starts_with([':', '(', '=']) => Language::Own,
        (word, rest) if is_one_of(word, &["eval"]) && rest.starts_with(is_quote) => Language::Lua,
        // Without `into`, it inserts a cell.
        (word, rest)
            if is_one_of(word, &["insert"]) && !is_one_of(first_word(rest).0, &["into", ""]) =>
        {
            Language::Own
        }
        (word, _) if is_one_of(word, &ON_ROWS) || is_one_of(word, &ON_TRANSACTIONS) => {
            Language::Sql
        }
        _ => Language::Own,
    }
}

/// A phone's keyboard curls its quotes.
pub(crate) fn is_quote(c: char) -> bool {
    "\"'“”„‘’".contains(c)
}

/// The bytes of the script in `EVAL "…" 1 lock`, and the byte after its closing quote.
///
/// The script ends at the quote before the number of keys. So quotes inside it need no backslash.
pub(crate) fn script_in(code: &str) -> Option<(Range<usize>, usize)> {
    let opening = code.find(is_quote)?;
    let is_triple = ["\"\"\"", "'''"].iter().any(|triple| code[opening..].starts_with(triple));
    let start = opening + if is_triple { 3 } else { code[opening..].chars().next()?.len_utf8() };
    code[start..].match_indices(is_quote).find_map(|(at, quote)| {
        let after = start + at + quote.len();
        let count = code[after..].strip_prefix(char::is_whitespace)?.split_whitespace().next()?;
        let end = (start + at).checked_sub(if is_triple { 2 } else { 0 })?;
        let is_script =
            count.bytes().all(|byte| byte.is_ascii_digit()) && code.get(start..end).is_some();
        is_script.then_some((start..end, after))
    })
}

fn script_statement<'t>(lines: &[&str], first: usize) -> Statement<'t> {
    let mut code = String::new();
    let mut last_quote = 0;
    for line in &lines[first..] {
        let has_begun = !code.is_empty();
        if has_begun && (language(line) == Language::Lua || code.len() > 4 * LONGEST_LINE) {
            break;
        }
        code.extend([if has_begun { "\n" } else { "" }, line]);
        if let Some((_, after)) = script_in(&code) {
            last_quote = after + before_comment(&code[after..]).len();
            break;
        }
        // Without its number of keys, the script has this error alone, and not one for each line.
        last_quote = if line.contains(is_quote) { code.len() } else { last_quote };
    }
    code.truncate(last_quote);
    let lines = first..first + code.split('\n').count();
    Statement { lines, code: code.into(), language: Language::Lua }
}

/// A line of SQL with spaces for its comments.
fn without_sql_comments(line: &str) -> String {
    let mut code =
        String::from(if line.trim_start().starts_with('#') { "" } else { before_comment(line) });
    while let Some(from) = code.find("/*")
        && let Some(length) = code[from + 2..].find("*/")
    {
        let comment = from..from + length + 4;
        code.replace_range(comment.clone(), &" ".repeat(code[comment].chars().count()));
    }
    code.truncate(code.find("--").unwrap_or(code.len()));
    code
}

/// Whether an SQL statement goes on in the next line with code.
fn goes_on(code: &str, next: &str) -> bool {
    let open = code.rsplit(';').next().unwrap_or_default();
    let (verb, rest) = first_word(open);
    is_one_of(verb, &ON_ROWS) && (rest.is_empty() || ends_with_joint(open) || begins_clause(next))
}

fn ends_with_joint(code: &str) -> bool {
    let mut s = Scanner::new(code.rsplit('\n').next().unwrap_or_default());
    let (mut before, mut wants_name, mut is_joint) = ("", false, false);
    while let Ok(token) = s.take("") {
        let word = token.text;
        // A local, a column or a table can have a keyword's name, as in `where id == from`.
        let is_name =
            wants_name && word.starts_with(char::is_lowercase) && !is_one_of(word, &["not"]);
        is_joint = is_one_of(word, &JOINTS) && !is_name && !is_one_of(before, &["default"]);
        wants_name = word.ends_with(['=', '<', '>', '+', '-', '*', ':', ','])
            || !is_name && (is_joint || is_one_of(word, &["as", "not"]));
        before = word;
    }
    is_joint
}

fn begins_clause(line: &str) -> bool {
    let s = Scanner::new(line);
    let [first, second] = [s.peek_text(), s.peek_second()].map(str::to_ascii_lowercase);
    match (&*first, &*second) {
        // A label, or the call of a given step.
        (_, ":") if line.trim_end().ends_with(':') => false,
        ("set" | "from" | "by" | "into" | "limit" | "join", "(") => false,
        ("order" | "group", "by")
        | ("on", "conflict")
        | ("skip", "locked")
        | ("default", "values") => true,
        ("for" | "do", "update") | ("do", "nothing") | ("nowait", "" | ";") => true,
        (")" | ";" | "limit" | "join", _) => true,
        (word, _) => JOINTS.contains(&word),
    }
}

fn sql_statements(lines: &[&str], first: usize, all: &mut Vec<Statement<'_>>) {
    let mut code = without_sql_comments(lines[first]);
    let mut breaks = 0;
    for line in lines[first + 1..].iter().map(|line| without_sql_comments(line)) {
        breaks += 1;
        if line.trim().is_empty() {
            continue;
        } else if code.len() > 4 * LONGEST_LINE || !goes_on(&code, &line) {
            break;
        }
        code.extend([&"\n".repeat(std::mem::take(&mut breaks)), &*line]);
    }
    let (mut line, mut column) = (first, 0);
    for part in code.split_inclusive(';') {
        let blank = part.len() - part.trim_start().len();
        let skipped = part[..blank].rfind('\n').map_or(0, |at| at + 1);
        let indent = " ".repeat(if skipped == 0 { column } else { 0 });
        let start = line + part[..skipped].matches('\n').count();
        let own = indent + &part[skipped..];
        line = start + own.matches('\n').count();
        column = own.rsplit('\n').next().unwrap_or_default().chars().count();
        if blank < part.len() {
            let language = language(&own);
            let language = if language == Language::Lua { Language::Own } else { language };
            all.push(Statement { lines: start..line + 1, code: own.into(), language });
        }
    }
}
