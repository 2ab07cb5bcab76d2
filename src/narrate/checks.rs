//! Says what a verdict rests on: what was checked, and which line would replace a guess.

use lockscope_core::judge::{Finding, Testimony};
use lockscope_core::run::NodeKind;
use lockscope_core::sim::{EventId, Instr, Line};
use lockscope_core::systems::Op;

use super::format::{and, one_line, quoted};
use super::narrator::Narrator;
use super::values::named_rule;

impl Narrator<'_> {
    /// The checks that had something to look at.
    fn checks(&self) -> Vec<&'static str> {
        let (names, scenario) = (self.run.names(), &self.run.compiled.scenario);
        let verdict = &self.run.judgement.verdict;
        let verbs = || {
            names
                .of_kind(NodeKind::Client)
                .flat_map(|c| names.verbs[usize::from(c.0)].iter().flatten())
        };
        let writes_cells =
            verbs().any(|verb| ["write", "insert"].contains(verb)) && !names.cells.is_empty();
        let has_work = verdict.duplicate_work.is_some();
        let uses_rows = has_work && !scenario.tables.is_empty();
        let checks = [
            (writes_cells || uses_rows, "lost and half-finished updates"),
            (has_work, "duplicate and missed work"),
            (verdict.invariant_judged > Some(0), "the invariant"),
            (scenario.final_condition.is_some() && self.tells_all(), "the final condition"),
        ];
        checks.into_iter().filter(|check| check.0).map(|check| check.1).collect()
    }

    /// Whether the scenario has any data, job or condition that a run could harm.
    pub(super) fn can_judge_harm(&self) -> bool {
        !self.checks().is_empty() || self.run.compiled.scenario.final_condition.is_some()
    }

    /// `Checked: lost and half-finished updates, and the invariant.`
    pub(super) fn checked(&self) -> Option<String> {
        if !self.can_judge_harm() {
            let said = "No program writes data or names a job, so harm could not be judged.";
            return Some(said.into());
        }
        let checks = self.checks();
        (!checks.is_empty()).then(|| format!("Checked: {}.", checks.join("; ")))
    }

    /// Names the line that a program lacks, if the result rests on one of two readings of the run.
    pub(super) fn guess(&self) -> Option<String> {
        self.undeclared_key().or_else(|| self.undeclared_table())
    }

    /// The reply to these commands does not say whether the client has got the lock.
    fn undeclared_key(&self) -> Option<String> {
        let names = self.run.names();
        let is_open = |line: &Line<Op>| {
            let Instr::Call(Op::Own(verb, _)) = line.instr else { return None };
            let mut words = line.text.split([' ', '"', '\'']).filter(|word| !word.is_empty());
            let is_on_lock =
                words.nth(1).is_some_and(|key| names.locks.iter().any(|lock| lock == key));
            let counts = ["INCR", "DECR", "INCRBY", "DECRBY"].contains(&verb);
            (verb == "GETSET" || counts && is_on_lock).then_some(verb)
        };
        let clients = self.run.compiled.plan.procs.iter().zip(&names.verbs);
        let undeclared =
            clients.filter(|(_, verbs)| verbs.iter().all(|task| !task.contains(&"locked")));
        let tasks = undeclared.flat_map(|(client, _)| client.tasks.iter());
        let verb = tasks.flat_map(|task| &task.lines).find_map(is_open)?;
        Some(format!(
            "This verdict cannot tell who got the lock with {verb}. Write “locked” where a client has it."
        ))
    }

    fn undeclared_table(&self) -> Option<String> {
        // Skip this hint if the lesson names its rule, since its author knows what the tables are
        // for.
        if named_rule(self.run).is_some() {
            return None;
        }
        let table = self.run.maybe_locks().find(|table| self.result_concerns(table))?;
        let (name, line) = (quoted(table), one_line(table));
        let lines = and(&[
            format!("“locked in {line}” where a client has it"),
            "“unlocked” before it frees it".into(),
        ]);
        Some(format!(
            "This verdict takes the table {name} for data. If it is a lock, write {lines}."
        ))
    }

    fn result_concerns(&self, table: &str) -> bool {
        let is_on_it =
            |id: EventId| self.own_event(id).is_some_and(|own| own.text.as_deref() == Some(table));
        let was_written_by = |section| {
            self.events.iter().any(|event| {
                matches!(event.note(), Some(Testimony::Own(own))
                    if own.writer() == Some(section) && own.text.as_deref() == Some(table))
            })
        };
        !self.judged.blockers.is_empty()
            || self.judged.findings.iter().any(|finding| match *finding {
                Finding::LostUpdate { lost: event, .. }
                | Finding::Corruption { culprit: event, .. }
                | Finding::Duplicate { event, .. } => is_on_it(event),
                Finding::Torn { section, .. } => was_written_by(section),
                _ => false,
            })
    }
}
