//! The cluster shows the world, and nothing else.

use std::rc::Rc;

use lockscope_cluster::scene::{Belief, Scene, Server};
use lockscope_cluster::{Cluster, Moment, Options};
use lockscope_core::judge::{BeliefEnd, LockId, Testimony};
use lockscope_core::run::{NodeKind, Run};
use lockscope_core::sim::{Micros, ProcId, World};
use lockscope_core::systems::{Fact, Locks, Piece};
use lockscope_lesson::anchor;

use super::support::{attribute, descendants, text};
use crate::run::given::teller;
use crate::run::random_scripts::script;
use crate::support::{Draws, cases, lessons, race, seeds, world_at};
use crate::systems::redis_commands::tellers;

fn holders(facts: &[Fact]) -> Vec<(LockId, ProcId)> {
    let holder = |fact: &Fact| match *fact {
        Fact::Holder { lock, client, .. } => Some((lock, client)),
        _ => None,
    };
    facts.iter().filter_map(holder).collect()
}

fn seats(facts: &[Fact]) -> Vec<(ProcId, i64)> {
    let seat = |fact: &Fact| match *fact {
        Fact::Seat { client, number, .. } => Some((client, number)),
        _ => None,
    };
    facts.iter().filter_map(seat).collect()
}

pub fn check_server(server: &Server, world: &World<Locks>, now: Micros) {
    let cell = |fact: &Fact| match *fact {
        Fact::Cell { cell, value } => Some((cell, value)),
        _ => None,
    };
    let values = Vec::from_iter(server.values.iter().map(|value| (value.cell, value.value)));
    assert_eq!(values, Vec::from_iter(world.facts(server.node).iter().filter_map(cell)));

    let mut nodes = Vec::from_iter(server.members.iter().map(|member| member.node));
    if nodes.is_empty() {
        assert_eq!(server.condition.is_down, world.is_down(server.node));
        nodes.push(server.node);
    }
    // A group shows what one of its running servers knows.
    let running = nodes.into_iter().filter(|node| !world.is_down(*node));
    let mut known = Vec::from_iter(running.map(|node| world.facts(node)));
    if known.is_empty() {
        known.push(Vec::new());
    }
    let entries = server.queues.iter().flat_map(|(_, entries)| entries);
    let entries =
        Vec::from_iter(entries.filter(|e| e.gone.is_none()).map(|e| (e.client, e.number)));
    let keys = Vec::from_iter(server.keys.iter().filter_map(|key| Some((key.lock, key.holder?))));
    // The world drops an expired key with its next step, and the picture at once.
    let live = server.keys.iter().filter(|key| !key.has_run_out(now));
    let live = Vec::from_iter(live.filter_map(|key| Some((key.lock, key.holder?))));
    let agrees = |facts: &Vec<Fact>| match server.queues.is_empty() {
        true => keys == holders(facts) || live == holders(facts),
        false => entries == seats(facts),
    };
    assert!(known.iter().any(agrees), "{server:#?}\n{known:#?}");
}

pub fn check_clients(scene: &Scene, run: &Run, world: &World<Locks>) {
    assert_eq!(scene.clients.len(), run.names().of_kind(NodeKind::Client).count());
    // A program that ignores a refusal goes on believing, although its library knows better.
    let mut notes = run.record.events.iter().filter_map(|event| event.note());
    let ignores = notes.any(|note| matches!(note, Testimony::Doubt(_, BeliefEnd::Ignored)));
    for client in &scene.clients {
        let says_so = |fact: &Fact| {
            matches!(fact, Fact::Row { value, .. }
                if matches!(value.first(), Some(Piece::Word(word)) if word.starts_with("I hold")))
        };
        let is_running = !world.is_down(client.node) && !world.has_ended(client.node);
        let thinks = is_running && world.facts(client.node).iter().any(says_so);
        let shown = matches!(client.belief, Belief::True | Belief::Stale | Belief::AsksAgain);
        assert!(shown == thinks || shown && ignores, "{client:#?}");
        assert_eq!(client.condition.is_down, world.is_down(client.node));
        let halt = world.halt(client.node).filter(|_| !world.is_down(client.node));
        assert_eq!(client.condition.halt.map(|halt| halt.0), halt.map(|halt| halt.0));
    }
}

