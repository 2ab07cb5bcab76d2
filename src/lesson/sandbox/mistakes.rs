//! Finds what keeps a typed setup from running.

use lockscope_core::run::{Compiled, ScenarioError, compile};
use lockscope_core::sim::Record;
use lockscope_core::systems::Registry;
use lockscope_editor::{Mistake, mentions};

use super::data::Data;
use super::program_setup::ProgramSetup;
use crate::Lesson;

/// The limit on a run without faults. The page needs seconds to draw a longer one.
const MOST_EVENTS: u32 = 20_000;

/// The mistakes of each text.
#[derive(Clone, PartialEq, Eq, Default, Debug)]
pub struct Mistakes {
    /// In the data.
    pub data: Vec<Mistake>,
    /// In each client's own program.
    pub programs: Vec<Vec<Mistake>>,
}

impl ProgramSetup {
    /// The mistakes. This runs nothing, so the page can ask after each key.
    pub fn mistakes(&self, sandbox: &Lesson) -> Mistakes {
        self.compiled(sandbox).1
    }

    /// Why the page does not run this setup, if it does not.
    pub fn refusal(&self, sandbox: &Lesson) -> Option<String> {
        let (compiled, Mistakes { data, programs }) = self.compiled(sandbox);
        for (text, mistakes) in [("the data", data), ("a program", programs.concat())] {
            if let Some(Mistake { line, message, .. }) = mistakes.first() {
                return Some(format!("line {} of {text} has a mistake: {message}", line + 1));
            }
        }
        let Some(compiled) = compiled else { return Some("the sandbox has no such system".into()) };
        let (mut world, mut record) = (compiled.world(), Record::default());
        while world.events() <= MOST_EVENTS && world.step(&mut record) {}
        (world.events() > MOST_EVENTS).then(|| {
            format!(
                "the run has more than {MOST_EVENTS} events; let each loop end, or sleep longer"
            )
        })
    }

    fn compiled(&self, sandbox: &Lesson) -> (Option<Compiled>, Mistakes) {
        let size = |text: Option<&str>| Vec::from_iter(text.and_then(Mistake::of_size));
        let programs = self.clients.iter().map(|client| size(client.program.as_deref())).collect();
        let mut mistakes = Mistakes { data: size(Some(&self.data)), programs };
        let Some(variant) = self.variant(sandbox) else { return (None, mistakes) };
        mistakes.data = Data::parse(&self.data).1;
        let compiled = compile(&sandbox.scenario_of(&variant), &[], &Registry::standard());
        for error in compiled.as_ref().err().into_iter().flatten() {
            let Some((id, mistake)) = Mistake::of(error) else {
                mistakes.data.push(self.in_data(error));
                continue;
            };
            let client = variant.clients.keys().position(|client| client == id).unwrap_or(0);
            if self.author(client) == client {
                mistakes.programs[client].push(mistake);
            }
        }
        (compiled.ok(), mistakes)
    }

    /// Places an error with a path such as `rows.jobs`. Of the lines with that name, it prefers one that has the word in the message.
    fn in_data(&self, error: &ScenarioError) -> Mistake {
        let part = |index| error.place.path.get(index).map_or("", String::as_str);
        let lines = self.data.lines().enumerate().filter(|(_, line)| {
            mentions(line, part(0).trim_end_matches('s'))
                && (part(1).is_empty() || mentions(line, part(1)))
        });
        let word = error.message.split('`').nth(1).unwrap_or_default();
        let line = lines.max_by_key(|(_, line)| mentions(line, word)).map_or(0, |(line, _)| line);
        // The error has no column, so no mend may replace a word.
        Mistake { line, at: usize::MAX, message: error.message.clone() }
    }
}
