//! The operations in client programs, and their parser. [`crate::systems::client`] executes them.

use std::rc::Rc;

use crate::judge::{CellId, LockId, Mode, Write};
use crate::sim::{Expr, LineError, LocalNames, Micros, Scanner, local_name};
use crate::systems::resource::Condition;
use crate::systems::writes_ahead::WritesAhead;
use crate::systems::{OwnOp, OwnWord, Vocabulary};

/// An instruction of a client program, other than control flow.
#[derive(Clone, Debug)]
#[allow(missing_docs, reason = "the words are documented in docs/programs.md")]
pub enum Op {
    Acquire {
        lock: LockId,
        mode: Mode,
        within: Option<Micros>,
        /// The local that gets the token.
        token: Option<usize>,
    },
    /// One step of acquiring a lock, if the system's library supports steps.
    Step {
        lock: LockId,
        mode: Mode,
        step: LockStep,
    },
    Renew {
        lock: LockId,
    },
    Release {
        lock: LockId,
    },
    Check {
        lock: LockId,
    },
    GiveUp {
        lock: LockId,
    },
    Read {
        cell: CellId,
        /// The lock whose token the read carries.
        lock: LockId,
        place: usize,
        /// The token that the resource must check, whatever its settings say.
        fence: Option<Expr>,
        within: Option<Micros>,
    },
    Write {
        cell: CellId,
        /// The lock whose token the write carries.
        lock: LockId,
        value: Expr,
        /// The token that the resource must check, whatever its settings say.
        fence: Option<Expr>,
        /// The write's condition on the cells. Indices past the cells refer to the client's locals.
        condition: Option<Rc<Condition>>,
        within: Option<Micros>,
        /// What the judge is told about it, as far as that is the same every time.
        template: Write,
        then: WritesAhead,
        /// The lines whose reads can be behind its value, each as a `line_bit`.
        reads: u64,
    },
    Claim {
        lock: LockId,
        within: Option<Micros>,
    },
    Begin,
    Abort,
    Job {
        name: u16,
        subject: JobSubject,
        /// A write follows and counts as the job's effect. Otherwise the job has its own effect.
        writes: bool,
    },
    /// One of the system's own words, or `locked` or `unlocked`, after its first keyword.
    Own(&'static str, OwnOp),
}

/// How a `job` line tells its instances apart.
#[derive(Clone, Debug)]
pub enum JobSubject {
    /// By the task's message or row, if it has one.
    AtHand,
    /// By a value.
    Value(Expr),
    /// By the period of the client's wall clock.
    Period(Micros),
}

/// The individual steps of acquiring a lock. `acquire` runs all of them.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum LockStep {
    /// Appends the client's record to the lock's queue.
    Enter,
    /// Reads the queue to see whether the client's record is first.
    List,
    /// Asks for a notification when the preceding record is deleted.
    Watch,
    /// Waits for that notification.
    Await,
}

impl LockStep {
    /// All steps, in the order of the recipe.
    pub const ALL: [LockStep; 4] =
        [LockStep::Enter, LockStep::List, LockStep::Watch, LockStep::Await];

    /// The step's keyword.
    pub const fn word(self) -> &'static str {
        match self {
            LockStep::Enter => "enter",
            LockStep::List => "list",
            LockStep::Watch => "watch",
            LockStep::Await => "await",
        }
    }
}

impl Op {
    /// Whether it only tells the judge something, and so has no outcome of its own.
    pub(super) fn is_declaration(&self) -> bool {
        match self {
            Op::Own(_, own) => own.get::<Declaration>().is_some(),
            other => matches!(other, Op::Job { .. }),
        }
    }

    /// The operation's keyword.
    pub fn verb(&self) -> &'static str {
        match self {
            Op::Acquire { .. } => "acquire",
            Op::Step { step, .. } => step.word(),
            Op::Renew { .. } => "renew",
            Op::Release { .. } => "release",
            Op::Check { .. } => "check",
            Op::GiveUp { .. } => "give-up",
            Op::Read { .. } => "read",
            Op::Write { condition, .. } => match condition.as_deref() {
                Some(Condition::Fresh) => "insert",
                _ => "write",
            },
            Op::Claim { .. } => "claim",
            Op::Begin => "begin",
            Op::Abort => "abort",
            Op::Job { .. } => "job",
            Op::Own(verb, _) => verb,
        }
    }
}

