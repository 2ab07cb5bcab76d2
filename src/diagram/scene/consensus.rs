//! Finds what a consensus system shows: replication rounds, role changes and session timeouts. Also
//! finds the routine messages to hide.

use lockscope_core::judge::{ServerRole, Testimony, Token};
use lockscope_core::run::Run;
use lockscope_core::sim::{EventId, Micros, MsgId, ProcId, Set, Table, What};

use super::model::{End, Flight, Leg};

/// The replication of one change: the leader's proposal, the acknowledgements and the commit.
#[derive(Clone, Debug)]
pub(crate) struct ReplicationRound {
    pub leader: ProcId,
    /// The first send event. Its mark also represents the events in `others`.
    pub event: EventId,
    pub others: Vec<EventId>,
    pub legs: Vec<Leg>,
    /// The arrival times of acknowledgements. `decides` is the one that completes the majority.
    pub acks: Vec<Micros>,
    pub decides: Option<Micros>,
}

/// A commit: a majority has logged a change.
#[derive(Clone, Debug)]
pub(crate) struct Decision {
    pub event: EventId,
    pub at: Micros,
    /// The number of servers that logged the change, and the total.
    pub have: [u32; 2],
}

/// A server's role from a given time on.
#[derive(Clone, Copy, Debug)]
pub(crate) struct RoleChange {
    pub node: ProcId,
    pub at: Micros,
    pub role: ServerRole,
}

/// A session that timed out.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Lapse {
    pub event: EventId,
    pub node: ProcId,
    pub client: ProcId,
    pub which: u16,
    pub heard: Micros,
    /// The time at which the timeout elapsed.
    pub due: Micros,
    pub at: Micros,
}

/// Looks up the send and arrival times of undisturbed messages.
struct TravelTimes<'r> {
    run: &'r Run,
    held: Set<MsgId>,
    slow: Micros,
}

