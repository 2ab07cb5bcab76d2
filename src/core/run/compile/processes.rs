//! Builds the simulated process of each node.

use super::builder::Builder;
use super::programs::Programs;
use crate::judge::CellId;
use crate::run::names::{Names, NodeKind};
use crate::sim::{self, Clocks, Micros, ProcId, ProcPlan, Table};
use crate::systems::{
    Client, Gateway, Locks, Resource, Settings, System, Vocabulary, declared_locks,
    own_instructions,
};

/// The actor of each process.
pub(super) type Actors = Vec<Box<dyn sim::Actor<Locks>>>;

impl Builder<'_> {
    pub(super) fn procs(
        &mut self,
        system: &dyn System,
        settings: &Settings,
        names: &Names,
        vocabulary: &Vocabulary,
        programs: &Programs,
        initial: &[(CellId, i64)],
    ) -> (Vec<ProcPlan<Locks>>, Actors) {
        let services: Vec<ProcId> = names.of_kind(NodeKind::Service).collect();
        let mut servers: Table<String, _> = system
            .servers(settings, names.locks.len(), services.first().copied().unwrap_or(ProcId(0)))
            .into_iter()
            .map(|server| (server.id, server.actor))
            .collect();
        let (mut procs, mut actors) = (Vec::new(), Vec::new());
        for (index, node) in names.nodes.iter().enumerate() {
            let mut start = Micros::ZERO;
            let actor: Box<dyn sim::Actor<Locks>> = match node.kind {
                NodeKind::Client => {
                    let spec = self.scenario.clients.get(&node.id);
                    let text = spec.and_then(|spec| spec.start.as_deref()).unwrap_or_default();
                    start = Micros::parse(text).unwrap_or_default();
                    let mut library = system.client(settings, &services);
                    own_instructions(&programs[index].0).for_each(|op| library.prepare(op));
                    let client = Client::new(&node.id, settings, library, vocabulary);
                    Box::new(client.declaring(declared_locks(&programs[index].0)))
                }
                NodeKind::Service => match servers.remove(&node.id) {
                    Some(actor) => actor,
                    None => continue,
                },
                NodeKind::Resource => {
                    let home = |c: &&(CellId, i64)| {
                        usize::from(names.homes[usize::from(c.0.0)].0) == index
                    };
                    let cells = initial.iter().filter(home).copied();
                    Box::new(Resource::new(settings, system.witnesses(&services), cells))
                }
                NodeKind::Gateway => Box::new(Gateway::new(settings, names.homes.clone())),
            };
            let (tasks, locals) = &programs[index];
            actors.push(actor);
            procs.push(ProcPlan {
                tasks: tasks.clone(),
                locals: locals.locals.len(),
                counters: locals.counters,
                start,
                clocks: Clocks::TRUE,
            });
        }
        (procs, actors)
    }
}
