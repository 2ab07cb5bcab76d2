//! Links to a moment of a round: `#/play?QUERY`, with the query of a lesson's link.

use lockscope_core::run::link::{Integrity, ParsedLink, run_mark};
use lockscope_core::run::{Link, lengthen, node_ids};
use lockscope_core::sim::Micros;
use lockscope_core::systems::Registry;
use lockscope_lesson::Lesson;

use crate::guide::Phase;
use crate::round::Round;

/// The start of each link's route.
pub const ROUTE: &str = "#/play?";
/// The same in the form that [`Link`] knows.
const AS_LESSON: &str = "#/lesson/play?";
const ID: &str = "play";
/// The `part` of a link that was made after the guided round.
const FREE: &str = "free";

fn parse(route: &str) -> Option<ParsedLink> {
    Link::read(&format!("{AS_LESSON}{}", route.strip_prefix(ROUTE)?))
}

fn tab(lesson: &Lesson, link: &Link) -> Option<usize> {
    let Some(name) = &link.variant else { return Some(0) };
    lesson.variants.iter().position(|variant| variant.name == *name)
}

/// The tab that a link opens. Its system must have loaded before the link is read.
pub fn tab_of_link(lesson: &Lesson, route: &str) -> usize {
    parse(route).and_then(|parsed| tab(lesson, &parsed.link)).unwrap_or(0)
}

fn nodes(lesson: &Lesson, tab: usize) -> Vec<String> {
    node_ids(&lesson.scenario_of(&lesson.variants[tab]), &Registry::standard())
}

/// An unfinished pause stays unfinished, so the receiver can wake the client.
pub fn write(lesson: &Lesson, tab: usize, round: &Round, at: Micros, phase: Phase) -> String {
    let link = Link {
        lesson: ID.into(),
        variant: Some(lesson.variants[tab].name.clone()),
        seed: Some(round.seed()).filter(|seed| *seed != lesson.scenario.seed),
        time: Some(at),
        part: matches!(phase, Phase::Retrying(_) | Phase::Free).then(|| FREE.into()),
        edits: (!round.edits.is_empty()).then(|| round.edits.clone()),
        ..Link::default()
    };
    let route = link.write(&nodes(lesson, tab), round.run().hash());
    format!("{ROUTE}{}", route.strip_prefix(AS_LESSON).unwrap_or_default())
}

/// The round, time and phase of a link. `None` if the link is damaged, or was made on another run.
pub fn read(lesson: &Lesson, route: &str) -> Option<(Round, Option<Micros>, Phase)> {
    let ParsedLink { link, short, mark, .. } = parse(route)?;
    let tab = tab(lesson, &link)?;
    let mut edits = link.edits;
    if let Some(short) = short {
        let lines = edits.insert(Vec::new());
        for line in lengthen(&short, &nodes(lesson, tab)) {
            lines.push(line.ok()?);
        }
    }
    let round = Round::of(lesson, tab, link.seed, edits)?;
    let is_same = match mark {
        Integrity::Unmarked => true,
        Integrity::Whole { run, .. } => run == run_mark(round.run().hash()),
        Integrity::Damaged | Integrity::Version(_) => false,
    };
    let phase = if link.part.is_some() { Phase::Free } else { Phase::Guided };
    is_same.then_some((round, link.time, phase))
}
