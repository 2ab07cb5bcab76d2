//! Opens and closes the workbench, and chooses its tab.

use super::{Panel, Tab};
use crate::State;
use crate::action::WorkbenchAction;
use crate::story::script::Content;

impl State {
    pub(crate) fn reduce_workbench(&mut self, action: WorkbenchAction) {
        let workbench = &mut self.workbench;
        match action {
            WorkbenchAction::Open(is_open) => workbench.is_open = is_open,
            WorkbenchAction::LoadEnded | WorkbenchAction::Explain => {}
            WorkbenchAction::EveryMessage(is_on) => workbench.every_message = is_on,
            WorkbenchAction::Tab(tab) => self.open_tab(tab),
            WorkbenchAction::Panel(panel) => {
                workbench.focus = (workbench.focus.0 + 1, Some(panel));
                match panel {
                    Panel::Log | Panel::Program | Panel::Knows => self.open_tab(Tab::Inspect),
                    Panel::Length => self.open_tab(Tab::Change),
                    Panel::Diagram => {}
                }
            }
        }
    }

    /// Opens the workbench at a tab.
    pub(super) fn open_tab(&mut self, tab: Tab) {
        self.workbench.tab = tab;
        self.workbench.is_open = true;
    }

    /// Announces a change of the run, and shows the same words in the workbench.
    pub(crate) fn report(&mut self, words: String) {
        self.workbench.report = Some((self.run_key().id(), words.clone()));
        self.done(words);
    }

    /// Whether the workbench is on screen.
    pub fn shows_tools(&self) -> bool {
        self.workbench.is_open() && !self.page.is_presenting()
    }

    /// Whether the sequence diagram is the dense one with every message.
    pub fn shows_full_picture(&self) -> bool {
        self.shows_tools() && self.workbench.every_message
    }

    /// Whether this slide or the next shows something whose code loads with the workbench: a sweep,
    /// a debate's table, or the result of a quiz.
    pub fn is_near_a_tool(&self) -> bool {
        let slides = self.story.script().slides.iter().skip(self.story.slide()).take(2);
        self.shown_sweep().is_some()
            || slides.into_iter().any(|slide| match slide.content {
                Content::Part(beat) => {
                    self.lesson().sweep_of(&self.lesson().beats[beat]).is_some()
                        || self.ends_debate(beat)
                }
                Content::End => self.lesson().is_quiz(),
                _ => false,
            })
    }
}
