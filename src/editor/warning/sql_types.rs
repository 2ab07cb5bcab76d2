//! Checks the types of a statement as PostgreSQL does. The simulation has only whole numbers.
//!
//! A scenario gives its columns no types. So a column can be of any type that fits all its uses.

use lockscope_core::sim::Lexeme;

use super::locals::Locals;
use crate::tokens::is_name;

/// A place in a statement, and the warning about it.
pub(super) type Found = (usize, String);

/// A set of PostgreSQL's types.
type Types = u8;
const NUMBER: Types = 1;
const TRUTH: Types = 2;
const TIME: Types = 4;
const INTERVAL: Types = 8;
const ANY: Types = 15;

/// Each operator of PostgreSQL, with the types of its two sides and of its result.
const ARITHMETIC: [(&str, Types, Types, Types); 11] = [
    ("+", NUMBER, NUMBER, NUMBER),
    ("+", TIME, INTERVAL, TIME),
    ("+", INTERVAL, TIME, TIME),
    ("+", INTERVAL, INTERVAL, INTERVAL),
    ("-", NUMBER, NUMBER, NUMBER),
    ("-", TIME, INTERVAL, TIME),
    ("-", TIME, TIME, INTERVAL),
    ("-", INTERVAL, INTERVAL, INTERVAL),
    ("*", NUMBER, NUMBER, NUMBER),
    ("*", NUMBER, INTERVAL, INTERVAL),
    ("*", INTERVAL, NUMBER, INTERVAL),
];

pub(super) const COMPARISONS: [&str; 7] = ["=", "==", "!=", "<", ">", "<=", ">="];

/// PostgreSQL takes these for keywords wherever they stand. They are the likely names among its list.
const RESERVED: &str =
    "all check column default desc end from group limit offset order table to user";

/// The compiler refuses deeper expressions.
const DEEPEST: u32 = 32;

pub(super) fn rejected(because: &str) -> String {
    format!("a real PostgreSQL would reject this, because {because}")
}

fn name(types: Types) -> &'static str {
    match types {
        _ if types & NUMBER != 0 => "a number",
        _ if types & TIME != 0 => "a time",
        _ if types & INTERVAL != 0 => "an interval",
        _ => "a boolean",
    }
}

/// What to write where two types meet that do not fit.
fn remedy(both: Types) -> &'static str {
    match both {
        _ if both & TRUTH != 0 => {
            "here, `TRUE` is 1 and `FALSE` is 0; use either these words or numbers for a column, and compare a number, as in `n <> 0`"
        }
        _ if both & NUMBER != 0 => {
            "here, a time counts milliseconds; write a length as `n * interval '1 ms'`, or with `'1 second'` if `n` is in seconds, and a moment as `now()` plus or minus a length"
        }
        _ => "here, both count milliseconds; write a moment as `now()` plus or minus an interval",
    }
}

/// The types that each column of each table can still have.
#[derive(Default)]
pub(super) struct Columns(Vec<(String, Types)>);

#[derive(Clone, Copy)]
struct Value {
    types: Types,
    /// The index in [`Columns`], if the value is just that column.
    column: Option<usize>,
}

impl Value {
    fn of(types: Types) -> Value {
        Value { types, column: None }
    }
}

/// Reads a statement. It gives up with `None` where the compiler would.
pub(super) struct Checker<'c> {
    tokens: &'c [Lexeme<'c>],
    next: usize,
    depth: u32,
    table: &'c str,
    locals: &'c Locals,
    columns: &'c mut Columns,
    is_in_values: bool,
    is_upsert: bool,
    rejection: Option<Found>,
}

