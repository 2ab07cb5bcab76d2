//! Tests of lesson claims that span several runs. An assertion in a lesson file covers only one
//! run.

use lockscope_core::judge::Testimony;
use lockscope_core::run::{Run, compile, event};
use lockscope_core::sim::Micros;
use lockscope_core::systems::Registry;
use lockscope_lesson::{Class, Lesson};

use crate::support::{lessons, released};

fn mutex() -> Lesson {
    released("02-why-a-mutex-does-not-stretch")
}

fn run(lesson: &Lesson, variant: &str) -> Run {
    Run::of(lesson.compile(variant, &[]).expect("it compiled when it was read"))
}

/// Everything a node can observe: its events with their times, messages with their tokens, and
/// values read.
fn seen_by(run: &Run, id: &str) -> Vec<String> {
    let node = run.names().find(id).expect("the node is there");
    let own = run.record.events.iter().filter(|e| e.node == node);
    let line = |event: &lockscope_core::sim::Event<Testimony>| {
        let message = event.message().map(|m| run.record.message(m));
        let message = message.map(|m| (m.body.name, m.body.token, m.from, m.to, m.number));
        let read = match event.note() {
            Some(Testimony::Learn(served)) => match run.record.event(*served).note() {
                Some(Testimony::Serve(_, _, value)) => Some(*value),
                _ => None,
            },
            _ => None,
        };
        format!("{:?} {} {message:?} {read:?}", event.at, event::kind(event))
    };
    own.map(line).collect()
}

#[test]
fn whether_a_is_slow_or_dead_b_sees_one_history_and_the_file_holds_two() {
    let lesson = mutex();
    let (slow, dead) = (run(&lesson, "slow"), run(&lesson, "dead"));
    let history = seen_by(&slow, "client-b");
    assert!(history.iter().any(|line| line.contains(" end ")), "{history:?}");
    assert_eq!(history, seen_by(&dead, "client-b"));
    assert_ne!(seen_by(&slow, "resource"), seen_by(&dead, "resource"));
    assert!(slow.judgement.verdict.corruption > 0 && dead.judgement.verdict.corruption == 0);
}

/// No step is atomic across machines. The grant at the service and the write at the resource are
/// always separate.
#[test]
fn between_a_grant_and_the_write_that_it_is_for_there_is_time_in_every_run() {
    let lesson = mutex();
    let mut gaps = Vec::new();
    for variant in &lesson.variants {
        let run = run(&lesson, &variant.name);
        let mut granted: Vec<(_, Micros)> = Vec::new();
        for event in &run.record.events {
            match event.note() {
                Some(Testimony::Grant { client, .. }) => granted.push((*client, event.at)),
                Some(Testimony::Accept(op, ..)) => {
                    let of = |g: &&(_, Micros)| g.0 == op.section.client;
                    gaps.extend(granted.iter().rev().find(of).map(|g| event.at.since(g.1)));
                }
                _ => {}
            }
        }
    }
    assert!(gaps.len() > 10 && gaps.iter().all(|gap| *gap > Micros::ZERO), "{gaps:?}");
}

/// The events alone do not distinguish waste from harm. Only the invariant does.
#[test]
fn the_run_of_two_mails_is_the_run_of_two_payments() {
    let lesson = released("03-efficiency-or-correctness");
    let (mails, payments) = (run(&lesson, "base"), run(&lesson, "payment"));
    assert_eq!(mails.hash(), payments.hash());
    assert_eq!(Class::of(&mails.judgement.verdict), Some(Class::Efficiency));
    assert_eq!(Class::of(&payments.judgement.verdict), Some(Class::Correctness));
}

#[test]
fn each_of_the_twelve_cards_has_a_run_of_its_own_that_decides_its_tray() {
    let lesson = released("03-efficiency-or-correctness");
    assert_eq!(lesson.cards.len(), 12);
    let mut runs: Vec<&str> = lesson.cards.iter().map(|c| c.variant.text.as_str()).collect();
    runs.sort_unstable();
    runs.dedup();
    assert_eq!(runs.len(), 12);
    for card in &lesson.cards {
        let verdict = run(&lesson, &card.variant.text).judgement.verdict;
        assert_eq!(Class::of(&verdict), Some(card.tray), "{}", card.text);
    }
}

/// A unique key accepts one insert and rejects all others.
#[test]
fn of_ten_workers_who_insert_one_key_nine_are_refused() {
    let lesson = released("18-ask-the-resource");
    let mut scenario = lesson.scenario_of(lesson.variant("unique").expect("it is there"));
    let one = scenario.clients.get("client-b").expect("it is there").clone();
    let ids = ["client-c", "client-d", "client-e", "client-f", "client-g", "client-h", "i", "j"];
    for id in ids {
        scenario.clients.insert(id.to_string(), one.clone());
    }
    let compiled = compile(&scenario, &[], &Registry::standard()).expect("it compiles");
    let run = Run::of(compiled);
    let count = |kind: &str, cell: &str| {
        let named = run.names().cells.iter().position(|c| c == cell).expect("the cell is there");
        let of = run.record.events.iter().filter(|e| event::kind(e) == kind);
        of.filter(|e| match e.note() {
            Some(Testimony::Accept(op, ..) | Testimony::Reject(op, ..)) => {
                usize::from(op.cell.0) == named
            }
            _ => false,
        })
        .count()
    };
    assert_eq!((count("accept", "ada"), count("reject", "ada")), (1, 9));
    assert_eq!(count("accept", "account_a") + count("accept", "account_b"), 1);
}

