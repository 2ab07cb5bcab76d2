//! Judges messages. Each is a piece of work that is owed from the moment it is queued.

use super::{Heard, Hearing, Judge};
use crate::judge::ids::{LockId, Section};
use crate::judge::report::{Attempt, Report};
use crate::judge::tasks::AtHand;
use crate::judge::terms::SectionEnd;
use crate::judge::work::{Subject, Work};
use crate::sim::{EventId, Micros, MsgId, ProcId};

impl Hearing {
    /// The rules for a queue.
    pub(crate) const QUEUE: Hearing =
        Hearing { report: Judge::hear_queue, section_end: Judge::message_handled };
}

impl Judge {
    fn hear_queue(&mut self, heard: Heard, report: &Report) {
        match *report {
            Report::Sends(attempt) => {
                // No event tells of a `produce` that fails. One that succeeds ends this count.
                self.progress.unanswered(attempt.section.client, heard.at);
                self.sends(attempt, heard.msg);
            }
            Report::Appends(attempt, msg, partition, value) => {
                self.append(heard, attempt, msg, (partition, value));
            }
            Report::Delivers(section, partition, offset) => {
                self.deliver(heard, section, partition, offset);
            }
            Report::Acknowledges(client, partition, offset) => {
                self.acknowledge(heard, client, partition, offset);
            }
            _ => {}
        }
    }

    /// A copy from a retry, or from a repeat of the same work, is the same message.
    fn append(&mut self, heard: Heard, attempt: Attempt, msg: MsgId, what: (LockId, i64)) {
        let Attempt { section, number, .. } = attempt;
        self.applied(heard.at, section, number);
        let (named, is_first) = self.credit(section);
        let source = named.or(self.sections.state(section).serves[1]);
        let origin = (source.ok_or(section), number, what);
        let first = *self.queue.origins.entry(origin).or_insert(heard.id);
        let message = Work::unnamed(Subject::Message(first));
        let log = self.queue.logs.entry(what.0).or_default();
        log.push(message);
        let tally = self.ledger.entry(message).or_default();
        (tally.is_owed, tally.is_passed) = (self.setup.polls, false);
        (tally.delivered_under, tally.queued) = (None, heard.at);
        tally.place = Some((what.0, log.len() - 1));
        // A consumer can still recognise the copy, so only its handling shows the harm.
        if first != heard.id && self.setup.polls {
            self.queue.copies.push((heard.id, (what.0, log.len() - 1), message));
        } else if first != heard.id {
            self.duplicate(heard.id, section, message);
        } else if let Some(work) = named.filter(|work| is_first && self.is_done_twice(*work)) {
            self.duplicate(heard.id, section, work);
        }
        self.lands(heard.id, section, msg);
    }

    fn deliver(&mut self, heard: Heard, section: Section, partition: LockId, offset: usize) {
        let Some(&message) = self.queue.logs.get(&partition).and_then(|log| log.get(offset)) else {
            return;
        };
        self.queue.copies.retain(|copy| copy.1 != (partition, offset));
        self.queue.handlers.insert(section.client, (section, message, heard.at));
        self.sections.state(section).uses_rows = true;
        let tally = self.ledger.entry(message).or_default();
        tally.begin(section.client);
        tally.is_handed_on = false;
        let belief = self.beliefs.get(&(partition, section.client));
        let is_last_copy = tally.place == Some((partition, offset));
        tally.delivered_under = belief.filter(|_| is_last_copy).map(|belief| belief.grant);
        let task = self.tasks.of(section);
        let is_untouched = |earlier: &mut Work| {
            let tally = self.ledger.get(earlier);
            tally.is_some_and(|tally| tally.is_undone() && !tally.is_passed && !tally.is_handed_on)
        };
        match task
            .taken
            .take_if(|earlier| !task.has_failed && task.unmade.is_none() && is_untouched(earlier))
        {
            Some(earlier) => task.batch.push(earlier),
            None => task.conclude_all(&mut self.ledger),
        }
        task.succeed();
        (task.taken, task.delivery) = (Some(message), Some((message, heard.id)));
        task.at_hand = Some(AtHand { subject: message.subject, only_in: None, is_picked: true });
    }

    fn acknowledge(&mut self, heard: Heard, client: ProcId, partition: LockId, offset: usize) {
        self.progress.worked(client, heard.at);
        let from = self.queue.offsets.insert(partition, offset).unwrap_or(0);
        let log = self.queue.logs.get(&partition).map_or(&[][..], |log| log);
        for message in log.get(from..offset).unwrap_or_default() {
            let tally = self.ledger.entry(*message).or_default();
            tally.is_passed = tally.place.is_some_and(|last| last.1 < offset);
        }
        let Some(&(section, message, _)) = self.queue.handlers.get(&client) else { return };
        let tally = self.ledger.entry(message).or_default();
        if tally.is_passed && tally.is_undone() && !tally.is_handed_on {
            let state = self.sections.reopen(section);
            (state.is_acknowledged, state.serves[1]) = (true, Some(message));
            self.settle(heard.id, section);
        }
    }

    /// A consumer without any write or job has its effect outside the run, once its work is over.
    fn message_handled(&mut self, id: EventId, at: Micros, section: Section) {
        let handler = self.queue.handlers.get(&section.client).filter(|h| h.0 == section);
        let Some(&(_, message, _)) = handler else { return };
        let state = self.sections.state(section);
        let is_interrupted =
            state.closed == Some(SectionEnd::Crashed) && self.progress.is_busy(section.client, at);
        if !self.setup.writers.contains(&section.client) && !is_interrupted {
            state.performs = Some(message);
            self.perform(id, section, false);
        }
    }
}
