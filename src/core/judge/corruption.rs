//! The history of a resource's accepted operations. It detects corruption and lost updates.
//!
//! `History::add` takes each operation. A write loses an update if it replaces a value that its
//! section has not read: `replaces_unread` has the exact rule.
//!
//! Two sections conflict if both access a cell and at least one writes it. Each conflict orders its
//! two sections. A cycle means that no serial order of sections preserves all conflicts: that is
//! corruption. Cell versions count from 0. Version 0 is the initial value and has no writer.
//!
//! Each round of a section has an index of its own in the graph. Lost updates are a matter of whole
//! sections, which go by the index of their first round.

use super::conflict_graph::{ConflictGraph, SectionSet};
use super::ids::{CellId, Section};
use crate::sim::{EventId, Set, Table};

/// The history so far.
#[derive(Clone, Default, Debug)]
pub struct History {
    cells: Table<CellId, CellHistory>,
    /// Each section's first round, and its present round once that has an operation.
    sections: Table<(u32, Section), (usize, Option<usize>)>,
    names: Vec<Section>,
    graph: ConflictGraph,
    /// Each operation, and `None` for the end of a round.
    log: Vec<(Section, Option<Logged>)>,
}

type Logged = (CellId, Effect, EventId);

impl History {
    /// Adds an accepted operation, in the order of acceptance (of consumption, for a read).
    pub fn add(
        &mut self,
        section: Section,
        cell: CellId,
        effect: Effect,
        event: EventId,
    ) -> Ruling {
        self.log.push((section, Some((cell, effect, event))));
        let (whole, me) = self.index(section);
        let record = self.cells.entry(cell).or_default();
        let mut ruling = Ruling::default();
        let (mut earlier, mut later) = (SectionSet::default(), Vec::new());
        match effect {
            Effect::Read(version) if version as usize >= record.writes.len() => {
                earlier = record.writers.clone();
                record.reads.insert((whole, version));
            }
            Effect::Read(version) => {
                earlier = record.changers.clone();
                for unseen in record.writes[version as usize..].iter().filter(|w| !w.again) {
                    later.push(unseen.round);
                    if unseen.is_first {
                        earlier.unset(unseen.round);
                    }
                }
                record.reads.insert((whole, version));
            }
            Effect::Write { number, ordinal, value } => {
                // A duplicate that overwrites its own original changes nothing. Any read in between
                // saw the same write.
                let same =
                    |w: &CellVersion| (w.section, w.number, w.value) == (whole, number, value);
                let again = record.writes.last().is_some_and(same);
                let is_first = !record.changers.has(me);
                if !again {
                    record.changers.set(me);
                    let last = record.writes.last().filter(|last| last.value != value);
                    let own_later = last.filter(|last| {
                        let other = self.names[last.section];
                        other.shares_task_with(section) && other > section
                    });
                    let own_later = own_later.map(|last| last.event);
                    ruling.lost = record.replaces_unread(whole, number, ordinal).or(own_later);
                    earlier = record.touchers.clone();
                }
                record.writes.push(CellVersion {
                    section: whole,
                    round: me,
                    number,
                    ordinal,
                    value,
                    event,
                    again,
                    is_first,
                    rounds: self.names.len(),
                });
                record.writers.set(me);
            }
        }
        record.touchers.set(me);
        record.visitors.set(whole);
        let cycle = self.graph.order(me, earlier, &later);
        ruling.cycle = cycle.map(|cycle| cycle.iter().map(|round| self.names[*round]).collect());
        ruling
    }

    /// Whether the history contains an operation of this section's present round.
    pub fn has(&self, section: Section) -> bool {
        self.sections.get(&section.by_age()).is_some_and(|rounds| rounds.1.is_some())
    }

    /// Lets other sections come between this section's past and future operations.
    pub(super) fn end_round(&mut self, section: Section) {
        if let Some(rounds) = self.sections.get_mut(&section.by_age()) {
            rounds.1 = None;
            self.log.push((section, None));
        }
    }

    /// Takes back a section's read.
    pub(super) fn forget_read(&mut self, section: Section, cell: CellId, version: u32) {
        let whole = self.sections.get(&section.by_age()).map(|rounds| rounds.0);
        let both = whole.zip(self.cells.get(&cell));
        if !both.is_some_and(|(whole, cell)| cell.reads.contains(&(whole, version))) {
            return;
        }
        self.forget_reads(section, 0, &|read| read == (cell, version));
    }

