//! Evaluates expressions as Python does, within 64 bits.
//!
//! Python's integers have no limit, and a back-off such as `delay *= 2` relies on that. So a result
//! that is too large stays at the limit, where it still compares correctly and can be capped. It is
//! an error only when a program needs its exact value.

use super::expr::{Binary, Expr, Function};
use super::rng::{Purpose, keyed, up_to};

/// Why an expression has no value.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum ArithmeticError {
    /// The right side of `/` or `%` is 0.
    DivisionByZero,
    /// An exponent is negative, so the result is no whole number.
    Fraction,
    /// A number does not fit in 64 bits.
    Overflow,
}

impl Expr {
    /// The value over `vars`, without a check for errors. An index out of range and the clock read as 0.
    pub fn eval(&self, vars: &[i64]) -> i64 {
        Evaluation::over(vars).value(self)
    }

    /// Like `eval`, but each `random(a, b)` gives its greatest number.
    pub(crate) fn eval_without_luck(&self, vars: &[i64]) -> i64 {
        Evaluation { draws: false, ..Evaluation::over(vars) }.value(self)
    }

    /// The value for a local or a branch. It may be at the limit.
    pub(crate) fn compute(&self, vars: &[i64]) -> Result<i64, ArithmeticError> {
        Evaluation::over(vars).result(self)
    }

    /// Checks that a program can send the value to a server.
    pub(crate) fn check_exact(&self, vars: &[i64]) -> Result<(), ArithmeticError> {
        let is_beyond = is_beyond(self, self.compute(vars)?);
        if is_beyond { Err(ArithmeticError::Overflow) } else { Ok(()) }
    }

    /// The value as a database computes it, where each overflow is an error.
    pub(crate) fn compute_strictly(&self, vars: &[i64]) -> Result<i64, ArithmeticError> {
        Evaluation { is_strict: true, ..Evaluation::over(vars) }.result(self)
    }
}

/// Whether a value stands for a larger one.
fn is_beyond(expr: &Expr, value: i64) -> bool {
    is_limit(value) && !matches!(expr, Expr::Const(_))
}

fn is_limit(value: i64) -> bool {
    value == i64::MAX || value == i64::MIN
}

struct Evaluation<'v> {
    vars: &'v [i64],
    draws: bool,
    is_strict: bool,
    error: Option<ArithmeticError>,
}

impl Evaluation<'_> {
    fn over(vars: &[i64]) -> Evaluation<'_> {
        Evaluation { vars, draws: true, is_strict: false, error: None }
    }

    fn result(mut self, expr: &Expr) -> Result<i64, ArithmeticError> {
        let value = self.value(expr);
        self.error.map_or(Ok(value), Err)
    }

    fn fail_if(&mut self, fails: bool, error: ArithmeticError) {
        if fails {
            self.error.get_or_insert(error);
        }
    }

    fn value(&mut self, expr: &Expr) -> i64 {
        match expr {
            Expr::Const(n) => *n,
            Expr::Var(place) => self.vars.get(*place).copied().unwrap_or(0),
            Expr::WallClock => 0,
            Expr::Not(inner) => i64::from(self.value(inner) == 0),
            Expr::Binary(operator, left, right) => self.binary(*operator, left, right),
            Expr::Call(function, left, right) => self.call(*function, left, right),
            Expr::Random(parts) => {
                let (a, b) = (self.value(&parts[0]), self.value(&parts[1]));
                if !self.draws {
                    return a.max(b);
                }
                let bits = keyed(self.value(&parts[2]).cast_unsigned(), Purpose::Backoff, 0, 0);
                a.min(b).saturating_add_unsigned(up_to(bits, a.abs_diff(b)))
            }
        }
    }

    fn binary(&mut self, operator: Binary, left: &Expr, right: &Expr) -> i64 {
        let l = self.value(left);
        // The right side can fail, as in `n != 0 and 10 / n > 1`.
        if operator == Binary::And && l == 0 || operator == Binary::Or && l != 0 {
            return l;
        }
        let r = self.value(right);
        let (exact, result) = match operator {
            Binary::And | Binary::Or => return r,
            Binary::Add => (l.checked_add(r), l.saturating_add(r)),
            Binary::Sub => (l.checked_sub(r), l.saturating_sub(r)),
            Binary::Mul => (l.checked_mul(r), l.saturating_mul(r)),
            comparison => {
                let are_unordered = l == r && is_beyond(left, l) && is_beyond(right, r);
                self.fail_if(are_unordered && !self.is_strict, ArithmeticError::Overflow);
                return i64::from(match comparison {
                    Binary::Equal => l == r,
                    Binary::Unequal => l != r,
                    Binary::Less => l < r,
                    Binary::LessEqual => l <= r,
                    Binary::Greater => l > r,
                    _ => l >= r,
                });
            }
        };
        let comes_back = !is_limit(result)
            && (is_beyond(left, l) || is_beyond(right, r))
            && (operator != Binary::Mul || result != 0);
        let fails = if self.is_strict { exact.is_none() } else { comes_back };
        self.fail_if(fails, ArithmeticError::Overflow);
        result
    }

    fn call(&mut self, function: Function, left: &Expr, right: &Expr) -> i64 {
        let (a, b) = (self.value(left), self.value(right));
        match function {
            Function::Divide | Function::Remainder => {
                self.fail_if(b == 0, ArithmeticError::DivisionByZero);
                self.fail_if(is_beyond(left, a) || is_beyond(right, b), ArithmeticError::Overflow);
                let (quotient, rest) =
                    (a.checked_div(b).unwrap_or(0), a.checked_rem(b).unwrap_or(0));
                // Rust rounds towards 0, and Python rounds down.
                let is_rounded_up = rest != 0 && (rest < 0) != (b < 0);
                match function {
                    Function::Divide => quotient - i64::from(is_rounded_up),
                    _ => rest + if is_rounded_up { b } else { 0 },
                }
            }
            Function::Power if b < 0 => {
                self.fail_if(true, ArithmeticError::Fraction);
                0
            }
            // Beyond 63, only the exponent's parity matters.
            Function::Power => a.saturating_pow(b.min(64 + b % 2) as u32),
            Function::Min => a.min(b),
            Function::Max => a.max(b),
            Function::Length => a.saturating_mul(b).max(0),
        }
    }
}
