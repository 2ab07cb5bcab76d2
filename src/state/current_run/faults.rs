//! Faults that the learner injects, and their conversion to edits.

use lockscope_core::judge::IntervalKind;
use lockscope_core::run::{
    Edit, EditArgument, EditTarget, FaultSpec, MenuButton, MenuSlot, NodeKind, Ways, When,
};
use lockscope_core::sim::{EventId, Micros, ProcId, Ratio, sort_by_key};
use lockscope_narrate as narrate;

use super::shown_run::{parsed_edit, simulated};
use crate::stage::Playhead;
use crate::{State, strings};

/// The program instructions that can trigger a pause from the fault menu.
pub const OCCASIONS: [&str; 8] =
    ["write", "read", "acquire", "enter", "list", "watch", "await", "release"];

/// The length of the suggested pause, unless the TTL needs a longer one.
const SUGGESTED_PAUSE: Micros = Micros::from_secs(12);
/// By how much the suggested pause outlasts the TTL at least.
const PAST_TTL: Micros = Micros::from_secs(2);
/// How long a client has held the lock at a proposed start time, so that its first read is over.
const INTO_SECTION: Micros = Micros::from_millis(500);
/// The number of events that the page simulates to find a suggestion, while the learner waits.
const SUGGESTION_BUDGET: usize = 20_000;

/// A click in the fault menu, with the values of the menu's fields.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Injection {
    /// The row of the fault table.
    pub fault: &'static FaultSpec,
    /// The button of that row.
    pub button: &'static MenuButton,
    /// The chosen node.
    pub node: ProcId,
    /// The value of the field beside the button.
    pub choice: MenuChoice,
    /// The typed duration.
    pub span: Micros,
    /// The start time, unless the fault starts at the playhead.
    pub at: Option<Micros>,
}

