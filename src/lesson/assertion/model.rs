//! The forms of an assertion.

use lockscope_core::run::Names;
use lockscope_core::sim::{Expr, Micros};

use super::events::{EventFact, EventRef};
use super::restriction::Without;
use crate::figures::FIGURES;

/// A parsed assertion.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Assertion(pub(crate) AssertionForm);

#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) enum AssertionForm {
    /// The expression is not 0; its variables are figures and then cells.
    Holds(Expr),
    /// The figure at this index is null if the flag is true, and not null otherwise.
    Null(usize, bool),
    /// These events happen in this order, and each has the given facts.
    Happen(Vec<(EventRef, Vec<EventFact>)>),
    /// The event does not happen.
    Never(EventRef),
    /// The setting has this value for the whole run.
    Setting(String, String),
    /// The verdict begins with these words.
    Verdict(String),
    /// At most this many edits are faults.
    AtMost(usize),
    /// These faults do not happen.
    Without(Without),
    /// Something is paused, and all pauses together are shorter than this.
    PausedLess(Micros),
    /// The exhaustive search tries so many pauses, and so many of them do harm.
    Pauses { harmful: usize, tried: usize },
    /// The clients have so many crash points, and so many of them do harm.
    Crashes { harmful: usize, tried: usize },
    /// The expression holds in the run of every crash point.
    AfterEveryCrash(Expr),
}

impl Assertion {
    /// Whether testing the assertion takes an exhaustive search, which simulates many runs.
    pub fn is_search(&self) -> bool {
        matches!(
            self.0,
            AssertionForm::Pauses { .. }
                | AssertionForm::Crashes { .. }
                | AssertionForm::AfterEveryCrash(_)
        )
    }

    /// Whether the assertion tests the run's final figures.
    pub fn is_figure(&self) -> bool {
        matches!(
            self.0,
            AssertionForm::Holds(_) | AssertionForm::Null(..) | AssertionForm::Verdict(_)
        )
    }

    /// Whether the assertion demands a value of this setting, or rules out its change.
    pub fn restricts_setting(&self, key: &str) -> bool {
        match &self.0 {
            AssertionForm::Setting(own, _) => own == key,
            AssertionForm::Without(without) => without.forbids_settings(),
            _ => false,
        }
    }
}

/// The variables of assertion expressions: figures, then cells.
pub(super) fn variables(names: &Names) -> impl Iterator<Item = &str> {
    FIGURES.iter().map(|f| f.key).chain(names.cells.iter().map(String::as_str))
}
