//! The whole picture: its tiers, its bands, and its one Tab stop.

use lockscope_core::run::Run;
use lockscope_core::sim::Micros;
use lockscope_core::systems::Check;
use lockscope_diagram::{Element, tag, usual_travel};

use super::html::{nothing, when, words};
use super::painter::{Controls, Options, Painter, ShapePainters};
use crate::scene::{Scene, Server};
use crate::tiers::Tiers;

const NAME: &str = "Cluster. The arrow keys move between its buttons.";
const NAME_WITHOUT_BUTTONS: &str = "Cluster";

pub(crate) fn cluster(
    run: &Run,
    tiers: &Tiers,
    scene: &Scene,
    now: Micros,
    options: &Options,
    shapes: Option<&ShapePainters>,
) -> Element {
    let compares = run.names().fences || !matches!(run.check_at(now), Check::None | Check::Version);
    // A random value means nothing to a learner, unless somebody compares it or speaks of it.
    let is_random = !run.has_ordered_tokens();
    let shows_tokens = compares || if is_random { options.random_values } else { options.tokens };
    let painter = Painter {
        run,
        tiers,
        scene,
        now,
        options,
        shows_tokens,
        travel: usual_travel(run),
        shapes,
    };
    // Below a row of cards, the counts would part the cards from their wires.
    let counts = if tiers.is_crowd { nothing() } else { painter.counts() };
    // A tier that grows takes the room of its own band, so the clients stay where they are.
    let above = (0..tiers.clients).flat_map(|index| [painter.tier(index), painter.band(index)]);
    let below = (tiers.clients + 1..tiers.rows.len())
        .flat_map(|index| [painter.band(index - 1), painter.tier(index)]);
    let has_two_tiers = tiers.rows.len() > tiers.clients + 2;
    let mut parts = vec![
        counts,
        painter.rule(),
        painter.shape_or_nothing(|shapes| (shapes.saga)(&painter)),
        painter.shape_or_nothing(|shapes| (shapes.replication)(&painter)),
        tag("div", "above", above),
        painter.clients(),
        tag("div", &["below", when(has_two_tiers, " has-two-tiers")].concat(), below),
    ];
    parts.extend(options.menu.and_then(|place| painter.menu(place)));
    let mut waits = scene.servers.iter().flat_map(|server| &server.insides.waits);
    let class = [
        "cluster ",
        when(waits.any(|wait| wait.is_watch), "has-watch "),
        when(tiers.is_crowd, "has-crowd "),
        when(run.names().deployment.is_independent(), "has-votes "),
        when(!scene.saga.is_empty(), "has-saga "),
        when(tiers.has_queue, "has-queue "),
        when(tiers.session_noun.is_some(), "has-sessions "),
        when(painter.do_clocks_differ(), "has-skew "),
        when(tiers.rows.len() > 2, "has-third-tier "),
        when(tiers.machines > 0, "has-machines "),
        when(options.controls == Controls::All, "has-all-controls "),
        when(options.controls == Controls::Hidden, "hides-buttons "),
        when(options.side.is_some(), "is-choosing "),
        when(painter.is_narrow(), "is-narrow "),
    ];
    // With `:has()` in place of these, each new message would make the browser style all nodes again.
    let cards = if tiers.is_crowd { 0 } else { scene.clients.len() };
    let cluster = tag("div", &class.concat(), parts).with("data-cards", cards);
    let mut cluster = cluster.with("role", "group");
    if options.is_only_shown {
        remove_presses(&mut cluster);
        return cluster.with("aria-label", NAME_WITHOUT_BUTTONS);
    }
    give_tab_stop(&mut cluster, options, scene);
    cluster.with("aria-label", NAME)
}

impl Painter<'_> {
    /// Whether the picture has only two cards, and one small server in each other row.
    fn is_narrow(&self) -> bool {
        let is_small = |server: &Server| {
            !self.is_wide(server)
                && self.tiers.row(server.node).is_some_and(|row| self.tiers.rows[row].len() == 1)
        };
        self.scene.clients.len() == 2
            && self.tiers.machines < 2
            && !self.tiers.has_queue
            && self.scene.servers.iter().all(is_small)
    }

    /// Independent servers share no box, so their rule stands above them.
    fn rule(&self) -> Element {
        if !self.run.names().deployment.is_independent() || self.tiers.clients == 0 {
            return nothing();
        }
        let all = self.tiers.rows[0].len();
        let most = all / 2 + 1;
        let rule = format!("A quorum is {most} of {all}. ");
        let parts = vec![words("", &rule), words("", "Any two quorums overlap.")];
        tag("p", "majority-rule", parts)
    }

    fn tier(&self, index: usize) -> Element {
        let row = &self.tiers.rows[index];
        let servers = self.scene.servers.iter().filter(|server| row.contains(&server.node));
        let class = if index < self.tiers.clients { "tier lock-tier" } else { "tier data-tier" };
        let is_lock_tier = index < self.tiers.clients;
        let boxes = match self.tiers.machines {
            many @ 2.. if is_lock_tier => {
                let own = |server| (0..many).map(move |index| self.server(server, Some(index)));
                Vec::from_iter(servers.flat_map(own))
            }
            _ => Vec::from_iter(servers.map(|server| self.server(server, None))),
        };
        let style = format!("--places:{}", boxes.len());
        let machines = if is_lock_tier { self.machines("top") } else { Vec::new() };
        tag("ul", class, boxes).with("style", style).holding(machines)
    }
}

/// Keeps a message's label, and drops every other button.
fn remove_presses(element: &mut Element) {
    let is_pill = |(name, value): &(&str, String)| *name == "class" && value.starts_with("pill ");
    element.children.retain(|child| child.tag != "button" || child.attributes.iter().any(is_pill));
    if element.tag == "button" {
        element.tag = "span";
        element.attributes.retain(is_pill);
    }
    // The ids would repeat those of the first picture.
    element.attributes.retain(|(name, _)| !["data-act", "id"].contains(name));
    element.children.iter_mut().for_each(remove_presses);
}

/// Lets Tab reach one button: the one that had the focus, or else the one that the run waits for.
fn give_tab_stop(cluster: &mut Element, options: &Options, scene: &Scene) {
    fn collect<'e>(element: &'e mut Element, buttons: &mut Vec<&'e mut Element>) {
        if element.tag == "button" {
            return buttons.push(element);
        }
        element.children.iter_mut().for_each(|child| collect(child, buttons));
    }
    let mut buttons = Vec::new();
    collect(cluster, &mut buttons);
    let asked = options.asked.map(|act| ("data-act", act.text()));
    let asked = asked.and_then(|act| buttons.iter().position(|own| own.attributes.contains(&act)));
    let clients = options.invited.into_iter().chain(scene.clients.iter().map(|client| client.node));
    let mut wanted = options
        .focus
        .iter()
        .cloned()
        .chain(options.targets.iter().map(|node| format!("menu {}", node.0)))
        .chain(clients.flat_map(|node| ["node", "menu"].map(|stop| format!("{stop} {}", node.0))));
    let stop = wanted.find_map(|stop| {
        let is_it = |(name, value): &(&str, String)| *name == "data-stop" && *value == stop;
        buttons.iter().position(|button| button.attributes.iter().any(is_it))
    });
    let reached = asked.filter(|_| options.focus.is_none()).or(stop).unwrap_or(0);
    for (index, button) in buttons.into_iter().enumerate() {
        let tabindex = if index == reached { "0" } else { "-1" };
        button.attributes.push(("tabindex", tabindex.into()));
        button.attributes.extend((Some(index) == asked).then(|| ("data-asked", String::new())));
    }
}