    /// Takes back the reads that a section has made since its last write.
    pub(super) fn forget_unused_reads(&mut self, section: Section) {
        let last_write = self.log.iter().rposition(|(own, access)| {
            *own == section && matches!(access, Some((_, Effect::Write { .. }, _)))
        });
        self.forget_reads(section, last_write.unwrap_or(0), &|_| true);
    }

    /// The graph cannot drop an edge, so it is built again.
    fn forget_reads(&mut self, of: Section, since: usize, picks: &dyn Fn((CellId, u32)) -> bool) {
        let forgotten = self.log.extract_if(since.., |(section, access)| match *access {
            Some((cell, Effect::Read(version), _)) => *section == of && picks((cell, version)),
            _ => false,
        });
        if forgotten.count() == 0 {
            return;
        }
        for (section, access) in std::mem::take(self).log {
            match access {
                Some((cell, effect, event)) => _ = self.add(section, cell, effect, event),
                None => self.end_round(section),
            }
        }
    }

    /// The first cycle if these sections are each one update, whatever rounds they have.
    pub(super) fn cycle_if_whole(
        &self,
        is_whole: &dyn Fn(Section) -> bool,
    ) -> Option<Vec<Section>> {
        self.log.iter().find(|(section, access)| access.is_none() && is_whole(*section))?;
        let mut other = History::default();
        self.log.iter().find_map(|&(section, access)| {
            if access.is_none() && !is_whole(section) {
                other.end_round(section);
            }
            let (cell, effect, event) = access?;
            other.add(section, cell, effect, event).cycle
        })
    }

    /// Whether there is a cycle even if these sections begin a new update wherever they have written,
    /// and come back to a cell.
    pub(super) fn has_cycle_if_split(&self, may_split: &dyn Fn(Section) -> bool) -> bool {
        let (mut other, mut rounds) = (History::default(), Vec::<(Section, CellId, Effect)>::new());
        self.log.iter().any(|&(section, access)| {
            let own = || rounds.iter().filter(|earlier| earlier.0 == section);
            let is_write = |effect| matches!(effect, Effect::Write { .. });
            let comes_back = |(cell, effect, _): Logged| {
                own().all(|earlier| (earlier.1, earlier.2) != (cell, effect))
                    && own()
                        .any(|earlier| earlier.1 == cell && is_write(earlier.2) >= is_write(effect))
                    && own().any(|earlier| is_write(earlier.2))
            };
            if access.is_none_or(|access| may_split(section) && comes_back(access)) {
                other.end_round(section);
                rounds.retain(|earlier| earlier.0 != section);
            }
            let Some((cell, effect, event)) = access else { return false };
            rounds.extend(may_split(section).then_some((section, cell, effect)));
            other.add(section, cell, effect, event).cycle.is_some()
        })
    }

    /// The writes that changed a cell after this version, the newest first: each one's event, section
    /// and number.
    pub(super) fn writes_after(
        &self,
        cell: CellId,
        version: u32,
    ) -> impl Iterator<Item = (EventId, Section, u32)> {
        let all = self.cells.get(&cell).and_then(|cell| cell.writes.get(version as usize..));
        let changes = all.unwrap_or_default().iter().rev().filter(|write| !write.again);
        changes.map(|write| (write.event, self.names[write.section], write.number))
    }

    /// The one of these sections that had the first operation.
    pub(super) fn first_of(&self, sections: &[Section]) -> Option<Section> {
        self.names.iter().copied().find(|name| sections.contains(name))
    }

    /// The event that made a version of a cell. `None` for its first value.
    pub(super) fn origin(&self, cell: CellId, version: u32) -> Option<EventId> {
        Some(self.cells.get(&cell)?.writes.get(version.checked_sub(1)? as usize)?.event)
    }

    /// The present version of a cell.
    pub fn version(&self, cell: CellId) -> u32 {
        self.cells.get(&cell).map_or(0, |c| c.writes.len() as u32)
    }

    /// The last accepted write among `sections` for which `picks` holds.
    pub fn last_write(
        &self,
        sections: &[Section],
        mut picks: impl FnMut(EventId) -> bool,
    ) -> Option<EventId> {
        let (mut wanted, mut oldest) = (SectionSet::default(), usize::MAX);
        for (whole, _) in sections.iter().filter_map(|one| self.sections.get(&one.by_age())) {
            wanted.set(*whole);
            oldest = oldest.min(*whole);
        }
        self.cells
            .values()
            .flat_map(|cell| cell.writes.iter().rev().take_while(|w| w.rounds > oldest))
            .filter(|w| wanted.has(w.section))
            .map(|w| w.event)
            .filter(|event| picks(*event))
            .max()
    }

