//! A log of the program lines that clients executed, so that a verdict can cite the line that
//! caused an event. A normal run does not record it. It is built on demand by replaying the run.

use std::ops::Range;

use super::domain::{EventId, ProcId};
use super::process::Waiting;
use super::program::Instr;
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

/// One execution of a call, a `work`, a `sleep` or a `stop`.
#[derive(Clone, Debug)]
pub struct Turn {
    /// The line that was executed.
    pub line: ProgramLine,
    /// When the execution began.
    pub at: Micros,
    /// The events that it caused immediately. A client library may cause more while the call waits.
    pub events: Range<EventId>,
    /// What the call waited for, if it blocked.
    pub waiting: Option<Waiting>,
    /// The last `if`, `until` or `break` that the task executed since its previous turn.
    pub test: Option<ProgramLine>,
}

#[derive(Clone, Default, Debug)]
pub(super) struct TurnLog {
    pub turns: Vec<Turn>,
    test: Option<ProgramLine>,
}

impl Turn {
    /// Whether the turn neither caused an event nor waited.
    fn is_silent(&self) -> bool {
        self.events.is_empty() && self.waiting.is_none()
    }
}

impl TurnLog {
    /// Logs a call, `work`, `sleep` or `stop`. A branch is only remembered, and becomes the `test`
    /// of the next turn if that belongs to the same task. Other instructions are ignored.
    pub fn add<Op>(&mut self, instr: &Instr<Op>, mut turn: Turn) {
        let line = turn.line;
        match instr {
            Instr::If(..) | Instr::OnOutcome(..) | Instr::Break { .. } => self.test = Some(line),
            Instr::Call(_) | Instr::Work(_) | Instr::Sleep(_) | Instr::Stop(_) => {
                let is_own =
                    |test: &ProgramLine| (test.client, test.task) == (line.client, line.task);
                turn.test = self.test.take().filter(is_own);
                // Keep only the last of consecutive silent turns, or a loop of them could make the
                // log far longer than the list of events.
                self.turns.pop_if(|last| last.is_silent() && turn.is_silent());
                self.turns.push(turn);
            }
            _ => {}
        }
    }
}
