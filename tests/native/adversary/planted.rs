//! Whatever random faults break, the ordered search must break too, without its own random attacks.

use std::collections::BTreeMap;

use lockscope_adversary::Brief;

use super::planting::{first_attack, plant};
use crate::support::{replaying, seeds};

const SEEDS: u64 = 540;
const THROWS: u32 = 400;

/// The plots of this parity. Two tests share the seeds, so that they run side by side.
fn find_again(parity: u64) {
    let (mut planted, mut pairs) = (BTreeMap::new(), BTreeMap::new());
    for seed in seeds(SEEDS).filter(|seed| seed % 2 == parity) {
        let Some((plot, edits)) = plant(seed, THROWS) else { continue };
        let found = first_attack(&plot.brief());
        let attack = found.attacks.first();
        let attack = attack.unwrap_or_else(|| panic!("missed {edits:?} on {:?}", plot.scenario));
        *planted.entry(plot.scenario.system.clone()).or_insert(0) += 1;
        let alone = || first_attack(&Brief { most_faults: 1, ..plot.brief() });
        if attack.faults.len() == 2 && alone().has_passed() {
            *pairs.entry(plot.scenario.system.clone()).or_insert(0) += 1;
        }
    }
    println!("planted {planted:?}, of which two faults were needed in {pairs:?}");
    if !replaying() {
        assert_eq!(planted.len(), 9, "each system has an attack: {planted:?}");
        assert!(pairs.len() >= 5 && pairs.values().sum::<u32>() >= 12, "too few pairs: {pairs:?}");
    }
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