/// All keywords that can start a line. `parse_word` handles the first twelve itself.
const WORDS: [&str; 31] = [
    "acquire", "renew", "release", "check", "give-up", "claim", "read", "write", "insert", "begin",
    "abort", "job", "enter", "list", "watch", "await", "work", "sleep", "let", "if", "goto",
    "loop", "repeat", "end", "break", "stop", "else", "while", "until", "continue", "spawn",
];

/// Whether a word begins an instruction of every system, in any case.
pub(crate) fn is_keyword(word: &str) -> bool {
    WORDS.iter().any(|known| known.eq_ignore_ascii_case(word))
}

/// Parses one operation of a client program.
///
/// # Errors
/// A syntax error, with the found and expected text and the position in the line.
pub fn parse_word(
    s: &mut Scanner<'_>,
    names: &mut LocalNames,
    vocabulary: &mut Vocabulary,
    own_words: &[OwnWord],
) -> Result<Op, LineError> {
    let word = s.peek_text();
    for own in own_words.iter().filter(|own| own.keywords[0].eq_ignore_ascii_case(word)) {
        let mut rest = s.clone();
        // `set balance = 1` is meant as a write, and gets that advice below.
        let is_for_cell = own.keywords[0] != word
            && !own.keywords[0].starts_with(char::is_lowercase)
            && vocabulary.is_only_cell(s.peek_second());
        if !is_for_cell && own.keywords.iter().all(|keyword| rest.accept_keyword(keyword)) {
            *s = rest;
            let op = (own.parse)(s, names, vocabulary)?;
            return Ok(Op::Own(op.role.verb.unwrap_or(own.keywords[0]), op));
        }
    }
    if let Some(step) = LockStep::ALL.into_iter().find(|step| step.word() == word) {
        return parse_step(s, vocabulary, step);
    }
    if [LOCKED, UNLOCKED].contains(&word) {
        return parse_declaration(s, vocabulary);
    }
    if !WORDS[..12].contains(&word) {
        return Err(no_word(s, vocabulary, own_words));
    }
    s.take("a word")?;
    match word {
        "acquire" => {
            let lock = optional_lock(s, vocabulary)?;
            let mode = mode(s, vocabulary)?;
            let token = if s.accept("as") { Some(names.local(local_name(s)?)) } else { None };
            Ok(Op::Acquire { lock, mode, token, within: within(s)? })
        }
        "renew" => Ok(Op::Renew { lock: optional_lock(s, vocabulary)? }),
        "release" => Ok(Op::Release { lock: optional_lock(s, vocabulary)? }),
        "check" => Ok(Op::Check { lock: optional_lock(s, vocabulary)? }),
        "give-up" => Ok(Op::GiveUp { lock: optional_lock(s, vocabulary)? }),
        "read" => {
            let name = s.peek_text();
            let cell = vocabulary.cell(s)?;
            let local = if s.accept("as") { local_name(s)? } else { name };
            let lock = under(s, vocabulary, cell)?;
            let fence = fence(s, names, vocabulary, cell)?;
            Ok(Op::Read { cell, lock, fence, place: names.local(local), within: within(s)? })
        }
        "write" | "insert" => parse_write(s, names, vocabulary, word),
        "claim" => Ok(Op::Claim { lock: optional_lock(s, vocabulary)?, within: within(s)? }),
        "begin" => Ok(Op::Begin),
        "abort" => Ok(Op::Abort),
        _ => parse_job(s, names, &mut vocabulary.jobs),
    }
}

fn parse_write(
    s: &mut Scanner<'_>,
    names: &mut LocalNames,
    vocabulary: &mut Vocabulary,
    word: &str,
) -> Result<Op, LineError> {
    let name = s.peek_text();
    let cell = vocabulary.cell(s)?;
    s.demand_set(name)?;
    let value = names.operand(s)?;
    let lock = under(s, vocabulary, cell)?;
    let fence = fence(s, names, vocabulary, cell)?;
    let condition = match word {
        "insert" => Some(Condition::Fresh),
        _ if s.accept("where") => Some(condition(s, names, vocabulary, cell)?),
        _ => None,
    };
    let (condition, within) = (condition.map(Rc::new), within(s)?);
    let (template, then, reads) = Default::default();
    Ok(Op::Write { cell, lock, value, fence, condition, within, template, then, reads })
}

