//! Topology view of the messages in flight and their labels.

use lockscope_core::judge::Testimony;
use lockscope_core::run::NodeKind;
use lockscope_core::sim::{EventId, MsgId, ProcId, What};
use lockscope_narrate as narrate;

use super::builder::TopologyBuilder;
use crate::palette::Role;
use crate::picture::{Anchor, Area, Fate, Point, Shape};
use crate::scene::broadcasts::repeated;
use crate::scene::consensus::heartbeats;
use crate::scene::messages::{message_label, slow};
use crate::text_width::{SIZE, width as width_of};

/// The label of one or more equal messages in flight.
struct MessageLabel {
    event: EventId,
    name: String,
    /// The formatted token that the messages carry.
    token: Option<String>,
    held: bool,
    way: [Point; 3],
    /// The client, where the other end is one of several servers in a row.
    of: Option<ProcId>,
    count: usize,
    /// Both ends are servers.
    among: bool,
}

impl MessageLabel {
    /// Adds this label to the list, or increments the count of an equal label.
    fn join(self, said: &mut Vec<MessageLabel>) {
        let same = |s: &MessageLabel| (s.of, &s.name, s.held) == (self.of, &self.name, self.held);
        match said.iter_mut().find(|s| s.of.is_some() && same(s)) {
            Some(same) => {
                same.count += 1;
                same.token = same.token.take().or(self.token);
            }
            None => said.push(self),
        }
    }
}

impl TopologyBuilder<'_> {
    /// Draws the messages in flight, each up to its current position.
    pub(super) fn flights(&mut self) {
        let Some(last) = self.last else { return };
        let now = self.world.now();
        let messages = &self.run.record.messages;
        let sent = messages.partition_point(|m| m.sent <= last);
        let mut said: Vec<MessageLabel> = Vec::new();
        let beats = heartbeats(self.run, slow(self.run));
        for index in 0..sent {
            let Some(info) = messages.get(index) else { continue };
            let at = |id: EventId| self.run.record.event(id).at;
            let ended = info.delivered.or(info.lost).filter(|e| *e <= last);
            // A message that has just arrived is still shown.
            if ended.is_some_and(|e| at(e) < now) {
                continue;
            }
            let id = MsgId(index as u32);
            if beats.contains(&id) {
                continue;
            }
            let Some((tail, end)) = self.way(info.from, info.to) else { continue };
            let held = self.previous(|_, what| *what == What::Hold(id));
            let held = matches!(self.run.record.event(held).what, What::Hold(m) if m == id);
            let (fate, share) = match (info.delivered, info.lost) {
                (Some(arrives), _) if arrives <= last => (Fate::Arrives, 1_000),
                (_, Some(lost)) if lost <= last => (Fate::Lost, 500),
                _ if held => (Fate::Open, 440),
                (Some(arrives), _) => {
                    let whole = at(arrives).since(at(info.sent)).0.max(1);
                    (Fate::Open, (now.since(at(info.sent)).0 * 1_000 / whole).min(1_000))
                }
                _ => (Fate::Open, 300),
            };
            let share = share.max(60) as i32;
            let head = Point {
                x: tail.x + (end.x - tail.x) * share / 1_000,
                y: tail.y + (end.y - tail.y) * share / 1_000,
            };
            let (words, token, soft) = message_label(self.run, id, info);
            let token = token.map(|token| narrate::figure(self.run.names(), token));
            let role = if fate == Fate::Lost { Role::Muted } else { Role::Ink };
            let (sent, arrives) = (at(info.sent), info.delivered.map(at));
            let event = info.sent;
            let track = vec![tail, head];
            let soft = soft || self.crowd && !self.wakes(event);
            self.push(event, role, Shape::Message { id, track, sent, arrives, fate, soft });
            let name = if words.is_empty() { info.body.name.to_string() } else { words };
            let held = held && fate == Fate::Open;
            // Equal messages to or from a server group share one label.
            let (asks, tells) = (self.is_member(info.to), self.is_member(info.from));
            let of = match (self.crowd, asks) {
                // In a crowd, group by server so that clients get no individual labels.
                (true, true) | (false, false) => info.to,
                _ => info.from,
            };
            let of = (asks || tells).then_some(of);
            let way = [tail, head, end];
            let among = asks && tells;
            MessageLabel { event, name, token, held, way, of, count: 1, among }.join(&mut said);
        }
        self.message_labels(said);
    }

    /// Whether the message wakes a waiting client.
    fn wakes(&self, sent: EventId) -> bool {
        matches!(self.run.record.event(sent).note(), Some(Testimony::Wake(..)))
    }

    /// Draws the labels beside their messages.
    fn message_labels(&mut self, said: Vec<MessageLabel>) {
        // Messages between servers get no label. They have a line, and a sentence in the log.
        let told = said.into_iter().filter(|said| !said.among);
        for (row, said) in told.enumerate() {
            let mut words = said.name;
            if let Some(token) = said.token {
                words.push_str(&format!(" ({token})"));
            }
            if said.count > 1 {
                words = repeated(&words, said.count);
            }
            if said.held {
                words.push_str(", held");
            }
            let Some(at) = self.beside_way(&words, said.way, row as i32 % 3) else { continue };
            self.words(said.event, Role::Ink, &words, at, Anchor::Middle);
        }
    }

    /// Positions a message's label above the middle of the path travelled so far. If a box is
    /// there, the label moves along the link so that no edge crosses it.
    fn beside_way(&self, words: &str, [tail, head, end]: [Point; 3], row: i32) -> Option<Point> {
        let half = width_of(words, SIZE, false, false) / 2;
        let most = (self.out.width - half - 4).max(half + 4);
        let up = 9 + 15 * row;
        let middle = Point { x: (tail.x + head.x) / 2, y: (tail.y + head.y) / 2 };
        let along = [20, 35, 50, 65, 80].map(|share| Point {
            x: tail.x + (end.x - tail.x) * share / 100,
            y: tail.y + (end.y - tail.y) * share / 100,
        });
        let placed = |p: &Point| Point { x: p.x.clamp(half + 4, most), y: p.y - up };
        let free = |p: &Point| {
            let (top, bottom) = (p.y - SIZE, p.y + 4);
            let area = Area { left: p.x - half - 2, top, right: p.x + half + 2, bottom };
            !self.out.spots.iter().any(|s| s.area.meets(&area))
        };
        let all = [middle].into_iter().chain(along);
        let found = all.map(|p| placed(&p)).find(free);
        // In a crowd, drop the label rather than cover client boxes.
        found.or((!self.crowd).then(|| placed(&middle)))
    }

    /// A message's path: above the link for a request, below it for a reply.
    fn way(&self, from: ProcId, to: ProcId) -> Option<(Point, Point)> {
        let lower = |p: Point, by: i32| Point { x: p.x, y: p.y + by };
        if self.kind(from) == NodeKind::Client || self.kind(to) != NodeKind::Client {
            let (from, to) = self.ends(from, to)?;
            return Some((lower(from, -3), lower(to, -3)));
        }
        let (to, from) = self.ends(to, from)?;
        Some((lower(from, 3), lower(to, 3)))
    }
}
