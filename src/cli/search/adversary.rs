//! Prints the adversary's attacks, or how far it searched without finding one.

use lockscope_adversary::{
    Attack, Brief, Cause, NamedGoal, Search, Target, conditions_of, without_faults,
};
use lockscope_core::run::ScenarioError;
use lockscope_lesson::Lesson;
use lockscope_narrate::adversary as words;
use serde::Serialize;

use super::options::{SearchOptions, exit_code, replay};
use super::outage;
use crate::link::link_to;
use crate::output::{Format, Report, clean, json_text};
use crate::watched_search::watched_search;

#[derive(Serialize)]
struct SearchJson<'s> {
    schema: u32,
    goal: &'s str,
    variant: &'s str,
    seed: u64,
    until_us: u64,
    faults: Vec<String>,
    max_faults: usize,
    answer: String,
    outcome: &'static str,
    complete: bool,
    rounds_left_out: bool,
    bounds: Vec<String>,
    runs: u64,
    events: u64,
    sampled_runs: u64,
    found: usize,
    attacks: Vec<AttackJson>,
    /// An outage or missed work that is not the goal.
    outage: Option<AttackJson>,
}

#[derive(Serialize)]
struct AttackJson {
    faults: Vec<&'static str>,
    cause: &'static str,
    #[serde(skip)]
    heading: Option<[&'static str; 2]>,
    /// Attacks share a heading if they agree in the cause, and in whether a lease only overlaps.
    #[serde(skip)]
    group: (Cause, bool),
    says: String,
    edits: Vec<String>,
    replay: String,
    link: Option<String>,
}

pub(super) fn search(
    lesson: &Lesson,
    options: &SearchOptions,
    limits: &Brief,
) -> Result<Report, Vec<ScenarioError>> {
    let args = &options.lesson_args;
    let given = lesson.compile(&args.variant, &args.edits)?;
    let own = &given.edits[..given.edits.len() - args.edits.len()];
    let target = Target {
        scenario: (*given.scenario).clone(),
        edits: [without_faults(own), args.edits.clone()].concat(),
        goals: conditions_of(&options.goal, &given),
        watched: outage::watched(options),
        is_mirror: false,
    };
    let search = match watched_search(&Brief { targets: vec![target], ..limits.clone() }) {
        Ok(search) => search,
        Err(message) => return Ok(Report::usage(message)),
    };
    let result = SearchJson {
        schema: 1,
        goal: &options.goal,
        variant: &args.variant,
        seed: given.scenario.seed,
        until_us: given.plan.until.0,
        faults: limits.faults.iter().map(ToString::to_string).collect(),
        max_faults: limits.most_faults,
        answer: words::answer(&search),
        outcome: search.outcome().word(),
        complete: search.is_complete() && search.cut_short() == 0,
        rounds_left_out: search.rounds_left_out.is_some(),
        bounds: words::bounds(&search, &given.names),
        runs: search.runs(),
        events: search.events(),
        sampled_runs: search.sampled_runs(),
        found: search.attacks.len(),
        attacks: search
            .attacks
            .iter()
            .filter_map(|one| told(lesson, options, &search, one))
            .collect(),
        outage: search.noticed.as_ref().and_then(|one| told(lesson, options, &search, one)),
    };
    let out = if options.format == Format::Json {
        json_text(&result)
    } else {
        text(options, &search, &result)
    };
    Ok(Report { out, errors: Vec::new(), code: exit_code(result.found > 0, search.has_passed()) })
}

fn told(
    lesson: &Lesson,
    options: &SearchOptions,
    search: &Search,
    attack: &Attack,
) -> Option<AttackJson> {
    let run = search.run_of(attack)?;
    let overlaps = attack.named_goal() == Some(NamedGoal::Overlap);
    Some(AttackJson {
        faults: attack.faults.iter().map(|fault| fault.kind.word()).collect(),
        cause: attack.cause.word(),
        heading: words::cause_words(attack),
        group: (attack.cause, attack.cause == Cause::EveryLease && overlaps),
        says: format!("{} {}", words::attack_sentence(&run, attack), words::outcome(&run, attack)),
        replay: replay(options, &attack.edits),
        link: link_to(lesson, &options.lesson_args, &run),
        edits: attack.edits.clone(),
    })
}

fn text(options: &SearchOptions, search: &Search, result: &SearchJson<'_>) -> String {
    let answer = [result.answer.clone()].into_iter().chain(words::no_own_flaw(search));
    let mut out = clean(&Vec::from_iter(answer).join(" ")) + "\n\n";
    let mut group = None;
    for attack in &result.attacks {
        if let Some([title, why]) = attack.heading.filter(|_| Some(attack.group) != group) {
            out += &format!("{title}:\n{why}\n\n");
        }
        group = Some(attack.group);
        out += &format!("{}\n  {}\n", clean(&attack.says), attack.replay);
        out.extend(attack.link.iter().map(|link| format!("  {link}\n")));
        out.push('\n');
    }
    out.extend(
        result.outage.iter().map(|one| outage::note(options, &one.says, &one.replay) + "\n"),
    );
    let rest = if search.has_passed() { words::blind_spots(search) } else { result.bounds.clone() };
    out.extend(rest.iter().map(|sentence| clean(sentence) + "\n"));
    out
}
