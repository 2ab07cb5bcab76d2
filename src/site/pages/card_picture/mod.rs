//! The picture on a lesson's card. Each is drawn from one of the lesson's runs.

mod canvas;
mod subjects;

use lockscope_core::judge::Testimony;
use lockscope_core::run::Run;
use lockscope_diagram::timing;
use lockscope_lesson::{BASE, Lesson};
use lockscope_narrate::{SharedTerms, StoryTerms};
use serde::Deserialize;

pub(super) use canvas::{HEIGHT, WIDTH};

/// What a course wants to see on a lesson's card.
#[derive(Clone, Default, Debug, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub(crate) struct CardPicture {
    shows: Subject,
    variant: Option<String>,
    /// The lesson's word for an entry of a queue.
    entry: Option<String>,
}

#[derive(Clone, Copy, Default, Debug, Deserialize)]
#[serde(rename_all = "lowercase")]
enum Subject {
    #[default]
    Timeline,
    Tokens,
    Commands,
    Queue,
    Quorum,
    Versions,
}

/// The picture's path in the site.
pub fn card_picture_file(lesson: &Lesson) -> String {
    format!("cards/{}.svg", lesson.id)
}

impl CardPicture {
    /// The SVG file. A run that lacks the subject, such as a queue, gets its timing diagram.
    pub(crate) fn draw(&self, lesson: &Lesson) -> String {
        let Some(run) = self.run(lesson) else { return canvas::svg([]) };
        // A card takes the lesson's formats, but has no room for its extra lanes.
        let values = lesson.story_terms.get().map(|terms| terms.values.clone()).unwrap_or_default();
        SharedTerms::from(StoryTerms { values, ..StoryTerms::default() }).attach_to(&run);
        self.subject_in(&run).unwrap_or_else(|| timing::card_svg(&run))
    }

    /// Whether the lesson's run has the subject.
    pub(crate) fn fits(&self, lesson: &Lesson) -> bool {
        matches!(self.shows, Subject::Timeline)
            || self.run(lesson).is_some_and(|run| self.subject_in(&run).is_some())
    }

    fn run(&self, lesson: &Lesson) -> Option<Run> {
        let chosen = self.variant.as_ref().and_then(|variant| run_of(lesson, variant));
        chosen.or_else(|| telling_run(lesson))
    }

    fn subject_in(&self, run: &Run) -> Option<String> {
        let marks = match self.shows {
            Subject::Timeline => None,
            Subject::Tokens => subjects::tokens(run),
            Subject::Commands => subjects::commands(run),
            Subject::Queue => subjects::queue(run, self.entry.as_deref().unwrap_or("entry")),
            Subject::Quorum => subjects::quorum(run),
            Subject::Versions => subjects::versions(run),
        };
        marks.map(canvas::svg)
    }
}

fn run_of(lesson: &Lesson, variant: &str) -> Option<Run> {
    lesson.compile(variant, &[]).ok().map(Run::of)
}

/// The story's last run in which the storage gets two writes, or else the lesson's first run.
fn telling_run(lesson: &Lesson) -> Option<Run> {
    let is_telling = |run: &Run| {
        let notes = run.record.events.iter().filter_map(|event| event.note());
        notes.filter(|note| matches!(note, Testimony::Write(..))).count() > 1
    };
    let mut variants = Vec::from_iter(lesson.story().iter().map(|beat| beat.variant.as_str()));
    variants.dedup();
    let mut runs = variants.into_iter().rev().filter_map(|variant| run_of(lesson, variant));
    runs.find(is_telling).or_else(|| run_of(lesson, BASE))
}

#[cfg(test)]
mod tests {
    use crate::folder::Folder;
    use crate::{lessons, material};

    /// A changed run could silently turn a subject into a timing diagram.
    #[test]
    fn each_picture_of_the_core_shows_its_subject() {
        let folder = Folder::Disk(concat!(env!("CARGO_MANIFEST_DIR"), "/../../lessons").into());
        let (course, lessons) =
            (material::course(&folder).unwrap(), lessons::read(&folder).unwrap());
        for (id, words) in [
            ("lease-expiration", " lock expires<"),
            ("fencing-tokens", ">token 41<"),
            ("one-redis", " NX PX 10000<"),
            ("zookeeper-recipe", ">watch<"),
            ("redlock", ">3 of 5 agree<"),
            ("ask-the-resource", ">WHERE version = 0<"),
        ] {
            let editions = lessons.iter().filter(|lesson| lesson.id == id);
            let newest = editions.max_by_key(|lesson| lesson.edition).unwrap();
            assert!(course.picture_of(id).draw(newest).contains(words), "{id}");
        }
    }
}
