//! Property tests of Redis and Redlock promises over thousands of random schedules. Every broken
//! promise and double grant must have a known cause.
//!
//! `CASES=50000 cargo test --release judge::promises -- --include-ignored` runs more. A failure prints the command that
//! replays it. Add `SHOW=1` to that command to print the run's log.

use lockscope_core::judge::{Finding, IntervalKind, Testimony, TruthEnd};
use lockscope_core::run::{EditArgument, NodeKind, Run, compile};
use lockscope_core::sim::{CrashKind, Micros, ProcId, What};
use lockscope_core::systems::Registry;
use lockscope_core::systems::redis::PROFILES;

use crate::support::{Case, Draws, counters, replaying, seeds};

const CASES: u64 = 4_000;

/// A known cause of a broken promise or a double grant in Redis.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
enum Cause {
    /// A wall clock at a server jumped ahead.
    Step,
    /// A server's clocks run fast.
    Fast,
    /// A server lost data in a restart.
    Restart,
    /// A server evicted a lock.
    Eviction,
    /// A replica was promoted to master.
    FailOver,
    /// Another client deleted or overwrote the key.
    Foreign,
    /// An attempt's release reached a master after a later attempt had set the same value.
    LateUnlock,
}

const PROGRAMS: &[&str] = &[
    "acquire; read x; work 800ms; write x = x + 1; release",
    "repeat 3; acquire within 6s; if not ok goto out; read x; work 300ms; write x = x + 1; release; \
     sleep 200ms; end; out:",
    "acquire; read x; work 1s; renew; work 1s; renew; work 500ms; write x = x + 1; release",
    "acquire; read x; check; if lost goto out; work 600ms; write x = x + 1; out:; release",
];

/// Three clients on a random deployment with random persistence settings. The deployment is one
/// Redis with optional replicas, or three to seven masters with a random preset.
fn setting(draws: &mut Draws) -> Case {
    let redlock = draws.up_to(2) > 0;
    let mut case = counters(if redlock { "redlock" } else { "redis" }, PROGRAMS[0], "0s");
    for id in ["client-a", "client-b", "client-c"] {
        let start = format!("{}ms", draws.up_to(1_200));
        case = case.client(id, &start, draws.pick(PROGRAMS));
        if draws.up_to(3) == 0 {
            case = case.task(id, "heartbeat", "repeat 6; sleep 900ms; renew; end");
        }
    }
    case = case
        .set("redis.files", draws.pick(&["none", "rdb", "aof-everysec", "aof-always"]))
        .set("lock.ttl", draws.pick(&["1500ms", "2s", "3s", "3333ms"]))
        .set("link.delay", draws.pick(&["5ms", "40ms", "90ms"]))
        .set("link.jitter", draws.pick(&["0s", "20ms", "150ms"]))
        .set("client.clock", draws.pick(&["mono", "wall", "boot"]))
        .until("25s")
        .seed(draws.up_to(1_000));
    if redlock {
        let profile = PROFILES[draws.up_to(PROFILES.len() as u64 - 1) as usize].word;
        case = case
            .set("redlock.profile", profile)
            .set("redlock.masters", draws.pick(&["3", "4", "5", "7"]))
            .set("redis.restart_delay", draws.pick(&["0s", "0s", "4s"]));
        if draws.up_to(1) == 0 {
            case = case.set("redlock.patience", draws.pick(&["60ms", "300ms"]));
        }
        case
    } else {
        case.set("redis.replicas", draws.pick(&["0", "1", "2"]))
            .set("lock.wait", draws.pick(&["0", "0", "1", "2"]))
            .set("lock.wait_timeout", "400ms")
            .set("lock.wait_rule", draws.pick(&["correct", "careless"]))
            .set("lock.acquire", draws.pick(&["set-nx-px", "script", "set-then-incr"]))
            .set("request.timeout", draws.pick(&["300ms", "2s"]))
    }
}

