//! The plain grid: a fault at every moment and with every length. It shares no code with the
//! adversary.

use lockscope_core::run::{Compiled, EditNumber, NodeKind, Run, Scenario, compile};
use lockscope_core::sim::Micros;
use lockscope_core::systems::Registry;

/// The distance of moments and of lengths, and the longest fault, in milliseconds.
#[derive(Clone, Copy)]
pub struct Grid {
    pub step: u64,
    pub longest: u64,
}

fn compiled(scenario: &Scenario, edits: &[String]) -> Compiled {
    compile(scenario, edits, &Registry::standard()).unwrap()
}

impl Grid {
    /// The first harmful run that has one fault of this kind.
    pub fn harm(self, scenario: &Scenario, kind: &str) -> Option<Vec<String>> {
        self.places(&Run::of(compiled(scenario, &[])), kind).into_iter().find_map(|fault| {
            let mut given = compiled(scenario, &Vec::from_iter(fault.split(';').map(String::from)));
            let count = if given.edits[0].lasts.is_some() { self.longest / self.step } else { 1 };
            (1..=count).find_map(|n| {
                let length = Micros::from_millis(n * self.step);
                given.retime(scenario.seed, [(0, EditNumber::Length, length)].into_iter());
                let is_harmed = given.judge().0.verdict.harmed();
                is_harmed.then(|| given.edits.iter().map(ToString::to_string).collect())
            })
        })
    }

    fn places(self, run: &Run, kind: &str) -> Vec<String> {
        let names = run.names();
        let ids = |kind| Vec::from_iter(names.of_kind(kind).map(|node| &names.node(node).id));
        let (clients, servers) = (ids(NodeKind::Client), ids(NodeKind::Service));
        let others = [servers.clone(), ids(NodeKind::Resource)].concat();
        let messages = run.record.messages.iter().map(|message| names.message(message));
        let timed = |nodes: &[&String], edit: &dyn Fn(u64, &str) -> String| {
            let moments = (1..=run.end.0 / 1000).step_by(self.step as usize);
            Vec::from_iter(moments.flat_map(|at| nodes.iter().map(move |node| edit(at, node))))
        };
        let back = |at, node: &str, after| {
            format!("at {at}ms kill {node};at {}ms restart {node}", at + after)
        };
        match kind {
            "drop" => messages.map(|message| format!("drop {message}")).collect(),
            "delay" => messages.map(|message| format!("delay {message} by 1s")).collect(),
            "pause" => timed(&clients, &|at, node| format!("at {at}ms pause {node} for 1s")),
            "kill" => timed(&clients, &|at, node| format!("at {at}ms kill {node}")),
            "crash" => timed(&clients, &|at, node| back(at, node, 1000)),
            "restart" => timed(&others, &|at, node| back(at, node, 200)),
            "clock-forward" => timed(&servers, &|at, node| format!("at {at}ms clock {node} +1h")),
            "cut" => {
                let cut = |peer| {
                    timed(&clients, &|at, node| format!("at {at}ms cut {node} {peer} for 1s"))
                };
                others.iter().flat_map(cut).collect()
            }
            _ => panic!("the grid has no fault `{kind}`"),
        }
    }
}
