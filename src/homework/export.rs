//! Writes grades as CSV, and as Gradescope's `results.json`.

use lockscope_narrate::csv_field;
use serde::Serialize;

use crate::gradebook::Gradebook;
use crate::rows::{Cell, Row};
use crate::task::{Grade, Task};
use crate::warnings::Warning;

/// One line for each file. The byte-order mark tells a spreadsheet that the text is UTF-8.
pub fn csv(book: &Gradebook) -> String {
    let first = ["name", "student_id", "file", "counts", "score", "max_score"].map(String::from);
    let titles = book.tasks.iter().map(Task::title);
    let head = first.into_iter().chain(titles).chain(["identical".into(), "note".into()]);
    let mut notes = Vec::from_iter(book.rows.iter().map(|row| row.note.clone()));
    for Warning { text, rows } in book.warnings() {
        // A file without a grade has its cause as its note.
        let graded = rows.into_iter().filter(|row| !book.rows[*row].cells.is_empty());
        graded.for_each(|row| notes[row] += &format!(" {text}"));
    }
    let records = book.rows.iter().zip(notes).map(|(row, note)| record(book, row, note.trim()));
    let rows = String::from_iter(records.map(line));
    format!("\u{feff}{}{rows}", line(head.collect()))
}

fn line(fields: Vec<String>) -> String {
    Vec::from_iter(fields.into_iter().map(|field| csv_field(&as_text(field)))).join(",") + "\n"
}

fn record(book: &Gradebook, row: &Row, note: &str) -> Vec<String> {
    let mut fields = vec![
        row.name.clone(),
        row.student_id.clone(),
        row.file.clone(),
        if row.counts { "yes" } else { "no" }.into(),
        book.score(row).map(|score| score.to_string()).unwrap_or_default(),
        book.tasks.len().to_string(),
    ];
    let word = |task| Some(book.outcome(row.cells.get(task)?)?.grade.word());
    fields.extend((0..book.tasks.len()).map(|task| word(task).unwrap_or_default().into()));
    let groups = row.cells.iter().filter_map(|cell| Some(format!("group {}", cell.group?)));
    fields.extend([Vec::from_iter(groups).join(", "), note.into()]);
    fields
}

/// Puts an apostrophe where a formula would begin. Some spreadsheets begin a cell at each semicolon.
fn as_text(field: String) -> String {
    let part = |part: &str| {
        let is_formula = part.trim_start_matches([' ', '"']).starts_with(['=', '+', '-', '@']);
        format!("{}{part}", if is_formula { "'" } else { "" })
    };
    Vec::from_iter(field.split(';').map(part)).join(";")
}

/// The keys are those of "Autograder Specifications" in Gradescope's documentation.
#[derive(Serialize)]
struct Results {
    score: usize,
    output: String,
    output_format: &'static str,
    test_output_format: &'static str,
    tests: Vec<Test>,
}

#[derive(Serialize)]
struct Test {
    name: String,
    score: usize,
    max_score: usize,
    output: String,
}

/// The results of one student, who reads them. So they say nothing about identical answers.
///
/// `rows` are that student's files. `site` is the address of the site's folder.
pub fn gradescope(book: &Gradebook, rows: &[Row], site: &str) -> String {
    let test = |cell: &Cell| {
        let outcome = book.outcome(cell)?;
        let has_passed = outcome.grade == Grade::Passed;
        let run = book.address(cell).filter(|_| !has_passed).map(|to| format!("{site}{to}"));
        let output =
            format!("{}\n{}\n{}", outcome.grade.word(), outcome.why, run.unwrap_or_default());
        let name = book.tasks[cell.task].title();
        Some(Test { name, score: has_passed.into(), max_score: 1, output: output.trim().into() })
    };
    let notes =
        rows.iter().flat_map(|row| [&row.note, &row.other_link].map(|note| (&row.file, note)));
    let mut notes = Vec::from_iter(
        notes.filter(|(_, note)| !note.is_empty()).map(|(file, note)| format!("{file}: {note}")),
    );
    let mut tests = Vec::new();
    match Vec::from_iter(rows.iter().filter(|row| row.counts))[..] {
        [row] => {
            tests.extend(row.cells.iter().filter_map(test));
            let index = book.rows.iter().position(|other| other == row);
            notes.extend(index.and_then(|row| book.uncounted_passes(row)).map(|one| one.text));
        }
        [] => notes.push("No file has answers to this assignment.".into()),
        _ => {
            notes = vec![
                "The files have the names or numbers of several students. Hand in one file.".into(),
            ]
        }
    }
    let score = tests.iter().map(|test| test.score).sum();
    let results = Results {
        score,
        output: notes.join("\n"),
        output_format: "text",
        test_output_format: "text",
        tests,
    };
    // This cannot fail: the results hold only text and numbers.
    serde_json::to_string(&results).unwrap_or_default() + "\n"
}
