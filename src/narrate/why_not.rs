//! The answer to "Why not?": the condition that a node waits for, and the rule behind a belief.

use lockscope_core::judge::{
    Ask, Interval, LockId, Operation, Reason, Rejection, SessionState, Testimony,
};
use lockscope_core::run::{Run, event, why as causes};
use lockscope_core::sim::{
    Event, EventId, Micros, MsgId, Outcome, ProcId, TaskState, Waiting, What, World,
};
use lockscope_core::systems::{Fact, Locks, Mechanism};

use super::account::Account;
use super::articles::sentence_case;
use super::format::{and, moment, span, stopped};
use super::narrator::Narrator;
use super::sentence::sentence;

const TAKEOVER: &str = "a waiting client sees that the lease has expired, and takes over";
const UNTIL_TOLD: &str = "it acts as the holder until it learns otherwise";

/// The explanation of an unmet condition, or of why a belief persists.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Missing {
    /// A few sentences.
    pub words: String,
    /// The event that caused the situation.
    pub because: Option<EventId>,
    /// The event that resolves the situation in this run.
    pub decides: Option<EventId>,
}

impl Missing {
    fn in_sentence_case(self, run: &Run) -> Missing {
        Missing { words: sentence_case(run.names(), &self.words), ..self }
    }
}

/// The unmet condition behind a refusal or an unsuccessful wait.
pub fn missing(run: &Run, id: EventId) -> Option<Missing> {
    unmet(run, id).map(|missing| missing.in_sentence_case(run))
}

fn unmet(run: &Run, id: EventId) -> Option<Missing> {
    let narrator = Narrator::of(run);
    let event = run.record.events.get(id.0 as usize)?;
    match event.note()? {
        Testimony::Reject(op, _, why) => {
            let because = causes::refuser(run, id);
            let words = narrator.would_pass(id, op, *why, because);
            Some(Missing { words, because, decides: None })
        }
        Testimony::Refuse(_, _, Ask::Acquire, _) => narrator.would_be_granted(id),
        Testimony::Refuse(
            _,
            client,
            ask @ (Ask::Renew | Ask::Release),
            Reason::Held(_) | Reason::Free,
        ) => {
            let what = if *ask == Ask::Renew { "A renewal" } else { "A release" };
            let because = causes::known(run, id)
                .into_iter()
                .rfind(|e| matches!(run.record.event(*e).note(), Some(Testimony::Free(..))));
            let ended = because.map_or_else(String::new, |e| {
                let (who, at) = (narrator.name(*client), narrator.time_of(e));
                format!(" {who} stopped being the holder at {at}.")
            });
            let words = format!("{what} succeeds only while the client holds the lock.{ended}");
            Some(Missing { words, because, decides: None })
        }
        Testimony::Answer(lock, Ask::Acquire, how)
            if *how == Outcome::Refused || causes::put_off(run, id).is_some() =>
        {
            narrator.gave_up(id, *lock)
        }
        Testimony::Answer(_, _, outcome) | Testimony::Told(_, outcome, _) if outcome.unknown() => {
            let because = causes::observed(run, id).first().copied();
            let words = match because {
                Some(kept) => format!("The reply did not arrive in time. {}", sentence(run, kept)),
                None => "The reply was still on its way.".into(),
            };
            Some(Missing { words, because, decides: None })
        }
        _ => None,
    }
}

/// Explains what a blocked node is waiting for. `None` if the node is not blocked.
pub fn waits(run: &Run, world: &World<Locks>, node: ProcId) -> Option<Missing> {
    blocker(run, world, node).map(|missing| missing.in_sentence_case(run))
}

