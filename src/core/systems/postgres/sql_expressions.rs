//! Parses the expressions of SQL statements. Their variables are the row's columns, the time, and
//! the client's locals.

use super::rows::{Moment, PROPOSED_AT};
use crate::sim::{Binary, COMPARISONS, Expr, Lexeme, LineError, Micros, Scanner, instead};

pub(super) type Parsed<T> = Result<T, LineError>;

/// Deeper input is refused, so that no text can exhaust the stack.
const DEEPEST: u32 = 32;

const UNITS: [(&[&str], i64); 5] = [
    (&["ms", "millisecond", "milliseconds"], 1),
    (&["s", "sec", "secs", "second", "seconds"], 1_000),
    (&["m", "min", "mins", "minute", "minutes"], 60_000),
    (&["h", "hour", "hours"], 3_600_000),
    (&["d", "day", "days"], 86_400_000),
];

/// What the names of an expression can mean.
pub(super) struct Scope<'a> {
    /// The table's alias, or else its name.
    pub table: &'a str,
    /// Empty where the statement has no row yet, as in `VALUES`.
    pub columns: &'a [String],
    pub locals: &'a [String],
    /// In `DO UPDATE`: the values of the row that was to be inserted, over a scope without columns.
    pub excluded: Option<&'a [(usize, Expr)]>,
    /// Whether the statement has the short spelling of version 0.3.0.
    pub is_short: bool,
}

/// Parses an expression. `moment` is the time that its statement has used so far.
pub(super) fn expression(
    s: &mut Scanner<'_>,
    scope: &Scope<'_>,
    moment: &mut Option<Moment>,
) -> Parsed<Expr> {
    ExpressionParser { s, scope, moment, depth: 0 }.any()
}

/// The position of a name. PostgreSQL ignores the case of names without quotes.
pub(super) fn position<T: AsRef<str>>(names: &[T], name: &str) -> Option<usize> {
    let find = |is: fn(&str, &str) -> bool| names.iter().position(|own| is(own.as_ref(), name));
    find(|a, b| a == b).or_else(|| find(str::eq_ignore_ascii_case))
}

/// The name without `TABLE.` before it, if it has that.
pub(super) fn qualified<'n>(name: &'n str, table: &str) -> Option<&'n str> {
    name.split_once('.').filter(|(own, _)| own.eq_ignore_ascii_case(table)).map(|parts| parts.1)
}

/// A hint for a name like `x.n`, if the statement does not call its table `x`.
pub(super) fn other_table(name: &str, table: &str) -> Option<String> {
    (name.contains('.') && qualified(name, table).or(qualified(name, "excluded")).is_none())
        .then(|| format!("; this statement calls its table `{table}`"))
}

fn binary(operator: Binary, left: Expr, right: Expr) -> Expr {
    Expr::Binary(operator, Box::new(left), Box::new(right))
}

/// The same expression with its variables at other places.
fn moved(expr: &Expr, to: &dyn Fn(usize) -> usize) -> Expr {
    match expr {
        Expr::Var(place) => Expr::Var(to(*place)),
        Expr::Not(inner) => Expr::Not(Box::new(moved(inner, to))),
        Expr::Binary(operator, a, b) => binary(*operator, moved(a, to), moved(b, to)),
        // SQL has only constants besides these.
        _ => expr.clone(),
    }
}

struct ExpressionParser<'p, 's> {
    s: &'p mut Scanner<'s>,
    scope: &'p Scope<'p>,
    moment: &'p mut Option<Moment>,
    depth: u32,
}

impl ExpressionParser<'_, '_> {
    fn chain(
        &mut self,
        operators: &[(&str, Binary)],
        operand: fn(&mut Self) -> Parsed<Expr>,
    ) -> Parsed<Expr> {
        let mut left = operand(self)?;
        while let Some((_, operator)) = operators.iter().find(|own| self.s.accept_keyword(own.0)) {
            left = binary(*operator, left, operand(self)?);
        }
        Ok(left)
    }

    fn nested(&mut self, inner: fn(&mut Self) -> Parsed<Expr>) -> Parsed<Expr> {
        if self.depth == DEEPEST {
            return Err(self.s.expected("an expression that nests less deeply"));
        }
        self.depth += 1;
        let expr = inner(self);
        self.depth -= 1;
        expr
    }

