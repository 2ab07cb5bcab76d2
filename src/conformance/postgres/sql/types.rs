//! SQL's types, and conversions of their values.

use lockscope_core::sim::Micros;
use lockscope_core::systems::postgres::engine::{SqlState, Value};
use sqlparser::ast::DataType;

use super::rejection::{INVALID_TEXT, OUT_OF_RANGE, Planned, unmodelled};
use crate::shell::seconds;

/// A type. The integer types are ordered by width.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum Type {
    /// A string literal or `NULL`, until its context gives it a type.
    Unknown,
    Int2,
    Int4,
    Int8,
    Bool,
    Text,
    /// The result of a function that returns nothing. Its value is an empty text.
    Void,
    /// A literal that fits no integer type. No operation on it is modelled.
    Numeric,
    /// Microseconds since the server started.
    Timestamptz,
    /// Microseconds.
    Interval,
    Xid8,
    /// A process id. It is a type of its own because its values differ in every run.
    Pid,
}

/// A column of a table or a result.
#[derive(Clone, Debug)]
pub struct Column {
    pub name: String,
    pub ty: Type,
}

impl Type {
    pub(super) fn of(data_type: &DataType) -> Planned<Type> {
        Ok(match data_type.to_string().to_lowercase().as_str() {
            "smallint" | "int2" => Type::Int2,
            "int" | "integer" | "int4" => Type::Int4,
            "bigint" | "int8" => Type::Int8,
            "bool" | "boolean" => Type::Bool,
            "text" | "varchar" => Type::Text,
            "timestamptz" | "timestamp with time zone" | "timestamp" => Type::Timestamptz,
            "interval" => Type::Interval,
            "xid8" => Type::Xid8,
            other => return unmodelled("the type", other),
        })
    }

    pub fn name(self) -> String {
        format!("{self:?}").to_lowercase()
    }

    pub fn is_integer(self) -> bool {
        matches!(self, Type::Int2 | Type::Int4 | Type::Int8)
    }

    /// Whether the model's values of this type equal those of a real server.
    pub fn is_reproducible(self) -> bool {
        self.is_integer() || matches!(self, Type::Unknown | Type::Bool | Type::Text | Type::Void)
    }

    /// Checks that a number fits this type.
    pub(super) fn fit(self, number: i128) -> Result<Value, SqlState> {
        let fitted = match self {
            Type::Int2 => i16::try_from(number).map(i64::from),
            Type::Int4 => i32::try_from(number).map(i64::from),
            _ => i64::try_from(number),
        };
        fitted.map(Value::Int).map_err(|_| OUT_OF_RANGE)
    }

    /// Converts a value to this type, which is a text, a boolean or an integer.
    pub(super) fn convert(self, value: &Value) -> Result<Value, SqlState> {
        match (value, self) {
            (Value::Null, _) | (Value::Text(_), Type::Text) => Ok(value.clone()),
            (Value::Int(number), Type::Text) => Ok(text(&number.to_string())),
            (Value::Bool(flag), Type::Text) => Ok(text(&flag.to_string())),
            (Value::Int(number), Type::Bool) => Ok(Value::Bool(*number != 0)),
            (Value::Text(word), Type::Bool) => match word.trim().to_lowercase().as_str() {
                "t" | "true" | "y" | "yes" | "on" | "1" => Ok(Value::Bool(true)),
                "f" | "false" | "n" | "no" | "off" | "0" => Ok(Value::Bool(false)),
                _ => Err(INVALID_TEXT),
            },
            (Value::Text(digits), _) => self.fit(digits.trim().parse().map_err(|_| INVALID_TEXT)?),
            (Value::Int(number), _) => self.fit((*number).into()),
            (Value::Bool(flag), _) => self.fit((*flag).into()),
        }
    }
}

pub fn text(text: &str) -> Value {
    Value::Text(text.into())
}

/// Parses a number with one unit, such as `200ms` or `1.5 seconds`.
pub fn duration(text: &str, default_unit: &str) -> Planned<Micros> {
    let (number, unit) = text.split_at(text.find(char::is_alphabetic).unwrap_or(text.len()));
    let unit_ms = match if unit.is_empty() { default_unit } else { unit } {
        "ms" | "millisecond" | "milliseconds" => 1,
        "s" | "sec" | "second" | "seconds" => 1_000,
        "min" | "minute" | "minutes" => 60_000,
        "h" | "hour" | "hours" => 3_600_000,
        "d" | "day" | "days" => 86_400_000,
        _ => return unmodelled("the duration", text),
    };
    match seconds(number.trim()).ok().and_then(|millionths| millionths.0.checked_mul(unit_ms)) {
        Some(nanos) => Ok(Micros(nanos / 1_000)),
        None => unmodelled("the duration", text),
    }
}