fn blocker(run: &Run, world: &World<Locks>, node: ProcId) -> Option<Missing> {
    let narrator = Narrator::of(run);
    let last = EventId(world.events().checked_sub(1)?);
    let me = narrator.name(node);
    if world.is_down(node) {
        let decides = narrator.next(node, last, |w| matches!(w, What::Restart));
        let words = format!("{me} is down until it is restarted.");
        let because = narrator.previous(node, last, |w| matches!(w, What::Crash(_)));
        return Some(Missing { words, because, decides });
    }
    if let Some((how, until)) = world.halt(node) {
        let decides = narrator.next(node, last, |w| matches!(w, What::Resume));
        let (how, at) = (stopped(how), moment(until));
        let words = format!("{me} is {how} until {at}, so it cannot run code or handle messages.");
        let because = narrator.previous(node, last, |w| matches!(w, What::Halt(..)));
        return Some(Missing { words, because, decides });
    }
    let tasks = run.names().tasks.get(usize::from(node.0)).map_or(0, Vec::len);
    let waiting = (0..tasks).find_map(|task| match world.task(node, task)?.0 {
        TaskState::Waiting(waiting) => Some(*waiting),
        _ => None,
    })?;
    let queued = narrator
        .no_majority(world, node, &waiting, last)
        .or_else(|| narrator.disconnected(world, node, last))
        .or_else(|| narrator.in_line(world, node, last));
    queued.or_else(|| narrator.unanswered(world, node, &waiting, last))
}

/// The rule behind each belief that a client has at a moment, and the event that it rests on.
pub fn beliefs(run: &Run, world: &World<Locks>, node: ProcId) -> Vec<Missing> {
    let narrator = Narrator::of(run);
    let Some(last) = world.events().checked_sub(1).map(EventId) else { return Vec::new() };
    let own = narrator.after(last).beliefs(run).filter(|belief| belief.client == node);
    own.map(|belief| Missing {
        words: sentence_case(run.names(), &narrator.rule(world, belief, last)),
        because: Some(belief.began),
        decides: belief.ended,
    })
    .collect()
}

