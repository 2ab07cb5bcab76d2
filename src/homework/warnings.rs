//! What the teacher has to look at before using the grades.

use lockscope_core::sim::{Set, Table};

use crate::gradebook::Gradebook;
use crate::identity::{Identity, bare_number};
use crate::rows::Row;
use crate::task::Grade;
use crate::{spellings, strings};

/// One thing to check.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Warning {
    /// What is odd, and what to do about it.
    pub text: String,
    /// The indices of the rows that it is about.
    pub rows: Vec<usize>,
}

impl Gradebook {
    /// Those that can change a grade come first.
    pub fn warnings(&self) -> Vec<Warning> {
        let mut all =
            Vec::from_iter(self.counting().filter_map(|(row, _)| self.uncounted_passes(row)));
        let rows =
            Vec::from_iter(0..self.rows.iter().take_while(|row| row.cells.is_empty()).count());
        all.extend(
            (!rows.is_empty()).then(|| Warning { text: strings::WITHOUT_GRADE.into(), rows }),
        );
        all.extend(self.repeated(|row| &row.identity.name, same_name));
        all.extend(self.similar_names());
        all.extend(self.repeated(
            |row| bare_number(&row.identity.number),
            |rows| strings::same_number(&rows[0].student_id, rows.len()),
        ));
        all.extend(self.repeated(
            |row| &row.identity.account,
            |rows| strings::same_account(&rows[0].identity.account, rows.len()),
        ));
        all.extend(self.undecided());
        all.extend(self.about(strings::LACKS_NAME, |row| {
            row.name.is_empty() && row.student_id.is_empty() && row.identity.account.is_empty()
        }));
        all.extend(self.about(strings::LACKS_NUMBER, |row| {
            self.assignment.needs_number && row.student_id.is_empty()
        }));
        let by_link = self.groups_by(|row| &row.other_link).into_iter();
        all.extend(by_link.map(|(text, rows)| Warning { text: text.into(), rows }));
        all
    }

    /// A student who works on two computers, or begins again, may have passes in several files.
    pub(crate) fn uncounted_passes(&self, counted: usize) -> Option<Warning> {
        let (mut passes, mut rows) = (Vec::new(), vec![counted]);
        for task in 0..self.tasks.len() {
            let Some(other) = self.uncounted(counted, task, Grade::Passed) else { continue };
            passes.push((self.tasks[task].title(), self.rows[other].file.as_str()));
            rows.extend((!rows.contains(&other)).then_some(other));
        }
        let row = &self.rows[counted];
        let text = strings::uncounted_passes(&row.who(), &row.file, &passes);
        (!passes.is_empty()).then_some(Warning { text, rows })
    }

    /// The student's first other file with this grade, if the file that counts has no pass.
    fn uncounted(&self, counted: usize, task: usize, wanted: Grade) -> Option<usize> {
        self.grade(counted, task).filter(|grade| *grade != Grade::Passed)?;
        let mut others = (counted + 1..self.rows.len()).take_while(|row| !self.rows[*row].counts);
        others.find(|row| self.grade(*row, task) == Some(wanted))
    }

    fn grade(&self, row: usize, task: usize) -> Option<Grade> {
        Some(self.outcome(self.rows[row].cells.get(task)?)?.grade)
    }

    /// An undecided answer may be right, also in a file that does not count.
    fn undecided(&self) -> Option<Warning> {
        let row_with_it = |row: usize, task: usize| match self.grade(row, task) {
            Some(Grade::Undecided) => Some(row),
            _ => self.uncounted(row, task, Grade::Undecided),
        };
        let of_student =
            |(row, _)| (0..self.tasks.len()).filter_map(move |task| row_with_it(row, task));
        let rows = Set::from_iter(self.counting().flat_map(of_student));
        let rows = Vec::from_iter(rows.iter().copied());
        (!rows.is_empty()).then(|| Warning { text: strings::UNDECIDED.into(), rows })
    }

    /// Files that count apart, although one student may have spelled a name in two ways.
    fn similar_names(&self) -> Vec<Warning> {
        let names = Vec::from_iter(self.counting().map(|(index, row)| (index, row.name.as_str())));
        // The same name, number or account has a warning of its own.
        let is_doubtful = |a: &Identity, b: &Identity| {
            a.name != b.name && !a.shares_an_id(b) && !a.has_other_id(b)
        };
        let warning = |group: Vec<usize>| {
            let identity = |row: &usize| &self.rows[*row].identity;
            let has_twin = |a: &&usize| group.iter().any(|b| is_doubtful(identity(a), identity(b)));
            let rows = Vec::from_iter(group.iter().filter(has_twin).copied());
            let names = Set::from_iter(rows.iter().map(|row| self.rows[*row].name.clone()));
            let text = strings::similar_names(&Vec::from_iter(names.iter().cloned()));
            (!rows.is_empty()).then_some(Warning { text, rows })
        };
        spellings::alike(&names).into_iter().filter_map(warning).collect()
    }

    fn counting(&self) -> impl Iterator<Item = (usize, &Row)> {
        self.rows.iter().enumerate().filter(|(_, row)| row.counts)
    }

    /// The rows that count, by a text that is not empty.
    fn groups_by(&self, key: fn(&Row) -> &str) -> Table<&str, Vec<usize>> {
        let mut groups: Table<&str, Vec<usize>> = Table::default();
        for (index, row) in self.counting().filter(|(_, row)| !key(row).is_empty()) {
            groups.entry(key(row)).or_default().push(index);
        }
        groups
    }

    fn repeated(&self, key: fn(&Row) -> &str, text: fn(&[&Row]) -> String) -> Vec<Warning> {
        let warning = |rows: Vec<usize>| Warning {
            text: text(&Vec::from_iter(rows.iter().map(|row| &self.rows[*row]))),
            rows,
        };
        self.groups_by(key).into_values().filter(|rows| rows.len() > 1).map(warning).collect()
    }

    fn about(&self, text: &str, applies: impl Fn(&Row) -> bool) -> Option<Warning> {
        let rows =
            Vec::from_iter(self.counting().filter(|(_, row)| applies(row)).map(|(index, _)| index));
        (!rows.is_empty()).then(|| Warning { text: text.into(), rows })
    }
}

fn same_name(rows: &[&Row]) -> String {
    let differs_from_later = |(index, row): (usize, &&Row)| {
        rows[index + 1..].iter().all(|later| later.identity.contradicts(&row.identity))
    };
    let words = if rows.iter().enumerate().all(differs_from_later) {
        strings::namesakes
    } else {
        strings::same_name
    };
    words(&rows[0].name, rows.len())
}