/// The lesson text quotes the command that the client really sends.
#[test]
fn the_command_in_the_words_of_the_lesson_on_redis_is_the_one_in_the_log() {
    let lesson = released("04-one-redis");
    let log = lockscope_narrate::log(&run(&lesson, "base"));
    for command in ["SET lock:cron 5352 NX PX 10000", "DEL lock:cron"] {
        assert!(log.contains(&format!("({command})")), "{command}: {log}");
        let said = lesson.beats.iter().any(|beat| format!("{beat:?}").contains(command));
        assert!(said, "{command}");
    }
    let log = lockscope_narrate::log(&run(&lesson, "two-steps"));
    assert!(log.contains("(SETNX lock:cron 5352)"), "{log}");
}

fn redlock() -> Lesson {
    released("15-redlock")
}

/// The name and arrival time of each message delivered from one node to another.
fn said(run: &Run, from: &str, to: &str) -> Vec<(&'static str, Micros)> {
    let node = |id| run.names().find(id).expect("the node is there");
    let (from, to) = (node(from), node(to));
    let delivered = run.record.messages.iter().filter(|m| (m.from, m.to) == (from, to));
    delivered.filter_map(|m| Some((m.body.name, run.record.event(m.delivered?).at))).collect()
}

const MASTERS: [&str; 5] = ["redis-a", "redis-b", "redis-c", "redis-d", "redis-e"];

#[test]
fn in_the_lesson_on_redlock_three_clients_split_five_masters_two_two_one_and_all_delete() {
    let run = run(&redlock(), "split");
    let believed = Micros(2_901_009);
    let votes = |client: &str| {
        // Each master's first reply belongs to the first attempt.
        let yes = |master: &&&str| said(&run, master, client).first().is_some_and(|m| m.0 == "OK");
        MASTERS.iter().filter(yes).count()
    };
    assert_eq!(["client-a", "client-b", "client-c"].map(votes), [2, 2, 1]);
    for client in ["client-a", "client-b", "client-c"] {
        for master in MASTERS {
            let asked = said(&run, client, master);
            let deletes = asked.iter().any(|m| m.0 == "compare and delete" && m.1 < believed);
            assert!(deletes, "{client} at {master}: {asked:?}");
        }
    }
}

/// The master whose OK arrived too late has the key, and the release reaches it too.
#[test]
fn in_the_lesson_on_redlock_the_slow_master_sets_the_key_and_is_told_of_the_release() {
    let run = run(&redlock(), "fixed");
    let heard = said(&run, "redis-d", "client-a");
    assert!(heard.iter().all(|m| m.1 > Micros::from_millis(300)), "{heard:?}");
    let asked = said(&run, "client-a", "redis-d");
    assert_eq!(asked[0], ("SET NX PX", Micros::from_millis(50)));
    assert_eq!(asked.last().map(|m| m.0), Some("compare and delete"));
    // The master deleted a key, although A never counted its vote.
    assert_eq!(heard.last().map(|m| m.0), Some("1"), "{heard:?}");
}

/// Releasing key by key moves the majority's end earlier. That must not be recorded as an
/// extension.
#[test]
fn a_release_is_no_extension_whichever_master_it_reaches_first() {
    let run = run(&redlock(), "split");
    assert!(run.record.events.iter().all(|e| event::kind(e) != "extend"));
}

/// Tries all hundred pairs of majorities. Each client reaches one majority of the pair.
#[test]
fn whichever_three_masters_two_clients_reach_only_one_of_them_holds_the_lock() {
    let lesson = redlock();
    let scenario = lesson.scenario_of(lesson.variant("overlap").expect("it is there"));
    let out = |set: usize| (0..5).filter(move |master| set >> master & 1 == 0);
    let threes: Vec<usize> = (0..32_usize).filter(|set| set.count_ones() == 3).collect();
    assert_eq!(threes.len(), 10);
    for (a, b) in threes.iter().flat_map(|a| threes.iter().map(move |b| (*a, *b))) {
        assert_ne!(a & b, 0);
        let cut = |client: &'static str, set| {
            out(set).map(move |m| format!("at 0s cut {client} {}", MASTERS[m]))
        };
        let edits: Vec<String> = cut("client-a", a).chain(cut("client-b", b)).collect();
        let compiled = compile(&scenario, &edits, &Registry::standard()).expect("it compiles");
        let verdict = Run::of(compiled).judgement.verdict;
        assert_eq!((verdict.double_grant, verdict.broken_promises), (0, 0), "{edits:?}");
        assert!(verdict.grants >= 2, "each gets its turn: {edits:?}");
    }
}

#[test]
fn in_todays_mutex_lesson_b_sees_the_same_whether_a_is_slow_or_dead() {
    let lesson = lessons().into_iter().find(|lesson| lesson.id == mutex().id).expect("it is there");
    let [slow, dead] = ["slow", "fixed"].map(|name| seen_by(&run(&lesson, name), "client-b"));
    assert!(slow.iter().any(|line| line.contains(" end ")), "{slow:?}");
    assert_eq!(slow, dead);
}
