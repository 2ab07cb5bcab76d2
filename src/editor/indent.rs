//! Indents blocks: while the user types, around an inserted word, and in a whole program.
//!
//! Typing follows the line above, and never moves other lines. So blocks by indentation keep their
//! shape until the user accepts their rewrite.

use lockscope_core::sim::statements;

use crate::catalogue::{CATALOGUE, Word};
use crate::change::Change;
use crate::tokens::{split_first, tokens};

/// The spaces of one level.
const LEVEL: usize = 4;

/// What a line does to the blocks.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Role {
    Step,
    Opens,
    /// `else`
    Divides,
    Closes,
}

impl Role {
    /// The role in the language.
    pub(crate) fn of(line: &str) -> Role {
        match tokens(line)[..] {
            [_, ":" | "=", ..]
            | ["if", _, .., "break" | "continue" | "stop"]
            | ["if", _, .., "goto" | "stop", _] => Role::Step,
            ["if", ref rest @ ..] if has_instruction(rest) => Role::Step,
            ["if" | "while" | "loop" | "repeat" | "spawn", ..] => Role::Opens,
            ["else", ..] => Role::Divides,
            ["end" | "until", ..] => Role::Closes,
            _ => Role::Step,
        }
    }

    /// The role that the user means, also in Python's and JavaScript's forms.
    fn meant(line: &str) -> Role {
        match tokens(line)[..] {
            ["}", .., "{"] | ["else" | "elif", ..] => Role::Divides,
            ["}", ..] => Role::Closes,
            [.., "{"] | ["for" | "loop", .., ":"] => Role::Opens,
            [.., ";" | "}"] => Role::Step,
            [ref head @ .., _] if head.contains(&":") => Role::Step,
            _ => Role::of(line),
        }
    }

    fn starts_lines(self) -> bool {
        matches!(self, Role::Opens | Role::Divides)
    }

    pub(crate) fn ends_lines(self) -> bool {
        matches!(self, Role::Divides | Role::Closes)
    }
}

/// Whether an instruction follows a condition, as in `if ok await`. That mistake opens no block.
pub(crate) fn has_instruction(after_if: &[&str]) -> bool {
    let ends_condition = |token: &str| {
        token.starts_with(char::is_alphanumeric)
            && !["and", "or", "not", "is", "in"].contains(&token)
    };
    let is_verb = |token: &str| {
        token != "begin" && CATALOGUE.iter().any(|word| split_first(&word.lines).0 == token)
    };
    after_if.windows(2).any(|pair| ends_condition(pair[0]) && is_verb(pair[1]))
        // A problem's own step, such as `refund()`, is not in the catalogue.
        || after_if.windows(3).any(|run| ends_condition(run[0]) && ends_condition(run[1]) && run[2] == "(")
}

/// The width of a line's indentation.
pub(crate) fn depth(line: &str) -> usize {
    line.chars().take_while(|c| c.is_whitespace()).map(|c| if c == '\t' { LEVEL } else { 1 }).sum()
}

fn depth_after(line: &str) -> usize {
    depth(line) + if Role::meant(line).starts_lines() { LEVEL } else { 0 }
}

fn at_depth(depth: usize, line: &str) -> String {
    " ".repeat(depth) + line.trim_start()
}

/// The lines above the last one, and the last one.
fn split_last_line(text: &str) -> (&str, &str) {
    text.split_at(text.rfind('\n').map_or(0, |at| at + 1))
}

/// Moves an `end` or an `else` out to its block, unless the user has moved it already.
fn aligned(above: &str, line: &str) -> String {
    let mut filled = above.lines().rev().filter(|line| !line.trim().is_empty()).peekable();
    let is_unmoved = filled.peek().is_some_and(|last| depth_after(last) == depth(line));
    let outer = filled.map(depth).find(|outer| *outer < depth(line));
    match outer.filter(|_| is_unmoved && Role::meant(line).ends_lines()) {
        Some(outer) => at_depth(outer, line),
        None => line.into(),
    }
}

/// Replaces the text before the caret, if it differs.
fn before_caret(old: &str, new: &str) -> Option<Change> {
    (old != new).then(|| Change { caret: new.len(), ..Change::between(old, new) })
}

/// The indentation that follows a typed character or line break.
pub fn after_typing(text: &str, caret: usize) -> Option<Change> {
    let (typed, rest) = text.split_at_checked(caret)?;
    let rest = rest.lines().next().unwrap_or_default();
    let Some(ended) = typed.strip_suffix('\n') else {
        let (above, line) = split_last_line(typed);
        let is_one_word = rest.is_empty() && tokens(line).len() == 1;
        return before_caret(typed, &[above, &aligned(above, line)].concat())
            .filter(|_| is_one_word);
    };
    let (above, line) = split_last_line(ended);
    let line = aligned(above, line);
    let spaces = " ".repeat(depth_after(&line).saturating_sub(depth(rest)));
    before_caret(typed, &format!("{above}{line}\n{spaces}"))
}

