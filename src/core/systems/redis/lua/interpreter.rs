//! Runs a script, with Lua's truth and Redis's conversions between values and replies.

use std::cmp::Ordering;

use super::syntax::{Function, LARGEST, List, LuaScript, Operator, Step, Term, Value};
use crate::systems::redis::protocol::{Refusal, Reply};
use crate::systems::redis::signatures::Signature;
use crate::systems::redis::string::Text;

/// A string that doubles in each line would otherwise fill the memory.
const LONGEST_STRING: usize = 1_000;
/// Lua writes a number with more digits in scientific notation.
const LARGEST_AS_TEXT: i64 = 100_000_000_000_000 - 1;

/// Why a script has stopped. Its earlier writes stay.
#[derive(Clone, Copy, Debug)]
pub(in crate::systems::redis) struct Failure {
    /// A refusal with the error's code.
    pub refusal: Refusal,
    pub text: &'static str,
}

const fn error(text: &'static str) -> Failure {
    Failure { refusal: Refusal::ScriptArguments, text }
}

const NO_NUMBER: Failure = error("ERR the script computes with a value that is no number");
const NO_ORDER: Failure = error("ERR the script compares values of different types; use tonumber");
const NO_TEXT: Failure = error("ERR the script joins a value that is no string");
const NO_TABLE: Failure = error("ERR the script reads a field of a value that has none");
const BEYOND: Failure = error(
    "ERR the script needs a fraction, a huge number or a long string, which is not simulated",
);

impl From<Refusal> for Failure {
    fn from(refusal: Refusal) -> Failure {
        Failure { refusal, text: refusal.text() }
    }
}

/// What a script gets from its server.
pub(in crate::systems::redis) struct Host<'h> {
    pub keys: &'h [Text],
    pub arguments: &'h [Text],
    pub call: &'h mut dyn FnMut(&Signature, Vec<Text>) -> Reply,
}

pub(in crate::systems::redis) fn run(script: &LuaScript, host: Host<'_>) -> Result<Reply, Failure> {
    let mut machine = Machine { host, slots: vec![Value::Nil; script.slots], tables: Vec::new() };
    Ok(match machine.block(&script.body)?.unwrap_or(Value::Nil) {
        Value::Nil | Value::Bool(false) => Reply::Nil,
        Value::Bool(true) => Reply::Number(1),
        Value::Number(number) => Reply::Number(number),
        Value::Text(text) => Reply::Bulk(Text::new(&text)),
        Value::Table(index) => Reply::Word(machine.tables[index]?),
    })
}

struct Machine<'h> {
    host: Host<'h>,
    slots: Vec<Value>,
    /// The statuses, and the errors that `redis.pcall` has caught.
    tables: Vec<Result<&'static str, Failure>>,
}

fn is_true(value: &Value) -> bool {
    !matches!(value, Value::Nil | Value::Bool(false))
}

fn whole(number: Option<i64>) -> Result<i64, Failure> {
    number.filter(|number| (-LARGEST..=LARGEST).contains(number)).ok_or(BEYOND)
}

/// What `tonumber` gives.
fn to_number(value: &Value) -> Result<Option<i64>, Failure> {
    match value {
        Value::Number(number) => Ok(Some(*number)),
        Value::Text(text) => {
            let (text, is_digit) = (text.trim(), |c: char| c.is_ascii_digit());
            let digits = text.strip_prefix(['+', '-']).unwrap_or(text);
            let is_other_number = digits.starts_with("0x")
                || digits.contains(is_digit)
                    && digits.chars().all(|c| is_digit(c) || ".eE".contains(c));
            match text.parse() {
                Ok(number) => whole(Some(number)).map(Some),
                Err(_) if is_other_number => Err(BEYOND),
                Err(_) => Ok(None),
            }
        }
        _ => Ok(None),
    }
}

/// Lua's operators read a string as a number.
fn number(value: &Value) -> Result<i64, Failure> {
    to_number(value)?.ok_or(NO_NUMBER)
}

fn text(value: &Value) -> Result<String, Failure> {
    match value {
        Value::Text(text) => Ok(text.to_string()),
        Value::Number(number) if number.abs() <= LARGEST_AS_TEXT => Ok(number.to_string()),
        Value::Number(_) => Err(BEYOND),
        _ => Err(NO_TEXT),
    }
}

/// The quotient that is rounded towards minus infinity.
fn divide_down(a: i64, b: i64) -> Option<i64> {
    (a * b.signum()).checked_div_euclid(b.abs())
}

fn binary(operator: Operator, left: &Value, right: &Value) -> Result<Value, Failure> {
    let order = |holds: fn(Ordering) -> bool| match (left, right) {
        (Value::Number(a), Value::Number(b)) => Ok(Value::Bool(holds(a.cmp(b)))),
        (Value::Text(a), Value::Text(b)) => Ok(Value::Bool(holds(a.cmp(b)))),
        _ => Err(NO_ORDER),
    };
    let compute = |with: fn(i64, i64) -> Option<i64>| {
        whole(with(number(left)?, number(right)?)).map(Value::Number)
    };
    match operator {
        // The left side has not decided.
        Operator::Or | Operator::And => Ok(right.clone()),
        Operator::Equal => Ok(Value::Bool(left == right)),
        Operator::Unequal => Ok(Value::Bool(left != right)),
        Operator::Less => order(Ordering::is_lt),
        Operator::LessEqual => order(Ordering::is_le),
        Operator::Greater => order(Ordering::is_gt),
        Operator::GreaterEqual => order(Ordering::is_ge),
        Operator::Join => {
            let joined = text(left)? + &text(right)?;
            if joined.len() > LONGEST_STRING { Err(BEYOND) } else { Ok(Value::Text(joined.into())) }
        }
        Operator::Add => compute(i64::checked_add),
        Operator::Subtract => compute(i64::checked_sub),
        Operator::Multiply => compute(i64::checked_mul),
        Operator::Remainder => compute(|a, b| Some(a - divide_down(a, b)? * b)),
        Operator::DivideDown => compute(divide_down),
        Operator::DivideUp => compute(|a, b| Some(-divide_down(-a, b)?)),
    }
}