fn parse_job(
    s: &mut Scanner<'_>,
    names: &mut LocalNames,
    jobs: &mut Vec<String>,
) -> Result<Op, LineError> {
    let name = s.take("the job's name")?.text.to_string();
    if s.rest().contains('{') {
        return Err(s.expected(&format!("a subject after a space, as in `job {name} n`")));
    }
    let subject = if s.peek().is_none() {
        JobSubject::AtHand
    } else if !s.peek_second().is_empty() && s.accept("every") {
        let zero = s.expected("a period longer than 0");
        JobSubject::Period(Some(s.duration()?).filter(|span| span.0 > 0).ok_or(zero)?)
    } else {
        JobSubject::Value(names.operand(s)?)
    };
    let index = jobs.iter().position(|job| *job == name).unwrap_or(jobs.len());
    if index == jobs.len() {
        jobs.push(name);
    }
    Ok(Op::Job { name: index as u16, subject, writes: false })
}

/// The error for an unknown keyword, with a suggestion.
fn no_word(s: &Scanner<'_>, vocabulary: &Vocabulary, own_words: &[OwnWord]) -> LineError {
    let (word, what) = (s.peek_text(), s.peek_second());
    let mut words = WORDS.to_vec();
    words.extend(own_words.iter().map(|own| own.keywords[0]).filter(|own| !WORDS.contains(own)));
    let near = s.expected_one("an instruction", &words);
    let known = |names: &[String], name: &str| names.iter().any(|known| known == name);
    let object = what.starts_with(char::is_alphabetic);
    // `send mail` names work. `WITH x AS (` and `for i in …` are code of another language.
    let is_prose = object
        && s.rest().chars().all(|c| c.is_lowercase() || c == ' ' || c == '-')
        && !["for", "with", "select", "update", "delete"].contains(&word);
    // `end` takes no argument, so `send mail` is not a typo for it.
    let such = if near.message.ends_with('?') && !(object && near.message.ends_with("`end`?")) {
        return near;
    } else if let Some(cell) = [word, what].into_iter().find(|name| known(&vocabulary.cells, name))
    {
        format!("`read {cell}` or `write {cell} = …`")
    } else if is_prose && !WORDS.contains(&what) && !known(&vocabulary.locks, what) {
        format!("`job {what}`, which names work that has an effect")
    } else {
        return near;
    };
    s.expected(&format!("an instruction such as {such}"))
}

/// Parses a lock step. Only `enter` takes a mode, because the other steps use the record that it
/// creates.
fn parse_step(
    s: &mut Scanner<'_>,
    vocabulary: &mut Vocabulary,
    step: LockStep,
) -> Result<Op, LineError> {
    if let (Some(why), Some(word)) = (vocabulary.stepless, s.peek()) {
        let message =
            format!("found `{}`, but {why}; if there are locks, `acquire` takes one", word.text);
        return Err(s.wrong(word, message));
    }
    s.take("a word")?;
    let lock = optional_lock(s, vocabulary)?;
    let mode = if step == LockStep::Enter { mode(s, vocabulary)? } else { Mode::Exclusive };
    Ok(Op::Step { lock, mode, step })
}

/// Parses the lock for a read or write. The default is the lock that guards the cell. Clients that
/// use different locks for one cell do not exclude each other.
fn under(
    s: &mut Scanner<'_>,
    vocabulary: &mut Vocabulary,
    cell: CellId,
) -> Result<LockId, LineError> {
    let guard = vocabulary.guards.get(usize::from(cell.0)).copied().unwrap_or(LockId(0));
    if !s.accept("under") {
        return Ok(guard);
    }
    let lock = vocabulary.lock(s)?;
    vocabulary.under.insert((lock, cell));
    Ok(lock)
}

/// Parses an optional `fence TOKEN`.
fn fence(
    s: &mut Scanner<'_>,
    names: &mut LocalNames,
    vocabulary: &mut Vocabulary,
    cell: CellId,
) -> Result<Option<Expr>, LineError> {
    if s.peek_text() != "fence" {
        return Ok(None);
    }
    if vocabulary.homes.get(usize::from(cell.0)).copied() == vocabulary.database {
        return Err(s.expected("a `where` condition, because the database keeps this cell"));
    }
    s.demand("fence")?;
    vocabulary.fences = true;
    let advice =
        s.expected("a name that an earlier line has set; take the lock with `acquire as token`");
    names.operand(s).map(Some).map_err(|_| advice)
}