impl Narrator<'_> {
    pub fn previous(
        &self,
        node: ProcId,
        last: EventId,
        is: impl Fn(&What<Testimony>) -> bool,
    ) -> Option<EventId> {
        let found = (0..=last.0).rev().map(EventId);
        let mut found = found.filter(|id| self.run.record.event(*id).node == node);
        found.find(|id| is(&self.run.record.event(*id).what))
    }

    fn next(
        &self,
        node: ProcId,
        last: EventId,
        is: impl Fn(&What<Testimony>) -> bool,
    ) -> Option<EventId> {
        let later = self.run.record.events.iter().enumerate().skip(last.0 as usize + 1);
        let mut later = later.filter(|(_, e)| e.node == node);
        later.find(|(_, e)| is(&e.what)).map(|(i, _)| EventId(i as u32))
    }

    /// The truths of a lock after an event.
    pub fn holders(&self, lock: LockId, last: EventId) -> Vec<&Interval> {
        self.after(last).truths(self.run).filter(|truth| truth.lock == lock).collect()
    }

    fn would_pass(
        &self,
        id: EventId,
        op: &Operation,
        why: Rejection,
        because: Option<EventId>,
    ) -> String {
        let resource = self.actor(id);
        let by = because.and_then(|e| self.operation(e, self.is_stale(e)));
        let with =
            by.as_ref().map_or_else(String::new, |by| format!(" That token came with {by}."));
        match why {
            Rejection::Lower(seen) => format!(
                "The request needed token {0} or higher because {resource} had seen token \
                 {0}.{with}",
                self.figure(seen)
            ),
            Rejection::Again(seen) => format!(
                "The request needed a token above {0} because each token works only once. \
                 {resource} had already seen token {0}.{with}",
                self.figure(seen)
            ),
            Rejection::Version => {
                let cell = self.cell(op);
                let changed = by.map_or_else(String::new, |by| format!(" {by} changed the value."));
                format!("The write required {cell} to be unchanged since the read.{changed}")
            }
            _ => {
                let lags = causes::lag(self.run, id).map_or_else(String::new, |lag| {
                    let server = self.name(lag.server);
                    format!(" {server} lagged behind, so it gave {resource} an outdated answer.")
                });
                format!("{resource} rejected the request because {}.{lags}", self.reason(op, why))
            }
        }
    }

    /// Names the grants that must end before a client can get a lock.
    pub fn must_end(
        &self,
        lock: LockId,
        client: ProcId,
        last: EventId,
        by_clock: Option<Micros>,
    ) -> Option<String> {
        let holders = self.holders(lock, last);
        let others = holders.iter().filter(|i| i.client != client);
        let who: Vec<String> = others
            .map(|truth| format!("{}{}", self.name(truth.client), self.bracket(truth.grant, last)))
            .collect();
        let name = self.lock(lock);
        let at = by_clock.map_or_else(String::new, |until| format!(" at {}", moment(until)));
        if who.is_empty() {
            // A client that restarted or forgot its grant is blocked by that grant.
            let own = holders.first()?;
            let (me, token) = (self.name(own.client), self.bracket(own.grant, last));
            let asks = |event: &Event<Testimony>| {
                event.node == client
                    && matches!(event.note(), Some(Testimony::Ask { ask: Ask::Acquire, .. }))
            };
            if !self.events_to(last).take((last.0 - own.began.0) as usize).any(asks) {
                return Some(format!("{me} holds {name}, but does not know it."));
            }
            return Some(format!(
                "{me} still holds {name} from an earlier request{token}, so it must wait until \
                 that lock is freed{at}."
            ));
        }
        Some(self.end_of_holders(&who, &holders, last, by_clock))
    }

    /// Says who holds a lock, and what will free it: a release, an expiry, a session's end or only
    /// a deletion. `who` names the holders that are in a client's way.
    fn end_of_holders(
        &self,
        who: &[String],
        holders: &[&Interval],
        last: EventId,
        by_clock: Option<Micros>,
    ) -> String {
        let (noun, name) = (self.run.names().wording.lock, self.lock(holders[0].lock));
        let at = by_clock.map_or_else(String::new, |until| format!(" at {}", moment(until)));
        let (hold, is, release, expire) = match who.len() {
            1 => ("holds", "is", "the holder releases it", "the lease expires"),
            _ => ("hold", "are", "all holders release it", "their leases expire"),
        };
        let wording = self.run.names().wording;
        // Such a grant has no duration of its own, but it ends with its client's lease.
        let is_leased = wording.untimed_grant == wording.timed_grant;
        let by_time = is_leased
            || by_clock.is_some()
            || holders.iter().any(|i| self.term(i.grant).is_some() && !self.has_lost_ttl(i, last));
        let account = Account::at(self.run, self.after(last));
        let is_down = holders.iter().all(|i| account.node(i.client).is_down());
        let is_session = |what: &What<Testimony>| matches!(what, What::Note(Testimony::Session(_)));
        let has_session = |i: &&Interval| self.previous(i.client, last, is_session).is_some();
        let has_exited =
            |i: &&Interval| self.previous(i.client, last, |w| matches!(w, What::End(0))).is_some();
        let (by_session, is_record) = (
            wording.held_by_session,
            self.run.mechanism() == Mechanism::Record && by_clock.is_none(),
        );
        let end = match (is_down, by_time) {
            (_, false) if by_session && (is_down || holders.iter().all(has_exited)) => {
                "stays taken until the session that holds it ends".into()
            }
            (_, false) if by_session => {
                format!("becomes free when {release} or the holder's session ends")
            }
            (_, false) if holders.iter().all(|truth| self.outlives_session(truth, last)) => {
                "stays taken until it is deleted".into()
            }
            (true, false) if holders.iter().all(has_session) => {
                "becomes free when the holder's session ends".into()
            }
            // The server never expires a lock record. A polling client has to notice the expiry and
            // take over.
            (true, true) if is_record => format!("stays taken until {TAKEOVER}"),
            (false, true) if is_record => {
                format!("stays taken until {release}, or until {TAKEOVER}")
            }
            (true, true) => format!("becomes free when {expire}{at}"),
            (false, true) => format!("becomes free when {release} or {expire}{at}"),
            (_, false) if is_down || holders.iter().all(|i| has_exited(i) && !has_session(i)) => {
                "has no TTL, so it stays taken until it is deleted".into()
            }
            (_, false) => format!("becomes free when {release}"),
        };
        let but = if is_down { format!(" but {is} down") } else { String::new() };
        // Only the programs define when a lock in a table is free, so do not say how it ends.
        if self.run.is_unserved(holders[0].lock) {
            return format!("{} {hold} {name}{but}.", and(who));
        }
        format!("{} {hold} {name}{but}. The {noun} {end}.", and(who))
    }

    /// Explains the wait of a disconnected client, which must reconnect first.
    fn disconnected(&self, world: &World<Locks>, node: ProcId, last: EventId) -> Option<Missing> {
        let told = |what: &What<Testimony>| matches!(what, What::Note(Testimony::Session(_)));
        let because = self.previous(node, last, told)?;
        let unsure = Testimony::Session(SessionState::Unsure);
        if self.run.record.event(because).note() != Some(&unsure) {
            return None;
        }
        let (me, none) = (self.name(node), self.no_server(world, node));
        let words = format!("{me} is waiting to reconnect to a server.{none}");
        Some(Missing { words, because: Some(because), decides: self.next(node, last, told) })
    }

    /// Explains the wait of a client that watches its predecessor in the queue.
    pub fn in_line(&self, world: &World<Locks>, node: ProcId, last: EventId) -> Option<Missing> {
        let of = world.facts(node).into_iter().find_map(|fact| match fact {
            Fact::Watch { watcher, of } if watcher == node => Some(of),
            _ => None,
        })?;
        let asked = self.previous(node, last, |what| {
            matches!(what, What::Send(_, Some(Testimony::Ask { ask: Ask::Watch, .. })))
        })?;
        let lock = event::lock(&self.run.record, asked, self.run.record.event(asked))?;
        let ends = |what: &What<Testimony>| matches!(what, What::Deliver(id) if self.run.record.message(*id).body.request == 0);
        let decides = self.next(node, last, ends);
        if decides.is_none()
            && let Some(missing) = self.no_watch(world, (node, of), (lock, asked), last)
        {
            return Some(missing);
        }
        let (me, name) = (self.name(node), self.lock(lock));
        let whose = if of == node { "its own earlier".into() } else { self.whose(of) };
        let mut words = format!("{me} is waiting behind {whose} entry in the queue for {name}.");
        words.extend(self.must_end(lock, node, last, None).map(|holders| format!(" {holders}")));
        Some(Missing { words, because: Some(asked), decides })
    }

    /// Explains why a pending request has no reply yet.
    fn unanswered(
        &self,
        world: &World<Locks>,
        node: ProcId,
        waiting: &Waiting,
        last: EventId,
    ) -> Option<Missing> {
        let waiting = &self.silent(node, waiting, last);
        let peer = self.name(waiting.on);
        let asked = self.request(node, waiting, last)?;
        let what =
            format!("{} “{}” request", self.whose(node), self.run.record.message(asked).body.name);
        if let Some(missing) = self.on_the_way(world, asked, &what, last) {
            return Some(missing);
        }
        let info = self.run.record.message(asked);
        let answered = causes::answer(self.run, asked, last);
        let is_heard =
            |answer| self.run.record.message(answer).delivered.is_some_and(|id| id <= last);
        if world.is_down(waiting.on) && !answered.is_some_and(is_heard) {
            let because = self.previous(waiting.on, last, |w| matches!(w, What::Crash(_)));
            let words = format!("{what} has reached {peer}, but {peer} is down and cannot reply.");
            return Some(Missing { words, because, decides: None });
        }
        if let Some(answer) = answered {
            let what = format!("{} reply", self.whose(waiting.on));
            if let Some(missing) = self.on_the_way(world, answer, &what, last) {
                return Some(missing);
            }
        }
        let stopped = world
            .halt(waiting.on)
            .map(|(how, until)| format!(" {peer} is {} until {}.", stopped(how), moment(until)));
        if let (None, Some(stopped)) = (answered, &stopped) {
            let because = self.previous(waiting.on, last, |w| matches!(w, What::Halt(..)));
            let decides = self.next(waiting.on, last, |w| matches!(w, What::Resume));
            let words = format!("{peer} has not read {what} yet.{stopped}");
            return Some(Missing { words, because, decides });
        }
        let Some(Testimony::Ask { lock, ask: Ask::Acquire | Ask::Watch | Ask::WatchAll, .. }) =
            self.run.record.event(info.sent).note()
        else {
            let heard = answered.is_some();
            let words = format!("{peer} has received {what} but has not replied yet.");
            return (!heard).then_some(Missing { words, because: info.delivered, decides: None });
        };
        self.for_the_lock(world, node, waiting.on, *lock, last, stopped.unwrap_or_default())
    }

    /// Explains the wait of a client whose acquire was deferred.
    fn for_the_lock(
        &self,
        world: &World<Locks>,
        node: ProcId,
        service: ProcId,
        lock: LockId,
        last: EventId,
        stopped: String,
    ) -> Option<Missing> {
        let me = self.name(node);
        let facts = world.facts(service);
        let ends = facts.iter().filter_map(|fact| match fact {
            Fact::Ring { lock: of, until, .. } if *of == lock => *until,
            _ => None,
        });
        let holders = self.must_end(lock, node, last, ends.max());
        let holders = holders.or_else(|| self.closed(world, lock, last));
        let mut holders = holders.or_else(|| self.shared_out(lock, last))?;
        let queue = facts.iter().find_map(|fact| match fact {
            Fact::Queue { lock: of, waiting } if *of == lock => {
                let place = waiting.iter().position(|p| *p == node)?;
                Some(&waiting[..place])
            }
            _ => None,
        });
        let because = self.holders(lock, last).iter().find(|i| i.client != node).map(|i| i.began);
        let events = self.run.record.events.iter().enumerate().skip(last.0 as usize + 1);
        let mut later = events.map(|(i, e)| (EventId(i as u32), e));
        let decides = match &queue {
            Some(before) => {
                if !before.is_empty() {
                    let is = if before.len() == 1 { "is" } else { "are" };
                    let who = self.names(before.iter());
                    holders.push_str(&format!(" {who} {is} ahead of {me} in the queue."));
                }
                later.find_map(|(id, e)| match e.note()? {
                    Testimony::Free(..) if event::lock(&self.run.record, id, e) == Some(lock) => {
                        Some(id)
                    }
                    _ => None,
                })
            }
            // The service has not queued the client, so the client must retry.
            None => {
                let again = later.find(|(_, e)| {
                    let asks = matches!(e.note(), Some(Testimony::Ask { ask: Ask::Acquire, .. }));
                    e.node == node && asks
                });
                if let Some((_, event)) = again {
                    holders.push_str(&format!(" {me} retries at {}.", moment(event.at)));
                }
                again.map(|a| a.0)
            }
        };
        let words = format!("{me} is waiting. {holders}{stopped}");
        Some(Missing { words, because, decides })
    }

    /// The message that a waiting instruction sent last.
    pub fn request(&self, node: ProcId, waiting: &Waiting, last: EventId) -> Option<MsgId> {
        let messages = &self.run.record.messages;
        let sent = messages[..messages.partition_point(|m| m.sent <= last)].iter().enumerate();
        let mut own = sent.rev().filter(|(_, m)| (m.from, m.to) == (node, waiting.on));
        let same = own.clone().find(|(_, m)| {
            let kind = event::kind(self.run.record.event(m.sent));
            // An instruction that needs several requests waits for the latest one.
            let parts: &[&str] = match waiting.verb {
                "acquire" => &["fetch-token", "enter", "list", "watch", "find"],
                "enter" => &["acquire", "find"],
                "await" => &["watch"],
                _ => &[],
            };
            kind == waiting.verb || parts.contains(&kind)
        });
        // A client with a session may have to connect before it can send its request.
        same.or_else(|| own.next()).map(|(index, _)| MsgId(index as u32))
    }

    /// Explains an undelivered message: lost, held at a cut, or in flight.
    fn on_the_way(
        &self,
        world: &World<Locks>,
        msg: MsgId,
        what: &str,
        last: EventId,
    ) -> Option<Missing> {
        let info = self.run.record.message(msg);
        let to = self.name(info.to);
        if info.delivered.is_some_and(|d| d <= last) {
            return None;
        }
        if let Some(lost) = info.lost.filter(|l| *l <= last) {
            let mut words = format!("{what} was lost on its way to {to}.");
            if world.is_down(info.to) {
                words += &format!(" {to} is down, so it cannot reply until it restarts.");
            }
            return Some(Missing { words, because: Some(lost), decides: None });
        }
        let held = self.previous(info.from, last, |w| matches!(*w, What::Hold(own) if own == msg));
        if let Some(held) = held.filter(|_| world.is_cut(info.from, info.to)) {
            let words = format!("{what} is held up until the link to {to} is back up.");
            let healed = |w: &What<Testimony>| matches!(*w, What::Heal(own) if own == info.to);
            let decides = self.next(info.from, last, healed);
            return Some(Missing { words, because: Some(held), decides });
        }
        let words = format!("{what} is on its way to {to}.");
        Some(Missing { words, because: Some(info.sent), decides: info.delivered.or(info.lost) })
    }

    /// Explains why a client believes that it holds a lock, and how the belief can end.
    fn rule(&self, world: &World<Locks>, belief: &Interval, last: EventId) -> String {
        let (me, lock) = (self.name(belief.client), self.lock(belief.lock));
        let token = self.bracket(belief.grant, last);
        let believes = format!(
            "{me} thinks it holds {lock}{token} because it received the grant at {}.",
            self.time_of(belief.began)
        );
        let facts = world.facts(belief.client);
        let deadline = facts.iter().find_map(|fact| match fact {
            Fact::Ring { lock: of, until, .. } if *of == belief.lock => Some(*until),
            _ => None,
        });
        let Some(deadline) = deadline else {
            return format!("{believes} {me} has no local deadline, so {UNTIL_TOLD}.");
        };
        let own = match deadline {
            None => format!("{me} cannot reach its local deadline while its clock is stopped."),
            Some(deadline) if deadline > world.now() => {
                let counted = self.counted_from(belief, deadline, last);
                format!("{me}'s local deadline is at {}{counted}.", moment(deadline))
            }
            Some(_) => format!("{me}'s local deadline has passed."),
        };
        let programs = self.run.names().programs.get(usize::from(belief.client.0));
        let mut lines = programs.into_iter().flatten().flatten();
        let looks = match self.run.setting("deadline.rule", last).as_str() {
            "timer" => format!("A timer tells {me} when the deadline passes."),
            _ if lines.any(|line| line.trim_start().starts_with("check")) => {
                format!("{me} checks the deadline only when its program runs “check”.")
            }
            _ => format!("{me} never checks the deadline, so {UNTIL_TOLD}."),
        };
        format!("{believes} {own} {looks}")
    }

    /// Names the event that the deadline counts from, if one matches: `, 10 s after it asked`.
    fn counted_from(&self, belief: &Interval, deadline: Micros, last: EventId) -> String {
        let Some(term) = self.term(belief.grant) else { return String::new() };
        let events = self.run.record.events.iter().take(last.0 as usize + 1).rev();
        let mut own = events.filter(|e| e.node == belief.client);
        own.find_map(|e| {
            let (lock, what) = match *e.note()? {
                Testimony::Ask { lock, ask: Ask::Acquire, .. } => (lock, "it asked for the lock"),
                Testimony::Ask { lock, ask: Ask::Renew, .. } => (lock, "it asked to renew"),
                Testimony::Answer(lock, Ask::Renew, _) => (lock, "its renewal was accepted"),
                Testimony::Believe(lock, ..) => (lock, "the grant arrived"),
                _ => return None,
            };
            let is_start = lock == belief.lock && e.at.plus(term) == deadline;
            is_start.then(|| format!(", {} after {what}", span(term)))
        })
        .unwrap_or_default()
    }
}
