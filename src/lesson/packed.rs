//! Parses packed lessons without `serde_json`, which saves about 20 kB of gzipped download. The
//! serde attributes of the lesson types define the format. A test compares both parsers.

use std::fmt::Display;

use lockscope_core::run::link::FIRST_EDITION;
use lockscope_core::run::{ClientSpec, ResourceSpec, Scenario};
use lockscope_core::sim::Table;
use lockscope_core::systems::Basis;
use lockscope_narrate::Json;

use super::debate::{DebatePoint, Pin, PointRun, Ruling};
use super::exercise::{Answer, LessonTask, Level, Predict, Recall, TaskStep};
use super::model::{
    Beat, Card, CaseReport, Class, Deed, Defence, Evidence, Lesson, NextLesson, RealServer, Teach,
    Typed, Variant,
};
use super::position::{SourcePosition, SourceText};
use super::race::{FaultScript, Race};
use super::sweep::{Sweep, SweepLine};
use super::text::{Block, Inline, LinkTarget};

/// Parses a lesson that `pack` wrote.
///
/// # Errors
/// The text has an unexpected value. The message says where.
pub fn unpack(text: &str) -> Result<Lesson, String> {
    let mut problem = Problem(None);
    let lesson = Lesson::read(&Json::parse(text)?, &mut problem);
    problem.0.map_or(Ok(lesson), Err)
}

/// The first unexpected value. Reading goes on with a stand-in after it, because an early return
/// from each field would double the code of this file.
struct Problem(Option<String>);

impl Problem {
    /// Notes what should have stood here, and passes the stand-in on.
    fn expected<T>(&mut self, what: &str, stand_in: T) -> T {
        self.note("expected ", what);
        stand_in
    }

    fn note(&mut self, verb: &str, what: &str) {
        self.0.get_or_insert_with(|| [verb, what].concat());
    }

    /// Takes over a problem that was found inside a field or a list entry.
    fn inside(&mut self, name: &dyn Display, inner: Problem) {
        if let Some(wrong) = inner.0 {
            self.note(&format!("{name}: "), &wrong);
        }
    }
}

trait Packed: Sized {
    /// Whether a field of this type may be missing. It is then read from `null`.
    const OPTIONAL: bool = false;

    fn read(json: &Json, problem: &mut Problem) -> Self;
}

fn entry<T: Packed>(name: &dyn Display, json: &Json, problem: &mut Problem) -> T {
    let mut inner = Problem(None);
    let value = T::read(json, &mut inner);
    problem.inside(name, inner);
    value
}

fn field<T: Packed>(json: &Json, name: &str, problem: &mut Problem) -> T {
    if let Some(value) = json.get(name) {
        return entry(&name, value, problem);
    }
    if !T::OPTIONAL {
        problem.note(name, ": it is missing");
    }
    T::read(&Json::Null, &mut Problem(None))
}

fn list<'j>(json: &'j Json, problem: &mut Problem) -> &'j [Json] {
    match json {
        Json::List(values) => values,
        _ => problem.expected("a list", &[]),
    }
}

/// Reads an object with one field as an enum variant's name and payload.
fn case<'j>(json: &'j Json, problem: &mut Problem) -> (&'j str, &'j Json) {
    match json {
        Json::Object(fields) if fields.len() == 1 => (&fields[0].0, &fields[0].1),
        _ => problem.expected("an object with one field", ("", json)),
    }
}

impl Packed for String {
    fn read(json: &Json, problem: &mut Problem) -> String {
        match json {
            Json::Text(text) => text.clone(),
            _ => problem.expected("text", String::new()),
        }
    }
}

impl Packed for bool {
    const OPTIONAL: bool = true;

    fn read(json: &Json, problem: &mut Problem) -> bool {
        match json {
            Json::Bool(yes) => *yes,
            _ => problem.expected("true or false", false),
        }
    }
}

