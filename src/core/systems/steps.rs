//! The steps of a lock's algorithm, as one would write them on a whiteboard.

/// What a client is doing. Its events tell that in the same way for every system.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Activity {
    /// It reads its clock. That takes no time, so no client is ever seen at it.
    NoteTime,
    /// It is in `acquire`, and needs a session before it can ask. No event reports that.
    OpenSession,
    /// It asks for the lock, or for a place in the queue.
    Ask,
    /// It lists the queue.
    List,
    /// It watches the queue, and waits.
    Watch,
    /// It lists the queue after a watch.
    ListAgain,
    /// It cleans up after a failed attempt, and waits for the next.
    Retry,
    /// It acts as the holder.
    Hold,
    /// It reads the data.
    Read,
    /// It works.
    Work,
    /// It writes the data.
    Write,
    /// It releases the lock.
    Release,
}

/// One step of an algorithm. Code stands between backticks.
#[derive(Clone, Copy, Debug)]
pub struct Step {
    /// What a client does in this step.
    pub activity: Activity,
    /// The name.
    pub name: &'static str,
    /// The words after the name, where there is room.
    pub detail: &'static str,
    /// Replaces `detail` while the pictures show tokens, unless it is empty.
    pub detail_with_token: &'static str,
    /// Replaces `name` and `detail` for a reader who knows no command yet, unless it is empty.
    pub plain: &'static str,
    /// What the step's call is for, in plain sentences.
    pub purpose: &'static str,
    /// What the card of a client in this step says, if nothing else tells what it waits for.
    pub detail_on_card: &'static str,
}

impl Step {
    pub(crate) const fn new(
        activity: Activity,
        [name, detail, purpose]: [&'static str; 3],
    ) -> Step {
        Step {
            activity,
            name,
            detail,
            detail_with_token: "",
            plain: "",
            purpose,
            detail_on_card: "",
        }
    }

    pub(crate) const fn plainly(self, plain: &'static str) -> Step {
        Step { plain, ..self }
    }
}
