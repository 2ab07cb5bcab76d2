//! Parses an edit. The keyword selects a row of the fault table, and the row's form gives the syntax.

use super::{Edit, EditArgument, EditTarget, Ways, When};
use crate::run::fault_spec::{EditForm, FaultSpec};
use crate::run::fault_table::FAULTS;
use crate::sim::{Halt, LineError, Micros, Ratio, Scanner, instead, meant};

/// The largest clock step: a year, in microseconds.
pub const MOST_STEP: i64 = 366 * 24 * 60 * 60 * 1_000_000;

/// A parse error in an edit.
pub type EditError = LineError;

/// The hint for a line that begins with an unknown word.
const FIRST_WORDS: &str =
    "`at`, `pause`, `suspend`, `freeze`, `set`, `send`, `drop`, `delay` or `duplicate`";

/// Parses one edit. `nodes` lists the valid node ids.
///
/// # Errors
/// Reports the found and the expected text. For an unknown name, the error lists the valid names.
pub fn parse_edit(text: &str, nodes: &[&str]) -> Result<Edit, EditError> {
    let mut parser = EditParser { s: Scanner::new(text), nodes };
    let edit = parser.edit()?;
    parser.s.end()?;
    Ok(edit)
}

/// The row of a keyword. `crash` is an alias of `kill`.
fn row(word: &str) -> Option<&'static FaultSpec> {
    let word = if word == "crash" { "kill" } else { word };
    FAULTS.iter().find(|fault| fault.word == word)
}

/// The keywords that may follow `at TIME`.
fn timed_words() -> Vec<&'static str> {
    FAULTS.iter().filter(|fault| !fault.form.names_message()).map(|fault| fault.word).collect()
}

struct EditParser<'a> {
    s: Scanner<'a>,
    nodes: &'a [&'a str],
}

