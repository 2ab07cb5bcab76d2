//! The fix that has one name in every lesson, and the mechanism behind it.

use lockscope_core::run::Run;
use lockscope_core::systems::is_unordered;

/// The name of the switch.
pub const TITLE: &str = "Reject stale writes";

/// The value of `resource.check` that rejects stale writes under this run's lock.
pub fn check_for(run: &Run) -> &'static str {
    if is_unordered(run.names().wording.token) { "version" } else { "token" }
}

/// How a value of `resource.check` finds a stale write. Empty for a check with a name of its own.
pub fn subtitle(run: &Run, check: &str) -> String {
    match (check, run.names().wording.token) {
        ("version", _) => "by comparing versions".into(),
        ("token", name) if !is_unordered(name) => "by fencing token".into(),
        _ => String::new(),
    }
}