/// The value of the field that belongs to a [`MenuSlot`].
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum MenuChoice {
    /// The slot has no field.
    None,
    /// A word of the client's program.
    Instruction(&'static str),
    /// The name of a task.
    Task(String),
    /// A clock rate.
    Rate(Ratio),
    /// The other end of a link or message.
    Peer(ProcId),
    /// The two sides of a partition.
    Sides(Vec<ProcId>, Vec<ProcId>),
}

impl State {
    /// Whether the lesson offers this kind of fault. A lesson that lists none offers all.
    pub fn offers(&self, fault: &str) -> bool {
        let faults = &self.lesson().faults;
        faults.is_empty() || faults.iter().any(|f| f == fault)
    }

    /// A fault that takes effect in this run, as an edit and in words. One that does harm comes
    /// first. A task gets none, because it could be the solution.
    pub fn suggested_fault(&self) -> Option<(String, String)> {
        if self.story.level().is_some() {
            return None;
        }
        let tries = 1 + SUGGESTION_BUDGET / self.show().run.record.events.len().max(1);
        let new = self.fault_candidates().into_iter().filter(|edit| !self.edits().contains(edit));
        let mut harmless = None;
        for text in new.take(tries) {
            let edits = [self.edits(), std::slice::from_ref(&text)].concat();
            let Ok(run) = simulated(self.lesson(), self.variant(), &edits) else { continue };
            let (edit, earlier) = run.compiled.edits.split_last()?;
            let repeats = earlier.iter().any(|e| e.target == edit.target && e.when == edit.when);
            if !edit.fault.is_fault || repeats || run.unused_edits.contains(&earlier.len()) {
                continue;
            }
            let words = self.suggestion_in_words(edit);
            if run.judgement.verdict.harmed() {
                return Some((text, words));
            }
            harmless = harmless.or(Some((text, words)));
        }
        harmless
    }

    /// A suggested fault with another length, if it has one.
    pub fn suggestion_lasting(&self, edit: &str, span: Micros) -> Option<(String, String)> {
        let mut edit = parsed_edit(self.show().run.names(), edit)?;
        *edit.lasts.as_mut()? = span;
        Some((edit.to_string(), self.suggestion_in_words(&edit)))
    }

    fn suggestion_in_words(&self, edit: &Edit) -> String {
        let names = self.show().run.names();
        match (edit.fault.word, &edit.target, &edit.when) {
            ("pause", EditTarget::Node(_), When::Before(word, 1)) => {
                narrate::edit_text(names, edit, &strings::pause_before(word))
            }
            _ => narrate::edit_sentence(names, edit),
        }
    }

    /// Pauses that outlast the TTL, then the edits of the lesson's runs.
    fn fault_candidates(&self) -> Vec<String> {
        let names = self.show().run.names();
        let span = self.ttl().map_or(Micros::ZERO, |ttl| ttl.1).plus(PAST_TTL).max(SUGGESTED_PAUSE);
        let mut edits = Vec::new();
        for word in ["write", "release"].into_iter().filter(|_| self.offers("pause")) {
            for client in names.of_kind(NodeKind::Client).take(2) {
                edits.push(format!("pause {} before {word}#1 for {span}", names.node(client).id));
            }
        }
        for variant in &self.lesson().variants {
            edits.extend(variant.edits.iter().map(|edit| edit.text.clone()));
        }
        edits
    }

    /// The injection time, normally the playhead's. If an event happened exactly then, the fault
    /// comes just after it to preserve the past.
    pub fn moment(&self) -> Micros {
        lockscope_cluster::hand::just_after(&self.show().run, self.head().moment())
    }

    /// A start time for a fault, if the node has nothing left to do at the playhead. It is soon after
    /// the node first has a lock. For a server, any client's lock counts.
    pub fn earlier_moment(&self, node: ProcId) -> Option<Micros> {
        // A client that waits to be woken has no later events, but it has more to do.
        if !lockscope_cluster::hand::open_pauses(&self.show().run).is_empty() {
            return None;
        }
        let (run, world) = (&self.show().run, self.show().world(self.head()));
        let is_over = world.has_ended(node) || self.head().event == self.show().last();
        // A restart takes effect even at the end.
        if !is_over || world.is_down(node) {
            return None;
        }
        let is_server = run.names().node(node).kind != NodeKind::Client;
        let mut beliefs = run.judgement.intervals.iter().filter(|i| i.kind == IntervalKind::Belief);
        let held = beliefs.find(|i| is_server || i.client == node);
        let at = held.map(|i| i.from.plus(INTO_SECTION.min(Micros(i.to.since(i.from).0 / 2))));
        Some(self.seen_from(self.show().head_at(at.unwrap_or_default())).moment())
    }

    /// The state that a fault meets if it starts at `at`, or else at the playhead.
    pub fn before_fault(&self, at: Option<Micros>) -> State {
        let head = at.map_or(self.head(), |at| {
            let earlier = self.show().run.record.events.partition_point(|e| e.at < at) as u32;
            Playhead { event: earlier.checked_sub(1), at }
        });
        self.seen_from(head)
    }

    /// The ordinal of the client's next execution of an instruction, if this run has one.
    pub fn next_time(&self, client: ProcId, word: &str) -> Option<u32> {
        let coming = self.show().run.compiled.coming_words(client, EventId(self.next_event()));
        coming.iter().find(|next| next.0 == word).map(|next| next.1)
    }

    /// The words before which the client can still be paused, [`OCCASIONS`] first. A pause before a
    /// wait is like one before the next word.
    pub fn occasions(&self, client: ProcId) -> Vec<&'static str> {
        let coming = self.show().run.compiled.coming_words(client, EventId(self.next_event()));
        let mut words = Vec::from_iter(coming.iter().map(|next| next.0));
        words.retain(|word| !["work", "sleep"].contains(word));
        sort_by_key(&mut words, |word| OCCASIONS.iter().take_while(|usual| *usual != word).count());
        words
    }

    /// The ordinal of the next message from one node to another, if this run has one.
    pub fn next_message(&self, from: ProcId, to: ProcId) -> Option<u32> {
        let messages = self.show().run.record.messages.iter();
        let mut later = messages
            .filter(|m| (m.from, m.to) == (from, to) && m.copy_of.is_none())
            .filter(|m| m.sent.0 >= self.next_event());
        later.next().map(|m| m.number)
    }

    /// The edit that injects a fault.
    pub(super) fn edit_for(&self, injection: &Injection) -> Edit {
        let &Injection { fault, button, node, ref choice, span, at } = injection;
        let then = self.before_fault(at);
        let id = |node: &ProcId| self.show().run.names().node(*node).id.clone();
        let ids = |side: &[ProcId]| side.iter().map(id).collect();
        let me = id(&node);
        let target = match (choice, button.slot) {
            (MenuChoice::Task(task), _) => EditTarget::Task(me, task.replace(' ', "-")),
            (MenuChoice::Peer(to), MenuSlot::Message) => {
                EditTarget::Message(me, id(to), then.next_message(node, *to).unwrap_or(1))
            }
            (MenuChoice::Peer(to), MenuSlot::OneWay) => EditTarget::Links(Ways::OneWay(me, id(to))),
            (MenuChoice::Peer(to), _) => EditTarget::Links(Ways::Between(me, id(to))),
            (MenuChoice::Sides(a, b), _) => EditTarget::Links(Ways::Groups(ids(a), ids(b))),
            _ => EditTarget::Node(me),
        };
        let step = i64::try_from(span.0).unwrap_or(i64::MAX);
        let argument = match (choice, button.slot) {
            (MenuChoice::Rate(rate), _) => EditArgument::Rate(*rate),
            (_, MenuSlot::ClockForward) => EditArgument::Step(step),
            (_, MenuSlot::ClockBack) => EditArgument::Step(-step),
            _ => EditArgument::None,
        };
        let when = match choice {
            MenuChoice::Instruction(word) => {
                When::Before((*word).into(), then.next_time(node, word).unwrap_or(1))
            }
            _ if fault.form.names_message() => When::Untimed,
            _ => When::At(at.unwrap_or_else(|| self.moment())),
        };
        Edit { fault, target, argument, when, lasts: fault.form.duration_word().map(|_| span) }
    }

    /// All nodes with their index.
    pub fn nodes(&self) -> Vec<(ProcId, String, NodeKind)> {
        let nodes = self.show().run.names().nodes.iter().enumerate();
        nodes.map(|(i, n)| (ProcId(i as u16), n.label.clone(), n.kind)).collect()
    }
}
