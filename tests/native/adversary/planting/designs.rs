//! Random designs on every system. Most survive any single short fault.

use lockscope_core::run::Scenario;
use serde_json::{Value, json};

use crate::support::Draws;

const SYSTEMS: [&str; 9] = [
    "lease",
    "redis",
    "redlock",
    "zookeeper",
    "etcd",
    "postgres",
    "kubernetes",
    "dynamodb",
    "kafka",
];
const KINDS: [&str; 11] = [
    "pause",
    "pause:servers",
    "drop",
    "delay",
    "cut",
    "clock",
    "restart",
    "kill",
    "crash",
    "power-off",
    "late-start",
];

/// What a client does just before its write.
const GUARDS: [&str; 4] = ["", "", "check; if not ok goto out", "renew; if not ok goto out"];
const HEARTBEATS: [&str; 2] = [
    "loop; sleep BEAT; if held; renew; end; end",
    "loop; sleep BEAT; if held; renew; if refused stop; end; end",
];

pub struct Design {
    pub scenario: Scenario,
    /// The kinds of faults that have a place in it.
    pub kinds: Vec<&'static str>,
    pub ttl_ms: u64,
}

pub fn draw(draws: &mut Draws) -> Design {
    let (system, ttl_ms) =
        (SYSTEMS[draws.seed as usize % SYSTEMS.len()], 1000 * (4 + draws.up_to(4)));
    let mut settings = servers(system, ttl_ms, draws);
    settings["link.jitter"] = draws.pick(&["0s", "0s", "0s", "20ms"]).into();
    settings["request.timeout"] = draws.pick(&["700ms", "2s"]).into();
    settings["renew.failure"] = draws.pick(&["carry-on", "stop"]).into();
    let has_tokens = matches!(system, "lease" | "zookeeper" | "etcd" | "kafka");
    if has_tokens && draws.up_to(1) == 0 {
        settings["resource.check"] = draws.pick(&["token", "token", "token-volatile"]).into();
        settings["resource.reads"] = draws.pick(&["token", "plain"]).into();
    }
    let mut kinds = Vec::from(KINDS);
    let has_replica = settings["redis.replicas"] == "1" || settings["postgres.standby"] == "yes";
    kinds.extend(has_replica.then_some(["fail-over"; 3]).into_iter().flatten());
    kinds.extend(matches!(system, "redlock" | "zookeeper" | "etcd").then_some("kill:servers"));
    let beats = matches!(system, "lease" | "redis" | "redlock") && draws.up_to(1) == 0;
    kinds.extend(beats.then_some("pause:tasks"));
    let (count, rounds) = (draws.pick(&[2, 2, 2, 3, 4]), draws.pick(&[1, 1, 2]));
    let (guard, heartbeat) = (draws.pick(&GUARDS), draws.pick(&HEARTBEATS));
    let renews = beats || !matches!(system, "lease" | "redis" | "redlock");
    // These are the kinds of which a design most often survives one and not two.
    let likely: &[&str] = match system {
        "redlock" => &["clock", "restart"],
        _ if renews => &["drop", "pause"],
        _ => &["pause"],
    };
    kinds.extend(likely.repeat(5));
    let mut clients = json!({});
    for (index, id) in ["client-a", "client-b", "client-c", "client-d"][..count].iter().enumerate()
    {
        // With renewals, the first client works for longer than the TTL.
        let most = if renews && index == 0 { 2 * ttl_ms } else { ttl_ms / 2 };
        let deposit = |guard| {
            let work = 200 + draws.up_to(most - 200);
            format!("read x; if not ok goto out; work {work}ms; {guard}; write x = x + 1; out:")
        };
        let program = program(system, index, rounds, guard, deposit);
        clients[id] =
            json!({ "start": format!("{}ms", draws.up_to(1500)), "program": lines(&program) });
        if beats {
            let beat = heartbeat.replace("BEAT", &format!("{}ms", ttl_ms / draws.pick(&[3, 4])));
            clients[id]["tasks"] = json!({ "beat": lines(&beat) });
        }
    }
    let scenario = json!({
        "system": system,
        "until": format!("{}ms", 5 * ttl_ms),
        "seed": draws.seed,
        "cells": { "x": 0 },
        "settings": settings,
        "clients": clients,
    });
    Design {
        scenario: serde_json::from_value(scenario).expect("the scenario is right"),
        kinds,
        ttl_ms,
    }
}

fn program(
    system: &str,
    client: usize,
    rounds: u32,
    guard: &'static str,
    mut deposit: impl FnMut(&'static str) -> String,
) -> String {
    if system == "kafka" {
        let produce = if client == 0 { "produce 1; produce 2" } else { "" };
        return format!(
            "{produce}; loop; poll n within 12s; if not ok break; {}; commit; end",
            deposit("")
        );
    }
    let guard = if system == "postgres" { guard.replace("check", "renew") } else { guard.into() };
    let deposit = deposit("GUARD").replace("GUARD", &guard);
    format!(
        "let held = 0; repeat {rounds}; acquire; if not ok continue; let held = 1; {deposit}; \
         let held = 0; release; sleep 300ms; end"
    )
}

fn servers(system: &str, ttl_ms: u64, draws: &mut Draws) -> Value {
    let (ttl, third) = (format!("{ttl_ms}ms"), format!("{}ms", ttl_ms / 3));
    match system {
        "lease" => json!({
            "lease.ttl": ttl,
            "lease.clock": draws.pick(&["mono", "wall"]),
            "client.clock": draws.pick(&["mono", "wall"]),
            "lease.store": draws.pick(&["durable", "memory"]),
            "acquire.wait": draws.pick(&["queue", "retry"]),
            "release.rule": draws.pick(&["correct", "correct", "get-then-del"]),
        }),
        "redis" => json!({
            "lock.ttl": ttl,
            "redis.replicas": draws.pick(&["0", "1"]),
            "redis.files": draws.pick(&["none", "aof-always"]),
            "lock.release": draws.pick(&["compare", "compare", "del"]),
        }),
        "redlock" => json!({
            "lock.ttl": ttl,
            "redlock.masters": draws.pick(&["3", "3", "5"]),
            "redlock.order": draws.pick(&["parallel", "parallel", "sequential"]),
            "redlock.extensions": "20",
            "redis.files": draws.pick(&["none", "none", "aof-always"]),
        }),
        "zookeeper" => {
            json!({ "session.timeout": ttl, "zookeeper.servers": draws.pick(&["1", "3"]) })
        }
        "etcd" => json!({
            "lease.ttl": ttl,
            "etcd.servers": draws.pick(&["1", "1", "3"]),
            "etcd.heartbeat": "400ms",
            "etcd.election": "2s",
            "lease.deadline": draws.pick(&["none", "send"]),
        }),
        "postgres" => json!({
            "postgres.cells": "outside",
            "postgres.standby": draws.pick(&["no", "yes"]),
            "postgres.keepalive": ttl,
            "acquire.wait": draws.pick(&["queue", "retry"]),
        }),
        "kubernetes" => json!({
            "lease.ttl": ttl,
            "leader.renew_deadline": format!("{}ms", ttl_ms * 2 / 3),
            "leader.retry_period": "1s",
            "leader.release": "on-cancel",
        }),
        "dynamodb" => json!({ "lease.ttl": ttl, "heartbeat.period": third }),
        _ => json!({ "session.timeout": ttl, "consumer.heartbeat": third }),
    }
}

fn lines(text: &str) -> Vec<&str> {
    text.split(';').map(str::trim).filter(|line| !line.is_empty()).collect()
}
