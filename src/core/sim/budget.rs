//! Bounds what the programs of one run may execute, so that no program freezes a page.
//!
//! The unit is one plain instruction, or one operand or operator of an expression.

use super::program::Instr;

/// The budget of a scenario from a file. Only computing counts.
#[doc(hidden)]
pub const RUN_BUDGET: u64 = 100_000_000;
/// The budget of programs that somebody has typed, and that any link can bring.
const TYPED_BUDGET: u64 = 1_000_000;
/// The judge compares critical sections with each other, so it needs far longer for a call than the
/// simulator does.
const CALL_COST: u64 = 250;
/// The page draws each `work`, `sleep` and `spawn`.
const WAIT_COST: u64 = 60;
/// So many units take about as long as one event.
const EVENT_COST: u64 = 32;

#[derive(Clone, Copy, Default, Debug)]
pub(super) struct Budget {
    pub is_typed: bool,
    computed: u64,
    /// The charges for calls and waits. Their events already count in a search.
    surcharges: u64,
}

impl Budget {
    pub fn charge<Op>(&mut self, instr: &Instr<Op>) {
        self.computed += 1;
        match instr {
            Instr::Let(_, expr) | Instr::If(expr, _) => self.computed += expr.size(),
            Instr::Call(_) => self.charge_calls(1),
            Instr::Work(_) | Instr::Sleep(_) | Instr::Spawn(_) => self.surcharges += WAIT_COST,
            _ => {}
        }
    }

    /// Charges for going through something that a program can pile up, such as rows or requests.
    pub fn charge_scan(&mut self, units: u64) {
        if self.is_typed {
            self.computed += units;
        }
    }

    pub fn charge_calls(&mut self, calls: u64) {
        self.surcharges += calls * CALL_COST;
    }

    pub fn is_spent(&self) -> bool {
        match self.is_typed {
            true => self.computed + self.surcharges > TYPED_BUDGET,
            false => self.computed > RUN_BUDGET,
        }
    }

    pub fn computing_in_events(&self) -> u32 {
        (self.computed / EVENT_COST) as u32
    }
}
