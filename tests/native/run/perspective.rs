//! Tests of a single node's perspective on a run. Equal observations must render equally.

use lockscope_core::run::perspective::{Observation, ObservationKind, Perspective};
use lockscope_core::run::{Run, compile, event};
use lockscope_core::sim::{EventId, Local, MsgId, ProcId, What};
use lockscope_core::systems::Registry;
use lockscope_diagram::{Picture, layout_perspective};
use lockscope_narrate as narrate;

use crate::support::{Case, Draws, busy, race, random_edit, replaying, seeds};

const CASES: u64 = 120;

fn eyes(run: &Run, node: &str) -> Perspective {
    Perspective::of(run, run.names().find(node).expect("the node exists"))
}

/// Renders a node's observations as a diagram and a log.
fn shown(run: &Run, node: ProcId, seen: &[Observation]) -> (Picture, Vec<String>) {
    let told = seen
        .iter()
        .filter(|s| narrate::worth_telling(run, s))
        .map(|s| format!("{} {}", narrate::reading(s.local), narrate::seen_sentence(run, node, s)));
    (layout_perspective(run, node, seen, 640), told.collect())
}

/// The log from a node's perspective, up to a time on its own clock.
fn log(run: &Run, node: &str, until: i64) -> Vec<String> {
    let eyes = eyes(run, node);
    let count = eyes.seen.partition_point(|s| s.local.0 <= until);
    shown(run, eyes.node, &eyes.seen[..count]).1
}

/// Asserts that the node observes the same in both runs until local time `at`, and something
/// different later.
fn alike_until(one: &Run, other: &Run, node: &str, at: i64) {
    let (a, b) = (eyes(one, node), eyes(other, node));
    let same = alike((one, &a), (other, &b));
    let first = |eyes: &Perspective| eyes.seen.get(same).map(|s| s.local);
    let differs = [first(&a), first(&b)].into_iter().flatten().min();
    assert!(same > 0 && differs.is_some_and(|d| d > Local(at)), "{differs:?}");
    assert_eq!(log(one, node, at), log(other, node, at));
}

#[test]
fn to_b_a_slow_holder_and_a_dead_one_look_alike() {
    let slow = race().run();
    let dead = Case { edits: vec!["at 1200ms crash client-a".into()], ..race() }.run();
    let (a, b) = (eyes(&slow, "client-b"), eyes(&dead, "client-b"));
    // B's observations match from its first request to the end of its program.
    assert_eq!((alike((&slow, &a), (&dead, &b)), a.seen.len()), (b.seen.len(), b.seen.len()));
    assert_eq!(log(&slow, "client-b", i64::MAX), log(&dead, "client-b", i64::MAX));
    assert!(slow.judgement.verdict.harmed() && !dead.judgement.verdict.harmed());
}

#[test]
fn to_a_client_a_cut_and_a_service_that_stands_still_look_alike_until_something_comes_back() {
    let edits = |edit: &str| Case { edits: vec![edit.into()], ..race() }.run();
    let cut = edits("at 1010ms cut client-b lock-service for 20s");
    let still = edits("at 1010ms pause lock-service for 20s");
    alike_until(&cut, &still, "client-b", 8_000_000);
    // A can tell the runs apart: its release gets a reply in only one.
    let (a, b) = (eyes(&cut, "client-a"), eyes(&still, "client-a"));
    assert!(alike((&cut, &a), (&still, &b)) < a.seen.len());
}

#[test]
fn a_pause_is_not_seen_and_what_came_meanwhile_is_read_after_it() {
    let run = race().set("acquire.wait", "queue").edits("at 500ms pause client-b for 12s").run();
    let eyes = eyes(&run, "client-b");
    assert!(eyes.seen.iter().all(|s| {
        let what = &run.record.event(s.event).what;
        !matches!(what, What::Halt(..) | What::Resume | What::Cut(_) | What::Hold(_))
    }));
    assert!(eyes.seen.windows(2).all(|w| w[0].local <= w[1].local && w[0].since <= w[1].since));
    let asked = race().edits("at 1100ms pause client-b for 12s").set("acquire.wait", "queue").run();
    let eyes = Perspective::of(&asked, eyes.node);
    let late: Vec<&Observation> = eyes.seen.iter().filter(|s| s.since != s.event).collect();
    assert!(!late.is_empty());
    for seen in late {
        assert!(matches!(seen.what, ObservationKind::Got(_)));
        assert_eq!(seen.local, Local(13_100_000), "read when it went on");
    }
}

#[test]
fn a_restarted_node_remembers_nothing_and_the_dead_see_nothing() {
    let run =
        race().edits("at 500ms crash client-b; at 2s crash client-b; at 3s restart client-b").run();
    let eyes = eyes(&run, "client-b");
    let at = |ms: u64| {
        let count = run.record.events.partition_point(|e| e.at.0 <= ms * 1_000) as u32;
        eyes.until(&run, Some(EventId(count - 1)))
    };
    assert!(at(2_500).is_empty(), "it is dead");
    let life = at(3_500);
    assert!(matches!(run.record.event(life[0].event).what, What::Restart));
    assert!(narrate::own_report(&run, &eyes, Some(life[0].since)).lines.len() > 1);
}

