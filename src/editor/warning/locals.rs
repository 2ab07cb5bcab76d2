//! Tells the locals that are plain numbers from those that can hold a time or a column's value.

use lockscope_core::sim::{Language, Statement};

use crate::tokens::{is_name, tokens};

#[derive(Default)]
pub(super) struct Locals {
    /// Those that a `let` sets.
    declared: Vec<String>,
    /// Those that get their value from a server or from the clock.
    open: Vec<String>,

    /// A `*` returns columns that the program need not name.
    takes_all_columns: bool,
}

impl Locals {
    pub fn of(statements: &[Statement<'_>]) -> Locals {
        let mut locals = Locals { open: vec!["now".into()], ..Locals::default() };
        let has_sql = statements.iter().any(|own| own.language == Language::Sql);
        let mut lets = Vec::new();
        for statement in statements {
            let tokens = tokens(&statement.code);
            match tokens[..] {
                _ if statement.language == Language::Sql => locals.add_outputs(&tokens),
                ["let", name, ..] => lets.push((name, tokens)),
                // To PostgreSQL, a cell is a number. To Redis, so is a time.
                ["read", ..] if has_sql => {}
                [.., before, name] if ["as", "get", "read"].contains(&&*before.to_lowercase()) => {
                    locals.open.push(name.into());
                }
                _ => {}
            }
        }
        locals.declared = lets.iter().map(|own| own.0.into()).collect();

        while let Some(index) =
            lets.iter().position(|own| own.1.iter().skip(2).any(|name| locals.is_open(name)))
        {
            locals.open.push(lets.swap_remove(index).0.into());
        }
        locals
    }

    fn add_outputs(&mut self, tokens: &[&str]) {
        let mut is_list = false;
        for token in tokens {
            match &*token.to_ascii_lowercase() {
                word @ ("select" | "returning" | "from") => is_list = word != "from",
                "*" => self.takes_all_columns |= is_list,
                _ if is_list => self.open.extend(token.rsplit('.').next().map(String::from)),
                _ => {}
            }
        }
    }

    /// Whether a name can hold something else than a plain number.
    pub fn is_open(&self, name: &str) -> bool {
        is_name(name)
            && (self.open.iter().any(|own| own.eq_ignore_ascii_case(name))
                || self.takes_all_columns && !self.is_declared(name))
    }

    pub fn is_declared(&self, name: &str) -> bool {
        self.declared.iter().any(|own| own == name)
    }
}
