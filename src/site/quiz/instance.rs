//! Simulates a template with one choice of numbers, and lets the run decide the answer.

use std::collections::BTreeSet;

use lockscope_core::run::{Run, Scenario, ScenarioError};
use lockscope_core::sim::{EventId, Table};
use lockscope_lesson::quiz::{QUIZ, changed_variant};
use lockscope_lesson::{
    Answer, Assertion, BASE, Lesson, PictureKind, Predict, SourceText, Variant, anchor,
};
use lockscope_state::strings;
use serde::Serialize;

use super::file::{Change, Choice, Mistake, Template, Text};
use super::numbers::Numbers;
use crate::names::unknown;
use crate::pages::tools::lesson_named;

const HOOK: &str = "Each question is about a run that no lesson shows. Watch it, predict what follows, and see the simulator decide. Allow a minute for each.";
const SAY: &str = "That was the last question.";

/// A question that is ready to be asked.
#[derive(Serialize)]
pub struct Instance {
    pub template: String,
    pub lesson: String,
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub retired: bool,
    /// The misconceptions that lead to a wrong answer to this question.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub catches: Vec<String>,
    /// Whether the right answer is the good outcome.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    good: bool,
    /// The run, and for a question about a change also the changed run.
    variants: Vec<Variant>,
    /// Only its right answer has no misconception.
    pub prediction: Predict,
}

/// A round without questions. Each question's variant brings its whole scenario.
pub fn empty_round() -> Lesson {
    let scenario = Scenario { until: "90s".into(), seed: 1, ..Scenario::default() };
    let mut round = Lesson::of_scenario(scenario);
    round.id = QUIZ.into();
    round.title = strings::quiz::QUIZ.into();
    round.hook = HOOK.into();
    round.say = SAY.into();
    round.picture = PictureKind::Cluster;
    round
}

/// The newest edition of the lesson that a text names.
pub fn newest_edition_of<'l>(lessons: &'l [Lesson], id: &Text) -> Result<&'l Lesson, Mistake> {
    lesson_named(lessons, id.get_ref()).map_err(|why| Mistake::of(id, why))
}

/// All instances of a template. `is_idea` knows the ids of the ideas.
pub fn instances(
    template: &Template,
    lessons: &[Lesson],
    is_idea: &dyn Fn(&str) -> bool,
) -> Result<Vec<Instance>, Mistake> {
    if !(2..=4).contains(&template.answers.len()) {
        return Err(Mistake::of(
            &template.id,
            format!("found {} answers, expected 2 to 4", template.answers.len()),
        ));
    }
    let setting = lessons_scene(template, newest_edition_of(lessons, &template.lesson)?)?;
    let make = |numbers: &Numbers| {
        let maker = Maker { template, numbers, is_idea, keeps_invariant: false };
        // If that fails, retry with the lesson's invariant. Version 0.6.0 always kept it, so a
        // teacher's assertions may rely on it.
        let made = maker.instance(&setting).or_else(|mistake| {
            Maker { keeps_invariant: true, ..maker }.instance(&setting).map_err(|_| mistake)
        });
        made.map_err(|mistake| Mistake {
            message: format!("{} (with {numbers})", mistake.message),
            ..mistake
        })
    };
    Numbers::chosen_for(template)?.iter().map(make).collect()
}

/// The clients, settings and data of a lesson's run, as a variant that inherits nothing.
fn lessons_scene(template: &Template, lesson: &Lesson) -> Result<Variant, Mistake> {
    let name = template.run.as_ref().map_or(BASE, |run| run.get_ref());
    let missing = || {
        Mistake::of(
            template.run.as_ref().unwrap_or(&template.lesson),
            unknown(name, "run", lesson.variants.iter().map(|variant| &*variant.name)),
        )
    };
    let mut scenario = lesson.scenario_of(lesson.variant(name).ok_or_else(missing)?);
    if !template.tables.is_empty() {
        (scenario.cells, scenario.resources) = (Table::new(), Table::new());
        (scenario.tables, scenario.rows) = (template.tables.clone(), template.rows.clone());
    }
    Ok(Variant::of_scenario(scenario))
}

fn source(text: String) -> SourceText {
    SourceText { text, ..SourceText::default() }
}

struct Simulated {
    variant: Variant,
    run: Run,
}

/// The right answer, with its changed run if it has one.
struct Decision {
    answer: usize,
    changed: Option<Simulated>,
}

struct Maker<'m> {
    template: &'m Template,
    numbers: &'m Numbers,
    is_idea: &'m dyn Fn(&str) -> bool,
    /// Whether the lesson's invariant and final condition also apply to changed programs.
    keeps_invariant: bool,
}

