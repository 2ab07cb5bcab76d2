//! Section tracking for each task of a client: held locks, current section and known cell versions.

use super::paths::writes_left;
use crate::judge::{CellId, LockId, Section, SectionEnd, Subject, Targets, Testimony};
use crate::sim::Cx;
use crate::systems::Locks;

/// A write of a section.
#[derive(Clone, Copy, Debug)]
struct Written {
    site: (usize, usize),
    /// `None` for a row or a message.
    cell: Option<CellId>,
    value: i64,
    number: u32,
    /// What the program had still to write.
    to_come: Targets,
    /// The last attempt failed, so the next matching write is a retry.
    awaits_retry: bool,
    /// The write was refused, so it certainly had no effect.
    refused: bool,
}

#[derive(Clone, Debug)]
struct OpenSection {
    name: Section,
    closed: Option<SectionEnd>,
    written: Vec<Written>,
    /// The section has held a lock.
    locked: bool,
    /// The cells that the section read before it held a lock.
    read: Vec<CellId>,
    /// The lines with which the section has named a job, or used a table or a queue.
    sites: Vec<(usize, usize)>,
    has_selected: bool,
    /// The job that the section has named last.
    job: Option<(u16, Subject)>,
    /// The section is a transaction, so no grant, release or repeated read ends it.
    transaction: bool,
}

/// The kind of an operation. It decides whether the operation continues the previous section.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum OperationKind {
    Read(CellId),
    Write,
    Select,
    Other,
}

#[derive(Clone, Default, Debug)]
struct TaskWork {
    task: u16,
    /// The locks that the task acquired and still believes it holds.
    locks: Vec<LockId>,
    section: Option<OpenSection>,
    /// The version of each cell that the task last read or wrote.
    known: Vec<(CellId, u32)>,
}

/// A line's last read.
#[derive(Clone, Copy, Debug)]
struct LineRead {
    line: u64,
    cell: CellId,
    /// The version and its value, once the read has succeeded.
    seen: Option<(u32, i64)>,
}

/// The work of all tasks of a client.
#[derive(Clone, Default, Debug)]
pub(super) struct Work {
    tasks: Vec<TaskWork>,
    /// From the oldest to the newest.
    reads: Vec<LineRead>,
    /// The number of sections so far.
    sections: u32,
    /// The task that last lost a lock. A handler's operations belong to that task's section.
    loser: u16,
    /// The `undo` handler is undoing that task's work.
    undoing: bool,
    /// The task that last released a lock.
    releaser: u16,
}

impl Work {
    /// The state of a task. A handler uses the state of the task that last lost a lock.
    fn of(&mut self, cx: &Cx<'_, Locks>, task: usize) -> &mut TaskWork {
        let task = if cx.is_handler(task) { self.loser } else { task as u16 };
        let at = self.tasks.iter().position(|t| t.task == task).unwrap_or_else(|| {
            self.tasks.push(TaskWork { task, ..TaskWork::default() });
            self.tasks.len() - 1
        });
        &mut self.tasks[at]
    }

    fn named(&mut self, name: Section) -> Option<&mut OpenSection> {
        self.tasks.iter_mut().find_map(|t| t.section.as_mut().filter(|s| s.name == name))
    }

    /// A task begins a section.
    pub(super) fn begin(&mut self, cx: &mut Cx<'_, Locks>, task: usize) -> Section {
        self.sections += 1;
        let number = self.sections;
        let undone = self.undoing;
        let work = self.of(cx, task);
        // A failed condition ends an attempt, but not the transaction around it.
        let is_refused = |s: &OpenSection| s.transaction && s.closed == Some(SectionEnd::Refused);
        let transaction = work.section.as_ref().is_some_and(is_refused);
        work.close(cx, SectionEnd::StartedOver, undone);
        let name = Section { client: cx.me(), number, task: work.task };
        let (written, read, sites) = (Vec::new(), Vec::new(), Vec::new());
        let locked = !work.locks.is_empty();
        work.section = Some(OpenSection {
            name,
            closed: None,
            written,
            locked,
            read,
            sites,
            has_selected: false,
            job: None,
            transaction,
        });
        cx.note(Testimony::Begin(name));
        name
    }

    /// A task begins a section that is a transaction.
    pub(super) fn begin_transaction(&mut self, cx: &mut Cx<'_, Locks>, task: usize) {
        let name = self.begin(cx, task);
        if let Some(section) = self.named(name) {
            section.transaction = true;
        }
    }

    /// A task ends its section.
    pub(super) fn end(&mut self, cx: &mut Cx<'_, Locks>, task: usize, why: SectionEnd) {
        if let Some(section) = &mut self.of(cx, task).section {
            section.close(cx, why);
            section.transaction = false;
        }
    }

    /// All sections end with their process.
    pub(super) fn close_all(&mut self, cx: &mut Cx<'_, Locks>, why: SectionEnd) {
        for work in &mut self.tasks {
            work.close(cx, why, self.undoing);
        }
    }

