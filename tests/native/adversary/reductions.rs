//! The adversary tries few moments and lengths. On small random scenarios, it must still find harm
//! whenever the plain grid does. The reverse needs no grid, because each attack is replayed.

use lockscope_adversary::Brief;

use super::checks::{brief, searched};
use super::grid::Grid;
use crate::support::{Case, Draws, replaying, seeds};

const KINDS: [&str; 8] =
    ["pause", "delay", "cut", "drop", "kill", "crash", "restart", "clock-forward"];

const PROGRAMS: [&str; 6] = [
    "acquire; read x; if not ok goto out; work W; write x = x + 1; out:; release",
    "acquire; read x; if not ok goto out; work W; check; if not ok goto out; write x = x + 1; out:; release",
    "acquire; read x; if not ok goto out; work W; renew; if not ok goto out; write x = x + 1; out:; release",
    "acquire; claim; if not ok goto out; read x; if not ok goto out; work W; write x = x + 1; out:; release",
    "read x as old; work W; acquire; read x; if not ok goto out; if x != old goto out; write x = x + 1; out:; release",
    "acquire; work W; read x; if not ok goto out; write x = x + 1; out:; release",
];

fn scenario(draws: &mut Draws) -> Case {
    let (system, ttl) =
        draws.pick(&[("lease", "lease.ttl"), ("lease", "lease.ttl"), ("redis", "lock.ttl")]);
    let check = if system == "redis" { "none" } else { draws.pick(&["none", "token"]) };
    let mut case = Case::new(&[("x", 0)])
        .system(system)
        .until("20s")
        .seed(draws.seed)
        .set(ttl, &format!("{}ms", 1200 + draws.up_to(2400)))
        .set("request.timeout", &format!("{}ms", 300 + draws.up_to(1200)))
        .set("resource.check", check)
        .set(
            "resource.reads",
            if check == "token" { draws.pick(&["token", "plain"]) } else { "plain" },
        )
        .set("link.jitter", draws.pick(&["0s", "0s", "20ms"]));
    let program = draws.pick(&PROGRAMS);
    for client in ["client-a", "client-b"] {
        let program = program.replace('W', &format!("{}ms", 100 + draws.up_to(700)));
        case = case.client(client, &format!("{}ms", draws.up_to(800)), &program);
    }
    case
}

#[test]
#[ignore = "long"]
fn one_fault_does_harm_whenever_it_does_on_a_fine_grid() {
    let mut passes = 0;
    for seed in seeds(12) {
        let mut draws = Draws::new(seed);
        let (case, longest) = (scenario(&mut draws), 1000 + draws.up_to(4000));
        for kind in KINDS {
            let (longest_us, usual) = (Some(longest * 1000), brief(&case, kind, 1, "harm"));
            if searched(&Brief { longest_us, most_sampled: 0, wants_one: true, ..usual })
                .has_passed()
            {
                let found = Grid { step: 43, longest }.harm(&case.scenario, kind);
                assert_eq!(found, None, "{:?}", case.scenario);
                passes += 1;
            }
        }
    }
    assert!(passes >= 40 || replaying(), "the grid has checked only {passes} passes");
}
