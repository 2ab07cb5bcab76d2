//! Tests of the exports: Markdown, Mermaid and JSON.

use expect_test::expect_file;
use lockscope_narrate as narrate;

use super::sentences::{CASES, counter};
use crate::support::{Case, race, random_case, seeds};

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
