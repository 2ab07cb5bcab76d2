//! Measures two moments on each system after the holder is cut off: when the service gives the lock
//! to the next client, and when the holder's own alarm rings. `docs/model.md` shows the result.
//!
//! `UPDATE_EXPECT=1 cargo test handover` rewrites that table.

use std::ops::RangeInclusive;

use expect_test::expect_file;
use lockscope_core::judge::Testimony;
use lockscope_core::run::{NodeKind, Run, event, node_ids};
use lockscope_core::sim::{Event, MessageInfo, Micros, ProcId};
use lockscope_core::systems::{Body, Registry};

use crate::support::{Case, counters};

const MODEL: &str = include_str!("../../../docs/model.md");
const SLOW_MS: u64 = 1_500;
/// The holder is cut off just after its first renewal from this moment on.
const SETTLED: Micros = Micros::from_secs(3);

struct Row {
    system: &'static str,
    title: &'static str,
    settings: &'static [(&'static str, &'static str)],
    program: &'static str,
    /// The two moments that the system's rules predict, in ms after the last renewal has arrived.
    handover: RangeInclusive<u64>,
    alarm: RangeInclusive<u64>,
    /// Whether the holder counts from the reply, so that a slow reply delays its alarm.
    counts_from_reply: bool,
}

const HOLD: &str = "acquire; sleep 60s";
const RENEW: &str = "acquire; sleep 4s; renew; sleep 60s";
const TIMER: (&str, &str) = ("deadline.rule", "timer");

const ROWS: [Row; 7] = [
    Row {
        system: "redis",
        title: "Redis, TTL 10 s",
        settings: &[TIMER, ("acquire.retry", "100ms")],
        program: RENEW,
        handover: 10_000..=10_200,
        alarm: 9_990..=9_990,
        counts_from_reply: false,
    },
    Row {
        system: "redlock",
        title: "Redlock, TTL 10 s",
        settings: &[TIMER, ("acquire.retry", "100ms"), ("redlock.patience", "2s")],
        program: RENEW,
        handover: 10_000..=10_400,
        alarm: 9_888..=9_888,
        counts_from_reply: false,
    },
    Row {
        system: "zookeeper",
        title: "ZooKeeper, session timeout 10 s, tick 2 s",
        settings: &[("zookeeper.servers", "1")],
        program: HOLD,
        handover: 10_000..=12_000,
        alarm: 6_676..=6_677,
        counts_from_reply: true,
    },
    Row {
        system: "etcd",
        title: "etcd, TTL 10 s",
        settings: &[("lease.ttl", "10s")],
        program: HOLD,
        handover: 10_000..=10_550,
        alarm: 10_000..=11_050,
        counts_from_reply: true,
    },
    Row {
        system: "etcd",
        title: "etcd, with a deadline of one’s own",
        settings: &[("lease.ttl", "10s"), ("lease.deadline", "send"), TIMER],
        program: HOLD,
        handover: 10_000..=10_550,
        alarm: 9_990..=9_990,
        counts_from_reply: false,
    },
    Row {
        system: "kubernetes",
        title: "Kubernetes, 15 s, 10 s and 2 s",
        settings: &[],
        program: HOLD,
        handover: 15_000..=23_900,
        alarm: 12_010..=12_010,
        counts_from_reply: true,
    },
    Row {
        system: "dynamodb",
        title: "DynamoDB, lease 20 s, with a session monitor",
        settings: &[TIMER],
        program: HOLD,
        handover: 20_000..=22_100,
        alarm: 19_990..=19_990,
        counts_from_reply: false,
    },
];

fn case(row: &Row) -> Case {
    let case = counters(row.system, row.program, "1s").client("client-b", "1s", "acquire");
    let case = case.set("link.delay", "10ms").set("renew.failure", "stop").until("40s");
    row.settings.iter().fold(case, |case, (key, value)| case.set(key, value))
}

