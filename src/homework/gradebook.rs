//! The grades of one assignment. Each different answer runs once, however many files have it.

use lockscope_adversary::{Brief, Search};
use lockscope_core::sim::Table;
use lockscope_narrate::tally;

use crate::assignment::Assignment;
use crate::rows::{Cell, Row, rows};
use crate::submission::{Answer, HandedIn};
use crate::task::{Grade, Outcome, Task};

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
        Gradebook { assignment, tasks, rows: Vec::new(), outcomes }
    }

    /// Replaces the rows. Known answers keep their grades, and a failed grading is tried again.
    pub fn set_files(&mut self, files: &[HandedIn]) {
        self.rows = rows(&self.assignment, &self.tasks, files);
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
                self.outcomes[task].insert(answer, outcome);
                None
            }
        }
    }

    /// Takes a job's search, or `None` if that has failed.
    pub fn finish(&mut self, Job { task, answer, .. }: Job, search: Option<&Search>) {
        let outcome = self.tasks[task].outcome(&answer, search);
        self.outcomes[task].insert(answer, outcome);
    }

    /// `None` while the answer waits.
    pub fn outcome(&self, cell: &Cell) -> Option<&Outcome> {
        cell.answer.as_ref().map_or(Some(&MISSING), |answer| self.outcomes[cell.task].get(answer))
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
        Some(self.tasks[cell.task].address(Some(cell.answer.as_ref()?)))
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
        let graded = format!("Graded {students} from {}.", tally(self.rows.len() as u32, "file"));
        match count(&|row| self.score(row).is_none()) {
            0 => graded,
            odd => format!("{graded} {} could not be graded.", tally(odd, "file")),
        }
    }

    fn cells(&self) -> impl Iterator<Item = &Cell> {
        self.rows.iter().flat_map(|row| &row.cells)
    }

    fn waiting(&self) -> impl Iterator<Item = &Cell> {
        self.cells().filter(|cell| self.outcome(cell).is_none())
    }
}
