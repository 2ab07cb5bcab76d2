//! Parses the integer expressions of programs and invariants.
//! Examples: `balance - 10`, `X + Y + taken == 100`.

use super::scanner::{Lexeme, LineError, Scanner};
use super::suggestions::instead;
use super::time::Micros;

/// An integer expression whose variable names are resolved to indices.
///
/// A comparison gives 1 for true and 0 for false. As in Python, `and` and `or` give an operand.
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
    /// A function and its two arguments.
    Call(Function, Box<Expr>, Box<Expr>),
    /// The two ends of a range, and the key that selects a number in it.
    Random(Box<[Expr; 3]>),
    /// The process's wall clock in milliseconds. It is always the whole value of a `let`.
    WallClock,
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

/// The name of the local that has a fresh value while a line with `random(a, b)` is parsed.
pub(super) const DICE: &str = "random(…)";

/// What programs can compute, but invariants and assertions cannot.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[allow(missing_docs, reason = "the names are the functions' own")]
pub enum Function {
    Divide,
    Remainder,
    Power,
    Min,
    Max,
    /// A number times the microseconds of its unit: the length of the `sleep` or `work` that follows.
    Length,
}

/// The functions that have a name, in the spellings of the usual languages.
const NAMED: [(&str, Function); 6] = [
    ("min", Function::Min),
    ("Math.min", Function::Min),
    ("max", Function::Max),
    ("Math.max", Function::Max),
    ("pow", Function::Power),
    ("Math.pow", Function::Power),
];

impl Function {
    fn named(name: &str) -> Option<Function> {
        NAMED.iter().find(|own| own.0 == name).map(|own| own.1)
    }

    fn of(self, a: Expr, b: Expr) -> Expr {
        Expr::Call(self, Box::new(a), Box::new(b))
    }
}

/// Whether a program can call a function of this name within an expression.
pub(super) fn is_function(name: &str) -> bool {
    Function::named(name).is_some() || is_random(name)
}

/// Whether the function of this name needs the local [`DICE`].
pub(super) fn is_random(name: &str) -> bool {
    ["random", "rand", "randint", "random.randint"].contains(&name)
}

pub(super) fn binary(operator: Binary, a: Expr, b: Expr) -> Expr {
    Expr::Binary(operator, Box::new(a), Box::new(b))
}

impl Expr {
    /// As the whole value of a `let`, the length of the `sleep` or `work` that follows it.
    pub(super) fn into_length(self, unit: Micros) -> Expr {
        Function::Length.of(self, Expr::Const(unit.0.cast_signed()))
    }

    pub(super) fn is_length(&self) -> bool {
        matches!(self, Expr::Call(Function::Length, ..))
    }

    /// `self SIGN other`, for the sign of an assignment such as `+=`.
    pub(super) fn combined(self, sign: &str, other: Expr) -> Expr {
        match sign {
            "+" => binary(Binary::Add, self, other),
            "-" => binary(Binary::Sub, self, other),
            "*" => binary(Binary::Mul, self, other),
            "/" => Function::Divide.of(self, other),
            _ => Function::Remainder.of(self, other),
        }
    }

    /// Calls `tell` with the index of each variable, from left to right.
    pub fn places(&self, tell: &mut dyn FnMut(usize)) {
        match self {
            Expr::Const(_) | Expr::WallClock => {}
            Expr::Var(place) => tell(*place),
            Expr::Binary(_, a, b) | Expr::Call(_, a, b) => {
                a.places(tell);
                b.places(tell);
            }
            Expr::Not(inner) => inner.places(tell),
            Expr::Random(parts) => parts.iter().for_each(|part| part.places(tell)),
        }
    }

    /// Whether `is_wanted` holds for the index of any variable.
    pub fn has_place(&self, is_wanted: &dyn Fn(usize) -> bool) -> bool {
        let mut has_it = false;
        self.places(&mut |place| has_it |= is_wanted(place));
        has_it
    }

