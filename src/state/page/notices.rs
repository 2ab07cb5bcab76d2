//! Notices, announcements and dialogs.

use super::announcer::Announcement;
use crate::State;
use crate::action::PageAction;

impl State {
    pub(crate) fn reduce_page(&mut self, action: PageAction) {
        match action {
            PageAction::Notice(words) => self.notify(words),
            PageAction::HideNotice => self.page.notice = None,
            PageAction::HideLinkNotes => self.page.link_notes.clear(),
            PageAction::Dialog(dialog) => {
                // The run must not go on behind a dialog.
                if dialog.is_some() {
                    self.player().stop();
                }
                self.page.dialog = dialog;
            }
        }
    }

    /// Shows and announces a notice.
    pub(crate) fn notify(&mut self, words: &'static str) {
        self.page.notice = Some(words);
        self.done(words.into());
    }

    pub(crate) fn say(&mut self, announcement: Announcement) {
        self.page.spoken = (self.page.spoken.0 + 1, announcement);
    }

    /// Announces a completed action.
    pub(crate) fn done(&mut self, words: String) {
        self.say(Announcement::Done(words));
    }
}
