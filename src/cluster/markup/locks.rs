//! Keys and partitions.

use lockscope_core::sim::{Micros, ProcId};
use lockscope_diagram::{Element, tag};
use lockscope_narrate::StoryTerms;

use super::html::{aloud, nothing, seconds, when, words};
use super::painter::Painter;
use crate::scene::{Key, Partition, Server};

impl Painter<'_> {
    pub fn locks(&self, server: &Server) -> Vec<Element> {
        let keys = server.keys.iter().map(|key| {
            let partition =
                self.shapes.and_then(|shapes| (shapes.partition)(self, server, key.lock));
            let count = key
                .hold_count
                .map(|count| words("value-note hold-count", &format!("hold count {count}")));
            let below = partition.or(count).unwrap_or_else(nothing);
            tag("div", "lock", [self.key(key, server), below])
        });
        keys.collect()
    }

    pub fn has_key(&self, server: &Server, client: ProcId) -> bool {
        // A quorum can outlast the key on one of its nodes.
        let lasts = |key: &Key| key.holds && !self.is_voter(server) || !key.has_run_out(self.now);
        server.keys.iter().any(|key| key.holder == Some(client) && lasts(key))
    }

    /// A restart delay ends without an event, so the scene may outlast it.
    pub fn is_silent(&self, server: &Server) -> bool {
        server.silence.is_some_and(|delay| Some(self.now) < delay.until)
    }

    pub fn key(&self, key: &Key, server: &Server) -> Element {
        if self.is_silent(server) {
            let [left, _] = self.countdown(server.silence, "");
            return tag("div", "key", [tag("div", "key-line", [words("owner", "silent "), left])]);
        }
        if self.is_voter(server) && key.has_run_out(self.now) {
            let expired = key.holder.map(|holder| (holder, self.now.plus(Micros(1))));
            return self.key(&Key { expired, ..Key::vacant(key.lock, "") }, server);
        }
        let expired = key.expired.filter(|(_, until)| self.now < *until);
        let noun = self.run.names().wording.lock;
        let is_alone =
            server.keys.len() == 1 && self.tiers.rows[0].len() == 1 && self.tiers.machines < 2;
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
                if key.vacancy == "free" && self.tiers.databases.contains(&server.node) =>
            {
                ("key", format!("{noun} is free"), nothing())
            }
            (None, None) if key.vacancy == "free" && is_alone => {
                ("key", format!("The {noun} is free"), nothing())
            }
            (None, None) => ("key", key.vacancy.into(), nothing()),
        };
        let version = key.version.map(|version| words("countdown", &format!("version {version}")));
        // The clients time a record with a version themselves, and a database's lock has no TTL to miss.
        let lacks_ttl = key.holder.is_some()
            && server.keys.iter().all(|key| key.version.is_none())
            && !self.tiers.databases.contains(&server.node);
        let [left, bar] = match key.timer {
            None if let Some(renewed) = key.renewed => [
                nothing(),
                words("key-detail", &format!("renewed {} ago", seconds(self.now.since(renewed)))),
            ],
            None if lacks_ttl => [words("countdown", "no TTL"), nothing()],
            timer => self.countdown(timer, ""),
        };
        let shows_value = self.is_voter(server) && !self.options.hides_values;
        let line = vec![
            self.lock_name(key.lock),
            words("key-detail", when(key.renewed.is_some(), "Lease holder ")),
            words("owner", &who),
            state,
            // The nodes' values tell one attempt from the next, and the clean-up names them.
            Painter { shows_tokens: self.shows_tokens || shows_value, ..*self }
                .token(key.token, true),
            version.unwrap_or_else(nothing),
            left,
        ];
        let class = [&self.hue(key.holder.or(expired.map(|(holder, _)| holder))), class].concat();
        tag("div", &class, [tag("div", "key-line", line), bar])
    }

    /// Draws a partition's messages, with the committed offset between the processed ones and the
    /// rest.
    pub fn messages(&self, partition: &Partition) -> Element {
        let done =
            partition.committed.saturating_sub(partition.first).min(partition.messages.len());
        let message = |class, value: &i64| {
            let Some(terms) = StoryTerms::of(self.run) else {
                return words(class, &value.to_string());
            };
            let (key, value) = terms.message(self.run, *value, self.now);
            let key = key.map(|key| words("record-key", &format!("{key} ")));
            tag("span", class, key.into_iter().chain([words("", &value)]))
        };
        let (done, open) = partition.messages.split_at(done);
        let mut parts = Vec::from_iter(done.iter().map(|value| message("record is-done", value)));
        parts.push(words("offset", &format!("offset {}", partition.committed)));
        let class = |index| if index == 0 { "record is-next" } else { "record" };
        parts.extend(open.iter().enumerate().map(|(index, value)| message(class(index), value)));
        tag("div", "partition", parts)
    }
}
