//! The conformance adapter for Redis and Valkey. Transcripts hold verbatim commands and RESP
//! replies.

mod answers;
mod command_parser;
mod command_table;
pub mod redis_cli;
mod redlock;
mod servers;

use serde_json::Value;

use super::compare::{Difference, StepOutcome, Symbols};
use super::environment::all_known;
use super::fields::StepFields;
use super::protocol::{Decoded, NotModelled, Protocol};
use super::runner::{PATIENCE, Runner};
use super::testbed::{Testbed, clients};
use super::transcript::{RecordedEvent, Step, Transcript};
use crate::sim::{Micros, ProcId, Set};
use crate::systems::Body;
use crate::systems::redis::{Command, Packet, Reply, Version};
use answers::ServerAnswer;
use redlock::Tries;

/// The adapter's state: open transactions, connections and Redlock vote counts.
pub struct RedisProtocol {
    version: Version,
    tries: Tries,
    /// The clients with an open transaction, each with its server.
    queueing: Vec<(String, Option<String>)>,
    /// The open connections, as client and server. The first command opens a connection.
    lines: Set<(ProcId, ProcId)>,
}

impl Protocol for RedisProtocol {
    type Reply = Reply;
    type Push = Reply;
    type Said = ServerAnswer;

    const SETTLE: Micros = Micros::from_millis(150);

    fn open(transcript: &Transcript, _: usize) -> Result<(RedisProtocol, Testbed), NotModelled> {
        let version = servers::version(&transcript.version)?;
        let persistence = servers::persistence(&transcript.server)?;
        let (servers, replicas) = servers::nodes(transcript)?;
        let clients = clients(transcript, &servers);
        let stage = servers::stage(version, &persistence, servers, &replicas, clients);
        Ok((
            RedisProtocol {
                version,
                tries: Tries::default(),
                queueing: Vec::new(),
                lines: Set::new(),
            },
            stage,
        ))
    }

    fn word(body: &Body) -> Option<Decoded<Reply, Reply>> {
        match body.get::<Packet>()? {
            Packet::Answer(reply) => Some(Decoded::Answer(body.request, reply.clone())),
            Packet::Push(reply) => Some(Decoded::Push(reply.clone())),
            _ => None,
        }
    }

    fn farewell() -> Body {
        Body::new("close", 0, Packet::Close)
    }

    fn said(&mut self, _: u64, reply: Reply, _: usize) -> ServerAnswer {
        ServerAnswer::Reply(reply)
    }

    fn lost(&mut self, client: ProcId, server: ProcId) {
        self.lines.remove(&(client, server));
    }

    fn dropped(&mut self, client: ProcId, server: ProcId) {
        self.lost(client, server);
    }

    fn is_connected(&self, client: ProcId, server: ProcId) -> bool {
        self.lines.contains(&(client, server))
    }

    /// Runs a client's command, or evaluates its library's conclusion.
    fn ask(
        drive: &mut Runner<'_, RedisProtocol>,
        step: &Step,
    ) -> Result<StepOutcome<ServerAnswer>, NotModelled> {
        if step.client == "harness" {
            return Err(format!("the experiment {}", step.name));
        }
        if step.name.starts_with("REDLOCK_") {
            if step.argv.is_some() || step.node.is_some() {
                return Err(format!("{} with `argv` or `node`", step.name));
            }
            let (servers, now) = (drive.stage.servers(), drive.stage.now());
            return drive.protocol.tries.decide(step, servers, now);
        }
        let argv = step.argv.as_ref().ok_or_else(|| step.name.clone())?;
        agree(step, argv)?;
        let ports = |port: &str| servers::on_port(&drive.stage, port);
        let command = command_parser::parse(argv, drive.protocol.version, &ports)?;
        let server = drive.node(step.node.as_deref())?;
        let client = drive.stage.client(&step.client).ok_or("a client without a name")?;
        drive.protocol.tries.asks(step, &command, drive.stage.now());
        if drive.stage.is_down(server) {
            return Ok(StepOutcome::ConnectionRefused);
        }
        drive.protocol.lines.insert((client, server));
        let request = say(&mut drive.stage, client, server, command.clone());
        let did = drive.answer(step, client, server, request)?;
        drive.protocol.tries.hears(step, &command, &did);
        drive.stage.settle();
        Ok(did)
    }

    fn change(
        drive: &mut Runner<'_, RedisProtocol>,
        step: &Step,
        args: &StepFields<'_>,
    ) -> Result<Option<StepOutcome<ServerAnswer>>, NotModelled> {
        match step.name.as_str() {
            "replication_established" => replication(drive, args).map(Some),
            _ => Ok(None),
        }
    }

