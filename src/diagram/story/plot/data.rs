//! What writes do to the data, harm included.

use lockscope_core::judge::{Finding, Operation, Testimony, Write};
use lockscope_core::run::NodeKind;
use lockscope_core::sim::EventId;
use lockscope_narrate::facts::PassedCheck;
use lockscope_narrate::{self as narrate, Harm};

use super::draft::Plot;
use super::model::Note;
use crate::palette::Role;
use crate::scene::inbox::is_inbox;
use crate::scene::signs::SignKind;

impl Plot<'_> {
    /// Marks accepted writes and harm. Harm stands at the event at which the judge finds it.
    pub(super) fn results(&mut self) {
        let run = self.run;
        let mut findings = run.judgement.findings.as_slice();
        // The harm that explains the present state of the resource.
        let mut explained = None;
        for (id, event) in (0..).map(EventId).zip(&run.record.events) {
            let found;
            (found, findings) = findings.split_at(findings.partition_point(|f| f.event() <= id));
            let worst = found.iter().filter_map(|f| self.harm(f)).min_by_key(|harm| harm.0);
            let harm = worst.map(|harm| harm.1);
            let mut harms = found.iter().filter(|f| f.is_failure());
            let follows = harms.all(|f| matches!(f, Finding::InvariantBroken { .. }));
            if let Some(Testimony::Accept(op, write, ..)) = event.note() {
                explained = harm.as_ref().filter(|harm| harm.role == Role::Danger).map(|_| id);
                if self.has_room_for(id) || !found.is_empty() {
                    let note = harm.unwrap_or_else(|| self.result(id, op, write, found));
                    let message = self.request(id);
                    self.want(message);
                    self.notes.push(Note { message, node: event.node, ..note });
                }
            } else if let Some(harm) = harm {
                let message = self.request(id).filter(|_| harm.node == event.node);
                match explained.filter(|_| follows) {
                    Some(cause) => self.shared.push((id, cause)),
                    None => self.notes.push(Note { message, ..harm }),
                }
            }
        }
    }

    /// Shortens the note on each lost update to the lost amount, such as `−$10`. On the page, the
    /// caption explains the loss.
    pub fn shorten_losses(&mut self) {
        let run = self.run;
        for finding in &run.judgement.findings {
            let Some(Harm::SumErased(sum, _)) = self.ledger.harm(run, finding) else { continue };
            let notes = self.notes.iter_mut().filter(|note| note.event == finding.event());
            for note in notes.filter(|note| note.sign == SignKind::Corruption && sum > 0) {
                note.words = format!("−{}", narrate::amount(run, sum));
            }
        }
    }

    /// A write that does no harm. It needs words only if its own arrow does not end there.
    fn result(&self, id: EventId, op: &Operation, write: &Write, found: &[Finding]) -> Note {
        let (run, mut note) = (self.run, Note::new(self.run, id, ""));
        (note.sign, note.role) = (SignKind::Accepted, Role::Hold);
        let asked = self.request(id).and_then(|id| run.record.event(run.record.sending(id)).note());
        if found.iter().any(|f| matches!(f, Finding::StaleAccepted { .. })) {
            // With a check switched on, the bare fact would read as a failure of that check.
            let words = match PassedCheck::of(run, id) {
                Some(PassedCheck::Token(_)) => "stale write accepted:\nno higher token yet",
                Some(PassedCheck::Version) => "stale write accepted:\nsame version as read",
                None => "stale write accepted",
            };
            (note.sign, note.words) = (SignKind::StaleAccepted, words.into());
            note.stress(self.role_of(id, Role::Stale));
        } else if asked.and_then(Testimony::operation) != Some(op) {
            let value = narrate::pictured_value(run, op.cell, write.value, note.at);
            note.words = format!("{} = {value}", narrate::cell_label(run, op.cell));
        }
        note
    }

    /// The note for a harm, after its rank. The lowest rank says most about its event.
    fn harm(&self, finding: &Finding) -> Option<(u8, Note)> {
        let (run, names, id) = (self.run, self.run.names(), finding.event());
        let (here, role) = (run.record.event(id).node, self.role_of(id, Role::Danger));
        let told =
            self.ledger.harm(run, finding).map(|harm| harm.words(run, &|own| self.name(own)));
        let rule = narrate::named_rule(run).filter(|rule| rule.broken_at == Some(id));
        let rule = rule.map(|rule| format!("broken: {}", rule.name));
        let storage = || {
            let cell = run.compiled.setup.invariant.as_ref().and_then(|rule| rule.first_var());
            let home = cell.and_then(|cell| names.homes.get(cell).copied());
            home.or(names.of_kind(NodeKind::Resource).next()).or(names.database).unwrap_or(here)
        };
        let (rank, sign, node, words) = match finding {
            // A lesson with a named rule has its own term for the harm, such as "double booking",
            // so avoid "lost update".
            Finding::LostUpdate { .. } if told.is_none() && narrate::named_rule(run).is_some() => {
                (0, SignKind::Corruption, here, "overwrites a change it never read")
            }
            Finding::LostUpdate { .. } => {
                (0, SignKind::Corruption, here, told.as_deref().unwrap_or("lost update"))
            }
            Finding::Corruption { .. } => (1, SignKind::Corruption, here, "inconsistent data"),
            Finding::Torn { section, .. } => {
                (2, SignKind::Torn, section.client, "half-finished update")
            }
            Finding::Duplicate { .. } if is_inbox(run, here) && role == Role::Stale => {
                (3, SignKind::Duplicate, here, "sent twice")
            }
            Finding::Duplicate { .. } => (3, SignKind::Duplicate, here, told.as_deref()?),
            Finding::InvariantBroken { .. } | Finding::FinalBroken { .. } => {
                let breach = rule.as_ref().or(self.ledger.breaches.get(&id));
                let breach = breach.map_or("wrong data", String::as_str);
                (4, SignKind::Corruption, storage(), breach)
            }
            Finding::Missed { .. } => (5, SignKind::Corruption, here, "missed work"),
            _ => return None,
        };
        // The starburst is for damage.
        let (rank, sign) = match sign {
            SignKind::Corruption if role != Role::Danger => (6, SignKind::Duplicate),
            _ => (rank, sign),
        };
        Some((rank, Note { sign, node, role, strong: true, ..Note::new(run, id, words) }))
    }
}
