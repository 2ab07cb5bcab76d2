//! What a search answers: the smallest attack, a pass, or a partial answer.

use std::ops::ControlFlow;

use lockscope_adversary::{Attacker, Brief, Kind, Search, search_on_all_cores};
use lockscope_narrate::adversary as words;

use super::checks::{brief, searched};
use crate::support::Case;

const DEPOSIT: &str = "acquire; read x; work 3s; write x = x + 10; release";
const RETRIED: &str = "again:; acquire; read x; if not ok goto again; work 3s; write x = x + 10; if not ok goto again; release";

fn tellers(program: &str) -> Case {
    let case = Case::new(&[("x", 0)]).set("lease.ttl", "10s").until("25s");
    case.client("client-a", "0s", program).client("client-b", "500ms", program)
}

fn fenced() -> Case {
    tellers(RETRIED).set("resource.check", "token").set("resource.reads", "token")
}

#[test]
fn an_attack_has_round_numbers_and_names_the_instruction() {
    let search = searched(&brief(&tellers(DEPOSIT), "pause", 1, "harm"));
    let attack = &search.attacks[0];
    assert_eq!(attack.edits, ["pause client-a before write#1 for 7s"]);
    let run = search.run_of(attack).unwrap();
    assert_eq!(
        words::attack_sentence(&run, attack),
        "Client A is paused for 7 s before its write."
    );
    assert_eq!(words::outcome(&run, attack), "Lost update.");
}

#[test]
fn an_attack_has_the_verdict_of_its_run() {
    let program = "SET lock 1 NX EX 5; if not ok stop; write x = 1; DEL lock";
    let alone = Case::new(&[("x", 0)]).system("redis").client("client-a", "0s", program);
    let summed = tellers(DEPOSIT).at_end("x == 20");
    let holders = tellers("acquire; work 3s; release");
    for (case, faults, goal, outcome) in [
        (alone, "drop", "stall", "No client got the lock."),
        (holders, "pause", "overlap", "Near miss. The lock has two holders at once."),
        (summed, "kill", "final", "Wrong data. The final condition is false."),
    ] {
        let search = searched(&brief(&case, faults, 1, goal));
        let run = search.run_of(&search.attacks[0]).unwrap();
        let said = words::outcome(&run, &search.attacks[0]);
        assert!(said.starts_with(outcome), "{said}");
        assert!(outcome.starts_with(&lockscope_narrate::headline(&run).word));
    }
}

#[test]
fn a_single_fault_gives_one_attack_for_each_kind_that_works() {
    let search = searched(&brief(&tellers(DEPOSIT), "late-start pause kill delay", 1, "harm"));
    let mut kinds = Vec::from_iter(search.attacks.iter().filter_map(|attack| attack.kind()));
    kinds.sort();
    kinds.dedup();
    assert_eq!(kinds, [Kind::Pause, Kind::Delay]);
}

#[test]
fn no_fault_is_blamed_for_harm_that_happens_anyway() {
    let search = searched(&brief(&tellers("read x; work 3s; write x = x + 10"), "all", 3, "harm"));
    assert_eq!(words::answer(&search), "This goes wrong without any fault.");
}

#[test]
fn a_given_fault_is_not_denied() {
    let mut case = tellers(DEPOSIT);
    case.edits.push("pause client-a before write#1 for 12s".into());
    let search = searched(&brief(&case, "kill", 1, "harm"));
    assert_eq!(words::answer(&search), "This goes wrong without any further fault.");
    let said = words::attack_sentence(&case.run(), &search.attacks[0]);
    assert_eq!(said, "The run has only the given faults.");
    let answer = words::answer(&searched(&brief(&case, "", 1, "stall")));
    assert!(answer.contains("But even without a further fault"), "{answer}");
}

#[test]
fn any_goal_has_a_condition_without_data_and_two_holders_too() {
    let case = Case::new(&[]).client("client-a", "0s", "acquire; work 1s; release");
    let any = brief(&case.at_end("done == 2"), "kill", 1, "any");
    assert_eq!(any.targets[0].goals, ["harm", "overlap", "stall"]);
    assert!(!searched(&any).has_passed());
}

