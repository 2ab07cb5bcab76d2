//! What the boxes of all nodes share: their faults, and the buttons that cause and end them.

use lockscope_core::run::{NodeKind, Run};
use lockscope_core::sim::{Micros, ProcId};
use lockscope_diagram::{Element, tag};
use lockscope_narrate as narrate;

use super::html::{DIAL, MORE, SCISSORS, TICK, aloud, button, icon, nothing, seconds, when, words};
use super::painter::{Controls, Painter};
use crate::hand::Act;
use crate::scene::Condition;

/// What a node's main button does.
pub(crate) struct Press {
    pub act: Act,
    pub verb: &'static str,
}

pub(crate) fn press(run: &Run, node: ProcId, condition: &Condition) -> Press {
    let is_client = run.names().node(node).kind == NodeKind::Client;
    let is_stopped = condition.halt.is_some() || condition.paused_task.is_some();
    let (act, verb) = match (condition.is_down, is_client) {
        (true, _) => (Act::Restart(node), "Restart"),
        _ if is_stopped => (Act::Wake(node), "Wake"),
        (false, true) => (Act::Pause(node), "Pause"),
        (false, false) => (Act::Crash(node), "Crash"),
    };
    Press { act, verb }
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

    fn offers_menus(&self) -> bool {
        !self.options.is_only_shown && self.options.side.is_none()
    }

    /// Lets a press anywhere on a node open its menu. The keyboard uses the node's name.
    pub fn pressable(&self, card: Element, node: ProcId) -> Element {
        if self.offers_menus() { card.with("data-act", Act::Menu(node).text()) } else { card }
    }

    /// A node's name, which opens its menu.
    pub fn title(&self, node: ProcId, name: Element, has_menu: bool) -> Element {
        if !has_menu || !self.offers_menus() || self.options.controls == Controls::Few {
            return tag("span", "node-title", [name]);
        }
        let (stop, label) = (format!("menu {}", node.0), format!("Faults of {}", name.text));
        let is_plain = self.options.controls == Controls::Hidden
            && self.tiers.row(node) != Some(self.tiers.clients)
            && !self.options.targets.contains(&node);
        let arrow = if is_plain { nothing() } else { icon(MORE) };
        let menu = button("node-title", Act::Menu(node), &stop, &label, vec![name, arrow]);
        let is_open = if self.options.menu == Some(node) { "true" } else { "false" };
        menu.with("aria-haspopup", "menu").with("aria-expanded", is_open)
    }

    /// While the learner chooses a partition: the button that puts a node on their side.
    pub fn side_button(&self, node: ProcId, name: &str) -> Option<Element> {
        let is_chosen = self.options.side?.has(node);
        let (stop, tick) = (format!("node {}", node.0), is_chosen.then(|| icon(TICK)));
        let button = button("side-choice", Act::Choose(node), &stop, name, Vec::from_iter(tick));
        Some(button.with("role", "checkbox").with("aria-checked", is_chosen))
    }

    /// The press that the run waits for, if it is one on this node.
    pub fn asked_press(&self, node: ProcId) -> Option<Press> {
        let known = [
            (Act::Pause(node), "Pause"),
            (Act::Wake(node), "Wake"),
            (Act::Crash(node), "Crash"),
            (Act::Restart(node), "Restart"),
            (Act::JumpClock(node), "Jump"),
        ];
        let (act, verb) = known.into_iter().find(|(act, _)| Some(*act) == self.options.asked)?;
        Some(Press { act, verb })
    }

    /// The nodes that a server cannot reach, unless two sides show that.
    pub fn apart(&self, condition: &Condition) -> Option<Element> {
        let names = match condition.apart.len() {
            0 => return None,
            1..=5 => condition.apart.join(" "),
            many => format!("{many} nodes"),
        };
        let apart =
            tag("span", "apart", [icon(SCISSORS), aloud(" cut off from "), words("", &names)]);
        Some(apart.with("title", format!("Cut off from {}", condition.apart.join(", "))))
    }

    /// A node's faults in words: `paused 3.1 s`.
    pub fn faults(&self, node: ProcId, condition: &Condition) -> Vec<String> {
        let sides = &self.scene.sides;
        let cut = if sides.isolated.contains(&node) { "isolated" } else { "cut off" };
        let cut = sides.parts(node).then(|| cut.into());
        let halt = condition.halt.map(|(how, since)| {
            format!("{} {}", narrate::stopped(how), seconds(self.now.since(since)))
        });
        let task = condition.paused_task.as_ref().map(|task| format!("{task} task paused"));
        halt.into_iter().chain(task).chain(cut).chain(condition.notes.iter().cloned()).collect()
    }

    pub fn node_class(&self, node: ProcId, condition: &Condition) -> String {
        [
            when(condition.is_down, "is-down "),
            when(condition.halt.is_some(), "is-paused "),
            when(
                self.options.side.map_or(self.scene.sides.parts(node), |side| side.has(node)),
                "is-cut-off ",
            ),
            when(self.options.marked == Some(node), "is-marked "),
        ]
        .concat()
    }

    pub fn do_clocks_differ(&self) -> bool {
        let clients = self.scene.clients.iter().map(|client| &client.condition);
        let single = self.scene.servers.iter().filter(|server| !self.is_voter(server));
        let mut conditions = clients.chain(single.map(|server| &server.condition));
        conditions.any(|condition| {
            condition.clock_name.is_some()
                || condition.clock.is_some_and(|clock| clock.read(self.now).0 != self.now.0 as i64)
        })
    }

    /// What a node's clock shows. No storage looks at its clock, and five servers have no room for theirs.
    fn clock(&self, node: ProcId, condition: &Condition) -> Option<Element> {
        let has_clock = self.options.clocks
            && self.run.names().member(node).is_none()
            && self.tiers.row(node) <= Some(self.tiers.clients);
        let clock = condition.clock.filter(|_| has_clock)?;
        let shown = clock.read(self.now).0;
        // The hand goes round once in twenty seconds, so that a jump of one TTL turns it over.
        let turn = format!("rotate({} 10 10)", shown.rem_euclid(20_000_000) * 18 / 1_000_000);
        let mut dial = icon(DIAL);
        dial.children.push(Element::new("path").with("d", "M10 10V4").with("transform", turn));
        // Unlike a countdown, a clock rounds down.
        let time = seconds(Micros(shown.unsigned_abs() / 100_000 * 100_000));
        let time = [when(shown < 0, "−"), &time].concat();
        let class = ["node-clock ", when(shown != self.now.0 as i64, "is-off")].concat();
        Some(tag(
            "span",
            &class,
            [
                dial,
                aloud("Its clock shows "),
                words("", &condition.clock_name.map(|name| format!("{name} ")).unwrap_or_default()),
                words("clock-time", &time),
            ],
        ))
    }

    /// A node's faults, or else the one that has ended.
    pub fn fault_label(&self, node: ProcId, condition: &Condition) -> Option<Element> {
        match (&self.faults(node, condition)[..], &condition.past) {
            _ if self.tiers.group.contains(&node) => None,
            ([], past) => past.as_ref().map(|past| words("node-faults is-past", past)),
            (faults, _) => Some(words("node-faults", &faults.join(", "))),
        }
    }

    /// A node's box, with these faults at its foot.
    pub fn node_box(
        &self,
        (node, class): (ProcId, &str),
        [mut head, body]: [Vec<Element>; 2],
        condition: &Condition,
        faults: Option<Element>,
    ) -> Element {
        let mut clock = self.clock(node, condition);
        // A card's clock takes the place of its buttons, unless its pause is there.
        let is_card = self.tiers.row(node) == Some(self.tiers.clients);
        if is_card && self.options.controls == Controls::Hidden && condition.halt.is_none() {
            head.extend(clock.take());
        }
        let foot = [faults, self.apart(condition), clock].into_iter().flatten();
        let state =
            tag("div", "node-state", [tag("div", "node-body", body), tag("p", "node-foot", foot)]);
        let state = state.with("id", format!("node-{}", node.0));
        // Never dim a paused node, even if the current beat is about other nodes.
        let recedes = condition.halt.is_none()
            && self.tiers.nodes(node).into_iter().all(|member| self.options.recedes(member));
        let is_target = self.options.targets.contains(&node);
        let node_box = tag(
            "li",
            &["node ", class, when(recedes, "recedes "), when(is_target, "is-target")].concat(),
            [tag("div", "node-head", head), state],
        );
        node_box.with("data-node", node.0)
    }
}
