//! The page around the run: its size, the workbench switch and notices.

use super::State;
use super::action::{PageAction, PlaybackAction};
use super::model::{Panel, Tab};
use super::script::Content;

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

    /// Whether this slide or the next shows something whose code loads with the workbench: a sweep,
    /// a debate's table, or the result of a quiz.
    pub fn is_near_a_tool(&self) -> bool {
        let slides = self.story.script.slides.iter().skip(self.story.slide).take(2);
        self.shown_sweep().is_some()
            || slides.into_iter().any(|slide| match slide.content {
                Content::Part(beat) => {
                    self.lesson.sweep_of(&self.lesson.beats[beat]).is_some()
                        || self.ends_debate(beat)
                }
                Content::End => self.lesson.is_quiz(),
                _ => false,
            })
    }

    /// Opens the workbench at a tab.
    pub(super) fn open_tab(&mut self, tab: Tab) {
        self.tools.tab = tab;
        if !self.workbench {
            self.reduce_page(PageAction::Workbench(true));
        }
    }
}
