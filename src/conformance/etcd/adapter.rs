//! Carries out the steps of etcd transcripts.

use lockscope_core::sim::{Micros, ProcId, Table};
use lockscope_core::systems::etcd::Request;
use serde_json::{Value, json};

use super::cluster::{self, Roles, send};
use super::herd;
use super::protocol::EtcdProtocol;
use super::requests::Reader;
use crate::adapter::Adapter;
use crate::compare::{StepOutcome, is_within};
use crate::environment::{self, WorldChange};
use crate::fields::StepFields;
use crate::runner::{PATIENCE, Runner};
use crate::testbed::{Testbed, clients};
use crate::transcript::{NotModelled, Step, Transcript};

type Outcome = StepOutcome<Value>;

impl Adapter for EtcdProtocol {
    fn open(transcript: &Transcript, turn: usize) -> Result<(Self, Testbed), NotModelled> {
        let servers = cluster::servers(&transcript.version, &transcript.server)?;
        let names: Vec<String> = servers.iter().map(|server| server.0.clone()).collect();
        let clients = clients(transcript, &names).into_iter().chain(herd::clients(transcript));
        let protocol = EtcdProtocol {
            roles: Roles::new(names.len()),
            watch_server: ProcId(turn as u16),
            turns: names.len(),
            shown: Table::new(),
            watches: Vec::new(),
            times: Table::new(),
        };
        Ok((protocol, Testbed::new(servers, clients.collect(), Vec::new())))
    }

    fn turns(&self) -> usize {
        self.turns
    }

    fn ask(runner: &mut Runner<'_, Self>, step: &Step) -> Result<Outcome, NotModelled> {
        let args = StepFields::new(&step.name, &step.args);
        if step.argv.is_some() {
            return Err(format!("{} with `argv` beside its arguments", step.name));
        }
        if step.name == "herd_run" {
            return herd::experiment(runner, &args);
        }
        let client = runner.testbed.client(&step.client).ok_or("a client without a name")?;
        if step.name == "watch_cancel" {
            args.done()?;
            cancel_watches(runner, client);
            return Ok(StepOutcome::Done);
        }
        let (request, shown) = Reader { args: &args, symbols: &runner.symbols }.request()?;
        let is_watch = matches!(request, Request::Watch(_));
        let server = match step.node.as_deref() {
            None if is_watch => runner.protocol.watch_server,
            name => runner.node(name)?,
        };
        if runner.testbed.is_down(server) {
            return Ok(StepOutcome::ConnectionRefused);
        }
        runner.protocol.times.insert(step.name.replace("lease_", ""), runner.testbed.now());
        let number = send(&mut runner.testbed, client, server, request);
        runner.protocol.shown.insert(number, shown);
        runner.protocol.watches.extend(is_watch.then_some((client, server, number)));
        let mut outcome = runner.answer(step, client, server, number)?;
        // `Unlock` is a delete that does not say how many keys it has deleted.
        if let (StepOutcome::Answered(Value::Object(fields)), "unlock") =
            (&mut outcome, &*step.name)
        {
            fields.remove("deleted");
        }
        settle(runner);
        Ok(outcome)
    }

    fn change(
        runner: &mut Runner<'_, Self>,
        step: &Step,
        args: &StepFields<'_>,
    ) -> Result<Option<Outcome>, NotModelled> {
        runner.protocol.times.insert(step.name.clone(), runner.testbed.now());
        Ok(Some(match step.name.as_str() {
            "wait_for_event" => wait_for_event(runner, args)?,
            "new_leader_elected" => {
                args.done()?;
                let Some((leader, term)) = await_leader(runner, runner.protocol.roles.term) else {
                    return Ok(Some(StepOutcome::Failed("no server leads a later term".into())));
                };
                let roles = &mut runner.protocol.roles;
                (roles.old_leader, roles.leader, roles.term) = (roles.leader, leader, term);
                StepOutcome::Answered(json!({ "type": "raft_term", "greater_than_before": true }))
            }
            "partition" | "heal" => {
                let between = args.texts("between")?.unwrap_or_default();
                let [name, "the rest"] = between[..] else { return Ok(None) };
                args.done()?;
                let alone = runner.node(Some(name))?;
                let rest = (0..runner.testbed.servers() as u16).map(ProcId).filter(|s| *s != alone);
                let ways = rest.flat_map(|other| [(alone, other), (other, alone)]).collect();
                let change = if step.name == "heal" { WorldChange::Heal } else { WorldChange::Cut };
                environment::apply(runner, &change(ways))
            }
            _ => return Ok(None),
        }))
    }

