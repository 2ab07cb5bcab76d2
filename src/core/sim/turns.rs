//! A log of the instructions that clients executed, and of what each program saw. It is a verdict's
//! evidence. A normal run does not record it. It is built on demand by replaying the run.

use std::ops::Range;

use super::collections::Table;
use super::domain::{EventId, MsgId, ProcId};
use super::process::Waiting;
use super::program::{Outcome, Pc};
use super::record::{Event, What};
use super::time::Micros;

/// A source line of a client's program, and the task that executed it.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct ProgramLine {
    /// The client.
    pub client: ProcId,
    /// The task that executed the line.
    pub task: usize,
    /// The task whose source contains the line. For a `spawn` block, that is the enclosing task.
    pub written_in: usize,
    /// The index of the line in that task's source, from 0.
    pub index: usize,
}

/// One execution of an instruction. A written line can consist of several.
#[derive(Clone, Debug)]
pub struct Turn {
    /// The line that was executed.
    pub line: ProgramLine,
    /// The index of the instruction in its task.
    pub pc: Pc,
    /// When the execution began.
    pub at: Micros,
    /// The events that it caused immediately. A client library may cause more while the call waits.
    pub events: Range<EventId>,
    /// What the call waited for, if it blocked.
    pub waiting: Option<Waiting>,
    /// How the call ended, if it did.
    pub returned: Option<Return>,
    /// The locals that it set, or that a branch tested, each with its value.
    pub values: Vec<(usize, i64)>,
    /// For a branch, the truth of the written condition if no later part of it is evaluated.
    pub branch: Option<bool>,
}

/// The end of a call, as its program saw it.
#[derive(Clone, Debug)]
pub struct Return {
    /// When the program could go on.
    pub at: Micros,
    /// The events in which the client's library ended the call.
    pub events: Range<EventId>,
    /// What `if ok` and its like test next.
    pub outcome: Outcome,
    /// The message that ended the call, if one did.
    pub reply: Option<MsgId>,
}

/// The turns of a whole run, with an index by task.
#[derive(Debug)]
pub struct Turns {
    /// In the order of execution.
    pub all: Vec<Turn>,
    by_task: Table<(ProcId, usize), Vec<usize>>,
    /// For each call that never returns, the end of its task or the crash of its client.
    abandoned: Table<usize, EventId>,
}

impl Turns {
    pub(crate) fn new<N>(all: Vec<Turn>, events: &[Event<N>]) -> Turns {
        let (mut by_task, mut abandoned) = (Table::<_, Vec<usize>>::new(), Table::new());
        for (index, turn) in all.iter().enumerate() {
            let ProgramLine { client, task, .. } = turn.line;
            by_task.entry((client, task)).or_default().push(index);
            let ends = |event: &Event<N>| match event.what {
                What::End(own) => event.node == client && (own == 0 || own == task),
                _ => event.node == client && matches!(event.what, What::Crash(_)),
            };
            let first = turn.events.start.0;
            if turn.waiting.is_some()
                && turn.returned.is_none()
                && let Some(later) = events[first as usize..].iter().position(ends)
            {
                abandoned.insert(index, EventId(first + later as u32));
            }
        }
        Turns { all, by_task, abandoned }
    }

    /// The turns of a client's tasks that are under way in an event, those that end there included.
    pub fn under_way(&self, client: ProcId, id: EventId) -> impl Iterator<Item = &Turn> + Clone {
        let tasks = self.by_task.iter().filter(move |((own, _), _)| *own == client);
        tasks.filter_map(move |(_, indices)| {
            let begun = indices.partition_point(|index| self.all[*index].events.start <= id);
            let index = indices[begun.checked_sub(1)?];
            let turn = &self.all[index];
            let end = match (&turn.returned, turn.waiting) {
                (Some(returned), _) => returned.events.end.max(turn.events.end),
                (None, Some(_)) => self.abandoned.get(&index).copied().unwrap_or(EventId(u32::MAX)),
                (None, None) => turn.events.end,
            };
            (id < end).then_some(turn)
        })
    }
}

#[derive(Clone, Default, Debug)]
pub(super) struct TurnLog {
    pub turns: Vec<Turn>,
    /// What the running handler has stored. It does not say for which task until it ends the call.
    pub stored: Vec<(usize, i64)>,
}

impl TurnLog {
    /// Adds a turn. Of a loop that neither waits nor causes an event only the last round stays, or
    /// the log could grow far longer than the list of events.
    pub fn begin(&mut self, turn: Turn) {
        let is_silent = |own: &&Turn| {
            (own.line.client, own.line.task) == (turn.line.client, turn.line.task)
                && own.events.start == turn.events.start
                && own.waiting.is_none()
        };
        let mut round =
            self.turns.iter().rev().take_while(is_silent).take_while(|own| own.pc >= turn.pc);
        if let Some(back) = round.position(|own| own.pc == turn.pc) {
            self.turns.truncate(self.turns.len() - back - 1);
        }
        self.turns.push(turn);
    }

    /// The latest turn of a task, which gets the values that have been stored since.
    pub fn latest(&mut self, client: ProcId, task: usize) -> Option<&mut Turn> {
        let stored = std::mem::take(&mut self.stored);
        let turn = self
            .turns
            .iter_mut()
            .rfind(|own| (own.line.client, own.line.task) == (client, task))?;
        turn.values.extend(stored);
        Some(turn)
    }
}
