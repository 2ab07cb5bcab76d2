//! Reads what a script tests, so that a problem's report can name two usual mistakes.

use super::parser::parse;
use super::syntax::{Operator, Step, Term, Value};
use crate::sim::script_in;

/// Whether the script of this `EVAL` uses a reply of 0 or 1 as a condition. For example,
/// `if redis.call('setnx', …) then` always holds, because 0 is true in Lua.
pub(in crate::systems::redis) fn tests_a_number(statement: &str) -> bool {
    let search =
        Search { tracks: rests_on_number, in_condition: rests_on_number, elsewhere: |_, _| false };
    search.finds_in_script(statement)
}

/// Whether the script of this `EVAL` compares the reply of a `GET` with a value, or lets `IFEQ`
/// compare. A safe release or renewal must.
pub(in crate::systems::redis) fn checks_owner(statement: &str) -> bool {
    let search = Search { tracks: comes_from_key, in_condition: compares, elsewhere: compares };
    search.finds_in_script(statement)
}

/// A test of a term. The slice says which of the script's locals hold a tracked value.
type Predicate = fn(&Term, &[bool]) -> bool;

/// Looks for a use of some kind of value, and follows such values through the script's locals.
struct Search {
    /// Whether a term gives such a value.
    tracks: Predicate,
    /// Whether the condition of an `if` is such a use.
    in_condition: Predicate,
    /// The same for a term that is assigned, called or returned.
    elsewhere: Predicate,
}

impl Search {
    fn finds_in_script(&self, statement: &str) -> bool {
        let script = script_in(statement).and_then(|(text, _)| parse(&statement[text]).ok());
        script.is_some_and(|script| self.finds_in(&script.body, &mut vec![false; script.slots]))
    }

    fn finds_in(&self, block: &[Step], locals: &mut [bool]) -> bool {
        block.iter().any(|step| match step {
            Step::Set(slots, terms) => {
                let is_found = terms.iter().any(|term| (self.elsewhere)(term, locals));
                for (slot, term) in slots.iter().zip(terms) {
                    locals[*slot] = (self.tracks)(term, locals);
                }
                is_found
            }
            Step::Choose(branches) => branches.iter().any(|(condition, block)| {
                (self.in_condition)(condition, locals) || self.finds_in(block, locals)
            }),
            Step::Call(term) | Step::Return(term) => (self.elsewhere)(term, locals),
        })
    }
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
