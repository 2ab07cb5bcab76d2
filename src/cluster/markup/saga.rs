//! Draws a saga: its steps from left to right, each with its compensation below it.

use lockscope_diagram::{Element, tag};

use super::html::{aloud, nothing, words};
use crate::scene::SagaLink;

pub(super) fn saga(links: &[SagaLink]) -> Element {
    if links.is_empty() {
        return nothing();
    }
    let failed = links.iter().rposition(|link| link.is_rejected);
    let steps = links.iter().enumerate().map(|(index, link)| {
        let (class, state) = match link.done {
            _ if link.is_rejected => ("is-failed", "rejected".into()),
            0 => ("", "not done".into()),
            count => ("is-done", done(count)),
        };
        let step = card(class, &format!("{}. {}", index + 1, link.name), &state);
        // A later step has failed, and this one has not been fully compensated yet.
        let is_owed = failed > Some(index) && link.undone < link.done;
        let has_undo_before = links[..index].iter().any(|earlier| earlier.undo.is_some());
        let below = match &link.undo {
            Some(undo) => Some(compensation(link, undo, is_owed)),
            None if is_owed => Some(card("is-owed", "No compensation", "stays as it is")),
            None if has_undo_before => Some(words("saga-back", "← if it fails, compensate")),
            None => None,
        };
        tag("li", "", [step]).holding(below)
    });
    tag("ol", "saga", steps).with("aria-label", "The steps of the saga")
}

/// The card of a step's compensation. `is_owed` means that it is needed but not complete.
fn compensation(link: &SagaLink, name: &str, is_owed: bool) -> Element {
    let (class, state) = match link.undone {
        0 if is_owed => ("is-owed", "still owed".into()),
        0 => ("", "not needed so far".into()),
        count if is_owed => ("is-owed", format!("only {count} of {} done", link.done)),
        count => ("is-done", done(count)),
    };
    card(class, &format!("Compensation: {name}"), &state)
}

fn done(count: u32) -> String {
    match count {
        1 => "done".into(),
        2 => "done twice".into(),
        _ => format!("done {count} times"),
    }
}

fn card(class: &str, name: &str, state: &str) -> Element {
    tag(
        "p",
        &format!("saga-step {class}"),
        [words("", name), aloud(": "), words("saga-state", state)],
    )
}
