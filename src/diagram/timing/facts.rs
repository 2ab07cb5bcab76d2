//! Collects what the timing diagram shows of a run. These facts have times, but no pixels.

use lockscope_core::judge::{Ask, BeliefEnd, CellId, Finding, IntervalKind, Testimony, TruthEnd};
use lockscope_core::run::Run;
use lockscope_core::sim::{EventId, Halt, Micros, Outcome, ProcId, What, sort_by_key};
use lockscope_core::systems::Check;
use lockscope_narrate::Ledger;
use lockscope_narrate::account::is_suspension;
use lockscope_narrate::facts::{Access, RunFacts};

use super::coordinates::{Hold, Lane, Span};
use super::fault_facts::{Marker, markers};
use super::server_facts::{Failover, GrantInFlight, Reach, reaches, slow_votes};
use super::story_facts::StoryFacts;
use crate::scene::bars::bars;
use crate::scene::instant::Instant;
use crate::scene::keys::{Key, LiveKeys};
use crate::scene::model::Stretch;
use crate::scene::spans::LaneSpans;

/// A library that retries a refused release is done within this time.
const RETRY: Micros = Micros::from_millis(500);

/// A period in which a client acts as the holder.
#[derive(Clone, Copy, Debug)]
pub(super) struct Belief {
    pub client: ProcId,
    pub span: Span,
    /// Whether the client has lost the lock by then.
    pub is_stale: bool,
    /// Whether the service ended the lock before the time that it had promised.
    pub was_cut_short: bool,
}

/// Why a node does not work under a lock.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum StopKind {
    /// It is paused, suspended or frozen.
    Halted(Halt),
    /// It has crashed.
    Down,
    /// It waits for the lock.
    Waits,
    /// It works without a lock.
    Unlocked,
}

/// A period in which a node does not work under a lock.
#[derive(Clone, Copy, Debug)]
pub(super) struct Stop {
    pub node: ProcId,
    pub span: Span,
    pub kind: StopKind,
}

/// A period in which a cell has one value.
#[derive(Clone, Copy, Debug)]
pub(super) struct Value {
    pub cell: CellId,
    pub span: Span,
    pub value: i64,
    /// The right value, if this one is wrong.
    pub expected: Option<i64>,
}

/// Something that happens at one moment.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum IncidentKind {
    /// The client's lock expires.
    Expires,
    /// The service ends the client's lock before the time that it had promised.
    EndsEarly,
    /// The first holder's lock would expire now, had the holder not released it.
    WouldExpire,
    /// The client checks its own deadline.
    Checks {
        /// Whether time is left.
        passes: bool,
    },
    /// The client stops acting as the holder, because its own timer says so.
    GivesUp,
    /// The client's library has lost its connection. The program may go on all the same.
    Disconnects,
    /// The client's release is refused or has no connection, and the lock stays held.
    ReleaseFails { is_refused: bool },
    /// The client counts the votes for a majority lock.
    Counts {
        /// The servers that granted it.
        yes: u32,
        /// The servers that were asked.
        of: u32,
        /// Whether the client has a majority, and time left to use it.
        may_act: bool,
    },
    /// The client gets a lock that is still promised to another client.
    GrantedTwice,
    /// The service notifies the waiting client.
    Notified,
}

/// An incident, with the node that it concerns.
#[derive(Clone, Copy, Debug)]
pub(super) struct Incident {
    pub node: ProcId,
    pub at: Micros,
    pub kind: IncidentKind,
}

/// Everything that the timing diagram shows of a run.
#[derive(Clone, Debug)]
pub(super) struct Facts {
    pub holds: Vec<Hold>,
    /// The periods in which a client's token is the highest that the storage has seen.
    pub highest_tokens: Vec<Hold>,
    pub failover: Option<Failover>,
    pub grants_in_flight: Vec<GrantInFlight>,
    pub reaches: Vec<Reach>,
    pub beliefs: Vec<Belief>,
    pub stops: Vec<Stop>,
    pub accesses: Vec<Access>,
    pub values: Vec<Value>,
    pub incidents: Vec<Incident>,
    pub markers: Vec<Marker>,
    pub story: StoryFacts,
    /// The end of the run. A span that ends then was still open.
    pub end: Micros,
}

