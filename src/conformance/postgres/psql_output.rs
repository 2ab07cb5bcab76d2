//! Prints replies as `psql` does, without trailing spaces and the empty line after a table.

use lockscope_core::systems::postgres::engine::{Row, SqlState, Value};

use super::reply::{Outcome, Reply};
use super::sql::Column;
use crate::transcript::NotModelled;

/// The output options of one `psql`.
#[derive(Clone, Copy, Default)]
pub struct Format {
    /// `-At`: only the values.
    pub is_bare: bool,
    /// `VERBOSITY=sqlstate`: errors and warnings show their code instead of their text.
    pub shows_codes: bool,
}

impl Format {
    /// The lines for a reply.
    pub fn lines(self, reply: &Reply) -> Result<Vec<String>, NotModelled> {
        if let Some(what) = reply.outcome.irreproducible() {
            return Err(what);
        }
        let warnings = reply.warnings.iter().map(|warning| self.report("WARNING", *warning));
        let mut lines = warnings.collect::<Result<Vec<_>, _>>()?;
        match &reply.outcome {
            Outcome::NotModelled(what) => return Err(what.clone()),
            Outcome::Error(error) if reply.status.is_some() => {
                lines.push(self.report("ERROR", *error)?)
            }
            Outcome::Error(_) | Outcome::Disconnected => {
                return Err("the output of psql after it loses its connection".into());
            }
            Outcome::Command(tag) => lines.push((*tag).into()),
            Outcome::Rows { verb, columns, rows } => {
                if !columns.is_empty() {
                    lines.extend(self.table(columns, rows));
                }
                if *verb != "SELECT" {
                    lines.push(format!("{verb} {}", rows.len()));
                }
            }
        }
        Ok(lines)
    }

    fn report(self, severity: &str, SqlState(code): SqlState) -> Result<String, NotModelled> {
        if !self.shows_codes {
            return Err(format!("the text of {severity} {code}; use `psql -v VERBOSITY=sqlstate`"));
        }
        Ok(format!("{severity}:  {code}"))
    }

    fn table(self, columns: &[Column], rows: &[Row]) -> Vec<String> {
        let mut rows: Vec<Vec<String>> =
            rows.iter().map(|row| row.iter().map(cell).collect()).collect();
        if self.is_bare {
            return rows.iter().map(|row| row.join("|")).collect();
        }
        let (mut header, mut rule) = (Vec::new(), Vec::new());
        for (index, Column { name, ty }) in columns.iter().enumerate() {
            let texts = rows.iter().map(|row| &row[index]).chain([name]);
            let width = texts.map(|text| text.chars().count()).max().unwrap_or(0);
            header.push(format!(" {name:^width$} "));
            rule.push("-".repeat(width + 2));
            for text in rows.iter_mut().map(|row| &mut row[index]) {
                *text = if ty.is_integer() {
                    format!(" {text:>width$} ")
                } else {
                    format!(" {text:width$} ")
                };
            }
        }
        let line = |cells: &Vec<String>| cells.join("|").trim_end().to_string();
        let count = format!("({} {})", rows.len(), if rows.len() == 1 { "row" } else { "rows" });
        [line(&header), rule.join("+")]
            .into_iter()
            .chain(rows.iter().map(line))
            .chain([count])
            .collect()
    }
}

fn cell(value: &Value) -> String {
    match value {
        Value::Null => String::new(),
        Value::Bool(flag) => if *flag { "t" } else { "f" }.into(),
        Value::Int(number) => number.to_string(),
        Value::Text(text) => text.to_string(),
    }
}
