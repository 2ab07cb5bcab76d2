//! Evidence badges: links from the rules behind an event to their sources.

use lockscope_core::run::{RuleRef, Run, rules_behind};
use lockscope_core::sim::EventId;
use lockscope_documents::evidence_of;
use lockscope_state::strings;
use yew::prelude::*;

use crate::browser::site::file_url;

/// Lists the rules behind an event, each with a badge that links to its evidence.
pub fn behind(run: &Run, event: EventId) -> Html {
    html! {
        <ul class="grounds" aria-label={strings::EVIDENCE_TITLE}>
            { for rules_behind(run, event).iter().map(rule) }
        </ul>
    }
}

/// A rule with its badge.
pub fn rule(ground: &RuleRef) -> Html {
    html! { <li>{ badge(ground) }{ " " }{ ground.rule.says }</li> }
}

/// A link that names a rule's kind of evidence. The link opens a new window, so the lesson stays on
/// screen.
fn badge(ground: &RuleRef) -> Html {
    let basis = ground.rule.basis;
    html! {
        <a
            class="badge"
            href={file_url(&evidence_of(ground))}
            target="_blank"
            rel="noopener"
            title={strings::basis(basis)}
        >
            { basis.word() }
            <span class="aloud">{ strings::EVIDENCE_OPENS }</span>
        </a>
    }
}

/// Renders only the badges, for tight spaces.
pub fn badges(run: &Run, event: EventId) -> Html {
    html! { <span class="badges">{ for rules_behind(run, event).iter().take(2).map(badge) }</span> }
}
