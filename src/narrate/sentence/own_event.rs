//! Fills in the sentence and the label of an event that a system defines for itself.

use lockscope_core::judge::OwnEvent;
use lockscope_core::run::Run;
use lockscope_core::sim::{Micros, ProcId};

use crate::format::{fill_template, one_line, span};
use crate::narrator::Narrator;
use crate::values::{column_assignment, reported_value};

/// Replaces the placeholders in a sentence or label of `event`, which `node` reported.
pub fn fill(run: &Run, node: ProcId, event: &OwnEvent, template: &str) -> String {
    fill_at(run, (node, None), event, template)
}

/// Like [`fill`]. If the event's time `at` is given, a row's columns get the lesson's labels and
/// formats.
pub fn fill_at(
    run: &Run,
    (node, at): (ProcId, Option<Micros>),
    event: &OwnEvent,
    template: &str,
) -> String {
    let narrator = Narrator::of(run);
    let field = |name: &str| {
        Some(match name {
            "node" => narrator.name(node),
            "client" => narrator.name(event.client?),
            "other" => narrator.name(event.other?),
            "lock" => narrator.lock(event.lock?),
            "token" => narrator.figure(event.token?),
            "value" => reported_value(run, event, at.unwrap_or_default())?,
            "text" => one_line(event.text.as_ref()?),
            "detail" => {
                let columns = event.detail.iter().flat_map(|detail| detail.iter());
                let values =
                    Vec::from_iter(columns.map(
                        |(name, value)| match event.text.as_deref().zip(at) {
                            Some((table, at)) => column_assignment(run, (table, name), *value, at),
                            None => format!("{name} = {value}"),
                        },
                    ));
                if values.is_empty() { String::new() } else { format!(" ({})", values.join(", ")) }
            }
            "span" => span(event.span?),
            _ => return None,
        })
    };
    fill_template(template, &field)
}
