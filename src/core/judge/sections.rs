//! Tracks sections, their writes and when they settle. A section is one attempt at a unit of work.

use super::ids::{Access, CellId, Cells, Section, Targets};
use super::terms::SectionEnd;
use super::work::Work;
use crate::sim::{Expr, Table};

#[derive(Clone, Copy, Debug)]
pub(super) struct WriteState {
    pub target: Targets,
    pub is_applied: bool,
    /// The write only reserves a row, so it is no part of the update.
    pub is_reservation: bool,
    round: u32,
}

#[derive(Clone, Default, Debug)]
pub(super) struct SectionState {
    pub closed: Option<SectionEnd>,
    /// The section's writes, by number.
    pub writes: Table<u32, WriteState>,
    /// What the last write sent said was still to come.
    pub to_come: Targets,
    /// The tables in which the section only records what it has done.
    pub records: Targets,
    pub in_flight: u32,
    /// Its last write was rejected and can be tried again, and it has not read since.
    pub awaits_retry: bool,
    /// The accesses of the present round whose repetition begins the next.
    pub openers: Vec<Access>,
    pub round: u32,
    /// The cells that the section has sent a write to.
    pub cells: Cells,
    /// The cells to which a write was applied, and those among them that got a new value.
    pub written: Cells,
    pub changed: Cells,
    /// The version of the first read of each cell that the program reads twice, and keeps.
    pub first_looks: Table<CellId, u32>,
    /// The work that the section's next write performs.
    pub performs: Option<Work>,
    /// The section performed its named job.
    pub did_job: bool,
    /// The named and the queued work of the section's task.
    pub serves: [Option<Work>; 2],
    /// The broker has stored an offset past the section's message.
    pub is_acknowledged: bool,
    /// The section has used rows or messages.
    pub uses_rows: bool,
    /// The first write after its `job` line found that there is nothing to do.
    pub has_declined_job: bool,
    /// The section is counted as torn.
    pub is_torn: bool,
    /// The section is counted as done.
    is_done: bool,
}

impl SectionState {
    pub fn is_cut(&self) -> bool {
        matches!(self.closed, Some(SectionEnd::Crashed | SectionEnd::Dropped))
    }

    pub fn has_applied(&self) -> bool {
        self.writes.values().any(|write| write.is_applied && !write.is_reservation)
    }

    pub fn has_unapplied(&self) -> bool {
        self.writes.values().any(|write| !write.is_applied)
    }

    /// Whether a write of the update failed, or was still to come when the section was cut short.
    fn lacks_a_write(&self) -> bool {
        let counts = |targets: Targets| targets.without(self.records) != Targets::NONE;
        self.writes.values().any(|write| !write.is_applied && counts(write.target))
            || self.is_cut() && counts(self.to_come)
    }

    /// Whether the section made all its writes. A section that undid its writes did not.
    pub fn is_whole(&self) -> bool {
        self.closed != Some(SectionEnd::Undone)
            && (self.did_job || !self.writes.is_empty())
            && !self.lacks_a_write()
    }

    /// Whether the section is torn only if all rounds of its loop are one update.
    pub fn has_only_whole_rounds(&self) -> bool {
        let is_split = |one: &WriteState| {
            self.writes
                .values()
                .any(|other| other.round == one.round && other.is_applied != one.is_applied)
        };
        let is_in_round = self.writes.values().last().is_some_and(|last| last.is_applied);
        let is_cut_in_round = is_in_round && self.is_cut() && self.to_come != Targets::NONE;
        !self.uses_rows && !is_cut_in_round && !self.writes.values().any(is_split)
    }

    /// Whether both sections write one cell, or one table.
    pub fn shares_data_with(&self, other: &SectionState) -> bool {
        let meets = |one: &WriteState| {
            other.writes.values().any(|two| one.target.without(Targets::CELLS).meets(two.target))
        };
        self.cells.iter().any(|cell| other.cells.has(cell)) || self.writes.values().any(meets)
    }

    /// Whether this section made writes that an earlier one had left out, and changed nothing twice.
    fn could_finish(&self, earlier: &SectionState) -> bool {
        self.closed.is_some()
            && !self.is_cut()
            && self.written.iter().any(|cell| !earlier.written.has(cell))
            && self.cells.iter().all(|cell| self.written.has(cell) || earlier.written.has(cell))
            && !self.changed.iter().any(|cell| earlier.changed.has(cell))
    }

