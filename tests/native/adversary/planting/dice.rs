//! Plain random search: faults at any moment, on any message and with any length.

use std::rc::Rc;

use lockscope_core::run::{NodeKind, Run, compile, parse_edit};
use lockscope_core::systems::Registry;

use super::Plot;
use crate::support::Draws;

pub struct Dice<'a> {
    plot: &'a Plot,
    calm: Run,
    draws: Draws,
}

impl Dice<'_> {
    pub fn new(plot: &Plot, seed: u64) -> Dice<'_> {
        let calm = compile(&plot.scenario, &[], &Registry::standard());
        Dice { plot, calm: Run::of(calm.expect("the scenario compiles")), draws: Draws::new(seed) }
    }

    /// The edits of the first of so many throws that corrupts the data.
    pub fn first_hit(&mut self, throws: u32) -> Option<Vec<String>> {
        (0..throws).find_map(|_| {
            let faults = self.plot.kinds.map(|kind| self.fault(kind));
            // Two delays of one message are one delay that is longer than the plot allows.
            let [first, second] = faults.each_ref().map(|fault| Some(fault.split_once(" by ")?.0));
            let edits = Vec::from_iter(faults.iter().flat_map(|f| f.split(';')).map(String::from));
            ((first.is_none() || first != second) && self.corrupts(&edits)).then_some(edits)
        })
    }

    pub fn corrupts(&self, edits: &[String]) -> bool {
        let mut compiled = self.calm.compiled.clone();
        let ids = Vec::from_iter(compiled.names.nodes.iter().map(|node| node.id.as_str()));
        let edits = Vec::from_iter(edits.iter().map(|edit| parse_edit(edit, &ids).expect(edit)));
        let mut plan = (*compiled.plan).clone();
        compiled.extend(&mut plan, &edits);
        compiled.plan = Rc::new(plan);
        compiled.judge().0.verdict.corruption > 0
    }

    /// The edits of one fault, with semicolons.
    fn fault(&mut self, kind: &str) -> String {
        let Dice { plot, calm, draws } = self;
        let (names, record) = (calm.names(), &calm.record);
        let mut pick = |count: usize| draws.up_to(count as u64 - 1) as usize;
        let mut node = |kinds: &[NodeKind]| {
            let all = Vec::from_iter(names.nodes.iter().filter(|node| kinds.contains(&node.kind)));
            &all[pick(all.len())].id
        };
        let (client, server) = (node(&[NodeKind::Client]), node(&[NodeKind::Service]));
        let clocked = node(&[NodeKind::Client, NodeKind::Service]);
        let restarted = node(&[NodeKind::Service, NodeKind::Resource]);
        let message = &record.messages[pick(record.messages.len())];
        let at = record.events[pick(record.events.len())].at.0 / 1000 + 1 + draws.up_to(400);
        let length = 50 + draws.up_to(plot.longest_ms - 50);
        let (from, to) = (&names.node(message.from).id, &names.node(message.to).id);
        let back =
            |node, after| format!("at {at}ms kill {node};at {}ms restart {node}", at + after);
        match kind {
            "pause" => format!("at {at}ms pause {client} for {length}ms"),
            "pause:servers" => format!("at {at}ms pause {server} for {length}ms"),
            "pause:tasks" => {
                format!("at {at}ms pause {client}.{} for {length}ms", draws.pick(&["main", "beat"]))
            }
            "late-start" => {
                let start = plot.scenario.clients.get(client).and_then(|own| own.start.as_deref());
                format!("at {} pause {client} for {length}ms", start.unwrap_or("0s"))
            }
            "drop" => format!("drop {}", names.message(message)),
            "delay" => format!("delay {} by {length}ms", names.message(message)),
            "cut" => format!("at {at}ms cut {from} {to} for {length}ms"),
            "clock" => format!("at {at}ms clock {clocked} {}1h", draws.pick(&["+", "+", "-"])),
            "restart" => back(restarted, 200),
            "crash" => back(client, 1000),
            "kill" => format!("at {at}ms kill {client}"),
            "kill:servers" => format!("at {at}ms kill {server}"),
            "power-off" => format!("at {at}ms power-off {client}"),
            "fail-over" => {
                let ids =
                    Vec::from_iter(names.of_kind(NodeKind::Service).map(|n| &names.node(n).id));
                format!("at {at}ms kill {0};at {at}ms fail-over {0} to {1}", ids[0], ids[1])
            }
            _ => panic!("the dice have no fault `{kind}`"),
        }
    }
}
