//! Faults that the learner injects at the playhead, and their conversion to edits.

use super::State;
use crate::judge::Testimony;
use crate::narrate;
use crate::run::{Edit, EditKind, NodeKind, StopTarget, Ways, When, event};
use crate::sim::{CrashKind, Halt, Micros, ProcId, Ratio, What};
use crate::ui::strings;

/// The program instructions that can trigger a pause from the fault menu.
pub const OCCASIONS: [&str; 8] =
    ["write", "read", "acquire", "enter", "list", "watch", "await", "release"];

/// A fault that the learner injects at the playhead.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Fault {
    /// Pauses a process for a duration.
    Pause(ProcId, Micros),
    /// Pauses a client for a duration, just before it next executes this instruction.
    PauseBefore(ProcId, &'static str, Micros),
    /// Suspends a process's host for a duration.
    Suspend(ProcId, Micros),
    /// Freezes a process's machine for a duration.
    Freeze(ProcId, Micros),
    /// Pauses one task of a process for a duration.
    PauseTask(ProcId, usize, Micros),
    /// Kills a process.
    Crash(ProcId),
    /// Cuts the power of a process's machine.
    PowerOff(ProcId),
    /// Shuts a process down cleanly.
    ShutDown(ProcId),
    /// Restarts a dead process.
    Restart(ProcId),
    /// Cuts all links between two groups for a duration.
    CutSides(Vec<ProcId>, Vec<ProcId>, Micros),
    /// Restores all links between two groups.
    HealSides(Vec<ProcId>, Vec<ProcId>),
    /// Cuts the link between two nodes for a duration. Without a second node, isolates the first.
    Cut(ProcId, Option<ProcId>, Micros),
    /// Cuts only the direction from the first node to the second.
    CutOneWay(ProcId, ProcId, Micros),
    /// Restores the link between two nodes.
    Heal(ProcId, Option<ProcId>),
    /// Drops the next message from the first node to the second.
    Lose(ProcId, ProcId),
    /// Delays the next message by a duration.
    Delay(ProcId, ProcId, Micros),
    /// Duplicates the next message. The copy arrives later by the given duration.
    Duplicate(ProcId, ProcId, Micros),
    /// Sets a process's wall clock forward (`true`) or back by a duration.
    Clock(ProcId, bool, Micros),
    /// Sets the rate of all clocks of a process.
    Rate(ProcId, Ratio),
}

impl State {
    /// Whether the lesson offers this kind of fault. A lesson that lists none offers all.
    pub fn offers(&self, fault: &str) -> bool {
        let faults = &self.lesson.faults;
        faults.is_empty() || faults.iter().any(|f| f == fault)
    }

    /// The injection time, normally the playhead's. If an event happened exactly then, the fault
    /// comes just after it to preserve the past.
    pub fn moment(&self) -> Micros {
        let at = self.head.at;
        let Some(event) = self.head.event else { return Micros::ZERO };
        let next =
            self.show.run.record.events.iter().find(|e| e.at > at).map_or(u64::MAX, |e| e.at.0);
        let least = if self.show.time(event) == at { at.0 + 1 } else { at.0 };
        // Prefer the roundest nearby time.
        let round = [10_000, 1_000, 100, 10].into_iter().map(|grain| least.div_ceil(grain) * grain);
        Micros(round.into_iter().find(|m| *m < next).unwrap_or(least))
    }

    /// How many events have happened.
    fn happened(&self) -> usize {
        self.head.event.map_or(0, |e| e as usize + 1)
    }

    /// The ordinal of the client's next execution of an instruction, if this run has one.
    pub fn next_time(&self, client: ProcId, word: &str) -> Option<u32> {
        let events = self.show.run.record.events.iter().enumerate();
        let (mut number, mut paused, mut resumed) = (0, None, None);
        for (index, event) in events.filter(|(_, e)| e.node == client) {
            match &event.what {
                What::Halt(..) => paused = paused.or(Some(index)),
                What::Resume => resumed = paused.take().map(|since| (since, event.at)),
                _ => {}
            }
            let again = matches!(event.note(), Some(Testimony::Ask { first: false, .. }));
            if event::kind(event) != word || again {
                continue;
            }
            number += 1;
            // The client may have been paused just before the instruction that it executes on
            // resume.
            let stood = resumed.filter(|r| r.1 == event.at).map_or(index, |r| r.0);
            if stood >= self.happened() {
                return Some(number);
            }
        }
        None
    }

    /// The ordinal of the next message from one node to another, if this run has one.
    pub fn next_message(&self, from: ProcId, to: ProcId) -> Option<u32> {
        let messages = self.show.run.record.messages.iter();
        let mut later = messages
            .filter(|m| (m.from, m.to) == (from, to) && m.copy_of.is_none())
            .filter(|m| m.sent.0 as usize >= self.happened());
        later.next().map(|m| m.number)
    }

