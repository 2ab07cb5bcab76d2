//! Parses packed lessons without `serde_json`, which saves about 20 kB of gzipped download. The
//! serde attributes of the lesson types define the format. A test compares both parsers.

use super::debate::{DebatePoint, Pin, PointRun, Ruling};
use super::exercise::{Answer, LessonTask, Level, Predict, Recall, TaskStep};
use super::model::{
    Beat, Card, CaseReport, Class, Deed, Defence, Evidence, Lesson, NextLesson, RealServer, Teach,
    Typed, Variant,
};
use super::position::{SourcePosition, SourceText};
use super::race::{FaultScript, Race};
use super::text::{Block, Inline, LinkTarget};
use crate::json::Json;
use crate::run::link::FIRST_EDITION;
use crate::run::{ClientSpec, ResourceSpec, Scenario};
use crate::sim::Table;
use crate::systems::Basis;

/// Parses a lesson that `pack` wrote.
///
/// # Errors
/// The text has an unexpected value. The message says where.
pub fn unpack(text: &str) -> Result<Lesson, String> {
    Lesson::read(&Json::parse(text)?)
}

trait Packed: Sized {
    fn read(json: &Json) -> Result<Self, String>;

    /// The default for a missing field, or `None` if the field is required.
    fn missing() -> Option<Self> {
        None
    }
}

fn expected<T>(what: &str) -> Result<T, String> {
    Err(format!("expected {what}"))
}

/// Prefixes an error with the enclosing field name or index.
fn inside(name: &str, wrong: String) -> String {
    format!("{name}: {wrong}")
}

fn field<T: Packed>(json: &Json, name: &str, default: Option<T>) -> Result<T, String> {
    match json.get(name) {
        Some(value) => T::read(value).map_err(|wrong| inside(name, wrong)),
        None => default.or_else(T::missing).ok_or_else(|| inside(name, "it is missing".into())),
    }
}

fn list(json: &Json) -> Result<&[Json], String> {
    match json {
        Json::List(values) => Ok(values),
        _ => expected("a list"),
    }
}

/// Reads an object with one field as an enum variant's name and payload.
fn case(json: &Json) -> Result<(&str, &Json), String> {
    match json {
        Json::Object(fields) if fields.len() == 1 => Ok((&fields[0].0, &fields[0].1)),
        _ => expected("an object with one field"),
    }
}

impl Packed for String {
    fn read(json: &Json) -> Result<String, String> {
        match json {
            Json::Text(text) => Ok(text.clone()),
            _ => expected("text"),
        }
    }
}

impl Packed for bool {
    fn read(json: &Json) -> Result<bool, String> {
        match json {
            Json::Bool(yes) => Ok(*yes),
            _ => expected("true or false"),
        }
    }

    fn missing() -> Option<bool> {
        Some(false)
    }
}

impl Packed for u64 {
    fn read(json: &Json) -> Result<u64, String> {
        match json {
            Json::Number(number) => Ok(*number),
            _ => expected("a whole number from 0"),
        }
    }
}

impl Packed for u32 {
    fn read(json: &Json) -> Result<u32, String> {
        u64::read(json)?.try_into().or_else(|_| expected("a smaller number"))
    }
}

impl Packed for i64 {
    fn read(json: &Json) -> Result<i64, String> {
        match json {
            Json::Negative(number) => Ok(*number),
            _ => u64::read(json)?.try_into().or_else(|_| expected("a smaller number")),
        }
    }
}

impl<T: Packed> Packed for Vec<T> {
    fn read(json: &Json) -> Result<Vec<T>, String> {
        let mut out = Vec::new();
        for (index, value) in list(json)?.iter().enumerate() {
            out.push(T::read(value).map_err(|wrong| inside(&index.to_string(), wrong))?);
        }
        Ok(out)
    }

    fn missing() -> Option<Vec<T>> {
        Some(Vec::new())
    }
}

impl<T: Packed> Packed for Option<T> {
    fn read(json: &Json) -> Result<Option<T>, String> {
        match json {
            Json::Null => Ok(None),
            value => T::read(value).map(Some),
        }
    }

    fn missing() -> Option<Option<T>> {
        Some(None)
    }
}

impl<A: Packed, B: Packed> Packed for (A, B) {
    fn read(json: &Json) -> Result<(A, B), String> {
        match list(json)? {
            [a, b] => Ok((A::read(a)?, B::read(b)?)),
            _ => expected("two values"),
        }
    }
}

