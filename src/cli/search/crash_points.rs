//! `lockscope search --faults crash`: tries every crash point, and prints the outcome of each.

use lockscope_core::judge::Harm;
use lockscope_core::run::{Run, ScenarioError};
use lockscope_core::search::{CrashMoment, CrashPoint, CrashSearch, DOWNTIME, SearchGoal};
use lockscope_core::systems::Registry;
use lockscope_lesson::{Lesson, cells_at_end};
use serde::Serialize;

use super::options::{SearchOptions, exit_code, replay, undecided_note};
use super::outage;
use crate::output::{Format, Report, json_text};

#[derive(Serialize)]
struct CrashesJson<'s> {
    schema: u32,
    goal: &'s str,
    variant: &'s str,
    seed: u64,
    found: usize,
    untried_crashes: usize,
    without_crash: &'s Row,
    crashes: &'s [Row],
}

/// The outcome of one run.
#[derive(Serialize)]
struct Row {
    point: String,
    #[serde(rename = "found")]
    meets_goal: bool,
    harm: Vec<&'static str>,
    /// The run leaves open whether it meets the goal.
    undecided: bool,
    /// A program was still running at the end, so harm may be yet to come.
    unfinished: bool,
    #[serde(skip)]
    cells: Vec<(String, i64)>,
    #[serde(skip)]
    outage: Option<String>,
    edits: Vec<String>,
    replay: String,
}

impl Row {
    fn of(point: String, run: &Run, options: &SearchOptions, goal: SearchGoal) -> Row {
        let verdict = &run.judgement.verdict;
        let edits: Vec<String> = run.compiled.edits.iter().map(ToString::to_string).collect();
        Row {
            outage: outage::in_run(options, &format!("“{point}”"), run),
            point,
            meets_goal: goal.is_met_by(verdict),
            harm: verdict.harms().map(Harm::key).collect(),
            undecided: goal.is_left_open_by(&run.judgement),
            unfinished: !run.cut_off.is_empty(),
            cells: run.names().cells.iter().cloned().zip(cells_at_end(run)).collect(),
            replay: replay(options, &edits),
            edits,
        }
    }

    fn line(&self) -> String {
        let cells = self.cells.iter().map(|(name, value)| format!("{name} = {value}"));
        let notes = self.harm.iter().copied().chain(self.unfinished.then_some("unfinished"));
        let outcome: Vec<String> = cells.chain(notes.map(String::from)).collect();
        let mark = if self.meets_goal { '*' } else { ' ' };
        format!("{mark} {:<48} {}\n", self.point, outcome.join(", "))
    }
}

pub(super) fn search(
    lesson: &Lesson,
    options: &SearchOptions,
    goal: SearchGoal,
) -> Result<Report, Vec<ScenarioError>> {
    let given = lesson.compile(&options.lesson_args.variant, &options.lesson_args.edits)?;
    let mut search = CrashSearch::new(&given, Registry::standard())?;
    let baseline = Row::of("no crash".into(), &search.baseline, options, goal);
    let rows: Vec<Row> = search
        .by_ref()
        .map(|(point, run)| Row::of(name(point, &run), &run, options, goal))
        .collect();
    let found = rows.iter().filter(|row| row.meets_goal).count();
    let all = || [&baseline].into_iter().chain(&rows);
    let first = all().find(|row| row.meets_goal);
    let undecided = all().find(|row| row.undecided).filter(|_| first.is_none());
    let out = if options.format == Format::Json {
        json_text(&CrashesJson {
            schema: 1,
            goal: &options.goal,
            variant: &options.lesson_args.variant,
            seed: given.scenario.seed,
            found,
            untried_crashes: search.untried(),
            without_crash: &baseline,
            crashes: &rows,
        })
    } else {
        let mut out = format!("In each run, one client crashes and restarts {DOWNTIME} later.\n\n");
        out.extend(all().map(Row::line));
        out += &format!("\n* {}: {found} of {} crashes\n", options.goal, rows.len());
        if rows.iter().any(|row| row.harm.is_empty() && row.cells != baseline.cells) {
            out += "Some harmless runs end with other values. Missed work does not count here, and \
                    the judge sees a repeat only with a `job` or a message.\n";
        }
        if search.untried() > 0 {
            out += &format!(
                "The search reached its limit with {} crashes left to try.\n",
                search.untried()
            );
        }
        out.extend(first.map(|row| format!("\n{}:\n  {}\n", row.point, row.replay)));
        out.extend(undecided.map(|row| undecided_note(options, &row.edits)));
        out.extend(all().find_map(|row| row.outage.clone()));
        out
    };
    let code = exit_code(first.is_some(), undecided.is_none() && search.untried() == 0);
    Ok(Report { out, errors: Vec::new(), code })
}

fn name(point: CrashPoint, run: &Run) -> String {
    let client = &run.names().node(point.client).id;
    match point.moment {
        CrashMoment::Before(word, number) => format!("{client} before {word}#{number}"),
        CrashMoment::InFlight(request, sent) => {
            format!("{client} with {request} in flight at {sent}")
        }
    }
}