/// Looks at a run at random times, forwards and backwards.
fn check(run: Run, draws: &mut Draws, looks: usize) {
    let cluster = Cluster::of(Rc::new(run));
    let run = cluster.run();
    for _ in 0..looks {
        let event = &run.record.events[draws.up_to(run.record.events.len() as u64 - 1) as usize];
        let moment = Moment::at(run, event.at);
        let (scene, world) = (cluster.scene(moment), world_at(run, event.at));
        scene.servers.iter().for_each(|server| check_server(server, &world, event.at));
        check_clients(&scene, run, &world);
        let picture = cluster.picture(moment, &Options::default());
        let stops = descendants(&picture).into_iter().filter_map(|e| attribute(e, "tabindex"));
        assert_eq!(stops.filter(|index| *index == "0").count(), 1, "the cluster is one Tab stop");
        let later = cluster.tempo().after(moment.at, 16.0);
        assert!(later > moment.at, "time passes");
    }
    assert!(cluster.remarks().is_sorted_by_key(|remark| remark.event));
}

#[test]
#[ignore = "long"]
fn at_any_moment_of_a_random_run_it_shows_the_holders_beliefs_and_values_of_the_world() {
    for seed in seeds(150) {
        check(script(seed).run(), &mut Draws::new(seed), 12);
    }
}

#[test]
fn so_it_does_in_every_run_of_the_lessons_and_cases() {
    let mut draws = Draws::new(1);
    for lesson in lessons().into_iter().chain(cases()) {
        for variant in &lesson.variants {
            let mut compiled = lesson.compile(&variant.name, &[]).expect("it compiles");
            // A long run has no other kinds of moments than its start.
            let plan = Rc::make_mut(&mut compiled.plan);
            plan.until = plan.until.min(Micros::from_secs(20));
            println!("{}, {}", lesson.id, variant.name);
            check(Run::of(compiled), &mut draws, 4);
        }
    }
}

fn told(id: &str, variant: &str, seconds: &str) -> String {
    let lesson = lessons().into_iter().find(|lesson| lesson.id == id).expect("a lesson");
    let cluster = Cluster::of(Rc::new(Run::of(lesson.compile(variant, &[]).expect("a run"))));
    let moment = Moment::at(cluster.run(), Micros::parse(seconds).expect("a time"));
    text(&cluster.picture(moment, &Options::default()))
}

#[test]
fn its_words_tell_who_holds_who_watches_and_why_majorities_meet() {
    for (id, variant, at, wanted) in [
        (
            "break-it",
            "paused",
            "5.05s",
            &["A holds the lock. 5.0 s left", "B waits", "paused 3.9 s"][..],
        ),
        ("break-it", "paused", "11s", &["B holds the lock.", "but that is no longer true."]),
        (
            "break-it",
            "paused",
            "13.3s",
            &["$110 should be $130 B wrote $100 + $20 erased A wrote $100 + $10"],
        ),
        (
            "break-it",
            "fixed",
            "13.26s",
            &["only token 42 or higher", "token 41 A tried $100 + $10 rejected"],
        ),
        (
            "zookeeper-recipe",
            "base",
            "1.6s",
            &["/locks/lock", "lock-0 lowest A holds", "B watches lock-0", "C watches lock-1"],
        ),
        ("zookeeper-recipe", "crash", "12.12s", &["lock-0 of A. session expired"]),
        (
            "redlock",
            "partition",
            "0.8s",
            &[
                "Any two quorums overlap",
                "refused B",
                "3 of 5 ✓ ✓ ✓ valid for 9.0 s",
                "of 10 s − 300 ms spent − 102 ms drift",
                "No quorum . 2 of 5 × ✓ ✓",
            ],
        ),
        ("etcd", "mutex", "1s", &["lowest A holds", "B watches rev"]),
    ] {
        let words = told(id, variant, at);
        assert!(wanted.iter().all(|part| words.contains(part)), "{id}, {variant}, {at}: {words}");
    }
}

