//! A server's box.

use lockscope_core::run::NodeKind;
use lockscope_diagram::{Element, Role, tag};

use super::html::{MAIL, QUEUE, icon, nothing, when, words};
use super::nodes::press;
use super::painter::{Controls, Painter};
use crate::hand::Act;
use crate::scene::{DOWN, Server};
use crate::tiers::has_word;

impl Painter<'_> {
    /// The class of a server's shape, and the symbol beside its name.
    fn shape(&self, server: &Server) -> (&'static str, Element) {
        let node = self.run.names().node(server.node);
        let is_named = |words: &[&str]| words.iter().any(|word| has_word(&node.label, word));
        let has_data = self.tiers.row(server.node) > Some(self.tiers.clients);
        match node.kind {
            _ if is_named(&["mail", "email"]) && has_data => ("is-mail ", icon(MAIL)),
            _ if is_named(&["queue"]) || !server.partitions.is_empty() => {
                ("is-queue ", icon(QUEUE))
            }
            NodeKind::Gateway => ("", nothing()),
            _ if has_data => ("is-store ", nothing()),
            _ => ("is-lock-server ", nothing()),
        }
    }

    /// A picture stays calm: only the servers that a learner will want to crash have that button.
    fn server_buttons(&self, server: &Server) -> Element {
        let (node, name) = (server.node, server.name.as_str());
        let own = Some(press(self.run, node, &server.condition)).filter(|press| {
            match self.options.controls {
                Controls::Few | Controls::Hidden => false,
                _ if press.act != Act::Crash(node) || self.is_voter(server) => true,
                Controls::Usual => false,
                Controls::All => self.tiers.row(node) < Some(self.tiers.clients),
            }
        });
        let button = self.side_button(node, name).or_else(|| {
            let press = self.asked_press(node).or(own)?;
            Some(self.node_button("hand", (node, name), &press, vec![words("", press.verb)]))
        });
        tag("span", "node-buttons", button)
    }

    pub fn has_sessions(&self, server: &Server) -> bool {
        self.tiers.session_noun.is_some() && self.tiers.row(server.node) == Some(0)
    }

    /// Whether it is one of several independent servers.
    pub fn is_voter(&self, server: &Server) -> bool {
        server.members.is_empty()
            && self.run.names().deployment.is_independent()
            && self.run.names().member(server.node).is_some()
    }

    /// A server's box. With `machine`, it has only the mutex of that machine.
    pub fn server(&self, server: &Server, machine: Option<usize>) -> Element {
        let (node, (shape, symbol)) = (server.node, self.shape(server));
        let (mut body, mut below) = (Vec::new(), Vec::new());
        if !self.has_sessions(server) {
            body = self.locks(server);
        }
        let mut head = vec![symbol, self.title(node, words("node-name", &server.name), true)];
        if let Some(machine) = machine {
            body = body.into_iter().skip(machine).take(1).collect();
            head = vec![self.title(node, words("node-name", "Mutex"), false)];
        } else if self.is_voter(server) {
            below = vec![self.aside(server), self.server_buttons(server)];
        } else if server.members.is_empty() {
            head.extend([self.path(server), self.aside(server), self.server_buttons(server)]);
        } else {
            let has_news = self.news(server).is_some() && !self.unfolds(&server.members);
            let last = if has_news {
                self.aside(server)
            } else {
                self.shape_or_nothing(|shapes| (shapes.members)(self, server))
            };
            head.extend([self.path(server), last]);
        }
        body.extend(self.data(server));
        body.extend(self.shapes.map(|shapes| (shapes.insides)(self, server)).unwrap_or_default());
        let class = if server.is_damaged { "harm" } else { "harm is-waste" };
        let harm = server.harm.as_ref().map(|harm| words(class, harm));
        match harm {
            // In the body it would take a line, and move the storage.
            Some(harm) if self.has_only_values(server) && server.values.len() > 1 => {
                head.insert(2, harm);
            }
            _ => body.extend(harm),
        }
        let class = [shape, &self.server_class(server)].concat();
        let faults = self.fault_label(node, &server.condition);
        let mut element = self.node_box((node, &class), [head, body], &server.condition, faults);
        if machine.is_none() && self.options.controls != Controls::Few {
            element = self.pressable(element, node);
        }
        if self.is_voter(server) {
            // A fault's words must not move the button from under the next press.
            below.extend(element.children[1].children.pop());
        }
        if machine > Some(0) {
            element
                .children
                .iter_mut()
                .for_each(|part| part.attributes.retain(|own| own.0 != "id"));
        }
        element.holding(below).holding((shape == "is-store ").then(|| tag("i", "lid", [])))
    }

    pub fn is_wide(&self, server: &Server) -> bool {
        self.has_sessions(server)
            || !server.queues.is_empty()
            || !server.tables.is_empty()
            || !server.partitions.is_empty()
            || server.keys.len() + server.values.len() > 2
            || self.unfolds(&server.members)
            || self.tiers.is_crowd
    }

    /// Whether it is a storage without keys or tables.
    pub fn has_only_values(&self, server: &Server) -> bool {
        self.tiers.row(server.node) > Some(self.tiers.clients)
            && server.keys.is_empty()
            && server.tables.is_empty()
    }

    fn server_class(&self, server: &Server) -> String {
        let outcome = match server.writes.last().map(|write| write.role) {
            _ if server.values.iter().any(|value| value.expected.is_some()) => "is-harmed ",
            _ if server.is_damaged => "is-harmed ",
            Some(Role::Danger) => "is-harmed ",
            Some(Role::Fenced) => "has-rejected ",
            _ => "",
        };
        let has_one_value = self.has_only_values(server) && server.values.len() == 1;
        let own =
            server.members.is_empty().then(|| self.node_class(server.node, &server.condition));
        [
            "server-box ",
            outcome,
            when(self.is_silent(server), "is-silent "),
            when(self.is_wide(server), "is-wide "),
            when(has_one_value, "has-one-value "),
            when(server.writes.is_empty() && !server.values.is_empty(), "is-unwritten "),
            when(self.is_voter(server), "is-voter "),
            when(self.unfolds(&server.members), "has-members "),
            when(matches!(server.check, Some((_, true))), "has-check "),
            &own.unwrap_or_default(),
        ]
        .concat()
    }

    /// What has just happened here. An entry that has just gone tells that itself.
    fn news<'s>(&self, server: &'s Server) -> Option<&'s str> {
        let mut entries = server.queues.iter().flat_map(|(_, entries)| entries);
        self.current(&server.news).filter(|_| entries.all(|entry| entry.gone.is_none()))
    }

    /// The words beside the name: news, or else the rule that the server follows.
    fn aside(&self, server: &Server) -> Element {
        // Among sessions, each waiter has an arrow.
        let waiting = Vec::from_iter(
            server.keys.iter().flat_map(|key| &key.waiting).filter(|_| !self.has_sessions(server)),
        );
        let standing =
            self.lowest(server).or(server.role.clone()).or(server.insides.summary.clone());
        let (class, text) = match (self.news(server), &server.check, &waiting[..]) {
            _ if server.condition.is_down => {
                ("node-aside is-news", when(server.keys.is_empty(), DOWN).into())
            }
            (Some(news), ..) => ("node-aside is-news", news.into()),
            (_, Some((check, _)), _) => ("node-aside check-rule", check.clone()),
            (.., [one]) => ("node-aside", format!("{} waits", self.name(**one))),
            (.., [_, _, ..]) => ("node-aside", format!("{} clients wait", waiting.len())),

            _ => ("node-aside", standing.unwrap_or_default()),
        };
        words(class, &text)
    }
}