    fn index(&mut self, section: Section) -> (usize, usize) {
        let (whole, round) =
            self.sections.entry(section.by_age()).or_insert((self.names.len(), None));
        let round = round.get_or_insert_with(|| {
            self.names.push(section);
            self.names.len() - 1
        });
        (*whole, *round)
    }
}

impl CellHistory {
    /// The update that a new write would lose, if any. Another section's unread write is lost if
    /// the writer accessed the cell before or holds an older grant. The writer's own newer write is
    /// lost too.
    fn replaces_unread(&self, section: usize, number: u32, ordinal: u32) -> Option<EventId> {
        let replaced = self.writes.last()?;
        let version = self.writes.len() as u32;
        let lost = if replaced.section == section {
            number < replaced.number
        } else {
            // A version created by a duplicate is equivalent to the previous version.
            let copies = self.writes.iter().rev().take_while(|w| w.again).count() as u32;
            let read = (version - copies..=version).any(|v| self.reads.contains(&(section, v)));
            let older = ordinal > 0 && ordinal < replaced.ordinal;
            !read && (older || self.visitors.has(section))
        };
        lost.then_some(replaced.event)
    }
}

/// An accepted operation.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Effect {
    /// A read of this version, whose answer was consumed.
    Read(u32),
    /// A write of `value` that created the next version. `number` identifies the write within its
    /// section. `ordinal` identifies the grant of its lock, or is 0 without a grant.
    #[allow(missing_docs, reason = "said above")]
    Write { number: u32, ordinal: u32, value: i64 },
}

/// The harm that one operation caused.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Ruling {
    /// The cycle through an edge that the operation added. The operation's own section comes first.
    pub cycle: Option<Vec<Section>>,
    /// The event of the unread or newer write that this write replaced.
    pub lost: Option<EventId>,
}

#[derive(Clone, Debug)]
struct CellVersion {
    section: usize,
    round: usize,
    number: u32,
    ordinal: u32,
    value: i64,
    event: EventId,
    /// The same write created the previous version, so this version changed nothing.
    again: bool,
    /// The round had not changed the cell before.
    is_first: bool,
    /// The number of rounds that had begun by then.
    rounds: usize,
}

#[derive(Clone, Default, Debug)]
struct CellHistory {
    /// The writes that made versions 1, 2, and so on.
    writes: Vec<CellVersion>,
    /// Consumed reads, as (section, version).
    reads: Set<(usize, u32)>,
    /// All rounds that wrote, and all that wrote or read.
    writers: SectionSet,
    touchers: SectionSet,
    /// The `writers` with a write that was no duplicate.
    changers: SectionSet,
    /// The whole sections of the `touchers`.
    visitors: SectionSet,
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::sim::{ProcId, Purpose, keyed, up_to};

    type Op = (Section, CellId, Effect);

    fn section(n: u16) -> Section {
        Section { client: ProcId(n), number: 1, task: 0 }
    }

    /// Checks by brute force whether a serial order of sections preserves every conflicting pair.
    fn serial_order_exists(history: &[Op]) -> bool {
        let mut sections: Vec<Section> = history.iter().map(|o| o.0).collect();
        sections.sort_unstable();
        sections.dedup();
        let pairs = conflicting_pairs(history);
        permutations(&sections).iter().any(|order| {
            let place = |s: Section| order.iter().position(|o| *o == s);
            pairs.iter().all(|(a, b)| place(*a) < place(*b))
        })
    }

    /// (earlier, later) by section, judged from versions alone and not by the code under test.
    fn conflicting_pairs(history: &[Op]) -> Vec<(Section, Section)> {
        // Position each operation on its cell: the write of version v at 2v, a read of v at 2v+1. A
        // duplicate that overwrites its original only adds a version.
        let mut made: Table<CellId, (u64, Option<Op>)> = Table::new();
        let moments: Vec<(Op, u64, bool)> = history
            .iter()
            .filter_map(|op| match op.2 {
                Effect::Write { .. } => {
                    let (v, last) = made.entry(op.1).or_default();
                    *v += 1;
                    let again = last.replace(*op) == Some(*op);
                    (!again).then_some((*op, *v * 2, true))
                }
                Effect::Read(v) => Some((*op, u64::from(v) * 2 + 1, false)),
            })
            .collect();
        let mut pairs = Vec::new();
        for (a, at, a_writes) in &moments {
            for (b, bt, b_writes) in &moments {
                if a.0 != b.0 && a.1 == b.1 && (*a_writes || *b_writes) && at < bt {
                    pairs.push((a.0, b.0));
                }
            }
        }
        pairs
    }

