//! Puts messages and notes into rows, so that the diagram is true when read from the top.
//!
//! A request gets its row when it takes effect, and its prompt reply joins that row. The row also
//! stands for the request's departure and the reply's arrival, unless that would hide something.
//! If A writes and then pauses before the write arrives, there are four rows: the write leaves, A
//! pauses, the write arrives, and the reply reaches A.
//!
//! Rows are only added at the bottom, in the order of the events. So a later fault moves none.

use lockscope_core::judge::Testimony;
use lockscope_core::run::event;
use lockscope_core::sim::{EventId, Micros, MsgId, ProcId, Set, What};

use super::draft::Plot;
use super::effects::Effect;
use super::model::{Bearing, Call, Content, Instant, Leg, Note, Row};

/// How far the rows have followed a message.
#[derive(Clone, Copy, Default)]
struct Progress {
    /// Its latest row.
    row: Option<usize>,
    /// A row has shown it leave, but none has shown its end.
    is_under_way: bool,
    /// A client's reply may join its row only if the client gets no lock from this event on.
    commit_end: Option<EventId>,
}

/// Something that a client does or hears on a row.
#[derive(Clone, Copy)]
struct Activity {
    row: usize,
    at: Micros,
    /// When the call left that this belongs to. Calls that leave together have no order.
    called: Option<Micros>,
}

/// What the rows so far have shown of a node.
#[derive(Clone, Default)]
struct Lane {
    activities: Vec<Activity>,
    /// The last row that may have changed a server's state.
    changed: Option<usize>,
    /// The row of a client's last request.
    asked: Option<usize>,
    granted: Option<EventId>,
}

/// The rows, and the ends of the messages that do not arrive on the row on which they leave.
#[derive(Default)]
pub(super) struct Placed {
    pub rows: Vec<Row>,
    /// These arrive on a later row.
    pub split: Set<MsgId>,
    /// These are lost before any other row begins.
    pub lost_at_once: Set<MsgId>,
}

struct Builder<'p> {
    plot: &'p Plot<'p>,
    placed: Placed,
    now: Instant,
    /// The requests that have left and have no row yet, oldest first.
    waiting: Vec<MsgId>,
    messages: Vec<Progress>,
    lanes: Vec<Lane>,
}

/// Follows the run up to a time.
pub(super) fn rows(plot: &Plot, end: Micros) -> Placed {
    let record = &plot.run.record;
    let mut builder = Builder {
        plot,
        placed: Placed::default(),
        now: Instant::START,
        waiting: Vec::new(),
        messages: vec![Progress::default(); record.messages.len()],
        lanes: vec![Lane::default(); plot.run.names().nodes.len()],
    };
    let count = record.messages.partition_point(|message| plot.time(message.sent) <= end);
    let requests = (0..count as u32).map(MsgId).filter(|id| plot.is_request(*id));
    let mut effects = plot.effects(requests.filter(|id| plot.shows(*id))).into_iter().peekable();
    let mut notes = plot.notes.iter().enumerate().peekable();
    let mut turns = plot.turns_of_a_crowd();
    for (id, event) in (0..).map(EventId).zip(&record.events) {
        let now = plot.instant(id);
        while let Some((index, note)) = notes.next_if(|(_, note)| note.instant() < now) {
            builder.note(index, note);
        }
        builder.advance(now);
        if event.at > end {
            return builder.placed;
        }
        if turns.remove(&event.at) {
            builder.push(None, Content::Silent);
        }
        while let Some(effect) = effects.next_if(|effect| effect.event == id) {
            builder.take_effect(effect);
        }
        builder.hear(&event.what);
    }
    notes.for_each(|(index, note)| builder.note(index, note));
    builder.show_departures(&|_| true);
    builder.placed
}

