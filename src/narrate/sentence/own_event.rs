//! Fills in the sentence and the label of an event that a system defines for itself.

use crate::judge::OwnEvent;
use crate::narrate::format::span;
use crate::narrate::narrator::Narrator;
use crate::run::Run;
use crate::sim::ProcId;

/// Replaces the placeholders in a sentence or label of `event`, which `node` reported. A
/// placeholder without a value stays visible, so that tests find it.
pub fn fill(run: &Run, node: ProcId, event: &OwnEvent, template: &str) -> String {
    let narrator = Narrator::of(run);
    let field = |name: &str| {
        Some(match name {
            "node" => narrator.label(node),
            "client" => narrator.label(event.client?),
            "other" => narrator.label(event.other?),
            "lock" => narrator.lock(event.lock?),
            "token" => narrator.figure(event.token?),
            "value" => event.value?.to_string(),
            "span" => span(event.span?),
            _ => return None,
        })
    };
    let (mut text, mut rest) = (String::new(), template);
    while let Some((before, inside)) = rest.split_once('{')
        && let Some((name, after)) = inside.split_once('}')
    {
        text += before;
        text += &field(name).unwrap_or_else(|| format!("{{{name}}}"));
        rest = after;
    }
    text + rest
}