/// Parses an optional `shared`. Fails if the system has no shared locks.
pub fn mode(s: &mut Scanner<'_>, vocabulary: &Vocabulary) -> Result<Mode, LineError> {
    let token = s.peek();
    if !s.accept("shared") {
        return Ok(Mode::Exclusive);
    }
    match (vocabulary.exclusive, token) {
        (Some(why), Some(token)) => {
            let message = format!("found `shared`, but {why}; write `acquire` alone");
            Err(s.wrong(token, message))
        }
        _ => Ok(Mode::Shared),
    }
}

pub(super) const LOCKED: &str = "locked";
pub(super) const UNLOCKED: &str = "unlocked";

#[derive(Clone, Copy, Debug)]
pub(super) enum Declaration {
    /// The client acts as the holder from here on. With a table, that table is the lock.
    Locked(LockId, Mode, Option<u16>),
    Unlocked(LockId),
}

/// Parses a line that begins with [`LOCKED`] or [`UNLOCKED`].
fn parse_declaration(s: &mut Scanner<'_>, vocabulary: &Vocabulary) -> Result<Op, LineError> {
    if s.take("a word")?.text == UNLOCKED {
        let declaration = Declaration::Unlocked(optional_lock(s, vocabulary)?);
        return Ok(Op::Own(UNLOCKED, OwnOp { ends_section: true, ..OwnOp::new(declaration) }));
    }
    let lock = if s.peek_text() == "in" { LockId(0) } else { optional_lock(s, vocabulary)? };
    // A program can build a shared lock on a system that offers none.
    let mode = if s.accept("shared") { Mode::Shared } else { Mode::Exclusive };
    let table = if s.accept("in") { Some(vocabulary.table(s)? as u16) } else { None };
    let declaration = Declaration::Locked(lock, mode, table);
    Ok(Op::Own(LOCKED, OwnOp { ends_section: true, ..OwnOp::new(declaration) }))
}

/// Parses an optional lock name. The default is the first lock.
pub fn optional_lock(s: &mut Scanner<'_>, vocabulary: &Vocabulary) -> Result<LockId, LineError> {
    let name = s.peek_text();
    // Leave a word that cannot be a lock name to the caller.
    let other = ["shared", "within", "as"].contains(&name)
        || !name.starts_with(char::is_alphabetic)
        || bare_limit(s).is_some();
    if other && !vocabulary.locks.iter().any(|lock| lock == name) {
        return Ok(LockId(0));
    }
    vocabulary.lock(s)
}

/// Parses a write's condition. `version` requires the version that the client read. Any other
/// condition is an expression over the same resource's cells and the client's locals.
fn condition(
    s: &mut Scanner<'_>,
    names: &LocalNames,
    vocabulary: &Vocabulary,
    cell: CellId,
) -> Result<Condition, LineError> {
    if s.peek_text() == "version" && matches!(s.peek_second(), "" | "within") {
        s.take("a condition")?;
        return Ok(Condition::Version);
    }
    let home = vocabulary.homes.get(usize::from(cell.0));
    let cells = vocabulary.cells.iter().zip(&vocabulary.homes);
    // Hide the cells of other resources, because a write cannot test them.
    let here =
        |(name, at): (&String, _)| if Some(at) == home { name.clone() } else { String::new() };
    let mut known: Vec<String> = cells.map(here).collect();
    known.extend(names.locals.iter().cloned());
    Expr::parse_value(s, &known).map(Condition::Cells)
}

/// Parses an optional `within DURATION`.
pub fn within(s: &mut Scanner<'_>) -> Result<Option<Micros>, LineError> {
    if s.accept("within") {
        return s.duration().map(Some);
    }
    match bare_limit(s) {
        Some(span) => Err(s.expected(&format!("`within {span}`"))),
        None => Ok(None),
    }
}

/// Recognises a trailing timeout in other tools' syntax: `5s`, `timeout 5s`, `timeout=5s`.
fn bare_limit<'a>(s: &Scanner<'a>) -> Option<&'a str> {
    let rest = s.rest().trim_end();
    let (word, span) = rest.split_once([' ', '=']).unwrap_or(("", rest));
    let span = span.trim_start_matches([' ', '=']);
    let named = word.chars().all(char::is_alphanumeric);
    (named && Micros::parse(span).is_some()).then_some(span)
}
