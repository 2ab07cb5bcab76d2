//! The names of a scenario's locks, cells and jobs, for the parser of programs.

use std::rc::Rc;

use super::stored::Stored;
use crate::judge::{CellId, LockId};
use crate::sim::{LineError, ProcId, Scanner, Set, instead};

/// Names of a scenario that programs refer to.
#[derive(Clone, Default, Debug)]
pub struct Vocabulary {
    /// Locks, by [`LockId`].
    pub locks: Vec<String>,
    /// Cells, by [`CellId`].
    pub cells: Vec<String>,
    /// The lock that guards each cell.
    pub guards: Vec<LockId>,
    /// The lane of the resource that stores each cell.
    pub homes: Vec<ProcId>,
    /// The reason why the system has no shared locks, or `None` if it has them.
    pub exclusive: Option<&'static str>,
    /// The reason why programs cannot acquire locks step by step, or `None` if they can.
    pub stepless: Option<&'static str>,
    /// The gateway in front of all resources, if any.
    pub gateway: Option<ProcId>,
    /// The server that keeps the scenario's `cells`, if no resource does.
    pub database: Option<ProcId>,
    /// The data for a system's own servers.
    pub stored: Rc<Stored>,
    /// Job names, collected while parsing programs.
    pub jobs: Vec<String>,
    /// Cells that programs access under a lock other than their guard. Collected while parsing
    /// programs.
    pub under: Set<(LockId, CellId)>,
    /// Whether any program has `fence`. Collected while parsing programs.
    pub fences: bool,
}

impl Vocabulary {
    /// Parses a lock name.
    ///
    /// # Errors
    /// The name is unknown. The message suggests known names.
    pub fn lock(&self, s: &mut Scanner<'_>) -> Result<LockId, LineError> {
        if let Some(token) = s.peek().filter(|token| self.is_only_cell(token.text)) {
            let known = instead(token.text, "locks", self.locks.iter().map(String::as_str));
            let advice = "is a cell for `read` and `write`, not a lock";
            return Err(s.wrong(token, format!("`{}` {advice}{known}", token.text)));
        }
        lookup(s, &self.locks, "lock").map(|i| LockId(i as u16))
    }

    pub(crate) fn is_only_cell(&self, name: &str) -> bool {
        let is_in = |names: &[String]| names.iter().any(|known| known == name);
        !name.is_empty() && is_in(&self.cells) && !is_in(&self.locks)
    }

    /// The cells that each lock covers: those it guards, and those a program accesses under it.
    pub fn locked(&self) -> Vec<(LockId, CellId)> {
        let guards = self.guards.iter().enumerate();
        let guards = guards.map(|(cell, lock)| (*lock, CellId(cell as u16)));
        guards.chain(self.under.iter().copied()).collect()
    }

    /// Parses a table name, and returns the table's index.
    ///
    /// # Errors
    /// The name is unknown. The message suggests known names.
    pub fn table(&self, s: &mut Scanner<'_>) -> Result<usize, LineError> {
        let names: Vec<String> =
            self.stored.tables.iter().map(|t| String::from(&*t.name)).collect();
        if names.is_empty() {
            return Err(s.expected("a table; declare one in the scenario’s `tables`"));
        }
        lookup(s, &names, "table")
    }

    /// Parses a cell name.
    ///
    /// # Errors
    /// The name is unknown. The message suggests known names.
    pub fn cell(&self, s: &mut Scanner<'_>) -> Result<CellId, LineError> {
        let is_in = |names: &[String], name: &str| names.iter().any(|known| known == name);
        if let Some(token) = s.peek()
            && is_in(&self.locks, token.text)
            && !is_in(&self.cells, token.text)
        {
            let advice = "is a lock, not a cell; only `acquire`, `renew` and `release` change a \
                          lock, and the edit `evict` deletes it";
            return Err(s.wrong(token, format!("`{}` {advice}", token.text)));
        }
        lookup(s, &self.cells, "cell").map(|i| CellId(i as u16))
    }
}

fn lookup(s: &mut Scanner<'_>, names: &[String], what: &str) -> Result<usize, LineError> {
    let token = s.peek().ok_or_else(|| s.expected(&format!("the name of a {what}")))?;
    let place = names.iter().position(|n| n == token.text).ok_or_else(|| {
        let name = token.text;
        let known = match names {
            [] => format!(": the scenario has none; write `{what}s = {{ {name} = 0 }}` in it"),
            _ => instead(name, &format!("{what}s"), names.iter().map(String::as_str)),
        };
        s.wrong(token, format!("no {what} `{name}`{known}"))
    })?;
    s.take(what)?;
    Ok(place)
}
