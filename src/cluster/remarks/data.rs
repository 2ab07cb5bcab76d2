//! Remarks on writes: harm, rejections and near misses.

use lockscope_core::judge::{Finding, Operation, Rejection, Testimony, Write};
use lockscope_core::sim::EventId;
use lockscope_core::systems::is_unordered;
use lockscope_narrate::{self as narrate, Tone};

use super::teller::{Progress, Teller};

impl Teller<'_> {
    /// The node that the event happens at.
    fn storage(&self) -> String {
        self.name(self.run.record.event(self.id).node)
    }

    pub fn accepts(&mut self, op: &Operation, write: &Write) {
        let (node, value) = (op.section.client, write.value);
        let (who, noun) = (self.name(node), self.noun());
        let has_retried = std::mem::take(&mut self.client(node).was_rejected);
        let lost = self.findings.iter().find_map(|finding| match finding {
            Finding::LostUpdate { lost, .. } => Some(*lost),
            _ => None,
        });
        let is_stale = self.findings.iter().any(|f| matches!(f, Finding::StaleAccepted { .. }));
        let sleeper =
            self.stale_other(node).filter(|(_, other)| other.progress == Progress::HasRead);
        let title = format!("{who} writes {value}.");
        if let Some(lost) = lost {
            self.erases(op, write, lost);
        } else if is_stale {
            let text = "This stale write is accepted. It erases nothing, because nobody else has written since its read.";
            self.say(Tone::Near, format!("{who} writes {value} without the {noun}."), text.into());
        } else if let Some((other, _)) = sleeper {
            self.say(
                Tone::Near,
                title,
                format!("{} has read the old value, and will build on it.", self.name(other)),
            );
        } else if has_retried {
            let text = format!("This time {who} has read the newest value, so no write is lost.");
            self.say(Tone::Fenced, format!("{who} tries again and writes {value}."), text);
        } else {
            self.mention(title);
        }
    }

    fn erases(&mut self, op: &Operation, write: &Write, lost: EventId) {
        let Some(Testimony::Accept(old_op, old, ..)) = self.run.record.event(lost).note() else {
            return;
        };
        let (who, victim) = (self.name(op.section.client), self.name(old_op.section.client));
        let worth = self.ledger.worth(lost, old_op, old).filter(|worth| *worth != 0);
        // The write may erase several others: all that came after its client's read.
        let read = self.ledger.change(op, write).and_then(|change| write.value.checked_sub(change));
        let gone = read.and_then(|read| old.value.checked_sub(read)).filter(|gone| *gone > 0);
        let what = match (worth, gone) {
            (Some(worth), Some(gone)) if gone != worth => narrate::amount(self.run, gone),
            (Some(worth), _) => format!("{victim}’s {}", narrate::amount(self.run, worth)),
            (None, _) => format!("{victim}’s write"),
        };
        let (sum, storage) = (self.ledger.sum(op, write), self.storage());
        let mut text =
            format!("{who} writes {sum} over {victim}’s {}, and {storage} accepts it.", old.value);
        if self.client(op.section.client).ignores_loss {
            text += &format!(" {who}’s program did not check for a lost {}.", self.noun());
        }
        self.say(Tone::Harm, format!("{what} is gone."), text);
    }

    pub fn rejects(&mut self, op: &Operation, is_write: bool, why: Rejection) {
        let (names, node) = (self.run.names(), op.section.client);
        let (who, storage, token) = (self.name(node), self.storage(), names.wording.token);
        self.client(node).was_rejected = true;
        let what = if is_write { "write" } else { "read" };
        let text = match (why, op.token) {
            (Rejection::Lower(seen), Some(own)) => {
                let [seen, own] = [seen, own].map(|token| narrate::figure(names, token));
                let called =
                    if token == "token" { String::new() } else { format!(", its {token}") };
                let noun = if self.tiers.has_queue { "entry" } else { self.noun() };
                format!(
                    "Each {noun} gets a rising token{called}. {who}’s {own} is older than the {seen} that {storage} has seen."
                )
            }
            (Rejection::Version, _) if is_unordered(token) => {
                let (noun, cell) = (self.noun(), names.cell(op.cell));
                format!(
                    "This {noun} has no rising token, so {storage} compares versions. The {cell} has changed since {who} read it."
                )
            }
            (Rejection::Version | Rejection::Unmet(_), _) => {
                format!(
                    "the {} has a newer version than the one that {who} read. Nothing is erased.",
                    names.cell(op.cell)
                )
            }
            _ => format!("{storage} changes nothing."),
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
        let title = match harm {
            _ if is_told(self.id.0) => return,
            Finding::InvariantBroken { .. } if is_told(0) => return,
            Finding::Duplicate { .. } => "The same work is done twice.",
            Finding::Torn { .. } => "An update is left half finished.",
            Finding::Missed { .. } => "Some work is never done.",
            Finding::LostUpdate { .. } => "An update is lost.",
            Finding::LostCommit { .. } => "A commit is lost.",
            _ => "The data is wrong now.",
        };
        self.say(Tone::Harm, title.into(), String::new());
    }
}
