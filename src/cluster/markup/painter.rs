//! What every part of the markup is written from. The file of each part adds its own methods.

use lockscope_core::judge::{LockId, Token};
use lockscope_core::run::Run;
use lockscope_core::sim::{EventId, Micros, ProcId};
use lockscope_diagram::{Element, hue_class, tag};
use lockscope_narrate as narrate;

use super::html::{aloud, nothing, percent, seconds, words};
use crate::hand::Act;
use crate::partition::Side;
use crate::scene::{Client, News, Scene, Server, Timer};
use crate::tiers::{Tiers, sent_token_name, token_name};

/// Which buttons the picture has.
#[derive(Clone, Copy, PartialEq, Eq, Default, Debug)]
pub enum Controls {
    /// Only *Pause* and *Wake*, so that a first visit stays calm.
    Few,
    /// None. A press on a node opens its menu, and one on a message holds it back.
    Hidden,
    /// *Pause* and *Wake*, an arrow at each menu, and *Crash* on each server of a quorum.
    #[default]
    Usual,
    /// Also *Crash* on the lock service.
    All,
}

/// What a page asks of the picture.
#[derive(Clone, PartialEq, Eq, Default, Debug)]
pub struct Options {
    /// Tokens are shown. They always are while the storage compares them.
    pub tokens: bool,
    /// Random values are shown as tokens are, because the words speak of them.
    pub random_values: bool,
    /// A client does not show its own deadline, because the words have yet to explain it.
    pub hides_deadlines: bool,
    /// A message to or from a lock service has a plain word in place of its command, and a client's
    /// work has no length.
    pub hides_commands: bool,
    /// Hides the random lock values on a quorum's servers, for use while the lesson's text does not
    /// mention them.
    pub hides_values: bool,
    /// Shows a client's validity time without its calculation (TTL − time spent − drift).
    pub hides_sums: bool,
    /// The nodes that the current beat of the lesson is about. All other nodes are dimmed, unless
    /// this list is empty.
    pub subjects: Vec<ProcId>,
    /// Which buttons there are.
    pub controls: Controls,
    /// The place whose menu is open.
    pub menu: Option<ProcId>,
    /// A menu leads to the form with the rarer faults.
    pub more_faults: bool,
    /// This node is ringed.
    pub marked: Option<ProcId>,
    /// This client's button stands out, because the run waits for it.
    pub invited: Option<ProcId>,
    /// The run waits for this press, so it has a button that stands out.
    pub asked: Option<Act>,
    /// The learner is choosing the nodes of a partition, and has chosen these.
    pub side: Option<Side>,
    /// A goal asks for a press on one of these nodes.
    pub targets: Vec<ProcId>,
    /// A story has stopped at this event, with these words. Messages that they are not about are left out.
    pub rests_at: Option<(EventId, String)>,
    /// Each node shows its clock.
    pub clocks: bool,
    /// Nothing reacts to a press, so there are no buttons.
    pub is_only_shown: bool,

    /// Messages stand in the middle of their wire.
    pub reduced_motion: bool,
    /// The `data-stop` of the button that Tab leads to.
    pub focus: Option<String>,
}

impl Options {
    /// Whether to dim this node because the current beat is about other nodes.
    pub(super) fn recedes(&self, node: ProcId) -> bool {
        !self.subjects.is_empty() && !self.subjects.contains(&node)
    }
}

pub(super) struct Painter<'p> {
    pub run: &'p Run,
    pub tiers: &'p Tiers,
    pub scene: &'p Scene,
    pub now: Micros,
    pub options: &'p Options,
    pub shows_tokens: bool,
    /// The longest time that a message usually takes.
    pub travel: Micros,
    pub shapes: Option<&'p ShapePainters>,
}

/// What draws the shapes of `shapes.rs`.
pub(crate) struct ShapePainters {
    /// A server's queues, tables and sessions.
    pub(super) insides: fn(&Painter, &Server) -> Vec<Element>,
    pub(super) members: fn(&Painter, &Server) -> Element,
    pub(super) partition: fn(&Painter, &Server, LockId) -> Option<Element>,
    pub(super) replication: fn(&Painter) -> Element,
    pub(super) saga: fn(&Painter) -> Element,
    pub(super) load: fn(&Painter) -> Element,
    pub(super) votes: fn(&Painter, &Client) -> Element,
    pub(super) validity: fn(&Painter, &Client, Micros) -> Element,
    pub(super) timers: fn(&Painter, &Client) -> Element,
}

impl Painter<'_> {
    pub fn name(&self, node: ProcId) -> String {
        self.tiers.name(self.run, node)
    }

    /// One of the shapes that only some systems have.
    pub fn shape_or_nothing(&self, paint: impl FnOnce(&ShapePainters) -> Element) -> Element {
        self.shapes.map_or_else(nothing, paint)
    }

    /// A client's name, if it is short enough for a badge.
    pub fn letter(&self, client: ProcId) -> Option<String> {
        Some(self.name(client)).filter(|name| name.len() <= 2)
    }

    /// The class that gives an element a client's hue, with a space after it.
    pub fn hue(&self, node: impl Into<Option<ProcId>>) -> String {
        node.into().map_or_else(String::new, |node| format!("{} ", hue_class(self.run, node)))
    }

    /// A lock's name, where there are several.
    pub fn lock_name(&self, lock: LockId) -> Element {
        let names = self.run.names();
        if names.locks.len() > 1 { words("lock-name", names.lock(lock)) } else { nothing() }
    }

    /// A token. `is_named` also shows the system's word for it.
    pub fn token(&self, token: Option<Token>, is_named: bool) -> Element {
        let Some(token) = token.filter(|_| self.shows_tokens) else { return nothing() };
        let names = self.run.names();
        // A first visit has one word for it.
        let has_own_name = is_named && self.options.controls != Controls::Few;
        let name = if has_own_name { token_name(self.run) } else { sent_token_name(self.run) };
        let is_random = !self.run.has_ordered_tokens() && (is_named || !names.fences);
        let name = format!("{name} ");
        let name = if is_named { words("token-name", &name) } else { aloud(&name) };
        let class = if is_random { "token is-random" } else { "token" };
        tag("span", class, [name, words("", &narrate::figure(names, token))])
    }

    /// A version or a key, in the form of a token.
    pub fn rider(&self, rider: Option<&str>) -> Element {
        rider.map_or_else(nothing, |text| words("token is-version", text))
    }

    pub fn current<'n>(&self, news: &'n Option<News>) -> Option<&'n str> {
        news.as_ref().filter(|news| self.now < news.until).map(|news| news.text.as_str())
    }

    /// The seconds that are left, and a bar that drains. `what` names the timer.
    pub fn countdown(&self, timer: Option<Timer>, what: &str) -> [Element; 2] {
        let Some(Timer { until, span }) = timer else { return [nothing(), nothing()] };
        let Some(until) = until else { return [words("countdown", "clock stopped"), nothing()] };
        let left = until.since(self.now);
        // A key may outlast its TTL by a millisecond, which would round up to a tenth of a second.
        let left = if left.since(span) <= Micros::from_millis(1) { left.min(span) } else { left };
        let text = vec![words("countdown-name", what), words("", &seconds(left)), aloud(" left")];
        if span == Micros::ZERO {
            return [tag("span", "countdown", text), nothing()];
        }
        let share = left.min(span).0.saturating_mul(1_000) / span.0;
        let level = Element::new("i").with("style", format!("width:{}", percent(share)));
        [tag("span", "countdown", text), tag("span", "drain", [level])]
    }
}