impl<'r> TravelTimes<'r> {
    fn of(run: &'r Run, slow: Micros) -> TravelTimes<'r> {
        let held = run.record.events.iter().filter_map(|event| match event.what {
            What::Hold(id) => Some(id),
            _ => None,
        });
        TravelTimes { run, held: held.collect(), slow }
    }

    fn quick(&self, id: MsgId) -> Option<(Micros, Micros)> {
        let info = self.run.record.message(id);
        let at = |event: EventId| self.run.record.event(event).at;
        let (sent, arrived) = (at(info.sent), at(info.delivered?));
        let undisturbed = info.copy_of.is_none() && !self.held.contains(&id);
        (undisturbed && arrived.since(sent) <= self.slow).then_some((sent, arrived))
    }
}

/// Finds the heartbeats and heartbeat replies to hide. The diagram has room only for disturbed
/// ones.
pub(crate) fn heartbeats(run: &Run, slow: Micros) -> Set<MsgId> {
    let names = run.names().deployment.beats();
    let mut beats = Set::new();
    if names.is_empty() {
        return beats;
    }
    let ways = TravelTimes::of(run, slow);
    let mut asked: Set<(ProcId, ProcId, u64)> = Set::new();
    for (index, info) in run.record.messages.iter().enumerate() {
        let (id, body) = (MsgId(index as u32), &info.body);
        let asks = names.contains(&body.name);
        let answers = asked.contains(&(info.to, info.from, body.request));
        // Heartbeats between servers stay hidden even when they are late.
        let member = |node| run.names().member(node).is_some();
        let among = member(info.from) && member(info.to);
        if !(asks || answers) || !among && ways.quick(id).is_none() {
            continue;
        }
        if asks && body.request != 0 {
            asked.insert((info.from, info.to, body.request));
        }
        beats.insert(id);
    }
    beats
}

/// Finds messages lost after their receiver's program ended normally. The client no longer needs
/// them.
pub(super) fn lost_after_exit(run: &Run) -> Set<MsgId> {
    let events = (0..).map(EventId).zip(&run.record.events);
    let exits = events.filter(|(_, event)| matches!(event.what, What::End(0)));
    let ends = Table::from_iter(exits.map(|(id, event)| (event.node, id)));
    let has_heartbeats = !run.names().deployment.beats().is_empty();
    let messages = run.record.messages.iter().enumerate().filter(|_| has_heartbeats);
    let late = messages.filter(|(_, info)| {
        let ended = ends.get(&info.to).zip(info.lost);
        info.delivered.is_none() && ended.is_some_and(|(end, lost)| *end < lost)
    });
    late.map(|(index, _)| MsgId(index as u32)).collect()
}

/// Finds the replication rounds, their commits and the messages that belong to them.
pub(super) fn rounds(
    run: &Run,
    slow: Micros,
) -> (Vec<ReplicationRound>, Vec<Decision>, Set<MsgId>) {
    let (mut rounds, mut decisions, mut messages) =
        (Vec::<ReplicationRound>::new(), Vec::new(), Set::new());
    let Some(names) = run.names().deployment.round() else {
        return (rounds, decisions, messages);
    };
    let ways = TravelTimes::of(run, slow);
    let mut open: Table<(ProcId, Token), usize> = Table::new();
    for (id, info) in (0..).map(MsgId).zip(&run.record.messages) {
        let part = names.iter().position(|name| *name == info.body.name);
        let (Some(part), Some(token)) = (part, info.body.token) else { continue };
        let Some((sent, arrived)) = ways.quick(id) else { continue };
        let leader = if part == 1 { info.to } else { info.from };
        let leg = Leg { from: info.from, to: info.to, sent, arrived };
        match open.get(&(leader, token)).and_then(|place| rounds.get_mut(*place)) {
            Some(round) => {
                round.legs.push(leg);
                round.others.push(info.sent);
                if part == 1 {
                    round.acks.push(arrived);
                }
            }
            None if part == 0 => {
                open.insert((leader, token), rounds.len());
                let (event, others, acks) = (info.sent, Vec::new(), Vec::new());
                let legs = vec![leg];
                rounds.push(ReplicationRound { leader, event, others, legs, acks, decides: None });
            }
            None => continue,
        }
        messages.insert(id);
    }
    for (index, event) in run.record.events.iter().enumerate() {
        let Some(Testimony::Decide(token, ballot)) = event.note() else { continue };
        let [yes, _, of] = ballot.counts();
        let (id, at) = (EventId(index as u32), event.at);
        decisions.push(Decision { event: id, at, have: [yes, of] });
        let place = open.get(&(event.node, *token)).copied();
        if let Some(round) = place.and_then(|place| rounds.get_mut(place)) {
            round.decides = Some(at);
        }
    }
    (rounds, decisions, messages)
}

/// The role changes of all servers, in time order.
pub(super) fn role_changes(run: &Run) -> Vec<RoleChange> {
    let role_changes = run.record.events.iter().filter_map(|event| {
        let role = match (event.note(), &event.what) {
            (Some(Testimony::Stand(role)), _) => *role,
            // A crashed server is not a leader.
            (_, What::Crash(_)) => ServerRole::Seeks,
            _ => return None,
        };
        Some(RoleChange { node: event.node, at: event.at, role })
    });
    role_changes.collect()
}

/// The sessions that timed out.
pub(super) fn lapses(run: &Run) -> Vec<Lapse> {
    let lapses = (0..).map(EventId).zip(&run.record.events).filter_map(|(id, event)| {
        let Testimony::Lapse { client, which, heard, span, .. } = *event.note()? else {
            return None;
        };
        let due = heard.plus(span).min(event.at);
        Some(Lapse { event: id, node: event.node, client, which, heard, due, at: event.at })
    });
    lapses.collect()
}

/// Hides messages between servers that queue behind a message held at a cut. Returns each hidden
/// send event with the held one that represents it.
pub(super) fn hide_behind_held(
    run: &Run,
    slow: Micros,
    flights: &mut Vec<Flight>,
) -> Vec<(EventId, EventId)> {
    let member =
        |node: ProcId| run.names().deployment.is_consensus() && run.names().member(node).is_some();
    let mut held: Table<(ProcId, ProcId), EventId> = Table::new();
    let mut waits = Vec::new();
    flights.retain(|flight| {
        let way = (flight.from, flight.to);
        if !(member(flight.from) && member(flight.to)) {
            return true;
        }
        if flight.held.is_some() {
            held.insert(way, flight.event);
            return true;
        }
        let late = matches!(flight.end, End::Arrives(at) if at.since(flight.sent) > slow);
        let first = held.get(&way).copied().filter(|_| late);
        waits.extend(first.map(|first| (flight.event, first)));
        first.is_none()
    });
    waits
}
