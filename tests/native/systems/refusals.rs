//! Tests of refused requests on each system: the deciding node, the program's outcome, and the
//! narrated reason.

use lockscope_core::judge::{Ask, IntervalKind, Reason, Testimony};
use lockscope_core::run::{NodeKind, Run, event};
use lockscope_core::sim::{Event, EventId, Micros, Outcome};
use lockscope_narrate::{headline, log, waits, why_text};

use crate::support::{Case, Draws, seeds, when};

const SYSTEMS: [&str; 4] = ["lease", "redis", "redlock", "zookeeper"];

fn on(system: &str) -> Case {
    Case::new(&[]).system(system)
}

/// A worker holds the lock. A reaper, which never held it, renews and releases it. The reaper
/// sleeps 1 s for each OK, which reveals the outcomes it saw.
fn reaper(system: &str) -> Case {
    let program = "sleep 1s; renew; if not ok goto no; sleep 1s; no:; release; if not ok goto out; \
                   sleep 1s; out:";
    on(system).client("worker", "0s", "acquire; work 5s; release").client("reaper", "0s", program)
}

fn count(run: &Run, what: &str, node: &str) -> usize {
    let node = run.names().find(node).expect("the node exists");
    run.record.events.iter().filter(|e| event::kind(e) == what && e.node == node).count()
}

/// How often a program has slept.
fn slept(run: &Run, node: &str) -> usize {
    count(run, "sleep", node)
}

fn last(run: &Run, what: &str, node: &str) -> EventId {
    let node = run.names().find(node).expect("the node exists");
    let is = |e: &Event<Testimony>| event::kind(e) == what && e.node == node;
    EventId(run.record.events.iter().rposition(is).expect("there is one") as u32)
}

#[test]
fn a_release_without_a_grant_is_sent_and_the_service_or_the_key_decides() {
    for (system, settings, ended) in [
        ("lease", &[][..], 0),
        ("lease", &[("release.rule", "careless")], 1),
        ("lease", &[("release.rule", "get-then-del")], 0),
        ("redis", &[], 0),
        ("redis", &[("lock.release", "del")], 1),
        ("redis", &[("lock.release", "get-then-del")], 0),
        ("redlock", &[], 0),
    ] {
        let case = settings.iter().fold(reaper(system), |case, (key, value)| case.set(key, value));
        let run = case.run();
        let asked = count(&run, "release", "reaper") + count(&run, "ask-holder", "reaper");
        assert_eq!(asked, 1, "{system} {settings:?}");
        assert_eq!(run.judgement.verdict.foreign_release, ended, "{system} {settings:?}");
        // The reaper held no lock, so its release never reports OK, even if it removed the worker's
        // lock.
        assert_eq!(slept(&run, "reaper"), 1, "{system} {settings:?}");
    }
    let told = log(&reaper("redis").run());
    assert!(told.contains(
        "Reaper's release request because Reaper never held the lock. The worker holds the lock"
    ));
}

#[test]
fn a_renewal_without_a_grant_is_sent_and_lengthens_whatever_a_careless_one_finds() {
    for system in ["lease", "redis", "redlock"] {
        let run = reaper(system).run();
        assert_eq!(count(&run, "renew", "reaper"), 1, "{system}");
        assert_eq!(run.judgement.verdict.renewal_failures, Some(1), "{system}");
    }
    // PEXPIRE extends the key for any client. The holder's promise stays the same.
    let run = reaper("redis").set("lock.extend", "pexpire").set("lock.ttl", "3s").run();
    assert!(log(&run).contains("Redis renews the worker's lease for 3 s at Reaper's request."));
    assert_eq!(slept(&run, "reaper"), 2);
    let lease = |kind| {
        let intervals = run.judgement.intervals.iter();
        intervals.filter(|i| i.kind == kind).map(|i| i.to.0 / 1_000).collect::<Vec<_>>()
    };
    assert_eq!(lease(IntervalKind::Promise), [3_050]);
    assert_eq!(lease(IntervalKind::Truth), [4_051]);
    // If PEXPIRE shortens the TTL instead, the promise is broken.
    let short = "at 1100ms set lock.ttl 1s";
    let case = reaper("redis").set("lock.extend", "pexpire").edits(short);
    let case = case.client("reaper", "0s", "sleep 1200ms; renew");
    assert_eq!(case.verdict().broken_promises, 1);
    // A careless renewal creates a lease for a client that had none.
    let case = on("lease").set("renew.rule", "careless").client("reaper", "0s", "renew; release");
    let v = case.verdict();
    assert_eq!((v.grants, v.silent_reacquire, v.foreign_release), (1, 1, 0));
}

