//! Property tests of run invariants on every system, with random scenarios and random edits.
//!
//! Settings are drawn from the systems' declarations, so new settings are covered automatically.
//! `CASES=100000 cargo test --release run::random_scripts -- --include-ignored` runs more. A failure prints the
//! command that replays it.

use std::collections::BTreeMap;

use lockscope_core::judge::{Finding, IntervalKind, Testimony};
use lockscope_core::run::{Run, compile, event, node_ids, parse_edit};
use lockscope_core::sim::{ConnId, EventId, Micros, ProcId, Record, What, World};
use lockscope_core::systems::{COMMON, Locks, Registry, Setting, SettingKind};
use lockscope_diagram as diagram;
use lockscope_narrate as narrate;

use crate::support::{self, Case, Draws, busy, random_edit, seeds, usual_or_full};

/// Building blocks for random programs. All jumps go forward, so every program terminates.
const PIECES: &[&str] = &[
    "acquire",
    "acquire within 3s",
    "acquire shared",
    "acquire other",
    "release",
    "release other",
    "renew",
    "check",
    "give-up",
    "read x under other",
    "write x = x + 1 under other",
    "claim",
    "begin",
    "abort",
    "job nightly",
    "read x",
    "read y as seen",
    "read z within 300ms",
    "write x = x + 1",
    "write y = seen + x within 400ms",
    "write z = z - 1",
    "write x = x + 2 where version",
    "write y = 5 where x < 4",
    "insert z = x",
    "work 400ms",
    "sleep 300ms",
    "let x = x * 2",
    "if not ok goto out",
    "if timeout goto out",
    "if x > 3 goto out",
    "repeat 2; read x; write x = x + 1; sleep 100ms; end",
    "repeat 3; acquire; work 50ms; release; end",
];

/// Further building blocks on PostgreSQL.
const STATEMENTS: &[&str] = &[
    "begin",
    "begin; acquire",
    "commit",
    "rollback",
    "try-acquire other shared",
    "lock-row x",
    "insert into jobs",
    "insert into jobs set id = 1 on conflict do update set state = state + 1",
    "select id as seen from jobs for update skip locked",
    "update jobs set id = id + 1 where state == 0",
    "delete from jobs returning state as seen",
];

fn program(draws: &mut Draws, system: &str) -> String {
    let mut lines = vec!["let x = 0; let z = 0; let seen = 0"];
    for _ in 0..2 + draws.up_to(7) {
        if system == "postgres" {
            lines.push(draws.pick(STATEMENTS));
        }
        lines.push(draws.pick(PIECES));
    }
    lines.push("out:");
    lines.join("; ")
}

fn value(draws: &mut Draws, spec: &Setting) -> String {
    match spec.kind {
        // With zero delay, immediate retries would loop forever.
        SettingKind::Span if spec.key == "link.delay" => {
            draws.pick(&["1ms", "50ms", "200ms"]).into()
        }
        SettingKind::Span if spec.key == "acquire.retry" => {
            draws.pick(&["100ms", "300ms", "3s"]).into()
        }
        SettingKind::Span => draws.pick(&["0s", "1ms", "40ms", "350ms", "2s", "10s"]).into(),
        SettingKind::Term => draws.pick(&["300ms", "1200ms", "4s", "15s"]).into(),
        SettingKind::Lifetime => draws.pick(&["300ms", "1200ms", "4s", "15s", "none"]).into(),
        SettingKind::Least(least) => {
            least.max(Micros::from_millis(draws.pick(&[300, 1_200, 4_000, 15_000]))).to_string()
        }
        SettingKind::Number | SettingKind::UpTo(_) => (1 + draws.up_to(60)).to_string(),
        SettingKind::Choice(words) => draws.pick(words).to_string(),
        SettingKind::Client => draws.pick(&["none", "client-a", "client-b"]).into(),
    }
}

fn specs(system: &str) -> Vec<Setting> {
    let registry = Registry::standard();
    let own = registry.find(system).expect("it is there").settings();
    COMMON.iter().chain(own).copied().collect()
}

