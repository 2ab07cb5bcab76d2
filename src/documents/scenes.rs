//! Divides a lesson's beats into scenes, and simulates and lays out their runs.

use std::rc::Rc;

use lockscope_core::run::Run;
use lockscope_diagram::{Picture, StoryLayout, layout_story};
use lockscope_lesson::{BASE, Beat, Lesson, Variant, anchor};

use super::film_strip::{Frame, WIDTH};

/// The height that sets the distance between a picture's rows.
const HEIGHT: i32 = 480;

/// A run shown on the hand-out.
#[derive(Clone, Debug)]
pub struct PrintedRun<'l> {
    /// The heading.
    pub title: String,
    /// The run.
    pub run: &'l Run,
    /// The run's diagram, [`WIDTH`] wide.
    pub picture: &'l Picture,
    /// The run's key moments.
    pub frames: Vec<Frame<'l>>,
    /// How many decisions have no frame.
    pub left: usize,
}

/// The runs and pictures of the base and of each variant that has a beat or a prediction. Both are
/// indexed by variant.
pub struct Scenes<'l> {
    lesson: &'l Lesson,
    /// The run of each variant that is drawn.
    pub runs: Vec<Option<Rc<Run>>>,
    /// The picture of each variant.
    pub pictures: Vec<Picture>,
}

impl<'l> Scenes<'l> {
    /// Simulates and lays out the variants.
    pub fn of(lesson: &'l Lesson) -> Scenes<'l> {
        let (runs, pictures) = lesson
            .variants
            .iter()
            .map(|variant| match drawn(lesson, variant) {
                Some((run, picture)) => (Some(Rc::new(run)), picture),
                None => (None, Picture::default()),
            })
            .unzip();
        Scenes { lesson, runs, pictures }
    }

    /// The scenes of the story.
    pub fn story(&self) -> Vec<PrintedRun<'_>> {
        self.printed(self.lesson.story())
    }

    /// The scenes below `# Go deeper`.
    pub fn deeper(&self) -> Vec<PrintedRun<'_>> {
        self.printed(&self.lesson.beats[self.lesson.story().len()..])
    }

    /// One scene for each stretch of beats that share a variant.
    fn printed(&self, beats: &'l [Beat]) -> Vec<PrintedRun<'_>> {
        let scene = |beats: &'l [Beat]| {
            let index = self.lesson.variant_index(&beats[0].variant)?;
            let run = self.runs[index].as_deref()?;
            let frame = |beat: &'l Beat| {
                Some(Frame { event: anchor(run, &beat.at.text).ok()?, beat: Some(beat) })
            };
            let frames = beats.iter().filter_map(frame).collect();
            let title = heading(&self.lesson.variants[index].title);
            Some(PrintedRun { title, run, picture: &self.pictures[index], frames, left: 0 })
        };
        beats.chunk_by(|a, b| a.variant == b.variant && !b.deeper).filter_map(scene).collect()
    }
}

fn drawn(lesson: &Lesson, variant: &Variant) -> Option<(Run, Picture)> {
    let name = variant.name.as_str();
    let beats = || lesson.beats.iter().filter(|beat| beat.variant == name);
    let asked = lesson.predictions.iter().any(|question| question.variant == name);
    if name != BASE && !asked && beats().next().is_none() {
        return None;
    }
    let run = Run::of(lesson.compile(name, &[]).ok()?);
    let told = beats().filter_map(|beat| anchor(&run, &beat.at.text).ok()).collect();
    let picture =
        layout_story(&run, &StoryLayout { width: WIDTH, height: HEIGHT, tokens: true, told });
    Some((run, picture))
}

/// The heading above a run's pictures.
pub fn heading(title: &str) -> String {
    format!("The run “{title}”")
}