impl Packed for u64 {
    fn read(json: &Json, problem: &mut Problem) -> u64 {
        match json {
            Json::Number(number) => *number,
            _ => problem.expected("a whole number from 0", 0),
        }
    }
}

impl Packed for u32 {
    fn read(json: &Json, problem: &mut Problem) -> u32 {
        u64::read(json, problem)
            .try_into()
            .unwrap_or_else(|_| problem.expected("a smaller number", 0))
    }
}

impl Packed for i64 {
    fn read(json: &Json, problem: &mut Problem) -> i64 {
        if let Json::Negative(number) = json {
            return *number;
        }
        u64::read(json, problem)
            .try_into()
            .unwrap_or_else(|_| problem.expected("a smaller number", 0))
    }
}

impl<T: Packed> Packed for Vec<T> {
    const OPTIONAL: bool = true;

    fn read(json: &Json, problem: &mut Problem) -> Vec<T> {
        let mut out = Vec::new();
        for (index, value) in list(json, problem).iter().enumerate() {
            out.push(entry(&index, value, problem));
        }
        out
    }
}

impl<T: Packed> Packed for Option<T> {
    const OPTIONAL: bool = true;

    fn read(json: &Json, problem: &mut Problem) -> Option<T> {
        (!matches!(json, Json::Null)).then(|| T::read(json, problem))
    }
}

impl<A: Packed, B: Packed> Packed for (A, B) {
    fn read(json: &Json, problem: &mut Problem) -> (A, B) {
        let (a, b) = match list(json, problem) {
            [a, b] => (a, b),
            _ => problem.expected("two values", (&Json::Null, &Json::Null)),
        };
        (A::read(a, problem), B::read(b, problem))
    }
}

impl<T: Packed> Packed for Table<String, T> {
    const OPTIONAL: bool = true;

    fn read(json: &Json, problem: &mut Problem) -> Table<String, T> {
        let mut table = Table::new();
        let Json::Object(fields) = json else { return problem.expected("an object", table) };
        for (name, value) in fields {
            table.insert(name.clone(), entry(name, value, problem));
        }
        table
    }
}

impl Packed for SourceText {
    fn read(json: &Json, problem: &mut Problem) -> SourceText {
        SourceText { text: String::read(json, problem), place: SourcePosition::default() }
    }
}

/// Packed lessons never contain the teacher's notes.
impl Packed for Teach {
    const OPTIONAL: bool = true;

    fn read(_: &Json, problem: &mut Problem) -> Teach {
        problem.expected("nothing", Teach::default())
    }
}

/// Implements `Packed` for structs, field by field. `field = "key"` gives a different JSON key, and
/// `field: default` the value of a missing field.
macro_rules! packed {
    ($($name:ident { $($field:ident $(= $key:literal)? $(: $default:expr)?),* $(,)? })*) => {$(
        impl Packed for $name {
            fn read(json: &Json, problem: &mut Problem) -> $name {
                $name { $($field: packed!(@ json problem $field $(= $key)? $(: $default)?)),* }
            }
        }
    )*};
    (@ $json:ident $problem:ident $field:ident) => { field($json, stringify!($field), $problem) };
    (@ $json:ident $problem:ident $field:ident = $key:literal) => { field($json, $key, $problem) };
    (@ $json:ident $problem:ident $field:ident : $default:expr) => {
        field::<Option<_>>($json, stringify!($field), $problem).unwrap_or($default)
    };
}

