//! Lesson parts that set a goal: the learner's attempts, and the feedback on each.
//!
//! An attempt is the part's run with one fault that the learner added. A new attempt replaces the
//! previous one.

use std::rc::Rc;

use lockscope_cluster::{Act, hand};
use lockscope_core::run::{Edit, Run, When};
use lockscope_core::sim::Micros;
use lockscope_lesson::{Block, LinkTarget, SourceText, Variant, anchor, explanation, unmet};
use lockscope_player as player;

use super::navigation::last_shared_moment;
use super::script::variant_index;
use crate::current_run::shown_run::parsed_edit;
use crate::{State, own_edits, strings};

/// A line of the paused client's program, before which the learner can put the pause.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct PausePlace {
    /// The instruction.
    pub instruction: String,
    /// Whether the pause is currently before this line.
    pub chosen: bool,
}

impl State {
    fn goal(&self) -> Option<&SourceText> {
        self.deed()?.goal.as_ref().filter(|_| self.story.tasks.level.is_none())
    }

    /// Whether the slide sets a goal.
    pub fn has_goal(&self) -> bool {
        self.goal().is_some()
    }

    /// Whether the shown run is the learner's attempt at the slide's goal. The run that *Show me*
    /// plays does not count.
    pub fn is_attempt(&self) -> bool {
        let variant = self.slide().variant;
        self.has_goal()
            && !self.is_travelling()
            && self.variant() == variant
            && !self.fits().is_exactly(variant)
    }

    /// The name of the first live (editable) number in the goal's text, such as `pause`. If there
    /// is one, the learner reaches the goal by changing it.
    pub fn number_of_goal(&self) -> Option<&str> {
        let blocks = &self.goal().and(self.slide().content.part(self.lesson()))?.blocks;
        blocks.iter().flat_map(Block::links).find_map(|(target, _)| match target {
            LinkTarget::Live(name) => Some(name.as_str()),
            _ => None,
        })
    }

    /// The lesson's variant that explains the outcome of the shown run, if there is one.
    fn explanation_of_attempt(&self) -> Option<&Variant> {
        explanation(self.lesson(), self.slide().variant, &self.show().run)
    }

    /// Why the learner's attempt misses the slide's goal.
    pub fn missing_for_goal(&self) -> Option<String> {
        let missing = unmet(&self.show().run, self.goal().filter(|_| self.is_attempt())?)?;
        let written = self.explanation_of_attempt().and_then(|variant| variant.shows.clone());
        let hint = self.deed()?.hint.iter();
        written.or_else(|| Some(hint.fold(missing, |missing, hint| format!("{missing} {hint}"))))
    }

    /// The feedback on an attempt: `You did it.`, or `Not yet.` and the reason. `None` during
    /// playback, or if the run is not an attempt.
    pub fn attempt_in_words(&self) -> Option<String> {
        (self.is_attempt() && !self.playback().playing).then(|| {
            self.missing_for_goal()
                .map_or(strings::GOAL_MET.into(), |why| format!("{} {why}", strings::NOT_YET))
        })
    }

    /// The event at which playback of an attempt stops to show its result. It is never before the
    /// start of the last fault.
    pub(crate) fn end_of_attempt(&self) -> u32 {
        let named = if self.deed_is_done() {
            self.fits().event(self.slide_at(self.fits().after(self.story.slide)))
        } else {
            let at = self.explanation_of_attempt().and_then(|variant| variant.at.as_ref());
            at.and_then(|at| anchor(&self.show().run, &at.text).ok()).map(|event| event.0)
        };
        let last_fault = self.show().run.edit_events.iter().flatten().map(|event| event.0).max();
        named.unwrap_or(self.show().finished).max(last_fault.unwrap_or(0))
    }

    /// Plays a new attempt from just before its fault. A changed number shows its result at once.
    pub(super) fn show_attempt(&mut self) {
        let slide = self.slide();
        if !self.is_attempt() {
            return self.jump(self.head_of_slide(slide));
        }
        let end = self.end_of_attempt();
        let original =
            self.current.written()[slide.variant].as_deref().filter(|_| !self.has_own_numbers());
        let start = original.map_or(Some(end), |run| last_shared_moment(run, &self.show().run));
        self.jump(self.show().head(start.min(Some(end))));
        self.player().play_if(start < Some(end));
        self.done(self.attempt_in_words().unwrap_or_default());
    }

