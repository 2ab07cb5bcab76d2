//! `lockscope race`: applies one script of faults to a lesson's designs, and prints the scoreboard.

use lockscope_core::run::Link;
use lockscope_core::search::{HarmCount, HarmCounts};
use lockscope_core::sim::instead;
use lockscope_documents::RaceSheet;
use lockscope_documents::scoreboard::{self, COLUMNS, SEARCHES};
use lockscope_lesson::{Race, RaceSearch, SkippedFault, Standing, Standings};

use serde::Serialize;

use super::lesson_args::{seeded, whole_number};
use super::output::{Format, Report, clean, in_order, json_text};

/// Apply the same faults to each design of a lesson's race, and print a scoreboard.
#[derive(clap::Args)]
#[command(after_help = "\
The last two columns ignore those faults: they try every pause and every crash, as `lockscope search` does.

Exit code: 0 the race ran, with or without harm; 2 bad usage or input, or a fault that no design accepts.")]
pub struct Options {
    /// A lesson with a `[race]`: its file or name, or `-` for standard input.
    file: String,
    /// One of the lesson's scripts. Without it, the first, unless --edit is given.
    #[arg(long, value_name = "ID")]
    script: Option<String>,
    /// One more fault; may be repeated.
    #[arg(long = "edit", value_name = "EDIT")]
    edits: Vec<String>,
    /// The random seed, in place of the lesson's.
    #[arg(long, value_name = "N", value_parser = whole_number::<u64>)]
    seed: Option<u64>,
    /// What to print.
    #[arg(long, default_value = "text")]
    format: Format,
}

/// Runs the command.
pub fn command(given: &Options) -> Result<Report, Report> {
    let write = match given.format {
        Format::Text => text,
        Format::Json => json,
    };
    let lesson = &seeded(&given.file, given.seed)?;
    let no_race = || Report::refused(vec![format!("{}: the file has no `[race]`", given.file)]);
    let race = lesson.race.as_ref().ok_or_else(no_race)?;
    let faults = faults(race, given.script.as_deref(), &given.edits).map_err(Report::usage)?;
    let standings = Standings::of(lesson, race, &faults);
    if !standings.invalid.is_empty() {
        return Err(Report::refused(standings.invalid.iter().map(scoreboard::invalid).collect()));
    }
    let link = Link { lesson: lesson.id.clone(), seed: given.seed, ..Link::default() };
    let sheet = RaceSheet { lesson, race, is_static: false, link };
    Ok(Report::done(write(&sheet, &faults, &standings, &RaceSearch::finished(lesson, race))))
}

fn faults(race: &Race, script: Option<&str>, edits: &[String]) -> Result<Vec<String>, String> {
    let Some(id) = script else {
        return Ok(if edits.is_empty() { race.first_edits() } else { edits }.to_vec());
    };
    let script = race.scripts.iter().find(|script| script.id.text == id).ok_or_else(|| {
        let known = race.scripts.iter().map(|script| script.id.text.as_str());
        format!("There is no script `{id}`{}", instead(id, "scripts", known))
    })?;
    Ok([&script.edits, edits].concat())
}

fn text(
    sheet: &RaceSheet<'_>,
    faults: &[String],
    standings: &Standings,
    counts: &[HarmCounts],
) -> String {
    let mut rows = vec![scoreboard::headings(sheet.race)];
    rows[0].extend(SEARCHES.map(String::from));
    let mut notes = Vec::new();
    for (entry, counts) in standings.entries.iter().zip(counts) {
        let mut row = vec![entry.title.clone(), scoreboard::result(entry)];
        row.extend(COLUMNS.iter().map(|column| column.text(&entry.run)));
        row.extend([counts.pauses, counts.crashes].map(scoreboard::share));
        rows.push(row);
        notes.extend(entry.skipped.iter().map(|fault| scoreboard::skipped(&entry.title, fault)));
    }
    let faults = if faults.is_empty() { "none".into() } else { faults.join("; ") };
    let mut lines = vec![format!("Faults: {faults}"), String::new()];
    lines.extend(aligned(rows));
    lines.extend([String::new(), scoreboard::summary(sheet.race, standings)]);
    lines.iter().chain(&notes).map(|line| clean(line.trim_end()) + "\n").collect()
}

/// Pads the cells to columns. The headings take two lines, which keeps the table narrow.
fn aligned(mut rows: Vec<Vec<String>>) -> Vec<String> {
    let halves = rows[0].iter().map(|title| title.split_once(' ').unwrap_or(("", title)));
    let (upper, lower) = halves.map(|(a, b)| (a.to_string(), b.to_string())).unzip();
    rows.splice(..1, [upper, lower]);
    let width = |column: usize| rows.iter().map(|row| row[column].chars().count()).max();
    let padded = |(column, cell)| format!("{cell:<0$}  ", width(column).unwrap_or(0));
    rows.iter().map(|row| row.iter().enumerate().map(padded).collect()).collect()
}

#[derive(Serialize)]
struct RaceJson<'r> {
    schema: u32,
    seed: u64,
    edits: &'r [String],
    cell: &'r str,
    expected: i64,
    #[serde(skip_serializing_if = "Option::is_none")]
    link: Option<String>,
    designs: Vec<DesignJson<'r>>,
}

#[derive(Serialize)]
struct DesignJson<'r> {
    variant: &'r str,
    title: &'r str,
    finish: &'r str,
    value: i64,
    /// A key for each of [`COLUMNS`], in their order.
    #[serde(serialize_with = "in_order")]
    figures: Vec<(&'static str, Option<u64>)>,
    stalled: u64,
    skipped: &'r [SkippedFault],
    pauses: HarmCount,
    crashes: HarmCount,
}

fn json(
    sheet: &RaceSheet<'_>,
    faults: &[String],
    standings: &Standings,
    counts: &[HarmCounts],
) -> String {
    let designs = standings.entries.iter().zip(counts).map(|(entry, counts)| design(entry, counts));
    json_text(&RaceJson {
        schema: 1,
        seed: sheet.lesson.scenario.seed,
        edits: faults,
        cell: &sheet.race.cell,
        expected: sheet.race.expected,
        link: (!sheet.lesson.id.is_empty()).then(|| sheet.address(faults)),
        designs: designs.collect(),
    })
}

fn design<'r>(entry: &'r Standing, counts: &HarmCounts) -> DesignJson<'r> {
    DesignJson {
        variant: &entry.name,
        title: &entry.title,
        finish: scoreboard::finish_word(entry.finish),
        value: entry.value,
        figures: COLUMNS.iter().map(|c| (c.key, (c.value)(&entry.run))).collect(),
        stalled: entry.run.judgement.verdict.stalled,
        skipped: &entry.skipped,
        pauses: counts.pauses,
        crashes: counts.crashes,
    }
}
