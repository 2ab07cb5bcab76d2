//! The page around the run: its size, the workbench switch and notices.

use std::rc::Rc;

use super::State;
use super::action::PageAction;
use super::shown_run::picture;

impl State {
    pub(super) fn reduce_page(&mut self, action: PageAction) {
        match action {
            PageAction::Width(width) => {
                let mut show = (*self.show).clone();
                show.picture = Rc::new(picture(&show.run, width));
                self.show = Rc::new(show);
                self.playback.jumps += 1;
            }
            PageAction::Notice(words) => {
                self.notices.notice = Some(words);
                self.done(words.into());
            }
            PageAction::HideNotice => self.notices.notice = None,
            PageAction::HideLinkNotes => self.notices.notes.clear(),
            PageAction::Workbench(open) => self.workbench = open,
        }
    }
}
