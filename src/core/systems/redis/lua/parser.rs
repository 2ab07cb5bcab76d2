//! Parses a script, and refuses the Lua that the interpreter lacks.

use super::syntax::{Function, KeyArgument, LARGEST, List, LuaScript, Operator, Step, Term, Value};
use super::tokens::{Token, tokens};
use crate::sim::{LineError, instead, list};
use crate::systems::redis::signatures::{SIGNATURES, Signature};
use crate::systems::redis::string::Text;

type Parsed<T> = Result<T, LineError>;

/// How deep blocks and expressions may nest.
const DEEPEST: u32 = 32;
/// Lua's own limit.
const MOST_LOCALS: usize = 200;

const NO_WORDS: &str = "a program has only numbers, so it cannot tell one word from another; return 1 for yes \
    and 0 for no, and test the reply with `if ok`";

const KEYWORDS: &str = "and break do else elseif end false for function if in local nil not or repeat return then true until while";
const GLOBALS: [&str; 6] = ["KEYS", "ARGV", "redis", "tonumber", "tostring", "math"];

/// Each operator with how tightly it binds its left and its right side.
const OPERATORS: [(&str, Operator, u8, u8); 14] = [
    ("or", Operator::Or, 1, 1),
    ("and", Operator::And, 2, 2),
    ("==", Operator::Equal, 3, 3),
    ("~=", Operator::Unequal, 3, 3),
    ("<", Operator::Less, 3, 3),
    ("<=", Operator::LessEqual, 3, 3),
    (">", Operator::Greater, 3, 3),
    (">=", Operator::GreaterEqual, 3, 3),
    ("..", Operator::Join, 5, 4),
    ("+", Operator::Add, 6, 6),
    ("-", Operator::Subtract, 6, 6),
    ("*", Operator::Multiply, 7, 7),
    ("/", Operator::DivideDown, 7, 7),
    ("%", Operator::Remainder, 7, 7),
];
const UNARY: u8 = 8;

/// What to say if the parser stops at one of these tokens.
const UNSUPPORTED: [(&[&str], &str); 8] = [
    (
        &["for", "while", "repeat"],
        "a loop in a script is not simulated; write its rounds out; a loop around `EVAL` lets other clients in between them",
    ),
    (&["function"], "a function is not simulated; write its lines where it is called"),
    (
        &["{", "unpack", "table", "cjson", "cmsgpack"],
        "a table is not simulated; use locals, and return one number",
    ),
    (
        &["string", ":"],
        "the string library is not simulated; there are `..`, `tostring` and `tonumber`",
    ),
    (&["type"], "`type` is not simulated; a missing key is `false`"),
    (&["^"], "`^` is not simulated; multiply"),
    (&["!="], "Lua writes `~=` for unequal"),
    (&["!", "&", "|"], "Lua writes `not`, `and` and `or`"),
];

/// Parses the text between the quotes of `EVAL`. An error's place counts from its start.
pub(in crate::systems::redis) fn parse(text: &str) -> Parsed<LuaScript> {
    let tokens = tokens(text)?;
    let script = LuaScript {
        body: Vec::new(),
        slots: 0,
        calls: Vec::new(),
        returns: false,
        size: tokens.len() as u64,
    };
    let end = text.trim_end().chars().count();
    let mut parser = Parser {
        tokens,
        next: 0,
        end,
        depth: 0,
        locals: Vec::new(),
        divisions: Vec::new(),
        words: Vec::new(),
        script,
    };
    parser.script.body = parser.block()?;
    if parser.next < parser.tokens.len() {
        return Err(parser.expected("the end of the script"));
    } else if let Some(&at) = parser.divisions.first() {
        let message =
            "numbers are whole here, so divide with `math.floor(a / b)` or `math.ceil(a / b)`";
        return Err(LineError { at, message: message.into() });
    }
    Ok(parser.script)
}

struct Parser<'s> {
    tokens: Vec<Token<'s>>,
    next: usize,
    /// The place of an error after the last token.
    end: usize,
    depth: u32,
    /// The locals in scope, each with its slot.
    locals: Vec<(&'s str, usize)>,
    /// The places of the divisions that no function has rounded yet.
    divisions: Vec<usize>,
    /// The slots that can hold a word.
    words: Vec<usize>,
    script: LuaScript,
}