impl<T: Packed> Packed for Table<String, T> {
    fn read(json: &Json) -> Result<Table<String, T>, String> {
        let Json::Object(fields) = json else { return expected("an object") };
        let mut table = Table::new();
        for (name, value) in fields {
            table.insert(name.clone(), T::read(value).map_err(|wrong| inside(name, wrong))?);
        }
        Ok(table)
    }

    fn missing() -> Option<Table<String, T>> {
        Some(Table::new())
    }
}

impl Packed for SourceText {
    fn read(json: &Json) -> Result<SourceText, String> {
        Ok(SourceText { text: String::read(json)?, place: SourcePosition::default() })
    }
}

/// Packed lessons never contain the teacher's notes.
impl Packed for Teach {
    fn read(_: &Json) -> Result<Teach, String> {
        expected("nothing")
    }

    fn missing() -> Option<Teach> {
        Some(Teach::default())
    }
}

/// Implements `Packed` for structs, field by field. `field = "key"` gives a different JSON key, and
/// `field: default` the value of a missing field.
macro_rules! packed {
    ($($name:ident { $($field:ident $(= $key:literal)? $(: $default:expr)?),* $(,)? })*) => {$(
        impl Packed for $name {
            fn read(json: &Json) -> Result<$name, String> {
                Ok($name { $($field: field(json, packed!(@ $field $($key)?), None$(.or(Some($default)))?)?),* })
            }
        }
    )*};
    (@ $field:ident) => { stringify!($field) };
    (@ $field:ident $key:literal) => { $key };
}

packed! {
    Lesson {
        id, number, title, minutes, class, covers, faults, hook, say, scenario, variants, defences, predictions, recall, tasks,
        cards, debate, rulings = "verdict", pin, evidence, machines, report, teach, intro, beats,
        edition: FIRST_EDITION, newest_edition, next, ask, remember, race,
    }
    NextLesson { id, title }
    Variant { name, title, system, locks, resources, tables, settings, clients, cells, labels, invariant, gateway, edits, expect, shows, at }
    Defence { title, edit }
    Beat { id, title, at, variant, blocks, deed, deeper }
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
            fn read(json: &Json) -> Result<$name, String> {
                match json {
                    $(Json::Text(word) if word == $word => Ok($name::$case),)*
                    _ => expected(concat!("one of", $(" ", $word),*)),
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
    fn read(json: &Json) -> Result<Block, String> {
        let (kind, value) = case(json)?;
        let block = match kind {
            "paragraph" => Packed::read(value).map(Block::Paragraph),
            "list" => Packed::read(value).map(Block::List),
            "steps" => Packed::read(value).map(Block::Steps),
            "code" => Packed::read(value).map(Block::Code),
            "quote" => Packed::read(value).map(Block::Quote),
            _ => expected("a kind of block"),
        };
        block.map_err(|wrong| inside(kind, wrong))
    }
}

impl Packed for Inline {
    fn read(json: &Json) -> Result<Inline, String> {
        let (kind, value) = case(json)?;
        let inline = match kind {
            "text" => Packed::read(value).map(Inline::Text),
            "emphasis" => Packed::read(value).map(Inline::Emphasis),
            "strong" => Packed::read(value).map(Inline::Strong),
            "code" => Packed::read(value).map(Inline::Code),
            "link" => <(LinkTarget, Vec<Inline>)>::read(value).map(|(to, of)| Inline::Link(to, of)),
            "evidence" => Packed::read(value).map(Inline::Evidence),
            _ => expected("a kind of inline text"),
        };
        inline.map_err(|wrong| inside(kind, wrong))
    }
}

impl Packed for LinkTarget {
    fn read(json: &Json) -> Result<LinkTarget, String> {
        let (kind, value) = case(json)?;
        let id = String::read(value)?;
        match kind {
            "beat" => Ok(LinkTarget::Beat(id)),
            "lesson" => Ok(LinkTarget::Lesson(id)),
            "run" => Ok(LinkTarget::Run(id)),
            "live" => Ok(LinkTarget::Live(id)),
            "search" => Ok(LinkTarget::Search(id)),
            "level" => Packed::read(value).map(LinkTarget::Level),
            _ => expected("a kind of link"),
        }
    }
}