/// A random fault as edit text. `tame` excludes the faults known to break promises, such as admin
/// commands and fast server clocks.
fn fault(draws: &mut Draws, servers: &[String], tame: bool) -> String {
    let (at, long, n) = (draws.up_to(8_000), 1 + draws.up_to(3_500), 1 + draws.up_to(5));
    let client = draws.pick(&["client-a", "client-b", "client-c"]);
    let server = &servers[draws.up_to(servers.len() as u64 - 1) as usize];
    let other = &servers[draws.up_to(servers.len() as u64 - 1) as usize];
    let back = at + long;
    let way = draws.pick(&["client", "server"]);
    let (from, to) = if way == "client" { (client, &server[..]) } else { (&server[..], client) };
    match draws.up_to(if tame { 10 } else { 19 }) {
        0 => format!("at {at}ms pause {client} for {long}ms"),
        1 => format!("at {at}ms suspend {client} for {long}ms"),
        2 => format!("at {at}ms freeze {client} for {long}ms"),
        3 => format!("at {at}ms pause {server} for {long}ms"),
        4 => format!("at {at}ms cut {client} {server} for {long}ms"),
        5 => format!("drop {from}>{to}#{n}"),
        6 => format!("delay {from}>{to}#{n} by {long}ms"),
        7 => format!("at {at}ms kill {client}; at {back}ms restart {client}"),
        8 => format!("at {at}ms clock {client} {}{long}ms", draws.pick(&["+", "-"])),
        9 => format!("at {at}ms clock {server} -{long}ms"),
        10 => format!("at {at}ms suspend {server} for {long}ms"),
        11 => format!("at {at}ms clock {server} +{long}ms"),
        12 => format!("at {at}ms rate {server} {}", draws.pick(&["4/5", "3/2", "2"])),
        13 => format!("at {at}ms kill {server}; at {back}ms restart {server}"),
        14 => format!("at {at}ms power-off {server}; at {back}ms restart {server}"),
        15 => format!("at {at}ms shut-down {server}; at {back}ms restart {server}"),
        16 => format!("at {at}ms evict {server} lock"),
        17 => format!("at {at}ms fail-over redis-a to {other}"),
        18 => format!("at {at}ms fail-over {server} to {other}"),
        _ => format!("duplicate {from}>{to}#{n} by {long}ms"),
    }
}

fn schedule(seed: u64, tame: bool) -> Case {
    let mut draws = Draws::new(seed);
    let mut case = setting(&mut draws);
    let nodes = lockscope_core::run::node_ids(&case.scenario, &Registry::standard());
    let servers: Vec<String> = nodes.into_iter().filter(|id| id.starts_with("redis-")).collect();
    for _ in 0..1 + draws.up_to(6) {
        let before = case.edits.len();
        case = case.edits(&fault(&mut draws, &servers, tame));
        if compile(&case.scenario, &case.edits, &Registry::standard()).is_err() {
            case.edits.truncate(before);
        }
    }
    case
}

/// Every known cause that occurs in a run.
fn causes(run: &Run) -> Vec<Cause> {
    let is_server = |node: ProcId| run.names().node(node).kind == NodeKind::Service;
    let setting = |key: &str| run.compiled.settings.text(key);
    let (files, ttl) = (setting("redis.files"), run.compiled.settings.duration("lock.ttl"));
    let stays_out = Micros::parse(&setting("redis.restart_delay")) > Some(ttl);
    let mut found = Vec::new();
    for event in &run.record.events {
        found.extend(match &event.what {
            What::Fault("clock", edit) if is_server(event.node) => {
                matches!(run.compiled.edits[*edit].argument, EditArgument::Step(1..))
                    .then_some(Cause::Step)
            }
            What::ClockRate(rate) if is_server(event.node) && rate.num > rate.den => {
                Some(Cause::Fast)
            }
            What::Crash(how) if is_server(event.node) && !stays_out => {
                let kept = match files.as_str() {
                    "aof-always" => true,
                    "aof-everysec" => *how != CrashKind::Power,
                    "rdb" => *how == CrashKind::Clean,
                    _ => false,
                };
                (!kept).then_some(Cause::Restart)
            }
            _ => None,
        });
        found.extend(match event.note() {
            Some(Testimony::Evict(_)) => Some(Cause::Eviction),
            Some(Testimony::Lead(_)) => Some(Cause::FailOver),
            Some(Testimony::Free(grant, TruthEnd::Removed(by))) => {
                let whose = lockscope_core::run::event::grantee(&run.record, *grant);
                (whose != Some(*by)).then_some(Cause::Foreign)
            }
            _ => None,
        });
    }
    found.extend(late_unlock(run).then_some(Cause::LateUnlock));
    found.sort();
    found.dedup();
    found
}

