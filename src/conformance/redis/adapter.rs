//! Carries out the steps of Redis transcripts.

use lockscope_core::sim::{Micros, ProcId, Set};
use lockscope_core::systems::redis::{Command, Reply};

use super::answers::ServerAnswer;
use super::protocol::{RedisProtocol, send};
use super::redlock::Tries;
use super::{command_parser, servers};
use crate::adapter::Adapter;
use crate::compare::{Played, StepOutcome};
use crate::fields::StepFields;
use crate::protocol::Protocol;
use crate::runner::{PATIENCE, Runner};
use crate::testbed::{Testbed, clients};
use crate::transcript::{NotModelled, Step, Transcript};

impl Adapter for RedisProtocol {
    fn open(transcript: &Transcript, _: usize) -> Result<(Self, Testbed), NotModelled> {
        let version = servers::version(&transcript.version)?;
        let persistence = servers::persistence(&transcript.server)?;
        let (servers, replicas) = servers::nodes(transcript)?;
        let clients = clients(transcript, &servers);
        let testbed = servers::testbed(version, &persistence, servers, &replicas, clients);
        Ok((
            RedisProtocol {
                version,
                tries: Tries::default(),
                queueing: Vec::new(),
                connections: Set::new(),
            },
            testbed,
        ))
    }

    /// Runs a client's command, or evaluates its library's conclusion.
    fn ask(runner: &mut Runner<'_, Self>, step: &Step) -> Played<ServerAnswer> {
        if step.client == "harness" {
            return Err(format!("the experiment {}", step.name));
        }
        if step.name.starts_with("REDLOCK_") {
            if step.argv.is_some() || step.node.is_some() {
                return Err(format!("{} with `argv` or `node`", step.name));
            }
            let (servers, now) = (runner.testbed.servers(), runner.testbed.now());
            return runner.protocol.tries.decide(step, servers, now);
        }
        let argv = step.argv.as_ref().ok_or_else(|| step.name.clone())?;
        agree(step, argv)?;
        let ports = |port: &str| servers::on_port(&runner.testbed, port);
        let command = command_parser::parse(argv, runner.protocol.version, &ports)?;
        let server = runner.node(step.node.as_deref())?;
        let client = runner.testbed.client(&step.client).ok_or("a client without a name")?;
        runner.protocol.tries.asks(step, &command, runner.testbed.now());
        if runner.testbed.is_down(server) {
            return Ok(StepOutcome::ConnectionRefused);
        }
        runner.protocol.connections.insert((client, server));
        let request = send(&mut runner.testbed, client, server, command.clone());
        let outcome = runner.answer(step, client, server, request)?;
        runner.protocol.tries.hears(step, &command, &outcome);
        runner.testbed.settle();
        Ok(outcome)
    }

    fn change(
        runner: &mut Runner<'_, Self>,
        step: &Step,
        args: &StepFields<'_>,
    ) -> Result<Option<StepOutcome<ServerAnswer>>, NotModelled> {
        (step.name == "replication_established").then(|| replication(runner, args)).transpose()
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

/// Waits until a replica follows its master and has all that the master has.
fn replication(
    runner: &mut Runner<'_, RedisProtocol>,
    args: &StepFields<'_>,
) -> Played<ServerAnswer> {
    let server = |name: &str| runner.node(Some(args.word(name)?));
    let (master, replica) = (server("master")?, server("replica")?);
    args.done()?;
    let until = runner.testbed.now().plus(PATIENCE);
    while runner.testbed.now() < until {
        let of_replica = role(runner, replica);
        let of_master = role(runner, master);
        if follows(&of_replica, master) && is_followed(&of_master, &of_replica) {
            return Ok(StepOutcome::Done);
        }
        runner.testbed.pass(Micros::from_millis(10));
    }
    Ok(StepOutcome::Failed("the replica does not follow".into()))
}

fn role(runner: &mut Runner<'_, RedisProtocol>, server: ProcId) -> Vec<Reply> {
    let observer = runner.testbed.observer();
    if runner.testbed.is_down(server) {
        return Vec::new();
    }
    let request = send(&mut runner.testbed, observer, server, Command::Role);
    match runner.wait(observer, server, request, RedisProtocol::SETTLE, true) {
        StepOutcome::Answered(ServerAnswer::Reply(Reply::Array(replies))) => replies,
        _ => Vec::new(),
    }
}

/// Whether a `ROLE` is that of a replica which has its master's keys.
fn follows(role: &[Reply], master: ProcId) -> bool {
    let [Reply::Bulk(what), Reply::Number(of), Reply::Bulk(link), _] = role else { return false };
    what.to_string() == "slave" && *of == i64::from(master.0) && link.to_string() == "connected"
}

/// Whether a master's `ROLE` reply shows that this replica has caught up.
fn is_followed(role: &[Reply], replica: &[Reply]) -> bool {
    let [_, offset @ Reply::Number(_), Reply::Array(acked)] = role else { return false };
    replica.last() == Some(offset) && acked.contains(offset)
}
