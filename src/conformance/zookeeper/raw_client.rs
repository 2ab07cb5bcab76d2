//! Connects to ZooKeeper and sends requests, for clients that run no library.

use std::rc::Rc;

use lockscope_core::sim::{Micros, ProcId};
use lockscope_core::systems::Body;
use lockscope_core::systems::zookeeper::{Packet, Password, Request, SessionId, Zxid};
use serde_json::Value;

use super::protocol::{ZkRunner, ZooKeeperProtocol};
use crate::compare::{Played, StepOutcome};
use crate::fields::StepFields;
use crate::protocol::Protocol;
use crate::runner::PATIENCE;
use crate::testbed::span;
use crate::transcript::{NotModelled, Step};

/// Sends a request and returns the number that its reply will carry.
pub fn send(runner: &mut ZkRunner<'_>, client: ProcId, server: ProcId, request: Request) -> u64 {
    let number = runner.testbed.next_request();
    let request = Rc::new(request);
    runner.protocol.asked.insert(number, (client, request.clone()));
    let link = runner.protocol.links.entry(client).or_default();
    link.asked = runner.testbed.now();
    let body = Body::new(request.name(), number, Packet::Ask(request));
    runner.testbed.send(client, server, body);
    number
}

/// Connects a client with a new or a named session. The client retries while servers elect or start
/// up, as the recorded client did.
pub fn connect(runner: &mut ZkRunner<'_>, client: ProcId, step: &Step) -> Played<Value> {
    let args = StepFields::new(&step.name, &step.args);
    // A negative timeout is clamped like zero.
    let timeout = span(args.number("timeout_ms")?.max(0))?;
    let session = session(runner, &args)?;
    let seen = match args.take("last_zxid_seen") {
        Some(said) => seen(runner, said)?,
        None => Zxid::default(),
    };
    let named = ZooKeeperProtocol::server_named(&args)?;
    args.done()?;
    if let Some(server) = runner.protocol.links.get(&client).and_then(|link| link.server) {
        runner.testbed.hang_up(client, server, Some(ZooKeeperProtocol::close_message()));
        runner.protocol.dropped(client, server);
        runner.testbed.settle();
    }
    let wanted = step.reply.get("type").and_then(Value::as_str).unwrap_or_default();
    let insists = ["connected", "session_expired"].contains(&wanted);
    let until = runner.testbed.now().plus(PATIENCE);
    let last = runner.protocol.links.get(&client).and_then(|link| link.last);
    let free = runner.protocol.roles.survivor(&runner.testbed, named, last);
    loop {
        let meant = free.or_else(|| runner.protocol.roles.goes_to(&runner.testbed, named));
        let server = meant.map_or_else(|| runner.node(named), Ok)?;
        let outcome = if runner.testbed.is_down(server) {
            StepOutcome::ConnectionRefused
        } else {
            let link = runner.protocol.links.entry(client).or_default();
            (link.server, link.last) = (Some(server), Some(server));
            link.closed_by_server = false;
            let request = Request::Connect { session, timeout, seen };
            let request = send(runner, client, server, request);
            runner.answer(step, client, server, request)?
        };
        runner.testbed.settle();
        let refused =
            matches!(outcome, StepOutcome::ConnectionRefused | StepOutcome::ConnectionClosed);
        if !refused || !insists || runner.testbed.now() >= until {
            return Ok(outcome);
        }
        runner.testbed.pass(Micros::from_millis(100));
        runner.listen();
    }
}

/// The session that a client names, with its password.
fn session(
    runner: &ZkRunner<'_>,
    args: &StepFields<'_>,
) -> Result<Option<(SessionId, Password)>, NotModelled> {
    let id = match args.need("session")? {
        Value::Number(number) if number.as_u64() == Some(0) => return Ok(None),
        Value::String(name) => runner.symbols.get(name),
        _ => None,
    };
    let id = id.and_then(|id| u64::try_from(id).ok()).map(SessionId);
    let id = id.ok_or("connect with an unknown session")?;
    let password = runner.protocol.passwords.get(&id).copied().unwrap_or(Password(0));
    match args.text("password")? {
        None => Ok(Some((id, password))),
        // No password is the bitwise inverse of another.
        Some("wrong") => Ok(Some((id, Password(!password.0)))),
        Some(_) => Err(args.wrong("password")),
    }
}

/// Parses a last seen zxid: a symbol, a number, or a client's zxid when its connection dropped.
pub fn seen(runner: &ZkRunner<'_>, said: &Value) -> Result<Zxid, NotModelled> {
    let unknown = || format!("what a client has seen: {said}");
    let of = |name: &str| runner.testbed.find(name).filter(|_| !name.is_empty());
    match said {
        Value::Number(number) => number.as_u64().map(Zxid).ok_or_else(unknown),
        Value::String(text) => {
            if let Some(number) = runner.symbols.get(text) {
                return u64::try_from(number).map(Zxid).map_err(|_| unknown());
            }
            let rest = text.strip_prefix("last zxid ").ok_or_else(unknown)?;
            let whose = rest.strip_suffix(" saw before the drop").and_then(of);
            let link = whose.and_then(|whose| runner.protocol.links.get(&whose));
            link.map(|link| link.seen_at_loss).ok_or_else(unknown)
        }
        _ => Err(unknown()),
    }
}

/// Pings the client's server and waits for the reply.
pub fn ping(runner: &mut ZkRunner<'_>, client: ProcId) -> StepOutcome<Value> {
    let Some(server) = runner.protocol.links.get(&client).and_then(|link| link.server) else {
        return StepOutcome::ConnectionClosed;
    };
    let request = send(runner, client, server, Request::Ping);
    match runner.wait(client, server, request, PATIENCE, false) {
        StepOutcome::Answered(_) => StepOutcome::Done,
        other => other,
    }
}