    /// A task has acquired a lock. The lock joins the current section if the task holds another
    /// lock. It also joins a section that began with reads and no lock.
    pub(super) fn locked(&mut self, cx: &mut Cx<'_, Locks>, task: usize, lock: LockId) {
        let work = self.of(cx, task);
        let alone = work.locks.iter().all(|l| *l == lock);
        work.locks.retain(|l| *l != lock);
        work.locks.push(lock);
        let begun = |s: &&mut OpenSection| {
            let has_read = !s.read.is_empty() || s.has_selected && s.written.is_empty();
            s.closed.is_none() && (s.transaction || !s.locked && has_read)
        };
        match work.section.as_mut().filter(begun) {
            Some(section) => section.locked = true,
            None if alone => _ = self.begin(cx, task),
            None => {}
        }
    }

    /// A task releases a lock.
    pub(super) fn releases(&mut self, cx: &Cx<'_, Locks>, task: usize) {
        self.releaser = self.of(cx, task).task;
    }

    /// One task stops using a lock. Its section ends unless it has another lock.
    pub(super) fn leaves(&mut self, cx: &mut Cx<'_, Locks>, task: usize, lock: LockId) {
        let work = self.of(cx, task);
        let has_used = work.locks.contains(&lock);
        work.locks.retain(|held| *held != lock);
        if has_used && work.locks.is_empty() {
            work.close(cx, SectionEnd::Released, false);
        }
    }

    /// The client no longer believes it holds a lock. Ends each section that has no other lock.
    /// `undo` means that a handler now undoes the work.
    pub(super) fn unlocked(
        &mut self,
        cx: &mut Cx<'_, Locks>,
        lock: LockId,
        why: SectionEnd,
        undo: bool,
    ) {
        self.undoing |= undo;
        let (undoing, releaser) = (self.undoing, self.releaser);
        let mut first = true;
        for work in self.tasks.iter_mut().filter(|t| t.locks.contains(&lock)) {
            work.locks.retain(|l| *l != lock);
            if std::mem::take(&mut first) {
                self.loser = work.task;
            }
            if !work.locks.is_empty() || undoing {
                continue;
            }
            // When two tasks share a lock and one releases it, the other loses it.
            let taken = why == SectionEnd::Released && work.task != releaser;
            let why = if taken { SectionEnd::Dropped } else { why };
            // A transaction outlasts a release. A commit closes it before its own locks end.
            if why != SectionEnd::Released || work.section.as_ref().is_none_or(|s| !s.transaction) {
                work.close(cx, why, false);
            }
        }
    }

    /// The section that an operation belongs to.
    ///
    /// An operation outside every lock continues the previous section in two cases. Either a
    /// careless client carries on after losing its lock, or a write follows the release. A task
    /// starts a new section when it rereads a cell that it read without a lock, unless it is about to
    /// retry a rejected write.
    pub(super) fn section(
        &mut self,
        cx: &mut Cx<'_, Locks>,
        task: usize,
        kind: OperationKind,
    ) -> Section {
        let retries = |s: &OpenSection| s.written.iter().any(|w| w.refused && w.awaits_retry);
        let goes_on = |s: &&OpenSection| match s.closed {
            None | Some(SectionEnd::Released) if retries(s) => true,
            None if s.transaction => true,
            None => !matches!(kind, OperationKind::Read(cell) if s.read.contains(&cell)),
            Some(SectionEnd::Dropped) => true,
            Some(SectionEnd::Released) => kind == OperationKind::Write,
            Some(_) => false,
        };
        match self.of(cx, task).section.as_ref().filter(goes_on) {
            Some(section) => section.name,
            None => self.begin(cx, task),
        }
    }

    /// The section of a job, or of a statement on a table or a queue. A task that comes back to a line has begun
    /// its next round, unless it retries a write there. A section that writes only cells follows
    /// their rules alone.
    pub(super) fn section_of_line(
        &mut self,
        cx: &mut Cx<'_, Locks>,
        task: usize,
        kind: OperationKind,
    ) -> Section {
        let site = (task, cx.pc(task));
        let mut name = self.section(cx, task, kind);
        let is_next_round = self.named(name).is_some_and(|open| {
            let retries = open
                .written
                .iter()
                .any(|w| w.awaits_retry && (w.site == site || kind == OperationKind::Other));
            let writes = |cells: bool| open.written.iter().any(|w| w.cell.is_some() == cells);
            let is_over = writes(false) || !writes(true) && kind == OperationKind::Select;
            open.sites.contains(&site) && !open.transaction && !retries && is_over
        });
        if is_next_round {
            name = self.begin(cx, task);
        }
        if let Some(open) = self.named(name).filter(|open| !open.sites.contains(&site)) {
            open.sites.push(site);
            open.has_selected |= kind == OperationKind::Select;
        }
        name
    }

    /// A task names a job. The writes of another job are no retries of the failed ones.
    pub(super) fn section_of_job(
        &mut self,
        cx: &mut Cx<'_, Locks>,
        task: usize,
        job: (u16, Subject),
    ) -> Section {
        if let Some(open) = &mut self.of(cx, task).section
            && open.job.is_some_and(|earlier| earlier != job)
        {
            open.written.iter_mut().for_each(|write| write.awaits_retry = false);
        }
        let name = self.section_of_line(cx, task, OperationKind::Other);
        self.named(name).into_iter().for_each(|open| open.job = Some(job));
        name
    }

