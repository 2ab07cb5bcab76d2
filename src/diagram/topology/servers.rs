//! Topology view of a server group: server cards, expiry countdowns and vote counts.

use lockscope_core::judge::{Ballot, ServerRole, Testimony};
use lockscope_core::run::NodeKind;
use lockscope_core::sim::{EventId, Micros, ProcId, What};
use lockscope_core::systems::Fact;

use super::builder::{Spot, TopologyBuilder};
use crate::palette::Role;
use crate::picture::{Anchor, Area, Point, Shape, TICK, Words};
use crate::scene::names::short;
use crate::text_width::{SIZE, fit, width as width_of};

/// The height of a server's card in a row, and of the name above them.
const CARD: i32 = 64;
const NAME: i32 = 20;

impl TopologyBuilder<'_> {
    /// Places the server cards in a row at the top, right of the clients. Returns the height used.
    pub(super) fn row(&mut self, servers: &[ProcId], left: i32, right: i32) -> i32 {
        let Some(group) = self.run.names().group.filter(|_| !servers.is_empty()) else { return 0 };
        let left = left + if right < 550 { 14 } else { 36 };
        let each = (right - left) / servers.len() as i32;
        let top = NAME + 10;
        for (index, node) in servers.iter().copied().enumerate() {
            let left = left + each * index as i32;
            let area = Area { left, top, right: left + each - 6, bottom: top + CARD };
            let label = self.run.names().node(node).label.clone();
            self.out.spots.push(Spot { node, area, label, says: String::new() });
        }
        let at = Point { x: (left + right - 6) / 2, y: NAME };
        let name = fit(group.name, right - left, SIZE, true);
        self.words(EventId(0), Role::Ink, &name, at, Anchor::Middle);
        top + CARD
    }

    /// Draws a server's card: its name, the holder it has recorded and the remaining time.
    pub(super) fn card(&mut self, node: ProcId, area: Area, name: &str, event: EventId) {
        let middle = (area.left + area.right) / 2;
        let strong = |text: String, at: Point, anchor: Anchor| {
            let (size, strong, mono, halo) = (SIZE, true, false, false);
            Shape::Words(Words { text, at, anchor, size, strong, mono, halo })
        };
        let at = Point { x: middle, y: area.top + 17 };
        match self.server_role(node) {
            Some(ServerRole::Leads(term)) => {
                let words = format!("{name} leads");
                let narrow = width_of(&words, SIZE, true, false) > area.right - area.left - 8;
                let words = if narrow { name.to_string() } else { words };
                let half = width_of(&words, SIZE, true, false) / 2 + 6;
                let (left, right) = (middle - half, middle + half);
                let plate = Area { left, top: area.top + 4, right, bottom: area.top + 22 };
                self.push(event, Role::Ink, Shape::Plaque { area: plate, text: words });
                let at = Point { x: middle, y: area.top - 5 };
                let word = self.run.names().wording.term;
                if term > 0 {
                    self.words(event, Role::Muted, &format!("{word} {term}"), at, Anchor::Middle);
                }
            }
            _ => self.push(event, Role::Ink, strong(name.to_string(), at, Anchor::Middle)),
        }
        let holder = self.world.facts(node).into_iter().find_map(|fact| match fact {
            Fact::Holder { client, .. } => Some(client),
            _ => None,
        });
        let foot = Point { x: middle, y: area.bottom - 14 };
        let still = self.world.halt(node).map(|_| "paused");
        let seeks =
            matches!(self.server_role(node), Some(ServerRole::Seeks)).then_some("no leader");
        let state = if self.world.is_down(node) { Some("down") } else { still.or(seeks) };
        match (state, holder) {
            (None, Some(client)) => {
                let (left, top) = (area.left + 6, area.top + 26);
                let bar = Area { left, top, right: left + 7, bottom: area.bottom - 8 };
                self.push(event, Role::Hold, Shape::Kept { area: bar, whose: client.0 });
                let at = Point { x: left + 11, y: area.bottom - 17 };
                let letter = strong(short(self.run, client), at, Anchor::Start);
                self.push(event, Role::Hold, letter);
                if area.right - area.left >= 50 {
                    self.rings(node, area);
                }
            }
            (state, _) => {
                let words = state.unwrap_or("free");
                let most = area.right - area.left - 4;
                if width_of(words, SIZE, false, false) <= most {
                    self.words(event, Role::Muted, words, foot, Anchor::Middle);
                }
            }
        }
    }

    /// Draws the time until a server's deadline as a countdown ring.
    pub(super) fn rings(&mut self, node: ProcId, area: Area) {
        if self.kind(node) != NodeKind::Service || self.world.is_down(node) || self.last.is_none() {
            return;
        }
        let now = self.world.now();
        let ring = self.world.facts(node).into_iter().find_map(|fact| match fact {
            Fact::Ring { until, span, .. } => Some((until, span)),
            _ => None,
        });
        let Some((until, span)) = ring else { return };
        let share = |until: Micros| {
            let left = u128::from(until.since(now).0) * 1_000 / u128::from(span.0.max(1));
            left.min(1_000) as u16
        };
        let event = self.previous(|n, what| {
            let note = match what {
                What::Note(note) | What::Send(_, Some(note)) => note,
                _ => return false,
            };
            let sets = matches!(
                note,
                Testimony::Grant { .. }
                    | Testimony::Extend(..)
                    | Testimony::Expires(..)
                    | Testimony::Keep { .. }
                    | Testimony::Moves(..)
            );
            n == node && sets
        });
        let at = Point { x: area.right - 16, y: area.bottom - 21 };
        self.push(event, Role::Hold, Shape::Ring { at, left: until.map(share) });
    }

    /// Draws the votes that a client has received, above its box.
    pub(super) fn ticks(&mut self, node: ProcId, area: Area) {
        let answers = self.world.facts(node).into_iter().find_map(|fact| match fact {
            Fact::Ticks { answers, .. } => Some(answers),
            _ => None,
        });
        let Some(answers) = answers.filter(|_| self.last.is_some()) else { return };
        let ballot = Ballot::of(answers.into_iter());
        let event = self.previous(|n, what| {
            let note = match what {
                What::Note(note) | What::Send(_, Some(note)) => note,
                _ => return false,
            };
            n == node && matches!(note, Testimony::Count(..) | Testimony::Ask { .. })
        });
        let at = Point { x: area.left + 8, y: area.top - TICK - 4 };
        self.push(event, Role::Ink, Shape::Ballot { at, ballot });
        let [yes, _, of] = ballot.counts();
        let at = Point { x: at.x + TICK * of as i32 + 6, y: area.top - 6 };
        self.words(event, Role::Ink, &format!("{yes} of {of}"), at, Anchor::Start);
    }

    /// A server's current consensus role.
    pub(super) fn server_role(&self, node: ProcId) -> Option<ServerRole> {
        let last = self.last.filter(|_| !self.world.is_down(node))?;
        let past = self.run.record.events.iter().take(last.0 as usize + 1).rev();
        past.filter(|event| event.node == node).find_map(|event| match event.note() {
            Some(Testimony::Stand(server_role)) => Some(*server_role),
            _ => None,
        })
    }
}