    fn any(&mut self) -> Parsed<Expr> {
        self.chain(&[("OR", Binary::Or)], |own| own.chain(&[("AND", Binary::And)], Self::negation))
    }

    /// In SQL, `NOT a < b` negates the comparison. The short spelling negates `a`.
    fn negation(&mut self) -> Parsed<Expr> {
        if !self.scope.is_short && self.s.accept_keyword("NOT") {
            return Ok(Expr::Not(Box::new(self.nested(Self::negation)?)));
        }
        let mut left = self.sum()?;
        loop {
            let is_unequal = (self.s.peek_text(), self.s.peek_second()) == ("<", ">");
            let operator = match COMPARISONS.iter().find(|own| !is_unequal && self.s.accept(own.0))
            {
                Some(found) => found.1,
                None if self.s.accept("=") => Binary::Equal,
                None if self.s.accept("<") && self.s.accept(">") => Binary::Unequal,
                None => return Ok(left),
            };
            left = binary(operator, left, self.sum()?);
        }
    }

    fn sum(&mut self) -> Parsed<Expr> {
        let product =
            |own: &mut Self| own.chain(&[("*", Binary::Mul)], |own| own.nested(Self::operand));
        self.chain(&[("+", Binary::Add), ("-", Binary::Sub)], product)
    }

    fn operand(&mut self) -> Parsed<Expr> {
        let wanted = "a number, a name or `(`";
        self.split_subtraction();
        let token = self.s.peek().ok_or_else(|| self.s.expected(wanted))?;
        if self.s.accept("(") {
            let inner = self.any()?;
            return self.s.demand(")").map(|()| inner);
        } else if self.s.accept("-") {
            return Ok(binary(Binary::Sub, Expr::Const(0), self.nested(Self::operand)?));
        } else if self.s.accept_keyword("NOT") {
            return Ok(Expr::Not(Box::new(self.nested(Self::operand)?)));
        } else if self.s.accept(":") {
            self.split_subtraction();
            let name = self.s.take("the name of a local, as in `:me`")?;
            return self.local(name.text).ok_or_else(|| self.unknown(name, &[]));
        } else if token.text == "'"
            || token.text.eq_ignore_ascii_case("interval") && self.s.peek_second() == "'"
        {
            return self.interval();
        } else if token.text.starts_with(|c: char| c.is_ascii_digit()) {
            let span = Micros::parse(token.text).filter(|span| span.0 % 1_000 == 0);
            let number =
                token.text.parse().ok().or(span.map(|span| (span.0 / 1_000).cast_signed()));
            let number = number.ok_or_else(|| self.s.expected("a whole number"))?;
            return self.s.take(wanted).map(|_| Expr::Const(number));
        } else if !token.text.starts_with(|c: char| c.is_alphabetic() || c == '_') {
            return Err(self.s.expected(wanted));
        }
        self.s.take(wanted)?;
        self.named(token)
    }

    /// `stock-1` subtracts, unless a column or a local has that name.
    fn split_subtraction(&mut self) {
        let text = self.s.peek_text();
        if position(self.scope.columns, text).is_none() && self.local(text).is_none() {
            self.s.split_at_hyphen();
        }
    }

    fn local(&self, name: &str) -> Option<Expr> {
        let place = self.scope.locals.iter().position(|local| local == name)?;
        Some(Expr::Var(self.scope.columns.len() + 1 + place))
    }

