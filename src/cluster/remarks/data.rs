//! Remarks on writes: harm, rejections and near misses.

use lockscope_core::judge::{Finding, Operation, Rejection, Testimony, Unmet, Write};
use lockscope_core::sim::EventId;
use lockscope_narrate::{self as narrate, Tone};

use super::teller::{Progress, Teller};

impl Teller<'_> {
    /// The node that the event happens at.
    fn storage(&self) -> String {
        self.name(self.run.record.event(self.id).node)
    }

    pub fn accepts(&mut self, op: &Operation, write: &Write) {
        let (node, value) = (op.section.client, write.value);
        let who = self.name(node);
        let has_retried = std::mem::take(&mut self.client(node).was_rejected);
        let lost = self.findings.iter().find_map(|finding| match finding {
            Finding::LostUpdate { lost, .. } => Some(*lost),
            _ => None,
        });
        let is_stale = self.findings.iter().any(|f| matches!(f, Finding::StaleAccepted { .. }));
        let sleeper =
            self.stale_other(node).filter(|(_, other)| other.progress == Progress::HasRead);
        let title = format!("{who} wrote {value}.");
        if let Some(lost) = lost {
            self.erases(op, write, lost);
        } else if is_stale {
            let title = format!("{who}’s stale write of {value} was accepted.");
            let why =
                if self.is_read_current(op) { " Nobody had written since its read." } else { "" };
            self.say(Tone::Near, title, format!("It erased nothing.{why}"));
        } else if let Some((other, _)) = sleeper {
            self.say(
                Tone::Near,
                title,
                format!("{} had asked for the value before that.", self.name(other)),
            );
        } else if has_retried {
            let text = "This time it erased nothing.".into();
            self.say(Tone::Fenced, format!("{who} tried again and wrote {value}."), text);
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
        let (sum, storage) = (self.ledger.sum(op, write), self.storage());
        let mut text =
            format!("{who} wrote {sum} over {victim}’s {}, and {storage} accepted it.", old.value);
        if self.client(op.section.client).ignores_loss {
            text += &format!(" {who}’s program did not check for a lost {}.", self.noun());
        }
        self.say(Tone::Harm, title + ".", text);
    }

    pub fn rejects(&mut self, op: &Operation, is_write: bool, why: Rejection) {
        let (names, node) = (self.run.names(), op.section.client);
        let (who, storage, token) = (self.name(node), self.storage(), names.wording.token);
        self.client(node).was_rejected = true;
        let what = if is_write { "write" } else { "read" };
        let text = match (why, op.token) {
            (Rejection::Lower(seen), Some(own)) => {
                let [seen, own] = [seen, own].map(|token| narrate::figure(names, token));
                format!("{who} sent {token} {own}, but {storage} had already seen {seen}.")
            }
            (Rejection::Version | Rejection::Unmet(Unmet::Version), _) => {
                format!(
                    "the {} had changed since {who} read it. Nothing was erased.",
                    names.cell(op.cell)
                )
            }
            _ => format!("{storage} changed nothing."),
        };
        let is_stale = op.grant.is_some_and(|grant| !self.truths.contains(&grant));
        let stale = if is_stale { "stale " } else { "" };
        self.say(Tone::Fenced, format!("{who}’s {stale}{what} is rejected."), text);
    }

    /// Tells harm that no lost update explains.
    pub fn other_harm(&mut self) {
        let Some(harm) = self.findings.iter().find(|finding| finding.is_harm()) else { return };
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
        self.say(Tone::Harm, title.into(), String::new());
    }
}
