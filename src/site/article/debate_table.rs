//! The table of the 2016 debate, with a link from each row to a figure or a run.

use lockscope_diagram::{Element, text_tag};
use lockscope_documents::claims_table::{Exchange, claims_table};
use lockscope_documents::prose::{address, run_link};
use lockscope_lesson::Lesson;

use super::source::{DebateTable, FigureSource};

/// Builds the table. A row links to its figure if it has one, and otherwise to its first run.
///
/// # Errors
/// A row names a figure that does not exist.
pub fn table(
    source: &DebateTable,
    lesson: &Lesson,
    figures: &[FigureSource],
) -> Result<Element, String> {
    let figure = |id: &String| figures.iter().find(|figure| figure.id == *id);
    if let Some(id) = source.figures.values().find(|id| figure(id).is_none()) {
        return Err(format!("there is no figure `{id}`"));
    }
    Ok(claims_table(lesson, &|row: &Exchange<'_>| {
        if let Some(FigureSource { id, title, .. }) =
            source.figures.get(&row.reply.id).and_then(figure)
        {
            return text_tag("a", "", format!("Figure: {title}")).with("href", format!("#{id}"));
        }
        let run = run_link(lesson, row.runs.first().map_or("", |run| &run.variant.text));
        let link = text_tag("a", "", "Open in the simulator");
        link.with("href", format!("lessons/{}", address(lesson, run)))
    }))
}
