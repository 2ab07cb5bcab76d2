//! Narrates a run from one node's perspective, by its own clock. Facts that only an observer knows
//! are omitted.

use lockscope_core::judge::{
    Ask, BeliefEnd, Grant, Operation, Reason, Rejection, Testimony, Token, TruthEnd,
};
use lockscope_core::run::perspective::{Observation, ObservationKind, Perspective};
use lockscope_core::run::{Run, event, why as causes};
use lockscope_core::sim::{EventId, Local, Micros, MsgId, Outcome, ProcId, What, World};
use lockscope_core::systems::{Fact, Locks, Mechanism, UNNUMBERED};

use super::articles::sentence_case;
use super::format::{carried, reading, span};
use super::inspector::{NodeReport, last_of};
use super::narrator::Narrator;
use super::sentence::{checks, fill, request};

/// The sentence for an event that a node has seen, without the time.
pub fn seen_sentence(run: &Run, node: ProcId, seen: &Observation) -> String {
    let narrator = Narrator::of(run);
    let text = match seen.what {
        ObservationKind::Got(msg) => narrator.arrives(msg),
        ObservationKind::Gone(peer) => {
            format!(
                "{} notices that its connection to {} has dropped.",
                narrator.name(node),
                narrator.name(peer)
            )
        }
        ObservationKind::Sent(_) | ObservationKind::Did => narrator.own(seen.event, node),
    };
    sentence_case(run.names(), &text)
}

/// A short label for a seen event, if it deserves a mark beside the node's lane.
pub fn seen_words(run: &Run, seen: &Observation) -> Option<String> {
    let narrator = Narrator::of(run);
    match seen.what {
        ObservationKind::Got(_) | ObservationKind::Sent(_) => None,
        ObservationKind::Gone(peer) => Some(format!("connection to {} lost", narrator.label(peer))),
        ObservationKind::Did => narrator.glance(seen.event),
    }
}

/// The label of a message's arrow.
pub fn message_words(run: &Run, msg: MsgId) -> String {
    let body = &run.record.message(msg).body;
    match carried(run.names(), body) {
        Some(token) => format!("{} ({token})", body.name),
        None => body.name.into(),
    }
}

/// Whether an event belongs in the node's own log. Bookkeeping events do not.
pub fn worth_telling(run: &Run, seen: &Observation) -> bool {
    match seen.what {
        ObservationKind::Got(_) | ObservationKind::Gone(_) | ObservationKind::Sent(_) => true,
        ObservationKind::Did => event::weight(run.record.event(seen.event)) > event::Weight::Detail,
    }
}

/// A node's knowledge when it last ran, in its local time. Empty if the node is down.
pub fn own_report(run: &Run, eyes: &Perspective, last: Option<EventId>) -> NodeReport {
    let narrator = Narrator::of(run);
    let node = eyes.node;
    let title = format!("{} knows", narrator.label(node));
    let mut lines = Vec::new();
    if let Some((world, at)) = as_it_was(run, eyes, last) {
        lines.push(("its clock".to_string(), reading(at)));
        lines.extend(narrator.own_lines(&world, node));
    }
    NodeReport { node, title, lines, seats: Vec::new() }
}

/// The node's clock reading when it last ran.
pub fn own_time(run: &Run, eyes: &Perspective, last: Option<EventId>) -> Option<Local> {
    as_it_was(run, eyes, last).map(|(_, at)| at)
}

/// The world when the node last ran. `None` if the node is down.
pub fn own_world(run: &Run, eyes: &Perspective, last: Option<EventId>) -> Option<World<Locks>> {
    as_it_was(run, eyes, last).map(|(world, _)| world)
}

/// The world as the node last saw it. A stopped node observes nothing, so its time does not
/// advance.
fn as_it_was(
    run: &Run,
    eyes: &Perspective,
    last: Option<EventId>,
) -> Option<(World<Locks>, Local)> {
    let seen = eyes.until(run, last).last()?;
    let now = last.unwrap_or(seen.since).max(seen.since);
    let mut world = run.world_at(now);
    if world.halt(eyes.node).is_some() {
        world = run.world_at(seen.since);
    }
    let at = world.clocks(eyes.node).mono.read(world.now());
    Some((world, at))
}

