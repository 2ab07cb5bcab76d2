//! A flaw can lie in one round of a long loop, and more kinds of fault must not hide it.

use lockscope_adversary::{Allowance, BUDGET, Brief, Search, Target};
use lockscope_narrate::adversary as words;

use super::planting::first_attack;
use crate::support::{Case, Draws, seeds};

const READS_AND_WRITES: &str = "SELECT units AS had FROM stock WHERE id = :n; if not ok stop; \
    UPDATE stock SET units = :had + 1 WHERE id = :n";
const ADDS: &str = "UPDATE stock SET units = units + 1 WHERE id = :n";

/// A loop that a fault of each of these kinds breaks, but only in one round.
struct Design {
    case: Case,
    goal: String,
    kinds: &'static [&'static str],
}

/// Client A does the same to each row of a table.
fn sweep(rounds: u64, body: &str) -> Case {
    let case = Case::new(&[]).system("postgres").table("stock", "units").until("40s");
    let case = (0..rounds).fold(case, |case, _| case.row("stock", &[("units", 5)]));
    case.client(
        "client-a",
        "0s",
        &format!("let n = 0; repeat {rounds}; let n = n + 1; {body}; end"),
    )
}

const SORTS: u64 = 6;

fn design(sort: u64, rounds: u64, weak: u64) -> Design {
    let visit = |case: Case, start, body: &str| {
        case.client("client-b", start, &format!("let n = {weak}; {body}"))
    };
    let lost = "lost_updates".to_string();
    let (case, goal, kinds): (_, _, &[&str]) = match sort {
        // The loop must stop between its read and its write until the visitor has come.
        0 => (visit(sweep(rounds, READS_AND_WRITES), "25s", ADDS), lost, &["pause"]),
        // The visitor must be late by just enough to land between them.
        1 => {
            let case = visit(sweep(rounds, READS_AND_WRITES), "0s", ADDS);
            (case, lost, &["late-start", "pause:client-b"])
        }
        // The loop's write must land between the visitor's read and its write.
        2 => (visit(sweep(rounds, ADDS), "25s", READS_AND_WRITES), lost, &["pause", "delay"]),
        // A retry adds twice, and only one row has a limit.
        3 => {
            let case = sweep(rounds, &format!("loop; {ADDS}; until ok"));
            let case = case.set("postgres.reconnect", "retry");
            (case, format!("sum(stock.units where id == {weak}) > 6"), &["drop", "cut"])
        }
        // All rounds touch the same cells, and a death between two writes counts in only one.
        4 => {
            let program =
                format!("let n = 0; repeat {rounds}; let n = n + 1; write x = n; write y = n; end");
            let case = Case::new(&[("x", 0), ("y", 0)]).client("client-a", "0s", &program);
            (case, format!("x == {weak} and y < x"), &["kill", "power-off"])
        }
        // A rival tries only once, so the lock must be lost in the round of that try.
        _ => {
            let round = "SET lock 1 NX PX 90000; if not ok stop; read x; if not ok stop; \
                work 600ms; write x = x + 1; if not ok stop; DEL lock";
            let case = Case::new(&[("x", 0)]).system("redis").until("110s");
            let case = case.client("client-a", "0s", &format!("repeat {rounds}; {round}; end"));
            let rival = round.replace("work 600ms; ", "");
            let case = case.client("client-b", &format!("{}ms", weak * 1000 - 700), &rival);
            (case, lost, &["clock-forward"])
        }
    };
    Design { case, goal, kinds }
}

fn brief(case: &Case, goal: &str, faults: &str, most: usize) -> Brief {
    let target = Target::new(case.scenario.clone(), Vec::new(), vec![goal.into()]);
    let faults = Allowance::parse_list(faults).unwrap();
    Brief { wants_one: true, ..Brief::new(vec![target], faults, most) }
}

fn says_budget(search: &Search) -> bool {
    words::answer(search).contains("budget")
}

#[test]
#[ignore = "long"]
fn an_attack_with_one_kind_of_fault_is_found_with_all_kinds() {
    for seed in seeds(SORTS) {
        let mut draws = Draws::new(seed);
        // Long loops take long, so only later seeds have them.
        let rounds = 10 + draws.up_to(90.min(10 * seed));
        let weak = 4 + draws.up_to(rounds - 5);
        let Design { case, goal, kinds } = design(seed % SORTS, rounds, weak);
        let kind = draws.pick(kinds);
        let [one, all] = [kind, "all"].map(|faults| first_attack(&brief(&case, &goal, faults, 1)));
        let told = format!("round {weak} of {rounds}, {kind}: {:?}", one.attacks.first());
        println!("{told} after {} and {} events", one.events(), all.events());
        let is_lost = !one.attacks.is_empty() && all.attacks.is_empty();
        assert!(!is_lost || says_budget(&all), "all kinds lose the attack in {told}");
        assert!(one.attacks.iter().any(|attack| attack.faults.len() == 1), "missed {told}");
    }
}

#[test]
fn the_ordered_search_alone_finds_each_sort_of_flaw_in_a_middle_round() {
    for sort in 0..SORTS {
        let Design { case, goal, kinds } = design(sort, 9, 6);
        let ordered = Brief { most_sampled: 0, ..brief(&case, &goal, kinds[0], 1) };
        assert_eq!(words::answer(&first_attack(&ordered)), "One fault breaks this.", "{sort}");
    }
}

#[test]
fn a_pair_of_faults_is_tried_in_each_round_on_other_data() {
    // Only the second lost reply for one row makes it too large.
    let case = sweep(30, &format!("loop; {ADDS}; until ok")).set("postgres.reconnect", "retry");
    for row in [1, 17, 18] {
        let goal = format!("sum(stock.units where id == {row}) > 7");
        let ordered = Brief { most_sampled: 0, ..brief(&case, &goal, "drop", 2) };
        assert_eq!(words::answer(&first_attack(&ordered)), "Two faults together break this.");
    }
}

#[test]
fn a_pass_may_leave_out_pairs_in_later_rounds_but_no_single_faults() {
    let case = sweep(12, ADDS);
    let within = |budget, most| {
        let usual = brief(&case, "lost_updates", "drop", most);
        first_attack(&Brief { budget, most_sampled: 0, ..usual })
    };
    let (single, pairs) = (within(BUDGET, 1), within(BUDGET, 2));
    assert!(!says_budget(&single) && !says_budget(&pairs));
    let caveat = "Several faults together are tried in only some rounds of a loop.".to_string();
    assert!(words::blind_spots(&pairs).contains(&caveat));
    assert!(!words::blind_spots(&single).contains(&caveat));
    assert!(single.has_passed() && pairs.has_passed());
    let (single, pairs) = (within(single.events(), 1), within(pairs.events(), 2));
    assert!(!single.has_passed() && words::answer(&single).starts_with("This answer is partial."));
    assert!(
        pairs.has_passed() && words::answer(&pairs).ends_with("pairs of faults in later rounds.")
    );
}
