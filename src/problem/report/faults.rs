//! Tells the faults of an attack by the learner's lines.

use lockscope_adversary::{Attack, AttackFault, Kind};
use lockscope_core::run::{Edit, EditTarget, NodeKind, When};
use lockscope_core::sim::{EventId, ProcId};
use lockscope_editor::{MarkKind, mentions};
use lockscope_narrate::adversary::{and, capital, clause, request_of};
use lockscope_narrate::span;

use super::scene::Scene;

impl Scene<'_> {
    pub fn attack(&mut self, attack: &Attack) -> String {
        let clauses = attack
            .faults
            .iter()
            .filter_map(|fault| self.fault(fault).or_else(|| clause(self.run, fault)));
        match &Vec::from_iter(clauses)[..] {
            [] => "The adversary does nothing.".into(),
            all => format!("{}.", capital(&all.join(". Then "))),
        }
    }

    /// `None` for a fault that belongs to no line.
    fn fault(&mut self, fault: &AttackFault) -> Option<String> {
        let edit = self.run.compiled.edits.get(fault.edits.start)?;
        let event = self.run.edit_events[fault.edits.start]?;
        let length = span(edit.lasts.unwrap_or_default());
        let client = match &edit.target {
            EditTarget::Node(id) => self.problem.role_of(id).and(self.run.names().find(id)),
            _ => None,
        };
        match (fault.kind, client) {
            (Kind::LateStart, _) => None,
            (Kind::Drop, _) => self.at_message(event, "is lost"),
            (Kind::Delay, _) => self.at_message(event, &format!("arrives {length} late")),
            (Kind::Pause, Some(client)) => {
                self.at_client(client, edit, event, &format!(" is paused for {length}"))
            }
            (Kind::Kill, Some(client)) => self.at_client(client, edit, event, " crashes"),
            (Kind::PowerOff, Some(client)) => self.at_client(client, edit, event, " loses power"),
            (Kind::Crash, Some(client)) => Some(
                self.at_client(client, edit, event, " crashes")? + ", and restarts from line 1",
            ),
            _ => Some(format!("{}, while {}", clause(self.run, fault)?, self.positions(event)?)),
        }
    }

    fn at_client(
        &mut self,
        client: ProcId,
        edit: &Edit,
        event: EventId,
        does: &str,
    ) -> Option<String> {
        let (line, place) = match &edit.when {
            When::Before(word, number) => {
                let line = self.run.compiled.line_of(client, word, *number)?;
                // Otherwise the instruction is inside a given step.
                let code = self.code(client, line).to_ascii_lowercase();
                let is_named = mentions(&code, &word.to_ascii_lowercase());
                (line, if is_named { "before" } else { "during" })
            }
            _ => (self.before(event).source_line(client, 0)?.1, "during"),
        };
        let line = self.mark(client, line, MarkKind::Fault, &format!("{does} {place} this line"));
        Some(format!("{}{does} {place} {line}", self.name(client)))
    }

    fn at_message(&mut self, event: EventId, fate: &str) -> Option<String> {
        let record = &self.run.record;
        let message = record.event(event).message()?;
        let answered = request_of(self.run, message.0 as usize);
        let request = answered.unwrap_or(record.message(message));
        let (client, line) = (request.from, self.line_of(request.sent)?);
        let (article, noun) =
            if answered.is_some() { ("the reply to ", "reply") } else { ("", "request") };
        let verb = self.code(client, line).split([' ', '\t', ';']).next()?;
        let line = self.mark(client, line, MarkKind::Fault, &format!("’s {noun} {fate}"));
        Some(format!("{article}{}’s `{verb}` in {line} {fate}", self.name(client)))
    }

    /// Where the clients are when a fault hits something else.
    fn positions(&mut self, event: EventId) -> Option<String> {
        let (world, run) = (self.before(event), self.run);
        let all = Vec::from_iter(run.names().of_kind(NodeKind::Client).filter_map(|client| {
            let line = world.source_line(client, 0)?.1;
            let line = self.mark(client, line, MarkKind::Fault, " is here when the fault begins");
            Some(format!("{} is at {line}", self.name(client)))
        }));
        (!all.is_empty()).then(|| and(&all))
    }
}
