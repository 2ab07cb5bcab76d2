//! Exports a run as JSON, schema version 1.

use std::fmt;

use lockscope_core::judge::{Seat, Testimony};
use lockscope_core::run::{ClientSpec, ResourceSpec, Run, Scenario, event};
use lockscope_core::sim::{Discard, EventId, Micros, MsgId, ProcId, Table, What};

use super::sentence::sentence;
use crate::Json;

/// Exports the run. New keys may be added, but existing keys must keep their meaning.
///
/// The text is written event by event, so it needs no more memory for a longer run.
pub fn json(run: &Run) -> impl fmt::Display {
    fmt::from_fn(|out| {
        let one = Field::One;
        let nodes = run.names().nodes.iter().map(|n| {
            object([
                ("id", n.id.as_str().into()),
                ("kind", n.kind.word().into()),
                ("label", n.label.as_str().into()),
            ])
        });
        let clocks = wall_clocks(run).enumerate();
        let mut events = clocks.map(|(i, local)| event(run, EventId(i as u32), local));
        let fields = [
            // A reader tells an export from other files by this first key.
            ("schema", one(1_u64.into())),
            ("scenario", one(scenario(&run.compiled.scenario))),
            ("seed", one(run.compiled.plan.seed.into())),
            ("edits", one(run.compiled.edits.iter().map(|e| e.to_string().into()).collect())),
            // The edits that never triggered.
            ("unused_edits", one(unused(run).collect())),
            ("nodes", one(nodes.collect())),
            ("events", Field::Many(&mut events)),
            ("intervals", Field::Many(&mut intervals(run))),
            ("verdict", one(figures(run.judgement.verdict.figures()))),
            ("metrics", one(figures(run.judgement.metrics.figures()))),
            ("hash", one(format!("{:016x}", run.hash()).into())),
        ];
        write_object(out, fields)
    })
}

/// A value of the export's outer object.
enum Field<'i> {
    One(Json),
    /// A list that is never in memory as a whole.
    Many(&'i mut dyn Iterator<Item = Json>),
}

fn write_object<'i>(
    out: &mut fmt::Formatter<'_>,
    fields: impl IntoIterator<Item = (&'static str, Field<'i>)>,
) -> fmt::Result {
    for (index, (name, field)) in fields.into_iter().enumerate() {
        write!(out, "{}\n  \"{name}\": ", if index == 0 { '{' } else { ',' })?;
        match field {
            Field::One(value) => out.write_str(&value.indented(1))?,
            Field::Many(values) => {
                let mut before = '[';
                for value in values {
                    write!(out, "{before}\n    {}", value.indented(2))?;
                    before = ',';
                }
                out.write_str(if before == '[' { "[]" } else { "\n  ]" })?;
            }
        }
    }
    out.write_str("\n}\n")
}