/// The words of the picture at an event, which may stand in the middle of a node's step.
fn told_at(run: Run, event: &str) -> String {
    let moment = Moment::of_event(&run, anchor(&run, event).expect(event).0);
    text(&Cluster::of(Rc::new(run)).picture(moment, &Options::default()))
}

#[test]
fn it_shows_the_cause_beside_an_outcome() {
    let all = Vec::from_iter(lessons().into_iter().chain(cases()));
    for (id, variant, event, wanted) in [
        ("break-it", "paused", "accept client-a", "was paused 12 s"),
        ("redisson", "base", "work client-a", "hold count 2"),
        ("redisson", "base", "work client-a", "watchdog renews in"),
        ("write-skew", "snapshot", "work client-b", "checking -50 B’s snapshot: 50"),
        ("flash-sale", "rush", "read-column client-b", "Saw seats = 1"),
        ("flash-sale", "rush", "end client-b", "-1 was 0"),
        ("seat-hold", "paused", "end client-b", "Not running"),
        ("seat-hold", "paused", "end client-a", "wrong data"),
        ("outbox", "twice", "accept mail#2", "restarted"),
        ("outbox", "early", "rollback client-a", "A’s transaction undone"),
        ("outbox", "keyed", "reject mail", "rejected: exists already"),
        ("what-a-fence-does-not-do", "fixed", "reject client-a", "token 42 B: read"),
        ("redlock-debate", "held", "release client-a", "Too late"),
        ("redlock-under-fire", "delayed", "accept client-a", "Redis 3 silent 7.3 s left"),
        ("zookeeper-in-production", "cut-off", "accept client-a", "talks to server 1"),
        ("get-then-delete", "base", "remove client-b", "A deleted B’s lock The lock is free"),
    ] {
        let lesson = all.iter().find(|lesson| lesson.id == id).expect(id);
        let words = told_at(Run::of(lesson.compile(variant, &[]).expect("a run")), event);
        assert!(words.contains(wanted), "{id}, {variant}: {words}");
    }
}

#[test]
fn a_reply_is_on_its_wire_at_the_decision_and_not_before() {
    assert!(told_at(race().run(), "accept client-b").contains("accepted"));
    assert!(!told_at(race().run(), "write client-b").contains("accepted"));
}

#[test]
fn a_message_takes_long_enough_to_be_read_and_a_wait_runs_faster() {
    let cluster = Cluster::of(Rc::new(race().set("acquire.wait", "queue").run()));
    let (tempo, record) = (cluster.tempo(), &cluster.run().record);
    let first = &record.messages[0];
    let [sent, arrived] =
        [first.sent, first.delivered.expect("it arrives")].map(|e| record.event(e).at);
    assert!((595..=605).contains(&tempo.millis_between(sent, arrived)));
    assert_eq!(tempo.fast_forward(sent), None);
    let waiting = Micros::from_secs(6);
    assert_eq!(tempo.fast_forward(waiting), Some(3));
    assert_eq!(tempo.after(waiting, 1000.0), Micros::from_secs(9));
}

#[test]
fn it_shows_a_given_step_by_its_call_and_a_programs_own_retries_as_waiting() {
    let scene = |run: Run| {
        let moment = Moment::at(&run, Micros::from_secs(1));
        Cluster::of(Rc::new(run)).scene(moment)
    };
    let deposit = scene(teller("loop; read x; let n = deposit(x); until ok; write x = n").run());
    assert_eq!(deposit.clients[0].step.as_deref(), Some("let n = deposit(x)"));
    let case =
        tellers("loop; SET lock 1 NX PX 2000; if ok break; sleep 1s; end; work 3s; DEL lock");
    assert_eq!(scene(case.run()).clients[1].belief, Belief::Waits);
    check(case.run(), &mut Draws::new(1), 40);
}
