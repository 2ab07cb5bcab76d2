//! Holds each sentence of a caption, or of the line that names the holder, against the world and the events so far.
//!
//! It uses no account, scene or interval. A sentence that it does not know
//! fails the test, so a new sentence needs its check here.

use lockscope_cluster::{Moment, short_name};
use lockscope_core::judge::{
    Ask, Operation, Rejection, ServerRole, SessionState, Testimony, TruthEnd, Write,
};
use lockscope_core::run::{NodeKind, Run};
use lockscope_core::sim::{Event, EventId, Micros, Outcome, ProcId, What, World};
use lockscope_core::systems::{Check, Fact, Locks};

type Past<'r> = &'r [Event<Testimony>];
/// Its place among the accepted writes, its client and its sum.
type Deposit = (usize, ProcId, i64);
/// A sentence with `{}` for its names and numbers, and whether it is true with these.
type Claim = (&'static str, fn(&Reality, &[&str]) -> bool);

/// One moment of a run.
pub struct Reality<'r> {
    pub run: &'r Run,
    pub past: Past<'r>,
    pub now: Micros,
    pub world: World<Locks>,
    /// Time stands still on the stage.
    pub is_stopped: bool,
    pub is_checking: bool,
}

/// Questions and advice that claim nothing.
const NO_CLAIM: [&str; 6] = [
    "Now the faults are up to you",
    "You can pause a client, crash a server or partition the network",
    "The run begins",
    "It cannot know whether its request arrived",
    "Rewind it, or start again",
    "Now deliver the message",
];

/// The number in a word such as `$110`.
fn amount(word: &str) -> Option<i64> {
    word.trim_start_matches('$').parse().ok()
}

