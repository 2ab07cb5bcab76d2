//! The fix that has one name in every lesson, and the mechanism behind it.

use lockscope_core::run::Run;
use lockscope_core::systems::Check;

/// The name of the switch.
pub const TITLE: &str = "Reject stale writes";

/// The check that rejects stale writes under this run's lock.
pub fn check_for(run: &Run) -> Check {
    if run.has_ordered_tokens() { Check::TOKEN } else { Check::Version }
}

/// The edit that switches this check on.
pub fn edit(run: &Run) -> String {
    format!("set {} {}", Check::KEY, check_for(run).word())
}

/// How a check finds a stale write. Empty for a check with a name of its own.
pub fn subtitle(run: &Run, check: Check) -> String {
    let reads_carry_tokens = run.setting_at("resource.reads", run.end) == "token";
    match check {
        Check::Version => "by comparing versions".into(),
        Check::TOKEN if run.has_ordered_tokens() && reads_carry_tokens => {
            "by fencing token, on reads too".into()
        }
        Check::TOKEN if run.has_ordered_tokens() => "by fencing token".into(),
        _ => String::new(),
    }
}
