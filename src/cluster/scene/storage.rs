//! The data of a server: its values and tables, what it checks, and its last writes.

use lockscope_core::judge::{CellId, Finding, Operation, Rejection, Testimony, Unmet};
use lockscope_core::run::NodeKind;
use lockscope_core::sim::{EventId, ProcId};
use lockscope_core::systems::{Check, Fact, Tokens};
use lockscope_diagram::Role;
use lockscope_narrate as narrate;
use lockscope_narrate::account::Severity;

use super::model::{Server, Value, Write};
use super::reading::Reading;
use crate::program::conditions;
use crate::tiers::sent_token_name;

/// The storage lists this many writes.
const LISTED: usize = 2;
const COMPARES_VERSIONS: &str = "compares versions";

impl Reading<'_> {
    pub(super) fn read_data(&self, server: &mut Server) {
        let node = server.node;
        for fact in self.facts(node) {
            let mut values = server.values.iter_mut();
            let mut value_of = |cell| values.find(|own| own.cell == cell);
            match *fact {
                Fact::Cell { cell, value } => {
                    let (expected, uncommitted, locked_by) = (self.expected(cell), None, None);
                    let version = self.version(cell);
                    server.values.push(Value {
                        cell,
                        value,
                        version,
                        expected,
                        uncommitted,
                        snapshots: Vec::new(),
                        locked_by,
                    });
                }
                Fact::Uncommitted { cell, value, client } if let Some(own) = value_of(cell) => {
                    own.uncommitted = Some((client, value));
                }
                Fact::Snapshot { cell, value, client } if let Some(own) = value_of(cell) => {
                    own.snapshots.push((client, value));
                }
                Fact::CellLock { cell, client } if let Some(own) = value_of(cell) => {
                    own.locked_by = Some(client);
                }
                _ => {}
            }
        }
        if self.run.names().node(node).kind != NodeKind::Service {
            server.check = Some(self.check(node));
        }
        if server.check.is_some() || !server.values.is_empty() {
            server.writes = self.writes(node);
        }
        server.inbox = self.tiers.inboxes.contains(&node).then(|| self.senders(node));
        // A broken named rule already describes the harm, so do not add a generic description.
        let rule = narrate::named_rule(self.run);
        let is_told =
            rule.is_some_and(|rule| rule.broken_at.is_some_and(|at| self.moment.has_seen(at)));
        if !is_told && server.values.iter().all(|value| value.expected.is_none()) {
            (server.harm, server.is_damaged) = self
                .harm(node, server.values.is_empty())
                .map_or((None, false), |(words, is_damage)| (Some(words), is_damage));
        }
    }

    fn senders(&self, inbox: ProcId) -> Vec<ProcId> {
        let emails = self.own_past(inbox).filter_map(|event| match event.note()? {
            Testimony::Accept(op, ..) => Some(op.section.client),
            _ => None,
        });
        let mut senders = Vec::from_iter(emails);
        senders.reverse();
        senders
    }

    /// The first harm so far, at the server where it happened. Harm without such a server stands
    /// at the first one with data, and missed work at the last. Also says whether it is damage.
    fn harm(&self, node: ProcId, has_only_rows: bool) -> Option<(String, bool)> {
        let all = self.run.judgement.findings.iter();
        let mut seen =
            all.filter(|finding| finding.is_failure() && self.moment.has_seen(finding.event()));
        // Work that is done twice says more than the half-finished attempt before it.
        let twice = seen.clone().find(|finding| matches!(finding, Finding::Duplicate { .. }));
        // “stock.seats is -1” says more than “wrong data”.
        let breach = seen
            .clone()
            .find(|finding| has_only_rows && matches!(finding, Finding::FinalBroken { .. }));
        let first = twice.or(breach).or(seen.clone().next())?;
        let (data, names) = (self.tiers.data_places(), self.run.names());
        let job = |job: &u16| names.jobs.get(usize::from(*job)).map_or("work", String::as_str);
        let here = Some(self.run.record.event(first.event()).node).filter(|at| data.contains(at));
        let (place, words) = match first {
            Finding::Missed { job: name, .. } => {
                (data.last().copied(), format!("job “{}” never done", job(name)))
            }
            Finding::Duplicate { .. } if self.tiers.inboxes.contains(&node) => {
                (here, "sent twice".into())
            }
            Finding::Duplicate { job: name, .. } => {
                (here, format!("job “{}” done twice", job(name)))
            }
            Finding::Torn { .. } => (None, "half finished".into()),
            Finding::LostCommit { .. } => (None, "commit lost".into()),
            Finding::InvariantBroken { .. } | Finding::FinalBroken { .. } => {
                let breach = self.ledger.breaches.get(&first.event());
                (here, breach.map_or("wrong data", String::as_str).into())
            }
            // A value has its writes beside it, which show this harm. A row has none.
            Finding::Corruption { .. } | Finding::LostUpdate { .. } if has_only_rows => {
                (here, "wrong data".into())
            }
            _ => return None,
        };
        let is_damage = |finding: &Finding| {
            Severity::of_event(self.run, self.ledger, finding.event()) == Severity::Damage
        };
        (place.or(data.first().copied()) == Some(node)).then(|| (words, seen.any(is_damage)))
    }

    /// What a cell should hold, if its latest write left it wrong.
    fn expected(&self, cell: CellId) -> Option<i64> {
        let mut wrong = self.ledger.expected.iter().rev();
        let (since, (_, value)) =
            wrong.find(|(id, of)| self.moment.has_seen(**id) && of.0 == cell)?;
        let mut later = self.past().take_while(|(id, _)| id > since);
        let is_rewritten = later.any(
            |(_, event)| matches!(event.note(), Some(Testimony::Accept(op, ..)) if op.cell == cell),
        );
        (!is_rewritten).then_some(*value)
    }

    fn check(&self, node: ProcId) -> (String, bool) {
        let names = self.run.names();
        let check = self.run.check_at(self.moment.at);
        let mark = self.facts(node).iter().find_map(|fact| match *fact {
            Fact::Mark { token, .. } => Some(narrate::figure(names, token)),
            _ => None,
        });
        let is_gateway = names.node(node).kind == NodeKind::Gateway;
        let token = sent_token_name(self.run);
        if names.fences && !is_gateway && check == Check::None {
            let rule = mark.map(|mark| format!("fence: {token} {mark} or higher"));
            return (rule.unwrap_or_else(|| format!("fence: compares {token}s")), true);
        }
        if is_gateway != (check == Check::Gateway) || check == Check::None {
            if !is_gateway && self.tiers.names_versions {
                return (COMPARES_VERSIONS.into(), true);
            }
            let has_lock = self.run.judgement.metrics.attempts > 0;
            // Several services without a lock are about something else than their checks.
            if !has_lock && self.tiers.data_places().len() > 1 {
                return (String::new(), false);
            }
            if !is_gateway
                && (conditions(self.run).next().is_some() || names.database == Some(node))
            {
                return (if has_lock { "checks no lock" } else { "" }.into(), false);
            }
            let verb = if is_gateway { "forwards" } else { "accepts" };
            return (format!("{verb} every write"), false);
        }
        let words = match (check, mark) {
            (Check::Version, _) => COMPARES_VERSIONS.into(),
            (Check::Session, _) => "asks who holds the lock".into(),
            (Check::Claim | Check::LastClaim, Some(mark)) => format!("only {token} {mark}"),
            (Check::Token(Tokens::Once), Some(mark)) => format!("only above {token} {mark}"),
            (_, Some(mark)) => format!("only {token} {mark} or higher"),
            (_, None) => format!("compares {token}s"),
        };
        // Comparing random values protects nothing, so that rule does not get the colour of a defence.
        (words, !matches!(check, Check::Token(_)) || self.run.has_ordered_tokens())
    }

    fn writes(&self, node: ProcId) -> Vec<Write> {
        let fences_reads = matches!(self.run.check_at(self.moment.at), Check::Token(_))
            && self.run.setting_at("resource.reads", self.moment.at) == "token";
        // A read or a claim is listed only while it is the reason for the token in the rule.
        let newest = self.own_past(node).find(|event| {
            matches!(event.note(), Some(Testimony::Accept(..) | Testimony::Mark(_)))
                || matches!(event.note(), Some(Testimony::Serve(op, ..)) if fences_reads || op.fenced)
        });
        // A rejected write makes room once its client has written again.
        let mut writers = Vec::new();
        let here = self.past().filter(|(_, event)| match event.note() {
            _ if event.node != node => false,
            Some(Testimony::Accept(op, ..)) => {
                writers.push((op.section.client, op.cell));
                true
            }
            Some(Testimony::Reject(op, ..)) => !writers.contains(&(op.section.client, op.cell)),
            _ => true,
        });
        let all =
            here.filter_map(|(id, event)| self.listed(id, event.note()?, newest == Some(event)));
        let mut writes = Vec::from_iter(all.take(LISTED));
        writes.reverse();
        writes
    }

    /// The line for one of the storage's decisions.
    fn listed(&self, id: EventId, note: &Testimony, is_newest: bool) -> Option<Write> {
        let (client, mut token) =
            note.operation().map_or((None, None), |op| (Some(op.section.client), op.token));
        let who = client.map(|client| self.name(client)).unwrap_or_default();
        let (mut version, mut is_erased) = (None, false);
        let (text, fate, role) = match note {
            Testimony::Accept(op, write, ..) => {
                let mut seen = self
                    .run
                    .judgement
                    .findings
                    .iter()
                    .take_while(|own| self.moment.has_seen(own.event()));
                is_erased =
                    seen.any(|own| matches!(own, Finding::LostUpdate { lost, .. } if *lost == id));
                token =
                    token.filter(|_| self.run.check_at(self.moment.at).keeps_mark() || op.fenced);
                // Beside several values, a write has room only for a fate that is news.
                let plain = if self.run.names().cells.len() == 1 { "accepted" } else { "" };
                let fate = if is_erased { "erased" } else { plain };
                (self.write_text(op, write, "wrote"), fate.into(), self.role_of(id, Role::Hold))
            }
            Testimony::Serve(op, ..) | Testimony::Mark(op) if is_newest => {
                let what = if op.claims { "claim" } else { "read" };
                (format!("{who}: {what}"), String::new(), Role::Hold)
            }
            Testimony::Reject(op, Some((write, _)), why) => {
                token = token.filter(|_| matches!(why, Rejection::Lower(_) | Rejection::Unclaimed));
                version = self.version_read(op.section.client, Some(op.cell), id);
                let fate = format!("rejected{}", reason(*why));
                (self.write_text(op, write, "tried"), fate, self.role_of(id, Role::Ink))
            }
            Testimony::Reject(op, None, _) if !op.claims => {
                (format!("{who}: read"), "rejected".into(), self.role_of(id, Role::Ink))
            }
            Testimony::Hand(_, sent, why) => {
                let (fate, role) =
                    why.map_or(("accepted", Role::Hold), |_| ("rejected", Role::Fenced));
                token = Some(*sent);
                ("by hand:".into(), fate.into(), role)
            }
            _ => return None,
        };
        Some(Write { client, text, fate, role, token, version, is_erased })
    }

    /// The colour of what the storage has decided. `plain` is that of a decision without consequence.
    pub(super) fn role_of(&self, id: EventId, plain: Role) -> Role {
        match Severity::of_event(self.run, self.ledger, id) {
            Severity::None => plain,
            Severity::Prevented => Role::Fenced,
            Severity::Risk | Severity::Waste => Role::Stale,
            Severity::Damage => Role::Danger,
        }
    }

    fn write_text(
        &self,
        op: &Operation,
        write: &lockscope_core::judge::Write,
        verb: &str,
    ) -> String {
        let (names, who) = (self.run.names(), self.name(op.section.client));
        let home = names.homes.get(usize::from(op.cell.0));
        if self.tiers.is_email(self.run, op.cell) {
            return format!("{who}: {}", lockscope_diagram::email_name(self.run, op.cell));
        }
        let shown = narrate::cell_value(self.run, op.cell, write.value, self.moment.at);
        let sum = shown.unwrap_or_else(|| self.ledger.sum(self.run, op, write, self.moment.at));
        match names.homes.iter().filter(|other| Some(*other) == home).count() {
            // Several values leave no room for a verb.
            _ if names.cells.len() == 1 => format!("{who} {verb} {sum}"),
            0 | 1 => format!("{who}: {sum}"),
            _ => format!("{who}: {} = {sum}", narrate::cell_label(self.run, op.cell)),
        }
    }
}

/// Why a write was rejected, where no token or version beside it says so.
fn reason(why: Rejection) -> &'static str {
    match why {
        Rejection::Unmet(Unmet::Fresh) => ": exists already",
        Rejection::Unmet(Unmet::Cells) => ": condition failed",
        Rejection::NoSession => ": session ended",
        Rejection::NotHolder => ": not the holder",
        Rejection::Missing => ": no token",
        Rejection::Again(_) => ": token used",
        _ => "",
    }
}
