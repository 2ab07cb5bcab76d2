//! Follows the numbers in the resource: what each write adds, and what a cell should hold.

use lockscope_core::judge::{CellId, Cells, Finding, Judge, Operation, Section, Testimony, Write};
use lockscope_core::run::Run;
use lockscope_core::run::event::first_redelivery;
use lockscope_core::sim::{Binary, EventId, Expr, Micros, ProcId, Set, Table};

use super::harm::Harm;
use super::values::pictured_value;

/// The arithmetic of a run's writes.
#[derive(Default)]
pub struct Ledger {
    /// For each write that was computed from its own cell: the version and the value that its client had read.
    bases: Table<(Section, u32), (u32, i64)>,
    /// The write that made each version of a cell, if it was computed from an earlier one.
    updates: Table<(CellId, u32), Update>,
    first_redelivery: Option<EventId>,
    /// The sum of money that each event of duplicate work has added for the second time.
    doubled: Table<EventId, i64>,
    /// The events after which a cell holds another value than it should, with the right value.
    pub expected: Table<EventId, (CellId, i64)>,
    /// What is wrong at each event that breaks the invariant or the final condition.
    pub breaches: Table<EventId, String>,
}

/// An accepted write that adds something to a version of its cell.
#[derive(Clone, Copy)]
struct Update {
    client: ProcId,
    worth: i64,
    builds_on: u32,
}

/// Whether a cell has the scenario's currency. A further cell may count something else, such as emails.
fn is_money(run: &Run, cell: CellId) -> bool {
    let (scenario, names) = (&run.compiled.scenario, run.names());
    let is_main = scenario.cells.len() == 1 && scenario.cells.contains_key(names.cell(cell));
    scenario.currency.is_some() && (names.cells.len() == 1 || is_main)
}

/// The event of the duplicate work that an accepted write belongs to: its own, or its commit's.
fn repeat_at(run: &Run, accepted: EventId, client: ProcId) -> Option<EventId> {
    let (record, write) = (&run.record, run.record.event(accepted));
    let is_its_commit = |id: EventId| {
        let event = record.event(id);
        (event.at, event.node) == (write.at, write.node)
            && matches!(event.note(), Some(Testimony::Own(own)) if own.client == Some(client))
    };
    run.judgement.findings.iter().find_map(|finding| match *finding {
        Finding::Duplicate { event, .. }
            if event == accepted || event < accepted && is_its_commit(event) =>
        {
            Some(event)
        }
        _ => None,
    })
}

impl Ledger {
    /// Adds up the writes of a run.
    pub fn of(run: &Run) -> Ledger {
        let mut ledger = Ledger::of_sums(run);
        ledger.explain_breaches(run);
        ledger
    }

    /// The same without the breaches of the invariant, for which the judge must hear the run again.
    pub(super) fn of_sums(run: &Run) -> Ledger {
        let mut ledger =
            Ledger { first_redelivery: first_redelivery(&run.record.events), ..Ledger::default() };
        ledger.add_up(run);
        ledger
    }

    /// What a lost update of a cell, or duplicate work, has done.
    pub fn harm(&self, run: &Run, finding: &Finding) -> Option<Harm> {
        let note = |id| run.record.event(id).note();
        match *finding {
            Finding::LostUpdate { event, lost } => {
                let Testimony::Accept(old, ..) = note(lost)? else { return None };
                let erased = note(event).and_then(|accepted| self.erased(accepted));
                let whole = Harm::WriteErased(old.section.client);
                Some(erased.unwrap_or(whole))
            }
            Finding::Duplicate { event, .. } => Some(
                self.doubled.get(&event).map_or(Harm::Repeated, |sum| Harm::CountedTwice(*sum)),
            ),
            _ => None,
        }
    }

    /// How much a write adds to the value that its client had read.
    pub fn change(&self, op: &Operation, write: &Write) -> Option<i64> {
        write.value.checked_sub(self.bases.get(&(op.section, write.number))?.1)
    }

    /// How much an accepted write should count. Unknown if it may repeat another client's update.
    fn worth(&self, accepted: EventId, op: &Operation, write: &Write) -> Option<i64> {
        self.change(op, write)
            .filter(|_| self.first_redelivery.is_none_or(|first| accepted < first))
    }

    /// The sum that an accepted write has erased, and whose it was if it was one client's. That is
    /// each update which the version before it has, and the version that its client read lacks.
    /// An update that only the version read has comes back.
    fn erased(&self, accepted: &Testimony) -> Option<Harm> {
        let Testimony::Accept(op, _, version, _) = accepted else { return None };
        let update =
            |version| self.updates.get(&(op.cell, version)).filter(|u| u.builds_on < version);
        let (mut had, mut kept) = (version.checked_sub(1)?, update(*version)?.builds_on);
        let (mut lost, mut back) = (Vec::new(), 0_i64);
        while had != kept {
            if had > kept {
                lost.push(update(had)?);
                had = update(had)?.builds_on;
            } else {
                back = back.checked_add(update(kept)?.worth)?;
                kept = update(kept)?.builds_on;
            }
        }
        let sum = lost.iter().try_fold(0, |sum: i64, own| sum.checked_add(own.worth))?;
        let victim = Some(lost.first()?.client).filter(|one| lost.iter().all(|u| u.client == *one));
        (sum != 0).then_some(match back {
            0 => Harm::SumErased(sum, victim),
            _ => Harm::SumSwapped { gone: sum, owner: victim, back },
        })
    }

