//! PostgreSQL's program words, and their parsers.

use std::rc::Rc;

use super::engine::WaitPolicy;
use super::protocol::Command;
use super::rows::{Assignments, RowStatement, RowVerb};
use crate::judge::{LockId, Mode, Targets};
use crate::sim::{Expr, LineError, LocalNames, Micros, Outcome, Scanner, instead, local_name};
use crate::systems::client::{mode, optional_lock, within};
use crate::systems::{OwnOp, OwnWord, Source, Vocabulary, WordDoc, WorkRole};

type Parsed<T> = Result<T, LineError>;

pub(super) enum Instruction {
    TryAcquire(LockId, Mode),
    Send { verb: &'static str, what: Sent, line: Rc<str>, within: Option<Micros> },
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
        parse: |s, _, _| send(s, "begin", Command::Begin),
        doc: Some(WordDoc {
            form: "begin",
            outcomes: MAY_FAIL,
            about: "Begins a transaction and a critical section.",
        }),
    },
    OwnWord {
        keywords: &["commit"],
        parse: |s, _, _| send(s, "commit", Command::Commit),
        doc: Some(WordDoc {
            form: "commit",
            outcomes: MAY_FAIL,
            about: "Makes the transaction’s writes count, and releases its locks. The outcome is \
             `rejected` if an error has already rolled the transaction back.",
        }),
    },
    OwnWord {
        keywords: &["rollback"],
        parse: |s, _, _| send(s, "rollback", Command::Rollback),
        doc: Some(WordDoc {
            form: "rollback",
            outcomes: ANSWERED,
            about: "Undoes the transaction’s writes, and releases its locks. Session locks stay.",
        }),
    },
    OwnWord {
        keywords: &["try-acquire"],
        parse: |s, _, known| {
            Ok(OwnOp::new(Instruction::TryAcquire(optional_lock(s, known)?, mode(s, known)?)))
        },
        doc: Some(WordDoc {
            form: "try-acquire [LOCK] [shared]",
            outcomes: MAY_MISS,
            about: "Asks for an advisory lock once. The outcome is `refused` if the lock is taken.",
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
        parse: select,
        doc: Some(WordDoc {
            form: "select COLUMNS from TABLE [where CONDITION] [for update [skip locked|nowait]]",
            outcomes: MAY_MISS,
            about: "Reads the matching row with the lowest `id`. The outcome is `refused` if no row matches.",
        }),
    },
    OwnWord {
        keywords: &["insert", "into"],
        parse: insert,
        doc: Some(WordDoc {
            form: "insert into TABLE [set VALUES] [on conflict do nothing|on conflict do update set VALUES \
             [where CONDITION]] [returning COLUMNS]",
            outcomes: MAY_MISS,
            about: "Inserts a row. If its `id` exists, the outcome is `rejected`. With `on conflict`, the \
             outcome is `refused` if nothing was written.",
        }),
    },
    OwnWord {
        keywords: &["update"],
        parse: update,
        doc: Some(WordDoc {
            form: "update TABLE set VALUES [where CONDITION] [returning COLUMNS]",
            outcomes: MAY_MISS,
            about: "Changes all matching rows. The outcome is `refused` if no row matches.",
        }),
    },
    OwnWord {
        keywords: &["delete"],
        parse: delete,
        doc: Some(WordDoc {
            form: "delete from TABLE [where CONDITION] [returning COLUMNS]",
            outcomes: MAY_MISS,
            about: "Deletes all matching rows. The outcome is `refused` if no row matches.",
        }),
    },
];

fn send(s: &mut Scanner<'_>, verb: &'static str, command: Command) -> Parsed<OwnOp> {
    let ends_section = matches!(command, Command::Begin | Command::Commit | Command::Rollback);
    Ok(OwnOp { ends_section, ..instruction(s, verb, Sent::Fixed(command))? })
}

fn instruction(s: &mut Scanner<'_>, verb: &'static str, what: Sent) -> Parsed<OwnOp> {
    let line = s.line().strip_suffix(s.rest()).unwrap_or_default().trim().into();
    Ok(OwnOp::new(Instruction::Send { verb, what, line, within: within(s)? }))
}

fn lock_row(s: &mut Scanner<'_>, _: &mut LocalNames, known: &mut Vocabulary) -> Parsed<OwnOp> {
    let outside = s.expected("a cell that the database stores");
    let cell = known.cell(s)?;
    if known.homes.get(usize::from(cell.0)).copied() != known.database {
        return Err(outside);
    }
    send(s, "lock-row", Command::LockRow(cell))
}

fn select(s: &mut Scanner<'_>, names: &mut LocalNames, known: &mut Vocabulary) -> Parsed<OwnOp> {
    // The columns can only be resolved once the table is known.
    let mut columns = s.clone();
    while !s.accept("from") {
        s.take("`from` and a table")?;
    }
    let mut table = TableParser::new(s, names, known)?;
    table.filter(s)?;
    let mut policy = None;
    if phrase(s, &["for", "update"])? {
        policy = Some(if phrase(s, &["skip", "locked"])? {
            WaitPolicy::SkipLocked
        } else if s.accept("nowait") {
            WaitPolicy::NoWait
        } else {
            WaitPolicy::Wait
        });
    }
    table.outputs(&mut columns)?;
    columns.demand("from")?;
    table.finish(s, "select", RowVerb::Select(policy))
}

fn insert(s: &mut Scanner<'_>, names: &mut LocalNames, known: &mut Vocabulary) -> Parsed<OwnOp> {
    let mut table = TableParser::new(s, names, known)?;
    let values = if s.accept("set") { table.assignments(s, &[])? } else { Vec::new() };
    let mut on_conflict = None;
    if phrase(s, &["on", "conflict", "do"])? {
        if phrase(s, &["update", "set"])? {
            on_conflict = Some(table.assignments(s, table.columns)?);
            table.filter(s)?;
        } else {
            s.demand("nothing")?;
            on_conflict = Some(Vec::new());
        }
    }
    table.finish(s, "insert", RowVerb::Insert(values, on_conflict))
}

fn update(s: &mut Scanner<'_>, names: &mut LocalNames, known: &mut Vocabulary) -> Parsed<OwnOp> {
    let mut table = TableParser::new(s, names, known)?;
    s.demand("set")?;
    let set = table.assignments(s, table.columns)?;
    table.filter(s)?;
    table.finish(s, "update", RowVerb::Update(set))
}

fn delete(s: &mut Scanner<'_>, names: &mut LocalNames, known: &mut Vocabulary) -> Parsed<OwnOp> {
    s.demand("from")?;
    let mut table = TableParser::new(s, names, known)?;
    table.filter(s)?;
    table.finish(s, "delete", RowVerb::Delete)
}

/// Takes all these words if the first one comes next.
fn phrase(s: &mut Scanner<'_>, words: &[&str]) -> Parsed<bool> {
    let found = s.peek_text() == words[0];
    if found {
        words.iter().try_for_each(|word| s.demand(word))?;
    }
    Ok(found)
}

/// Parses the clauses of a statement on one table.
struct TableParser<'a> {
    table: usize,
    columns: &'a [String],
    names: &'a mut LocalNames,
    filter: Option<Expr>,
    outputs: Vec<(usize, usize)>,
}

impl<'a> TableParser<'a> {
    fn new(s: &mut Scanner<'_>, names: &'a mut LocalNames, known: &'a Vocabulary) -> Parsed<Self> {
        let table = known.table(s)?;
        let columns = &known.stored.tables[table].columns;
        Ok(TableParser { table, columns, names, filter: None, outputs: Vec::new() })
    }

