//! A lock's queue: its entries stand in their order, and an arc leads to the one that each watches.

use lockscope_core::judge::LockId;
use lockscope_core::sim::{Micros, ProcId};
use lockscope_core::systems::Mechanism;
use lockscope_diagram::{Element, tag};

use super::bands::middle;
use super::html::{aloud, icon, nothing, percent, when, words};
use super::painter::Painter;
use crate::scene::{Client, Entry, Server, Timer};

/// The top of an ellipse that fills a square of 20, and an arrow's head that points down.
const ARC: &str = "M0 20C1 -6 19 -6 20 20";
const HEAD: &str = "M3 5h14l-7 14z";
/// A line from the bottom of that square to its top.
const UPRIGHT: &str = "M10 20V4";
/// An entry with a longer name than this has no room for the label `lowest`.
const LONGEST_NAME_WITH_RANK: usize = 12;

/// The places of a queue, from left to right.
struct Places<'e> {
    entries: Vec<Option<&'e Entry>>,
    /// Each entry stands above its client.
    are_above_clients: bool,
}

impl Painter<'_> {
    /// `A’s znode is lowest`. The server knows only that, and not whether A has heard of it.
    pub fn lowest(&self, server: &Server) -> Option<String> {
        let ([(_, entries)], Mechanism::Queue(noun)) = (&server.queues[..], self.run.mechanism())
        else {
            return None;
        };
        let present = entries.iter().filter(|entry| entry.gone.is_none());
        let lowest = present.min_by_key(|entry| entry.number)?;
        Some(format!("{}’s {noun} is lowest", self.name(lowest.client)))
    }

    /// The path of a server's only queue.
    pub fn path(&self, server: &Server) -> Element {
        let [(lock, _)] = server.queues[..] else { return nothing() };
        self.path_of(lock).map_or_else(nothing, |path| words("queue-path", &path))
    }

    fn path_of(&self, lock: LockId) -> Option<String> {
        self.tiers.system?.queue_path(self.run.names().lock(lock))
    }

    /// Gives each shown entry of a queue its column. Each entry stands above its client, unless
    /// that would break the order of the queue. Watches would then point both ways, and look like a
    /// circle.
    fn places<'e>(&self, queue: &'e [Entry]) -> Places<'e> {
        let is_back =
            |client| queue.iter().any(|entry| entry.client == client && entry.gone.is_none());
        let shown = queue.iter().filter(|entry| {
            let has_just_left = self.current(&entry.gone).is_some() && !is_back(entry.client);
            entry.gone.is_none() || has_just_left
        });
        let are_above_clients = !self.tiers.is_crowd
            && shown.clone().is_sorted_by(|one, next| one.client < next.client);
        let clients = &self.scene.clients;
        let mut entries = if are_above_clients {
            let entry_of =
                |client: &Client| shown.clone().find(|entry| entry.client == client.node);
            Vec::from_iter(clients.iter().map(entry_of))
        } else {
            Vec::from_iter(shown.map(Some))
        };
        entries.resize(entries.len().max(clients.len()), None);
        Places { entries, are_above_clients }
    }

    /// Whether a client's wire leads to its entry.
    pub fn has_entry_above(&self, queue: &[Entry], client: ProcId) -> bool {
        queue.iter().any(|entry| entry.client == client && entry.gone.is_none() && !entry.is_old)
            && self.places(queue).are_above_clients
    }

    pub fn queue(&self, lock: LockId, queue: &[Entry], empty: &str) -> Element {
        let places = self.places(queue);
        let (shown, count) = (places.entries.iter().flatten(), places.entries.len());
        let items =
            if shown.clone().next().is_none() {
                vec![tag("li", "no-entries", [words("", empty)])]
            } else if self.tiers.is_crowd {
                Vec::from_iter(shown.map(|entry| {
                    tag("li", &self.entry_class(entry), [aloud(&self.name(entry.client))])
                }))
            } else {
                Vec::from_iter(places.entries.iter().map(|place| {
                    tag("li", "queue-place", place.map(|entry| self.entry(entry, queue)))
                }))
            };
        let class = ["queue", when(!places.are_above_clients, " names-owners")].concat();
        let list = tag("ul", &class, items).with("aria-label", "Queue");
        let list = list.with("style", format!("--places:{count}"));
        let watchers = self.scene.clients.iter().filter(|_| !self.tiers.is_crowd);
        let arcs = watchers.filter_map(|client| self.arc(client.node, &places, queue));
        let arcs = tag("div", "watches", arcs).with("aria-hidden", "true");
        tag("div", "lock-queue", [self.lock_name(lock), arcs, list])
    }

    fn entry_class(&self, entry: &Entry) -> String {
        let hue = self.hue(entry.client);
        let state = if entry.is_old { "is-old " } else { when(entry.holds, "is-held ") };
        ["entry ", &hue, state, when(entry.gone.is_some(), "is-gone ")].concat()
    }

    fn entry(&self, entry: &Entry, queue: &[Entry]) -> Element {
        let (wording, who) = (self.run.names().wording, self.name(entry.client));
        let is_lowest = queue.iter().all(|own| own.gone.is_some() || own.number >= entry.number);
        // A token that is the entry's number stands there once.
        let rank = match entry.token.filter(|token| token.0 != entry.number && self.shows_tokens) {
            None if entry.label.len() > LONGEST_NAME_WITH_RANK => words("entry-rank", ""),
            None => words("entry-rank", when(entry.holds && is_lowest, "lowest")),
            token => self.token(token, true),
        };
        let role = match self.watch_words(entry, queue) {
            _ if entry.holds && !entry.is_old => format!(" {who} holds the {}. ", wording.lock),
            Some(watch) => format!(" {who} {watch}. "),
            None => format!(" of {who}. "),
        };
        let name = words("entry-name", &entry.label).with("title", &entry.name);
        let owner =
            self.letter(entry.client).map_or_else(String::new, |letter| format!("{letter}’s "));
        let what = format!("{owner}{} ", wording.untimed_grant);
        let [left, bar] = match self.current(&entry.gone) {
            Some(why) => {
                let (what, how) = why.split_at(why.rfind(' ').map_or(0, |space| space + 1));
                [
                    tag("span", "countdown", [words("countdown-name", what), words("", how)]),
                    nothing(),
                ]
            }
            None if entry.is_old => {
                let [mut left, bar] =
                    self.countdown(entry.timer, &format!("{} ", wording.untimed_grant));
                left.children.insert(0, words("", "old: "));
                [left, bar]
            }
            None if self.is_kept_alive(entry) => {
                let [_, bar] = self.countdown(entry.timer, &what);
                let name = words("countdown-name", &format!("{what}is "));
                [tag("span", "countdown", [name, words("", "alive")]), bar]
            }
            None => self.countdown(entry.timer, &what),
        };
        let foot = tag("div", "entry-foot", [bar]).with("data-owner", who);
        tag(
            "div",
            &self.entry_class(entry),
            [tag("div", "key-line", [name, rank, aloud(&role)]), left, foot],
        )
    }

    /// A countdown matters once the pings may have stopped.
    fn is_kept_alive(&self, entry: &Entry) -> bool {
        let Some(Timer { until: Some(until), span }) = entry.timer else { return false };
        let Some(column) = self.column(entry.client) else { return false };
        let condition = &self.scene.clients[column].condition;
        if condition.is_down || condition.halt.is_some() {
            return false;
        }
        let is_well = self.faults(entry.client, condition).is_empty();
        until.since(self.now) > if is_well { Micros(span.0 / 2) } else { span }
    }

    /// `watches lock-1`. A client watches an entry, and not its owner.
    pub fn watch_words(&self, entry: &Entry, queue: &[Entry]) -> Option<String> {
        let of = entry.watches?;
        let watched = queue.iter().rfind(|own| own.client == of && own.number < entry.number);
        match (watched, self.column(of)) {
            (Some(watched), _) => Some(format!("watches {}", watched.label)),
            (None, Some(_)) => None,
            (None, None) => Some("watches all".into()),
        }
    }

    fn column(&self, node: ProcId) -> Option<usize> {
        self.scene.clients.iter().position(|client| client.node == node)
    }

    /// A watch that has fired stays as a faint arc, so that it can swing to the next entry.
    fn arc(&self, watcher: ProcId, places: &Places, queue: &[Entry]) -> Option<Element> {
        let count = places.entries.len();
        let last_of = |client, before: usize| {
            let is_owned =
                |place: &Option<&Entry>| place.is_some_and(|entry| entry.client == client);
            places.entries[..before].iter().rposition(is_owned)
        };
        // A client with two entries watches for the newer one.
        let place = last_of(watcher, count)?;
        let entry = places.entries[place]?;
        let of = entry.watches.or(entry.watched)?;
        // An arc leaves beside the place at which another one arrives.
        let (here, aside) = (middle(place, count), middle(0, count) / 7);
        let (from, to, path) = if let Some(column) = self.column(of) {
            let vacated = (places.are_above_clients && column < place).then_some(column);
            // Only a wrong program watches an entry behind its own.
            let looks_back = entry.watches.is_some() && self.watch_words(entry, queue).is_none();
            let behind = last_of(of, count).filter(|other| looks_back && *other > place);
            let there = middle(last_of(of, place).or(vacated).or(behind)?, count);
            let aside = if there > here { aside } else { -aside };
            (here + aside, there - aside, ARC)
        } else {
            (here - aside, here + aside, UPRIGHT)
        };
        let line = Element::new("path").with("d", path).with("vector-effect", "non-scaling-stroke");
        let line =
            tag("svg", "", [line]).with("viewBox", "0 0 20 20").with("preserveAspectRatio", "none");
        let class = [
            "watch ",
            &self.hue(entry.client),
            when(entry.watches.is_none(), "has-fired "),
            if path == UPRIGHT { "points-up" } else { when(from < to, "points-right") },
        ];
        let [start, left, width] =
            [from, from.min(to), (from - to).abs()].map(|x| percent(x as u64));
        // The labels of arcs that overlap have room for one word.
        let mut spans = places.entries.iter().enumerate().filter_map(|(index, other)| {
            Some(last_of((*other)?.watches?, index).map(|watched| index - watched))
        });
        let has_room = spans.clone().count() == 1 || spans.all(|span| span == Some(1));
        let has_room = has_room && count == self.scene.clients.len();
        let name = match self.watch_words(entry, queue).filter(|_| has_room) {
            Some(watch) => {
                vec![words("watcher", &format!("{} ", self.name(entry.client))), words("", &watch)]
            }
            None => vec![words("", "watch")],
        };
        let name = tag("span", "watch-name", name);
        let arc =
            tag("div", &class.concat(), [line, icon(HEAD), name]).with("data-key", entry.client.0);
        Some(arc.with("style", format!("--start:{start};left:{left};width:{width}")))
    }
}
