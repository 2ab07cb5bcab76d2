//! Near solutions of *Redlock by hand*: each gets the right grade, for the right reason.

use lockscope_problem::Verdict;

use super::attempts::{fails, problem, verdict};

const REDLOCK: &str = "loop; let id = random(); let t = now(); SET lock id NX PX 5000 on all as votes; \
    if votes >= 3 and now() - t < 2000 break; DELEX lock IFEQ id on all; sleep random(500ms, 1500ms); \
    end; WORK; DELEX lock IFEQ id on all";
const LAST_UNLOCK: &str = "WORK; DELEX lock IFEQ id on all";

fn changed(changes: &[[&str; 2]]) -> String {
    changes.iter().fold(REDLOCK.into(), |text: String, [old, new]| text.replace(old, new))
}

#[test]
fn a_deposit_needs_a_valid_quorum() {
    fails(
        14,
        &changed(&[["on all", "on 4"], [">= 3", ">= 1"]]),
        "on Redis 4 → ok; reply OK; votes = 1",
    );
    fails(
        14,
        "while now() / 1000 % 8 != (me - 1) * 4; sleep 500ms; end; WORK",
        "does not have the lock for its whole deposit",
    );
    for limit in ["2600", "3100"] {
        fails(14, &changed(&[["2000", limit]]), "no longer on a quorum");
    }
}

#[test]
fn no_node_may_be_needed() {
    for node in 1..=5 {
        let needs_it = format!("as votes; GET lock on {node}; if ok and");
        fails(14, &changed(&[["as votes; if", &needs_it]]), &format!("Redis {node}"));
    }
}

#[test]
fn an_unlock_counts_by_the_keys_that_it_deletes() {
    fails(14, &changed(&[[LAST_UNLOCK, "WORK; DELEX lock IFEQ id on 1"]]), "leaves 4 of its keys");
    fails(
        14,
        &changed(&[[LAST_UNLOCK, "WORK; DELEX lock IFEQ me on all"]]),
        "line 12 DELEX lock IFEQ 1 on all → refused",
    );
    let waits_for_expiry =
        ["id on all; sleep random(500ms, 1500ms)", "0 on all; sleep random(6s, 7s)"];
    fails(14, &changed(&[waits_for_expiry]), "line 6 DELEX lock IFEQ 0 on all → refused");
}

#[test]
fn a_report_shows_the_line_that_is_wrong() {
    fails(14, &changed(&[["sleep random(500ms, 1500ms)", "stop"]]), "B line 7 stop");
    fails(14, &changed(&[["random();", "7;"]]), "B line 6 DELEX lock IFEQ 7 on all → ok");
    let said =
        fails(14, &changed(&[["break;", "break; PEXPIRE lock 5000 on all;"]]), "0 of 5 votes");
    assert!(said.contains("Teller B renews it for Teller A"), "{said}");
}

#[test]
#[ignore = "long"]
fn a_habit_that_the_task_allows_passes_with_a_remark() {
    let remark = |changes: &[[&str; 2]]| match verdict(14, &changed(changes)) {
        Verdict::Passed(pass) => pass.remark.unwrap(),
        other => panic!("{changes:?}: {other:?}"),
    };
    assert!(remark(&[["< 2000", "<= 2500"]]).starts_with("The author’s idea"));
    let said = remark(&[["random();", "me;"], ["sleep random(500ms, 1500ms); ", ""]]);
    assert!(said.contains("share a value") && said.contains("no random wait"), "{said}");
    assert!(remark(&[[LAST_UNLOCK, "WORK; DEL lock on all"]]).contains("does not compare"));
}

#[test]
fn the_buttons_use_the_starters_value() {
    for word in problem(14).words() {
        assert!(
            !word.lines.split_whitespace().any(|part| part == "me" || part == "mine"),
            "{}",
            word.lines
        );
    }
}
