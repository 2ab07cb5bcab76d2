//! Tests of correct and careless renewal and release, and of a client's reaction to a lost lock.
//! Each kind of failure from the public reports also has a run here.

use lockscope_core::judge::Verdict;
use lockscope_core::run::event;

use crate::support::{Case, count, lines, race, when};

const BEAT: &str = "loop; sleep 3s; renew; end";

/// A renews while it works for 15 s; B wants the lock too.
fn train() -> Case {
    Case::new(&[("x", 100)])
        .invariant("x == 100 - 10 * done")
        .client("client-a", "0s", "acquire; read x; work 15s; write x = x - 10; release")
        .task("client-a", "heartbeat", BEAT)
        .client("client-b", "1s", "acquire; read x; work 1s; write x = x - 10; release")
}

fn counts(v: &Verdict) -> (u64, u64, u64) {
    (v.stale_accepted, v.stale_rejected, v.corruption)
}

#[test]
fn a_heartbeat_keeps_the_lease_for_as_long_as_the_work_takes() {
    let run = train().run();
    let v = &run.judgement.verdict;
    assert!(!v.harmed());
    assert_eq!((count(&run, "extend"), count(&run, "expire")), (4, 0));
    assert_eq!((v.renewal_failures, v.invariant_broken), (Some(0), Some(0)));
}

#[test]
fn corruption_comes_after_a_renewal_that_was_accepted_a_second_ago() {
    // The renewal at about 12 s is accepted. A pauses at 14.5 s, before it sends its write.
    let case = train().edits("at 14500ms pause client-a for 14s");
    let run = case.run();
    let v = &run.judgement.verdict;
    assert_eq!(when(&run, "extend", "lock-service", 4).0, 12_350_000);
    assert_eq!((v.corruption, v.lost_updates), (1, 1), "{}", lockscope_narrate::log(&run));
    let v = case.edits("set resource.check token").verdict();
    assert_eq!((counts(&v), v.harmed()), ((0, 1, 0), false));
}

/// A's link to the service is cut until after the lease expires. Its link to the resource works.
fn cut_off() -> Case {
    train().edits("at 4s cut client-a lock-service for 20s")
}

#[test]
fn what_a_client_does_about_a_lost_lease_decides_between_lost_work_and_lost_safety() {
    let on_lost = |case: Case, policy: &str| {
        // A renewal timeout proves nothing. Only checking its own clock tells the client that the
        // lease expired.
        case.task("client-a", "heartbeat", "loop; sleep 3s; renew; check; end")
            .set("renew.failure", policy)
    };
    let carried = on_lost(cut_off(), "carry-on").run();
    assert_eq!(counts(&carried.judgement.verdict), (1, 0, 1));
    let stopped = on_lost(cut_off(), "stop").run();
    let v = &stopped.judgement.verdict;
    assert_eq!((v.stale_attempts, v.harmed()), (0, false));
    let client = stopped.names().find("client-a").expect("it exists");
    let mut writes = stopped.record.events.iter().filter(|e| event::kind(e) == "write");
    assert!(writes.all(|e| e.node != client), "its work is lost");
    // A paused process checks no clock, so it cannot stop until it resumes.
    let paused = on_lost(train(), "stop").edits("at 14500ms pause client-a for 14s").run();
    assert_eq!(paused.judgement.verdict.corruption, 0, "its heartbeat comes first");
}

fn transfer(policy: &str) -> Case {
    let move_40 = "acquire; read X; read Y; write X = X - 40; work 12s; write Y = Y + 40; release";
    let mut case = Case::new(&[("X", 100), ("Y", 0)])
        .invariant("X + Y == 100")
        .set("renew.failure", policy)
        .client("client-a", "0s", move_40)
        .task("client-a", "watch", "sleep 9s; check; sleep 800ms; check; sleep 200ms; check");
    let a = case.scenario.clients.get_mut("client-a").expect("it exists");
    a.on.insert("undo".into(), lines("read X; write X = X + 40"));
    case
}

#[test]
fn a_client_that_stops_leaves_half_and_one_that_undoes_leaves_nothing() {
    let v = transfer("stop").verdict();
    assert_eq!((v.torn_sections, v.invariant_broken), (1, Some(1)));
    let run = transfer("stop-and-undo").run();
    let v = &run.judgement.verdict;
    assert_eq!((v.torn_sections, v.invariant_broken, v.harmed()), (0, Some(0), false));
    assert_eq!((count(&run, "handle"), count(&run, "accept")), (1, 2));
    // With `carry-on`, A writes the second half late, and no other client interferes. Meanwhile the
    // judge saw the half-written state with no client at work.
    let v = transfer("carry-on").verdict();
    assert_eq!((v.torn_sections, v.outlived, v.invariant_broken), (0, 1, Some(1)));
}

