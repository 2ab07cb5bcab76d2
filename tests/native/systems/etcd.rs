//! etcd in whole runs: recipes, sessions, elections and versions. Recordings check the server's API.

use lockscope_core::run::{NodeKind, Run, event, rules_behind};
use lockscope_core::sim::{EventId, Micros, What};
use lockscope_core::systems::Fact;
use lockscope_narrate as narrate;

use crate::support::{Case, Draws, count, counters, seeds, world_at};

const DEPOSIT: &str = "acquire; read x; work 1s; write x = x + 1; release";
const LONG_WORK: &str = "acquire; read x; work 12s; write x = x + 1; release";
const RECIPES: [&str; 3] = ["mutex", "election", "txn"];

fn etcd(program: &str) -> Case {
    counters("etcd", program, "500ms").set("lease.ttl", "5s").set("link.delay", "10ms")
}

#[test]
fn every_recipe_takes_turns_and_its_revision_fences_a_paused_holder() {
    for recipe in RECIPES {
        let case = || etcd(DEPOSIT).set("lock.recipe", recipe);
        case().expect("grant client-a token 2 before free client-a before grant client-b; x == 2");
        let paused = || case().edits("pause client-a before write#1 for 8s");
        paused().expect("lost_updates == 1 and token_regress == 0");
        for check in ["token", "session"] {
            paused().set("resource.check", check).expect("stale_rejected == 1 and corruption == 0");
        }
    }
}

#[test]
fn a_session_keeps_its_lease_alive_and_a_bare_lease_expires() {
    etcd(LONG_WORK).expect("no expire client-a; x == 2");
    let manual = |program| etcd(program).set("lease.keepalive", "manual").set("lock.recipe", "txn");
    manual(LONG_WORK).expect("expire client-a at 5520ms");
    manual("acquire; repeat 3; work 3s; renew; end; release").expect("no expire client-a");
}

#[test]
fn the_leader_shows_the_lease_of_each_client_in_the_queue() {
    let run = etcd(LONG_WORK).run();
    let world = world_at(&run, Micros::from_secs(3));
    let facts = run.names().of_kind(NodeKind::Service).flat_map(|server| world.facts(server));
    let leases = facts.filter_map(|fact| match fact {
        Fact::Session { client, until: Some(_), span, .. } => Some((client.0, span)),
        _ => None,
    });
    assert_eq!(leases.collect::<Vec<_>>(), [0, 1].map(|client| (client, Micros::from_secs(5))));
    let mut lines =
        crate::support::node_reports(&run, &world).into_iter().flat_map(|report| report.lines);
    assert!(!lines.any(|(key, _)| key.contains("session")));
}

#[test]
fn a_short_ttl_is_raised_to_two_seconds() {
    let case = etcd(DEPOSIT).set("lease.ttl", "300ms").edits("at 300ms kill client-a");
    case.expect("expire client-a at 2520ms");
}

#[test]
fn which_libraries_hand_the_lock_to_a_waiter_whose_lease_has_ended() {
    for (version, recipe, recheck, is_handed) in [
        ("etcd-3.4", "mutex", "library", true),
        ("etcd-3.5.1", "mutex", "library", false),
        ("etcd-3.5.13", "election", "library", true),
        ("etcd-3.5.13", "election", "always", false),
    ] {
        let case = etcd(LONG_WORK).client("client-c", "1s", LONG_WORK).set("etcd.version", version);
        let case = case.set("lock.recipe", recipe).set("lock.recheck", recheck);
        let run = case.edits("at 2s pause client-b for 7s").run();
        assert_eq!(run.judgement.verdict.overlap_us > 0, is_handed, "{version} {recipe}");
        assert_eq!(count(&run, "key-gone"), usize::from(!is_handed), "{version} {recipe}");
    }
}

#[test]
fn a_wait_that_ends_with_its_session_starts_again() {
    let case =
        etcd(LONG_WORK).set("lock.recipe", "election").set("lock.waiter", "ends-with-session");
    case.edits("at 2s pause client-b for 7s").expect("lease client-b#2; grants == 2 and x == 2");
}

#[test]
fn two_tasks_of_one_session_both_hold_the_mutex() {
    let case = etcd(DEPOSIT).task("client-a", "second", DEPOSIT).client("client-b", "5s", "stop");
    case.expect("grants == 1 and lost_updates == 1");
}

#[test]
fn an_acquire_that_runs_out_of_time_leaves_the_queue() {
    for recipe in RECIPES {
        let case = etcd(LONG_WORK).set("lock.recipe", recipe);
        case.client("client-b", "500ms", "acquire within 2s; sleep 20s")
            .expect("no grant client-b");
    }
}

