//! Whatever random faults break, the ordered search must break too, without its own random attacks.

use std::collections::BTreeSet;

use lockscope_adversary::{Brief, Kind};

use super::planting::{first_attack, plant};
use crate::support::{replaying, seeds};

const SEEDS: u64 = 400;
const THROWS: u32 = 400;
/// Few designs need two faults without a length. These later seeds have such a design.
const RARE: [u64; 8] = [1058, 1181, 1208, 1424, 1451, 1775, 1923, 2022];

/// The plots of this parity. Two tests share the seeds, so that they run side by side.
fn find_again(parity: u64) {
    let (mut systems, mut pairs) = (BTreeSet::new(), Vec::new());
    let mut try_seed = |seed: u64, throws| {
        let Some((plot, edits)) = plant(seed, throws) else { return };
        let attack = first_attack(&plot.brief()).attacks.pop();
        let attack = attack.unwrap_or_else(|| panic!("seed {seed}: missed {edits:?}"));
        systems.insert(plot.scenario.system.clone());
        let alone = || first_attack(&Brief { most_faults: 1, ..plot.brief() });
        if attack.faults.len() == 2 && alone().has_passed() {
            pairs.push((plot.scenario.system.clone(), [0, 1].map(|n| attack.faults[n].kind)));
        }
    };
    for seed in seeds(SEEDS).filter(|seed| seed % 2 == parity) {
        try_seed(seed, THROWS);
    }
    if replaying() {
        return;
    }
    RARE.into_iter().filter(|seed| seed % 2 == parity).for_each(|seed| try_seed(seed, 2 * THROWS));
    let paired_systems = BTreeSet::from_iter(pairs.iter().map(|pair| &pair.0));
    let without_length = pairs.iter().filter(|pair| !pair.1.into_iter().any(Kind::has_length));
    let counts = [systems.len(), pairs.len(), paired_systems.len(), without_length.count()];
    println!("systems, true pairs, their systems, pairs without a length: {counts:?}");
    assert!(counts.iter().zip([9, 15, 6, 5]).all(|(count, least)| *count >= least), "{pairs:?}");
}

#[test]
#[ignore = "long"]
fn attacks_in_the_even_plots_are_found_again() {
    find_again(0);
}

#[test]
#[ignore = "long"]
fn attacks_in_the_odd_plots_are_found_again() {
    find_again(1);
}
