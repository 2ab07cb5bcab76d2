//! Correct locks on every lock service, both from a library and written by hand.

use crate::support::{Case, Draws};

/// A way to take a lock and to give it back.
#[derive(Clone, Copy, Debug)]
pub struct Lock {
    pub system: &'static str,
    pub takes: &'static str,
    pub frees: &'static str,
}

const fn library(system: &'static str) -> Lock {
    Lock { system, takes: "loop; acquire; if ok break; sleep RETRY; end", frees: "release" }
}

pub const KEY: Lock = Lock {
    system: "redis",
    takes: "let id = random(); loop; SET lock id NX; if ok break; sleep RETRY; end; LOCKED",
    frees: "DELEX lock IFEQ id",
};
pub const QUORUM: Lock = Lock {
    system: "redlock",
    takes: "loop; let id = random(); SET lock id NX PX 900000 on all as votes; if votes >= 3 break; \
            DELEX lock IFEQ id on all; sleep RETRY; end; LOCKED",
    frees: "DELEX lock IFEQ id on all",
};
pub const ZNODES: Lock = Lock {
    system: "zookeeper",
    takes: "loop; create lock ephemeral sequential as mine; until ok; loop; getChildren lock; \
            if not ok continue; pick highest below mine as ahead; if refused break; \
            exists lock/ahead watch; if ok; await; end; end; LOCKED",
    frees: "delete lock/mine",
};
pub const ROW: Lock = Lock {
    system: "postgres",
    takes: "loop; insert into guard set id = 1; if ok break; sleep RETRY; end; locked in guard",
    frees: "unlocked; delete from guard",
};
pub const LOCKS: [Lock; 12] = [
    library("lease"),
    library("redis"),
    library("redlock"),
    library("zookeeper"),
    library("etcd"),
    library("postgres"),
    library("kubernetes"),
    library("dynamodb"),
    KEY,
    QUORUM,
    ZNODES,
    ROW,
];

/// A is done after a few seconds, unless its program is changed. B comes after 8 s.
pub fn two_clients(lock: Lock, draws: &mut Draws, change: impl Fn(String) -> String) -> Case {
    let mut case = Case::new(&[("x", 0)]).system(lock.system).seed(draws.seed);
    case = match lock.system {
        "lease" => case.set("lease.ttl", "15m"),
        "redis" | "redlock" => case.set("lock.ttl", "15m").set("redis.version", "redis-8.4"),
        "postgres" => {
            case.scenario.tables.insert("guard".into(), Vec::new());
            case.set("postgres.cells", "outside")
        }
        _ => case,
    };
    let program = format!("{}; read x; work 1s; write x = x + 1; {}", lock.takes, lock.frees)
        .replace("RETRY", &format!("{}ms", 100 + draws.up_to(3_000)))
        .replace("LOCKED", draws.pick(&["locked", "sleep 1ms"]));
    let start = format!("{}ms", 8_000 + draws.up_to(2_000));
    let program = change(program);
    case.until(&format!("{}ms", 70_000 + draws.up_to(20_000)))
        .client("client-a", "10ms", &program)
        .client("client-b", &start, &program)
}
