//! The herd experiment: counts the watch responses that each release causes.

use lockscope_core::sim::{Micros, ProcId};
use lockscope_core::systems::etcd::{Key, Keys, Op, Put, Request, Watch};
use serde_json::{Value, json};

use super::cluster::send;
use super::protocol::EtcdProtocol;
use crate::compare::{Played, StepOutcome};
use crate::fields::StepFields;
use crate::runner::{PATIENCE, Runner};
use crate::transcript::Transcript;

const MOST_CLIENTS: i64 = 100;

fn name(index: i64) -> String {
    format!("herd {index}")
}

/// The names of the clients for a transcript's largest experiment.
pub fn clients(transcript: &Transcript) -> impl Iterator<Item = String> {
    let herds = transcript.steps.iter().filter(|step| step.name == "herd_run");
    let most = herds.filter_map(|step| step.args.get("clients")?.as_i64()).max();
    (0..most.unwrap_or(0).min(MOST_CLIENTS)).map(name)
}

pub fn experiment(runner: &mut Runner<'_, EtcdProtocol>, args: &StepFields<'_>) -> Played<Value> {
    let find = |index| runner.testbed.client(&name(index));
    let clients: Option<Vec<ProcId>> = (0..args.number("clients")?).map(find).collect();
    let clients = clients.filter(|all| !all.is_empty()).ok_or_else(|| args.wrong("clients"))?;
    let watches_all = match args.word("watch")? {
        "prefix" => true,
        "predecessor" => false,
        _ => return Err(args.wrong("watch")),
    };
    args.text("note")?;
    args.done()?;
    let (server, prefix) = (runner.protocol.roles.leader, runner.testbed.next_request());
    let key = |index: usize| Key::from(format!("herd{prefix}/{index}"));
    let ask = |runner: &mut Runner<'_, EtcdProtocol>, index: usize, request| {
        let number = send(&mut runner.testbed, clients[index], server, request);
        runner.wait(clients[index], server, number, PATIENCE, false);
        number
    };
    for index in 0..clients.len() {
        ask(runner, index, Request::Op(Op::Put(Put { key: key(index), ..Put::default() })));
    }
    let watch = |index: usize| {
        let all = Keys::Prefix(format!("herd{prefix}/").into());
        Request::Watch(Watch::new(if watches_all { all } else { Keys::One(key(index - 1)) }, 0))
    };
    let watches: Vec<u64> =
        (1..clients.len()).map(|index| ask(runner, index, watch(index))).collect();
    let mut counts: Vec<Vec<usize>> = Vec::new();
    for index in 0..clients.len() {
        // A client stops watching once it is first.
        if let Some(waiter) = index.checked_sub(1) {
            send(
                &mut runner.testbed,
                clients[index],
                server,
                Request::CancelWatch(watches[waiter]),
            );
        }
        ask(runner, index, Request::Op(Op::Delete(Keys::One(key(index)))));
        runner.testbed.pass(Micros::from_millis(1));
        runner.listen();
        counts.push(clients[1..].iter().map(|waiter| runner.take_pushes(*waiter).len()).collect());
    }
    let sums: Vec<usize> = counts.iter().map(|release| release.iter().sum()).collect();
    Ok(StepOutcome::Answered(json!({
        "type": "counts",
        "events_per_release": sums,
        "total": sums.iter().sum::<usize>(),
        "by_waiter_per_release": counts,
    })))
}
