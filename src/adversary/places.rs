//! Where the next fault can begin. The places come from the run that has the earlier faults, so
//! retries get places of their own.

use lockscope_core::sim::{Micros, ProcId, Trigger};

use crate::arena::Arena;
use crate::faults::Kind;
use crate::schedule::Probe;
use crate::strike::{Aim, Grain, Strike};
use crate::trace::{Bearing, Sent, Step, Trace};

/// By then, a server's reply has had its effects, and its replicas have the change.
const SETTLED: Micros = Micros::from_millis(250);
const DEATHS: [Kind; 4] = [Kind::Crash, Kind::Kill, Kind::Restart, Kind::PowerOff];
const JUMPS: [Kind; 2] = [Kind::ClockForward, Kind::ClockBack];

/// The places that are still to come in a probe, in the order of time.
///
/// A probe begins at its last strike, but an earlier step can have places after that. When three
/// servers grant a lock in one instant, a clock jump at the first must not hide the other two. So
/// `known` has the places from which the last strike was chosen.
pub(crate) fn places(arena: &Arena, probe: &Probe, known: &[Strike], grain: Grain) -> Vec<Strike> {
    let Probe { trace, ended, since, .. } = probe;
    let earlier = &ended.strikes;
    let last = earlier.split_last().filter(|(last, _)| !last.is_timed());
    let struck = last.and_then(|(_, others)| ended.world.used_edits()[arena.edits(others).len()]);
    let fail_over = earlier.iter().rfind(|strike| strike.kind == Kind::FailOver);
    let primary = fail_over.and_then(Strike::peer).or(arena.servers.first().copied());
    let mut finder = Finder { arena, trace, grain, primary, found: Vec::new() };
    let reach = SETTLED.plus(arena.compiled.plan.jitter);
    let coming = trace.during(*since..Micros(u64::MAX));
    let is_first_look = !matches!(grain, Grain::Repeats | Grain::OtherData);
    let recent = trace.during(since.since(reach)..*since).filter(|_| is_first_look);
    let kept = |grain| trace.folded(coming.clone(), grain, arena.roles(), &arena.data_of(earlier));
    let mut steps = kept(grain);
    if grain == Grain::OtherData {
        let tried = kept(Grain::Coarse);
        steps.retain(|index| tried.binary_search(index).is_err());
    }
    for index in recent.chain(steps) {
        let step = &trace.steps[index];
        // A fault earlier in the same instant would move the instruction or message of the last one.
        let is_later = |event: u32| struck.is_none_or(|struck| event > struck.0);
        for sent in trace.sends_of(step).iter().filter(|sent| is_later(sent.event)) {
            finder.at_message(step, sent);
        }
        if arena.is_client(step.node) {
            finder.at_client(index, is_later(step.event));
        } else {
            finder.at_server(step);
        }
    }
    if let Some(last) = earlier.last().filter(|_| is_first_look) {
        let lies_ahead = |place: &&Strike| {
            let is_possible = place.kind != Kind::FailOver || Some(place.node) == primary;
            place.is_timed() && place.at <= last.at.plus(reach) && is_possible
        };
        finder.found.extend(known.iter().filter(lies_ahead));
        if last.kind.has_length() && *last == arena.longest_at(*last) {
            finder.at_end_of(last);
        }
    }
    let mut found = finder.found;
    let is_after = |place: &Strike| {
        earlier.last().is_none_or(|last| match (last.is_timed(), place.is_timed()) {
            (true, true) => *place > Strike { length: Micros::ZERO, ..*last },
            (false, true) => place.at > last.at,
            (_, false) => true,
        })
    };
    found.retain(|place| {
        (*since..=ended.world.now()).contains(&place.at)
            && is_after(place)
            && arena.has_room(earlier, place.kind)
    });
    found.sort_unstable();
    found.dedup();
    found
}

struct Finder<'a> {
    arena: &'a Arena,
    trace: &'a Trace,
    grain: Grain,
    primary: Option<ProcId>,
    found: Vec<Strike>,
}