impl Facts {
    /// Whether any read or write carries a token.
    pub(super) fn has_tokens(&self) -> bool {
        self.accesses.iter().any(|access| access.token.is_some())
    }

    /// Collects the facts of a run.
    pub fn of(run: &Run) -> Facts {
        let bars = bars(run);
        let spans = LaneSpans::of(run, &bars);
        let beliefs =
            bars.iter().filter(|bar| bar.kind == IntervalKind::Belief).map(|bar| Belief {
                client: bar.client,
                span: Span { from: bar.from, to: bar.to },
                is_stale: bar.stale,
                was_cut_short: bar.stale && breaks_a_promise(run, bar.event),
            });
        let (facts, failover) = (RunFacts::of(run), Failover::of(run));
        let (holds, keys) = (holds(&facts), keys(run, &spans.downs));
        let on_servers = failover.map(|failover| failover.on_servers(run, &holds));
        let mut grants_in_flight = slow_votes(run, &keys);
        grants_in_flight.extend(failover.and_then(|failover| failover.copy(run)));
        Facts {
            holds: [holds, keys, on_servers.unwrap_or_default()].concat(),
            highest_tokens: highest_tokens(run, &facts.accesses),
            failover,
            markers: markers(run, &facts.faults),
            grants_in_flight,
            reaches: reaches(run, &spans.cuts),
            beliefs: beliefs.collect(),
            stops: stops(run, &spans),
            values: values(run),
            incidents: incidents(&facts),
            accesses: facts.accesses,
            story: StoryFacts::of(run),
            end: run.end,
        }
    }

    /// The facts up to `now`. Later ones are dropped, and periods in progress are cut off at `now`.
    pub fn until(&self, now: Micros) -> Facts {
        let mut known = self.clone();
        known.holds.retain_mut(|hold| hold.span.cut_off(now));
        known.highest_tokens.retain_mut(|hold| hold.span.cut_off(now));
        known.grants_in_flight.retain(|grant| grant.span.to <= now);
        known.beliefs.retain_mut(|belief| belief.span.cut_off(now));
        known.stops.retain_mut(|stop| stop.span.cut_off(now));
        known.accesses.retain(|access| access.at <= now);
        known.values.retain_mut(|value| value.span.cut_off(now));
        known.incidents.retain(|incident| incident.at <= now);
        known.markers.retain(|marker| marker.at <= now);
        known.story.cut_off(now);
        known
    }

    /// When the last thing worth drawing happens. Heartbeats may go on for much longer.
    pub fn last_change(&self) -> Micros {
        let holds = self.holds.iter().map(|hold| hold.span);
        let beliefs = self.beliefs.iter().map(|belief| belief.span);
        let spans = holds.chain(beliefs).chain(self.stops.iter().map(|stop| stop.span));
        let changes = spans.map(|span| if span.to < self.end { span.to } else { span.from });
        let requests =
            self.story.requests.iter().filter(|_| self.holds.is_empty()).map(|request| request.at);
        let is_release = |one: &&Incident| matches!(one.kind, IncidentKind::ReleaseFails { .. });
        changes
            .chain(self.incidents.iter().filter(is_release).map(|release| release.at))
            .chain(self.accesses.iter().map(|access| access.at))
            .chain(requests)
            .max()
            .unwrap_or(self.end)
    }

    /// Whether a client is still waiting for a lock when the run ends.
    pub fn ends_in_a_wait(&self) -> bool {
        self.stops.iter().any(|stop| stop.kind == StopKind::Waits && stop.span.to == self.end)
    }
}

/// Whether this event ends a grant before the time that the lock service had promised.
fn breaks_a_promise(run: &Run, end_of_lock: EventId) -> bool {
    let Some(Testimony::Free(ended, _)) = run.record.event(end_of_lock).note() else {
        return false;
    };
    let mut findings = run.judgement.findings.iter();
    findings.any(|finding| matches!(finding, Finding::Broken { grant, .. } if grant == ended))
}

