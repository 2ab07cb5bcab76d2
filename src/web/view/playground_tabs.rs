//! The plays of the playground's tabs. Each keeps its own, so that a look at another tab loses nothing.

use std::rc::Rc;

use lockscope_core::sim::Micros;
use lockscope_playground::{Mode, Play, Playground, Press, system_of};
use lockscope_state::Action;
use lockscope_state::action::{PlaybackAction, StageAction};
use lockscope_state::stage::{Size, View};
use web_sys::Element;
use yew::prelude::*;

use crate::browser::dispatch::Shared;
use crate::browser::lessons::{has_system, load_system};
use crate::browser::{self, pending};

#[derive(Clone, Default)]
pub struct Tabs {
    /// The newest edition.
    pub file: Option<Rc<Playground>>,
    plays: Vec<Option<Play>>,
    pub shown: usize,
    pub wanted: Option<TabDownload>,
    /// How many plays were opened from a URL. Such a play already has a history entry.
    pub links_opened: u32,
}

/// What the playground's stage and panel are drawn from.
#[derive(Clone, Properties, PartialEq)]
pub struct StageProps {
    pub host: Element,
    pub tabs: Shared<Tabs>,
    pub change: UseReducerDispatcher<Tabs>,
}

/// The download of the system of a tab that the learner has pressed.
#[derive(Clone, Copy, PartialEq)]
pub enum TabDownload {
    UnderWay { tab: usize },
    Failed,
}

/// What a tab shows when it opens.
pub enum Content {
    /// The play that the learner left there, or else the tab's first story.
    Kept,
    /// The tab's run with the pause of the tab that the learner comes from.
    SamePause,
    /// The play that the page's address leads to.
    Opened(Play),
}

pub enum Change {
    Wanted(TabDownload),
    Show(Rc<Playground>, usize, Content),
    /// A tab's system has arrived. The learner may want another tab by now.
    Loaded(Rc<Playground>, usize, Content),
    Scenario(String),
    Stage(Action),
    Press(Press, Micros),
}

impl Tabs {
    pub fn play(&self) -> Option<&Play> {
        self.plays.get(self.shown)?.as_ref()
    }

    /// The diagram's box stays as it is, so it will not report its size to a new play. The speed stays too.
    fn sized(&self, play: Play) -> Play {
        let Some(shown) = self.play() else { return play };
        let Size { width, height, .. } = shown.state.stage.size();
        let play = match shown.state.stage.has_room_for_both() {
            Some(has_room) => play.after(Action::Stage(StageAction::RoomForBoth(has_room))),
            None => play,
        };
        play.after(Action::Stage(StageAction::Resize { width, height }))
            .after(Action::Playback(PlaybackAction::Speed(shown.state.playback().speed)))
    }

    fn in_scenario(&self, name: &str) -> Option<Play> {
        let (file, play) = (self.file.as_ref()?, self.play()?);
        let next = match play.state.lesson().edition == file.lesson.edition {
            true => play.in_scenario(name)?,
            false => self.sized(Play::open(file, self.shown, play.mode)?).in_scenario(name)?,
        };
        if next.state.stage.view() == View::Timing {
            return Some(next);
        }
        // The picture with the scenario's buttons must be in sight.
        let has_both = browser::document()?.query_selector(".has-both").ok()?.is_some();
        let view = if next.needs_diagram() && !has_both { View::Diagram } else { View::Cluster };
        Some(next.after(Action::Stage(StageAction::Front(view))))
    }

    /// The play with which a tab opens. Free play goes on from one tab to the next.
    fn play_for(&self, file: &Rc<Playground>, tab: usize, content: Content) -> Option<Play> {
        let mode = self.play().map_or(Mode::Story, |play| play.mode.for_new_story());
        let kept = || match self.plays.get(tab).and_then(Option::as_ref) {
            Some(kept) if kept.is_free() => Some(kept.clone()),
            Some(kept) => Some(kept.in_mode(mode)),
            None => Play::open(file, tab, mode),
        };
        Some(self.sized(match content {
            Content::Kept => kept()?,
            Content::SamePause => kept()?.with_pause_of(self.play()?)?,
            Content::Opened(play) => play,
        }))
    }
}

impl Reducible for Tabs {
    type Action = Change;

    fn reduce(self: Rc<Self>, change: Change) -> Rc<Self> {
        let mut next = (*self).clone();
        let play = match change {
            Change::Wanted(download) => {
                return Rc::new(Tabs { wanted: Some(download), ..next });
            }
            Change::Loaded(file, tab, content)
                if self.wanted == Some(TabDownload::UnderWay { tab }) =>
            {
                return self.reduce(Change::Show(file, tab, content));
            }
            Change::Loaded(..) => return self,
            Change::Show(file, tab, content) => {
                next.plays.resize(file.lesson.variants.len().max(tab + 1), None);
                next.links_opened += u32::from(matches!(content, Content::Opened(_)));
                let play = self.play_for(&file, tab, content);
                (next.file, next.shown, next.wanted) = (Some(file), tab, None);
                play
            }
            Change::Scenario(name) => self.in_scenario(&name).or_else(|| self.play().cloned()),
            Change::Stage(action) => self.play().map(|play| play.after(action)),
            Change::Press(press, now) => self.play().map(|play| play.press(press, now)),
        };
        next.wanted.take_if(|download| *download == TabDownload::Failed);
        if let Some(place) = next.plays.get_mut(next.shown) {
            *place = play;
        }
        Rc::new(next)
    }
}

/// Shows a tab, or first loads its system.
pub fn open_tab(
    tab: usize,
    file: Rc<Playground>,
    content: Content,
    to: UseReducerDispatcher<Tabs>,
) {
    if has_system(system_of(&file.lesson, tab)) {
        return to.dispatch(Change::Show(file, tab, content));
    }
    to.dispatch(Change::Wanted(TabDownload::UnderWay { tab }));
    pending::spawn("system", async move {
        to.dispatch(match load_system(system_of(&file.lesson, tab)).await {
            Ok(_) => Change::Loaded(file, tab, content),
            Err(_) => Change::Wanted(TabDownload::Failed),
        });
    });
}
