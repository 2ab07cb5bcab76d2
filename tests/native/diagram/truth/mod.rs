//! The sequence diagram is true when read from the top.

mod model;
mod rules;

use std::collections::BTreeMap;
use std::rc::Rc;

use lockscope_cluster::{Act, Moment, Side};
use lockscope_core::run::{NodeKind, Run, Scenario, compile};
use lockscope_core::sim::{Micros, MsgId, ProcId};
use lockscope_core::systems::Registry;
use model::Reader;
use rules::{Checked, Drawn};

use crate::playground::learner::{FILE, REDLOCK, TABS, ZOOKEEPER, parsed};
use crate::support::{Draws, cases, lessons, lines, replay_hint, replaying, seeds};

const RECIPE: &str = "create lock ephemeral sequential as mine; loop; getChildren lock; \
    pick highest below mine as ahead; if refused break; exists lock/ahead watch; if ok; await; end; \
    end; locked; read balance; work 1s; write balance = balance + 10; delete lock/mine";

/// How many replies of each kind the reader has checked.
type Tally = BTreeMap<&'static str, usize>;

/// A tab of the start page with two to five clients, which start within 800 ms.
fn tab_with_random_starts(tab: usize, draws: &mut Draws) -> Scenario {
    let lesson = parsed(FILE);
    let mut scenario = lesson.scenario_of(&lesson.variants[tab]);
    let mut client = scenario.clients.values().next().unwrap().clone();
    for letter in ('a'..='e').take(2 + draws.up_to(3) as usize) {
        let grain = draws.pick(&[1, 50]);
        client.start = Some(format!("{}ms", draws.up_to(800 / grain) * grain));
        scenario.clients.insert(format!("client-{letter}"), client.clone());
    }
    scenario.until = "30s".into();
    scenario
}

/// Calls in any order, as a learner might type them.
fn random_program(tab: usize, value: usize, draws: &mut Draws) -> Vec<String> {
    let set = format!("SET lock {value} NX PX 2000 on all");
    let create = "create lock ephemeral sequential as mine";
    let (first, calls) = if tab == REDLOCK {
        (set.as_str(), [&set, &set, "GET lock on all", "DEL lock on all"])
    } else if draws.up_to(2) == 0 {
        return lines(RECIPE);
    } else {
        (create, [create, "getChildren lock", "exists lock/mine watch", "delete lock/mine"])
    };
    let others = ["read balance; write balance = balance + 10", "sleep 70ms", "work 1s"];
    let all = [&calls[..], &others].concat();
    lines(first).into_iter().chain((0..14).flat_map(|_| lines(draws.pick(&all)))).collect()
}

/// A fault, and the press that ends it.
fn random_fault(run: &Run, at: Micros, draws: &mut Draws) -> [Act; 2] {
    let mut any = || ProcId(draws.up_to(run.names().nodes.len() as u64 - 1) as u16);
    let (node, other) = (any(), any());
    let sent = run.record.messages.partition_point(|sent| run.record.event(sent.sent).at <= at);
    let message = MsgId(sent.saturating_sub(1) as u32);
    draws.pick(&[
        [Act::Pause(node), Act::Wake(node)],
        [Act::Pause(ProcId(0)), Act::Wake(ProcId(0))],
        [Act::Crash(node), Act::Restart(node)],
        [Act::Isolate(node), Act::Rejoin(node)],
        [Act::Partition(Side::default().toggled(node).toggled(other)), Act::HealAll],
        [Act::JumpClock(node), Act::Reboot(other)],
        [Act::Hold(message), Act::Deliver(message)],
        [Act::Lose(message), Act::Reboot(node)],
    ])
}

fn simulate(scenario: &Scenario, edits: &[String]) -> Rc<Run> {
    Rc::new(Run::of(compile(scenario, edits, &Registry::standard()).expect("it compiles")))
}

/// A fault of a message is an edit of the past: it concerns the message's call from its start.
fn first_change(run: &Run, act: Act, pressed: Micros) -> Micros {
    let (Act::Hold(id) | Act::Lose(id) | Act::Deliver(id)) = act else { return pressed };
    let Some(message) = run.record.messages.get(id.0 as usize) else { return pressed };
    let request = run.record.messages[..id.0 as usize].iter().rfind(|other| {
        (other.from, other.to, other.body.request)
            == (message.to, message.from, message.body.request)
    });
    let began = run.record.event(request.unwrap_or(message).sent).at;
    // A delay that ends this soon counts as the link's latency, and loses its note.
    let is_brief = pressed.since(began) < Micros::from_millis(150);
    if act == Act::Deliver(id) && !is_brief { pressed } else { began.min(pressed) }
}

fn replies_follow_from_the_rows(drawn: &Drawn, tally: &mut Tally) -> Checked {
    let (rows, mut reader) = (drawn.words(drawn.run.end), Reader::with_balance(100));
    for (index, row) in rows.iter().enumerate() {
        let above = || rows[index.saturating_sub(14)..=index].join("\n");
        reader.read(row).map_err(|fault| format!("{}\n^ {fault}", above()))?;
    }
    for (kind, count) in reader.checked {
        *tally.entry(kind).or_default() += count;
    }
    Ok(())
}

