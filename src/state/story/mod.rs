//! The lesson's story: its slides, goals and questions, its tasks and debate, and the main button.

pub(crate) mod action;
pub mod answer;
mod cards;
mod debate;
mod deed;
mod goal;
mod kept_answers;
pub mod main_button;
mod navigation;
mod prediction;
pub(crate) mod role;
pub mod script;
mod slide_fit;
mod slide_text;
mod story_fit;
pub(crate) mod strings;
pub mod tasks;

use std::rc::Rc;

use answer::CommittedAnswer;
use lockscope_lesson::{Class, Design, Lesson, Level, RunOutcome};
use script::Script;

/// Where the learner is in the lesson, and what they have answered and solved.
#[derive(Clone, Debug)]
pub struct Story {
    script: Rc<Script>,
    slide: usize,
    /// The learner has gone on to the end from the part before it, and has not jumped there.
    has_led_to_end: bool,
    fit: Fit,
    run_id: u64,
    pace: Pace,
    stride: Stride,
    answers: Answers,
    tasks: Tasks,
    debate: DebatePosition,
    trial: Option<Rc<Trial>>,
}

impl Story {
    /// The first slide, with nothing answered yet.
    pub(crate) fn new(lesson: &Lesson, script: Script, tasks: Tasks) -> Story {
        Story {
            script: Rc::new(script),
            slide: 0,
            has_led_to_end: false,
            fit: Fit::Exact,
            run_id: 0,
            pace: Pace::Still,
            stride: Stride::Slide,
            answers: Answers::none(lesson),
            tasks,
            debate: DebatePosition::default(),
            trial: None,
        }
    }

    /// All slides.
    pub fn script(&self) -> &Rc<Script> {
        &self.script
    }

    /// The index of the slide on screen, or of the one that a task or an own run has replaced.
    pub fn slide(&self) -> usize {
        self.slide
    }

    /// How well that slide describes the run on screen.
    pub fn fit(&self) -> Fit {
        self.fit
    }

    /// The id of the run for which the fit was decided.
    pub fn run_id(&self) -> u64 {
        self.run_id
    }

    /// Whether and how the story moves.
    pub fn pace(&self) -> Pace {
        self.pace
    }

    /// How far the last press takes the story.
    pub fn stride(&self) -> Stride {
        self.stride
    }

    /// The learner's and the class's answers.
    pub fn answers(&self) -> &Answers {
        &self.answers
    }

    /// The progress of the tasks.
    pub fn tasks(&self) -> &Tasks {
        &self.tasks
    }

    /// The task on screen, or `None` for the story.
    pub fn level(&self) -> Option<Level> {
        self.tasks.level
    }

    /// The learner's position in the debate.
    pub fn debate(&self) -> DebatePosition {
        self.debate
    }

    /// The label on the current design, with the outcomes of the attacks.
    pub fn trial(&self) -> Option<&Rc<Trial>> {
        self.trial.as_ref()
    }
}

/// How well words describe a run.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Fit {
    /// They were written for it.
    Exact,
    /// Only live numbers differ, and the outcome is the same.
    Retimed,
    /// They may be false.
    Other,
}

/// How far one press takes the story.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Stride {
    /// One slide, as in a presentation.
    Slide,
    /// One slide, and a question then ignores hurried presses.
    GuardedSlide,
}

/// Whether and how the story moves.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Pace {
    /// The story waits for the learner.
    Still,
    /// The run plays up to the slide with this index.
    Travel(usize),

    /// A question has just appeared. A press that was meant to hurry the story must not skip it.
    Guard,
}

/// The hands for one answer, in the first vote and after talking.
pub type Hands = [Option<u16>; 2];

/// The answers given so far. All lists are in the order of the lesson file.
#[derive(Clone, Debug)]
pub struct Answers {
    /// The learner's guess for each question.
    pub guesses: Vec<Option<CommittedAnswer>>,
    /// The class's hands for each answer of each question.
    pub hands: Vec<Vec<Hands>>,
    /// The tray that the learner chose for each card.
    pub trays: Vec<Option<Class>>,
}

/// The progress of the tasks.
#[derive(Clone, PartialEq, Default, Debug)]
pub struct Tasks {
    /// The current task, or `None` for the story.
    pub level: Option<Level>,
    /// For each task step, whether the task's initial run completes it.
    pub given: Vec<bool>,
    /// Whether each task is solved, by index. The page announces each success once.
    pub solved: Vec<bool>,
    /// Whether the learner has asked for each task's solution.
    pub shown: Vec<bool>,
}

/// The learner's position in the debate.
#[derive(Clone, Copy, PartialEq, Eq, Default, Debug)]
pub struct DebatePosition {
    /// Which of the open point's runs is on screen.
    pub run: usize,
    /// All claims are shown side by side.
    pub table: bool,
}

/// A label on a design, with the outcomes of the attacks so far.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Trial {
    /// The labelled design.
    pub design: Design,
    /// The outcome of each attack, in order.
    pub outcomes: Vec<RunOutcome>,
}
