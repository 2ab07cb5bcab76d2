//! What has come of the last fault, if that is neither harm nor a rejection.

use lockscope_core::judge::{Grant, Testimony};
use lockscope_core::run::{Edit, Run};
use lockscope_core::sim::{EventId, Micros};
use lockscope_narrate::account::Moment;
use lockscope_narrate::{self as narrate, Tone};

use crate::caption::{Caption, is_replaced, restates_a_fault};
use crate::hand;
use crate::remarks::Remark;
use crate::remarks::fault_words::only_sets_the_scene;

/// The moment at which an experiment has its answer.
#[derive(Clone, Debug)]
pub struct Conclusion {
    /// Time stops here.
    pub event: u32,
    /// Says that the fault was harmless. A surprise has its remark instead.
    pub caption: Option<Caption>,
}

/// The first surprise after the last fault, or else the write that shows that all goes on.
pub(crate) fn conclusion(run: &Run, remarks: &[Remark], outcomes: &[u32]) -> Option<Conclusion> {
    let (fault, began) = last_fault(run)?;
    let since = hand::last_change(run);
    let time = |event| run.record.event(EventId(event)).at;
    let end_of_instant = |event| Moment::at(run, time(event)).event;
    let later = remarks.iter().filter(|remark| remark.event >= began.0);
    if let Some(surprise) =
        later.clone().find(|remark| remark.is_surprise && time(remark.event) >= since)
    {
        return Some(Conclusion { event: end_of_instant(surprise.event)?, caption: None });
    }
    // The player has stops of its own for these.
    if hand::open_edits(run).next().is_some() || outcomes.last() >= Some(&began.0) {
        return None;
    }
    let write = later
        .clone()
        .find(|remark| time(remark.event) >= since && is_write_after(run, remark.event, began))?;
    let event = end_of_instant(write.event)?;
    let reason = later.rev().find(|remark| !remark.is_routine && remark.event <= event)?;
    let text = match restates_a_fault(run, reason) {
        _ if is_replaced(run, reason.event, event as usize + 1) => String::new(),
        true => reason.text.clone(),
        false => format!("{} {}", reason.title, reason.text).trim_end().into(),
    };
    let title = format!("The {} has done no harm so far.", noun(run, fault, began));
    Some(Conclusion { event, caption: Some(Caption { tone: Tone::Calm, title, text }) })
}

/// The fault that has begun or ended last, with its first event.
fn last_fault(run: &Run) -> Option<(&Edit, EventId)> {
    let edits = run.compiled.edits.iter().enumerate();
    let faults = edits.filter(|(_, edit)| edit.fault.is_fault && !only_sets_the_scene(run, edit));
    let (index, fault) =
        faults.max_by_key(|(index, _)| (hand::change_of(run, *index), run.edit_events[*index]))?;
    Some((fault, run.edit_events[index]?))
}

/// Whether an event is an accepted write that the fault could have affected: the fault has hit its
/// writer, or the write rests on no earlier grant. A bystander that already had the lock says
/// nothing about the fault.
fn is_write_after(run: &Run, event: u32, fault: EventId) -> bool {
    let Some(Testimony::Accept(write, ..)) = run.record.event(EventId(event)).note() else {
        return false;
    };
    let (writer, struck) = (write.section.client, run.record.event(fault));
    let message = struck.message().map(|id| run.record.message(id));
    writer == struck.node
        || message.is_some_and(|message| [message.from, message.to].contains(&writer))
        || write.grant.is_none_or(|grant| grant > Grant(fault))
}

/// A fault's name in a sentence, such as `pause of 3 s` or `lost message`. The sentence before it
/// may be about another node, so a crash has its node's name.
fn noun(run: &Run, fault: &Edit, began: EventId) -> String {
    match (fault.fault.word, fault.lasts) {
        ("pause" | "delay", Some(lasts)) => {
            let rounded = Micros(lasts.0.next_multiple_of(10_000));
            format!("{} of {}", fault.fault.word, narrate::span(rounded))
        }
        ("drop", _) => "lost message".into(),
        ("kill" | "power-off", _) => {
            format!("crash of {}", narrate::name_in_sentence(run, run.record.event(began).node))
        }
        ("cut", _) => "partition".into(),
        ("clock", _) => "clock jump".into(),
        _ => "fault".into(),
    }
}
