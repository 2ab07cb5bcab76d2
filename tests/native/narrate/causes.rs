//! A verdict names the cause of its harm.

use lockscope_core::judge::Finding;
use lockscope_core::run::{NodeKind, Run, compile};
use lockscope_core::sim::{ProcId, Set};
use lockscope_core::systems::Registry;
use lockscope_narrate::{Tone, headline, result};

use crate::support::{Case, Draws, counters, replay_hint, replaying, seeds, usual_or_full};

const DEPOSIT: &str =
    "acquire; if not ok stop; read x; if not ok stop; work 3s; write x = x + 1; release";
const JOB: &str = "acquire; if not ok stop; read x; if not ok stop; if x > 0 goto sent; job mail; \
    work 3s; write y = 1; write x = 1; sent:; release";

/// Two designs on each lock service that are right as long as nothing fails.
fn designs(system: &str) -> [Case; 2] {
    [DEPOSIT, JOB].map(|program| {
        let example = Registry::standard().find(system).unwrap().examples()[0];
        let program = if system == "kafka" { &example.program.join(";") } else { program };
        let case = Case::new(&[("x", 0), ("y", 0)]).system(system).until("100s");
        let case = case.client("client-a", "0s", program).client("client-b", "1s", program);
        match system {
            "redis" => case.set("redis.replicas", "1"),
            "redlock" => case.set("redlock.masters", "3"),
            "postgres" => case.set("postgres.cells", "outside").set("postgres.standby", "yes"),
            "kafka" => case.set("session.timeout", "10s"),
            _ => case,
        }
    })
}

/// One fault, and the words of which a verdict needs one to name it or its direct effect.
fn plant(calm: &Run, draws: &mut Draws) -> (String, Vec<String>) {
    let names = calm.names();
    let servers = Vec::from_iter(names.of_kind(NodeKind::Service));
    let anyone = ProcId(draws.up_to(names.nodes.len() as u64 - 1) as u16);
    let node = names.node(draws.pick(&[ProcId(0), servers[0], anyone]));
    let (id, who) = (&node.id, &node.label);
    let at = format!("at {}ms", draws.up_to(5000));
    let span = format!("{}ms", 5000 + draws.up_to(40_000));
    let of_clients = calm.record.messages.iter().filter(|own| own.from.min(own.to) <= ProcId(1));
    let message = names.message(draws.pick(&Vec::from_iter(of_clients.take(40))));
    let others =
        Vec::from_iter(servers.iter().map(|own| &*names.node(*own).id).filter(|o| o != id));
    let (edit, words) = match draws.up_to(13) {
        0 | 1 => (format!("{at} pause {id} for {span}"), format!("{who} was paused")),
        2 => (format!("{at} freeze {id} for {span}"), format!("{who} was frozen")),
        3 => (format!("{at} kill {id}"), format!("{who} crashed")),
        4 => (
            format!("{at} power-off {id}; {at} restart {id}"),
            format!("{who} restarted|{who} lost power"),
        ),
        5 => (format!("{at} clock {id} +{span}"), format!("{who}'s clock jumped")),
        6 => (format!("{at} rate {id} 20"), format!("{who}'s clock ran")),
        7 => (format!("delay {message} by {span}"), "was delayed".into()),
        8 => (format!("drop {message}"), "was lost".into()),
        9 => (format!("duplicate {message} after {span}"), "arrived twice".into()),
        10 => (
            format!("{at} cut {{{id}}}|{{{},resource}} for {span}", others.join(",")),
            "partition cut".into(),
        ),
        11 => (
            format!("{at} fail-over {id} to {}", others.first().unwrap_or(&"")),
            "took over".into(),
        ),
        12 => (format!("{at} evict {id} lock"), "evicted|administrator".into()),
        _ => (format!("{at} terminate {id} client-a"), "administrator".into()),
    };
    (edit, words.to_lowercase().split('|').map(String::from).collect())
}