impl Maker<'_> {
    /// Simulates the question's run, tests the template's assertions, and fills in its texts. It
    /// refuses a question whose answer is already in the picture, or that has two equal answers.
    fn instance(&self, scene: &Variant) -> Result<Instance, Mistake> {
        let Maker { template, numbers, .. } = self;
        let id = numbers.instance_id(template);
        let mut variant = scene.clone();
        (variant.name, variant.title) = (id.clone(), self.title()?);
        let asked = self.simulate(variant, &template.change(), &template.id)?;
        for claim in template.expect.iter().chain(&template.harm) {
            if let Some(actual) = self.objection(claim, &asked.run)? {
                return Err(Mistake::of(claim, format!("this assertion fails: {actual}")));
            }
        }
        let Decision { answer: right, changed } = self.decide(&asked)?;
        let choice = &template.answers[right];
        let (Some(shown), Some(why)) = (&choice.shown, &choice.why) else {
            return Err(Mistake::of(
                &choice.text,
                "this answer is right, so it needs `shown` and `why`",
            ));
        };
        let stop = self.event(&template.at, &asked.run)?;
        let answering_event = self.event(shown, &changed.as_ref().unwrap_or(&asked).run)?;
        if answering_event <= stop && changed.is_none() {
            return Err(Mistake::of(
                shown,
                "this event is in the picture when the question is asked, expected one after `at`",
            ));
        }
        let answers = template
            .answers
            .iter()
            .enumerate()
            .map(|(index, choice)| self.answer(choice, index == right));
        let answers: Vec<Answer> = answers.collect::<Result<_, _>>()?;
        let distinct_texts = BTreeSet::from_iter(answers.iter().map(|answer| &answer.text));
        if distinct_texts.len() < answers.len() {
            return Err(Mistake::of(
                &template.id,
                "two answers have the same text, expected a `require` that rules this out",
            ));
        }
        let prediction = Predict {
            variant: id.clone(),
            id,
            question: numbers.fill(&template.question)?,
            at: source(numbers.fill(&template.at)?),
            answers,
            shown: source(numbers.fill(shown)?),
            look: false,
            why: numbers.fill(why)?,
        };
        Ok(Instance {
            template: template.id.get_ref().clone(),
            lesson: template.lesson.get_ref().clone(),
            retired: template.retired,
            catches: self.caught_ideas(&prediction)?,
            good: choice.good,
            variants: [asked]
                .into_iter()
                .chain(changed)
                .map(|simulated| simulated.variant)
                .collect(),
            prediction,
        })
    }

    /// The template's title, or else the last sentence of its question.
    fn title(&self) -> Result<String, Mistake> {
        if let Some(title) = &self.template.title {
            return self.numbers.fill(title);
        }
        let question = self.numbers.fill(&self.template.question)?;
        Ok(question.rsplit(". ").next().unwrap_or_default().into())
    }

    /// The misconceptions that lead to a wrong answer with these numbers. Fails if the question
    /// offers no answer for one of them.
    fn caught_ideas(&self, question: &Predict) -> Result<Vec<String>, Mistake> {
        let mut caught = Vec::new();
        for (idea, condition) in &self.template.catches {
            if !self.numbers.satisfy(condition)? {
                continue;
            }
            if question.answers.iter().all(|answer| answer.misconception.as_ref() != Some(idea)) {
                return Err(Mistake::of(
                    condition,
                    format!("no wrong answer has the idea `{idea}`"),
                ));
            }
            caught.push(idea.clone());
        }
        Ok(caught)
    }

    /// Asks the simulator about each answer, and compares the result with the rules.
    fn decide(&self, asked: &Simulated) -> Result<Decision, Mistake> {
        let (template, mut right) = (self.template, Vec::new());
        for (answer, choice) in template.answers.iter().enumerate() {
            match (&template.harm, &choice.when, &choice.change) {
                (None, Some(when), None) => {
                    right.extend(
                        self.objection(when, &asked.run)?
                            .is_none()
                            .then_some(Decision { answer, changed: None }),
                    );
                }
                (Some(harm), None, Some(change)) => {
                    let mut variant = asked.variant.clone();
                    variant.name = changed_variant(&variant.name);
                    let changed = self.simulate(variant, change, &choice.text)?;
                    let is_prevented = self.objection(harm, &changed.run)?.is_some();
                    right.extend(
                        is_prevented.then_some(Decision { answer, changed: Some(changed) }),
                    );
                }
                _ => {
                    return Err(Mistake::of(
                        &choice.text,
                        "expected `change` if the template has `harm`, and otherwise `when`",
                    ));
                }
            }
        }
        let found = Vec::from_iter(right.iter().map(|decision| decision.answer + 1));
        let Ok([decision]) = <[Decision; 1]>::try_from(right) else {
            return Err(Mistake::of(
                &template.id,
                format!(
                    "the run has {} right answers {found:?}, expected exactly one",
                    found.len()
                ),
            ));
        };
        let by_rule = self.numbers.answer_by_rule(template)?;
        if by_rule != decision.answer {
            let message = format!(
                "this rule holds, but the run says “{}”",
                self.numbers.fill(&template.answers[decision.answer].text)?
            );
            return Err(Mistake::of(&template.answers[by_rule].rule, message));
        }
        Ok(decision)
    }

    /// Turns a template's choice into a lesson's answer. A wrong one names the idea behind it.
    fn answer(&self, choice: &Choice, is_right: bool) -> Result<Answer, Mistake> {
        let named = choice.idea.as_ref().unwrap_or(&self.template.idea);
        let idea = self.numbers.fill(named)?;
        if !(self.is_idea)(&idea) {
            return Err(Mistake::of(named, format!("there is no `[ideas.{idea}]`")));
        }
        let when = match &choice.when {
            Some(when) => self.numbers.fill(when)?,
            // This choice proposes a change, which `decide` has already judged. The page lacks the
            // wrong choices' runs, so it gets an assertion that is always true or always false.
            None if is_right => "1 == 1".to_owned(),
            None => "0 == 1".to_owned(),
        };
        Ok(Answer {
            text: self.numbers.fill(&choice.text)?,
            when: source(when),
            misconception: (!is_right).then_some(idea),
            why: None,
        })
    }

    /// Applies a change to a variant, with this instance's numbers, and runs it. An error that is
    /// not in one of the change's texts gets the place of `blamed`.
    fn simulate(
        &self,
        mut variant: Variant,
        change: &Change,
        blamed: &Text,
    ) -> Result<Simulated, Mistake> {
        for (key, value) in &change.settings {
            variant.settings.insert(key.clone(), self.numbers.fill(value)?);
        }
        // An invariant such as `balance == 130` holds only for the lesson's own programs.
        if !change.programs.is_empty() && !self.keeps_invariant {
            (variant.invariant, variant.final_condition) = (None, None);
        }
        for (client, lines) in &change.programs {
            variant.clients.entry(client.clone()).or_default().program = self.lines(lines)?;
        }
        for (client, start) in &change.starts {
            let why = unknown(client, "client", variant.clients.keys().map(String::as_str));
            let client = variant.clients.get_mut(client).ok_or_else(|| Mistake::of(start, why))?;
            client.start = Some(self.numbers.fill(start)?);
        }
        variant.edits.extend(self.lines(&change.edits)?.into_iter().map(source));
        let round = empty_round().with_only(vec![variant.clone()]);
        let compiled = round.compile(&variant.name, &[]).map_err(|errors| {
            let ScenarioError { place, message } = &errors[0];
            match self.written(change, &place.path, variant.edits.len()) {
                Some(text) => Mistake::of(text, message),
                None => Mistake::of(blamed, format!("in `{}`: {message}", place.path.join("."))),
            }
        })?;
        Ok(Simulated { variant, run: Run::of(compiled) })
    }

    /// The text of a change from which this part of the scenario comes. The change's edits are the
    /// last of the variant's, which has `edits` of them.
    fn written<'c>(&self, change: &'c Change, path: &[String], edits: usize) -> Option<&'c Text> {
        let used = |texts: &'c [Text]| {
            let is_used =
                |text: &&Text| self.numbers.fill(text).is_ok_and(|line| !line.trim().is_empty());
            Vec::from_iter(texts.iter().filter(is_used))
        };
        match Vec::from_iter(path.iter().map(String::as_str))[..] {
            ["settings", key] => change.settings.get(key),
            ["clients", id, "start"] => change.starts.get(id),
            ["clients", id, "program", line] => {
                used(change.programs.get(id)?).into_iter().nth(line.parse().ok()?)
            }
            ["edits", index] => used(&change.edits)
                .into_iter()
                .nth_back(edits.checked_sub(index.parse::<usize>().ok()? + 1)?),
            _ => None,
        }
    }

    fn lines(&self, texts: &[Text]) -> Result<Vec<String>, Mistake> {
        let mut lines: Vec<String> =
            texts.iter().map(|text| self.numbers.fill(text)).collect::<Result<_, _>>()?;
        lines.retain(|line| !line.trim().is_empty());
        Ok(lines)
    }

    /// What the run has instead, if an assertion fails.
    fn objection(&self, claim: &Text, run: &Run) -> Result<Option<String>, Mistake> {
        let parsed = Assertion::parse(&self.numbers.fill(claim)?, run.names());
        Ok(parsed.map_err(|error| Mistake::of(claim, error.message))?.test(run).err())
    }

    fn event(&self, name: &Text, run: &Run) -> Result<EventId, Mistake> {
        anchor(run, &self.numbers.fill(name)?).map_err(|why| Mistake::of(name, why))
    }
}
