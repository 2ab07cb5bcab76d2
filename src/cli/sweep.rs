//! `lockscope sweep`: varies one value over a range, with many seeds for each value.

use std::ops::ControlFlow;

use clap::ArgGroup;
use lockscope_diagram as diagram;
use lockscope_lesson::{Lesson, SourceText, Sweep, SweepLine};
use lockscope_narrate as narrate;
use lockscope_narrate::sweep::{axis_value, mean, method};
use lockscope_site::parallel;
use lockscope_sweep::Results;

use super::lesson_args::{LessonArgs, OwnEdits, whole_number};
use super::output::{Report, clean};
use super::progress::Progress;

/// Vary a setting or a fault over thousands of runs.
#[derive(clap::Args)]
#[command(after_help = "\
Runs each value with many seeds on all cores, and prints statistics.
Without --vary, runs the lesson's own sweep.

A fault's times may be random: --edit \"pause client-a before write#1 for lognormal(1s, 8s)\"
The distributions are uniform(LEAST, MOST), exponential(MEAN), lognormal(MEDIAN, P99) and
pareto(MEDIAN, P99).")]
// These flags describe a line. A lesson's own sweep has its lines already.
#[command(group = ArgGroup::new("line").multiple(true).requires("vary")
    .args(["measure", "variant", "edits", "own_edits"]))]
pub struct Options {
    /// A setting, the clients, or an edit with a range in place of one number:
    ///   --vary lease.ttl=1s..60s      --vary clients=2,5,10,20
    ///   --vary "pause client-a before write#1 for 1s..20s:500ms"
    #[arg(long, value_name = "RANGE", verbatim_doc_comment)]
    vary: Option<String>,
    /// Shares of runs: harm, false_expiry, overlap, stale_accepted, stale_rejected,
    /// stalled, undecided. Times: recovery, median_wait, longest_wait, idle. Others:
    /// throughput, load, failed_attempts, messages
    #[arg(long, value_name = "LIST", default_value = "harm,false_expiry", verbatim_doc_comment)]
    measure: String,
    /// The runs of each value, with seeds from --seed on. Without it, 1000 or the lesson's.
    #[arg(long, value_name = "N", value_parser = whole_number::<u32>)]
    runs: Option<u32>,
    #[command(flatten)]
    lesson_args: LessonArgs,
    /// What to do with the variant's own edits.
    #[arg(long, value_name = "WORD", default_value = "keep")]
    own_edits: OwnEdits,
    /// The time limit of each run.
    #[arg(long, value_name = "T")]
    until: Option<String>,
    /// What to print.
    #[arg(long, default_value = "text")]
    format: Format,
}

#[derive(Clone, Copy, clap::ValueEnum)]
enum Format {
    Text,
    Csv,
    Json,
    Svg,
}

const RUNS: u32 = 1_000;

/// Runs the command.
pub fn command(options: &Options) -> Result<Report, Report> {
    let lesson = options.lesson_args.lesson()?;
    let sweep = sweep(options, &lesson).map_err(Report::usage)?;
    let results = lesson.plan(&sweep, 0).and_then(measured);
    let results =
        results.map_err(|why| Report::refused(vec![format!("The sweep cannot run: {why}.")]))?;
    Ok(Report::done(match options.format {
        Format::Csv => narrate::sweep_csv(&results),
        Format::Json => narrate::sweep_json(&results),
        Format::Svg => diagram::charts_svg(&results),
        Format::Text => table(&results),
    }))
}

/// The sweep that the arguments ask for.
fn sweep(options: &Options, lesson: &Lesson) -> Result<Sweep, String> {
    let lesson_args = &options.lesson_args;
    let mut sweep = match (options.vary.as_deref(), lesson.sweeps.first()) {
        (None, Some(own)) => own.clone(),
        (None, None) => {
            return Err("Say what to vary, for example with `--vary link.delay=10ms..1s`.".into());
        }
        (Some(vary), _) => {
            let variant = lesson
                .variant(&lesson_args.variant)
                .filter(|_| options.own_edits == OwnEdits::Keep);
            let own =
                variant.iter().flat_map(|variant| &variant.edits).map(|edit| edit.text.clone());
            let line = SweepLine {
                title: lesson_args.variant.clone(),
                variant: lesson_args.variant.clone(),
                edits: own.chain(lesson_args.edits.clone()).collect(),
                figures: options.measure.split(',').map(|key| key.trim().into()).collect(),
            };
            let label = vary.split_once('=').map_or("value", |(key, _)| key).into();
            let vary = SourceText { text: vary.into(), ..SourceText::default() };
            Sweep { label, vary, runs: RUNS, lines: vec![line], ..Sweep::default() }
        }
    };
    sweep.runs = options.runs.unwrap_or(sweep.runs);
    sweep.until = options.until.clone().or(sweep.until);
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