fn object<const N: usize>(fields: [(&'static str, Json); N]) -> Json {
    Json::object(fields.map(|(name, value)| (name, Some(value))))
}

fn figures(figures: Vec<(&'static str, Option<u64>)>) -> Json {
    Json::object(figures.into_iter().map(|(name, value)| (name, Some(value.into()))))
}

fn table<T>(table: &Table<String, T>, value: impl Fn(&T) -> Json) -> Json {
    Json::Object(table.iter().map(|(name, v)| (name.clone(), value(v))).collect())
}

fn texts(list: &[String]) -> Json {
    list.iter().map(|text| text.as_str().into()).collect()
}

/// A scenario, in the form that its `Deserialize` reads.
pub fn scenario(scenario: &Scenario) -> Json {
    let Scenario { tables, labels, .. } = scenario;
    Json::object([
        ("system", Some(scenario.system.as_str().into())),
        ("until", Some(scenario.until.as_str().into())),
        ("seed", Some(scenario.seed.into())),
        ("settings", Some(table(&scenario.settings, |s| s.as_str().into()))),
        ("locks", Some(texts(&scenario.locks))),
        ("cells", Some(table(&scenario.cells, |c| (*c).into()))),
        ("tables", (!tables.is_empty()).then(|| table(tables, |columns| texts(columns)))),
        ("resources", Some(table(&scenario.resources, resource))),
        ("gateway", Some(scenario.gateway.into())),
        ("invariant", Some(scenario.invariant.clone().into())),
        ("labels", (!labels.is_empty()).then(|| table(labels, |label| label.as_str().into()))),
        ("currency", scenario.currency.as_deref().map(Json::from)),
        ("clients", Some(table(&scenario.clients, client))),
    ])
}

fn resource(resource: &ResourceSpec) -> Json {
    object([
        ("label", resource.label.clone().into()),
        ("cells", table(&resource.cells, |c| (*c).into())),
        ("lock", resource.lock.clone().into()),
    ])
}

fn client(client: &ClientSpec) -> Json {
    object([
        ("label", client.label.clone().into()),
        ("start", client.start.clone().into()),
        ("program", texts(&client.program)),
        ("tasks", table(&client.tasks, |t| texts(t))),
        ("on", table(&client.on, |t| texts(t))),
    ])
}

fn unused(run: &Run) -> impl Iterator<Item = Json> {
    let edits = run.unused_edits.iter().filter_map(|i| run.compiled.edits.get(*i));
    edits.map(|e| e.to_string().into())
}

/// The node's wall clock reading at each event, found by simulating the run again.
fn wall_clocks(run: &Run) -> impl Iterator<Item = i64> {
    let mut world = run.compiled.world();
    run.record.events.iter().zip(0..).map(move |(event, id)| {
        // A clock changes in a step of its own, so that one reading holds for a whole step.
        while world.events() <= id && world.step(&mut Discard) {}
        world.clocks(event.node).wall.read(event.at).0
    })
}

fn id(run: &Run, node: ProcId) -> &str {
    run.names().nodes.get(usize::from(node.0)).map_or("?", |n| &n.id)
}

fn event(run: &Run, at: EventId, local_us: i64) -> Json {
    let event = run.record.event(at);
    Json::object([
        ("id", Some(u64::from(at.0).into())),
        ("t_us", Some(event.at.0.into())),
        // The node's wall clock reading.
        ("local_us", Some(local_us.into())),
        ("node", Some(id(run, event.node).into())),
        ("kind", Some(event::kind(event).into())),
        ("causes", Some(event.causes.iter().map(|c| u64::from(c.0).into()).collect())),
        ("message", event.message().map(|m| message(run, m))),
        // A decimal string, because a token may exceed what a double holds.
        ("token", event::token(&run.record, event).map(|t| t.0.to_string().into())),
        // The id of the related grant event.
        ("grant", event::grant(at, event).map(|g| u64::from(g.0.0).into())),
        ("keeps", keeps(run, event.note())),
        ("count", count(event.note())),
        ("decides", decides(event.note())),
        ("line", line(run, event.note())),
        ("own", own(run, event.note())),
        ("sentence", Some(sentence(run, at).into())),
    ])
}

/// A voting server's lock record: the holder, and the expiry by the server's clock.
fn keeps(run: &Run, note: Option<&Testimony>) -> Option<Json> {
    let Some(Testimony::Keep { of, until, .. }) = note else { return None };
    Some(object([
        ("client", of.map(|of| id(run, of.0)).into()),
        ("until_us", until.map(|until| until.0).into()),
    ]))
}

/// The fields of a system's own event. The value is a decimal string, like a token.
fn own(run: &Run, note: Option<&Testimony>) -> Option<Json> {
    let Some(Testimony::Own(own)) = note else { return None };
    Some(object([
        ("client", own.client.map(|node| id(run, node)).into()),
        ("other", own.other.map(|node| id(run, node)).into()),
        ("lock", own.lock.map(|lock| run.names().lock(lock)).into()),
        ("value", own.value.map(|value| value.to_string()).into()),
        ("span_us", own.span.map(|span| span.0).into()),
        ("text", own.text.as_deref().into()),
    ]))
}

/// A client's vote count.
fn count(note: Option<&Testimony>) -> Option<Json> {
    let Some(Testimony::Count(_, _, ballot, elapsed, left)) = note else { return None };
    let [yes, no, of] = ballot.counts().map(u64::from);
    Some(object([
        ("yes", yes.into()),
        ("no", no.into()),
        ("of", of.into()),
        ("elapsed_us", elapsed.0.into()),
        // `null` if the client may not act.
        ("left_us", left.map(|left| left.0).into()),
    ]))
}

/// The number of servers that have logged a decided change.
fn decides(note: Option<&Testimony>) -> Option<Json> {
    let Some(Testimony::Decide(_, ballot)) = note else { return None };
    let [yes, _, of] = ballot.counts().map(u64::from);
    Some(object([("logged", yes.into()), ("of", of.into())]))
}

/// The entries of a lock queue, in order.
fn line(run: &Run, note: Option<&Testimony>) -> Option<Json> {
    let Some(Testimony::Line(_, seats)) = note else { return None };
    let seat = |seat: &Seat| {
        object([
            ("client", id(run, seat.client).into()),
            ("number", seat.number.to_string().into()),
            ("holds", seat.holds.into()),
        ])
    };
    Some(seats.iter().map(seat).collect())
}

fn message(run: &Run, msg: MsgId) -> Json {
    let info = run.record.message(msg);
    let delivered = info.delivered.map(|d| run.record.event(d).at.0);
    object([
        ("id", run.names().message(info).into()),
        ("from", id(run, info.from).into()),
        ("to", id(run, info.to).into()),
        ("name", info.body.name.into()),
        // A copy has the id of its original.
        ("copy", info.copy_of.is_some().into()),
        ("sent_us", run.record.event(info.sent).at.0.into()),
        // `null` for a message that was lost or is on the way at the end.
        ("delivered_us", delivered.into()),
    ])
}

fn intervals(run: &Run) -> impl Iterator<Item = Json> {
    let names = run.names();
    let judged = run.judgement.intervals.iter().map(|i| {
        Json::object([
            ("of", Some(i.kind.word().into())),
            ("lock", Some(names.lock(i.lock).into())),
            ("client", Some(id(run, i.client).into())),
            ("mode", Some(i.mode.word().into())),
            ("from_us", Some(i.from.0.into())),
            ("to_us", Some(i.to.0.into())),
            ("token", i.token.map(|t| t.0.to_string().into())),
            // Whether the interval was still open when the run ended.
            ("open", Some(i.open.into())),
        ])
    });
    // A pause has no lock, and its node may be a server.
    let pauses = pauses(run).into_iter().map(|(node, from, to)| {
        object([
            ("of", "pause".into()),
            ("lock", Json::Null),
            ("client", id(run, node).into()),
            ("mode", Json::Null),
            ("from_us", from.0.into()),
            ("to_us", to.map_or(run.end.0, |t| t.0).into()),
            ("open", to.is_none().into()),
        ])
    });
    judged.chain(pauses)
}

/// Each node's pauses, with overlaps merged. A pause that outlasts the run has no end time.
fn pauses(run: &Run) -> Vec<(ProcId, Micros, Option<Micros>)> {
    let mut pauses: Vec<(ProcId, Micros, Option<Micros>)> = Vec::new();
    for event in &run.record.events {
        let mut open = pauses.iter_mut().filter(|p| p.0 == event.node && p.2.is_none());
        match (&event.what, open.next()) {
            (What::Halt(..), None) => pauses.push((event.node, event.at, None)),
            (What::Resume | What::Crash(_), Some(pause)) => pause.2 = Some(event.at),
            _ => {}
        }
    }
    pauses
}
