//! Takes a call out of a condition or an assignment. A call has an outcome, and no value.

use super::forms::{call, capitals, result, target};
use super::statements::{Reasons, Statement, split_parentheses};
use crate::catalogue::{FLOW, is_verb};
use crate::tokens::{is_name, split_first};

const OWN_LINE: &str = "A call stands on a line of its own. The next line tests how it ended, \
    as in `if ok`. A Redis command keeps its reply with `as`: `GET lock as owner`.";
const JUMPS: [&str; 3] = [" break", " continue", " stop"];

/// The statements, with each call on its own.
pub(super) fn set_apart(statements: Vec<Statement>, reasons: &mut Reasons) -> Vec<Statement> {
    let mut all: Vec<Statement> = Vec::new();
    for mut statement in statements {
        let Statement { line, depth, .. } = statement;
        // The `while` of `do { … } while` ends its loop.
        let is_tail = all.last().is_some_and(|last| last.code == "}" && last.line == line);
        let lines = tested(&statement.code, is_tail).or_else(|| assigned(&statement.code));
        let lines = lines.filter(|_| !statement.is_verbatim);
        let Some(lines) = lines else {
            all.push(statement);
            continue;
        };
        // Of all reasons for this line, this one teaches most.
        reasons.insert(0, (line, OWN_LINE));
        let first = all.len();
        all.extend(lines.split('\n').map(|code| Statement {
            comment: std::mem::take(&mut statement.comment),
            ..Statement::new(line, depth + usize::from(code.starts_with(' ')), code.trim())
        }));
        if is_tail && lines.starts_with(' ') {
            all.swap(first - 1, first);
        }
    }
    all
}

/// The lines for `while not SET lock me NX`. A space begins each line inside the block.
fn tested(code: &str, is_tail: bool) -> Option<String> {
    let (head, rest) = split_first(code);
    let jump = JUMPS.into_iter().find(|jump| rest.ends_with(jump)).unwrap_or_default();
    let condition = bare(&rest[..rest.len() - jump.len()]);
    if let Some((left, right)) = condition.split_once("==")
        && let Some(get) = as_call(left.trim())
            .filter(|get| head == "if" && get.to_ascii_uppercase().starts_with("GET "))
    {
        return Some(format!("{get} as owner\nif ok and owner =={right}{jump}"));
    }
    let (call, holds, fails) = match split_first(condition) {
        ("not" | "!", rest) => (as_call(bare(rest))?, "not ok", "ok"),
        _ => (as_call(condition)?, "ok", "not ok"),
    };
    Some(match head {
        "if" => format!("{call}\nif {holds}{jump}"),
        "while" if !is_tail => format!("loop\n {call}\n if {fails} break"),
        "while" | "until" => format!(" {call}\n{head} {holds}"),
        _ => return None,
    })
}

/// The line for `ok = renew()`. No other name can stand for a call's outcome.
fn assigned(code: &str) -> Option<String> {
    let (name, rest) = target(code).filter(|_| result(code).is_none())?;
    as_call(rest.strip_prefix('=')?.trim()).filter(|_| name == "ok")
}

fn bare(code: &str) -> &str {
    split_parentheses(code).filter(|(_, after)| after.is_empty()).map_or(code, |(inner, _)| inner)
}

/// `None` for an expression, also if one of its locals is named like a call.
fn as_call(code: &str) -> Option<String> {
    call(code).or_else(|| {
        let code = code.strip_prefix("await ").unwrap_or(code);
        let code = capitals(code, "", &[]).unwrap_or(code.into());
        let (verb, rest) = split_first(&code);
        let has_operand = match split_first(rest).0 {
            "" => ["acquire", "renew", "commit"].contains(&verb),
            "and" | "or" | "goto" | "stop" => false,
            next => is_name(next) || verb.eq_ignore_ascii_case("select"),
        };
        (has_operand && is_verb(verb) && !FLOW.contains(&verb)).then_some(code)
    })
}
