//! PostgreSQL's program words, and their parsers.

use std::rc::Rc;

use super::engine::Isolation;
use super::protocol::Command;
use super::rows::{RowStatement, RowVerb};
use super::sql_advisory::{Action, AdvisoryCall, advisory_call};
use super::sql_expressions::Parsed;
use super::sql_statements::{
    ParseStatement, declare_outputs, delete, demand, insert, phrase, select, update,
};
use super::sql_unsupported::unsupported;
use crate::judge::{Ask, LockId, Mode, Targets};
use crate::sim::{LineError, LocalNames, Micros, Outcome, Scanner};
use crate::systems::client::{mode, optional_lock, within};
use crate::systems::{OwnOp, OwnWord, Source, Vocabulary, WordDoc, WorkRole};

pub(super) enum Instruction {
    TryAcquire(LockId, Mode),
    Advisory(AdvisoryCall),
    /// `ROLLBACK` in a transaction. Outside one, it abandons the critical section, as in every system.
    Abort,
    Send {
        verb: &'static str,
        what: Sent,
        line: Rc<str>,
        within: Option<Micros>,
    },
}

pub(super) enum Sent {
    Fixed(Command),
    /// A statement that needs the client's locals.
    Rows(Rc<RowStatement>),
}

const ANSWERED: &[Outcome] = &[Outcome::Ok, Outcome::Timeout, Outcome::Closed];
const MAY_FAIL: &[Outcome] = &[Outcome::Ok, Outcome::Rejected, Outcome::Timeout, Outcome::Closed];
const MAY_MISS: &[Outcome] =
    &[Outcome::Ok, Outcome::Refused, Outcome::Rejected, Outcome::Timeout, Outcome::Closed];

pub(super) const WORDS: &[OwnWord] = &[
    OwnWord {
        keywords: &["begin"],
        parse: begin,
        doc: Some(WordDoc {
            form: "BEGIN [ISOLATION LEVEL READ COMMITTED|ISOLATION LEVEL REPEATABLE READ]",
            outcomes: MAY_FAIL,
            about: "Begins a transaction and a critical section. So does `START TRANSACTION`.",
        }),
    },
    OwnWord { keywords: &["start", "transaction"], parse: begin, doc: None },
    OwnWord { keywords: &["set"], parse: set, doc: None },
    OwnWord {
        keywords: &["commit"],
        parse: |s, _, _| send(past_noise(s), "commit", Command::Commit),
        doc: Some(WordDoc {
            form: "COMMIT",
            outcomes: MAY_FAIL,
            about: "Makes the transaction’s writes count, and releases its locks. The outcome is \
             `rejected` if an error has already rolled the transaction back.",
        }),
    },
    OwnWord {
        keywords: &["rollback"],
        parse: |s, _, _| send(past_noise(s), "rollback", Command::Rollback),
        doc: Some(WordDoc {
            form: "ROLLBACK",
            outcomes: ANSWERED,
            about: "Undoes the transaction’s writes, and releases its locks. Session locks stay. In a transaction, `ABORT` does the same.",
        }),
    },
    OwnWord { keywords: &["abort"], parse: abort, doc: None },
    OwnWord {
        keywords: &["try-acquire"],
        parse: |s, _, known| {
            Ok(OwnOp::new(Instruction::TryAcquire(optional_lock(s, known)?, mode(s, known)?)))
        },
        doc: Some(WordDoc {
            form: "try-acquire [LOCK] [shared]",
            outcomes: MAY_MISS,
            about: "Asks for an advisory lock once. It is `refused` where `acquire` would wait.",
        }),
    },
    OwnWord {
        keywords: &["lock-row"],
        parse: lock_row,
        doc: Some(WordDoc {
            form: "lock-row CELL",
            outcomes: MAY_FAIL,
            about: "Locks the row of a cell until the transaction ends, like `SELECT … FOR UPDATE`.",
        }),
    },
    OwnWord {
        keywords: &["select"],
        parse: any_select,
        doc: Some(WordDoc {
            form: "SELECT COLUMNS FROM TABLE [WHERE CONDITION] [ORDER BY COLUMNS] [LIMIT NUMBER] [FOR UPDATE [SKIP LOCKED|NOWAIT]]",
            outcomes: MAY_MISS,
            about: "Reads the first matching row into locals. `FOR UPDATE` locks every row that it returns. The outcome is `refused` if no row matches.",
        }),
    },
    OwnWord {
        keywords: &["insert", "into"],
        parse: |s, names, known| on_rows("insert", insert, s, names, known),
        doc: Some(WordDoc {
            form: "INSERT INTO TABLE [(COLUMNS)] VALUES (VALUES) [ON CONFLICT [(id)] DO NOTHING|ON CONFLICT (id) DO UPDATE SET VALUES [WHERE CONDITION]] [RETURNING COLUMNS]",
            outcomes: MAY_MISS,
            about: "Inserts a row. If its `id` exists, the outcome is `rejected`. With `ON CONFLICT`, it \
             is `refused` if that clause skips the row.",
        }),
    },
    OwnWord {
        keywords: &["update"],
        parse: |s, names, known| on_rows("update", update, s, names, known),
        doc: Some(WordDoc {
            form: "UPDATE TABLE SET VALUES [WHERE CONDITION] [RETURNING COLUMNS]",
            outcomes: MAY_MISS,
            about: "Changes all matching rows. The outcome is `refused` if no row matches.",
        }),
    },
    OwnWord {
        keywords: &["delete"],
        parse: |s, names, known| on_rows("delete", delete, s, names, known),
        doc: Some(WordDoc {
            form: "DELETE FROM TABLE [WHERE CONDITION] [RETURNING COLUMNS]",
            outcomes: MAY_MISS,
            about: "Deletes all matching rows. The outcome is `refused` if no row matches.",
        }),
    },
];

