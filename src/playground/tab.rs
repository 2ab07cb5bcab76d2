//! The variants of a tab: its scenarios, and the clients that the learner has added.
//!
//! A variant's name has the tab, the scenario and the start of each added client, as in
//! `redlock.split-vote~12s~20s`, so that *Undo* and links work as they do for any variant.

use lockscope_core::sim::Micros;
use lockscope_diagram::MOST_HUES;
use lockscope_lesson::{Lesson, SourceText, Variant};

use crate::scenario::{Playground, Scenario};

const SCENARIO: char = '.';
const JOINS: char = '~';

/// The name of the system that a tab simulates.
pub fn system_of(file: &Lesson, tab: usize) -> &str {
    let own = file.variants.get(tab).and_then(|variant| variant.system.as_deref());
    own.unwrap_or(&file.scenario.system)
}

/// The tab that a variant's name belongs to.
pub fn tab_of(file: &Lesson, name: &str) -> Option<usize> {
    file.variant_index(name.split([SCENARIO, JOINS]).next()?)
}

/// The name of a scenario's variant.
pub fn scenario_name(tab: &str, scenario: &str) -> String {
    format!("{tab}{SCENARIO}{scenario}")
}

/// A variant's name without the clients that the learner has added.
pub fn without_joins(name: &str) -> &str {
    name.split(JOINS).next().unwrap_or(name)
}

/// The start time of each client that the learner added, as encoded in a variant's name.
pub fn joins(name: &str) -> impl Iterator<Item = &str> {
    name.split(JOINS).skip(1)
}

/// The file as a lesson with only the variant of this tab's first story.
pub fn lesson_of(file: &Playground, tab: usize) -> Option<Lesson> {
    let variant = match file.first_story(tab) {
        Some(story) => of_scenario(&file.lesson, story)?,
        None => file.lesson.variants.get(tab)?.clone(),
    };
    Some(file.lesson.with_only(vec![variant]))
}

/// A variant with one more client, which starts at this time. The clients' programs repeat in
/// turn. `None` if there is no hue left for it.
pub fn with_client(lesson: &Lesson, variant: &Variant, start: Micros) -> Option<Variant> {
    let [first, now] = [&lesson.variants[0], variant].map(|own| lesson.scenario_of(own).clients);
    let mut client = first
        .values()
        .nth(now.len().checked_rem(first.len())?)
        .filter(|_| now.len() < MOST_HUES)?
        .clone();
    (client.label, client.start) = (None, Some(start.to_string()));
    let id =
        ('a'..='z').map(|letter| format!("client-{letter}")).find(|id| !now.contains_key(id))?;
    // A variant of another system replaces all clients if it names one.
    let mut larger = variant.clone();
    larger.clients = now;
    larger.clients.insert(id, client);
    larger.name += &format!("{JOINS}{start}");
    Some(larger)
}

fn with_clients<'s>(
    lesson: &Lesson,
    variant: Variant,
    mut starts: impl Iterator<Item = &'s str>,
) -> Option<Variant> {
    starts.try_fold(variant, |variant, start| with_client(lesson, &variant, Micros::parse(start)?))
}

/// A scenario's variant. It builds on its tab's in the file, and not on the first story's.
pub fn of_scenario(file: &Lesson, scenario: &Scenario) -> Option<Variant> {
    let lesson = &file.with_only(vec![file.variants.get(scenario.tab)?.clone()]);
    let starts = scenario.joins.iter().map(String::as_str);
    let mut variant = with_clients(lesson, lesson.variants[0].clone(), starts)?;
    for [id, start] in &scenario.starts {
        variant.clients = lesson.scenario_of(&variant).clients;
        variant.clients.get_mut(id)?.start = Some(start.clone());
    }
    let edit = |text: &String| SourceText { text: text.clone(), ..SourceText::default() };
    variant.edits.extend(scenario.edits.iter().map(edit));
    variant.name.clone_from(&scenario.variant);
    Some(variant)
}

/// This tab's variant with a name.
pub fn named(file: &Playground, lesson: &Lesson, name: &str) -> Option<Variant> {
    let first = match without_joins(name) {
        own if own == lesson.variants[0].name => lesson.variants[0].clone(),
        scenario => of_scenario(&file.lesson, file.scenario(scenario)?)?,
    };
    with_clients(lesson, first, joins(name))
}
