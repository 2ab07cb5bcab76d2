//! The rule that a lesson has named, and whether it holds.

use lockscope_diagram::{Element, tag};

use super::html::words;
use crate::scene::{RuleState, Server};

pub(super) fn rule(server: &Server) -> Option<Element> {
    let (name, state) = server.rule.as_ref()?;
    let (class, head) = match state {
        RuleState::Pending => ("rule", "Rule for the end:"),
        RuleState::Holds => ("rule holds", "Rule holds:"),
        RuleState::Broken => ("rule is-broken", "Rule broken:"),
    };
    Some(tag("p", class, [words("rule-state", head), words("", &format!(" {name}"))]))
}