    /// Numbers a write within its section. A retry reuses the number of the failed write.
    pub(super) fn number(
        &mut self,
        section: Section,
        site: (usize, usize),
        cell: Option<CellId>,
        value: i64,
        to_come: Targets,
    ) -> u32 {
        let Some(section) = self.named(section) else { return 0 };
        let number = section.written.iter().map(|w| w.number + 1).max().unwrap_or(0);
        let repeats = |w: &&mut Written| {
            let alike = [w.site == site, w.value == value];
            w.awaits_retry
                && w.cell == cell
                && (alike == [true; 2] || cell.is_some() && alike != [false; 2])
        };
        if let Some(earlier) = section.written.iter_mut().find(repeats) {
            (earlier.awaits_retry, earlier.refused) = (false, false);
            earlier.value = value;
            return earlier.number;
        }
        // A task that writes something else has given up a rejected write.
        section.written.iter_mut().for_each(|w| w.awaits_retry &= !w.refused);
        let (awaits_retry, refused) = (false, false);
        section.written.push(Written { site, cell, value, number, to_come, awaits_retry, refused });
        number
    }

    /// A write got no answer, or a rejection after which the program can try it again.
    pub(super) fn expect_retry(&mut self, section: Section, number: u32) {
        let written = self.named(section).into_iter().flat_map(|s| &mut s.written);
        written.filter(|w| w.number == number).for_each(|w| w.awaits_retry = true);
    }

    /// Records a refused write. The section closes if the condition or version failed and the
    /// section wrote nothing. The task's next operation then starts a new attempt in a new section.
    pub(super) fn refused(
        &mut self,
        cx: &mut Cx<'_, Locks>,
        section: Section,
        number: u32,
        outdated: bool,
    ) {
        let Some(open) = self.named(section) else { return };
        open.written.iter_mut().filter(|w| w.number == number).for_each(|w| w.refused = true);
        if outdated && open.written.iter().all(|w| w.refused) {
            open.close(cx, SectionEnd::Refused);
        }
    }

    /// Records the cell version that a task learned from a read or write.
    pub(super) fn know(&mut self, section: Section, cell: CellId, version: u32, read: bool) {
        if let Some(open) = self.named(section).filter(|s| read && !s.locked) {
            open.read.push(cell);
        }
        if let Some(work) = self.tasks.iter_mut().find(|t| t.task == section.task) {
            work.known.retain(|k| k.0 != cell);
            work.known.push((cell, version));
        }
    }

    /// The cell version that a task knows. Falls back to a version that another task knows.
    pub(super) fn known(&self, section: Section, cell: CellId) -> Option<u32> {
        let own = self.tasks.iter().filter(|t| t.task == section.task);
        let others = self.tasks.iter().filter(|t| t.task != section.task);
        own.chain(others).flat_map(|t| &t.known).find(|k| k.0 == cell).map(|k| k.1)
    }

    /// Records that a line has sent a read, or got its answer.
    pub(super) fn note_read(&mut self, line: u64, cell: CellId, seen: Option<(u32, i64)>) {
        self.reads.retain(|read| (read.line, read.cell) != (line, cell));
        self.reads.push(LineRead { line, cell, seen });
    }

    /// The version of a cell that these lines read last, if another line has found another value since.
    pub(super) fn older_read(&self, lines: u64, cell: CellId) -> Option<u32> {
        let mut reads = self.reads.iter().filter(|read| read.cell == cell);
        let (_, latest) = reads.clone().next_back()?.seen?;
        let (version, value) = reads.rfind(|read| read.line & lines != 0)?.seen?;
        (value != latest).then_some(version)
    }

    /// Clears all state after a crash, except the section counter.
    pub(super) fn forget(&mut self) {
        *self = Work { sections: self.sections, ..Work::default() };
    }
}

impl TaskWork {
    fn close(&mut self, cx: &mut Cx<'_, Locks>, why: SectionEnd, undone: bool) {
        let Some(section) = &mut self.section else { return };
        let ends_undo = |w: &Written| cx.is_handler(w.site.0) && w.to_come == Targets::NONE;
        let is_through = why == SectionEnd::Exited
            || why == SectionEnd::Crashed && section.written.last().is_some_and(ends_undo);
        section.close(cx, if undone && is_through { SectionEnd::Undone } else { why });
    }
}

impl OpenSection {
    fn close(&mut self, cx: &mut Cx<'_, Locks>, why: SectionEnd) {
        if self.closed.is_none() {
            self.closed = Some(why);
            let is_cut = matches!(why, SectionEnd::Crashed | SectionEnd::Dropped);
            let last =
                self.written.last().filter(|w| is_cut && w.site.0 == usize::from(self.name.task));
            let left = last.and_then(|&Written { site: (task, pc), .. }| {
                writes_left(cx.lines(task), pc..cx.pc(task), cx.locals())
            });
            cx.note(Testimony::Close(self.name, why, left));
        }
    }
}
