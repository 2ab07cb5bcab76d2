//! The grades for a terminal: warnings, a table, identical answers, and each failure with its link.

use lockscope_homework::{Grade, Gradebook, Row, Warning, strings};

/// Fits the longest word of a grade.
const COLUMN: usize = 14;

pub fn report(book: &Gradebook, site: &str) -> String {
    let mut lines = vec![book.assignment.title.clone()];
    lines.extend(
        book.tasks.iter().zip(1..).map(|(task, n)| format!("  task {n}: {}", task.title())),
    );
    let warnings = book.warnings();
    lines.extend((!warnings.is_empty()).then(|| format!("\n{}", strings::CHECK_FIRST)));
    for Warning { text, rows } in warnings {
        lines.push(format!("  {text}"));
        lines.extend(rows.iter().map(|row| format!("    {}", book.rows[*row].file)));
    }
    let heads = (1..=book.tasks.len()).map(|n| format!("{:COLUMN$}", format!("task {n}")));
    lines.push(format!("\npoints  {}student", String::from_iter(heads)));
    lines.extend(book.rows.iter().map(|row| line(book, row)));
    let groups = book.groups();
    if !groups.is_empty() {
        lines.push(format!("\n{}. {}", strings::IDENTICAL, strings::IDENTICAL_NOTE));
        lines
            .extend(groups.iter().map(|(heading, who)| format!("  {heading}: {}", who.join(", "))));
    }
    for row in book.rows.iter().filter(|row| row.counts) {
        for cell in &row.cells {
            if let Some(outcome) = book.outcome(cell).filter(|_| cell.answer.is_some())
                && outcome.grade != Grade::Passed
            {
                lines.push(format!("\n{}, task {}: {}", row.who(), cell.task + 1, outcome.why));
                lines.extend(book.named_address(row, cell).map(|run| format!("  {site}{run}")));
            }
        }
    }
    format!("{}\n\n{}\n", lines.join("\n"), book.summary())
}

/// The name comes last, because its width on screen is unknown.
fn line(book: &Gradebook, row: &Row) -> String {
    let points = match book.score(row) {
        Some(score) if row.counts => format!("{score}/{}", book.tasks.len()),
        Some(score) => format!("({score})"),
        None => "-".into(),
    };
    let word = |task| Some(book.outcome(row.cells.get(task)?)?.grade.word());
    let words = (0..book.tasks.len()).map(|task| format!("{:COLUMN$}", word(task).unwrap_or("-")));
    let file = if row.name.is_empty() { String::new() } else { format!("  [{}]", row.file) };
    let line = format!("{points:8}{}{}{file}  {}", String::from_iter(words), row.who(), row.note);
    line.trim_end().into()
}