    /// `$100 + $20`, or the bare value if the write does not build on a read or is not shown as a number.
    pub fn sum(&self, run: &Run, op: &Operation, write: &Write, now: Micros) -> String {
        let shown = |value| pictured_value(run, op.cell, value, now);
        let is_number = shown(write.value).ends_with(&write.value.unsigned_abs().to_string());
        match self.change(op, write).filter(|_| is_number) {
            None | Some(0) => shown(write.value),
            Some(change) => {
                let sign = if change < 0 { '−' } else { '+' };
                let [read, change] = [write.value - change, change.saturating_abs()].map(shown);
                format!("{read}\u{a0}{sign}\u{a0}{change}")
            }
        }
    }

    /// After a lost update or a sum that counts twice, a cell should hold its first value plus all accepted changes.
    /// Duplicate work should not have happened, so it does not count.
    fn add_up(&mut self, run: &Run) {
        let lost =
            run.judgement.findings.iter().filter(|f| matches!(f, Finding::LostUpdate { .. }));
        let first_loss = lost.map(Finding::event).next();
        let mut read: Table<(ProcId, CellId), (u32, i64)> = Table::new();
        let mut totals: Vec<_> = run.compiled.setup.cells.iter().copied().map(Some).collect();
        let (mut counted, mut values) = (Set::new(), run.compiled.setup.cells.clone());
        for (id, event) in (0..).map(EventId).zip(&run.record.events) {
            match event.note() {
                Some(Testimony::Learn(served)) => {
                    if let Some(Testimony::Serve(op, version, value)) =
                        run.record.event(*served).note()
                    {
                        read.insert((event.node, op.cell), (*version, *value));
                    }
                }
                Some(Testimony::Write(op, write)) if write.from == Cells::one(op.cell) => {
                    // A second write after one read would count the first one's change again.
                    if let Some(base) = read.remove(&(event.node, op.cell)) {
                        self.bases.entry((op.section, write.number)).or_insert(base);
                    }
                }
                Some(Testimony::Accept(op, write, version, _)) => {
                    let base = self.bases.get(&(op.section, write.number)).map(|base| base.0);
                    if let Some((builds_on, worth)) = base.zip(self.worth(id, op, write)) {
                        let update = Update { client: op.section.client, worth, builds_on };
                        self.updates.insert((op.cell, *version), update);
                    }
                    let Some(total) = totals.get_mut(usize::from(op.cell.0)) else { continue };
                    let repeat = repeat_at(run, id, op.section.client);
                    let repeats = repeat.is_some();
                    let old = std::mem::replace(&mut values[usize::from(op.cell.0)], write.value);
                    // A copy of a write stores the same value again, which adds nothing.
                    let added = self
                        .change(op, write)
                        .filter(|sum| *sum != 0 && old.checked_add(*sum) == Some(write.value));
                    self.doubled.extend(repeat.zip(added).filter(|_| is_money(run, op.cell)));
                    if counted.insert((op.section, write.number)) && !repeats {
                        *total = total.and_then(|sum| sum.checked_add(self.worth(id, op, write)?));
                    }
                    let after_loss =
                        first_loss.is_some_and(|first| first <= id) || !self.doubled.is_empty();
                    if let Some(total) = total.filter(|sum| after_loss && *sum != write.value) {
                        self.expected.insert(id, (op.cell, total));
                    }
                }
                _ => {}
            }
        }
    }

    fn explain_breaches(&mut self, run: &Run) {
        let setup = &run.compiled.setup;
        let mut judge = Judge::new(setup.clone());
        let mut heard = 0;
        for finding in &run.judgement.findings {
            let ((&Finding::InvariantBroken { event }, Some(rule), _)
            | (&Finding::FinalBroken { event }, _, Some(rule))) =
                (finding, &setup.invariant, &setup.final_condition)
            else {
                continue;
            };
            (heard..=event.0).map(EventId).for_each(|id| judge.hear(id, run.record.event(id)));
            heard = event.0 + 1;
            let values = judge.values();
            if let Some(words) = self.breach(run, event, rule, &values) {
                self.breaches.insert(event, words);
            }
        }
    }

    /// Words the first false comparison of cells in `rule`.
    fn breach(&mut self, run: &Run, id: EventId, rule: &Expr, values: &[i64]) -> Option<String> {
        let Expr::Binary(operator, left, right) = rule else { return None };
        if rule.eval(values) != 0 {
            return None;
        }
        if matches!(operator, Binary::And | Binary::Or) {
            return [left, right].into_iter().find_map(|part| self.breach(run, id, part, values));
        }
        let (cells, measures) = (&run.names().cells, &run.compiled.setup.measures);
        // The judge's values are the cells, the count of finished sections, and the tables' measures.
        let name = |side: &Expr| match side.first_var()? {
            place if place <= cells.len() => cells.get(place),
            place => Some(&measures.get(place - cells.len() - 1)?.text),
        };
        let (cell, is, bound) = (name(left)?, left.eval(values), right.eval(values));
        Some(match (operator, &**left, name(right)) {
            (Binary::Equal, Expr::Var(_), Some(other)) => format!("{cell} and {other} disagree"),
            (Binary::Equal, Expr::Var(index), None) => {
                if *index < cells.len() {
                    self.expected.insert(id, (CellId(*index as u16), bound));
                }
                format!("{cell} is {is}, not\u{a0}{bound}")
            }
            (Binary::GreaterEqual, Expr::Var(_), None) => {
                format!("{cell} is {is}, below\u{a0}{bound}")
            }
            (_, Expr::Binary(Binary::Add, ..), None) => match operator {
                Binary::Equal => format!("{is} in total,\nnot {bound}"),
                Binary::LessEqual => format!("{is} in total,\n{bound} allowed"),
                Binary::GreaterEqual => format!("{is} in total,\n{bound} needed"),
                _ => return None,
            },
            _ => return None,
        })
    }
}