packed! {
    Lesson {
        id, number, title, minutes, class, covers, faults, hook, say, scenario, variants, defences, predictions, recall, tasks,
        cards, debate, rulings = "verdict", pin, evidence, machines, report, teach, intro, beats,
        edition: FIRST_EDITION, newest_edition, next, ask, remember, race, sweeps,
    }
    NextLesson { id, title }
    Variant { name, title, system, locks, resources, tables, settings, clients, cells, labels, invariant, gateway, edits, expect, shows, at }
    Defence { title, edit }
    Beat { id, title, at, variant, blocks, deed, sweep, deeper }
    Deed { variant, button, goal, hint }
    Predict { id, question, at, variant, answers, shown, look, why }
    Answer { text, when, misconception, why }
    Recall { question, answer, from }
    LessonTask { level, goal, variant, steps, done, hint, solution }
    TaskStep { text, done, hint }
    Card { text, tray, variant, misconception, why }
    DebatePoint { id, by, title, claim, runs, answers, gave_up, evidence }
    PointRun { variant, shows }
    Ruling { when, correctness, efficiency, says }
    Race { designs, cell, expected, scripts }
    FaultScript { id, title, shows, edits, correct }
    Sweep { id, label, vary, runs, until, lines, limits, draws, draw_label, says }
    SweepLine { title, variant, edits, figures }
    Pin { label, attacks, needs }
    Evidence { id, kind, says, place = "where" }
    RealServer { title, needs, lines }
    Typed { text = "type", prints, note }
    CaseReport { thread, symptom }
    Scenario { system, until, seed, settings, locks, cells, tables, resources, gateway, invariant, labels, currency, clients }
    ResourceSpec { label, cells, lock }
    ClientSpec { label, start, program, tasks, on }
}

/// Implements `Packed` for enums without fields, from the keywords of their variants.
macro_rules! words {
    ($($name:ident { $($word:literal = $case:ident),* $(,)? })*) => {$(
        impl Packed for $name {
            fn read(json: &Json, problem: &mut Problem) -> $name {
                match json {
                    $(Json::Text(word) if word == $word => $name::$case,)*
                    _ => problem.expected(concat!("one of", $(" ", $word),*), [$($name::$case),*][0]),
                }
            }
        }
    )*};
}

words! {
    Class { "correctness" = Correctness, "efficiency" = Efficiency }
    Level { "help" = Help, "challenge" = Challenge }
    Basis {
        "recorded" = Recorded, "source" = Source, "document" = Document, "inference" = Inference,
        "disputed" = Disputed,
    }
}

impl Packed for Block {
    fn read(json: &Json, problem: &mut Problem) -> Block {
        let (kind, value) = case(json, problem);
        match kind {
            "paragraph" => Block::Paragraph(entry(&kind, value, problem)),
            "list" => Block::List(entry(&kind, value, problem)),
            "steps" => Block::Steps(entry(&kind, value, problem)),
            "code" => Block::Code(entry(&kind, value, problem)),
            "quote" => Block::Quote(entry(&kind, value, problem)),
            _ => problem.expected("a kind of block", Block::Code(String::new())),
        }
    }
}

impl Packed for Inline {
    fn read(json: &Json, problem: &mut Problem) -> Inline {
        let (kind, value) = case(json, problem);
        match kind {
            "text" => Inline::Text(entry(&kind, value, problem)),
            "emphasis" => Inline::Emphasis(entry(&kind, value, problem)),
            "strong" => Inline::Strong(entry(&kind, value, problem)),
            "code" => Inline::Code(entry(&kind, value, problem)),
            "link" => {
                let (target, words) = entry(&kind, value, problem);
                Inline::Link(target, words)
            }
            "evidence" => Inline::Evidence(entry(&kind, value, problem)),
            _ => problem.expected("a kind of inline text", Inline::Text(String::new())),
        }
    }
}

impl Packed for LinkTarget {
    fn read(json: &Json, problem: &mut Problem) -> LinkTarget {
        let (kind, value) = case(json, problem);
        let id = String::read(value, problem);
        match kind {
            "beat" => LinkTarget::Beat(id),
            "lesson" => LinkTarget::Lesson(id),
            "run" => LinkTarget::Run(id),
            "live" => LinkTarget::Live(id),
            "search" => LinkTarget::Search(id),
            "level" => LinkTarget::Level(Packed::read(value, problem)),
            _ => problem.expected("a kind of link", LinkTarget::Beat(id)),
        }
    }
}
