//! Finds the next moment at which time waits, and the reason.

use lockscope_cluster::{Cluster, hand};
use lockscope_core::judge::Testimony;
use lockscope_core::run::{NodeKind, Run};
use lockscope_core::sim::{Micros, ProcId};

use crate::sections::{after, depositor, is_overtaken, last_pause, since_read, until};

/// A round opens this long after the first read has left, so that the picture shows the message.
const UNDER_WAY: Micros = Micros::from_millis(20);
/// Time waits this long before the holder's write.
const BEFORE_WRITE: Micros = Micros::from_millis(200);
/// Time runs this long after the last running client has been paused.
const ALL_PAUSED: Micros = Micros::from_secs(1);

/// Why time stands.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Cue {
    /// The learner should pause this client.
    Pause(ProcId),
    /// The learner should wake this client.
    Wake(ProcId),
    /// Money is lost.
    Harm,
    /// The storage has rejected this client's stale write.
    Rejection(ProcId),
    /// The switch has taken the run back to the start of the pause.
    Replay,
    /// The rejected client has deposited after all.
    Counted,
    /// The last round has ended.
    NewRound,
    /// A link has opened this moment.
    Link,
    /// A link could not be read.
    BrokenLink,
}

impl Cue {
    /// After how many milliseconds time goes on by itself. `None` if it waits for a press.
    pub(crate) fn hold_millis(self) -> Option<f64> {
        match self {
            Cue::Replay => Some(2000.0),
            Cue::Rejection(_) => Some(7000.0),
            Cue::Counted | Cue::NewRound | Cue::BrokenLink => Some(4000.0),
            Cue::Pause(_) | Cue::Wake(_) | Cue::Harm | Cue::Link => None,
        }
    }

    /// Whether this is the end of a stale write.
    pub(crate) fn is_outcome(self) -> bool {
        matches!(self, Cue::Harm | Cue::Rejection(_))
    }
}

/// How far the learner has come.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Phase {
    /// The guide asks for a pause, and then for its end.
    Guided,
    /// The learner has lost money, and has not yet seen a rejection.
    Unfixed,
    /// This client tries again after its rejection.
    Retrying(ProcId),
    /// The guide has nothing left to show.
    Free,
}

/// A time with its cue.
pub type Stop = (Micros, Cue);

/// The moment at which a round opens. `None` if no client reads.
pub fn first_moment(run: &Run) -> Option<Micros> {
    let mut events = run.record.events.iter();
    let read = events.find(|event| matches!(event.note(), Some(Testimony::Read(_))))?;
    Some(read.at.plus(UNDER_WAY))
}

/// The first stop after this time.
pub fn next_stop(cluster: &Cluster, phase: Phase, at: Micros) -> Option<Stop> {
    let run = cluster.run();
    next_outcome(cluster, at).or_else(|| match phase {
        Phase::Guided => match hand::open_pauses(run).as_slice() {
            [] => next_pause(run, at),
            paused => next_wake(run, paused, at),
        },
        Phase::Retrying(client) => {
            let deposit = after(run, at).iter().find(|event| depositor(event) == Some(client))?;
            Some((deposit.at, Cue::Counted))
        }
        Phase::Unfixed | Phase::Free => None,
    })
}

fn next_outcome(cluster: &Cluster, at: Micros) -> Option<Stop> {
    let run = cluster.run();
    let past = until(run, at).len();
    let outcome = cluster.outcomes().iter().find(|event| **event as usize >= past)?;
    let event = run.record.events.get(*outcome as usize)?;
    Some(match event.note() {
        Some(Testimony::Reject(write, ..)) => (event.at, Cue::Rejection(write.section.client)),
        _ => (event.at, Cue::Harm),
    })
}

/// Shortly before the next write.
fn next_pause(run: &Run, at: Micros) -> Option<Stop> {
    after(run, at).iter().find_map(|event| {
        let Testimony::Write(..) = event.note()? else { return None };
        let read = since_read(run, event.node, event.at.since(Micros(1)))?.first()?;
        let stop = event.at.since(BEFORE_WRITE).max(read.at.plus(UNDER_WAY));
        (at < stop).then_some((stop, Cue::Pause(event.node)))
    })
}

/// The next deposit of a running client. If no client runs, the learner must wake one to get there.
fn next_wake(run: &Run, paused: &[ProcId], at: Micros) -> Option<Stop> {
    let is_running = |client| !paused.contains(&client);
    let deposit = after(run, at).iter().find(|event| depositor(event).is_some_and(is_running));
    let clients = run.names().nodes.iter().filter(|node| node.kind == NodeKind::Client).count();
    let stop = match deposit {
        Some(deposit) => deposit.at,
        None if paused.len() < clients => return None,
        None => Some(last_pause(run, run.end)?.plus(ALL_PAUSED)).filter(|stop| at < *stop)?,
    };
    // A client with an old balance loses money. Otherwise the one that read first should stay paused.
    let age = |client| since_read(run, client, stop).map_or(0, <[_]>::len);
    let overtaken = paused.iter().find(|client| is_overtaken(run, **client, stop));
    let client = overtaken.or_else(|| paused.iter().min_by_key(|client| age(**client)))?;
    Some((stop, Cue::Wake(*client)))
}