#[test]
fn the_fog_hides_what_only_an_observer_knows() {
    for run in [race().run(), race().edits("set resource.check token").run()] {
        for node in ["client-a", "client-b", "lock-service", "resource"] {
            let eyes = eyes(&run, node);
            for line in shown(&run, eyes.node, &eyes.seen).1 {
                for word in
                    ["still thinks", "stale", "at once", "expired", "paused", "inconsistent"]
                {
                    assert!(!line.contains(word), "{node}: {line}");
                }
            }
        }
    }
}

/// Two runs of one random scenario with different edits.
fn pair(seed: u64) -> Option<(Run, Run)> {
    let mut draws = Draws::new(seed);
    let case = busy(&mut draws);
    let run = |draws: &mut Draws| {
        let mut edits = Vec::new();
        for _ in 0..1 + draws.up_to(3) {
            let edit = random_edit(draws);
            // Skip settings: they change a node's behaviour from the start, which makes a different
            // scenario.
            if !edit.contains(" set ") {
                edits.push(edit);
            }
        }
        compile(&case.scenario, &edits, &Registry::standard()).ok().map(Run::of)
    };
    Some((run(&mut draws)?, run(&mut draws)?))
}

#[test]
fn two_runs_with_equal_histories_at_a_node_render_equally_for_it() {
    let (mut compared, mut differ) = (0, 0);
    for seed in seeds(CASES) {
        let Some((one, other)) = pair(seed) else { continue };
        for lane in 0..one.names().nodes.len() as u16 {
            let (a, b) =
                (Perspective::of(&one, ProcId(lane)), Perspective::of(&other, ProcId(lane)));
            let same = alike((&one, &a), (&other, &b));
            differ += usize::from(same < a.seen.len().max(b.seen.len()));
            let (first, second) = (&a.seen[..same], &b.seen[..same]);
            compared += same;
            let hint = format!("lane {lane}");
            assert_eq!(shown(&one, a.node, first), shown(&other, b.node, second), "{hint}");
            // Compare the node's inspector text at the last boundary between two instants.
            let whole = (1..same).rev().find(|k| a.seen[*k].local != a.seen[k - 1].local);
            let Some(k) = whole else { continue };
            let knows = |run: &Run, eyes: &Perspective| {
                narrate::own_report(run, eyes, Some(eyes.seen[k - 1].since)).lines
            };
            assert_eq!(knows(&one, &a), knows(&other, &b), "{hint}");
        }
    }
    assert!(replaying() || compared > 5_000 && differ > 100, "{compared} {differ}");
}

#[test]
fn every_mark_of_a_foggy_picture_lies_in_it_and_names_something_seen() {
    for seed in seeds(40) {
        let Some((run, _)) = pair(seed) else { continue };
        for lane in 0..run.names().nodes.len() as u16 {
            let eyes = Perspective::of(&run, ProcId(lane));
            for width in [340, 800] {
                let picture = layout_perspective(&run, eyes.node, &eyes.seen, width);
                for mark in &picture.marks {
                    let (area, at) = (mark.bounds, mark.event.0 as usize);
                    assert!(area.bottom <= picture.height + 2, "{mark:?}");
                    assert!(at < eyes.seen.len().max(1), "seed {seed}");
                }
            }
        }
    }
}

/// The length of the common prefix of two perspectives. Both the events and the local clock
/// readings must match.
fn alike(one: (&Run, &Perspective), other: (&Run, &Perspective)) -> usize {
    let pairs = one.1.seen.iter().zip(&other.1.seen);
    pairs
        .take_while(|(a, b)| {
            (a.local, a.others) == (b.local, b.others) && same(one.0, a, other.0, b)
        })
        .count()
}

fn same(one: &Run, a: &Observation, other: &Run, b: &Observation) -> bool {
    let message = |run: &Run, id: MsgId| {
        let info = run.record.message(id);
        (info.from, info.to, info.body.name, info.body.request, info.body.token)
    };
    let alike = match (a.what, b.what) {
        (ObservationKind::Did, ObservationKind::Did) => true,
        (ObservationKind::Sent(a), ObservationKind::Sent(b))
        | (ObservationKind::Got(a), ObservationKind::Got(b)) => {
            message(one, a) == message(other, b)
        }
        (ObservationKind::Gone(a), ObservationKind::Gone(b)) => a == b,
        _ => false,
    };
    alike && gist(one, a.event) == gist(other, b.event)
}

/// An event's content as its node sees it. Event ids are omitted because only an observer has them.
type Gist = (&'static str, Option<ProcId>, Option<i64>, Option<u16>, [i64; 3]);

fn gist(run: &Run, id: EventId) -> Gist {
    let event = run.record.event(id);
    // A process cannot tell a first start from a restart.
    let kind = if matches!(event.what, What::Restart) { "start" } else { event::kind(event) };
    let client = event::client(&run.record, event);
    let token = event::token(&run.record, event).map(|t| t.0);
    let lock = event::lock(&run.record, id, event).map(|l| l.0);
    let more = match (event.note(), &event.what) {
        (Some(note), _) => event::source(&run.record, note).details(),
        (None, What::Work(span) | What::Sleep(span)) => [span.0 as i64, 0, 0],
        (None, What::Handle(task) | What::End(task)) => [*task as i64, 0, 0],
        _ => [0; 3],
    };
    (kind, client, token, lock, more)
}