    fn permutations(items: &[Section]) -> Vec<Vec<Section>> {
        if items.is_empty() {
            return vec![Vec::new()];
        }
        let mut all = Vec::new();
        for (i, first) in items.iter().enumerate() {
            let mut rest = items.to_vec();
            rest.remove(i);
            for mut tail in permutations(&rest) {
                tail.insert(0, *first);
                all.push(tail);
            }
        }
        all
    }

    fn random_history(seed: u64) -> Vec<Op> {
        let mut n = 0;
        let mut draw = |most: u64| {
            n += 1;
            up_to(keyed(seed, Purpose::Backoff, 99, n), most)
        };
        let (sections, cells) = (1 + draw(4), 1 + draw(1));
        let mut versions = [0u32; 2];
        let mut writes: Vec<Op> = Vec::new();
        (0..2 + draw(8))
            .map(|_| {
                let cell = draw(cells - 1) as usize;
                if let (0, Some(write)) = (draw(4), writes.last().copied()) {
                    // A copy arrives, at once or later.
                    versions[usize::from(write.1.0)] += 1;
                    return write;
                }
                let who = section(draw(sections - 1) as u16);
                let effect = if draw(1) == 0 {
                    // A consumed read may be of any version up to the present one.
                    Effect::Read(draw(u64::from(versions[cell])) as u32)
                } else {
                    versions[cell] += 1;
                    // Values do not matter here, so every write stores 7.
                    Effect::Write { number: versions[cell], ordinal: 0, value: 7 }
                };
                let op = (who, CellId(cell as u16), effect);
                writes.extend(matches!(effect, Effect::Write { .. }).then_some(op));
                op
            })
            .collect()
    }

    #[test]
    fn corruption_begins_with_the_first_operation_that_no_serial_order_explains() {
        let one = std::env::var("SEED").ok().and_then(|s| s.parse().ok());
        for seed in one.map_or(0..6_000, |s: u64| s..s + 1) {
            let ops = random_history(seed);
            let mut history = History::default();
            let mut corrupt = false;
            for (n, op) in ops.iter().enumerate() {
                let ruling = history.add(op.0, op.1, op.2, EventId(n as u32));
                let explained = serial_order_exists(&ops[..=n]);
                assert!(
                    corrupt || ruling.cycle.is_some() != explained,
                    "SEED={seed} cargo test corruption_begins: operation {n} of {ops:?}"
                );
                corrupt |= ruling.cycle.is_some();
                assert_eq!(corrupt, !explained, "SEED={seed} cargo test corruption_begins");
            }
        }
    }

    #[test]
    fn every_cycle_named_is_a_cycle_of_conflicts() {
        for seed in 0..2_000 {
            let ops = random_history(seed);
            let mut history = History::default();
            for (n, op) in ops.iter().enumerate() {
                let Some(cycle) = history.add(op.0, op.1, op.2, EventId(n as u32)).cycle else {
                    continue;
                };
                let pairs = conflicting_pairs(&ops[..=n]);
                for (i, s) in cycle.iter().enumerate() {
                    assert!(pairs.contains(&(*s, cycle[(i + 1) % cycle.len()])), "seed {seed}");
                }
                assert_eq!(cycle[0], op.0, "the operation's own section stands first");
            }
        }
    }

    #[test]
    fn an_older_own_write_after_a_newer_one_is_a_lost_update_and_a_copy_is_not() {
        let write = |number| Effect::Write { number, ordinal: 1, value: 0 };
        let mut history = History::default();
        let (s, x) = (section(0), CellId(0));
        assert_eq!(history.add(s, x, write(0), EventId(0)), Ruling::default());
        assert_eq!(history.add(s, x, write(0), EventId(1)), Ruling::default());
        assert_eq!(history.add(s, x, write(1), EventId(2)), Ruling::default());
        assert_eq!(history.add(s, x, write(0), EventId(3)).lost, Some(EventId(2)));
    }
}
