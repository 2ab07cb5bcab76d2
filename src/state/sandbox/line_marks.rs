//! Marks the lines of the sandbox's programs: where each client is, and where each fault strikes.

use lockscope_core::sim::{ProcId, World};
use lockscope_core::systems::Locks;
use lockscope_editor::{LineMark, MarkKind};
use lockscope_lesson::sandbox::{Client, line_in_text};

use crate::{State, strings};

impl State {
    /// The marks in each client's own program.
    pub fn line_marks(&self) -> Vec<Vec<LineMark>> {
        let (setup, run) = (self.program_setup(), &self.show().run);
        let mut marks = vec![Vec::new(); setup.clients.len()];
        let clients = &self.lesson().variants[self.variant()].clients;
        for (index, client) in clients.values().enumerate().take(marks.len()) {
            let (node, letter) = (ProcId(index as u16), Client::letter(index));
            let mut mark = |world: &World<Locks>, kind, label| {
                let line = world.source_line(node, 0).map(|(_, line)| line_in_text(client, line));
                marks[setup.author(index)].extend(line.map(|line| LineMark { line, kind, label }));
            };
            for (edit, event) in run.compiled.edits.iter().zip(&run.edit_events) {
                if let Some(event) = event.filter(|event| run.record.event(*event).node == node) {
                    let world = self.show().world(self.show().head(Some(event.0)));
                    mark(&world, MarkKind::Fault, strings::fault_at_line(edit, letter));
                }
            }
            let world = self.show().world(self.head());
            if !world.is_down(node) {
                mark(&world, MarkKind::Client, letter.into());
            }
        }
        marks
    }
}
