//! Words the status line under each lane's name, such as `has token 42`, and fits it to the header.

use lockscope_core::internal::Check;
use lockscope_core::judge::{Ask, Grant, Rejection, Testimony, Token};
use lockscope_core::run::{NodeKind, Run};
use lockscope_core::sim::{EventId, Micros, ProcId, Set, Table, What};
use lockscope_narrate as narrate;

use super::short_names::cut_short;
use crate::palette::Role;
use crate::picture::LaneStatus;
use crate::scene::Scene;
use crate::scene::names::value;
use crate::scene::queue::Woken;
use crate::text_width::{SIZE, fit, width as width_of};

/// Builds the status line of each lane, event by event.
pub(super) struct LaneStatuses<'r> {
    run: &'r Run,
    lines: Table<ProcId, Vec<LaneStatus>>,
    tokens: Table<Grant, (ProcId, ProcId, Option<Token>)>,
    believed: Table<ProcId, Grant>,
    held: Table<ProcId, Vec<Grant>>,
    highest: Table<ProcId, Token>,
    down: Set<ProcId>,
}

impl LaneStatuses<'_> {
    pub fn of(run: &Run) -> Table<ProcId, Vec<LaneStatus>> {
        let mut statuses = LaneStatuses {
            run,
            lines: Table::new(),
            tokens: Table::new(),
            believed: Table::new(),
            held: Table::new(),
            highest: Table::new(),
            down: Set::default(),
        };
        statuses.begin();
        for (index, event) in run.record.events.iter().enumerate() {
            let id = EventId(index as u32);
            match event.what {
                What::Crash(_) => statuses.set(id, event.node, "down".into()),
                What::Restart => statuses.restarted(id, event.node),
                What::End(0) => statuses.set(id, event.node, "done".into()),
                _ => {}
            }
            if let Some(note) = event.note() {
                statuses.apply(id, event.node, note);
            }
            // A crashed process keeps the status "down" until it restarts.
            match event.what {
                What::Crash(_) => {
                    statuses.down.insert(event.node);
                }
                What::Restart => {
                    statuses.down.remove(&event.node);
                }
                _ => {}
            }
        }
        statuses.lines
    }

    fn figure(&self, token: Token) -> String {
        narrate::figure(self.run.names(), token)
    }

    fn begin(&mut self) {
        let names = self.run.names();
        for node in names.of_kind(NodeKind::Client) {
            self.set(EventId(0), node, format!("no {}", self.run.names().wording.lock));
        }
        for node in names.of_kind(NodeKind::Service) {
            self.set(EventId(0), node, "free".into());
        }
        for node in names.of_kind(NodeKind::Gateway) {
            let checks = self.checks_in_front();
            self.set(EventId(0), node, if checks { "checks" } else { "forwards" }.into());
        }
        for node in names.of_kind(NodeKind::Resource) {
            // Prefer the first cell that the invariant mentions, because it matters most.
            let setup = &self.run.compiled.setup;
            let own = |cell: &usize| names.homes.get(*cell) == Some(&node);
            let first = setup.invariant.as_ref().and_then(|i| i.first_var()).filter(own);
            let first = first.or_else(|| (0..names.homes.len()).find(own));
            let initial = first.and_then(|i| Some((i, setup.cells.get(i)?)));
            let text = match initial {
                Some((cell, value)) => format!("{} = {value}", names.cells[cell]),
                None => String::new(),
            };
            self.set(EventId(0), node, text);
        }
    }

    fn set(&mut self, event: EventId, node: ProcId, text: String) {
        if self.down.contains(&node) && text != "restarted" {
            return;
        }
        let from = self.run.record.events.get(event.0 as usize).map_or(Micros::ZERO, |e| e.at);
        let lines = self.lines.entry(node).or_default();
        if lines.last().is_none_or(|s| s.text != text) {
            lines.push(LaneStatus { from, event, text, role: Role::Muted });
        }
    }

    fn apply(&mut self, id: EventId, node: ProcId, note: &Testimony) {
        match note {
            Testimony::Ask { ask: Ask::Acquire, first: true, .. } => {
                self.set(id, node, "asks".into());
            }
            Testimony::Queue(_, client, _) | Testimony::Refuse(_, client, Ask::Acquire, _) => {
                self.set(id, *client, "waits".into());
            }
            Testimony::Count(_, Ask::Acquire, _, _, None) => self.set(id, node, "waits".into()),
            Testimony::Grant { client, token, .. } => {
                self.tokens.insert(Grant(id), (node, *client, *token));
                self.held.entry(node).or_default().push(Grant(id));
                self.service(id, node);
            }
            Testimony::Keep { of, .. } => self.keeps(id, node, *of),
            Testimony::Mint(grant, token) => {
                if let Some(known) = self.tokens.get_mut(grant) {
                    known.2 = Some(*token);
                }
            }
            Testimony::Believe(_, grant, _) => {
                self.believed.insert(node, *grant);
                self.believer(id, node);
            }
            Testimony::Doubt(..) => {
                self.believed.remove(&node);
                self.set(id, node, format!("no {}", self.run.names().wording.lock));
            }
            Testimony::Free(grant, _) => self.freed(id, node, *grant),
            Testimony::Accept(op, write, ..) => {
                if let Some(token) = op.token.filter(|_| self.checks()) {
                    self.saw(id, node, token);
                } else {
                    let cell = self.run.names().cell(op.cell);
                    let text = match self.run.names().cells.len() {
                        1 => format!("{cell} = {}", write.value),
                        _ => value(self.run, "", op.cell, write.value),
                    };
                    self.set(id, node, text);
                }
            }
            Testimony::Mark(op) | Testimony::Admit(op, ..) => {
                if let Some(token) = op.token {
                    self.saw(id, node, token);
                }
            }
            Testimony::Forward(op, Some(_)) if self.checks_in_front() => {
                if let Some(token) = op.token {
                    self.saw(id, node, token);
                }
            }
            Testimony::Hand(_, token, None) if self.checks() => self.saw(id, node, *token),
            Testimony::Reject(_, _, why) | Testimony::Hand(_, _, Some(why)) => {
                if let Some(token) = seen(*why) {
                    self.saw(id, node, token);
                }
            }
            _ => {}
        }
    }

    /// Updates the status of the servers when a grant ends, and of a client that still believes in
    /// it.
    fn freed(&mut self, id: EventId, node: ProcId, grant: Grant) {
        let known = self.tokens.get(&grant).copied();
        // One server may end a grant that another server made.
        let other = known.map(|known| known.0).filter(|other| *other != node);
        for server in [Some(node), other].into_iter().flatten() {
            self.held.entry(server).or_default().retain(|g| *g != grant);
            self.service(id, server);
        }
        if let Some((_, client, _)) = known
            && self.believed.get(&client) == Some(&grant)
        {
            self.believer(id, client);
        }
    }

    /// A client's name for a status line, shortened to leave room for a token and an arrow.
    fn named(&self, client: ProcId) -> String {
        cut_short(self.run, client, 64, SIZE, false)
    }

    /// Shows one server's own record of a majority lock.
    fn keeps(&mut self, id: EventId, node: ProcId, of: Option<(ProcId, Option<Token>)>) {
        let text = match of {
            None => "free".into(),
            Some((client, Some(token))) => {
                format!("{} → {}", self.figure(token), self.named(client))
            }
            Some((client, None)) => format!("held by {}", self.named(client)),
        };
        self.set(id, node, text);
    }

    fn checks(&self) -> bool {
        Check::of(&self.run.compiled.settings).keeps_mark() || self.run.names().fences
    }

    fn checks_in_front(&self) -> bool {
        Check::of(&self.run.compiled.settings) == Check::Gateway
    }

    fn saw(&mut self, id: EventId, node: ProcId, token: Token) {
        let highest = self.highest.entry(node).or_insert(token);
        *highest = token.max(*highest);
        let text = format!("highest token {}", narrate::figure(self.run.names(), *highest));
        self.set(id, node, text);
    }

    fn restarted(&mut self, id: EventId, node: ProcId) {
        let mut text = "restarted".to_string();
        if let Some(highest) =
            lockscope_core::run::why::forgotten(self.run, id).iter().map(|m| m.1).max()
        {
            self.highest.remove(&node);
            text = format!("restarted, forgot {}", self.figure(highest));
        }
        self.set(id, node, text);
    }

    fn believer(&mut self, id: EventId, client: ProcId) {
        let Some(grant) = self.believed.get(&client) else { return };
        let Some((service, _, token)) = self.tokens.get(grant).copied() else { return };
        let true_still = self.held.get(&service).is_some_and(|h| h.contains(grant));
        let text = match token {
            Some(token) if true_still => format!("has token {}", self.figure(token)),
            Some(token) => format!("stale token {}", self.figure(token)),
            None if true_still => "holder".into(),
            None => "stale holder".into(),
        };
        self.set(id, client, text);
    }

    fn service(&mut self, id: EventId, node: ProcId) {
        if self.run.names().member(node).is_some() && !self.run.names().deployment.is_consensus() {
            // A server of a majority lock shows only its own record. No single server owns the
            // grant.
            return;
        }
        let held = self.held.get(&node).cloned().unwrap_or_default();
        let text = match held.as_slice() {
            [] => "free".into(),
            [grant] => match self.tokens.get(grant) {
                Some((_, client, Some(token))) => {
                    format!("{} → {}", self.figure(*token), self.named(*client))
                }
                Some((_, client, None)) => format!("held by {}", self.named(*client)),
                None => String::new(),
            },
            many => format!("{} grants", many.len()),
        };
        self.set(id, node, text);
    }
}