#[test]
fn a_library_that_has_nothing_to_give_back_sends_nothing_and_says_why() {
    let run = reaper("zookeeper").run();
    assert_eq!((count(&run, "renew", "reaper"), count(&run, "release", "reaper")), (0, 0));
    assert_eq!(slept(&run, "reaper"), 1);
    let told = log(&run);
    assert!(told.contains("Reaper skips the renewal because it is not in the queue for the lock."));
    assert!(told.contains("Reaper skips the release because it is not in the queue for the lock."));
    // node-redlock releases through a lock object, which only a successful acquire returns.
    let run = reaper("redlock").set("redlock.profile", "node-redlock").run();
    assert_eq!((count(&run, "renew", "reaper"), count(&run, "release", "reaper")), (0, 0));
    assert!(
        log(&run)
            .contains("Reaper skips the release because its library has not acquired the lock.")
    );
    let often = on("redlock").client("a", "0s", "acquire; repeat 4; renew; end; release").run();
    assert_eq!(count(&often, "renew", "a"), 3);
    let told = log(&often);
    assert!(told.contains(
        "A cannot extend the lock because its library can extend a lock only three times."
    ));
}

/// Three clients in order of arrival: `holder` keeps the lock for a second, then `waiter` and
/// `next` queue.
fn queue(waiter: &str) -> Case {
    on("lease")
        .client("holder", "0s", "acquire; work 1s; release")
        .client("next", "700ms", "acquire; work 1s; release")
        .client("waiter", "300ms", waiter)
}

#[test]
fn who_waits_no_longer_is_passed_over() {
    let ms = |run: &Run| when(run, "believe", "next", 1).0 / 1_000;
    let killed = "at 600ms kill waiter";
    for (waiter, edits) in [
        ("acquire within 200ms", ""),
        // The waiter times out while its grant is in flight, and gives the grant back.
        ("acquire within 870ms", ""),
        ("acquire", killed),
        ("acquire; release", "at 600ms kill waiter; at 650ms restart waiter"),
    ] {
        let run = queue(waiter).edits(edits).run();
        let v = &run.judgement.verdict;
        assert!(ms(&run) <= 1_300, "{waiter}, {edits}: {}", log(&run));
        assert!(v.orphan_us <= 100_000, "{waiter}, {edits}");
    }
    // The process exits while one of its tasks waits, or the program stops that task.
    let ended = queue("sleep 200ms").task("waiter", "other", "acquire").run();
    assert_eq!(ms(&ended), 1_200);
    let stopped =
        queue("sleep 200ms; stop other; sleep 5s").task("waiter", "other", "acquire").run();
    assert_eq!(ms(&stopped), 1_300);
}

#[test]
fn a_withdrawal_leaves_a_lease_that_the_client_already_holds() {
    let again = |program| {
        let case = on("lease").client("holder", "0s", program).client("next", "500ms", "acquire");
        case.edits("delay lock-service>holder#2 by 2s")
    };
    again("acquire; acquire within 1s; work 3s; release")
        .expect("release holder before grant next; overlap_us + broken_promises == 0");
    again("acquire; sleep 1s")
        .task("holder", "other", "sleep 200ms; acquire")
        .expect("expire holder before grant next");
}

#[test]
fn a_withdrawal_leaves_a_lease_that_a_careless_renewal_has_recreated() {
    on("lease")
        .set("lease.ttl", "5s")
        .set("renew.rule", "careless")
        .client("holder", "0s", "acquire; sleep 6s; renew; acquire within 1s; work 2s; release")
        .client("next", "6500ms", "acquire")
        .edits("delay lock-service>holder#3 by 2s")
        .expect("release holder before grant next; overlap_us == 0");
}

