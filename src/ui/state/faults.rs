//! Faults that the learner injects at the playhead, and their conversion to edits.

use super::State;
use crate::judge::Testimony;
use crate::run::{
    Edit, EditArgument, EditTarget, FaultSpec, MenuButton, MenuSlot, NodeKind, Ways, When, event,
};
use crate::sim::{Micros, ProcId, Ratio, What};

/// The program instructions that can trigger a pause from the fault menu.
pub const OCCASIONS: [&str; 8] =
    ["write", "read", "acquire", "enter", "list", "watch", "await", "release"];

/// A click in the fault menu, with the values of the menu's fields.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Injection {
    /// The row of the fault table.
    pub fault: &'static FaultSpec,
    /// The button of that row.
    pub button: &'static MenuButton,
    /// The chosen node.
    pub node: ProcId,
    /// The value of the field beside the button.
    pub choice: MenuChoice,
    /// The typed duration.
    pub span: Micros,
}

/// The value of the field that belongs to a [`MenuSlot`].
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum MenuChoice {
    /// The slot has no field.
    None,
    /// One of [`OCCASIONS`].
    Instruction(&'static str),
    /// The name of a task.
    Task(String),
    /// A clock rate.
    Rate(Ratio),
    /// The other end of a link or message.
    Peer(ProcId),
    /// The two sides of a partition.
    Sides(Vec<ProcId>, Vec<ProcId>),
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

    /// The edit that injects a fault at the playhead.
    pub(super) fn edit_for(&self, injection: &Injection) -> Edit {
        let &Injection { fault, button, node, ref choice, span } = injection;
        let id = |node: &ProcId| self.show.run.names().node(*node).id.clone();
        let ids = |side: &[ProcId]| side.iter().map(id).collect();
        let me = id(&node);
        let target = match (choice, button.slot) {
            (MenuChoice::Task(task), _) => EditTarget::Task(me, task.replace(' ', "-")),
            (MenuChoice::Peer(to), MenuSlot::Message) => {
                EditTarget::Message(me, id(to), self.next_message(node, *to).unwrap_or(1))
            }
            (MenuChoice::Peer(to), MenuSlot::OneWay) => EditTarget::Links(Ways::OneWay(me, id(to))),
            (MenuChoice::Peer(to), _) => EditTarget::Links(Ways::Between(me, id(to))),
            (MenuChoice::Sides(a, b), _) => EditTarget::Links(Ways::Groups(ids(a), ids(b))),
            _ => EditTarget::Node(me),
        };
        let step = i64::try_from(span.0).unwrap_or(i64::MAX);
        let argument = match (choice, button.slot) {
            (MenuChoice::Rate(rate), _) => EditArgument::Rate(*rate),
            (_, MenuSlot::ClockForward) => EditArgument::Step(step),
            (_, MenuSlot::ClockBack) => EditArgument::Step(-step),
            _ => EditArgument::None,
        };
        let when = match choice {
            MenuChoice::Instruction(word) => {
                When::Before((*word).into(), self.next_time(node, word).unwrap_or(1))
            }
            _ if fault.form.names_message() => When::Untimed,
            _ => When::At(self.moment()),
        };
        Edit { fault, target, argument, when, lasts: fault.form.duration_word().map(|_| span) }
    }

    /// All nodes with their index.
    pub fn nodes(&self) -> Vec<(ProcId, String, NodeKind)> {
        let nodes = self.show.run.names().nodes.iter().enumerate();
        nodes.map(|(i, n)| (ProcId(i as u16), n.label.clone(), n.kind)).collect()
    }
}
