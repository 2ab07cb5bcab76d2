//! The pictures that can fill the stage, and the choice among them.

use crate::strings;

/// What fills the stage.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum View {
    /// The cluster alone.
    Cluster,
    /// The sequence diagram alone.
    Diagram,
    /// Those two side by side.
    Both,
    /// The timing diagram.
    Timing,
    /// The algorithm's steps, because a phone has no room for them beside a picture.
    Steps,
}

impl View {
    /// The picture that is in front, or would be if the stage had room for only one. The cluster
    /// stands behind the timing diagram, because its playback speed suits both.
    #[must_use]
    pub const fn front(self) -> View {
        if matches!(self, View::Diagram) { View::Diagram } else { View::Cluster }
    }

    /// The picture that the key `V` switches to.
    #[must_use]
    pub const fn other(self) -> View {
        if matches!(self, View::Diagram) { View::Cluster } else { View::Diagram }
    }

    /// The announcement after a switch to this picture.
    pub(crate) fn announcement(self) -> &'static str {
        if self == View::Diagram { strings::SHOWS_DIAGRAM } else { strings::SHOWS_CLUSTER }
    }
}

/// Which picture the stage shows, if it has the room.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum PictureChoice {
    /// This picture is in front. Where a lesson usually shows both pictures, the other is beside it.
    Front(View),
    /// The learner has pressed this picture's tab.
    Tab(View),
}

/// The values of a link's `view`.
const WORDS: [(PictureChoice, &str); 6] = [
    (PictureChoice::Front(View::Cluster), "cluster"),
    (PictureChoice::Front(View::Diagram), "diagram"),
    (PictureChoice::Tab(View::Cluster), "only-cluster"),
    (PictureChoice::Tab(View::Diagram), "only-diagram"),
    (PictureChoice::Tab(View::Both), "both"),
    (PictureChoice::Tab(View::Timing), "timing"),
];

impl PictureChoice {
    /// The chosen picture.
    pub const fn view(self) -> View {
        let (PictureChoice::Front(view) | PictureChoice::Tab(view)) = self;
        view
    }

    /// The choice that a link's `view` names.
    pub(crate) fn named(word: &str) -> Option<PictureChoice> {
        WORDS.into_iter().find(|(_, known)| *known == word).map(|(choice, _)| choice)
    }

    /// The value of a link's `view`, if links can record this choice.
    pub(crate) fn word(self) -> Option<&'static str> {
        WORDS.into_iter().find(|(choice, _)| *choice == self).map(|(_, word)| word)
    }
}
