//! Narrates a run from one node's perspective, by its own clock. Facts that only an observer knows
//! are omitted.

use super::format::{capital, carried, moment, one_line, span};
use super::inspector::{NodeReport, last_of};
use super::narrator::Narrator;
use super::sentence::fill;
use crate::judge::{Ask, BeliefEnd, LockId, Operation, Rejection, Testimony, Token, TruthEnd};
use crate::run::perspective::{Observation, ObservationKind, Perspective};
use crate::run::{Run, event, why as causes};
use crate::sim::{EventId, Local, Micros, MsgId, Outcome, ProcId, What, World};
use crate::systems::{Fact, Locks};

/// Formats a clock reading, which may be negative: `12.40 s`, `-0.50 s`.
pub fn reading(at: Local) -> String {
    let sign = if at.0 < 0 { "-" } else { "" };
    format!("{sign}{}", moment(Micros(at.0.unsigned_abs())))
}

/// The sentence for an event that a node has seen, without the time.
pub fn seen_sentence(run: &Run, node: ProcId, seen: &Observation) -> String {
    let narrator = Narrator::of(run);
    capital(&match seen.what {
        ObservationKind::Got(msg) => narrator.arrives(msg),
        ObservationKind::Gone(peer) => {
            format!(
                "{} finds its connection to {} gone.",
                narrator.label(node),
                narrator.label(peer)
            )
        }
        ObservationKind::Sent(_) | ObservationKind::Did => narrator.own(seen.event, node),
    })
}

/// A short label for a seen event, if it deserves a mark beside the node's lane.
pub fn seen_words(run: &Run, seen: &Observation) -> Option<String> {
    let narrator = Narrator::of(run);
    match seen.what {
        ObservationKind::Got(_) | ObservationKind::Sent(_) => None,
        ObservationKind::Gone(peer) => Some(format!("connection to {} gone", narrator.label(peer))),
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
        ObservationKind::Got(_) | ObservationKind::Gone(_) => true,
        ObservationKind::Sent(_) => true,
        ObservationKind::Did => event::weight(run.record.event(seen.event)) > event::Weight::Detail,
    }
}

/// A node's knowledge when it last ran, in its local time. Empty if the node is down.
pub fn own_report(run: &Run, eyes: &Perspective, last: Option<EventId>) -> NodeReport {
    let narrator = Narrator::of(run);
    let node = eyes.node;
    let title = format!("{} knows", narrator.label(node));
    let lines = match eyes.until(run, last).last() {
        Some(seen) => {
            let (world, at) = as_it_was(run, eyes, seen, last);
            let mut lines = vec![("its clock".to_string(), reading(at))];
            lines.extend(narrator.own_lines(&world, node));
            lines
        }
        None => Vec::new(),
    };
    NodeReport { node, title, lines, seats: Vec::new() }
}

/// The node's clock reading when it last ran.
pub fn own_time(run: &Run, eyes: &Perspective, last: Option<EventId>) -> Option<Local> {
    let seen = eyes.until(run, last).last()?;
    Some(as_it_was(run, eyes, seen, last).1)
}

/// The world when the node last ran. `None` if the node is down.
pub fn own_world(run: &Run, eyes: &Perspective, last: Option<EventId>) -> Option<World<Locks>> {
    let seen = eyes.until(run, last).last()?;
    Some(as_it_was(run, eyes, seen, last).0)
}

/// The world as the node last saw it. A stopped node observes nothing, so its time does not
/// advance.
fn as_it_was(
    run: &Run,
    eyes: &Perspective,
    seen: &Observation,
    last: Option<EventId>,
) -> (World<Locks>, Local) {
    let now = last.unwrap_or(seen.since).max(seen.since);
    let mut world = run.world_at(now);
    if world.halt(eyes.node).is_some() {
        world = run.world_at(seen.since);
    }
    let at = world.clocks(eyes.node).mono.read(world.now());
    (world, at)
}

