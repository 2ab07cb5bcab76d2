//! Enters and leaves the class view. It is the story view, larger, and each part waits for the teacher.

use super::State;
use super::action::PresentAction;
use super::model::Selection;

impl State {
    pub(super) fn reduce_present(&mut self, action: PresentAction) {
        match action {
            PresentAction::Enter => {
                self.presenter.present = true;
                self.workbench = false;
                self.selection = Selection { view: self.selection.view, ..Selection::default() };
            }
            PresentAction::Leave => self.presenter.present = false,
            PresentAction::Blank(blank) => self.presenter.blank = blank,
        }
        self.player().stop();
    }
}
