//! Validates a lesson's programs, edits, assertions and anchors by compiling its scenarios.

use std::rc::Rc;

use lockscope_core::run::{self, ClientSpec, Compiled, Names, ScenarioError};
use lockscope_core::sim::{LineError, Scanner, instead, list};
use lockscope_core::systems::Registry;
use lockscope_narrate::sweep::fill_in;
use toml::Spanned;
use toml::de::{DeTable, DeValue};

use super::heading::BeatDraft;
use super::length;
use super::markdown::LessonBody;
use super::scenario::copied;
use super::source::Source;
use super::toml_reader::short;
use crate::assertion::{Assertion, EventRef};
use crate::beat::Beat;
use crate::exercise::LessonTask;
use crate::model::Lesson;
use crate::variant::{BASE, Variant};

/// Runs the checks that need a compiled scenario, and locates their errors in the file.
pub(super) struct Checker<'c, 's, 't> {
    pub(super) source: &'c mut Source<'s>,
    pub(super) tree: &'c Spanned<DeTable<'t>>,
    pub(super) base: usize,
}

impl Checker<'_, '_, '_> {
    pub(super) fn check(&mut self, lesson: &Lesson, words: &LessonBody) {
        for variant in &lesson.variants {
            let compiled = self.compile(lesson, variant);
            // Even if a program has errors, the names are known and assertions can be checked.
            let Some(names) = compiled.map(|c| c.names).or_else(|| names(lesson, variant)) else {
                continue;
            };
            self.variant(lesson, variant, &names);
            self.linked(lesson, variant);
            self.labels(lesson, variant, &names);
            for draft in &words.beats {
                self.heading(draft, &variant.name, &names);
            }
        }
        for draft in &words.beats {
            self.exists_at(lesson, &draft.beat.variant, draft.variant_byte);
            if let Some(beside) = &draft.beat.beside {
                self.exists_at(lesson, beside, draft.beside_byte);
            }
            self.deed(lesson, draft);
        }
        for (name, byte) in &words.runs {
            self.exists_at(lesson, name, *byte);
        }
        self.evidence(lesson, words);
        for (index, task) in lesson.tasks.iter().enumerate() {
            self.task(lesson, index, task);
        }
        for (index, card) in lesson.cards.iter().enumerate() {
            self.exists(lesson, &card.variant.text, &["card", &index.to_string(), "variant"]);
        }
        self.debate(lesson);
        self.pin(lesson);
        self.race(lesson);
        self.sweeps(lesson, words);
        for (index, prediction) in lesson.predictions.iter().enumerate() {
            self.exists(lesson, &prediction.variant, &["predict", &index.to_string(), "variant"]);
            if lesson.predictions.iter().take(index).any(|p| p.id == prediction.id) {
                let message = format!("found the prediction `{}` twice", prediction.id);
                self.wrong(&["predict", &index.to_string(), "id"], 0, message);
            }
        }
        // Hints would only distract from errors.
        if self.source.errors.is_empty() {
            let say_byte = self.base + find(self.tree, &["say"]).0.start;
            length::hints(self.source, lesson, words, say_byte);
        }
    }

    /// Reports a name in the text that is no variant's.
    fn exists_at(&mut self, lesson: &Lesson, variant: &str, byte: usize) {
        if let Some(message) = unknown_variant(lesson, variant) {
            self.source.wrong(byte, message);
        }
    }

    /// Checks the events and nodes that a part's heading names in this variant.
    fn heading(&mut self, draft: &BeatDraft, variant: &str, names: &Names) {
        let (beat, deed) = (&draft.beat, draft.beat.deed.as_ref());
        let is_own = beat.variant == variant;
        if is_own || beat.beside.as_deref() == Some(variant) {
            let at = &beat.at.text;
            self.attribute(EventRef::parse(at, names), at, draft.at_byte);
        }
        if !is_own {
            return;
        }
        if let Some(goal) = deed.and_then(|deed| deed.goal.as_ref()) {
            let example = " (a goal is an assertion, such as `goal=\"lost_updates >= 1\"`)";
            let advise = |error: LineError| LineError { message: error.message + example, ..error };
            let parsed = condition(&goal.text, names).map_err(advise);
            self.attribute(parsed, &goal.text, draft.goal_byte);
        }
        let on = deed.and_then(|deed| deed.on.as_ref());
        for (id, byte) in [(beat.mark.as_ref(), draft.mark_byte), (on, draft.on_byte)] {
            if let Some(message) = id.and_then(|id| unknown_node(names, id)) {
                self.source.wrong(byte, message);
            }
        }
    }

    /// Checks that each design of the race is a variant with the race's cell.
    fn race(&mut self, lesson: &Lesson) {
        let Some(race) = &lesson.race else { return };
        for design in &race.designs {
            if let Some(message) = unknown_variant(lesson, &design.text) {
                self.source.wrong_at(design.place, message);
            } else if let Ok(Compiled { names, .. }) = lesson.compile(&design.text, &[])
                && !names.cells.contains(&race.cell)
            {
                let known = instead(&race.cell, "cells", names.cells.iter().map(String::as_str));
                let message = format!("this design has no cell `{}`{known}", short(&race.cell));
                self.source.wrong_at(design.place, message);
            }
        }
    }

    /// Checks that each sweep can run with each distribution, and that each part's sweep exists.
    fn sweeps(&mut self, lesson: &Lesson, words: &LessonBody) {
        for sweep in &lesson.sweeps {
            let checked = (0..sweep.draws.len().max(1)).try_for_each(|draw| {
                let results = lesson.plan(sweep, draw)?;
                let says = fill_in(sweep.says.as_deref().unwrap_or_default(), &results, 0);
                let Some(rest) = says.find('{').map(|open| short(&says[open..])) else {
                    return Ok(());
                };
                Err(format!("found `{rest}` in `says`, expected `{{value}}` or a figure of a line"))
            });
            if let Err(message) = checked {
                self.source.wrong_at(sweep.vary.place, format!("in this sweep: {message}"));
            }
        }
        for BeatDraft { beat, heading_byte, .. } in &words.beats {
            if let Some(id) = beat.sweep.as_ref().filter(|_| lesson.sweep_of(beat).is_none()) {
                let known = instead(id, "sweeps", lesson.sweeps.iter().map(|s| s.id.as_str()));
                self.source.wrong(*heading_byte, format!("no sweep `{}`{known}", short(id)));
            }
        }
    }

    /// Checks that each label has a node. The scenario's labels name the nodes of the base variant.
    fn labels(&mut self, lesson: &Lesson, variant: &Variant, names: &Names) {
        let shared = lesson.scenario.labels.keys().filter(|_| variant.name == BASE);
        let shared = shared.map(|id| (id, vec!["scenario", "labels", id]));
        let own =
            variant.labels.keys().map(|id| (id, vec!["variants", &variant.name, "labels", id]));
        for (id, path) in shared.chain(own) {
            if let Some(message) = unknown_node(names, id) {
                self.wrong(&path, 0, message);
            }
        }
    }

    /// Reports an error in the value of a heading's attribute, which starts at `byte`.
    fn attribute<T>(&mut self, parsed: Result<T, LineError>, text: &str, byte: usize) {
        if let Err(error) = parsed {
            let skipped: usize = text.chars().take(error.at).map(char::len_utf8).sum();
            self.wrong_in_code(byte + skipped, error.message);
        }
    }

    /// Checks that a deed is part of the story and leads to another variant.
    fn deed(&mut self, lesson: &Lesson, draft: &BeatDraft) {
        let Some(deed) = &draft.beat.deed else { return };
        if draft.beat.deeper {
            let message = "found an action below `# Go deeper`, expected it in the story";
            self.source.wrong(draft.heading_byte, message);
        } else if let Some(message) = unknown_variant(lesson, &deed.variant) {
            self.source.wrong(draft.do_byte, message);
        } else if deed.variant == draft.beat.variant {
            let message = "found the part's own variant, expected the one that the action leads to";
            self.source.wrong(draft.do_byte, message);
        }
    }

    /// Checks that every citation has an evidence entry, and that every entry is cited.
    fn evidence(&mut self, lesson: &Lesson, words: &LessonBody) {
        for (id, byte) in &words.evidence {
            if !lesson.evidence.iter().any(|e| e.id == *id) {
                let known = list(lesson.evidence.iter().map(|e| e.id.as_str()));
                let message = match known.as_str() {
                    "none" => format!("no evidence `{}`, expected it as `[[evidence]]`", short(id)),
                    _ => format!("no evidence `{}`; the entries are {known}", short(id)),
                };
                self.source.wrong(*byte, message);
            }
        }
        for (index, evidence) in lesson.evidence.iter().enumerate() {
            let id = &evidence.id;
            let path = ["evidence", &index.to_string(), "id"];
            if lesson.evidence.iter().take(index).any(|e| e.id == *id) {
                let message = format!("found the evidence `{id}` twice, expected another id");
                self.wrong(&path, 0, message);
            } else if !words.evidence.iter().any(|mark| mark.0 == *id)
                && !lesson.debate.iter().any(|point| point.evidence == *id)
            {
                let message =
                    format!("nothing cites this evidence, expected `[^{id}]` in the text");
                self.wrong(&path, 0, message);
            }
        }
    }

    /// Checks that a task's solution compiles and that its assertions parse against it.
    fn task(&mut self, lesson: &Lesson, index: usize, task: &LessonTask) {
        let place = index.to_string();
        if let Some(message) = unknown_variant(lesson, &task.variant) {
            return self.wrong(&["task", &place, "variant"], 0, message);
        }
        let compiled = match lesson.compile_edited(&task.variant, &task.solution) {
            Ok(compiled) => compiled,
            Err(errors) => {
                // Errors in the scenario itself are reported for the variant.
                for error in errors {
                    if let [key, edit] = error.place.path.as_slice()
                        && key == "edits"
                    {
                        let path = ["task", &place, "solution", edit];
                        self.wrong(&path, error.place.at, error.message);
                    }
                }
                return;
            }
        };
        for (number, line) in task.done.iter().enumerate() {
            let parsed = condition(&line.text, &compiled.names);
            self.line(parsed, &["task", &place, "done", &number.to_string()]);
        }
        for (number, step) in task.steps.iter().enumerate() {
            let parsed = condition(&step.done.text, &compiled.names);
            self.line(parsed, &["task", &place, "steps", &number.to_string(), "done"]);
        }
    }

    fn compile(&mut self, lesson: &Lesson, variant: &Variant) -> Option<Compiled> {
        let switches = if variant.name == BASE { switches_of_base(lesson) } else { Vec::new() };
        let extra: Vec<String> =
            switches.iter().map(|i| lesson.defences[*i].edit.text.clone()).collect();
        let clients = &lesson.scenario.clients;
        // A variant may have more copies of a client than the scenario, but others only with its own system.
        let known = |id: &String| {
            let of = copied(id);
            let another = |other: &String| of.is_some() && copied(other) == of;
            clients.contains_key(id) || clients.keys().any(another)
        };
        for id in variant.clients.keys().filter(|id| variant.system.is_none() && !known(id)) {
            let known = list(clients.keys().map(String::as_str));
            let message = format!("no client `{}` to replace; the clients are {known}", short(id));
            self.wrong(&["variants", &variant.name, "clients", id], 0, message);
        }
        match lesson.compile(&variant.name, &extra) {
            Ok(compiled) => Some(compiled),
            Err(errors) => {
                for error in errors {
                    self.scenario_error(variant, &switches, &error);
                }
                None
            }
        }
    }

    /// Reports a scenario error at the file position that caused it. `switches` are the
    /// defences whose edits followed the variant's own.
    fn scenario_error(&mut self, variant: &Variant, switches: &[usize], error: &ScenarioError) {
        let path: Vec<&str> = error.place.path.iter().map(String::as_str).collect();
        let (at, message) = (error.place.at, &error.message);
        match path.as_slice() {
            ["edits", index] => {
                let own = variant.edits.len();
                let number: usize = index.parse().unwrap_or(0);
                if number < own {
                    self.wrong(&["variants", &variant.name, "edits", index], at, message);
                } else {
                    let defence = switches[number - own].to_string();
                    self.wrong(&["defence", &defence, "edit"], at, message);
                }
            }
            ["edits"] => self.wrong(&["variants", &variant.name, "edits"], at, message),
            _ if variant.has_own(&path) => {
                let whole = [&["variants", &variant.name][..], &path].concat();
                self.wrong(&whole, at, message);
            }
            // The inherited line may be right for every other variant.
            _ if variant.system.is_some() => {
                let message = format!("in the variant `{}`: {message}", variant.name);
                self.wrong(&[&["scenario"][..], &path].concat(), at, message);
            }
            _ => self.wrong(&[&["scenario"][..], &path].concat(), at, message),
        }
    }

    /// Checks that a beat links to each variant that has `shows` or `at`. A variant with the same
    /// setup as a goal or a task needs no link, because it can explain a learner's attempt.
    fn linked(&mut self, lesson: &Lesson, variant: &Variant) {
        let key = match (&variant.shows, &variant.at) {
            (Some(_), _) => "shows",
            // A case opens at this event.
            (None, Some(_)) if lesson.report.is_some() && variant.name == crate::variant::BASE => {
                return;
            }
            (None, Some(_)) => "at",
            (None, None) => return,
        };
        let has_goal = |beat: &&Beat| beat.deed.as_ref().is_some_and(|deed| deed.goal.is_some());
        let goals = lesson.beats.iter().filter(has_goal).map(|beat| &beat.variant);
        let starts = goals.chain(lesson.tasks.iter().map(|task| &task.variant));
        let explains_attempts =
            starts.filter_map(|name| lesson.variant(name)).any(|start| start.same_scene(variant));
        // A scenario has no parts, so its links come from other pages.
        if !lesson.beats.is_empty()
            && !explains_attempts
            && lesson.links_to(&variant.name).is_none()
        {
            let link = format!("expected a link `[words](run:{})` in a part", variant.name);
            let message = format!("no link leads to this run, so learners never see this; {link}");
            self.wrong(&["variants", &variant.name, key], 0, message);
        }
    }

    fn variant(&mut self, lesson: &Lesson, variant: &Variant, names: &Names) {
        for (index, line) in variant.expect.iter().enumerate() {
            let parsed = Assertion::parse(&line.text, names);
            self.line(parsed, &["variants", &variant.name, "expect", &index.to_string()]);
        }
        if let Some(at) = &variant.at {
            self.line(EventRef::parse(&at.text, names), &["variants", &variant.name, "at"]);
        }
        let own = lesson.predictions.iter().enumerate();
        for (index, prediction) in own.filter(|(_, p)| p.variant == variant.name) {
            let index = index.to_string();
            self.line(EventRef::parse(&prediction.at.text, names), &["predict", &index, "at"]);
            self.line(
                EventRef::parse(&prediction.shown.text, names),
                &["predict", &index, "shown"],
            );
            for (number, answer) in prediction.answers.iter().enumerate() {
                let parsed = condition(&answer.when.text, names);
                let path = ["predict", &index, "answers", &number.to_string(), "when"];
                self.line(parsed, &path);
            }
        }
    }

    fn line<T>(&mut self, parsed: Result<T, LineError>, path: &[&str]) {
        if let Err(error) = parsed {
            self.wrong(path, error.at, error.message);
        }
    }

    pub(super) fn wrong(&mut self, path: &[&str], at: usize, message: impl Into<String>) {
        let (span, is_text) = find(self.tree, path);
        let literal = span.start + self.base..span.end + self.base;
        let byte = if is_text { self.source.inside(literal, at) } else { literal.start };
        self.wrong_in_code(byte, message.into());
    }

    /// Reports an error. If it is at an operand that `[show]` has as a value's name, adds the number.
    fn wrong_in_code(&mut self, byte: usize, mut message: String) {
        let (before, rest) = self.source.text.split_at_checked(byte).unwrap_or_default();
        let word = rest.split(|c: char| !c.is_alphanumeric() && c != '_').next().unwrap_or("");
        let show = self.tree.get_ref().get("show").and_then(|show| show.get_ref().as_table());
        let number = show.into_iter().flatten().find_map(|(_, entry)| {
            let names = entry.get_ref().get("as").unwrap_or(entry).get_ref().as_array()?;
            names.iter().position(|name| name.get_ref().as_str() == Some(word))
        });
        if let Some(number) = number.filter(|_| before.trim_end().ends_with(['=', '<', '>'])) {
            message += &format!("; `[show]` only names values, so write `{number}` for `{word}`");
        }
        self.source.wrong(byte, message);
    }
}