const ON_LOCKS: &[Claim] = &[
    ("Nobody has the {}", |r, _| grants_at(r.past, r.now).is_empty()),
    ("{} has the {}", |r, w| r.holders() == [r.node(w[0])] && r.knows(r.node(w[0]))),
    ("The {} is in {}’s name", |r, w| r.holders() == [r.node(w[1])] && !r.knows(r.node(w[1]))),
    ("Nobody can get the {}", |r, _| !r.is_quorum(r.servers_up())),
    ("{} does not know that the lock was lost in between", |r, w| r.is_stale(r.node(w[0]))),
    ("The lock is free", |r, _| r.holders().is_empty()),
    ("The {} is still in {}’s name", |r, w| {
        r.holders() == [r.node(w[1])] && !r.knows(r.node(w[1]))
    }),
    ("{} is down, but still has the {}", |r, w| {
        r.holders() == [r.node(w[0])] && r.world.is_down(r.node(w[0]))
    }),
    ("{}’s grant is under way", |r, w| {
        r.is_unaware(r.node(w[0])) && r.is_under_way_to(r.node(w[0]))
    }),
    ("The {} is {}’s, but {} does not know yet", |r, w| r.is_unaware(r.node(w[1]))),
    ("{}’s {} is the lowest, but {} does not know yet", |r, w| r.is_unaware(r.node(w[0]))),
    ("{}’s key is on a quorum, but {} does not know yet", |r, w| r.is_unaware(r.node(w[0]))),
    ("{} thinks it holds the lock, but {}", |r, w| r.is_mistaken(w[0], w[1])),
    ("{} think they hold the lock, but {}", |r, w| r.is_mistaken(w[0], w[1])),
    ("{} got the {} again, with the same {} {}", |r, w| {
        let own = r.past.iter().filter(|event| event.node == r.node(w[0]));
        let got = own.filter(|event| matches!(event.note(), Some(Testimony::Believe(..))));
        let tokens = got.filter_map(|event| r.run.token(event));
        tokens.filter(|token| lockscope_narrate::figure(r.run.names(), *token) == w[3]).count() > 1
    }),
    ("{} got the {}", |r, w| {
        r.latest(|event| matches!(event.note(), Some(Testimony::Believe(..)))).1 == r.node(w[0])
    }),
    ("{} got a quorum, but too late", |r, w| r.latest(is_too_late).1 == r.node(w[0])),
    ("{} had passed, so no validity time was left", |r, w| {
        let count = r.past[r.latest(is_too_late).0].note();
        matches!(count, Some(Testimony::Count(.., spent, _)) if lockscope_narrate::span(*spent) == w[0])
    }),
    ("{} found its own {} again", |r, w| {
        r.latest(|event| matches!(event.note(), Some(Testimony::Answer(_, Ask::Find, Outcome::Ok))))
            .1
            == r.node(w[0])
    }),
    ("{} found no {} of its own", |r, w| {
        r.latest(|event| {
            matches!(event.note(), Some(Testimony::Answer(_, Ask::Find, Outcome::Refused)))
        })
        .1 == r.node(w[0])
    }),
    ("It had got no reply, so it listed the queue to see whether it was in it", |r, _| {
        let (asked, client) =
            r.latest(|event| matches!(event.note(), Some(Testimony::Ask { ask: Ask::Find, .. })));
        let sent =
            r.past[..asked].iter().filter_map(Event::message).map(|id| r.run.record.message(id));
        sent.filter(|message| message.from == client && message.body.request != 0).any(|request| {
            !r.run.record.messages.iter().any(|reply| {
                reply.to == client
                    && reply.conn == request.conn
                    && reply.body.request == request.body.request
                    && reply.delivered.is_some_and(|at| (at.0 as usize) < asked)
            })
        }) || r.has_reported(client, SessionState::Unsure)
    }),
    ("{} got no reply, and gave up", |r, w| {
        let mut of_client = r.past.iter().filter(|event| event.node == r.node(w[0]));
        of_client.any(
            |event| matches!(event.note(), Some(Testimony::Told(_, outcome, _)) if outcome.unknown()),
        )
    }),
    ("The {} has done no harm so far", |r, _| r.has_harmless_write()),
    ("Its earlier {} had not ended", |r, _| {
        let got = Vec::from_iter(r.past.iter().filter_map(|event| match event.note()? {
            Testimony::Believe(_, grant, _) => Some(grant),
            _ => None,
        }));
        (0..got.len()).any(|at| got[..at].contains(&got[at]))
    }),
    ("{} {} {}’s lock", |r, w| {
        r.lost_lock(w[2]).is_some_and(|(_, why)| why == TruthEnd::Removed(r.node(w[0])))
    }),
    ("{} got the {} while {} still thought it had it", |r, w| {
        let got = r.last_of(r.node(w[0]), |e| matches!(e.note(), Some(Testimony::Believe(..))));
        let (then, other) = (&r.past[..got], r.node(w[2]));
        is_stale(then, other) && !is_paused(then, other)
    }),
    ("{}’s keys fell below a quorum", |r, w| r.lost_lock(w[0]).is_some()),
    ("{}’s {} expired", |r, w| matches!(r.lost_lock(w[0]), Some((_, TruthEnd::Expired(_))))),
    ("{} lost the {}", |r, w| r.lost_lock(w[0]).is_some()),
    ("{} was paused, so it did not notice", |r, w| {
        r.lost_lock(w[0]).is_some_and(|(at, _)| is_paused(&r.past[..at], r.node(w[0])))
    }),
    ("{}’s library reported the {} as lost", |r, w| {
        r.past.iter().any(|event| event.node == r.node(w[0]) && is_loss(event))
            && !r.has_only_been_disconnected(r.node(w[0]))
    }),
    ("{}’s library reported the {} as suspended", |r, w| {
        r.has_reported(r.node(w[0]), SessionState::Unsure)
    }),
    ("{} reconnected, and its session had survived", |r, w| {
        r.has_reported(r.node(w[0]), SessionState::Resumed)
    }),
    ("{}’s session expired at the next tick after its {} timeout", |r, w| {
        r.past.iter().filter_map(Event::note).any(|note| {
            matches!(*note, Testimony::Lapse { client, silent, span, .. }
                if client == r.node(w[0]) && silent > span && lockscope_narrate::span(span) == w[1])
        })
    }),
    ("{}’s old {} is still the lowest", |r, w| {
        let client = r.node(w[0]);
        r.holders() == [client] && !r.knows(client) && r.has_left_a_session(client)
    }),
    ("Its program did not check that, and went on", |r, _| {
        let (at, node) = r.latest(is_loss);
        let own = r.run.record.events[at..].iter().filter(|event| event.node == node);
        let mut attempt = own.take_while(|e| !matches!(e.note(), Some(Testimony::Ask { .. })));
        attempt.any(|event| matches!(event.note(), Some(Testimony::Write(..))))
    }),
    ("{}’s watch moved from {} to {}", |r, w| {
        let watched = r.past.iter().filter_map(|event| match event.note()? {
            Testimony::Watched { watcher, of, .. } if *watcher == r.node(w[0]) => *of,
            _ => None,
        });
        let mut watched = Vec::from_iter(watched);
        watched.dedup();
        watched.ends_with(&[r.node(w[1]), r.node(w[2])])
    }),
    ("{}’s entry was gone, but it was not {}’s turn yet", |r, w| {
        let is_watch = |e: &Event<_>| matches!(e.note(), Some(Testimony::Watched { watcher, of: Some(_), .. }) if *watcher == r.node(w[1]));
        let moved = r.past.iter().rposition(is_watch).unwrap();
        !holders(&r.past[..moved]).contains(&r.node(w[1]))
    }),
];

/// Whether a majority of the servers is up. `None` if the sentence has counted wrongly.
fn has_up(reality: &Reality, words: &[&str]) -> Option<bool> {
    let (up, all) = (reality.servers_up(), reality.run.names().of_kind(NodeKind::Service).count());
    ([words[0], words[1]] == [up.to_string(), all.to_string()]).then_some(2 * up > all)
}

