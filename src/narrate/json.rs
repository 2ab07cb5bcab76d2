//! Exports a run as JSON, schema version 1.

use std::{fmt, io};

use lockscope_core::judge::{self, Metrics, Testimony, Verdict};
use lockscope_core::run::{Run, Scenario, event};
use lockscope_core::sim::{Discard, EventId, Micros, MsgId, ProcId, What};
use serde::{Serialize, Serializer};

use super::sentence::sentence;

/// Exports the run. New keys may be added, but existing keys must keep their meaning.
///
/// The text is written event by event, so it needs no more memory for a longer run.
pub fn json(run: &Run) -> impl fmt::Display {
    fmt::from_fn(|out| {
        serde_json::to_writer_pretty(TextWriter(out), &export(run)).map_err(|_| fmt::Error)?;
        out.write_str("\n")
    })
}

/// Lets `serde_json` write to a formatter. It writes whole characters only.
struct TextWriter<'w>(&'w mut dyn fmt::Write);

impl io::Write for TextWriter<'_> {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        let text = str::from_utf8(bytes).map_err(io::Error::other)?;
        self.0.write_str(text).map_err(io::Error::other)?;
        Ok(bytes.len())
    }

    fn flush(&mut self) -> io::Result<()> {
        Ok(())
    }
}

#[derive(Serialize)]
struct Export<'r> {
    /// A reader tells an export from other files by this first key.
    schema: u32,
    scenario: &'r Scenario,
    seed: u64,
    edits: Vec<String>,
    /// The edits that never triggered.
    unused_edits: Vec<String>,
    nodes: Vec<Node<'r>>,
    #[serde(serialize_with = "events")]
    events: &'r Run,
    #[serde(serialize_with = "intervals")]
    intervals: &'r Run,
    verdict: &'r Verdict,
    metrics: &'r Metrics,
    hash: String,
}

#[derive(Serialize)]
struct Node<'r> {
    id: &'r str,
    kind: &'r str,
    label: &'r str,
}

fn export(run: &Run) -> Export<'_> {
    let (edits, nodes) = (&run.compiled.edits, run.names().nodes.iter());
    let unused = run.unused_edits.iter().filter_map(|i| edits.get(*i));
    Export {
        schema: 1,
        scenario: &run.compiled.scenario,
        seed: run.compiled.plan.seed,
        edits: edits.iter().map(ToString::to_string).collect(),
        unused_edits: unused.map(ToString::to_string).collect(),
        nodes: nodes.map(|n| Node { id: &n.id, kind: n.kind.word(), label: &n.label }).collect(),
        events: run,
        intervals: run,
        verdict: &run.judgement.verdict,
        metrics: &run.judgement.metrics,
        hash: format!("{:016x}", run.hash()),
    }
}

fn events<S: Serializer>(run: &Run, serializer: S) -> Result<S::Ok, S::Error> {
    let events = wall_clocks(run).zip(0..).map(|(local_us, id)| event(run, EventId(id), local_us));
    serializer.collect_seq(events)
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

#[derive(Serialize)]
struct Event<'r> {
    id: u32,
    t_us: u64,
    /// The node's wall clock reading.
    local_us: i64,
    node: &'r str,
    kind: &'r str,
    causes: Vec<u32>,
    #[serde(skip_serializing_if = "Option::is_none")]
    message: Option<Message<'r>>,
    /// A decimal string, because a token may exceed what a double holds.
    #[serde(skip_serializing_if = "Option::is_none")]
    token: Option<String>,
    /// The id of the related grant event.
    #[serde(skip_serializing_if = "Option::is_none")]
    grant: Option<u32>,
    #[serde(flatten)]
    note: Option<Note<'r>>,
    sentence: String,
}

fn event(run: &Run, at: EventId, local_us: i64) -> Event<'_> {
    let event = run.record.event(at);
    Event {
        id: at.0,
        t_us: event.at.0,
        local_us,
        node: id(run, event.node),
        kind: event::kind(event),
        causes: event.causes.iter().map(|cause| cause.0).collect(),
        message: event.message().map(|m| message(run, m)),
        token: run.token(event).map(|token| token.0.to_string()),
        grant: event::grant(at, event).map(|grant| grant.0.0),
        note: event.note().and_then(|testimony| note(run, testimony)),
        sentence: sentence(run, at),
    }
}

