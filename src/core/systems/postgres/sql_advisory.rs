//! Parses `SELECT pg_advisory_lock(1)` and its relatives. A key stands for the scenario's lock that has it.

use super::engine::{AdvisoryKey, Scope};
use super::settings::advisory_key;
use super::sql_expressions::Parsed;
use super::sql_statements::output_local;
use crate::judge::{LockId, Mode};
use crate::sim::{LocalNames, Micros, Scanner, local_name};
use crate::systems::client::within;
use crate::systems::{Settings, Vocabulary};

pub(super) const UNKNOWN_KEY: &str = "no lock of the scenario has this key; its first lock has the \
    key `1` and its second `2`, unless the setting `lock.key` gives others";

#[derive(Clone, Copy)]
pub(super) enum Action {
    Lock(Scope),
    Try(Scope),
    Unlock,
    UnlockAll,
}

pub(super) struct AdvisoryCall {
    pub action: Action,
    pub mode: Mode,
    key: Option<AdvisoryKey>,
    /// How many locks the scenario has. Only its settings tell their keys.
    locks: u16,
    /// The local for the function's `true` or `false`.
    pub into: Option<usize>,
    pub within: Option<Micros>,
}

impl AdvisoryCall {
    pub fn lock(&self, settings: &Settings) -> Option<LockId> {
        (0..self.locks).map(LockId).find(|lock| Some(advisory_key(settings, *lock)) == self.key)
    }

    pub fn has_unknown_key(&self, settings: &Settings) -> bool {
        self.key.is_some() && self.lock(settings).is_none()
    }
}

fn function(name: &str) -> Option<(Action, Mode)> {
    let exclusive = name.strip_suffix("_shared");
    let action = match exclusive.unwrap_or(name) {
        "pg_advisory_lock" => Action::Lock(Scope::Session),
        "pg_advisory_xact_lock" => Action::Lock(Scope::Transaction),
        "pg_try_advisory_lock" => Action::Try(Scope::Session),
        "pg_try_advisory_xact_lock" => Action::Try(Scope::Transaction),
        "pg_advisory_unlock" => Action::Unlock,
        "pg_advisory_unlock_all" if exclusive.is_none() => Action::UnlockAll,
        _ => return None,
    };
    Some((action, if exclusive.is_some() { Mode::Shared } else { Mode::Exclusive }))
}

/// Parses what follows `SELECT`, if it is such a call.
pub(super) fn advisory_call(
    s: &mut Scanner<'_>,
    names: &mut LocalNames,
    known: &Vocabulary,
) -> Parsed<Option<AdvisoryCall>> {
    let name = s.peek_text().to_ascii_lowercase();
    let Some((action, mode)) = function(&name).filter(|_| s.peek_second() == "(") else {
        return Ok(None);
    };
    s.take("a function")?;
    s.demand("(")?;
    let key = if matches!(action, Action::UnlockAll) { None } else { Some(key(s)?) };
    s.demand(")")?;
    let local = if s.accept_keyword("AS") { local_name(s)? } else { &name };
    let into =
        matches!(action, Action::Try(_) | Action::Unlock).then(|| output_local(names, local));
    let within = within(s)?;
    if !["", ";"].contains(&s.peek_text()) {
        return Err(s.expected(
            "the end of the statement, because an advisory lock has a `SELECT` of its own here",
        ));
    }
    Ok(Some(AdvisoryCall { action, mode, key, locks: known.locks.len() as u16, into, within }))
}

fn key(s: &mut Scanner<'_>) -> Parsed<AdvisoryKey> {
    let wanted = "a number such as `1`, because each lock of the scenario has a fixed key";
    let (first, too_large) = (s.whole(wanted)?, s.expected("a key whose two parts have 32 bits"));
    if !s.accept(",") {
        return Ok(AdvisoryKey::Single(first));
    }
    match (i32::try_from(first), i32::try_from(s.whole(wanted)?)) {
        (Ok(class), Ok(key)) => Ok(AdvisoryKey::Pair(class, key)),
        _ => Err(too_large),
    }
}
