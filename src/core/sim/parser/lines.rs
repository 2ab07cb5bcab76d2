//! Parses a program line by line, within its limits.

use super::blocks::MOST_NESTED;
use super::computations::is_assignment;
use super::labels::exception_clause;
use super::state::{Given, Mistake, Parsed, Parser, Scope, Spawned, Word};
use super::statements::{LONGEST_LINE, Language, Statement, exclusive_or, is_too_long};
use crate::sim::expr::{CLOCK, DICE, Expr, is_random};
use crate::sim::program::{Instr, Line, LocalNames, Origin, local_name};
use crate::sim::scanner::{LineError, Scanner};

/// How many lines one program may have.
pub const MOST_LINES: usize = 400;
/// How many instructions a program may become, with its conditions and given steps written out.
pub const MOST_INSTRUCTIONS: usize = 800;

/// Parses a task and the tasks that it spawns. They can run only if there is no mistake.
pub(crate) fn parse_task<'p, Op>(
    source: &'p [String],
    given: Given<'p>,
    names: &'p mut LocalNames,
    word: &'p mut Word<'p, Op>,
) -> (Vec<Line<Op>>, Vec<Spawned<Op>>, Vec<Mistake>) {
    let mut parser = Parser {
        source,
        given,
        names,
        word,
        line: 0,
        joined: None,
        clock: None,
        dice: None,
        timed: Vec::new(),
        call: None,
        code: Vec::new(),
        emitted: 0,
        targets: Vec::new(),
        scope: Scope::default(),
        blocks: Vec::new(),
        suspect: None,
        spawned: Vec::new(),
        mistakes: Vec::new(),
    };
    // A restart clears the locals, and any task may be the first to run.
    for (place, (_, value)) in given.inputs.iter().enumerate() {
        parser.emit(Instr::Let(place, Expr::Const(*value)));
        parser.code[place].text.clear();
        parser.names.set_origin(place, Origin::Fixed);
    }
    parser.lines(source);
    (parser.take_task(0), parser.spawned, parser.mistakes)
}

/// Whether a line has `random(…)` with a range.
fn draws(s: &Scanner<'_>) -> bool {
    let mut s = s.clone();
    while let Ok(token) = s.take("") {
        if s.peek_text() == "(" && s.peek_second() != ")" && is_random(token.text) {
            return true;
        }
    }
    false
}

/// Chinese and Japanese keyboards type `（` for `(`. The two look alike, so any other message misleads.
fn full_width_sign(line: &str) -> Option<LineError> {
    line.chars().enumerate().find_map(|(at, wide)| {
        let message = format!("found the full-width `{wide}`, expected `{}`", narrow_form(wide)?);
        Some(LineError { at, message })
    })
}

/// A character that pasted text brings along, and that no editor shows.
fn invisible(line: &str, is: fn(char) -> bool, remedy: &str) -> Option<LineError> {
    let (at, found) = line.chars().enumerate().find(|(_, c)| is(*c))?;
    let message = format!("found the invisible character U+{:04X}; {remedy}", u32::from(found));
    Some(LineError { at, message })
}

fn has_no_width(c: char) -> bool {
    matches!(c, '\u{ad}' | '\u{200b}'..='\u{200f}' | '\u{202a}'..='\u{202e}' | '\u{2060}'..='\u{2069}' | '\u{feff}')
}

/// Some programs show a new line here. After a comment, its code would be lost.
fn hidden_break(line: &str) -> Option<LineError> {
    let is_break = |c| matches!(c, '\u{85}' | '\u{2028}' | '\u{2029}');
    invisible(line.trim_end(), is_break, "replace each one with an ordinary line break")
}

/// The ASCII character of a full-width one, such as `(` for `（`.
pub fn narrow_form(wide: char) -> Option<char> {
    let offset = u32::from('！') - u32::from('!');
    ('！'..='～').contains(&wide).then(|| char::from_u32(u32::from(wide) - offset))?
}

