//! An event sink for searches. It keeps a fingerprint of the event order instead of the full
//! record.

use super::mix::Mix;
use crate::judge::{Judge, Judgement, Setup, Testimony};
use crate::run::{Compiled, event};
use crate::sim::{Event, EventId, MessageInfo, MsgId, ProcId, Sink, What, World};
use crate::systems::{Body, Locks};

/// A sink that fingerprints the event order at each node and at the judge. It can also judge the
/// run.
#[derive(Clone, Debug)]
pub(super) struct Fingerprint {
    /// One hash per node, over that node's events in order.
    lanes: Vec<Mix>,
    /// The hash of the events that affect the verdict, in global order.
    weighed: Mix,
    /// The number of events in `weighed`.
    pub weighings: u32,
    /// The address of each message: from, to, number.
    addresses: Vec<u64>,
    /// The number of events received.
    pub heard: u32,
    judge: Option<Judge>,
}

impl Fingerprint {
    /// Creates a sink for `nodes` nodes. With a `setup`, the sink also judges the run.
    pub fn new(nodes: usize, setup: Option<&Setup>) -> Fingerprint {
        Fingerprint {
            lanes: vec![Mix::default(); nodes],
            weighed: Mix::default(),
            weighings: 0,
            addresses: Vec::with_capacity(32),
            heard: 0,
            judge: setup.map(|s| Judge::new(s.clone())),
        }
    }

    /// The fingerprint of the run so far. Two runs match if every node and the judge saw the same
    /// events in the same order.
    pub fn order(&self) -> u64 {
        self.lanes.iter().fold(self.weighed, |all, lane| all.with(lane.sum())).sum()
    }

    /// The address of a message by its number in the run.
    pub fn address(&self, id: MsgId) -> u64 {
        self.addresses.get(id.0 as usize).copied().unwrap_or_default()
    }

    /// The judgement of a world that has run to its end.
    pub fn finish(self, compiled: &Compiled, world: &World<Locks>) -> Judgement {
        self.judge.map(|judge| compiled.finish(judge, world)).unwrap_or_default()
    }
}

impl Sink<Locks> for Fingerprint {
    fn event(&mut self, event: Event<Testimony>) {
        let mut word = Mix::default().with_text(event::kind(&event));
        word.add(event.message().map_or(0, |m| self.address(m)));
        if let Some(lane) = self.lanes.get_mut(usize::from(event.node.0)) {
            lane.add(word.sum());
        }
        if event.note().is_some_and(Testimony::is_weighed) || matches!(event.what, What::Lose(_)) {
            word.add(u64::from(event.node.0));
            self.weighed.add(word.sum());
            self.weighings += 1;
        }
        if let Some(judge) = &mut self.judge {
            judge.hear(EventId(self.heard), &event);
        }
        self.heard += 1;
    }

    fn message(&mut self, message: MessageInfo<Body>) {
        let (ProcId(from), ProcId(to)) = (message.from, message.to);
        let address = u64::from(from) << 48 | u64::from(to) << 32 | u64::from(message.number);
        self.addresses.push(address);
    }
}
