//! Tests of `acquire as` and `fence`.

use crate::run::blocks::{alone, is_refused};
use crate::support::counters;

#[test]
fn the_resource_checks_exactly_the_fenced_operations_and_claims() {
    for (read, write, result) in [
        ("read x fence t", "fence t", "x == 2; stale_rejected == 1"),
        ("claim; read x", "fence t", "x == 2; stale_rejected == 1"),
        ("read x", "fence t", "x == 1"),
        ("read x fence t", "", "x == 1"),
    ] {
        let program = format!(
            "loop; acquire as t; {read}; work 3s; write x = x + 1 {write}; until ok; release"
        );
        counters("lease", &program, "500ms")
            .edits("pause client-a before write#1 for 8s")
            .expect(result);
    }
}

#[test]
fn a_fence_carries_the_programs_token_beside_a_setting() {
    for check in ["none", "token", "token-volatile", "version", "session"] {
        let case =
            alone("acquire as t; read x fence t; write x = t fence t; write x = 0 fence t - 1");
        case.set("resource.check", check).expect("x == 41");
    }
}

#[test]
fn a_fence_needs_a_token_and_a_resource() {
    is_refused(&alone("acquire; read x fence token"), "1", "`acquire as token`");
    is_refused(&alone("read x fence 1").system("postgres"), "0", "`where`");
}
