//! Finds statements that compile, but that a real server rejects, or that hardly mean what their
//! author wants.

mod locals;
mod lua_types;
mod redis;
mod sql;
mod sql_types;

use lockscope_core::sim::{Language, Statement, statements};

use crate::mistake::Mistake;
use locals::Locals;
use sql_types::Columns;

/// At most one for each statement.
pub(crate) fn warnings(text: &str) -> Vec<Mistake> {
    let lines = Vec::from_iter(text.split('\n'));
    let statements = statements(&lines);
    let locals = Locals::of(&statements);
    let mut columns = Columns::default();
    // A later statement can show what a column holds.
    for statement in statements.iter().filter(|own| own.language == Language::Sql) {
        sql::warning(&statement.code, &locals, &mut columns);
    }
    let warning = |statement: &Statement<'_>| {
        let found = match statement.language {
            Language::Sql => sql::warning(&statement.code, &locals, &mut columns),
            _ => redis::warning(statement, text).map(|message| (0, message)),
        };
        let (at, message) = found.or_else(|| typography(statement))?;
        Some(Mistake { line: statement.place(at).0, at: usize::MAX, message })
    };
    statements.iter().filter_map(warning).collect()
}

/// The parsers take what a phone or a web page makes of a quote or a space.
fn typography(statement: &Statement<'_>) -> Option<(usize, String)> {
    let is_odd = |c: char| !c.is_ascii() && (c.is_whitespace() || "“”„‘’".contains(c));
    let has_one = |line: &str| line.split("--").next().is_some_and(|code| code.contains(is_odd));
    (statement.language != Language::Own && statement.code.lines().any(has_one)).then(|| {
        let message = "a real server rejects curled quotes and special spaces, such as the no-break space; write plain ones";
        (0, message.into())
    })
}
