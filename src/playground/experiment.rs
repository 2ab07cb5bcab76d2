//! What each tab proposes to try after the guided round.

use lockscope_cluster::{Cluster, Moment, hand, short_name};
use lockscope_core::judge::Testimony;
use lockscope_core::run::Run;
use lockscope_core::sim::{Micros, ProcId};
use lockscope_player::Playhead;

use crate::guide::next_chance;

/// The first pause of the search outlasts the TTL by this much.
const BEYOND_TTL: Micros = Micros::from_secs(2);

/// Something to try. Each begins with a fresh run, stopped at the right moment.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Experiment {
    /// Drag a pause's length until it loses nothing.
    ShortestPause,
    /// Crash a client in the middle of a queue.
    CrashWaiter,
    /// Crash a minority of independent servers.
    LoseMinority,
    /// Restart a quorum of them.
    TwoHolders,
}

impl Experiment {
    /// The next experiment that suits a run. It skips the one under way, and one that the learner
    /// has made by themselves.
    pub(crate) fn after(
        current: Option<Experiment>,
        cluster: &Cluster,
        head: Playhead,
    ) -> Option<Experiment> {
        let run = cluster.run();
        let all: &[Experiment] = match run.names().deployment.is_independent() {
            true => &[Experiment::LoseMinority, Experiment::TwoHolders, Experiment::ShortestPause],
            false if watched_waiter(run).is_some() => {
                &[Experiment::CrashWaiter, Experiment::ShortestPause]
            }
            false => &[Experiment::ShortestPause],
        };
        let has_surprised =
            cluster.remarks().iter().any(|own| own.is_surprise && Some(own.event) <= head.event);
        let is_made = |experiment: &Experiment| match experiment {
            Experiment::LoseMinority => count(run, "power-off") >= 2,
            Experiment::CrashWaiter | Experiment::TwoHolders => has_surprised,
            Experiment::ShortestPause => false,
        };
        let first = all.iter().position(|own| Some(*own) == current).map_or(0, |index| index + 1);
        let mut ahead = all.iter().cycle().skip(first).take(all.len()).copied();
        ahead.find(|own| Some(*own) != current && !is_made(own))
    }

    /// Whether the run is still as the experiment has set it up, apart from its numbers.
    pub(crate) fn is_at_start(self, run: &Run) -> bool {
        let faults = run.compiled.edits.iter().filter(|edit| edit.fault.is_fault).count();
        faults == usize::from(self == Experiment::ShortestPause)
    }

    /// The words on its button.
    pub fn title(self) -> &'static str {
        match self {
            Experiment::ShortestPause => "Find the shortest pause",
            Experiment::CrashWaiter => "Crash a waiter",
            Experiment::LoseMinority => "Lose two servers",
            Experiment::TwoHolders => "Get two holders",
        }
    }

    /// What the learner should do.
    pub(crate) fn instruction(self, run: &Run) -> String {
        match self {
            Experiment::LoseMinority if count(run, "power-off") >= 2 => {
                "Now press “Play”. Does the lock still work?".into()
            }
            Experiment::TwoHolders if count(run, "restart") >= 3 => "Now press “Play”.".into(),
            Experiment::ShortestPause => {
                "Drag the pause’s length in the sequence diagram. How short can it be?".into()
            }
            Experiment::CrashWaiter => {
                let waiter = watched_waiter(run).map(|waiter| short_name(run, waiter));
                format!(
                    "Crash {}, and see where the watch goes.",
                    waiter.as_deref().unwrap_or("a waiter")
                )
            }
            Experiment::LoseMinority => "Crash two servers.".into(),
            Experiment::TwoHolders => "Crash and restart (↻) three servers.".into(),
        }
    }

    /// The edits that it adds to a fresh run, and the time at which it begins.
    pub(crate) fn start(self, fresh: &Run) -> Option<(Vec<String>, Micros)> {
        let chance = next_chance(fresh, Default::default())?;
        let at = hand::just_after(fresh, Moment::of_event(fresh, chance.stop));
        if self != Experiment::ShortestPause {
            return Some((Vec::new(), at));
        }
        let client = &fresh.names().node(chance.client).id;
        // Another client must have time to get the lock and to write.
        let writes =
            fresh.record.events.iter().find(|e| matches!(e.note(), Some(Testimony::Write(..))));
        let work = Micros::from_secs(writes?.at.0.div_ceil(1_000_000));
        let lasts = hand::clock_jump(fresh).plus(BEYOND_TTL).plus(work);
        Some((vec![format!("at {at} pause {client} for {lasts}")], at))
    }
}

/// How many edits cause this fault.
fn count(run: &Run, word: &str) -> usize {
    run.compiled.edits.iter().filter(|edit| edit.fault.word == word).count()
}

/// The first waiter whose entry another waiter watches.
pub(crate) fn watched_waiter(run: &Run) -> Option<ProcId> {
    let mut watches = run.record.events.iter().filter_map(|event| match event.note()? {
        Testimony::Watched { watcher, of: Some(of), .. } => Some((*watcher, *of)),
        _ => None,
    });
    let (waiter, _) = watches.next()?;
    watches.next().filter(|(_, of)| *of == waiter).map(|_| waiter)
}
