//! What has gone wrong in a program that sends its own commands to Redlock's nodes.

use lockscope_core::judge::{Ask, EventMeaning, OwnEvent, Testimony};
use lockscope_core::run::NodeKind;
use lockscope_core::sim::{EventId, ProcId, Table};
use lockscope_editor::MarkKind;
use lockscope_narrate::account::{Account, Moment};
use lockscope_narrate::adversary::capital;
use lockscope_narrate::{Loss, LossKind, request_behind, span};

use super::scene::Scene;

impl<'a> Scene<'a> {
    /// The count of a client's last attempt before an event. That of a later `PEXPIRE` is no vote.
    fn last_votes(&self, client: ProcId, id: EventId) -> Option<&'a OwnEvent> {
        let past = self.run.record.events[..id.0 as usize].iter().rev();
        let notes = past.filter(|event| event.node == client).filter_map(|event| event.note());
        let attempt =
            notes.take_while(|note| !matches!(note, Testimony::Ask { ask: Ask::Acquire, .. }));
        let counts = attempt.filter_map(|note| match note {
            Testimony::Own(count) if count.spec.meaning == EventMeaning::Votes => Some(count),
            _ => None,
        });
        counts.last()
    }

    /// The first read or write that does not lie within its client's quorum, from request to reply.
    fn access_without_quorum(&self) -> Option<EventId> {
        let (mut account, mut latest) = (Account::at(self.run, Moment::default()), Table::new());
        self.events().find_map(|(id, event)| {
            match event.note()? {
                Testimony::Read(_) | Testimony::Write(..) => _ = latest.insert(event.node, id),
                Testimony::Told(..) => {}
                _ => return None,
            }
            account.advance(Moment::of_event(self.run, id.0));
            let is_holder = account.held().any(|hold| hold.client == event.node);
            latest.get(&event.node).copied().filter(|_| !is_holder)
        })
    }

    /// Why a client works on the data without a majority of the keys.
    pub fn missing_quorum(&mut self) -> Option<String> {
        let access = self.access_without_quorum()?;
        let client = self.run.record.event(access).node;
        let (name, votes) = (capital(&self.name(client)), self.last_votes(client, access));
        let line =
            self.mark(client, self.line_of(access)?, MarkKind::Client, " has no quorum here");
        let Some(loss) = Loss::of_last_attempt(self.run, client, access) else {
            let nodes = self.run.names().of_kind(NodeKind::Service).count() as i64;
            return Some(
                match votes.and_then(|votes| votes.value).filter(|yes| 2 * yes <= nodes) {
                    Some(yes) => format!(
                        "{name} goes on to {line} with {yes} of {nodes} votes, which is no quorum."
                    ),
                    None => {
                        format!("{name} goes on to {line}, but no quorum of the nodes has its key.")
                    }
                },
            );
        };
        match loss.kind {
            LossKind::Removed(other) => self.foreign_unlock(&loss, other),
            LossKind::Released => Some(format!("{name} unlocks the nodes before {line}.")),
            LossKind::Expired => {
                let at = span(loss.at);
                let mut told = format!(
                    "{name} goes on with too little validity time. Its keys expire at {at}, before \
                     {line} is done."
                );
                if let Some(took) = votes.and_then(|votes| votes.span) {
                    told += &format!(" Its votes took {}, and that time counts too.", span(took));
                }
                Some(told)
            }
            _ => None,
        }
    }

    /// Why another client's request could take a holder's keys.
    fn foreign_unlock(&mut self, loss: &Loss, other: ProcId) -> Option<String> {
        let request = request_behind(self.run, loss.event, other)?;
        let line = self.mark_request(loss.event, other, " takes another’s keys")?;
        let (name, holder) = (capital(&self.name(other)), self.name(loss.client));
        if request.body.name.contains("SET") {
            return Some(format!(
                "{name} overwrites {holder}’s keys in {line}. Only `NX` spares a key that exists."
            ));
        }
        let why = if self.checks_owner(request) {
            self.shared_value(loss.client, other)
                .unwrap_or("It compares with a value that is not its own.".into())
        } else {
            "`DEL` removes a key whoever has set it, so an unlock must compare the value.".into()
        };
        Some(format!("{name}’s unlock in {line} deletes {holder}’s keys. {why}"))
    }
}
