//! Makes a problem of the keys of its file.

use lockscope_adversary::{Allowance, Brief, Extra, Kind, MOST_FAULTS, Scope};
use lockscope_core::run::{Names, Scenario};
use lockscope_core::sim::Micros;
use lockscope_editor::{CATALOGUE, Word};
use lockscope_lesson::id_of_stem;
use lockscope_narrate::adversary::{allowance_name, and, capital, fault_count, kind_name};
use lockscope_narrate::span;

use super::data_set::data_set;
use super::form::{AdversaryForm, Form};
use super::place::Flaw;
use crate::attempt::count_lines;
use crate::model::{DataSet, Problem, Role};
use crate::words::Offer;

/// The events after which a learner gets a partial answer.
const BUDGET: u64 = 100_000_000;
/// The events of unreduced and random attacks. A learner waits for them before each pass.
const MOST_SAMPLED: u64 = 1_200_000;
/// A serial goal lists every order of a role's clients.
const MOST_CLIENTS: u8 = 4;
const MOST_ENTRIES: usize = 20;

pub(super) fn problem(file: &str, form: &Form, scenario: &Scenario) -> Result<Problem, Flaw> {
    let counts = [
        ("role", form.role.len()),
        ("goal", form.goal.len()),
        ("data", form.data.len()),
        ("right", form.right.len()),
    ];
    if let Some((key, count)) = counts.iter().find(|(_, n)| !(1..=MOST_ENTRIES).contains(n)) {
        return Err(Flaw::new(
            *key,
            format!("found {count} of `[[{key}]]`, expected 1 to {MOST_ENTRIES}"),
        ));
    }
    let name = file.rsplit(['/', '\\']).next().unwrap_or(file).to_ascii_lowercase();
    let stem = name.split('.').next().unwrap_or_default();
    // The id becomes part of an address.
    let parts = stem.split(|c: char| !c.is_ascii_alphanumeric()).filter(|part| !part.is_empty());
    let stem = Vec::from_iter(parts).join("-");
    let (roles, limits) = (roles(form)?, limits(&form.adversary)?);
    let data_sets = (0..form.data.len()).map(|index| data_set(form, index, scenario, &roles));
    let data_sets = data_sets.collect::<Result<Vec<_>, _>>()?;
    let has_par = form.right.iter().any(|right| right.par != Some(false));
    let lines = form
        .right
        .iter()
        .filter(|right| right.par != Some(false) || !has_par)
        .map(|right| count_lines(&Vec::from_iter(right.programs.values().cloned())));
    Ok(Problem {
        id: if stem.is_empty() { "problem" } else { id_of_stem(&stem) }.into(),
        number: stem.split_once('-').and_then(|(number, _)| number.parse().ok()),
        title: form.title.clone(),
        story: Vec::from_iter(form.story.split_whitespace()).join(" "),
        goal: form
            .goal
            .iter()
            .map(|goal| goal.says.clone())
            .chain([time_limit(&roles, &data_sets)])
            .collect(),
        world: form.world.clone(),
        faults: fault_sentences(&form.adversary, &limits, &roles[0]),
        hints: form.hints.clone(),
        par: lines.min().unwrap_or_default(),
        lesson: form.lesson.clone(),
        idea: form.idea.clone(),
        work_first: form.work_first.clone(),
        beyond: form.beyond.clone(),
        remarks: form.remarks.clone(),
        offers: offers(form, scenario)?,
        roles,
        data_sets,
        limits,
    })
}

fn roles(form: &Form) -> Result<Vec<Role>, Flaw> {
    let mut roles: Vec<Role> = Vec::new();
    for (index, role) in form.role.iter().enumerate() {
        let name = role.name.clone();
        let is_word = !name.is_empty() && name.chars().all(|c| c.is_ascii_lowercase());
        if !is_word || roles.iter().any(|other| other.name == name) {
            return Err(Flaw::new(
                format!("role.{index}.name"),
                "expected a name of the letters a to z that no other role has",
            ));
        }
        let clients = match role.count.unwrap_or(1) {
            1 => vec![name.clone()],
            count @ 2..=MOST_CLIENTS => {
                ('a'..).take(count.into()).map(|letter| format!("{name}-{letter}")).collect()
            }
            count => {
                return Err(Flaw::new(
                    format!("role.{index}.count"),
                    format!("found {count} clients, expected 1 to {MOST_CLIENTS}"),
                ));
            }
        };
        roles.push(Role { name, clients, starter: role.starter.clone(), endless: role.endless });
    }
    Ok(roles)
}