#[test]
fn an_undo_that_the_fence_refuses_leaves_the_half_behind() {
    let b = "acquire; read X; read Y; write X = X - 10; write Y = Y + 10; release";
    let case = transfer("stop-and-undo")
        .set("resource.check", "token")
        .set("lease.deadline", "none")
        .task("client-a", "watch", "sleep 11s; renew")
        .client("client-b", "1s", b);
    let v = case.verdict();
    assert_eq!((v.torn_sections, v.stale_rejected), (1, 1), "{v:?}");
}

#[test]
fn a_section_that_was_undone_is_not_done() {
    let a = "acquire; read x; write x = x - 10; work 12s; release";
    let mut case = Case::new(&[("x", 100)])
        .invariant("x == 100 - 10 * done")
        .set("renew.failure", "stop-and-undo")
        .client("client-a", "0s", a)
        .task("client-a", "watch", "sleep 10s; check");
    let client = case.scenario.clients.get_mut("client-a").expect("it exists");
    client.on.insert("undo".into(), lines("read x; write x = x + 10"));
    let v = case.verdict();
    assert_eq!((v.harmed(), v.invariant_judged), (false, Some(1)), "{v:?}");
}

#[test]
fn two_grants_at_once_by_a_service_that_forgets() {
    let v = race()
        .set("lease.store", "memory")
        .set("request.timeout", "1s")
        .edits("at 2s crash lock-service; at 2100ms restart lock-service")
        .verdict();
    assert!(v.double_grant == 1 && v.broken_promises == 1, "{v:?}");
}

#[test]
fn two_believers_and_for_how_long() {
    // B learns of its grant 0.4 s after A's lease expires, and works for 2.2 s. A is still paused.
    let run = race().run();
    let v = &run.judgement.verdict;
    let [began, ended] = ["believe", "doubt"].map(|what| when(&run, what, "client-b", 1));
    assert_eq!(v.overlap_us, ended.since(began).0);
    assert!(when(&run, "expire", "lock-service", 1) < began && v.overlap_us > 2_000_000);
    let in_time = Case::new(&[]).client("client-a", "0s", "acquire; release").verdict();
    assert_eq!(in_time.overlap_us, 0);
}

#[test]
fn a_stale_effect_is_accepted() {
    assert_eq!(race().verdict().stale_accepted, 1);
    assert_eq!(race().edits("set resource.check token").verdict().stale_accepted, 0);
}

#[test]
fn an_update_is_lost() {
    assert_eq!(race().verdict().lost_updates, 1);
    assert_eq!(race().edits("set resource.check version").verdict().lost_updates, 0);
}

/// A overruns its lease and releases while B holds the lock. C then acquires it while B works.
fn unconditional(rule: &str) -> Case {
    let work = "acquire; read x; work 6s; write x = x + 1; release";
    Case::new(&[("x", 0)])
        .set("release.rule", rule)
        .client("client-a", "0s", "acquire; work 12s; release")
        .client("client-b", "1s", work)
        .client("client-c", "2s", work)
}

#[test]
fn a_careless_release_ends_anothers_lock() {
    let run = unconditional("careless").run();
    let v = &run.judgement.verdict;
    // B's release is careless too, and removes C's lock.
    assert_eq!((v.foreign_release, v.double_grant, v.broken_promises), (2, 1, 2));
    assert!(v.overlap_us > 0 && v.corruption > 0, "{}", lockscope_narrate::log(&run));
    assert_eq!(count(&run, "remove"), 2);
    let v = unconditional("correct").verdict();
    assert_eq!((v.foreign_release, v.double_grant, v.corruption), (0, 0, 0));
    // Checking the holder first is enough if the lease expired long ago.
    assert_eq!(unconditional("get-then-del").verdict().foreign_release, 0);
}

#[test]
fn get_then_del_has_room_for_an_expiry_in_between() {
    // Checking the holder first fails if the lease expires between the check and the release.
    let case = |rule: &str| {
        unconditional(rule)
            .client("client-a", "0s", "acquire; work 9700ms; release")
            .edits("at 9850ms pause client-a for 2s")
    };
    let run = case("get-then-del").run();
    let v = &run.judgement.verdict;
    assert_eq!((v.foreign_release, v.double_grant), (1, 1), "{}", lockscope_narrate::log(&run));
    assert_eq!((count(&run, "ask-holder"), count(&run, "remove")), (3, 1));
    assert_eq!(case("correct").verdict().foreign_release, 0);
}

