//! The servers that agree on one log. They are one line, until a fault or a choice concerns one.

use lockscope_diagram::{Element, tag};

use super::html::{button, when, words};
use super::painter::{Controls, Painter};
use crate::hand::Act;
use crate::scene::{DOWN, Member, Server};

impl Painter<'_> {
    pub fn members(&self, server: &Server) -> Element {
        let members = &server.members;
        if !self.unfolds(members) {
            let up = format!("{0} of {0} servers up", members.len());
            let Some(lowest) = self.lowest(server).or(server.insides.summary.clone()) else {
                return words("node-aside", &up);
            };
            let up = words("servers-up", &format!(" · {up}"));
            let aside = tag("span", "node-aside", [words("", &lowest), up]);
            return aside.holding(self.crash_menu(server));
        }
        tag("div", "members", members.iter().map(|member| self.member(member)))
    }

    /// The other lock services have *Crash* on each server. Here the button has to ask which one.
    fn crash_menu(&self, server: &Server) -> Option<Element> {
        let (node, name) = (server.node, format!("Crash… a server of {}", server.name));
        let stop = format!("second {}", node.0);
        let button = button("hand", Act::Menu(node), &stop, &name, vec![words("", "Crash…")]);
        (self.options.controls == Controls::All).then(|| button.with("aria-haspopup", "menu"))
    }

    pub fn unfolds(&self, members: &[Member]) -> bool {
        members.iter().any(|Member { node, condition, .. }| {
            condition.is_down
                || !condition.apart.is_empty()
                || !self.faults(*node, condition).is_empty()
                || self.asked_press(*node).is_some()
                || self.options.side.is_some()
        })
    }

    fn member(&self, Member { node, leads, condition }: &Member) -> Element {
        let (node, names) = (*node, self.run.names());
        let (label, number) = (&names.node(node).label, names.member(node).unwrap_or_default());
        let name = format!("{} {number}", if *leads { "Leader" } else { "Server" });
        let mut faults = self.faults(node, condition);
        faults.splice(..0, condition.is_down.then(|| DOWN.into()));
        let apart = self.apart(condition);
        let state =
            if faults.is_empty() && apart.is_none() { "up".into() } else { faults.join(", ") };
        let told = vec![
            words("member-name", &name),
            tag("span", "member-state", [words("", &state)]).holding(apart),
        ];
        let own = self.side_button(node, label).or_else(|| {
            let press = self.asked_press(node)?;
            Some(self.node_button("hand", (node, label), &press, vec![words("", press.verb)]))
        });
        // The whole card opens the menu, so its words must stay outside the button's name.
        let menu = (self.options.controls != Controls::Few).then(|| {
            let (stop, name) = (format!("member {}", node.0), format!("Faults of {label}"));
            button("member-menu", Act::Menu(node), &stop, &name, Vec::new())
                .with("aria-haspopup", "menu")
        });
        let class = ["member ", when(*leads, "leads "), &self.node_class(node, condition)];
        tag("div", &class.concat(), [tag("p", "", told)]).holding(own.or(menu))
    }
}
