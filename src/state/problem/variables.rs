//! The clients' variables at the playhead, for somebody who debugs a program.

use lockscope_core::run::{NodeKind, Run};
use lockscope_core::sim::{ProcId, World};
use lockscope_core::systems::Locks;
use lockscope_diagram::hue_class;

use crate::State;

/// One client of a replay.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct ClientVariables {
    /// The client's name in the pictures.
    pub name: String,
    /// The class of its hue.
    pub hue: &'static str,
    /// Each variable that its program names, as in `votes = 3`. A client has none before its
    /// start, and while it is down.
    pub values: Vec<String>,
}

/// All clients of the run on screen.
pub fn client_variables(state: &State) -> Vec<ClientVariables> {
    let (run, world) = (&state.show().run, state.show().world(state.head()));
    let of_client = |client: ProcId| {
        let mut past = run.record.events.iter().take(world.events() as usize);
        let is_up = past.any(|event| event.node == client) && !world.is_down(client);
        ClientVariables {
            name: state.show().cluster().name(client),
            hue: hue_class(run, client),
            values: if is_up { values(run, &world, client) } else { Vec::new() },
        }
    };
    run.names().of_kind(NodeKind::Client).map(of_client).collect()
}

/// The locals that the program's text names. The compiler adds others, for a problem's given steps.
fn values(run: &Run, world: &World<Locks>, client: ProcId) -> Vec<String> {
    let (names, index) = (run.names(), usize::from(client.0));
    let current_line = world.source_line(client, 0).map_or(usize::MAX, |(_, line)| line);
    let locals = names.locals[index].iter().zip(world.locals(client));
    let shown = locals.filter(|(name, value)| {
        let mut lines = names.programs[index].iter().flatten();
        let first_use = lines.position(|line| words(line).any(|word| word == &***name));
        // Each local starts as 0, and the world does not record which ones were set. So a 0 shows
        // only while the main program is below the first line that names it.
        first_use.is_some_and(|line| **value != 0 || line < current_line)
    });
    shown.map(|(name, value)| format!("{name} = {value}")).collect()
}

fn words(line: &str) -> impl Iterator<Item = &str> {
    line.split(|letter: char| !letter.is_alphanumeric() && letter != '_')
        .filter(|word| !word.is_empty())
}
