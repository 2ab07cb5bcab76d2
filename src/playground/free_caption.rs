//! The caption of free play. It has three parts at most: what the learner did last, what came of
//! it, and who holds the lock.

use lockscope_cluster::{Caption, Situation};
use lockscope_narrate::Tone;
use lockscope_state::State;

use crate::last_action::last_action;

/// A caption, and the learner's last action, which is shown before the caption's title.
pub(crate) struct FreeCaption {
    /// Empty if there is no action, or if the action itself is used as the title.
    pub action: String,
    pub caption: Caption,
}

/// Builds the caption for the playhead's position. Returns the state's ordinary caption if the
/// learner has just stepped or has done nothing yet, or if the current beat has its own text.
pub(crate) fn free_caption(state: &State) -> FreeCaption {
    let without_action = |caption| FreeCaption { action: String::new(), caption };
    // After a step, the caption explains the diagram row that the step reached.
    if state.stage.stepped() {
        return without_action(state.caption());
    }
    let is_written = state.stage_beat().is_some_and(|beat| !beat.caption.text.is_empty())
        || state.written_beat().is_some();
    let Some(action) = last_action(state).filter(|_| !is_written) else {
        return without_action(state.caption());
    };
    let Situation { outcome, depends_on_settings, fault, holders, is_handover, has_stale_holder } =
        state.show().cluster().situation(state.head().moment(), action.since);
    // Right after the action, any outcome would read as its effect.
    let outcome = outcome.filter(|_| action.since > 0 || depends_on_settings);
    let holders = if is_handover && state.playback().playing { String::new() } else { holders };
    let (action, caption) = match state.harmless_caption().or(outcome) {
        Some(outcome) => (action.words, outcome),
        None => {
            let tone = if has_stale_holder { Tone::Near } else { Tone::Calm };
            let text =
                fault.filter(|_| action.is_fault).map(|fault| fault.text).unwrap_or_default();
            (String::new(), Caption { tone, title: action.words, text })
        }
    };
    FreeCaption { action, caption: caption.and(&holders) }
}
