//! The servers that agree on one log. They are one line, until a fault or a choice concerns one.

use lockscope_diagram::{Element, tag};

use super::html::{SCISSORS, button, icon, when, words};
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
            let aside = tag("span", "node-aside", [words("lowest", &lowest), up]);
            return aside.holding(self.crash_menu(server));
        }
        // The minority side of a partition comes first, separated from the rest by a scissors icon.
        let (minority, others): (Vec<_>, Vec<_>) =
            members.iter().partition(|member| is_cut_off(member));
        let has_sides =
            !minority.is_empty() && others.iter().any(|member| !member.condition.is_down);
        let mut cards = Vec::from_iter(minority.iter().map(|member| self.member(member, "up")));
        cards.extend(has_sides.then(|| icon(SCISSORS)));
        cards.extend(
            others
                .iter()
                .map(|member| self.member(member, if has_sides { "has quorum" } else { "up" })),
        );
        tag("div", "members", cards)
    }

    /// The *Crash…* button of a collapsed server group. The servers have no cards of their own
    /// then, so the button opens a menu to choose one.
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
                // A first story speaks of the servers before one of them fails.
                || self.options.hides_commands
        })
    }

    /// Draws the card of one server in a group. `healthy` is its status text if it has no fault.
    fn member(&self, member: &Member, healthy: &str) -> Element {
        let Member { node, leads, lacks_quorum, condition } = member;
        let (node, names) = (*node, self.run.names());
        let (label, number) = (&names.node(node).label, names.member(node).unwrap_or_default());
        let name = format!("{} {number}", if *leads { "Leader" } else { "Server" });
        let mut faults = self.faults(node, condition);
        faults.splice(..0, condition.is_down.then(|| DOWN.into()));
        faults.extend(lacks_quorum.then(|| "no quorum".into()));
        // A server without a quorum is already labelled as such, so omit its list of cut links.
        let apart = self.apart(condition).filter(|_| !lacks_quorum);
        let is_apart = is_cut_off(member);
        if is_apart {
            faults.insert(0, "cut off".into());
        }
        let state =
            if faults.is_empty() && apart.is_none() { healthy.into() } else { faults.join(", ") };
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
        let class = [
            "member ",
            when(*leads, "leads "),
            when(is_apart, "is-minority "),
            &self.node_class(node, condition),
        ];
        tag("div", &class.concat(), [tag("p", "", told)]).holding(own.or(menu))
    }
}

fn is_cut_off(member: &Member) -> bool {
    member.lacks_quorum && !member.condition.apart.is_empty()
}

/// A "No quorum" warning, if some servers are running but none of them can reach a quorum.
pub(super) fn lost_quorum(server: &Server) -> Option<Element> {
    let mut running = server.members.iter().filter(|member| !member.condition.is_down).peekable();
    let is_lost = running.peek().is_some() && running.all(|member| member.lacks_quorum);
    let all = server.members.len();
    let text = format!("No quorum: a change needs {} of {all} servers", all / 2 + 1);
    is_lost.then(|| words("harm is-waste lost-quorum", &text))
}