/// The system of a script.
fn system(seed: u64) -> &'static str {
    const SYSTEMS: [&str; 8] =
        ["lease", "redis", "zookeeper", "redlock", "postgres", "etcd", "kubernetes", "dynamodb"];
    SYSTEMS[seed as usize % SYSTEMS.len()]
}

/// The steps of `acquire` on ZooKeeper.
const STEPS: [&str; 10] = [
    "enter",
    "queue:",
    "list",
    "if ok goto mine",
    "if lost goto mine",
    "watch",
    "if refused goto queue",
    "await",
    "goto queue",
    "mine:",
];

/// Ports a scenario from the lease service to another system.
fn put_on(case: &mut Case, system: &str) {
    let known = specs(system);
    case.scenario.system = system.into();
    let keys: Vec<String> = case.scenario.settings.keys().cloned().collect();
    for key in keys {
        // A Kubernetes Lease stores whole seconds.
        if !known.iter().any(|spec| spec.key == key) || system == "kubernetes" && key == "lease.ttl"
        {
            case.scenario.settings.remove(&key);
        }
    }
    if system == "postgres" {
        case.scenario.tables.insert("jobs".into(), vec!["state".into()]);
        return;
    }
    if system == "lease" {
        return;
    }
    let ids: Vec<String> = case.scenario.clients.keys().cloned().collect();
    for id in ids {
        let client = case.scenario.clients.get_mut(&id).expect("it is there");
        if system == "zookeeper" {
            if let Some(place) = client.program.iter().position(|line| line == "acquire") {
                client.program.splice(place..=place, STEPS.map(String::from));
            }
            continue;
        }
        for line in &mut client.program {
            // The other systems have only exclusive locks.
            *line = line.replace("acquire shared", "acquire");
        }
    }
}

/// A random scenario with random edits. Programs and edits that do not compile are left out.
pub fn script(seed: u64) -> Case {
    let mut draws = Draws::new(seed);
    let mut case = busy(&mut draws);
    put_on(&mut case, system(seed));
    for id in ["client-a", "client-b", "client-c"] {
        if draws.up_to(2) > 0 {
            let program = program(&mut draws, system(seed));
            let spec = case.scenario.clients.get_mut(id).expect("it is there");
            let before = std::mem::replace(&mut spec.program, support::lines(&program));
            if compile(&case.scenario, &[], &Registry::standard()).is_err() {
                case.scenario.clients.get_mut(id).expect("it is there").program = before;
            }
        }
    }
    let all = specs(&case.scenario.system);
    for spec in &all {
        if draws.up_to(2) == 0 {
            let value = value(&mut draws, spec);
            case = case.set(spec.key, &value);
        }
    }
    if case.scenario.settings.get("postgres.cells").is_some_and(|cells| cells == "outside") {
        for client in case.scenario.clients.values_mut() {
            client.program.retain(|line| !line.starts_with("lock-row"));
        }
    }
    for _ in 0..draws.up_to(9) {
        let edit = random_line(&mut draws, &case, &all);
        add(&mut case, edit);
    }
    case
}

/// A random admin command: an eviction, the end of a session or a failover.
fn order(draws: &mut Draws, servers: &[String]) -> String {
    let server =
        |draws: &mut Draws| servers[draws.up_to(servers.len() as u64 - 1) as usize].clone();
    let (at, from, to) = (draws.up_to(8_000), server(draws), server(draws));
    match draws.up_to(2) {
        0 if servers[0] == "postgres" => format!("at {at}ms terminate {from} client-a"),
        0 => format!("at {at}ms evict {from} {}", draws.pick(&["lock", "other"])),
        1 => format!("at {at}ms fail-over {} to {to}", servers[0]),
        _ => format!("at {at}ms fail-over {from} to {to}"),
    }
}

