//! `lockscope search --faults pause`: counts the harmful pauses under each resource check.

use std::ops::ControlFlow;

use lockscope_core::judge::Harm;
use lockscope_core::run::{self, Run, ScenarioError};
use lockscope_core::search::{CheckResult, ExhaustiveSearch, MOST_WORK, SearchGoal};
use lockscope_core::systems::{Check, Registry};
use lockscope_lesson::Lesson;
use lockscope_narrate as narrate;

use lockscope_site::parallel;
use serde::Serialize;

use super::options::{SearchOptions, exit_code, replay, undecided_note};
use super::outage;
use crate::output::{Format, Report, clean, in_order, json_text};
use crate::progress::Progress;

/// The search budget. It exceeds [`MOST_WORK`] because no page has to wait for the result.
const MOST_HERE: u32 = 5 * MOST_WORK;

pub(super) fn search(
    lesson: &Lesson,
    options: &SearchOptions,
    goal: SearchGoal,
) -> Result<Report, Vec<ScenarioError>> {
    let search = searched(lesson, options, goal)?;
    let own = search.rows.get(search.own);
    let found = own.is_some_and(|row| row.met > 0 || row.plain.is_some_and(|p| p.met));
    let undecided = own.filter(|_| !found).and_then(|row| match row.first_undecided {
        _ if row.plain?.is_undecided => Some(search.plain_edits(search.own)),
        first => Some(search.edits(first?, search.own)),
    });
    let code = exit_code(found, undecided.is_none() && search.is_exhaustive());
    let out = if options.format == Format::Json {
        json(options, &search)
    } else {
        let args = &options.lesson_args;
        let plain = lesson.compile(&args.variant, &args.edits)?;
        let calm =
            run::compile(&plain.scenario, &search.plain_edits(search.own), &Registry::standard())?;
        text(options, &search)
            + &undecided.map(|edits| undecided_note(options, &edits)).unwrap_or_default()
            + &outage::in_run(options, "no pause", &Run::of(calm)).unwrap_or_default()
    };
    Ok(Report { out, errors: Vec::new(), code })
}

fn searched(
    lesson: &Lesson,
    options: &SearchOptions,
    goal: SearchGoal,
) -> Result<ExhaustiveSearch, Vec<ScenarioError>> {
    let prepare = || {
        // Compiling first reports a bad variant name or a bad edit.
        let given = lesson.compile(&options.lesson_args.variant, &options.lesson_args.edits)?;
        let edits: Vec<String> = given.edits.iter().map(ToString::to_string).collect();
        let registry = Registry::standard();
        let compile = |edits: &[String]| run::compile(&given.scenario, edits, &registry);
        let mut search = ExhaustiveSearch::new(&compile, &edits, goal)?;
        search.most = MOST_HERE;
        Ok::<_, Vec<ScenarioError>>(search)
    };
    let (mut search, mut progress) = (prepare()?, Progress::new());
    search.judge_baselines();
    let until = |is_over| if is_over { ControlFlow::Break(()) } else { ControlFlow::Continue(()) };
    let scanner = || {
        let mut own = prepare().ok();
        move |place| own.as_mut()?.scan_place(place)
    };
    parallel::in_order(search.places.len(), scanner, |scanned| {
        search.add_place(scanned);
        progress.show(search.counted_places(), search.places.len(), "instructions examined");
        until(search.counted())
    });
    let schedules = &search.schedules.clone();
    let trier = || {
        let mut own = prepare().ok();
        move |index: usize| Some(own.as_mut()?.try_schedule(schedules[index]))
    };
    parallel::in_order(schedules.len(), trier, |tried| {
        tried.into_iter().for_each(|tried| search.add_tried(tried));
        progress.show(search.tried, schedules.len(), "pauses tried");
        until(search.is_done())
    });
    Ok(search)
}

