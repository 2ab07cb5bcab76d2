//! A client's steps: its program without labels and jumps, with the values that it has read.

use lockscope_core::run::Run;
use lockscope_core::sim::{Instr, ProcId, TaskState, World};
use lockscope_core::systems::{Locks, Op};
use lockscope_narrate::line_of;

use crate::tiers::verb;

/// The steps of a client's main program, and the index of the current one. Without
/// `cells_read`, there is only the current step.
pub(super) fn steps(
    run: &Run,
    world: &World<Locks>,
    node: ProcId,
    cells_read: Option<&[&str]>,
) -> (Vec<String>, Option<usize>) {
    let names = run.names();
    let program = names.programs.get(usize::from(node.0)).and_then(|tasks| tasks.first());
    let program = program.map_or(&[][..], Vec::as_slice);
    let main = world.plan().procs[usize::from(node.0)].tasks.first();
    let instructions = main.map_or(&[][..], |task| &task.lines);
    let now = current_line(world, node, 0);
    let locals = names.locals.get(usize::from(node.0)).into_iter().flatten();
    let locals = Vec::from_iter(locals.zip(world.locals(node)));
    // The locals that the steps before the current one have read.
    let mut known: Vec<(&str, i64)> = Vec::new();
    let (mut steps, mut current) = (Vec::new(), None);
    for (index, line) in program.iter().map(|line| line.trim()).enumerate() {
        let word = verb(line);
        let is_step =
            instructions.iter().any(|own| own.source == index && is_shown(&own.instr, word));
        let is_current = is_step && current.is_none() && now.is_some_and(|now| now <= index);
        if !is_step || !(cells_read.is_some() || is_current) {
            continue;
        }
        if is_current {
            current = Some(steps.len());
        }
        let is_past = now.is_some_and(|now| index < now) || world.has_ended(node);
        // A jump may have skipped the line.
        let cell = line.split_whitespace().nth(1).unwrap_or_default();
        let has_run = word == "poll" || cells_read.is_some_and(|cells| cells.contains(&cell));
        let read = read_into(line).filter(|_| is_past && has_run);
        let read = read.and_then(|local| locals.iter().find(|(name, _)| *name == local));
        known.extend(read.map(|(name, value)| (name.as_str(), **value)));
        steps.push(match (read, names.cells.len()) {
            (Some((_, value)), _) if word == "poll" => format!("poll {value}"),
            (Some((_, value)), 1) => format!("read {value}"),
            (Some((name, value)), _) => format!("read {name} = {value}"),
            (None, cells) => with_values(line, &known, cells == 1),
        });
    }
    (steps, current)
}

/// Other instructions only choose the next step, or tell the judge what the work is.
fn is_shown(instr: &Instr<Op>, word: &str) -> bool {
    match instr {
        Instr::Call(Op::Job { .. }) => false,
        Instr::Call(_) | Instr::Work(_) | Instr::Sleep(_) | Instr::Spawn(_) | Instr::Given(_) => {
            true
        }
        _ => word == "stop",
    }
}

/// What each further task of a client is doing: `heartbeat: sleep 3s`.
pub(super) fn other_tasks(run: &Run, world: &World<Locks>, node: ProcId) -> Vec<String> {
    let (names, index) = (run.names(), usize::from(node.0));
    let tasks = names.tasks.get(index).into_iter().flatten().enumerate().skip(1);
    let running = tasks.filter_map(|(task, name)| {
        let program = names.programs.get(index)?.get(task)?;
        Some(format!("{name}: {}", program.get(current_line(world, node, task)?)?.trim()))
    });
    running.collect()
}

fn current_line(world: &World<Locks>, node: ProcId, task: usize) -> Option<usize> {
    match world.task(node, task)? {
        _ if world.is_down(node) => None,
        (TaskState::Idle | TaskState::Ended, _) => None,
        (state, next) => line_of(state, next),
    }
}

/// The local that a line reads into.
fn read_into(line: &str) -> Option<&str> {
    let mut words = line.strip_prefix("read ").or(line.strip_prefix("poll "))?.split_whitespace();
    let cell = words.next()?;
    if words.next() == Some("as") { words.next() } else { Some(cell) }
}

/// A write with the values that it builds on: `write 100 + 10`. The only cell needs no name.
fn with_values(line: &str, known: &[(&str, i64)], has_one_cell: bool) -> String {
    let Some((target, value)) = line.split_once(" = ").filter(|_| verb(line) == "write") else {
        return line.into();
    };
    // The version rides on the message.
    let value = value.trim_end_matches(" where version");
    let mut text = if has_one_cell { "write".into() } else { format!("{target} =") };
    let mut is_condition = false;
    for word in value.split_whitespace() {
        is_condition |= word == "where";
        text.push(' ');
        match known.iter().rfind(|(name, _)| *name == word).filter(|_| !is_condition) {
            Some((_, value)) => text += &value.to_string(),
            None if has_one_cell && !is_condition && target.ends_with(word) => text.push('…'),
            None => text += word,
        }
    }
    text
}
