//! Random faults and a safety check that the tests of Redis and Redlock share.

use lockscope_core::judge::IntervalKind;
use lockscope_core::run::Run;

use super::Case;

/// The edits of one random fault that begins `at` and lasts `long` milliseconds. `clocks` allows
/// clock jumps.
pub fn random_fault(
    draw: &mut impl FnMut(u64) -> u64,
    (at, long): (u64, u64),
    client: &str,
    master: &str,
    clocks: bool,
) -> String {
    match draw(if clocks { 6 } else { 5 }) {
        0 => format!("at {at}ms pause {client} for {long}ms"),
        1 => format!("at {at}ms cut {client} {master} for {long}ms"),
        2 => format!("at {at}ms kill {master}; at {}ms restart {master}", at + long),
        3 => format!("at {at}ms power-off {master}; at {}ms restart {master}", at + long),
        4 => format!("drop {master}>{client}#{}", 1 + draw(4)),
        5 => format!("at {at}ms pause {master} for {long}ms"),
        _ => format!("at {at}ms clock {master} +{long}ms"),
    }
}

/// Asserts that no two clients truly hold the lock at the same time.
pub fn assert_one_holder(run: &Run, case: &Case) {
    let truths: Vec<_> = run
        .judgement
        .intervals
        .iter()
        .filter(|i| i.kind == IntervalKind::Truth)
        .map(|i| (i.from, i.to))
        .collect();
    for (index, one) in truths.iter().enumerate() {
        for other in &truths[index + 1..] {
            assert!(one.1 <= other.0 || other.1 <= one.0, "two holders: {:?}", case.edits);
        }
    }
}