/// Parses an assertion that the page tests after every edit. A search is too slow for that.
fn condition(text: &str, names: &Names) -> Result<(), LineError> {
    if Assertion::parse(text, names)?.is_search() {
        let expected = "an assertion about one run; a count of pauses belongs in `expect`";
        return Err(Scanner::new(text).expected(expected));
    }
    Ok(())
}

/// The names of a variant's scenario, compiled without the client programs.
fn names(lesson: &Lesson, variant: &Variant) -> Option<Rc<Names>> {
    let mut scenario = lesson.scenario_of(variant);
    for client in scenario.clients.values_mut() {
        *client = ClientSpec { label: client.label.take(), ..ClientSpec::default() };
    }
    run::compile(&scenario, &[], &Registry::standard()).ok().map(|compiled| compiled.names)
}

fn unknown_node(names: &Names, id: &str) -> Option<String> {
    if names.find(id).is_some() {
        return None;
    }
    let known = instead(id, "nodes", names.nodes.iter().map(|node| node.id.as_str()));
    Some(format!("no node `{}`{known}", short(id)))
}

pub(super) fn unknown_variant(lesson: &Lesson, name: &str) -> Option<String> {
    if lesson.variant(name).is_some() {
        return None;
    }
    let known = instead(name, "variants", lesson.variants.iter().map(|v| v.name.as_str()));
    Some(format!("no variant `{}`{known}", short(name)))
}

