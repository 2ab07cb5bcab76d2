//! Carries out the transcript steps of clients that run the kazoo library.

use lockscope_core::sim::{Fault, ProcId, Set};
use lockscope_core::systems::Body;
use lockscope_core::systems::zookeeper::Zxid;
use serde_json::{Value, json};

use super::kazoo::{AppCommand, AppEntries};
use super::protocol::{Push, ZkRunner};
use super::requests;
use crate::compare::{Played, StepOutcome};
use crate::fields::StepFields;
use crate::testbed::span;
use crate::transcript::{Step, Transcript};

/// The names of a transcript's kazoo clients.
pub fn client_names(transcript: &Transcript) -> Vec<String> {
    let calls = transcript.steps.iter().filter(|step| step.name.starts_with("kazoo."));
    let mut seen = Set::new();
    calls.map(|step| &step.client).filter(|name| seen.insert(*name)).cloned().collect()
}

/// Runs an application's call to the library.
pub fn call(runner: &mut ZkRunner<'_>, client: ProcId, step: &Step) -> Played<Value> {
    if step.name != "kazoo.create" {
        return Err(step.name.clone());
    }
    let mut fields = step.args.clone();
    // By default the lock znode holds the client's name.
    fields.entry("data").or_insert_with(|| step.client.clone().into());
    let args = StepFields::new("create", &fields);
    let timeout = span(args.number("timeout_ms")?)?;
    let request = requests::request(&args, &|_| Ok(Zxid(0)))?;
    let command = Body::new("wish", 0, AppCommand::Create(timeout, request));
    runner.testbed.strike(&Fault::Outside(client, command));
    let Some(app_log) = runner.protocol.app_logs.get(&client).cloned() else {
        return Err(step.name.clone());
    };
    runner.wait_until(|_| app_log.0.borrow().created.is_some());
    runner.testbed.settle();
    let entries = app_log.0.borrow();
    Ok(match &entries.created {
        Some(Ok(path)) => StepOutcome::Answered(json!({
            "type": "ok", "path": path.as_str(), "states_so_far": entries.states,
        })),
        Some(Err(code)) => StepOutcome::Answered(json!({
            "type": "error", "code": code.number(), "error": code.name(),
        })),
        None => StepOutcome::Blocked,
    })
}

/// Resets a stopped client's log, so that it covers only the time after the resume.
pub fn suspended(runner: &ZkRunner<'_>, client: ProcId) {
    if let Some(app_log) = runner.protocol.app_logs.get(&client) {
        *app_log.0.borrow_mut() = AppEntries { woken: true, ..AppEntries::default() };
    }
}

/// Reports a resumed client's log as an event of the step, if the recording has such an event.
pub fn resumed(runner: &mut ZkRunner<'_>, client: ProcId, step: &Step) {
    let name = runner.testbed.name(client).to_string();
    let Some(app_log) = runner.protocol.app_logs.get(&client).cloned() else { return };
    if !step.events.iter().any(|e| e.client == name && e.what["type"] == "client_log") {
        return;
    }
    let look = Body::new("wish", 0, AppCommand::Look);
    runner.testbed.strike(&Fault::Outside(client, look));
    runner.wait_until(|_| !app_log.0.borrow().woken);
    let entries = app_log.0.borrow();
    let log = json!({
        "type": "client_log",
        "work_done_while_believing_it_holds_the_lock_after_resume": entries.work,
        "states": entries.states,
        "ops": entries.ops,
    });
    runner.record_push(client, Push::Log(log));
}
