//! No program runs for long, whatever it repeats.

use lockscope_core::sim::Limit;

use crate::support::{Case, counters, sentences};

fn typed(system: &str, program: &str) -> Case {
    let mut case = counters(system, program, "0s").until("5m");
    case.scenario.typed = true;
    case
}

#[test]
fn typed_programs_end_early_whatever_they_pile_up() {
    let sum = ["n"; 400].join(" + ");
    for (system, body, most_events) in [
        ("lease", "repeat 3000; let n = n + 1; end", 300),
        ("lease", &format!("repeat 3000; let n = {sum}; end"), 10),
        ("lease", "spawn t; repeat 4000; end; end", 2000),
        ("redis", "spawn t; acquire; end", 10_000),
        ("lease", "read x; write x = x + 1", 30_000),
        ("postgres", "insert into t set v = 1; update t set v = v + 1", 10_000),
    ] {
        let mut case = typed(system, &format!("let n = 0; loop; {body}; sleep 1ms; end"));
        case.scenario.tables.extend((system == "postgres").then(|| ("t".into(), vec!["v".into()])));
        let run = case.run();
        let (limit, node) = run.limit().expect(body);
        assert!(limit == Limit::Budget && run.record.events.len() < most_events, "{body}");
        let said = sentences(&run, "limit", &run.names().node(node).id);
        assert!(said[0].contains("more lines than one run allows"));
    }
}

#[test]
fn a_file_may_make_more_calls_than_a_typed_program() {
    let mut case = typed("lease", "repeat 2500; read x; end");
    assert!(case.run().limit().is_some());
    case.scenario.typed = false;
    assert_eq!(case.run().limit(), None);
}

#[test]
fn a_server_that_stores_too_much_ends_the_run() {
    let sets = String::from_iter((0..25).map(|n| format!("redis.call('set', 'k{n}:' .. n, n) ")));
    let script = format!("EVAL \"local n = redis.call('incr', 'n') {sets}\" 0");
    for (system, line, is_typed, limit) in [
        ("redis", &*script, true, "1,000 keys"),
        ("redis", &script, false, "10,000 keys"),
        ("redlock", &format!("{script} on all"), true, "1,000 keys"),
        ("postgres", "insert into t set v = 1", false, "10,000 rows"),
        ("zookeeper", "create lock ephemeral sequential", false, "1,000 znodes"),
    ] {
        let mut case = typed(system, &format!("loop; {line}; end")).until("1h");
        case.scenario.typed = is_typed;
        case.scenario.tables.extend((system == "postgres").then(|| ("t".into(), vec!["v".into()])));
        let run = case.run();
        let (_, client) = run.limit().expect(limit);
        let said = sentences(&run, "limit", &run.names().node(client).id);
        assert!(run.cut_off.contains(&client) && said[0].contains(limit), "{said:?}");
    }
}
