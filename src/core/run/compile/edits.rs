//! Checks edits against a scenario, and adds them to the simulator's plan.

use std::rc::Rc;

use super::builder::{Builder, place_of};
use crate::judge::{LockId, Token};
use crate::run::edit::{Edit, EditKind, MOST_EDITS, StopTarget, When, parse_edit};
use crate::run::names::{Names, NodeKind};
use crate::sim::{Fault, MessageFault, Micros, Plan, ProcId, Stop, list};
use crate::systems::{AdminCommand, Locks, Settings, by_hand};

impl Builder<'_> {
    pub(super) fn edits(
        &mut self,
        texts: &[String],
        names: &Names,
        cannot: &Cannot<'_>,
    ) -> Vec<Edit> {
        if texts.len() > MOST_EDITS {
            let found = texts.len();
            let message = format!("found {found} edits, expected at most {MOST_EDITS} in a run");
            self.wrong(&["edits", &MOST_EDITS.to_string()], 0, message);
            return Vec::new();
        }
        let ids: Vec<&str> = names.nodes.iter().map(|n| n.id.as_str()).collect();
        let mut edits = Vec::new();
        for (index, text) in texts.iter().enumerate() {
            match parse_edit(text, &ids) {
                Ok(edit) => {
                    self.check_edit(&edit, index, text, names);
                    if let Err((at, message)) = self.check_order(&edit, text, names, cannot) {
                        self.wrong(&["edits", &index.to_string()], at, message);
                    }
                    edits.push(edit);
                }
                Err(error) => self.wrong(&["edits", &index.to_string()], error.at, error.message),
            }
        }
        edits
    }

    /// Checks an edit beyond its syntax. For example, stopping a task or stopping before an
    /// instruction needs a program.
    fn check_edit(&mut self, edit: &Edit, index: usize, text: &str, names: &Names) {
        let index = index.to_string();
        if let EditKind::Halt(whom, when, _) = &edit.action {
            let (node, task) = (whom.node(), whom.task());
            let lane = names.find(node).map_or(usize::MAX, |p| usize::from(p.0));
            let found = names.task(node, task);
            let lines = found.and_then(|t| names.programs.get(lane)?.get(t));
            match (when, whom) {
                (_, StopTarget::Task(..)) if found.is_none() => {
                    let tasks = names.tasks.get(lane).map_or(&[][..], |t| t);
                    let known = list(tasks.iter().map(|t| t.as_str()));
                    let message = match tasks {
                        [] => format!("`{node}` runs no program and has no tasks"),
                        _ => format!("`{node}` has no task `{task}`; its tasks are {known}"),
                    };
                    self.wrong(&["edits", &index], place_of(text, task), message);
                }
                (When::Before(word, _), _) => {
                    let first_word = |l: &String| l.split_whitespace().next() == Some(word);
                    if !lines.is_some_and(|lines| lines.iter().any(first_word)) {
                        let message =
                            format!("the {task} program of `{node}` has no line `{word}`");
                        self.wrong(&["edits", &index], 0, message);
                    }
                }
                (When::At(_), _) => {}
            }
        }
        if let EditKind::Send(node, ..) = &edit.action {
            let lane = names.find(node).map(|p| names.node(p).kind);
            let checks = |kind| matches!(kind, NodeKind::Resource | NodeKind::Gateway);
            if !lane.is_some_and(checks) {
                let known = names.nodes.iter().filter(|n| n.kind == NodeKind::Resource);
                let known = list(known.map(|n| n.id.as_str()));
                let message = format!("`{node}` checks no token; the resources are {known}");
                self.wrong(&["edits", &index], place_of(text, node), message);
            }
        }
    }

    /// Checks an admin command: the servers must support it, and its lock must exist.
    fn check_order(
        &self,
        edit: &Edit,
        text: &str,
        names: &Names,
        cannot: &Cannot<'_>,
    ) -> Result<(), (usize, String)> {
        let Some((order, nodes)) = order(edit, names, 1) else { return Ok(()) };
        let servers = names.of_kind(NodeKind::Service);
        let known = list(servers.map(|p| names.node(p).id.as_str()));
        let is_server =
            |id: &str| names.find(id).is_some_and(|p| names.node(p).kind == NodeKind::Service);
        if let Some(other) = nodes.iter().find(|id| !is_server(id)) {
            let message = format!("`{other}` is no server of the lock service; those are {known}");
            return Err((place_of(text, other), message));
        }
        if let Some(why) = cannot(order) {
            let (word, system) = (order.word(), &self.scenario.system);
            return Err((place_of(text, word), format!("no `{word}` under `{system}`: {why}")));
        }
        match &edit.action {
            EditKind::Evict(_, lock, _) if !names.locks.contains(lock) => {
                let locks = list(names.locks.iter().map(String::as_str));
                Err((place_of(text, lock), format!("no lock `{lock}`; the locks are {locks}")))
            }
            _ => Ok(()),
        }
    }
}

