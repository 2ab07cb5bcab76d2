//! A client's current step, from its compiled program, with the values that it has read.

use lockscope_core::judge::CellId;
use lockscope_core::run::Run;
use lockscope_core::sim::{Instr, Line, Micros, ProcId, TaskState, World};
use lockscope_core::systems::{Condition, Locks, Op};
use lockscope_diagram::email_name;
use lockscope_narrate::{cell_label, has_label, line_of};

use crate::program::{spelled, tokens};
use crate::tiers::Tiers;

/// The step that a client's main program is in.
pub(super) struct Step {
    pub words: String,
    /// The verb of its instruction.
    pub verb: &'static str,
    /// What the client does and for how long, if the step is work or sleep.
    pub timed: Option<(&'static str, Micros)>,
}

/// The current step of a client's main program. Without `cells_read`, it names no values.
pub(super) fn current_step(
    run: &Run,
    tiers: &Tiers,
    world: &World<Locks>,
    node: ProcId,
    cells_read: Option<&[CellId]>,
) -> Option<Step> {
    let (index, now) = (usize::from(node.0), current_line(world, node, 0)?);
    // The locals that the steps before the current one have read.
    let (mut known, mut last) = (Vec::new(), None);
    for line in shown_lines(world, node) {
        // A call of a given step is one written line with many instructions.
        if last >= Some(line.source) {
            continue;
        }
        last = Some(line.source);
        if now <= line.source {
            let words = words_of(run, tiers, line, &known);
            return Some(Step { words, verb: verb(&line.instr), timed: timed(&line.instr) });
        }
        if let Some(at) = cells_read.and_then(|cells| local_read(&line.instr, cells))
            && let Some(name) = run.names().locals[index].get(at)
        {
            known.push((&**name, world.locals(node)[at]));
        }
    }
    None
}

/// The lines of a client's main program that count as steps.
pub(super) fn shown_lines(world: &World<Locks>, node: ProcId) -> impl Iterator<Item = &Line<Op>> {
    let main = world.plan().procs[usize::from(node.0)].tasks.first();
    main.into_iter().flat_map(|main| &main.lines).filter(|line| is_shown(line))
}

fn words_of(run: &Run, tiers: &Tiers, line: &Line<Op>, known: &[(&str, i64)]) -> String {
    let words = tokens(&line.text);
    match &line.instr {
        Instr::Call(Op::Read { cell, .. }) if has_label(run, *cell) => {
            format!("read {}", cell_label(run, *cell))
        }
        Instr::Call(Op::Write { cell, .. }) if tiers.is_email(run, *cell) => {
            format!("send {}", email_name(run, *cell))
        }
        Instr::Call(write @ Op::Write { .. }) => with_values(run, write, &words, known),
        // A znode's path is no division.
        Instr::Call(Op::Own("create" | "getChildren" | "exists" | "delete", _)) => {
            spelled(&words).replace(" / ", "/")
        }
        _ => spelled(&words),
    }
}

fn timed(instr: &Instr<Op>) -> Option<(&'static str, Micros)> {
    match *instr {
        // A computed length is zero in its instruction, so the card shows the line.
        Instr::Work(Micros::ZERO) | Instr::Sleep(Micros::ZERO) => None,
        Instr::Work(span) => Some(("working", span)),
        Instr::Sleep(span) => Some(("sleeping", span)),
        _ => None,
    }
}

fn verb(instr: &Instr<Op>) -> &'static str {
    match instr {
        Instr::Call(op) => op.verb(),
        Instr::Sleep(_) => "sleep",
        _ => "",
    }
}

/// Other instructions only choose the next step, or tell the judge what the work is.
fn is_shown(line: &Line<Op>) -> bool {
    match line.instr {
        Instr::Call(Op::Job { .. }) => false,
        Instr::Call(_) | Instr::Work(_) | Instr::Sleep(_) | Instr::Spawn(_) | Instr::Given(_) => {
            true
        }
        // `if lost stop` is a jump like any other.
        Instr::Stop(_) => tokens(&line.text).first() == Some(&"stop"),
        _ => false,
    }
}

/// What each further task of a client is doing: `heartbeat: sleep 3s`.
pub(super) fn other_tasks(
    run: &Run,
    tiers: &Tiers,
    world: &World<Locks>,
    node: ProcId,
) -> Vec<String> {
    let (names, index) = (run.names(), usize::from(node.0));
    let tasks = names.tasks.get(index).into_iter().flatten().enumerate().skip(1);
    let running = tasks.filter_map(|(task, name)| {
        let (lines, now) =
            (&world.plan().procs[index].tasks.get(task)?.lines, current_line(world, node, task)?);
        let line = lines.iter().find(|line| line.source == now)?;
        let named = tiers.named_steps[index].get(task).and_then(|steps| steps.plain_name_at(now));
        Some(format!("{name}: {}", named.unwrap_or_else(|| spelled(&tokens(&line.text)))))
    });
    running.collect()
}

pub(super) fn current_line(world: &World<Locks>, node: ProcId, task: usize) -> Option<usize> {
    match world.task(node, task)? {
        _ if world.is_down(node) => None,
        (TaskState::Idle | TaskState::Ended, _) => None,
        (state, next) => line_of(state, next),
    }
}

/// The local that an instruction has read into. A jump may have skipped a read.
fn local_read(instr: &Instr<Op>, cells_read: &[CellId]) -> Option<usize> {
    match instr {
        Instr::Call(Op::Read { cell, place, .. }) if cells_read.contains(cell) => Some(*place),
        Instr::Call(Op::Own("poll", own)) => own.sets.first().copied(),
        _ => None,
    }
}

/// A write with the values that it builds on: `write 100 + 10`. The only cell needs no name.
fn with_values(run: &Run, write: &Op, words: &[&str], known: &[(&str, i64)]) -> String {
    let (Op::Write { cell, condition, .. }, "write") = (write, write.verb()) else {
        return spelled(words);
    };
    let Some(equals) = words.iter().position(|word| *word == "=") else { return spelled(words) };
    let (has_one_cell, cell) = (run.names().cells.len() == 1, run.names().cell(*cell));
    let rest = &words[equals + 1..];
    let (value, mut tail) = rest.split_at(rest.iter().take_while(|w| **w != "where").count());
    // The version rides on the message.
    if matches!(condition.as_deref(), Some(Condition::Version)) {
        tail = tail.get(2..).unwrap_or_default();
    }
    let value = value.iter().map(|word| match known.iter().rfind(|(name, _)| name == word) {
        Some((_, value)) => value.to_string(),
        None if has_one_cell && *word == cell => "…".into(),
        None => word.to_string(),
    });
    let head = &words[..if has_one_cell { 1 } else { equals + 1 }];
    let [head, tail] = [head, tail].map(|words| words.iter().map(|word| word.to_string()));
    spelled(&Vec::from_iter(head.chain(value).chain(tail)))
}