impl Narrator<'_> {
    /// A sentence limited to the node's own statement or action.
    fn own(&self, id: EventId, node: ProcId) -> String {
        let (event, me) = (self.run.record.event(id), self.label(node));
        let Some(note) = event.note() else {
            return match &event.what {
                What::Start | What::Restart => format!("{me} starts."),
                what => self.happening(id, node, what),
            };
        };
        match note {
            Testimony::Believe(lock, grant, _) => {
                let token = self.bracket(*grant, id);
                format!("{me} believes that it holds {}{token}.", self.lock(*lock))
            }
            Testimony::Doubt(lock, BeliefEnd::Refused | BeliefEnd::Ignored) => {
                format!("{me} learns that it no longer holds {}.", self.lock(*lock))
            }
            Testimony::Check(lock, holds) => {
                let (lock, not) =
                    (self.lock(*lock), if *holds { "holds" } else { "does not hold" });
                format!("{me} looks at its clock: by its own deadline it {not} {lock}.")
            }
            Testimony::Refuse(lock, client, ask, _) => self.own_refusal(&me, *lock, *client, *ask),
            Testimony::Queue(lock, client, _) => {
                format!("{me} lets {} wait for {}.", self.label(*client), self.lock(*lock))
            }
            Testimony::Free(grant, why) => {
                let who = self.holder(*grant).map_or_else(String::new, |p| self.label(p));
                let token = self.bracket(*grant, id);
                match why {
                    TruthEnd::Expired(_) => {
                        let what = self.run.names().wording.timed_grant;
                        format!("{me} ends the {what} of {who}{token}: its time is over.")
                    }
                    TruthEnd::Released => format!("{me} frees the lock: {who} has released it."),
                    _ => format!("{me} ends the grant of {who}{token}."),
                }
            }
            // Only an observer knows when the record expires in true time.
            Testimony::Keep { lock, of, ended, .. } => {
                self.keeps(id, node, *lock, *of, None, *ended)
            }
            // Omit the duration, because the node's own clock may disagree.
            Testimony::Lapse { client, .. } => {
                let whose = self.whose(*client);
                format!(
                    "{me} has heard nothing of {whose} session for too long, and wants it to end."
                )
            }
            Testimony::Read(op) => format!("{me} sends a read of {}.", self.cell_of(op)),
            Testimony::Accept(op, write, ..) => {
                format!("{me} accepts {}.", self.write(op, write, false))
            }
            Testimony::Reject(op, write, why) => {
                let what = match write {
                    Some((write, _)) => self.write(op, write, false),
                    None => {
                        format!("{} read of {}", self.whose(op.section.client), self.cell_of(op))
                    }
                };
                format!("{me} rejects {what}{}.", self.own_reason(op, *why))
            }
            Testimony::Hand(_, token, why) => {
                let does = if why.is_some() { "rejects" } else { "lets pass" };
                let token = self.figure(*token);
                format!("{me} {does} token {token}, which nobody it knows has sent.")
            }
            _ => self.testimony(id, node, note),
        }
    }

    fn cell_of(&self, op: &Operation) -> String {
        one_line(self.run.names().cell(op.cell))
    }

    fn own_refusal(&self, me: &str, lock: LockId, client: ProcId, ask: Ask) -> String {
        let (who, lock) = (self.label(client), self.lock(lock));
        let what = match ask {
            Ask::Acquire => return format!("{me} refuses {lock} to {who}."),
            Ask::Renew => "renewal",
            Ask::Release => "release",
            Ask::Token => "request for a token",
            Ask::Holder => "question who holds it",
            Ask::Enter | Ask::List | Ask::Watch | Ask::WatchAll | Ask::Find => {
                "question about the queue"
            }
        };
        format!("{me} refuses {} {what}.", self.whose(client))
    }

    fn glance(&self, id: EventId) -> Option<String> {
        let event = self.run.record.event(id);
        let figures = |token: Option<Token>| token.map_or("it".into(), |t| self.figure(t));
        let Some(note) = event.note() else {
            return match &event.what {
                What::Work(d) => Some(format!("works {}", span(*d))),
                What::Sleep(d) => Some(format!("sleeps {}", span(*d))),
                What::End(0) => Some("its program is over".into()),
                _ => None,
            };
        };
        Some(match note {
            Testimony::Own(own) => fill(self.run, event.node, own, own.spec.mark?.label),
            Testimony::Believe(_, grant, _) => {
                format!("thinks: {}", figures(self.token_at(*grant, id)))
            }
            Testimony::Doubt(_, BeliefEnd::Refused | BeliefEnd::Ignored) => {
                "learns that it lost it".into()
            }
            Testimony::Doubt(_, BeliefEnd::Deadline) => "its own deadline is over".into(),
            Testimony::Doubt(_, BeliefEnd::GivenUp) => "declares it lost".into(),
            Testimony::Check(_, holds) => {
                format!("by its own clock it {}", if *holds { "holds" } else { "does not hold" })
            }
            Testimony::Answer(_, Ask::Acquire, Outcome::Refused) => "gives up".into(),
            Testimony::Answer(..) if causes::put_off(self.run, id).is_some() => "gives up".into(),
            Testimony::Answer(_, _, outcome) | Testimony::Told(_, outcome) if outcome.unknown() => {
                "no answer".into()
            }
            Testimony::Told(_, Outcome::Rejected) => "rejected".into(),
            Testimony::Learn(_) | Testimony::Serve(..) => return None,
            Testimony::Grant { client, token, .. } => {
                format!("grants {} to {}", figures(*token), self.label(*client))
            }
            Testimony::Free(grant, why) => {
                let end = if matches!(why, TruthEnd::Expired(_)) { "expires" } else { "ends" };
                format!("{} {end}", figures(self.token_at(*grant, id)))
            }
            Testimony::Queue(_, client, _) => format!("{} waits", self.label(*client)),
            Testimony::Keep { of: Some((client, _)), .. } => {
                format!("has it as {}", self.whose(*client))
            }
            Testimony::Keep { of: None, .. } => "has it as nobody's".into(),
            Testimony::Count(_, _, ballot, ..) => {
                let [yes, _, of] = ballot.counts();
                format!("counts {yes} of {of}")
            }
            Testimony::Decline(_, client, _) | Testimony::Refuse(_, client, ..) => {
                format!("refuses {}", self.label(*client))
            }
            Testimony::Accept(op, write, ..) => {
                format!("accepts {}{}", self.assignment(op, write.value), self.carried(op))
            }
            Testimony::Reject(op, ..) => format!("rejects {}", figures(op.token)),
            Testimony::Hand(_, token, why) => {
                let does = if why.is_some() { "rejects" } else { "lets pass" };
                format!("{does} {}", self.figure(*token))
            }
            _ => return None,
        })
    }

    /// The inspector rows that the node itself knows. A node cannot see pauses and cuts.
    fn own_lines(&self, world: &World<Locks>, node: ProcId) -> Vec<(String, String)> {
        let mut lines = self.doing(world, node, true);
        for fact in world.facts(node) {
            lines.push(match &fact {
                Fact::Ring { lock, until: Some(until), .. } => {
                    let mono = world.clocks(node).mono;
                    let (at, now) = (mono.read(*until), mono.read(world.now()));
                    let value = match now.until(at) {
                        Micros::ZERO => "over".to_string(),
                        left => format!("{}, {} left", reading(at), span(left)),
                    };
                    (self.deadline_of(*lock), value)
                }
                Fact::Session { client, which, until: Some(until), span: of, rounded } => {
                    let mono = world.clocks(node).mono;
                    let (at, now) = (mono.read(*until), mono.read(world.now()));
                    let left = now.until(at);
                    let key = self.session_of(*client, *which, last_of(world));
                    self.session_row(key, (reading(at), left), (*of, *rounded))
                }
                fact => self.fact(world, fact),
            });
        }
        lines.extend(self.locals(world, node));
        lines
    }

    /// A rejection's reason from local knowledge only: `: 41 is lower than 42`.
    fn own_reason(&self, op: &Operation, why: Rejection) -> String {
        let token = op.token.map_or_else(|| "0".into(), |t| self.figure(t));
        match why {
            Rejection::Lower(seen) => format!(": {token} is lower than {}", self.figure(seen)),
            Rejection::Again(_) => format!(": {token} was used before"),
            _ => String::new(),
        }
    }
}
