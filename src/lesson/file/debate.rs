//! Parses and validates the debate, its verdict and the design challenge in the front matter.

use lockscope_core::sim::list;

use super::toml_reader::{Fields, FrontMatterReader, TomlValue, short};
use super::validate::{Checker, unknown_variant};
use crate::debate::{DebatePoint, Pin, PointRun, Ruling};
use crate::model::Lesson;

/// How many points a debate may have.
pub const MOST_POINTS: usize = 24;
/// The maximum number of defences in a design challenge. Every combination is tested.
pub const MOST_PINNED: usize = 8;
/// How many runs may show one point.
const MOST_SHOWN: usize = 8;

impl FrontMatterReader<'_, '_> {
    pub(super) fn debate(&mut self, value: &TomlValue<'_>) -> Option<Vec<DebatePoint>> {
        let points = self.table_list(value, "tables `[[debate]]`", "this point", Self::point)?;
        self.within(value, points.len(), "points", 0..=MOST_POINTS);
        let mut speakers: Vec<&str> = points.iter().map(|point| point.by.as_str()).collect();
        speakers.sort_unstable();
        speakers.dedup();
        if speakers.len() != 2 {
            let message = format!("found {} speakers, expected two", speakers.len());
            self.wrong(value.span().start, message);
        }
        Some(points)
    }

    fn point(&mut self, f: &mut Fields<'_, '_>) -> Option<DebatePoint> {
        let id = self.required(f, "id", Self::short_name);
        let by = self.required(f, "by", Self::words);
        let title = self.required(f, "title", Self::words);
        let claim = self.required(f, "claim", Self::words);
        let runs = self.required(f, "runs", Self::shown);
        let answers = self.optional(f, "answers", Self::short_names).unwrap_or_default();
        let gave_up = self.optional(f, "gave_up", Self::words);
        let evidence = self.required(f, "evidence", Self::id);
        Some(DebatePoint {
            id: id?,
            by: by?,
            title: title?,
            claim: claim?,
            runs: runs?,
            answers,
            gave_up,
            evidence: evidence?,
        })
    }

    fn shown(&mut self, value: &TomlValue<'_>) -> Option<Vec<PointRun>> {
        let shown = self.table_list(value, "a list of runs", "this run", |reader, f| {
            let variant = reader.required(f, "variant", Self::line);
            let shows = reader.required(f, "shows", Self::words);
            Some(PointRun { variant: variant?, shows: shows? })
        })?;
        self.within(value, shown.len(), "runs", 1..=MOST_SHOWN);
        Some(shown)
    }

    /// Reads a point id such as `K4`.
    fn short_name(&mut self, value: &TomlValue<'_>) -> Option<String> {
        let expected = "a name of at most four letters and digits, such as \"K4\"";
        self.words_if(value, is_short_name, expected)
    }

    fn short_names(&mut self, value: &TomlValue<'_>) -> Option<Vec<String>> {
        self.list(value, "a list of names such as \"K4\"", Self::short_name)
    }

    pub(super) fn rulings(&mut self, value: &TomlValue<'_>) -> Option<Vec<Ruling>> {
        self.table_list(value, "tables `[[verdict]]`", "this verdict", |reader, f| {
            let when = reader.required(f, "when", Self::words);
            let correctness = reader.required(f, "correctness", Self::line);
            let efficiency = reader.required(f, "efficiency", Self::line);
            let says = reader.required(f, "says", Self::words);
            Some(Ruling {
                when: when?,
                correctness: correctness?,
                efficiency: efficiency?,
                says: says?,
            })
        })
    }

    pub(super) fn pin(&mut self, value: &TomlValue<'_>) -> Option<Pin> {
        let mut f = self.table(value, "`[pin]`")?;
        let label = self.required(&mut f, "label", Self::words);
        let attacks = self.required(&mut f, "attacks", Self::lines);
        let needs = self.required(&mut f, "needs", Self::line);
        self.rest(f);
        if attacks.as_ref().is_some_and(Vec::is_empty) {
            self.wrong(
                value.span().start,
                "found no attack, expected at least one variant to run against the design",
            );
        }
        Some(Pin { label: label?, attacks: attacks?, needs: needs? })
    }
}

