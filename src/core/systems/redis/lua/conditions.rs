//! Finds a usual mistake: `if redis.call('setnx', …) then` always holds, because 0 is true in Lua.

use super::parser::parse;
use super::syntax::{Operator, Step, Term};
use crate::sim::script_in;

/// Whether the script of this `EVAL` uses a reply of 0 or 1 as a condition.
pub(in crate::systems::redis) fn tests_a_number(statement: &str) -> bool {
    let script = script_in(statement).and_then(|(text, _)| parse(&statement[text]).ok());
    script.is_some_and(|script| is_tested_in(&script.body, &mut vec![false; script.slots]))
}

/// `locals` says which of them hold such a reply.
fn is_tested_in(block: &[Step], locals: &mut [bool]) -> bool {
    block.iter().any(|step| match step {
        Step::Set(slots, terms) => {
            for (slot, term) in slots.iter().zip(terms) {
                locals[*slot] = rests_on_number(term, locals);
            }
            false
        }
        Step::Choose(branches) => branches.iter().any(|(condition, block)| {
            rests_on_number(condition, locals) || is_tested_in(block, locals)
        }),
        Step::Call(_) | Step::Return(_) => false,
    })
}

fn rests_on_number(term: &Term, locals: &[bool]) -> bool {
    match term {
        Term::Command(command, ..) => matches!(command.name, "SETNX" | "EXISTS"),
        Term::Local(slot) => locals[*slot],
        Term::Not(inner) => rests_on_number(inner, locals),
        Term::Binary(Operator::And | Operator::Or, left, right) => {
            rests_on_number(left, locals) || rests_on_number(right, locals)
        }
        _ => false,
    }
}

#[cfg(test)]
mod tests {
    #[test]
    fn only_a_reply_that_is_not_compared_counts() {
        for (rest, is_mistaken) in [
            ("if(n)then return 1 end", true),
            ("if n and ARGV[1] == '1' then return 1 end", true),
            ("local won = n == 1 if won then return 1 end", false),
        ] {
            let statement =
                format!("EVAL \"local n = redis.call('setnx', KEYS[1], 1) {rest}\" 1 lock");
            assert_eq!(super::tests_a_number(&statement), is_mistaken, "{rest}");
        }
    }
}
