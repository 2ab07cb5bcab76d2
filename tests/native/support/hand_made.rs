//! Correct locks that programs build themselves, and random faults for them.

use super::Case;
use super::random::Draws;

/// What a program builds its lock from.
#[derive(Clone, Copy)]
pub enum Material {
    Key,
    Row,
    Queue,
}

pub const HAND_MADE: [Material; 3] = [Material::Key, Material::Row, Material::Queue];
const CLIENTS: [&str; 3] = ["client-a", "client-b", "client-c"];

/// A client whose write has no answer keeps the lock, because that write may still arrive.
const INCREMENTS: &str =
    "read x; if ok; work 1s; write x = x + 1; if not ok; sleep 10s; end; end; unlocked";

/// Three clients that add 1 to `x` under a lock whose lease lasts 30 s.
pub fn hand_made(material: Material) -> Case {
    let case = Case::new(&[("x", 0)]).until("400s");
    let (case, takes, frees) = match material {
        Material::Key => (
            case.system("redis").set("redis.version", "redis-8.4"),
            "let id = random(); loop; SET lock id NX PX 30000; if ok break; sleep 1s; end; locked",
            "DELEX lock IFEQ id",
        ),
        Material::Row => {
            let mut case = case.system("postgres").set("postgres.cells", "outside");
            case.scenario.tables.insert("guard".into(), vec!["owner".into(), "ends".into()]);
            let takes = "let mine = random(); loop; delete from guard where ends < now; \
                insert into guard set id = 1, owner = mine, ends = now + 30000; if ok break; sleep 1s; end; \
                locked in guard";
            (case, takes, "delete from guard where owner == mine")
        }
        Material::Queue => (
            case.system("zookeeper").set("zookeeper.servers", "1").set("session.timeout", "30s"),
            "loop; enter; until ok; loop; list; if ok break; if lost stop; watch; if ok; await; end; end; locked",
            "release",
        ),
    };
    let program = format!("{takes}; {INCREMENTS}; {frees}");
    let starts = CLIENTS.into_iter().zip(["0s", "300ms", "700ms"]);
    starts.fold(case, |case, (client, start)| case.client(client, start, &program))
}

/// Adds one to three faults of clients and links, each at most that many milliseconds long.
pub fn random_faults(mut case: Case, draws: &mut Draws, longest_ms: u64) -> Case {
    let run = case.run();
    let nodes = run.names().nodes.iter().map(|node| node.id.as_str());
    let servers: Vec<&str> = nodes.filter(|id| !CLIENTS.contains(id)).collect();
    for _ in 0..=draws.up_to(2) {
        let (client, server) = (draws.pick(&CLIENTS), draws.pick(&servers));
        let (at, lasts, n) = (draws.up_to(5_000), 1 + draws.up_to(longest_ms), 1 + draws.up_to(4));
        let line = draws.pick(&["locked", "read", "write", "unlocked"]);
        let (from, to) = draws.pick(&[(client, server), (server, client)]);
        let fault = match draws.up_to(7) {
            0 => format!("at {at}ms pause {client} for {lasts}ms"),
            1 => format!("pause {client} before {line}#1 for {lasts}ms"),
            2 => format!("at {at}ms kill {client}"),
            3 => format!("kill {client} before {line}#1"),
            4 => format!("at {at}ms cut {client} {server} for {lasts}ms"),
            5 => format!("delay {from}>{to}#{n} by {lasts}ms"),
            6 => format!("drop {from}>{to}#{n}"),
            _ => format!("at {at}ms pause {server} for {lasts}ms"),
        };
        case.edits.push(fault);
    }
    case
}
