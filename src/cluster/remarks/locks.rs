//! Remarks on getting and losing a lock.

use lockscope_core::judge::{Grant, Testimony, TruthEnd};
use lockscope_core::run::event::grantee;
use lockscope_core::sim::{ProcId, What};
use lockscope_narrate::Tone;

use super::teller::{Progress, Teller};

impl Teller<'_> {
    pub fn believes(&mut self, node: ProcId) {
        let (who, noun) = (self.name(node), self.noun());
        match self.stale_other(node).filter(|(_, other)| !other.was_paused) {
            Some((other, _)) => {
                let title = format!(
                    "{who} got the {noun}, although {} had not been paused.",
                    self.name(other)
                );
                self.surprise(title, String::new());
            }
            None => self.mention(format!("{who} got the {noun}.")),
        }
    }

    pub fn frees(&mut self, grant: Grant, why: TruthEnd) {
        let Some(node) = grantee(&self.run.record, grant).filter(|_| !why.is_routine()) else {
            return;
        };
        let (who, noun, wording) = (self.name(node), self.noun(), self.run.names().wording);
        let title = match why {
            _ if self.is_independent() => format!("{who}’s keys fell below a quorum."),
            TruthEnd::Expired(_) if wording.held_by_session || self.tiers.has_queue => {
                format!("{who}’s {} expired.", wording.untimed_grant)
            }
            TruthEnd::Expired(_) => format!("{who}’s {noun} expired."),
            _ => format!("{who} lost the {noun}."),
        };
        let client = *self.client(node);
        match (client.belief == Some(grant), client.is_paused) {
            (true, true) => {
                self.say(Tone::Near, title, format!("{who} was paused, so it did not notice."))
            }
            (true, false) => self.say(Tone::Near, title, String::new()),
            _ if why == TruthEnd::SessionEnded && !self.down.contains(&node) => {}
            _ => self.say(Tone::Calm, title, String::new()),
        }
    }

    /// A waiter whose predecessor has gone is not always the next holder.
    pub fn watches(&mut self, node: ProcId, of: ProcId) {
        let Some(before) = self.client(node).watched.replace(of).filter(|before| *before != of)
        else {
            return;
        };
        let [who, before, now] = [node, before, of].map(|client| self.name(client));
        let text = format!("{before}’s entry was gone, but it was not {who}’s turn yet.");
        self.surprise(format!("{who}’s watch moved from {before} to {now}."), text);
    }

    /// A library may report a loss while the program goes on. That needs a word, or the write that
    /// follows looks like a mistake of the simulation.
    pub fn doubts(&mut self, node: ProcId) {
        let client = *self.client(node);
        if client.progress == Progress::HasWritten || client.was_rejected {
            return;
        }
        let later = self.run.record.events[self.id.0 as usize..].iter();
        let writes =
            later.filter(|event| event.node == node).find_map(|event| match event.note() {
                Some(Testimony::Write(..)) => Some(true),
                Some(Testimony::Ask { .. }) => Some(false),
                _ => (matches!(event.what, What::End(0))).then_some(false),
            });
        self.client(node).ignores_loss = writes == Some(true);
        let (who, noun) = (self.name(node), self.noun());
        let text = match writes {
            Some(true) => "Its program did not listen to that.",
            _ => "",
        };
        self.say(Tone::Near, format!("{who}’s library reported the {noun} as lost."), text.into());
    }
}
