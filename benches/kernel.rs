//! Benchmarks of the simulation kernel, seeking, judging, exhaustive search and layout. A bare
//! binary heap is the kernel's baseline.
//!
//! `cargo bench` prints a table. Timings are the best of several rounds, because noise only slows a
//! measurement down. Seeking reports percentiles instead.

use std::cmp::Reverse;
use std::collections::BinaryHeap;
use std::hint::black_box;
use std::time::Instant;

use lockscope_core::run::{ClientSpec, Compiled, Run, Scenario, compile};
use lockscope_core::search::{ExhaustiveSearch, SearchGoal};
use lockscope_core::sim::{EventId, Record};
use lockscope_core::systems::{Locks, Registry};

const ROUNDS: usize = 9;

/// Two clients that take the lock in turn, `rounds` times each.
fn scenario(rounds: u32) -> Compiled {
    let body = "acquire;read x;work 10ms;write x = x + 1;release;sleep 5ms";
    let mut program = vec![format!("repeat {rounds}")];
    program.extend(body.split(';').map(String::from));
    program.push("end".into());
    let client = |start: &str| ClientSpec {
        start: Some(start.into()),
        program: program.clone(),
        ..ClientSpec::default()
    };
    let scenario = Scenario {
        final_condition: None,
        rows: Default::default(),
        system: "lease".into(),
        until: "20000s".into(),
        seed: 1,
        settings: [("link.delay".to_string(), "2ms".to_string())].into(),
        locks: vec!["lock".into()],
        cells: [("x".to_string(), 0)].into(),
        resources: Default::default(),
        tables: Default::default(),
        gateway: false,
        labels: Default::default(),
        currency: None,
        steps: Default::default(),
        hidden: Vec::new(),
        typed: false,
        invariant: None,
        clients: [("client-a".to_string(), client("0s")), ("client-b".to_string(), client("1ms"))]
            .into(),
    };
    compile(&scenario, &[], &Registry::standard()).expect("the scenario is right")
}

/// Seconds of the fastest of several rounds.
fn best(mut work: impl FnMut()) -> f64 {
    (0..ROUNDS).map(|_| seconds(&mut work)).fold(f64::MAX, f64::min)
}

fn seconds(work: impl FnOnce()) -> f64 {
    let start = Instant::now();
    work();
    start.elapsed().as_secs_f64()
}

/// The baseline: a bare loop that pops, records and pushes `events` events. No kernel can be
/// faster.
fn bare_heap(events: usize) {
    let mut heap = BinaryHeap::new();
    let mut record: Vec<[u64; 6]> = Vec::new();
    for n in 0..16u64 {
        heap.push(Reverse((n * 7, n)));
    }
    let mut created = 16;
    while record.len() < events {
        let Some(Reverse((at, n))) = heap.pop() else { break };
        record.push([at, n, at ^ n, created, 0, 0]);
        created += 1;
        heap.push(Reverse((at + 1 + (n * 2_654_435_761) % 1_000, created)));
    }
    black_box(record.len());
}

fn main() {
    kernel(13_000);
    kernel(200_000);
    seek(10_000);
    seek(100_000);
    judged();
    searched();
    crowded();
    lesson("13-herd", "fifty");
    lesson("11-contention", "base");
}

/// Measures the kernel with a full record, in turns with the bare heap, in runs of about `wanted`
/// events. The record of a long run needs new pages from the operating system.
fn kernel(wanted: usize) {
    let (compiled, repeats) = (scenario((wanted / 66) as u32), 1_000_000 / wanted);
    let (mut events, mut kernel, mut bare) = (0, f64::MAX, f64::MAX);
    for _ in 0..ROUNDS {
        let simulate = |_| {
            let mut record: Record<Locks> = Record::default();
            compiled.simulate(&mut record);
            events = black_box(&record).events.len();
        };
        kernel = kernel.min(seconds(|| (0..repeats).for_each(simulate)));
        bare = bare.min(seconds(|| (0..repeats).for_each(|_| bare_heap(events))));
    }
    let millions = (events * repeats) as f64 / 1e6;
    println!(
        "kernel, {events:>6} events    {:>8.1} % of a bare heap: {:.1} against {:.1} M events/s",
        bare / kernel * 100.0,
        millions / kernel,
        millions / bare
    );
}