const ON_FAULTS: &[Claim] = &[
    ("{} is paused", |r, w| r.all(w[0], Reality::is_paused)),
    ("All lock servers are down", |r, _| r.servers_up() == 0),
    ("{} has crashed", |r, w| r.world.is_down(r.node(w[0]))),
    ("It sends nothing more", |r, _| r.world.is_down(r.latest(is_crash).1)),
    ("{} of {} servers {} up, which is no quorum", |r, w| has_up(r, w) == Some(false)),
    ("{} of {} servers {} up, so clients can still reach a quorum", |r, w| {
        has_up(r, w) == Some(true) && r.living().all(|c| r.reaches_quorum(c)) && r.is_led()
    }),
    ("No client can reach a quorum", |r, _| !r.living().any(|client| r.reaches_quorum(client))),
    ("{} cannot reach a quorum", |r, w| r.all(w[0], |r, client| !r.reaches_quorum(client))),
    ("The servers have no working leader", |r, _| !r.is_led()),
    ("They will elect a new one after a timeout", |r, _| {
        !r.is_led() && r.roles().any(|(_, role)| matches!(role, ServerRole::Follows(_)))
    }),
    ("They are electing one", |r, _| !r.is_led()),
    ("{} was elected leader", |r, w| {
        let leads = |e: &Event<_>| matches!(e.note(), Some(Testimony::Stand(ServerRole::Leads(_))));
        r.latest(leads).1 == r.node(w[0])
    }),
    ("It has sent its read, but not its write", |r, _| r.progress_at_pause() == "read"),
    ("It has already sent its write", |r, _| r.progress_at_pause() == "write"),
    ("It was waiting for the {}", |r, _| {
        let (at, node) = r.latest(|event| matches!(event.what, What::Halt(..)));
        let mut own = r.past[..at].iter().rev().filter(|event| event.node == node);
        let last = own.find_map(|event| match event.note()? {
            Testimony::Ask { ask, .. } if *ask != Ask::Release => Some(true),
            Testimony::Believe(..) => Some(false),
            _ => None,
        });
        last != Some(false) && !believes(&r.past[..at], node)
    }),
    ("It has no write pending", |r, _| r.progress_at_pause().is_empty()),
    ("{} woke up", |r, w| r.latest(is_resume).1 == r.node(w[0]) && !r.is_paused(r.node(w[0]))),
    ("{} had sent its write before the pause", |r, _| {
        let (at, node) = r.latest(is_resume);
        progress(&r.past[..at], node) == "write"
    }),
    ("{} was not using the {} when it paused", |r, _| {
        let (at, node) = r.latest(is_resume);
        !believes(&r.past[..at], node)
    }),
    ("{} was granted the {} during the pause, and lost it again", |r, _| {
        let (at, node) = r.latest(is_resume);
        let resumed = r.run.record.events.partition_point(|event| event.at <= r.past[at].at);
        !believes(&r.past[..at], node) && is_stale(&r.run.record.events[..resumed], node)
    }),
    ("{} had lost the {} by then", |r, _| {
        let (at, node) = r.latest(is_resume);
        is_stale(&r.past[..=at], node)
    }),
    ("{}’s {} had outlasted the pause", |r, _| {
        let (at, node) = r.latest(is_resume);
        holders(&r.past[..at]).contains(&node)
    }),
    ("{} restarted", |r, w| r.latest(is_restart).1 == r.node(w[0])),
    ("It had forgotten {}’s {}", |r, w| {
        let (at, server) = r.latest(is_restart);
        let crash = r.past[..at].iter().rposition(|e| e.node == server && is_crash(e)).unwrap();
        let keeps = |event: usize| {
            let facts = r.run.world_at(EventId(event as u32)).facts(server);
            facts
                .iter()
                .any(|f| matches!(f, Fact::Holder { client, .. } if *client == r.node(w[0])))
        };
        keeps(crash - 1) && !keeps(at)
    }),
    ("At {}: {}", |r, w| {
        let jump = r.past.iter().rfind(|event| matches!(event.what, What::Fault(..))).unwrap();
        w[0] == lockscope_narrate::moment(jump.at) && w[1].contains("clock")
    }),
];

/// `free_captions.rs` checks that the action is the learner's last one.
const ON_ACTIONS: &[Claim] = &[
    ("You paused {}", |r, w| r.has_had(w[0], |event| matches!(event.what, What::Halt(..)))),
    ("You paused {} for {}", |r, w| {
        r.past.iter().any(|event| {
            event.node == r.node(w[0])
                && matches!(event.what, What::Halt(_, span) if lockscope_narrate::span(span) == w[1])
        })
    }),
    ("You woke {}", |r, w| r.has_had(w[0], is_resume) && !r.is_paused(r.node(w[0]))),
    ("You crashed {}", |r, w| r.world.is_down(r.node(w[0]))),
    ("You restarted {}", |r, w| r.has_had(w[0], is_restart)),
    ("You crashed and restarted {}", |r, w| {
        r.has_had(w[0], is_crash) && r.has_had(w[0], is_restart)
    }),
    ("You jumped {}’s clock", |r, w| {
        r.has_had(w[0], |event| matches!(event.what, What::Fault(..)))
    }),
    ("You added client {}", |r, w| r.clients().any(|client| client == r.node(w[0]))),
    ("You switched {} “Reject stale writes”", |r, w| r.is_checking == (w[0] == "on")),
    ("You set the {} to {}", |r, w| {
        let settings = &r.run.compiled.settings;
        settings
            .ttl_key()
            .is_some_and(|key| lockscope_narrate::span(settings.duration(key)) == w[1])
    }),
    ("You cut off {}", |r, w| r.is_cut_off(w[0])),
    ("{} was cut off", |r, w| r.is_cut_off(w[0])),
    ("{} were cut off", |r, w| r.is_cut_off(w[0])),
    ("You cut the link between {} and {}", |r, w| r.world.is_cut(r.node(w[0]), r.node(w[1]))),
    ("The link between {} and {} was cut", |r, w| r.world.is_cut(r.node(w[0]), r.node(w[1]))),
    ("You healed the link between {} and {}", |r, w| !r.world.is_cut(r.node(w[0]), r.node(w[1]))),
    ("The link between {} and {} was healed", |r, w| !r.world.is_cut(r.node(w[0]), r.node(w[1]))),
    ("You healed the links of {}", |r, _| r.has_edit("heal")),
    ("The links of {} were healed", |r, _| r.has_edit("heal")),
    ("You healed the partition", |r, _| r.cut_links() == 0),
    ("The partition was healed", |r, _| r.cut_links() == 0),
    ("You held back {}", |r, _| r.has_edit("delay")),
    ("{} was held back", |r, _| r.has_edit("delay")),
    ("You delivered {}", |r, _| r.has_edit("delay")),
    ("You stopped delaying {}", |r, _| r.has_edit("delay")),
    ("You made the network lose {}", |r, _| r.has_edit("drop")),
    ("{} was lost", |r, _| r.has_edit("drop")),
];