#[test]
fn two_short_pauses_do_what_one_cannot() {
    let short = |most| Brief {
        longest_us: Some(4_000_000),
        ..brief(&tellers(DEPOSIT), "pause", most, "harm")
    };
    assert!(searched(&short(1)).has_passed());
    assert_eq!(words::answer(&searched(&short(2))), "Two faults together break this.");
}

const GUARDED: &str = "acquire; read x; if not ok goto out; work W; write x = x + 1; out:; release";

fn needs_two_in_order(case: &Case, faults: &str) {
    let ordered =
        Brief { most_sampled: 0, wants_one: true, ..brief(case, faults, 2, "corruption") };
    assert_eq!(words::answer(&searched(&ordered)), "Two faults together break this.");
}

#[test]
fn a_fault_at_one_server_does_not_hide_the_places_of_its_peers() {
    let program = GUARDED.replace('W', "4s");
    let case = Case::new(&[("x", 0)]).system("redlock").set("redlock.masters", "3").until("40s");
    let case = case.client("client-a", "0s", &program).client("client-b", "700ms", &program);
    needs_two_in_order(&case, "clock");
    needs_two_in_order(&case, "restart:servers");
}

#[test]
fn two_steps_that_take_turns_are_no_repeats_of_each_other() {
    let case = Case::new(&[("x", 0)])
        .system("redis")
        .client("client-a", "0s", &GUARDED.replace('W', "16s"))
        .task("client-a", "beat", "loop; sleep 3s; renew; end")
        .client("client-b", "1s", &GUARDED.replace('W', "1s"));
    needs_two_in_order(&case, "drop:servers");
}

#[test]
fn the_ordered_search_finds_a_fault_at_the_one_repeat_that_counts() {
    let case = Case::new(&[("x", 0)]).client("client-a", "0s", "repeat 9; sleep 1s; read x; end");
    let goal = "crashed(client-a) and events(read client-a) == 6";
    let ordered = Brief { most_sampled: 0, ..brief(&case, "kill", 1, goal) };
    assert_eq!(words::answer(&searched(&ordered)), "One fault breaks this.");
}

#[test]
fn a_length_that_only_a_sample_hits_is_found_with_more_kinds_too() {
    let program = "let t = now(); sleep 1s; let late = now() - t; \
        if late > 12000 and late < 14000; write x = 1; end";
    let case = Case::new(&[("x", 0)]).until("20s").client("client-a", "0s", program);
    let with = |faults| Brief { wants_one: true, ..brief(&case, faults, 1, "x == 1") };
    assert!(searched(&Brief { most_sampled: 0, ..with("pause") }).has_passed());
    let [alone, all] = ["pause", "all"].map(|faults| searched(&with(faults)).attacks);
    assert!(!alone.is_empty());
    assert_eq!(alone, all);
}

#[test]
fn a_long_fault_is_no_attack_on_progress_and_a_pass_names_its_bounds() {
    let case = fenced().at_end("x == 20");
    let search = searched(&brief(&case, "pause fail-over", 2, "final or unfinished or stall"));
    let answer = words::answer(&search);
    let said = " runs that looked for “final or unfinished or stall”. The search tried \
                pauses (only clients), up to two in a run, for at most 25 s each.";
    assert!(answer.ends_with(said), "{answer} {:?}", search.attacks);
    assert!(search.sampled_runs() > 100);
    let bounds = words::bounds(&search, case.run().names());
    assert_eq!(
        [&bounds[0], &bounds[2]],
        ["Allowed: pauses (only clients).", "Without a place here: failovers."]
    );
    assert!(bounds[3].starts_with("Left out: late starts, crashes with a restart"));
    assert_eq!(search.samples().count(), 3);
    for sample in search.samples() {
        assert_eq!(search.run_of(sample).unwrap().judgement.verdict.final_broken, Some(0));
    }
}

#[test]
fn a_pass_claims_no_fault_that_it_has_not_tried() {
    for faults in ["", "fail-over"] {
        let answer = words::answer(&searched(&brief(&fenced(), faults, 2, "harm")));
        assert!(answer.ends_with(" The search tried no fault."), "{answer}");
    }
}

#[test]
fn an_attack_outlasts_a_ttl_that_is_longer_than_the_run() {
    let search = searched(&brief(&tellers(DEPOSIT).set("lease.ttl", "100s"), "pause", 1, "harm"));
    let edits = ["pause client-a before write#1 for 97s", "set run.overtime 101s"];
    assert_eq!(search.attacks[0].edits, edits);
}