fn function(function: Function, values: &[Value]) -> Result<Value, Failure> {
    Ok(match (function, &values[0]) {
        (Function::ToNumber, value) => to_number(value)?.map_or(Value::Nil, Value::Number),
        (Function::ToString, Value::Nil) => Value::Text("nil".into()),
        (Function::ToString, Value::Bool(truth)) => Value::Text(truth.to_string().into()),
        (Function::ToString, Value::Table(_)) => return Err(BEYOND),
        (Function::ToString, value) => Value::Text(text(value)?.into()),
        (Function::Round | Function::Least | Function::Greatest, first) => {
            let pick = if function == Function::Least { i64::min } else { i64::max };
            Value::Number(
                values.iter().try_fold(number(first)?, |best, value| {
                    number(value).map(|own| pick(best, own))
                })?,
            )
        }
    })
}

impl Machine<'_> {
    /// Returns the value of a `return`, if it reaches one.
    fn block(&mut self, steps: &[Step]) -> Result<Option<Value>, Failure> {
        for step in steps {
            match step {
                Step::Set(slots, terms) => {
                    let mut values = self.values(terms)?.into_iter();
                    slots
                        .iter()
                        .for_each(|slot| self.slots[*slot] = values.next().unwrap_or(Value::Nil));
                }
                Step::Call(term) => _ = self.value(term)?,
                Step::Return(term) => return self.value(term).map(Some),
                Step::Choose(branches) => {
                    if let Some(value) = self.choose(branches)? {
                        return Ok(Some(value));
                    }
                }
            }
        }
        Ok(None)
    }

    fn choose(&mut self, branches: &[(Term, Vec<Step>)]) -> Result<Option<Value>, Failure> {
        for (condition, block) in branches {
            if is_true(&self.value(condition)?) {
                return self.block(block);
            }
        }
        Ok(None)
    }

    fn values(&mut self, terms: &[Term]) -> Result<Vec<Value>, Failure> {
        terms.iter().map(|term| self.value(term)).collect()
    }

    fn list(&self, list: List) -> &[Text] {
        match list {
            List::Keys => self.host.keys,
            List::Arguments => self.host.arguments,
        }
    }

    fn value(&mut self, term: &Term) -> Result<Value, Failure> {
        Ok(match term {
            Term::Constant(value) => value.clone(),
            Term::Local(slot) => self.slots[*slot].clone(),
            Term::Length(list) => Value::Number(self.list(*list).len() as i64),
            Term::Element(list, index) => {
                let Value::Number(number @ 1..) = self.value(index)? else { return Ok(Value::Nil) };
                let element =
                    usize::try_from(number - 1).ok().and_then(|at| self.list(*list).get(at));
                element.map_or(Value::Nil, |text| Value::Text(text.to_string().into()))
            }
            Term::Status(table) => match self.value(table)? {
                Value::Table(index) => {
                    self.tables[index].map_or(Value::Nil, |word| Value::Text(word.into()))
                }
                Value::Text(_) => Value::Nil,
                _ => return Err(NO_TABLE),
            },
            Term::Not(inner) => Value::Bool(!is_true(&self.value(inner)?)),
            Term::Binary(operator, left, right) => match (operator, self.value(left)?) {
                (Operator::Or, left) if is_true(&left) => left,
                (Operator::And, left) if !is_true(&left) => left,
                (_, left) => binary(*operator, &left, &self.value(right)?)?,
            },
            Term::Function(own, terms) => function(*own, &self.values(terms)?)?,
            Term::Command(signature, terms, is_protected) => {
                let values = self.values(terms)?;
                match self.command(signature, &values) {
                    Err(failure) if *is_protected && failure.text != BEYOND.text => {
                        self.table(Err(failure))
                    }
                    result => result?,
                }
            }
        })
    }

    fn command(&mut self, signature: &Signature, values: &[Value]) -> Result<Value, Failure> {
        let argument = |value: &Value| match value {
            Value::Number(number) => Ok(Text::Number(*number)),
            Value::Text(text) => Ok(Text::new(text)),
            _ => Err(Refusal::ScriptArguments),
        };
        Ok(
            match (self.host.call)(
                signature,
                values.iter().map(argument).collect::<Result<_, _>>()?,
            ) {
                Reply::Error(refusal) => return Err(refusal.into()),
                Reply::Word(word) => self.table(Ok(word)),
                Reply::Number(number) => Value::Number(whole(Some(number))?),
                Reply::Bulk(text) => Value::Text(text.to_string().into()),
                Reply::Nil | Reply::NilArray | Reply::Array(_) => Value::Bool(false),
            },
        )
    }

    fn table(&mut self, content: Result<&'static str, Failure>) -> Value {
        self.tables.push(content);
        Value::Table(self.tables.len() - 1)
    }
}