const ON_DATA: &[Claim] = &[
    ("{} wrote {} over {}’s {}, and the storage accepted it", |r, w| {
        let mut writes = r.writes().rev().skip_while(|(op, _)| op.section.client != r.node(w[0]));
        let value = |sum: &str| sum.split_whitespace().filter_map(amount).sum();
        let is_pair =
            |((new_op, new), (old_op, old)): ((&Operation, &Write), (&Operation, &Write))| {
                (new_op.section.client, new.value) == (r.node(w[0]), value(w[1]))
                    && (old_op.section.client, Some(old.value)) == (r.node(w[2]), amount(w[3]))
            };
        writes.clone().zip(writes.by_ref().skip(1)).any(is_pair)
    }),
    ("{}’s ${} is gone", |r, w| r.has_lost(w[1], Some(w[0]))),
    ("The data went wrong", |r, _| {
        let mut seen =
            r.run.judgement.findings.iter().filter(|own| (own.event().0 as usize) < r.past.len());
        seen.any(|own| own.is_failure())
    }),
    ("${} is gone", |r, w| r.has_lost(w[0], None)),
    ("{}’s ${} is gone, and ${} is back", |r, w| {
        r.has_lost(w[1], Some(w[0])) && r.has_lost_twice()
    }),
    ("${} is gone, and ${} is back", |r, w| r.has_lost(w[0], None) && r.has_lost_twice()),
    ("{}’s write is gone", |r, w| {
        r.has_blind_write() && r.writes().any(|(op, _)| op.section.client == r.node(w[0]))
    }),
    ("{}’s program did not check for a lost {}", |r, w| {
        r.past.iter().any(|event| event.node == r.node(w[0]) && is_loss(event))
    }),
    ("{} tried again and wrote {}", |r, w| {
        r.rejection_of(w[0]).is_some() && r.wrote(w[0], w[1]).is_some()
    }),
    ("{}’s stale write of {} was accepted", |r, w| {
        r.wrote(w[0], w[1]).is_some_and(|at| r.is_late(at))
    }),
    ("{} wrote {}", |r, w| r.wrote(w[0], w[1]).is_some()),
    ("This time it erased nothing", |r, _| r.has_harmless_write()),
    ("Its token passed, because the storage had not seen a higher one yet", |r, _| {
        let tokens = Vec::from_iter(r.writes().filter_map(|(op, _)| op.token));
        r.run.check_at(r.now) == Check::TOKEN && tokens.is_sorted()
    }),
    ("It erased nothing", |r, _| r.has_harmless_write()),
    ("Nobody had written since its read", |r, _| {
        let mut writes = r.writes().rev();
        let (own, before) = (writes.next().map(|write| write.0.section.client), writes.next());
        let read = r.past.iter().rev().find_map(|event| match event.note()? {
            Testimony::Serve(op, _, value) if Some(op.section.client) == own => Some(*value),
            _ => None,
        });
        read.is_some() && before.is_none_or(|(_, write)| Some(write.value) == read)
    }),
    ("{} had asked for the value before that", |r, w| {
        r.past
            .iter()
            .any(|e| e.node == r.node(w[0]) && matches!(e.note(), Some(Testimony::Read(_))))
    }),
    ("{}’s stale {} is rejected", |r, w| {
        r.rejection_of(w[0])
            .is_some_and(|(at, _, is_write, _)| is_write == (w[1] == "write") && r.is_late(at))
    }),
    ("{}’s {} was rejected", |r, w| r.rejection_of(w[0]).is_some()),
    ("{}’s {} is rejected", |r, w| {
        r.rejection_of(w[0]).is_some_and(|(_, _, is_write, _)| is_write == (w[1] == "write"))
    }),
    ("{} sent {} {}, but the storage had already seen {}", |r, w| {
        r.rejection_of(w[0]).is_some_and(|(_, op, _, why)| {
            let (Some(own), Rejection::Lower(seen)) = (op.token, why) else { return false };
            let figures = [own, seen].map(|token| lockscope_narrate::figure(r.run.names(), token));
            own < seen && figures == [w[2], w[3]]
        })
    }),
    ("The balance had changed since {} read it", |r, w| {
        r.rejection_of(w[0]).is_some_and(|own| own.2)
    }),
    ("Nothing was erased", |r, _| {
        let (at, storage) = r.latest(|e| matches!(e.note(), Some(Testimony::Reject(..))));
        let [before, after] =
            [at - 2, at].map(|at| r.run.world_at(EventId(at as u32)).facts(storage));
        before
            .iter()
            .filter(|fact| matches!(fact, Fact::Cell { .. }))
            .all(|fact| after.contains(fact))
    }),
    ("The version check rejects an outdated read, whoever holds the lock", |r, _| {
        r.run.setting_at("resource.check", r.now) == "version"
    }),
    ("The same work was done twice", |r, _| r.writes().count() > 1),
];

