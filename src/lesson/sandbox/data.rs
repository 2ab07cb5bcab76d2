//! The text in which a learner lists the first cells, tables and rows.

use lockscope_core::run::Scenario;
use lockscope_core::sim::{Expr, LineError, Scanner, Table};
use lockscope_editor::{Mistake, Word};

/// The parts of a scenario that the text gives.
#[derive(Default)]
pub(super) struct Data {
    pub cells: Table<String, i64>,
    pub tables: Table<String, Vec<String>>,
    pub rows: Table<String, Vec<Table<String, i64>>>,
}

/// The words that the editor offers for the data.
pub fn data_words() -> Vec<Word> {
    vec![
        Word::own("cell", "cell stock = 3", "A number in the storage, for `read` and `write`."),
        Word::own(
            "table",
            "table seats owner, sold",
            "A database table with these columns, and with `id`.",
        ),
        Word::own("row", "row seats id = 1, sold = 0", "A first row. A missing column is 0."),
    ]
}

impl Data {
    /// The data of the right lines, and the mistakes of the others.
    pub fn parse(text: &str) -> (Data, Vec<Mistake>) {
        let mut data = Data::default();
        let mistakes = text.lines().enumerate().filter_map(|(line, text)| {
            let code = text.split('#').next().unwrap_or_default();
            let LineError { at, message } = data.add(&mut Scanner::new(code)).err()?;
            Some(Mistake { line, at, message })
        });
        let mistakes = mistakes.collect();
        (data, mistakes)
    }

    fn add(&mut self, s: &mut Scanner<'_>) -> Result<(), LineError> {
        let is_repeated = if s.accept("cell") {
            let (name, value) = named_value(s)?;
            self.cells.insert(name, value).is_some()
        } else if s.accept("table") {
            let table = name(s)?;
            let columns = list(s, name)?.into_iter().filter(|column| column != "id");
            self.tables.insert(table, columns.collect()).is_some()
        } else if s.accept("row") {
            if !self.tables.contains_key(s.peek_text()) {
                return Err(s.expected("the name of a `table` above this line"));
            }
            let (table, row) = (name(s)?, list(s, named_value)?);
            self.rows.entry(table).or_default().push(row.into_iter().collect());
            false
        } else {
            return s.end().map_err(|_| s.expected("`cell`, `table` or `row`"));
        };
        if is_repeated {
            return Err(LineError { at: 0, message: "an earlier line has this name".into() });
        }
        s.end()
    }

    pub fn text_of(scenario: &Scenario) -> String {
        let pair = |(name, value): (&String, &i64)| format!("{name} = {value}");
        let mut lines =
            Vec::from_iter(scenario.cells.iter().map(|cell| format!("cell {}", pair(cell))));
        for (table, columns) in &scenario.tables {
            lines.push(format!("table {table} {}", columns.join(", ")).trim_end().into());
            for row in scenario.rows.get(table).into_iter().flatten() {
                lines.push(format!(
                    "row {table} {}",
                    Vec::from_iter(row.iter().map(pair)).join(", ")
                ));
            }
        }
        lines.join("\n")
    }
}

fn name(s: &mut Scanner<'_>) -> Result<String, LineError> {
    if !s.peek_text().starts_with(char::is_alphabetic) {
        return Err(s.expected("a name"));
    }
    Ok(s.take("a name")?.text.into())
}

fn named_value(s: &mut Scanner<'_>) -> Result<(String, i64), LineError> {
    let name = name(s)?;
    s.demand("=")?;
    let no_number = s.expected("a whole number");
    Ok((name, Expr::parse(s, &[]).map_err(|_| no_number)?.eval(&[])))
}

fn list<T>(
    s: &mut Scanner<'_>,
    item: fn(&mut Scanner<'_>) -> Result<T, LineError>,
) -> Result<Vec<T>, LineError> {
    let mut items = Vec::new();
    while s.peek().is_some() {
        items.push(item(s)?);
        s.accept(",");
    }
    Ok(items)
}
