//! Chooses the stage's picture: the cluster, the history, or both.

use std::rc::Rc;

use lockscope_cluster::{Cluster, Moment, Options};
use lockscope_lesson::{Beat, PictureKind};

use super::State;
use super::model::View;
use super::playhead::Playhead;
use super::script::{Content, Slide, plain_text};

impl Playhead {
    /// The same position for the cluster.
    #[doc(hidden)]
    pub fn moment(self) -> Moment {
        Moment { event: self.event, at: self.at }
    }
}

impl State {
    /// The part on screen, or the one that the learner's own run has replaced.
    fn part(&self) -> Option<&Beat> {
        let Content::Part(beat) = self.slide().content else { return None };
        Some(&self.lesson.beats[beat])
    }

    /// The picture that the lesson asks for here.
    pub(super) fn lessons_view(&self) -> View {
        let named = self.part().and_then(|part| part.picture);
        match named.unwrap_or(self.lesson.picture) {
            PictureKind::Cluster if !self.shows_full_picture() => View::Cluster,
            PictureKind::Cluster | PictureKind::History => View::Diagram,
        }
    }

    pub(super) fn choose_picture(&mut self, view: View) {
        self.selection.view = view;
        self.done(view.announcement());
    }

    /// The learner's choice lasts until the lesson asks for another picture.
    pub(super) fn update_view(&mut self, before: &State) {
        if self.lessons_view() != before.lessons_view() && self.selection.perspective.is_none() {
            self.selection.view = self.lessons_view();
        }
    }

    /// The cluster, while it is the picture in front.
    #[doc(hidden)]
    pub fn cluster(&self) -> Option<Rc<Cluster>> {
        (self.selection.view == View::Cluster).then(|| self.show.cluster())
    }

    /// Whether the history stands beside the cluster, where there is room. It joins at a harm or a
    /// rejection, because it keeps cause and effect on screen.
    #[doc(hidden)]
    pub fn shows_both_pictures(&self) -> bool {
        let is_free = self.lessons_view() == View::Cluster
            && self.part().is_none_or(|part| part.picture.is_none())
            && !self.presenter.present;
        let has_outcome = |cluster: Rc<Cluster>| {
            cluster.outcomes().first().is_some_and(|first| Some(*first) <= self.head.event)
        };
        // The history has a field for the pause, which must not go when its number ends the harm.
        let is_retimed = || self.at_end() && self.has_own_numbers();
        is_free && self.cluster().is_some_and(|cluster| has_outcome(cluster) || is_retimed())
    }

    /// Whether the first part that speaks of a client's validity time is still to come.
    fn explains_validity_later(&self) -> bool {
        let explains = |slide: &Slide| matches!(slide.content, Content::Part(beat) if plain_text(&self.lesson.beats[beat].blocks).contains("validity time"));
        let mut story = self.story.script.slides[..self.story.script.end].iter();
        self.show.run.names().deployment.is_independent()
            && story.position(explains) > Some(self.story.slide)
    }

    /// What the page asks of the cluster now.
    #[doc(hidden)]
    pub fn cluster_options(&self) -> Options {
        let mark = self.part().filter(|_| self.shows_slide()).and_then(|part| part.mark.as_deref());
        Options {
            tokens: self.shows_tokens(),
            hides_deadlines: self.shows_slide() && self.explains_validity_later(),
            menus: !self.presenter.present,
            marked: mark.and_then(|id| self.show.run.names().find(id)),
            invited: self.invited(),
            is_moving: self.playback.playing,
            ..Options::default()
        }
    }
}
