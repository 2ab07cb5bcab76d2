//! SQL's operators, with three-valued logic and checked arithmetic.

use std::cmp::Ordering;

use lockscope_core::systems::postgres::engine::Value;
use sqlparser::ast::BinaryOperator as Op;

use super::rejection::{DIVISION_BY_ZERO, Planned, unmodelled};
use super::typed::{Typed, evaluate, number_in, text_in, unify};
use super::types::{Type, text};

pub fn binary(left: Typed, op: &Op, right: Typed) -> Planned<Typed> {
    let test = match op {
        Op::Eq => Ordering::is_eq,
        Op::NotEq => Ordering::is_ne,
        Op::Lt => Ordering::is_lt,
        Op::LtEq => Ordering::is_le,
        Op::Gt => Ordering::is_gt,
        Op::GtEq => Ordering::is_ge,
        Op::And | Op::Or => return logical(left, right, Value::Bool(*op == Op::Or)),
        Op::StringConcat => {
            let parts = vec![left.cast(Type::Text)?, right.cast(Type::Text)?];
            let join = |parts: &[Value]| Ok(text(&parts.iter().map(text_in).collect::<String>()));
            return Ok(Typed::pure(Type::Text, parts, join));
        }
        _ => return arithmetic(left, op, right),
    };
    let (_, sides) = unify(vec![left, right])?;
    Ok(Typed::pure(Type::Bool, sides, move |sides| Ok(Value::Bool(test(sides[0].cmp(&sides[1]))))))
}

/// `AND` or `OR`. If the left side has the decisive value, the right side does not run.
fn logical(left: Typed, right: Typed, decisive: Value) -> Planned<Typed> {
    let (left, right) = (left.coerce(Type::Bool)?, right.coerce(Type::Bool)?);
    Ok(Typed::new(Type::Bool, move |cx, row| {
        let first = (left.eval)(cx, row)?;
        if first == decisive {
            return Ok(first);
        }
        let second = (right.eval)(cx, row)?;
        Ok(if first == Value::Null && second != decisive { first } else { second })
    }))
}

fn arithmetic(left: Typed, op: &Op, right: Typed) -> Planned<Typed> {
    use Type::{Int4, Interval, Timestamptz, Unknown};
    let apply = match op {
        Op::Plus => i128::checked_add,
        Op::Minus => i128::checked_sub,
        Op::Multiply => i128::checked_mul,
        Op::Divide => i128::checked_div,
        Op::Modulo => i128::checked_rem,
        _ => return unmodelled("the operator", op),
    };
    let (ty, sides) = match (left.ty, op, right.ty) {
        (ty @ (Timestamptz | Interval), Op::Plus | Op::Minus, Interval)
        | (ty @ Timestamptz, Op::Plus, Unknown) => (ty, vec![left, right.coerce(Interval)?]),
        (Timestamptz, Op::Minus, Timestamptz)
        | (Interval, Op::Multiply, Int4)
        | (Int4, Op::Multiply, Interval) => (Interval, vec![left, right]),
        (a, _, b) if a.max(b).is_integer() => unify(vec![left, right])?,
        (a, _, b) => return unmodelled("the operator", format!("{} {op} {}", a.name(), b.name())),
    };
    Ok(Typed::pure(ty, sides, move |sides| {
        let result = apply(number_in(&sides[0]).into(), number_in(&sides[1]).into());
        ty.fit(result.ok_or(DIVISION_BY_ZERO)?)
    }))
}

/// `IS NOT DISTINCT FROM`, which treats `NULL` as a value.
pub fn same(left: Typed, right: Typed) -> Planned<Typed> {
    let (_, sides) = unify(vec![left, right])?;
    Ok(Typed::new(Type::Bool, move |cx, row| {
        evaluate(&sides, cx, row).map(|sides| Value::Bool(sides[0] == sides[1]))
    }))
}

/// `IN`.
pub fn membership(value: &Value, list: &[Value]) -> Value {
    match value {
        Value::Null if !list.is_empty() => Value::Null,
        _ if list.contains(value) => Value::Bool(true),
        _ if list.contains(&Value::Null) => Value::Null,
        _ => Value::Bool(false),
    }
}
