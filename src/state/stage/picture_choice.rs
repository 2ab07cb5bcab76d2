//! Which picture fills the stage: the learner's choice, the lesson's, and the room that there is.

use super::{PictureChoice, Size, View};
use crate::State;
use crate::action::{StageAction, WorkbenchAction};

impl Size {
    /// On a phone the stage's height changes with the words above it, so the diagram keeps its rows
    /// unless the change is large.
    fn resize(&mut self, width: i32, height: i32) {
        if width != self.width || (height - self.layout_height).abs() > self.layout_height / 3 {
            self.layout_height = height;
        }
        (self.width, self.height) = (width, height);
    }
}

impl State {
    pub(crate) fn reduce_stage(&mut self, action: StageAction) {
        match action {
            StageAction::Resize { width, height } => self.stage.size.resize(width, height),
            StageAction::RoomForBoth(has_room) => self.stage.has_room_for_both = Some(has_room),
            StageAction::Tab(view) => self.choose_picture(PictureChoice::Tab(view)),
            StageAction::Front(view) => self.choose_picture(PictureChoice::Front(view)),
            StageAction::Timing(change) => self.reduce_timing(change),
            StageAction::Explore(true) => {}
            // The controls that lead back from another picture are about to go.
            StageAction::Explore(false) => {
                self.reduce_workbench(WorkbenchAction::Open(false));
                self.open_picture(None);
            }
        }
    }

    /// Shows and announces a picture.
    pub(crate) fn choose_picture(&mut self, choice: PictureChoice) {
        match choice {
            PictureChoice::Front(view) => self.bring_to_front(view),
            PictureChoice::Tab(_) => self.stage.picture = choice,
        }
        self.done(choice.view().announcement().into());
    }

    /// Brings a picture to the front. The learner's tab stays if it already has that picture there.
    pub(crate) fn bring_to_front(&mut self, view: View) {
        let stays = matches!(self.stage.picture, PictureChoice::Tab(tab) if tab != View::Timing && tab.front() == view);
        if !stays {
            self.stage.picture = PictureChoice::Front(view);
        }
    }

    /// Shows the picture that a link names, or else the lesson's.
    pub(crate) fn open_picture(&mut self, linked: Option<PictureChoice>) {
        self.stage.picture = linked.unwrap_or(PictureChoice::Front(self.lessons_view()));
    }

    /// The learner's choice lasts until the lesson asks for another picture.
    pub(crate) fn update_view(&mut self, before: &State) {
        let asks_anew = self.lessons_view() != before.lessons_view()
            || self.story.level() != before.story.level()
            || self.shows_full_picture() != before.shows_full_picture();
        if asks_anew && self.workbench.selection().perspective.is_none() {
            self.bring_to_front(self.lessons_view());
        }
    }

    /// The tab that the learner has pressed, or the timing diagram if the lesson shows it.
    pub fn chosen_tab(&self) -> Option<View> {
        match self.stage.picture {
            choice if choice.view() == View::Timing => self.offers_timing().then_some(View::Timing),
            PictureChoice::Tab(view) => Some(view),
            PictureChoice::Front(_) => None,
        }
    }

    /// What fills the stage. `extra` is `Both` or `Steps`, if the window offers one of them.
    pub fn shown_picture(&self, extra: Option<View>) -> View {
        let usual = || self.shows_both_pictures().then_some(View::Both);
        let fits = |wanted: &View| *wanted == View::Timing || Some(*wanted) == extra;
        self.chosen_tab().or_else(usual).filter(fits).unwrap_or(self.stage.front())
    }

    /// Whether the sequence diagram is known not to be beside the cluster.
    pub(super) fn lacks_diagram_beside(&self) -> bool {
        self.stage.has_room_for_both.is_some_and(|has_room| {
            !(has_room
                && self.can_show_both_pictures()
                && self.shown_picture(Some(View::Both)) == View::Both)
        })
    }

    /// The value of a link's `view`, if the page would otherwise open on another picture.
    pub fn picture_word(&self) -> Option<&'static str> {
        let is_usual_front = self.stage.front() == self.lessons_view().front();
        let needs_word = |tab: &View| match tab {
            View::Timing => !self.asks_for_timing(),
            View::Both => self.asks_for_timing() || !self.shows_both_pictures(),
            View::Cluster | View::Diagram | View::Steps => is_usual_front,
        };
        let tab =
            self.chosen_tab().filter(needs_word).and_then(|tab| PictureChoice::Tab(tab).word());
        tab.or(PictureChoice::Front(self.stage.front()).word().filter(|_| !is_usual_front))
    }

    /// A copy without the workbench, whose stage has this size and shows only this picture.
    pub(crate) fn on_paper(&self, width: i32, height: i32, view: View) -> State {
        let mut copy = self.clone();
        copy.workbench.close();
        copy.stage.size = Size { width, height, layout_height: height };
        copy.stage.picture = PictureChoice::Front(view);
        copy.stage.this_run.stepped = false;
        copy
    }
}