    /// The index of the leftmost variable, if any.
    pub fn first_var(&self) -> Option<usize> {
        let mut first = None;
        self.places(&mut |place| first = first.or(Some(place)));
        first
    }

    /// What an evaluation costs a run's budget. Other numbers would change where a run is cut off.
    pub(crate) fn cost(&self) -> u64 {
        match self {
            Expr::Const(_) | Expr::Var(_) | Expr::WallClock => 1,
            Expr::Binary(_, a, b) => 1 + a.cost() + b.cost(),
            Expr::Not(inner) => 1 + inner.cost(),
            Expr::Call(_, a, b) => 3 + a.cost() + b.cost(),
            Expr::Random(parts) => parts.iter().fold(4, |sum, part| sum + part.cost()),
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
        self.replaced(&|place| known(place).map_or(Expr::Var(place), Expr::Const))
    }

    /// The same expression with something else for each variable.
    pub(crate) fn replaced(&self, by: &dyn Fn(usize) -> Expr) -> Expr {
        match self {
            Expr::Const(_) | Expr::WallClock => self.clone(),
            Expr::Var(place) => by(*place),
            Expr::Not(inner) => Expr::Not(Box::new(inner.replaced(by))),
            Expr::Binary(op, a, b) => binary(*op, a.replaced(by), b.replaced(by)),
            Expr::Call(function, a, b) => function.of(a.replaced(by), b.replaced(by)),
            Expr::Random(parts) => {
                Expr::Random(Box::new(parts.each_ref().map(|part| part.replaced(by))))
            }
        }
    }

    /// Parses an expression. Each variable resolves to its index in `names`.
    ///
    /// # Errors
    /// An unknown name, with a list of valid names, or an unexpected token in place of an operand.
    pub fn parse(scanner: &mut Scanner<'_>, names: &[String]) -> Result<Expr, LineError> {
        ExprParser::new(scanner, names, Grammar::Plain).level(0)
    }

    /// Parses a value that a program sends. It can also have `/`, `%`, `**`, `true` and functions.
    pub(crate) fn parse_value(s: &mut Scanner<'_>, names: &[String]) -> Result<Expr, LineError> {
        ExprParser::new(s, names, Grammar::Value).level(0)
    }

    /// Like `parse_value`, and a duration counts its milliseconds. Also tells whether there is one.
    pub(super) fn parse_timed(
        s: &mut Scanner<'_>,
        names: &[String],
    ) -> Result<(Expr, bool), LineError> {
        let mut parser = ExprParser::new(s, names, Grammar::Timed);
        Ok((parser.level(0)?, parser.has_duration))
    }

    /// Like `parse`. An operand such as `f(…)` or `a.b` goes to `other`, which returns its index.
    pub fn parse_with(
        scanner: &mut Scanner<'_>,
        names: &[String],
        other: &mut OperandParser<'_>,
    ) -> Result<Expr, LineError> {
        ExprParser { other: Some(other), ..ExprParser::new(scanner, names, Grammar::Plain) }
            .level(0)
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

/// `not` binds between `and` and the comparisons.
const COMPARING: usize = 2;
/// The middle of `a < b < c` is copied. Nested chains would double in size without this limit.
const LARGEST_MIDDLE: u64 = 64;

const LEVELS: [&[(&str, Binary)]; 5] = [
    &[("or", Binary::Or)],
    &[("and", Binary::And)],
    COMPARISONS,
    &[("+", Binary::Add), ("-", Binary::Sub)],
    &[("*", Binary::Mul)],
];

#[derive(Clone, Copy, PartialEq, Eq)]
enum Grammar {
    /// Invariants and assertions. Their explanations take an expression apart, and know no [`Function`].
    Plain,
    Value,
    Timed,
}

struct ExprParser<'s, 'a, 'p> {
    scanner: &'s mut Scanner<'a>,
    names: &'s [String],
    grammar: Grammar,
    depth: u32,
    has_duration: bool,
    other: Option<&'s mut OperandParser<'p>>,
}

impl<'s, 'a> ExprParser<'s, 'a, '_> {
    fn new(scanner: &'s mut Scanner<'a>, names: &'s [String], grammar: Grammar) -> Self {
        ExprParser { scanner, names, grammar, depth: 0, has_duration: false, other: None }
    }

    fn level(&mut self, level: usize) -> Result<Expr, LineError> {
        let Some(operators) = LEVELS.get(level) else {
            return self.operand();
        };
        if level == COMPARING {
            return self.comparisons();
        }
        let divides = level + 1 == LEVELS.len() && self.grammar != Grammar::Plain;
        let mut left = self.level(level + 1)?;
        loop {
            let sign = self.scanner.peek_text();
            let operator = operators.iter().find(|(text, _)| sign == *text);
            // `//` is meant as a comment, which the editor rewrites.
            let is_division = divides && ["/", "%"].contains(&sign);
            if operator.is_none() && (!is_division || self.scanner.peek_second() == "/") {
                return Ok(left);
            }
            self.scanner.accept(sign);
            let right = self.level(level + 1)?;
            left = match operator {
                Some((_, operator)) => binary(*operator, left, right),
                None => left.combined(sign, right),
            };
        }
    }

    /// Parses `not a == b` as `not (a == b)`, and `a < b < c` as `a < b and b < c`.
    fn comparisons(&mut self) -> Result<Expr, LineError> {
        if self.scanner.accept("not") {
            self.descend()?;
            let inner = self.comparisons()?;
            self.depth -= 1;
            return Ok(Expr::Not(Box::new(inner)));
        }
        let (mut left, mut chain) = (self.level(COMPARING + 1)?, None);
        while let Some((_, operator)) = COMPARISONS.iter().find(|own| self.scanner.accept(own.0)) {
            if chain.is_some() && left.cost() > LARGEST_MIDDLE {
                return Err(self.scanner.expected("a shorter chain; join comparisons with `and`"));
            }
            let right = self.level(COMPARING + 1)?;
            let link = binary(*operator, std::mem::replace(&mut left, right.clone()), right);
            chain = Some(match chain {
                Some(earlier) => binary(Binary::And, earlier, link),
                None => link,
            });
        }
        Ok(chain.unwrap_or(left))
    }

    fn descend(&mut self) -> Result<(), LineError> {
        self.depth += 1;
        if self.depth > DEEPEST {
            return Err(self.scanner.expected("an expression that nests less deeply"));
        }
        Ok(())
    }

    fn operand(&mut self) -> Result<Expr, LineError> {
        self.descend()?;
        let mut expr = self.operand_inner()?;
        if self.grammar != Grammar::Plain
            && self.scanner.peek_second() == "*"
            && self.scanner.accept("*")
        {
            self.scanner.accept("*");
            expr = Function::Power.of(expr, self.operand()?);
        }
        self.depth -= 1;
        Ok(expr)
    }

    fn place(&self, name: &str) -> Option<usize> {
        self.names.iter().position(|own| own == name)
    }

    fn number(&mut self, token: Lexeme<'_>) -> Result<Expr, LineError> {
        let number = match Micros::parse(token.text).filter(|_| self.grammar == Grammar::Timed) {
            Some(span) if span.0 % 1_000 == 0 => {
                self.has_duration = true;
                (span.0 / 1_000).cast_signed()
            }
            Some(_) => return Err(self.scanner.expected("whole milliseconds")),
            None if token.text.contains('.') && !token.text.ends_with(char::is_alphabetic) => {
                let fix = if self.grammar == Grammar::Plain {
                    "multiply the other side by 100"
                } else {
                    "write `/ 100`"
                };
                return Err(self.scanner.expected(&format!("a whole number; for `* 0.01`, {fix}")));
            }
            None => token.text.parse().map_err(|_| self.scanner.expected("a whole number"))?,
        };
        self.scanner.accept(token.text);
        Ok(Expr::Const(number))
    }

    /// Whether a function's call comes next. `min (1)` can also be a local and a further argument.
    fn is_call(&self, name: &str) -> bool {
        self.grammar != Grammar::Plain
            && is_function(name)
            && self.scanner.peek_second() == "("
            && (self.place(name).is_none() || self.scanner.rest()[name.len()..].starts_with('('))
    }

    fn call(&mut self, name: Lexeme<'_>) -> Result<Expr, LineError> {
        self.scanner.accept(name.text);
        self.scanner.accept("(");
        let result = match Function::named(name.text) {
            Some(function) => self.arguments(function)?,
            None => self.range(name)?,
        };
        self.scanner.demand(")").map(|()| result)
    }

    fn arguments(&mut self, function: Function) -> Result<Expr, LineError> {
        let first = self.level(0)?;
        self.scanner.demand(",")?;
        let mut result = function.of(first, self.level(0)?);
        while function != Function::Power && self.scanner.accept(",") {
            result = function.of(result, self.level(0)?);
        }
        Ok(result)
    }

    /// Parses the arguments of `random`.
    fn range(&mut self, name: Lexeme<'_>) -> Result<Expr, LineError> {
        let Some(dice) = self.place(DICE).filter(|_| self.scanner.peek_text() != ")") else {
            let message = "write a range, as in `random(0, 100)`; a unique value needs a line of \
                           its own, as in `let id = random()`";
            return Err(self.scanner.wrong(name, message.into()));
        };
        let a = self.level(0)?;
        let b = if self.scanner.accept(",") { self.level(0)? } else { Expr::Const(0) };
        // The column makes two draws of one line differ. It lies above the dice's own bits.
        let key = binary(Binary::Add, Expr::Var(dice), Expr::Const((name.at as i64) << 40));
        Ok(Expr::Random(Box::new([a, b, key])))
    }

    /// The local for the clock, if `now()` comes next. Without its brackets, another local comes first.
    fn clock(&self) -> Option<usize> {
        let is_meant = self.scanner.peek_text() == "now"
            && (self.scanner.peek_second() == "(" || self.place("now").is_none());
        is_meant.then(|| self.place(CLOCK))?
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
            return Ok(binary(Binary::Sub, Expr::Const(0), self.operand()?));
        }
        if token.text == "not" {
            return Err(self.scanner.expected("a value; after an operator, write `(not …)`"));
        }
        if token.text.starts_with(|c: char| c.is_ascii_digit()) {
            return self.number(token);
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
        if self.is_call(token.text) {
            return self.call(token);
        }
        let truth = ["false", "true"].iter().position(|own| own.eq_ignore_ascii_case(token.text));
        if let Some(truth) = truth
            && self.grammar != Grammar::Plain
            && self.place(token.text).is_none()
        {
            self.scanner.accept(token.text);
            return Ok(Expr::Const(truth as i64));
        }
        let place = self.place(token.text).ok_or_else(|| {
            let names = self.names.iter().map(String::as_str).filter(|name| *name != DICE);
            // Only a program can be without names, before it sets its first local.
            let known = match names.clone().all(str::is_empty) {
                true => format!("; set it first, for example with `let {} = 0`", token.text),
                false => instead(token.text, "names", names),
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
    fn functions_cost_what_they_did_in_earlier_releases() {
        let names = ["x".to_string(), DICE.to_string()];
        for (text, cost) in [("x * 2", 3), ("x / 2", 5), ("min(x, 1, 2)", 9), ("random(x)", 9)] {
            let expr = Expr::parse_value(&mut Scanner::new(text), &names).unwrap();
            assert_eq!(expr.cost(), cost, "{text}");
        }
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
