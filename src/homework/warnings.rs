//! What the teacher has to look at before using the grades.

use lockscope_core::sim::Table;

use crate::gradebook::Gradebook;
use crate::rows::Row;
use crate::strings;
use crate::task::Grade;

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
        let mut all = self.lost_points();
        let rows =
            Vec::from_iter(0..self.rows.iter().take_while(|row| row.cells.is_empty()).count());
        all.extend(
            (!rows.is_empty()).then(|| Warning { text: strings::WITHOUT_GRADE.into(), rows }),
        );
        all.extend(self.repeated(|row| &row.identity.name, same_name));
        all.extend(self.repeated(
            |row| &row.identity.number,
            |rows| strings::same_number(&rows[0].student_id, rows.len()),
        ));
        all.extend(self.repeated(
            |row| &row.identity.account,
            |rows| strings::same_account(&rows[0].identity.account, rows.len()),
        ));
        all.extend(self.about(strings::UNDECIDED, |row| {
            row.cells
                .iter()
                .filter_map(|cell| self.outcome(cell))
                .any(|one| one.grade == Grade::Undecided)
        }));
        all.extend(self.about(strings::LACKS_NUMBER, |row| {
            self.assignment.needs_number && row.student_id.is_empty()
        }));
        let by_link = self.groups_by(|row| &row.other_link).into_iter();
        all.extend(by_link.map(|(text, rows)| Warning { text: text.into(), rows }));
        all
    }

    /// A student who has begun again on another computer hands in less than before.
    fn lost_points(&self) -> Vec<Warning> {
        let warning = |(index, last): (usize, &Row)| {
            let earlier =
                self.rows.iter().enumerate().skip(index + 1).take_while(|(_, row)| !row.counts);
            let (best, best_index) =
                earlier.filter_map(|(index, row)| Some((self.score(row)?, index))).max()?;
            let score = self.score(last).filter(|score| *score < best)?;
            let text = strings::fewer_points(&last.who(), score, best);
            Some(Warning { text, rows: vec![index, best_index] })
        };
        self.counting().filter_map(warning).collect()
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