impl Builder<'_> {
    fn progress(&mut self, id: MsgId) -> &mut Progress {
        &mut self.messages[id.0 as usize]
    }

    fn row_of(&self, id: MsgId) -> Option<usize> {
        self.messages[id.0 as usize].row
    }

    fn lane(&mut self, node: ProcId) -> &mut Lane {
        &mut self.lanes[usize::from(node.0)]
    }

    fn is_recent(&self, at: Micros) -> bool {
        self.now.at <= at.plus(self.plot.slow)
    }

    /// Lets time pass. A request that becomes late meanwhile shows where it has left.
    fn advance(&mut self, to: Instant) {
        while let Some(&oldest) = self.waiting.first() {
            let late = self.plot.sent(oldest).at.plus(self.plot.slow);
            if late >= to.at {
                break;
            }
            self.now.at = late;
            self.show_departures(&|id| id == oldest);
        }
        self.now = to;
    }

    /// Takes the run's next event. A request that leaves only waits, because its row stands where
    /// it takes effect.
    fn hear(&mut self, what: &What<Testimony>) {
        let plot = self.plot;
        match *what {
            What::Send(id, _) | What::Copy(id, _) if plot.shows(id) => {
                if !plot.is_request(id) {
                    self.answer(id);
                } else if plot.pairs.broadcast(id).find(|id| plot.shows(*id)) == Some(id) {
                    self.waiting.extend(plot.pairs.broadcast(id).filter(|id| plot.shows(*id)));
                }
            }
            What::Deliver(id) if !plot.is_request(id) => self.receive(id),
            What::Hold(id) if !plot.pairs.is_broadcast(id) => {
                self.show_departures(&|waiting| waiting == id);
            }
            What::Lose(id) => self.lose(id),
            What::Note(Testimony::Grant { client, .. }) => {
                self.lane(client).granted = Some(self.now.event);
            }
            _ => {}
        }
    }

    /// Adds a row. `continued` is an earlier row of the same call.
    fn push(&mut self, continued: Option<usize>, content: Content) -> usize {
        let (rows, now) = (&mut self.placed.rows, self.now);
        let origin = continued.map(|row| rows[row].origin.unwrap_or(row));
        let opens = match (&content, rows.last()) {
            (Content::Call(call), previous) if call.leg.leaves() => {
                let sent = self.plot.sent(call.messages[0]);
                let blocking = previous.filter(|previous| previous.ends > sent);
                blocking.map_or(sent, |previous| previous.ends.just_after()).min(now)
            }
            _ => now,
        };
        rows.push(Row { opens, when: now, ends: now, origin, fold: None, content });
        rows.len() - 1
    }

    /// Puts a message on a new row, unless the last row has its twin to or from another server.
    fn place(&mut self, id: MsgId, leg: Leg, continued: Option<usize>) -> usize {
        let (plot, now) = (self.plot, self.now);
        let row = if let Some(last) = self.placed.rows.last_mut()
            && let Content::Call(call) = &mut last.content
            && call.leg == leg
            && plot.pairs.are_twins(call.messages[0], id)
            && now.at <= last.when.at.plus(plot.slow)
        {
            call.messages.push(id);
            call.times.push(now);
            last.ends = now;
            self.placed.rows.len() - 1
        } else {
            self.push(continued, Content::Call(Call::new(id, leg, now)))
        };
        self.progress(id).row = Some(row);
        row
    }

    fn record_activity(&mut self, node: ProcId, row: usize, called: Option<Micros>) {
        let at = self.now.at;
        if self.plot.is_client(node) {
            self.lane(node).activities.push(Activity { row, at, called });
        }
    }

    /// The first row of a request to several servers.
    fn first_row_of_broadcast(&self, id: MsgId) -> Option<usize> {
        self.plot.pairs.broadcast(id).filter_map(|twin| self.row_of(twin)).min()
    }

    /// Gives the chosen waiting requests a row on which they only leave. Those that their sender
    /// has sent before or with them must leave too.
    fn show_departures(&mut self, is_chosen: &dyn Fn(MsgId) -> bool) {
        let (plot, record) = (self.plot, &self.plot.run.record);
        let chosen = Vec::from_iter(self.waiting.iter().copied().filter(|id| is_chosen(*id)));
        let leaves = |id: &mut MsgId| {
            chosen.iter().any(|other| {
                let is_sent_before =
                    record.message(*other).from == record.message(*id).from && *id <= *other;
                is_sent_before || plot.pairs.are_twins(*id, *other)
            })
        };
        let leaving = Vec::from_iter(self.waiting.extract_if(.., leaves));
        let shown_on = Vec::from_iter(leaving.iter().map(|id| self.first_row_of_broadcast(*id)));
        for (id, shown_on) in leaving.into_iter().zip(shown_on) {
            self.placed.split.insert(id);
            self.progress(id).is_under_way = true;
            // The first row of a broadcast already marks the servers that it has yet to reach.
            if shown_on.is_none() {
                let row = self.place(id, Leg::Departure, None);
                self.record_request(id, row);
            }
        }
    }

    /// A lesson may stop where a request leaves, so no other row may come before that one's.
    fn show_told_departures(&mut self, except: Option<MsgId>) {
        let plot = self.plot;
        self.show_departures(&|id| {
            plot.told.contains(&plot.sent(id).event)
                && except.is_none_or(|other| !plot.pairs.are_twins(id, other))
        });
    }

    fn record_request(&mut self, id: MsgId, row: usize) {
        let sender = self.plot.run.record.message(id).from;
        self.record_activity(sender, row, Some(self.plot.sent(id).at));
        let lane = self.lane(sender);
        (lane.asked, lane.changed) = (Some(row), Some(row));
    }

    fn take_effect(&mut self, Effect { request, commit_end, .. }: Effect) {
        let (plot, record) = (self.plot, &self.plot.run.record);
        if !plot.shows(request) {
            return;
        }
        let message = record.message(request);
        self.show_told_departures(Some(request));
        self.show_departures(&|id| {
            let other = record.message(id);
            // The marks of a broadcast already show who has come first at each server.
            let is_overtaken = plot.is_one_service(other.to, message.to)
                && !plot.pairs.is_broadcast(id)
                && other.delivered.is_none_or(|arrival| Some(arrival) > message.delivered);
            plot.sent(id).at < plot.sent(request).at && (other.from == message.from || is_overtaken)
        });
        self.waiting.retain(|id| *id != request);
        let row = if std::mem::take(&mut self.progress(request).is_under_way) {
            let is_prompt = self.is_recent(plot.sent(request).at);
            let continued = self.first_row_of_broadcast(request).filter(|_| is_prompt);
            self.place(request, Leg::Arrival, continued)
        } else {
            // What a primary passes on is folded with the request that has caused it.
            let cause = plot.is_service(message.from).then(|| plot.request(message.sent)).flatten();
            let continued = self.first_row_of_broadcast(cause.unwrap_or(request));
            let row = self.place(request, Leg::Whole, continued);
            self.record_request(request, row);
            row
        };
        self.progress(request).commit_end = commit_end;
        self.lane(message.to).changed = Some(row);
    }

    /// Places a reply or a notification where it leaves, because it tells the state of that moment.
    fn answer(&mut self, id: MsgId) {
        let request = self.plot.pairs.request(id);
        let asked = request.and_then(|request| self.row_of(request));
        let asked = asked.filter(|row| self.is_recent(self.placed.rows[*row].ends.at));
        self.progress(id).is_under_way = true;
        if let Some((request, row)) = request.zip(asked)
            && self.follows_from_row(id, request, row)
            && let Content::Call(call) = &mut self.placed.rows[row].content
        {
            call.replies.push(id);
            self.progress(id).row = Some(row);
        } else {
            self.show_told_departures(None);
            self.place(id, Leg::Whole, asked);
        }
    }

    /// Whether a reply can share the row of its request. A server that has waited for something
    /// else, such as another client's release, answers below it.
    fn follows_from_row(&mut self, reply: MsgId, request: MsgId, row: usize) -> bool {
        let (plot, message) = (self.plot, self.plot.run.record.message(reply));
        let Progress { is_under_way, commit_end, .. } = *self.progress(request);
        // A fault may bring out one reply to a release, which must not seem to be the only one.
        let is_one_of_many =
            plot.pairs.is_broadcast(request) && plot.only_confirms_a_release(request, reply);
        if is_under_way || is_one_of_many || plot.pairs.reply(request) != Some(reply) {
            return false;
        }
        match commit_end {
            Some(end) => self.lane(message.to).granted < Some(end),
            None => {
                self.lane(message.from).changed == Some(row)
                    || plot.trigger(message.sent) == Some(request)
            }
        }
    }

    /// Takes the arrival of a reply or a notification. A reply needs a row for its arrival if it is
    /// late, or if its client has done something since.
    fn receive(&mut self, id: MsgId) {
        let Some(mut row) = self.row_of(id) else { return };
        let (plot, record) = (self.plot, &self.plot.run.record);
        let receiver = record.message(id).to;
        let called = plot.pairs.request(id).map(|request| plot.sent(request).at);
        if plot.is_client(receiver) {
            self.show_departures(&|other| {
                record.message(other).from == receiver && Some(plot.sent(other).at) != called
            });
        }
        let since = self.placed.rows[row].when.at;
        let activities = self.lane(receiver).activities.iter().rev();
        let has_gone_on = activities
            .take_while(|activity| activity.at >= since)
            .any(|activity| activity.row > row && (called.is_none() || activity.called != called));
        let is_prompt = self.is_recent(plot.sent(id).at);
        if has_gone_on || !is_prompt {
            self.show_told_departures(None);
            row = self.place(id, Leg::Arrival, is_prompt.then_some(row));
            self.placed.split.insert(id);
        }
        self.record_activity(receiver, row, called);
    }

    /// Takes the loss of a message. Outside a broadcast it gets a row of its own, unless the row on
    /// which it left can show it.
    fn lose(&mut self, id: MsgId) {
        // The server that a broadcast misses keeps its empty circle.
        if self.plot.pairs.is_broadcast(id) {
            return;
        }
        self.show_departures(&|waiting| waiting == id);
        let Some(row) = self.row_of(id) else { return };
        let is_prompt = self.is_recent(self.plot.sent(id).at);
        if is_prompt && (row + 1 == self.placed.rows.len() || self.plot.is_marked(self.now.event)) {
            self.placed.lost_at_once.insert(id);
        } else {
            self.place(id, Leg::Loss, None);
        }
    }

    fn note(&mut self, index: usize, note: &Note) {
        let plot = self.plot;
        self.advance(note.instant());
        if let Some(row) = self.row_with_the_cause_of(note)
            && let Content::Call(call) = &mut self.placed.rows[row].content
        {
            return call.effects.push(index);
        }
        self.show_told_departures(None);
        self.show_departures(&|id| must_leave_before(plot, id, note));
        let event = plot.run.record.event(note.event);
        // A check reads the client's clock, not a reply.
        let follows = note.bearing == Bearing::Concludes
            && !matches!(event.note(), Some(Testimony::Check(..)));
        let heard = plot.trigger(note.event).and_then(|reply| self.row_of(reply));
        let continued = heard.or(self.lane(note.node).asked).filter(|_| follows);
        let row = self.push(continued, Content::Note(index));
        if note.bearing != Bearing::Explains && event.message().is_none() {
            self.record_activity(note.node, row, None);
            self.lane(note.node).changed = Some(row);
        }
    }

    /// The row of the request that has a note's effect, unless its server has changed since.
    fn row_with_the_cause_of(&mut self, note: &Note) -> Option<usize> {
        let request = note.message?;
        let server = self.plot.run.record.message(request).to;
        self.row_of(request).filter(|row| self.lane(server).changed == Some(*row))
    }
}

/// Whether a reader must know that a request had already left when a note's event happened.
fn must_leave_before(plot: &Plot, request: MsgId, note: &Note) -> bool {
    let record = &plot.run.record;
    let (message, event) = (record.message(request), record.event(note.event));
    if let Some(concerned) = event.message().filter(|_| note.bearing != Bearing::Explains) {
        return concerned == request;
    }
    // A library connects again, and in the same step tells its program why it must.
    if matches!(event.note(), Some(Testimony::Session(_) | Testimony::Doubt(..)))
        && record.event(message.sent).note().is_none()
        && plot.sent(request).at == note.at
    {
        return false;
    }
    let concerns_sender =
        note.node == message.from || event::client(record, event) == Some(message.from);
    let is_fault_of_receiver = note.node == message.to && event.note().is_none();
    concerns_sender || is_fault_of_receiver || matches!(event.what, What::Cut(_))
}
