//! A server's box.

use lockscope_core::run::NodeKind;
use lockscope_diagram::{Element, Role, tag};

use super::html::{MAIL, QUEUE, RESTART, SERVER, aloud, icon, nothing, when, words};
use super::nodes::press;
use super::painter::{Controls, Painter};
use crate::hand::Act;
use crate::scene::{Member, OUT_OF_REACH, Server};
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

    fn server_buttons(&self, server: &Server, faults: &mut Vec<String>) -> Element {
        let (node, name) = (server.node, server.name.as_str());
        if !server.members.is_empty() {
            let members = server.members.iter().map(|member| self.member(member, faults));
            return tag("span", "members", members);
        }
        if self.options.controls == Controls::Few {
            return tag("span", "node-buttons", []);
        }
        let press = press(self.run, node, &server.condition);
        // A lesson's picture stays calm. The menu crashes a server there, unless it is one of a quorum.
        let is_plain =
            self.options.controls == Controls::Usual && self.run.names().member(node).is_none();
        if is_plain && press.act == Act::Crash(node) {
            return tag("span", "node-buttons", []);
        }
        let main =
            self.node_button("hand is-minor", (node, name), &press, vec![words("", press.verb)]);
        let votes = self.run.names().member(node).is_some() && !server.condition.is_down;
        let reboot = (votes && self.options.controls == Controls::All).then(|| {
            let name = format!("Crash and restart {name}");
            self.second_button(Act::Reboot(node), node, &name, icon(RESTART))
        });
        tag("span", "node-buttons", [main].into_iter().chain(reboot))
    }

    /// A server's box. With `machine`, it has only the mutex of that machine.
    pub fn server(&self, server: &Server, machine: Option<usize>) -> Element {
        let (node, (shape, symbol)) = (server.node, self.shape(server));
        let mut faults = self.faults(node, &server.condition);
        let mut body = self.locks(server);
        let head = if let Some(machine) = machine {
            body = body.into_iter().skip(machine).take(1).collect();
            vec![self.title(node, words("node-name", "Mutex"), false)]
        } else {
            let title = self.title(node, words("node-name", &server.name), true);
            vec![symbol, title, self.aside(server), self.server_buttons(server, &mut faults)]
        };
        body.extend(self.data(server));
        if server.is_out_of_reach && body.is_empty() {
            body.push(words("unknown", OUT_OF_REACH));
        }
        let class = if server.is_damaged { "harm" } else { "harm is-waste" };
        body.extend(server.harm.as_ref().map(|harm| words(class, harm)));
        let outcome = match server.writes.last().map(|write| write.role) {
            _ if server.values.iter().any(|value| value.expected.is_some()) => "is-harmed ",
            _ if server.is_damaged => "is-harmed ",
            Some(Role::Danger) => "is-harmed ",
            Some(Role::Fenced) => "has-rejected ",
            _ => "",
        };
        let is_wide = !server.queues.is_empty()
            || !server.tables.is_empty()
            || !server.partitions.is_empty()
            || server.keys.len() + server.values.len() > 2
            || self.tiers.is_crowd;
        let class = [
            "server-box ",
            shape,
            outcome,
            when(is_wide, "is-wide "),
            when(matches!(server.check, Some((_, true))), "has-check "),
            &if server.members.is_empty() {
                self.node_class(node, &server.condition)
            } else {
                String::new()
            },
        ];
        let mut element =
            self.node_box((node, &class.concat()), [head, body], (&faults, &server.condition));
        if machine > Some(0) {
            element
                .children
                .iter_mut()
                .for_each(|part| part.attributes.retain(|own| own.0 != "id"));
        }
        element.children.extend((shape == "is-store ").then(|| tag("i", "lid", [])));
        element
    }

    /// The words beside the name: news, or else the rule that the server follows.
    fn aside(&self, server: &Server) -> Element {
        let waiting = Vec::from_iter(server.keys.iter().flat_map(|key| &key.waiting));
        // An entry that has just gone tells the news itself.
        let mut entries = server.queues.iter().flat_map(|(_, entries)| entries);
        let is_told = entries.any(|entry| entry.gone.is_some());
        let news = self.current(&server.news).filter(|_| !is_told);
        let running = server.members.iter().filter(|member| !member.condition.is_down).count();
        let (class, text) = match (news, &server.check, &waiting[..]) {
            _ if 2 * running <= server.members.len() && !server.members.is_empty() => {
                ("node-aside is-news", "no quorum".into())
            }
            (Some(news), ..) => ("node-aside is-news", news.into()),
            _ if server.condition.is_down && server.check.is_some() => {
                ("node-aside", when(!server.values.is_empty(), OUT_OF_REACH).into())
            }
            (_, Some((check, _)), _) => ("node-aside check-rule", check.clone()),
            (.., [one]) => ("node-aside", format!("{} waits", self.name(**one))),
            (.., [_, _, ..]) => ("node-aside", format!("{} clients wait", waiting.len())),
            _ if !server.queues.is_empty() => ("node-aside", "Lowest number holds the lock".into()),
            _ => ("node-aside", server.role.clone().unwrap_or_default()),
        };
        words(class, &text)
    }

    /// One of several servers in a box. Its faults join those of the box.
    fn member(&self, member: &Member, faults: &mut Vec<String>) -> Element {
        let (node, label) = (member.node, &self.run.names().node(member.node).label);
        let own = self.faults(node, &member.condition);
        faults.extend((!own.is_empty()).then(|| format!("{label} {}", own.join(", "))));
        let class =
            ["member ", when(member.leads, "leads "), &self.node_class(node, &member.condition)];
        let name = if member.leads { format!("{label}, the leader") } else { label.clone() };
        // A number here would read as a place in the queue. The box's menu has each member's faults.
        let content = vec![icon(SERVER), aloud(&format!("{name}. "))];
        tag("span", &class.concat(), content).with("title", name)
    }
}
