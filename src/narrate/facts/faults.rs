//! The faults that have struck in a run: whom each has hit, and for how long.

use lockscope_core::judge::Testimony;
use lockscope_core::run::Run;
use lockscope_core::sim::{
    Event, EventId, Fault, MessageFault, Micros, MsgId, ProcId, Ratio, Set, What, sort_by_key,
};
use lockscope_core::systems::AdminCommand;

const FOR_EVER: Micros = Micros(u64::MAX);

/// What a fault does.
#[derive(Clone, Copy, Debug)]
pub enum StrikeKind<'r> {
    /// A process or a task stands still, or a process is down. [`Strike::what`] says which.
    Stop,
    /// These directions of links are cut. [`sides`] groups their ends.
    Partition(&'r [(ProcId, ProcId)]),
    /// A wall clock jumps by this many microseconds.
    ClockStep(i64),
    /// A node's clocks change their speed.
    ClockRate(Ratio),
    /// A message is lost, delayed or duplicated.
    Message(MsgId, MessageFault),
    /// A server gets an administrator's command.
    Admin(AdminCommand),
}

/// A fault that has taken effect.
#[derive(Clone, Debug)]
pub struct Strike<'r> {
    /// The index of its edit.
    pub edit: usize,
    /// Its first event.
    pub event: EventId,
    /// What happens in that event.
    pub what: &'r What<Testimony>,
    /// The node of that event. It is the target, unless `kind` names links or a message.
    pub node: ProcId,
    /// What the fault does.
    pub kind: StrikeKind<'r>,
    /// When it begins.
    pub from: Micros,
    /// When it ends. That is after the run's end if nothing ends it.
    pub until: Micros,
    /// The nodes that have felt it. A partition hits only those whose messages it holds.
    pub hit: Set<ProcId>,
}

impl Strike<'_> {
    /// Whether it makes a clock gain time. `None` for a fault of anything but a clock.
    pub fn hurries(&self) -> Option<bool> {
        match self.kind {
            StrikeKind::ClockStep(by) => Some(by > 0),
            StrikeKind::ClockRate(rate) => Some(rate.num > rate.den),
            _ => None,
        }
    }
}

/// The two sides of a partition, the smaller one first.
pub fn sides(ways: &[(ProcId, ProcId)]) -> [Set<ProcId>; 2] {
    let near = Set::from_iter(ways.iter().filter(|way| way.1 == ways[0].1).map(|way| way.0));
    let far = Set::from_iter(ways.iter().filter(|way| way.0 == ways[0].0).map(|way| way.1));
    if near.len() <= far.len() { [near, far] } else { [far, near] }
}

/// The faults up to an event, oldest first.
pub fn strikes(run: &Run, last: EventId) -> Vec<Strike<'_>> {
    let edits = 0..run.edit_events.len();
    let mut all = Vec::from_iter(edits.filter_map(|edit| strike(run, edit, last)));
    sort_by_key(&mut all, |strike| strike.event);
    all
}

fn strike(run: &Run, edit: usize, last: EventId) -> Option<Strike<'_>> {
    let (record, event) = (&run.record, run.edit_events[edit]?);
    let since = record.events.get(event.0 as usize..=last.0 as usize)?;
    let Event { at: from, node, ref what, .. } = *since.first()?;
    let next = |is: &dyn Fn(&What<Testimony>) -> bool| {
        since[1..]
            .iter()
            .find(|event| event.node == node && is(&event.what))
            .map_or(FOR_EVER, |event| event.at)
    };
    let ends = |id| [record.message(id).from, record.message(id).to];
    let kind = kind(run, edit, &since[0])?;
    let until = match (kind, what) {
        (_, What::Halt(_, span) | What::PauseTask(_, span)) => {
            from.plus(*span).min(next(&|what| matches!(what, What::Crash(_))))
        }
        (_, What::Crash(_)) => next(&|what| matches!(what, What::Restart)),
        (_, What::Cut(other)) => next(&|what| matches!(what, What::Heal(own) if own == other)),
        (_, What::ClockRate(_)) => next(&|what| matches!(what, What::ClockRate(_))),
        (
            StrikeKind::Message(_, MessageFault::Delay(by) | MessageFault::Duplicate(Some(by))),
            _,
        ) => from.plus(by),
        _ => from,
    };
    let hit = match kind {
        StrikeKind::Partition(ways) => {
            let meanwhile = since.iter().take_while(|event| event.at <= until);
            let held = meanwhile.filter(|event| matches!(event.what, What::Hold(_)));
            let held = held.filter_map(Event::message).map(ends);
            held.filter(|[from, to]| ways.contains(&(*from, *to))).flatten().collect()
        }
        StrikeKind::Message(id, _) => Set::from_iter(ends(id)),
        StrikeKind::Admin(AdminCommand::Terminate(client)) => Set::from_iter([client]),
        _ => Set::from_iter([node]),
    };
    Some(Strike { edit, event, what, node, kind, from, until, hit })
}

/// `None` for an edit that is no fault, such as a restart.
fn kind<'r>(run: &'r Run, edit: usize, first: &Event<Testimony>) -> Option<StrikeKind<'r>> {
    let plan = &run.compiled.plan;
    if let Some((.., fault, _)) = plan.message_faults.iter().find(|(.., source)| *source == edit) {
        return Some(StrikeKind::Message(first.message()?, *fault));
    }
    match plan.faults.iter().find(|(.., source)| *source == edit).map(|(_, fault, _)| fault) {
        // A stop before an instruction has no time, so the plan keeps it apart.
        None | Some(Fault::Halt(..) | Fault::PauseTask(..) | Fault::Crash(..)) => {
            Some(StrikeKind::Stop)
        }
        Some(Fault::Cut(ways, _)) => Some(StrikeKind::Partition(ways)),
        Some(Fault::ClockStep(_, by)) => Some(StrikeKind::ClockStep(*by)),
        Some(Fault::ClockRate(_, rate)) => Some(StrikeKind::ClockRate(*rate)),
        Some(Fault::Outside(_, body)) => body.get().copied().map(StrikeKind::Admin),
        Some(Fault::Heal(_) | Fault::Restart(_) | Fault::Set(_)) => None,
    }
}