fn play(
    scenario: &Scenario,
    edits: &mut Vec<String>,
    draws: &mut Draws,
    tally: &mut Tally,
) -> Checked {
    let mut folded = Drawn::of(&simulate(scenario, edits));
    let mut drawn = folded.unfolded();
    let (mut at, mut ends) = (Micros::ZERO, Vec::new());
    for _ in 0..8 {
        let longest = draws.pick(&[60, 600, 6_000]);
        at = at.plus(Micros::from_millis(1 + draws.up_to(longest))).min(drawn.run.end);
        let act = ends.pop_if(|_| draws.up_to(2) > 0).unwrap_or_else(|| {
            let [fault, end] = random_fault(&drawn.run, at, draws);
            ends.push(end);
            fault
        });
        let Some((changed, _)) = act.apply(&drawn.run, edits, Moment::at(&drawn.run, at)) else {
            continue;
        };
        *edits = changed;
        let next_folded = Drawn::of(&simulate(scenario, edits));
        let (next, change) = (next_folded.unfolded(), first_change(&drawn.run, act, at));
        next.keeps_the_rows_of(&drawn, change)?;
        replies_follow_from_the_rows(&next, tally)?;
        next.clients_keep_their_order()?;
        // A count of repeated calls has no keys or znodes to replay, so it has a check of its own.
        let with_summaries = next_folded.with_repeats_opened();
        replies_follow_from_the_rows(&with_summaries, tally)?;
        next_folded.repeats_are_counted(&with_summaries)?;
        next_folded.keeps_the_rows_of(&folded, change)?;
        (drawn, folded) = (next, next_folded);
    }
    drawn.bars_agree_with_the_cluster()?;
    folded.bars_agree_with_the_cluster()
}

fn play_at_random(count: u64, scenario: impl Fn(u64, &mut Draws) -> Scenario, kinds: &[&str]) {
    let (mut tally, mut faults) = (Tally::new(), Vec::new());
    for seed in seeds(count) {
        let mut draws = Draws::new(seed);
        let scenario = scenario(seed, &mut draws);
        let mut edits = vec![format!("set link.jitter {}", draws.pick(&["0ms", "40ms"]))];
        if scenario.system == "redlock" && draws.up_to(2) == 0 {
            edits.push("set redis.restart_delay 4s".into());
        }
        if let Err(fault) = play(&scenario, &mut edits, &mut draws, &mut tally) {
            faults.push(format!("{fault}\nwith {edits:?}\n{}", replay_hint(seed)));
        }
    }
    assert!(faults.is_empty(), "{} series fail:\n{}", faults.len(), faults.join("\n\n"));
    assert!(replaying() || kinds.iter().all(|kind| tally.contains_key(kind)), "{tally:?}");
}

#[test]
fn random_starts_and_presses_in_the_three_tabs_give_true_rows() {
    let scenario = |seed, draws: &mut Draws| tab_with_random_starts(TABS[seed as usize % 3], draws);
    play_at_random(
        12,
        scenario,
        &["grant", "read", "znode", "stale read", "key", "expiry", "queue summary", "vote summary"],
    );
}

#[test]
fn the_reader_refuses_a_wrong_summary() {
    for (tab, right, wrong) in [
        (ZOOKEEPER, "gives lock-1, waits", "gives lock-2, waits"),
        (ZOOKEEPER, "waits for lock-1", "waits for lock-0"),
        (ZOOKEEPER, "waits for lock-0", "holds the lock"),
        (ZOOKEEPER, "notified gives holds the lock", "notified gives waits for lock-0"),
        (REDLOCK, "refused, 0 of 5", "5 of 5, holds the lock"),
        (REDLOCK, "refused, 0 of 5", "refused, 2 of 5"),
        (REDLOCK, "5 of 5, holds the lock", "OK at Redis 1, 2; holds the lock"),
    ] {
        let file = parsed(FILE);
        let run = simulate(&file.scenario_of(&file.variants[tab]), &[]);
        let drawn = Drawn::of(&run).with_repeats_opened();
        let read = |rows: &str| {
            let mut reader = Reader::with_balance(100);
            rows.lines().try_for_each(|row| reader.read(row))
        };
        let rows = drawn.words(run.end).join("\n");
        assert_eq!(read(&rows), Ok(()));
        assert!(read(&rows.replacen(right, wrong, 1)).is_err(), "{wrong} passes for {right}");
    }
}

#[test]
#[ignore = "long"]
fn typed_programs_give_true_rows() {
    let scenario = |seed, draws: &mut Draws| {
        let tab = [ZOOKEEPER, REDLOCK][seed as usize % 2];
        let mut scenario = tab_with_random_starts(tab, draws);
        scenario.locks = vec!["lock".into()];
        for (index, client) in scenario.clients.values_mut().enumerate() {
            client.program = random_program(tab, 70 + index, draws);
        }
        scenario
    };
    play_at_random(8, scenario, &["znode", "stale read", "key"]);
}

#[test]
#[ignore = "long"]
fn every_lesson_and_case_keeps_order_bars_and_settled_rows() {
    let mut faults = Vec::new();
    for lesson in lessons().into_iter().chain(cases()) {
        for variant in &lesson.variants {
            let run =
                |edits: &[String]| Rc::new(Run::of(lesson.compile(&variant.name, edits).unwrap()));
            let folded = Drawn::of(&run(&[]));
            let (drawn, names, events) =
                (folded.unfolded(), folded.run.names(), &folded.run.record.events);
            let at = events[events.len() / 2].at.plus(Micros(500));
            let client = &names.node(names.of_kind(NodeKind::Client).next().unwrap()).id;
            let later = Drawn::of(&run(&[format!("at {at} kill {client}")])).unfolded();
            let results = [
                drawn.clients_keep_their_order(),
                folded.bars_agree_with_the_cluster(),
                later.keeps_the_rows_of(&drawn, at),
            ];
            let broken = results.into_iter().filter_map(Result::err);
            faults.extend(broken.map(|fault| format!("{} {}: {fault}", lesson.id, variant.name)));
        }
    }
    assert!(faults.is_empty(), "{} rules fail:\n{}", faults.len(), faults.join("\n"));
}
