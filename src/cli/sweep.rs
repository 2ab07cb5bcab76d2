//! `lockscope sweep`: varies one value over a range, with many seeds for each value.

use std::ops::ControlFlow;

use lockscope_core::sim::list;
use lockscope_diagram as diagram;
use lockscope_lesson::{Lesson, SourceText, Sweep, SweepLine};
use lockscope_narrate as narrate;
use lockscope_narrate::sweep::{axis_value, mean, method};
use lockscope_site::parallel;
use lockscope_sweep::Results;

use super::args::Args;
use super::lesson_args::LessonArgs;
use super::output::{Report, clean};
use super::progress::Progress;

/// The text for `--help`.
pub const HELP: &str = "\
lockscope sweep FILE [OPTION]...

Varies one value over a range, runs each value with many seeds on all cores, and prints statistics.
Without --vary, runs the lesson's own sweep.

  --vary RANGE      A setting, the clients, or an edit with a range in place of one number:
                      --vary lease.ttl=1s..60s      --vary clients=2,5,10,20
                      --vary \"pause client-a before write#1 for 1s..20s:500ms\"
  --measure LIST    Shares of runs: harm, false_expiry, overlap, stale_accepted, stale_rejected,
                    stalled. Times: recovery, median_wait, longest_wait, idle. Others: throughput,
                    load, failed_attempts, messages. [harm,false_expiry]
  --runs N          The runs of each value, with consecutive seeds. [1000, or the lesson's]
  --variant NAME    The variant to run. [base]
  --edit \"EDIT\"     One more edit; may be repeated. A fault's times may be random:
                      --edit \"pause client-a before write#1 for lognormal(1s, 8s)\"
                    The distributions are uniform(LEAST, MOST), exponential(MEAN),
                    lognormal(MEDIAN, P99) and pareto(MEDIAN, P99).
  --own-edits WORD  keep the variant's own edits, or drop them. [keep]
  --seed N          The first seed.
  --until T         The time limit of each run.
  --format FORMAT   text, csv, json or svg. [text]
";

const OPTIONS: [&str; 9] = [
    "--vary",
    "--measure",
    "--runs",
    "--variant",
    "--edit",
    "--own-edits",
    "--seed",
    "--until",
    "--format",
];
/// The options that describe a line. A lesson's own sweep has its lines already.
const OF_A_LINE: [&str; 4] = ["--measure", "--variant", "--edit", "--own-edits"];
const FORMATS: [&str; 4] = ["text", "csv", "json", "svg"];
const RUNS: u32 = 1_000;

/// Runs the command.
pub fn command(arguments: &[&str]) -> Report {
    swept(arguments).map_or_else(|report| report, Report::done)
}

fn swept(arguments: &[&str]) -> Result<String, Report> {
    let args = Args::parse(arguments, &OPTIONS).map_err(Report::usage)?;
    let format = args.one("--format").map_err(Report::usage)?.unwrap_or("text");
    if !FORMATS.contains(&format) {
        let known = list(FORMATS);
        return Err(Report::usage(format!(
            "There is no format `{format}`; the formats are {known}."
        )));
    }
    let lesson_args = LessonArgs::of(&args, "sweep").map_err(Report::usage)?;
    let lesson = lesson_args.lesson()?;
    let sweep = sweep(&args, &lesson_args, &lesson).map_err(Report::usage)?;
    let results = lesson.plan(&sweep, 0).and_then(measured);
    let results =
        results.map_err(|why| Report::refused(vec![format!("The sweep cannot run: {why}.")]))?;
    Ok(match format {
        "csv" => narrate::sweep_csv(&results),
        "json" => narrate::sweep_json(&results),
        "svg" => diagram::charts_svg(&results),
        _ => table(&results),
    })
}

/// The sweep that the arguments ask for.
fn sweep(args: &Args<'_>, lesson_args: &LessonArgs<'_>, lesson: &Lesson) -> Result<Sweep, String> {
    let mut sweep = match (args.one("--vary")?, lesson.sweeps.first()) {
        (None, Some(own)) if OF_A_LINE.iter().all(|option| args.all(option).next().is_none()) => {
            own.clone()
        }
        (None, _) => {
            return Err("Say what to vary, for example with `--vary link.delay=10ms..1s`.".into());
        }
        (Some(vary), _) => {
            let variant = lesson.variant(lesson_args.variant).filter(|_| lesson_args.own_edits);
            let own =
                variant.iter().flat_map(|variant| &variant.edits).map(|edit| edit.text.clone());
            let figures = args.one("--measure")?.unwrap_or("harm,false_expiry").split(',');
            let line = SweepLine {
                title: lesson_args.variant.into(),
                variant: lesson_args.variant.into(),
                edits: own.chain(lesson_args.edits.clone()).collect(),
                figures: figures.map(|key| key.trim().into()).collect(),
            };
            let label = vary.split_once('=').map_or("value", |(key, _)| key).into();
            let vary = SourceText { text: vary.into(), ..SourceText::default() };
            Sweep { label, vary, runs: RUNS, lines: vec![line], ..Sweep::default() }
        }
    };
    if let Some(text) = args.one("--runs")? {
        sweep.runs = text
            .parse()
            .map_err(|_| format!("Found `{text}` for --runs, expected a whole number."))?;
    }
    sweep.until = args.one("--until")?.map(String::from).or(sweep.until);
    Ok(sweep)
}

fn measured(mut results: Results) -> Result<Results, String> {
    let (plan, count) = (&results.plan, results.points.len());
    let (mut points, mut progress) = (Vec::new(), Progress::new());
    let take = |point: Result<_, String>| {
        let goes_on =
            if point.is_ok() { ControlFlow::Continue(()) } else { ControlFlow::Break(()) };
        points.push(point.map(Some));
        progress.show(points.len(), count, "points measured");
        goes_on
    };
    parallel::in_order(count, || |point| plan.measure(point), take);
    results.points = points.into_iter().collect::<Result<_, _>>()?;
    Ok(results)
}

/// The means: a row for each value and line.
fn table(results: &Results) -> String {
    let (figures, lines) = (results.figures(), &results.plan.lines);
    let head = [&results.label, "line"].into_iter().chain(figures.iter().map(|figure| figure.key));
    let mut rows: Vec<Vec<String>> = vec![head.map(String::from).collect()];
    for (value, number) in results.axis.values.iter().enumerate() {
        for (index, line) in lines.iter().enumerate() {
            let means = figures.iter().map(|figure| mean(results, value, index, figure));
            rows.push(
                [axis_value(results, *number), line.title.clone()]
                    .into_iter()
                    .chain(means)
                    .collect(),
            );
        }
    }
    let width =
        |column: usize| rows.iter().map(|row| row[column].chars().count()).max().unwrap_or(0);
    let widths: Vec<usize> = (0..rows[0].len()).map(width).collect();
    let line = |row: &Vec<String>| {
        let cells: String =
            row.iter().zip(&widths).map(|(cell, width)| format!("{cell:>width$}   ")).collect();
        clean(cells.trim_end()).replace('\u{a0}', " ") + "\n"
    };
    format!("{}\n{}\n", rows.iter().map(line).collect::<String>(), method(results, false))
}
