//! Compiles the client programs of a scenario line by line, and reports errors with their
//! positions.

use std::rc::Rc;

use super::builder::{Builder, place_of};
use crate::judge::Ask;
use crate::run::names::Names;
use crate::run::scenario::ClientSpec;
use crate::sim::{
    self, Given, GivenStep, Instr, MOST_LINES, Mistake, Scanner, Task, Trigger, UNNAMED_TASK,
    parse_task, spawned_name,
};
use crate::systems::{
    HandMadeLocks, Op, OwnOp, System, Vocabulary, link_guards, link_origins, link_writes,
    parse_word,
};

/// The local with the number of rows that the last statement has found or changed.
const ROWCOUNT: &str = "rowcount";

/// The tasks and the local names of each node.
pub(super) type Programs = Vec<(Rc<Vec<Task<Op>>>, sim::LocalNames)>;

impl Builder<'_> {
    pub(super) fn programs(
        &mut self,
        names: &mut Names,
        vocabulary: &mut Vocabulary,
        system: &dyn System,
    ) -> Programs {
        let scenario = self.scenario;
        let mut programs = Vec::new();
        let steps = self.given_steps();
        self.check_inputs();
        for (id, client) in &scenario.clients {
            let (tasks, texts, locals) = self.program(id, client, &steps, vocabulary, system);
            names.tasks.push(tasks.iter().map(|t| t.name.clone()).collect());
            let verbs =
                |t: &Task<Op>| t.lines.iter().filter_map(|l| l.instr.verb(Op::verb)).collect();
            names.verbs.push(tasks.iter().map(verbs).collect());
            names.programs.push(texts);
            names.locals.push(locals.locals.clone());
            programs.push((Rc::new(tasks), locals));
        }
        let all = Vec::from_iter(programs.iter().map(|(tasks, _)| &tasks[..]));
        let hand_made = HandMadeLocks::of(&all, vocabulary.locks.len());
        for (tasks, _) in &mut programs {
            if let (Some(locks), Some(tasks)) = (&hand_made, Rc::get_mut(tasks)) {
                tasks.iter_mut().for_each(|task| locks.link(&mut task.lines));
                link_writes(tasks);
            }
            let mut lines = tasks.iter().flat_map(|task| &task.lines);
            names.single_tries.push(lines.find_map(|line| match &line.instr {
                Instr::Call(Op::Own(verb, own)) if own.role.ask == Some(Ask::Acquire) => {
                    Some(*verb)
                }
                _ => None,
            }));
        }
        for _ in programs.len()..names.nodes.len() {
            names.tasks.push(Vec::new());
            names.programs.push(Vec::new());
            names.verbs.push(Vec::new());
            names.locals.push(Vec::new());
            programs.push((Rc::new(Vec::new()), sim::LocalNames::default()));
        }
        names.fences = vocabulary.fences;
        programs
    }

    /// Rejects the calls that no node could serve: a claim on a lock that guards no cell, and a word
    /// that these servers lack.
    pub(super) fn check_calls(
        &mut self,
        programs: &Programs,
        vocabulary: &Vocabulary,
        cannot: &dyn Fn(&OwnOp) -> Option<&'static str>,
    ) {
        let (scenario, locked) = (self.scenario, vocabulary.locked());
        for ((id, client), (tasks, _)) in scenario.clients.iter().zip(programs) {
            let sources = sources(client);
            for (index, task) in tasks.iter().enumerate() {
                let (written, first) = match task.trigger {
                    Trigger::Spawn { task, line } => (task, line),
                    _ => (index, 0),
                };
                for line in &task.lines {
                    let (word, message) = match &line.instr {
                        Instr::Call(Op::Claim { lock, .. })
                            if locked.iter().all(|l| l.0 != *lock) =>
                        {
                            let name = vocabulary.locks.get(usize::from(lock.0)).map_or("?", |n| n);
                            let why = "guards no cell, so no resource can receive a claim";
                            (name, format!("the lock `{name}` {why}"))
                        }
                        Instr::Call(Op::Own(verb, own)) => match cannot(own) {
                            Some(why) => (*verb, why.into()),
                            None => continue,
                        },
                        _ => continue,
                    };
                    let number = (first + line.source).to_string();
                    let path = [&["clients", id.as_str()][..], &sources[written].keys, &[&number]]
                        .concat();
                    self.wrong(&path, place_of(&line.text, word), message);
                }
            }
        }
    }

    /// A client's tasks, the text of each, and their shared names. Spawned tasks come last.
    fn program(
        &mut self,
        id: &str,
        client: &ClientSpec,
        steps: &[GivenStep<'_>],
        vocabulary: &mut Vocabulary,
        system: &dyn System,
    ) -> (Vec<Task<Op>>, Vec<Vec<String>>, sim::LocalNames) {
        for name in client.on.keys().filter(|name| *name != "lost" && *name != "undo") {
            let message = "found an unknown handler, expected `lost` or `undo`";
            self.wrong(&["clients", id, "on", name], 0, message);
        }
        let (sources, hidden) = (sources(client), &self.scenario.hidden);
        let shown =
            |name: &String| if hidden.contains(name) { String::new() } else { name.clone() };
        let mut locals = task_names(&sources);
        locals.locals = client.inputs.keys().map(shown).collect();
        let rowcount = counts_rows(&sources, &locals, vocabulary).then(|| locals.local(ROWCOUNT));
        let inputs = Vec::from_iter(client.inputs.iter().map(|(name, n)| (name.as_str(), *n)));
        let mut cells = Vec::from_iter(vocabulary.cells.iter().map(shown));
        let shown_cells = cells.clone();
        let mut word = |s: &mut Scanner<'_>, names: &mut sim::LocalNames| {
            if names.in_step {
                return parse_word(s, names, vocabulary, system.words());
            }
            std::mem::swap(&mut vocabulary.cells, &mut cells);
            let mut op = parse_word(s, names, vocabulary, system.words());
            std::mem::swap(&mut vocabulary.cells, &mut cells);
            if let Ok(Op::Own(_, own)) = &mut op
                && own.role.counts_rows
            {
                own.role.rowcount = rowcount;
                own.sets.extend(rowcount);
            }
            op
        };
        let empty =
            |name: &String| Task { name: name.clone(), trigger: Trigger::Start, lines: Vec::new() };
        let mut tasks = Vec::from_iter(locals.tasks.iter().map(empty));
        let mut texts = vec![Vec::new(); tasks.len()];
        for (index, source) in sources.into_iter().enumerate() {
            let given = Given { cut: system.cut(), inputs: &inputs, steps, cells: &shown_cells };
            let (lines, spawned, mistakes) =
                parse_task(source.lines, given, &mut locals, &mut word);
            if mistakes.is_empty() {
                (tasks[index].trigger, tasks[index].lines) = (source.trigger.clone(), lines);
                for own in spawned {
                    tasks[own.task].trigger = Trigger::Spawn { task: index, line: own.body.start };
                    tasks[own.task].lines = own.lines;
                    texts[own.task] = source.lines[own.body].to_vec();
                }
            }
            texts[index] = source.lines.to_vec();
            for mistake in mistakes {
                self.report((id, client), (index, &source), mistake);
            }
        }
        link_writes(&mut tasks);
        link_guards(&mut tasks);
        link_origins(&mut tasks, locals.locals.len(), vocabulary.cells.len());
        (tasks, texts, locals)
    }

    fn report(
        &mut self,
        (id, client): (&str, &ClientSpec),
        (task, source): (usize, &Source<'_>),
        Mistake { step, line, mut error, is_unknown_name }: Mistake,
    ) {
        let (scenario, number) = (self.scenario, line.to_string());
        let path = match step {
            Some(name) if scenario.steps.get(name).is_some_and(|s| s.program.len() == line) => {
                vec!["steps", name, "result"]
            }
            Some(name) => vec!["steps", name, "program", &number],
            None => [&["clients", id][..], &source.keys, &[&number]].concat(),
        };
        if let Some(text) = source.lines.get(line).filter(|_| step.is_none() && is_unknown_name) {
            let name = word_at(text, error.at);
            if scenario.hidden.contains(&name) {
                error.message = format!("only the given steps can use `{name}`");
            } else if scenario.has_cell(&name) {
                error.message = format!(
                    "the program has not read `{name}`; write `read {name}` above this line"
                );
            }
            error.message += &set_elsewhere(client, task, &name);
        }
        // Every client that calls a faulty step finds the same mistake.
        if step.is_none() || self.errors.iter().all(|known| known.place.path != path) {
            self.wrong(&path, error.at, error.message);
        }
    }
}

