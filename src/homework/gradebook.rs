//! The grades of one assignment. Each different answer runs once, however many files have it.

use lockscope_adversary::{Brief, Search};
use lockscope_core::run::link::encode;
use lockscope_core::sim::Table;
use lockscope_narrate::tally;

use crate::assignment::Assignment;
use crate::rows::{Cell, Row, rows};
use crate::submission::{Answer, HandedIn};
use crate::task::{Grade, Outcome, Task};
use crate::{identical, strays, strings};

/// A longer link to an answer that does not run shows nothing, and only floods a terminal.
const LONGEST_USELESS_LINK: usize = 10_000;

static MISSING: Outcome = Outcome { grade: Grade::Missing, why: String::new() };

/// The table, while it fills.
#[derive(Debug)]
pub struct Gradebook {
    /// What was set.
    pub assignment: Assignment,
    /// One for each item.
    pub tasks: Vec<Task>,
    /// One for each file.
    pub rows: Vec<Row>,
    /// Whether one student has handed in all files. Equal names then are enough to replace a file.
    pub is_one_upload: bool,
    /// A row may stand for many files.
    files: Vec<HandedIn>,
    /// The answers that are graded without a row.
    without_row: Vec<Cell>,
    /// By task.
    outcomes: Vec<Table<Answer, Outcome>>,
}

/// An answer that waits for the adversary.
#[derive(Debug)]
pub struct Job {
    /// What to search.
    pub brief: Brief,
    task: usize,
    answer: Answer,
}

impl Gradebook {
    /// A table without rows. `tasks` has one entry for each item.
    pub fn new(assignment: Assignment, tasks: Vec<Task>) -> Gradebook {
        let outcomes = tasks.iter().map(|_| Table::default()).collect();
        let (rows, files, without_row) = Default::default();
        Gradebook { assignment, tasks, rows, is_one_upload: false, files, without_row, outcomes }
    }

    /// Replaces the rows. Known answers keep their grades, and a failed grading is tried again.
    pub fn set_files(&mut self, files: &[HandedIn]) {
        self.files = files.into();
        self.make_rows();
        self.try_again();
    }

    fn make_rows(&mut self) {
        let files = strays::folded(&self.files);
        let has_failed = |task, answer: &Answer| {
            let outcome = self.outcome_of(task, Some(answer));
            outcome.is_some_and(|one| !matches!(one.grade, Grade::Passed | Grade::Ungraded))
        };
        self.rows = rows(&self.assignment, &self.tasks, &files, self.is_one_upload, has_failed);
        identical::mark_groups(&self.tasks, &mut self.rows);
    }

    /// Replaces the answers that are graded without a row. Returns whether they are others.
    pub fn set_answers(&mut self, answers: Vec<(usize, Answer)>) -> bool {
        let cell = |(task, answer)| Cell { task, answer: Some(answer), group: None };
        let without_row = Vec::from_iter(answers.into_iter().map(cell));
        std::mem::replace(&mut self.without_row, without_row) != self.without_row
    }

    /// Lets each answer whose grading has failed wait again.
    pub fn try_again(&mut self) {
        for outcomes in &mut self.outcomes {
            let known = std::mem::take(outcomes).into_iter();
            outcomes.extend(known.filter(|(_, outcome)| outcome.grade != Grade::Ungraded));
        }
    }

    /// Grades the next answer, or hands it out if it needs a search. [`finish`](Self::finish) must
    /// then come before the next step.
    pub fn step(&mut self) -> Option<Job> {
        let Cell { task, answer, .. } = self.waiting().next()?.clone();
        let answer = answer?;
        match self.tasks[task].brief(&answer) {
            Ok(brief) => Some(Job { brief, task, answer }),
            Err(outcome) => {
                self.record(task, answer, outcome);
                None
            }
        }
    }

    /// Takes a job's search, or `None` if that has failed.
    pub fn finish(&mut self, Job { task, answer, .. }: Job, search: Option<&Search>) {
        let outcome = self.tasks[task].outcome(&answer, search);
        self.record(task, answer, outcome);
    }

    fn record(&mut self, task: usize, answer: Answer, outcome: Outcome) {
        self.outcomes[task].insert(answer, outcome);
        // Where an answer from *My work* has failed, the file's next one takes its place.
        if self.is_done() {
            self.make_rows();
        }
    }

