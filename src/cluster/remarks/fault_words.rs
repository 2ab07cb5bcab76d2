//! Describes a fault with the same verb as the button that causes it.

use lockscope_core::run::{Edit, EditTarget, Run};
use lockscope_core::sim::{EventId, Micros, MsgId, ProcId};
use lockscope_diagram::message_words;
use lockscope_narrate::account::{Account, Moment};
use lockscope_narrate::{self as narrate, name_in_sentence};

use super::words::{capital, listed};
use crate::tiers::Tiers;

/// A verb in the past tense and its object, such as `cut off` and `A and B`.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct FaultWords {
    /// The verb. It is also used as the past participle: `You paused A`, `A was paused`.
    pub verb: &'static str,
    /// The node, link or message.
    pub object: String,
    is_plural: bool,
}

impl FaultWords {
    fn new(verb: &'static str, object: String) -> FaultWords {
        FaultWords { verb, object, is_plural: false }
    }

    /// A sentence addressed to the learner, such as `You cut off A.`
    pub fn by_learner(&self) -> String {
        match self.verb {
            LOST => format!("You made the network lose {}.", self.object),
            verb => format!("You {verb} {}.", self.object),
        }
    }

    /// A sentence in the passive voice, such as `A was cut off.`
    pub(crate) fn passive(&self) -> String {
        let was = if self.is_plural { "were" } else { "was" };
        capital(&format!("{} {was} {}.", self.object, self.verb))
    }
}

const LOST: &str = "lost";

/// Describes the edit with this index. `None` if it never took effect, if no button causes that
/// kind of fault, or if it only places a new client in a partition.
pub(crate) fn of_edit(run: &Run, tiers: &Tiers, index: usize) -> Option<FaultWords> {
    let (edit, began) = (&run.compiled.edits[index], run.edit_events[index]?);
    let node = || Some(name_in_sentence(run, run.names().find(edit.target.node())?));
    let message = || Some(message_name(run, run.record.event(began).message()?));
    // A crash with an immediate restart is two consecutive edits with the same target and time.
    let is_reboot = || {
        let before = index.checked_sub(1).map(|before| &run.compiled.edits[before]);
        before.is_some_and(|before| (&before.target, before.at()) == (&edit.target, edit.at()))
    };
    Some(match edit.fault.word {
        _ if places_a_new_client(run, edit) => return None,
        "pause" => FaultWords::new("paused", node()?),
        "kill" | "power-off" => FaultWords::new("crashed", node()?),
        "restart" if is_reboot() => FaultWords::new("crashed and restarted", node()?),
        "restart" => FaultWords::new("restarted", node()?),
        "clock" => FaultWords::new("jumped", format!("{}’s clock", node()?)),
        "delay" => FaultWords::new("held back", message()?),
        "drop" => FaultWords::new(LOST, message()?),
        "cut" | "heal" => of_links(run, tiers, edit, began)?,
        _ => return None,
    })
}

/// Whether an edit is setup rather than a fault to report: it only varies a message's latency, or
/// puts a newly started client on one side of a partition.
pub(crate) fn only_sets_the_scene(run: &Run, edit: &Edit) -> bool {
    narrate::is_latency(run, edit) || places_a_new_client(run, edit)
}

fn places_a_new_client(run: &Run, edit: &Edit) -> bool {
    let EditTarget::Links(ways) = &edit.target else { return false };
    let joiner = ways.pairs().first().and_then(|(one, _)| run.compiled.scenario.clients.get(*one));
    let start = joiner.and_then(|client| Micros::parse(client.start.as_ref()?));
    // Without a partition to join, it is the learner who has cut the new client off.
    let mut earlier = run.compiled.edits.iter().take_while(|other| !std::ptr::eq(*other, edit));
    let is_cut = |edit: &Edit| edit.fault.word == "cut";
    is_cut(edit) && start.is_some() && start == edit.at() && earlier.any(is_cut)
}

/// Describes a `cut` or `heal` edit. A single link is named by its two ends, and a partition by its
/// smaller side.
fn of_links(run: &Run, tiers: &Tiers, edit: &Edit, began: EventId) -> Option<FaultWords> {
    let EditTarget::Links(ways) = &edit.target else { return None };
    let find = |(one, other)| Some((run.names().find(one)?, run.names().find(other)?));
    let pairs = Vec::from_iter(ways.pairs().into_iter().filter_map(find));
    let (one, other) = *pairs.first()?;
    let near = Vec::from_iter(pairs.iter().filter(|pair| pair.1 == other).map(|pair| pair.0));
    let far = Vec::from_iter(pairs.iter().filter(|pair| pair.0 == one).map(|pair| pair.1));
    let [near, far] = [near, far].map(|side| places(run, tiers, &side));
    let is_cut = edit.fault.word == "cut";
    if let ([one], [other]) = (&near[..], &far[..]) {
        let verb = if is_cut { "cut" } else { "healed" };
        return Some(FaultWords::new(verb, format!("the link between {one} and {other}")));
    }
    let smaller = if near.len() <= far.len() { near } else { far };
    let afterwards = || Account::at(run, Moment::at(run, run.record.event(began).at));
    Some(if is_cut {
        FaultWords { verb: "cut off", object: listed(&smaller), is_plural: smaller.len() > 1 }
    } else if afterwards().has_cuts() {
        let object = format!("the links of {}", listed(&smaller));
        FaultWords { verb: "healed", object, is_plural: true }
    } else {
        FaultWords::new("healed", "the partition".into())
    })
}

/// The names of these nodes. If they include a whole server group, the group is named once instead.
fn places(run: &Run, tiers: &Tiers, nodes: &[ProcId]) -> Vec<String> {
    let has_group = tiers.group.iter().all(|member| nodes.contains(member));
    let mut names = Vec::from_iter(nodes.iter().map(|node| match has_group {
        true if tiers.group.contains(node) => tiers.name(run, *node),
        _ => name_in_sentence(run, *node),
    }));
    names.dedup();
    names
}

/// Names a message, as in `A’s write to the storage` or `a message from Redis 1 to A`.
fn message_name(run: &Run, id: MsgId) -> String {
    let message = run.record.message(id);
    let [from, to] = [message.from, message.to].map(|node| name_in_sentence(run, node));
    if run.compiled.scenario.clients.contains_key(&run.names().node(message.from).id) {
        let call = message_words(run, id).0;
        return format!("{from}’s {} to {to}", call.split(' ').next().unwrap_or_default());
    }
    format!("a message from {from} to {to}")
}
