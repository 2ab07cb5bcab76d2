//! What a section still writes after one of its writes.

use crate::judge::Targets;
use crate::sim::Expr;

/// The targets of the later writes, by the outcome of the branches before them.
#[derive(Clone, Default, Debug)]
pub struct WritesAhead {
    /// The conditions on the way whose locals cannot change before the section ends.
    pub(super) tests: Vec<Expr>,
    /// The targets for each set of true tests. Bit n of the index stands for test n.
    pub(super) targets: Vec<Targets>,
}

impl WritesAhead {
    /// Each further test doubles the table.
    pub(super) const MOST_TESTS: usize = 4;

    pub(super) fn with(&self, locals: &[i64]) -> Targets {
        let bits = self.tests.iter().map(|test| usize::from(test.eval(locals) != 0));
        self.targets.get(bits.rfold(0, |index, bit| 2 * index + bit)).copied().unwrap_or_default()
    }
}
