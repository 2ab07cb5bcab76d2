//! Words the status line under each lane's name, such as `has token 42`, and fits it to the header.

use lockscope_core::judge::{Rejection, Testimony, Token};
use lockscope_core::run::{NodeKind, Run, event};
use lockscope_core::sim::{EventId, ProcId, Table, What};
use lockscope_core::systems::Check;
use lockscope_narrate as narrate;
use lockscope_narrate::account::{Account, Belief, Moment, WriteFate};

use super::cut_names::cut_short;
use crate::palette::Role;
use crate::picture::LaneStatus;
use crate::scene::Scene;
use crate::scene::names::value;
use crate::scene::queue::Woken;
use crate::text_width::{SIZE, fit, width as width_of};

const DOWN: &str = "down";

/// Builds the status line of each lane, event by event.
pub(super) struct LaneStatuses<'r> {
    run: &'r Run,
    lines: Table<ProcId, Vec<LaneStatus>>,
    account: Account<'r>,
    highest: Table<ProcId, Token>,
}

impl LaneStatuses<'_> {
    pub fn of(run: &Run) -> Table<ProcId, Vec<LaneStatus>> {
        let account = Account::at(run, Moment::default());
        let mut statuses =
            LaneStatuses { run, account, lines: Table::new(), highest: Table::new() };
        statuses.begin();
        for (id, event) in (0..).map(EventId).zip(&run.record.events) {
            statuses.look_before(id);
            statuses.account.advance(Moment::of_event(run, id.0));
            match (&event.what, event.note()) {
                (What::Crash(_), _) => statuses.set(id, event.node, DOWN.into()),
                (What::Restart, _) => statuses.restarted(id, event.node),
                (What::End(0), _) => statuses.client(id, event.node),
                (_, Some(note)) => {
                    statuses.apply(id, event.node, note);
                    statuses.client(id, event::client(&run.record, event).unwrap_or(event.node));
                }
                _ => {}
            }
        }
        statuses.lines
    }

    /// A lease can run out between two events, on a server that is down or paused.
    fn look_before(&mut self, next: EventId) {
        let last = self.account.moment();
        let change = Moment { at: self.run.record.event(next).at, ..last }.last_change(self.run);
        if change != last {
            let held = Vec::from_iter(self.account.held());
            self.account.advance(change);
            for hold in held {
                if !self.account.is_held(hold.grant) {
                    self.client(EventId(next.0 - 1), hold.client);
                }
            }
        }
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
            let text =
                initial.map_or_default(|(cell, value)| format!("{} = {value}", names.cells[cell]));
            self.set(EventId(0), node, text);
        }
    }

    fn set(&mut self, event: EventId, node: ProcId, text: String) {
        let text = if self.account.node(node).is_down() { DOWN.into() } else { text };
        let from = self.account.moment().at;
        let lines = self.lines.entry(node).or_default();
        if lines.last().is_none_or(|s| s.text != text) {
            lines.push(LaneStatus { from, event, text, role: Role::Muted });
        }
    }

    fn apply(&mut self, id: EventId, node: ProcId, note: &Testimony) {
        match note {
            Testimony::Grant { .. } => self.service(id, node),
            Testimony::Keep { of, .. } => self.keeps(id, node, *of),
            Testimony::Mint(grant, _) | Testimony::Free(grant, _) => {
                // One server may end a grant that another server made.
                self.service(id, self.run.record.event(grant.0).node);
                self.service(id, node);
            }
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
            Testimony::Mark(op) | Testimony::Admit(op, ..) if let Some(token) = op.token => {
                self.saw(id, node, token);
            }
            Testimony::Forward(op, Some(_))
                if self.checks_in_front()
                    && let Some(token) = op.token =>
            {
                self.saw(id, node, token);
            }
            Testimony::Hand(_, token, None) if self.checks() => self.saw(id, node, *token),
            Testimony::Reject(_, _, Rejection::Lower(seen))
            | Testimony::Hand(_, _, Some(Rejection::Lower(seen))) => self.saw(id, node, *seen),
            _ => {}
        }
    }

    /// A client's name for a status line, shortened to leave room for a token and an arrow.
    fn named(&self, client: ProcId) -> String {
        cut_short(self.run, client, 64, SIZE, false)
    }

    /// Shows the holder that a server has on record.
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

    fn client(&mut self, id: EventId, client: ProcId) {
        if self.run.names().node(client).kind != NodeKind::Client {
            return;
        }
        let token =
            self.account.believed().rfind(|hold| hold.client == client).and_then(|hold| hold.token);
        let text = match (self.account.belief(client), token) {
            (Belief::True, Some(token)) => format!("has token {}", self.figure(token)),
            (Belief::Stale, Some(token)) => format!("stale token {}", self.figure(token)),
            (Belief::True, None) => "holder".into(),
            (Belief::Stale, None) => "stale".into(),
            (Belief::Waits | Belief::GrantUnderWay | Belief::AsksAgain, _) => "waits".into(),
            (Belief::Done, _) if self.account.node(client).write == WriteFate::Unanswered => {
                "gave up".into()
            }
            (Belief::Done, _) => "done".into(),
            (Belief::Suspended, _) => "disconnected".into(),
            (Belief::Reconnected, _) => "reconnected".into(),
            (Belief::Lost | Belief::GaveUp | Belief::None | Belief::Idle, _) => {
                format!("no {}", self.run.names().wording.lock)
            }
        };
        self.set(id, client, text);
    }

    fn service(&mut self, id: EventId, node: ProcId) {
        let names = self.run.names();
        // One of several independent servers shows only its own key.
        if names.node(node).kind != NodeKind::Service || names.deployment.is_independent() {
            return;
        }
        let own =
            self.account.held().filter(|hold| self.run.record.event(hold.grant.0).node == node);
        match Vec::from_iter(own)[..] {
            [] => self.keeps(id, node, None),
            [hold] => self.keeps(id, node, Some((hold.client, hold.token))),
            ref many => self.set(id, node, format!("{} holders", many.len())),
        }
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
        status.text = status.text.replace(" token ", " ");
    }
    let rest = status.text.split_once(' ').map(|(_, rest)| rest.to_string());
    if let Some(rest) = rest.filter(|_| width_of(&status.text, SIZE, false, false) > most) {
        status.text = rest;
    }
    status.text = fit(&status.text, most, SIZE, false);
}
