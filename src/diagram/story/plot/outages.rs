//! The times in which a server is down, or has restarted and answers nobody yet.

use lockscope_core::run::NodeKind;
use lockscope_core::sim::ProcId;
use lockscope_narrate as narrate;
use lockscope_narrate::account::Account;

use super::draft::Plot;
use super::model::{Bar, Instant, Outage, Standing};

impl Plot<'_> {
    /// Begins, moves or ends each server's restart delay, as the account has it at its moment.
    pub(super) fn update_restart_delays(&mut self, account: &Account) {
        let now = Instant::of_moment(account.moment());
        for node in self.run.names().of_kind(NodeKind::Service) {
            let end = account.silent_until(node).map(|at| Instant { at, ..now });
            let mut delays = self.restart_delays.iter_mut();
            match (delays.rfind(|delay| delay.node == node && now < delay.to), end) {
                (Some(delay), Some(end)) => delay.to.at = end.at,
                (Some(delay), None) => delay.to = now,
                (None, Some(to)) => self.restart_delays.push(Outage { node, from: now, to }),
                (None, None) => {}
            }
        }
    }

    /// Says at a restart that the server stays silent, and adds a note where it answers again.
    pub(super) fn tell_restart_delays(&mut self) {
        for Outage { node, from, to } in self.restart_delays.clone() {
            if let Some(restart) = self.notes.iter_mut().find(|note| note.event == from.event) {
                restart.words += "\nand answers nobody yet";
            }
            // A second crash ends the delay at an event of its own.
            if to.event == from.event && to.at <= self.run.end {
                let waited = narrate::span(to.at.since(from.at));
                let words = format!("{} answers again after {waited}", self.name(node));
                let note = self.say(from.event, &words);
                (note.at, note.strong) = (to.at, true);
            }
        }
    }

    /// The downtimes of all crashed nodes, clients too, and then the servers' restart delays.
    fn outages(&self) -> impl Iterator<Item = Outage> {
        let downs = self.spans.downs.iter().map(|down| {
            let [from, to] = self.ends_of(down);
            Outage { node: down.node, from, to }
        });
        downs.chain(self.restart_delays.iter().copied())
    }

    pub fn is_out_of_service(&self, server: ProcId, when: Instant) -> bool {
        self.outages().any(|out| out.node == server && (out.from..out.to).contains(&when))
    }

    /// Ends a server's bars where an outage begins. A server shows no key during an outage. A key
    /// that has survived gets a new bar after it.
    pub(super) fn interrupt_bars(&mut self) {
        for outage in Vec::from_iter(self.outages()) {
            let mut revived = Vec::new();
            for bar in self.bars.iter_mut().filter(|bar| bar.node == outage.node) {
                if matches!(bar.standing, Standing::Keeps(_))
                    && (bar.from..bar.to).contains(&outage.from)
                {
                    if outage.to.at < bar.to.at {
                        revived.push(Bar { from: outage.to, ..*bar });
                    }
                    bar.to = outage.from;
                }
            }
            self.bars.extend(revived);
        }
    }
}
