//! The thundering herd experiment: clients queue for a lock, and each release's watch events are
//! counted.

use lockscope_core::sim::{Micros, ProcId};
use lockscope_core::systems::zookeeper::{Change, CreateMode, Path, Request, Zxid};
use serde_json::{Value, json};

use super::protocol::{Push, ZkRunner};
use super::raw_client::send;
use crate::compare::{Played, StepOutcome};
use crate::fields::StepFields;
use crate::runner::PATIENCE;
use crate::transcript::{Step, Transcript};

/// The maximum number of clients in a herd.
const MOST: u64 = 100;
/// The time-out of the sessions of a herd.
const TIMEOUT: Micros = Micros::from_secs(10);

/// The transcript's rule for renewing the parent watch.
const AGAIN: &str = "waiters other than the new holder re-arm the parent watch after each release";

/// The znode that a waiter watches.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Watched {
    Parent,
    Predecessor,
}

/// The name of a raw client in a herd.
pub fn name(number: u64) -> String {
    format!("herd {number}")
}

/// The number of herd clients that a transcript needs.
pub fn most(transcript: &Transcript) -> u64 {
    let counts = transcript.steps.iter().filter(|step| step.client == "harness");
    let counts = counts.filter_map(|step| step.args.get("clients").and_then(Value::as_u64));
    counts.max().unwrap_or(0).min(MOST)
}

/// One client of a herd.
struct HerdClient {
    client: ProcId,
    server: ProcId,
    node: Path,
}

/// Runs an experiment.
pub fn experiment(runner: &mut ZkRunner<'_>, step: &Step) -> Played<Value> {
    if step.name != "herd_run" {
        return Err(format!("the experiment {}", step.name));
    }
    if step.argv.is_some() || step.node.is_some() {
        return Err("a herd with `argv` or `node`".into());
    }
    let args = StepFields::new(&step.name, &step.args);
    let count = u64::try_from(args.number("clients")?).ok();
    let count = count.filter(|count| (1..=MOST).contains(count));
    let count = count.ok_or_else(|| format!("a herd of no clients or of more than {MOST}"))?;
    let words = (args.word("watch")?, args.word("event_type")?, args.word("rewatch")?);
    args.done()?;
    let (watched, change) = match words {
        ("parent", "NodeChildrenChanged", AGAIN) => (Watched::Parent, Change::ChildrenChanged),
        ("predecessor", "NodeDeleted", "none") => (Watched::Predecessor, Change::Deleted),
        other => return Err(format!("a herd that watches {other:?}")),
    };
    let parent = Path::new(&format!("/herd-{}", step.number));
    let waiters = match gather(runner, &parent, count) {
        Ok(waiters) => waiters,
        Err(outcome) => return Ok(outcome),
    };
    for place in 1..waiters.len() {
        if let Err(outcome) = watch(runner, &parent, &waiters, place, watched) {
            return Ok(outcome);
        }
    }
    let mut counts: Vec<Vec<usize>> = Vec::new();
    for leaving in 0..waiters.len() {
        let node = waiters[leaving].node.clone();
        let delete = Request::Delete { path: node, version: None };
        if let Err(outcome) = call(runner, &waiters[leaving], delete) {
            return Ok(outcome);
        }
        runner.testbed.settle();
        runner.listen();
        let woken = |waiter: &HerdClient| {
            let received = runner.take_pushes(waiter.client).into_iter();
            received.filter(|push| matches!(push, Push::Watch(c, _) if *c == change)).count()
        };
        counts.push(waiters.iter().map(woken).collect());
        // The next waiter now holds the lock and needs no watch. The others renew their watches.
        for place in leaving + 2..waiters.len() {
            if watched == Watched::Parent
                && let Err(outcome) = watch(runner, &parent, &waiters, place, watched)
            {
                return Ok(outcome);
            }
        }
    }
    for waiter in &waiters {
        // The server closes the connection after the reply.
        let _ = call(runner, waiter, Request::CloseSession);
    }
    let per_release: Vec<usize> = counts.iter().map(|all| all.iter().sum()).collect();
    Ok(StepOutcome::Answered(json!({
        "type": "counts",
        "events_per_release": per_release,
        "total": per_release.iter().sum::<usize>(),
        "by_client_per_release": counts,
    })))
}

/// Each client gets a session and a place in the queue.
fn gather(
    runner: &mut ZkRunner<'_>,
    parent: &Path,
    count: u64,
) -> Result<Vec<HerdClient>, StepOutcome<Value>> {
    // In an ensemble the experiment runs on the leader, which commits every change.
    let server = runner.node(Some("leader")).map_err(StepOutcome::Failed)?;
    let mut waiters = Vec::new();
    for number in 1..=count {
        let client = runner.testbed.find(&name(number));
        let client =
            client.ok_or_else(|| StepOutcome::Failed("no client to join the herd".into()))?;
        let mut waiter = HerdClient { client, server, node: parent.clone() };
        let connect = Request::Connect { session: None, timeout: TIMEOUT, seen: Zxid(0) };
        call(runner, &waiter, connect)?;
        if number == 1 {
            call(runner, &waiter, create(parent.clone(), CreateMode::Persistent))?;
        }
        let place = create(parent.child("lock-"), CreateMode::EphemeralSequential);
        let created = call(runner, &waiter, place)?;
        waiter.node = Path::new(created["path"].as_str().unwrap_or_default());
        waiters.push(waiter);
    }
    Ok(waiters)
}

fn create(path: Path, mode: CreateMode) -> Request {
    Request::Create { path, data: "".into(), mode, stat: false }
}

/// Sets a waiter's watch.
fn watch(
    runner: &mut ZkRunner<'_>,
    parent: &Path,
    waiters: &[HerdClient],
    place: usize,
    watched: Watched,
) -> Result<Value, StepOutcome<Value>> {
    let request = match watched {
        Watched::Parent => Request::GetChildren { path: parent.clone(), watch: true, stat: false },
        Watched::Predecessor => {
            Request::Exists { path: waiters[place - 1].node.clone(), watch: true }
        }
    };
    call(runner, &waiters[place], request)
}

fn call(
    runner: &mut ZkRunner<'_>,
    waiter: &HerdClient,
    request: Request,
) -> Result<Value, StepOutcome<Value>> {
    let number = send(runner, waiter.client, waiter.server, request);
    match runner.wait(waiter.client, waiter.server, number, PATIENCE, false) {
        StepOutcome::Answered(said) => Ok(said),
        other => Err(other),
    }
}