/// Whether a release reached a master after a later attempt's `SET` with the same value.
fn late_unlock(run: &Run) -> bool {
    let all = |name| run.record.messages.iter().filter(move |m| m.body.name.starts_with(name));
    // The record lists messages in the order of sending.
    let sets: Vec<_> = all("SET").collect();
    all("compare and delete").any(|release| {
        let Some(came) = release.delivered else { return false };
        let later = &sets[sets.partition_point(|set| set.sent <= release.sent)..];
        later.iter().take_while(|set| set.sent < came).any(|set| {
            let again = (set.to, set.body.token) == (release.to, release.body.token);
            again && set.delivered.is_some_and(|set| set < came)
        })
    })
}

fn truths_are_apart(run: &Run) {
    let endless = run.record.events.iter().any(|e| matches!(e.what, What::Limit(_)));
    assert!(!endless, "a limit: {:?}", run.compiled.edits);
    let truths = run.judgement.intervals.iter().filter(|i| i.kind == IntervalKind::Truth);
    // Skip a deposed master's grants, which have zero length.
    let truths: Vec<_> = truths.filter(|i| i.from < i.to).map(|i| (i.from, i.to)).collect();
    for (index, one) in truths.iter().enumerate() {
        for other in &truths[index + 1..] {
            let apart = one.1 <= other.0 || other.1 <= one.0;
            assert!(apart, "two holders at once, {one:?} and {other:?}: {:?}", run.compiled.edits);
        }
    }
}

fn told(run: &Run) -> String {
    let findings = run.judgement.findings.iter();
    let bad = |f: &&Finding| matches!(f, Finding::Broken { .. } | Finding::DoubleGrant { .. });
    let findings: Vec<String> = findings.filter(bad).map(|f| format!("{f:?}")).collect();
    let edits: Vec<String> = run.compiled.edits.iter().map(ToString::to_string).collect();
    format!("{findings:#?}\n{edits:#?}\n{:#?}", run.compiled.scenario.settings)
}

#[test]
#[ignore = "long"]
fn a_promise_breaks_and_a_lock_is_granted_twice_only_where_a_known_cause_is() {
    let (mut broken, mut double, mut quiet) = ([0_u32; 7], [0_u32; 7], 0);
    for seed in seeds(CASES) {
        let run = schedule(seed, false).run();
        truths_are_apart(&run);
        let v = &run.judgement.verdict;
        let causes = causes(&run);
        if causes.is_empty() {
            quiet += 1;
            assert_eq!((v.broken_promises, v.double_grant), (0, 0), "{}", told(&run));
        } else if let [only] = causes[..] {
            broken[only as usize] += u32::from(v.broken_promises > 0);
            double[only as usize] += u32::from(v.double_grant > 0);
        }
    }
    if !replaying() {
        // Check coverage: each listed cause alone broke some run, and many runs had no cause.
        let all = [Cause::Step, Cause::Fast, Cause::Restart, Cause::Eviction, Cause::FailOver];
        for cause in all {
            let found = (broken[cause as usize], double[cause as usize]);
            assert!(found.0 > 0 && found.1 > 0, "{cause:?}: {found:?} of {broken:?}, {double:?}");
        }
        assert!(quiet > CASES / 10, "{quiet} runs without any cause");
    }
}

