//! A server that has restarted, and answers nobody until its restart delay is over.

use lockscope_core::judge::Testimony;
use lockscope_core::sim::{Event, EventId, Micros, ProcId, What};

use super::replay::{Account, DelayEnd};

impl Account<'_> {
    /// When a server will answer again, if it is in its restart delay.
    pub fn silent_until(&self, server: ProcId) -> Option<Micros> {
        let end = self.delay_ends.get(&server)?.at?;
        (self.moment.at < end && !self.node(server).is_down()).then_some(end)
    }

    /// How long a server stays silent after each restart.
    pub fn restart_delay(&self, server: ProcId) -> Option<Micros> {
        self.run.names().member(server)?;
        self.run.system()?.restart_delay(&self.run.compiled.settings)
    }

    /// Works out when a server's restart delay ends in true time. The server measures it with its
    /// own clock. Takes a restart, or an event after which the node's clock may run at another
    /// rate.
    pub(super) fn time_restart_delay(&mut self, id: EventId, event: &Event<Testimony>) {
        let Some(delay) = self.restart_delay(event.node) else { return };
        let clock = self.run.world_at(id).clocks(event.node).mono;
        let by_its_clock = if matches!(event.what, What::Restart) {
            clock.read(event.at).plus(delay)
        } else if let Some(end) = self.delay_ends.get(&event.node) {
            end.by_its_clock
        } else {
            return;
        };
        let at = clock.when(event.at, by_its_clock);
        self.delay_ends.insert(event.node, DelayEnd { by_its_clock, at });
    }
}
