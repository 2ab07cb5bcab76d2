//! Bounds what the programs of one run may execute and store, so that no program freezes a page.
//!
//! The unit is one plain instruction, or one operand or operator of an expression.

use super::domain::ProcId;
use super::program::Instr;

/// The budget of a scenario from a file. Only computing counts.
pub const RUN_BUDGET: u64 = 100_000_000;
/// What the scans of a file's run may cost besides: some ten million rows or znodes.
const SCAN_BUDGET: u64 = 100_000_000;
/// The budget of programs that somebody has typed, and that any link can bring.
const TYPED_BUDGET: u64 = 1_000_000;
/// The judge compares critical sections with each other, so it needs far longer for a call than the
/// simulator does.
const CALL_COST: u64 = 250;
/// The page draws each `work`, `sleep` and `spawn`.
const WAIT_COST: u64 = 60;
/// So many units take about as long as one event.
const EVENT_COST: u64 = 32;

/// What a program can pile up on a server.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Stored {
    /// The keys of one Redis server.
    Keys,
    /// The rows of one table.
    Rows,
    /// The znodes in the queues of all locks.
    Znodes,
}

impl Stored {
    /// How many a run allows. The adversary repeats a typed program's run thousands of times, and
    /// the record has a lock's whole queue for each change of it.
    pub const fn most(self, is_typed: bool) -> u32 {
        if is_typed || matches!(self, Stored::Znodes) { 1_000 } else { 10_000 }
    }
}

/// How the data of a run has outgrown it.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Overflow {
    /// A server stores more than this many.
    Stored(Stored, u32),
    /// The scans have used up their budget.
    Scanned,
}

#[derive(Clone, Copy, Default, Debug)]
pub(super) struct Budget {
    pub is_typed: bool,
    /// With the node that has caused it.
    pub overflow: Option<(ProcId, Overflow)>,
    computed: u64,
    scanned: u64,
    /// The charges for calls and waits. Their events already count in a search.
    surcharges: u64,
}

impl Budget {
    pub fn charge<Op>(&mut self, instr: &Instr<Op>) {
        self.computed += 1;
        match instr {
            Instr::Let(_, expr) | Instr::If(expr, _) => self.computed += expr.cost(),
            Instr::Call(_) => self.charge_calls(1),
            Instr::Work(_) | Instr::Sleep(_) | Instr::Spawn(_) => self.surcharges += WAIT_COST,
            _ => {}
        }
    }

    /// Charges a typed program for going through what it can pile up, such as rows or requests.
    pub fn charge_scan(&mut self, units: u64) {
        if self.is_typed {
            self.computed += units;
        }
    }

    /// The same for a file, which may make far more calls than a typed program.
    pub fn charge_file_scan(&mut self, node: ProcId, units: u64) {
        self.scanned += units;
        if self.scanned > SCAN_BUDGET && !self.is_typed {
            self.overflow = Some((node, Overflow::Scanned));
        }
    }

    pub fn count_stored(&mut self, client: ProcId, stored: Stored, count: usize) {
        let most = stored.most(self.is_typed);
        if count > most as usize {
            self.overflow = Some((client, Overflow::Stored(stored, most)));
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