    fn column(&self, s: &mut Scanner<'_>) -> Parsed<usize> {
        let token = s.take("the name of a column")?;
        self.columns.iter().position(|column| column == token.text).ok_or_else(|| {
            let known = instead(token.text, "columns", self.columns.iter().map(String::as_str));
            s.wrong(token, format!("no column `{}`{known}", token.text))
        })
    }

    fn expression(&self, s: &mut Scanner<'_>, row: &[String]) -> Parsed<Expr> {
        let mut variables = row.to_vec();
        variables.push("now".into());
        variables.extend_from_slice(&self.names.locals);
        Expr::parse(s, &variables)
    }

    fn assignments(&self, s: &mut Scanner<'_>, row: &[String]) -> Parsed<Assignments> {
        let mut set = Vec::new();
        while set.is_empty() || s.accept(",") {
            let column = self.column(s)?;
            s.demand_set(&self.columns[column])?;
            set.push((column, self.expression(s, row)?));
        }
        Ok(set)
    }

    fn filter(&mut self, s: &mut Scanner<'_>) -> Parsed<()> {
        if s.accept("where") {
            self.filter = Some(self.expression(s, self.columns)?);
        }
        Ok(())
    }

    fn outputs(&mut self, s: &mut Scanner<'_>) -> Parsed<()> {
        while self.outputs.is_empty() || s.accept(",") {
            let column = self.column(s)?;
            let local = if s.accept("as") { local_name(s)? } else { &self.columns[column] };
            self.outputs.push((column, self.names.local(local)));
        }
        Ok(())
    }

    fn finish(mut self, s: &mut Scanner<'_>, name: &'static str, verb: RowVerb) -> Parsed<OwnOp> {
        if self.outputs.is_empty() && s.accept("returning") {
            self.outputs(s)?;
        }
        let TableParser { table, columns, filter, outputs, .. } = self;
        let sets = outputs.iter().map(|output| output.1).collect();
        let picks =
            outputs.iter().any(|output| output.0 == 0) && !matches!(verb, RowVerb::Insert(..));
        let writes = match verb {
            RowVerb::Select(_) => Targets::NONE,
            _ => Targets::table(table as u16),
        };
        let statement = RowStatement { table, width: columns.len(), verb, filter, outputs };
        let takes = picks.then(|| Source::Table(table as u16, statement.bound_filter(1, &[])));
        let role = WorkRole { writes, takes, table: Some(table as u16), ..WorkRole::default() };
        Ok(OwnOp { sets, role, ..instruction(s, name, Sent::Rows(Rc::new(statement)))? })
    }
}
