//! The plot while it is collected. The file of each topic adds its own methods.

use lockscope_core::run::{NodeKind, Run};
use lockscope_core::sim::{EventId, MsgId, ProcId, Set, Table, What};

use lockscope_narrate::Ledger;

use super::model::{Arrow, ArrowWords, ClientBar, Note, Subject};
use crate::scene::queue::Woken;
use crate::scene::spans::LaneSpans;

/// An event follows the message that triggers it within this many causes.
const CAUSES: usize = 4;

/// What the story's picture shows of a run, without positions.
pub(crate) struct Plot<'r> {
    pub run: &'r Run,
    pub told: Set<EventId>,
    /// The clients are too many for routine arrows and words.
    pub crowd: bool,
    pub ledger: Ledger,
    pub spans: LaneSpans,
    pub notes: Vec<Note>,
    /// One entry for each message of the run.
    pub arrows: Vec<Option<Arrow>>,
    pub arrow_words: Table<MsgId, ArrowWords>,
    pub bars: Vec<ClientBar>,
    /// The wake-ups of a crowd.
    pub woken: Vec<Woken>,
    /// Events without a mark of their own, each with the event whose mark shows it.
    pub shared: Vec<(EventId, EventId)>,
}

impl Plot<'_> {
    pub fn is_client(&self, node: ProcId) -> bool {
        self.run.names().node(node).kind == NodeKind::Client
    }

    /// Whether a routine event is shown.
    pub(super) fn has_room_for(&self, event: EventId) -> bool {
        !self.crowd || self.told.contains(&event)
    }

    /// Adds plain words at an event, and returns the note for further changes.
    pub(super) fn say(&mut self, event: EventId, subject: Subject, wordings: &[&str]) -> &mut Note {
        let index = self.notes.len();
        self.notes.push(Note::new(self.run, event, subject, wordings));
        &mut self.notes[index]
    }

    /// Gives a message an arrow, unless it has one.
    pub(super) fn draw(&mut self, message: Option<MsgId>, arrow: Arrow) {
        if let Some(message) = message {
            self.arrows[message.0 as usize].get_or_insert(arrow);
        }
    }

    /// Gives an arrow words of its own. With an `event`, they appear at that event, and show it.
    pub(super) fn word(
        &mut self,
        message: Option<MsgId>,
        event: Option<EventId>,
        wordings: &[&str],
    ) {
        if let Some(message) = message {
            let wordings = wordings.iter().map(|words| words.to_string()).collect();
            self.arrow_words.insert(message, ArrowWords { wordings, event });
        }
    }

    /// The message whose arrival made a node act.
    pub(super) fn trigger(&self, id: EventId) -> Option<MsgId> {
        let record = &self.run.record;
        let mut event = record.event(id);
        for _ in 0..CAUSES {
            let causes = || event.causes.iter().map(|cause| record.event(cause));
            let arrival = causes().find(|c| matches!(c.what, What::Deliver(_)));
            if let Some(arrival) = arrival.filter(|arrival| arrival.node == event.node) {
                return arrival.message();
            }
            let before = causes().find(|c| (c.node, c.at) == (event.node, event.at))?;
            event = before;
        }
        None
    }

    /// The trigger of an event, if this client sent it.
    pub(super) fn request(&self, id: EventId, client: ProcId) -> Option<MsgId> {
        self.trigger(id).filter(|message| self.run.record.message(*message).from == client)
    }

    /// The message that reports an event.
    pub(super) fn reply(&self, id: EventId) -> Option<MsgId> {
        let mut next = self.run.record.events[id.0 as usize..].iter().take(2 * CAUSES);
        next.find(|e| matches!(e.what, What::Send(..)) && e.causes.iter().any(|c| c == id))?
            .message()
    }
}
