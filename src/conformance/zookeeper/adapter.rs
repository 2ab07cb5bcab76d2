//! Carries out the steps of ZooKeeper transcripts.

use lockscope_core::sim::{ProcId, Table};
use serde_json::{Value, json};

use super::kazoo::AppLog;
use super::protocol::{ZkRunner, ZooKeeperProtocol};
use super::raw_client::{connect, ping, seen, send};
use super::roles::{Roles, role};
use super::{herd, kazoo, kazoo_steps, requests, servers};
use crate::adapter::Adapter;
use crate::compare::{Played, StepOutcome, is_within};
use crate::environment::WorldChange;
use crate::fields::StepFields;
use crate::protocol::Protocol;
use crate::runner::Runner;
use crate::testbed::{Testbed, clients};
use crate::transcript::{NotModelled, Step, Transcript};

impl Adapter for ZooKeeperProtocol {
    fn open(transcript: &Transcript, turn: usize) -> Result<(Self, Testbed), NotModelled> {
        servers::version(&transcript.version)?;
        let described = servers::described(&transcript.server)?;
        let (servers, modes) = servers::servers(&described);
        let names: Vec<String> = servers.iter().map(|server| server.0.clone()).collect();
        let mut clients = clients(transcript, &names);
        let kazoo_names = kazoo_steps::client_names(transcript);
        clients.retain(|name| !kazoo_names.contains(name));
        clients.extend((1..=herd::most(transcript)).map(herd::name));
        let everyone = names.len();
        let library_clients = kazoo_names.iter().map(|name| kazoo::client(name, everyone));
        let (library_clients, app_logs): (Vec<_>, Vec<AppLog>) = library_clients.unzip();
        let mut testbed = Testbed::new(servers, clients, library_clients);
        let mut roles = Roles::new(modes, turn);
        roles.begin(&mut testbed);
        let found = kazoo_names.iter().filter_map(|name| testbed.find(name));
        let zookeeper = ZooKeeperProtocol {
            links: Table::new(),
            passwords: Table::new(),
            asked: Table::new(),
            roles,
            app_logs: found.zip(app_logs).collect(),
        };
        Ok((zookeeper, testbed))
    }

    fn turns(&self) -> usize {
        self.roles.turns()
    }

    fn ask(runner: &mut Runner<'_, Self>, step: &Step) -> Played<Value> {
        if step.client == "harness" {
            return herd::experiment(runner, step);
        }
        if step.argv.is_some() || step.node.is_some() {
            return Err(format!("{} with `argv` or `node` beside its arguments", step.name));
        }
        let client = runner.testbed.client(&step.client).ok_or("a client without a name")?;
        if step.name.starts_with("kazoo.") {
            return kazoo_steps::call(runner, client, step);
        }
        if runner.protocol.runs_library(client) {
            return Err(format!("{} that bypasses the library of {}", step.name, step.client));
        }
        if step.name == "connect" {
            return connect(runner, client, step);
        }
        let seen = |said: &Value| seen(runner, said);
        let request = requests::request(&StepFields::new(&step.name, &step.args), &seen)?;
        let Some(server) = runner.protocol.links.get(&client).and_then(|link| link.server) else {
            return Ok(StepOutcome::ConnectionClosed);
        };
        let request = send(runner, client, server, request);
        let outcome = runner.answer(step, client, server, request)?;
        runner.testbed.settle();
        Ok(outcome)
    }

    fn change(
        runner: &mut Runner<'_, Self>,
        step: &Step,
        args: &StepFields<'_>,
    ) -> Result<Option<StepOutcome<Value>>, NotModelled> {
        Ok(Some(match step.name.as_str() {
            "ping" => {
                let client = connection(runner, args)?;
                args.done()?;
                ping(runner, client)
            }
            "socket_state" => {
                let client = connection(runner, args)?;
                args.done()?;
                let link = runner.protocol.links.get(&client).filter(|link| link.last.is_some());
                let closed =
                    link.ok_or("the state of a socket that was never opened")?.closed_by_server;
                StepOutcome::Answered(json!({ "type": "closed_by_server", "value": closed }))
            }
            "wait_for_event" => {
                let client = connection(runner, args)?;
                wait_for_event(runner, client, args)?
            }
            "epochs" => {
                args.done()?;
                epochs(runner, step)?
            }
            "new_leader_elected" => {
                let followed = match args.text("was")? {
                    None => false,
                    Some("a follower") => true,
                    Some(_) => return Err(args.wrong("was")),
                };
                args.done()?;
                new_leader(runner, followed)
            }
            "role" => {
                let server = runner.node(Some(role(args.word("of")?)))?;
                args.done()?;
                match runner.protocol.roles.await_mode(&mut runner.testbed, server) {
                    Some(mode) => StepOutcome::Answered(json!({ "type": "role", "value": mode })),
                    None => StepOutcome::Failed("it knows no leader".into()),
                }
            }
            _ => return Ok(None),
        }))
    }

