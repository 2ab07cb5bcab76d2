//! Tells a cause in the order of time: `Client A was paused for 12 s, and its lease expired after 10 s.`

use lockscope_core::judge::{Ask, Testimony};
use lockscope_core::run::event::is_overwrite;
use lockscope_core::run::why::forgotten;
use lockscope_core::sim::{CrashKind, EventId, MessageFault, Micros, MsgId, ProcId, What};
use lockscope_core::systems::{AdminCommand, Mechanism};

use super::loss::{Loss, LossKind};
use super::trace::Cause;
use crate::facts::{Strike, StrikeKind};
use crate::format::{quoted, span, stopped, times};
use crate::headline_clauses::removed;
use crate::narrator::Narrator;

impl Narrator<'_> {
    pub(crate) fn cause_in_words(&self, cause: &Cause) -> Option<String> {
        let last = cause.until?;
        Narrator::at(self.run, self.judged, last, self.run.record.event(last).at).chain(cause)
    }

    fn chain(&self, cause: &Cause) -> Option<String> {
        let mut all = cause.faults.strikes.clone();
        all.retain(|strike| !cause.losses.iter().any(|loss| loss.is_due_to(strike)));
        let (mut said, mut strikes) = (Vec::new(), &all[..]);
        for loss in &cause.losses {
            let before;
            (before, strikes) =
                strikes.split_at(strikes.partition_point(|own| own.event <= loss.event));
            said.extend(self.strikes_in_words(before));
            // A holder's wrong clock hides the expiry, and does not bring it about.
            let is_direct = before.last().is_some_and(|strike| strike.hurries() != Some(false));
            let is_holders = before.last().is_some_and(|strike| {
                matches!(strike.kind, StrikeKind::Stop) && strike.hit.contains(&loss.client)
            });
            match (said.last_mut().filter(|_| is_direct), &loss.kind) {
                (Some(fault), LossKind::Expired) => {
                    let whose = if is_holders { "its".into() } else { self.whose(loss.client) };
                    *fault += &format!(", and {}", self.expiry(loss, &whose));
                }
                _ => said.push(self.loss_in_words(loss)),
            }
        }
        said.extend(self.strikes_in_words(strikes));
        said.extend(cause.faults.is_merely_enough.then(|| {
            match cause.faults.strikes.len() {
                1 => "That fault is enough, although the result also comes about without it".into(),
                _ => "These faults are enough together, although the result does not need each one"
                    .into(),
            }
        }));
        (!said.is_empty()).then(|| said.join(". ") + ".")
    }

    fn loss_in_words(&self, loss: &Loss) -> String {
        let (who, whose, lock) =
            (self.name(loss.client), self.whose(loss.client), self.lock(loss.lock));
        let wording = self.run.names().wording;
        let (noun, so) = match self.run.mechanism() {
            Mechanism::Queue(entry) => (entry, String::new()),
            Mechanism::Quorum => ("key", format!(", so {who} lost its quorum")),
            Mechanism::Grant | Mechanism::Record => (wording.lock, String::new()),
        };
        let held = format!("{whose} {noun}{so}");
        match loss.kind {
            LossKind::Expired => self.expiry(loss, &whose),
            LossKind::Forgotten(ref servers) => {
                let is_back = |own: &ProcId| self.restart(*own, loss.grant.0).is_some();
                let how = if servers.iter().all(is_back) { "restarted" } else { "crashed" };
                format!("{} {how} and forgot {held}", self.names(servers.iter()))
            }
            LossKind::Failover(new, old) => {
                format!("{}, and had no copy of {held}", self.failover(new, old))
            }
            LossKind::Evicted(server) if wording.evicts_by_itself => {
                format!("{} evicted {held}", self.name(server))
            }
            LossKind::Evicted(_) => format!("An administrator deleted {held}"),
            LossKind::Removed(by) => {
                format!("{} {} {held}", self.name(by), removed(self.run, loss.event))
            }
            LossKind::Released | LossKind::StrayRelease
                if is_overwrite(&self.run.record, loss.event) =>
            {
                format!("{who} overwrote its own {noun}")
            }
            LossKind::Released => format!("{who} released {lock} before its work had taken effect"),
            LossKind::StrayRelease => {
                format!("One of {whose} own requests freed {lock} while {who} was using it")
            }
            LossKind::SessionEnded => format!("{whose} session ended, which freed {lock}"),
            LossKind::LeftGroup => {
                format!("{who} did not poll in time, so its library left the group")
            }
            LossKind::NeverHeld => self.assumption(loss),
        }
    }

    fn expiry(&self, loss: &Loss, whose: &str) -> String {
        let (wording, renewal) = (self.run.names().wording, self.run.record.event(loss.renewed));
        let lease = match (self.run.mechanism(), loss.ttl) {
            (Mechanism::Quorum, _) => {
                return match loss.early_by(self.run) {
                    Some(by) => {
                        format!("{whose} quorum ended {} early because a key expired", span(by))
                    }
                    None => format!("{whose} keys expired"),
                };
            }
            (_, Some(_)) => format!("{whose} {}", wording.timed_grant),
            (_, None) => format!("{whose} {}", wording.untimed_grant),
        };
        let when = match (loss.early_by(self.run), loss.ttl, renewal.note()) {
            (Some(by), ..) => format!(" {} early", span(by)),
            (_, None, _) => String::new(),
            (_, Some(ttl), Some(&Testimony::Extend(.., by))) if self.has_cut_ttl(loss) => {
                format!(" after {} renewal had cut the TTL to {}", self.whose(by), span(ttl))
            }
            (.., Some(Testimony::Extend(..))) => {
                format!(" {} after its last renewal", self.lifetime(loss))
            }
            _ => format!(" after {}", self.lifetime(loss)),
        };
        match self.run.mechanism() {
            Mechanism::Queue(entry) => format!("{lease} expired{when}, which deleted its {entry}"),
            _ => format!("{lease} expired{when}"),
        }
    }

    /// Whether the last renewal left the grant with a shorter TTL than it began with.
    fn has_cut_ttl(&self, loss: &Loss) -> bool {
        loss.renewed != loss.grant.0 && loss.ttl < self.term(loss.grant)
    }

    /// The TTL, unless the grant has lasted noticeably longer. Redis adds a millisecond.
    fn lifetime(&self, loss: &Loss) -> String {
        let lasted = loss.at.since(self.run.record.event(loss.renewed).at);
        span(loss.ttl.filter(|ttl| lasted.since(*ttl) <= Micros::from_millis(1)).unwrap_or(lasted))
    }

    fn assumption(&self, loss: &Loss) -> String {
        let (who, lock) = (self.name(loss.client), self.lock(loss.lock));
        let fact = match self.other_holder(loss.lock, loss.client, loss.event) {
            Some(other) => format!(" while {} was the holder", self.name(other.client)),
            None => ", which was wrong".into(),
        };
        format!("{who} assumed that it had {lock}{fact}")
    }

    fn failover(&self, new: ProcId, old: ProcId) -> String {
        format!("{} took over from {} in a failover", self.name(new), self.name(old))
    }

    /// A node's first restart after an event.
    fn restart(&self, node: ProcId, after: EventId) -> Option<EventId> {
        let mut later = (0..).map(EventId).zip(self.events).skip(after.0 as usize);
        later
            .find(|(_, own)| own.node == node && matches!(own.what, What::Restart))
            .map(|own| own.0)
    }

    /// ` for 12 s`. The length of a fault that still lasts would tell the future.
    pub(crate) fn length(&self, strike: &Strike, word: &str) -> String {
        match strike.until <= self.now {
            true => format!(" {word} {}", span(strike.until.since(strike.from))),
            false => String::new(),
        }
    }

    /// One sentence for each fault, or for several that are alike.
    fn strikes_in_words(&self, strikes: &[Strike]) -> Vec<String> {
        let each = Vec::from_iter(strikes.iter().map(|strike| self.strike_in_words(strike)));
        let told = each.chunk_by(String::eq).map(|alike| match alike.len() {
            1 => alike[0].clone(),
            many => format!("{}, {}", alike[0], times(many)),
        });
        told.collect()
    }

    fn strike_in_words(&self, strike: &Strike) -> String {
        let node = self.run.record.event(strike.event).node;
        let (who, whose) = (self.name(node), self.whose(node));
        match strike.kind {
            StrikeKind::Stop => self.stop_in_words(strike),
            StrikeKind::Partition(ways) => {
                self.partition(ways, "cut") + &self.length(strike, "for")
            }
            StrikeKind::ClockStep(by) => {
                let way = if by < 0 { "back" } else { "forward" };
                format!("{whose} clock jumped {way} by {}", span(Micros(by.unsigned_abs())))
            }
            StrikeKind::ClockRate(rate) => {
                format!("{whose} clock ran at {rate} times normal speed")
            }
            StrikeKind::Message(id, fault) => {
                let fate = match fault {
                    MessageFault::Drop => "was lost",
                    MessageFault::Delay(_) => &format!("was delayed{}", self.length(strike, "by")),
                    MessageFault::Duplicate(_) => "arrived twice",
                };
                format!("{} {fate}", self.struck_message(id))
            }
            StrikeKind::Admin(AdminCommand::Lead { after, .. }) => self.failover(node, after),
            StrikeKind::Admin(AdminCommand::Evict(lock)) => {
                match self.run.names().wording.evicts_by_itself {
                    true => format!("{who} evicted {}", self.lock(lock)),
                    false => format!("An administrator deleted {}", self.lock(lock)),
                }
            }
            StrikeKind::Admin(AdminCommand::Terminate(client)) => {
                format!("An administrator terminated {} connection", self.whose(client))
            }
        }
    }

    fn stop_in_words(&self, strike: &Strike) -> String {
        let event = self.run.record.event(strike.event);
        let (who, length) = (self.name(event.node), self.length(strike, "for"));
        let went_down = match event.what {
            What::Halt(how, _) => return format!("{who} was {}{length}", stopped(how)),
            What::PauseTask(task, _) => {
                let task = quoted(&self.run.names().tasks[usize::from(event.node.0)][task]);
                return format!("{} task {task} was paused{length}", self.whose(event.node));
            }
            What::Crash(CrashKind::Clean) => "shut down",
            What::Crash(CrashKind::Power) => "lost power",
            _ => "crashed",
        };
        let back = match self.restart(event.node, strike.event) {
            Some(id) if forgotten(self.run, id).is_empty() => " and restarted",
            Some(_) => " and restarted without its highest token",
            None => "",
        };
        format!("{who} {went_down}{back}")
    }

    /// Names the smaller side first.
    pub(crate) fn partition(&self, ways: &[(ProcId, ProcId)], cuts: &str) -> String {
        let [few, many] = crate::facts::sides(ways).map(|side| self.names(side.iter()));
        format!("A partition {cuts} {few} off from {many}")
    }

    /// `Client A's write to the storage`.
    pub(crate) fn struck_message(&self, id: MsgId) -> String {
        let record = &self.run.record;
        let what = match record.event(record.sending(id)).note() {
            Some(Testimony::Write(..)) => "write",
            Some(Testimony::Claim(_)) => "claim",
            Some(Testimony::Read(_)) => "read request",
            Some(Testimony::Ask { ask: Ask::Renew, .. }) => "renewal request",
            Some(Testimony::Ask { ask: Ask::Release, .. }) => "release request",
            Some(Testimony::Ask { .. }) => "request",
            Some(Testimony::Wake(..)) => "notification",
            _ if self.is_answer(id) => "reply",
            _ => "message",
        };
        let (from, to) = (record.message(id).from, record.message(id).to);
        format!("{} {what} to {}", self.whose(from), self.name(to))
    }
}
