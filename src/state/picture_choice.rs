//! The learner's choice among the tabs above the pictures, and how a link records it.

use std::rc::Rc;

use lockscope_core::run::Link;

use super::action::SelectAction;
use super::model::View;
use super::page_state::Shown;
use super::{Action, State, TimingChange};

/// The values of a link's `view` that say more than which picture is in front.
const WORDS: [(Shown, &str); 4] = [
    (Shown::Cluster, "only-cluster"),
    (Shown::Diagram, "only-diagram"),
    (Shown::Both, "both"),
    (Shown::Timing, "timing"),
];

impl Shown {
    /// The choice that a lesson's route records. `Destination` is released, so it cannot hold that.
    pub fn in_route(route: &str) -> Option<Shown> {
        Shown::named(&Link::read(route.strip_prefix('#').unwrap_or(route))?.link.view?)
    }

    pub(crate) fn named(word: &str) -> Option<Shown> {
        WORDS.into_iter().find(|(_, known)| *known == word).map(|(shown, _)| shown)
    }

    /// The picture that is in front, or would be if the stage had room for only one.
    pub(crate) fn front(self) -> View {
        if self == Shown::Diagram { View::Diagram } else { View::Cluster }
    }

    fn only(view: View) -> Shown {
        if view == View::Diagram { Shown::Diagram } else { Shown::Cluster }
    }
}

impl State {
    /// Returns a copy of the state after a press on one of the tabs above the pictures.
    #[must_use]
    pub fn with_picture(&self, choice: Shown) -> State {
        if choice == Shown::Timing {
            return self.with_timing(TimingChange::Show);
        }
        let select = Action::Select(SelectAction::View(choice.front()));
        let mut next =
            self.reduce(self.clone(), select, &mut |next, _| next.choose_picture(choice.front()));
        Rc::make_mut(&mut next.show).page.chosen_picture = Some(choice);
        next
    }

    /// The learner's choice, unless the lesson has brought another picture to the front since.
    pub fn chosen_picture(&self) -> Option<Shown> {
        if self.timing().is_shown && self.offers_timing() {
            return Some(Shown::Timing);
        }
        self.show.page.chosen_picture.filter(|choice| choice.front() == self.selection.view)
    }

    /// What fills the stage. `extra` is `Both` or `Steps`, if the window offers one of them.
    pub fn shown_picture(&self, extra: Option<Shown>) -> Shown {
        let usual = || self.shows_both_pictures().then_some(Shown::Both);
        let wanted = self.chosen_picture().or_else(usual);
        let fits = |wanted: &Shown| *wanted == Shown::Timing || Some(*wanted) == extra;
        wanted.filter(fits).unwrap_or(Shown::only(self.selection.view))
    }

    /// The value of a link's `view`, if the page would otherwise open on another picture.
    pub fn picture_word(&self) -> Option<&'static str> {
        let is_usual_front = self.selection.view == self.lessons_view();
        let needs_word = |choice: &Shown| match choice {
            Shown::Timing => !self.asks_for_timing(),
            Shown::Both => self.asks_for_timing() || !self.shows_both_pictures(),
            Shown::Cluster | Shown::Diagram | Shown::Steps => is_usual_front,
        };
        let choice = self.chosen_picture().filter(needs_word);
        let word = WORDS.into_iter().find(|(shown, _)| Some(*shown) == choice);
        word.map(|(_, word)| word).or((!is_usual_front).then(|| self.selection.view.word()))
    }
}
