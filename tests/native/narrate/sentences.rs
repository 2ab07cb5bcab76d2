//! Tests of the narrator. Snapshots pin the wording, and every event of any
//! run must have a sentence.
//!
//! `UPDATE_EXPECT=1 cargo test narrate::sentences` rewrites the snapshots. Read them before committing.

use std::collections::BTreeSet;

use expect_test::expect_file;
use lockscope_core::judge::{
    Ask, Ballot, CellId, Grant, LockId, Operation, Seat, Section, ServerRole, Testimony, Token,
    TruthEnd, Write,
};
use lockscope_core::run::{Run, event};
use lockscope_core::sim::{Causes, Event, EventId, Limit, Micros, MsgId, ProcId, Ratio, What};
use lockscope_narrate as narrate;
use lockscope_narrate::Tone;

use crate::support::{Case, counters, race, random_case, replaying, seeds, transfer};

pub const CASES: u64 = 300;

pub fn ids(run: &Run) -> impl Iterator<Item = EventId> + use<> {
    (0..run.record.events.len() as u32).map(EventId)
}

fn without_edits(mut case: Case) -> Case {
    case.edits.clear();
    case
}

/// The counter that is incremented after the grant hands the late client the higher token.
pub fn counter() -> Case {
    Case::new(&[("x", 0)])
        .set("lease.token", "set-then-incr")
        .set("resource.check", "token")
        .client("client-a", "0s", "acquire; write x = 1; release")
        .client("client-b", "1s", "acquire; work 4s; write x = 2; release")
        .edits("at 80ms pause client-a for 12s")
}

#[test]
fn the_lease_race_reads_as_a_story_without_a_check_and_with_one() {
    let (off, on) = (race().run(), race().edits("set resource.check token").run());
    expect_file!["../../snapshots/race-unchecked.log"].assert_eq(&narrate::log(&off));
    expect_file!["../../snapshots/race-checked.log"].assert_eq(&narrate::log(&on));
    expect_file!["../../snapshots/race-unchecked.mmd"].assert_eq(&narrate::mermaid(&off));
    expect_file!["../../snapshots/race-checked.mmd"].assert_eq(&narrate::mermaid(&on));
}

/// Asserts the tone, the result and a part of the explanation of each run.
fn assert_headlines(cases: Vec<(Case, Tone, &str, &str)>) {
    for (case, tone, word, part) in cases {
        let said = narrate::headline(&case.run());
        assert_eq!((said.tone, said.word.as_str()), (tone, word), "{}", said.rest);
        assert!(said.rest.contains(part), "{} {}", said.word, said.rest);
    }
}

#[test]
fn the_headline_tells_harm_from_luck_from_a_fence() {
    let looked = race().client("client-b", "1s", "acquire; read balance; release");
    let checks = "acquire; read balance; work 1s; check; if lost goto out; write balance = 1; out:";
    let careful = without_edits(race())
        .client("client-a", "0s", checks)
        .edits("at 500ms pause client-a for 14s");
    let job = "acquire; job nightly; write balance = 1; release";
    let twice = without_edits(race()).client("client-a", "0s", job).client("client-b", "3s", job);
    let inevitable = without_edits(race()).edits("pause client-a before write#1 for 10500ms");
    assert_headlines(vec![
        (
            race(),
            Tone::Harm,
            "Lost update.",
            "overwrote Client B's value 90, which Client A never read",
        ),
        (
            inevitable,
            Tone::Harm,
            "Lost update.",
            "Before that came Client A's stale write (balance = 90, token 41)",
        ),
        (
            transfer().edits("set resource.check token"),
            Tone::Harm,
            "Half-finished update.",
            "wrote “X” but not “Y”",
        ),
        (
            twice,
            Tone::Harm,
            "Wrong data.",
            "ran twice. The value of “balance” was 1 instead of 90.",
        ),
        (
            race().edits("set resource.check token"),
            Tone::Fenced,
            "Stale write rejected.",
            "41 is lower than token 42",
        ),
        (transfer(), Tone::Near, "Harmless.", "accepted"),
        (looked, Tone::Near, "Harmless.", "accepted"),
        (
            counter(),
            Tone::Near,
            "The lock holder was rejected.",
            "Client B held the lock at the time",
        ),
        (careful, Tone::Near, "Near miss.", "two holders at once for 2.2 s"),
        (race().until("13s"), Tone::Near, "Near miss.", "before Client A had finished"),
        (
            race().until("5s"),
            Tone::Calm,
            "Safe so far.",
            "never checked because a critical section",
        ),
    ]);
}

