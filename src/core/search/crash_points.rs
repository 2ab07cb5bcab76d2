//! Crash points: kills a client at every point of its program, restarts it, and runs to the end.
//!
//! The points come from the run in which no client crashes. Each point becomes two ordinary edits,
//! so a link or the terminal can replay its run.

use super::exhaustive::MOST_WORK;
use crate::run::{Compiled, Edit, EditForm, NodeKind, Run, ScenarioError, compile};
use crate::sim::{Discard, Micros, ProcId, What};
use crate::systems::Registry;

/// The time from a crash to the restart.
pub const DOWNTIME: Micros = Micros::from_secs(1);

/// A point at which a client can crash.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct CrashPoint {
    /// The client.
    pub client: ProcId,
    /// How far the client has come.
    pub moment: CrashMoment,
}

/// How far a client has come when it crashes.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum CrashMoment {
    /// The main program is about to execute this word for the n-th time.
    Before(&'static str, u32),
    /// The client sent a request with this name at this time. The request still arrives.
    InFlight(&'static str, Micros),
}

/// Yields the run of each crash point. It ends early when it has simulated [`MOST_WORK`] events.
pub struct CrashSearch {
    /// The run in which no client crashes.
    pub baseline: Run,
    /// All points: those before instructions, then those with a request in flight.
    pub points: Vec<CrashPoint>,
    registry: Registry,
    tried: usize,
    work: usize,
}

impl CrashSearch {
    /// Finds the crash points of a scenario. Leaves out the edits that crash or restart a client.
    ///
    /// # Errors
    /// The scenario's compile errors.
    pub fn new(given: &Compiled, registry: Registry) -> Result<CrashSearch, Vec<ScenarioError>> {
        let is_replaced = |edit: &Edit| {
            (matches!(edit.fault.form, EditForm::Crash(_)) || edit.fault.word == "restart")
                && given.scenario.clients.contains_key(edit.target.node())
        };
        let kept = given.edits.iter().filter(|edit| !is_replaced(edit));
        let kept: Vec<String> = kept.map(ToString::to_string).collect();
        let baseline = Run::of(compile(&given.scenario, &kept, &registry)?);
        let mut points = Vec::new();
        for &(client, word, number) in baseline.compiled.logged().executions() {
            points.push(CrashPoint { client, moment: CrashMoment::Before(word, number) });
        }
        for client in baseline.names().of_kind(NodeKind::Client) {
            add_requests(&baseline, client, &mut points);
        }
        Ok(CrashSearch { baseline, points, registry, tried: 0, work: 0 })
    }

    /// How many points have no run yet. A count is complete only if this is 0 at the end.
    pub fn untried(&self) -> usize {
        self.points.len() - self.tried
    }

    /// `None` if the run has no room for two more edits.
    fn run(&self, point: CrashPoint) -> Option<Run> {
        let given = &self.baseline.compiled;
        let compile = |edits: &[String]| compile(&given.scenario, edits, &self.registry).ok();
        let client = &given.names.node(point.client).id;
        let mut edits: Vec<String> = given.edits.iter().map(ToString::to_string).collect();
        edits.push(match point.moment {
            CrashMoment::Before(word, number) => format!("kill {client} before {word}#{number}"),
            // Faults come first in their instant, so a crash at `sent` would precede the request.
            CrashMoment::InFlight(_, sent) => format!("at {} kill {client}", sent.plus(Micros(1))),
        });
        let mut world = compile(&edits)?.world();
        while !world.is_down(point.client) && world.step(&mut Discard) {}
        edits.push(format!("at {} restart {client}", world.now().plus(DOWNTIME)));
        compile(&edits).map(Run::of)
    }
}

impl Iterator for CrashSearch {
    type Item = (CrashPoint, Run);

    fn next(&mut self) -> Option<(CrashPoint, Run)> {
        let point = *self.points.get(self.tried).filter(|_| self.work < MOST_WORK as usize)?;
        let run = self.run(point)?;
        self.tried += 1;
        self.work += run.record.events.len();
        Some((point, run))
    }
}

/// Adds a point for each instant in which the client sends something and lives on.
fn add_requests(run: &Run, client: ProcId, points: &mut Vec<CrashPoint>) {
    let events = || run.record.events.iter().filter(|event| event.node == client);
    let exit = events().find(|event| matches!(event.what, What::End(0)));
    let (end, mut last) = (exit.map_or(run.end, |event| event.at), None);
    for event in events().take_while(|event| event.at < end) {
        if let What::Send(message, _) = event.what
            && last.replace(event.at) != Some(event.at)
        {
            let moment = CrashMoment::InFlight(run.record.message(message).body.name, event.at);
            points.push(CrashPoint { client, moment });
        }
    }
}
