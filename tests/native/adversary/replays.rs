//! The replay of each attack shows the harm that the attack claims.

use lockscope_core::judge::Stall;
use lockscope_core::run::Run;
use lockscope_core::sim::Table;
use lockscope_narrate::headline;

use super::checks::{brief, searched};
use crate::support::{Case, Draws, counters, replay_hint, replaying, seeds, usual_or_full};

const SYSTEMS: [&str; 8] =
    ["lease", "redis", "redlock", "zookeeper", "etcd", "postgres", "kubernetes", "dynamodb"];
const FAULTS: [&str; 5] =
    ["crash:clients", "kill:clients", "pause:clients", "drop", "kill:servers"];

fn random_mutex(system: &str, draws: &mut Draws) -> Case {
    let takes = draws.pick(&["acquire", "loop; acquire; until ok"]);
    let program =
        format!("{takes}; read x; work {}s; write x = x + 1; release", 1 + draws.up_to(4));
    let mut case = counters(system, &program, &format!("{}ms", draws.up_to(3_000)));
    case.scenario.invariant = None;
    case.until(&format!("{}s", 15 + draws.up_to(45)))
}

fn shows(goal: &str, run: &Run) -> bool {
    let judged = &run.judgement;
    let is_shown = match goal {
        "stall" => judged.stalled.iter().any(|(_, how)| *how != Stall::Waits || run.stuck),
        "overlap" => judged.verdict.overlap_us > 0,
        _ => judged.verdict.harmed(),
    };
    is_shown && !headline(run).word.starts_with("Safe")
}

#[test]
#[ignore = "long"]
fn each_attack_replays_to_its_harm() {
    let mut found = Table::new();
    for seed in seeds(usual_or_full(2, 40)) {
        let mut draws = Draws::new(seed);
        for system in SYSTEMS {
            let (case, faults) = (random_mutex(system, &mut draws), draws.pick(&FAULTS));
            for goal in ["stall", "harm", "overlap"] {
                for attack in searched(&brief(&case, faults, 1, goal)).attacks {
                    let replay = Case { scenario: case.scenario.clone(), edits: attack.edits };
                    let (edits, hint) = (&replay.edits, replay_hint(seed));
                    assert!(shows(goal, &replay.run()), "{system}, {goal}: {edits:?} {hint}");
                    *found.entry(goal).or_insert(0) += 1;
                }
            }
        }
    }
    assert!(
        replaying() || found.len() == 3 && found.values().all(|count| *count >= 3),
        "{found:?}"
    );
}

#[test]
fn a_wait_for_a_dead_holders_lease_is_no_stall() {
    let program = "loop; acquire; until ok; read x; work 2s; write x = x + 1; release";
    for (system, key) in [("lease", "lease.ttl"), ("redis", "lock.ttl")] {
        let case = counters(system, program, "1s").set(key, "5m").until("30s");
        let attacks = searched(&brief(&case, "kill:clients", 1, "stall")).attacks;
        assert!(attacks.is_empty(), "{system}: {:?}", attacks[0].edits);
    }
}

#[test]
fn a_wait_for_one_lease_after_another_is_no_stall() {
    // A Kubernetes client that finishes leaves its lease to expire, just as one that crashes does.
    let program = "acquire; read x; work 5s; write x = x + 1; release";
    for until in ["15s", "17s", "20s", "30s"] {
        let mut case = counters("kubernetes", program, "1670ms").until(until);
        case.scenario.invariant = None;
        let attacks = searched(&brief(&case, "crash:clients", 1, "stall")).attacks;
        assert!(attacks.is_empty(), "until {until}: {:?}", attacks[0].edits);
    }
}
