//! The time to the first attack on one core, beside plain random search, on planted attacks.

#[path = "../tests/native/adversary/planting/mod.rs"]
mod planting;
#[path = "../tests/native/support/random.rs"]
mod support;

use std::time::{Duration, Instant};

use planting::{Dice, Plot, first_attack, plant};
use support::seeds;

const THROWS: u32 = 2000;
/// Random search needs luck, so its time is a mean over so many attacks.
const HITS: u32 = 5;

fn timed(work: impl FnOnce()) -> Duration {
    let begun = Instant::now();
    work();
    begun.elapsed()
}

fn random_time(plot: &Plot, seed: u64) -> Duration {
    let mut dice = Dice::new(plot, seed);
    timed(|| (0..HITS).for_each(|_| drop(dice.first_hit(10 * THROWS)))) / HITS
}

fn print(title: &str, times: &[[Duration; 2]]) {
    let [random, ordered] = [0, 1].map(|which| {
        let mut own = Vec::from_iter(times.iter().map(|both| both[which]));
        own.sort();
        let mean = own.iter().sum::<Duration>() / own.len() as u32;
        format!("median {:.1?}, mean {mean:.1?}", own[own.len() / 2])
    });
    println!("{title} ({}): the adversary {ordered}; random search {random}", times.len());
}

fn main() {
    let mut times = Vec::new();
    for seed in seeds(900) {
        let Some((plot, _)) = plant(seed, THROWS) else { continue };
        let ordered = timed(|| {
            if first_attack(&plot.brief()).attacks.is_empty() {
                println!("The ordered search misses the attack of seed {seed}.");
            }
        });
        times.push([random_time(&plot, seed), ordered]);
    }
    times.sort();
    print("all planted attacks", &times);
    print("the tenth that takes random search longest", &times[times.len() * 9 / 10..]);
}
