//! Chooses the icon and label for single events, such as writes, rejections, harm, crashes and
//! setting changes.

use super::labels::{ending, refusal, short, value};
use crate::diagram::palette::Role;
use crate::diagram::picture::{Point, Shape};
use crate::judge::{
    Ask, BeliefEnd, Finding, Operation, Rejection, ServerRole, SessionState, Testimony, Token,
    TruthEnd, Write,
};
use crate::narrate;
use crate::run::{EditKind, NodeKind, Run, event};
use crate::sim::{CrashKind, Event, EventId, Limit, Micros, MsgId, ProcId, Set, Table, What};

/// The kind of icon.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum SignKind {
    Accepted,
    StaleAccepted,
    Duplicate,
    Rejected,
    Corruption,
    Torn,
    Expired,
    Crash,
    Restart,
    Notice,
    Clock,
    /// A server's vote in a majority lock.
    Yes,
    No,
    /// A label without an icon.
    Bare,
}

/// An event's icon and label.
#[derive(Clone, Debug)]
pub(crate) struct Sign {
    pub kind: SignKind,
    pub role: Role,
    pub event: EventId,
    pub at: Micros,
    pub node: ProcId,
    /// The message that caused the event. Its arrow ends at the edge of the icon.
    pub message: Option<MsgId>,
    /// Alternative line breaks of the label, best first.
    pub words: Vec<Vec<String>>,
    pub strong: bool,
    /// The event was injected by hand, not sent by a node.
    pub by_hand: bool,
    /// The label is required. Other labels are dropped if they do not fit.
    pub needed: bool,
}

impl SignKind {
    /// Half the width of the sign.
    pub fn reach(self) -> i32 {
        match self {
            SignKind::Accepted | SignKind::StaleAccepted => 8,
            SignKind::Duplicate => 11,
            SignKind::Rejected => 13,
            SignKind::Corruption => 16,
            SignKind::Torn | SignKind::Expired | SignKind::Restart | SignKind::Clock => 9,
            SignKind::Crash => 11,
            SignKind::Notice => 6,
            SignKind::Yes | SignKind::No => 5,
            SignKind::Bare => 0,
        }
    }

    /// The icon's shape at a position.
    pub fn shape(self, at: Point) -> Option<Shape> {
        Some(match self {
            SignKind::Accepted => Shape::Accepted { at },
            SignKind::StaleAccepted => Shape::StaleAccepted { at },
            SignKind::Duplicate => Shape::Duplicate { at },
            SignKind::Rejected => Shape::Rejected { at },
            SignKind::Corruption => Shape::Corruption { at },
            SignKind::Torn => Shape::Torn { at },
            SignKind::Expired => Shape::Hourglass { at },
            SignKind::Crash => Shape::Crash { at },
            SignKind::Restart => Shape::Restart { at },
            SignKind::Notice => Shape::Notice { at },
            SignKind::Clock => Shape::ClockFace { at },
            SignKind::Yes => Shape::Yes { at },
            SignKind::No => Shape::No { at },
            SignKind::Bare => return None,
        })
    }
}

/// The judge's findings, indexed by event.
#[derive(Default)]
struct FindingIndex {
    harmed: Set<EventId>,
    lost: Set<EventId>,
    stale: Set<EventId>,
    rightful: Set<EventId>,
    twice: Set<EventId>,
    regress: Set<EventId>,
    double: Set<EventId>,
    broken: Set<EventId>,
    others: Table<EventId, Vec<Finding>>,
}

impl FindingIndex {
    fn of(run: &Run) -> FindingIndex {
        let mut clues = FindingIndex::default();
        for finding in &run.judgement.findings {
            let event = finding.event();
            match finding {
                Finding::Corruption { culprit, .. } => {
                    clues.harmed.insert(event);
                    clues.harmed.insert(*culprit);
                }
                Finding::LostUpdate { .. } => {
                    clues.lost.insert(event);
                }
                Finding::StaleAccepted { .. } => {
                    clues.stale.insert(event);
                }
                Finding::LegitRejected { .. } => {
                    clues.rightful.insert(event);
                }
                Finding::Duplicate { .. } => {
                    clues.twice.insert(event);
                }
                // Token order matters only if something compares tokens.
                Finding::TokenRegress { .. } if !run.compares_tokens(event) => {}
                Finding::TokenRegress { .. } => {
                    clues.regress.insert(event);
                }
                Finding::DoubleGrant { .. } => {
                    clues.double.insert(event);
                }
                Finding::Broken { .. } => {
                    clues.broken.insert(event);
                }
                Finding::Torn { .. } | Finding::InvariantBroken { .. } => {
                    clues.others.entry(event).or_default().push(finding.clone());
                }
                Finding::StaleRejected { .. }
                | Finding::Overlap { .. }
                | Finding::Outlived { .. } => {}
            }
        }
        clues
    }
}

