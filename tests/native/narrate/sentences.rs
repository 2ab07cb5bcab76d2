//! Tests of the narrator and the text exports. Snapshots pin the wording, and every event of any
//! run must have a sentence.
//!
//! `UPDATE_EXPECT=1 cargo test narrate::sentences` rewrites the snapshots. Read them before committing.

use std::collections::BTreeSet;

use expect_test::expect_file;
use lockscope::judge::{
    Ask, Ballot, CellId, Finding, Grant, LockId, Operation, Seat, Section, ServerRole, Testimony,
    Token, TruthEnd, Write, judge,
};
use lockscope::narrate::{self, Tone};
use lockscope::run::{Run, event};
use lockscope::sim::{Causes, Event, EventId, Limit, Micros, MsgId, ProcId, Ratio, What};
use lockscope::ui::state::live_verdict::LiveVerdict;

use crate::support::{Case, counters, race, random_case, replaying, seeds, transfer};

const CASES: u64 = 300;

fn ids(run: &Run) -> impl Iterator<Item = EventId> + use<> {
    (0..run.record.events.len() as u32).map(EventId)
}

fn without_edits(mut case: Case) -> Case {
    case.edits.clear();
    case
}

/// The counter that is incremented after the grant hands the late client the higher token.
fn counter() -> Case {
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

#[test]
fn a_report_holds_what_was_changed_the_verdict_the_diagram_and_the_log() {
    expect_file!["../../snapshots/counter.md"].assert_eq(&narrate::markdown(&counter().run()));
}

/// Whether the diagram has a line for each group of words, in this order.
fn in_order(diagram: &str, wanted: &[&[&str]]) -> bool {
    let mut lines = diagram.lines();
    wanted.iter().all(|words| lines.any(|line| words.iter().all(|word| line.contains(word))))
}

#[test]
fn the_diagram_of_the_lease_race_contains_the_messages_of_the_texts_own_diagram() {
    let (a, b, service, resource) = ("p1", "p2", "p3", "p4");
    let asks = |who: &str| format!("{who}->>{service}: Acquire");
    let granted = |who: &str| format!("{service}-->>{who}: Lease granted");
    let story: Vec<Vec<String>> = vec![
        vec![asks(a), "token 41".into()],
        vec![granted(a)],
        vec![format!("{a}->>{a}: Paused"), "longer than its lease".into()],
        vec![format!("{service}->>{service}: Client A's lease"), "expires".into()],
        vec![asks(b), "token 42".into()],
        vec![granted(b)],
        vec![format!("{b}->>{resource}: Write"), "with token 42".into()],
        vec![format!("{a}->>{resource}: Delayed write"), "stale token 41".into()],
    ];
    let rejected = vec![format!("{resource}-->>{a}: Rejected"), "token 41".into()];
    let accepted = vec![format!("{resource}-->>{a}: Accepted"), "token 41".into()];
    for (edit, last) in [("", accepted), ("set resource.check token", rejected)] {
        let diagram = narrate::mermaid(&race().edits(edit).run());
        let mut story = story.clone();
        story.push(last);
        let words: Vec<Vec<&str>> =
            story.iter().map(|line| line.iter().map(String::as_str).collect()).collect();
        let wanted: Vec<&[&str]> = words.iter().map(Vec::as_slice).collect();
        assert!(in_order(&diagram, &wanted), "{diagram}");
    }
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
            "began with Client A's stale write (balance = 90, token 41)",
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
        (race().until("13s"), Tone::Near, "Near miss.", "The invariant was never checked"),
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
        (runs_on, Tone::Calm, "Safe so far.", "Client A executed 10,000 lines in a row"),
        (
            orphan,
            Tone::Calm,
            "Safe.",
            "assigned to Client A for 6.95 s although Client A had asked to release it",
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
    let columns = narrate::knows(&run, &world);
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
    let write = Write {
        then: Default::default(),
        number: 0,
        value: 90,
        more: false,
        from: Default::default(),
        tests: Default::default(),
    };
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
        for (_, finding) in narrate::findings(&run) {
            assert!(reads_well(&finding), "{finding:?}");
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
            let columns = narrate::knows(&run, &world);
            assert_eq!(columns.len(), run.names().nodes.len());
            let cells = columns.iter().flat_map(|c| &c.lines);
            assert!(cells.into_iter().all(|l| !l.0.is_empty() && !l.1.is_empty()));
        }
    }
}

/// Checks a diagram against the part of Mermaid's grammar that it is written in.
fn grammatical(diagram: &str) -> Result<(), String> {
    let mut lines = diagram.lines();
    if lines.next() != Some("sequenceDiagram") {
        return Err("it does not begin with `sequenceDiagram`".into());
    }
    let (mut known, mut in_loop) = (Vec::new(), false);
    for line in lines {
        let wrong = |why: &str| Err(format!("{why}: {line}"));
        let text = line.trim_start();
        if line.len() - text.len() != if in_loop && text != "end" { 8 } else { 4 } {
            return wrong("indent");
        }
        if let Some(declared) = text.strip_prefix("participant ") {
            let Some((id, label)) = declared.split_once(" as ") else { return wrong("no label") };
            if !is_id(id) || !is_text(label) || known.contains(&id) {
                return wrong("participant");
            }
            known.push(id);
        } else if let Some(times) = text.strip_prefix("loop ") {
            let number = times.strip_suffix(" times").and_then(|n| n.parse::<u32>().ok());
            if in_loop || number.is_none_or(|n| n < 2) {
                return wrong("loop");
            }
            in_loop = true;
        } else if text == "end" {
            if !std::mem::replace(&mut in_loop, false) {
                return wrong("end of nothing");
            }
        } else {
            let Some((head, label)) = text.split_once(": ") else { return wrong("no text") };
            let Some(ends) = ends(head) else { return wrong("neither arrow nor note") };
            if !is_text(label) || !ends.iter().all(|id| known.contains(id)) {
                return wrong("text or participant");
            }
        }
    }
    if in_loop { Err("a loop is open at the end".into()) } else { Ok(()) }
}

/// The participants that an arrow connects or a note spans.
fn ends(head: &str) -> Option<Vec<&str>> {
    if let Some(over) = head.strip_prefix("Note over ") {
        let ids: Vec<&str> = over.split(',').collect();
        return (ids.len() <= 2).then_some(ids);
    }
    let arrow = ["-->>", "->>", "--x", "-x"].into_iter().find(|a| head.contains(a))?;
    let (from, to) = head.split_once(arrow)?;
    Some(vec![from, to])
}

fn is_id(id: &str) -> bool {
    !id.is_empty() && id.chars().all(|c| c.is_ascii_alphanumeric() || c == '_') && id != "end"
}

/// Whether every character special to Mermaid or HTML is escaped as an entity, such as `#59;`.
fn is_text(text: &str) -> bool {
    let mut parts = text.split('#');
    let plain = |part: &str| !part.contains(|c: char| ";<>&%$\"`".contains(c) || c.is_control());
    let first = parts.next().is_some_and(|part| !text.is_empty() && plain(part));
    first
        && parts.all(|part| {
            let Some((digits, rest)) = part.split_once(';') else { return false };
            !digits.is_empty() && digits.bytes().all(|b| b.is_ascii_digit()) && plain(rest)
        })
}

#[test]
fn every_diagram_is_valid() {
    for seed in seeds(CASES) {
        let diagram = narrate::mermaid(&random_case(seed).run());
        if let Err(wrong) = grammatical(&diagram) {
            panic!("{wrong}");
        }
    }
}

#[test]
fn labels_that_mean_something_to_mermaid_or_markdown_stay_labels() {
    let mut case = Case::new(&[("end", 1)]).client("end", "0s", "acquire; read end; release");
    let client = case.scenario.clients.get_mut("end").expect("just made");
    client.label = Some("wrap:A; B #1 <b>%%{init}%%\n```end &lt;".into());
    let run = case.run();
    let diagram = narrate::mermaid(&run);
    assert_eq!(grammatical(&diagram), Ok(()), "{diagram}");
    assert!(diagram.contains("participant p1 as wrap#58;A#59; B #35;1 #60;b#62;"), "{diagram}");
    assert!(narrate::log(&run).lines().all(|l| !l.starts_with("```")));
    let markdown = narrate::markdown(&run);
    assert!(markdown.contains("````text\n"));
}

/// Parses the export with serde, as another program would.
fn read(json: &impl ToString) -> serde_json::Value {
    serde_json::from_str(&json.to_string()).expect("it is JSON")
}

#[test]
fn the_json_holds_the_whole_run_and_its_hash() {
    let run = race().edits("at 50s pause client-b for 1s").run();
    let json = read(&narrate::json(&run));
    assert_eq!(json["schema"], 1);
    let whole = |value: Result<serde_json::Value, _>| value.expect("it is a tree");
    assert_eq!(json["scenario"], whole(serde_json::to_value(&*run.compiled.scenario)));
    assert_eq!(json["verdict"], whole(serde_json::to_value(&run.judgement.verdict)));
    assert_eq!(json["metrics"], whole(serde_json::to_value(&run.judgement.metrics)));
    assert_eq!(json["seed"], 1);
    assert_eq!(json["hash"], format!("{:016x}", run.hash()));
    assert_eq!(json["unused_edits"], serde_json::json!(["at 50s pause client-b for 1s"]));
    assert_eq!(json["edits"][0], "pause client-a before write#1 for 12s");
    assert_eq!(json["nodes"][2]["kind"], "service");
    let events = json["events"].as_array().expect("a list");
    assert_eq!(events.len(), run.record.events.len());
    let of_kind = |kind: &str| events.iter().find(|e| e["kind"] == kind).expect("it happens");
    let grant = of_kind("grant");
    assert_eq!((&grant["token"], &grant["grant"]), (&serde_json::json!("41"), &grant["id"]));
    assert_eq!(of_kind("acquire")["message"]["id"], "client-a>lock-service#1");
    assert_eq!(of_kind("acquire")["message"]["delivered_us"], 50_000);
    assert!(events.iter().all(|e| e["local_us"] == e["t_us"]), "all clocks are true here");
    let intervals = json["intervals"].as_array().expect("a list");
    let pause = intervals.iter().find(|i| i["of"] == "pause").expect("the pause");
    assert_eq!((&pause["from_us"], &pause["to_us"]), (&1_200_000.into(), &13_200_000.into()));
    assert_eq!(json["verdict"]["corruption"], 1);
    let mut keys: Vec<&str> = narrate::counts(&run).iter().map(|c| c.key).collect();
    keys.sort_unstable();
    let verdict = json["verdict"].as_object().expect("a table");
    assert_eq!(keys, verdict.keys().map(String::as_str).collect::<Vec<_>>());
}

#[test]
fn a_nodes_local_time_is_what_its_wall_clock_shows() {
    let mut case = race();
    case.edits.push("at 3s clock lock-service +8s".into());
    let json = read(&narrate::json(&case.run()));
    for event in json["events"].as_array().expect("a list") {
        let at = event["t_us"].as_i64().expect("a number");
        let ahead = if event["node"] == "lock-service" && at >= 3_000_000 { 8_000_000 } else { 0 };
        assert_eq!(event["local_us"].as_i64(), Some(at + ahead), "{event}");
    }
}

#[test]
fn an_edit_without_an_occasion_is_noted() {
    let case = race().edits("drop client-a>resource#9");
    let log = narrate::log(&case.run());
    let note = "Note: the edit `drop client-a>resource#9` never took effect in this run.";
    assert!(log.ends_with(&format!("{note}\n")), "{log}");
}

/// Two clients run two rounds. A pauses before its write in each round, so harm occurs twice,
/// seconds apart.
fn two_harms() -> Case {
    let program = |rest| {
        format!(
            "repeat 2; acquire; read balance; work 1s; write balance = balance - 10; release; sleep {rest}; end"
        )
    };
    Case::new(&[("balance", 100)])
        .until("90s")
        .invariant("balance == 100 - 10 * done")
        .client("client-a", "0s", &program("20s"))
        .client("client-b", "500ms", &program("25s"))
        .edits("pause client-a before write#1 for 12s; pause client-a before write#2 for 12s")
}

#[test]
fn the_verdict_of_a_moment_is_that_of_the_run_until_then() {
    let run = two_harms().run();
    let harmed = |f: &&Finding| matches!(f, Finding::LostUpdate { .. });
    let lost: Vec<EventId> =
        run.judgement.findings.iter().filter(harmed).map(Finding::event).collect();
    assert_eq!(lost.len(), 2);
    let said = |run: &Run, last: EventId| {
        let now = run.record.event(last).at;
        let events = &run.record.events[..=last.0 as usize];
        narrate::headline_at(run, &judge(events, &run.compiled.setup, now), last, now)
    };
    let first = said(&run, lost[0]);
    assert_eq!(first.word, "Lost update.");
    assert!(!first.rest.contains("In total"), "{}", first.rest);
    assert!(said(&run, lost[1]).rest.contains("In total, two stale writes"));
    for last in ids(&run).filter(|id| *id >= lost[0]) {
        let now = run.record.event(last).at;
        if run.record.events.get(last.0 as usize + 1).is_some_and(|next| next.at > now) {
            let until = two_harms().until(&format!("{}us", now.0)).run();
            let (here, there) = (said(&run, last), narrate::headline(&until));
            assert_eq!(here.word, there.word, "at {}", narrate::moment(now));
            assert!(there.rest.starts_with(&here.rest), "{} | {}", here.rest, there.rest);
        }
    }
}

#[test]
fn the_judge_goes_on_and_back_in_a_long_run_and_says_the_same_as_from_the_start() {
    let count = "loop; acquire; read x; write x = x + 1; release; end";
    let case = Case::new(&[("x", 0)]).until("400s");
    let run = case.client("client-a", "0s", count).client("client-b", "0s", count).run();
    let (events, mut hearing) = (&run.record.events, LiveVerdict::default());
    assert!(events.len() > 12_000, "{}", events.len());
    for last in [10, 9_000, 9_001, 8_999, 8_191, 8_190, 4_000, 4_095, 12_000, 3] {
        let now = events[last].at;
        let whole = judge(&events[..=last], &run.compiled.setup, now);
        let heard = hearing.judge(&run, EventId(last as u32), now);
        assert!(heard == whole, "up to event {last}");
    }
}

#[test]
fn a_step_that_changes_nothing_about_the_verdict_needs_no_judge_and_gets_the_same_one() {
    let mut compared = 0;
    for seed in seeds(CASES) {
        let run = random_case(seed).run();
        let harm = run.judgement.findings.iter().find(|f| f.is_harm()).map(Finding::event);
        let mut hearing = LiveVerdict::default();
        for last in ids(&run).skip_while(|id| harm.is_none_or(|harm| *id < harm)).step_by(3) {
            let now = run.record.event(last).at;
            let judged = judge(&run.record.events[..=last.0 as usize], &run.compiled.setup, now);
            let whole = narrate::headline_at(&run, &judged, last, now);
            assert_eq!(*hearing.verdict(&run, last, now), whole);
            compared += 1;
        }
    }
    assert!(compared > 100 || replaying(), "{compared}");
}

#[test]
fn the_table_of_grants_shows_every_belief_of_a_grant() {
    let program = "acquire; give-up; sleep 1s; acquire; sleep 1s; release";
    let log = narrate::log(&crate::support::Case::new(&[]).client("client-a", "0s", program).run());
    let table = log.split("\nGrants\n").nth(1).expect("the log has the table");
    assert!(table.contains("0.10 to 0.10 s") && table.contains("1.20 to 2.20 s"), "{table}");
}