    fn named(&mut self, token: Lexeme<'_>) -> Parsed<Expr> {
        let (Scope { table, columns, excluded, is_short, .. }, name) = (self.scope, token.text);
        let is = |word: &str| name.eq_ignore_ascii_case(word);
        if self.s.accept("(") {
            let moment = match name {
                _ if is("now") || is("transaction_timestamp") => Moment::TransactionStart,
                _ if is("statement_timestamp") => Moment::StatementStart,
                _ if is("clock_timestamp") => Moment::Evaluation,
                _ => return Err(self.s.wrong(token, format!("the function `{name}` is not simulated; there are `now()` and `clock_timestamp()`"))),
            };
            self.s.demand(")")?;
            return self.time(token, moment, true);
        }
        // A local with a capital must not lose against a column that only looks like it.
        let is_local = self.local(name).is_some() && columns.iter().all(|column| column != name);
        if let Some(column) = position(columns, name).filter(|_| !is_local) {
            if excluded.is_some() && !is_short {
                let message = format!(
                    "PostgreSQL finds `{name}` ambiguous here; write `{table}.{name}` for the stored row, or `excluded.{name}` for the new one"
                );
                return Err(self.s.wrong(token, message));
            }
            return Ok(Expr::Var(column));
        }
        let column_of = |owner| position(columns, qualified(name, owner)?);
        if let Some(column) = column_of(table) {
            return Ok(Expr::Var(column));
        } else if let Some((values, column)) = excluded.zip(column_of("excluded")) {
            let reads_clock = *self.moment == Some(Moment::Evaluation);
            let to =
                |place| if place == 0 && reads_clock { PROPOSED_AT } else { columns.len() + place };
            return match values.iter().find(|value| value.0 == column) {
                Some((_, value)) => Ok(moved(value, &to)),
                None if column > 0 => Ok(Expr::Const(0)),
                None => Err(self
                    .s
                    .wrong(token, "the insert gives no `id`; add one to its values".into())),
            };
        }
        match self.local(name) {
            _ if name == "now" => self.time(token, Moment::StatementStart, false),
            Some(local) => Ok(local),
            None if is("current_timestamp") => self.time(token, Moment::TransactionStart, true),
            None if is("true") || is("false") => Ok(Expr::Const(is("true").into())),
            None => Err(self.unknown(token, columns)),
        }
    }

    fn unknown(&mut self, token: Lexeme<'_>, columns: &[String]) -> LineError {
        let names = columns.iter().chain(self.scope.locals).map(String::as_str);
        let other = other_table(token.text, self.scope.table).filter(|_| !columns.is_empty());
        self.s.unknown_name(token, &other.unwrap_or_else(|| instead(token.text, "names", names)))
    }

    fn time(&mut self, token: Lexeme<'_>, moment: Moment, is_timestamp: bool) -> Parsed<Expr> {
        let earlier = *self.moment.get_or_insert(moment);
        if (earlier == Moment::TransactionStart) != (moment == Moment::TransactionStart) {
            let message = "one statement can use `now()` or `clock_timestamp()` here, but not both";
            return Err(self.s.wrong(token, message.into()));
        }
        let mut after = self.s.clone();
        let adds = after.accept("+") || after.accept("-");
        if is_timestamp
            && adds
            && after.peek_text().parse::<u64>().is_ok()
            && after.peek_second() != "*"
        {
            let meant =
                format!("an interval, as in `now() + interval '{} seconds'`", after.peek_text());
            return Err(after.expected(&meant));
        }
        Ok(Expr::Var(self.scope.columns.len()))
    }

    /// `interval '10 seconds'`, `interval '10' second` or `'10s'::interval`, in milliseconds.
    fn interval(&mut self) -> Parsed<Expr> {
        let is_cast = !self.s.accept_keyword("INTERVAL");
        let text = self.s.expected(
            "a whole number, because columns hold no text here; give each state a number",
        );
        if is_cast && !self.s.rest().to_ascii_lowercase().contains("::interval") {
            return Err(text);
        }
        let wrong = self.s.expected("a whole number and a unit, as in `interval '10 seconds'`");
        self.s.demand("'")?;
        let first = self.s.take("a number")?.text;
        let (count, mut unit) =
            first.split_at(first.find(|c: char| !c.is_ascii_digit()).unwrap_or(first.len()));
        let is_closed = self.s.accept("'");
        if unit.is_empty() {
            unit = self.s.take("a unit, such as `seconds`")?.text;
        }
        let unit = UNITS.iter().find(|own| position(own.0, unit).is_some());
        let ms = unit.and_then(|unit| count.parse::<i64>().ok()?.checked_mul(unit.1));
        let is_whole = is_closed || self.s.accept("'");
        let has_type =
            !is_cast || [":", ":", "INTERVAL"].iter().all(|word| self.s.accept_keyword(word));
        ms.filter(|_| is_whole && has_type).map(Expr::Const).ok_or(wrong)
    }
}