const ON_WHAT_IS_NEXT: &[Claim] = &[
    ("Now pause {}", |r, w| r.is_stopped && !r.is_paused(r.node(w[0]))),
    ("{} has read the balance, and has not written yet", |r, w| {
        progress(r.past, r.node(w[0])) == "read"
    }),
    ("Pause {} before it writes", |r, w| {
        progress(r.past, r.node(w[0])) == "read" && !r.is_paused(r.node(w[0]))
    }),
    ("Now wake {}", |r, w| r.is_stopped && r.is_paused(r.node(w[0]))),
    ("Now heal the partition", |r, _| r.is_stopped && r.cut_links() > 0),
    ("Now restart {}", |r, w| r.is_stopped && r.world.is_down(r.node(w[0]))),
    ("Now let the storage reject stale writes", |r, _| !r.is_checking),
    ("No further deposit arrives unless you change something", |r, _| {
        !r.future().iter().any(|event| matches!(event.note(), Some(Testimony::Accept(..))))
    }),
    ("Nothing more happens unless you change something", |r, _| r.future().is_empty()),
    ("The run ends at 120 s", |r, _| {
        r.future().is_empty() && r.run.compiled.plan.until == Micros::from_secs(120)
    }),
];

impl<'r> Reality<'r> {
    pub fn at(run: &'r Run, moment: Moment) -> Reality<'r> {
        let past = &run.record.events[..moment.event.map_or(0, |event| event as usize + 1)];
        let world = crate::support::world_at(run, moment.at);
        Reality { run, past, now: moment.at, world, is_stopped: false, is_checking: false }
    }

    /// The pattern that a sentence has, and whether the sentence is true. `None` if it is unknown.
    pub fn judge(&self, sentence: &str) -> Option<(&'static str, bool)> {
        if let Some(known) = NO_CLAIM.iter().find(|known| **known == sentence) {
            return Some((known, true));
        }
        let claims =
            [ON_ACTIONS, ON_WHAT_IS_NEXT, ON_DATA, ON_FAULTS, ON_LOCKS].into_iter().flatten();
        let fitting = claims.filter_map(|claim| Some((claim, filled(claim.0, sentence)?)));
        // `{} is paused` also fits a longer sentence, so the pattern with the most words wins.
        let ((pattern, holds), words) = fitting.max_by_key(|(claim, _)| claim.0.len())?;
        Some((pattern, holds(self, &words)))
    }

    fn future(&self) -> Past<'r> {
        &self.run.record.events[self.past.len()..]
    }

    pub fn clients(&self) -> impl Iterator<Item = ProcId> {
        self.run.names().of_kind(NodeKind::Client)
    }

    /// The nodes of `A`, `the storage`, `ZooKeeper` or `A, B and Redis 1`.
    fn nodes(&self, list: &str) -> Vec<ProcId> {
        let all = || (0..self.run.names().nodes.len() as u16).map(ProcId);
        let named = |name: &str| {
            let name = name.to_lowercase();
            let name = name.trim_start_matches("the ");
            let own = Vec::from_iter(all().filter(|node| {
                let own = short_name(self.run, *node).to_lowercase();
                own == name || own.starts_with(&format!("{name} "))
            }));
            assert!(!own.is_empty(), "nobody is called {name}");
            own
        };
        list.replace(" and ", ", ").split(", ").flat_map(named).collect()
    }

    fn node(&self, name: &str) -> ProcId {
        self.nodes(name)[0]
    }

    /// Whether each of the listed nodes is so. A long list is only a count.
    fn all(&self, list: &str, is: impl Fn(&Self, ProcId) -> bool) -> bool {
        let all = (0..self.run.names().nodes.len() as u16).map(ProcId);
        match list.strip_suffix(" nodes") {
            // The caption's first sentence may have named one more.
            Some(count) => {
                let real = all.filter(|node| is(self, *node)).count();
                count.parse().is_ok_and(|count: usize| count == real || count + 1 == real)
            }
            None => self.nodes(list).into_iter().all(|node| is(self, node)),
        }
    }

