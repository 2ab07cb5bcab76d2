//! Carries out the steps of PostgreSQL transcripts.

use lockscope_core::sim::{ProcId, Set};
use lockscope_core::systems::Body;
use lockscope_core::systems::postgres::engine::TryRule;

use super::process::{Request, SERVER, ServerProcess};
use super::protocol::PostgresProtocol;
use super::reply::{Outcome, Reply};
use super::server::Server;
use super::session_state::Timeouts;
use super::sql::parse;
use crate::adapter::Adapter;
use crate::compare::{Played, StepOutcome};
use crate::fields::StepFields;
use crate::runner::Runner;
use crate::testbed::{Testbed, clients};
use crate::transcript::{NotModelled, Step, Transcript};

impl Adapter for PostgresProtocol {
    fn open(transcript: &Transcript, _: usize) -> Result<(Self, Testbed), NotModelled> {
        let number = transcript.version.strip_prefix("postgresql ");
        let try_rule = match number.and_then(|number| number.split('.').next()) {
            Some("15" | "16") => TryRule::YieldsToWaiters,
            Some("17" | "18") => TryRule::PassesWaiters,
            _ => return Err(format!("the version `{}`", transcript.version)),
        };
        let clients = clients(transcript, &[]);
        let server = ServerProcess::new(
            Server::new(settings(&transcript.server)?, try_rule),
            clients.clone(),
        );
        let testbed =
            Testbed::new(vec![("the server".into(), Box::new(server))], clients, Vec::new());
        Ok((PostgresProtocol { connected: Set::new(), is_recovering: false }, testbed))
    }

    fn ask(runner: &mut Runner<'_, Self>, step: &Step) -> Played<Reply> {
        let statements = parse(sql_of(step)?)?;
        // Several statements form one transaction. That cannot matter in a setup that succeeds.
        let is_setup = step.client == "setup" && step.reply["type"] == "ok";
        if statements.is_empty() || (statements.len() > 1 && !is_setup) {
            return Err(format!("{} statements in one step", statements.len()));
        }
        let client = runner.testbed.client(&step.client).ok_or("a client without a name")?;
        if runner.testbed.is_stopped(client) {
            return Err("a statement of a paused client".into());
        }
        if runner.protocol.is_recovering && !runner.protocol.connected.contains(&client) {
            return Err("a new connection during crash recovery".into());
        }
        runner.protocol.connected.insert(client);
        let mut answer = StepOutcome::Blocked;
        for statement in statements {
            let request = runner.testbed.next_request();
            let body = Body::new("sql", request, Request::Statement(statement.into()));
            runner.testbed.send(client, SERVER, body);
            answer = runner.answer(step, client, SERVER, request)?;
            runner.testbed.settle();
            let StepOutcome::Answered(reply) = &answer else { break };
            match &reply.outcome {
                Outcome::NotModelled(what) => return Err(what.clone()),
                Outcome::Error(_) | Outcome::Disconnected => break,
                Outcome::Command(_) | Outcome::Rows { .. } => {}
            }
        }
        Ok(answer)
    }

    fn change(
        runner: &mut Runner<'_, Self>,
        step: &Step,
        args: &StepFields<'_>,
    ) -> Result<Option<StepOutcome<Reply>>, NotModelled> {
        match step.name.as_str() {
            "note" | "advance" | "no_event_within" => return Ok(None),
            "suspend" | "resume" => return args.word("client").map(|_| None),
            "close_connection" | "drop_connection" | "kill" => {
                let client = victim(runner, args)?;
                // The operating system closes the socket even if the process is paused.
                if runner.testbed.is_stopped(client) {
                    runner.testbed.let_go(client);
                }
                runner.hang_up(client, SERVER);
            }
            "kill_backend" => {
                let client = victim(runner, args)?;
                if runner.testbed.is_stopped(client) {
                    return Err("a kill_backend of a paused client".into());
                }
                runner.testbed.send(client, SERVER, Body::new("kill", 0, Request::KillBackend));
                runner.protocol.is_recovering = true;
            }
            "server_recovered" if runner.protocol.is_recovering => {
                args.done()?;
                runner.protocol.is_recovering = false;
            }
            "server_recovered" => return Err("a recovery without a crash".into()),
            other => return Err(format!("the environment step `{other}`")),
        }
        runner.testbed.settle();
        Ok(Some(StepOutcome::Done))
    }
}

fn sql_of(step: &Step) -> Result<&str, NotModelled> {
    if step.name != "sql" {
        return Err(format!("the operation `{}`", step.name));
    }
    if step.argv.is_some() || step.node.is_some() {
        return Err("sql with `argv` or `node`".into());
    }
    let args = StepFields::new(&step.name, &step.args);
    let sql = args.word("sql")?;
    args.done().map(|()| sql)
}

/// The client whose connection a step ends.
fn victim(
    runner: &Runner<'_, PostgresProtocol>,
    args: &StepFields<'_>,
) -> Result<ProcId, NotModelled> {
    let name = args.word("client")?;
    if args.of().starts_with("kill") && args.word("signal")? != "SIGKILL" {
        return Err(args.wrong("signal"));
    }
    args.done()?;
    let client = runner.testbed.client(name).filter(|it| runner.protocol.connected.contains(it));
    client.ok_or_else(|| format!("a {} of {name}, which has no connection", args.of()))
}

/// Reads how the server was started.
fn settings(description: &str) -> Result<Timeouts, NotModelled> {
    let mut timeouts = Timeouts::standard();
    for part in description.split(',').map(str::trim) {
        let is_known = match part.split_once('=') {
            Some((name, value)) => timeouts.set(name, Some(value), Timeouts::standard()).is_ok(),
            None => ["one server", "read committed", "one session per client"].contains(&part),
        };
        if !is_known {
            return Err(format!("a server with `{part}`"));
        }
    }
    Ok(timeouts)
}
