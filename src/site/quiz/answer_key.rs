//! Says which idea stands behind each wrong answer of a site. Saved work has only the index of a
//! guess, and `static/revision-rules.js` reads it with this key.

use std::collections::BTreeMap;

use lockscope_core::run::Run;
use lockscope_documents::questions::decided;
use lockscope_lesson::quiz::QUIZ;
use lockscope_lesson::{Lesson, mistaken_belief};
use lockscope_state::saved_work::key::{Origin, SavedKey};
use lockscope_state::story::script::Content;
use serde::Serialize;

use super::bank::Bank;
use super::instance::Instance;

/// The key's file in a site.
pub const ANSWER_KEY: &str = "revision/answers.json";

/// For each answer of a question, the id of its idea. The right answer has none.
type Answers = Vec<Option<String>>;

#[derive(Default, Serialize)]
struct Key {
    /// By the name of a lesson's saved work, and then by the question's id.
    questions: BTreeMap<String, BTreeMap<String, Answers>>,
    ideas: BTreeMap<String, Explanation>,
    /// For each misconception, the ids of the quiz questions that someone who holds it gets wrong.
    catching: BTreeMap<String, Vec<String>>,
}

#[derive(Serialize)]
struct Explanation {
    /// The question, if the belief is only an answer to it.
    question: Option<String>,
    belief: String,
    truth: String,
    /// The title of the lesson that teaches it, and the address of its part.
    lesson: String,
    address: String,
}

/// The key as JSON. `lessons` are the newest editions.
pub fn answer_key(bank: &Bank, lessons: &[Lesson]) -> String {
    let mut key = Key::default();
    for (id, idea) in &bank.ideas {
        let Some(lesson) = lessons.iter().find(|lesson| lesson.id == *idea.lesson.get_ref()) else {
            continue;
        };
        let part = idea.part.as_ref().map(|part| format!("#part={}", part.get_ref()));
        let explanation = Explanation {
            question: None,
            belief: idea.belief.as_deref().unwrap_or(mistaken_belief(id)).into(),
            truth: idea.truth.clone(),
            lesson: lesson.title.clone(),
            address: format!("lessons/{}.html{}", lesson.id, part.unwrap_or_default()),
        };
        key.ideas.insert(id.clone(), explanation);
    }
    for Instance { prediction: question, catches, .. } in bank.instances() {
        for idea in catches {
            key.catching.entry(idea.clone()).or_default().push(question.id.clone());
        }
        let answers = question.answers.iter().map(|answer| answer.misconception.clone());
        key.questions
            .entry(QUIZ.into())
            .or_default()
            .insert(question.id.clone(), answers.collect());
    }
    for lesson in lessons.iter().filter(|lesson| lesson.id != QUIZ) {
        (0..lesson.predictions.len()).for_each(|index| key.add_prediction(bank, lesson, index));
    }
    // This cannot fail: the key holds only text.
    serde_json::to_string(&key).unwrap_or_default()
}

impl Key {
    /// Simulates a lesson's question, and records the idea behind each of its wrong answers. A
    /// wrong answer whose idea the quiz lacks is an idea of its own, which leads back to its
    /// question.
    fn add_prediction(&mut self, bank: &Bank, lesson: &Lesson, index: usize) {
        let question = &lesson.predictions[index];
        let run = lesson.compile(&question.variant, &[]).ok().map(Run::of);
        let Some(right) = run.and_then(|run| decided(question, &run)) else { return };
        let mut answers = vec![None; question.answers.len()];
        for (place, answer) in
            question.answers.iter().enumerate().filter(|(place, _)| *place != right)
        {
            let known = answer.misconception.clone().filter(|id| bank.ideas.contains_key(id));
            let id = known.unwrap_or_else(|| format!("{}.{}.{place}", lesson.id, question.id));
            self.ideas.entry(id.clone()).or_insert_with(|| Explanation {
                question: answer.misconception.is_none().then(|| question.question.clone()),
                belief: answer
                    .misconception
                    .as_deref()
                    .map_or(answer.text.as_str(), mistaken_belief)
                    .into(),
                truth: answer.why.as_ref().unwrap_or(&question.why).clone(),
                lesson: lesson.title.clone(),
                address: format!(
                    "lessons/{}.html#part={}",
                    lesson.id,
                    Content::Question(index).id(lesson)
                ),
            });
            answers[place] = Some(id);
        }
        let work =
            SavedKey { lesson: &lesson.id, origin: Origin::Edition(lesson.edition) }.to_string();
        self.questions.entry(work).or_default().insert(question.id.clone(), answers);
    }
}