/// The signs of a run, in the order of their events.
pub(crate) fn signs(run: &Run) -> Vec<Sign> {
    let clues = FindingIndex::of(run);
    let mut signs = Vec::new();
    for (index, event) in run.record.events.iter().enumerate() {
        let id = EventId(index as u32);
        let found = match event.note() {
            Some(note) => of_note(run, &clues, id, event, note),
            None => of_event(run, id, event),
        };
        signs.extend(found);
        for finding in clues.others.get(&id).into_iter().flatten() {
            signs.extend(of_finding(run, event, finding));
        }
    }
    signs
}

fn sign(id: EventId, event: &Event<Testimony>, kind: SignKind, role: Role, words: &[&str]) -> Sign {
    let lines: Vec<String> = words.iter().map(|w| w.to_string()).collect();
    let words = match lines.len() {
        0 => Vec::new(),
        1 => vec![lines],
        _ => vec![vec![lines.join(" ")], lines],
    };
    Sign {
        kind,
        role,
        event: id,
        at: event.at,
        node: event.node,
        message: None,
        words,
        strong: matches!(
            kind,
            SignKind::Accepted | SignKind::Rejected | SignKind::Corruption | SignKind::Torn
        ),
        by_hand: matches!(event.note(), Some(Testimony::Hand(..))),
        needed: kind != SignKind::Bare,
    }
}

fn of_note(
    run: &Run,
    clues: &FindingIndex,
    id: EventId,
    event: &Event<Testimony>,
    note: &Testimony,
) -> Option<Sign> {
    let make = |kind, role, words: &[&str]| Some(sign(id, event, kind, role, words));
    let figure = |token| narrate::figure(run.names(), token);
    match note {
        Testimony::Accept(op, write, _, msg) => {
            Some(Sign { message: Some(*msg), ..accepted(run, clues, id, event, op, write) })
        }
        Testimony::Serve(..) | Testimony::Learn(_) if clues.harmed.contains(&id) => {
            make(SignKind::Corruption, Role::Danger, &["no order", "explains it"])
        }
        Testimony::Reject(op, write, why) => {
            let rightful = clues.rightful.contains(&id);
            let [reason, word] = refusal(run, op.token, *why, rightful);
            let role = if rightful { Role::Stale } else { Role::Fenced };
            let made = sign(id, event, SignKind::Rejected, role, &[&reason, &word]);
            Some(Sign { message: write.map(|w| w.1), ..made })
        }
        Testimony::Mark(op) => {
            let token = op.token.map_or_else(|| "claim".into(), |t| format!("claim {}", figure(t)));
            make(SignKind::Accepted, Role::Hold, &[&token])
        }
        Testimony::Admit(op, ..) => {
            let token = op.token.map_or_else(String::new, |t| figure(t) + " ");
            make(SignKind::Bare, Role::Ink, &[&format!("{token}passes,"), "not written"])
                .map(|made| Sign { needed: true, ..made })
        }
        Testimony::Void(..) => make(SignKind::Notice, Role::Stale, &["write", "forgotten"]),
        Testimony::Hand(_, token, None) => {
            let words = [format!("{} by hand,", figure(*token)), "passes".to_string()];
            make(SignKind::Accepted, Role::Hold, &[&words[0], &words[1]])
        }
        Testimony::Hand(_, token, Some(why)) => {
            let [reason, word] = refusal(run, Some(*token), *why, false);
            make(SignKind::Rejected, Role::Fenced, &[&format!("by hand {reason}"), &word])
        }
        Testimony::Free(grant, why @ TruthEnd::Expired(at)) => {
            let words = [ending(run, id, *grant, *why), narrate::moment(*at)];
            let made = sign(id, event, SignKind::Expired, Role::Ink, &[&words[0], &words[1]]);
            // A paused service reports the expiry only on resume. The truth ended at the deadline.
            Some(Sign { at: *at, strong: true, ..made })
        }
        Testimony::Free(grant, why @ (TruthEnd::Removed(_) | TruthEnd::Forgotten)) => {
            let role = if clues.broken.contains(&id) { Role::Danger } else { Role::Ink };
            make(SignKind::Notice, role, &[&ending(run, id, *grant, *why)])
        }
        Testimony::Lead(_) => make(SignKind::Notice, Role::Ink, &["leads now"]),
        Testimony::Evict(_) => make(SignKind::Notice, Role::Ink, &["evicted"]),
        Testimony::Grant { token: Some(token), .. } | Testimony::Mint(_, token)
            if clues.regress.contains(&id) =>
        {
            let words = [format!("{} is not", figure(*token)), "a higher number".into()];
            make(SignKind::Notice, Role::Danger, &[&words[0], &words[1]])
        }
        Testimony::Grant { .. } if clues.double.contains(&id) => {
            make(SignKind::Notice, Role::Danger, &["granted twice"])
        }
        Testimony::Grant { asked: false, .. } => {
            make(SignKind::Notice, Role::Stale, &["set again,", "nobody asked"])
        }
        Testimony::Doubt(_, why) => make(SignKind::Bare, Role::Ink, no_longer(*why)?),
        _ => of_several(run, id, event, note).or_else(|| of_ensemble(run, id, event, note)),
    }
}

