//! Remarks on getting and losing a lock.

use lockscope_core::judge::{Finding, Grant, Testimony};
use lockscope_core::sim::{EventId, Micros, ProcId, What};
use lockscope_core::systems::{Fact, Mechanism};
use lockscope_narrate as narrate;
use lockscope_narrate::account::{Belief, Progress, is_regained, is_suspension};
use lockscope_narrate::{Loss, LossKind, Tone};

use super::teller::Teller;

impl Teller<'_> {
    pub fn believes(&mut self, node: ProcId, grant: Grant) {
        let (who, noun) = (self.name(node), self.noun());
        let repeated = self.repeated_token(&who, grant);
        // After a pause, a second holder is what the learner expects.
        if let Some(other) = self.stale_other(node).filter(|other| !self.client(*other).was_paused)
        {
            let other = self.name(other);
            let title = format!("{who} got the {noun} while {other} still thought it had it.");
            self.surprise(title, repeated.unwrap_or_default().1);
        } else if let Some((title, why)) = repeated {
            self.say(Tone::Near, title, why);
        } else {
            self.mention(format!("{who} got the {noun}."));
        }
    }

    /// A token that does not rise looks like a mistake of the simulation, unless its reason is told.
    fn repeated_token(&self, who: &str, grant: Grant) -> Option<(String, String)> {
        let (run, noun, wording) = (self.run, self.noun(), self.run.names().wording);
        let token = run.token_of(grant).filter(|_| run.has_ordered_tokens())?;
        let token = format!("{} {}", wording.token, narrate::figure(run.names(), token));
        if is_regained(run, grant, self.id) {
            let lease =
                if self.tiers.has_queue { wording.untimed_grant } else { wording.timed_grant };
            return Some((
                format!("{who} got the {noun} again, with the same {token}."),
                format!("Its earlier {lease} had not ended."),
            ));
        }
        run.judgement.findings.contains(&Finding::TokenRegress { event: grant.0 }).then(|| {
            (
                format!("{who} got {token}, which is no higher than an earlier one."),
                narrate::lost_counter(run, grant.0).unwrap_or_default(),
            )
        })
    }

    pub fn frees(&mut self, grant: Grant) {
        let Some(Loss { client: node, kind, .. }) = Loss::of(self.run, grant) else {
            return;
        };
        let (who, noun, wording) = (self.name(node), self.noun(), self.run.names().wording);
        let has_session = wording.held_by_session || self.tiers.has_queue;
        let has_restarted = || {
            let since = &self.run.record.events[grant.0.0 as usize..self.id.0 as usize];
            since.iter().any(|event| event.node == node && matches!(event.what, What::Restart))
        };
        let title = match kind {
            LossKind::NeverHeld => format!("{who} wrongly assumed that it had the {noun}."),
            _ if self.is_independent() => format!("{who}’s keys fell below a quorum."),
            LossKind::Expired if has_session && has_restarted() => {
                format!("{who}’s old {} expired.", wording.untimed_grant)
            }
            LossKind::Expired if has_session => {
                let when = self.at_next_tick(node).unwrap_or_default();
                format!("{who}’s {} expired{when}.", wording.untimed_grant)
            }
            LossKind::Expired => format!("{who}’s {noun} expired."),
            LossKind::Removed(by) => {
                format!("{} {} {who}’s {noun}.", self.name(by), narrate::removed(self.run, self.id))
            }
            _ => format!("{who} lost the {noun}."),
        };
        let client = *self.account.node(node);
        let is_unnoticed = self.account.stale().any(|hold| hold.grant == grant);
        let (tone, text) = match (is_unnoticed, client.is_halted()) {
            (true, true) => (Tone::Near, format!("{who} was paused, so it did not notice.")),
            (true, false) => (Tone::Near, String::new()),
            _ if kind == LossKind::SessionEnded && !client.is_down() => return,
            _ => (Tone::Calm, String::new()),
        };
        self.say(tone, title, text);
    }

    /// The words " at the next tick after its 4 s timeout", if that is why a client's session ended
    /// late. A session of 4 s that ends after 5.1 s looks like a mistake, unless its server's tick
    /// is named.
    fn at_next_tick(&self, node: ProcId) -> Option<String> {
        for id in (0..self.id.0).rev().map(EventId) {
            let event = self.run.record.event(id);
            if let Some(&Testimony::Lapse { client, silent, span, .. }) = event.note()
                && client == node
            {
                // A server that was paused is later than any rounding explains.
                let is_rounded = self.run.world_at(id).facts(event.node).iter().any(|fact| {
                    matches!(*fact, Fact::Session { rounded, .. } if silent <= span.plus(rounded))
                });
                return (silent > span && is_rounded).then(|| {
                    format!(" at the next tick after its {} timeout", narrate::span(span))
                });
            }
        }
        None
    }

    pub fn counts_too_late(&mut self, node: ProcId, spent: Micros) {
        let (who, spent) = (self.name(node), narrate::span(spent));
        let text = format!("{spent} had passed, so no validity time was left.");
        self.surprise(format!("{who} got a quorum, but too late."), text);
    }

    /// Tells whether a client has found its queue entry after a lost reply to `create`.
    pub fn looks_for_entry(&mut self, node: ProcId, is_found: bool) {
        let Mechanism::Queue(entry) = self.run.mechanism() else { return };
        let who = self.name(node);
        let text = "It had got no reply, so it listed the queue to see whether it was in it.";
        let title = if is_found {
            format!("{who} found its own {entry} again.")
        } else {
            format!("{who} found no {entry} of its own.")
        };
        self.surprise(title, text.into());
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
        if self.account.node(node).progress == Progress::HasWritten
            || self.client(node).was_rejected
        {
            return;
        }
        let later = self.run.record.events[self.id.0 as usize..].iter();
        let writes =
            later.filter(|event| event.node == node).find_map(|event| match event.note() {
                Some(Testimony::Write(..)) => Some(true),
                Some(Testimony::Ask { .. }) => Some(false),
                _ => (matches!(event.what, What::End(0))).then_some(false),
            });
        let goes_on = writes == Some(true);
        let is_suspended = is_suspension(self.run, self.id);
        self.client(node).ignores_loss = goes_on;
        self.client(node).is_suspended = is_suspended;
        let (who, noun) = (self.name(node), self.noun());
        let state = if is_suspended { "suspended" } else { "lost" };
        let title = format!("{who}’s library reported the {noun} as {state}.");
        let text = if goes_on { "Its program did not check that, and went on." } else { "" };
        self.say(Tone::Near, title, text.into());
    }

    /// Tells how a suspension has ended.
    pub fn session_changes(&mut self, node: ProcId) {
        if !std::mem::take(&mut self.client(node).is_suspended) {
            return;
        }
        match self.account.belief(node) {
            Belief::Lost => self.doubts(node),
            Belief::Reconnected => {
                let title =
                    format!("{} reconnected, and its session had survived.", self.name(node));
                self.say(Tone::Calm, title, String::new());
            }
            _ => {}
        }
    }
}
