//! Gives each file a row, decides which file of a student counts, and finds identical answers.

use lockscope_core::sim::{Table, sort_by_key};

use crate::assignment::Assignment;
use crate::strings;
use crate::submission::{Answer, HandedIn};
use crate::task::Task;

/// One file.
#[derive(Clone, PartialEq, Eq, Default, Debug)]
pub struct Row {
    /// The file's name.
    pub file: String,
    /// The student's name, if the file has one.
    pub name: String,
    /// The student's id, if the file has one.
    pub student_id: String,
    /// Whether this is the student's last file. Earlier ones are graded too, because anybody can
    /// put another's name into a file.
    pub counts: bool,
    /// Why the file has no grade, or that its student has several.
    pub note: String,
    /// One for each task. A file that cannot be graded has none.
    pub cells: Vec<Cell>,
    saved_ms: u64,
}

/// One answer in one file.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Cell {
    /// The index of the task.
    pub task: usize,
    /// `None` if the student has not begun.
    pub answer: Option<Answer>,
    /// If other students have this answer too: the number of their group, from 1.
    pub group: Option<usize>,
}

impl Row {
    /// The name with the id, or else the file.
    pub fn who(&self) -> String {
        match (self.name.as_str(), self.student_id.as_str()) {
            ("", _) => self.file.clone(),
            (name, "") => name.into(),
            (name, id) => format!("{name} ({id})"),
        }
    }
}

/// By name. The files without a grade come first, because the teacher has to act on them.
pub(crate) fn rows(assignment: &Assignment, tasks: &[Task], files: &[HandedIn]) -> Vec<Row> {
    let mut rows = Vec::from_iter(files.iter().map(|file| row(assignment, file)));
    let student = |row: &Row| (!row.cells.is_empty(), name_order(&row.who()));
    sort_by_key(&mut rows, |row| (student(row), u64::MAX - row.saved_ms, row.file.clone()));
    for own in rows.chunk_by_mut(|a, b| student(a) == student(b)) {
        if let [last, earlier @ ..] = own
            && !last.cells.is_empty()
        {
            last.counts = true;
            if !earlier.is_empty() {
                last.note = strings::last_of(earlier.len() + 1);
            }
            for row in earlier {
                row.note = strings::replaced(&last.file, row.cells == last.cells);
            }
        }
    }
    group_identical(tasks, &mut rows);
    rows
}

/// Puts “Student 2” before “Student 10”: a number sorts by its length first.
fn name_order(name: &str) -> Vec<u8> {
    let mut key = Vec::new();
    for part in name.as_bytes().chunk_by(|a, b| a.is_ascii_digit() && b.is_ascii_digit()) {
        if part[0].is_ascii_digit() {
            key.extend([b'0', u8::try_from(part.len()).unwrap_or(u8::MAX)]);
        }
        key.extend(part.to_ascii_lowercase());
    }
    key
}

fn row(assignment: &Assignment, HandedIn { file, content }: &HandedIn) -> Row {
    let row = Row { file: file.clone(), ..Row::default() };
    let submission = match content {
        Ok(submission) => submission,
        Err(why) => return Row { note: why.clone(), ..row },
    };
    let row =
        Row { name: submission.name.clone(), student_id: submission.student_id.clone(), ..row };
    let cells = assignment.items.iter().enumerate().map(|(task, item)| Cell {
        task,
        answer: submission.answers.get(&item.to_string()).cloned(),
        group: None,
    });
    match Assignment::read(&submission.assignment) {
        Ok(named) if named == *assignment => {
            Row { cells: cells.collect(), saved_ms: submission.saved_ms, ..row }
        }
        Ok(named) => {
            Row { note: strings::other_assignment(&named.title, &assignment.title), ..row }
        }
        Err(_) => Row { note: strings::DAMAGED.into(), ..row },
    }
}

fn group_identical(tasks: &[Task], rows: &mut [Row]) {
    let mut groups = 0;
    for (column, task) in tasks.iter().enumerate() {
        let mut alike: Table<Vec<String>, Vec<usize>> = Table::default();
        for (index, row) in rows.iter().enumerate().filter(|(_, row)| row.counts) {
            if let Some(answer) = &row.cells[column].answer {
                alike.entry(task.essence(answer)).or_default().push(index);
            }
        }
        for members in alike.values().filter(|members| members.len() > 1) {
            groups += 1;
            members.iter().for_each(|row| rows[*row].cells[column].group = Some(groups));
        }
    }
}
