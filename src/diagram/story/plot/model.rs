//! The parts of a plot: notes, arrows and bars.

use lockscope_core::judge::{Ballot, Token};
use lockscope_core::run::Run;
use lockscope_core::sim::{EventId, Halt, Micros, MsgId, ProcId};

use crate::palette::Role;
use crate::scene::signs::SignKind;

/// What the words of a note stand beside.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Subject {
    Sign(SignKind),
    Pause(Halt),
    /// The answers of a group of servers.
    Votes(Ballot),
    /// A watch on this node.
    Watch(ProcId),
    /// A point of the lifeline.
    Moment,
    /// The start of a bar.
    Bar,
}

/// Something that the picture says about one event.
#[derive(Clone, Debug)]
pub(crate) struct Note {
    pub event: EventId,
    pub at: Micros,
    pub node: ProcId,
    pub subject: Subject,
    pub role: Role,
    /// The words, then shorter ones for less room. `\n` starts a line.
    pub wordings: Vec<String>,
    pub strong: bool,
    /// An edit's index and its duration, which follows the words.
    pub duration: Option<(usize, Micros)>,
    /// The message whose arrow ends at the sign.
    pub message: Option<MsgId>,
}

impl Note {
    /// Plain words on the lane of the event.
    pub fn new(run: &Run, event: EventId, subject: Subject, wordings: &[&str]) -> Note {
        let happened = run.record.event(event);
        Note {
            event,
            at: happened.at,
            node: happened.node,
            subject,
            role: Role::Ink,
            wordings: wordings.iter().filter(|w| !w.is_empty()).map(|w| w.to_string()).collect(),
            strong: false,
            duration: None,
            message: None,
        }
    }

    /// The same note in bold.
    pub fn stressed(self, role: Role) -> Note {
        Note { role, strong: true, ..self }
    }
}

/// How a message is drawn.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Arrow {
    pub role: Role,
    pub token: Option<Token>,
    /// The arrow stands for the same message to or from each server of a group.
    pub whole_group: bool,
}

impl Arrow {
    pub const ROUTINE: Arrow = Arrow { role: Role::Hold, token: None, whole_group: true };
    pub const NEWS: Arrow = Arrow { role: Role::Hold, token: None, whole_group: false };
}

/// What an arrow says in place of its message's usual words.
#[derive(Clone, Debug)]
pub(crate) struct ArrowWords {
    /// The words, then shorter ones for less room.
    pub wordings: Vec<String>,
    /// The event that they tell, if that comes after the message has left.
    pub event: Option<EventId>,
}

/// What a stretch of a client's bar means.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Standing {
    Holds,
    /// The client thinks that it holds a lock that it has lost.
    Stale,
    Queued,
    /// The client works without a lock.
    Unlocked,
}

/// A stretch of a client's bar.
#[derive(Clone, Copy, Debug)]
pub(crate) struct ClientBar {
    pub client: ProcId,
    pub event: EventId,
    pub standing: Standing,
    pub from: Micros,
    pub to: Micros,
}
