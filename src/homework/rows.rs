//! Gives each file a row, and decides which file of a student counts.

use lockscope_core::sim::{Set, Table, sort, sort_by_key};

use crate::assignment::{Assignment, Item};
use crate::identity::Identity;
use crate::strings;
use crate::submission::{Answer, HandedIn};
use crate::task::Task;

/// A pair may hand in under one account. With more names, the "account" is a date or a week's number.
const MOST_NAMES_OF_ACCOUNT: usize = 2;

/// One file, or the many files of one student that are no homework.
#[derive(Clone, PartialEq, Eq, Default, Debug)]
pub struct Row {
    /// The file's name.
    pub file: String,
    /// The student's name, if the file has one.
    pub name: String,
    /// The student's id, if the file has one.
    pub student_id: String,
    /// Whether this is the student's last file. Earlier ones follow it. They are graded too, because
    /// anybody can put another's name and number into a file.
    pub counts: bool,
    /// Why the file has no grade, or that its student has several.
    pub note: String,
    /// One for each task. A file that cannot be graded has none.
    pub cells: Vec<Cell>,
    pub(crate) identity: Identity,
    /// The time of the download since 1970, by the student's clock. 0 if it is unknown.
    pub saved_ms: u64,
    /// How the file's assignment differs from the graded one, or nothing.
    pub(crate) other_link: String,
    /// Each of the two assignments has tasks that the other lacks. The file may be another week's,
    /// so it does not replace one from the graded assignment.
    may_be_other_week: bool,
}

/// One answer to one task.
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

    /// No two students download the same answers in the same millisecond.
    fn is_copy_of(&self, other: &Row) -> bool {
        self.saved_ms != 0 && (self.saved_ms, &self.cells) == (other.saved_ms, &other.cells)
    }
}

/// By name. The files without a grade come first, because the teacher has to act on them.
/// With `is_one_upload`, one account has handed in all files.
pub(crate) fn rows(
    assignment: &Assignment,
    tasks: &[Task],
    files: &[HandedIn],
    is_one_upload: bool,
    has_failed: impl Fn(usize, &Answer) -> bool,
) -> Vec<Row> {
    let mut rows =
        Vec::from_iter(files.iter().map(|file| row(assignment, tasks, file, &has_failed)));
    sort_by_key(&mut rows, |row| {
        (row.may_be_other_week, u64::MAX - row.saved_ms, row.file.clone())
    });
    let (odd, mut graded): (Vec<_>, Vec<_>) =
        rows.into_iter().partition(|row| row.cells.is_empty());
    forget_false_accounts(&mut graded, is_one_upload);
    let mut students = students(&graded, is_one_upload);
    students.iter_mut().for_each(|own| count_the_last(own));
    students.extend(odd.into_iter().map(|row| vec![row]));
    sort_by_key(&mut students, |own| {
        (own[0].counts, name_order(&own[0].who()), own[0].file.clone())
    });
    students.concat()
}

/// In one upload, the student has chosen each file's name.
fn forget_false_accounts(rows: &mut [Row], is_one_upload: bool) {
    let mut names: Table<String, Set<String>> = Table::default();
    for Row { identity, .. } in &*rows {
        names.entry(identity.account.clone()).or_default().insert(identity.name.clone());
    }
    for Row { identity, .. } in rows {
        let names = names.get(&identity.account);
        if is_one_upload || names.is_some_and(|all| all.len() > MOST_NAMES_OF_ACCOUNT) {
            identity.account.clear();
        }
    }
}

/// The rows of each student, in their given order.
fn students(rows: &[Row], is_one_upload: bool) -> Vec<Vec<Row>> {
    let mut by_name: Table<&str, Vec<Vec<usize>>> = Table::default();
    for (index, row) in rows.iter().enumerate() {
        let namesakes = by_name.entry(&row.identity.name).or_default();
        let is_linked = |other: &Row| {
            is_one_upload
                || other.identity.shares_an_id(&row.identity)
                || other.identity.shares_a_profile(&row.identity)
                || other.is_copy_of(row)
        };
        let contradict = |a: &usize, b: &usize| rows[*a].identity.contradicts(&rows[*b].identity);
        // One file can link several that had nothing in common.
        let mut own = vec![index];
        namesakes.retain(|others| {
            let joins = others.iter().any(|other| is_linked(&rows[*other]))
                && !others.iter().any(|other| own.iter().any(|one| contradict(one, other)));
            own.extend(others.iter().filter(|_| joins));
            !joins
        });
        sort(&mut own);
        namesakes.insert(namesakes.partition_point(|others| *others < own), own);
    }
    let all = by_name.into_values().flatten();
    all.map(|own| own.into_iter().map(|index| rows[index].clone()).collect()).collect()
}

/// `own` has the file that counts first.
fn count_the_last(own: &mut [Row]) {
    let [last, earlier @ ..] = own else { return };
    last.counts = true;
    if !earlier.is_empty() {
        last.note = strings::last_of(earlier.len() + 1);
    }
    for row in earlier {
        let why = match row.cells == last.cells {
            true => strings::HAS_SAME_ANSWERS,
            false if row.may_be_other_week && !last.may_be_other_week => strings::HAS_THESE_TASKS,
            false => strings::IS_NEWER,
        };
        row.note = strings::replaced(&last.file, why);
    }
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

fn row(
    assignment: &Assignment,
    tasks: &[Task],
    HandedIn { file, content }: &HandedIn,
    has_failed: impl Fn(usize, &Answer) -> bool,
) -> Row {
    let row = Row { file: file.clone(), ..Row::default() };
    let submission = match content {
        Ok(submission) => submission,
        Err(why) => return Row { note: why.clone(), ..row },
    };
    let row =
        Row { name: submission.name.clone(), student_id: submission.student_id.clone(), ..row };
    let cells = assignment.items.iter().zip(tasks).enumerate().map(|(index, (item, task))| {
        let answer = submission.best_answer(item, task, |one| has_failed(index, one));
        Cell { task: index, answer, group: None }
    });
    let cells = Vec::from_iter(cells);
    let mut named = Assignment::read(&submission.assignment);
    // Saved work has the answers to all assignments, whichever its student has opened last.
    if !submission.drafts.is_empty() {
        if named.as_ref() != Ok(assignment) && cells.iter().all(|cell| cell.answer.is_none()) {
            return Row { note: strings::WORK_WITHOUT_ANSWERS.into(), ..row };
        }
        named = Ok(assignment.clone());
    }
    match named {
        Ok(named) if named.overlaps(assignment) => Row {
            cells,
            identity: Identity {
                profiles: submission.profiles.clone(),
                ..Identity::new(&row.name, &row.student_id, file)
            },
            other_link: other_link(&named, assignment),
            may_be_other_week: !named.is_revision_of(assignment),
            saved_ms: submission.saved_ms,
            ..row
        },
        Ok(named) => {
            Row { note: strings::other_assignment(&named.title, &assignment.title), ..row }
        }
        Err(_) => Row { note: strings::DAMAGED.into(), ..row },
    }
}

fn other_link(named: &Assignment, graded: &Assignment) -> String {
    match (named.includes(graded), graded.includes(named)) {
        (true, true) if named.title == graded.title => String::new(),
        (true, true) => strings::other_title(&named.title),
        (true, false) => strings::more_tasks(&named.title),
        (false, true) => strings::fewer_tasks(&named.title),
        (false, false) => {
            let others = named.items.iter().filter(|item| !graded.items.contains(item));
            strings::other_tasks(&named.title, &Vec::from_iter(others.map(Item::to_string)))
        }
    }
}