    fn server_named<'a>(args: &StepFields<'a>) -> Result<Option<&'a str>, NotModelled> {
        args.text("node")
    }

    /// Tracks open transactions, because a skipped command would be missing from them.
    fn played(&mut self, step: &Step) {
        let connection = (step.client.clone(), step.node.clone());
        match step.name.to_ascii_uppercase().as_str() {
            "MULTI" => self.queueing.push(connection),
            "EXEC" | "DISCARD" => self.queueing.retain(|queueing| *queueing != connection),
            _ => {}
        }
    }

    fn changes_nothing(&self, step: &Step) -> bool {
        let concluded = step.name.starts_with("REDLOCK_");
        let looks = step.argv.as_deref().is_some_and(command_table::changes_nothing);
        concluded || looks && !self.queueing.contains(&(step.client.clone(), step.node.clone()))
    }

    fn compare(
        recorded: &Value,
        said: &ServerAnswer,
        symbols: &mut Symbols,
    ) -> Result<(), Difference> {
        answers::compare(recorded, said, symbols)
    }

    fn knows(kind: &str) -> bool {
        answers::FORMS.contains(&kind)
    }

    fn compare_push(
        event: &RecordedEvent,
        push: &Reply,
        symbols: &mut Symbols,
    ) -> Result<(), Difference> {
        let unknown = Difference::NotModelled;
        all_known(&event.what, &["type", "message"], "an event").map_err(unknown)?;
        let message = event.what.get("message").cloned();
        let message = message.ok_or_else(|| unknown("an event without `message`".into()))?;
        let recorded = serde_json::json!({ "type": "array", "value": message });
        answers::answered(&recorded, push, symbols)
    }

    fn knows_event(kind: &str) -> bool {
        kind == "pubsub"
    }

    fn told(said: &ServerAnswer) -> String {
        answers::told(said)
    }

    fn told_push(push: &Reply) -> String {
        answers::told(&ServerAnswer::Reply(push.clone()))
    }
}

/// Checks that `raw` matches `argv`, since the step would otherwise be ambiguous. The runner plays
/// `argv`. All other arguments are only for readers.
fn agree(step: &Step, argv: &[String]) -> Result<(), NotModelled> {
    let args = StepFields::new(&step.name, &step.args);
    match args.texts("raw")? {
        Some(raw) if raw != argv.get(1..).unwrap_or_default() => Err(args.wrong("raw")),
        _ => Ok(()),
    }
}

/// Sends a command and returns the number that its reply will carry.
fn say(stage: &mut Testbed, client: ProcId, server: ProcId, command: Command) -> u64 {
    let request = stage.next_request();
    let name = command.name();
    stage.say(client, server, Body::new(name, request, Packet::Ask(command.into())));
    request
}

/// Waits until a replica follows its master and has all that the master has.
fn replication(
    drive: &mut Runner<'_, RedisProtocol>,
    args: &StepFields<'_>,
) -> Result<StepOutcome<ServerAnswer>, NotModelled> {
    let server = |name: &str| drive.node(Some(args.word(name)?));
    let (master, replica) = (server("master")?, server("replica")?);
    args.done()?;
    let until = drive.stage.now().plus(PATIENCE);
    while drive.stage.now() < until {
        let of_replica = role(drive, replica);
        let of_master = role(drive, master);
        if follows(&of_replica, master) && is_followed(&of_master, &of_replica) {
            return Ok(StepOutcome::Done);
        }
        drive.stage.pass(Micros::from_millis(10));
    }
    Ok(StepOutcome::Failed("the replica does not follow".into()))
}

fn role(drive: &mut Runner<'_, RedisProtocol>, server: ProcId) -> Vec<Reply> {
    let observer = drive.stage.observer();
    if drive.stage.is_down(server) {
        return Vec::new();
    }
    let request = say(&mut drive.stage, observer, server, Command::Role);
    match drive.wait(observer, server, request, RedisProtocol::SETTLE, true) {
        StepOutcome::Answered(ServerAnswer::Reply(Reply::Array(replies))) => replies,
        _ => Vec::new(),
    }
}

/// Whether a `ROLE` is that of a replica which has its master's keys.
fn follows(role: &[Reply], master: ProcId) -> bool {
    match role {
        [Reply::Bulk(what), Reply::Number(of), Reply::Bulk(link), _] => {
            what.to_string() == "slave"
                && *of == i64::from(master.0)
                && link.to_string() == "connected"
        }
        _ => false,
    }
}

/// Whether a master's `ROLE` reply shows that this replica has caught up.
fn is_followed(role: &[Reply], replica: &[Reply]) -> bool {
    match (role, replica.last()) {
        ([_, Reply::Number(offset), Reply::Array(acked)], Some(Reply::Number(reached))) => {
            offset == reached && acked.contains(&Reply::Number(*offset))
        }
        _ => false,
    }
}