fn holds(facts: &RunFacts) -> Vec<Hold> {
    let holds = facts.holds().map(|truth| Hold {
        lane: Lane::Lock(truth.lock),
        client: truth.client,
        span: Span { from: truth.from, to: truth.to },
        token: truth.token,
    });
    holds.collect()
}

/// The periods in which each server of a majority lock stores a client's key.
fn keys(run: &Run, downs: &[Stretch]) -> Vec<Hold> {
    let is_down = |server, when: Instant| {
        downs.iter().any(|down| down.node == server && (down.from..down.to).contains(&when.at))
    };
    let hold = |key: Key, to: Micros| Hold {
        lane: Lane::Node(key.server),
        client: key.client,
        span: Span { from: run.record.event(key.set).at, to },
        token: None,
    };
    let until_expiry = |key: Key| hold(key, key.expires.map_or(run.end, |end| end.at.min(run.end)));
    let (mut live, mut holds) = (LiveKeys::default(), Vec::new());
    for (id, event) in (0..).map(EventId).zip(&run.record.events) {
        let now = Instant { at: event.at, event: id };
        holds.extend(live.expire(now, is_down).into_iter().map(until_expiry));
        holds.extend(live.follow(id, event).map(|(key, _)| hold(key, event.at)));
    }
    holds.extend(live.into_keys().into_iter().map(until_expiry));
    holds
}

fn stops(run: &Run, spans: &LaneSpans) -> Vec<Stop> {
    let stop = |stretch: &Stretch, kind| Stop {
        node: stretch.node,
        span: Span { from: stretch.from, to: stretch.to },
        kind,
    };
    let pauses = spans.pauses.iter().filter_map(|pause| match run.record.event(pause.event).what {
        What::Halt(how, _) => Some(stop(pause, StopKind::Halted(how))),
        _ => None,
    });
    let waits = spans.waits.iter().map(|wait| stop(wait, StopKind::Waits));
    waits
        .chain(spans.sections.iter().map(|section| stop(section, StopKind::Unlocked)))
        .chain(pauses)
        .chain(spans.downs.iter().map(|down| stop(down, StopKind::Down)))
        .collect()
}

/// The highest token over time, if the storage of a single lock compares tokens in the usual way
/// and keeps them for the whole run.
fn highest_tokens(run: &Run, accesses: &[Access]) -> Vec<Hold> {
    let mut periods: Vec<Hold> = Vec::new();
    let is_usual = |access: &Access| run.check_at(access.at) == Check::TOKEN;
    if run.names().locks.len() > 1 || !accesses.iter().all(is_usual) {
        return periods;
    }
    for access @ &Access { client, at, token, .. } in accesses {
        if access.rejection().is_some() || token <= periods.last().and_then(|last| last.token) {
            continue;
        }
        if let Some(last) = periods.last_mut() {
            last.span.to = at;
        }
        periods.push(Hold {
            lane: Lane::HighestToken,
            client,
            span: Span { from: at, to: run.end },
            token,
        });
    }
    periods
}

/// The periods in which each cell has one value, with the correct value where the stored one is
/// wrong.
fn values(run: &Run) -> Vec<Value> {
    let ledger = Ledger::of(run);
    let since = |from| Span { from, to: run.end };
    let cells = (0..).map(CellId).zip(&run.compiled.setup.cells);
    let mut current = Vec::from_iter(cells.map(|(cell, value)| Value {
        cell,
        span: since(Micros::ZERO),
        value: *value,
        expected: None,
    }));
    let mut values = Vec::new();
    for (id, event) in (0..).map(EventId).zip(&run.record.events) {
        if let Some(Testimony::Accept(op, write, ..)) = event.note()
            && let Some(latest) = current.get_mut(usize::from(op.cell.0))
        {
            values.push(Value { span: Span { to: event.at, ..latest.span }, ..*latest });
            *latest =
                Value { span: since(event.at), value: write.value, expected: None, ..*latest };
        }
        if let Some((cell, expected)) = ledger.expected.get(&id)
            && let Some(latest) = current.get_mut(usize::from(cell.0))
        {
            // A cell that nobody has written was right until its write failed to come.
            if latest.span.from == Micros::ZERO && latest.expected.is_none() {
                values.push(Value { span: Span { to: event.at, ..latest.span }, ..*latest });
                latest.span = since(event.at);
            }
            latest.expected = Some(*expected);
        }
    }
    values.append(&mut current);
    values
}

