//! Writes a setup of ready pieces as programs that the learner can go on with.

use lockscope_core::run::ClientSpec;
use lockscope_editor::indented;

use super::data::Data;
use super::pieces::amount;
use super::program_setup::{ProgramClient, ProgramSetup};
use super::setup::{Setup, small_letter};
use crate::{Lesson, Variant};

impl ProgramSetup {
    /// The setup that a variant's name stands for, in either form.
    pub fn of(variant: &Variant, sandbox: &Lesson) -> Option<ProgramSetup> {
        let Some(steps) = Setup::parse(&variant.name) else {
            return ProgramSetup::parse(&variant.name);
        };
        let programs = Vec::from_iter(variant.clients.values().enumerate().map(program));
        let clients =
            steps.clients.iter().zip(&programs).enumerate().map(|(index, (client, own))| {
                let program = (index == 0 || *own != programs[0]).then(|| own.clone());
                ProgramClient { start: client.start, program }
            });
        let (clients, data) = (clients.collect(), Data::text_of(&sandbox.scenario_of(variant)));
        Some(ProgramSetup { system: steps.system, data, clients })
    }
}

/// Names the client's own numbers by `me` and `amount`, so that equal steps give equal texts.
fn program((index, client): (usize, &ClientSpec)) -> String {
    let job = format!("job deposit_{}", small_letter(index));
    let lines = client.program.iter().map(|line| match line.strip_prefix(&job) {
        Some("1") => "job deposit me".into(),
        Some(number) => format!("job deposit{number} me"),
        None => line.replace(&format!("+ {}", amount(index)), "+ amount"),
    });
    let mut lines: Vec<_> = lines.collect();
    // The pieces have one task at most, and their first line sets its flag.
    for (name, task) in &client.tasks {
        lines.insert(1, format!("spawn {name}\n{}\nend", task.join("\n")));
    }
    indented(&lines.join("\n"))
}

/// Where the editor shows a line of this client's main program.
pub fn line_in_text(client: &ClientSpec, line: usize) -> usize {
    match client.tasks.values().next() {
        Some(block) if line > 0 => line + 2 + block.len(),
        _ => line,
    }
}