impl<Op> Parser<'_, Op> {
    /// Parses the lines of a task or a given step.
    pub(super) fn lines(&mut self, lines: &[String]) {
        if lines.len() > MOST_LINES {
            return self.refuse(MOST_LINES, "a program has", MOST_LINES, "lines");
        }
        if let Some(line) = lines.iter().position(|line| is_too_long(line)) {
            return self.refuse(line, "a line has", LONGEST_LINE, "characters");
        }
        if let Some((line, error)) =
            lines.iter().enumerate().find_map(|(index, line)| Some((index, hidden_break(line)?)))
        {
            return self.report(line, error);
        }
        let outer = self.open_scope();
        let statements = (self.given.cut)(lines);
        for statement in &statements {
            let line = statement.lines.start;
            if is_too_long(&statement.code) {
                return self.refuse(line, "a statement has", LONGEST_LINE, "characters");
            }
            // The instructions of a given step have the text of their call.
            if self.call.is_none() {
                let is_alone =
                    || statements.iter().filter(|own| own.lines == statement.lines).count() == 1;
                let is_joined = statement.language != Language::Own && is_alone();
                self.joined = is_joined.then(|| statement.code.replace('\n', " "));
            }
            self.statement(statement);
            for line in statement.lines.clone().filter(|_| statement.language == Language::Sql) {
                exclusive_or(&lines[line]).into_iter().for_each(|error| self.report(line, error));
            }
            if self.blocks.len() > MOST_NESTED {
                return self.refuse(line, "blocks nest", MOST_NESTED, "deep");
            }
            if self.emitted > MOST_INSTRUCTIONS {
                // The calling line gets the error.
                if self.call.is_some() {
                    self.blocks.clear();
                    self.scope.gotos.clear();
                    break;
                }
                let what = "with its conditions and steps written out, a program has";
                return self.refuse(line, what, MOST_INSTRUCTIONS, "instructions");
            }
        }
        self.close_forgotten(0);
        self.close_scope(outer);
    }

    fn statement(&mut self, statement: &Statement<'_>) {
        let Statement { lines, code, language } = statement;
        let mut s = Scanner::new(code);
        self.line = lines.start;
        let reads_clock = *language != Language::Sql && self.reads_clock(&s);
        let clock = reads_clock.then(|| self.names.local(CLOCK));
        let dice = (*language != Language::Sql && draws(&s)).then(|| self.names.local(DICE));
        clock.into_iter().for_each(|place| self.names.set_origin(place, Origin::Clock));
        dice.into_iter().for_each(|place| self.names.set_origin(place, Origin::Fixed));
        let outer = (self.clock, self.dice);
        (self.clock, self.dice) = (clock, dice);
        if let Err(error) = self.one_line(&mut s, *language) {
            let cause =
                full_width_sign(code).or_else(|| invisible(code, has_no_width, "delete it"));
            let cause = cause.or_else(|| self.misplaced_step(&s));
            let is_unknown_name = cause.is_none() && s.is_unknown_name(&error);
            let (line, error) = statement.locate(cause.unwrap_or(error));
            self.report_as(line, error, is_unknown_name);
            self.declare_locals(code);
        }
        (self.clock, self.dice) = outer;
        clock.into_iter().chain(dice).for_each(|place| self.names.locals[place].clear());
    }

    /// Whether a line has `now()`, or `now` while no local has that name. A step can have it too.
    fn reads_clock(&self, s: &Scanner<'_>) -> bool {
        if !s.line().contains("now") || self.given.steps.iter().any(|step| step.name == "now") {
            return false;
        }
        let (mut s, is_local) = (s.clone(), self.names.locals.iter().any(|name| name == "now"));
        while let Ok(token) = s.take("") {
            if token.text == "now" && (!is_local || s.peek_text() == "(") {
                return true;
            }
        }
        false
    }

    fn refuse(&mut self, line: usize, what: &str, most: usize, unit: &str) {
        self.report(line, LineError { at: 0, message: format!("{what} at most {most} {unit}") });
    }

    fn one_line(&mut self, s: &mut Scanner<'_>, language: Language) -> Parsed {
        let Some(first) = s.peek().filter(|first| first.text != "#") else {
            self.emit(Instr::Nop);
            return Ok(());
        };
        self.names.lowest_set = None;
        let start = s.clone();
        s.accept(first.text);
        if let Some(error) = exception_clause(&start) {
            return Err(error);
        } else if s.accept(":") {
            self.label(first, s)?;
        } else if is_assignment(s) {
            *s = start;
            self.bare_assignment(first, s)?;
        } else if !self.control(first, s)? {
            *s = start;
            self.plain(s)?;
        }
        if let Some((name, _)) = self.names.lowest_set.and_then(|at| self.given.inputs.get(at)) {
            let message = format!("`{name}` is an input, which cannot change; choose another name");
            return Err(s.wrong(first, message));
        }
        if language == Language::Sql {
            s.accept(";");
        }
        s.end()
    }

    fn plain(&mut self, s: &mut Scanner<'_>) -> Parsed {
        if s.accept("work") {
            self.wait(s, "work", Instr::Work)
        } else if s.accept("sleep") {
            self.wait(s, "sleep", Instr::Sleep)
        } else if s.peek_second() == "(" {
            self.call_step(s, None)
        } else if s.accept("let") {
            self.assignment(s)
        } else {
            let call = (self.word)(s, self.names)?;
            self.emit(Instr::Call(call));
            Ok(())
        }
    }

    /// Declares the local that a faulty line would have set, so that later lines can use it.
    fn declare_locals(&mut self, text: &str) {
        let mut s = Scanner::new(text);
        let mut local = local_name(&mut s.clone()).ok().filter(|_| s.peek_second() == "=");
        while let Ok(word) = s.take("") {
            if ["let", "read", "as"].contains(&word.text) {
                s.accept("(");
                local = local_name(&mut s).ok().or(local);
            }
        }
        if let Some(local) = local {
            self.names.local(local);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::sim::one_per_line;
    use crate::sim::program::Outcome;

    fn read(lines: &[&str]) -> Result<Vec<Line<String>>, (usize, LineError)> {
        let lines: Vec<String> = lines.iter().map(|l| l.to_string()).collect();
        let mut names = LocalNames::of_tasks(vec!["main".into()]);
        let given = Given { cut: one_per_line, inputs: &[], steps: &[], cells: &[] };
        let (code, _, mistakes) = parse_task(&lines, given, &mut names, &mut |s, _| {
            let token = s.take("a word")?;
            if token.text == "knock" {
                Ok("knock".into())
            } else {
                Err(s.wrong(token, "no".into()))
            }
        });
        mistakes.into_iter().next().map_or(Ok(code), |first| Err((first.line, first.error)))
    }

    #[test]
    fn labels_and_loops_resolve_to_lines() {
        let program =
            read(&["again:", "knock", "if not ok goto again", "repeat 3", "break", "end", "# (1)"])
                .unwrap();
        assert!(matches!(program[2].instr, Instr::OnOutcome(Outcome::Ok, true, 0)));
        assert!(matches!(program[3].instr, Instr::Repeat { counter: 0, times: 3, end: 5 }));
        assert!(matches!(program[4].instr, Instr::Break { counter: 0, end: 5 }));
        assert!(matches!(program[5].instr, Instr::Again(3)));
    }

    #[test]
    fn errors_say_where_and_what_was_expected() {
        let error = |lines: &[&str]| read(lines).unwrap_err();
        let (line, e) = error(&["knock", "work -3s"]);
        assert_eq!((line, e.at), (1, 5));
        assert!(e.message.contains("expected a duration"), "{e}");
        assert!(error(&["goto nowhere"]).1.message.contains("the labels are none"));
        assert!(error(&["loop"]).1.message.contains("no `end`"));
        assert!(error(&["end"]).1.message.contains("without a `loop`"));
        assert!(error(&["knock twice"]).1.message.contains("expected the end of the line"));
    }
}