#[test]
#[ignore = "long"]
fn on_every_lock_service_the_verdict_names_a_planted_fault_that_does_harm() {
    let (registry, mut unnamed) = (Registry::standard(), Vec::new());
    for system in registry.iter().map(|system| system.name()) {
        let mut harmful = 0;
        for mut case in designs(system) {
            let calm = case.run();
            assert_eq!(headline(&calm).tone, Tone::Calm, "{system}: {:?}", headline(&calm));
            for seed in seeds(120) {
                let (edit, names) = plant(&calm, &mut Draws::new(seed));
                case.edits = crate::support::lines(&edit);
                // Not every system has every fault.
                let Ok(compiled) = compile(&case.scenario, &case.edits, &registry) else {
                    continue;
                };
                let verdict = headline(&Run::of(compiled));
                harmful += usize::from(verdict.tone == Tone::Harm);
                let said = verdict.rest.to_lowercase();
                if verdict.tone == Tone::Harm && !names.iter().any(|name| said.contains(name)) {
                    unnamed.push(format!("{system}, {edit}: {} {}", verdict.word, verdict.rest));
                }
            }
        }
        println!("{system}: {harmful} faults do harm");
        assert!(replaying() || harmful >= 3, "{system}: only {harmful} faults do harm");
    }
    assert!(unnamed.is_empty(), "{} causes are missing:\n{}", unnamed.len(), unnamed.join("\n"));
}

#[test]
fn a_fault_that_has_nothing_to_do_with_the_harm_is_left_out() {
    let case = |edits| counters("lease", DEPOSIT, "1s").edits(edits).run();
    let alone = headline(&case("at 1s pause client-a for 20s"));
    let among_others = headline(&case(
        "at 1s pause client-a for 20s; at 3s pause client-b for 1s; at 4s pause resource for 1s; \
         at 5s cut client-a resource for 1s; at 6s clock resource +1h; at 40s kill lock-service",
    ));
    assert!(alone.rest.starts_with("Client A was paused for 20 s"), "{}", alone.rest);
    assert_eq!(among_others, alone);
}

/// Two tellers with a lock in Redis commands. `held` runs under the lock, and `busy` after a refusal.
fn tellers(held: &str, busy: &str) -> Case {
    let program = format!(
        "loop; SET lock 7 NX PX 10000; if ok break; {busy}; end; locked; read x; {held}; write x = x + 1; unlocked; DEL lock"
    );
    counters("redis", &program, "2s")
}

#[test]
fn the_verdict_begins_with_how_the_lock_was_lost() {
    let usual = || tellers("work 3s", "sleep 1s");
    for (case, cause) in [
        (
            usual().edits("at 1s kill redis-a; at 1200ms restart redis-a"),
            "Redis restarted and forgot Client A's lock.",
        ),
        (
            tellers("PEXPIRE lock 30; work 3s", "sleep 1s"),
            "Client A's lease expired after Client A's renewal had cut the TTL to 30 ms.",
        ),
        (tellers("work 12s", "sleep 1s"), "Client A's lease expired after 10 s."),
        (tellers("work 3s", "DEL lock"), "Client B deleted Client A's lock."),
        (
            counters("redis", DEPOSIT, "1s")
                .client("client-c", "12s", DEPOSIT)
                .set("lock.release", "del")
                .edits("delay client-a>redis-a#2 by 8500ms"),
            "Client A's release request to Redis was delayed by 8.5 s, and Client A's lease expired after 10 s. Client A deleted Client B's lock.",
        ),
        (
            counters("redlock", DEPOSIT, "1s").edits(
                &["a", "b", "c"]
                    .map(|n| format!("at 1s power-off redis-{n}; at 1s restart redis-{n}"))
                    .join(";"),
            ),
            "Redis A, Redis B and Redis C restarted and forgot Client A's key, so Client A lost its quorum.",
        ),
    ] {
        let verdict = headline(&case.run());
        assert!(verdict.word == "Lost update." && verdict.rest.starts_with(cause), "{verdict:?}");
    }
}

#[test]
fn a_design_that_fails_by_itself_blames_no_fault() {
    let case = || counters("lease", "read x; work 3s; write x = x + 1", "1s");
    assert_eq!(
        headline(&case().edits("at 1500ms pause resource for 1s").run()),
        headline(&case().run())
    );
}

