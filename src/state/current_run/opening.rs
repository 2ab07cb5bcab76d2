//! Simulates the run that a lesson opens with, and adds what only the page knows about the lesson.

use std::rc::Rc;

use lockscope_core::run::Run;
use lockscope_lesson::{Defence, Lesson, NextLesson};
use lockscope_player::UndoStack;

use super::own_file::OwnFile;
use super::shown_run::{ShownRun, own_edits, simulated};
use super::{CurrentRun, Editing};
use crate::{State, strings};

impl CurrentRun {
    /// Simulates a variant with these edits. Each edit that does not fit is left out, with a note.
    pub(crate) fn open(
        mut lesson: Lesson,
        variant: usize,
        mut edits: Vec<String>,
        seed: Option<u64>,
        notes: &mut Vec<String>,
    ) -> Result<CurrentRun, String> {
        let written = written(&lesson);
        let own_seed = lesson.scenario.seed;
        lesson.scenario.seed = seed.unwrap_or(own_seed);
        let (show, wrong) = ran(&lesson, variant, &mut edits, &written, notes)?;
        Ok(CurrentRun {
            lesson: Rc::new(lesson),
            own_file: None,
            own_seed,
            written: Rc::new(written),
            variant,
            edits,
            show: Rc::new(show),
            editing: Editing { wrong, ..Editing::default() },
            undo: UndoStack::new(Vec::new(), Vec::new()),
        })
    }

    pub(crate) fn set_next_lesson(&mut self, next: NextLesson) {
        Rc::make_mut(&mut self.lesson).next = Some(next);
    }
}

impl State {
    /// Notes that the lesson has come from the user's own file, if it has.
    #[must_use]
    pub fn with_own_file(mut self, file: Option<OwnFile>) -> State {
        self.current.own_file = file.map(Rc::new);
        self
    }

    /// Makes this the lesson's only fix.
    #[must_use]
    pub fn with_defence(mut self, defence: Defence) -> State {
        Rc::make_mut(&mut self.current.lesson).defences = vec![defence];
        self
    }
}

/// The runs that the beats are written for, by variant.
fn written(lesson: &Lesson) -> Vec<Option<Rc<Run>>> {
    let is_told = |name: &str| {
        lesson.beats.iter().any(|b| b.variant == name || b.beside.as_deref() == Some(name))
            || lesson
                .predictions
                .iter()
                .any(|p| p.variant == name || lesson.changed_run(p) == Some(name))
    };
    let written = lesson.variants.iter().enumerate().map(|(i, v)| {
        let run = || simulated(lesson, i, &own_edits(lesson, i)).ok().map(Rc::new);
        is_told(&v.name).then(run).flatten().inspect(|run| lesson.story_terms.attach_to(run))
    });
    written.collect()
}

/// Runs a variant and drops invalid edits. Also returns the last invalid edit with its error.
fn ran(
    lesson: &Lesson,
    variant: usize,
    edits: &mut Vec<String>,
    written: &[Option<Rc<Run>>],
    notes: &mut Vec<String>,
) -> Result<(ShownRun, Option<(String, String)>), String> {
    let mut wrong = None;
    let mut own = false;
    loop {
        match ShownRun::of(lesson, variant, edits, written) {
            Ok(show) => return Ok((show, wrong)),
            Err((index, words)) if index < edits.len() => {
                let edit = edits.remove(index);
                notes.push(strings::edit_left_out(&edit, &words));
                wrong = Some((edit, words));
                // If no edit is valid, fall back to the lesson's own. Do so only once, so that
                // invalid lesson edits stay dropped.
                if edits.is_empty() && !std::mem::replace(&mut own, true) {
                    *edits = own_edits(lesson, variant);
                }
            }
            Err((_, words)) => return Err(words),
        }
    }
}
