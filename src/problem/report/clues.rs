//! Finds what leads from an attack to its result. Only a failed attempt gets these warnings, so
//! they never disturb a solution.

use lockscope_core::judge::{Ask, Testimony, TruthEnd};
use lockscope_core::sim::{EventId, Instr, Line, Micros, Outcome, ProcId, Set, Table};
use lockscope_core::systems::Op;
use lockscope_editor::{MarkKind, mentions};
use lockscope_narrate::adversary::capital;
use lockscope_narrate::{amount, span};

use super::scene::{Scene, is_calling};

/// Each look at a failed call replays a part of the run.
const MOST_CALLS: usize = 60;

/// A sentence, with the event that gives its place in the story.
type Clue = Option<(EventId, String)>;

impl Scene<'_> {
    /// Why the data is wrong.
    pub fn data_clues(&mut self, programs: &[String]) -> Vec<String> {
        let steps = self.run.compiled.scenario.steps.iter();
        let mut needed = steps.filter(|(_, step)| step.result.is_some()).map(|(name, _)| name);
        if let Some(step) = needed.find(|step| !programs.iter().any(|text| mentions(text, step))) {
            return vec![format!(
                "No line calls `{step}`. Its result differs between the data sets."
            )];
        }
        in_order([self.lost_lock(), self.unchecked_call(), self.overwrite()])
    }

    /// Why a client does not end.
    pub fn progress_clues(&mut self) -> Vec<String> {
        if self.run.limit().is_some() { Vec::new() } else { in_order([self.kept_lock()]) }
    }

    fn holder(&self, grant: EventId) -> Option<ProcId> {
        self.run.record.event(grant).note()?.client()
    }

    fn lost_lock(&mut self) -> Clue {
        self.events().find_map(|(id, event)| {
            let Testimony::Free(grant, end) = event.note()? else { return None };
            let how = match end {
                TruthEnd::Expired(_) => "expires",
                TruthEnd::Removed(_) => "is removed by somebody else",
                TruthEnd::Forgotten => "is forgotten by the server",
                _ => return None,
            };
            let holder = self.holder(grant.0)?;
            let line = self.before(id).source_line(holder, 0)?.1;
            let line = self.mark(holder, line, MarkKind::Client, " loses the lock");
            let (at, name) = (span(event.at), self.name(holder));
            Some((id, format!("At {at}, {name} is at {line}, and its lock {how}.")))
        })
    }

    /// The grant that lasts longest, if it lasts for a large part of the run.
    fn kept_lock(&self) -> Clue {
        let (run, mut ends) = (self.run, Table::new());
        for (id, event) in self.events() {
            match event.note() {
                Some(Testimony::Grant { .. }) => ends.insert(id, run.end),
                Some(Testimony::Free(grant, _)) => ends.insert(grant.0, event.at),
                _ => None,
            };
        }
        let length = |(id, end): &(EventId, Micros)| end.since(run.record.event(*id).at);
        let (id, end) =
            ends.into_iter().max_by_key(length).filter(|held| length(held).0 > run.end.0 / 4)?;
        let (name, from) = (self.name(self.holder(id)?), span(run.record.event(id).at));
        let to = if end == run.end { "the end".into() } else { span(end) };
        Some((id, format!("The lock belongs to {name} from {from} until {to}.")))
    }

    /// The first write whose client has not read the value that it replaces.
    fn overwrite(&mut self) -> Clue {
        let (run, mut reads, mut writes) = (self.run, Table::new(), Table::new());
        self.events().find_map(|(id, event)| {
            let op = event.note()?.operation()?;
            let (client, cell) = (op.section.client, run.names().cell(op.cell));
            if let Testimony::Serve(_, _, value) = event.note()? {
                reads.insert((client, cell), (id, *value));
            }
            let Testimony::Accept(_, write, _, message) = event.note()? else { return None };
            let (written, other, lost) = writes.insert(cell, (id, client, write.value))?;
            let &(read, old) = reads.get(&(client, cell))?;
            if other == client || read > written {
                return None;
            }
            let [old, lost, new] = [old, lost, write.value].map(|value| amount(run, value));
            let line = self.line_of(run.record.sending(*message))?;
            let line = self.mark(client, line, MarkKind::Client, &format!(" overwrites {lost}"));
            let (name, other) = (capital(&self.name(client)), self.name(other));
            Some((id, format!("{name} reads {old} before {other} writes {lost}. {name} overwrites that with {new} in {line}.")))
        })
    }

    fn unchecked_call(&mut self) -> Clue {
        let run = self.run;
        let failures = self.events().filter_map(|(id, event)| match event.note()? {
            // A program needs no answer to these.
            Testimony::Answer(_, Ask::Release | Ask::Holder, _) => None,
            // A `release` also reports this for an entry that it withdraws.
            Testimony::Answer(_, Ask::Acquire, Outcome::Timeout)
                if run.names().single_try(event.node).is_none() =>
            {
                None
            }
            Testimony::Own(own) => match own.spec.kind {
                "no-answer" => Some((id, event.node, Outcome::Timeout)),
                "no-row" => Some((id, own.client?, Outcome::Refused)),
                _ => None,
            },
            Testimony::Answer(_, _, outcome) | Testimony::Told(_, outcome) => {
                (*outcome != Outcome::Ok).then_some((id, event.node, *outcome))
            }
            _ => None,
        });
        failures.take(MOST_CALLS).find_map(|(id, client, outcome)| {
            let world = self.before(id);
            let tasks = &self.run.compiled.plan.procs[usize::from(client.0)].tasks;
            let is_main = (0..tasks.len()).filter(|task| is_calling(&world, client, *task)).eq([0]);
            if !is_main || is_tested(&tasks[0].lines, world.next_instruction(client, 0)?.1, outcome)
            {
                return None;
            }
            let fate = if outcome.unknown() {
                "gets no answer".into()
            } else {
                format!("is {}", outcome.word())
            };
            let gets = format!("’s call {fate}");
            let line = self.mark(client, world.source_line(client, 0)?.1, MarkKind::Client, &gets);
            let name = capital(&self.name(client));
            Some((
                id,
                format!("{name}’s call in {line} {fate}. The program goes on as after `ok`."),
            ))
        })
    }
}

fn in_order<const N: usize>(clues: [Clue; N]) -> Vec<String> {
    Table::from_iter(clues.into_iter().flatten()).into_values().collect()
}

/// Whether any way from this instruction to the next call tells the outcome from `ok`.
fn is_tested(lines: &[Line<Op>], from: usize, outcome: Outcome) -> bool {
    let (mut open, mut seen) = (vec![from], Set::new());
    while let Some(place) = open.pop() {
        match lines.get(place).filter(|_| seen.insert(place)).map(|line| &line.instr) {
            Some(Instr::OnOutcome(tested, ..)) if [outcome, Outcome::Ok].contains(tested) => {
                return true;
            }
            None | Some(Instr::Call(_) | Instr::Given(_) | Instr::Stop(None)) => {}
            Some(Instr::Goto(to) | Instr::Again(to)) => open.push(*to),
            Some(Instr::If(_, to) | Instr::OnOutcome(_, _, to)) => open.extend([*to, place + 1]),
            Some(Instr::Break { end, .. }) => open.push(end + 1),
            Some(Instr::Repeat { end, .. }) => open.extend([end + 1, place + 1]),
            Some(_) => open.push(place + 1),
        }
    }
    false
}
