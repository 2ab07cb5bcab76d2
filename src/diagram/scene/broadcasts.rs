//! Groups a request to several servers and their replies into a fan-out. Each arrow is its own
//! mark, but equal messages share one label.

use lockscope_core::judge::{Ask, LockId, Testimony, Token};
use lockscope_core::run::{NodeKind, Run};
use lockscope_core::sim::{Micros, MsgId, ProcId, Table};

use super::model::{End, Flight};
use super::votes::VoteCount;

/// A client's request to several servers, and their replies.
pub(crate) struct Broadcast {
    pub client: ProcId,
    /// The kind of request, whether it is the first attempt, and the lock.
    pub ask: Option<(Ask, bool, LockId)>,
    /// The send time of the first message.
    pub sent: Micros,
    name: &'static str,
    token: Option<Token>,
    pub out: Vec<MsgId>,
    pub back: Vec<MsgId>,
}

/// All fan-outs of a run, in time order. Empty unless the system is a majority lock.
pub(crate) fn broadcasts(run: &Run) -> Vec<Broadcast> {
    let names = run.names();
    let mut broadcasts: Vec<Broadcast> = Vec::new();
    if !names.deployment.is_independent() {
        return broadcasts;
    }
    let mut last: Table<ProcId, usize> = Table::new();
    // Requests are numbered in order, so with the number first a new key goes near the end.
    let mut asked: Table<(u64, ProcId, ProcId), usize> = Table::new();
    for (index, info) in run.record.messages.iter().enumerate() {
        let (id, from, to) = (MsgId(index as u32), info.from, info.to);
        let (name, token, request) = (info.body.name, info.body.token, info.body.request);
        if info.copy_of.is_some() {
            continue;
        }
        if names.node(from).kind == NodeKind::Client && names.member(to).is_some() {
            let event = run.record.event(info.sent);
            let ask = match event.note() {
                Some(Testimony::Ask { lock, ask, first, .. }) => Some((*ask, *first, *lock)),
                _ => None,
            };
            let same = last.get(&from).copied().filter(|broadcast| {
                let broadcast = broadcasts.get(*broadcast);
                ask.is_none() && broadcast.is_some_and(|f| (f.name, f.token) == (name, token))
            });
            let broadcast = same.unwrap_or(broadcasts.len());
            if same.is_none() {
                let (client, sent, out, back) = (from, event.at, Vec::new(), Vec::new());
                broadcasts.push(Broadcast { client, ask, sent, name, token, out, back });
            }
            last.insert(from, broadcast);
            asked.insert((request, from, to), broadcast);
            broadcasts[broadcast].out.push(id);
        } else if names.member(from).is_some()
            && let Some(broadcast) = asked.get(&(request, to, from))
        {
            broadcasts[*broadcast].back.push(id);
        }
    }
    broadcasts
}

/// Gives the arrows of each fan-out a shared label. Replies slower than `slow` keep their own.
pub(super) fn share_labels(
    run: &Run,
    (broadcasts, vote_counts): (&[Broadcast], &[VoteCount]),
    slow: Micros,
    flights: &mut [Flight],
) {
    let quick = |flight: &Flight| match flight.end {
        End::Arrives(at) => at.since(flight.sent) <= slow && flight.held.is_none(),
        _ => false,
    };
    for broadcast in broadcasts {
        let drawn = |ids: &[MsgId], flights: &[Flight]| -> Vec<usize> {
            let place = |id: &MsgId| flights.binary_search_by_key(id, |flight| flight.id).ok();
            ids.iter().filter_map(place).collect()
        };
        let out = drawn(&broadcast.out, flights);
        let words = out.first().and_then(|i| flights.get(*i)).map(|f| f.words.clone());
        let said = (words.unwrap_or_default(), out.len());
        label_first(flights, &out, broadcast.token, &[said]);
        let mut back = drawn(&broadcast.back, flights);
        back.retain(|index| flights.get(*index).is_some_and(quick));
        let soft = matches!(broadcast.ask, Some((Ask::Release, ..)));
        // Replies that arrive after the client's count are not part of that count.
        let counted =
            vote_counts.iter().find(|t| (t.node, t.from) == (broadcast.client, broadcast.sent));
        let in_time = |index: &usize| match (flights.get(*index).map(|f| f.end), counted) {
            (Some(End::Arrives(at)), Some(count)) => at <= count.at,
            _ => true,
        };
        let (heard, late): (Vec<usize>, Vec<usize>) = back.into_iter().rev().partition(in_time);
        for part in [heard, late] {
            label_replies(run, flights, &part, soft);
        }
    }
}

/// Summarises these replies in one label.
fn label_replies(run: &Run, flights: &mut [Flight], arrows: &[usize], soft: bool) {
    let mut said: Vec<(String, usize)> = Vec::new();
    for index in arrows {
        let Some(flight) = flights.get_mut(*index) else { continue };
        flight.soft = soft;
        let name = run.record.message(flight.id).body.name;
        match said.iter_mut().find(|s| s.0 == name) {
            Some(same) => same.1 += 1,
            None => said.push((name.into(), 1)),
        }
    }
    label_first(flights, arrows, None, &said);
}

/// Labels only the first of these arrows that arrives. For requests, that is the longest arrow, or
/// the earliest if they are sent in sequence. For replies, it is the arrow from the nearest server.
/// These arrows have room above them.
fn label_first(
    flights: &mut [Flight],
    arrows: &[usize],
    plate: Option<Token>,
    said: &[(String, usize)],
) {
    let whole = |index: &&usize| {
        let flight = &flights[**index];
        matches!(flight.end, End::Arrives(_)) && flight.held.is_none()
    };
    let Some(labelled) = arrows.iter().find(whole).or(arrows.first()).copied() else { return };
    let words = Vec::from_iter(said.iter().map(|(words, count)| repeated(words, *count)));
    let mut told = [false; 3];
    for index in arrows {
        let flight = &mut flights[*index];
        let has_label = *index == labelled;
        flight.words = if has_label { words.join(", ") } else { String::new() };
        flight.plate = plate.filter(|_| has_label);
        flight.many = arrows.len() > 1;
        let fate = match (flight.end, flight.held) {
            (End::Lost(..), _) => 0,
            (_, Some(_)) => 1,
            _ => 2,
        };
        flight.hushed = std::mem::replace(&mut told[fate], true);
    }
}

/// The label of equal messages: `OK ×3`, or `OK` for a single one.
pub(crate) fn repeated(label: &str, count: usize) -> String {
    if count == 1 { label.into() } else { format!("{label} ×{count}") }
}
