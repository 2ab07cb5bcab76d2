//! Pairs each reply with its request.

use lockscope_core::judge::Testimony;
use lockscope_core::run::{NodeKind, Run};
use lockscope_core::sim::{MsgId, Table};

/// Both directions of the pairing, by message id.
pub(crate) struct Pairs {
    requests: Vec<Option<MsgId>>,
    replies: Vec<Option<MsgId>>,
}

impl Pairs {
    pub fn of(run: &Run) -> Pairs {
        let (record, names) = (&run.record, run.names());
        let none = vec![None; record.messages.len()];
        let mut pairs = Pairs { requests: none.clone(), replies: none };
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
        pairs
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
