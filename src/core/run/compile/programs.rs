//! Compiles the client programs of a scenario line by line, and reports errors with their
//! positions.

use std::rc::Rc;

use super::builder::{Builder, place_of};
use crate::run::names::Names;
use crate::run::scenario::ClientSpec;
use crate::sim::{self, Instr, Scanner, Task, Trigger, local_name};
use crate::systems::{Op, OwnWord, Vocabulary, link_origins, link_writes, parse_word};

/// The tasks and the local names of each node.
pub(super) type Programs = Vec<(Rc<Vec<Task<Op>>>, sim::LocalNames)>;

impl Builder<'_> {
    pub(super) fn programs(
        &mut self,
        names: &mut Names,
        vocabulary: &mut Vocabulary,
        own_words: &[OwnWord],
    ) -> Programs {
        let scenario = self.scenario;
        let mut programs = Vec::new();
        for (id, client) in &scenario.clients {
            let (tasks, locals) = self.program(id, client, vocabulary, own_words);
            names.tasks.push(tasks.iter().map(|t| t.name.clone()).collect());
            let lines = |t: &Task<Op>| t.lines.iter().map(|l| l.text.clone()).collect();
            names.programs.push(tasks.iter().map(lines).collect());
            names.locals.push(locals.locals.clone());
            programs.push((Rc::new(tasks), locals));
        }
        for _ in programs.len()..names.nodes.len() {
            names.tasks.push(Vec::new());
            names.programs.push(Vec::new());
            names.locals.push(Vec::new());
            programs.push((Rc::new(Vec::new()), sim::LocalNames::default()));
        }
        if self.errors.is_empty() {
            self.check_claims(&programs, vocabulary);
        }
        programs
    }

    /// Rejects a claim on a lock that guards no cell, because no resource would receive it.
    fn check_claims(&mut self, programs: &Programs, vocabulary: &Vocabulary) {
        let (scenario, locked) = (self.scenario, vocabulary.locked());
        for ((id, client), (tasks, _)) in scenario.clients.iter().zip(programs) {
            let main = [vec!["program"]].into_iter();
            let others = client.tasks.keys().map(|name| vec!["tasks", name.as_str()]);
            let handlers = client.on.keys().map(|name| vec!["on", name.as_str()]);
            for (task, tail) in tasks.iter().zip(main.chain(others).chain(handlers)) {
                for (number, line) in task.lines.iter().enumerate() {
                    let Instr::Call(Op::Claim { lock, .. }) = &line.instr else { continue };
                    if locked.iter().any(|l| l.0 == *lock) {
                        continue;
                    }
                    let name = vocabulary.locks.get(usize::from(lock.0)).map_or("?", |n| n);
                    let message = format!(
                        "the lock `{name}` guards no cell, so no resource can receive a claim"
                    );
                    let number = number.to_string();
                    let path = [&["clients", id.as_str()][..], &tail, &[&number]].concat();
                    self.wrong(&path, place_of(&line.text, name), message);
                }
            }
        }
    }

    fn program(
        &mut self,
        id: &str,
        client: &ClientSpec,
        vocabulary: &mut Vocabulary,
        own_words: &[OwnWord],
    ) -> (Vec<Task<Op>>, sim::LocalNames) {
        let mut sources =
            vec![("main".to_string(), Trigger::Start, &client.program, vec!["program"])];
        for (name, lines) in &client.tasks {
            sources.push((name.clone(), Trigger::Start, lines, vec!["tasks", name]));
        }
        for (name, lines) in &client.on {
            let trigger = Trigger::Notice(name.clone());
            sources.push((format!("on {name}"), trigger, lines, vec!["on", name]));
            if name != "lost" && name != "undo" {
                self.wrong(
                    &["clients", id, "on", name],
                    0,
                    "found an unknown handler, expected `lost` or `undo`",
                );
            }
        }
        let tasks = sources.iter().map(|s| s.0.clone()).collect();
        let mut locals = sim::LocalNames { tasks, ..sim::LocalNames::default() };
        let mut tasks = Vec::new();
        for (name, trigger, lines, tail) in sources {
            let mut word = |s: &mut Scanner<'_>, n: &mut sim::LocalNames| {
                parse_word(s, n, vocabulary, own_words)
            };
            let (written, mut lines) = (lines, lines.clone());
            // Replace a faulty line with a placeholder, so that errors in later lines are reported
            // too.
            loop {
                match sim::parse(&lines, &mut locals, &mut word) {
                    Ok(mut parsed) => {
                        link_writes(&mut parsed);
                        for (line, text) in parsed.iter_mut().zip(written) {
                            line.text.clone_from(text);
                        }
                        tasks.push(Task { name, trigger, lines: parsed });
                        break;
                    }
                    Err((line, mut error)) => {
                        let unknown = error.message.starts_with("there is no");
                        if let Some(text) = lines.get(line).filter(|_| unknown) {
                            let name = word_at(text, error.at);
                            if self.scenario.has_cell(&name) {
                                error.message = format!(
                                    "the program has not read `{name}`; write `read {name}` above this line"
                                );
                            }
                            error.message += &set_elsewhere(client, &tasks, &name);
                        }
                        let number = line.to_string();
                        let path = [&["clients", id][..], &tail, &[&number]].concat();
                        self.wrong(&path, error.at, error.message);
                        let blank = lines.get(line).map(|l| harmless(l));
                        match lines.get_mut(line).zip(blank) {
                            Some((faulty, blank)) if *faulty != blank => *faulty = blank,
                            _ => break,
                        }
                    }
                }
            }
        }
        link_origins(&mut tasks, locals.locals.len(), vocabulary.cells.len());
        (tasks, locals)
    }
}

/// A placeholder line that only defines the local that `line` would have defined.
fn harmless(line: &str) -> String {
    let words = line.split(|c: char| !c.is_alphanumeric() && c != '_').filter(|w| !w.is_empty());
    let words: Vec<&str> = words.skip_while(|word| !["let", "read"].contains(word)).collect();
    let local = match words.as_slice() {
        ["let", name, ..] | ["read", _, "as", name, ..] | ["read", name, ..] => *name,
        _ => return String::new(),
    };
    if local_name(&mut Scanner::new(local)).is_ok() {
        format!("let {local} = 0")
    } else {
        String::new()
    }
}

/// The identifier at this position in a line.
fn word_at(text: &str, at: usize) -> String {
    text.chars().skip(at).take_while(|c| c.is_alphanumeric() || *c == '_').collect()
}

/// A hint for an unknown local, if another task of the client sets it.
fn set_elsewhere(client: &ClientSpec, read: &[Task<Op>], word: &str) -> String {
    let sets = |line: &&String| {
        let words: Vec<&str> = line.split_whitespace().collect();
        match words.as_slice() {
            ["let", name, ..] | ["read", _, "as", name, ..] | ["read", name, ..] => *name == word,
            _ => false,
        }
    };
    let tasks = client.tasks.iter().chain(&client.on).skip(read.len());
    let mut others = tasks.filter(|(_, lines)| lines.iter().any(|l| sets(&l)));
    match others.next() {
        Some((name, _)) if !word.is_empty() => format!(
            "; the task `{name}` sets it, and all tasks of a client share their locals, so give \
             it an initial value here, such as `let {word} = 0`"
        ),
        _ => String::new(),
    }
}