    fn changed(
        runner: &mut Runner<'_, Self>,
        step: &Step,
        change: &WorldChange,
    ) -> Option<StepOutcome<Value>> {
        match change {
            WorldChange::Restart(server) => {
                let (roles, testbed) = (&runner.protocol.roles, &mut runner.testbed);
                // Without a live majority no leader is elected, so waiting is useless.
                let up = !roles.most_live(testbed) || roles.await_mode(testbed, *server).is_some();
                runner.listen();
                (!up).then(|| StepOutcome::Failed("it finds no leader".into()))
            }
            WorldChange::Stop(client) => {
                kazoo_steps::suspended(runner, *client);
                None
            }
            WorldChange::GoOn(client) => {
                kazoo_steps::resumed(runner, *client, step);
                None
            }
            _ => None,
        }
    }
}

/// The raw connection that a step is about.
fn connection(runner: &ZkRunner<'_>, args: &StepFields<'_>) -> Result<ProcId, NotModelled> {
    let client = runner.testbed.client(args.word("client")?);
    let raw = client.filter(|client| !runner.protocol.runs_library(*client));
    raw.ok_or_else(|| args.wrong("client"))
}

/// Waits for a new leader. With `followed`, checks that it followed the previous leader.
fn new_leader(runner: &mut ZkRunner<'_>, followed: bool) -> StepOutcome<Value> {
    let before = runner.protocol.roles.followers.clone();
    let elected = runner.wait_until(|runner| runner.protocol.roles.elected(&runner.testbed));
    let leader = runner.protocol.roles.leader;
    match (elected, leader.is_some_and(|leader| before.contains(&leader)) || !followed) {
        (false, _) => StepOutcome::Failed("there is no leader".into()),
        (true, false) => StepOutcome::Failed("the leader was not a follower before".into()),
        (true, true) => StepOutcome::Done,
    }
}

/// Waits for a push message to a client and checks its delay.
fn wait_for_event(
    runner: &mut ZkRunner<'_>,
    client: ProcId,
    args: &StepFields<'_>,
) -> Played<Value> {
    let mut limits = Vec::new();
    for (name, bounds) in args.rest() {
        let whose = name.strip_circumfix("elapsed_since_last_request_of_", "_ms");
        let whose = whose.and_then(|name| runner.testbed.client(name));
        let link = whose.and_then(|whose| runner.protocol.links.get(&whose));
        let asked = link.ok_or_else(|| args.wrong(name))?.asked;
        // Validate the bounds before waiting.
        is_within(bounds, 0).map_err(|_| args.wrong(name))?;
        limits.push((bounds, asked));
    }
    if !runner.wait_until(|runner| runner.pending_pushes(client) > 0) {
        return Ok(StepOutcome::Failed("nothing arrived".into()));
    }
    for (bounds, asked) in limits {
        let elapsed = runner.testbed.now().since(asked);
        let thousandths = i64::try_from(elapsed.0).unwrap_or(i64::MAX);
        if is_within(bounds, thousandths) != Ok(true) {
            return Ok(StepOutcome::Failed(format!("it arrived after {elapsed}")));
        }
    }
    runner.testbed.settle();
    Ok(StepOutcome::Done)
}

/// The epochs of two transactions that the record names.
fn epochs(runner: &ZkRunner<'_>, step: &Step) -> Played<Value> {
    let of = |side: &str| {
        let name = step.reply.get(side).and_then(|side| side.get("of")).and_then(Value::as_str);
        let name = name.ok_or_else(|| format!("epochs without `{side}`"))?;
        let zxid = runner.symbols.get(name).ok_or_else(|| format!("the epoch of `{name}`"))?;
        Ok::<_, NotModelled>((name.to_string(), zxid >> 32, zxid & 0xFFFF_FFFF))
    };
    let (before, after) = (of("before")?, of("after")?);
    let describe = |(name, epoch, _): &(String, i128, i128)| json!({ "of": name, "epoch": i64::try_from(*epoch).unwrap_or(i64::MAX) });
    Ok(StepOutcome::Answered(json!({
        "type": "zxid_epochs",
        "before": describe(&before),
        "after": describe(&after),
        "low32_restarts": after.2 < before.2,
    })))
}