/// The details of a testimony. The variant's name is their key in the event.
#[derive(Serialize)]
#[serde(rename_all = "lowercase")]
enum Note<'r> {
    /// A voting server's lock record: the holder, and the expiry by the server's clock.
    Keeps { client: Option<&'r str>, until_us: Option<u64> },
    /// A client's vote count. `left_us` is `null` if the client may not act.
    Count { yes: u64, no: u64, of: u64, elapsed_us: u64, left_us: Option<u64> },
    /// The number of servers that have logged a decided change.
    Decides { logged: u64, of: u64 },
    /// The entries of a lock queue, in order.
    Line(Vec<Seat<'r>>),
    /// The fields of a system's own event. The value is a decimal string, like a token.
    Own {
        client: Option<&'r str>,
        other: Option<&'r str>,
        lock: Option<&'r str>,
        value: Option<String>,
        span_us: Option<u64>,
        text: Option<&'r str>,
    },
}

#[derive(Serialize)]
struct Seat<'r> {
    client: &'r str,
    number: String,
    holds: bool,
}

fn note<'r>(run: &'r Run, testimony: &'r Testimony) -> Option<Note<'r>> {
    Some(match testimony {
        Testimony::Keep { of, until, .. } => {
            Note::Keeps { client: of.map(|of| id(run, of.0)), until_us: until.map(|until| until.0) }
        }
        Testimony::Count(_, _, ballot, elapsed, left) => {
            let [yes, no, of] = ballot.counts().map(u64::from);
            Note::Count { yes, no, of, elapsed_us: elapsed.0, left_us: left.map(|left| left.0) }
        }
        Testimony::Decide(_, ballot) => {
            let [logged, _, of] = ballot.counts().map(u64::from);
            Note::Decides { logged, of }
        }
        Testimony::Line(_, seats) => {
            let seat = |seat: &judge::Seat| Seat {
                client: id(run, seat.client),
                number: seat.number.to_string(),
                holds: seat.holds,
            };
            Note::Line(seats.iter().map(seat).collect())
        }
        Testimony::Own(own) => Note::Own {
            client: own.client.map(|node| id(run, node)),
            other: own.other.map(|node| id(run, node)),
            lock: own.lock.map(|lock| run.names().lock(lock)),
            value: own.value.map(|value| value.to_string()),
            span_us: own.span.map(|span| span.0),
            text: own.text.as_deref(),
        },
        _ => return None,
    })
}

#[derive(Serialize)]
struct Message<'r> {
    id: String,
    from: &'r str,
    to: &'r str,
    name: &'r str,
    /// A copy has the id of its original.
    copy: bool,
    sent_us: u64,
    /// `null` for a message that was lost or is on the way at the end.
    delivered_us: Option<u64>,
}

fn message(run: &Run, msg: MsgId) -> Message<'_> {
    let info = run.record.message(msg);
    Message {
        id: run.names().message(info),
        from: id(run, info.from),
        to: id(run, info.to),
        name: info.body.name,
        copy: info.copy_of.is_some(),
        sent_us: run.record.event(info.sent).at.0,
        delivered_us: info.delivered.map(|event| run.record.event(event).at.0),
    }
}

#[derive(Serialize)]
struct Interval<'r> {
    of: &'r str,
    lock: Option<&'r str>,
    client: &'r str,
    mode: Option<&'r str>,
    from_us: u64,
    to_us: u64,
    #[serde(skip_serializing_if = "Option::is_none")]
    token: Option<String>,
    /// Whether the interval was still open when the run ended.
    open: bool,
}

fn intervals<S: Serializer>(run: &Run, serializer: S) -> Result<S::Ok, S::Error> {
    let judged = run.judgement.intervals.iter().map(|i| Interval {
        of: i.kind.word(),
        lock: Some(run.names().lock(i.lock)),
        client: id(run, i.client),
        mode: Some(i.mode.word()),
        from_us: i.from.0,
        to_us: i.to.0,
        token: i.token.map(|token| token.0.to_string()),
        open: i.open,
    });
    // A pause has no lock, and its node may be a server.
    let pauses = pauses(run).into_iter().map(|(node, from, to)| Interval {
        of: "pause",
        lock: None,
        client: id(run, node),
        mode: None,
        from_us: from.0,
        to_us: to.unwrap_or(run.end).0,
        token: None,
        open: to.is_none(),
    });
    serializer.collect_seq(judged.chain(pauses))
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
