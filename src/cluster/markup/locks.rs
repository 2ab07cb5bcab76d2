//! Keys, queues and partitions.

use lockscope_core::judge::LockId;
use lockscope_core::run::NodeKind;
use lockscope_diagram::{Element, tag};

use super::html::{ARROW_UP, PADLOCK, aloud, icon, nothing, when, words};
use super::painter::Painter;
use crate::scene::{Entry, Key, OUT_OF_REACH, Partition, Server};

/// A queue with more places has no room for words between its entries.
const ROOMY: usize = 3;

impl Painter<'_> {
    pub fn locks(&self, server: &Server) -> Vec<Element> {
        let keys = server.keys.iter().map(|key| {
            let partition = server.partitions.iter().find(|partition| partition.lock == key.lock);
            let count = key
                .hold_count
                .map(|count| words("value-note hold-count", &format!("hold count {count}")));
            let below = partition.map(messages).or(count).unwrap_or_else(nothing);
            tag("div", "lock", [self.key(key, server), below])
        });
        let empty = if server.is_out_of_reach { OUT_OF_REACH } else { "empty queue" };
        let queues = server.queues.iter().map(|(lock, entries)| self.queue(*lock, entries, empty));
        keys.chain(queues).collect()
    }

    fn key(&self, key: &Key, server: &Server) -> Element {
        let expired = key.expired.filter(|(_, until)| self.now < *until);
        let noun = self.run.names().wording.lock;
        let (class, who, state) = match (key.holder, expired) {
            (Some(holder), _) if key.holds => {
                ("key is-held", self.name(holder), aloud(&format!(" holds the {noun}. ")))
            }
            (Some(holder), _) => ("key is-kept", self.name(holder), aloud(" has a key here. ")),
            (None, Some((holder, _))) => {
                ("key is-gone", self.name(holder), words("countdown", "expired"))
            }
            // Beside data, a bare “free” would not say what is free.
            (None, None)
                if key.vacancy == "free"
                    && self.tiers.row(server.node) > Some(self.tiers.clients) =>
            {
                ("key", format!("{noun} is free"), nothing())
            }
            (None, None) => ("key", key.vacancy.into(), nothing()),
        };
        let version = key.version.map(|version| words("countdown", &format!("version {version}")));
        // The clients time a record with a version themselves, and a database's lock has no TTL to miss.
        let lacks_ttl = key.holder.is_some()
            && server.keys.iter().all(|key| key.version.is_none())
            && self.tiers.row(server.node) < Some(self.tiers.clients);
        let [left, bar] = match key.timer {
            None if lacks_ttl => [words("countdown", "no TTL"), nothing()],
            timer => self.countdown(timer, ""),
        };
        let line = vec![
            if key.holds { icon(PADLOCK) } else { nothing() },
            self.lock_name(key.lock),
            words("owner", &who),
            state,
            self.token(key.token, true),
            version.unwrap_or_else(nothing),
            left,
        ];
        let class = [&self.hue(key.holder.or(expired.map(|(holder, _)| holder))), class].concat();
        tag("div", &class, [tag("div", "key-line", line), bar])
    }

    /// The entries of a queue that are on screen now.
    pub fn entries<'e>(&self, entries: &'e [Entry]) -> Vec<&'e Entry> {
        let is_shown = |entry: &&Entry| entry.gone.is_none() || self.current(&entry.gone).is_some();
        entries.iter().filter(is_shown).collect()
    }

    /// A queue has a place for every client, so that its entries keep their size.
    pub fn places(&self, entries: usize) -> usize {
        entries.max(self.scene.clients.len()).max(2)
    }

    fn queue(&self, lock: LockId, entries: &[Entry], empty: &str) -> Element {
        let entries = self.entries(entries);
        let mut items =
            Vec::from_iter((0..entries.len()).map(|index| self.entry(lock, &entries, index)));
        if items.is_empty() {
            items.push(tag("li", "entry is-empty", [self.lock_name(lock), words("", empty)]));
        }
        let class = ["queue ", when(self.places(entries.len()) > ROOMY, "is-tight")].concat();
        let queue = tag("ol", &class, items).with("aria-label", "Queue");
        queue.with("style", format!("--places:{}", self.places(entries.len())))
    }

    fn entry(&self, lock: LockId, entries: &[&Entry], index: usize) -> Element {
        let entry = entries[index];
        let (names, who) = (self.run.names(), self.name(entry.client));
        let hue = self.hue(entry.client);
        let class =
            ["entry ", &hue, when(entry.holds, "is-held "), when(entry.gone.is_some(), "is-gone ")];
        if self.tiers.is_crowd {
            return tag("li", &class.concat(), [aloud(&who)]);
        }
        let (noun, number) = (names.wording.lock, entry.number.to_string());
        let title = vec![
            aloud("Number "),
            words(&["entry-number ", when(number.len() > 4, "is-long")].concat(), &number),
            words("owner", &who),
            if entry.holds { icon(PADLOCK) } else { nothing() },
            aloud(&if entry.holds { format!(" holds the {noun}. ") } else { ". ".into() }),
            // A token that is the entry's number stands there once.
            self.token(entry.token.filter(|token| token.0 != entry.number), true),
        ];
        let [left, bar] = match self.current(&entry.gone) {
            Some(why) => [words("countdown", why), nothing()],
            None => self.countdown(entry.timer, &format!("{} ", names.wording.untimed_grant)),
        };
        // A client watches an entry, and not its owner.
        let watched = entry
            .watches
            .and_then(|of| entries[..index].iter().rposition(|other| other.client == of));
        let watch = entry.watches.map_or_else(nothing, |of| {
            let whom = match (watched, names.node(of).kind) {
                (Some(at), _) => format!("#{}", entries[at].number),
                (None, NodeKind::Client) => self.name(of),
                (None, _) => "all".into(),
            };
            tag("span", "watch", [words("", "watches"), words("watched", &format!(" {whom}"))])
        });
        let arrow = watched.map_or_else(nothing, |at| {
            let arrow = tag("i", "watch-arrow", [icon(ARROW_UP)]);
            arrow.with("style", format!("--back:{}", index - at))
        });
        let name = if names.locks.len() > 1 { names.lock(lock) } else { &entry.name };
        let name = tag("span", "entry-name", [words("", name)]);
        tag("li", &class.concat(), [name, tag("div", "key-line", title), left, bar, watch, arrow])
    }
}

/// A partition's messages. The committed offset stands between those that are done and the others.
fn messages(partition: &Partition) -> Element {
    let done = partition.committed.saturating_sub(partition.first).min(partition.messages.len());
    let message = |class, value: &i64| words(class, &value.to_string());
    let (done, open) = partition.messages.split_at(done);
    let mut parts = Vec::from_iter(done.iter().map(|value| message("record is-done", value)));
    parts.push(words("offset", &format!("offset {}", partition.committed)));
    let class = |index| if index == 0 { "record is-next" } else { "record" };
    parts.extend(open.iter().enumerate().map(|(index, value)| message(class(index), value)));
    tag("div", "partition", parts)
}