impl EditParser<'_> {
    fn edit(&mut self) -> Result<Edit, EditError> {
        let at = if self.s.accept("at") { Some(self.s.duration()?) } else { None };
        let fault = if at.is_some() { self.timed_fault() } else { self.untimed_fault() }?;
        self.s.take("a keyword")?;
        let target = self.target(fault.form)?;
        let argument = self.argument(fault.form, &target)?;
        let when = match (at, fault.form) {
            (Some(at), _) => When::At(at),
            (None, EditForm::Stop(_) | EditForm::Crash(_)) => self.trigger()?,
            (None, _) => When::Untimed,
        };
        let lasts = self.duration(fault.form)?;
        Ok(Edit { fault, target, argument, when, lasts })
    }

    /// Looks up the keyword after `at TIME`.
    fn timed_fault(&self) -> Result<&'static FaultSpec, EditError> {
        row(self.s.peek_text())
            .filter(|fault| !fault.form.names_message())
            .ok_or_else(|| self.s.expected_one("what happens then", &timed_words()))
    }

    /// Looks up the keyword at the start of the line.
    fn untimed_fault(&self) -> Result<&'static FaultSpec, EditError> {
        let word = self.s.peek_text();
        let Some(fault) = row(word) else {
            let mut error = self.s.expected(FIRST_WORDS);
            error.message += &meant(word, timed_words().iter().copied());
            return Err(error);
        };
        match fault.form {
            EditForm::Stop(_) | EditForm::Crash(_) | EditForm::Setting | EditForm::Token => {
                Ok(fault)
            }
            form if form.names_message() => Ok(fault),
            _ => Err(self.s.expected(&format!("a time before it, such as `at 3s {word} …`"))),
        }
    }

    fn target(&mut self, form: EditForm) -> Result<EditTarget, EditError> {
        match form {
            EditForm::Stop(how) => self.process_or_task(how),
            EditForm::Links(_) | EditForm::LinksFor(_) => self.ways().map(EditTarget::Links),
            EditForm::Setting => {
                self.word("a setting such as `resource.check`").map(EditTarget::Setting)
            }
            form if form.names_message() => self.message(),
            _ => self.node().map(EditTarget::Node),
        }
    }

    fn argument(&mut self, form: EditForm, target: &EditTarget) -> Result<EditArgument, EditError> {
        Ok(match (form, target) {
            (EditForm::NodeStep(_), _) => EditArgument::Step(self.step()?),
            (EditForm::NodeRate(_), _) => EditArgument::Rate(self.rate()?),
            (EditForm::FailOver, _) => EditArgument::Successor(self.successor(target.node())?),
            (EditForm::Terminate, _) => EditArgument::Client(self.node()?),
            (EditForm::Evict, _) => EditArgument::Lock(self.word("the name of a lock")?),
            (EditForm::Token, _) => EditArgument::Token(self.s.whole("a token, a whole number")?),
            (_, EditTarget::Setting(key)) => EditArgument::Value(self.value(key)?),
            _ => EditArgument::None,
        })
    }

    /// Parses the trigger after the target of a stop or crash: `at 3s`, `before write#1`.
    fn trigger(&mut self) -> Result<When, EditError> {
        if self.s.accept("at") {
            return Ok(When::At(self.s.duration()?));
        }
        if !self.s.accept("before") {
            return Err(self.s.expected("when, such as `at 3s` or `before write#1`"));
        }
        let word = self.word("a word of the program such as `write`")?;
        if !self.s.accept("#") {
            return Err(self.missing_ordinal(&word));
        }
        Ok(When::Before(word, self.ordinal()?))
    }

    /// Parses `for 3s` or `by 3s`, if the form takes it.
    fn duration(&mut self, form: EditForm) -> Result<Option<Micros>, EditError> {
        match form.duration_word() {
            Some(word) if form.needs_duration() || self.s.peek_text() == word => {
                self.s.demand(word)?;
                self.s.duration().map(Some)
            }
            _ => Ok(None),
        }
    }

    /// Parses a stop's target: `client-a`, `client-a.heartbeat`.
    fn process_or_task(&mut self, how: Halt) -> Result<EditTarget, EditError> {
        let parts = self.s.peek_text().split_once('.');
        let Some((node, task)) = parts.filter(|(node, _)| self.nodes.contains(node)) else {
            return self.node().map(EditTarget::Node);
        };
        if how != Halt::Pause {
            let what = format!("`{node}`: only `pause` can stop one task of a process");
            return Err(self.s.expected(&what));
        }
        self.s.take("a task")?;
        Ok(EditTarget::Task(node.into(), task.into()))
    }

    /// Parses the server that replaces `from`: `to NODE`.
    fn successor(&mut self, from: &str) -> Result<String, EditError> {
        self.s.demand("to")?;
        match self.s.peek() {
            Some(token) if token.text == from => {
                Err(self.s.wrong(token, "found the same node twice, expected two".into()))
            }
            _ => self.node(),
        }
    }

    fn word(&mut self, expected: &str) -> Result<String, EditError> {
        Ok(self.s.take(expected)?.text.into())
    }

    /// The error for an instruction name without its `#n`. The message suggests the corrected line.
    fn missing_ordinal(&self, word: &str) -> EditError {
        let (line, after) = (self.s.line(), self.s.rest());
        let before = &line[..line.len() - after.len()];
        let mended = format!("{}#1 {after}", before.trim_end());
        let first = format!("which `{word}` it is, by its number: `{}`", mended.trim_end());
        self.s.expected(&first)
    }

    /// Parses a clock step: `+8s`, `-500ms`.
    fn step(&mut self) -> Result<i64, EditError> {
        let forward = self.s.accept("+");
        if !forward && !self.s.accept("-") {
            return Err(self.s.expected("a signed duration, such as `+8s` or `-8s`"));
        }
        let token = self.s.peek();
        let span = i64::try_from(self.s.duration()?.0).unwrap_or(i64::MAX);
        match token {
            Some(token) if span > MOST_STEP => {
                let message = format!("found `{}`, expected at most a year", token.text);
                Err(self.s.wrong(token, message))
            }
            _ => Ok(if forward { span } else { -span }),
        }
    }

    /// Parses a clock rate: `4/5`, `2`.
    fn rate(&mut self) -> Result<Ratio, EditError> {
        let wanted =
            "a fraction from `1/1000` to `1000` such as `4/5`; use `freeze` to stop a clock";
        let token = self.s.peek().ok_or_else(|| self.s.expected(wanted))?;
        let num = self.s.number(wanted)?;
        let den = if self.s.accept("/") { self.s.number(wanted)? } else { 1 };
        let near = |a: u32, b: u32| u64::from(a) <= 1_000 * u64::from(b);
        if num == 0 || den == 0 || !near(num, den) || !near(den, num) {
            let message = format!("found `{num}/{den}`, expected {wanted}");
            return Err(self.s.wrong(token, message));
        }
        Ok(Ratio { num, den })
    }

    /// Parses a setting's value. The error corrects the syntax of other tools, such as `= 5`.
    fn value(&mut self, key: &str) -> Result<String, EditError> {
        // A client may be called `to`.
        let to = self.s.peek_text() == "to" && !self.s.peek_second().is_empty();
        if to || ["=", ":", "\"", "'"].contains(&self.s.peek_text()) {
            let rest = self.s.rest();
            let value = rest.strip_prefix("to ").unwrap_or(rest);
            let value = value.trim_matches(['=', ':', '"', '\'', ' ']);
            return Err(self.s.expected(&format!("its value: `set {key} {value}`")));
        }
        self.word("a value")
    }

    fn node(&mut self) -> Result<String, EditError> {
        let token = self.s.peek().ok_or_else(|| self.s.expected("the id of a node"))?;
        if token.text == "{" {
            return Err(self.s.expected("one node; a cut between groups is `{a b}|{c d}`"));
        }
        if !self.nodes.contains(&token.text) {
            let known = instead(token.text, "nodes", self.nodes.iter().copied());
            let message = format!("no node `{}`{known}", token.text);
            return Err(self.s.wrong(token, message));
        }
        self.s.take("a node")?;
        Ok(token.text.to_string())
    }

    fn ordinal(&mut self) -> Result<u32, EditError> {
        if self.s.peek_text() == "0" {
            return Err(self.s.expected("a number from 1"));
        }
        self.s.number("a number from 1")
    }

    fn message(&mut self) -> Result<EditTarget, EditError> {
        let from = self.node()?;
        self.s.demand(">")?;
        let to = self.node()?;
        self.s.demand("#")?;
        Ok(EditTarget::Message(from, to, self.ordinal()?))
    }

    fn ways(&mut self) -> Result<Ways, EditError> {
        let first = self.s.peek();
        let ways = if self.s.peek_text() == "{" {
            let left = self.group()?;
            if !self.s.accept("|") {
                return Err(self.s.expected("`|` and a second group, as in `{a b}|{c d}`"));
            }
            Ways::Groups(left, self.group()?)
        } else {
            let from = self.node()?;
            if self.s.accept(">") {
                Ways::OneWay(from, self.node()?)
            } else {
                Ways::Between(from, self.node()?)
            }
        };
        match (ways.pairs().iter().any(|(a, b)| a == b), first) {
            (true, Some(token)) => {
                Err(self.s.wrong(token, "found a node on both sides, expected two nodes".into()))
            }
            _ => Ok(ways),
        }
    }

    fn group(&mut self) -> Result<Vec<String>, EditError> {
        self.s.demand("{")?;
        let mut nodes = vec![self.node()?];
        while !self.s.accept("}") {
            self.s.accept(",");
            nodes.push(self.node()?);
        }
        Ok(nodes)
    }
}
