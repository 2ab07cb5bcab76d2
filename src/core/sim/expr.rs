//! Parses and evaluates the integer expressions of programs and invariants.
//! Examples: `balance - 10`, `X + Y + taken == 100`.

use super::scanner::{LineError, Scanner};
use super::suggestions::instead;

/// An integer expression whose variable names are resolved to indices.
///
/// Arithmetic saturates at the 64-bit limits. A comparison gives 1 for true and 0 for false.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Expr {
    /// A literal.
    Const(i64),
    /// The variable at this index.
    Var(usize),
    /// An operator and its two operands.
    Binary(Binary, Box<Expr>, Box<Expr>),
    /// 1 when the operand is 0, otherwise 0.
    Not(Box<Expr>),
}

/// A binary operator.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[allow(missing_docs, reason = "the names are the operators' own")]
pub enum Binary {
    Add,
    Sub,
    Mul,
    Equal,
    Unequal,
    Less,
    LessEqual,
    Greater,
    GreaterEqual,
    And,
    Or,
}

/// The name of the local that has the client's clock while a line with `now()` is parsed.
pub(super) const CLOCK: &str = "now()";

/// [`Binary`] is released without a division. So `a / b` is `a * (ONE_OVER * b)`, and only a `let`
/// has it, as its whole value.
const ONE_OVER: Expr = Expr::Var(usize::MAX - 1);

impl Expr {
    /// As the whole value of a `let`, the process's wall clock in milliseconds.
    pub(crate) const WALL_CLOCK: Expr = Expr::Var(usize::MAX);

    /// Calls `tell` with the index of each variable, from left to right.
    pub fn places(&self, tell: &mut dyn FnMut(usize)) {
        match self {
            Expr::Const(_) => {}
            Expr::Var(place) => tell(*place),
            Expr::Binary(_, a, b) => {
                a.places(tell);
                b.places(tell);
            }
            Expr::Not(inner) => inner.places(tell),
        }
    }

    /// The index of the leftmost variable, if any.
    pub fn first_var(&self) -> Option<usize> {
        let mut first = None;
        self.places(&mut |place| first = first.or(Some(place)));
        first
    }

    /// The number of operands and operators.
    pub(crate) fn size(&self) -> u64 {
        match self {
            Expr::Const(_) | Expr::Var(_) => 1,
            Expr::Binary(_, a, b) => 1 + a.size() + b.size(),
            Expr::Not(inner) => 1 + inner.size(),
        }
    }

    pub(crate) fn last_var(&self) -> Option<usize> {
        let mut last = None;
        self.places(&mut |place| last = last.max(Some(place)));
        last
    }

    /// A copy with the known variables replaced by their values.
    #[must_use]
    pub fn bound(&self, known: &dyn Fn(usize) -> Option<i64>) -> Expr {
        match self {
            Expr::Const(n) => Expr::Const(*n),
            Expr::Var(place) => known(*place).map_or(Expr::Var(*place), Expr::Const),
            Expr::Not(inner) => Expr::Not(Box::new(inner.bound(known))),
            Expr::Binary(op, a, b) => {
                Expr::Binary(*op, Box::new(a.bound(known)), Box::new(b.bound(known)))
            }
        }
    }

    /// Evaluates the expression over `vars`. An index out of range reads as 0.
    pub fn eval(&self, vars: &[i64]) -> i64 {
        match self {
            Expr::Const(n) => *n,
            Expr::Var(place) => vars.get(*place).copied().unwrap_or(0),
            Expr::Not(inner) => i64::from(inner.eval(vars) == 0),
            Expr::Binary(Binary::Mul, left, right)
                if let Expr::Binary(_, sign, by) = &**right
                    && **sign == ONE_OVER =>
            {
                match by.eval(vars) {
                    0 => 0,
                    by => left.eval(vars).saturating_div(by),
                }
            }
            Expr::Binary(op, left, right) => {
                let (l, r) = (left.eval(vars), right.eval(vars));
                match op {
                    Binary::Add => l.saturating_add(r),
                    Binary::Sub => l.saturating_sub(r),
                    Binary::Mul => l.saturating_mul(r),
                    Binary::Equal => i64::from(l == r),
                    Binary::Unequal => i64::from(l != r),
                    Binary::Less => i64::from(l < r),
                    Binary::LessEqual => i64::from(l <= r),
                    Binary::Greater => i64::from(l > r),
                    Binary::GreaterEqual => i64::from(l >= r),
                    Binary::And => i64::from(l != 0 && r != 0),
                    Binary::Or => i64::from(l != 0 || r != 0),
                }
            }
        }
    }

    /// Parses an expression. Each variable resolves to its index in `names`.
    ///
    /// # Errors
    /// An unknown name, with a list of valid names, or an unexpected token in place of an operand.
    pub fn parse(scanner: &mut Scanner<'_>, names: &[String]) -> Result<Expr, LineError> {
        ExprParser { scanner, names, depth: 0, other: None }.level(0)
    }

    /// Parses `a / b`, if that is the rest of the line.
    pub(super) fn parse_quotient(scanner: &mut Scanner<'_>, names: &[String]) -> Option<Expr> {
        let mut s = scanner.rest().contains('/').then(|| scanner.clone())?;
        let mut parser = ExprParser { scanner: &mut s, names, depth: 0, other: None };
        let left = parser.operand().ok().filter(|_| parser.scanner.accept("/"))?;
        let right = parser.operand().ok().filter(|_| parser.scanner.peek().is_none())?;
        *scanner = s;
        Some(Expr::Binary(
            Binary::Mul,
            left.into(),
            Expr::Binary(Binary::Mul, ONE_OVER.into(), right.into()).into(),
        ))
    }