impl Finder<'_> {
    fn is_fine(&self) -> bool {
        matches!(self.grain, Grain::Fine | Grain::EveryRound | Grain::Unreduced)
    }

    fn add(&mut self, kinds: &[Kind], node: ProcId, aim: Aim, at: Micros) {
        let permits = &self.arena.permits;
        // A client that dies in a later round of a loop leaves the same behind. A fault that can
        // last for the whole run reaches every round from the first.
        let is_client = self.arena.is_client(node);
        let is_endless = self.arena.longest >= self.arena.compiled.plan.until;
        let differs = |kind: &&Kind| match kind.has_length() {
            true => !is_endless,
            false => !(is_client && DEATHS.contains(kind)),
        };
        for &kind in kinds.iter().filter(|kind| self.grain != Grain::Repeats || differs(kind)) {
            let is_allowed = match aim {
                Aim::Task(_) => permits.tasks,
                _ if permits.has(kind, node) => true,
                Aim::Message(peer, ..) | Aim::Peer(peer) => {
                    kind != Kind::FailOver && permits.has(kind, peer)
                }
                Aim::Servers => self.arena.servers.iter().all(|server| permits.has(kind, *server)),
                Aim::Node | Aim::Before(..) => false,
            };
            self.found.extend(is_allowed.then_some(Strike {
                at,
                kind,
                node,
                aim,
                length: Micros::ZERO,
            }));
        }
    }

    /// Where a second fault can prolong one that has its greatest length.
    fn at_end_of(&mut self, &Strike { at, kind, node, aim, length }: &Strike) {
        let (end, tick) = (at.plus(length), self.arena.tick);
        match aim {
            Aim::Message(to, ..) => {
                self.add(&[Kind::Cut], node.min(to), Aim::Peer(node.max(to)), end)
            }
            _ if length >= self.arena.compiled.plan.until || kind == Kind::LateStart => {}
            Aim::Before(..) => self.add(&[kind], node, Aim::Node, end.since(tick)),
            _ => self.add(&[kind], node, aim, end.since(tick)),
        }
    }

    fn at_message(&mut self, step: &Step, &Sent { to, number, conn, .. }: &Sent) {
        let (arena, from) = (self.arena, step.node);
        self.add(&[Kind::Drop, Kind::Delay], from, Aim::Message(to, number, conn), step.at);
        let in_flight = step.at.plus(arena.tick.min(arena.latency));
        self.add(&[Kind::Cut], from.min(to), Aim::Peer(from.max(to)), in_flight);
        // A link that has gone quiet can still be cut, and a session then ends unnoticed.
        if self.is_fine() && arena.is_client(to) && arena.servers.contains(&from) {
            let arrived = in_flight.plus(arena.latency).plus(arena.compiled.plan.jitter);
            let soon = self.trace.during(step.at..arrived.plus(SETTLED));
            let mut own = self.trace.steps[soon].iter().filter(|next| next.node == to);
            if !own.any(|next| self.trace.sends_of(next).iter().any(|sent| sent.to == from)) {
                self.add(&[Kind::Cut], to, Aim::Peer(from), arrived);
            }
        }
        for (node, other) in [(from, to), (to, from)] {
            let others = arena.servers.iter().filter(|server| **server != node).count();
            if others > 1 && arena.servers.contains(&other) {
                self.add(&[Kind::Cut], node, Aim::Servers, in_flight);
            }
        }
    }

    fn at_client(&mut self, index: usize, with_instructions: bool) {
        let (trace, is_fine) = (self.trace, self.is_fine());
        let step @ &Step { at, node, .. } = &trace.steps[index];
        let (plan, after) =
            (&self.arena.compiled.plan.procs[usize::from(node.0)], at.plus(self.arena.tick));
        let next = trace.steps[index + 1..].iter().find(|next| next.node == node);
        let only_waits = step.sends.is_empty() && next.is_some_and(|n| !n.executions.is_empty());
        for execution in trace.executions_of(step).iter().filter(|_| with_instructions) {
            let aim = Aim::before(self.arena.names(), execution);
            self.add(&DEATHS, node, aim, at);
            // A pause before a quiet wait is like a pause before the next instruction.
            if is_fine || !only_waits {
                self.add(&[Kind::Pause], node, aim, at);
            }
        }
        if at == plan.start {
            self.add(&[Kind::LateStart], node, Aim::Node, at);
        } else if is_fine || step.executions.is_empty() && !step.sends.is_empty() {
            self.add(&[Kind::Pause], node, Aim::Node, at);
        }
        if step.exits {
            return self.add(&DEATHS, node, Aim::Node, at);
        }
        if is_fine || !step.sends.is_empty() {
            self.add(&DEATHS, node, Aim::Node, after);
        }
        self.add(&JUMPS, node, Aim::Node, after);
        // A library renews in the background, so even the only task can be paused by itself.
        let has_background = plan.tasks.len() > 1 || self.arena.compiled.setup.renews;
        if has_background && at > plan.start && (is_fine || !step.sends.is_empty()) {
            for task in (0..plan.tasks.len()).filter(|i| plan.tasks[*i].trigger == Trigger::Start) {
                self.add(&[Kind::Pause], node, Aim::Task(task), at);
            }
        }
    }

    fn at_server(&mut self, step: &Step) {
        let (arena, &Step { at, node, .. }) = (self.arena, step);
        let is_fine = self.is_fine();
        if !is_fine && step.bearing < Bearing::Direct {
            return;
        }
        // A server that is down for a moment misses the request of this step.
        self.add(&[Kind::Pause, Kind::Restart, Kind::PowerOff], node, Aim::Node, at);
        let after = at.plus(arena.tick);
        // With jitter, a reset can overtake the reply of a server that dies at once.
        let moments = [after, after.plus(arena.compiled.plan.jitter), at.plus(SETTLED), at];
        for &at in &moments[..if is_fine { 4 } else { 3 }] {
            self.add(&DEATHS, node, Aim::Node, at);
            self.add(&JUMPS, node, Aim::Node, at);
            if arena.can_fail_over && self.primary == Some(node) {
                for replica in arena.servers.iter().filter(|other| **other != node) {
                    self.add(&[Kind::FailOver], node, Aim::Peer(*replica), at);
                }
            }
        }
    }
}
