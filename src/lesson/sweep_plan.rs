//! Turns a lesson's sweep into a plan that can be measured.

use lockscope_sweep::{Figure, Line, Plan, Results};

use super::beat::Beat;
use super::model::Lesson;
use super::sweep::{DRAW, Sweep, SweepLine};

impl Lesson {
    /// The sweep that a part shows.
    pub fn sweep_of(&self, beat: &Beat) -> Option<&Sweep> {
        let id = beat.sweep.as_ref()?;
        self.sweeps.iter().find(|sweep| sweep.id == *id)
    }

    /// A sweep's results before any run, with the distribution at this index of its `draws`.
    ///
    /// # Errors
    /// The sweep's first mistake.
    pub fn plan(&self, sweep: &Sweep, draw: usize) -> Result<Results, String> {
        let draw = sweep.draws.get(draw).map_or(DRAW, String::as_str);
        let line = |line: &SweepLine| {
            let mut scenario = self.scenario_of(self.demand_variant(&line.variant)?);
            scenario.until = sweep.until.clone().unwrap_or(scenario.until);
            let edits = line.edits.iter().map(|edit| edit.replace(DRAW, draw)).collect();
            Ok(Line { title: line.title.clone(), scenario, edits, figures: line.figures.clone() })
        };
        let lines = sweep.lines.iter().map(line).collect::<Result<_, String>>()?;
        let plan = Plan { vary: sweep.vary.text.clone(), runs: sweep.runs, lines };
        let mut results = Results::new(plan, &sweep.label)?;
        for (key, text) in &sweep.limits {
            results.limits.insert(key.clone(), Figure::named(key)?.parse(text)?);
        }
        Ok(results)
    }
}