    /// The recorder waits for a leader after a restart, if enough servers run.
    fn changed(runner: &mut Runner<'_, Self>, _: &Step, change: &WorldChange) -> Option<Outcome> {
        let of = runner.testbed.servers();
        let running = (0..of as u16).filter(|server| !runner.testbed.is_down(ProcId(*server)));
        if matches!(change, WorldChange::Restart(_)) && running.count() > of / 2 {
            await_leader(runner, 0);
        }
        None
    }
}

/// Lets a change reach all servers, and its events all clients.
fn settle(runner: &mut Runner<'_, EtcdProtocol>) {
    runner.testbed.pass(Micros::from_millis(1));
    runner.listen();
}

fn cancel_watches(runner: &mut Runner<'_, EtcdProtocol>, client: ProcId) {
    for (_, server, id) in runner.protocol.watches.extract_if(.., |watch| watch.0 == client) {
        send(&mut runner.testbed, client, server, Request::CancelWatch(id));
    }
    settle(runner);
}

/// Waits until a server leads a term after this one, and all running servers have a leader.
fn await_leader(runner: &mut Runner<'_, EtcdProtocol>, after: u32) -> Option<(ProcId, u32)> {
    let (observer, until) = (runner.testbed.observer(), runner.testbed.now().plus(PATIENCE));
    while runner.testbed.now() < until {
        runner.testbed.pass(Micros::from_millis(50));
        let (mut leader, mut all_know) = (None, true);
        for server in (0..runner.testbed.servers() as u16).map(ProcId) {
            if runner.testbed.is_down(server) || runner.testbed.is_stopped(server) {
                continue;
            }
            let number = send(&mut runner.testbed, observer, server, Request::Status);
            let status = runner.wait(observer, server, number, Micros::from_millis(1), false);
            let StepOutcome::Answered(status) = status else { continue };
            let term = status["term"].as_u64().unwrap_or_default() as u32;
            let is_cut_off = runner.testbed.everybody().any(|p| runner.testbed.is_cut((server, p)));
            all_know &= status["has_leader"] == true || is_cut_off;
            leader = leader.or((status["leads"] == true && term > after).then_some((server, term)));
        }
        if all_know && leader.is_some() {
            return leader;
        }
    }
    None
}

/// Waits for a client's next event. `elapsed_since_keepalive_ms` bounds the time since that step.
fn wait_for_event(
    runner: &mut Runner<'_, EtcdProtocol>,
    args: &StepFields<'_>,
) -> Result<Outcome, NotModelled> {
    let client = runner.testbed.client(args.word("client")?).ok_or_else(|| args.wrong("client"))?;
    let mut limits = Vec::new();
    for (name, bounds) in args.rest().into_iter().filter(|field| field.0 != "note") {
        let step = name.strip_prefix("elapsed_since_").and_then(|name| name.strip_suffix("_ms"));
        let since = step.and_then(|step| runner.protocol.times.get(step));
        let since =
            since.filter(|_| is_within(bounds, 0).is_ok()).ok_or_else(|| args.wrong(name))?;
        limits.push((bounds, *since));
    }
    if !runner.wait_until(|runner| runner.pending_pushes(client) > 0) {
        return Ok(StepOutcome::Failed("nothing arrived".into()));
    }
    for (bounds, since) in limits {
        let elapsed = runner.testbed.now().since(since);
        if is_within(bounds, elapsed.0.cast_signed()) != Ok(true) {
            return Ok(StepOutcome::Failed(format!("it arrived after {elapsed}")));
        }
    }
    settle(runner);
    Ok(StepOutcome::Done)
}