#[test]
fn a_run_that_ends_during_a_takeover_says_when_the_lock_expires() {
    let said =
        |case: Case| headline(&case.until("5s").edits("at 3s power-off client-a").run()).rest;
    let by_hand = said(tellers("work 9s", "sleep 1s"));
    assert!(by_hand.contains("Client A's lease has 5.051 s left"), "{by_hand}");
    for system in ["lease", "redis", "redlock", "zookeeper", "etcd"] {
        let rest = said(counters(system, DEPOSIT, "1s"));
        assert!(rest.contains("left, so another client can take over at"), "{system}: {rest}");
    }
}

/// The clients that a result is about: those of each lost update, or else those that are stalled.
fn victims(run: &Run, is_stall: bool) -> Vec<Set<ProcId>> {
    if is_stall {
        return vec![run.judgement.stalled.iter().map(|stall| stall.0).collect()];
    }
    let writer = |id| run.record.event(id).note()?.client();
    let updates = run.judgement.findings.iter().filter_map(|finding| match *finding {
        Finding::LostUpdate { event, lost } => {
            Some([event, lost].into_iter().filter_map(writer).collect())
        }
        _ => None,
    });
    updates.collect()
}

#[test]
fn a_verdict_names_the_faults_that_an_experiment_proves_to_matter() {
    let (registry, mut needed, mut enough) = (Registry::standard(), 0, 0);
    for system in registry.iter().map(|system| system.name()) {
        let [case, _] = designs(system);
        let calm = case.run();
        let run_with = |faults: &[&(String, Vec<String>)]| {
            let edits =
                Vec::from_iter(faults.iter().flat_map(|fault| crate::support::lines(&fault.0)));
            compile(&case.scenario, &edits, &registry).ok().map(Run::of)
        };
        for seed in seeds(usual_or_full(40, 1_500)) {
            let (mut draws, mut faults) = (Draws::new(seed), Vec::<(String, Vec<String>)>::new());
            for _ in 0..2 + draws.up_to(5) {
                let fault = plant(&calm, &mut draws);
                // The verdict's words must tell the faults apart.
                let kind = |fault: &(String, Vec<String>)| {
                    fault.1.last().unwrap().replace("lost power", "crashed")
                };
                if faults.iter().all(|own| kind(own) != kind(&fault))
                    && run_with(&[&fault]).is_some()
                {
                    faults.push(fault);
                }
            }
            let all = Vec::from_iter(&faults);
            let Some(run) = run_with(&all) else { continue };
            let verdict = headline(&run);
            if !["Lost update.", "No progress."].contains(&&*verdict.word) {
                continue;
            }
            let stays = |faults: &[&(String, Vec<String>)]| {
                let is_stall = verdict.word == "No progress.";
                let (other, own) = (run_with(faults).unwrap(), victims(&run, is_stall).remove(0));
                let has_them = |set: &Set<ProcId>| {
                    *set == own || is_stall && own.iter().all(|one| set.contains(one))
                };
                victims(&other, is_stall).iter().any(has_them)
                    && (!is_stall || result(&other).word.starts_with("No "))
            };
            // Later sentences describe the servers' state, such as a node that is down.
            let (cause, _) =
                verdict.rest.split_once("The data was not harmed").unwrap_or((&verdict.rest, ""));
            let (cause, is_enough) = (cause.to_lowercase(), cause.contains("enough"));
            let named = Vec::from_iter(
                faults.iter().filter(|fault| fault.1.iter().any(|words| cause.contains(words))),
            );
            let context = format!("{system}, {faults:?}: {} {}", verdict.rest, replay_hint(seed));
            for fault in &faults {
                let others = Vec::from_iter(faults.iter().filter(|other| *other != fault));
                let is_needed = !stays(&others);
                assert!(
                    is_needed || is_enough || !named.contains(&fault),
                    "{fault:?} is spare: {context}"
                );
                let is_only_cause = result(&run_with(&others).unwrap()).tone == Tone::Calm;
                assert!(
                    !is_only_cause || named.contains(&fault),
                    "{fault:?} is missing: {context}"
                );
                needed += u32::from(is_needed);
            }
            assert!(!is_enough || stays(&named), "they are not enough: {context}");
            enough += u32::from(is_enough);
        }
    }
    assert!(replaying() || needed > 30 && enough > 1, "{needed} needed, {enough} merely enough");
}