    fn has_had(&self, name: &str, is: fn(&Event<Testimony>) -> bool) -> bool {
        self.past.iter().any(|event| event.node == self.node(name) && is(event))
    }

    fn has_edit(&self, word: &str) -> bool {
        self.run.compiled.edits.iter().any(|edit| edit.fault.word == word)
    }

    fn is_paused(&self, node: ProcId) -> bool {
        self.world.halt(node).is_some() && !self.world.is_down(node)
    }

    pub fn is_acquiring(&self, node: ProcId) -> bool {
        let program = &self.run.names().programs[usize::from(node.0)][0];
        let line = self
            .world
            .source_line(node, 0)
            .and_then(|(_, line)| program[line].split_whitespace().next());
        matches!(line, Some("acquire" | "try-acquire" | "enter" | "list" | "watch" | "await"))
    }

    fn holders(&self) -> Vec<ProcId> {
        grants_at(self.past, self.now).into_iter().map(|(_, client)| client).collect()
    }

    /// Whether a client thinks that it has a grant which still lasts.
    fn knows(&self, client: ProcId) -> bool {
        grants_at(self.past, self.now)
            .iter()
            .any(|grant| Some(grant.0) == belief(self.past, client))
    }

    pub fn is_stale(&self, client: ProcId) -> bool {
        believes(self.past, client) && !self.knows(client)
    }

    pub fn is_unaware(&self, client: ProcId) -> bool {
        self.holders() == [client] && !self.knows(client) && self.is_acquiring(client)
    }

    /// `fact` is `it is free` or `B has it`.
    fn is_mistaken(&self, who: &str, fact: &str) -> bool {
        let holders = fact.strip_suffix(" has it").map_or(Vec::new(), |name| self.nodes(name));
        let stale = self.clients().filter(|client| self.is_stale(*client)).count();
        let is_right =
            if who.ends_with(" clients") { stale > 2 } else { self.all(who, Self::is_stale) };
        is_right && holders == self.holders()
    }

    fn is_under_way_to(&self, client: ProcId) -> bool {
        let is_past = |id: EventId| (id.0 as usize) < self.past.len();
        let mut own = self.run.record.messages.iter().filter(|own| own.to == client);
        own.any(|own| is_past(own.sent) && !own.delivered.or(own.lost).is_some_and(is_past))
    }

    fn living(&self) -> impl Iterator<Item = ProcId> {
        self.clients().filter(|own| !self.world.is_down(*own) && !self.world.has_ended(*own))
    }

    fn reached(&self, node: ProcId) -> Vec<ProcId> {
        let is_apart = |own| self.world.is_cut(node, own) || self.world.is_cut(own, node);
        let servers = self.run.names().of_kind(NodeKind::Service);
        servers
            .filter(|own| !self.world.is_down(*own) && !self.is_paused(*own) && !is_apart(*own))
            .collect()
    }

    fn is_quorum(&self, servers: usize) -> bool {
        2 * servers > self.run.names().of_kind(NodeKind::Service).count()
    }

    fn reaches_quorum(&self, client: ProcId) -> bool {
        let has_quorum = |node| self.is_quorum(self.reached(node).len());
        match self.run.names().deployment.is_independent() {
            true => has_quorum(client),
            false => {
                self.reached(client).into_iter().flat_map(|own| self.reached(own)).any(has_quorum)
            }
        }
    }

    /// The role that each server has announced since it last started.
    fn roles(&self) -> impl Iterator<Item = (ProcId, ServerRole)> {
        self.run.names().of_kind(NodeKind::Service).filter_map(|server| {
            let own = self.past.iter().rev().filter(|event| event.node == server);
            own.take_while(|event| !is_crash(event)).find_map(|event| match event.note()? {
                Testimony::Stand(role) => Some((server, *role)),
                _ => None,
            })
        })
    }

    /// Whether the servers need no leader, or have one that reaches a quorum.
    fn is_led(&self) -> bool {
        !self.run.names().deployment.is_consensus()
            || self.roles().any(|(server, role)| {
                matches!(role, ServerRole::Leads(_)) && self.is_quorum(self.reached(server).len())
            })
    }

    /// What a client's library has reported of its sessions, oldest first.
    fn reports(&self, client: ProcId) -> impl Iterator<Item = SessionState> {
        self.past.iter().filter_map(move |event| match event.note()? {
            Testimony::Session(state) if event.node == client => Some(*state),
            _ => None,
        })
    }

    pub fn session(&self, client: ProcId) -> Option<SessionState> {
        self.reports(client).last()
    }

    fn has_left_a_session(&self, client: ProcId) -> bool {
        let has_restarted = self.past.iter().any(|event| event.node == client && is_restart(event));
        self.run.names().deployment.is_consensus()
            && (has_restarted || self.has_reported(client, SessionState::Over))
    }

    fn has_reported(&self, client: ProcId, state: SessionState) -> bool {
        self.reports(client).any(|reported| reported == state)
    }

    /// Whether a client has lost a connection, but neither its library nor the storage has told it more.
    pub fn has_only_been_disconnected(&self, client: ProcId) -> bool {
        self.has_reported(client, SessionState::Unsure)
            && !self.has_reported(client, SessionState::Over)
            && self.rejection_of(&short_name(self.run, client)).is_none()
    }

