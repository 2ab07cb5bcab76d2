//! Parses the call of a given step, and puts the step's instructions in its place.

use super::state::{GivenStep, Parsed, Parser};
use crate::sim::expr::Expr;
use crate::sim::program::{Instr, Origin};
use crate::sim::scanner::{LineError, Scanner};
use crate::sim::suggestions::instead;

const fn unique(name: &'static str) -> GivenStep<'static> {
    GivenStep { name, parameter: None, lines: &[], result: Some("") }
}

/// The spellings of the step that gives a unique value.
static UNIQUE: [GivenStep<'_>; 4] =
    [unique("random"), unique("uuid"), unique("uuid4"), unique("uuid.uuid4")];

impl GivenStep<'_> {
    fn misused(&self, at: usize) -> LineError {
        let (name, parameter) = (self.name, self.parameter.unwrap_or_default());
        let result = if self.result.is_some() { "let new = " } else { "" };
        let message = format!("`{name}` needs a line of this form: `{result}{name}({parameter})`");
        LineError { at, message }
    }
}

impl<'p, Op> Parser<'p, Op> {
    fn steps(&self) -> impl Iterator<Item = &'p GivenStep<'p>> + use<'p, Op> {
        self.given.steps.iter().chain(&UNIQUE)
    }

    /// Parses `NAME(ARGUMENT)`, whose result goes to `local`.
    pub(super) fn call_step(&mut self, s: &mut Scanner<'_>, local: Option<&str>) -> Parsed {
        let name = s.take("a step")?;
        let Some(step) = self.steps().find(|step| step.name == name.text) else {
            let steps = self.steps().take(self.given.steps.len() + 1);
            let known = instead(name.text, "steps", steps.map(|step| step.name));
            let plain = "no parentheses, as in `work 1s`";
            return Err(match local {
                Some(_) => s.wrong(name, format!("no step `{}`{known}", name.text)),
                None if self.given.steps.is_empty() => s.expected(plain),
                None => s.expected(&format!("{plain}{known}")),
            });
        };
        let is_unique = UNIQUE.iter().any(|own| std::ptr::eq(own, step));
        if self.call.is_some() && !is_unique {
            return Err(s.wrong(name, "a step cannot call a step; repeat its lines here".into()));
        }
        s.demand("(")?;
        let argument = match step.parameter {
            Some(_) if s.peek_text() == ")" => return Err(step.misused(name.at)),
            Some(_) => Some(Expr::parse_value(s, &self.names.locals)?),
            None => None,
        };
        if !s.accept(")") || s.peek().is_some() || local.is_some() != step.result.is_some() {
            return Err(step.misused(name.at));
        }
        let result = if is_unique { None } else { self.expand(step, argument) };
        if let Some(local) = local {
            let place = self.names.local(local);
            if is_unique {
                self.names.set_origin(place, Origin::Unique);
            }
            self.emit(result.map_or(Instr::Random(place), |result| Instr::Let(place, result)));
        }
        Ok(())
    }

    /// Emits a step's instructions, and returns its result. The step and its caller cannot name
    /// each other's locals.
    fn expand(&mut self, step: &GivenStep<'_>, argument: Option<Expr>) -> Option<Expr> {
        self.emit(Instr::Given(step.name));
        let mut own = Vec::from_iter(self.given.inputs.iter().map(|input| input.0.to_string()));
        own.resize(self.names.locals.len(), String::new());
        let mut callers = std::mem::replace(&mut self.names.locals, own);
        if let Some((parameter, argument)) = step.parameter.zip(argument) {
            self.names.locals.iter_mut().filter(|name| *name == parameter).for_each(String::clear);
            let place = self.names.local(parameter);
            self.emit(Instr::Let(place, argument));
        }
        let (line, blocks, suspect) =
            (self.line, std::mem::take(&mut self.blocks), self.suspect.take());
        (self.call, self.names.in_step) = (Some((step.name, line)), true);
        self.lines(step.lines);
        let result = step.result.and_then(|text| {
            let mut s = Scanner::new(text);
            let expr = Expr::parse(&mut s, &self.names.locals);
            let expr = expr.and_then(|expr| s.end().map(|()| expr));
            expr.map_err(|error| self.report(step.lines.len(), error)).ok()
        });
        (self.call, self.names.in_step, self.names.lowest_set) = (None, false, None);
        (self.line, self.blocks, self.suspect) = (line, blocks, suspect);
        callers.resize(self.names.locals.len(), String::new());
        self.names.locals = callers;
        result
    }

    /// A better error if the parser stopped at a step: `write x = deposit(x)`, or `pay` alone.
    pub(super) fn misplaced_step(&self, s: &Scanner<'_>) -> Option<LineError> {
        let token = s.peek()?;
        let is_meant = s.peek_second() == "(" || s.rest() == s.line().trim_start();
        let step = self.steps().find(|step| is_meant && step.name == token.text)?;
        Some(step.misused(token.at))
    }
}
