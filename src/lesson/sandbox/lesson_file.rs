//! Writes a run of the sandbox as a lesson file that passes `lockscope check`.

use lockscope_core::run::{Run, Scenario, event};
use lockscope_core::sim::{EventId, Table};
use lockscope_narrate as narrate;

use crate::{FIGURES, anchor, figures};

/// A lesson's file name must end with its id.
pub const LESSON_FILE_NAME: &str = "30-my-incident.md";

/// The figures that the file asserts.
const ASSERTED: [&str; 5] =
    ["grants", "overlap_us", "stale_accepted", "lost_updates", "duplicate_work"];

/// The file. `run` is the run of `scenario` with `edits`, and the file's one part describes the event `told`.
pub fn lesson_file(
    title: &str,
    scenario: &Scenario,
    edits: &[String],
    run: &Run,
    told: EventId,
) -> String {
    let headline = narrate::headline(run);
    let verdict = format!("{} {}", headline.word, headline.rest);
    let class = if scenario.has_cell("balance") { "correctness" } else { "efficiency" };
    let mut lines = vec![
        "+++".to_owned(),
        "# Made in Lockscope's sandbox. The texts describe the run; replace them with your own story.".into(),
        "id = \"my-incident\"".into(),
        format!("title = {}", quoted(title)),
        "minutes = 2".into(),
        format!("class = \"{class}\""),
        "hook = \"Does this lock protect the data?\"".into(),
        format!("say = {}", quoted(&verdict)),
    ];
    // A database that keeps the cells leaves the storage's label without a node.
    let mut scenario = scenario.clone();
    let has_node = |id: &String| run.names().nodes.iter().any(|node| node.id == *id);
    scenario.labels = scenario.labels.into_iter().filter(|(id, _)| has_node(id)).collect();
    lines.extend(scenario_lines(&scenario));
    let values = FIGURES.iter().zip(figures(&run.judgement));
    let asserted = values.filter(|(figure, _)| ASSERTED.contains(&figure.key));
    let expect: Vec<_> = asserted
        .filter_map(|(figure, value)| Some(format!("{} == {}", figure.key, value?)))
        .collect();
    lines.extend([
        "\n[variants.base]".into(),
        format!("edits = {}", list(edits)),
        format!("expect = {}", list(&expect)),
        "\n[teach]".into(),
        "script = [{ minute = 0, say = \"Describe the clients. Then ask who holds the lock.\" }]"
            .into(),
        "board = \"One line for each client, with time running down.\"".into(),
        format!(
            "discuss = [{{ question = \"How does the run end?\", answer = {} }}]",
            quoted(&verdict)
        ),
        "+++\n".into(),
        format!("## What happened {{#outcome at=\"{}\"}}\n", reference(run, told)),
        format!("{}\n", headline.word),
    ]);
    lines.join("\n")
}

fn scenario_lines(scenario: &Scenario) -> Vec<String> {
    let mut lines = vec![
        "\n[scenario]".to_owned(),
        format!("system = {}", quoted(&scenario.system)),
        format!("until = {}", quoted(&scenario.until)),
        format!("seed = {}", scenario.seed),
        format!("cells = {}", table(&scenario.cells, i64::to_string)),
        format!("labels = {}", table(&scenario.labels, |label| quoted(label))),
        format!("settings = {}", table(&scenario.settings, |value| quoted(value))),
    ];
    lines.extend(scenario.currency.iter().map(|sign| format!("currency = {}", quoted(sign))));
    if scenario.locks != ["lock"] {
        lines.push(format!("locks = {}", list(&scenario.locks)));
    }
    for (name, columns) in &scenario.tables {
        lines.push(format!("tables.{} = {}", quoted(name), list(columns)));
    }
    for (name, rows) in &scenario.rows {
        let rows: Vec<_> = rows.iter().map(|row| table(row, i64::to_string)).collect();
        lines.push(format!("rows.{} = [{}]", quoted(name), rows.join(", ")));
    }
    for (id, client) in &scenario.clients {
        lines.push(format!("\n[scenario.clients.{id}]"));
        lines.extend(client.start.iter().map(|start| format!("start = {}", quoted(start))));
        if !client.inputs.is_empty() {
            lines.push(format!("inputs = {}", table(&client.inputs, i64::to_string)));
        }
        lines.push(format!("program = {}", list(&client.program)));
        lines.extend(
            client.tasks.iter().map(|(name, task)| format!("tasks.{name} = {}", list(task))),
        );
    }
    lines
}

/// The event as a lesson names it: `accept client-a#2`.
fn reference(run: &Run, id: EventId) -> String {
    let told = run.record.event(id);
    let node = event::client(&run.record, told).unwrap_or(told.node);
    let text = |count: u32| format!("{} {}#{count}", event::kind(told), run.names().node(node).id);
    let mut all = (1..).map(text).map_while(|text| Some((anchor(run, &text).ok()?, text)));
    all.find(|(event, _)| *event == id).map_or_else(|| "start client-a".into(), |(_, text)| text)
}

/// TOML reads the strings of JSON.
fn quoted(text: &str) -> String {
    serde_json::to_string(text).unwrap_or_default()
}

fn list(items: &[String]) -> String {
    let lines: Vec<_> = items.iter().map(|item| format!("    {},\n", quoted(item))).collect();
    if lines.is_empty() { "[]".into() } else { format!("[\n{}]", lines.concat()) }
}

fn table<V>(table: &Table<String, V>, value: impl Fn(&V) -> String) -> String {
    let pairs: Vec<_> =
        table.iter().map(|(key, v)| format!("{} = {}", quoted(key), value(v))).collect();
    format!("{{ {} }}", pairs.join(", "))
}
