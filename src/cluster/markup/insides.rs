//! Draws what only some systems have, mostly by way of the file for each shape.

use lockscope_core::sim::LibraryTimer;
use lockscope_diagram::{Element, tag};

use super::html::{nothing, words};
use super::load::load;
use super::members::lost_quorum;
use super::painter::{Painter, ShapePainters};
use super::rule::rule;
use super::saga::saga;
use crate::scene::{Client, DOWN, Scene, Server};

impl ShapePainters {
    pub const ALL: ShapePainters = ShapePainters {
        insides: |painter, server| painter.insides(server),
        members: |painter, server| painter.members(server),
        partition: |painter, server, lock| {
            let partition = server.partitions.iter().find(|partition| partition.lock == lock)?;
            Some(painter.messages(partition))
        },
        replication: |painter| painter.replication(),
        saga: |painter| saga(&painter.scene.saga),
        load: |painter| {
            let Scene { load: known, clients, .. } = painter.scene;
            known.as_ref().map_or_else(nothing, |known| load(known, clients.len()))
        },
        votes: |painter, client| painter.votes(client),
        validity: |painter, client, until| painter.validity(until, client.validity),
        timers: |painter, client| painter.timer(client),
    };
}

impl Painter<'_> {
    /// A server's contents, in order: queues, tables, sessions, the lesson's rule, and a warning if
    /// the quorum is lost.
    fn insides(&self, server: &Server) -> Vec<Element> {
        let empty = if server.is_out_of_reach { DOWN } else { "empty queue" };
        let queues = server.queues.iter().map(|(lock, entries)| self.queue(*lock, entries, empty));
        // A table that starts with rows, such as the stock, comes before one that the clients fill.
        let starts_empty = |index: &usize| {
            !self.run.compiled.scenario.rows.contains_key(&*server.tables[*index].name)
        };
        let (later, first): (Vec<usize>, Vec<usize>) =
            (0..server.tables.len()).partition(starts_empty);
        let tables = first.into_iter().chain(later).map(|index| self.table(server, index));
        let sessions = self.tiers.session_noun.filter(|_| self.has_sessions(server));
        let sessions = sessions.map(|noun| self.sessions(server, noun));
        queues
            .chain(tables)
            .chain(sessions)
            .chain(rule(server))
            .chain(lost_quorum(server))
            .collect()
    }

    /// The timer of a client's library. Of several, the card has room for the first.
    fn timer(&self, client: &Client) -> Element {
        let Some(LibraryTimer { running, due, timer }) = client.timers.first() else {
            return nothing();
        };
        let [mut left, bar] = self.countdown(Some(*timer), &format!("{running} "));
        if timer.until.is_some_and(|until| until <= self.now) {
            left = words("countdown", due);
        }
        tag("p", "library-timer", [left, bar])
    }
}
