//! Reads whether a script checks whose key it changes, so that a pass can remark on that.

use super::parser::parse;
use super::syntax::{Operator, Step, Term, Value};
use crate::sim::script_in;

/// Whether the script of this `EVAL` compares the reply of a `GET` with a value, or lets `IFEQ`
/// compare. A safe release or renewal must.
pub(in crate::systems::redis) fn checks_owner(statement: &str) -> bool {
    let script = script_in(statement).and_then(|(text, _)| parse(&statement[text]).ok());
    script.is_some_and(|script| compares_in(&script.body, &mut vec![false; script.slots]))
}

/// `locals` says which of the script's locals hold a value that comes from the key.
fn compares_in(block: &[Step], locals: &mut [bool]) -> bool {
    block.iter().any(|step| match step {
        Step::Set(slots, terms) => {
            let is_found = terms.iter().any(|term| compares(term, locals));
            for (slot, term) in slots.iter().zip(terms) {
                locals[*slot] = comes_from_key(term, locals);
            }
            is_found
        }
        Step::Choose(branches) => branches
            .iter()
            .any(|(condition, block)| compares(condition, locals) || compares_in(block, locals)),
        Step::Call(term) | Step::Return(term) => compares(term, locals),
    })
}

fn compares(term: &Term, locals: &[bool]) -> bool {
    // `GET ~= false` only asks whether the key exists.
    let is_value = |side: &Term| !matches!(side, Term::Constant(Value::Nil | Value::Bool(_)));
    match term {
        Term::Binary(Operator::Equal | Operator::Unequal, left, right)
            if is_value(left) && is_value(right) && comes_from_key(term, locals) =>
        {
            true
        }
        Term::Constant(Value::Text(option)) => option.eq_ignore_ascii_case("IFEQ"),
        _ => operands(term).iter().any(|operand| compares(operand, locals)),
    }
}

fn comes_from_key(term: &Term, locals: &[bool]) -> bool {
    match term {
        Term::Command(command, ..) => command.name == "GET",
        Term::Local(slot) => locals[*slot],
        _ => operands(term).iter().any(|operand| comes_from_key(operand, locals)),
    }
}

fn operands(term: &Term) -> Vec<&Term> {
    match term {
        Term::Constant(_) | Term::Local(_) | Term::Length(_) => Vec::new(),
        Term::Element(_, inner) | Term::Status(inner) | Term::Not(inner) => vec![inner],
        Term::Binary(_, left, right) => vec![left, right],
        Term::Function(_, arguments) | Term::Command(_, arguments, _) => arguments.iter().collect(),
    }
}

#[cfg(test)]
mod tests {
    #[test]
    fn only_a_comparison_counts_and_not_the_letters_get() {
        for (script, checks) in [
            ("if READ == ARGV[1] then return DELETE end", true),
            ("local owner = tostring(READ) if owner ~= ARGV[1] then return 0 end DELETE", true),
            ("return READ == ARGV[1] and DELETE", true),
            ("return redis.call('set', KEYS[1], ARGV[1], 'ifeq', ARGV[1])", true),
            ("if READ then return DELETE end", false),
            ("if READ ~= false then return DELETE end", false),
            ("if (READ == ARGV[1]) == true then return DELETE end", true),
            ("local target = KEYS[1] return DELETE", false),
        ] {
            let script = script
                .replace("READ", "redis.call('get', KEYS[1])")
                .replace("DELETE", "redis.call('del', KEYS[1])");
            assert!(super::parse(&script).is_ok(), "{script}");
            assert_eq!(
                super::checks_owner(&format!("EVAL \"{script}\" 1 lock me")),
                checks,
                "{script}"
            );
        }
    }
}