    /// Whether the only missing write is that of a declined job, so all others came before its name.
    pub fn lacks_only_its_job(&self) -> bool {
        let missing = self.writes.values().filter(|write| !write.is_applied).count();
        self.has_declined_job && missing == 1 && !self.did_job && !self.is_cut()
    }

    fn turns_out_torn(&self) -> bool {
        if self.has_applied() {
            return self.lacks_a_write();
        }
        let is_unfinished = self.closed == Some(SectionEnd::Crashed) || self.has_unapplied();
        self.is_acknowledged && !self.did_job && is_unfinished
    }
}

/// All sections of a run.
#[derive(Clone, Default, Debug)]
pub(super) struct Sections {
    all: Table<(u32, Section), SectionState>,
    unsettled: Vec<Section>,
    done: i64,
}

impl Sections {
    pub fn get(&self, section: Section) -> Option<&SectionState> {
        self.all.get(&section.by_age())
    }

    pub fn state(&mut self, section: Section) -> &mut SectionState {
        let unsettled = &mut self.unsettled;
        self.all.entry(section.by_age()).or_insert_with(|| {
            unsettled.push(section);
            SectionState::default()
        })
    }

    /// The section in which a restarted client may have finished an unnamed update of cells.
    pub fn redo_of(&self, section: Section) -> Option<Section> {
        let state = self.get(section).filter(|state| {
            state.closed == Some(SectionEnd::Crashed)
                && state.serves == [None; 2]
                && !state.uses_rows
        })?;
        let ((_, redo), its_state) = self.all.iter().find(|((_, other), its_state)| {
            other.client == section.client && *other > section && its_state.has_applied()
        })?;
        its_state.could_finish(state).then_some(*redo)
    }

    /// Lets a settled section settle again.
    pub fn reopen(&mut self, section: Section) -> &mut SectionState {
        let was_done = std::mem::take(&mut self.state(section).is_done);
        self.done -= i64::from(was_done);
        if !self.unsettled.contains(&section) {
            self.unsettled.push(section);
        }
        self.state(section)
    }

    /// Records that a write or its retry is in flight.
    pub fn sent(&mut self, section: Section, number: u32, target: Targets, to_come: Targets) {
        let state = self.reopen(section);
        state.writes.entry(number).or_insert(WriteState {
            target,
            is_applied: false,
            is_reservation: false,
            round: state.round,
        });
        state.to_come = to_come;
        state.in_flight += 1;
    }

    /// A copy of a write was accepted, refused or lost.
    pub fn landed(&mut self, section: Section) {
        let state = self.state(section);
        state.in_flight = state.in_flight.saturating_sub(1);
    }

    /// Settles the section if it has ended and no write is in flight. Returns whether it is torn.
    pub fn settle(&mut self, section: Section) -> Option<bool> {
        let state = self.state(section);
        if state.closed.is_none() || state.in_flight > 0 {
            return None;
        }
        let index = self.unsettled.iter().position(|other| *other == section)?;
        self.unsettled.remove(index);
        let state = self.state(section);
        let wrote_cell = state.writes.values().any(|write| write.target == Targets::CELLS);
        state.is_done = state.is_whole() && (state.did_job || wrote_cell);
        let (is_done, is_torn) = (state.is_done, state.turns_out_torn());
        self.done += i64::from(is_done);
        Some(is_torn)
    }

    /// How many sections wrote a cell or performed a job, and made all their writes.
    pub fn done(&self) -> i64 {
        self.done
    }

    /// Whether this section is settled, and no other is in the middle of changing what a condition
    /// reads.
    pub fn are_at_rest(&self, section: Section, condition: &Expr, reads_rows: bool) -> bool {
        let is_read = |cell: CellId| condition.has_place(&|place| place == usize::from(cell.0));
        let changes_it = |state: &SectionState| {
            state.cells.iter().any(is_read)
                || reads_rows && state.writes.values().any(|write| write.target != Targets::CELLS)
        };
        !self
            .unsettled
            .iter()
            .any(|open| *open == section || self.get(*open).is_some_and(changes_it))
    }
}
