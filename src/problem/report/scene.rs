//! Finds the learner's line behind an event, and marks each line that a sentence names.

use lockscope_core::judge::{Finding, Testimony};
use lockscope_core::run::Run;
use lockscope_core::sim::{Event, EventId, ProcId, World};
use lockscope_core::systems::Locks;
use lockscope_editor::{LineMark, MarkKind};
use lockscope_narrate::{program_line, request_behind, with_article};

use super::model::RoleMark;
use crate::model::Problem;

/// A run that is being told.
pub(super) struct Scene<'a> {
    pub problem: &'a Problem,
    pub run: &'a Run,
    pub marks: Vec<RoleMark>,
}

impl<'a> Scene<'a> {
    pub fn events(
        &self,
    ) -> impl DoubleEndedIterator<Item = (EventId, &'a Event<Testimony>)> + use<'a> {
        self.run.record.events.iter().enumerate().map(|(id, event)| (EventId(id as u32), event))
    }

    pub fn name(&self, node: ProcId) -> String {
        with_article(&self.run.names().node(node).label)
    }

    pub fn role(&self, node: ProcId) -> Option<usize> {
        self.problem.role_of(&self.run.names().node(node).id)
    }

    pub fn code(&self, client: ProcId, line: usize) -> &'a str {
        self.run.names().programs[usize::from(client.0)][0].get(line).map_or("", |text| text.trim())
    }

    /// Marks a line with what the client does there. Returns `line 4`.
    pub fn mark(&mut self, client: ProcId, line: usize, kind: MarkKind, does: &str) -> String {
        let label = format!("{}{does}", self.run.names().node(client).label);
        let mark = LineMark { line, kind, label };
        self.marks.extend(self.role(client).map(|role| RoleMark { role, mark }));
        format!("line {}", line + 1)
    }

    /// Marks the line whose write first overwrites an update, if one does.
    pub fn mark_lost_update(&mut self) -> Option<String> {
        let write = self.run.judgement.findings.iter().find_map(|finding| match finding {
            Finding::LostUpdate { event, .. } => Some(*event),
            _ => None,
        })?;
        let client = self.run.record.event(write).note()?.client()?;
        let line = self.line_of(request_behind(self.run, write, client)?.sent)?;
        Some(self.mark(client, line, MarkKind::Client, " overwrites an update"))
    }

    /// The world before the step that has this event.
    pub fn before(&self, event: EventId) -> World<Locks> {
        let (mut low, mut high, mut before) = (0, event.0, self.run.compiled.world());
        while low < high {
            let middle = low.midpoint(high);
            let world = self.run.world_at(EventId(middle));
            if world.events() <= event.0 {
                (low, before) = (middle + 1, world);
            } else {
                high = middle;
            }
        }
        before
    }

    /// The line with which a client sends, works or sleeps in this event.
    pub fn line_of(&self, event: EventId) -> Option<usize> {
        Some(program_line(self.run, event)?.index)
    }
}
