//! Enters and leaves the class view. It is the story view, larger, and each part waits for the teacher.

use crate::State;
use crate::action::PresentAction;

impl State {
    pub(crate) fn reduce_present(&mut self, action: PresentAction) {
        match action {
            PresentAction::Enter => {
                self.page.is_presenting = true;
                self.workbench.put_away();
            }
            PresentAction::Leave => self.page.is_presenting = false,
            PresentAction::Blank(blank) => self.page.is_blank = blank,
        }
        self.player().stop();
    }
}