fn text(options: &SearchOptions, search: &ExhaustiveSearch) -> String {
    let mut out = String::new();
    for sentence in narrate::without_pause(search).into_iter().chain(narrate::bounds(search)) {
        out += &(clean(&sentence) + "\n");
    }
    out += "For those, add `--goal any --faults all --max-faults 2`.\n";
    let total = search.schedules.len();
    out += &format!("\n{:<16}{:<16}", Check::KEY, options.goal);
    // Few scenarios have a standby or a final condition, and the table must fit a terminal.
    let is_shown = |(index, harm): &(usize, Harm)| {
        !matches!(harm, Harm::LostCommit | Harm::FinalBroken)
            || search.rows.iter().any(|row| row.kinds[*index] > 0)
    };
    let columns = Vec::from_iter(Harm::ALL.into_iter().enumerate().filter(is_shown));
    out.extend(columns.iter().map(|(_, harm)| format!("{:<18}", harm.key())));
    for (index, row) in search.rows.iter().enumerate() {
        let own = if index == search.own { " *" } else { "" };
        let count = format!("{} of {total}", row.met);
        out.truncate(out.trim_end().len());
        out += &format!("\n{:<16}{count:<16}", format!("{}{own}", row.check));
        out.extend(columns.iter().map(|(index, _)| format!("{:<18}", row.kinds[*index])));
    }
    out.truncate(out.trim_end().len());
    out += "\n* the variant's own check\n";
    for (index, row) in search.rows.iter().enumerate() {
        let (which, edits) = match row.first_met {
            _ if row.plain.is_some_and(|plain| plain.met) => {
                ("without a pause".into(), search.plain_edits(index))
            }
            Some(first) => (format!("the first of {}", row.met), search.edits(first, index)),
            None => continue,
        };
        out += &format!("\n{}, {which}:\n  {}\n", row.check, replay(options, &edits));
    }
    out
}

#[derive(Serialize)]
struct SearchJson<'s> {
    schema: u32,
    goal: &'s str,
    variant: &'s str,
    seed: u64,
    until_us: u64,
    bounds: Vec<String>,
    instructions: usize,
    schedules: usize,
    untried_instructions: usize,
    sampled_instructions: usize,
    untried_schedules: usize,
    runs: u64,
    checks: Vec<CheckJson<'s>>,
}

#[derive(Serialize)]
struct CheckJson<'s> {
    check: &'s str,
    own: bool,
    found: usize,
    harmful: usize,
    /// A key for each of [`Harm::ALL`], in their order.
    #[serde(serialize_with = "in_order")]
    kinds: Vec<(&'static str, usize)>,
    first: Option<Replay>,
    without_pause: Option<WithoutPauseJson>,
}

#[derive(Serialize)]
struct WithoutPauseJson {
    found: bool,
    harm: Vec<&'static str>,
    #[serde(flatten)]
    run: Replay,
}

/// The edits of a run, and the command that replays it.
#[derive(Serialize)]
struct Replay {
    edits: Vec<String>,
    replay: String,
}

fn json(options: &SearchOptions, search: &ExhaustiveSearch) -> String {
    let rows = search.rows.iter().enumerate();
    json_text(&SearchJson {
        schema: 1,
        goal: &options.goal,
        variant: &options.lesson_args.variant,
        seed: search.seed,
        until_us: search.until.0,
        bounds: narrate::bounds(search),
        instructions: search.places.len(),
        schedules: search.schedules.len(),
        untried_instructions: search.untried_places,
        sampled_instructions: search.sampled_places,
        untried_schedules: search.untried_schedules,
        runs: search.runs,
        checks: rows.map(|(index, row)| check(options, search, index, row)).collect(),
    })
}

fn check<'s>(
    options: &SearchOptions,
    search: &ExhaustiveSearch,
    index: usize,
    row: &'s CheckResult,
) -> CheckJson<'s> {
    let kinds = Harm::ALL.map(Harm::key).into_iter().zip(row.kinds);
    let run = |edits: Vec<String>| Replay { replay: replay(options, &edits), edits };
    let without_pause = row.plain.map(|plain| {
        let harm = Harm::ALL.map(Harm::key).into_iter().zip(plain.harm);
        WithoutPauseJson {
            found: plain.met,
            harm: harm.filter_map(|(key, done)| done.then_some(key)).collect(),
            run: run(search.plain_edits(index)),
        }
    });
    CheckJson {
        check: &row.check,
        own: index == search.own,
        found: row.met,
        harmful: row.harmful,
        kinds: kinds.collect(),
        first: row.first_met.map(|first| run(search.edits(first, index))),
        without_pause,
    }
}
