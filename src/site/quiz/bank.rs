//! All questions of a site, and the quiz's page.

use std::collections::{BTreeMap, BTreeSet};

use lockscope_core::sim::instead;
use lockscope_lesson::quiz::QUIZ;
use lockscope_lesson::{FileKind, Lesson, Located, misconception, read_toml};
use lockscope_narrate::tally;
use serde_json::json;

use super::file::{Idea, Mistake, QuizFile, Template};
use super::instance::{Instance, empty_round, instances, newest_edition_of};
use crate::files::Files;
use crate::folder::{Folder, QUIZ_FILE, complaint};
use crate::pages::tools::scenario_page;
use crate::parallel;
use crate::unwritten::Unwritten;

/// The questions from which a round is drawn.
#[derive(Default)]
pub struct Bank {
    pub(super) ideas: BTreeMap<String, Idea>,
    /// The instances of each template.
    pub(super) templates: Vec<Vec<Instance>>,
}

/// The per cent of right answers that a learner gets without looking at the runs.
#[derive(Debug)]
pub struct BlindScores {
    /// By guessing.
    pub chance: f64,
    /// By always taking the best of the four places.
    pub same_place: f64,
    /// By always taking the longest answer.
    pub longest: f64,
}

impl Bank {
    /// Finds syntax errors and unknown keys in a folder's quiz. That needs no lessons.
    pub(crate) fn check_shape(folder: &Folder) -> Result<(), String> {
        let shape = source_of(folder)?.map(|text| read_toml::<QuizFile>(&text));
        shape.transpose().map(drop).map_err(|why| folder.blame(QUIZ_FILE, &why.to_string()))
    }

    /// Reads the quiz of each folder. A mistake in the first is an error, and one in a later folder
    /// a warning. The author's folder comes first. Its templates may name the ideas of the built-in
    /// one.
    ///
    /// # Errors
    /// The first mistake of each template, with its line.
    pub fn read(
        folders: &[&Folder],
        lessons: &[Lesson],
        warnings: &mut Vec<String>,
    ) -> Result<Bank, String> {
        let mut bank = Bank::default();
        for (index, folder) in folders.iter().enumerate().rev() {
            let Some(source) = source_of(folder)? else { continue };
            let place = folder.shown(QUIZ_FILE);
            let mut doubts = Vec::new();
            let mistakes = bank.add_file(&source, lessons, &mut doubts);
            if index == 0 {
                warnings.extend(doubts.iter().map(|doubt| format!("{place}:{doubt}")));
                if !mistakes.is_empty() {
                    return Err(complaint(&place, &mistakes));
                }
            } else if !mistakes.is_empty() {
                warnings.push(format!(
                    "The site leaves out some of {place}, because one of your ids hides what it needs."
                ));
            }
        }
        if !bank.templates.is_empty() && lessons.iter().any(|lesson| lesson.id == QUIZ) {
            warnings.push(format!("A lesson has the id `{QUIZ}`, so the site has no quiz."));
            bank.templates.clear();
        }
        Ok(bank)
    }

    /// Adds what is sound, and returns the mistakes of the rest.
    fn add_file(
        &mut self,
        source: &str,
        lessons: &[Lesson],
        doubts: &mut Vec<Located>,
    ) -> Vec<Located> {
        let file: QuizFile = match read_toml(source) {
            Ok(file) => file,
            Err(error) => return vec![error],
        };
        doubts.extend(
            file.templates
                .iter()
                .flat_map(Template::single_braces)
                .map(|doubt| doubt.located(source)),
        );
        self.add_templates(&file, lessons)
            .into_iter()
            .map(|mistake| mistake.located(source))
            .collect()
    }

    fn add_templates(&mut self, file: &QuizFile, lessons: &[Lesson]) -> Vec<Mistake> {
        let mut mistakes = Vec::new();
        for (id, idea) in &file.ideas {
            match check_idea(id, idea, lessons) {
                Ok(()) => _ = self.ideas.insert(id.clone(), idea.clone()),
                Err(mistake) => mistakes.push(mistake),
            }
        }
        // An idea with a mistake has its own message, so its templates must not call it missing.
        let is_idea = |id: &str| self.ideas.contains_key(id) || file.ideas.contains_key(id);
        let made =
            parallel::map(&file.templates, |template| instances(template, lessons, &is_idea));
        for (template, made) in file.templates.iter().zip(made) {
            let is_taken = |new: &Instance| {
                self.instances().any(|old| {
                    old.template == new.template || old.prediction.id == new.prediction.id
                })
            };
            let lacks_idea = |new: &Instance| {
                let mut named = new.prediction.answers.iter().flat_map(|one| &one.misconception);
                named.any(|id| !self.ideas.contains_key(id))
            };
            match made {
                Ok(made) if made.iter().any(lacks_idea) => {}
                Ok(made) if made.iter().any(is_taken) => mistakes
                    .push(Mistake::of(&template.id, "this id is taken, expected another one")),
                Ok(made) => self.templates.push(made),
                Err(mistake) => mistakes.push(mistake),
            }
        }
        if mistakes.is_empty() {
            let uncaught = file.ideas.iter().filter(|(id, idea)| idea.main && !self.catches(id));
            mistakes.extend(uncaught.map(|(id, idea)| {
                let mut in_use = file.templates.iter().filter(|template| !template.retired);
                let (place, why) = match in_use.find_map(|template| template.catches.get(id)) {
                    Some(condition) => (condition, "this condition is false for all `values`"),
                    None => (&idea.lesson, "no template `catches` it, or only a retired one"),
                };
                Mistake::of(place, format!("`{id}` is a main idea, but {why}"))
            }));
        }
        mistakes
    }

