//! The cells and rows as the judge knows them, and the numbers that conditions take from rows.

use super::ids::RowId;
use crate::sim::{Expr, Table};

/// A count or a sum over the rows of one table.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Measure {
    /// The text in the condition.
    pub text: String,
    pub(crate) table: u16,
    /// The column to add up. Without one, each row counts 1.
    pub(crate) column: Option<usize>,
    /// A condition over the row's columns.
    pub(crate) filter: Option<Expr>,
}

/// The accepted and committed data.
#[derive(Clone, Default, Debug)]
pub(super) struct Data {
    pub cells: Vec<i64>,
    /// The values of each row, beginning with its key.
    pub rows: Table<RowId, Vec<i64>>,
}

impl Data {
    /// Stores a row, or deletes it for `None`. Returns the old one.
    pub fn put(&mut self, id: RowId, row: Option<Vec<i64>>) -> Option<Vec<i64>> {
        match row {
            Some(row) => self.rows.insert(id, row),
            None => self.rows.remove(&id),
        }
    }

    pub fn measure(&self, measure: &Measure) -> i64 {
        let rows = self.rows.iter().filter(|(id, _)| id.table == measure.table);
        let counted = rows.filter(|(_, row)| matches(measure.filter.as_ref(), row));
        let amounts = counted.map(|(_, row)| measure.column.map_or(1, |column| row[column]));
        amounts.fold(0, i64::saturating_add)
    }
}

pub(super) fn matches(filter: Option<&Expr>, row: &[i64]) -> bool {
    filter.is_none_or(|filter| filter.eval(row) != 0)
}
