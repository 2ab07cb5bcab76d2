//! State of a comparison between two runs of a lesson: their divergence and outcomes.

use std::rc::Rc;

use lockscope_core::run::{Divergence, Run, RunKey};
use lockscope_core::sim::{EventId, Micros};
use lockscope_diagram as diagram;
use lockscope_diagram::{Element, Still};
use lockscope_narrate as narrate;
use lockscope_narrate::{Count, Headline};

use super::{ComparedRun, Comparison};
use crate::action::{Against, SearchAction};
use crate::saved_work::named_runs::name_of;
use crate::stage::Playhead;
use crate::{State, strings};

/// The space above the divergence, in pixels.
const ABOVE: i32 = 90;

impl Comparison {
    /// Compares the run on screen with another one.
    pub fn of(state: &State, against: &Against) -> Option<Comparison> {
        let own = state.run_key();
        let side = |name: String, run_key: RunKey| {
            let run = state.run_of(&run_key);
            ComparedRun { name, run_key, run }
        };
        let (title, sides, called) = match against {
            Against::Branch(id) => {
                let other = state.work.kept().branches.get(*id)?;
                let here = state.work.kept().branches.get(state.work.branch());
                let name = here.map_or_else(|| name_of(state.lesson(), &own), |b| state.name_of(b));
                let (one, two) = (
                    side(strings::numbered_run(1, &name), own),
                    side(strings::numbered_run(2, &state.name_of(other)), other.run_key.clone()),
                );
                (strings::COMPARED.into(), [one, two], strings::FIRST_AND_SECOND)
            }
            Against::Defence(index) => {
                let defence = state.lesson().defences.get(*index)?;
                let (mut on, mut off) = (own.clone(), own);
                Rc::make_mut(&mut off.edits).retain(|e| *e != defence.edit.text);
                if !on.edits.contains(&defence.edit.text) {
                    Rc::make_mut(&mut on.edits).push(defence.edit.text.clone());
                }
                let both =
                    [side(strings::WITH_FIX.into(), on), side(strings::WITHOUT_FIX.into(), off)];
                (defence.title.clone(), both, strings::WITH_AND_WITHOUT)
            }
        };
        let comparison = Comparison { title, sides, called, divergence: None };
        let divergence = comparison.runs().and_then(|[one, other]| Divergence::of(one, other));
        Some(Comparison { divergence, ..comparison })
    }

    /// Both runs, if both could be simulated.
    pub fn runs(&self) -> Option<[&Run; 2]> {
        Some([self.sides[0].run.as_ref().ok()?, self.sides[1].run.as_ref().ok()?])
    }

    /// Describes the divergence.
    pub fn words(&self) -> String {
        match self.runs() {
            Some([one, other]) => {
                narrate::divergence(one, other, self.divergence.as_ref(), self.called)
            }
            None => {
                let why = self.sides.iter().find_map(|s| s.run.as_ref().err());
                why.map_or_else(String::new, |why| strings::cannot_compare(why))
            }
        }
    }

    /// Both verdicts.
    pub fn verdicts(&self) -> Option<[Headline; 2]> {
        self.runs().map(|runs| runs.map(narrate::headline))
    }

    /// A side's verdict in a few words, with its wake-ups where they matter.
    pub fn outcome(&self, side: usize) -> Option<String> {
        let run = *self.runs()?.get(side)?;
        let last = EventId(run.record.events.len().saturating_sub(1) as u32);
        let (_, verdict) = narrate::verdict_line(run, &narrate::result(run), last, true);
        Some(match self.wakeups(side) {
            Some(count) => strings::with_wakeups(&verdict, count),
            None => verdict,
        })
    }

    /// A side's wake-ups, if they tell the runs apart and the verdicts do not.
    pub fn wakeups(&self, side: usize) -> Option<u64> {
        self.verdicts().filter(|[one, other]| one.tone == other.tone)?;
        let both = self.runs()?.map(|run| run.judgement.metrics.wakeups);
        both.get(side).copied().filter(|_| both[0] != both[1])
    }

    /// The counts that differ.
    pub fn figures(&self) -> Vec<(Count, Count)> {
        self.runs().map_or_else(Vec::new, |[one, other]| narrate::differing(one, other))
    }

    /// A side's first differing event.
    pub fn place(&self, side: usize) -> Option<u32> {
        let divergence = self.divergence.as_ref()?;
        let event = if side == 0 { divergence.here } else { divergence.there };
        event.map(|e| e.0)
    }

    /// Both diagrams at the same scale, starting shortly before the divergence.
    pub fn pictures(&self, width: i32) -> Option<[Element; 2]> {
        let runs = self.runs()?;
        let pictures = diagram::layout_both(runs, width);
        let from = self.divergence.map_or(Micros::ZERO, |p| p.at);
        let top = pictures.iter().map(|p| (p.y_of(from) - ABOVE).max(p.header_height)).min();
        let bottom = pictures.iter().map(|p| p.height).max();
        let rule = self.divergence.map(|p| p.at);
        Some([0, 1].map(|side| {
            let highlight =
                self.place(side).map(|e| shown(runs[side], EventId(e))).unwrap_or_default();
            let still = Still { top, bottom, rule, highlight, ..Still::default() };
            diagram::still(runs[side], &pictures[side], &still)
        }))
    }

    /// The initial playhead when the learner opens a side.
    pub fn head(&self, side: usize) -> Playhead {
        let run = self.sides.get(side).and_then(|s| s.run.as_ref().ok());
        let event = self.place(side);
        let at = run.zip(event).and_then(|(r, e)| r.record.events.get(e as usize)).map(|e| e.at);
        Playhead { event: at.and(event), at: at.unwrap_or_default() }
    }
}

impl State {
    pub(crate) fn reduce_search(&mut self, action: SearchAction) {
        match action {
            SearchAction::Compare(against) => {
                self.player().stop();
                self.workbench.comparison =
                    against.and_then(|other| Comparison::of(self, &other)).map(Rc::new);
                self.tell_compared();
            }
            SearchAction::Side(side) => self.open_side(side),
        }
    }

    /// Opens one of two compared runs at the divergence.
    fn open_side(&mut self, side: usize) {
        let Some(comparison) = self.workbench.comparison.take() else { return };
        let Some(chosen) = comparison.sides.get(side) else { return };
        let head = comparison.head(side);
        if chosen.run_key == self.run_key() {
            return self.jump_and_say(head);
        }
        self.open_run_key(chosen.name.clone(), chosen.run_key.clone(), head);
    }
}

/// The events to highlight: this event and the sending of its message.
fn shown(run: &Run, event: EventId) -> Vec<EventId> {
    let message = run.record.event(event).message();
    let sent = message.map(|m| run.record.message(m).sent);
    [Some(event), sent].into_iter().flatten().collect()
}