#[test]
fn every_try_of_an_acquire_that_has_ended_is_a_success_or_counts_as_failed_once() {
    for seed in seeds(200) {
        let mut draws = Draws::new(seed);
        let program = "acquire within 20s; work 1s; release; acquire within 3s; release";
        let others = ["etcd", "postgres", "dynamodb", "kubernetes"];
        let mut case = on(draws.pick(&[SYSTEMS, others].concat())).client("a", "0s", program);
        case = case.client("b", "300ms", program);
        let calm = case.run();
        for _ in 0..=draws.up_to(4) {
            let messages = &calm.record.messages;
            let message = &messages[draws.up_to(messages.len() as u64 - 1) as usize];
            let [from, to] = [message.from, message.to].map(|node| &calm.names().node(node).id);
            let (nth, ms) = (1 + draws.up_to(3), draws.up_to(6_000));
            case = case.edits(&format!("delay {from}>{to}#{nth} by {ms}ms"));
        }
        let run = case.run();
        let notes = run.record.events.iter().filter_map(Event::note);
        let successes =
            notes.filter(|note| matches!(note, Testimony::Answer(_, Ask::Acquire, Outcome::Ok)));
        let successes = successes.count() as u64;
        let metrics = &run.judgement.metrics;
        assert_eq!(metrics.attempts, successes + metrics.failed_attempts, "{:?}", case.edits);
    }
}

#[test]
fn an_acquire_that_waits_for_its_token_ends_in_time_and_frees_the_lease() {
    for rule in ["set-then-incr", "read-late"] {
        let run = on("lease")
            .set("lease.token", rule)
            .client("client-a", "0s", "acquire within 1s; sleep 1s")
            .edits("delay lock-service>client-a#2 by 9s")
            .run();
        assert_eq!(when(&run, "sleep", "client-a", 1), Micros(1_000_000), "{rule}");
        assert_eq!(when(&run, "free", "lock-service", 1), Micros(1_050_000), "{rule}");
    }
}

#[test]
fn who_falls_silent_costs_a_lease_and_that_is_said() {
    let at_the_cut = "at 400ms cut waiter>lock-service";
    for (waiter, edits) in
        [("acquire", "at 600ms power-off waiter"), ("acquire within 200ms", at_the_cut)]
    {
        let run = queue(waiter).edits(edits).run();
        assert_eq!(when(&run, "grant", "lock-service", 3), Micros(11_150_000), "{edits}");
        let told = log(&run);
        assert!(
            told.contains("The lock service does not know that Waiter has stopped waiting."),
            "{told}"
        );
        assert!(headline(&run).rest.contains("The lock stayed assigned to Waiter for 10 s"));
    }
}

/// The log sentence and the explanation of a failed acquire.
fn end(run: &Run) -> (String, String) {
    let told = log(run);
    let own = |l: &&str| l.contains("Tries gives up") || l.contains("Tries times out");
    let line = told.lines().rfind(own);
    let line = line.expect("it says something").split("  ").last().unwrap_or("").trim().to_string();
    let over = |e: &Event<Testimony>| matches!(e.note(), Some(Testimony::Answer(_, Ask::Acquire, how)) if *how != Outcome::Ok);
    let over = run.record.events.iter().position(over).expect("it is over");
    (line, why_text(run, EventId(over as u32)))
}

#[test]
fn refused_too_late_and_unanswered_are_told_apart_and_programs_read_a_time_out() {
    // The program sleeps only if the outcome is a timeout.
    let program = "acquire within 1500ms; if not timeout goto out; sleep 1s; out:";
    for system in SYSTEMS {
        let case = || {
            let case = on(system).client("holder", "0s", "acquire; work 5s; release");
            case.client("tries", "1s", program)
        };
        let run = case().run();
        assert_eq!(slept(&run, "tries"), 1, "{system}");
        let (told, why) = end(&run);
        let right = match system {
            "redlock" => "too few nodes accepted its last request",
            "redis" => "Tries gives up because its last request for the lock was refused.",
            _ => "Tries times out waiting for the lock.",
        };
        assert!(told.contains(right), "{system}: {told}");
        assert!(!why.contains("reply"), "{system}: {why}");
        assert!(why.contains("free when the holder releases it"), "{system}: {why}");
        // Now the request reaches no server.
        let names = run.names();
        let servers = names.of_kind(NodeKind::Service).map(|node| names.node(node).id.as_str());
        let servers: Vec<&str> = servers.collect();
        let cut = format!("at 500ms cut {{tries}}|{{{}}}", servers.join(" "));
        let run = case().edits(&cut).run();
        assert_eq!(slept(&run, "tries"), 1, "{system}");
        let (told, _) = end(&run);
        let right =
            if system == "redlock" { "replied to its last request" } else { "may or may not" };
        assert!(told.contains(right), "{system}: {told}");
    }
    let refused =
        on("lease").set("acquire.wait", "retry").client("holder", "0s", "acquire; work 5s");
    let (told, why) = end(&refused.client("tries", "1s", program).run());
    assert_eq!(told, "Tries gives up because its last request for the lock was refused.");
    assert!(why.contains("free when the holder releases it or the lease expires."), "{why}");
}

