//! The adversary checks the claims of the advisor's guarantee statements.

use lockscope_adversary::{Allowance, Brief, Search, Target, without_faults};
use lockscope_lesson::Lesson;
use lockscope_site::pages::tools::{Advisor, Claim};

use super::checks::searched;
use crate::support::{designs, lessons};

/// The faults that the headings of every statement name.
const HEADINGS: [&str; 4] = ["pause", "crash", "cut", "clock"];
const MOST_EVENTS: u64 = 55_000_000;

/// With faults, searches the claim's variant without its own. Otherwise judges the variant's run.
fn search(design: &Lesson, claim: &Claim, goal: &str, faults: Option<&str>) -> Search {
    let variant = design.variant(claim.variant.as_deref().unwrap_or("base")).unwrap();
    let scenario = design.scenario_of(variant);
    let edits = match faults {
        Some(_) => without_faults(&design.compile(&variant.name, &[]).unwrap().edits),
        None => variant.edits.iter().map(|edit| edit.text.clone()).collect(),
    };
    let allowed = faults.map(|list| Allowance::parse_list(list).unwrap()).unwrap_or_default();
    let target = Target::new(scenario, edits, vec![goal.into()]);
    searched(&Brief {
        wants_one: true,
        ..Brief::new(vec![target], allowed, faults.is_some().into())
    })
}

/// Returns the number of simulated events.
fn check(design: &Lesson, claim: &Claim) -> u64 {
    let (place, faults) = (format!("{}: {}", design.id, claim.text), claim.faults.as_deref());
    let mut events = 0;
    if let Some(goal) = &claim.never {
        let found = search(design, claim, goal, faults);
        assert!(found.has_passed() && found.runs() > 1, "{place} {:?}", found.attacks);
        assert_eq!(found.cut_short(), 0, "{place}");
        events += found.events();
    }
    if let Some(goal) = &claim.may {
        assert!(!search(design, claim, goal, None).attacks.is_empty(), "the run of {place}");
        let found = search(design, claim, goal, faults);
        let needed = found.attacks.first().map(|attack| attack.faults.len());
        assert_eq!(needed, Some(faults.is_some().into()), "{place}");
        events += found.events();
    }
    events
}

#[test]
#[ignore = "long"]
fn no_excluded_harm_is_found_and_each_risk_has_its_run() {
    let all = [lessons(), designs()].concat();
    let text =
        std::fs::read_to_string(concat!(env!("CARGO_MANIFEST_DIR"), "/lessons/advisor.toml"));
    let advisor = Advisor::parse(&text.unwrap(), &all).unwrap();
    let (mut unused, mut events) = (designs(), 0);
    for (scenario, claims) in advisor.claims() {
        let own = unused.iter().position(|design| Some(design.id.as_str()) == scenario);
        let design = unused.remove(own.expect("each design has a scenario of its own"));
        let tested = claims.iter().filter(|claim| claim.never.is_some() || claim.may.is_some());
        let faults: String = tested.filter_map(|claim| claim.faults.as_deref()).collect();
        assert!(HEADINGS.iter().all(|kind| faults.contains(kind)), "{}: {faults}", design.id);
        assert!(claims.iter().any(|claim| claim.may.is_some()), "{}", design.id);
        events += claims.iter().map(|claim| check(&design, claim)).sum::<u64>();
    }
    println!("{events} events");
    assert!(unused.is_empty() && events < MOST_EVENTS);
}
