//! Names the SQL that PostgreSQL has and the simulation lacks, with the nearest thing that works.

use crate::sim::{LineError, Scanner};

const TWO_STATEMENTS: &str = "read the row with a `SELECT` first, in the same transaction";
const ONE_TABLE: &str = "a statement has one table here, so use one statement for each";
const AGGREGATE: &str =
    "select the rows, and test `rowcount`; `ORDER BY` finds the least or the greatest";
const NO_NULL: &str = "columns hold whole numbers here, and start at 0, so compare with 0";
const ADVISORY: &str = "write `acquire` for an advisory lock, and `release` to give it back";

/// Each feature's first tokens, its name, and what to write.
const FEATURES: &[(&[&str], &str, &str)] = &[
    (&["(", "select"], "a subquery", TWO_STATEMENTS),
    (&[")", "select"], "`INSERT … SELECT`", TWO_STATEMENTS),
    (&["exists"], "`EXISTS`", TWO_STATEMENTS),
    (&["join"], "`JOIN`", ONE_TABLE),
    (&["using"], "`USING`", ONE_TABLE),
    (&["union"], "`UNION`", ONE_TABLE),
    (&["group", "by"], "`GROUP BY`", AGGREGATE),
    (&["count", "("], "`count`", AGGREGATE),
    (&["sum", "("], "`sum`", AGGREGATE),
    (&["min", "("], "`min`", AGGREGATE),
    (&["max", "("], "`max`", AGGREGATE),
    (&["distinct"], "`DISTINCT`", "leave it out, or write `<>`"),
    (&["null"], "`NULL`", NO_NULL),
    (&["coalesce", "("], "`coalesce`", NO_NULL),
    (&["in", "("], "`IN`", "join the comparisons with `OR`"),
    (&["between"], "`BETWEEN`", "join two comparisons with `AND`"),
    (&["case"], "`CASE`", "use `if` around two statements"),
    (&["offset"], "`OFFSET`", "use `WHERE id > :last`"),
    (&["for", "share"], "`FOR SHARE`", "use `FOR UPDATE`"),
    (&["for", "no"], "`FOR NO KEY UPDATE`", "use `FOR UPDATE`"),
    (&["on", "duplicate"], "MySQL’s `ON DUPLICATE KEY`", "write `ON CONFLICT (id) DO UPDATE SET`"),
    (&["on", "constraint"], "`ON CONSTRAINT`", "write `ON CONFLICT (id)`"),
    (
        &["isolation"],
        "a transaction’s own isolation level",
        "leave it out, because the scenario has one level for all",
    ),
    (&["savepoint"], "a savepoint", "`ROLLBACK` undoes the whole transaction"),
    (&["pg_advisory_lock"], "this function", ADVISORY),
    (&["pg_advisory_xact_lock"], "this function", ADVISORY),
    (&["pg_try_advisory_lock"], "this function", ADVISORY),
    (&["pg_advisory_unlock"], "this function", ADVISORY),
    (&["/"], "division", "multiply the other side"),
    (&["%", "s"], "a driver’s placeholder", "write the local in its place, as in `:me`"),
    (&["%"], "the remainder", "keep a column for it"),
    (&["?"], "a driver’s placeholder", "write the local in its place, as in `:me`"),
    (&["$"], "a numbered placeholder", "write the local in its place, as in `:me`"),
    (&["\""], "a name in quotes", "leave the quotes out"),
];

/// A better error for a statement that did not parse, if it has such a feature.
pub(super) fn unsupported(code: &str) -> Option<LineError> {
    let mut s = Scanner::new(code);
    let tokens = Vec::from_iter(std::iter::from_fn(|| s.take("").ok()));
    (0..tokens.len()).find_map(|at| {
        let (_, name, advice) = FEATURES.iter().find(|(words, ..)| {
            let here = tokens[at..].iter().take(words.len());
            here.len() == words.len()
                && here.zip(*words).all(|(token, word)| token.text.eq_ignore_ascii_case(word))
        })?;
        Some(LineError { at: tokens[at].at, message: format!("{name} is not simulated; {advice}") })
    })
}