/// Reports duplicate point ids and invalid references to points, each with its path.
fn names(points: &[DebatePoint], wrong: &mut dyn FnMut(&[&str], String)) {
    for (index, point) in points.iter().enumerate() {
        let place = index.to_string();
        if points.iter().take(index).any(|other| other.id == point.id) {
            let message = format!("found the point `{}` twice, expected another name", point.id);
            wrong(&["debate", &place, "id"], message);
        }
        for (number, answered) in point.answers.iter().enumerate() {
            let path = ["debate", &place, "answers", &number.to_string()];
            match points.iter().find(|other| other.id == *answered) {
                None => {
                    let known = list(points.iter().map(|p| p.id.as_str()));
                    wrong(&path, format!("no point `{}`; the points are {known}", short(answered)));
                }
                Some(other) if other.by == point.by => {
                    let message = format!("found an answer to `{answered}` by the same speaker");
                    wrong(&path, format!("{message}, expected one of the other speaker’s points"));
                }
                Some(_) => {}
            }
        }
    }
}

/// Checks that need the whole lesson.
impl Checker<'_, '_, '_> {
    /// Checks that points have unique ids, existing runs and evidence. Answers must refer to the
    /// opponent's points.
    pub(super) fn debate(&mut self, lesson: &Lesson) {
        names(&lesson.debate, &mut |path, message| self.wrong(path, 0, message));
        for (index, point) in lesson.debate.iter().enumerate() {
            let index = index.to_string();
            for (number, run) in point.runs.iter().enumerate() {
                let path = ["debate", &index, "runs", &number.to_string(), "variant"];
                self.exists(lesson, &run.variant.text, &path);
            }
            if !lesson.evidence.iter().any(|e| e.id == point.evidence) {
                let known = list(lesson.evidence.iter().map(|e| e.id.as_str()));
                let message =
                    format!("no evidence `{}`; the entries are {known}", short(&point.evidence));
                self.wrong(&["debate", &index, "evidence"], 0, message);
            }
        }
        for (index, ruling) in lesson.rulings.iter().enumerate() {
            let index = index.to_string();
            self.exists(lesson, &ruling.correctness.text, &["verdict", &index, "correctness"]);
            self.exists(lesson, &ruling.efficiency.text, &["verdict", &index, "efficiency"]);
        }
    }

    /// Checks that the attacks and the required defence exist, and that there are not too many
    /// defences.
    pub(super) fn pin(&mut self, lesson: &Lesson) {
        let Some(pin) = &lesson.pin else { return };
        for (index, attack) in pin.attacks.iter().enumerate() {
            self.exists(lesson, &attack.text, &["pin", "attacks", &index.to_string()]);
        }
        let count = lesson.defences.len();
        if count > MOST_PINNED {
            let most = MOST_PINNED;
            let message =
                format!("found {count} fixes in a lesson with a label, expected at most {most}");
            self.wrong(&["pin", "needs"], 0, message);
        }
        if !lesson.defences.iter().any(|d| d.edit.text == pin.needs.text) {
            let known = list(lesson.defences.iter().map(|d| d.edit.text.as_str()));
            let message = format!("no fix `{}`; the fixes are {known}", short(&pin.needs.text));
            self.wrong(&["pin", "needs"], 0, message);
        }
    }

    pub(super) fn exists(&mut self, lesson: &Lesson, variant: &str, path: &[&str]) {
        if let Some(message) = unknown_variant(lesson, variant) {
            self.wrong(path, 0, message);
        }
    }
}

/// Whether the text is a point id such as `K4`.
fn is_short_name(text: &str) -> bool {
    (1..=4).contains(&text.len()) && text.bytes().all(|b| b.is_ascii_alphanumeric())
}
