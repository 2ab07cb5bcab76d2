//! The servers' bars after a failover.
//!
//! The new primary may have a copy of a lock that it has never granted, and the old one may keep a
//! lock that no longer counts. No event says either, so these bars are read from the servers' state.

use lockscope_core::judge::{LockId, Testimony};
use lockscope_core::run::NodeKind;
use lockscope_core::sim::{Discard, EventId, Micros, ProcId, Table, World};
use lockscope_core::systems::{Fact, Locks};

use super::draft::Plot;
use super::model::{Bar, Instant, Standing};

/// A lock that a server has in a client's name.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct Kept {
    server: ProcId,
    lock: LockId,
    client: ProcId,
}

impl Plot<'_> {
    /// Ends the servers' bars at the first takeover. From there it simulates the run again, and
    /// keeps a bar open for as long as a server has a lock in a client's name.
    pub(super) fn bars_after_a_failover(&mut self, horizon: Micros) {
        let run = self.run;
        let mut events = run.record.events.iter();
        let takeover = events.position(|event| matches!(event.note(), Some(Testimony::Lead(_))));
        let Some(takeover) = takeover.filter(|_| !self.crowd) else { return };
        let mut now = self.instant(EventId(takeover as u32));
        for bar in self.bars.iter_mut().filter(|bar| matches!(bar.standing, Standing::Keeps(_))) {
            bar.to = bar.to.min(now);
        }
        let (mut world, mut open) = (run.world_at(now.event), Table::<Kept, usize>::new());
        while now.at <= horizon {
            let mut ended = std::mem::take(&mut open);
            for (kept, to) in self.kept_in(&world, now) {
                let index = ended.remove(&kept).unwrap_or_else(|| self.begin_bar(kept, now));
                self.bars[index].to = to;
                open.insert(kept, index);
            }
            for index in ended.into_values() {
                self.bars[index].to = self.bars[index].to.min(now);
            }
            let before = world.events();
            if !world.step(&mut Discard) && world.events() == before {
                break;
            }
            now = Instant { at: world.now(), event: EventId(world.events() - 1) };
        }
    }

    /// Each lock that a running server has, with its expiry.
    fn kept_in(&self, world: &World<Locks>, now: Instant) -> Vec<(Kept, Instant)> {
        let mut all: Vec<(Kept, Instant)> = Vec::new();
        for server in self.run.names().of_kind(NodeKind::Service).filter(|id| !world.is_down(*id)) {
            for fact in world.facts(server) {
                match (fact, all.last_mut()) {
                    (Fact::Holder { lock, client, .. }, _) => {
                        all.push((Kept { server, lock, client }, Instant::end_of(self.run.end)));
                    }
                    (Fact::Ring { lock, until: Some(at), .. }, Some((kept, end)))
                        if (kept.server, kept.lock) == (server, lock) =>
                    {
                        *end = Instant { at, ..now }.min(*end);
                    }
                    _ => {}
                }
            }
        }
        all
    }

    /// Adds a server's bar without a length yet, and returns its index. A bar has the hue of its
    /// event's client, so it takes that client's last event.
    fn begin_bar(&mut self, kept: Kept, from: Instant) -> usize {
        let past = &self.run.record.events[..from.event.0 as usize];
        let event =
            EventId(past.iter().rposition(|event| event.node == kept.client).unwrap_or(0) as u32);
        let standing = Standing::Keeps(kept.client);
        self.bars.push(Bar { node: kept.server, event, standing, from, to: from });
        self.bars.len() - 1
    }
}
