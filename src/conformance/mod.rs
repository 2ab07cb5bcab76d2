//! Conformance checks: replays transcripts of real servers against the simulated ones.
//!
//! A transcript lists client requests, environment changes and replies. The runner repeats each
//! step in a simulation. It compares every reply, push message and relation between values. It
//! reports unmodelled features by name.
//!
//! Errors are compared by their first word. The time between two recorded steps counts as zero,
//! because it affected no outcome.

mod compare;
mod display;
mod environment;
mod fields;
mod protocol;
mod redis;
mod runner;
mod shell;
mod testbed;
mod transcript;
mod zookeeper;

pub use display::{answered, asked, came};
use protocol::Protocol;
use redis::RedisProtocol;
use runner::{Runner, StepResult};
pub use transcript::{Malformed, Step, Transcript, read};
use zookeeper::ZooKeeperProtocol;

/// The result of replaying one transcript.
#[derive(Clone, PartialEq, Eq, Default, Debug)]
pub struct Replayed {
    /// Steps that are as recorded, and relations that hold.
    pub passed: usize,
    /// Steps that differ, and relations that do not hold.
    pub failed: usize,
    /// Steps and relations that are not modelled.
    pub not_modelled: usize,
    /// The line number and a description for each check that did not pass.
    pub differences: Vec<(usize, String)>,
}

/// Known differences between the simulated and the real servers.
pub const DEVIATIONS: [&str; 10] = [
    "Ten times a second a server looks for keys whose time is over, and where in that tenth it begins \
     is chance. A DBSIZE so soon after an end can count one key more or less than a real server.",
    "A replica never gives its master up: the time-out of a silent replication link (repl-timeout) is \
     not modelled.",
    "How much memory a key takes is not modelled: maxmemory is either off or always passed.",
    "SHUTDOWN does not wait for replicas that lag.",
    "A FAILOVER of Redis 7.0 takes one to two seconds, as it waits for periodic jobs; here it takes at \
     most one.",
    "ZooKeeper’s access control, quotas, znodes with a time to live, observers and reconfiguration are \
     not modelled: every znode is open to everybody, and an ensemble stays as it is.",
    "A ZooKeeper server writes its log in no time, and one that lags gets what it lacks entry by entry, \
     never as a snapshot.",
    "The watch events of one transaction come in the order of its changes. A real ZooKeeper server that \
     ends a session walks a hash set, so that the events of its znodes have no order.",
    "ZooKeeper’s time between the steps of a recording is taken as none, so a session is never closer to \
     its end than the waits that were written down make it.",
    "A client that goes on after a pause learns first that its connection is closed, and works then. In a \
     real one that is a race between two threads, and it may do a piece of work before.",
];

/// Runs shell lines in order against simulated servers. `redis-cli` lines go to Redis servers of
/// `release`, such as `redis 7.0.15`. `zkCli.sh` lines go to a ZooKeeper server. Returns each
/// line's output without the final line break, or names the unmodelled feature.
pub fn typed(release: &str, lines: &[&str]) -> Vec<Result<String, String>> {
    if zookeeper::zkcli::is_for(lines) {
        zookeeper::zkcli::typed(lines)
    } else {
        redis::redis_cli::typed(release, lines)
    }
}

/// Plays a transcript.
pub fn replay(transcript: &Transcript) -> Replayed {
    if let Some(field) = &transcript.unknown {
        return Replayed::none(transcript, &format!("a `meta` with {field}"));
    }
    match transcript.system.as_str() {
        "redis" | "redlock" => played::<RedisProtocol>(transcript),
        "zookeeper" => played::<ZooKeeperProtocol>(transcript),
        system => Replayed::none(transcript, &format!("the system `{system}`")),
    }
}

/// Plays a transcript. If it leaves choices open, tries each variant until one matches.
fn played<P: Protocol>(transcript: &Transcript) -> Replayed {
    let mut first = None;
    let (mut turn, mut turns) = (0, 1);
    while turn < turns {
        let mut drive = match Runner::<P>::new(transcript, turn) {
            Ok(drive) => drive,
            Err(what) => return Replayed::none(transcript, &what),
        };
        let replayed = one_turn(transcript, &mut drive);
        if replayed.failed == 0 {
            return replayed;
        }
        first.get_or_insert(replayed);
        turns = turns.max(drive.protocol.turns());
        turn += 1;
    }
    first.unwrap_or_default()
}

fn one_turn<P: Protocol>(transcript: &Transcript, drive: &mut Runner<'_, P>) -> Replayed {
    let mut replayed = Replayed::default();
    let verdicts = drive.play();
    for (step, verdict) in transcript.steps.iter().zip(verdicts) {
        let name = format!("step {}, {} {}", step.number, step.client, step.name);
        replayed.count(step.line, &name, verdict);
    }
    for verdict in drive.relations() {
        replayed.count(transcript.last_line, "order", verdict);
    }
    replayed
}

impl Replayed {
    /// The result for a transcript that cannot be played at all.
    fn none(transcript: &Transcript, what: &str) -> Replayed {
        let said = format!("not modelled: {what}; no step of it was played");
        let not_modelled = transcript.steps.len();
        Replayed { not_modelled, differences: vec![(1, said)], ..Replayed::default() }
    }

    fn count(&mut self, line: usize, name: &str, verdict: StepResult) {
        match verdict {
            StepResult::Passed => self.passed += 1,
            StepResult::Failed(differences) => {
                self.failed += 1;
                let said = |difference| (line, format!("{name}: {difference}"));
                self.differences.extend(differences.into_iter().map(said));
            }
            StepResult::NotModelled(what) => {
                self.not_modelled += 1;
                self.differences.push((line, format!("{name}: not modelled: {what}")));
            }
        }
    }
}