    /// Like `parse`. An operand such as `f(…)` or `a.b` goes to `other`, which returns its index.
    #[doc(hidden)]
    pub fn parse_with(
        scanner: &mut Scanner<'_>,
        names: &[String],
        other: &mut OperandParser<'_>,
    ) -> Result<Expr, LineError> {
        ExprParser { scanner, names, depth: 0, other: Some(other) }.level(0)
    }
}

type OperandParser<'p> = dyn FnMut(&mut Scanner<'_>) -> Result<usize, LineError> + 'p;

/// How deep parentheses may nest; deeper input is refused so that no text can exhaust the stack.
const DEEPEST: u32 = 32;

pub(crate) const COMPARISONS: &[(&str, Binary)] = &[
    ("==", Binary::Equal),
    ("!=", Binary::Unequal),
    ("<=", Binary::LessEqual),
    (">=", Binary::GreaterEqual),
    ("<", Binary::Less),
    (">", Binary::Greater),
];

const LEVELS: [&[(&str, Binary)]; 5] = [
    &[("or", Binary::Or)],
    &[("and", Binary::And)],
    COMPARISONS,
    &[("+", Binary::Add), ("-", Binary::Sub)],
    &[("*", Binary::Mul)],
];

struct ExprParser<'s, 'a, 'p> {
    scanner: &'s mut Scanner<'a>,
    names: &'s [String],
    depth: u32,
    other: Option<&'s mut OperandParser<'p>>,
}

impl ExprParser<'_, '_, '_> {
    fn level(&mut self, level: usize) -> Result<Expr, LineError> {
        let Some(operators) = LEVELS.get(level) else {
            return self.operand();
        };
        let mut left = self.level(level + 1)?;
        while let Some((_, op)) =
            operators.iter().find(|(text, _)| self.scanner.peek_text() == *text)
        {
            self.scanner.take("an operator")?;
            let right = self.level(level + 1)?;
            left = Expr::Binary(*op, Box::new(left), Box::new(right));
        }
        Ok(left)
    }

    fn operand(&mut self) -> Result<Expr, LineError> {
        self.depth += 1;
        if self.depth > DEEPEST {
            return Err(self.scanner.expected("an expression that nests less deeply"));
        }
        let expr = self.operand_inner();
        self.depth -= 1;
        expr
    }

    /// The local for the clock, if `now()` comes next. Without its brackets, another local comes first.
    fn clock(&self) -> Option<usize> {
        let place = |name: &str| self.names.iter().position(|own| own == name);
        let is_meant = self.scanner.peek_text() == "now"
            && (self.scanner.peek_second() == "(" || place("now").is_none());
        is_meant.then(|| place(CLOCK))?
    }

    fn operand_inner(&mut self) -> Result<Expr, LineError> {
        let wanted = "a number, a name or `(`";
        let token = self.scanner.peek().ok_or_else(|| self.scanner.expected(wanted))?;
        if self.scanner.accept("(") {
            let inner = self.level(0)?;
            self.scanner.demand(")")?;
            return Ok(inner);
        }
        if self.scanner.accept("-") {
            let inner = self.operand()?;
            return Ok(Expr::Binary(Binary::Sub, Box::new(Expr::Const(0)), Box::new(inner)));
        }
        if self.scanner.accept("not") {
            return Ok(Expr::Not(Box::new(self.operand()?)));
        }
        if token.text.starts_with(|c: char| c.is_ascii_digit()) {
            let number = token.text.parse().map_err(|_| self.scanner.expected("a whole number"))?;
            self.scanner.take(wanted)?;
            return Ok(Expr::Const(number));
        }
        if !token.text.starts_with(|c: char| c.is_alphabetic() || c == '_') {
            return Err(self.scanner.expected(wanted));
        }
        if let Some(place) = self.clock() {
            self.scanner.take(wanted)?;
            if self.scanner.accept("(") {
                self.scanner.demand(")")?;
            }
            return Ok(Expr::Var(place));
        }
        if let Some(other) = &mut self.other
            && (self.scanner.peek_second() == "(" || token.text.contains('.'))
        {
            return other(self.scanner).map(Expr::Var);
        }
        let place = self.names.iter().position(|n| n == token.text).ok_or_else(|| {
            // Only a program can be without names, before it sets its first local.
            let known = match self.names.iter().all(String::is_empty) {
                true => format!("; set it first, for example with `let {} = 0`", token.text),
                false => instead(token.text, "names", self.names.iter().map(String::as_str)),
            };
            self.scanner.unknown_name(token, &known)
        })?;
        self.scanner.take(wanted)?;
        Ok(Expr::Var(place))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn eval(text: &str) -> Result<i64, LineError> {
        let names = ["x".to_string(), "y".to_string()];
        let mut scanner = Scanner::new(text);
        let expr = Expr::parse(&mut scanner, &names)?;
        scanner.end()?;
        Ok(expr.eval(&[7, 3]))
    }

    #[test]
    fn operators_bind_as_in_arithmetic() {
        assert_eq!(eval("x + y * 2 - 1"), Ok(12));
        assert_eq!(eval("(x + y) * 2 == 20 and not x < y"), Ok(1));
        assert_eq!(eval("-x + 9223372036854775807 * 2"), Ok(i64::MAX - 7));
    }

    #[test]
    fn an_unknown_name_lists_those_that_exist() {
        let error = eval("x + z").unwrap_err();
        assert_eq!(error.at, 4);
        assert_eq!(error.message, "there is no `z` here; the names are `x` and `y`");
        assert!(eval(&"(".repeat(1000)).is_err());
        assert!(eval(&"-".repeat(100_000)).is_err());
    }
}