/// The signs for session states and consensus roles.
fn of_ensemble(run: &Run, id: EventId, event: &Event<Testimony>, note: &Testimony) -> Option<Sign> {
    let make = |kind, role, words: &[&str]| Some(sign(id, event, kind, role, words));
    match note {
        // The lane header already shows the initial leader.
        Testimony::Stand(_) if event.at == Micros::ZERO => None,
        Testimony::Stand(ServerRole::Leads(term)) => make(
            SignKind::Notice,
            Role::Ink,
            &["leads,", &format!("{} {term}", run.names().term())],
        ),
        Testimony::Stand(ServerRole::Follows(_)) => make(SignKind::Notice, Role::Muted, &[]),
        Testimony::Stand(ServerRole::Seeks) => {
            make(SignKind::Notice, Role::Muted, &["seeks a leader"])
                .map(|made| Sign { needed: false, ..made })
        }
        Testimony::Session(SessionState::Unsure) => {
            make(SignKind::Bare, Role::Ink, &["disconnected"])
        }
        Testimony::Session(SessionState::Resumed) => {
            make(SignKind::Bare, Role::Muted, &["connected again"])
        }
        Testimony::Session(SessionState::Over) => {
            make(SignKind::Bare, Role::Ink, &["session over"])
        }
        _ => None,
    }
}

/// The signs for one server of a majority lock.
fn of_several(run: &Run, id: EventId, event: &Event<Testimony>, note: &Testimony) -> Option<Sign> {
    let make = |kind, role, words: &[&str]| Some(sign(id, event, kind, role, words));
    match note {
        Testimony::Keep { of: Some(_), .. } => {
            let message = asked(run, event)?;
            make(SignKind::Yes, Role::Hold, &[]).map(|made| Sign { message: Some(message), ..made })
        }
        Testimony::Keep { of: None, ended: Some(TruthEnd::Removed(by)), .. }
            if *by != event.node =>
        {
            make(SignKind::Notice, Role::Ink, &[&format!("{} removes it", short(run, *by))])
        }
        Testimony::Decline(_, _, Ask::Acquire | Ask::Renew) => {
            let message = asked(run, event)?;
            make(SignKind::No, Role::Ink, &[]).map(|made| Sign { message: Some(message), ..made })
        }
        _ => None,
    }
}

/// The client request that caused an event.
fn asked(run: &Run, event: &Event<Testimony>) -> Option<MsgId> {
    let cause = event.causes.iter().next().map(|cause| run.record.event(cause))?;
    match cause.what {
        What::Deliver(message) => Some(message),
        _ => None,
    }
}

/// The reason why a belief ended, unless another mark shows it.
fn no_longer(why: BeliefEnd) -> Option<&'static [&'static str]> {
    match why {
        BeliefEnd::Deadline => Some(&["own deadline", "passed"]),
        BeliefEnd::GivenUp => Some(&["declares", "it lost"]),
        BeliefEnd::Notice => Some(&["told: lock lost"]),
        _ => None,
    }
}

