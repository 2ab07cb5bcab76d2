//! Translates expressions.

use lockscope_core::systems::postgres::engine::{Interrupt, SqlState, Value};
use sqlparser::ast::{self, BinaryOperator as Op, Expr, UnaryOperator};

use super::operators::{binary, membership, same};
use super::planner::{Planner, Relation, Rows};
use super::rejection::{Planned, SYNTAX_ERROR, unmodelled};
use super::syntax::folded;
use super::typed::{Typed, evaluate, unify};
use super::types::{Column, Type, text};

impl Planner<'_> {
    pub fn expr(&mut self, expr: &Expr) -> Planned<Typed> {
        match expr {
            Expr::Nested(inner) => self.expr(inner),
            Expr::Value(value) => literal(&value.value),
            Expr::Identifier(name) => self.resolve(None, &folded(name)),
            Expr::CompoundIdentifier(parts) if parts.len() == 2 => {
                self.resolve(Some(&folded(&parts[0])), &folded(&parts[1]))
            }
            Expr::BinaryOp { left, op, right } => binary(self.expr(left)?, op, self.expr(right)?),
            Expr::UnaryOp { op: UnaryOperator::Minus, expr } => self.minus(expr),
            Expr::Cast { expr, data_type, .. } => self.cast(expr, Type::of(data_type)?),
            Expr::Interval(interval) if interval.leading_field.is_none() => {
                self.cast(&interval.value, Type::Interval)
            }
            Expr::Function(call) => self.call(call),
            Expr::Case { operand: None, conditions, else_result, .. } => {
                self.case(conditions, else_result.as_deref())
            }
            Expr::Subquery(query) => self.scalar(query),
            _ => self.predicate(expr),
        }
    }

    pub fn exprs<'e>(&mut self, exprs: impl IntoIterator<Item = &'e Expr>) -> Planned<Vec<Typed>> {
        exprs.into_iter().map(|expr| self.expr(expr)).collect()
    }

    /// A clause such as `WHERE`. A missing clause is always true.
    pub fn condition(&mut self, expr: Option<&Expr>) -> Planned<Typed> {
        expr.map_or(Ok(boolean(true)), |expr| self.expr(expr)?.coerce(Type::Bool))
    }

    fn predicate(&mut self, expr: &Expr) -> Planned<Typed> {
        let (negated, condition) = match expr {
            Expr::UnaryOp { op: UnaryOperator::Not, expr } => (true, self.expr(expr)),
            Expr::IsNull(expr) => (false, same(self.expr(expr)?, Typed::null())),
            Expr::IsNotNull(expr) => (true, same(self.expr(expr)?, Typed::null())),
            Expr::IsTrue(expr) => (false, same(self.expr(expr)?, boolean(true))),
            Expr::IsNotTrue(expr) => (true, same(self.expr(expr)?, boolean(true))),
            Expr::IsFalse(expr) => (false, same(self.expr(expr)?, boolean(false))),
            Expr::IsNotFalse(expr) => (true, same(self.expr(expr)?, boolean(false))),
            Expr::IsNotDistinctFrom(a, b) => (false, same(self.expr(a)?, self.expr(b)?)),
            Expr::IsDistinctFrom(a, b) => (true, same(self.expr(a)?, self.expr(b)?)),
            Expr::Between { expr, negated, low, high } => {
                let value = self.expr(expr)?;
                let above = binary(value.clone(), &Op::GtEq, self.expr(low)?)?;
                (*negated, binary(above, &Op::And, binary(value, &Op::LtEq, self.expr(high)?)?))
            }
            Expr::In { expr, target: ast::InTarget::List(list), negated, .. } => {
                (*negated, self.in_list(expr, list))
            }
            Expr::In { expr, target: ast::InTarget::Subquery(query), negated, .. } => {
                (*negated, self.in_query(expr, query))
            }
            Expr::Exists { subquery, negated } => (*negated, self.exists(subquery)),
            _ => return unmodelled("the expression", expr),
        };
        if negated { binary(condition?, &Op::Eq, boolean(false)) } else { condition }
    }

    fn minus(&mut self, expr: &Expr) -> Planned<Typed> {
        // The sign belongs to a literal, so that the lowest `bigint` can be written.
        if let Expr::Value(value) = expr
            && let ast::Value::Number(digits, _) = &value.value
        {
            return Ok(number(&format!("-{digits}")));
        }
        binary(Typed::constant(Type::Int2, Value::Int(0)), &Op::Minus, self.expr(expr)?)
    }

    fn cast(&mut self, expr: &Expr, to: Type) -> Planned<Typed> {
        let inner = self.expr(expr)?;
        let name = inner.name.clone().unwrap_or_else(|| to.name());
        Ok(inner.cast(to)?.named(&name))
    }

    fn case(&mut self, arms: &[ast::CaseWhen], otherwise: Option<&Expr>) -> Planned<Typed> {
        let conditions = arms.iter().map(|arm| self.condition(Some(&arm.condition)));
        let conditions = conditions.collect::<Planned<Vec<_>>>()?;
        let mut results = self.exprs(arms.iter().map(|arm| &arm.result))?;
        let otherwise = otherwise.map_or(Ok(Typed::null()), |expr| self.expr(expr))?;
        let name = otherwise.name.clone().unwrap_or_else(|| "case".into());
        results.push(otherwise);
        let (ty, results) = unify(results)?;
        let case = Typed::new(ty, move |cx, row| {
            let mut arm = 0;
            while arm < conditions.len() && !conditions[arm].holds(cx, row)? {
                arm += 1;
            }
            (results[arm].eval)(cx, row)
        });
        Ok(case.named(&name))
    }

    fn in_list(&mut self, expr: &Expr, list: &[Expr]) -> Planned<Typed> {
        let (_, all) = unify(self.exprs([expr].into_iter().chain(list))?)?;
        Ok(Typed::new(Type::Bool, move |cx, row| {
            evaluate(&all, cx, row).map(|values| membership(&values[0], &values[1..]))
        }))
    }

    fn in_query(&mut self, expr: &Expr, query: &ast::Query) -> Planned<Typed> {
        let value = self.expr(expr)?;
        let (column, rows) = self.one_column(query)?;
        let (_, sides) = unify(vec![value, Typed::column(column.ty, 0)])?;
        Ok(Typed::new(Type::Bool, move |cx, row| {
            Ok(membership(&(sides[0].eval)(cx, row)?, &rows(cx, row)?.concat()))
        }))
    }

    fn exists(&mut self, query: &ast::Query) -> Planned<Typed> {
        let rows = self.query(query)?.rows;
        let exists =
            Typed::new(Type::Bool, move |cx, row| Ok(Value::Bool(!rows(cx, row)?.is_empty())));
        Ok(exists.named("exists"))
    }

    fn scalar(&mut self, query: &ast::Query) -> Planned<Typed> {
        let (column, rows) = self.one_column(query)?;
        let scalar = Typed::new(column.ty, move |cx, row| match &rows(cx, row)?[..] {
            [] => Ok(Value::Null),
            [only] => Ok(only[0].clone()),
            _ => Err(Interrupt::Error(SqlState::CARDINALITY_VIOLATION)),
        });
        Ok(scalar.named(&column.name))
    }

    fn one_column(&mut self, query: &ast::Query) -> Planned<(Column, Rows)> {
        let Relation { columns, rows } = self.query(query)?;
        let [column] = <[Column; 1]>::try_from(columns).map_err(|_| SYNTAX_ERROR)?;
        Ok((column, rows))
    }
}

fn boolean(flag: bool) -> Typed {
    Typed::constant(Type::Bool, Value::Bool(flag))
}

fn number(digits: &str) -> Typed {
    match digits.parse::<i64>() {
        Ok(small) if i32::try_from(small).is_ok() => Typed::constant(Type::Int4, Value::Int(small)),
        Ok(large) => Typed::constant(Type::Int8, Value::Int(large)),
        Err(_) => Typed::constant(Type::Numeric, text(digits)),
    }
}

fn literal(value: &ast::Value) -> Planned<Typed> {
    match value {
        ast::Value::Null => Ok(Typed::null()),
        ast::Value::Boolean(flag) => Ok(boolean(*flag)),
        ast::Value::Number(digits, _) => Ok(number(digits)),
        ast::Value::SingleQuotedString(string) => Ok(Typed::constant(Type::Unknown, text(string))),
        _ => unmodelled("the literal", value),
    }
}