/// Returns the reason why the servers cannot execute an admin command.
type Cannot<'a> = dyn Fn(AdminCommand) -> Option<&'static str> + 'a;

/// An edit's admin command and the nodes that it names, with the recipient last. `number` is the
/// command's sequence number in the run.
fn order<'e>(edit: &'e Edit, names: &Names, number: u32) -> Option<(AdminCommand, Vec<&'e str>)> {
    let id = |name: &str| names.find(name).unwrap_or(ProcId(0));
    match &edit.action {
        EditKind::FailOver(from, to, _) => {
            Some((AdminCommand::Lead { after: id(from), number }, vec![from, to]))
        }
        EditKind::Evict(node, lock, _) => {
            let lock = names.locks.iter().position(|l| l == lock).unwrap_or(0);
            Some((AdminCommand::Evict(LockId(lock as u16)), vec![node]))
        }
        _ => None,
    }
}

/// The sequence number of a fail-over command, in time order and from 1.
fn rank(edits: &[Edit], index: usize, at: Micros) -> u32 {
    let earlier = edits.iter().enumerate().filter(|(other, edit)| {
        matches!(&edit.action, EditKind::FailOver(_, _, when) if (*when, *other) <= (at, index))
    });
    earlier.count() as u32
}

/// Adds the edits to the plan. Their names are already validated.
pub(super) fn place_edits(
    plan: &mut Plan<Locks>,
    names: &Names,
    edits: &[Edit],
    settings: Vec<(Micros, usize, Settings)>,
) {
    let id = |name: &str| names.find(name).unwrap_or(ProcId(0));
    let both = |pairs: Vec<(&str, &str)>| pairs.into_iter().map(|(a, b)| (id(a), id(b))).collect();
    for (index, edit) in edits.iter().enumerate() {
        let mut fault = |at: &Micros, fault| plan.faults.push((*at, fault, index));
        match &edit.action {
            EditKind::Halt(StopTarget::Process(how, node), When::At(at), span) => {
                fault(at, Fault::Halt(id(node), *how, *span));
            }
            EditKind::Halt(StopTarget::Task(node, task), When::At(at), span) => {
                let task = names.task(node, task).unwrap_or(0);
                fault(at, Fault::PauseTask(id(node), task, *span));
            }
            EditKind::Halt(whom, When::Before(word, number), span) => {
                let halt = if let StopTarget::Process(how, _) = whom { Some(*how) } else { None };
                let task = names.task(whom.node(), whom.task()).unwrap_or(0);
                let (proc, word, number) = (id(whom.node()), word.clone(), *number);
                let (span, edit) = (*span, index);
                plan.stops.push(Stop { proc, task, word, number, halt, span, edit });
            }
            EditKind::Cut(ways, at, span) => fault(at, Fault::Cut(both(ways.pairs()), *span)),
            EditKind::Heal(ways, at) => fault(at, Fault::Heal(both(ways.pairs()))),
            EditKind::Crash(node, how, at) => fault(at, Fault::Crash(id(node), *how)),
            EditKind::Clock(node, by, at) => fault(at, Fault::ClockStep(id(node), *by)),
            EditKind::Rate(node, rate, at) => fault(at, Fault::ClockRate(id(node), *rate)),
            EditKind::Restart(node, at) => fault(at, Fault::Restart(id(node))),
            EditKind::Drop(from, to, n) => {
                plan.message_faults.push((id(from), id(to), *n, MessageFault::Drop, index));
            }
            EditKind::Delay(from, to, n, span) => {
                plan.message_faults.push((id(from), id(to), *n, MessageFault::Delay(*span), index));
            }
            EditKind::Duplicate(from, to, n, later) => {
                let copy = MessageFault::Duplicate(*later);
                plan.message_faults.push((id(from), id(to), *n, copy, index));
            }
            EditKind::Send(node, token, at) => {
                let node = id(node);
                // One lock guards all cells of a resource. A resource without cells uses the first
                // lock.
                let cell = names.homes.iter().position(|home| *home == node);
                let lock = cell.and_then(|c| names.guards.get(c)).copied().unwrap_or(LockId(0));
                let body = by_hand(lock, Token(*token));
                fault(&at.unwrap_or_default(), Fault::Outside(node, body));
            }
            EditKind::FailOver(_, _, at) | EditKind::Evict(_, _, at) => {
                if let Some((order, nodes)) = order(edit, names, rank(edits, index, *at)) {
                    let to = nodes.last().map_or(ProcId(0), |node| id(node));
                    fault(at, Fault::Outside(to, order.body()));
                }
            }
            EditKind::Set(..) => {}
        }
    }
    for (at, index, settings) in settings {
        plan.faults.push((at, Fault::Set(Rc::new(settings)), index));
    }
}