/// A's lease expires after ten seconds. The service then grants nothing for another fifteen.
fn delayed(wait: &str) -> Case {
    on("lease")
        .set("lock.delay", "15s")
        .set("acquire.wait", wait)
        .client("client-a", "0s", "acquire; sleep 30s")
        .client("client-b", "11s", "acquire; release")
}

#[test]
fn a_wait_for_the_delay_after_an_expiry_has_its_reason_wherever_it_is_told() {
    let reason = "until 25.05 s because a lease expired (lock.delay = 15s)";
    for (wait, what) in [("queue", "queue"), ("retry", "refuse")] {
        let run = delayed(wait).run();
        assert!(log(&run).contains(&format!("The lock stays blocked {reason}")), "{}", log(&run));
        let why = why_text(&run, last(&run, what, "lock-service"));
        assert!(why.contains("Client A's lease (token 1) expires."), "{why}");
        assert!(why.contains(reason), "{why}");
        // The reason also appears in B's wait explanation, and in the headline of a run cut off
        // meanwhile.
        let client = run.names().find("client-b").expect("it is there");
        let world = run.world_at(last(&run, what, "lock-service"));
        let told = waits(&run, &world, client).map(|m| m.words).unwrap_or_default();
        assert!(told.contains("on its way") || told.contains(reason), "{told}");
        let told = headline(&run).rest;
        let waited = "Client B waited for 14.05 s after a lease expired, because lock.delay is 15s";
        assert!(told.contains(waited) || wait == "retry", "{told}");
        let cut_off = delayed(wait).until("20s").run();
        assert!(headline(&cut_off).rest.contains(reason), "{}", headline(&cut_off).rest);
    }
}

#[test]
fn every_refusal_has_a_reason() {
    for system in SYSTEMS {
        let run = on(system)
            .client("holder", "0s", "acquire; work 3s; release")
            .client("tries", "1s", "acquire; release; release")
            .run();
        let reasons = run.record.events.iter().filter_map(|e| match e.note() {
            Some(Testimony::Refuse(_, _, _, why) | Testimony::Queue(_, _, why)) => Some(*why),
            _ => None,
        });
        let holder = run.names().find("holder").expect("it is there");
        let reasons: Vec<Reason> = reasons.collect();
        // A single Redlock master does not refuse the lock. The client decides by counting votes.
        assert_eq!(reasons.contains(&Reason::Held(holder)), system != "redlock", "{reasons:?}");
    }
}

#[test]
fn a_lock_that_is_called_lock_is_not_named_twice() {
    let mut case = on("lease").client("a", "0s", "acquire lock; acquire other; release lock");
    case.scenario.locks = vec!["lock".into(), "other".into()];
    let told = log(&case.run());
    assert!(told.contains("A asks for the lock “lock”."), "{told}");
    assert!(told.contains("A asks for the lock “other”."), "{told}");
}

#[test]
fn a_client_that_missed_the_reply_to_enter_does_not_know_of_its_entry() {
    let case = Case::new(&[("x", 0)]).system("zookeeper").until("30s");
    let case = case.client("client-a", "0s", "enter; sleep 5s; renew; release; sleep 1h");
    let case = case.client("client-b", "8s", "acquire; write x = 1; release");
    let told = log(&case.edits("at 550ms kill zk-a").run());
    for request in ["renewal", "release"] {
        let said = format!("skips the {request} because it does not know that it has an entry");
        assert!(told.contains(&said) && !told.contains("not in the queue"), "{told}");
    }
}

#[test]
fn a_skipped_release_names_no_queue_where_the_system_has_none() {
    for system in ["kubernetes", "dynamodb"] {
        let told = log(&Case::new(&[]).system(system).client("a", "0s", "release").run());
        assert!(told.contains("skips the release because its library has not acquired"), "{told}");
    }
}

#[test]
fn the_delay_after_an_expiry_ends_although_the_service_restarts() {
    let case = delayed("queue").edits("at 10.5s kill lock-service; at 10.7s restart lock-service");
    case.expect("grants == 2; stalled == 0");
}