/// Passes over the word that may follow `BEGIN`, `COMMIT` or `ROLLBACK`.
fn past_noise<'s, 'l>(s: &'s mut Scanner<'l>) -> &'s mut Scanner<'l> {
    if !s.accept_keyword("TRANSACTION") {
        s.accept_keyword("WORK");
    }
    s
}

fn begin(s: &mut Scanner<'_>, _: &mut LocalNames, _: &mut Vocabulary) -> Parsed<OwnOp> {
    let level = match phrase(past_noise(s), &["ISOLATION", "LEVEL"])? {
        true => {
            Some(isolation(s).map_err(|error| unsupported(s.line(), error.at).unwrap_or(error))?)
        }
        false => None,
    };
    send(s, "begin", Command::Begin(level))
}

fn set(s: &mut Scanner<'_>, _: &mut LocalNames, _: &mut Vocabulary) -> Parsed<OwnOp> {
    let message = "`SET` is not simulated; a transaction names its level as in \
                   `BEGIN ISOLATION LEVEL REPEATABLE READ`, and timeouts are settings";
    Err(LineError { at: s.line().len() - s.line().trim_start().len(), message: message.into() })
}

fn isolation(s: &mut Scanner<'_>) -> Parsed<Isolation> {
    if phrase(s, &["REPEATABLE", "READ"])? {
        return Ok(Isolation::RepeatableRead);
    } else if !s.accept_keyword("READ") {
        return Err(s.expected("`READ COMMITTED` or `REPEATABLE READ`"));
    }
    demand(s, "COMMITTED").map(|()| Isolation::ReadCommitted)
}

fn abort(s: &mut Scanner<'_>, _: &mut LocalNames, _: &mut Vocabulary) -> Parsed<OwnOp> {
    past_noise(s).accept(";");
    Ok(OwnOp { ends_section: true, ..OwnOp::new(Instruction::Abort) })
}

fn any_select(
    s: &mut Scanner<'_>,
    names: &mut LocalNames,
    known: &mut Vocabulary,
) -> Parsed<OwnOp> {
    let call =
        advisory_call(s, names, known).inspect_err(|_| declare_outputs(s.line(), names, known));
    let Some(call) = call? else { return on_rows("select", select, s, names, known) };
    // Edits and pictures know these calls by the words that do the same.
    let (verb, ask) = match call.action {
        Action::Lock(_) => ("acquire", None),
        Action::Try(_) => ("try-acquire", None),
        Action::Unlock | Action::UnlockAll => ("release", Some(Ask::Release)),
    };
    Ok(OwnOp {
        sets: Vec::from_iter(call.into),
        acquires: ask.is_none(),
        ends_section: true,
        role: WorkRole { verb: Some(verb), ask, counts_rows: true, ..WorkRole::default() },
        ..OwnOp::new(Instruction::Advisory(call))
    })
}

fn send(s: &mut Scanner<'_>, verb: &'static str, command: Command) -> Parsed<OwnOp> {
    let ends_section = matches!(command, Command::Begin(_) | Command::Commit | Command::Rollback);
    let role = WorkRole { verb: Some(verb), ..WorkRole::default() };
    Ok(OwnOp { ends_section, role, ..instruction(s, verb, Sent::Fixed(command))? })
}

fn instruction(s: &mut Scanner<'_>, verb: &'static str, what: Sent) -> Parsed<OwnOp> {
    let line = s.line().strip_suffix(s.rest()).unwrap_or_default().trim();
    let line = match line.contains('\n') {
        true => Vec::from_iter(line.split_whitespace()).join(" ").into(),
        false => line.into(),
    };
    let within = within(s)?;
    let rest = s.peek().filter(|token| token.text != ";");
    match rest.and_then(|token| unsupported(s.line(), token.at)) {
        Some(error) => Err(error),
        None => Ok(OwnOp::new(Instruction::Send { verb, what, line, within })),
    }
}

fn lock_row(s: &mut Scanner<'_>, _: &mut LocalNames, known: &mut Vocabulary) -> Parsed<OwnOp> {
    let outside = s.expected("a cell that the database stores");
    let cell = known.cell(s)?;
    if known.homes.get(usize::from(cell.0)).copied() != known.database {
        return Err(outside);
    }
    send(s, "lock-row", Command::LockRow(cell))
}

fn on_rows(
    verb: &'static str,
    parse: ParseStatement,
    s: &mut Scanner<'_>,
    names: &mut LocalNames,
    known: &Vocabulary,
) -> Parsed<OwnOp> {
    let parsed = parse(s, names, known);
    if parsed.is_err() || !["", ";", "within"].contains(&s.peek_text()) {
        declare_outputs(s.line(), names, known);
    }
    let statement = parsed.map_err(|error| unsupported(s.line(), error.at).unwrap_or(error))?;
    let (table, outputs) = (statement.table as u16, &statement.outputs);
    let sets = outputs.iter().map(|output| output.1).collect();
    let picks = outputs.iter().any(|output| output.0 == 0)
        && !matches!(statement.verb, RowVerb::Insert(..));
    let writes = match statement.verb {
        RowVerb::Select(_) => Targets::NONE,
        _ => Targets::table(table),
    };
    let takes = picks.then(|| Source::Table(table, statement.bound_filter(1, &[])));
    let role = WorkRole {
        writes,
        takes,
        uses: statement.locals(),
        table: Some(table),
        counts_rows: true,
        ..WorkRole::default()
    };
    Ok(OwnOp { sets, role, ..instruction(s, verb, Sent::Rows(Rc::new(statement)))? })
}
