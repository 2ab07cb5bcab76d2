//! The warnings about Redis commands and scripts.

use lockscope_core::sim::{Language, Statement};

use super::lua_types::compares_number_with_string;
use crate::tokens::{mentions, tokens};

const GETSET: &str = "the reply of `GETSET` does not show who holds the lock; for a true picture, add a \
    line `locked` before the work, and a line `unlocked` after it";

const MIXED_TYPES: &str = "this compares a number with a string, and in Lua those are never equal; \
    `ARGV` and the reply of `GET` are strings, so use `tonumber` on both sides or on neither";

pub(super) fn warning(statement: &Statement<'_>, program: &str) -> Option<String> {
    let code = &statement.code;
    if statement.language == Language::Lua {
        // To `tokens`, Lua's `#` begins a comment.
        let code = code.replace('#', " ");
        return compares_number_with_string(&code).then(|| MIXED_TYPES.into());
    }
    let tokens = tokens(code);
    let is_open = tokens.first()?.eq_ignore_ascii_case("GETSET") && !mentions(program, "locked");
    is_open.then(|| GETSET.into())
}