/// The arrival of the renewal, and the edits that let nothing pass after it but its slow reply.
fn cut_after_renewal(row: &Row, slow_ms: u64) -> (Micros, String) {
    let (case, holder) = (case(row), ProcId(0));
    let run = case.run();
    let sent_at = |sent| run.record.event(sent).at;
    let renews = |message: &MessageInfo<Body>| {
        event::kind(run.record.event(message.sent)) == "renew"
            || ["ping", "keepalive"].contains(&message.body.name)
    };
    let mut messages = run.record.messages.iter();
    let renewal = messages
        .find(|m| m.from == holder && renews(m) && sent_at(m.sent) >= SETTLED)
        .unwrap_or_else(|| panic!("{} renews", row.title));
    let mut edits = Vec::new();
    for server in node_ids(&case.scenario, &Registry::standard()) {
        let id = run.names().find(&server).expect("it is a node");
        if run.names().node(id).kind == NodeKind::Service {
            edits.push(format!("at {}us cut client-a>{server}", sent_at(renewal.sent).0 + 10_001));
        }
    }
    // Independent servers have got the same renewal in the same instant.
    let renewals = run
        .record
        .messages
        .iter()
        .filter(|m| m.from == holder && sent_at(m.sent) == sent_at(renewal.sent));
    for request in renewals.filter(|_| slow_ms > 0) {
        let mut later = run.record.messages.iter().filter(|m| m.sent > request.sent);
        let reply = later.find(|m| (m.from, m.to) == (request.to, holder)).expect("it is answered");
        edits.push(format!("delay {} by {slow_ms}ms", run.names().message(reply)));
    }
    (sent_at(renewal.sent).plus(Micros::from_millis(10)), edits.join(";"))
}

/// When B gets the lock and when A gives it up, in ms after `start`.
fn moments(run: &Run, start: Micros) -> [Option<u64>; 2] {
    let first = |is_it: &dyn Fn(&Testimony) -> bool| {
        let event = run.record.events.iter().find(|event| event.note().is_some_and(is_it))?;
        Some(event.at.since(start).0 / 1000)
    };
    [
        first(&|note| matches!(note, Testimony::Grant { client: ProcId(1), .. })),
        first(&|note| matches!(note, Testimony::Doubt(_, why) if why.is_loss())),
    ]
}

fn line(title: &str, moments: [Option<u64>; 3]) -> String {
    let seconds = |ms: u64| format!("{}.{:03} s", ms / 1000, ms % 1000);
    let cells = moments.map(|moment| moment.map_or("never".into(), seconds));
    format!("| {title} | {} |\n", cells.join(" | "))
}

fn measure(row: &Row) -> String {
    let [[handover, alarm], [_, slow_alarm]] = [0, SLOW_MS].map(|slow_ms| {
        let (start, edits) = cut_after_renewal(row, slow_ms);
        moments(&case(row).edits(&edits).run(), start)
    });
    let line = line(row.title, [handover, alarm, slow_alarm]);
    assert!(handover.is_some_and(|ms| row.handover.contains(&ms)), "{line}");
    assert!(alarm.is_some_and(|ms| row.alarm.contains(&ms)), "{line}");
    assert_eq!(slow_alarm > alarm, row.counts_from_reply, "{line}");
    line
}

/// These holders have no alarm. They learn of a loss only from their next request.
fn without_alarm() -> String {
    let postgres = counters("postgres", HOLD, "1s").client("client-b", "1s", "acquire");
    let run = postgres.until("40s").edits("at 3s cut client-a postgres").run();
    assert_eq!(moments(&run, SETTLED), [None, None]);
    let kafka = counters("kafka", "produce 1; poll n; sleep 90s", "1s").set("link.delay", "10ms");
    let run = kafka.until("60s").edits("at 4s cut client-a broker").run();
    let is_heartbeat = |e: &&Event<Testimony>| {
        let message = e.message().map(|m| run.record.message(m));
        event::kind(e) == "deliver"
            && message.is_some_and(|m| m.from == ProcId(0) && m.body.name == "heartbeat")
    };
    let heard = run.record.events.iter().rfind(is_heartbeat).expect("a heartbeat arrives").at;
    let expiry = run
        .record
        .events
        .iter()
        .find(|e| event::kind(e) == "expire")
        .map(|e| e.at.since(heard).0 / 1000);
    assert_eq!((expiry, moments(&run, heard)[1]), (Some(45_000), None));
    line("PostgreSQL, without TCP keepalive", [None; 3])
        + &line("Kafka, session timeout 45 s", [expiry, None, None])
}

#[test]
fn each_system_hands_over_and_rings_when_its_rules_say() {
    let rows: String = ROWS.iter().map(measure).chain([without_alarm()]).collect();
    let head = "| system | the next client can have the lock | the holder’s alarm | its alarm after a slow reply |\n\
                |---|---|---|---|\n";
    let model = MODEL.replace("\r\n", "\n");
    let (before, rest) = model.split_once(head).expect("the model has the table");
    let after = rest.lines().skip_while(|line| line.starts_with('|')).map(|l| format!("{l}\n"));
    let text = format!("{before}{head}{rows}{}", after.collect::<String>());
    expect_file!["../../../docs/model.md"].assert_eq(&text);
}
