//! Parses the lines that open, close and leave blocks.
//!
//! A faulty line still opens or closes its block, so that one mistake gives one error.

use super::state::{Block, Parsed, Parser, Spawned, Target};
use super::statements::is_too_long;
use crate::sim::expr::Expr;
use crate::sim::program::Instr;
use crate::sim::scanner::{Lexeme, LineError, Scanner};
use crate::sim::suggestions::list;

/// How deep blocks may nest.
pub const MOST_NESTED: usize = 32;

/// The maximum iteration count of a `repeat`.
const MOST_TIMES: u32 = 1_000_000;

/// The words that can follow a condition on its line.
const JUMPS: [&str; 4] = ["goto", "break", "continue", "stop"];

/// The name of the first task whose `spawn` has none. Further ones add a number.
pub(crate) const UNNAMED_TASK: &str = "background";

/// The task that a line `spawn NAME` defines. The name is empty if the line has none.
pub(crate) fn spawned_name(line: &str) -> Option<&str> {
    if !line.trim_start().starts_with("spawn") || is_too_long(line) {
        return None;
    }
    let s = Scanner::new(line);
    let name = if s.peek_second() == "#" { "" } else { s.peek_second() };
    let is_name = name.is_empty() || name.starts_with(char::is_alphabetic);
    (s.peek_text() == "spawn" && is_name).then_some(name)
}

