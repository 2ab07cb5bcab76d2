//! A log of the program lines that have had an effect, so that a verdict can name the line behind
//! an event. A run does not keep this log. It is made on demand, by a replay.

use std::ops::Range;

use super::domain::{EventId, ProcId};
use super::process::Waiting;
use super::program::Instr;
use super::time::Micros;

/// A written line of a client's program, and the task that has run it.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct ProgramLine {
    /// The client.
    pub client: ProcId,
    /// The task that has run the line.
    pub task: usize,
    /// The task in whose text the line is written. For a `spawn` block, that is the task around it.
    pub written_in: usize,
    /// The index of the line in that text.
    pub index: usize,
}

/// One execution of a call, a `work`, a `sleep` or a `stop`.
#[derive(Clone, Debug)]
pub struct Turn {
    /// Its line.
    pub line: ProgramLine,
    /// When it has begun.
    pub at: Micros,
    /// The events that it has caused at once. A library may cause more while the call waits.
    pub events: Range<EventId>,
    /// What the call has then waited for.
    pub waiting: Option<Waiting>,
    /// The last `if`, `until` or `break` that the task has run since its previous turn.
    pub test: Option<ProgramLine>,
}

#[derive(Clone, Default, Debug)]
pub(super) struct TurnLog {
    pub turns: Vec<Turn>,
    test: Option<ProgramLine>,
}

impl Turn {
    fn is_silent(&self) -> bool {
        self.events.is_empty() && self.waiting.is_none()
    }
}

impl TurnLog {
    /// Logs the execution of an instruction, unless it only computes. The log fills in `turn.test`.
    pub fn add<Op>(&mut self, instr: &Instr<Op>, mut turn: Turn) {
        let line = turn.line;
        match instr {
            Instr::If(..) | Instr::OnOutcome(..) | Instr::Break { .. } => self.test = Some(line),
            Instr::Call(_) | Instr::Work(_) | Instr::Sleep(_) | Instr::Stop(_) => {
                let is_own =
                    |test: &ProgramLine| (test.client, test.task) == (line.client, line.task);
                turn.test = self.test.take().filter(is_own);
                // A loop of silent calls could otherwise make the log far longer than the record.
                self.turns.pop_if(|last| last.is_silent() && turn.is_silent());
                self.turns.push(turn);
            }
            _ => {}
        }
    }
}
