//! Finds a lesson's explanation for a run that a learner produced.

use lockscope_core::run::Run;

use super::assertion::is_true;
use super::model::Lesson;
use super::variant::Variant;

/// The first variant whose `shows` text also describes `run`. `start` is the index of the variant
/// that the learner started from.
///
/// A variant's assertions prove its `shows` text. So the text is also true of any other run that
/// has the same setup, apart from edits, and passes all those assertions.
pub fn explanation<'l>(lesson: &'l Lesson, start: usize, run: &Run) -> Option<&'l Variant> {
    lesson.variants.iter().find(|variant| {
        variant.shows.is_some()
            && variant.same_scene(&lesson.variants[start])
            && variant.expect.iter().all(|line| is_true(line, run))
    })
}