    fn servers_up(&self) -> usize {
        let servers = self.run.names().of_kind(NodeKind::Service);
        servers.filter(|server| !self.world.is_down(*server)).count()
    }

    fn cut_links(&self) -> usize {
        let all = || (0..self.run.names().nodes.len() as u16).map(ProcId);
        all().map(|one| all().filter(|other| self.world.is_cut(one, *other)).count()).sum()
    }

    /// Whether no client reaches a server on the other side.
    fn is_cut_off(&self, list: &str) -> bool {
        if list.ends_with(" nodes") {
            return self.cut_links() > 0;
        }
        let (side, first) = (self.nodes(list), self.clients().count() as u16);
        (first..self.run.names().nodes.len() as u16).map(ProcId).all(|server| {
            let is_across = |client| side.contains(&client) != side.contains(&server);
            // A client that is added later joins the partition only then.
            let mut started = self.clients().filter(|own| self.past.iter().any(|e| e.node == *own));
            started.all(|client| self.world.is_cut(client, server) || !is_across(client))
        })
    }

    /// The index and the node of the latest such event.
    fn latest(&self, is: fn(&Event<Testimony>) -> bool) -> (usize, ProcId) {
        let index = self.past.iter().rposition(is).expect("it has happened");
        (index, self.past[index].node)
    }

    fn last_of(&self, node: ProcId, is: fn(&Event<Testimony>) -> bool) -> usize {
        self.past
            .iter()
            .rposition(|event| event.node == node && is(event))
            .expect("it has happened")
    }

    fn progress_at_pause(&self) -> &'static str {
        progress(self.past, self.latest(|event| matches!(event.what, What::Halt(..))).1)
    }

    /// When and why a client last lost a lock that it had not released.
    fn lost_lock(&self, name: &str) -> Option<(usize, TruthEnd)> {
        self.past.iter().enumerate().rev().find_map(|(at, event)| match event.note()? {
            Testimony::Free(grant, why) if !why.is_routine() => {
                let grantee = self.run.record.event(grant.0).note()?.client()?;
                (grantee == self.node(name)).then_some((at, *why))
            }
            _ => None,
        })
    }

    fn writes(&self) -> impl DoubleEndedIterator<Item = (&'r Operation, &'r Write)> + Clone {
        self.past.iter().filter_map(|event| match event.note()? {
            Testimony::Accept(op, write, ..) => Some((op, write)),
            _ => None,
        })
    }

    fn wrote(&self, name: &str, value: &str) -> Option<usize> {
        self.past.iter().rposition(|event| {
            matches!(event.note(), Some(Testimony::Accept(op, write, ..))
                if op.section.client == self.node(name) && Some(write.value) == amount(value))
        })
    }

    /// For each accepted write, the deposits that the balance had before it and lacks after it.
    fn losses(&self) -> Vec<Vec<Deposit>> {
        let (mut balance, mut reads, mut losses) = (Vec::<Deposit>::new(), Vec::new(), Vec::new());
        for note in self.past.iter().filter_map(Event::note) {
            match note {
                Testimony::Serve(op, _, value) => reads.push((op.section, *value, balance.clone())),
                Testimony::Accept(op, write, ..) => {
                    let Some((_, read, had)) = reads.iter().rfind(|own| own.0 == op.section) else {
                        losses.push(Vec::new());
                        continue;
                    };
                    let own = (losses.len(), op.section.client, write.value - read);
                    let before = std::mem::replace(&mut balance, [&had[..], &[own]].concat());
                    losses.push(Vec::from_iter(before.into_iter().filter(|d| !had.contains(d))));
                }
                _ => {}
            }
        }
        losses
    }

    /// Whether the last harmful write has erased this sum, and only of this client if one is named.
    fn has_lost(&self, sum: &str, victim: Option<&str>) -> bool {
        let lost = self.losses().into_iter().rfind(|lost| !lost.is_empty()).unwrap_or_default();
        sum.parse() == Ok(lost.iter().map(|deposit| deposit.2).sum::<i64>())
            && victim.is_none_or(|name| lost.iter().all(|deposit| deposit.1 == self.node(name)))
    }

    fn has_lost_twice(&self) -> bool {
        self.losses().iter().filter(|lost| !lost.is_empty()).count() > 1
    }

    /// Whether a write has replaced one that its client had not read.
    pub fn has_blind_write(&self) -> bool {
        self.losses().iter().any(|lost| !lost.is_empty())
    }

    pub fn has_lost_money(&self) -> bool {
        self.run.names().cells == ["balance"] && self.has_blind_write()
    }

    /// Whether the storage has neither accepted nor rejected the client's last write.
    pub fn has_unanswered_write(&self, client: ProcId) -> bool {
        let mut notes = self.past.iter().rev().filter_map(Event::note);
        let last = notes.clone().find_map(|note| match note {
            Testimony::Write(op, write) if op.section.client == client => {
                Some((op.section, write.number))
            }
            _ => None,
        });
        last.is_some() && !notes.any(|note| {
            matches!(note, Testimony::Accept(op, write, ..) | Testimony::Reject(op, Some((write, _)), _)
                if Some((op.section, write.number)) == last)
        })
    }

    fn has_harmless_write(&self) -> bool {
        self.losses().last().is_some_and(Vec::is_empty)
    }

    /// Whether the operation that the storage decides at this event comes from a grant that has ended.
    fn is_late(&self, at: usize) -> bool {
        let own = self.past[at].note().and_then(Testimony::operation).and_then(|op| op.grant);
        own.is_some_and(|own| {
            grants(&self.past[..at]).iter().all(|open| open.0 != own.0.0 as usize)
        })
    }

    fn rejection_of(&self, name: &str) -> Option<(usize, &'r Operation, bool, Rejection)> {
        self.past.iter().enumerate().rev().find_map(|(at, event)| match event.note()? {
            Testimony::Reject(op, write, why) if op.section.client == self.node(name) => {
                Some((at, op, write.is_some(), *why))
            }
            _ => None,
        })
    }
}

