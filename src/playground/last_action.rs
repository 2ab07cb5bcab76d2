//! Finds the learner's most recent action, for the caption of free play.
//!
//! The action is derived from the edits and the undo history, so it is still correct after *Undo*,
//! after a step back, and when the run is opened from a link.

use lockscope_cluster::{Moment, fix, short_name};
use lockscope_core::run::{Edit, NodeKind, Run, parse_edit};
use lockscope_core::sim::{EventId, Micros, What};
use lockscope_core::systems::Check;
use lockscope_narrate as narrate;
use lockscope_state::{State, own_edits};

use crate::tab;

/// A message that nothing holds up arrives within this time.
const PROMPT: Micros = Micros::from_millis(500);

/// Something that the learner has done.
#[derive(Clone, Debug)]
pub(crate) struct LastAction {
    /// The action as a sentence, such as `You paused A.`
    pub words: String,
    /// The index of the first event that could be a consequence of the action. 0 for a setting.
    pub since: u32,
    /// Whether the action starts or ends a fault, which the caption may then explain.
    pub is_fault: bool,
    at: Micros,
    /// Whether this is the action that *Undo* would revert.
    is_newest: bool,
}

/// The learner's last action at or before the playhead. The action that *Undo* would revert takes
/// precedence over one that is later in simulated time.
pub(crate) fn last_action(state: &State) -> Option<LastAction> {
    // A setting applies to the whole run, so it counts at any position of the playhead, and any
    // event can be its consequence.
    if let Some(words) = changed_setting(state) {
        let at = Micros::ZERO;
        return Some(LastAction { words, since: 0, is_fault: false, at, is_newest: true });
    }
    let mut actions = joins(state);
    actions.extend(faults(state));
    actions.retain(|action| action.at <= state.head().at);
    actions.into_iter().max_by_key(|action| (action.is_newest, action.at))
}

/// One action for the start and one for the end of each fault that the learner added.
fn faults(state: &State) -> Vec<LastAction> {
    let (run, cluster) = (&*state.show().run, state.show().cluster());
    let (planned, mut actions) = (own_edits(state.lesson(), state.variant()), Vec::new());
    let before = state.current.undo().past().last().map(|snapshot| &snapshot.run_key.edits);
    for (index, (text, edit)) in state.edits().iter().zip(&run.compiled.edits).enumerate() {
        // The learner may have dragged the length of a scenario's fault.
        let is_planned =
            planned.iter().any(|scripted| without_length(scripted) == without_length(text));
        let Some(began) = run.edit_events[index].filter(|_| !is_planned) else { continue };
        let Some(fault) = cluster.fault_words(index) else { continue };
        // A fault on a message is dated to when the message was sent, which is where the learner
        // placed it.
        let event = run.record.event(began).message().map_or(began, |id| run.record.sending(id));
        let is_newest = before.is_some_and(|before| !before.contains(text));
        // If the last action only ended this fault, then starting it was an earlier action.
        let is_same = |old: &String| without_length(old) == without_length(text);
        let has_just_begun = is_newest && !before.is_some_and(|before| before.iter().any(is_same));
        if Some(event.0) <= state.head().event {
            let (mut words, at) = (fault.by_learner(), run.record.event(event).at);
            // A pause that is tried on another lock comes with its length, so nobody has ended it.
            let length = edit.lasts.filter(|length| *length < run.compiled.plan.until);
            let length = length.filter(|_| has_just_begun && edit.is_stop());
            if let Some(length) = length {
                words = format!("You paused {} for {}.", fault.object, narrate::span(length));
            }
            let is_newest = has_just_begun;
            // What a pause has interrupted is no longer true once the client has woken.
            let is_fault = length.is_none_or(|length| state.head().at < at.plus(length));
            actions.push(LastAction { words, since: event.0, is_fault, at, is_newest });
            if length.is_some() {
                continue;
            }
        }
        let end = end_of(run, edit, began).filter(|(_, since, _)| {
            edit.fault.word == "delay" || Some(*since) <= state.head().event
        });
        if let Some((verb, since, at)) = end {
            let words = format!("You {verb} {}.", fault.object);
            actions.push(LastAction { words, since, is_fault: true, at, is_newest });
        }
    }
    actions
}

/// An edit's text up to its length, which identifies a fault even after that length has changed.
fn without_length(edit: &str) -> &str {
    edit.split_once(" for ").or(edit.split_once(" by ")).map_or(edit, |(start, _)| start)
}

/// How a pause or delay ended: the verb for the caption ("woke" or "delivered"), the event's index
/// and the time. `None` for other faults, and for one that is still open-ended.
fn end_of(run: &Run, edit: &Edit, began: EventId) -> Option<(&'static str, u32, Micros)> {
    let (start, lasts) = (run.record.event(began), edit.lasts?);
    let at = start.at.plus(lasts);
    match edit.fault.word {
        _ if lasts >= run.compiled.plan.until => None,
        "delay" => {
            // A cut, or an older message on its connection, may still keep it from arriving.
            let arrival = run.record.message(start.message()?).delivered;
            let arrives = arrival.is_some_and(|id| run.record.event(id).at.since(at) < PROMPT);
            let verb = if arrives { "delivered" } else { "stopped delaying" };
            Some((verb, Moment::at(run, at).event?, at))
        }
        "pause" => {
            let mut later = (began.0..).zip(&run.record.events[began.0 as usize..]);
            let (resume, _) = later.find(|(_, event)| {
                matches!(event.what, What::Resume) && (event.node, event.at) == (start.node, at)
            })?;
            Some(("woke", resume, at))
        }
        _ => None,
    }
}

/// One action for each client that the learner added, dated to the client's start.
fn joins(state: &State) -> Vec<LastAction> {
    let (run, name) = (&*state.show().run, &state.lesson().variants[state.variant()].name);
    let starts = Vec::from_iter(tab::joins(name).filter_map(Micros::parse));
    let clients = Vec::from_iter(run.names().of_kind(NodeKind::Client));
    let before = state.current.undo().past().last().map(|snapshot| &snapshot.run_key.variant);
    let added = clients[clients.len().saturating_sub(starts.len())..].iter().zip(starts);
    let join = |(client, at)| LastAction {
        words: format!("You added client {}.", short_name(run, client)),
        since: run.record.events.partition_point(|event| event.at < at) as u32,
        is_fault: false,
        at,
        is_newest: before.is_some_and(|before| before != name),
    };
    added.map(|(client, at)| join((*client, at))).collect()
}

/// Describes the last action if it toggled *Reject stale writes* or changed the TTL, as in
/// `You set the TTL to 5 s.`
fn changed_setting(state: &State) -> Option<String> {
    let before = &state.current.undo().past().last()?.run_key;
    let added = state.edits().iter().filter(|text| !before.edits.contains(text));
    let removed = before.edits.iter().filter(|text| !state.edits().contains(text));
    let is_check = |text: &String| Some(parse_edit(text, &[]).ok()?.setting()?.0 == Check::KEY);
    let changes = Option::<Vec<bool>>::from_iter(added.chain(removed).map(is_check))?;
    let is_same_variant = before.variant == state.lesson().variants[state.variant()].name;
    if *changes.first().filter(|_| is_same_variant)? {
        let is_on = state.show().run.check_at(state.head().at) != Check::None;
        return Some(format!(
            "You switched {} “{}”.",
            if is_on { "on" } else { "off" },
            fix::TITLE
        ));
    }
    let (key, length) = state.ttl()?;
    let name = if key.ends_with(".ttl") { "TTL" } else { "session timeout" };
    Some(format!("You set the {name} to {}.", narrate::span(length)))
}