#[test]
fn a_lock_outlives_the_leader_and_a_restart_of_all_servers() {
    let all = "at 1s kill etcd-a; at 1s power-off etcd-b; at 1s kill etcd-c; \
               at 2s restart etcd-a; at 2s restart etcd-b; at 2s restart etcd-c";
    for edits in ["at 1s kill etcd-c", "at 1s cut {etcd-c}|{etcd-a etcd-b} for 20s", all] {
        let run = etcd(LONG_WORK).set("lease.ttl", "10s").edits(edits).run();
        assert_eq!((count(&run, "refresh"), count(&run, "expire")), (1, 0), "{edits}");
        assert_eq!((run.judgement.verdict.grants, run.judgement.verdict.corruption), (2, 0));
    }
}

#[test]
fn without_a_majority_no_lease_expires_and_no_lock_is_granted() {
    let case =
        etcd(DEPOSIT).edits("at 300ms kill client-a; at 300ms kill etcd-a; at 300ms kill etcd-b");
    case.expect("no expire client-a; no grant client-b; stalled == 1");
}

#[test]
fn a_stalled_leader_revokes_live_leases_only_before_3_5_13() {
    let stalled = |version| {
        let case = etcd(LONG_WORK).set("etcd.version", version).set("lease.ttl", "6s");
        case.edits("at 1s pause etcd-c for 8s")
    };
    stalled("etcd-3.5.1").expect("remove client-a; broken_promises > 0");
    stalled("etcd-3.5.13").expect("deposed etcd-c; no remove client-a; x == 2");
}

fn server_fault(draws: &mut Draws) -> String {
    let [one, other, third] = draws.pick(&[["a", "b", "c"], ["b", "c", "a"], ["c", "a", "b"]]);
    let (at, span) = (draws.up_to(9_000), 100 + draws.up_to(6_000));
    match draws.up_to(4) {
        0 => format!("at {at}ms kill etcd-{one}; at {}ms restart etcd-{one}", at + span),
        1 => format!("at {at}ms pause etcd-{one} for {span}ms"),
        2 => format!("at {at}ms cut {{etcd-{one}}}|{{etcd-{other} etcd-{third}}} for {span}ms"),
        3 => format!("at {at}ms cut etcd-{one}>etcd-{other} for {span}ms"),
        _ => format!("drop etcd-{one}>etcd-{other}#{}", 1 + draws.up_to(40)),
    }
}

/// The first decision of a server that no rule explains.
fn unexplained(run: &Run) -> Option<String> {
    let (_, bare) = (0..).map(EventId).zip(&run.record.events).find(|(id, event)| {
        let is_decision = event.note().is_some() || matches!(event.what, What::Send(..));
        let is_heartbeat =
            event.message().is_some_and(|m| run.record.message(m).body.name == "heartbeat");
        let by_server = run.names().node(event.node).kind == NodeKind::Service;
        by_server && is_decision && !is_heartbeat && rules_behind(run, *id).is_empty()
    })?;
    Some(format!(
        "{} {:?}",
        event::kind(bare),
        bare.message().map(|m| run.record.message(m).body.name)
    ))
}

#[test]
fn whatever_happens_to_the_servers_revisions_rise_and_all_clients_get_their_turn() {
    for seed in seeds(60) {
        let mut draws = Draws::new(seed);
        let program = "repeat 2; acquire; read x; work 1s; write x = x + 1; release; end";
        let case = etcd(program).client("client-c", "700ms", program).until("120s").seed(seed);
        let case = case.set("lock.recipe", draws.pick(&RECIPES)).set("lock.recheck", "always");
        let case = case.set("etcd.version", draws.pick(&["etcd-3.4", "etcd-3.5.13"]));
        let edits: Vec<String> = (0..3).map(|_| server_fault(&mut draws)).collect();
        let case = case.set("resource.check", "token").set("resource.reads", "token");
        let run = case.edits(&edits.join(";")).run();
        let verdict = &run.judgement.verdict;
        assert_eq!((verdict.token_regress, verdict.corruption), (Some(0), 0), "{edits:?}");
        assert_eq!(count(&run, "end"), 3, "{edits:?}");
        assert_eq!(unexplained(&run), None, "{edits:?}");
    }
}

#[test]
fn a_grant_that_arrives_after_the_sessions_end_keeps_that_sessions_deadline() {
    let case = counters("etcd", "acquire; check; if lost stop; write x = 1", "500ms");
    let case = case
        .set("etcd.servers", "1")
        .set("lease.ttl", "6s")
        .edits("at 200ms cut client-a etcd-a for 6s");
    case.expect("write client-a");
    case.set("lease.deadline", "send").expect("check client-a; no write client-a");
}

#[test]
fn a_sentence_keeps_the_small_letter_of_etcd() {
    let log = narrate::log(&etcd(DEPOSIT).run());
    assert!(log.contains("etcd 3 grants") && !log.contains("Etcd"), "{log}");
}
