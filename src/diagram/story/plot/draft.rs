//! The plot while it is collected. The file of each topic adds its own methods.

use lockscope_core::judge::Testimony;
use lockscope_core::run::{NodeKind, Run};
use lockscope_core::sim::{EventId, Micros, MsgId, ProcId, Set, Table, What};
use lockscope_core::systems::{Commit, System};
use lockscope_narrate as narrate;
use lockscope_narrate::Ledger;
use lockscope_narrate::account::Severity;

use super::model::{Bar, Content, Instant, Note, Operation, Outage, Row, Status};
use super::pairs::Pairs;
use crate::palette::Role;
use crate::scene::model::Stretch;
use crate::scene::queue::Woken;
use crate::scene::spans::LaneSpans;

/// An event follows the message that triggers it within this many causes.
const CAUSES: usize = 6;

/// What the story's picture shows of a run, without positions.
pub(crate) struct Plot<'r> {
    pub run: &'r Run,
    pub system: Option<&'static dyn System>,
    pub told: Set<EventId>,
    /// The clients are too many for routine arrows and words.
    pub crowd: bool,
    /// The reader does not know the lock library's commands yet.
    pub is_plain: bool,
    /// A message that takes longer is late.
    pub slow: Micros,
    pub ledger: Ledger,
    pub spans: LaneSpans,
    pub pairs: Pairs,
    pub notes: Vec<Note>,
    /// The messages that a fault or the words concern. They are neither left out nor folded.
    pub wanted: Set<MsgId>,
    pub rows: Vec<Row>,
    /// The operations that the page may fold, keyed by their first event.
    pub folded: Table<EventId, Operation>,
    /// The messages that do not arrive on the row on which they leave.
    pub split: Set<MsgId>,
    /// The messages that are lost on the row on which they leave.
    pub lost_at_once: Set<MsgId>,
    /// The messages that a fault delays.
    pub delayed: Set<MsgId>,
    pub commits: Vec<&'r Commit>,
    pub restart_delays: Vec<Outage>,
    pub bars: Vec<Bar>,
    /// For each node, in time order.
    pub statuses: Vec<Vec<Status>>,
    /// The wake-ups of a crowd.
    pub woken: Vec<Woken>,
    /// Events without a mark of their own, each with the event whose mark shows it.
    pub shared: Vec<(EventId, EventId)>,
}

impl<'r> Plot<'r> {
    pub fn is_client(&self, node: ProcId) -> bool {
        self.run.names().node(node).kind == NodeKind::Client
    }

    pub fn is_service(&self, node: ProcId) -> bool {
        self.run.names().node(node).kind == NodeKind::Service
    }

    pub fn name(&self, node: ProcId) -> String {
        narrate::short_name(self.run, node)
    }

    pub fn time(&self, id: EventId) -> Micros {
        self.run.record.event(id).at
    }

    pub fn instant(&self, event: EventId) -> Instant {
        Instant { at: self.time(event), event }
    }

    pub fn sent(&self, message: MsgId) -> Instant {
        self.instant(self.run.record.message(message).sent)
    }

    pub fn ends_of(&self, stretch: &Stretch) -> [Instant; 2] {
        let end = stretch.ended.map_or(Instant::end_of(stretch.to), |id| self.instant(id));
        [self.instant(stretch.event), end]
    }

    pub fn server_count(&self) -> usize {
        self.run.names().of_kind(NodeKind::Service).count()
    }

    /// The servers of a consensus group act as one.
    pub(super) fn is_one_service(&self, one: ProcId, other: ProcId) -> bool {
        let is_group = self.run.names().deployment.is_consensus();
        one == other || is_group && self.is_service(one) && self.is_service(other)
    }

    /// The note that a row is, or those on the effects of its call.
    pub fn notes_of(&self, row: &Row) -> impl Iterator<Item = &Note> {
        let indices = match &row.content {
            Content::Call(call) => &call.effects[..],
            Content::Note(note) => std::slice::from_ref(note),
            Content::Silent => &[],
        };
        indices.iter().map(|index| &self.notes[*index])
    }

