//! The ZooKeeper client's facts for display: its session, its znodes and its watches.

use super::lock::ZooKeeperClient;
use super::session::{Handle, HandleState};
use crate::sim::{ClockKind, Clocks, Micros};
use crate::systems::zookeeper::{Path, number_of};
use crate::systems::{Fact, Piece};

impl ZooKeeperClient {
    pub(super) fn shown_facts(&self, now: Micros, clocks: &Clocks) -> Vec<Fact> {
        let mut facts = self.handle.facts(now, clocks);
        for place in &self.places {
            let number = |path: &Path| number_of(path.name()).map(|n| Piece::Number(n.into()));
            if let Some(number) = place.znode.as_ref().and_then(|znode| number(&znode.path)) {
                let key = vec![Piece::Lock(place.lock), Piece::Word("my znode")];
                facts.push(Fact::Row { key, value: vec![number] });
            }
            let Some((path, of)) = &place.watching else { continue };
            let key = vec![Piece::Lock(place.lock), Piece::Word("I watch")];
            let what = number(path).unwrap_or(Piece::Word("the parent"));
            facts.push(Fact::Row { key, value: vec![what] });
            if let Some((watcher, of)) = self.me.zip(*of) {
                facts.push(Fact::Watch { watcher, of });
            }
        }
        facts
    }
}

impl Handle {
    /// The session's state, as far as the client knows.
    pub(super) fn facts(&self, now: Micros, clocks: &Clocks) -> Vec<Fact> {
        let (word, clock) = (Piece::Word, clocks.get(ClockKind::Mono));
        let at_server =
            |what| [word(what)].into_iter().chain(self.server().map(Piece::Client)).collect();
        let mut state = match (self.state, self.session) {
            (HandleState::Closed, None) if self.expired => vec![word("expired")],
            (HandleState::Closed, None) => vec![word("not opened yet")],
            // Without a connection the client could not ask to close the session.
            (HandleState::Closed, _) if self.lost.is_some() => {
                vec![word("abandoned while disconnected, so it will time out")]
            }
            (HandleState::Closed, _) => vec![word("closed")],
            (HandleState::Connected, _) => at_server("connected to"),
            (_, None) => at_server("connecting to"),
            (HandleState::Connecting(_), _) => at_server("disconnected, trying"),
            _ => vec![word("disconnected")],
        };
        if let Some(lost) = self.lost.filter(|_| self.state != HandleState::Closed) {
            state.extend([word("for"), Piece::Span(lost.until(clock.read(now)))]);
        }
        let row = |key, value| Fact::Row { key: vec![Piece::Word(key)], value };
        let mut facts = vec![row("session", state)];
        if self.session.is_some() && self.state != HandleState::Closed {
            let left = clock.read(now).until(self.heard.plus(self.timeout));
            facts.push(row("time left by my clock", vec![Piece::Span(left)]));
        }
        facts
    }
}