impl<'s> Parser<'s> {
    /// The next word or sign.
    fn peek(&self) -> &'s str {
        self.tokens
            .get(self.next)
            .map_or("", |token| if token.is_string { "'" } else { token.text })
    }

    fn at(&self) -> usize {
        self.tokens.get(self.next).map_or(self.end, |token| token.at)
    }

    fn accept(&mut self, text: &str) -> bool {
        let found = self.peek() == text;
        self.next += usize::from(found);
        found
    }

    fn demand(&mut self, text: &str) -> Parsed<()> {
        if self.accept(text) { Ok(()) } else { Err(self.expected(&format!("`{text}`"))) }
    }

    fn wrong(&self, message: String) -> LineError {
        LineError { at: self.at(), message }
    }

    fn expected(&self, what: &str) -> LineError {
        self.wrong(
            match (self.peek(), UNSUPPORTED.iter().find(|own| own.0.contains(&self.peek()))) {
                (_, Some((_, said))) => (*said).into(),
                ("", _) => format!("the script ends here, expected {what}"),
                ("'", _) => format!("found a string, expected {what}"),
                ("=", _) => format!("found `=`, expected {what}; `==` compares"),
                (found, _) => format!("found `{found}`, expected {what}"),
            },
        )
    }

    fn nested<T>(&mut self, inner: impl FnOnce(&mut Self) -> Parsed<T>) -> Parsed<T> {
        if self.depth == DEEPEST {
            return Err(self.wrong(format!("a script nests at most {DEEPEST} deep")));
        }
        self.depth += 1;
        let parsed = inner(self);
        self.depth -= 1;
        parsed
    }

    fn ends_block(&self) -> bool {
        matches!(self.peek(), "" | "end" | "else" | "elseif")
    }

    fn block(&mut self) -> Parsed<Vec<Step>> {
        let (outer, mut steps) = (self.locals.len(), Vec::new());
        while !self.ends_block() {
            if matches!(steps.last(), Some(Step::Return(_))) {
                return Err(self.expected("the end of the block, after its `return`"));
            }
            steps.push(self.nested(Self::step)?);
            self.accept(";");
        }
        self.locals.truncate(outer);
        Ok(steps)
    }

    fn step(&mut self) -> Parsed<Step> {
        let always = || Term::Constant(Value::Bool(true));
        if self.accept("local") {
            return self.declaration();
        } else if self.accept("return") {
            let is_bare = self.ends_block() || self.peek() == ";";
            self.script.returns |= !is_bare;
            let refusal = self.wrong(NO_WORDS.into());
            let value = if is_bare { Term::Constant(Value::Nil) } else { self.term(0)? };
            return if self.may_be_word(&value) { Err(refusal) } else { Ok(Step::Return(value)) };
        } else if self.accept("do") {
            let block = self.block()?;
            return self.demand("end").map(|()| Step::Choose(vec![(always(), block)]));
        } else if self.accept("if") {
            let mut branches = Vec::new();
            while branches.is_empty() || self.accept("elseif") {
                let condition = self.term(0)?;
                self.demand("then")?;
                branches.push((condition, self.block()?));
            }
            if self.accept("else") {
                branches.push((always(), self.block()?));
            }
            return self.demand("end").map(|()| Step::Choose(branches));
        }
        let wrong = self.expected("`local`, `if`, `return`, an assignment or `redis.call`");
        if !self.is_name() {
            return Err(wrong);
        }
        match self.named()? {
            Term::Local(slot) => {
                self.demand("=")?;
                let value = self.term(0)?;
                Ok(self.set(vec![slot], vec![value]))
            }
            call @ (Term::Command(..) | Term::Function(..)) => Ok(Step::Call(call)),
            _ => Err(wrong),
        }
    }

    fn is_name(&self) -> bool {
        let word = self.peek();
        word.starts_with(|c: char| c.is_ascii_alphabetic() || c == '_')
            && KEYWORDS.split(' ').all(|own| own != word)
    }

    fn declaration(&mut self) -> Parsed<Step> {
        let mut names = Vec::new();
        while names.is_empty() || self.accept(",") {
            if self.script.slots == MOST_LOCALS {
                return Err(self.wrong(format!("a script has at most {MOST_LOCALS} locals")));
            } else if !self.is_name() || GLOBALS.contains(&self.peek()) {
                return Err(self.expected("a new name"));
            }
            names.push((self.peek(), self.script.slots));
            (self.next, self.script.slots) = (self.next + 1, self.script.slots + 1);
        }
        // The values cannot see the new names.
        let values = if self.accept("=") { self.terms()? } else { Vec::new() };
        self.locals.extend(&names);
        Ok(self.set(names.iter().map(|name| name.1).collect(), values))
    }

    fn set(&mut self, slots: Vec<usize>, values: Vec<Term>) -> Step {
        for (slot, value) in slots.iter().zip(&values) {
            if self.may_be_word(value) {
                self.words.push(*slot);
            }
        }
        Step::Set(slots, values)
    }

    /// Whether a term can be a string that is no number.
    fn may_be_word(&self, term: &Term) -> bool {
        match term {
            Term::Constant(Value::Text(text)) => Text::new(text).number().is_none(),
            Term::Local(slot) => self.words.contains(slot),
            Term::Element(List::Keys, _) | Term::Status(_) => true,
            Term::Binary(Operator::And, _, right) => self.may_be_word(right),
            Term::Binary(Operator::Or | Operator::Join, left, right) => {
                self.may_be_word(left) || self.may_be_word(right)
            }
            Term::Function(Function::ToString, terms) => self.may_be_word(&terms[0]),
            _ => false,
        }
    }

    fn terms(&mut self) -> Parsed<Vec<Term>> {
        let mut all = vec![self.term(0)?];
        while self.accept(",") {
            all.push(self.term(0)?);
        }
        Ok(all)
    }

    /// A term whose operators bind more tightly than `outer`.
    fn term(&mut self, outer: u8) -> Parsed<Term> {
        self.nested(|own| {
            let mut left = own.operand()?;
            while let Some(&(sign, operator, _, right)) =
                OPERATORS.iter().find(|op| op.0 == own.peek() && op.2 > outer)
            {
                let at = own.at();
                own.next += 1;
                left = Term::Binary(operator, left.into(), own.term(right)?.into());
                own.divisions.extend((sign == "/").then_some(at));
            }
            Ok(left)
        })
    }

    fn operand(&mut self) -> Parsed<Term> {
        let constant = match self.peek() {
            "nil" => Value::Nil,
            word @ ("true" | "false") => Value::Bool(word == "true"),
            "'" => Value::Text(self.tokens[self.next].text.into()),
            digits if digits.starts_with(|c: char| c.is_ascii_digit()) => {
                let number = digits.parse().ok().filter(|number| *number <= LARGEST);
                Value::Number(
                    number.ok_or_else(|| self.expected("a whole number of at most 15 digits"))?,
                )
            }
            _ => return self.composed(),
        };
        self.next += 1;
        Ok(Term::Constant(constant))
    }

    fn composed(&mut self) -> Parsed<Term> {
        if self.accept("not") {
            return Ok(Term::Not(self.term(UNARY)?.into()));
        } else if self.accept("-") {
            let zero = Term::Constant(Value::Number(0));
            return Ok(Term::Binary(Operator::Subtract, zero.into(), self.term(UNARY)?.into()));
        } else if self.accept("#") {
            return self.list().map(Term::Length).ok_or_else(|| self.expected("`KEYS` or `ARGV`"));
        }
        let term = if self.accept("(") {
            let inner = self.term(0)?;
            self.demand(")").map(|()| inner)?
        } else if self.is_name() {
            self.named()?
        } else {
            return Err(self.expected("a value"));
        };
        let is_field = self.accept(".");
        if !is_field && !self.accept("[") {
            return Ok(term);
        }
        let is_ok = self
            .tokens
            .get(self.next)
            .is_some_and(|own| own.text == "ok" && own.is_string != is_field);
        if !is_ok {
            return Err(self.expected("`ok`, which is the only field here"));
        }
        self.next += 1;
        if !is_field {
            self.demand("]")?;
        }
        Ok(Term::Status(term.into()))
    }

    fn list(&mut self) -> Option<List> {
        self.accept("KEYS")
            .then_some(List::Keys)
            .or_else(|| self.accept("ARGV").then_some(List::Arguments))
    }

    /// A local, an element of a list, or a call.
    fn named(&mut self) -> Parsed<Term> {
        let name = self.peek();
        if let Some(&(_, slot)) = self.locals.iter().rfind(|local| local.0 == name) {
            self.next += 1;
            return Ok(Term::Local(slot));
        } else if let Some(list) = self.list() {
            self.demand("[")?;
            let index = self.term(0)?;
            return self.demand("]").map(|()| Term::Element(list, index.into()));
        } else if UNSUPPORTED.iter().any(|own| own.0.contains(&name)) {
            return Err(self.expected("a value"));
        } else if !GLOBALS.contains(&name) {
            let known =
                instead(name, "names", self.locals.iter().map(|local| local.0).chain(GLOBALS));
            let advice = "declare it with `local`, or pass it after the keys and read `ARGV[1]`";
            return Err(self.wrong(format!("the script has no `{name}`; {advice}{known}")));
        }
        self.next += 1;
        if name.starts_with("to") {
            let function = if name == "tonumber" { Function::ToNumber } else { Function::ToString };
            return Ok(Term::Function(function, vec![self.argument()?]));
        }
        self.demand(".")?;
        let member = self.peek();
        let wrong = self.wrong(format!(
            "`{name}.{member}` is not simulated; there are `redis.call`, `redis.pcall`, `math.floor`, `math.ceil`, `math.min` and `math.max`"
        ));
        self.next += 1;
        match (name, member) {
            ("redis", "call" | "pcall") => self.command(member == "pcall"),
            ("math", "floor" | "ceil") => self.rounded(member == "ceil"),
            ("math", "min" | "max") => {
                self.demand("(")?;
                let (function, terms) = (
                    if member == "min" { Function::Least } else { Function::Greatest },
                    self.terms()?,
                );
                self.demand(")").map(|()| Term::Function(function, terms))
            }
            _ => Err(wrong),
        }
    }

    fn argument(&mut self) -> Parsed<Term> {
        self.demand("(")?;
        let term = self.term(0)?;
        self.demand(")").map(|()| term)
    }

    fn rounded(&mut self, is_up: bool) -> Parsed<Term> {
        let before = self.divisions.len();
        let mut term = self.argument()?;
        // The outermost division was parsed last.
        if let Term::Binary(operator @ Operator::DivideDown, ..) = &mut term
            && self.divisions.len() > before
        {
            *operator = if is_up { Operator::DivideUp } else { Operator::DivideDown };
            self.divisions.pop();
        }
        Ok(Term::Function(Function::Round, vec![term]))
    }

    fn command(&mut self, is_protected: bool) -> Parsed<Term> {
        self.demand("(")?;
        let name = self.tokens.get(self.next).filter(|token| token.is_string);
        let name =
            name.ok_or_else(|| self.expected("the command’s name in quotes, as in `'get'`"))?.text;
        let signature = Signature::of(name).ok_or_else(|| {
            let known = list(SIGNATURES.iter().map(|own| own.name));
            let advice = if name.eq_ignore_ascii_case("time") {
                "pass `now()` as an argument"
            } else {
                &format!("a script can call {known}")
            };
            self.wrong(format!(
                "the command `{}` is not simulated; {advice}",
                name.to_ascii_uppercase()
            ))
        })?;
        self.next += 1;
        self.demand(",")?;
        let arguments = self.terms()?;
        self.demand(")")?;
        self.script.calls.push((signature, key_argument(&arguments[0])));
        Ok(Term::Command(signature, arguments, is_protected))
    }
}

fn key_argument(term: &Term) -> KeyArgument {
    match term {
        Term::Constant(Value::Text(name)) => KeyArgument::Named(name.clone()),
        Term::Element(List::Keys, index) if let Term::Constant(Value::Number(number)) = **index => {
            KeyArgument::Given(number)
        }
        _ => KeyArgument::Computed,
    }
}
