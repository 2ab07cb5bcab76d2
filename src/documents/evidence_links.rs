//! Builds links from a rule to its evidence pages.

use lockscope_core::run::RuleRef;
use lockscope_core::systems::TranscriptSteps;

/// A rule's anchor on the evidence index: the rule set's name and the rule's number.
pub fn anchor(rule_ref: &RuleRef) -> String {
    format!("{}-{}", rule_ref.rules.name, rule_ref.place + 1)
}

/// Formats a transcript's name and step range.
pub fn whereabouts(steps: &TranscriptSteps) -> String {
    let name = steps.transcript.rsplit('/').next().unwrap_or_default().replace('_', " ");
    match (steps.first, steps.last) {
        (first, last) if first == last => format!("{name}, step {first}"),
        (first, last) => format!("{name}, steps {first} to {last}"),
    }
}

/// The URL of a rule's evidence: its first recorded step, or else its entry in the evidence index.
pub fn evidence_of(rule_ref: &RuleRef) -> String {
    match rule_ref.rule.steps.first() {
        Some(steps) => format!("evidence/{}.html#step-{}", steps.transcript, steps.first),
        None => format!("evidence/index.html#{}", anchor(rule_ref)),
    }
}