/// Measures seeking to pseudo-random events in a run of about `wanted` events.
fn seek(wanted: usize) {
    let run = Run::of(scenario((wanted / 56) as u32));
    let events = run.record.events.len();
    let mut times: Vec<f64> = (0..2_000usize)
        .map(|n| {
            let event = EventId((n * 7_919 % events) as u32);
            let start = Instant::now();
            black_box(run.world_at(event));
            start.elapsed().as_secs_f64() * 1e3
        })
        .collect();
    times.sort_by(f64::total_cmp);
    let p99 = times[times.len() * 99 / 100];
    println!(
        "seek in {events:>7} events   {p99:>8.3} ms p99, {:.3} ms median",
        times[times.len() / 2]
    );
}

/// Measures simulating and judging many short runs of one plan.
fn judged() {
    let compiled = scenario(1);
    const RUNS: usize = 2_000;
    let time = best(|| {
        for _ in 0..RUNS {
            black_box(compiled.judge());
        }
    });
    println!("short runs judged       {:>8.1} k runs/s", RUNS as f64 / time / 1e3);
}

/// Measures the exhaustive search over one pause in the lease-expiration race. The search first
/// finds the pause lengths that change the event order. Then it runs and judges each schedule under
/// three checks.
fn searched() {
    let path =
        concat!(env!("CARGO_MANIFEST_DIR"), "/tests/released/lessons/05-lease-expiration.md");
    let lesson = lockscope_lesson::read(path.as_ref()).expect("it is a lesson");
    let compile = |edits: &[String]| compile(&lesson.scenario, edits, &Registry::standard());
    let (mut whole, mut tries, mut found) = (f64::MAX, f64::MAX, (0, 0));
    for _ in 0..ROUNDS * 3 {
        let start = Instant::now();
        let mut proof =
            ExhaustiveSearch::new(&compile, &[], SearchGoal::Harm).expect("the scenario is right");
        while !proof.counted() {
            proof.step();
        }
        let counted = Instant::now();
        proof.finish();
        tries = tries.min(counted.elapsed().as_secs_f64());
        whole = whole.min(start.elapsed().as_secs_f64());
        found = (proof.schedules.len() * proof.rows.len(), proof.runs);
    }
    println!("search, runs judged     {:>8.1} k runs/s", found.0 as f64 / tries / 1e3);
    println!("search, from first to last {:>6.1} ms for {} runs", whole * 1e3, found.1);
}

/// Measures what a press in a lesson costs before any drawing.
fn lesson(stem: &str, variant: &str) {
    let path = format!("{}/lessons/{stem}.md", env!("CARGO_MANIFEST_DIR"));
    let lesson = lockscope_lesson::read(path.as_ref()).expect("it is a lesson");
    let compiled = lesson.compile(variant, &[]).expect("the variant exists");
    let mut events = 0;
    let time = best(|| events = Run::of(compiled.clone()).record.events.len());
    let name = format!("{}, {variant}", lesson.id);
    println!("{name:<23} {:>8.1} ms simulated and judged, {events} events", time * 1e3);
}

/// Measures simulation, judging and layout for fifty clients on five servers. Each release wakes
/// all waiters.
fn crowded() {
    let program = ["acquire", "read x", "work 2s", "write x = x + 1", "release"];
    let client = |number: u32| ClientSpec {
        start: Some(format!("{}ms", 20 * number)),
        program: program.map(String::from).to_vec(),
        ..ClientSpec::default()
    };
    let settings = [("lock.watch", "parent"), ("zookeeper.servers", "5")];
    let scenario = Scenario {
        final_condition: None,
        rows: Default::default(),
        system: "zookeeper".into(),
        until: "300s".into(),
        seed: 1,
        settings: settings.map(|(key, value)| (key.to_string(), value.to_string())).into(),
        locks: vec!["lock".into()],
        cells: [("x".to_string(), 0)].into(),
        resources: Default::default(),
        tables: Default::default(),
        gateway: false,
        labels: Default::default(),
        currency: None,
        steps: Default::default(),
        hidden: Vec::new(),
        typed: false,
        invariant: None,
        clients: (0..50).map(|n| (format!("client-{:02}", n + 1), client(n))).collect(),
    };
    let compiled = compile(&scenario, &[], &Registry::standard()).expect("the scenario is right");
    let run = Run::of(compiled.clone());
    let simulated = best(|| drop(black_box(Run::of(compiled.clone()))));
    let width = lockscope_diagram::FILE_WIDTH;
    let drawn = best(|| drop(black_box(lockscope_diagram::layout(&run, width))));
    println!(
        "50 clients, 5 servers   {:>8.0} ms simulated and judged, {:.0} ms laid out, {} events",
        simulated * 1e3,
        drawn * 1e3,
        run.record.events.len()
    );
}
