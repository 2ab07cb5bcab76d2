//! `run`, `search` and `sweep` agree on whether a run does harm.

use serde_json::Value;

use super::lockscope;
use crate::support::{Draws, replaying, seeds, usual_or_full};

const HARMFUL_VERDICTS: [&str; 6] = [
    "Lost update.",
    "Half-finished update.",
    "Inconsistent data.",
    "Commit lost.",
    "Wrong data.",
    "Duplicate work.",
];

const PROGRAMS: [&str; 5] = [
    r#"["acquire", "read x", "write x = x + 1", "release"]"#,
    r#"["read x", "work 1s", "write x = x + 1"]"#,
    r#"["write x = 1", "sleep 1s", "write y = 1"]"#,
    r#"["job mail", "write y = 1"]"#,
    r#"["write x = 2"]"#,
];

fn scenario(draws: &mut Draws) -> (String, Vec<&'static str>) {
    let standby = "system = 'postgres'\nsettings = { 'postgres.standby' = 'yes' }";
    let failover = [
        "at 0s cut postgres standby",
        "at 9s kill postgres",
        "at 10s fail-over postgres to standby",
    ];
    let (system, edits) = draws.pick(&[
        ("system = 'lease'", &[][..]),
        ("system = 'lease'", &["drop client-a>resource#2"]),
        (standby, &[]),
        (standby, &failover),
    ]);
    let condition = draws.pick(&["", "", "final = 'x == 2'", "invariant = 'y <= x'"]);
    let (a, b, start) = (draws.pick(&PROGRAMS), draws.pick(&PROGRAMS), draws.up_to(3_000));
    let text = format!(
        "[scenario]\n{system}\n{condition}\nuntil = '20s'\ncells = {{ x = 0, y = 0 }}\n\
         clients.client-a.program = {a}\nclients.client-b = {{ start = '{start}ms', program = {b} }}"
    );
    (text, edits.iter().flat_map(|edit| ["--edit", edit]).collect())
}

#[test]
fn every_command_finds_harm_in_the_same_runs() {
    let mut harmful = 0;
    for seed in seeds(usual_or_full(24, 400)) {
        let (text, edits) = scenario(&mut Draws::new(seed));
        let say =
            |command: &[&str]| lockscope(&[command, &["-"], &edits].concat(), text.as_bytes());
        let json = |command: &[&str]| {
            let said = say(&[command, &["--format=json"]].concat());
            serde_json::from_str::<Value>(&said.out).unwrap_or_else(|_| panic!("{}", said.err))
        };
        let log = say(&["run"]).out;
        let is_harmed =
            log.lines().any(|line| HARMFUL_VERDICTS.iter().any(|word| line.starts_with(word)));
        let pauses = json(&["search"]);
        let own =
            pauses["checks"].as_array().unwrap().iter().find(|check| check["own"] == true).unwrap();
        let attacks = json(&["search", "--faults=kill", "--max-faults=1"]);
        let sweep = json(&["sweep", "--vary=request.timeout=2s,3s", "--runs=1", "--measure=harm"]);
        let answers = [
            own["without_pause"]["found"] == true,
            json(&["search", "--faults=crash"])["without_crash"]["found"] == true,
            attacks["attacks"][0]["faults"] == Value::Array(Vec::new()),
            sweep["rows"][0]["mean"] == 1,
        ];
        assert_eq!(answers, [is_harmed; 4], "{text}\n{edits:?}");
        harmful += u32::from(is_harmed);
    }
    assert!(replaying() || harmful >= 8, "{harmful}");
}

#[test]
fn no_search_passes_a_run_that_a_limit_has_cut_off() {
    for endless in [r#""let z = 1""#, r#""read x""#] {
        let scenario = format!(
            r#"[scenario]
system = "lease"
cells = {{ x = 0 }}
settings = {{ "link.delay" = "0s" }}
clients.client-a.program = ["read x", "loop", {endless}, "end", "write x = 1"]
"#
        );
        for faults in ["pause", "crash", "pause:clients"] {
            let arguments = ["search", "-", "--faults", faults];
            let said = lockscope(&arguments, scenario.as_bytes());
            assert_eq!(said.code, Some(3), "{endless}, {faults}: {}{}", said.out, said.err);
        }
    }
}
