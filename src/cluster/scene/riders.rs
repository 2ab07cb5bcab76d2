//! The versions and keys that ride on a message, as a token does.

use lockscope_core::judge::{CellId, Testimony};
use lockscope_core::sim::{EventId, MsgId, ProcId};
use lockscope_core::systems::Check;

use super::reading::Reading;

fn named(version: u32) -> String {
    format!("version {version}")
}

impl Reading<'_> {
    /// Whether writes name the version that they build on.
    pub(super) fn compares_versions(&self) -> bool {
        self.tiers.names_versions || self.run.check_at(self.moment.at) == Check::Version
    }

    /// A cell's version now.
    pub(super) fn version(&self, cell: CellId) -> Option<String> {
        if !self.compares_versions() {
            return None;
        }
        let written = self.past().find_map(|(_, event)| match event.note()? {
            Testimony::Accept(op, _, version, _) if op.cell == cell => Some(*version),
            _ => None,
        });
        Some(named(written.unwrap_or(0)))
    }

    /// The version that a client had last read before an event, of this cell or of any.
    pub(super) fn version_read(
        &self,
        client: ProcId,
        cell: Option<CellId>,
        before: EventId,
    ) -> Option<String> {
        if !self.compares_versions() {
            return None;
        }
        let record = &self.run.record;
        let own = record.events[..before.0 as usize].iter().rev().filter(|e| e.node == client);
        // The next attempt has yet to read.
        let mut attempt = own.take_while(|e| !matches!(e.note(), Some(Testimony::Begin(_))));
        attempt.find_map(|event| {
            let Testimony::Learn(served) = event.note()? else { return None };
            let Testimony::Serve(op, version, _) = record.event(*served).note()? else {
                return None;
            };
            cell.is_none_or(|cell| cell == op.cell).then(|| named(*version))
        })
    }

    pub(super) fn rider(&self, id: MsgId) -> Option<String> {
        let record = &self.run.record;
        let sending = record.event(record.sending(id));
        let cause = sending.causes.iter().next().and_then(|cause| record.event(cause).note());
        match (sending.note(), cause) {
            (Some(Testimony::Write(op, _)), _) => {
                self.version_read(sending.node, Some(op.cell), record.sending(id))
            }
            (Some(Testimony::Own(_)), _) => Some(format!("key {}", self.run.label(id)?.key?)),
            (None, Some(Testimony::Serve(_, version, _))) => {
                self.compares_versions().then(|| named(*version))
            }
            _ => None,
        }
    }
}