#[test]
#[ignore = "long"]
fn faults_of_clients_and_links_alone_break_no_promise() {
    let (mut outlived, mut grants) = (0, 0);
    for seed in seeds(CASES / 2) {
        let run = schedule(seed, true).run();
        truths_are_apart(&run);
        let v = &run.judgement.verdict;
        let late = late_unlock(&run);
        if !late {
            assert_eq!((v.broken_promises, v.double_grant), (0, 0), "{}", told(&run));
        }
        outlived += v.outlived;
        grants += v.grants;
    }
    if !replaying() {
        assert!(outlived > 50 && grants > CASES, "{outlived} of {grants} promises outlived");
    }
}

/// Masters crash in every way and soon restart. Each client reaches only some of them.
fn deaths(seed: u64) -> Case {
    let mut draws = Draws::new(seed);
    let profile = PROFILES[draws.up_to(PROFILES.len() as u64 - 1) as usize].word;
    let long = "acquire; read x; work 1500ms; write x = x + 1; release";
    let mut case = counters("redlock", long, "0s").set("redlock.profile", profile).until("20s");
    case = case.set("lock.ttl", "3s").set("link.delay", "20ms").set("redlock.patience", "100ms");
    for id in ["client-a", "client-b", "client-c"] {
        case = case.client(id, &format!("{}ms", draws.up_to(2_000)), long);
        // A client cut off from two masters needs all three others.
        let (one, other) =
            draws.pick(&[("a", "b"), ("b", "c"), ("d", "e"), ("e", "a"), ("c", "d")]);
        case = case.edits(&format!("at 0s cut {{{id}}}|{{redis-{one} redis-{other}}}"));
    }
    for _ in 0..3 + draws.up_to(3) {
        let master = draws.pick(&["redis-a", "redis-b", "redis-c", "redis-d", "redis-e"]);
        let (at, down) = (200 + draws.up_to(5_000), 50 + draws.up_to(700));
        let death = draws.pick(&["kill", "power-off", "shut-down"]);
        let back = at + down;
        case = case.edits(&format!("at {at}ms {death} {master}; at {back}ms restart {master}"));
    }
    case.seed(seed)
}

#[test]
#[ignore = "long"]
fn whatever_master_dies_one_that_writes_before_it_answers_or_stays_out_for_a_lock_breaks_no_promise()
 {
    let (mut bare, mut cases) = (0, 0);
    for seed in seeds(400) {
        cases += 1;
        for (files, delay) in [("aof-always", "0s"), ("none", "3100ms"), ("rdb", "3100ms")] {
            let case = deaths(seed).set("redis.files", files).set("redis.restart_delay", delay);
            let run = case.run();
            truths_are_apart(&run);
            let v = &run.judgement.verdict;
            assert_eq!((v.broken_promises, v.double_grant), (0, 0), "{files}: {}", told(&run));
        }
        let run = deaths(seed).run();
        truths_are_apart(&run);
        bare += u64::from(run.judgement.verdict.broken_promises > 0);
    }
    if !replaying() {
        assert!(
            bare * 10 > cases,
            "of {cases} schedules, {bare} break a promise that nothing guards"
        );
    }
}

#[test]
fn a_late_read_names_the_client_that_got_the_lock_meanwhile() {
    for (start, other, words) in [
        ("11s", "acquire; sleep 5s; release", "after Client B had got the lock"),
        ("11s", "acquire; release", "after Client B had got the lock"),
        ("20s", "acquire; release", "but no other client had the lock"),
    ] {
        let late = "acquire; read x within 1s; release";
        let case = Case::new(&[("x", 0)]).client("client-a", "0s", late);
        let case = case.client("client-b", start, other).edits("delay client-a>resource#1 by 13s");
        let said = lockscope_narrate::headline(&case.run()).rest;
        assert!(said.contains(words), "{said}");
    }
}