#[test]
fn a_lock_that_nobody_holds() {
    let v = Case::new(&[])
        .client("client-a", "0s", "acquire; work 1s; release")
        .edits("drop client-a>lock-service#2")
        .verdict();
    // A awaits the reply to its release from 1.1 s to 3.1 s. Its lease expires at 10.05 s.
    assert_eq!(v.orphan_us, 10_050_000 - 3_100_000);
}

#[test]
fn a_heartbeat_makes_a_stuck_holder_immortal() {
    let v = Case::new(&[])
        .client("client-a", "0s", "acquire; sleep 2m; release")
        .task("client-a", "heartbeat", BEAT)
        .client("client-b", "1s", "acquire; release")
        .verdict();
    assert_eq!((v.stalled, v.false_expiry), (1, 0));
}

#[test]
fn a_token_that_does_not_grow() {
    let v = race().set("lease.token", "random").seed(6).verdict();
    assert_eq!(v.token_regress, Some(1));
    assert_eq!(race().verdict().token_regress, Some(0));
}

#[test]
fn a_queue_wakes_one_for_each_release() {
    let mut case = Case::new(&[]);
    for id in ["client-a", "client-b", "client-c", "client-d"] {
        case = case.client(id, "0s", "acquire; work 1s; release");
    }
    let metrics = case.run().judgement.metrics;
    assert_eq!((metrics.releases, metrics.wakeups), (4, 3));
    // All readers behind one writer wake together. None of these wake-ups is wasted.
    let mut case = Case::new(&[]).client("client-a", "0s", "acquire; work 1s; release");
    for id in ["client-b", "client-c", "client-d"] {
        case = case.client(id, "100ms", "acquire shared; work 1s; release");
    }
    assert_eq!(case.run().judgement.metrics.wakeups, 3);
}

#[test]
fn a_loss_that_its_holder_never_hears_of() {
    assert_eq!(race().verdict().loss_unreported, 1);
    let told = race().client(
        "client-a",
        "0s",
        "acquire; read balance; work 1s; check; if lost goto out; write balance = 1; out:",
    );
    let mut told = told;
    told.edits = lines("pause client-a before check#1 for 12s");
    assert_eq!(told.verdict().loss_unreported, 0);
}

/// A is paused while B acquires and releases. A's next renewal then finds no lease.
fn resurrection(rule: &str) -> Case {
    train().set("renew.rule", rule).edits("at 4s pause client-a for 12s")
}

#[test]
fn a_careless_renewal_hides_that_another_was_there() {
    let run = resurrection("careless").run();
    let v = &run.judgement.verdict;
    assert_eq!((v.silent_reacquire, v.grants), (1, 3), "{}", lockscope_narrate::log(&run));
    assert_eq!((counts(v), v.lost_updates, v.loss_unreported), ((1, 0, 1), 1, 1));
    let told = lockscope_narrate::log(&run);
    assert!(told.contains("without being asked"), "{told}");
    // A's release names the old grant, but still ends the recreated lease.
    assert_eq!(count(&run, "free"), 2);
    let v = resurrection("correct").set("renew.failure", "stop").verdict();
    assert_eq!((v.silent_reacquire, v.stale_attempts, v.harmed()), (0, 0, false));
    // While another client holds the lock, even a careless renewal is refused.
    let held = train()
        .client("client-b", "1s", "acquire; work 9s; release")
        .set("renew.rule", "careless")
        .set("renew.failure", "stop")
        .edits("at 4s pause client-a for 12s");
    assert_eq!(held.verdict().silent_reacquire, 0);
}

#[test]
fn the_rightful_holder_is_refused() {
    let twice = "acquire; write balance = 1; write balance = 2; release";
    let case = race().client("client-b", "1s", twice).set("resource.check", "token-once");
    assert_eq!(case.verdict().legit_rejected, 1);
    assert_eq!(case.set("resource.check", "token").verdict().legit_rejected, 0);
}

#[test]
fn a_belief_ends_by_the_rule_that_the_client_keeps() {
    let a = "acquire; work 12s; check; work 5s";
    let ended = |case: Case| {
        let run = case.run();
        when(&run, "doubt", "client-a", 1)
    };
    let case = || Case::new(&[]).client("client-a", "0s", a);
    // With a deadline, the belief ends when the program checks it.
    assert_eq!(ended(case()).0, 12_100_000);
    // Without a deadline, the belief is just a flag and lasts until the program ends.
    assert_eq!(ended(case().set("lease.deadline", "none")).0, 17_100_000);
    // With a callback, a refused renewal runs the handler, which ends the program.
    let mut told =
        case().set("lease.deadline", "none").task("client-a", "beat", "sleep 11s; renew");
    let client = told.scenario.clients.get_mut("client-a").expect("it exists");
    client.on.insert("lost".into(), lines("stop main"));
    assert_eq!(ended(told).0, 11_100_000);
    // A timer ends the belief at the deadline, independently of the program. A margin makes it
    // earlier.
    let timer = case().set("deadline.rule", "timer");
    assert_eq!(ended(timer.set("client.margin", "2s")).0, 8_000_000);
    // A client that never checks or renews believes until its program ends.
    let blind = Case::new(&[]).client("client-a", "0s", "acquire; work 17s");
    assert_eq!(ended(blind).0, 17_100_000);
}