/// The words in the places of a pattern's `{}`, if the sentence has that pattern.
pub fn filled<'s>(pattern: &str, sentence: &'s str) -> Option<Vec<&'s str>> {
    let Some((head, rest)) = pattern.split_once("{}") else {
        return (pattern == sentence).then(Vec::new);
    };
    let sentence = sentence.strip_prefix(head)?;
    let mut ends = (1..=sentence.len()).filter(|end| sentence.is_char_boundary(*end));
    ends.find_map(|end| Some([vec![&sentence[..end]], filled(rest, &sentence[end..])?].concat()))
}

fn is_too_late(event: &Event<Testimony>) -> bool {
    matches!(event.note(), Some(Testimony::Count(_, _, ballot, _, None)) if ballot.carried())
}

fn is_crash(event: &Event<Testimony>) -> bool {
    matches!(event.what, What::Crash(_))
}

fn is_loss(event: &Event<Testimony>) -> bool {
    matches!(event.note(), Some(Testimony::Doubt(_, why)) if why.is_loss())
}

fn is_restart(event: &Event<Testimony>) -> bool {
    matches!(event.what, What::Restart)
}

fn is_resume(event: &Event<Testimony>) -> bool {
    matches!(event.what, What::Resume)
}

/// The grants that have not ended, each as its event and its client. A server may tell of an
/// expiry late or never, but the lease runs out all the same.
fn grants_at(past: Past, now: Micros) -> Vec<(usize, ProcId)> {
    let mut open = std::collections::BTreeMap::new();
    for (index, event) in past.iter().enumerate() {
        match event.note() {
            Some(Testimony::Grant { client, expires, .. }) => {
                _ = open.insert(index, (*client, *expires))
            }
            Some(Testimony::Extend(grant, _, expires, _) | Testimony::Expires(grant, expires)) => {
                open.entry(grant.0.0 as usize).and_modify(|own| own.1 = *expires);
            }
            Some(Testimony::Free(grant, _)) => _ = open.remove(&(grant.0.0 as usize)),
            _ => {}
        }
    }
    open.retain(|_, (_, expires)| expires.is_none_or(|end| now < end));
    open.into_iter().map(|(index, (client, _))| (index, client)).collect()
}

fn grants(past: Past) -> Vec<(usize, ProcId)> {
    grants_at(past, past.last().map_or(Micros::ZERO, |last| last.at))
}

fn holders(past: Past) -> Vec<ProcId> {
    grants(past).into_iter().map(|(_, client)| client).collect()
}

/// The event of the grant that a client thinks it has.
fn belief(past: Past, client: ProcId) -> Option<usize> {
    let mut own = past.iter().rev().filter(|event| event.node == client);
    own.find_map(|event| match event.note() {
        Some(Testimony::Believe(_, grant, _)) => Some(Some(grant.0.0 as usize)),
        Some(Testimony::Doubt(_, why)) if *why != lockscope_core::judge::BeliefEnd::Ignored => {
            Some(None)
        }
        _ => is_crash(event).then_some(None),
    })?
}

pub fn believes(past: Past, client: ProcId) -> bool {
    belief(past, client).is_some()
}

fn is_stale(past: Past, client: ProcId) -> bool {
    belief(past, client).is_some_and(|own| grants(past).iter().all(|grant| grant.0 != own))
}

fn is_paused(past: Past, node: ProcId) -> bool {
    let mut own = past.iter().rev().filter(|event| event.node == node);
    let last = own.find(|e| is_crash(e) || is_resume(e) || matches!(e.what, What::Halt(..)));
    last.is_some_and(|event| matches!(event.what, What::Halt(..)))
}

/// The last thing that a client has sent to the storage since it asked for the lock.
fn progress(past: Past, client: ProcId) -> &'static str {
    let mut own = past.iter().rev().filter(|event| event.node == client);
    let last = own.find_map(|event| match event.note() {
        Some(Testimony::Read(_)) => Some("read"),
        Some(Testimony::Write(..)) => Some("write"),
        Some(Testimony::Ask { ask: Ask::Acquire, .. }) => Some(""),
        _ => is_crash(event).then_some(""),
    });
    last.unwrap_or_default()
}