impl<'c> Checker<'c> {
    pub fn check(
        tokens: &'c [Lexeme<'c>],
        locals: &'c Locals,
        columns: &'c mut Columns,
    ) -> Option<Found> {
        let is_before_table =
            |token: &Lexeme<'_>| ["from", "update", "into"].contains(&&*token.text.to_lowercase());
        let at = tokens.iter().position(is_before_table)? + 1;
        let mut checker = Checker {
            tokens,
            next: at + 1,
            depth: 0,
            table: tokens.get(at)?.text,
            locals,
            columns,
            is_in_values: false,
            is_upsert: false,
            rejection: None,
        };
        checker.clauses();
        checker.rejection
    }

    fn peek(&self) -> &'c str {
        self.tokens.get(self.next).map_or("", |token| token.text)
    }

    fn take(&mut self) -> Option<&'c str> {
        self.next += 1;
        self.tokens.get(self.next - 1).map(|token| token.text)
    }

    fn accept(&mut self, word: &str) -> bool {
        let found = self.peek().eq_ignore_ascii_case(word);
        self.next += usize::from(found);
        found
    }

    /// The place of the last token taken.
    fn place(&self) -> usize {
        self.tokens.get(self.next - 1).map_or(0, |token| token.at)
    }

    fn reject(&mut self, because: &str) {
        self.rejection = self.rejection.take().or_else(|| Some((self.place(), rejected(because))));
    }

    fn clauses(&mut self) -> Option<()> {
        let mut listed = Vec::new();
        loop {
            match &*self.take()?.to_ascii_lowercase() {
                "(" if listed.is_empty() => {
                    while listed.is_empty() || self.accept(",") {
                        listed.push(self.target()?);
                    }
                }
                "values" if self.accept("(") => self.values(&listed)?,
                "do" => self.is_upsert = true,
                "set" => self.assignments()?,
                "where" => {
                    let condition = self.expression()?;
                    self.demand_truth(condition, "WHERE");
                }
                _ => {}
            }
        }
    }

    fn column(&mut self, name: &str) -> Value {
        let name = name.rsplit('.').next().unwrap_or(name);
        let index = self.known_column(name).unwrap_or_else(|| {
            let types = if name.eq_ignore_ascii_case("id") { NUMBER } else { ANY };
            self.columns.0.push((format!("{}.{name}", self.table), types));
            self.columns.0.len() - 1
        });
        Value { column: Some(index), ..Value::of(self.columns.0[index].1) }
    }

    fn known_column(&self, name: &str) -> Option<usize> {
        let key = format!("{}.{name}", self.table);
        self.columns.0.iter().position(|own| own.0.eq_ignore_ascii_case(&key))
    }

    /// A column that gets a value.
    fn target(&mut self) -> Option<Value> {
        let name = self.take()?;
        if let Some((_, bare)) = name.split_once('.') {
            self.reject(&format!(
                "a column that gets a value has no table before it; write `{bare}`"
            ));
        }
        self.refuse_reserved(name);
        Some(self.column(name))
    }

    fn refuse_reserved(&mut self, name: &str) {
        if RESERVED.split(' ').any(|word| word.eq_ignore_ascii_case(name)) {
            self.reject(&format!("`{name}` is one of its keywords; choose another name, or write `:{name}` for a local"));
        }
    }

    fn values(&mut self, listed: &[Value]) -> Option<()> {
        self.is_in_values = true;
        for index in 0.. {
            // Without a list, only the position tells the columns apart.
            let unlisted = if index == 0 { "id".into() } else { index.to_string() };
            let column = listed.get(index).copied().unwrap_or_else(|| self.column(&unlisted));
            if !self.accept("default") {
                let value = self.expression()?;
                self.demand_same(column, value, "a column for {} cannot take {}");
            }
            if !self.accept(",") {
                break;
            }
        }
        self.is_in_values = false;
        Some(())
    }

    fn assignments(&mut self) -> Option<()> {
        loop {
            let column = self.target()?;
            self.accept("=").then_some(())?;
            let value = self.expression()?;
            self.demand_same(column, value, "a column for {} cannot take {}");
            if !self.accept(",") {
                return Some(());
            }
        }
    }

    /// Whether a value can have one of these types. A column then has no others.
    fn narrow(&mut self, value: Value, types: Types) -> bool {
        let left = value.column.map_or(value.types, |index| self.columns.0[index].1) & types;
        if let Some(index) = value.column.filter(|_| left != 0) {
            self.columns.0[index].1 = left;
        }
        left != 0
    }

    fn demand_truth(&mut self, value: Value, word: &str) {
        if self.narrow(value, TRUTH) {
            return;
        }
        let remedy = "write a whole comparison, such as `n <> 0`";
        self.reject(&format!("`{word}` takes a boolean, and not {}; {remedy}", name(value.types)));
    }

    /// `because` has a `{}` for each side's type.
    fn demand_same(&mut self, left: Value, right: Value, because: &str) {
        if !(self.narrow(left, right.types) && self.narrow(right, left.types)) {
            self.mismatch(left, right, because);
        }
    }

    fn mismatch(&mut self, left: Value, right: Value, because: &str) {
        let because =
            because.replacen("{}", name(left.types), 1).replacen("{}", name(right.types), 1);
        let stored = [left, right].iter().find_map(|side| {
            let column = self.columns.0[side.column?].0.split_once('.')?.1;
            (is_name(column) && column != "id").then(|| {
                format!("; elsewhere, the program uses `{column}` as {}", name(side.types))
            })
        });
        let remedy = remedy(left.types | right.types);
        self.reject(&format!("{because}{}; {remedy}", stored.unwrap_or_default()));
    }

    fn expression(&mut self) -> Option<Value> {
        self.joined("OR", |own| own.joined("AND", Self::comparison))
    }

    fn joined(&mut self, word: &str, part: fn(&mut Self) -> Option<Value>) -> Option<Value> {
        let mut left = part(self)?;
        while self.accept(word) {
            self.demand_truth(left, word);
            let right = part(self)?;
            self.demand_truth(right, word);
            left = Value::of(TRUTH);
        }
        Some(left)
    }

    fn comparison(&mut self) -> Option<Value> {
        let left = self.sum()?;
        if !COMPARISONS.iter().any(|sign| self.accept(sign)) {
            return Some(left);
        }
        // The second half of `<>`.
        self.accept(">");
        let right = self.sum()?;
        self.demand_same(left, right, "it cannot compare {} with {}");
        Some(Value::of(TRUTH))
    }

    fn sum(&mut self) -> Option<Value> {
        self.chain(&["+", "-"], |own| own.chain(&["*"], Self::operand))
    }

    fn chain(&mut self, signs: &[&str], part: fn(&mut Self) -> Option<Value>) -> Option<Value> {
        let mut left = part(self)?;
        while let Some(sign) = signs.iter().find(|sign| self.accept(sign)) {
            let right = part(self)?;
            left = self.compute(left, sign, right);
        }
        Some(left)
    }

    fn compute(&mut self, left: Value, sign: &str, right: Value) -> Value {
        let fitting = ARITHMETIC
            .iter()
            .filter(|rule| rule.0 == sign && rule.1 & left.types != 0 && rule.2 & right.types != 0);
        let (lefts, rights, types) =
            fitting.fold((0, 0, 0), |all, rule| (all.0 | rule.1, all.1 | rule.2, all.2 | rule.3));
        if !(self.narrow(left, lefts) && self.narrow(right, rights)) {
            self.mismatch(left, right, &format!("it has no `{sign}` for {{}} and {{}}"));
            return Value::of(ANY);
        }
        Value::of(types)
    }

    fn operand(&mut self) -> Option<Value> {
        self.depth += 1;
        let value = if self.depth > 2 * DEEPEST { None } else { self.bare_operand() };
        self.depth -= 1;
        value
    }

    fn bare_operand(&mut self) -> Option<Value> {
        let word = self.take()?;
        let clock = Value::of(TIME);
        Some(match &*word.to_ascii_lowercase() {
            "(" => self.expression().filter(|_| self.accept(")"))?,
            "-" => {
                let value = self.operand()?;
                if !self.narrow(value, NUMBER | INTERVAL) {
                    self.reject(&format!(
                        "{} has no negative; subtract it from something",
                        name(value.types)
                    ));
                    return Some(Value::of(ANY));
                }
                Value::of(value.types & (NUMBER | INTERVAL))
            }
            "not" => {
                let value = self.comparison()?;
                self.demand_truth(value, "NOT");
                Value::of(TRUTH)
            }
            ":" => self.take().map(|name| self.local(name))?,
            "true" | "false" => Value::of(TRUTH),
            "current_timestamp" => clock,
            "'" => self.interval(true)?,
            "interval" if self.accept("'") => self.interval(false)?,
            _ if !is_name(word) => self.number(word)?,
            _ if self.accept("(") => self.accept(")").then_some(clock)?,
            "now" if self.known_column(word).is_none() => {
                self.reject("it has no `now` without brackets; for the same moment, write `statement_timestamp()`");
                Value::of(ANY)
            }
            _ => self.named(word),
        })
    }

    fn number(&mut self, word: &str) -> Option<Value> {
        word.starts_with(|c: char| c.is_ascii_digit()).then_some(())?;
        if word.parse::<u64>().is_ok() {
            return Some(Value::of(NUMBER));
        }
        self.reject(&format!("a number has no unit; write `interval '{word}'`"));
        Some(Value::of(ANY))
    }

    /// The rest of `interval '10 s'`, `interval '10' second` or `'10 s'::interval`, after the first quote.
    fn interval(&mut self, is_cast: bool) -> Option<Value> {
        let has_no_unit = self.take()?.parse::<u64>().is_ok() && self.peek() == "'";
        while self.take()? != "'" {}
        self.next += usize::from(has_no_unit) + if is_cast { 3 } else { 0 };
        Some(Value::of(INTERVAL))
    }

    fn local(&self, name: &str) -> Value {
        Value::of(if self.locals.is_open(name) { ANY } else { NUMBER })
    }

    /// Whether the statement shows that a name is a column, and not an input such as `me`.
    fn is_assigned(&self, name: &str) -> bool {
        let is_target = |part: &[Lexeme<'_>]| {
            ["set", ","].contains(&part[0].text) && part[1].text == name && part[2].text == "="
        };
        name == "id" || self.tokens.windows(3).any(is_target)
    }

    fn named(&mut self, name: &str) -> Value {
        self.refuse_reserved(name);
        let is_column = name.eq_ignore_ascii_case("id") || self.known_column(name).is_some();
        if self.is_in_values && is_column {
            self.reject(&format!(
                "`VALUES` has no row to read `{name}` from; write `:{name}` for your local"
            ));
        } else if self.is_in_values || !is_column && self.locals.is_declared(name) {
            return self.local(name);
        } else if self.is_upsert && !name.contains('.') && self.is_assigned(name) {
            let table = self.table;
            self.reject(&format!(
                "`{name}` is ambiguous here; write `{table}.{name}` for the stored row"
            ));
        }
        self.column(name)
    }
}