/// A task as the scenario writes it.
struct Source<'c> {
    name: String,
    trigger: Trigger,
    lines: &'c [String],
    /// The path from the client to the lines.
    keys: Vec<&'c str>,
}

fn sources(client: &ClientSpec) -> Vec<Source<'_>> {
    let (lines, keys) = (&client.program, vec!["program"]);
    let mut all = vec![Source { name: "main".into(), trigger: Trigger::Start, lines, keys }];
    for (name, lines) in &client.tasks {
        let keys = vec!["tasks", name];
        all.push(Source { name: name.clone(), trigger: Trigger::Start, lines, keys });
    }
    for (name, lines) in &client.on {
        let trigger = Trigger::Notice(name.clone());
        all.push(Source { name: format!("on {name}"), trigger, lines, keys: vec!["on", name] });
    }
    all
}

/// Whether a client uses the `rowcount` that statements set, and not a name of its own.
fn counts_rows(sources: &[Source<'_>], inputs: &sim::LocalNames, known: &Vocabulary) -> bool {
    let columns = known.stored.tables.iter().flat_map(|table| &table.columns);
    let mut names = columns.chain(&known.cells).chain(&inputs.locals);
    let lines = sources.iter().flat_map(|source| source.lines);
    let mut lines = lines.filter(|line| line.contains(ROWCOUNT)).peekable();
    let sets_it = |line: &String| {
        let words = Vec::from_iter(line.split([' ', '=', ',']).filter(|word| !word.is_empty()));
        words.windows(2).any(|pair| pair[1] == ROWCOUNT && ["let", "as", "AS"].contains(&pair[0]))
    };
    !known.stored.tables.is_empty()
        && lines.peek().is_some()
        && !lines.any(sets_it)
        && names.all(|name| name != ROWCOUNT)
}

/// Names all tasks in advance, because `stop NAME` can stand above `spawn NAME`.
fn task_names(sources: &[Source<'_>]) -> sim::LocalNames {
    let tasks = sources.iter().map(|source| source.name.clone()).collect();
    let mut names = sim::LocalNames::of_tasks(tasks);
    let sources = sources.iter().filter(|source| source.lines.len() <= MOST_LINES);
    let spawned = sources.flat_map(|source| source.lines).filter_map(|line| spawned_name(line));
    let mut unnamed = (1..).map(|number| match number {
        1 => UNNAMED_TASK.to_owned(),
        _ => format!("{UNNAMED_TASK}-{number}"),
    });
    let written = Vec::from_iter(spawned);
    for name in &written {
        let is_new = |name: &String| !names.tasks.contains(name);
        let name = match *name {
            "" => unnamed.find(|name| is_new(name) && !written.contains(&name.as_str())),
            name => Some(name.to_owned()).filter(is_new),
        };
        names.unspawned.extend(name.is_some().then_some(names.tasks.len()));
        names.tasks.extend(name);
    }
    names
}

/// The identifier at this position in a line.
fn word_at(text: &str, at: usize) -> String {
    text.chars().skip(at).take_while(|c| c.is_alphanumeric() || *c == '_').collect()
}

/// A hint for an unknown local, if another task of the client sets it.
fn set_elsewhere(client: &ClientSpec, read: usize, word: &str) -> String {
    let sets = |line: &&String| {
        let words: Vec<&str> = line.split_whitespace().collect();
        match words.as_slice() {
            ["let", name, ..] | ["read", _, "as", name, ..] | ["read", name, ..] => *name == word,
            [name, "=", ..] => *name == word,
            _ => false,
        }
    };
    let tasks = client.tasks.iter().chain(&client.on).skip(read);
    let mut others = tasks.filter(|(_, lines)| lines.iter().any(|l| sets(&l)));
    match others.next() {
        Some((name, _)) if !word.is_empty() => format!(
            "; the task `{name}` sets it, and all tasks of a client share their locals, so give \
             it an initial value here, such as `let {word} = 0`"
        ),
        _ => String::new(),
    }
}
