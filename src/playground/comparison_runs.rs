//! Simulates the bands of the [`Comparison`].
//!
//! The build does this. The page would need every system's code for it, and some seconds on a phone.

use lockscope_cluster::{Act, fix, short_name};
use lockscope_core::judge::Testimony;
use lockscope_core::run::{NodeKind, Run};
use lockscope_core::sim::Micros;
use lockscope_diagram::timing::{Outcome, OutcomeKind};
use lockscope_lesson::Lesson;
use lockscope_state::current_run::shown_run::simulated;
use lockscope_state::own_edits;

use crate::comparison::{Cell, ComparedLock, Comparison, STEPS};
use crate::scenario::Playground;
use crate::tab;

/// The edit that pauses a run's first client just before its first write.
pub(crate) fn pause_before_write(run: &Run, length: Micros) -> Option<String> {
    let client = &run.names().node(run.names().of_kind(NodeKind::Client).next()?).id;
    Some(format!("pause {client} before write#1 for {length}"))
}

impl Playground {
    /// Simulates the comparison. There is none unless the first stories of all tabs pause the first
    /// client before its write, and the storage's check then prevents all harm.
    pub fn compare_tabs(&mut self) {
        self.comparison = Comparison::of(self);
    }

    /// The length of the pause in a tab's first story. `None` unless it pauses the first client
    /// before its write, and then wakes it.
    fn pause_in_story(&self, tab: usize) -> Option<Micros> {
        let [pause, wake, ..] = &self.first_story(tab)?.stops[..] else { return None };
        let lesson = tab::lesson_of(&self.lesson, tab)?;
        let mut edits = own_edits(&lesson, 0);
        let calm = simulated(&lesson, 0, &edits).ok()?;
        edits.push(pause_before_write(&calm, calm.compiled.plan.until)?);
        let paused = simulated(&lesson, 0, &edits).ok()?;
        let is_same_story = pause.before_write.is_some()
            && matches!(wake.act(), Some(Act::Wake(_)))
            && wake.run == paused.hash();
        let began = paused.record.event((*paused.edit_events.last()?)?).at;
        is_same_story.then(|| paused.record.events[wake.event as usize].at.since(began))
    }
}

impl Comparison {
    fn of(file: &Playground) -> Option<Comparison> {
        let tabs = 0..file.lesson.variants.len();
        let pauses = Option::<Vec<_>>::from_iter(tabs.clone().map(|tab| file.pause_in_story(tab)))?;
        let longest = pauses.into_iter().max().filter(|_| tabs.len() > 1)?;
        // The bands end a little beyond the stories' pauses.
        let step = (longest.0 / STEPS + 1).next_multiple_of(Micros::from_millis(250).0);
        let mut comparison =
            Comparison { client: String::new(), seconds_held: 0, step, locks: Vec::new() };
        for tab in tabs {
            comparison.add(tab::lesson_of(&file.lesson, tab)?)?;
        }
        Some(comparison)
    }

    /// Adds the bands of a lesson's only variant. `None` if they would contradict the caption.
    fn add(&mut self, mut lesson: Lesson) -> Option<()> {
        let own = own_edits(&lesson, 0);
        let calm = simulated(&lesson, 0, &own).ok()?;
        // The clients go on for ever, but the pause has had its effect by then.
        let until = Micros(3 * STEPS * self.step).min(calm.compiled.plan.until);
        lesson.scenario.until = until.to_string();
        let outcomes = |check: Option<String>| {
            Option::<Vec<_>>::from_iter((0..STEPS).map(|position| {
                let pause = pause_before_write(&calm, Micros((position * self.step).max(1_000)))?;
                let edits = Vec::from_iter(own.iter().cloned().chain([pause]).chain(check.clone()));
                Some(Outcome::of(&simulated(&lesson, 0, &edits).ok()?).kind)
            }))
        };
        let [plain, checked] = [outcomes(None)?, outcomes(Some(fix::edit(&calm)))?];
        let first_harmful = plain.iter().position(|kind| *kind == OutcomeKind::Harm)? as u64;
        if checked.contains(&OutcomeKind::Harm) {
            return None;
        }
        if self.locks.is_empty() {
            let client = calm.names().of_kind(NodeKind::Client).next()?;
            let mut events = calm.record.events.iter().filter(|event| event.node == client);
            let held = events.find(|event| matches!(event.note(), Some(Testimony::Believe(..))))?;
            let write = events.find(|event| matches!(event.note(), Some(Testimony::Write(..))))?;
            self.seconds_held = (write.at.since(held.at).0 + 500_000) / 1_000_000;
            self.client = short_name(&calm, client);
        }
        self.locks.push(ComparedLock {
            title: lesson.variants[0].title.clone(),
            shortest_harmful: first_harmful * self.step,
            bands: [cells(&plain), cells(&checked)],
        });
        Some(())
    }
}

fn cells(kinds: &[OutcomeKind]) -> Vec<Cell> {
    let groups = kinds.chunk_by(PartialEq::eq);
    groups.map(|same| Cell { kind: same[0].word().into(), steps: same.len() as u64 }).collect()
}
