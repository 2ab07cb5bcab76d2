//! The picture that the lesson asks for, and the details that the cluster shows.

use std::rc::Rc;

use lockscope_cluster::{Cluster, Controls, Moment, Options};
use lockscope_core::judge::{Ask, Testimony};
use lockscope_core::run::Run;
use lockscope_core::sim::{EventId, ProcId};
use lockscope_diagram::is_crowd;
use lockscope_lesson::{Beat, Detail, PictureKind, anchor};

use super::View;
use crate::State;
use crate::story::script::{Content, variant_index};
use crate::story::{Fit, Pace};

/// A run that stands beside the one on screen.
#[derive(Debug)]
pub struct SecondRun {
    /// The variant on screen, and that of this run.
    pub variants: [usize; 2],
    /// The run.
    pub run: Rc<Run>,
    /// The part's event in this run.
    last: Moment,
    /// The same event in the run on screen.
    with: Option<u32>,
}

impl SecondRun {
    /// Both runs share one clock, and each stops at the part's event.
    pub fn moment(&self, on_screen: Moment) -> Moment {
        let has_arrived = on_screen.event >= self.with || on_screen.at >= self.last.at;
        if has_arrived { self.last } else { Moment::at(&self.run, on_screen.at) }
    }
}

impl State {
    /// The part on screen, or the one that the learner's own run has replaced.
    fn part(&self) -> Option<&Beat> {
        self.slide().content.part(self.lesson()).filter(|_| self.story.level().is_none())
    }

    /// The picture that the slide's part explicitly asks for, if any.
    fn named_picture(&self) -> Option<PictureKind> {
        self.last_part()?.picture
    }

    /// The part that determines the slide's picture. A question uses the part before it.
    fn last_part(&self) -> Option<&Beat> {
        let mut so_far = self.story.script().slides[..=self.story.slide()].iter().rev();
        let slide = so_far.find(|slide| slide.content.question().is_none())?;
        slide.content.part(self.lesson()).filter(|_| self.story.level().is_none())
    }

    /// Whether the slide names the timing diagram, or its goal is to change the length of a fault.
    pub(crate) fn asks_for_timing(&self) -> bool {
        self.names_timing() || matches!(self.number_of_goal(), Some("pause" | "delay"))
    }

    /// Whether the slide's part has `picture="timing"`.
    pub(super) fn names_timing(&self) -> bool {
        let named = self.show().run.presentation().zip(self.last_part());
        named.is_some_and(|(terms, part)| terms.timing_parts().contains(&part.id))
    }

    /// The picture that the lesson asks for here.
    pub(crate) fn lessons_view(&self) -> View {
        let wanted = match self.story.level() {
            Some(_) if self.task_needs_rows() => PictureKind::History,
            Some(_) => PictureKind::Cluster,
            None if self.asks_for_timing() => return View::Timing,
            // The workbench leaves room for one picture, and this one shows what a change has done.
            None if self.workbench.is_open()
                && self.has_story()
                && self.can_show_both_pictures() =>
            {
                PictureKind::History
            }
            None => self.named_picture().unwrap_or(self.lesson().picture),
        };
        match wanted {
            PictureKind::Cluster if !self.shows_full_picture() => View::Cluster,
            PictureKind::Cluster | PictureKind::History => View::Diagram,
        }
    }

    /// The cluster, while it is the picture in front.
    pub fn cluster(&self) -> Option<Rc<Cluster>> {
        (self.stage.front() == View::Cluster).then(|| self.show().cluster())
    }

    /// Whether both pictures stand on a stage that has room for them. A part can ask for only one,
    /// and so can the learner, by bringing the other one to the front. An exercise that is solved on
    /// the diagram's rows shows only the diagram.
    pub fn shows_both_pictures(&self) -> bool {
        self.stage.front() == self.lessons_view().front()
            && self.named_picture().is_none()
            && !(self.story.level().is_some() && self.task_needs_rows())
            && self.can_show_both_pictures()
    }

    /// A crowd, the dense diagram and a second run each need the whole stage.
    pub fn can_show_both_pictures(&self) -> bool {
        !is_crowd(&self.show().run) && !self.shows_full_picture() && self.second_run().is_none()
    }

    /// The run that a part sets beside its own, from the moment that the story plays towards it.
    pub fn second_run(&self) -> Option<SecondRun> {
        let slide = match self.story.pace() {
            Pace::Travel(target) => self.slide_at(target),
            _ if self.story.fit() == Fit::Exact && self.shows_slide() => self.slide(),
            _ => return None,
        };
        let beat = slide.content.part(self.lesson())?;
        let other = variant_index(self.lesson(), beat.beside.as_ref()?);
        let run = self.current.written()[other].clone()?;
        let last = Moment::of_event(&run, anchor(&run, &beat.at.text).ok()?.0);
        Some(SecondRun { variants: [slide.variant, other], run, last, with: slide.event })
    }

