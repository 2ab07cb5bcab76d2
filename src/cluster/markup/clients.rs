//! The clients: a card for each, or a dot for each of a crowd.

use lockscope_core::judge::CellId;
use lockscope_core::run::NodeKind;
use lockscope_core::sim::{Micros, ProcId};
use lockscope_diagram::{Element, tag};
use lockscope_narrate::account::Attempt;
use lockscope_narrate::{pictured_value, span as span_words};

use super::html::{aloud, button, nothing, seconds, sentence, sentence_with_code, when, words};
use super::nodes::{Press, press};
use super::painter::{Controls, Painter};
use crate::scene::{Belief, Client, Timer};
use crate::tiers::needs_lock;

/// A card has room for this many further tasks, such as a watchdog.
const TASKS: usize = 2;
/// Of a longer step, a card has only the beginning. The list of steps has all of it.
const STEP_LETTERS: usize = 26;
/// A phone's card has room for this many letters in a line.
const LINE_LETTERS: usize = 17;
/// A tenth of a second, in microseconds.
const TENTH: u64 = 100_000;

impl Painter<'_> {
    pub fn clients(&self) -> Element {
        let clients = &self.scene.clients;
        let one = |client| if self.tiers.is_crowd { self.dot(client) } else { self.card(client) };
        let tier = tag("ul", "tier client-tier", clients.iter().map(one));
        let style = format!("--places:{}", clients.len());
        let tier = tier.with("style", style).holding(self.machines("bottom"));
        if !self.tiers.is_crowd {
            return tier;
        }
        tag(
            "div",
            "crowd",
            [tier, self.counts(), self.shape_or_nothing(|shapes| (shapes.load)(self))],
        )
    }

    /// How many clients were just woken, and what their waiting has cost.
    pub fn counts(&self) -> Element {
        let (clients, Some(cost)) = (&self.scene.clients, &self.scene.cost) else {
            return nothing();
        };
        let woken = clients.iter().filter(|client| client.is_woken).count();
        let woken = if woken > 0 { words("woken", &format!("{woken} woken")) } else { nothing() };
        let label =
            vec![words("", &format!("{} clients", clients.len())), woken, words("cost", cost)];
        tag("p", "wait-counts", label)
    }

    fn client_class(&self, client: &Client) -> String {
        let belief = match client.belief {
            Belief::True => "is-held ",
            Belief::Stale => "is-stale ",
            Belief::Done => "is-done ",
            _ => "",
        };
        [
            &self.hue(client.node),
            belief,
            when(client.is_woken, "is-woken "),
            &self.node_class(client.node, &client.condition),
        ]
        .concat()
    }

    /// A client's state. What it only thinks stands in quotation marks.
    fn thought(&self, client: &Client) -> String {
        let names = self.run.names();
        let (noun, lock) = (names.wording.lock, client.lock.filter(|_| names.locks.len() > 1));
        let lock = lock.map(|lock| names.lock(lock)).filter(|name| *name != noun);
        let role = self.tiers.system.and_then(|system| system.holder_noun());
        match client.belief {
            _ if client.condition.is_shut_down => "shut down".into(),
            _ if client.condition.is_down => "crashed".into(),
            Belief::AsksAgain => "asks again".into(),
            Belief::GrantUnderWay => "grant under way".into(),
            Belief::True if let Some(lock) = lock => format!("has {lock}"),
            Belief::True if let Some(role) = role => format!("is the {role}"),
            Belief::True => format!("has the {noun}"),
            Belief::Stale if let Some(lock) = lock => format!("“I have {lock}”"),
            Belief::Stale if let Some(role) = role => format!("“I am the {role}”"),
            Belief::Stale => format!("“I have the {noun}”"),
            Belief::Waits if client.attempt == Attempt::TooLate => "too late".into(),
            Belief::Waits if client.attempt == Attempt::Failed => "no quorum".into(),
            Belief::Waits if !client.votes.is_empty() => {
                let (yes, needed) = (yes_votes(client), client.votes.len() / 2 + 1);
                if yes < needed {
                    format!("needs {needed} votes")
                } else if client.votes.contains(&None) {
                    "awaits a reply".into()
                } else {
                    "checks the time".into()
                }
            }
            Belief::Waits if client.is_woken => "notified".into(),
            Belief::Waits if self.is_first_in_line(client) => "is first in line".into(),
            Belief::Waits => "waits".into(),
            Belief::GaveUp => format!("gave the {noun} up"),
            Belief::Suspended => format!("{noun} in doubt"),
            Belief::Reconnected => "session survived".into(),
            Belief::Lost => format!("“I lost the {noun}”"),
            Belief::None if client.has_released => format!("{noun} released"),
            Belief::None if needs_lock(self.run, client.node) => format!("no {noun}"),
            Belief::None if let Some(version) = &client.version => format!("has read {version}"),
            Belief::None if let Some(result) = &client.result => result.clone(),
            Belief::None if client.condition.halt.is_some() => "not running".into(),
            Belief::None => "runs".into(),
            Belief::Idle => "idle".into(),
            Belief::Done => client.last_words.into(),
        }
    }

    fn client_buttons(&self, client: &Client) -> Element {
        let (node, name) = (client.node, client.name.as_str());
        if let Some(choice) = self.side_button(node, name) {
            return tag("span", "node-buttons", [choice]);
        }
        if self.options.controls == Controls::Hidden {
            let is_free = client.condition.halt.is_none() && !self.options.clocks;
            let note = if self.options.targets.contains(&node) {
                Some(sentence("hand is-invited", "Press").with("aria-hidden", "true"))
            } else {
                let has_votes = !client.votes.is_empty() && client.attempt == Attempt::Current;
                let tally = || format!("{} of {} votes", yes_votes(client), client.votes.len());
                (is_free && has_votes && client.belief != Belief::Stale)
                    .then(|| words("node-aside", &tally()).with("aria-hidden", "true"))
            };
            return tag("span", "node-buttons", note);
        }
        let press = press(self.run, node, &client.condition);
        let is_invited = self.options.invited == Some(node);
        let class = ["hand ", when(is_invited, "is-invited ")].concat();
        let content = vec![sentence("", press.verb)];
        let mut buttons = vec![self.node_button(&class, (node, name), &press, content)];
        // Add a second button only if the run is waiting for that action, because it can push the
        // token off the card. *Crash* is otherwise in the menu.
        if let Some(Press { act, verb }) =
            self.asked_press(node).filter(|asked| asked.act != press.act)
        {
            let (stop, label) = (format!("second {}", node.0), format!("{verb} {name}"));
            buttons.push(button("hand is-second", act, &stop, &label, vec![sentence("", verb)]));
        }
        buttons.retain(|_| client.belief != Belief::Done);
        tag("span", "node-buttons", buttons)
    }

    /// A card has two lines: the client's state, and what that rests on. Its faults take the place
    /// of its buttons if it has none. Otherwise they share the second line, or replace it.
    fn card(&self, client: &Client) -> Element {
        let (node, name) = (client.node, client.name.as_str());
        let title = words(&["node-name ", when(name.len() > 2, "is-long")].concat(), name);
        let mut head = vec![
            self.title(node, title, client.belief != Belief::Done),
            self.token(client.token, false),
            self.client_buttons(client),
        ];
        let mut faults = self.fault_label(node, &client.condition);
        let mut class = format!("client-card {}", self.client_class(client));
        if let (Controls::Hidden, Some(_), [fault]) = (
            self.options.controls,
            client.condition.halt,
            &self.faults(node, &client.condition)[..],
        ) {
            let (how, span) = fault.split_at(fault.rfind(' ').unwrap_or(0));
            head.push(tag("span", "node-faults", [words("", how), words("if-wide", span)]));
            faults = None;
        } else if !self.faults(node, &client.condition).is_empty() {
            class += "has-fault-line ";
        }
        let mut state = self.thought(client);
        if let Some(first) = state.get_mut(..1) {
            first.make_ascii_uppercase();
        }
        class += when(state.chars().count() > LINE_LETTERS, "has-long-state ");
        let is_wrong = client.belief == Belief::Stale;
        let verdict = aloud(if is_wrong { ", but that is no longer true. " } else { ". " });
        let body = vec![
            tag("p", "belief", [sentence("", &state), verdict]),
            self.shape_or_nothing(|shapes| (shapes.votes)(self, client)),
            self.detail(client),
            self.shape_or_nothing(|shapes| (shapes.timers)(self, client)),
        ];
        let card = self.node_box((node, &class), [head, body], &client.condition, faults);
        if client.belief == Belief::Done { card } else { self.pressable(card, node) }
    }

    /// The answers that a client has counted.
    pub fn votes(&self, client: &Client) -> Element {
        if !self.run.names().deployment.is_independent() {
            return nothing();
        }
        let ticks = client.votes.iter().map(|vote| match vote {
            Some(true) => words("tick is-yes", "✓"),
            Some(false) => words("tick is-no", "×"),
            None => words("tick", ""),
        });
        let ticks = tag("span", "vote-ticks", ticks).with("aria-hidden", "true");
        // The votes of a failed attempt stand for keys until the clean-up has arrived.
        let keys = self.scene.servers.iter().filter(|own| self.has_key(own, client.node)).count();
        let yes = yes_votes(client);
        let is_past = client.attempt != Attempt::Current && keys < yes.max(1);
        let count = match client.votes.len() {
            0 => String::new(),
            all => format!("{}{yes} of {all} ", when(is_past, "had ")),
        };
        tag("p", &["votes", when(is_past, " is-past")].concat(), [words("tally", &count), ticks])
    }

    /// What a client's state rests on.
    fn detail(&self, client: &Client) -> Element {
        if let Some(row) = self.inserted_row(client.node).filter(|_| client.belief == Belief::Done)
        {
            return tag("p", "detail", [words("", &row)]);
        }
        let mut queues = self.scene.servers.iter().flat_map(|server| &server.queues);
        let watch = queues.find_map(|(_, queue)| {
            self.watch_words(queue.iter().rfind(|entry| entry.client == client.node)?, queue)
        });
        let step = client.algorithm_step.map(|index| &self.tiers.algorithm.steps[index]);
        let has_pings = !self.run.names().deployment.beats().is_empty();
        let is_counted = !client.votes.is_empty() && !self.options.hides_deadlines;
        let detail = match (client.deadline.filter(|_| is_counted), client.value_read, watch) {
            (Some(until), ..) => {
                return self.shape_or_nothing(|shapes| (shapes.validity)(self, client, until));
            }
            _ if let Some(node) = self.last_silent_node(client) => format!("from {node}"),
            (_, None, None) if self.tiers.algorithm.steps.is_empty() && client.loss.is_none() => {
                return current_step(client);
            }
            _ if client.condition.is_down && (has_pings || !self.run.cut_off.is_empty()) => {
                if has_pings { "sends no pings" } else { "sends nothing" }.into()
            }
            _ if !client.tasks.is_empty() || client.condition.is_down => {
                return current_step(client);
            }
            _ if let Some((at, how)) = client.loss => {
                let since = match self.now.since(at) {
                    Micros::ZERO => " just now".into(),
                    span => format!(" {} ago", seconds(span)),
                };
                let since = words("if-wide", &since);
                return tag("p", "detail is-loss", [sentence("", how), since]);
            }
            _ if matches!(client.belief, Belief::Suspended | Belief::Lost) => String::new(),
            _ if client.has_released && client.step.as_deref() == Some("release") => String::new(),
            (_, Some(value), _) => {
                let value = pictured_value(self.run, CellId(0), value, self.now);
                format!("has read {value}")
            }
            _ if let Some(step) = step.filter(|step| !step.detail_on_card.is_empty()) => {
                step.detail_on_card.into()
            }
            (.., Some(watch)) if client.belief == Belief::Waits => {
                // A line must not break at the hyphen of a name.
                let (verb, name) = watch.split_at(watch.find(' ').map_or(0, |end| end + 1));
                return tag("p", "detail", [words("", verb), words("unbroken", name)]);
            }
            _ if client.belief == Belief::Waits => self.awaited(client),
            // Beside a lock's countdown, a newcomer takes the step's length for another one.
            _ if let Some((verb, _)) =
                client.timed_step.filter(|_| self.options.hides_commands) =>
            {
                verb.into()
            }
            _ if let Some((verb, span)) = client.timed_step => {
                format!("{verb} for {}", span_words(span).replace(' ', "\u{a0}"))
            }
            _ => return current_step(client),
        };
        tag("p", "detail", [sentence("", &detail)])
    }

    /// `added row 1 to orders`, if the client has committed a new row.
    fn inserted_row(&self, client: ProcId) -> Option<String> {
        let server = self.scene.servers.first()?;
        let row = server
            .insides
            .rows
            .iter()
            .rfind(|row| row.writer == Some(client) && row.before.is_none())?;
        Some(format!("added row {} to {}", row.id, server.tables.get(row.table?)?.name))
    }

    /// Completes the state “Waits”. A note such as “no longer queued” means that no turn may come.
    fn awaited(&self, client: &Client) -> String {
        let only_waits =
            client.votes.is_empty() && client.attempt == Attempt::Current && !client.is_woken;
        let is_in_line = client.condition.notes.is_empty() && !self.is_first_in_line(client);
        when(only_waits && is_in_line, "for its turn").into()
    }

    /// Whether a client's entry has the lock, which the client has yet to find out.
    fn is_first_in_line(&self, client: &Client) -> bool {
        let queues = self.scene.servers.iter().flat_map(|server| &server.queues);
        let mut entries = queues.flat_map(|(_, queue)| queue);
        entries.any(|entry| entry.client == client.node && entry.holds && !entry.is_old)
    }

    /// The one node that a client with a quorum still waits for.
    fn last_silent_node(&self, client: &Client) -> Option<&str> {
        let has_quorum = yes_votes(client) > client.votes.len() / 2;
        if client.belief != Belief::Waits || client.attempt != Attempt::Current || !has_quorum {
            return None;
        }
        let names = self.run.names();
        let mut silent =
            names.of_kind(NodeKind::Service).zip(&client.votes).filter(|(_, vote)| vote.is_none());
        let (node, _) = silent.next()?;
        silent.next().is_none().then(|| names.node(node).label.as_str())
    }

    /// The time that a client gives itself, and the sum that it began with, as in the diagram.
    pub fn validity(&self, until: Micros, terms: Option<[Micros; 3]>) -> Element {
        let span = terms.map_or(Micros::ZERO, |[ttl, ..]| ttl);
        // Other countdowns round up. That would promise time that the client does not have.
        let left = Micros(until.since(self.now).0 / TENTH * TENTH);
        let timer = Timer { until: Some(self.now.plus(left)), span };
        let [_, bar] = self.countdown(Some(timer), "");
        if until <= self.now {
            return tag("p", "detail validity", [words("countdown", "no time left"), bar]);
        }
        let time = tag(
            "span",
            "countdown",
            [words("countdown-name", "valid for "), words("", &seconds(left))],
        );
        let sum = terms.filter(|_| !self.options.hides_sums).map(|terms| {
            let [ttl, spent, drift] = terms.map(|term| span_words(term).replace(' ', "\u{a0}"));
            words("validity-sum", &format!(" of {ttl} − {spent} spent − {drift} drift"))
        });
        tag("p", "detail validity", [time, bar]).holding(sum)
    }

    fn dot(&self, client: &Client) -> Element {
        let node = client.node;
        let class = format!("node client-dot {}", self.client_class(client));
        let state = [vec![self.thought(client)], self.faults(node, &client.condition)].concat();
        let state = aloud(&state.join(", ")).with("id", format!("node-{}", node.0));
        let (press, label) =
            (press(self.run, node, &client.condition), &self.run.names().node(node).label);
        let dot = match client.belief {
            Belief::Done => aloud(label),
            _ => self.node_button("", (node, label), &press, Vec::new()),
        };
        tag("li", &class, [dot, state])
    }
}

fn yes_votes(client: &Client) -> usize {
    client.votes.iter().filter(|vote| **vote == Some(true)).count()
}

/// The current step of the main program, and that of each further task.
fn current_step(client: &Client) -> Element {
    let current = client.step.as_ref().map(|step| {
        let step = match &client.named_step {
            Some(name) => sentence_with_code(name),
            None => words("", &beginning(step)),
        };
        tag("li", "is-current", [aloud("Current step: "), step])
    });
    let is_long = client.named_step.as_ref().is_some_and(|name| name.len() > STEP_LETTERS);
    let tasks = client.tasks.iter().take(TASKS);
    let tasks = tasks.map(|task| tag("li", "is-task", [nothing(), words("", task)]));
    tag(
        "ol",
        &["detail client-steps ", when(is_long, "is-long")].concat(),
        current.into_iter().chain(tasks),
    )
}

/// `UPDATE seats …` for a long statement.
fn beginning(step: &str) -> String {
    match step.match_indices(' ').nth(1) {
        Some((end, _)) if step.len() > STEP_LETTERS => format!("{} …", &step[..end]),
        _ => step.into(),
    }
}