impl Narrator<'_> {
    /// A sentence limited to the node's own statement or action.
    fn own(&self, id: EventId, node: ProcId) -> String {
        let (event, me) = (self.run.record.event(id), self.name(node));
        let Some(note) = event.note() else {
            return match &event.what {
                What::Start | What::Restart => format!("{me} starts."),
                what => self.happening(id, node, what),
            };
        };
        match note {
            Testimony::Believe(lock, grant, _) => {
                let token = self.bracket(*grant, id);
                format!("{me} now thinks it holds {}{token}.", self.lock(*lock))
            }
            Testimony::Doubt(lock, BeliefEnd::Refused | BeliefEnd::Ignored) => {
                format!("{me} concludes that it no longer holds {}.", self.lock(*lock))
            }
            Testimony::Check(lock, holds, deadline) => {
                let (lock, not) =
                    (self.lock(*lock), if *holds { "still holds" } else { "does not hold" });
                format!("{me} {} and concludes that it {not} {lock}.", checks(*deadline))
            }
            // These sentences use only the server's own records.
            Testimony::Refuse(.., Reason::Warning(_)) => self.testimony(id, node, note),
            Testimony::Free(_, why)
                if why.is_routine() && self.run.names().wording.held_by_session =>
            {
                self.testimony(id, node, note)
            }
            Testimony::Refuse(lock, client, ask, _) => format!(
                "{me} refuses {} {}.",
                self.whose(*client),
                request(*ask, &self.lock(*lock))
            ),
            Testimony::Queue(lock, client, _) => {
                format!("{me} puts {} in the queue for {}.", self.name(*client), self.lock(*lock))
            }
            Testimony::Free(grant, why) => self.ends_grant(id, *grant, *why),
            // Only an observer knows when the record expires in true time.
            Testimony::Keep { lock, of, ended, .. } => {
                self.keeps(id, node, *lock, *of, None, *ended)
            }
            // Omit the duration, because the node's own clock may disagree.
            Testimony::Lapse { client, .. } => {
                let whose = self.whose(*client);
                format!("{me} starts to expire {whose} session because it has timed out.")
            }
            Testimony::Read(op) => format!("{me} sends a request to read {}.", self.cell(op)),
            Testimony::Accept(op, write, ..) => {
                format!("{me} accepts {}.", self.write(op, write, false))
            }
            Testimony::Reject(op, write, why) => {
                let what = match write {
                    Some((write, _)) => self.write(op, write, false),
                    None => {
                        format!("{} read of {}", self.whose(op.section.client), self.cell(op))
                    }
                };
                format!("{me} rejects {what}{}.", self.own_reason(op, *why))
            }
            Testimony::Hand(_, token, why) => {
                let does = if why.is_some() { "rejects" } else { "accepts" };
                let token = self.figure(*token);
                format!("{me} {does} token {token} from an unknown sender.")
            }
            _ => self.testimony(id, node, note),
        }
    }

    /// The end of a grant, without what its holder thinks.
    fn ends_grant(&self, id: EventId, grant: Grant, why: TruthEnd) -> String {
        let (me, noun) = (self.actor(id), self.run.names().wording.lock);
        let who = self.holder(grant).map_or_else(String::new, |p| self.name(p));
        let token = self.bracket(grant, id);
        match why {
            TruthEnd::Expired(_) => {
                let what = self.run.names().wording.timed_grant;
                format!("{me} expires {who}'s {what}{token}.")
            }
            TruthEnd::Released => {
                format!("{me} frees the {noun} because {who} has released it.")
            }
            _ => format!("{me} drops {who}'s {noun}{token}."),
        }
    }

    fn glance(&self, id: EventId) -> Option<String> {
        let noun = self.run.names().wording.lock;
        let event = self.run.record.event(id);
        let figures = |token: Option<Token>| token.map_or("the lock".into(), |t| self.token(t));
        let Some(note) = event.note() else {
            return match &event.what {
                What::Work(d) => Some(format!("works for {}", span(*d))),
                What::Sleep(d) => Some(format!("sleeps for {}", span(*d))),
                What::End(0) => Some("finishes".into()),
                _ => None,
            };
        };
        Some(match note {
            Testimony::Own(own) => fill(self.run, event.node, own, own.spec.mark?.label),
            Testimony::Believe(..) => format!("thinks it holds the {noun}"),
            Testimony::Doubt(_, BeliefEnd::Refused | BeliefEnd::Ignored) => {
                format!("learns it lost the {noun}")
            }
            Testimony::Doubt(_, BeliefEnd::Deadline) => "deadline passed".into(),
            Testimony::Doubt(_, BeliefEnd::GivenUp) => "abandons the lock".into(),
            Testimony::Check(_, holds, _) => {
                format!("checks: {}", if *holds { "still mine" } else { "not mine" })
            }
            Testimony::Answer(_, Ask::Acquire, Outcome::Refused) => {
                self.run.names().single_try(event.node).map_or("gives up", |_| "refused").into()
            }
            Testimony::Answer(..) if causes::put_off(self.run, id).is_some() => "gives up".into(),
            Testimony::Answer(_, _, outcome) | Testimony::Told(_, outcome, _)
                if outcome.unknown() =>
            {
                "no reply".into()
            }
            Testimony::Told(_, Outcome::Rejected, _) => "rejected".into(),
            Testimony::Learn(_) | Testimony::Serve(..) => return None,
            Testimony::Grant { client, .. } if self.run.mechanism() != Mechanism::Grant => {
                format!("{} holds", self.name(*client))
            }
            Testimony::Grant { client, token, .. } => {
                format!("grants {} to {}", figures(*token), self.name(*client))
            }
            Testimony::Free(grant, why) => {
                let end = if matches!(why, TruthEnd::Expired(_)) { "expires" } else { "ends" };
                format!("{} {end}", figures(self.token_at(*grant, id)))
            }
            Testimony::Queue(_, client, _) => format!("{} waits", self.name(*client)),
            Testimony::Keep { of: Some((client, _)), .. } => {
                format!("stores {} key", self.whose(*client))
            }
            Testimony::Keep { of: None, .. } => "has no key".into(),
            Testimony::Count(_, _, ballot, ..) => {
                let [yes, _, of] = ballot.counts();
                format!("counts {yes} of {of}")
            }
            Testimony::Decline(_, client, _) | Testimony::Refuse(_, client, ..) => {
                format!("refuses {}", self.name(*client))
            }
            Testimony::Accept(op, write, ..) => {
                format!("accepts {}{}", self.assignment(op, write.value), self.carried(op))
            }
            Testimony::Reject(op, ..) => {
                format!("rejects {}", op.token.map_or("the request".into(), |t| self.token(t)))
            }
            Testimony::Hand(_, token, why) => {
                let does = if why.is_some() { "rejects" } else { "accepts" };
                format!("{does} token {}", self.figure(*token))
            }
            _ => return None,
        })
    }

    /// The inspector rows that the node itself knows. A node cannot see pauses and cuts.
    fn own_lines(&self, world: &World<Locks>, node: ProcId) -> Vec<(String, String)> {
        let mut lines = self.doing(world, node, true);
        let mono = world.clocks(node).mono;
        let now = mono.read(world.now());
        for fact in world.facts(node) {
            let line = match &fact {
                Fact::Ring { lock, until: Some(until), .. } => {
                    let at = mono.read(*until);
                    let value = match now.until(at) {
                        Micros::ZERO => "passed".to_string(),
                        left => format!("{}, {} left", reading(at), span(left)),
                    };
                    (self.deadline_of(*lock), value)
                }
                Fact::Session { client, which, until: Some(until), span: of, rounded }
                    if *which != UNNUMBERED =>
                {
                    let at = mono.read(*until);
                    let key = self.session_of(*client, *which, last_of(world));
                    self.session_row(key, (reading(at), now.until(at)), (*of, *rounded))
                }
                fact => {
                    lines.extend(self.fact_rows(world, fact));
                    continue;
                }
            };
            lines.push(line);
        }
        lines.extend(self.locals(world, node));
        lines
    }

    /// A rejection's reason from local knowledge only, as a clause to append.
    fn own_reason(&self, op: &Operation, why: Rejection) -> String {
        let token = op.token.map_or_else(|| "0".into(), |t| self.figure(t));
        match why {
            Rejection::Lower(seen) => {
                format!(" because token {token} is lower than token {}", self.figure(seen))
            }
            Rejection::Again(_) => format!(" because token {token} was already used"),
            _ => String::new(),
        }
    }
}
