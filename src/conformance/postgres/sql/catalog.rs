//! The names and definitions of tables and sequences.

use std::collections::BTreeMap;

use lockscope_core::systems::postgres::engine::{Database, Expr, SequenceId, TableDef, TableId};
use sqlparser::ast;

use super::rejection::{Planned, UNDEFINED_COLUMN, UNDEFINED_TABLE, unmodelled};
use super::types::Column;

/// What the engine's table and sequence numbers stand for.
#[derive(Clone, Default)]
pub struct Catalog {
    pub(super) tables: BTreeMap<String, (TableId, Table)>,
    /// A sequence is `None` after a crash.
    pub(super) sequences: BTreeMap<String, Option<SequenceId>>,
}

#[derive(Clone, Default)]
pub struct Table {
    pub columns: Vec<Column>,
    pub defaults: Vec<ColumnDefault>,
    /// The unique keys in the engine's order: any constraint's name, and the sorted columns.
    pub keys: Vec<(Option<String>, Vec<usize>)>,
    /// `NOT NULL` and `CHECK`.
    pub check: Option<Expr>,
}

#[derive(Clone)]
pub enum ColumnDefault {
    Null,
    Expr(Box<ast::Expr>),
    Sequence(String),
}

impl Catalog {
    /// After a crash, a real sequence skips values. How many depends on the last checkpoint.
    pub fn crash(&mut self) {
        self.sequences.values_mut().for_each(|sequence| *sequence = None);
    }

    /// Gives a name to a new, empty table. A table that had the name becomes unreachable.
    pub(super) fn install(&mut self, database: &mut Database, name: String, table: Table) {
        let unique = table.keys.iter().map(|key| key.1.clone()).collect();
        let id = database.create_table(TableDef { unique, check: table.check.clone() }, Vec::new());
        self.tables.insert(name, (id, table));
    }

    pub(super) fn has(&self, name: &str) -> bool {
        self.tables.contains_key(name) || self.sequences.contains_key(name)
    }

    pub(super) fn table(&self, name: &str) -> Planned<(TableId, &Table)> {
        match self.tables.get(name) {
            Some((id, table)) => Ok((*id, table)),
            None if name.starts_with("pg_") || self.has(name) => unmodelled("the relation", name),
            None => Err(UNDEFINED_TABLE.into()),
        }
    }

    pub(super) fn sequence(&self, name: &str) -> Planned<SequenceId> {
        let sequence = self.sequences.get(name).ok_or(UNDEFINED_TABLE)?;
        sequence.map_or_else(|| unmodelled("after a crash, the sequence", name), Ok)
    }
}

impl Table {
    pub fn position(&self, name: &str) -> Planned<usize> {
        Ok(self.columns.iter().position(|column| column.name == name).ok_or(UNDEFINED_COLUMN)?)
    }

    /// The sorted positions of a key's columns.
    pub fn key(&self, names: &[String]) -> Planned<Vec<usize>> {
        let mut key = names.iter().map(|name| self.position(name)).collect::<Planned<Vec<_>>>()?;
        key.sort_unstable();
        Ok(key)
    }
}
