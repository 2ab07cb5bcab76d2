//! Finds harm that exists only if a critical section is one unit of work. Its author may mean
//! several, and only a `begin` line tells the two apart.

use lockscope_core::judge::{
    CellId, EventMeaning, Finding, Section, Targets, Testimony, Work, Write,
};
use lockscope_core::sim::{Event, EventId, Instr, Line, Set, What};
use lockscope_core::systems::Op;

use crate::narrator::Narrator;
use crate::result::Ending;

impl Narrator<'_> {
    /// Says where `begin` belongs, if that would leave none of the harm that the result names.
    pub(super) fn missing_begin(&self) -> Option<String> {
        let (ending, verdict) = (self.judged_ending(), &self.judged.verdict);
        let (reading, unit) = match ending {
            Ending::HalfFinished => {
                ("all rounds of the loop for one update. If each is an update of its own", "round")
            }
            Ending::Duplicate => (
                "the next job's write for a retry of an unanswered one. If it is a new write",
                "job",
            ),
            _ => return None,
        };
        let is_open = |finding: &Finding| match *finding {
            Finding::Torn { section, .. } => self.has_only_whole_rounds(section),
            Finding::Duplicate { event, job, subject } if ending == Ending::Duplicate => {
                self.retries_another_job(event, Work { job, subject })
            }
            _ => true,
        };
        let is_wrong = verdict.invariant_broken > Some(0) || verdict.final_broken > Some(0);
        if is_wrong || !self.judged.findings.iter().all(is_open) {
            return None;
        }
        // Where the system has transactions, `begin` opens one.
        let mut events = self.run.names().events.iter();
        let line = match events.any(|event| event.meaning == EventMeaning::Rollback) {
            true => format!("“BEGIN” and “COMMIT” around each {unit}"),
            false if ending == Ending::Duplicate => "“begin” before each “job” line".into(),
            false => "“begin” as the first line of the loop".into(),
        };
        Some(format!("This verdict takes {reading}, write {line}."))
    }

    /// Whether a section writes cells in a loop, and each round made all its writes or none.
    fn has_only_whole_rounds(&self, section: Section) -> bool {
        let (mut writes, mut applied) = (Vec::<(CellId, &Write)>::new(), Set::new());
        for note in self.events.iter().filter_map(Event::note) {
            match note {
                Testimony::Write(op, write) if op.section == section => {
                    writes.push((op.cell, write))
                }
                Testimony::Accept(op, write, ..) if op.section == section => {
                    _ = applied.insert(write.number)
                }
                Testimony::Own(own) if own.writer() == Some(section) => return false,
                _ => {}
            }
        }
        let is_applied = |(_, write): &(CellId, &Write)| applied.contains(&write.number);
        let is_cut_short = writes.last().is_some_and(|last| {
            is_applied(last) && (last.1.more || last.1.then != Targets::default())
        });
        let is_whole = |round: &[_]| round.iter().all(is_applied) || !round.iter().any(is_applied);
        let splits = |opener: CellId| {
            let mut openings = writes.iter().filter(|write| write.0 == opener);
            // A loop without an applied write may only retry the second half of an update.
            openings.clone().count() > 1
                && openings.any(is_applied)
                && writes.chunk_by(|_, next| next.0 != opener).all(is_whole)
        };
        let tasks = &self.run.compiled.plan.procs[usize::from(section.client.0)].tasks;
        let task = tasks.get(usize::from(section.task));
        !is_cut_short && task.is_some_and(|task| first_writes_of_loops(&task.lines).any(splits))
    }

    /// Whether work counts twice only because its write looks like a retry of an earlier job's.
    fn retries_another_job(&self, effect: EventId, work: Work) -> bool {
        let mut namings = self.events.iter().enumerate().filter_map(|(at, event)| {
            job_of(event).filter(|job| job.1 == work).map(|job| (at, job.0))
        });
        let (Some((named, section)), None) = (namings.next(), namings.next()) else { return false };
        let names_job = |event: &_| job_of(event).is_some_and(|job| job.0 == section);
        let Some(before) = self.events.get(..effect.0 as usize) else { return false };
        let is_copied = |event: &Event<Testimony>| {
            matches!(event.what, What::Copy(..)) && event.node == section.client
        };
        if !self.events[..named].iter().any(names_job) || before.iter().any(is_copied) {
            return false;
        }
        let Some(Testimony::Accept(_, repeated, ..)) = self.run.record.event(effect).note() else {
            let mut notes = before.iter().skip(named).filter_map(Event::note);
            return !notes
                .any(|note| matches!(note, Testimony::Own(own) if own.writer() == Some(section)));
        };
        let sends_it = |event: &&Event<Testimony>| {
            matches!(event.note(), Some(Testimony::Write(op, write))
                if (op.section, write.number) == (section, repeated.number))
        };
        before.split(names_job).all(|job| job.iter().filter(sends_it).count() <= 1)
    }
}

fn job_of(event: &Event<Testimony>) -> Option<(Section, Work)> {
    let Testimony::Job { section, job, subject, .. } = *event.note()? else { return None };
    Some((section, Work { job, subject }))
}

/// The cell that each loop writes first, unless a later line writes it too. A write to that cell
/// then begins a round.
fn first_writes_of_loops(lines: &[Line<Op>]) -> impl Iterator<Item = CellId> {
    let written = |line: &Line<Op>| match line.instr {
        Instr::Call(Op::Write { cell, .. }) => Some(cell),
        _ => None,
    };
    lines.iter().enumerate().filter_map(move |(end, line)| {
        let (Instr::Again(head)
        | Instr::Goto(head)
        | Instr::If(_, head)
        | Instr::OnOutcome(.., head)) = line.instr
        else {
            return None;
        };
        let first = lines.get(head..end)?.iter().find_map(written)?;
        let writers = lines[head..].iter().filter(|line| written(line) == Some(first));
        (writers.count() == 1).then_some(first)
    })
}