    /// `None` while the answer waits.
    pub fn outcome(&self, cell: &Cell) -> Option<&Outcome> {
        self.outcome_of(cell.task, cell.answer.as_ref())
    }

    /// `None` until the answer has been graded.
    pub fn outcome_of(&self, task: usize, answer: Option<&Answer>) -> Option<&Outcome> {
        answer.map_or(Some(&MISSING), |answer| self.outcomes[task].get(answer))
    }

    /// Whether no answer waits.
    pub fn is_done(&self) -> bool {
        self.waiting().next().is_none()
    }

    /// Whether the grading of some answer has failed.
    pub fn has_gaps(&self) -> bool {
        self.cells().filter_map(|cell| self.outcome(cell)).any(|one| one.grade == Grade::Ungraded)
    }

    /// The answers that are graded, and all answers.
    pub fn progress(&self) -> (usize, usize) {
        let all = self.cells().filter(|cell| cell.answer.is_some()).count();
        (all - self.waiting().count(), all)
    }

    /// A row's points, once all its answers have a grade.
    pub fn score(&self, row: &Row) -> Option<usize> {
        let point = |cell| {
            let grade = self.outcome(cell)?.grade;
            (grade != Grade::Ungraded).then_some(usize::from(grade == Grade::Passed))
        };
        if row.cells.is_empty() { None } else { row.cells.iter().map(point).sum() }
    }

    /// The students who have passed a task, and all students.
    pub fn passes(&self, task: usize) -> (usize, usize) {
        let cells = self.rows.iter().filter(|row| row.counts).filter_map(|row| row.cells.get(task));
        let outcomes = cells.clone().filter_map(|cell| self.outcome(cell));
        (outcomes.filter(|one| one.grade == Grade::Passed).count(), cells.count())
    }

    /// The address of an answer's run, from the site's folder.
    pub fn address(&self, cell: &Cell) -> Option<String> {
        let address = self.tasks[cell.task].address(Some(cell.answer.as_ref()?));
        let runs = self.outcome(cell).is_none_or(|outcome| outcome.grade != Grade::Refused);
        (runs || address.len() <= LONGEST_USELESS_LINK).then_some(address)
    }

    /// The same address for the teacher, whose page then names the student and the file. They stand
    /// in the fragment, so they reach no server.
    pub fn named_address(&self, row: &Row, cell: &Cell) -> Option<String> {
        let author = strings::author(&row.who(), &row.file);
        Some(format!("{}&by={}", self.address(cell)?, encode(&author)))
    }

    /// The heading and the students of each group of identical answers.
    pub fn groups(&self) -> Vec<(String, Vec<String>)> {
        let count = self.cells().filter_map(|cell| cell.group).max().unwrap_or(0);
        let mut groups = vec![(String::new(), Vec::new()); count];
        for row in &self.rows {
            for cell in &row.cells {
                let Some(number) = cell.group else { continue };
                let (heading, students) = &mut groups[number - 1];
                *heading = format!("Group {number}, {}", self.tasks[cell.task].title());
                students.push(row.who());
            }
        }
        groups
    }

    /// `Graded 28 students from 31 files. 2 files could not be graded.`
    pub fn summary(&self) -> String {
        let count = |has: &dyn Fn(&&Row) -> bool| self.rows.iter().filter(has).count() as u32;
        let students = tally(count(&|row| row.counts && self.score(row).is_some()), "student");
        let files = self.files.len() as u32;
        let graded = format!("Graded {students} from {}.", tally(files, "file"));
        let graded = match files - count(&|row| self.score(row).is_some()) {
            0 => graded,
            odd => format!("{graded} {} could not be graded.", tally(odd, "file")),
        };
        match self.warnings().len() as u32 {
            0 => graded,
            warnings => format!("{graded} {} to check first.", tally(warnings, "thing")),
        }
    }

    fn cells(&self) -> impl Iterator<Item = &Cell> {
        self.rows.iter().flat_map(|row| &row.cells).chain(&self.without_row)
    }

    fn waiting(&self) -> impl Iterator<Item = &Cell> {
        self.cells().filter(|cell| self.outcome(cell).is_none())
    }
}
