//! How much the playground guides the learner, and which controls it offers them.

/// The stage of a visit to the start page.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Mode {
    /// A tab's first story, with only the controls that it needs.
    Story,
    /// Free play, in which a scenario still stops and explains as long as the learner follows it.
    StoryWithControls,
    /// Free play after the learner has chosen to leave the story.
    Unguided,
    /// The stop after the first stories, which compares the tabs' locks.
    Comparison,
}

impl Mode {
    /// Whether all controls are offered.
    pub fn is_free(self) -> bool {
        matches!(self, Mode::StoryWithControls | Mode::Unguided)
    }

    /// The mode in which a story begins, for a learner who comes from this one.
    #[must_use]
    pub fn for_new_story(self) -> Mode {
        if self.is_free() { Mode::StoryWithControls } else { Mode::Story }
    }
}