fn random_line(draws: &mut Draws, case: &Case, all: &[Setting]) -> String {
    let nodes = node_ids(&case.scenario, &Registry::standard());
    let takes_orders = |id: &String| {
        !id.starts_with("client-") && !["gateway", "resource", "ledger"].contains(&id.as_str())
    };
    let servers: Vec<String> = nodes.iter().filter(|id| takes_orders(id)).cloned().collect();
    if !servers.is_empty() && draws.up_to(4) == 0 {
        return order(draws, &servers);
    }
    if draws.up_to(4) > 0 {
        let edit = random_edit(draws);
        let is_server = |id: &&String| !id.starts_with("client-") && *id != "resource";
        let services: Vec<&String> = nodes.iter().filter(is_server).collect();
        let server = services.get(draws.up_to(6) as usize).or(services.first());
        return server.map_or(edit.clone(), |server| edit.replace("lock-service", server));
    }
    let spec = draws.pick(all);
    let at = draws.up_to(9_000);
    format!("at {at}ms set {} {}", spec.key, value(draws, &spec))
}

/// Adds an edit if it compiles in this scenario.
fn add(case: &mut Case, edit: String) -> bool {
    case.edits.push(edit);
    let good = compile(&case.scenario, &case.edits, &Registry::standard()).is_ok();
    if !good {
        case.edits.pop();
    }
    good
}

fn line(run: &Run, index: usize) -> String {
    let event = &run.record.events[index];
    let causes: Vec<EventId> = event.causes.iter().collect();
    format!("{:?} {:?} {:?} {causes:?}", event.at, event.node, event.what)
}

type Checked = Result<(), String>;

fn demand(holds: bool, what: impl FnOnce() -> String) -> Checked {
    if holds { Ok(()) } else { Err(what()) }
}

/// The same input gives the same record.
fn is_determined(case: &Case, run: &Run) -> Checked {
    let again = case.run();
    let differs = (0..run.record.events.len().max(again.record.events.len()))
        .find(|i| *i >= again.record.events.len() || line(run, *i) != line(&again, *i));
    demand(differs.is_none(), || format!("event {differs:?} differs in a second run"))?;
    demand(run.hash() == again.hash(), || "the hashes differ".into())?;
    demand(run.judgement == again.judgement, || "the judgements differ".into())
}

/// Time is monotonic, and causes precede effects. The run ends by its deadline and hits no size
/// limit.
fn goes_on(run: &Run) -> Checked {
    let mut last = Default::default();
    for (index, event) in run.record.events.iter().enumerate() {
        demand(event.at >= last, || format!("time goes back at {index}"))?;
        last = event.at;
        let first = event.causes.iter().all(|c| (c.0 as usize) < index);
        demand(first, || format!("an effect before its cause at {index}"))?;
        let limit = matches!(event.what, What::Limit(_));
        demand(!limit, || format!("a limit at {index}, although nothing runs for ever"))?;
    }
    demand(run.end >= last && run.end <= run.compiled.plan.until, || "a wrong end".into())
}

/// Each stream delivers a prefix of its sent messages, in order and never faster than its link.
fn streams_deliver_prefixes(run: &Run) -> Checked {
    let mut streams: BTreeMap<(ConnId, ProcId), (bool, Option<EventId>)> = BTreeMap::new();
    for message in &run.record.messages {
        let (broken, last) = streams.entry((message.conn, message.from)).or_default();
        let Some(event) = message.delivered else {
            *broken = true;
            continue;
        };
        demand(!*broken && *last < Some(event), || format!("{event:?} is out of order"))?;
        *last = Some(event);
        let (sent, here) = (run.record.event(message.sent), run.record.event(event));
        let least = run.compiled.settings.duration("link.delay");
        demand(here.at.since(sent.at) >= least, || format!("{event:?} comes too fast"))?;
        demand((sent.node, here.node) == (message.from, message.to), || "lost its way".into())?;
    }
    Ok(())
}

/// A stopped process sends and testifies nothing until it resumes.
fn the_stopped_are_silent(run: &Run) -> Checked {
    let mut still = vec![false; run.names().nodes.len()];
    for (index, event) in run.record.events.iter().enumerate() {
        let node = usize::from(event.node.0);
        match event.what {
            What::Halt(..) => still[node] = true,
            What::Resume | What::Crash(_) => still[node] = false,
            // These notes only predict deadlines from the clocks. They are not actions of the
            // process.
            What::Note(Testimony::Expires(..) | Testimony::Moves(..)) => {}
            What::Note(_) | What::Send(..) => {
                demand(!still[node], || format!("event {index} of one that stands still"))?;
            }
            _ => {}
        }
    }
    Ok(())
}

