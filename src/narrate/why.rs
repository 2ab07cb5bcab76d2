//! The answer to "Why?": the causes of an event, as a short list.

use lockscope_core::run::{Run, why as causes};
use lockscope_core::sim::EventId;

use super::format::moment;
use super::sentence::sentence;
use super::why_not::{Missing, missing};

/// Why an event happened.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Why {
    /// The event.
    pub event: EventId,
    /// The key events from the first cause to the event itself. Each gets one sentence.
    pub steps: Vec<EventId>,
    /// The number of steps omitted after the first few.
    pub left_out: usize,
    /// The full causal chain, in order.
    pub thread: Vec<EventId>,
    /// The unmet condition, if the event is a refusal or ends an unsuccessful wait.
    pub missing: Option<Missing>,
}

/// Why an event happened.
pub fn why(run: &Run, event: EventId) -> Why {
    let thread = causes::thread(run, event);
    let causes::CauseChain { events: steps, left_out } = causes::steps(run, &thread);
    Why { event, steps, left_out, thread, missing: missing(run, event) }
}

/// Explains an event as text for a terminal.
pub fn why_text(run: &Run, event: EventId) -> String {
    if run.record.events.get(event.0 as usize).is_none() {
        return String::new();
    }
    let why = why(run, event);
    let mut text = String::new();
    let width = moment(run.record.event(event).at).len();
    for (index, step) in why.steps.iter().enumerate() {
        if index == 3 && why.left_out > 0 {
            text.push_str(&format!("{:>width$}  … {} more …\n", "", why.left_out));
        }
        let at = moment(run.record.event(*step).at);
        text.push_str(&format!("{at:>width$}  {}\n", sentence(run, *step)));
    }
    if let Some(missing) = why.missing {
        text.push_str(&format!("\n{}\n", missing.words));
    }
    text
}
