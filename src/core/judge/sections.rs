//! Tracks sections, their writes and when they settle. A section is one attempt at a unit of work.

use super::ids::Section;
use super::terms::{SectionEnd, Write};
use crate::sim::{Expr, Table};

#[derive(Clone, Default, Debug)]
struct SectionState {
    closed: Option<SectionEnd>,
    /// Whether each of the section's writes was applied, by write number.
    writes: Table<u32, bool>,
    /// The last write sent said that another was to come.
    more: bool,
    in_flight: u32,
    job: Option<u16>,
    /// The section performed its named job.
    did_job: bool,
    settled: bool,
    /// The section is counted as torn.
    torn: bool,
    /// The section is counted as done.
    done: bool,
}

impl SectionState {
    fn all_applied(&self) -> bool {
        self.writes.values().all(|applied| *applied)
    }

    /// Whether the section ended involuntarily with another write still to come.
    fn cut_short(&self) -> bool {
        self.more && matches!(self.closed, Some(SectionEnd::Crashed | SectionEnd::Dropped))
    }

    /// Whether the section ended with all writes accepted. A section with neither a write nor a job
    /// is not done. Nor is a section that undid its writes.
    fn is_done(&self) -> bool {
        self.closed != Some(SectionEnd::Undone)
            && (self.did_job || !self.writes.is_empty())
            && self.all_applied()
            && !self.cut_short()
    }

    fn is_torn(&self) -> bool {
        let any = self.writes.values().any(|applied| *applied);
        any && (!self.all_applied() || self.cut_short())
    }
}

/// All sections of a run, and the cells that they share.
#[derive(Clone, Default, Debug)]
pub(super) struct Sections {
    all: Table<Section, SectionState>,
    unsettled: usize,
    done: i64,
    cells: Vec<i64>,
    broken: bool,
    /// For each job, how many sections had an effect under its name.
    jobs: Table<u16, u32>,
}

impl Sections {
    pub fn new(cells: Vec<i64>) -> Sections {
        Sections { cells, ..Sections::default() }
    }

    fn state(&mut self, section: Section) -> &mut SectionState {
        let unsettled = &mut self.unsettled;
        self.all.entry(section).or_insert_with(|| {
            *unsettled += 1;
            SectionState::default()
        })
    }

    pub fn begin(&mut self, section: Section) {
        self.state(section);
    }

    /// Names a section's job. `done` means that no write follows, so naming the job performs it.
    /// Returns the job if this is duplicate work.
    pub fn name(&mut self, section: Section, job: u16, done: bool) -> Option<u16> {
        let state = self.state(section);
        (state.job, state.did_job) = (Some(job), false);
        let any = done || state.writes.values().any(|applied| *applied);
        (any && self.again(section, job)).then_some(job)
    }

    /// Counts the section as having performed the job. Returns true if another section performed it
    /// before.
    fn again(&mut self, section: Section, job: u16) -> bool {
        let first = !std::mem::replace(&mut self.state(section).did_job, true);
        let sections = self.jobs.entry(job).or_default();
        *sections += u32::from(first);
        first && *sections > 1
    }

    pub fn close(&mut self, section: Section, why: SectionEnd) {
        self.state(section).closed.get_or_insert(why);
    }

    /// Records that a write or its retry is in flight.
    pub fn sent(&mut self, section: Section, write: &Write) {
        let state = self.state(section);
        state.writes.entry(write.number).or_default();
        state.more = write.more;
        state.in_flight += 1;
        let was_settled = std::mem::replace(&mut state.settled, false);
        let was_done = std::mem::replace(&mut state.done, false);
        self.unsettled += usize::from(was_settled);
        self.done -= i64::from(was_done);
    }

    /// Records that a duplicate of the write just sent is in flight too.
    pub fn copied(&mut self, section: Section) {
        self.state(section).in_flight += 1;
    }

    /// A copy of a write was accepted, refused or lost.
    pub fn landed(&mut self, section: Section) {
        let state = self.state(section);
        state.in_flight = state.in_flight.saturating_sub(1);
    }

    /// Applies a write. Returns the job if the write repeats its effect.
    pub fn applied(&mut self, section: Section, cell: usize, write: &Write) -> Option<u16> {
        if let Some(cell) = self.cells.get_mut(cell) {
            *cell = write.value;
        }
        let state = self.state(section);
        let copy = std::mem::replace(state.writes.entry(write.number).or_default(), true);
        let job = state.job?;
        let again = self.again(section, job);
        (copy || again).then_some(job)
    }

    /// Settles the section if possible. Returns `Some(true)` if the section turns out torn. Returns
    /// `Some(false)` if it was torn and its client has since written the rest.
    pub fn settle(&mut self, section: Section) -> Option<bool> {
        let state = self.state(section);
        if state.settled || state.closed.is_none() || state.in_flight > 0 {
            return None;
        }
        state.settled = true;
        state.done = state.is_done();
        let done = state.done;
        let torn = state.is_torn();
        let was_torn = std::mem::replace(&mut state.torn, torn);
        self.unsettled -= 1;
        self.done += i64::from(done);
        (torn != was_torn).then_some(torn)
    }

    /// The value of each cell after the writes accepted so far.
    pub fn cells(&self) -> &[i64] {
        &self.cells
    }

    /// How many sections ended with all their writes accepted so far.
    pub fn done(&self) -> i64 {
        self.done
    }

    /// Judges the invariant if every opened section is settled. `Some(true)` when it turns false.
    pub fn invariant(&mut self, invariant: &Expr) -> Option<bool> {
        if self.unsettled > 0 || self.all.is_empty() {
            return None;
        }
        let mut values = self.cells.clone();
        values.push(self.done);
        let broken = invariant.eval(&values) == 0;
        let was_broken = std::mem::replace(&mut self.broken, broken);
        Some(broken && !was_broken)
    }
}
