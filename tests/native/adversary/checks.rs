//! Runs a search for a test, and checks what holds for every attack.

use lockscope_adversary::{Allowance, Attack, Attacker, Brief, Search, Target, conditions_of};

use crate::support::Case;

pub fn brief(case: &Case, faults: &str, most: usize, goal: &str) -> Brief {
    let (scenario, edits) = (case.scenario.clone(), case.edits.clone());
    let target = Target::new(scenario, edits, conditions_of(goal, &case.run().compiled));
    let usual = Brief::new(vec![target], Allowance::parse_list(faults).unwrap(), most);
    // The usual number of random attacks would only make each pass slow.
    Brief { most_sampled: 100_000, ..usual }
}

/// Each attack must meet its goal from its edits alone, and must need each of its faults.
pub fn searched(brief: &Brief) -> Search {
    let search = on_one_core(brief);
    for attack in &search.attacks {
        let again = replayed(brief, attack, attack.edits.clone());
        let target = &brief.targets[attack.target];
        let values = again.map(|run| run.values);
        assert_eq!(values.as_ref(), Some(&attack.values), "{attack:?} on {target:?}");
        for fault in &attack.faults {
            let mut fewer = attack.edits.clone();
            fewer.drain(fault.edits.clone());
            assert_eq!(replayed(brief, attack, fewer), None, "{attack:?}");
        }
    }
    search
}

fn replayed(brief: &Brief, attack: &Attack, edits: Vec<String>) -> Option<Attack> {
    let target = Target { edits, watched: Vec::new(), ..brief.targets[attack.target].clone() };
    on_one_core(&Brief::new(vec![target], Vec::new(), 0)).attacks.pop()
}

fn on_one_core(brief: &Brief) -> Search {
    let (attacker, mut search) = (Attacker::new(brief).unwrap(), Search::new(brief.clone()));
    while let Some(job) = search.next_job() {
        search.take(attacker.work(&job));
    }
    search
}