#[test]
fn a_goal_can_excuse_a_crashed_client_and_count_events() {
    let attacked = |goal| !searched(&brief(&fenced(), "kill:client-a", 1, goal)).has_passed();
    assert!(attacked("x != 20"));
    assert!(!attacked("x != 20 and not crashed(client-a) or crashed(client-b)"));
    assert!(attacked("events(expire lock-service) > 0"));
    assert!(!attacked("events(expire lock-service) > faults or unfinished(client-b)"));
}

#[test]
fn a_spent_budget_and_a_stop_give_partial_answers() {
    let whole = Brief { most_sampled: 0, ..brief(&fenced(), "pause", 2, "harm") };
    let budget = searched(&whole).events() - 1;
    let answer = words::answer(&searched(&Brief { budget, ..whole.clone() }));
    assert!(answer.starts_with("This answer is partial, because the search used up its budget."));
    let watch = |search: &Search| {
        if search.faults == 2 { ControlFlow::Break(()) } else { ControlFlow::Continue(()) }
    };
    let stopped = search_on_all_cores(&whole, watch).unwrap();
    assert!(!stopped.has_passed());
    assert!(words::answer(&stopped).contains("finished the runs with one fault, and about 0%"));
    assert!(words::progress(&stopped, 600_000).ends_with(" left."));
}

#[test]
fn the_result_does_not_depend_on_the_order_of_the_replies() {
    for brief in [brief(&tellers(DEPOSIT), "all", 1, "harm"), brief(&fenced(), "pause", 2, "harm")]
    {
        let (attacker, mut search) = (Attacker::new(&brief).unwrap(), Search::new(brief.clone()));
        while !search.is_over() {
            let jobs = Vec::from_iter(std::iter::from_fn(|| search.next_job()).take(7));
            jobs.iter().rev().for_each(|job| search.take(attacker.work(job)));
        }
        let in_order = searched(&brief);
        assert_eq!((search.events(), &search.attacks), (in_order.events(), &in_order.attacks));
    }
}

#[test]
fn an_outcome_names_a_write_that_follows_a_failed_read() {
    let mut search = searched(&brief(&tellers(DEPOSIT), "pause", 1, "harm"));
    search.attacks[0].edits = vec!["drop resource>client-b#1".into()];
    let attack = &search.attacks[0];
    let said = words::outcome(&search.run_of(attack).unwrap(), attack);
    assert!(said.contains(": Client B writes although its read failed,"), "{said}");
}

#[test]
fn an_outcome_names_a_write_that_a_restart_repeats() {
    let search = searched(&brief(&fenced().invariant("x <= 20"), "crash", 1, "harm"));
    let attack = &search.attacks[0];
    let said = words::outcome(&search.run_of(attack).unwrap(), attack);
    assert!(
        said.starts_with("Wrong data: Client A repeats its write after the restart,"),
        "{said}"
    );
}

#[test]
fn computing_uses_up_the_budget_too() {
    let plain = searched(&Brief { most_sampled: 0, ..brief(&tellers(DEPOSIT), "kill", 1, "harm") });
    let busy = brief(&tellers(&format!("repeat 4000; end; {DEPOSIT}")), "kill", 1, "harm");
    assert!(plain.has_passed());
    assert!(!searched(&Brief { budget: 2 * plain.events(), ..busy }).is_complete());
}

#[test]
fn only_a_write_without_a_quorum_is_unlocked() {
    let is_blamed = |program: &str, faults| {
        let mut case = Case::new(&[("x", 0)]).system("redlock").client("client-a", "0s", program);
        case.scenario.locks.push("other".into());
        !searched(&brief(&case, faults, 1, "unlocked_writes(client-a) > 0")).attacks.is_empty()
    };
    assert!(!is_blamed("read x", "drop"));
    assert!(!is_blamed("SET lock 1 NX on all; write x = 1", "kill"));
    assert!(is_blamed("SET lock 1 NX on 1; SET lock 1 NX on 2; write x = 1", "kill"));
    let two_locks = "SET lock 1 NX on 1; SET lock 1 NX on 2; SET other 1 NX on 3; write x = 1";
    assert!(is_blamed(two_locks, "kill"));
}
