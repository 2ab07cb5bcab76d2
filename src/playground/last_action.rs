//! Finds what the learner has done last.
//!
//! It is derived from the edits and the undo history, so it stays right after *Undo*, after a step
//! back, and for whoever opens a link.

use lockscope_cluster::{Moment, fix, short_name};
use lockscope_core::internal::Check;
use lockscope_core::run::{Edit, NodeKind, Run, parse_edit};
use lockscope_core::sim::{EventId, Micros, What};
use lockscope_narrate as narrate;
use lockscope_state::{State, own_edits};

use crate::tab;

/// Something that the learner has done.
#[derive(Clone, Debug)]
pub(crate) struct LastAction {
    /// `You paused A.`
    pub words: String,
    /// The first event that can be its outcome.
    pub since: u32,
    /// It begins or ends a fault, so the cluster may have a remark on it.
    pub is_fault: bool,
    at: Micros,
    /// It is what *Undo* would take back.
    is_newest: bool,
}

/// The latest action up to the playhead.
pub(crate) fn last_action(state: &State) -> Option<LastAction> {
    let mut actions = joins(state);
    actions.extend(faults(state));
    actions.retain(|action| action.at <= state.head.at);
    let timed = actions.into_iter().max_by_key(|action| (action.is_newest, action.at));
    // A setting holds for the whole run, so it is in force wherever the playhead stands.
    let Some(words) = changed_setting(state) else { return timed };
    let (since, at) = timed.map_or((0, Micros::ZERO), |timed| (timed.since, timed.at));
    Some(LastAction { words, since, is_fault: false, at, is_newest: true })
}

/// The beginning and the end of each fault that is not the scenario's own.
fn faults(state: &State) -> Vec<LastAction> {
    let (run, cluster) = (&*state.show.run, state.show.cluster());
    let (planned, mut actions) = (own_edits(&state.lesson, state.variant), Vec::new());
    let before = state.editing.past.last().map(|snapshot| &snapshot.run_key.edits);
    let first_words = |text: &str| Vec::from_iter(text.split(' ').take(4).map(String::from));
    for (index, (text, edit)) in state.edits.iter().zip(&run.compiled.edits).enumerate() {
        // The learner may have dragged the length of a scenario's fault.
        let is_planned = planned.iter().any(|own| first_words(own) == first_words(text));
        let Some(began) = run.edit_events[index].filter(|_| !is_planned) else { continue };
        let Some(fault) = cluster.fault_words(index) else { continue };
        // The fault of a message counts from its sending, where the learner has aimed it.
        let event = run.record.event(began).message().map_or(began, |id| run.record.sending(id));
        let is_newest = before.is_some_and(|before| !before.contains(text));
        if Some(event.0) <= state.head.event {
            let (words, at) = (fault.by_learner(), run.record.event(event).at);
            // If the last press has only ended this fault, its beginning is an old action.
            let is_same = |old: &String| first_words(old) == first_words(text);
            let is_newest = is_newest && !before.is_some_and(|before| before.iter().any(is_same));
            actions.push(LastAction { words, since: event.0, is_fault: true, at, is_newest });
        }
        let end = end_of(run, edit, began)
            .filter(|(_, since, _)| edit.fault.word == "delay" || Some(*since) <= state.head.event);
        if let Some((verb, since, at)) = end {
            let words = format!("You {verb} {}.", fault.object);
            actions.push(LastAction { words, since, is_fault: true, at, is_newest });
        }
    }
    actions
}

/// The verb, the event and the time of the press that has ended a pause or a delay.
fn end_of(run: &Run, edit: &Edit, began: EventId) -> Option<(&'static str, u32, Micros)> {
    let (start, lasts) = (run.record.event(began), edit.lasts?);
    let at = start.at.plus(lasts);
    match edit.fault.word {
        _ if lasts >= run.compiled.plan.until => None,
        "delay" => Some(("delivered", Moment::at(run, at).event?, at)),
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

/// The start of each client that the learner has added.
fn joins(state: &State) -> Vec<LastAction> {
    let (run, name) = (&*state.show.run, &state.lesson.variants[state.variant].name);
    let starts = Vec::from_iter(tab::joins(name).filter_map(Micros::parse));
    let clients = Vec::from_iter(run.names().of_kind(NodeKind::Client));
    let before = state.editing.past.last().map(|snapshot| &snapshot.run_key.variant);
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

/// The words for the switch or the TTL, if the last press has changed only that.
fn changed_setting(state: &State) -> Option<String> {
    let before = &state.editing.past.last()?.run_key;
    let added = state.edits.iter().filter(|text| !before.edits.contains(text));
    let removed = before.edits.iter().filter(|text| !state.edits.contains(text));
    let is_check = |text: &String| Some(parse_edit(text, &[]).ok()?.setting()?.0 == Check::KEY);
    let changes = Option::<Vec<bool>>::from_iter(added.chain(removed).map(is_check))?;
    let is_same_variant = before.variant == state.lesson.variants[state.variant].name;
    if *changes.first().filter(|_| is_same_variant)? {
        let is_on = state.show.run.check_at(state.head.at) != Check::None;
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
