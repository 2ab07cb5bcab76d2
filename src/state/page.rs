//! The page around the run: its size, the workbench switch and notices.

use super::State;
use super::action::{PageAction, PlaybackAction};
use super::model::{Panel, Tab};

impl State {
    pub(super) fn reduce_page(&mut self, action: PageAction) {
        match action {
            PageAction::Resize { width, height } => self.stage.resize(width, height),
            PageAction::Notice(words) => {
                self.notices.notice = Some(words);
                self.done(words.into());
            }
            PageAction::HideNotice => self.notices.notice = None,
            PageAction::HideLinkNotes => self.notices.notes.clear(),
            PageAction::Workbench(open) => self.workbench = open,
            PageAction::WorkbenchLoadEnded | PageAction::Explain => {}
            PageAction::EveryMessage(is_on) => self.tools.every_message = is_on,
            PageAction::Tab(tab) => self.open_tab(tab),
            PageAction::Panel(panel) => {
                match panel {
                    Panel::Log | Panel::Program | Panel::Knows => self.open_tab(Tab::Inspect),
                    Panel::Length => self.open_tab(Tab::Change),
                    Panel::Diagram => {}
                }
                self.tools.focus = (self.tools.focus.0 + 1, Some(panel));
            }
            PageAction::Dialog(dialog) => {
                // The run must not go on behind a dialog.
                if dialog.is_some() && self.playback.playing {
                    self.reduce_playback(PlaybackAction::Pause);
                }
                self.dialog = dialog;
            }
        }
    }

    /// Opens the workbench at a tab.
    pub(super) fn open_tab(&mut self, tab: Tab) {
        self.tools.tab = tab;
        if !self.workbench {
            self.reduce_page(PageAction::Workbench(true));
        }
    }
}