/// The byte range of the value at this path, and whether the value is a string. Falls back to the
/// longest existing prefix of the path. For a table, returns the range of its key.
fn find(tree: &Spanned<DeTable<'_>>, path: &[&str]) -> (std::ops::Range<usize>, bool) {
    let (mut span, mut inner) = (0..0, None::<&DeValue<'_>>);
    for key in path {
        let found = match inner {
            None => entry(tree.get_ref(), key),
            Some(DeValue::Table(table)) => entry(table, key),
            Some(DeValue::Array(items)) => {
                items.get(key.parse().unwrap_or(usize::MAX)).map(|item| (item.span(), item))
            }
            Some(_) => None,
        };
        let Some((key_span, value)) = found else { return (span, false) };
        span = if value.get_ref().is_table() { key_span } else { value.span() };
        inner = Some(value.get_ref());
    }
    (span, inner.is_some_and(DeValue::is_str))
}

/// The entry with this key; a dotted key may be written as a table within a table.
fn entry<'v, 't>(
    table: &'v DeTable<'t>,
    key: &str,
) -> Option<(std::ops::Range<usize>, &'v Spanned<DeValue<'t>>)> {
    // Report a copy's errors at the original client.
    let direct = table.get_key_value(key).or_else(|| table.get_key_value(copied(key)?));
    let (found, value) = direct.or_else(|| {
        let (first, rest) = key.split_once('.')?;
        table.get(first)?.get_ref().as_table()?.get_key_value(rest)
    })?;
    Some((found.span(), value))
}

/// The indices of the defences that the base must take: all but those that fit only another design.
fn switches_of_base(lesson: &Lesson) -> Vec<usize> {
    let designs = || lesson.variants.iter().filter(|variant| variant.system.is_some());
    let belongs_elsewhere = |index: &usize| {
        let edit = std::slice::from_ref(&lesson.defences[*index].edit.text);
        let fits = |name: &str| lesson.compile(name, edit).is_ok();
        designs().any(|design| fits(&design.name)) && !fits(BASE)
    };
    (0..lesson.defences.len()).filter(|index| !belongs_elsewhere(index)).collect()
}