#[test]
fn a_calm_headline_says_what_is_still_open() {
    let waits = without_edits(race()).set("lease.ttl", "70s").client(
        "client-a",
        "0s",
        "acquire; sleep 100s",
    );
    // A dead service never replies, and no other event is pending.
    let stuck =
        without_edits(race()).set("acquire.wait", "queue").edits("at 0s power-off lock-service");
    let runs_on = without_edits(race()).client("client-a", "0s", "loop; let n = 1; end");
    let orphan = without_edits(race())
        .client("client-a", "0s", "acquire; work 1s; release")
        .client("client-b", "30s", "acquire; release")
        .edits("drop client-a>lock-service#2");
    let idle = without_edits(race()).client("client-a", "0s", "").client("client-b", "0s", "");
    assert_headlines(vec![
        (waits.until("8s"), Tone::Calm, "Safe so far.", "Client B was still waiting"),
        (stuck, Tone::Near, "No progress.", "got stuck before Client A and Client B"),
        (runs_on, Tone::Calm, "Safe so far.", "Client A executed too many lines in a row"),
        (
            orphan,
            Tone::Calm,
            "Safe.",
            "assigned to Client A for 6.95 s although Client A had stopped using it",
        ),
        (idle, Tone::Calm, "Safe so far.", "never checked because no client entered"),
        (without_edits(race()), Tone::Calm, "Safe.", "at most one holder"),
    ]);
}

#[test]
fn the_columns_and_the_summary_say_who_believes_and_who_knows() {
    let run = race().edits("set resource.check token").run();
    let at = ids(&run).find(|id| event::kind(run.record.event(*id)) == "accept").expect("a write");
    let world = run.world_at(at);
    assert_eq!(
        narrate::summary(&run, &world),
        "Client A is paused and thinks it holds the lock (token 41). Client B thinks it holds the \
         lock (token 42). The lock service says that Client B holds the lock (token 42). The \
         resource has seen token 42."
    );
    let columns = crate::support::node_reports(&run, &world);
    let titles: Vec<&str> = columns.iter().map(|c| c.title.as_str()).collect();
    assert_eq!(
        titles,
        ["Client A knows", "Client B knows", "Lock service knows", "Resource knows"]
    );
    let line = |node: usize, key: &str| {
        columns[node].lines.iter().find(|l| l.0 == key).map(|l| l.1.as_str())
    };
    assert_eq!(line(0, "state"), Some("paused until 13.20 s, 650 ms more"));
    assert_eq!(line(0, "program"), Some("next: write balance = balance - 10"));
    assert_eq!(line(0, "the lock"), Some("I hold token 41"));
    assert_eq!(line(0, "balance"), Some("100"));
    assert_eq!(
        line(1, "program"),
        Some("waits for the resource (write) until 14.50 s by its own clock")
    );
    assert_eq!(line(2, "the lock"), Some("Client B holds token 42"));
    assert_eq!(line(3, "highest token for the lock"), Some("42"));
}

/// Events that the test appends to a run by hand, because its scenarios rarely or never produce
/// them.
fn rare_events(grant: Grant) -> Vec<What<Testimony>> {
    let op = Operation {
        fenced: false,
        section: Section { client: ProcId(0), number: 1, task: 0 },
        cell: CellId(0),
        lock: LockId(0),
        grant: Some(grant),
        token: Some(Token(41)),
        claims: false,
    };
    let write = Write { value: 90, ..Write::default() };
    let (client, ballot) = (ProcId(0), Ballot::of([Some(true), Some(true), None].into_iter()));
    let seats = |holds: &[bool]| {
        let seat = |(number, holds): (usize, &bool)| {
            let client = ProcId(number as u16 % 2);
            Seat { client, number: number as i64, holds: *holds }
        };
        holds.iter().enumerate().map(seat).collect()
    };
    vec![
        What::Restart,
        What::Note(Testimony::Void(op, write, MsgId(0))),
        What::Note(Testimony::Ask { lock: LockId(0), ask: Ask::Holder, first: true, within: None }),
        What::Note(Testimony::Free(grant, TruthEnd::Removed(ProcId(1)))),
        What::Note(Testimony::Free(grant, TruthEnd::Forgotten)),
        What::Note(Testimony::Stand(ServerRole::Leads(2))),
        What::Note(Testimony::Stand(ServerRole::Follows(ProcId(2)))),
        What::Note(Testimony::Stand(ServerRole::Seeks)),
        What::Note(Testimony::Decide(Token(41), ballot)),
        What::Note(Testimony::Line(LockId(0), seats(&[]))),
        What::Note(Testimony::Line(LockId(0), seats(&[true, false, false]))),
        What::Note(Testimony::Watched { lock: LockId(0), watcher: client, of: Some(ProcId(1)) }),
        What::Note(Testimony::Watched { lock: LockId(0), watcher: client, of: None }),
        What::Note(Testimony::Lapse {
            client,
            which: 1,
            heard: Micros::ZERO,
            silent: Micros::ZERO,
            span: Micros::from_secs(1),
        }),
        What::ClockRate(Ratio { num: 4, den: 5 }),
        What::Limit(Limit::Steps),
        What::Limit(Limit::Events),
        What::Limit(Limit::AtOnce),
        What::Limit(Limit::Budget),
    ]
}

fn reads_well(sentence: &str) -> bool {
    sentence.ends_with('.')
        && !sentence.contains("..")
        && !sentence.contains("  ")
        && !sentence.contains('?')
        && !sentence.split(". ").any(|next| next.starts_with(char::is_lowercase))
        && !sentence.contains("does something")
        && sentence.starts_with(|c: char| c.is_uppercase())
}