#[test]
fn the_inspector_says_which_rule_a_belief_rests_on() {
    let said = |case: Case| {
        let run = case.run();
        let believed = run.record.events.iter().position(|e| event::kind(e) == "believe");
        let event = lockscope_core::sim::EventId(believed.expect("it believes") as u32 + 1);
        let client = run.names().find("client-a").expect("it exists");
        let beliefs = lockscope_narrate::beliefs(&run, &run.world_at(event), client);
        beliefs.into_iter().map(|b| b.words).collect::<Vec<_>>().join(" ")
    };
    let case = || Case::new(&[]).client("client-a", "0s", "acquire; work 5s; check; release");
    let text = said(case());
    assert!(text.contains("only when its program runs “check”"), "{text}");
    let text = said(case().set("deadline.rule", "timer"));
    assert!(text.contains("A timer tells Client A"), "{text}");
    let text = said(case().set("lease.deadline", "none"));
    assert!(text.contains("no local deadline"), "{text}");
    let blind = Case::new(&[]).client("client-a", "0s", "acquire; work 5s; release");
    let text = said(blind);
    assert!(text.contains("never checks the deadline, so it acts as the holder"), "{text}");
    // The inspector also names the starting point of the client's deadline.
    let text = said(case());
    assert!(text.contains("deadline is at 10.00 s, 10 s after it asked for the lock."), "{text}");
    let text = said(case().set("lease.deadline", "receipt"));
    assert!(text.contains("is at 10.10 s, 10 s after the grant arrived."), "{text}");
}

#[test]
fn a_margin_leaves_time_to_take_back_what_was_done() {
    // Without a margin, the undo arrives after B's grant. With a margin, B sees no partial change.
    let case = |margin: &str| {
        let mut case = transfer("stop-and-undo")
            .set("deadline.rule", "timer")
            .set("client.margin", margin)
            .client("client-b", "1s", "acquire; read X; read Y; write Y = X + Y; release");
        case.scenario.clients.get_mut("client-a").expect("it exists").tasks = Default::default();
        case
    };
    let late = case("0s").verdict();
    assert_eq!(late.stale_attempts, 1, "{late:?}");
    let early = case("1s").verdict();
    assert_eq!((early.stale_attempts, early.torn_sections), (0, 0), "{early:?}");
}

#[test]
fn a_library_that_renews_by_itself_has_its_failures_counted() {
    let cuts =
        [("kubernetes", "api-server"), ("dynamodb", "dynamodb"), ("etcd", "etcd-a etcd-b etcd-c")];
    for (system, servers) in cuts {
        let case = Case::new(&[]).system(system).client("pod", "0s", "acquire; work 30s");
        let case = case.set("lease.ttl", "15s").until("35s");
        case.expect("renewal_failures == 0");
        let case = case.edits(&format!("at 2s cut {{pod}}|{{{servers}}}"));
        case.expect("renewal_failures == 1");
    }
}

#[test]
fn a_keepalive_that_finds_its_lease_gone_is_a_failed_renewal() {
    let case = Case::new(&[]).system("etcd").client("pod", "0s", "acquire; work 30s");
    let case = case.set("etcd.servers", "1").set("lease.ttl", "5s");
    case.edits("at 2s freeze pod for 10s").expect("lease-gone pod; renewal_failures == 1");
}

#[test]
fn a_waiter_gets_a_lease_whose_expiry_a_late_request_has_noticed() {
    let case = Case::new(&[("x", 0)])
        .client("client-a", "0s", "acquire; work 1s; release")
        .client("client-b", "500ms", "acquire; release")
        .edits("at 900ms pause lock-service for 12s");
    assert_eq!((case.verdict().grants, case.verdict().stalled), (2, 0));
}

#[test]
fn a_watchdog_that_is_switched_on_later_counts_its_failures() {
    let case = Case::new(&[]).system("redis");
    case.client("client-a", "0s", "sleep 1s; acquire; sleep 45s; release")
        .edits("at 500ms set lock.watchdog on; at 2s power-off redis-a")
        .expect("renewal_failures >= 1");
}