impl<Op> Parser<'_, Op> {
    /// Parses the rest of a line after `first`. Returns false if that word is no control flow.
    pub(super) fn control(&mut self, first: Lexeme<'_>, s: &mut Scanner<'_>) -> Parsed<bool> {
        match first.text {
            "if" => self.branch(first, s)?,
            "else" => self.otherwise(first, s)?,
            "while" => {
                let (_, exit) = self.open("while", first);
                let is_word = s.rest().contains(char::is_alphabetic);
                match self.condition(s)? {
                    // Without a jump, the judge knows that only `break` leaves `while true`.
                    Expr::Const(1) if is_word => self.emit(Instr::Nop),
                    condition => self.jump(condition, false, exit),
                }
            }
            "loop" | "repeat" => self.repeat(first, s)?,
            "until" => self.until(first, s)?,
            "spawn" => self.spawn(first, s)?,
            "end" => {
                let message = "`end` without a `loop`, `repeat`, `while`, `if` or `spawn` above \
                               it; an `if` that ends in a jump needs no `end`";
                let block = self.blocks.pop().ok_or_else(|| s.wrong(first, message.into()))?;
                if first.at < block.indent {
                    self.suspect.get_or_insert((block.word, block.line, block.indent));
                }
                self.close(block);
            }
            "stop" if s.peek().is_some() => self.stop_task(s)?,
            "stop" if self.call.is_none() => self.emit(Instr::Stop(None)),
            word if JUMPS.contains(&word) => {
                let to = self.destination(first, s)?;
                let left = self.blocks.iter().find(|block| block.exit == to);
                let head = left.and_then(|block| self.code.get(block.head));
                self.emit(match head.map(|line| &line.instr) {
                    Some(&Instr::Repeat { counter, end, .. }) => Instr::Break { counter, end },
                    _ => Instr::Goto(to),
                });
            }
            _ => return Ok(false),
        }
        Ok(true)
    }

    /// Returns the new block's targets `next` and `exit`.
    fn open(&mut self, word: &'static str, first: Lexeme<'_>) -> (Target, Target) {
        let (next, exit) = (self.target(), self.target());
        let (line, indent, head) = (self.line, first.at, self.code.len());
        self.blocks.push(Block { word, line, indent, head, next: Some(next), exit, outer: None });
        (next, exit)
    }

    fn close(&mut self, block: Block<Op>) {
        if let Some((task, code, scope)) = block.outer {
            self.close_scope(scope);
            let body = block.line + 1..self.line;
            let lines = self.take_task(body.start);
            self.spawned.push(Spawned { task, body, lines });
            self.code = code;
        }
        // `continue` passes the end of a `repeat`, which keeps the count.
        if let ("if" | "repeat", Some(next)) = (block.word, block.next) {
            self.place(next);
        }
        self.emit(match (block.word, block.next) {
            ("loop" | "repeat", _) => Instr::Again(block.head),
            ("while", Some(head)) => Instr::Goto(head),
            _ => Instr::Nop,
        });
        self.place(block.exit);
    }

    /// Reports and closes all but the outermost `depth` blocks.
    pub(super) fn close_forgotten(&mut self, depth: usize) {
        while self.blocks.len() > depth
            && let Some(block) = self.blocks.pop()
        {
            let inner = self.suspect.take().filter(|suspect| suspect.1 > block.line);
            let (word, line, at) = inner.unwrap_or((block.word, block.line, block.indent));
            let message = format!("this `{word}` has no `end`; add `end` below its last line");
            self.report(line, LineError { at, message });
            self.close(block);
        }
    }

    /// Takes the innermost block with one of these words. The blocks inside it lack their `end`.
    fn innermost(&mut self, words: &[&str]) -> Option<Block<Op>> {
        let depth = self.blocks.iter().rposition(|block| words.contains(&block.word))?;
        self.close_forgotten(depth + 1);
        self.blocks.pop()
    }

    fn branch(&mut self, first: Lexeme<'_>, s: &mut Scanner<'_>) -> Parsed {
        let condition = self.condition(s);
        let Some(word) = s.peek().filter(|word| JUMPS.contains(&word.text)) else {
            // After a mistake, only the rest of the line tells whether a block was meant.
            let has_instruction = condition.is_ok()
                && s.peek_text().starts_with(char::is_alphabetic)
                && !["then", "do", "begin"].contains(&s.peek_text());
            if !has_instruction && !s.rest().split_whitespace().any(|word| JUMPS.contains(&word)) {
                let (next, _) = self.open("if", first);
                self.jump(condition.clone()?, false, next);
            }
            condition?;
            if matches!(s.peek_text(), "" | "=") {
                return s.end();
            }
            return Err(s.expected(
                "the end of the line, `break`, `continue`, `stop` or `goto`; other instructions \
                 go on the lines between `if` and `end`",
            ));
        };
        let condition = condition?;
        s.accept(word.text);
        if word.text == "stop" && s.peek().is_some() {
            let past = self.target();
            self.jump(condition, false, past);
            self.stop_task(s)?;
            self.place(past);
        } else {
            let to = self.destination(word, s)?;
            self.jump(condition, true, to);
        }
        Ok(())
    }

    fn otherwise(&mut self, first: Lexeme<'_>, s: &mut Scanner<'_>) -> Parsed {
        let Some(mut block) = self.innermost(&["if"]) else {
            self.open("if", first);
            let message = "`else` without an open `if`; write `if CONDITION`, `else` and then one \
                           `end`, each on its own line";
            return Err(s.wrong(first, message.into()));
        };
        let next = s.accept("if").then(|| self.target());
        let previous = std::mem::replace(&mut block.next, next);
        self.emit(Instr::Goto(block.exit));
        self.blocks.push(block);
        let message = "this `if` already has its `else`; make the earlier one `else if CONDITION`";
        self.place(previous.ok_or_else(|| s.wrong(first, message.into()))?);
        if let Some(next) = next {
            self.jump(self.condition(s)?, false, next);
        }
        Ok(())
    }

    fn repeat(&mut self, first: Lexeme<'_>, s: &mut Scanner<'_>) -> Parsed {
        let is_endless = first.text == "loop";
        let (_, end) = self.open(if is_endless { "loop" } else { "repeat" }, first);
        let times = if is_endless { u32::MAX } else { s.number("the number of repetitions")? };
        if !is_endless && times > MOST_TIMES {
            return Err(s.expected("at most 1000000 times; use `loop` to repeat forever"));
        }
        self.emit(Instr::Repeat { counter: self.names.counters, times, end });
        self.names.counters += 1;
        Ok(())
    }

    fn until(&mut self, first: Lexeme<'_>, s: &mut Scanner<'_>) -> Parsed {
        let message = "`until` without an open `loop`; write `loop` above the lines to repeat, and \
                       `until` in place of its `end`";
        let block = self.innermost(&["loop", "repeat"]);
        let block = block.ok_or_else(|| s.wrong(first, message.into()))?;
        let condition = self.condition(s)?;
        let ("loop", Some(head)) = (block.word, block.next) else {
            self.jump(condition, true, block.exit);
            self.close(block);
            return Ok(());
        };
        // This loop counts nothing, so plain jumps tell the judge its exact paths.
        self.code[block.head].instr = Instr::Nop;
        for line in &mut self.code[block.head..] {
            if matches!(line.instr, Instr::Break { end, .. } if end == block.exit) {
                line.instr = Instr::Goto(block.exit);
            }
        }
        self.jump(condition, false, head);
        self.place(block.exit);
        Ok(())
    }

    fn spawn(&mut self, first: Lexeme<'_>, s: &mut Scanner<'_>) -> Parsed {
        let is_inner = self.call.is_some() || self.blocks.iter().any(|block| block.word == "spawn");
        let depth = self.blocks.len();
        self.open("spawn", first);
        if is_inner {
            let message =
                "a `spawn` block or a given step cannot start a task; move this block out";
            return Err(s.wrong(first, message.into()));
        }
        let task = match s.peek() {
            Some(name) => self.names.tasks.iter().position(|task| task == name.text),
            None => self.next_unnamed_task(),
        };
        let task = task.ok_or_else(|| s.expected("a name, as in `spawn heartbeat`"))?;
        let name = s.take("a name").unwrap_or(first);
        let Some(place) = self.names.unspawned.iter().position(|own| *own == task) else {
            let message = format!("there is already a task `{}`; choose another name", name.text);
            return Err(s.wrong(name, message));
        };
        self.names.unspawned.swap_remove(place);
        self.emit(Instr::Spawn(task));
        self.blocks[depth].outer = Some((task, std::mem::take(&mut self.code), self.open_scope()));
        Ok(())
    }

    fn next_unnamed_task(&self) -> Option<usize> {
        let is_unnamed = |task: &usize| {
            let name = &*self.names.tasks[*task];
            name.starts_with(UNNAMED_TASK)
                && self.source.iter().all(|line| spawned_name(line) != Some(name))
        };
        self.names.unspawned.iter().copied().filter(is_unnamed).min()
    }

    fn stop_task(&mut self, s: &mut Scanner<'_>) -> Parsed {
        let (name, tasks) = (s.take("a task")?, &self.names.tasks);
        let task = tasks.iter().position(|task| task == name.text).ok_or_else(|| {
            let known = list(tasks.iter().map(String::as_str));
            s.wrong(name, format!("no task `{}`; the tasks are {known}", name.text))
        })?;
        self.emit(Instr::Stop(Some(task)));
        Ok(())
    }

    /// Where one of the [`JUMPS`] goes.
    fn destination(&mut self, word: Lexeme<'_>, s: &mut Scanner<'_>) -> Parsed<Target> {
        let inner = self.blocks.iter().rfind(|block| block.word != "if");
        match (word.text, inner.filter(|block| block.word != "spawn")) {
            ("goto", _) => {
                let (label, target) = (s.take("the name of a label")?, self.target());
                self.scope.gotos.push((label.text.into(), target, self.line, label.at));
                Ok(target)
            }
            ("stop", _) => Ok(self.scope.end),
            ("break", Some(block)) => Ok(block.exit),
            (_, Some(Block { next: Some(next), .. })) => Ok(*next),
            (text, _) => {
                let message = format!("`{text}` works only inside a loop; `stop` ends the task");
                Err(s.wrong(word, message))
            }
        }
    }
}
