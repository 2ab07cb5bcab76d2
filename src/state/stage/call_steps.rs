//! *Step* and *Back* on the stage: they move by one row of the sequence diagram, and say what its
//! call was for. The workbench steps by events instead.

use lockscope_cluster::Caption;
use lockscope_core::sim::{EventId, What};
use lockscope_diagram::is_crowd;

use crate::State;
use crate::page::announcer::Announcement;

impl State {
    /// Whether a step is one row of the diagram. An exercise may need a message that is still
    /// under way, so it steps by events too.
    pub fn steps_by_call(&self) -> bool {
        !self.workbench.is_open()
            && self.story.level().is_none()
            && self.workbench.selection().perspective.is_none()
    }

    pub(super) fn step_by_call(&mut self, forward: bool) {
        let mut ends = self.show().rows().iter().map(|(_, end)| Some(end.0));
        let head = match forward {
            true => ends
                .find(|end| *end > self.head().event)
                .map_or(self.show().end(), |end| self.show().head(end)),
            false => self.show().head(ends.rfind(|end| *end < self.head().event).flatten()),
        };
        // One row can stand for all retries up to the run's limit.
        let passes = |event: &u32| forward && self.is_free_play() && Some(*event) < head.event;
        let head =
            self.standstill().filter(passes).map_or(head, |event| self.show().head(Some(event)));
        self.jump(head);
        // With many clients, the diagram has no row per call to unfold or announce.
        if !is_crowd(&self.show().run) {
            self.show_stepped_call();
        }
        let words = self.stepped_rows() + &self.row_in_words();
        self.say(Announcement::Step { words, decision: true });
    }

    /// Unfolds the group of rows that contains the call just stepped to. The diagram is laid out
    /// even if it is hidden, because screen readers announce the row.
    fn show_stepped_call(&mut self) {
        self.lay_out_even_if_unseen();
        if let Some((call, _)) = self.completed_row()
            && self.open_fold(&|fold| fold.has_call(call))
        {
            self.lay_out_even_if_unseen();
        }
    }

    /// The first and the last event of the row that ends at the playhead.
    fn completed_row(&self) -> Option<(EventId, EventId)> {
        self.show().rows().iter().rfind(|(_, end)| Some(end.0) == self.head().event).copied()
    }

    /// The rows that the last step has completed, as sentences for somebody who cannot see them.
    pub fn stepped_rows(&self) -> String {
        let (texts, pending) = (self.show().story_rows.texts.iter(), self.pending_events());
        let completed = texts.filter(|text| Some(text.completed.0) == self.head().event);
        let words = completed.filter_map(|text| text.words(self.head().at, &pending));
        words.flat_map(|words| [words, ". "]).collect()
    }

    /// The words under the pictures: the beat, what a step's call was for, or else how things stand.
    pub fn caption(&self) -> Caption {
        if let Some(beat) = self.stage_beat() {
            return beat.caption;
        }
        let is_at_row = self.stage.stepped() && self.steps_by_call();
        self.or_usual_caption(if is_at_row { self.stepped_call() } else { self.harmless_caption() })
    }

    /// The words of the stop after a harmless fault, while time stands there.
    pub fn harmless_caption(&self) -> Option<Caption> {
        self.conclusion().filter(|_| self.is_at_conclusion() && !self.playback().playing)?.caption
    }

    /// What the learner's last step has shown, until something else moves the playhead.
    pub fn step_in_words(&self) -> Option<String> {
        let event = self.head().event.filter(|_| self.stage.stepped())?;
        if self.steps_by_call() { Some(self.row_in_words()) } else { self.event_told(event) }
    }

    fn or_usual_caption(&self, own: Option<Caption>) -> Caption {
        own.unwrap_or_else(|| self.show().cluster().caption(self.head().moment()))
    }

    /// A caption that explains the purpose of the call at the playhead. `None` if there is no such
    /// call, or if it includes harm or a rejection, which the ordinary caption reports.
    fn stepped_call(&self) -> Option<Caption> {
        let (cluster, (call, end)) = (self.show().cluster(), self.completed_row()?);
        let has_outcome = cluster.outcomes().iter().any(|own| (call.0..=end.0).contains(own));
        // The purpose of a call says what its client or server does next, which a loss prevents.
        let is_lost = matches!(self.show().run.record.event(end).what, What::Lose(_));
        // A step over repeated calls ends long after the first one, possibly at another client's
        // call, so explaining the first call would mislead.
        let repeats = self.story_rows().folds.iter().any(|fold| fold.repeats_during(call, end));
        if has_outcome || is_lost || repeats { None } else { cluster.explain(call) }
    }

    fn row_in_words(&self) -> String {
        let Caption { title, text, .. } = self.or_usual_caption(self.stepped_call());
        format!("{title} {text}").trim_end().into()
    }
}