/// The higher token that the resource has seen, if that caused the rejection.
fn seen(why: Rejection) -> Option<Token> {
    match why {
        Rejection::Lower(seen) => Some(seen),
        _ => None,
    }
}

/// The running count of woken clients, shown in the crowd's header. The counts beside the servers
/// are usually off screen while the first clients are visible.
pub(super) fn crowd_statuses(scene: &Scene) -> Vec<LaneStatus> {
    let told = |woken: &Woken| LaneStatus {
        event: woken.event,
        from: woken.at,
        role: Role::Muted,
        text: format!("{} wake-ups so far", woken.all),
    };
    scene.woken.iter().map(told).collect()
}

/// Shortens a status line to fit its header.
pub(super) fn shorten(status: &mut LaneStatus, most: i32) {
    // Drop the equals sign first.
    if width_of(&status.text, SIZE, false, false) > most {
        status.text = status.text.replace(" = ", " ");
    }
    // A token's state says more than the word "token".
    if width_of(&status.text, SIZE, false, false) > most {
        status.text = status.text.replace(" token ", " ").replace("stale holder", "stale");
    }
    let rest = status.text.split_once(' ').map(|(_, rest)| rest.to_string());
    if let Some(rest) = rest.filter(|_| width_of(&status.text, SIZE, false, false) > most) {
        status.text = rest;
    }
    status.text = fit(&status.text, most, SIZE, false);
}
