//! Remarks on writes: harm, rejections and near misses.

use lockscope_core::judge::{Finding, Operation, Rejection, Testimony, Unmet, Write};
use lockscope_core::sim::{EventId, Micros};
use lockscope_narrate::account::{Progress, Severity};
use lockscope_narrate::facts::PassedCheck;
use lockscope_narrate::{self as narrate, Tone, VERSION_RULE};

use super::teller::Teller;

impl Teller<'_> {
    /// The node that the event happens at.
    fn storage(&self) -> String {
        self.name(self.run.record.event(self.id).node)
    }

    fn now(&self) -> Micros {
        self.run.record.event(self.id).at
    }

    pub fn accepts(&mut self, op: &Operation, write: &Write) {
        let node = op.section.client;
        let value = narrate::pictured_value(self.run, op.cell, write.value, self.now());
        let who = self.name(node);
        let has_retried = std::mem::take(&mut self.client(node).was_rejected);
        let lost = self.findings.iter().find_map(|finding| match finding {
            Finding::LostUpdate { lost, .. } => Some(*lost),
            _ => None,
        });
        let is_stale = self.findings.iter().any(|f| matches!(f, Finding::StaleAccepted { .. }));
        let sleeper = self
            .stale_other(node)
            .filter(|other| self.account.node(*other).progress == Progress::HasRead);
        let title = format!("{who} wrote {value}.");
        let severity = Severity::of_event(self.run, self.ledger, self.id);
        if severity == Severity::Waste {
            // `other_harm` tells the repeated work.
            self.mention(title);
        } else if let Some(lost) = lost {
            self.erases(op, write, lost);
        } else if is_stale {
            let title = format!("{who}’s stale write of {value} was accepted.");
            let why =
                if self.is_read_current(op) { " Nobody had written since its read." } else { "" };
            let text = match PassedCheck::of(self.run, self.id) {
                Some(PassedCheck::Version) => format!("{why} {VERSION_RULE}").trim_start().into(),
                Some(PassedCheck::Token(_)) => format!(
                    "Its token passed, because {} had not seen a higher one yet. It erased nothing.",
                    self.storage()
                ),
                None => format!("It erased nothing.{why}"),
            };
            self.say(Tone::Near, title, text);
        } else if let Some(other) = sleeper {
            self.say(
                Tone::Near,
                title,
                format!("{} had asked for the value before that.", self.name(other)),
            );
        } else if has_retried {
            let title = format!("{who} tried again and wrote {value}.");
            let text = "This time it erased nothing.".into();
            self.say(Severity::Prevented.tone(), title, text).is_outcome = true;
        } else {
            self.mention(title);
        }
    }

    /// Whether the last thing to happen to the cell's value, before this write, was its writer's read.
    fn is_read_current(&self, write: &Operation) -> bool {
        let earlier = self.run.record.events[..self.id.0 as usize].iter().rev();
        let last = earlier.filter_map(|event| event.note()).find_map(|note| match note {
            Testimony::Accept(op, ..) if op.cell == write.cell => Some(false),
            Testimony::Serve(op, ..) if op.cell == write.cell => {
                (op.section.client == write.section.client).then_some(true)
            }
            _ => None,
        });
        last == Some(true)
    }

    fn erases(&mut self, op: &Operation, write: &Write, lost: EventId) {
        let Some(Testimony::Accept(old_op, old, ..)) = self.run.record.event(lost).note() else {
            return;
        };
        let (who, victim) = (self.name(op.section.client), self.name(old_op.section.client));
        let harm = self.ledger.harm(self.run, &Finding::LostUpdate { event: self.id, lost });
        let Some(title) = harm.map(|harm| harm.words(self.run, &|client| self.name(client))) else {
            return;
        };
        let sum = self.ledger.sum(self.run, op, write, self.now());
        let erased = narrate::pictured_value(self.run, op.cell, old.value, self.now());
        let storage = self.storage();
        let mut text =
            format!("{who} wrote {sum} over {victim}’s {erased}, and {storage} accepted it.");
        if self.client(op.section.client).ignores_loss {
            text += &format!(" {who}’s program did not check for a lost {}.", self.noun());
        }
        self.outcome(title + ".", text);
    }

    pub fn rejects(&mut self, op: &Operation, is_write: bool, why: Rejection) {
        let (names, node) = (self.run.names(), op.section.client);
        let (who, storage) = (self.name(node), self.storage());
        self.client(node).was_rejected = true;
        let what = if is_write { "write" } else { "read" };
        let text = match (why, op.token) {
            (Rejection::Lower(seen), Some(sent)) => {
                let sent = narrate::named_token(self.run, Some(op), sent);
                let seen = narrate::figure(names, seen);
                format!("{who} sent {sent}, but {storage} had already seen {seen}.")
            }
            (Rejection::Version | Rejection::Unmet(Unmet::Version), _) => {
                let is_holder = op.grant.is_some_and(|grant| self.account.is_held(grant));
                let end = if is_holder { VERSION_RULE } else { "Nothing was erased." };
                format!("the {} had changed since {who} read it. {end}", names.cell(op.cell))
            }
            _ => format!("{storage} changed nothing."),
        };
        let is_stale = op.grant.is_some_and(|grant| !self.account.is_held(grant));
        let stale = if is_stale { "stale " } else { "" };
        self.outcome(format!("{who}’s {stale}{what} is rejected."), text);
    }

    /// Tells harm that no lost update explains.
    pub fn other_harm(&mut self) {
        let harms = self.findings.iter().filter(|finding| finding.is_failure());
        let Some(harm) = harms.min_by_key(|own| !matches!(own, Finding::Duplicate { .. })) else {
            return;
        };
        let is_told = |event: u32| {
            self.remarks.iter().rev().any(|r| r.tone == Tone::Harm && r.event >= event)
        };
        let damage = self.ledger.harm(self.run, harm).filter(|harm| harm.is_damage());
        let damage = damage.map(|harm| harm.words(self.run, &|client| self.name(client)) + ".");
        let title = match harm {
            _ if is_told(self.id.0) => return,
            Finding::InvariantBroken { .. } if is_told(0) => return,
            Finding::Duplicate { .. } => {
                damage.as_deref().unwrap_or("The same work was done twice.")
            }
            Finding::Torn { .. } => "One update was left half finished.",
            Finding::Missed { .. } => "Some work is never done.",
            Finding::LostUpdate { .. } => "One update is lost.",
            Finding::LostCommit { .. } => "One commit is lost.",
            _ => "The data went wrong.",
        };
        self.outcome(title.into(), String::new());
    }
}
