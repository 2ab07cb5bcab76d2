//! A student's answer to one task, as the browser keeps it: a draft, and the versions that have passed.

use lockscope_homework::{Answer, Grade, Gradebook, Item, Task};
use lockscope_state::problem::ProblemLink;
use lockscope_state::saved_work::versions::{Status, Version};

use crate::browser::versioned_draft::VersionedDraft;

pub struct KeptAnswer {
    kept: VersionedDraft,
    /// An exercise has one text, with an edit in each line.
    is_exercise: bool,
}

/// Which of two attempts is newer.
#[derive(Clone, Copy, PartialEq)]
pub enum Newer {
    File,
    Draft,
}

/// One for each task.
pub fn kept_answers(book: &Gradebook) -> Vec<KeptAnswer> {
    book.assignment
        .items
        .iter()
        .zip(&book.tasks)
        .map(|(item, task)| KeptAnswer::of(item, task))
        .collect()
}

impl KeptAnswer {
    pub fn of(item: &Item, task: &Task) -> KeptAnswer {
        let kept = match task {
            Task::Problem(problem) => VersionedDraft::of_programs(problem, &ProblemLink::default()),
            Task::Exercise(lesson, level) => {
                let start = lesson.task(*level).and_then(|(_, task)| lesson.variant(&task.variant));
                let edits =
                    start.iter().flat_map(|start| &start.edits).map(|edit| edit.text.as_str());
                let (key, first) = (format!("homework.{item}"), Vec::from_iter(edits).join("\n"));
                VersionedDraft::new(&key, vec![key.clone()], vec![first])
            }
        };
        KeptAnswer { kept, is_exercise: matches!(task, Task::Exercise(..)) }
    }

    fn answer(&self, texts: &[String]) -> Answer {
        if self.is_exercise {
            texts.concat().lines().map(String::from).collect()
        } else {
            texts.into()
        }
    }

    fn texts(&self, answer: &[String]) -> Vec<String> {
        let mut texts = if self.is_exercise { vec![answer.join("\n")] } else { answer.into() };
        texts.resize(self.kept.first.len(), String::new());
        texts
    }

    /// The last attempt. What the task starts with is none.
    pub fn draft(&self) -> Option<Answer> {
        Some(self.kept.texts())
            .filter(|texts| *texts != self.kept.first)
            .map(|texts| self.answer(&texts))
    }

    /// The answers that may pass, the best first.
    pub fn candidates(&self) -> Vec<Answer> {
        self.kept.versions().candidates().iter().map(|one| self.answer(&one.texts)).collect()
    }

    /// The answers from a file or an earlier release that wait for their check.
    pub fn unchecked(&self) -> Vec<Answer> {
        let versions = self.kept.versions();
        let waiting = versions.all().iter().filter(|one| one.status == Status::Unchecked);
        waiting.map(|one| self.answer(&one.texts)).collect()
    }

    /// What the student's file gets: the last pass, unless it fails today, or else the last attempt.
    pub fn to_hand_in(&self, book: &Gradebook, task: usize) -> Option<Answer> {
        let candidates = self.candidates();
        let holds = candidates.iter().find(|answer| has_passed(book, task, answer) != Some(false));
        holds.cloned().or_else(|| self.draft()).or_else(|| candidates.first().cloned())
    }

    /// Stores an attempt at an exercise.
    pub fn attempt(&self, answer: &[String], is_pass: bool) {
        let texts = self.texts(answer);
        if texts != self.kept.first {
            self.kept.change(&texts);
        }
        if is_pass {
            self.kept.keep(texts, Status::Passed);
        }
    }

    /// Adds the answer from a file that was downloaded at this time. The newer attempt becomes the draft.
    /// Returns which that is, if an editor had another program.
    pub fn continue_with(&self, answer: &[String], saved_ms: u64) -> Option<Newer> {
        let (texts, status) = (self.texts(answer), Status::Unchecked);
        let (draft, changed_ms) = (self.draft(), self.kept.changed_ms());
        let newer =
            if draft.is_some() && changed_ms > saved_ms { Newer::Draft } else { Newer::File };
        // The check of a draft that leaves the editor may still be under way.
        let leaving =
            draft.as_ref().filter(|_| newer == Newer::File && self.candidates().is_empty());
        self.kept.update(|versions| {
            leaving.inspect(|draft| {
                versions.add(Version { texts: self.texts(draft), status, saved_ms: changed_ms })
            });
            versions.add(Version { texts: texts.clone(), status, saved_ms });
        });
        if newer == Newer::File {
            self.kept.replace(&texts);
            self.kept.set_changed_ms(saved_ms);
        }
        (!self.is_exercise && draft.is_some_and(|draft| draft != answer)).then_some(newer)
    }

    /// Makes this earlier answer, or none, the one to hand in. The later ones stay as versions.
    pub fn go_back_to(&self, answer: Option<&[String]>) {
        let texts = answer.map_or_else(|| self.kept.first.clone(), |answer| self.texts(answer));
        self.kept.replace(&texts);
        self.kept.update(|versions| versions.go_back_to(&texts));
    }

    /// Stores the results that the book has found. Returns whether one was new.
    pub fn note_results(&self, book: &Gradebook, task: usize) -> bool {
        let before = self.kept.versions();
        for answer in self.unchecked() {
            if let Some(is_pass) = has_passed(book, task, &answer) {
                self.kept.update(|versions| versions.settle(&self.texts(&answer), is_pass));
            }
        }
        let is_new_pass = |answer: &Answer| {
            has_passed(book, task, answer) == Some(true) && !self.candidates().contains(answer)
        };
        if let Some(answer) = self.to_hand_in(book, task).filter(is_new_pass) {
            self.kept.keep(self.texts(&answer), Status::Passed);
        }
        self.kept.versions() != before
    }

    /// Tries again to store what the storage has refused.
    pub fn store_again(&self) {
        self.kept.store_again();
    }
}

/// `None` until the book knows.
fn has_passed(book: &Gradebook, task: usize, answer: &Answer) -> Option<bool> {
    let grade = book.outcome_of(task, Some(answer))?.grade;
    (grade != Grade::Ungraded).then_some(grade == Grade::Passed)
}
