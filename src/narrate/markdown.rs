//! Exports a run as a Markdown report.

use std::fmt::Write as _;

use lockscope_core::run::Run;

use super::format::one_line;
use super::headline::explained;
use super::mermaid::{TOO_LONG_FOR_MERMAID, fits_mermaid, mermaid};
use super::terminal_log::{event_table, listed_counts, notes};

/// The Markdown report: edits, verdict, diagram and log.
pub fn markdown(run: &Run) -> String {
    let scenario = &run.compiled.scenario;
    let mut text = "# A Lockscope run\n\n".to_string();
    let _ = writeln!(
        text,
        "The run uses the system `{}` with seed {}.",
        one_line(&scenario.system),
        scenario.seed
    );
    if !run.compiled.edits.is_empty() {
        text.push_str("\nThese edits change the scenario:\n\n");
        for edit in &run.compiled.edits {
            let _ = writeln!(text, "- `{edit}`");
        }
    }
    let (headline, evidence) = explained(run);
    let rest = prose(&headline.rest);
    let _ = write!(text, "\n**{}** {rest}\n\n", headline.word);
    if !evidence.rows.is_empty() {
        text += &(fenced("text", &evidence.text()) + "\n");
    }
    text += "| count | value | meaning |\n|---|--:|---|\n";
    for count in listed_counts(run) {
        let _ = writeln!(text, "| `{}` | {} | {} |", count.key, count.text(), count.about);
    }
    for note in notes(run) {
        let _ = write!(text, "\nNote: {note}\n");
    }
    text.push_str("\n## Diagram\n\n");
    let diagram = mermaid(run);
    if !fits_mermaid(&diagram) {
        let _ = write!(text, "Note: {TOO_LONG_FOR_MERMAID}\n\n");
    }
    text.push_str(&fenced("mermaid", &diagram));
    let _ = write!(text, "\n## Log\n\n{}", fenced("text", &event_table(run)));
    text
}

/// Escapes Markdown syntax in text from a scenario.
fn prose(text: &str) -> String {
    let mut out = String::new();
    for c in text.chars() {
        if "\\`*_[]<>#|&".contains(c) {
            out.push('\\');
        }
        out.push(c);
    }
    out
}

/// A code block whose fence is longer than any in it.
fn fenced(language: &str, text: &str) -> String {
    let mut fence = "```".to_string();
    while text.contains(&fence) {
        fence.push('`');
    }
    format!("{fence}{language}\n{text}{fence}\n")
}

#[cfg(test)]
mod tests {
    #[test]
    fn no_letter_of_a_name_means_anything_to_markdown() {
        assert_eq!(super::prose("*a* &lt;b"), "\\*a\\* \\&lt;b");
    }
}