/// The verdict's counts add up and match the findings.
fn the_judge_is_sane(run: &Run) -> Checked {
    let v = &run.judgement.verdict;
    let sum = v.stale_accepted + v.stale_rejected + v.stale_pending;
    demand(v.stale_attempts == sum, || "stale attempts do not add up".into())?;
    let count =
        |is: fn(&Finding) -> bool| run.judgement.findings.iter().filter(|f| is(f)).count() as u64;
    for (name, figure, found) in [
        ("corruption", v.corruption, count(|f| matches!(f, Finding::Corruption { .. }))),
        ("lost", v.lost_updates, count(|f| matches!(f, Finding::LostUpdate { .. }))),
        ("torn", v.torn_sections, count(|f| matches!(f, Finding::Torn { .. }))),
        (
            "invariant",
            v.invariant_broken.unwrap_or(0),
            count(|f| matches!(f, Finding::InvariantBroken { .. })),
        ),
        (
            "duplicate",
            v.duplicate_work.unwrap_or(0),
            count(|f| matches!(f, Finding::Duplicate { .. })),
        ),
        ("double", v.double_grant, count(|f| matches!(f, Finding::DoubleGrant { .. }))),
        ("broken", v.broken_promises, count(|f| matches!(f, Finding::Broken { .. }))),
        ("outlived", v.outlived, count(|f| matches!(f, Finding::Outlived { .. }))),
        ("accepted", v.stale_accepted, count(|f| matches!(f, Finding::StaleAccepted { .. }))),
        ("rejected", v.stale_rejected, count(|f| matches!(f, Finding::StaleRejected { .. }))),
        ("legit", v.legit_rejected, count(|f| matches!(f, Finding::LegitRejected { .. }))),
    ] {
        demand(figure == found, || format!("{name}: {figure} counted, {found} found"))?;
    }
    let overlaps = run.judgement.findings.iter().filter_map(|f| match f {
        Finding::Overlap { from, to, .. } => Some(to.since(*from).0),
        _ => None,
    });
    demand(v.overlap_us == overlaps.sum::<u64>(), || "overlaps do not add up".into())?;
    let truths = run.judgement.intervals.iter().filter(|i| i.kind == IntervalKind::Truth).count();
    let grants = run.record.events.iter().filter(|e| event::kind(e) == "grant").count();
    let assumed = run.record.events.iter().filter(|e| {
        matches!(e.note(), Some(Testimony::Grant { client, term: Some(Micros::ZERO), .. }) if *client == e.node)
    });
    demand(truths == grants && v.grants as usize + assumed.count() == grants, || "grants".into())?;
    for i in &run.judgement.intervals {
        demand(i.from <= i.to && i.to <= run.end, || format!("{i:?} leaves the run"))?;
    }
    let events = run.record.events.len() as u32;
    let shown = run.judgement.findings.iter().all(|f| f.event().0 < events);
    demand(shown, || "a finding without an event".into())
}

fn state(world: &World<Locks>, nodes: usize) -> String {
    let of = |p: u16| {
        let p = ProcId(p);
        let tasks: Vec<_> = (0..4).map(|t| world.task(p, t)).collect();
        format!("{:?} {tasks:?} {:?} {:?}", world.facts(p), world.locals(p), world.halt(p))
    };
    (0..nodes as u16).map(of).collect::<Vec<_>>().join("\n")
}

/// Seeking gives the same state as a replay from the start.
fn seeking_is_replaying(run: &Run, draws: &mut Draws) -> Checked {
    let nodes = run.names().nodes.len();
    let (mut world, mut record) = (run.compiled.world(), Record::default());
    let mut last = 0;
    while world.step(&mut record) {
        // A step without events only moves the clock; seeking goes to events.
        if std::mem::replace(&mut last, world.events()) == world.events() || draws.up_to(40) > 0 {
            continue;
        }
        let event = EventId(world.events() - 1);
        let sought = run.world_at(event);
        let same = state(&sought, nodes) == state(&world, nodes);
        demand(same, || format!("seeking to {event:?} shows another state"))?;
    }
    demand(record.events.len() == run.record.events.len(), || "a replay is shorter".into())
}