    /// Converts a fault to an edit. Also returns the fault's time, if it has one.
    pub(crate) fn edit_for(&self, fault: &Fault) -> (Edit, Option<Micros>) {
        let id = |node: ProcId| self.show.run.names().node(node).id.clone();
        let now = self.moment();
        let ways = |a: ProcId, b: Option<ProcId>| match b {
            Some(b) => Ways::Between(id(a), id(b)),
            None => {
                let others = self.show.run.names().nodes.iter().map(|n| n.id.clone());
                Ways::Groups(vec![id(a)], others.filter(|n| *n != id(a)).collect())
            }
        };
        let sides = |a: &[ProcId], b: &[ProcId]| {
            let ids = |side: &[ProcId]| side.iter().map(|n| id(*n)).collect();
            Ways::Groups(ids(a), ids(b))
        };
        let number = |from, to| self.next_message(from, to).unwrap_or(1);
        let action = match fault {
            Fault::Pause(node, span) => {
                EditKind::Halt(StopTarget::Process(Halt::Pause, id(*node)), When::At(now), *span)
            }
            Fault::PauseBefore(node, word, span) => {
                let number = self.next_time(*node, word).unwrap_or(1);
                let when = When::Before((*word).into(), number);
                let whom = StopTarget::Process(Halt::Pause, id(*node));
                return (Edit { action: EditKind::Halt(whom, when, *span) }, None);
            }
            Fault::Lose(from, to) => {
                return (
                    Edit { action: EditKind::Drop(id(*from), id(*to), number(*from, *to)) },
                    None,
                );
            }
            Fault::Delay(from, to, span) => {
                let action = EditKind::Delay(id(*from), id(*to), number(*from, *to), *span);
                return (Edit { action }, None);
            }
            Fault::Duplicate(from, to, span) => {
                let number = number(*from, *to);
                let action = EditKind::Duplicate(id(*from), id(*to), number, Some(*span));
                return (Edit { action }, None);
            }
            Fault::Suspend(node, span) => {
                EditKind::Halt(StopTarget::Process(Halt::Suspend, id(*node)), When::At(now), *span)
            }
            Fault::Freeze(node, span) => {
                EditKind::Halt(StopTarget::Process(Halt::Freeze, id(*node)), When::At(now), *span)
            }
            Fault::PauseTask(node, task, span) => {
                let whom =
                    StopTarget::Task(id(*node), self.task_name(*node, *task).replace(' ', "-"));
                EditKind::Halt(whom, When::At(now), *span)
            }
            Fault::Clock(node, forward, span) => {
                let by = i64::try_from(span.0).unwrap_or(i64::MAX);
                EditKind::Clock(id(*node), if *forward { by } else { -by }, now)
            }
            Fault::Rate(node, rate) => EditKind::Rate(id(*node), *rate, now),
            Fault::PowerOff(node) => EditKind::Crash(id(*node), CrashKind::Power, now),
            Fault::ShutDown(node) => EditKind::Crash(id(*node), CrashKind::Clean, now),
            Fault::Crash(node) => EditKind::Crash(id(*node), CrashKind::Kill, now),
            Fault::Restart(node) => EditKind::Restart(id(*node), now),
            Fault::Cut(a, b, span) => EditKind::Cut(ways(*a, *b), now, Some(*span)),
            Fault::CutOneWay(a, b, span) => {
                EditKind::Cut(Ways::OneWay(id(*a), id(*b)), now, Some(*span))
            }
            Fault::Heal(a, b) => EditKind::Heal(ways(*a, *b), now),
            Fault::CutSides(a, b, span) => EditKind::Cut(sides(a, b), now, Some(*span)),
            Fault::HealSides(a, b) => EditKind::Heal(sides(a, b), now),
        };
        (Edit { action }, Some(now))
    }

    pub(crate) fn words_for(&self, fault: &Fault) -> String {
        let label = |node: &ProcId| self.show.run.names().node(*node).label.clone();
        let other = |node: &Option<ProcId>| node.as_ref().map_or(strings::EVERYBODY.into(), label);
        let span = |span: &Micros| narrate::span(*span);
        let all = |side: &[ProcId]| side.iter().map(label).collect::<Vec<_>>().join(" and ");
        match fault {
            Fault::Pause(node, d) => strings::paused(&label(node), &span(d)),
            Fault::PauseBefore(node, word, d) => strings::will_pause(&label(node), word, &span(d)),
            Fault::Suspend(node, d) => strings::suspended(&label(node), &span(d)),
            Fault::Freeze(node, d) => strings::frozen(&label(node), &span(d)),
            Fault::PauseTask(node, task, d) => {
                strings::task_paused(&self.task_name(*node, *task), &label(node), &span(d))
            }
            Fault::PowerOff(node) => strings::powered_off(&label(node)),
            Fault::ShutDown(node) => strings::shut_down(&label(node)),
            Fault::Clock(node, forward, d) => strings::clock_set(&label(node), *forward, &span(d)),
            Fault::Rate(node, rate) => strings::clock_rate(&label(node), *rate),
            Fault::Duplicate(a, b, d) => strings::duplicated(&label(a), &label(b), &span(d)),
            Fault::Crash(node) => strings::crashed(&label(node)),
            Fault::Restart(node) => strings::restarted(&label(node)),
            Fault::Cut(a, b, d) => strings::cut(&label(a), &other(b), &span(d)),
            Fault::CutOneWay(a, b, d) => strings::cut_one_way(&label(a), &label(b), &span(d)),
            Fault::Heal(a, b) => strings::healed(&label(a), &other(b)),
            Fault::CutSides(a, b, d) => strings::cut(&all(a), &all(b), &span(d)),
            Fault::HealSides(a, b) => strings::healed(&all(a), &all(b)),
            Fault::Lose(a, b) => strings::lost(&label(a), &label(b)),
            Fault::Delay(a, b, d) => strings::delayed(&label(a), &label(b), &span(d)),
        }
    }

    fn task_name(&self, node: ProcId, task: usize) -> String {
        let tasks = self.show.run.names().tasks.get(usize::from(node.0));
        tasks.and_then(|t| t.get(task)).cloned().unwrap_or_default()
    }

    /// All nodes with their index.
    pub fn nodes(&self) -> Vec<(ProcId, String, NodeKind)> {
        let nodes = self.show.run.names().nodes.iter().enumerate();
        nodes.map(|(i, n)| (ProcId(i as u16), n.label.clone(), n.kind)).collect()
    }
}
