//! What the boxes of all nodes share: their faults, and the buttons that cause and end them.

use lockscope_core::run::{NodeKind, Run};
use lockscope_core::sim::{Micros, ProcId};
use lockscope_diagram::{Element, tag};
use lockscope_narrate as narrate;

use super::html::{DIAL, MORE, PAUSE, PLAY, aloud, button, icon, nothing, seconds, when, words};
use super::painter::{Controls, Painter};
use crate::hand::Act;
use crate::scene::Condition;

/// What a node's main button does.
pub(crate) struct Press {
    pub act: Act,
    pub verb: &'static str,
    pub icon: Option<&'static str>,
}

pub(crate) fn press(run: &Run, node: ProcId, condition: &Condition) -> Press {
    let is_client = run.names().node(node).kind == NodeKind::Client;
    let is_stopped = condition.halt.is_some() || condition.paused_task.is_some();
    let (act, verb, icon) = match (condition.is_down, is_client) {
        (true, _) => (Act::Restart(node), "Restart", None),
        _ if is_stopped => (Act::Wake(node), "Wake", Some(PLAY)),
        (false, true) => (Act::Pause(node), "Pause", Some(PAUSE)),
        (false, false) => (Act::Crash(node), "Crash", None),
    };
    Press { act, verb, icon }
}

impl Painter<'_> {
    /// The main button of a node. The node's own words describe it.
    pub fn node_button(
        &self,
        class: &str,
        (node, name): (ProcId, &str),
        press: &Press,
        content: Vec<Element>,
    ) -> Element {
        let (stop, name) = (format!("node {}", node.0), format!("{} {name}", press.verb));
        let button = button(class, press.act, &stop, &name, content);
        button.with("aria-describedby", format!("node-{}", self.tiers.place(node).0))
    }

    /// A node's name, which opens its menu.
    pub fn title(&self, node: ProcId, name: Element, has_menu: bool) -> Element {
        if !has_menu || self.options.controls == Controls::Few || self.options.is_only_shown {
            return tag("span", "node-title", [name]);
        }
        let (stop, label) = (format!("menu {}", node.0), format!("Faults of {}", name.text));
        let menu = button("node-title", Act::Menu(node), &stop, &label, vec![name, icon(MORE)]);
        let is_open = if self.options.menu == Some(node) { "true" } else { "false" };
        menu.with("aria-haspopup", "menu").with("aria-expanded", is_open)
    }

    /// A button beside a node's main one.
    pub fn second_button(&self, act: Act, node: ProcId, name: &str, content: Element) -> Element {
        button("hand is-minor", act, &format!("second {}", node.0), name, vec![content])
    }

    /// A node's faults in words: `paused 3.1 s`.
    pub fn faults(&self, node: ProcId, condition: &Condition) -> Vec<String> {
        let is_client = self.run.names().node(node).kind == NodeKind::Client;
        let gone = if condition.is_shut_down { "shut down" } else { "crashed" };
        let down = condition.is_down.then(|| if is_client { gone } else { "down" }.to_string());
        let halt = condition.halt.map(|(how, since)| {
            format!("{} {}", narrate::stopped(how), seconds(self.now.since(since)))
        });
        let task = condition.paused_task.as_ref().map(|task| format!("{task} task paused"));
        down.into_iter().chain(halt).chain(task).chain(condition.notes.iter().cloned()).collect()
    }

    pub fn node_class(&self, node: ProcId, condition: &Condition) -> String {
        [
            when(condition.is_down, "is-down "),
            when(condition.halt.is_some(), "is-paused "),
            when(self.options.marked == Some(node), "is-marked "),
        ]
        .concat()
    }

    /// What a node's clock shows. No storage looks at its clock.
    fn clock(&self, node: ProcId, condition: &Condition) -> Element {
        let has_clock = self.options.clocks && self.tiers.row(node) <= Some(self.tiers.clients);
        let Some(clock) = condition.clock.filter(|_| has_clock) else { return nothing() };
        let shown = clock.read(self.now).0;
        // The hand goes round once in twenty seconds, so that a jump of one TTL turns it over.
        let turn = format!("rotate({} 10 10)", shown.rem_euclid(20_000_000) * 18 / 1_000_000);
        let mut dial = icon(DIAL);
        dial.children.push(Element::new("path").with("d", "M10 10V4").with("transform", turn));
        // Unlike a countdown, a clock rounds down.
        let time = seconds(Micros(shown.unsigned_abs() / 100_000 * 100_000));
        let time = [when(condition.ignores_wall_clock, "monotonic "), when(shown < 0, "−"), &time]
            .concat();
        let class = ["node-clock ", when(shown != self.now.0 as i64, "is-off")].concat();
        tag("span", &class, [dial, aloud("Its clock shows "), words("", &time)])
    }

    /// A node's box.
    pub fn node_box(
        &self,
        (node, class): (ProcId, &str),
        [head, body]: [Vec<Element>; 2],
        (faults, condition): (&[String], &Condition),
    ) -> Element {
        let faults = match (faults, &condition.past) {
            ([], None) => nothing(),
            ([], Some(past)) => words("node-faults is-past", past),
            _ => words("node-faults", &faults.join(" · ")),
        };
        let state = tag(
            "div",
            "node-state",
            [tag("div", "node-body", body), faults, self.clock(node, condition)],
        );
        let state = state.with("id", format!("node-{}", node.0));
        let node_box = tag("li", &format!("node {class}"), [tag("div", "node-head", head), state]);
        node_box.with("data-node", node.0)
    }
}