    /// Whether a clock goes wrong in this run, or in the one that the slide's deed leads to.
    fn shows_clocks(&self) -> bool {
        let runs = [Some(&self.show().run), self.deeds_run()].into_iter().flatten();
        let mut edits = runs.flat_map(|run| &run.compiled.edits);
        edits.any(|edit| ["clock", "rate", "suspend", "freeze"].contains(&edit.fault.word))
    }

    /// Whether the story has reached the part that explains a detail, if it has such a part.
    fn has_explained(&self, detail: Detail) -> Option<bool> {
        let beat = self.lesson().beats.iter().position(|beat| beat.explains == Some(detail))?;
        let mut so_far = self.story.script().slides[..=self.story.slide()].iter();
        Some(so_far.any(|slide| slide.content == Content::Part(beat)))
    }

    /// The quorum detail (the lock's value or its validity) that the current beat, part or event
    /// explains, if any.
    fn explained_detail(&self) -> Option<Detail> {
        let (event, part) = match self.written_beat() {
            Some(beat) => (Some(beat.events.start), None),
            None => (self.head().event.filter(|_| !self.playback().playing), self.part()),
        };
        let note =
            event.and_then(|event| self.show().run.record.events.get(event as usize)?.note());
        part.filter(|_| self.shows_slide()).and_then(|part| part.explains).or(match note {
            Some(Testimony::Keep { .. } | Testimony::Ask { ask: Ask::Release, .. }) => {
                Some(Detail::Value)
            }
            Some(Testimony::Count(..)) => Some(Detail::Validity),
            _ => None,
        })
    }

    /// Whether the cluster should show all details: after a step, in the workbench, or in a task.
    fn wants_details(&self) -> bool {
        self.stage.stepped() || self.workbench.is_open() || self.story.level().is_some()
    }

    /// Whether a first story leaves out the protocol's details. A step or a press on a folded row shows them.
    pub(super) fn hides_protocol(&self) -> bool {
        self.stage.hidden.protocol && !self.stage.stepped() && self.stage.this_run.opened.is_empty()
    }

    pub(super) fn hides_deadlines(&self) -> bool {
        self.hides_protocol() || self.withholds_validity()
    }

    /// Whether a lesson has yet to explain the validity time.
    fn withholds_validity(&self) -> bool {
        self.shows_slide() && self.has_explained(Detail::Validity) == Some(false)
    }

    /// What the page asks of the cluster now.
    pub fn cluster_options(&self) -> Options {
        // Programming problems and quizzes always need all of the cluster's details.
        self.options_for_cluster(self.has_story() && !self.lesson().is_quiz())
    }

    /// The same while the learner follows the story, and has not asked for all controls.
    pub fn guided_cluster_options(&self) -> Options {
        let is_at_rest = !self.playback().playing && !self.stage.stepped() && self.is_at_slide();
        let rests_at = self.head().event.filter(|_| is_at_rest);
        let rests_at = rests_at.map(|event| (EventId(event), self.slide_text()));
        Options { controls: Controls::Hidden, rests_at, ..self.cluster_options() }
    }

    /// The nodes among which a goal asks the learner to choose.
    fn targets_of_goal(&self) -> Vec<ProcId> {
        let asks = self.has_goal()
            && self.shows_slide()
            && !self.playback().playing
            && self.number_of_goal().is_none()
            && !self.deed_is_done();
        asks.then(|| self.deed_target()).flatten().map_or_else(Vec::new, |target| target.row)
    }

    /// The options for drawing the cluster. With `hides_details`, lock values and validity sums are
    /// hidden unless they are being explained or `wants_details` is true.
    pub fn options_for_cluster(&self, hides_details: bool) -> Options {
        let mark = self.part().filter(|_| self.shows_slide()).and_then(|part| part.mark.as_deref());
        let (explains, is_plain) =
            (self.explained_detail(), hides_details && !self.wants_details());
        // Buttons for faults would compete with the answers.
        let is_asking = self.lesson().is_quiz()
            && matches!(self.slide().content, Content::Question(_))
            && !self.workbench.is_open();
        Options {
            hides_commands: self.hides_protocol(),
            hides_values: self.hides_protocol() || is_plain && explains != Some(Detail::Value),
            hides_sums: is_plain && explains != Some(Detail::Validity),
            subjects: self.written_beat().map(|beat| beat.subjects.clone()).unwrap_or_default(),
            tokens: self.shows_tokens(),
            // A lesson that was written for the history shows in the cluster what it shows there.
            random_values: self.has_explained(Detail::Value).unwrap_or(
                self.lesson().is_quiz()
                    || self.lesson().picture == PictureKind::History && self.shows_tokens(),
            ),
            hides_deadlines: self.withholds_validity(),
            more_faults: !self.page.is_presenting(),
            is_only_shown: is_asking || self.is_too_late(),
            marked: mark.and_then(|id| self.show().run.names().find(id)),
            invited: self.invited(),
            targets: self.targets_of_goal(),
            clocks: self.shows_clocks(),
            ..Options::default()
        }
    }
}