fn accepted(
    run: &Run,
    clues: &FindingIndex,
    id: EventId,
    event: &Event<Testimony>,
    op: &Operation,
    write: &Write,
) -> Sign {
    let late = late(run, op.token.or_else(|| token_of(run, op)));
    let make = |kind, role, words: &[&str]| sign(id, event, kind, role, words);
    let harmed = clues.harmed.contains(&id) || clues.lost.contains(&id);
    match (clues.stale.contains(&id), harmed) {
        (true, true) => make(SignKind::Corruption, Role::Danger, &[&late, "accepted"]),
        (false, true) if clues.lost.contains(&id) => {
            make(SignKind::Corruption, Role::Danger, &["an update", "is lost"])
        }
        (false, true) => make(SignKind::Corruption, Role::Danger, &["no order", "explains it"]),
        (true, false) if clues.twice.contains(&id) => {
            make(SignKind::Duplicate, Role::Stale, &[&format!("{late} accepted,"), "done twice"])
        }
        // If the run has harm, this write cannot safely be called harmless.
        (true, false) if run.judgement.verdict.harmed() => {
            make(SignKind::StaleAccepted, Role::Stale, &[&late, "accepted"])
        }
        (true, false) => {
            make(SignKind::StaleAccepted, Role::Stale, &[&format!("{late} accepted,"), "no harm"])
        }
        (false, false) if clues.twice.contains(&id) => {
            make(SignKind::Duplicate, Role::Stale, &["done twice"])
        }
        (false, false) => {
            make(SignKind::Accepted, Role::Hold, &[&value(run, "", op.cell, write.value)])
        }
    }
}

fn token_of(run: &Run, op: &Operation) -> Option<Token> {
    event::token_of(&run.record, op.grant?)
}

fn late(run: &Run, token: Option<Token>) -> String {
    let figure = |t| narrate::figure(run.names(), t);
    token.map_or_else(|| "stale write".into(), |t| format!("stale {}", figure(t)))
}

fn of_finding(run: &Run, event: &Event<Testimony>, finding: &Finding) -> Option<Sign> {
    match finding {
        Finding::Torn { event: id, section } => {
            let made = sign(*id, event, SignKind::Torn, Role::Danger, &["half of it", "written"]);
            Some(Sign { node: section.client, ..made })
        }
        Finding::InvariantBroken { event: id } => {
            let home = run.names().of_kind(NodeKind::Resource).next()?;
            let made = sign(*id, event, SignKind::Notice, Role::Danger, &["invariant", "broken"]);
            Some(Sign { node: home, ..made })
        }
        _ => None,
    }
}

fn task_name(run: &Run, node: ProcId, task: usize) -> String {
    let tasks = run.names().tasks.get(usize::from(node.0));
    tasks.and_then(|t| t.get(task)).cloned().unwrap_or_default()
}

fn of_event(run: &Run, id: EventId, event: &Event<Testimony>) -> Option<Sign> {
    let make = |kind, role, words: &[&str]| Some(sign(id, event, kind, role, words));
    match event.what {
        What::Crash(how) => {
            let word = match how {
                CrashKind::Kill => "crash",
                CrashKind::Power => "power off",
                CrashKind::Clean => "shut down",
            };
            make(SignKind::Crash, Role::Ink, &[word])
        }
        What::Restart => make(SignKind::Restart, Role::Ink, &["restart"]),
        What::ClockStep(by) => {
            let sign = if by < 0 { '−' } else { '+' };
            let words = format!("wall clock {sign}{}", narrate::span(Micros(by.unsigned_abs())));
            make(SignKind::Clock, Role::Stale, &[&words])
        }
        What::ClockRate(rate) => make(SignKind::Clock, Role::Stale, &[&format!("clocks ×{rate}")]),
        What::PauseTask(task, span) => {
            let words = format!("paused {}", narrate::span(span));
            make(SignKind::Notice, Role::Muted, &[&task_name(run, event.node, task), &words])
        }
        What::ResumeTask(task) => {
            make(SignKind::Notice, Role::Muted, &[&task_name(run, event.node, task), "goes on"])
        }
        What::Set(_) => {
            let set = run.compiled.edits.iter().find_map(|e| match &e.action {
                EditKind::Set(key, value, Some(at)) if *at == event.at => Some([key, value]),
                _ => None,
            });
            let [key, value] = set.map_or(["a setting", "changes"], |s| s.map(String::as_str));
            // A setting belongs to no process. Show the change on the lane that it affects.
            let felt =
                if key.starts_with("resource.") { NodeKind::Resource } else { NodeKind::Service };
            let node = run.names().of_kind(felt).next().unwrap_or(event.node);
            make(SignKind::Notice, Role::Muted, &[key, value]).map(|made| Sign { node, ..made })
        }
        What::Limit(limit) => {
            let why = if limit == Limit::Steps { "never waits:" } else { "too long:" };
            make(SignKind::Notice, Role::Danger, &[why, "cut off here"])
        }
        _ => None,
    }
}

/// The higher token that the resource has seen, if that caused the rejection.
pub(crate) fn seen(why: Rejection) -> Option<Token> {
    match why {
        Rejection::Lower(seen) => Some(seen),
        _ => None,
    }
}
