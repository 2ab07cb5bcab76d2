//! Parses conditions, and translates each outcome in them into a jump of its own.

use super::computations::NO_RANGE;
use super::state::{Parsed, Parser, Target};
use crate::sim::expr::{Binary, Expr};
use crate::sim::program::{Instr, Origin, Outcome};
use crate::sim::scanner::{LineError, Scanner};
use crate::sim::suggestions::list;

impl<Op> Parser<'_, Op> {
    /// Parses an expression in which the variables after the locals are the outcomes.
    pub(super) fn condition(&self, s: &mut Scanner<'_>) -> Parsed<Expr> {
        let Some(first) = s.peek() else {
            return Err(s.expected("a condition, such as `ok` or `n < 3`"));
        };
        let mut names = self.names.locals.clone();
        // `read lost` makes a local of that name, but `if lost` tests the outcome.
        let leading = if first.text == "not" { s.peek_second() } else { first.text };
        if Outcome::named(leading).is_some() {
            names.iter_mut().filter(|name| *name == leading).for_each(String::clear);
        }
        names.extend(Outcome::ALL.map(|outcome| outcome.word().to_string()));
        let start = s.clone();
        let (expr, has_duration) =
            Expr::parse_timed(s, &names).map_err(|error| self.unknown_name(s, error))?;
        if let Some(wanted) = self.unlike_operands(&expr, has_duration) {
            return Err(start.expected(wanted));
        }
        if !self.is_logical(&expr) {
            let message = "an outcome is no number; test it alone, or with `not`, `and` and `or`";
            return Err(s.wrong(first, message.into()));
        }
        Ok(expr)
    }

    /// What is wanted instead, if a comparison orders values of different kinds.
    fn unlike_operands(&self, expr: &Expr, has_duration: bool) -> Option<&'static str> {
        let unlike = |(local, other): (&Expr, &Expr)| {
            let is_number = matches!(other, Expr::Const(2..));
            let is_timed =
                has_duration && is_number || self.names.origin(other) == Origin::Duration;
            match self.names.origin(local) {
                _ if !matches!(local, Expr::Var(_)) => None,
                Origin::Unique if is_number => Some(NO_RANGE),
                Origin::Seconds if is_timed => {
                    Some("seconds without a unit, as `TTL` gives them; `PTTL` gives milliseconds")
                }
                _ => None,
            }
        };
        match expr {
            Expr::Not(inner) => self.unlike_operands(inner, has_duration),
            Expr::Binary(Binary::And | Binary::Or, a, b) => {
                [a, b].into_iter().find_map(|part| self.unlike_operands(part, has_duration))
            }
            Expr::Binary(Binary::Add | Binary::Sub | Binary::Mul, ..) => None,
            Expr::Binary(_, a, b) => [(&**a, &**b), (b, a)].into_iter().find_map(unlike),
            _ => None,
        }
    }

    /// Lists the locals and the outcomes apart.
    fn unknown_name(&self, s: &mut Scanner<'_>, error: LineError) -> LineError {
        if !s.is_unknown_name(&error) {
            return error;
        }
        let is_alone =
            ["", "goto", "break", "continue", "stop", "and", "or"].contains(&s.peek_second());
        let mut error = Expr::parse_timed(s, &self.names.locals).err().unwrap_or(error);
        if is_alone {
            let outcomes = list(Outcome::ALL.map(Outcome::word));
            error.message += &format!("; the outcomes of a call are {outcomes}");
        }
        error
    }

    fn has_outcome(&self, expr: &Expr) -> bool {
        expr.last_var() >= Some(self.names.locals.len())
    }

    fn is_logical(&self, expr: &Expr) -> bool {
        match expr {
            Expr::Not(inner) => self.is_logical(inner),
            Expr::Binary(Binary::And | Binary::Or, a, b) => {
                self.is_logical(a) && self.is_logical(b)
            }
            Expr::Var(_) => true,
            _ => !self.has_outcome(expr),
        }
    }

    /// Jumps if the condition's truth is `when`.
    pub(super) fn jump(&mut self, condition: Expr, when: bool, to: Target) {
        let first = self.code.len();
        self.jump_in_parts(condition, when, to);
        for line in &mut self.code[first..] {
            if let Instr::If(_, target) | Instr::OnOutcome(.., target) = line.instr {
                line.jumps_if = self.call.is_none().then_some((target == to) == when);
            }
        }
    }

    fn jump_in_parts(&mut self, condition: Expr, when: bool, to: Target) {
        match (self.has_outcome(&condition), condition) {
            (true, Expr::Var(place)) => {
                let outcome = Outcome::ALL[place - self.names.locals.len()];
                self.emit(Instr::OnOutcome(outcome, !when, to));
            }
            (true, Expr::Not(inner)) => self.jump_in_parts(*inner, !when, to),
            (true, Expr::Binary(op, a, b)) => {
                let (decides, past) = (op == Binary::Or, self.target());
                self.jump_in_parts(*a, decides, if decides == when { to } else { past });
                self.jump_in_parts(*b, when, to);
                self.place(past);
            }
            (_, expr) if when => self.emit(Instr::If(expr, to)),
            (_, expr) => self.emit(Instr::If(Expr::Not(Box::new(expr)), to)),
        }
    }
}
