//! How an attempt at a majority lock has gone, node by node.

use lockscope_core::judge::{Ask, LockId, Testimony};
use lockscope_core::run::NodeKind;
use lockscope_core::sim::{EventId, ProcId, Set, Table};
use lockscope_core::systems::Mechanism;

use crate::narrator::Narrator;

pub(super) struct Vote {
    pub request: EventId,
    pub yes: usize,
    pub nodes: usize,
    /// The owner of each key that has refused it, with the nodes of those keys.
    pub refusals: Table<ProcId, Set<ProcId>>,
    /// For each owner in `refusals`, the event that set one of its keys.
    pub keys: Table<ProcId, EventId>,
    /// The nodes that have neither set its key nor refused.
    pub unanswered: Set<ProcId>,
}

impl Narrator<'_> {
    /// The client's last finished attempt, if that got no quorum.
    pub(super) fn last_vote(&self, client: ProcId, lock: LockId, last: EventId) -> Option<Vote> {
        if self.run.mechanism() != Mechanism::Quorum {
            return None;
        }
        let mut notes = self
            .notes_of(client, last)
            .take_while(|(_, note)| !matches!(note, Testimony::Believe(..) | Testimony::Write(..)));
        let vote = notes.find_map(|(id, note)| match note {
            Testimony::Ask { lock: own, ask: Ask::Acquire, .. } if *own == lock => {
                self.vote(id, lock)
            }
            _ => None,
        });
        vote.filter(|vote| 2 * vote.yes <= vote.nodes)
    }

    /// The event that first stored the key which the node of event `id` has at that point. Renewals
    /// are skipped, because they keep the key's owner and value.
    fn key_set(&self, id: EventId, lock: LockId) -> Option<EventId> {
        let notes = self.notes_of(self.run.record.event(id).node, id);
        let mut keys = notes.filter_map(|(id, note)| match note {
            Testimony::Keep { lock: of_lock, of, .. } if *of_lock == lock => Some((id, *of)),
            _ => None,
        });
        let (latest, key) = keys.next()?;
        Some(keys.take_while(|(_, earlier)| *earlier == key).last().map_or(latest, |(id, _)| id))
    }

    /// Counts the answers to the attempt that begins with `request`, up to the client's own
    /// decision. `None` for an attempt that is still under way.
    fn vote(&self, request: EventId, lock: LockId) -> Option<Vote> {
        let asked = self.run.record.event(request);
        let (mut yes, mut refusals) = (0, Table::<ProcId, Set<ProcId>>::new());
        let mut unanswered = Set::from_iter(self.run.names().of_kind(NodeKind::Service));
        let (nodes, mut keys) = (unanswered.len(), Table::new());
        let mut later = (0..).map(EventId).zip(self.events).skip(request.0 as usize + 1);
        loop {
            let (id, event) = later.next()?;
            if event.note().and_then(Testimony::client) == Some(asked.node) {
                unanswered.remove(&event.node);
            }
            match event.note() {
                Some(Testimony::Keep { of: Some((owner, _)), .. }) if *owner == asked.node => {
                    yes += 1
                }
                Some(Testimony::Decline(_, client, Ask::Acquire)) if *client == asked.node => {
                    if let Some(owner) = self.kept_there(id, event.node, lock) {
                        refusals.entry(owner).or_default().insert(event.node);
                        keys.extend(self.key_set(id, lock).map(|set| (owner, set)));
                    }
                }
                _ if event.node != asked.node => {}
                // A client's own count leaves out the replies that came too late.
                Some(Testimony::Count(_, _, ballot, ..)) => {
                    yes = ballot.counts()[0] as usize;
                    break;
                }
                // The same count for a command that a program sends `on all`.
                Some(Testimony::Own(count)) if count.span.is_some() => {
                    yes = count.value? as usize;
                    break;
                }
                Some(Testimony::Answer(_, Ask::Acquire, _)) => break,
                _ => {}
            }
        }
        Some(Vote { request, yes, nodes, unanswered, keys, refusals })
    }
}
