//! A translated expression with its type, and the casts between types.

use std::rc::Rc;

use lockscope_core::systems::postgres::engine::{Context, Expr, Interrupt, Row, SqlState, Value};

use super::rejection::{Planned, unmodelled};
use super::types::{Type, duration};

/// The result of running a part of a query.
pub type Evaluated<T> = Result<T, Interrupt>;

/// An expression that the engine can evaluate.
#[derive(Clone)]
pub struct Typed {
    pub ty: Type,
    pub eval: Expr,
    pub form: Form,
    /// The column name that a select list gives the expression.
    pub name: Option<String>,
}

/// What is known about an expression before it runs.
#[derive(Clone)]
pub enum Form {
    Constant(Value),
    Column(usize),
    Computed,
}

impl Typed {
    pub fn new(
        ty: Type,
        eval: impl Fn(&mut dyn Context, &[Value]) -> Evaluated<Value> + 'static,
    ) -> Typed {
        Typed { ty, eval: Rc::new(eval), form: Form::Computed, name: None }
    }

    pub fn constant(ty: Type, value: Value) -> Typed {
        let form = Form::Constant(value.clone());
        Typed { form, ..Typed::new(ty, move |_, _| Ok(value.clone())) }
    }

    pub fn null() -> Typed {
        Typed::constant(Type::Unknown, Value::Null)
    }

    pub fn column(ty: Type, index: usize) -> Typed {
        Typed { form: Form::Column(index), ..Typed::new(ty, move |_, row| Ok(row[index].clone())) }
    }

    /// A function that returns `NULL` if any argument is `NULL`.
    pub fn strict(
        ty: Type,
        args: Vec<Typed>,
        apply: impl Fn(&mut dyn Context, &[Value]) -> Evaluated<Value> + 'static,
    ) -> Typed {
        Typed::new(ty, move |cx, row| {
            let values = evaluate(&args, cx, row)?;
            if values.contains(&Value::Null) { Ok(Value::Null) } else { apply(cx, &values) }
        })
    }

    /// A strict function that does not depend on the database.
    pub fn pure(
        ty: Type,
        args: Vec<Typed>,
        apply: impl Fn(&[Value]) -> Result<Value, SqlState> + 'static,
    ) -> Typed {
        Typed::strict(ty, args, move |_, values| apply(values).map_err(Interrupt::Error))
    }

    pub fn named(self, name: &str) -> Typed {
        Typed { name: Some(name.into()), ..self }
    }

    /// Whether a condition is true for a row.
    pub fn holds(&self, cx: &mut dyn Context, row: &[Value]) -> Evaluated<bool> {
        Ok((self.eval)(cx, row)? == Value::Bool(true))
    }

    /// An explicit cast. A literal is converted at once, so its error does not depend on any row.
    pub fn cast(self, to: Type) -> Planned<Typed> {
        match (&self.form, to) {
            _ if self.ty == to => Ok(self),
            (Form::Constant(Value::Null), _) => Ok(Typed::constant(to, Value::Null)),
            (Form::Constant(Value::Text(text)), Type::Interval) => {
                Ok(Typed::constant(to, to.fit(duration(text, "s")?.0.into())?))
            }
            _ if !self.ty.is_reproducible() || !to.is_reproducible() => self.no_cast(to),
            (Form::Constant(value), _) => Ok(Typed::constant(to, to.convert(value)?)),
            _ => Ok(Typed::pure(to, vec![self], move |values| to.convert(&values[0]))),
        }
    }

    /// Whether PostgreSQL converts the expression to this type without being asked.
    pub fn widens_to(&self, to: Type) -> bool {
        self.ty == to || self.ty == Type::Unknown || (to.is_integer() && self.ty < to)
    }

    /// An implicit cast.
    pub fn coerce(self, to: Type) -> Planned<Typed> {
        if self.widens_to(to) { self.cast(to) } else { self.no_cast(to) }
    }

    /// The cast for storing the expression in a column.
    pub fn assign(self, to: Type) -> Planned<Typed> {
        let converts = to == Type::Text || (self.ty.is_integer() && to.is_integer());
        if converts { self.cast(to) } else { self.coerce(to) }
    }

    fn no_cast(&self, to: Type) -> Planned<Typed> {
        unmodelled(&format!("a conversion from `{}` to", self.ty.name()), to.name())
    }
}

/// Converts expressions to their common type.
pub fn unify(exprs: Vec<Typed>) -> Planned<(Type, Vec<Typed>)> {
    let known = exprs.iter().map(|expr| expr.ty).filter(|ty| *ty != Type::Unknown);
    let ty = known.max().unwrap_or(Type::Text);
    if ty == Type::Numeric {
        return unmodelled("the type", ty.name());
    }
    Ok((ty, exprs.into_iter().map(|expr| expr.coerce(ty)).collect::<Planned<_>>()?))
}

pub fn evaluate(exprs: &[Typed], cx: &mut dyn Context, row: &[Value]) -> Evaluated<Row> {
    exprs.iter().map(|expr| (expr.eval)(cx, row)).collect()
}

/// The number in a value whose type has been checked.
pub fn number_in(value: &Value) -> i64 {
    if let Value::Int(number) = value { *number } else { 0 }
}

/// The text in a value whose type has been checked.
pub fn text_in(value: &Value) -> &str {
    if let Value::Text(text) = value { text } else { "" }
}