/// In the indentation, a backspace removes a whole level.
pub fn after_backspace(text: &str, caret: usize) -> Option<Change> {
    let line = split_last_line(text.get(..caret)?).1;
    let left = LEVEL - 1;
    (line.bytes().all(|byte| byte == b' ') && line.len() % LEVEL == left).then(|| Change {
        range: caret - left..caret,
        text: String::new(),
        caret: caret - left,
    })
}

/// The verbs, in the order in which a program takes a lock, works, and lets go.
const STAGES: [&str; 9] = [
    "random",
    "poll acquire SET SETNX GETSET enter create BEGIN",
    "list watch await getChildren pick exists locked claim INCR EXPIRE PEXPIRE spawn",
    "read SELECT",
    "work let renew check",
    "write job produce INSERT UPDATE DELETE",
    "GET",
    "COMMIT ROLLBACK",
    "unlocked release DEL DELEX EVAL delete commit",
];

fn stage(line: &str) -> Option<usize> {
    let verb = if line.contains("= random(") { "random" } else { split_first(line).0 };
    STAGES.iter().position(|verbs| verbs.split(' ').any(|known| known == verb))
}

/// The caret above the stages that follow the word's own. Any other verb counts as work.
fn usual_place(text: &str, word: &Word) -> Option<usize> {
    let (own, stages) = (stage(&word.lines).or(stage("work")), text.lines().map(stage));
    let known = Vec::from_iter(stages.enumerate().filter(|(_, stage)| stage.is_some()));
    let (later, _) = known.iter().rev().take_while(|(_, stage)| *stage > own).last()?;
    Some(later.checked_sub(1).map_or(0, |above| Change::to_line(text, above).caret))
}

/// Inserts a word below the caret's line, or in that line if it is blank. With the caret at the
/// very start, the word becomes the first line.
///
/// Without a caret, the word goes to its usual place. So does a `release` at an `acquire`, where
/// the previous press has left the caret: the pair would protect nothing.
pub fn insertion(text: &str, caret: Option<usize>, word: &Word) -> Change {
    let takes = |at| stage(split_last_line(text.get(..at).unwrap_or("")).1) == stage("acquire");
    let lets_go = stage(&word.lines) >= stage("COMMIT");
    let caret = caret.filter(|at| !(lets_go && takes(*at))).or_else(|| usual_place(text, word));
    if caret == Some(0) && text.lines().next().is_some_and(|line| !line.trim().is_empty()) {
        let alone = insertion("", caret, word);
        return Change { text: alone.text + "\n", ..alone };
    }
    let end = caret.and_then(|at| Some(at + text.get(at..)?.find('\n')?)).unwrap_or(text.len());
    let (above, line) = split_last_line(&text[..end]);
    let (start, mut new) =
        if line.trim().is_empty() { (above.len(), String::new()) } else { (end, "\n".into()) };
    let last = text[..end].lines().rfind(|line| !line.trim().is_empty());
    let spaces = " ".repeat(last.map_or(0, depth_after));
    let mut blank = None;
    for (index, line) in word.lines.lines().enumerate() {
        new += &match index {
            0 => aligned(&text[..end], &[&spaces, line].concat()),
            _ => format!("\n{spaces}{line}"),
        };
        blank = blank.or(line.trim().is_empty().then_some(new.len()));
    }
    Change { range: start..end, caret: start + blank.unwrap_or(new.len()), text: new }
}

/// The program with each block indented. A statement's further lines move with its first.
pub fn indented(text: &str) -> String {
    let lines = Vec::from_iter(text.split('\n'));
    let (statements, mut level, mut moved) = (statements(&lines), 0_usize, (0, 0));
    let lines = lines.iter().enumerate().map(|(index, line)| {
        if statements.iter().any(|own| own.lines.start < index && index < own.lines.end) {
            return at_depth(moved.1 + depth(line).saturating_sub(moved.0), line)
                .trim_end()
                .to_owned();
        }
        let role = Role::of(line);
        let own = level.saturating_sub(role.ends_lines().into());
        (level, moved) = (own + usize::from(role.starts_lines()), (depth(line), own * LEVEL));
        at_depth(own * LEVEL, line).trim_end().to_owned()
    });
    lines.collect::<Vec<_>>().join("\n")
}