    /// Whether a message arrives on the row on which it leaves.
    pub fn arrives_at_once(&self, id: MsgId) -> bool {
        self.run.record.message(id).delivered.is_some() && !self.split.contains(&id)
    }

    /// The times at which a crowd's bars or dots change. Each needs room, although it has no arrow.
    pub(super) fn turns_of_a_crowd(&self) -> Set<Micros> {
        let turns = self.bars.iter().flat_map(|bar| [bar.from.at, bar.to.at]);
        turns.chain(self.woken.iter().map(|row| row.at)).filter(|_| self.crowd).collect()
    }

    /// The colour of an event's outcome.
    pub fn role_of(&self, id: EventId, plain: Role) -> Role {
        match Severity::of_event(self.run, &self.ledger, id) {
            Severity::None => plain,
            Severity::Prevented => Role::Fenced,
            Severity::Risk | Severity::Waste => Role::Stale,
            Severity::Damage => Role::Danger,
        }
    }

    /// Whether a routine event is shown.
    pub(super) fn has_room_for(&self, event: EventId) -> bool {
        !self.crowd || self.told.contains(&event)
    }

    /// Adds plain words at an event, and returns the note for further changes.
    pub(super) fn say(&mut self, event: EventId, words: &str) -> &mut Note {
        self.notes.push_mut(Note::new(self.run, event, words))
    }

    /// Makes sure that a message is drawn, with the request that it answers.
    pub(super) fn want(&mut self, message: Option<MsgId>) {
        let request = message.and_then(|message| self.pairs.request(message));
        for id in message.into_iter().chain(request) {
            self.wanted.insert(id);
        }
    }

    /// The message whose arrival made a node act in the same instant.
    pub fn trigger(&self, id: EventId) -> Option<MsgId> {
        let record = &self.run.record;
        let mut event = record.event(id);
        let place = (event.node, event.at);
        for _ in 0..CAUSES {
            let causes = || {
                event.causes.iter().map(|id| record.event(id)).filter(|c| (c.node, c.at) == place)
            };
            if let Some(arrival) = causes().find(|c| matches!(c.what, What::Deliver(_))) {
                return arrival.message();
            }
            event = causes().next()?;
        }
        None
    }

    /// One client's request can let another's statement go on. What that does is no effect of the
    /// request, so it gets a row of its own, with its client's name.
    pub(super) fn part_effects(&mut self) {
        let run = self.run;
        for note in self.notes.iter_mut().filter(|note| !note.words.is_empty()) {
            let said = run.record.event(note.event).note();
            let (Some(Testimony::Own(own)), Some(request)) = (said, note.message) else { continue };
            if let Some(client) = own.client.filter(|own| *own != run.record.message(request).from)
            {
                note.words = format!("for {}: {}", narrate::short_name(run, client), note.words);
                note.message = None;
            }
        }
    }

    /// The request that has a server's event as its effect, unless another server has sent it.
    pub(super) fn request(&self, id: EventId) -> Option<MsgId> {
        if let Some(commit) = self.commit_at(id) {
            return self.request_of_commit(commit);
        }
        self.trigger(id).filter(|id| {
            let message = self.run.record.message(*id);
            !self.is_client(message.to) && !self.is_service(message.from)
        })
    }

    /// The commit whose effect an event reports.
    pub(super) fn commit_at(&self, id: EventId) -> Option<&'r Commit> {
        let index = self.commits.partition_point(|commit| commit.events.end <= id);
        self.commits.get(index).copied().filter(|commit| commit.events.contains(&id))
    }

    pub(super) fn request_of_commit(&self, commit: &Commit) -> Option<MsgId> {
        commit.request.filter(|id| !self.is_service(self.run.record.message(*id).from))
    }
}
