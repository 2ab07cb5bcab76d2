//! Finds the words that a lesson has for a run that a learner has made.

use lockscope_core::run::Run;

use super::assertion::Assertion;
use super::model::Lesson;
use super::position::SourceText;
use super::variant::Variant;

/// The first variant whose `shows` is true of `run`, which began as the variant with the index `start`.
///
/// A variant's assertions prove its `shows`. So that text also describes any other run of the same
/// scene that passes all of them.
pub fn explanation<'l>(lesson: &'l Lesson, start: usize, run: &Run) -> Option<&'l Variant> {
    let passes = |line: &SourceText| {
        Assertion::parse(&line.text, run.names()).is_ok_and(|claim| claim.test(run).is_ok())
    };
    lesson.variants.iter().find(|variant| {
        variant.shows.is_some()
            && variant.same_scene(&lesson.variants[start])
            && variant.expect.iter().all(passes)
    })
}