#[test]
#[ignore = "long"]
fn every_event_of_any_run_has_a_sentence_and_every_kind_is_told() {
    let mut told = BTreeSet::new();
    for seed in seeds(CASES) {
        let run = random_case(seed).run();
        for id in ids(&run) {
            let sentence = narrate::sentence(&run, id);
            let what = &run.record.event(id).what;
            assert!(reads_well(&sentence), "{sentence:?} for {what:?}");
            told.insert(event::kind(run.record.event(id)));
        }
        let headline = narrate::headline(&run);
        let said = format!("{} {}", headline.word, headline.rest);
        assert!(reads_well(&said), "{said:?}");
        assert!(narrate::log(&run).contains(&said));
    }
    // Stops of two kinds at once are rare in random runs.
    let stops = race().edits("at 2s suspend client-a for 4s; at 3s freeze client-a for 1s").run();
    told.extend(stops.record.events.iter().map(event::kind));
    // Cover failover and eviction.
    let program = "acquire; read x; work 3s; write x = x + 1; release";
    let orders = counters("redis", program, "1s").set("redis.replicas", "1").edits(
        "at 1s fail-over redis-a to redis-b; at 2s evict redis-b lock; drop redis-b>redis-a#2",
    );
    let orders = orders.run();
    for id in ids(&orders) {
        let sentence = narrate::sentence(&orders, id);
        assert!(reads_well(&sentence), "{sentence:?}");
        told.insert(event::kind(orders.record.event(id)));
    }
    // Cover the records of Redlock masters and the client's vote count.
    let program = "acquire; read x; work 1s; renew; write x = x + 1; release";
    for edits in [
        "at 0s crash redis-b; at 300ms pause client-a for 12s",
        "at 600ms clock redis-c +20s; at 900ms crash redis-d; at 1s restart redis-d",
        "at 60ms pause client-a for 12s; at 13s clock redis-a -5s; at 13s rate redis-b 5/4",
        "at 0s cut {client-b}|{redis-a redis-b redis-c}; at 2s freeze redis-e for 20s",
    ] {
        let run = counters("redlock", program, "400ms").edits(edits).run();
        for id in ids(&run) {
            let sentence = narrate::sentence(&run, id);
            assert!(reads_well(&sentence), "{sentence:?}");
            told.insert(event::kind(run.record.event(id)));
        }
    }
    // Cover consensus events and the lock queue.
    for edits in ["", "drop zk-a>client-a#2; at 3s crash zk-c; at 1s pause client-b for 20s"] {
        let program = "acquire; read x; work 1s; renew; write x = x + 1; release";
        let run = counters("zookeeper", program, "400ms").edits(edits).run();
        for id in ids(&run) {
            let sentence = narrate::sentence(&run, id);
            assert!(reads_well(&sentence), "{sentence:?}");
            told.insert(event::kind(run.record.event(id)));
        }
    }
    let mut run = race().run();
    let grant =
        ids(&run).find(|id| event::kind(run.record.event(*id)) == "grant").expect("a grant");
    for what in rare_events(Grant(grant)) {
        let event = Event { at: run.end, node: ProcId(2), what, causes: Causes::NONE };
        run.record.events.push(event);
        let id = EventId(run.record.events.len() as u32 - 1);
        let sentence = narrate::sentence(&run, id);
        assert!(reads_well(&sentence), "{sentence:?}");
        told.insert(event::kind(run.record.event(id)));
    }
    if !replaying() {
        let missing: Vec<&str> =
            event::common_kinds().into_iter().map(|k| k.0).filter(|k| !told.contains(k)).collect();
        assert!(missing.is_empty(), "no run of this test has {missing:?}");
    }
}

#[test]
fn every_moment_of_any_run_can_be_inspected() {
    for seed in seeds(CASES / 10) {
        let run = random_case(seed).run();
        for id in ids(&run).step_by(7) {
            let world = run.world_at(id);
            let summary = narrate::summary(&run, &world);
            assert!(reads_well(&summary), "{summary:?}");
            let columns = crate::support::node_reports(&run, &world);
            assert_eq!(columns.len(), run.names().nodes.len());
            let cells = columns.iter().flat_map(|c| &c.lines);
            assert!(cells.into_iter().all(|l| !l.0.is_empty() && !l.1.is_empty()));
        }
    }
}

#[test]
fn an_edit_without_an_occasion_is_noted() {
    let case = race().edits("drop client-a>resource#9");
    let log = narrate::log(&case.run());
    let note = "Note: the edit `drop client-a>resource#9` never took effect in this run.";
    assert!(log.ends_with(&format!("{note}\n")), "{log}");
}

#[test]
fn the_table_of_grants_shows_every_belief_of_a_grant() {
    let program = "acquire; give-up; sleep 1s; acquire; sleep 1s; release";
    let log = narrate::log(&crate::support::Case::new(&[]).client("client-a", "0s", program).run());
    let table = log.split("\nHolders\n").nth(1).expect("the log has the table");
    assert!(table.contains("0.10 to 0.10 s") && table.contains("1.20 to 2.20 s"), "{table}");
}