    /// Whether a question that is not retired detects this misconception.
    fn catches(&self, idea: &String) -> bool {
        self.instances().any(|instance| !instance.retired && instance.catches.contains(idea))
    }

    pub(super) fn instances(&self) -> impl Iterator<Item = &Instance> {
        self.templates.iter().flatten()
    }

    /// The number of instances of each template.
    pub fn sizes(&self) -> Vec<usize> {
        self.templates.iter().map(Vec::len).collect()
    }

    /// What `check` says about a quiz without mistakes.
    pub(crate) fn summary(&self, file: &str) -> [String; 2] {
        let templates = tally(self.templates.len() as u32, "template");
        let instances = tally(self.instances().count() as u32, "instance");
        let BlindScores { chance, same_place, longest } = self.blind_scores();
        [
            format!("{file}: {instances} of {templates} passed"),
            format!(
                "{file}: guessing scores {chance:.0} %, the same place {same_place:.0} %, \
                 the longest answer {longest:.0} %"
            ),
        ]
    }

    /// The ids of the lessons that have questions.
    pub(crate) fn lessons(&self) -> BTreeSet<String> {
        self.instances().map(|instance| instance.lesson.clone()).collect()
    }

    /// The JSON from which the page draws a round.
    pub fn pack(&self) -> String {
        let main =
            Vec::from_iter(self.ideas.iter().filter(|(_, idea)| idea.main).map(|(id, _)| id));
        let instances = Vec::from_iter(self.instances());
        json!({ "round": empty_round(), "main": main, "instances": instances }).to_string()
    }

    /// Adds the quiz's page, if there are questions.
    pub(crate) fn add_page(&self, files: &mut Files, unwritten: &mut Unwritten) {
        if !self.templates.is_empty() {
            files.insert(format!("lessons/{QUIZ}.json"), self.pack().into());
            unwritten.add(format!("lessons/{QUIZ}.html"), |shell| {
                Ok(scenario_page(&empty_round(), shell))
            });
        }
    }

    /// What three ways of guessing would score. A round takes each template equally often, so each
    /// has the same weight here.
    pub fn blind_scores(&self) -> BlindScores {
        let score = |chosen: &dyn Fn(&Instance) -> Vec<usize>| {
            let of_instance = |instance: &Instance| {
                let is_right =
                    |answer: usize| instance.prediction.answers[answer].misconception.is_none();
                mean(
                    chosen(instance)
                        .into_iter()
                        .map(|answer| if is_right(answer) { 100.0 } else { 0.0 }),
                )
            };
            mean(self.templates.iter().map(|all| mean(all.iter().map(of_instance))))
        };
        let order = |instance: &Instance| {
            let mut round = empty_round();
            round.predictions = vec![instance.prediction.clone()];
            round.answer_order(0)
        };
        let at_place = |place: usize| {
            score(&|instance| order(instance).into_iter().skip(place).take(1).collect())
        };
        let longest = |instance: &Instance| {
            let lengths = Vec::from_iter(
                instance.prediction.answers.iter().map(|answer| answer.text.chars().count()),
            );
            (0..lengths.len())
                .filter(|answer| lengths.get(*answer) == lengths.iter().max())
                .collect()
        };
        BlindScores {
            chance: score(&order),
            same_place: (0..4).map(at_place).fold(0.0, f64::max),
            longest: score(&longest),
        }
    }
}

fn mean(values: impl ExactSizeIterator<Item = f64>) -> f64 {
    let count = values.len().max(1);
    values.sum::<f64>() / count as f64
}

/// The text of a folder's quiz, if it has one.
fn source_of(folder: &Folder) -> Result<Option<String>, String> {
    folder.uses(QUIZ_FILE)?.then(|| folder.text_of_kind(QUIZ_FILE, FileKind::Quiz)).transpose()
}

/// Checks that an idea's lesson and part exist, and that it has a belief of its own or a built-in
/// one.
fn check_idea(id: &str, idea: &Idea, lessons: &[Lesson]) -> Result<(), Mistake> {
    let lesson = newest_edition_of(lessons, &idea.lesson)?;
    if let Some(part) =
        idea.part.as_ref().filter(|part| lesson.beats.iter().all(|beat| beat.id != *part.get_ref()))
    {
        let known = instead(part.get_ref(), "parts", lesson.beats.iter().map(|beat| &*beat.id));
        return Err(Mistake::of(part, format!("its lesson has no part `{part}`{known}")));
    }
    if idea.belief.is_none() && misconception(id).is_none() {
        return Err(Mistake::of(&idea.lesson, format!("the idea `{id}` needs a `belief`")));
    }
    Ok(())
}
