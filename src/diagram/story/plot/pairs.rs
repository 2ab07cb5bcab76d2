//! Pairs each reply with its request, and finds the requests that go to several servers at once.

use lockscope_core::judge::Testimony;
use lockscope_core::run::{NodeKind, Run};
use lockscope_core::sim::{MsgId, Table, What};

/// Both directions of the pairing, by message id.
pub(crate) struct Pairs {
    requests: Vec<Option<MsgId>>,
    replies: Vec<Option<MsgId>>,
    /// The first and the next message of the same broadcast. These messages are *twins*.
    first_twins: Vec<Option<MsgId>>,
    next_twins: Vec<Option<MsgId>>,
}

impl Pairs {
    pub fn of(run: &Run) -> Pairs {
        let (record, names) = (&run.record, run.names());
        let none = vec![None; record.messages.len()];
        let mut pairs = Pairs {
            requests: none.clone(),
            replies: none.clone(),
            first_twins: none.clone(),
            next_twins: none,
        };
        // A node's numbers rise, so each table grows at its end.
        let mut asked = vec![Table::new(); names.nodes.len()];
        for (id, message) in (0..).map(MsgId).zip(&record.messages) {
            let (from, to, number) = (message.from, message.to, message.body.request);
            let notifies = matches!(record.event(message.sent).note(), Some(Testimony::Wake(..)));
            if number == 0 || notifies {
                continue;
            }
            let known: Option<&Vec<MsgId>> = asked[usize::from(to.0)].get(&(number, from));
            let Some(copies) = known.filter(|_| names.node(from).kind != NodeKind::Client) else {
                asked[usize::from(from.0)].entry((number, to)).or_default().push(id);
                continue;
            };
            // Copies and retries share a number. The server answers the one that came last.
            let heard =
                |copy: &MsgId| record.message(*copy).delivered.filter(|at| *at < message.sent);
            if let Some(request) = copies.iter().copied().max_by_key(heard) {
                pairs.requests[id.0 as usize] = Some(request);
                pairs.replies[request.0 as usize].get_or_insert(id);
            }
        }
        if names.deployment.is_independent() {
            pairs.find_broadcasts(run);
        } else if names.deployment.is_consensus() {
            pairs.find_hang_ups(run);
        }
        pairs
    }

    /// Links *twins*: the requests of one name that a node sends to several servers in one instant.
    fn find_broadcasts(&mut self, run: &Run) {
        let (record, names) = (&run.record, run.names());
        let mut previous = None;
        for (id, message) in (0..).map(MsgId).zip(&record.messages) {
            if message.copy_of.is_some() || names.member(message.to).is_none() {
                continue;
            }
            let Some(twin) = previous.replace(id) else { continue };
            let other = record.message(twin);
            if other.from == message.from
                && other.to < message.to
                && other.body.name == message.body.name
                && record.event(other.sent).at == record.event(message.sent).at
            {
                let first = *self.first_twins[twin.0 as usize].get_or_insert(twin);
                self.first_twins[id.0 as usize] = Some(first);
                self.next_twins[twin.0 as usize] = Some(id);
            }
        }
    }

    /// Pairs a request with the closing of its connection, if that is its only answer. A server
    /// without a leader answers `connect` that way, and such a message has no request number.
    fn find_hang_ups(&mut self, run: &Run) {
        let record = &run.record;
        for (id, message) in (0..).map(MsgId).zip(&record.messages) {
            let sending = record.event(message.sent);
            if message.body.request == 0
                && run.names().node(message.to).kind == NodeKind::Client
                && let Some(cause) = sending.causes.iter().next()
                && let What::Deliver(request) = record.event(cause).what
                && record.message(request).conn == message.conn
                && self.reply(request).is_none()
            {
                self.requests[id.0 as usize] = Some(request);
                self.replies[request.0 as usize] = Some(id);
            }
        }
    }

    pub fn is_broadcast(&self, request: MsgId) -> bool {
        self.first_twins[request.0 as usize].is_some()
    }

    pub fn first_twin(&self, request: MsgId) -> MsgId {
        self.first_twins[request.0 as usize].unwrap_or(request)
    }

    /// A request with all its twins.
    pub fn broadcast(&self, request: MsgId) -> impl Iterator<Item = MsgId> {
        std::iter::successors(Some(self.first_twin(request)), |id| self.next_twins[id.0 as usize])
    }

    /// The first request of the call that a request or a reply belongs to.
    pub fn call(&self, message: MsgId) -> MsgId {
        self.first_twin(self.request(message).unwrap_or(message))
    }

    /// Whether two messages are the same, or are both requests or both replies of one broadcast.
    pub fn are_twins(&self, one: MsgId, other: MsgId) -> bool {
        one == other
            || self.call(one) == self.call(other)
                && self.is_broadcast(self.call(one))
                && self.request(one).is_some() == self.request(other).is_some()
    }

    /// The request that a message answers.
    pub fn request(&self, reply: MsgId) -> Option<MsgId> {
        self.requests[reply.0 as usize]
    }

    /// The first reply to a request.
    pub fn reply(&self, request: MsgId) -> Option<MsgId> {
        self.replies[request.0 as usize]
    }
}