fn incidents(facts: &RunFacts) -> Vec<Incident> {
    let run = facts.run;
    let mut incidents = ends_of_locks(facts);
    for (id, event) in (0..).map(EventId).zip(&run.record.events) {
        // Other refusals keep nobody waiting: the lock is gone already, or a retry frees it.
        let keeps = |client, lock| {
            facts
                .hold_at(client, event.at)
                .is_some_and(|hold| hold.lock == lock && hold.to.since(event.at) > RETRY)
        };
        let (node, kind) = match event.note() {
            Some(&Testimony::Refuse(lock, client, Ask::Release, _)) if keeps(client, lock) => {
                (client, IncidentKind::ReleaseFails { is_refused: true })
            }
            Some(&Testimony::Answer(lock, Ask::Release, how))
                if matches!(how, Outcome::Rejected | Outcome::Closed)
                    && keeps(event.node, lock) =>
            {
                (event.node, IncidentKind::ReleaseFails { is_refused: how == Outcome::Rejected })
            }
            Some(&Testimony::Check(_, passes, _)) => (event.node, IncidentKind::Checks { passes }),
            Some(Testimony::Doubt(_, BeliefEnd::Deadline | BeliefEnd::GivenUp)) => {
                (event.node, IncidentKind::GivesUp)
            }
            Some(Testimony::Doubt(..)) if is_suspension(run, id) => {
                (event.node, IncidentKind::Disconnects)
            }
            Some(&Testimony::Wake(_, client)) => (client, IncidentKind::Notified),
            Some(Testimony::Count(_, Ask::Acquire, ballot, _, validity)) => {
                let [yes, _, of] = ballot.counts();
                (event.node, IncidentKind::Counts { yes, of, may_act: validity.is_some() })
            }
            _ => continue,
        };
        incidents.push(Incident { node, at: event.at, kind });
    }
    incidents.extend(run.judgement.findings.iter().filter_map(|finding| {
        let Finding::DoubleGrant { event } = finding else { return None };
        let grant = run.record.event(*event);
        let node = grant.note()?.client()?;
        Some(Incident { node, at: grant.at, kind: IncidentKind::GrantedTwice })
    }));
    sort_by_key(&mut incidents, |incident| incident.at);
    incidents
}

/// The incidents for locks that expire or end early. If the first holder releases in time and
/// nothing is renewed, this also marks when its lock would have expired.
fn ends_of_locks(facts: &RunFacts) -> Vec<Incident> {
    let run = facts.run;
    let is_renewed = || {
        run.record.events.iter().any(|event| matches!(event.note(), Some(Testimony::Extend(..))))
    };
    let ends = facts.holds().enumerate().filter_map(|(index, truth)| {
        let Some(ended) = truth.ended else {
            // A service that is down reports no expiry.
            let expiry = Incident { node: truth.client, at: truth.to, kind: IncidentKind::Expires };
            return (!truth.open).then_some(expiry);
        };
        let Some(Testimony::Free(_, why)) = run.record.event(ended).note() else { return None };
        let (at, kind) = match (why, run.record.event(truth.grant.0).note()) {
            _ if breaks_a_promise(run, ended) => (truth.to, IncidentKind::EndsEarly),
            (TruthEnd::Expired(_), _) => (truth.to, IncidentKind::Expires),
            (TruthEnd::Released, Some(&Testimony::Grant { expires: Some(deadline), .. }))
                if index == 0 && !is_renewed() && !run.names().deployment.is_independent() =>
            {
                (deadline, IncidentKind::WouldExpire)
            }
            _ => return None,
        };
        Some(Incident { node: truth.client, at, kind })
    });
    ends.collect()
}