/// A timed edit changes no earlier event. An edit after the end only lengthens the run.
fn the_past_stays(case: &Case, run: &Run, draws: &mut Draws) -> Checked {
    let mut other = Case { scenario: case.scenario.clone(), edits: case.edits.clone() };
    let all = specs(&case.scenario.system);
    let mut at = None;
    for _ in 0..20 {
        let edit = random_line(draws, case, &all);
        at = edit.strip_prefix("at ").and_then(|e| e.split_whitespace().next()).map(String::from);
        if at.is_some() && add(&mut other, edit) {
            break;
        }
        at = None;
    }
    let Some(at) = at.and_then(|t| lockscope_core::sim::Micros::parse(&t)) else { return Ok(()) };
    let after = other.run();
    let at = at.min(run.end);
    let past = |run: &Run| run.record.events.iter().filter(|e| e.at < at).count();
    let edit = other.edits.last().cloned().unwrap_or_default();
    demand(past(run) == past(&after), || format!("`{edit}` changes how long the past is"))?;
    let differs = (0..past(run)).find(|i| line(run, *i) != line(&after, *i));
    demand(differs.is_none(), || format!("`{edit}` changes event {differs:?} of the past"))
}

/// Printed edits parse back unchanged. Every event, mark and export can be rendered.
fn words_hold(run: &Run) -> Checked {
    let ids: Vec<&str> = run.names().nodes.iter().map(|n| n.id.as_str()).collect();
    for edit in &run.compiled.edits {
        let again = parse_edit(&edit.to_string(), &ids);
        demand(again.as_ref() == Ok(edit), || format!("`{edit}` reads back as {again:?}"))?;
    }
    let picture = diagram::layout(run, diagram::FILE_WIDTH);
    let svg = diagram::svg(run, &picture);
    let all = [narrate::log(run), narrate::markdown(run), narrate::mermaid(run), svg];
    demand(all.iter().all(|t| !t.is_empty()), || "an export is empty".into())?;
    let json = narrate::json(run).to_string();
    let read = serde_json::from_str::<serde_json::Value>(&json);
    demand(read.is_ok(), || "the JSON cannot be read".into())
}

fn check(seed: u64) -> Checked {
    let case = script(seed);
    let run = case.run();
    let mut draws = Draws::new(seed ^ 0x5EED);
    is_determined(&case, &run)?;
    goes_on(&run)?;
    streams_deliver_prefixes(&run)?;
    the_stopped_are_silent(&run)?;
    the_judge_is_sane(&run)?;
    seeking_is_replaying(&run, &mut draws)?;
    the_past_stays(&case, &run, &mut draws)?;
    if seed.is_multiple_of(8) { words_hold(&run) } else { Ok(()) }
}

#[test]
#[ignore = "long"]
fn whatever_is_done_to_a_run_the_same_things_hold() {
    let seeds = Vec::from_iter(seeds(usual_or_full(300, 1_200)));
    let threads = std::thread::available_parallelism().map_or(1, |n| n.get() as u64);
    std::thread::scope(|scope| {
        for thread in 0..threads {
            let seeds = seeds.iter().copied().skip(thread as usize).step_by(threads as usize);
            scope.spawn(move || {
                for seed in seeds {
                    if let Err(what) = check(seed) {
                        let case = script(seed);
                        panic!(
                            "{what}\n{:#?}\nreplay with: SEED={seed} cargo test run::random_scripts -- --ignored",
                            case.edits
                        );
                    }
                }
            });
        }
    });
}

#[test]
fn scripts_are_of_all_kinds() {
    // A `limit` event occurs only in a run that is cut off.
    let never = ["limit"];
    let mut missing: Vec<&str> = event::common_kinds().into_iter().map(|k| k.0).collect();
    missing.retain(|word| !never.contains(word));
    for seed in 0..4_800 {
        let run = script(seed).run();
        for event in &run.record.events {
            missing.retain(|word| *word != event::kind(event));
        }
        if missing.is_empty() {
            return;
        }
    }
    panic!("{missing:?} never happened");
}
