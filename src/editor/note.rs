//! Turns the compiler's mistakes and the forms of other languages into notes, each with its mend.

use lockscope_core::sim::{NO_EXCEPTIONS, statements};

use crate::advice::advice;
use crate::catalogue::Word;
use crate::change::Change;
use crate::follow_ups::{continued_lines, is_follow_up};
use crate::mistake::Mistake;
use crate::pasted_file::{Comparison, pasted_file};
use crate::rewrite::{QUOTES, rewrite, rewritten};
use crate::tokens::{is_name, replace_word, split_first};
use crate::warning::warnings;

const PASTED: &str = "This is a file of another language, which cannot run here. A program has no imports, \
    functions or exceptions. Write one client’s steps from top to bottom, as in the example below it.";

const BARE_LUA: &str = "This is Lua, which runs on the server. Write `EVAL \"` above the script, and `\" 1 lock me` \
    below it. Then `KEYS[1]` is `lock`, and `ARGV[1]` is `me`.";

/// What the editor must know about the place where a program runs.
#[derive(Clone, Copy)]
pub struct Dialect<'d> {
    /// The words that it offers.
    pub words: &'d [Word],
    /// Whether another text would compile there.
    pub compiles: &'d dyn Fn(&str) -> bool,
}

/// What the editor says about a line.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Note {
    /// The line.
    pub line: usize,
    /// Whole sentences. Backticks enclose code.
    pub message: String,
    /// What one press can do about it.
    pub mend: Option<Mend>,
    /// Code to show below the message.
    pub comparison: Option<Comparison>,
}

/// A repair. It holds no copy of the text, so it cannot undo what the user has typed since.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Mend {
    /// Rewrites all forms of other languages.
    Rewrite,
    /// In this line, replaces the first of these words with the second.
    Replace(usize, String, String),
    /// Above this line, adds another.
    Add(usize, String),
}

impl Note {
    fn plain(line: usize, message: String) -> Note {
        Note { line, message, mend: None, comparison: None }
    }
}

impl Mend {
    /// The button's text. Backticks enclose code.
    pub fn label(&self) -> String {
        match self {
            Mend::Rewrite => "Rewrite it for me".into(),
            Mend::Replace(_, _, word) => format!("Write `{word}`"),
            Mend::Add(_, line) => format!("Add `{line}`"),
        }
    }

    /// The change to the text.
    pub fn change(&self, text: &str, words: &[Word]) -> Change {
        let lines = text.split_inclusive('\n').enumerate().map(|(index, line)| match self {
            Mend::Replace(at, old, new) if *at == index => replace_word(line, old, new),
            Mend::Add(at, new) if *at == index => {
                format!("{}{new}\n{line}", &line[..line.len() - line.trim_start().len()])
            }
            _ => line.into(),
        });
        let new = if *self == Mend::Rewrite { rewritten(text, words) } else { lines.collect() };
        Change::between(text, &new)
    }
}

/// The notes on a program, one for a line at most, from the top.
///
/// A form of another language causes more errors in other lines. So those wait until it is rewritten.
/// `dialect` is `None` for a text that is no program, and gets no rewrites.
pub fn notes(text: &str, mistakes: &[Mistake], dialect: Option<Dialect<'_>>) -> Vec<Note> {
    if let Some(mistake) = Mistake::of_size(text) {
        return vec![note("", &mistake)];
    }
    let lines = text.split('\n').enumerate();
    let Some(Dialect { words, compiles }) = dialect else {
        return lines
            .filter_map(|(line, code)| Some(note(code, mistakes.iter().find(|m| m.line == line)?)))
            .collect();
    };
    if let Some((line, comparison)) = pasted_file(text, words).filter(|_| !mistakes.is_empty()) {
        return vec![Note { comparison: Some(comparison), ..Note::plain(line, PASTED.into()) }];
    }
    let is_bare_lua =
        |own: &&Mistake| text.split('\n').nth(own.line).is_some_and(|code| code.contains(".call("));
    if let Some(first) =
        mistakes.iter().find(is_bare_lua).filter(|_| !text.to_ascii_uppercase().contains("EVAL"))
    {
        return vec![Note::plain(first.line, BARE_LUA.into())];
    }
    let (new, mut reasons) = rewrite(text, words);
    // What compiles needs no rewrite.
    reasons.retain(|_| !mistakes.is_empty());
    let can_rewrite = !reasons.is_empty() && compiles(&new);
    let all = Vec::from_iter(text.split('\n'));
    let (follow_ups, causes): (Vec<_>, Vec<_>) =
        mistakes.iter().partition(|own| is_follow_up(own, &all, mistakes));
    let mut silent = continued_lines(&all, mistakes);
    silent.extend(follow_ups.iter().map(|own| own.line));
    let (statements, mut warnings) = (statements(&all), warnings(text));
    let start =
        |line| statements.iter().find(|own| own.lines.contains(&line)).map(|own| own.lines.start);
    warnings.retain(|warning| mistakes.iter().all(|own| start(own.line) != start(warning.line)));
    let mut notes = Vec::new();
    for (line, code) in lines.filter(|(line, _)| can_rewrite || !silent.contains(line)) {
        let here = |own: &&Mistake| own.line == line;
        let said = |message| Note::plain(line, message);
        let cause = causes.iter().copied().find(here);
        // A later line of a statement is no statement, whatever its first word.
        let is_first = start(line).is_none_or(|start| start == line);
        let advice =
            cause.filter(|_| !can_rewrite && is_first).and_then(|own| advice(code, own, words));
        // Quotes are seldom the cause, if a rewrite cannot help.
        let helps = |own: &&(usize, &str)| own.0 == line && (can_rewrite || own.1 != QUOTES);
        let reason = reasons.iter().find(helps).map(|own| own.1);
        let block = mistakes.iter().find(here).filter(|own| own.message == NO_EXCEPTIONS);
        notes.extend(match (advice, reason) {
            (Some(advice), _) => Some(said(sentences(&advice))),
            (_, Some(reason)) if can_rewrite => Some(Note {
                mend: notes.is_empty().then_some(Mend::Rewrite),
                ..said(reason.into())
            }),
            _ if can_rewrite => None,
            (_, Some(reason)) if block.is_none() => Some(said(reason.into())),
            _ => block.or(cause).or(warnings.iter().find(here)).map(|own| note(code, own)),
        });
    }
    notes
}

/// The notes on a program that compiles: what a real server rejects, and what hardly means what it seems to.
pub fn remarks(text: &str) -> Vec<Note> {
    warnings(text).iter().map(|warning| note("", warning)).collect()
}

fn note(code: &str, Mistake { line, at, message }: &Mistake) -> Note {
    let between = |from, to| Some(message.split_once(from)?.1.split_once(to)?.0.to_owned());
    let rest: String = code.chars().skip(*at).collect();
    let found = split_first(&rest).0;
    let meant = between("did you mean `", "`").filter(|_| is_name(found));
    let added = between("write `", "` above this line").map(|new| Mend::Add(*line, new));
    let mend = meant.map(|meant| Mend::Replace(*line, found.into(), meant)).or(added);
    Note { line: *line, message: sentences(message), mend, comparison: None }
}

/// The compiler joins its clauses with semicolons.
fn sentences(message: &str) -> String {
    let sentences = message.split("; ").map(|clause| {
        let (first, rest) = clause.split_at_checked(1).unwrap_or(("", clause));
        first.to_ascii_uppercase() + rest + if clause.ends_with(['?', '.']) { "" } else { "." }
    });
    sentences.collect::<Vec<_>>().join(" ")
}
