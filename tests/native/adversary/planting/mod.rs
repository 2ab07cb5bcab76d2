//! Plants attacks: draws a scenario and some kinds of faults, and throws two such faults at random
//! until the data is corrupted. The dice share no code with the adversary.
//! `benches/adversary.rs` uses this too.

mod designs;
mod dice;

use lockscope_adversary::{Allowance, Attacker, Brief, Search, Target};
use lockscope_core::run::Scenario;

pub use dice::Dice;

use crate::support::Draws;

/// The plot of a seed, and the edits that break it. `None` if so many throws do no harm.
///
/// One long fault breaks most designs. So the dice first get a plot whose faults are too short for
/// that, if there is one. Only that choice asks the adversary.
pub fn plant(seed: u64, throws: u32) -> Option<(Plot, Vec<String>)> {
    let drawn = Plot::draw(seed);
    let shorter = |plot: &Plot| Some(Plot { longest_ms: plot.longest_ms * 3 / 4, ..plot.clone() });
    let plots = std::iter::successors(Some(drawn.clone()), shorter);
    let mut plots = plots.take_while(|plot| plot.longest_ms > 500);
    let single = |plot: &Plot| Brief { most_faults: 1, budget: 200_000, ..plot.brief() };
    let hard = plots.find(|plot| first_attack(&single(plot)).attacks.is_empty());
    let tries = hard.map(|plot| (plot, throws)).into_iter().chain([(drawn, throws / 10)]);
    tries.into_iter().find_map(|(plot, throws)| {
        let mut dice = Dice::new(&plot, !seed);
        let edits = dice.first_hit(throws).filter(|_| !dice.corrupts(&[]))?;
        Some((plot, edits))
    })
}

/// Searches on one core, until the first attack or the end.
pub fn first_attack(brief: &Brief) -> Search {
    let attacker = Attacker::new(brief).expect("the brief is right");
    let mut search = Search::new(brief.clone());
    while search.attacks.is_empty()
        && let Some(job) = search.next_job()
    {
        search.take(attacker.work(&job));
    }
    search
}

/// A scenario, and what may happen to it.
#[derive(Clone)]
pub struct Plot {
    pub scenario: Scenario,
    /// As for `--faults`.
    pub kinds: [&'static str; 2],
    pub longest_ms: u64,
}

impl Plot {
    fn draw(seed: u64) -> Plot {
        let mut draws = Draws::new(seed);
        let design = designs::draw(&mut draws);
        let first = draws.pick(&design.kinds);
        let second = if draws.up_to(1) == 0 { first } else { draws.pick(&design.kinds) };
        let longest_ms = design.ttl_ms * draws.pick(&[1, 1, 3]);
        Plot { scenario: design.scenario, kinds: [first, second], longest_ms }
    }

    /// The ordered search alone, with up to two faults.
    pub fn brief(&self) -> Brief {
        let target = Target::new(self.scenario.clone(), Vec::new(), vec!["corruption".into()]);
        let faults = Allowance::parse_list(&self.kinds.join(",")).expect("the kinds exist");
        Brief {
            longest_us: Some(self.longest_ms * 1000),
            most_sampled: 0,
            wants_one: true,
            ..Brief::new(vec![target], faults, 2)
        }
    }
}
