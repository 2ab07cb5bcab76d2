//! Runs a race: one script of faults on each design, and the searches over all pauses and crashes.

use lockscope_core::run::Run;
use lockscope_core::search::{HarmCounter, HarmCounts};
use lockscope_core::systems::Registry;
use serde::Serialize;

use super::assertion::cells_at_end;
use super::model::Lesson;
use super::race::Race;

/// The longest script. Each fault is compiled once per design, while the page waits.
const MOST_RACE_FAULTS: usize = 20;

/// The result of one script.
#[derive(Debug)]
pub struct Standings {
    /// One entry per design, in the order of the race.
    pub entries: Vec<Standing>,
    /// The faults that no design accepts, such as mistyped ones.
    pub invalid: Vec<SkippedFault>,
}

/// The result of one design.
#[derive(Debug)]
pub struct Standing {
    /// The variant's name.
    pub name: String,
    /// The variant's title.
    pub title: String,
    /// The run with the variant's own edits, followed by the faults that the design accepts.
    pub run: Run,
    /// The final value of the race's cell.
    pub value: i64,
    /// How the run ended.
    pub finish: Finish,
    /// The valid faults that this design did not face.
    pub skipped: Vec<SkippedFault>,
}

/// How a design's run ended.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Finish {
    /// The run did no harm, and the cell has the expected value.
    Correct,
    /// The run did no harm, but the cell has another value, or the judge cannot tell.
    Incomplete,
    /// The run did harm.
    Harmed,
}

/// A fault that had no part in a run.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
pub struct SkippedFault {
    /// The fault as the script has it.
    pub edit: String,
    /// The reason, as a clause.
    pub why: String,
}

impl Standings {
    /// Applies the faults to each design.
    pub fn of(lesson: &Lesson, race: &Race, faults: &[String]) -> Standings {
        let (faults, extra) = faults.split_at(faults.len().min(MOST_RACE_FAULTS));
        let (mut entries, mut accepted) = (Vec::new(), Vec::new());
        for design in &race.designs {
            let (edits, skipped) = sort_faults(lesson, &design.text, faults);
            entries.extend(Standing::of(lesson, race, &design.text, &edits, skipped));
            accepted.extend(edits);
        }
        let mut invalid = entries.first().map(|entry| entry.skipped.clone()).unwrap_or_default();
        invalid.retain(|fault| !accepted.contains(&fault.edit));
        for entry in &mut entries {
            entry.skipped.retain(|fault| accepted.contains(&fault.edit));
        }
        if let Some(edit) = extra.first() {
            let why = format!("a race uses only the first {MOST_RACE_FAULTS} faults");
            invalid.push(SkippedFault { edit: edit.clone(), why });
        }
        Standings { entries, invalid }
    }
}

/// Separates the faults that a design accepts from the others.
fn sort_faults(
    lesson: &Lesson,
    design: &str,
    faults: &[String],
) -> (Vec<String>, Vec<SkippedFault>) {
    let (mut edits, mut skipped) = (Vec::new(), Vec::new());
    for edit in faults {
        edits.push(edit.clone());
        if let Err(errors) = lesson.compile(design, &edits) {
            edits.pop();
            let why = errors.first().map(|error| error.message.clone()).unwrap_or_default();
            skipped.push(SkippedFault { edit: edit.clone(), why });
        }
    }
    (edits, skipped)
}

impl Standing {
    /// `None` for a design that the lesson's parser would have refused.
    fn of(
        lesson: &Lesson,
        race: &Race,
        design: &str,
        edits: &[String],
        mut skipped: Vec<SkippedFault>,
    ) -> Option<Standing> {
        let variant = lesson.variant(design)?;
        let run = Run::of(lesson.compile(design, edits).ok()?);
        for (index, edit) in (variant.edits.len()..).zip(edits) {
            if run.unused_edits.contains(&index) {
                let why = "it never takes effect in this run".into();
                skipped.push(SkippedFault { edit: edit.clone(), why });
            }
        }
        let cell = run.names().cells.iter().position(|cell| *cell == race.cell)?;
        let value = *cells_at_end(&run).get(cell)?;
        let is_right = value == race.expected && run.judgement.decides_harm();
        let finish = match (run.judgement.verdict.harmed(), is_right) {
            (true, _) => Finish::Harmed,
            (false, true) => Finish::Correct,
            (false, false) => Finish::Incomplete,
        };
        let (name, title) = (variant.name.clone(), variant.title.clone());
        Some(Standing { name, title, run, value, finish, skipped })
    }
}

/// Tries every pause and every crash on one design after another. No script has a part in it.
#[derive(Default)]
pub struct RaceSearch {
    /// The results so far, in the order of the race.
    pub counts: Vec<HarmCounts>,
    counter: Option<HarmCounter>,
}

impl RaceSearch {
    /// Does all of the work at once.
    pub fn finished(lesson: &Lesson, race: &Race) -> Vec<HarmCounts> {
        let mut search = RaceSearch::default();
        while search.step(lesson, race) {}
        search.counts
    }

    /// Does a small part of the work. Returns false if none was left.
    pub fn step(&mut self, lesson: &Lesson, race: &Race) -> bool {
        let Some(design) = race.designs.get(self.counts.len()) else { return false };
        if self.counter.is_none() {
            let compiled = lesson.compile(&design.text, &[]);
            self.counter =
                compiled.and_then(|own| HarmCounter::new(&own, Registry::standard())).ok();
        }
        // A search that cannot start counts as incomplete.
        let counts = self.counter.as_mut().map_or(Some(HarmCounts::default()), HarmCounter::step);
        if let Some(counts) = counts {
            self.counts.push(counts);
            self.counter = None;
        }
        true
    }
}
