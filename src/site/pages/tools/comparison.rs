//! The table that sets the lock services and the designs without a lock side by side.

use lockscope_diagram::Element;
use lockscope_documents::markup::{headed_table, row_heading};
use lockscope_documents::prose::{tag, text_tag};
use lockscope_lesson::Lesson;
use serde::Deserialize;

use super::lesson_run::{LessonRun, check_runs};
use crate::names::{Entry, Names};
use crate::pages::elements::link;

const DESIGN: &str = "Design";

#[derive(Clone, Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Comparison {
    columns: Vec<String>,
    rows: Vec<Row>,
}

#[derive(Clone, Debug, Deserialize)]
#[serde(deny_unknown_fields)]
struct Row {
    id: String,
    title: String,
    /// Whether the row appears only below its own design, which keeps the table short.
    #[serde(default)]
    extra: bool,
    cells: Vec<Cell>,
}

#[derive(Clone, Debug, Deserialize)]
#[serde(deny_unknown_fields)]
struct Cell {
    text: String,
    /// The run that shows it, as `LESSON/VARIANT`.
    run: Option<String>,
}

impl Cell {
    fn content(&self, lessons: &[Lesson]) -> Result<Element, String> {
        let Some(run) = &self.run else { return Ok(text_tag("span", "", &self.text)) };
        Ok(link(&self.text, LessonRun::of(lessons, run)?.href))
    }
}

impl Comparison {
    /// Checks the `table` as it is written.
    pub(super) fn check(table: Entry<'_>, names: &mut Names<'_>, lessons: &[Lesson]) {
        names.once(&table.all("rows.id"));
        check_runs(names, table.all("rows.cells.run"), lessons);
        for row in table.all("rows") {
            if row.all("cells").len() != table.all("columns").len() {
                names.wrong(row, "this row needs one cell for each column");
            }
        }
    }

    /// The table. A cell that has a run links to it.
    pub fn table(&self, lessons: &[Lesson]) -> Result<Element, String> {
        let titles = [DESIGN].into_iter().chain(self.columns.iter().map(String::as_str));
        let rows =
            self.rows.iter().map(|row| self.row(row, lessons)).collect::<Result<Vec<_>, _>>()?;
        Ok(headed_table("side-by-side", &Vec::from_iter(titles), rows))
    }

    /// The same cells for a phone: one list for each column, so that the designs stay side by side.
    pub fn by_column(&self, lessons: &[Lesson]) -> Result<Element, String> {
        let mut lists = tag("div", "by-column", []);
        for (index, column) in self.columns.iter().enumerate() {
            let mut list = tag("dl", "", []);
            for row in self.rows.iter().filter(|row| !row.extra) {
                let cell = tag("dd", "", [row.cells[index].content(lessons)?]);
                list.children.extend([text_tag("dt", "", &row.title), cell]);
            }
            lists.children.extend([text_tag("h2", "", column), list]);
        }
        Ok(lists)
    }

    fn row(&self, row: &Row, lessons: &[Lesson]) -> Result<Element, String> {
        let class = if row.extra { "extra-row" } else { "" };
        let mut line = tag("tr", class, [row_heading(&row.title)]);
        for (cell, column) in row.cells.iter().zip(&self.columns) {
            // A phone shows each row as a list, with the column's name before each cell.
            line.children.push(tag("td", "", [cell.content(lessons)?]).with("data-column", column));
        }
        Ok(line.with("data-row", &row.id))
    }
}