fn limits(form: &AdversaryForm) -> Result<Brief, Flaw> {
    let faults =
        Allowance::parse_list(&form.faults).map_err(|why| Flaw::new("adversary.faults", why))?;
    let most = form.max_faults.unwrap_or(2);
    if !(1..=MOST_FAULTS).contains(&most) {
        return Err(Flaw::new(
            "adversary.max_faults",
            format!("found {most}, expected 1 to {MOST_FAULTS}"),
        ));
    }
    let duration = |key: &str, text: Option<&str>| {
        let span = text.map(Micros::read).transpose();
        span.map(|span| span.map(|span| span.0))
            .map_err(|why| Flaw::new(format!("adversary.{key}"), why))
    };
    let outlasts_loops = form.longest.as_deref() == Some("none");
    let longest_us = duration("longest", form.longest.as_deref().filter(|_| !outlasts_loops))?;
    let has = |kind| faults.iter().any(|allowance| allowance.kind == kind);
    // Late starts defeat taking turns by `sleep`.
    let late = Extra { allowance: Kind::LateStart.everywhere(), longest_us: None };
    let mut extras = Vec::from_iter((!has(Kind::LateStart)).then_some(late));
    if let Some(us) = duration("slow_request", form.slow_request.as_deref())? {
        if has(Kind::Delay) {
            let message = "expected either this key or `delay` among the faults, not both";
            return Err(Flaw::new("adversary.slow_request", message));
        }
        let allowance = Allowance { kind: Kind::Delay, scopes: vec![Scope::Storage] };
        extras.push(Extra { allowance, longest_us: Some(us) });
    }
    Ok(Brief {
        targets: Vec::new(),
        most_faults: if faults.is_empty() { 0 } else { most },
        faults,
        extras,
        longest_us,
        outlasts_loops,
        budget: form.budget.unwrap_or(BUDGET),
        most_sampled: MOST_SAMPLED,
        wants_one: true,
        promises_overtime: true,
    })
}

fn fault_sentences(form: &AdversaryForm, limits: &Brief, first: &Role) -> Vec<String> {
    let late = if limits.outlasts_loops { "any time later" } else { "late" };
    let extra = |extra: &Extra| match extra.longest_us {
        Some(us) => format!("one request to the storage can take {} longer", span(Micros(us))),
        None => format!("one {} can start {late}", first.name),
    };
    let extras = and(&Vec::from_iter(limits.extras.iter().map(extra)));
    if limits.most_faults == 0 {
        return vec![format!("A run has no fault, but {extras}.")];
    }
    let kinds =
        Vec::from_iter(limits.faults.iter().map(|one| allowance_name(one, &Names::default())));
    let mut says = form.says.clone().unwrap_or(format!("The adversary may use {}.", and(&kinds)));
    let lasting = limits.faults.iter().filter(|one| one.kind.has_length());
    let lasting = capital(&and(&Vec::from_iter(lasting.map(|one| kind_name(one.kind).into()))));
    match limits.longest_us {
        _ if lasting.is_empty() => {}
        Some(us) => says += &format!(" {lasting} have a limit of {}.", span(Micros(us))),
        None if limits.outlasts_loops => says += &format!(" {lasting} have no time limit."),
        None => {}
    }
    let mut most = format!("A run has at most {}.", fault_count(limits.most_faults));
    most.extend((!extras.is_empty()).then(|| format!(" On top of that, {extras}.")));
    vec![says, most]
}

fn time_limit(roles: &[Role], data_sets: &[DataSet]) -> String {
    let limit = |set: &DataSet| span(Micros::parse(&set.scenario.until).unwrap_or_default());
    let usual = limit(&data_sets[0]);
    let others = data_sets.iter().map(limit).zip(1..).filter(|(limit, _)| *limit != usual);
    let others =
        String::from_iter(others.map(|(limit, n)| format!(", or {limit} in data set {n}")));
    let who = match &Vec::from_iter(
        roles.iter().filter(|role| !role.endless).map(|role| role.name.clone()),
    )[..]
    {
        [] => "The work is done".into(),
        names => format!("Every {} that has not crashed ends its program", and(names)),
    };
    format!("{who} within {usual}{others}. The time counts from the last fault or late start.")
}

fn offers(form: &Form, scenario: &Scenario) -> Result<Vec<Offer>, Flaw> {
    let mut words = Vec::new();
    for (list, keys) in [("words", &form.words), ("more_words", &form.more_words)] {
        for (index, key) in keys.iter().enumerate() {
            let known = CATALOGUE.iter().map(|word| &*word.key);
            let unknown = || Flaw::unknown(format!("{list}.{index}"), "word", key, known);
            words.push((key, Word::of(key).ok_or_else(unknown)?));
        }
    }
    for (name, step) in &scenario.steps {
        let call = format!("{name}({})", step.parameter.as_deref().unwrap_or_default());
        let line = if step.result.is_some() { format!("let new = {call}") } else { call.clone() };
        words.push((name, Word::own(&call, &line, "The problem gives this step.")));
    }
    for (table, texts) in [("inserts", &form.inserts), ("help", &form.help)] {
        if let Some(key) = texts.keys().find(|key| words.iter().all(|word| word.0 != *key)) {
            return Err(Flaw::unknown(
                format!("{table}.{key}"),
                "offered word",
                key,
                words.iter().map(|word| word.0.as_str()),
            ));
        }
    }
    let offer = |(name, word): (&String, Word)| Offer {
        is_folded: form.more_words.contains(name),
        key: word.key.into(),
        lines: form.inserts.get(name).cloned().unwrap_or(word.lines.into()),
        help: form.help.get(name).cloned().unwrap_or(word.help.into()),
    };
    Ok(words.into_iter().map(offer).collect())
}
