//! A server's box.

use lockscope_diagram::{Element, Role};

use super::html::{SERVER, icon, set, tag, when, words};
use super::painter::Painter;
use crate::scene::{Member, Server};

impl Painter<'_> {
    pub fn server(&self, server: &Server) -> Element {
        let (node, name) = (server.node, server.name.as_str());
        let mut head = vec![words("node-name", name), self.aside(server)];
        let mut faults = self.faults(node, &server.condition);
        let mut act = None;
        if server.members.is_empty() {
            let press = self.press(node, &server.condition);
            head.push(self.menu_button(node, name));
            head.push(self.node_button("node-power", (node, name), &press, vec![icon(press.icon)]));
            act = Some(press.act);
        } else {
            let members = server.members.iter().map(|member| self.member(member, &mut faults));
            head.push(tag("span", "members", members.collect()));
        }
        let mut body = self.locks(server);
        body.extend(self.data(server));
        body.extend(server.harm.as_ref().map(|harm| words("harm", harm)));
        let outcome = match server.writes.last().map(|write| write.role) {
            _ if server.values.iter().any(|value| value.expected.is_some()) => "is-harmed ",
            _ if server.harm.is_some() => "is-harmed ",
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
            outcome,
            when(is_wide, "is-wide "),
            when(matches!(server.check, Some((_, true))), "has-check "),
            &if server.members.is_empty() {
                self.node_class(node, &server.condition)
            } else {
                String::new()
            },
        ];
        self.node_box((node, &class.concat()), act, [head, body], (&faults, &server.condition))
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
                ("node-aside is-news", "no majority".into())
            }
            (Some(news), ..) => ("node-aside is-news", news.into()),
            _ if server.condition.is_down && server.check.is_some() => {
                ("node-aside", String::new())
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
        // A number here would read as a place in the queue.
        let content = vec![icon(SERVER)];
        let name = if member.leads { format!("{label}, the leader") } else { label.clone() };
        let press = self.press(node, &member.condition);
        let button = self.node_button(&class.concat(), (node, &name), &press, content);
        set(button, "title", &format!("{} {name}", press.verb))
    }
}
