//! A client's card: what it thinks, its token, and the votes that it has counted.

use lockscope_core::judge::{Ask, Testimony};
use lockscope_core::sim::{Micros, ProcId, TaskState};
use lockscope_core::systems::Fact;

use super::model::{Belief, Client};
use super::program::steps;
use super::reading::Reading;
use crate::tiers::{LOCK_WORDS, verb};

impl Reading<'_> {
    pub(super) fn clients(&self, nodes: &[ProcId]) -> Vec<Client> {
        let woken = if self.tiers.is_crowd { self.woken() } else { Vec::new() };
        nodes.iter().map(|node| self.client(*node, woken.contains(node))).collect()
    }

    fn client(&self, node: ProcId, is_woken: bool) -> Client {
        let (steps, step) = steps(self.run, self.world, node, !self.tiers.is_crowd);
        let belief = self.belief(node, step.map(|step| verb(&steps[step])));
        let held = self.beliefs.iter().rfind(|belief| belief.client == node);
        let (mut votes, mut deadline) = (Vec::new(), None::<Micros>);
        for fact in self.facts(node).iter().filter(|_| !self.world.is_down(node)) {
            match fact {
                Fact::Ticks { answers, .. } if held.is_some() || belief == Belief::Waits => {
                    votes.clone_from(answers);
                }
                Fact::Ring { until, .. } if held.is_some() => deadline = *until,
                _ => {}
            }
        }
        Client {
            node,
            name: self.name(node),
            condition: self.condition(node),
            belief,
            token: held.and_then(|belief| belief.token),
            steps,
            step,
            votes,
            deadline,
            is_woken,
        }
    }

    fn belief(&self, node: ProcId, doing: Option<&str>) -> Belief {
        let mut own = self.beliefs.iter().filter(|belief| belief.client == node).peekable();
        if own.peek().is_some() {
            let is_true = own.all(|belief| self.truths.iter().any(|t| t.grant == belief.grant));
            return if is_true { Belief::True } else { Belief::Stale };
        }
        match (self.world.task(node, 0), doing) {
            _ if self.world.has_ended(node) => Belief::Done,
            (Some((TaskState::Idle, _)) | None, _) => Belief::Idle,
            (_, Some(word)) if LOCK_WORDS.contains(&word) => Belief::Waits,
            _ if !self.tiers.is_crowd && self.has_lost(node) => Belief::Lost,
            _ => Belief::None,
        }
    }

    /// Whether a client's last news of a lock was its loss.
    fn has_lost(&self, node: ProcId) -> bool {
        let mut own = self.past().filter(|(_, event)| event.node == node);
        let last = own.find_map(|(_, event)| match event.note()? {
            Testimony::Doubt(_, why) => Some(why.is_loss()),
            Testimony::Ask { ask: Ask::Acquire, .. } => Some(false),
            _ => None,
        });
        last == Some(true)
    }

    /// The clients that were notified since the lock was last freed.
    fn woken(&self) -> Vec<ProcId> {
        let notes = self.past().filter_map(|(_, event)| event.note());
        let since = notes.take_while(|note| !matches!(note, Testimony::Free(..)));
        since
            .filter(|note| matches!(note, Testimony::Wake(..)))
            .filter_map(Testimony::client)
            .collect()
    }
}