    /// Applies a stage action as a new attempt, and plays it. The action replaces the previous
    /// attempt's fault, unless it continues that attempt (see `same_press`).
    pub(crate) fn attempt(&mut self, mut act: Act, at: Micros) {
        if let Act::AtRow { fault, .. } = &mut act {
            *fault = fault.before_next_call(&self.show().run);
        }
        let (slide, mut head) = (self.slide(), self.moment_of(act, at));
        let (mut run, mut edits) = (self.show().run.clone(), self.edits().to_vec());
        let original = self.current.written()[slide.variant].clone().filter(|_| self.is_attempt());
        if let Some((same, original)) =
            original.and_then(|original| Some((same_press(act, &run, &original)?, original)))
        {
            let row =
                if let Act::AtRow { fault, .. } = same { fault.event(&original) } else { None };
            let event = row.map(|event| event.0).or(slide.event).unwrap_or(0);
            head.event = Some(event);
            head.at = original.record.events[event as usize].at;
            (act, run, edits) = (same, original, own_edits(self.lesson(), slide.variant));
        }
        let mut changed = match player::press(act, &run, head, &edits, &edits) {
            Ok(pressed) => pressed.edits,
            Err(refusal) => return self.refuse(refusal),
        };
        if let Some(fault) = changed.last().and_then(|text| self.with_length(text)) {
            changed.pop();
            // A part that already has a pause asks the learner to move it.
            if let Some(index) = movable_pause(&run).filter(|_| fault.is_stop()) {
                changed.remove(index);
            }
            changed.push(fault.to_string());
        }
        self.edit(slide.variant, changed, None, String::new());
        self.set_slide(self.story.slide);
        self.show_attempt();
    }

    /// Gives an open-ended pause or delay the duration of the solution's fault, or else 1.5 times
    /// the TTL, so that the learner only has to choose where it goes. `None` for any other edit.
    fn with_length(&self, text: &str) -> Option<Edit> {
        let run = &self.show().run;
        let edit = parsed_edit(run.names(), text)?;
        let solution =
            self.current.written()[variant_index(self.lesson(), &self.deed()?.variant)].as_deref();
        let length = solution.and_then(|run| run.compiled.edits.iter().find_map(|edit| edit.lasts));
        let beyond_ttl = Micros(hand::clock_jump(run).0 * 3 / 2);
        let is_open = edit.lasts == Some(run.compiled.plan.until);
        is_open.then_some(Edit { lasts: length.or(Some(beyond_ttl)), ..edit })
    }

    /// The places for the pause of the slide's run, in program order. Empty if no instruction
    /// triggers a pause.
    pub fn pause_places(&self) -> Vec<PausePlace> {
        let Some((run, index)) = self.pause_to_move() else { return Vec::new() };
        let client = run.names().find(run.compiled.edits[index].target.node());
        let verbs = client.and_then(|client| run.names().verbs.get(usize::from(client.0))?.first());
        let now =
            movable_pause(&self.show().run).map(|index| &self.show().run.compiled.edits[index]);
        let mut places: Vec<PausePlace> = Vec::new();
        for &word in verbs.into_iter().flatten() {
            if places.iter().all(|place| place.instruction != word) {
                let chosen = now
                    .is_some_and(|edit| matches!(&edit.when, When::Before(now, _) if now == word));
                places.push(PausePlace { instruction: word.into(), chosen });
            }
        }
        places
    }

    /// The slide's original run, and the index of its pause that the learner can move.
    fn pause_to_move(&self) -> Option<(&Rc<Run>, usize)> {
        let run = self.current.written()[self.slide().variant].as_ref()?;
        Some((run, movable_pause(run)?))
    }

    pub(super) fn move_pause(&mut self, instruction: String) {
        let Some((run, index)) = self.pause_to_move() else { return };
        let variant = self.slide().variant;
        let moved =
            Edit { when: When::Before(instruction, 1), ..run.compiled.edits[index].clone() };
        let mut edits = own_edits(self.lesson(), variant);
        edits[index] = moved.to_string();
        let before = self.clone();
        self.hold_story();
        self.edit(variant, edits, None, String::new());
        self.fit_words_to_run(&before);
    }
}

/// The index of the first pause that an instruction triggers.
fn movable_pause(run: &Run) -> Option<usize> {
    let mut edits = run.compiled.edits.iter();
    edits.position(|edit| edit.is_stop() && matches!(edit.when, When::Before(..)))
}

/// Maps an action on the `attempt` run to the same action on the `original` run. `None` if the
/// action continues the attempt, for example by ending a fault or by targeting a message that only
/// the attempt has.
fn same_press(act: Act, attempt: &Run, original: &Run) -> Option<Act> {
    match act {
        Act::AtRow { fault, plays } => {
            Some(Act::AtRow { fault: fault.in_other_run(attempt, original)?, plays })
        }
        Act::Pause(_)
        | Act::Crash(_)
        | Act::Reboot(_)
        | Act::Cut(..)
        | Act::Isolate(_)
        | Act::Partition(_)
        | Act::JumpClock(_) => Some(act),
        _ => None,
    }
}
