//! Aggregate functions and `GROUP BY`.

use std::collections::BTreeMap;

use lockscope_core::systems::postgres::engine::{Context, Interrupt, Row, Value};

use super::typed::{Evaluated, Typed, evaluate, number_in};
use super::types::Type;

/// One call of an aggregate function.
pub struct Aggregate {
    pub ty: Type,
    fold: Fold,
    input: Typed,
}

enum Fold {
    Count,
    Sum,
    Min,
    Max,
}

impl Aggregate {
    pub const NAMES: [&str; 6] = ["count", "sum", "min", "max", "bool_and", "bool_or"];

    /// `None` if the function does not take these arguments.
    pub fn new(name: &str, args: &[Typed]) -> Option<Aggregate> {
        let input = match args {
            [] if name == "count" => Typed::constant(Type::Bool, Value::Bool(true)),
            [input] => input.clone(),
            _ => return None,
        };
        let (ty, fold) = match (name, input.ty == Type::Bool) {
            ("count", _) => (Type::Int8, Fold::Count),
            ("sum", _) if input.ty.is_integer() => (Type::Int8, Fold::Sum),
            ("min", false) | ("bool_and", true) => (input.ty, Fold::Min),
            ("max", false) | ("bool_or", true) => (input.ty, Fold::Max),
            _ => return None,
        };
        Some(Aggregate { ty, fold, input })
    }

    fn over(&self, cx: &mut dyn Context, rows: &[Row]) -> Evaluated<Value> {
        let inputs: Row =
            rows.iter().map(|row| (self.input.eval)(cx, row)).collect::<Evaluated<_>>()?;
        let values = inputs.into_iter().filter(|value| *value != Value::Null);
        let result = match self.fold {
            Fold::Count => Some(Value::Int(values.count() as i64)),
            Fold::Min => values.min(),
            Fold::Max => values.max(),
            Fold::Sum => {
                let sum = values.map(|value| i128::from(number_in(&value))).reduce(|a, b| a + b);
                sum.map(|sum| self.ty.fit(sum)).transpose().map_err(Interrupt::Error)?
            }
        };
        Ok(result.unwrap_or(Value::Null))
    }
}

/// The step of a query that turns rows into groups.
pub struct Grouping {
    pub keys: Vec<Typed>,
    pub aggregates: Vec<Aggregate>,
    pub having: Typed,
    /// The number of values in an input row.
    pub width: usize,
}

impl Grouping {
    /// Returns each group's first row, followed by the values of the aggregates.
    pub fn run(
        &self,
        cx: &mut dyn Context,
        outer: &[Value],
        rows: Vec<Row>,
    ) -> Evaluated<Vec<Row>> {
        let mut groups: BTreeMap<Row, Vec<Row>> = BTreeMap::new();
        if self.keys.is_empty() {
            groups.insert(Vec::new(), Vec::new());
        }
        for row in rows {
            groups.entry(evaluate(&self.keys, cx, &row)?).or_default().push(row);
        }
        let mut output = Vec::new();
        for group in groups.values() {
            let mut row = group.first().map_or(outer, Vec::as_slice).to_vec();
            row.resize(self.width, Value::Null);
            for aggregate in &self.aggregates {
                row.push(aggregate.over(cx, group)?);
            }
            if self.having.holds(cx, &row)? {
                output.push(row);
            }
        }
        Ok(output)
    }
}
