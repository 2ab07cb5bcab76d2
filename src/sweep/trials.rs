//! The runs of one point. They share one compilation, and differ in their seed and their draws.

use lockscope_core::run::{Compiled, EditNumber, Scenario, compile};
use lockscope_core::sim::Micros;
use lockscope_core::systems::Registry;

use super::distribution::Distribution;

/// The stand-in for the first draw while its edit is compiled. It shows which number the draw is.
const STAND_IN: u64 = 7_654_321;

/// A compiled scenario with the places of its random times.
pub struct Trials {
    compiled: Compiled,
    /// Each draw with the index of its edit.
    draws: Vec<(Distribution, usize, EditNumber)>,
}

impl Trials {
    /// Compiles a scenario with edits that may name distributions.
    pub fn new(scenario: &Scenario, edits: &[String]) -> Result<Trials, String> {
        let (mut plain, mut found) = (edits.to_vec(), Vec::new());
        for (index, edit) in plain.iter_mut().enumerate() {
            while let Some(open) = edit.find('(') {
                let from = edit[..open].rfind(' ').map_or(0, |space| space + 1);
                let to = edit[open..].find(')').map_or(edit.len(), |close| open + close + 1);
                let stand_in = Micros(STAND_IN + found.len() as u64);
                found.push((Distribution::parse(&edit[from..to])?, index, stand_in));
                edit.replace_range(from..to, &stand_in.to_string());
            }
        }
        let compiled = compile(scenario, &plain, &Registry::standard()).map_err(|errors| {
            let Some(error) = errors.first() else { return String::new() };
            let edit =
                error.place.path.get(1).and_then(|index| edits.get(index.parse::<usize>().ok()?));
            edit.map_or_else(|| error.to_string(), |edit| format!("`{edit}`: {}", error.message))
        })?;
        let place = |(distribution, index, stand_in): (_, usize, _)| {
            let edit = Some(&compiled.edits[index]).filter(|edit| edit.setting().is_none());
            let number = edit.and_then(|edit| edit.spans().into_iter().find(|n| n.1 == stand_in));
            let only = "only the moment and the length of a fault can be random";
            number.map(|n| (distribution, index, n.0)).ok_or(format!("`{}`: {only}", edits[index]))
        };
        let draws = found.into_iter().map(place).collect::<Result<_, _>>()?;
        Ok(Trials { compiled, draws })
    }

    /// The run with this seed.
    pub fn with_seed(&mut self, seed: u64) -> &Compiled {
        let times = self.draws.iter().zip(0..).map(|((distribution, edit, number), ordinal)| {
            (*edit, *number, distribution.draw(seed, ordinal))
        });
        self.compiled.retime(seed, times);
        &self.compiled
    }
}
