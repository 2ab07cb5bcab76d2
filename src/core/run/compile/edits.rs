//! Checks edits against a scenario, and adds them to the simulator's plan.

use std::rc::Rc;

use super::builder::{Builder, place_of};
use crate::judge::{LockId, Token};
use crate::run::edit::{Edit, EditArgument, EditTarget, MOST_EDITS, Ways, When, parse_edit};
use crate::run::fault_spec::EditForm;
use crate::run::names::{Names, NodeKind};
use crate::sim::{Fault, Micros, Plan, ProcId, Stop, StopEffect, list};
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
                    let checked = match edit.fault.form {
                        EditForm::Stop(_) | EditForm::Crash(_) => check_stop(&edit, text, names),
                        EditForm::Token => check_token(&edit, text, names),
                        _ => self.check_admin_command(&edit, text, names, cannot),
                    };
                    if let Err((at, message)) = checked {
                        self.wrong(&["edits", &index.to_string()], at, message);
                    }
                    edits.push(edit);
                }
                Err(error) => self.wrong(&["edits", &index.to_string()], error.at, error.message),
            }
        }
        edits
    }

    /// Checks an admin command: the servers must support it, and its lock must exist.
    fn check_admin_command(
        &self,
        edit: &Edit,
        text: &str,
        names: &Names,
        cannot: &Cannot<'_>,
    ) -> EditResult {
        let Some((command, nodes)) = admin_command(edit, names, 1) else { return Ok(()) };
        let servers = names.of_kind(NodeKind::Service);
        let known = list(servers.map(|p| names.node(p).id.as_str()));
        let is_server =
            |id: &str| names.find(id).is_some_and(|p| names.node(p).kind == NodeKind::Service);
        if let Some(other) = nodes.iter().find(|id| !is_server(id)) {
            let message =
                format!("`{other}` is not a server of the lock service; its servers are {known}");
            return Err((place_of(text, other), message));
        }
        if let Some(why) = cannot(command) {
            let (word, system) = (edit.fault.word, &self.scenario.system);
            return Err((
                place_of(text, word),
                format!("`{system}` does not support `{word}`: {why}"),
            ));
        }
        match &edit.argument {
            EditArgument::Client(id) if !self.scenario.clients.contains_key(id) => {
                Err((place_of(text, id), format!("found `{id}`, expected a client")))
            }
            EditArgument::Lock(lock) if !names.locks.contains(lock) => {
                let locks = list(names.locks.iter().map(String::as_str));
                Err((place_of(text, lock), format!("no lock `{lock}`; the locks are {locks}")))
            }
            _ => Ok(()),
        }
    }
}

/// Returns the reason why the servers cannot execute an admin command.
type Cannot<'a> = dyn Fn(AdminCommand) -> Option<&'static str> + 'a;

/// The result of checking an edit. An error has an offset in the edit's text, and a message.
type EditResult = Result<(), (usize, String)>;

/// Checks that the task and the instruction of a stop or crash exist.
fn check_stop(edit: &Edit, text: &str, names: &Names) -> EditResult {
    let (node, task) = (edit.target.node(), edit.target.task());
    let (lane, found) = (usize::from(lane(names, node).0), task_index(edit, names));
    if found.is_none() && matches!(edit.target, EditTarget::Task(..)) {
        let tasks = names.tasks.get(lane).map_or(&[][..], |t| t);
        let known = list(tasks.iter().map(String::as_str));
        let message = match tasks {
            [] => format!("`{node}` runs no program and has no tasks"),
            _ => format!("`{node}` has no task `{task}`; its tasks are {known}"),
        };
        return Err((place_of(text, task), message));
    }
    let When::Before(word, _) = &edit.when else { return Ok(()) };
    let lines = found.and_then(|task| names.programs.get(lane)?.get(task));
    let begins = |line: &String| line.split_whitespace().next() == Some(word);
    let verbs = found.and_then(|task| names.verbs.get(lane)?.get(task));
    let is_verb = verbs.is_some_and(|verbs| verbs.contains(&word.as_str()));
    if is_verb || lines.is_some_and(|lines| lines.iter().any(begins)) {
        return Ok(());
    }
    Err((0, format!("the {task} program of `{node}` has no line `{word}`")))
}

/// Checks that a token goes to a node that compares tokens.
fn check_token(edit: &Edit, text: &str, names: &Names) -> EditResult {
    let node = edit.target.node();
    if matches!(names.node(lane(names, node)).kind, NodeKind::Resource | NodeKind::Gateway) {
        return Ok(());
    }
    let known = names.nodes.iter().filter(|n| n.kind == NodeKind::Resource);
    let known = list(known.map(|n| n.id.as_str()));
    Err((place_of(text, node), format!("`{node}` checks no token; the resources are {known}")))
}

/// Adds the edits that the plan does not have yet. Their names are already validated.
pub(super) fn place_edits(
    plan: &mut Plan<Locks>,
    names: &Names,
    edits: &[Edit],
    settings: Vec<(Micros, usize, Settings)>,
) {
    for (index, edit) in edits.iter().enumerate().skip(plan.edits.len()) {
        plan.edits.push(edit.fault.word);
        let (proc, span) = (lane(names, edit.target.node()), edit.lasts.unwrap_or_default());
        if let When::Before(word, number) = &edit.when {
            let effect = match (edit.fault.form, &edit.target) {
                (EditForm::Crash(how), _) => StopEffect::Crash(how),
                (EditForm::Stop(how), EditTarget::Node(_)) => StopEffect::Halt(how, span),
                _ => StopEffect::PauseTask(span),
            };
            let (task, word, number) =
                (task_index(edit, names).unwrap_or(0), word.clone(), *number);
            plan.stops.push(Stop { proc, task, word, number, effect, edit: index });
        } else if let EditTarget::Message(_, to, number) = &edit.target {
            let fault = match edit.fault.form {
                EditForm::Message(fault) => fault,
                EditForm::MessageBy(make) => make(span),
                EditForm::MessageMaybeBy(make) => make(edit.lasts),
                _ => continue,
            };
            plan.message_faults.push((proc, lane(names, to), *number, fault, index));
        } else if let Some(fault) = scheduled_fault(edits, index, names) {
            plan.faults.push((edit.at().unwrap_or_default(), fault, index));
        }
    }
    for (at, index, settings) in settings {
        plan.faults.push((at, Fault::Set(Rc::new(settings)), index));
    }
}

/// The fault that an edit schedules. `None` for a setting, which depends on the earlier settings.
fn scheduled_fault(edits: &[Edit], index: usize, names: &Names) -> Option<Fault<Locks>> {
    let edit = &edits[index];
    let node = lane(names, edit.target.node());
    let directions =
        |ways: &Ways| ways.pairs().iter().map(|(a, b)| (lane(names, a), lane(names, b))).collect();
    Some(match (edit.fault.form, &edit.target, &edit.argument) {
        (EditForm::Node(make), ..) => make(node),
        (EditForm::Crash(how), ..) => Fault::Crash(node, how),

        (EditForm::NodeStep(make), _, EditArgument::Step(by)) => make(node, *by),
        (EditForm::NodeRate(make), _, EditArgument::Rate(rate)) => make(node, *rate),
        (EditForm::Links(make), EditTarget::Links(ways), _) => make(directions(ways)),
        (EditForm::LinksFor(make), EditTarget::Links(ways), _) => {
            make(directions(ways), edit.lasts)
        }
        (EditForm::Stop(_), EditTarget::Task(..), _) => {
            Fault::PauseTask(node, task_index(edit, names)?, edit.lasts?)
        }
        (EditForm::Stop(how), ..) => Fault::Halt(node, how, edit.lasts?),
        (EditForm::Token, _, EditArgument::Token(token)) => {
            // One lock guards all cells of a resource. A resource without cells uses the first lock.
            let cell = names.homes.iter().position(|home| *home == node);
            let lock = cell.and_then(|c| names.guards.get(c)).copied().unwrap_or(LockId(0));
            Fault::Outside(node, by_hand(lock, Token(*token)))
        }
        (EditForm::FailOver | EditForm::Evict | EditForm::Terminate, ..) => {
            let (command, [_, recipient]) = admin_command(edit, names, rank(edits, index))?;
            Fault::Outside(lane(names, recipient), command.body())
        }
        _ => return None,
    })
}

/// An edit's admin command, with the ids of its target and its recipient. `number` is the command's
/// sequence number in the run.
fn admin_command<'e>(
    edit: &'e Edit,
    names: &Names,
    number: u32,
) -> Option<(AdminCommand, [&'e str; 2])> {
    let node = edit.target.node();
    match &edit.argument {
        EditArgument::Successor(to) => {
            Some((AdminCommand::Lead { after: lane(names, node), number }, [node, to]))
        }
        EditArgument::Client(id) => Some((AdminCommand::Terminate(lane(names, id)), [node, node])),
        EditArgument::Lock(lock) => {
            let lock = names.locks.iter().position(|l| l == lock).unwrap_or(0);
            Some((AdminCommand::Evict(LockId(lock as u16)), [node, node]))
        }
        _ => None,
    }
}

/// An edit's sequence number among the edits of its kind, in time order and from 1.
fn rank(edits: &[Edit], index: usize) -> u32 {
    let key = |i: usize| (edits[i].at(), i);
    let alike = (0..edits.len()).filter(|i| edits[*i].fault == edits[index].fault);
    alike.filter(|i| key(*i) <= key(index)).count() as u32
}

/// The lane of a node. The parser has already rejected unknown ids.
fn lane(names: &Names, id: &str) -> ProcId {
    names.find(id).unwrap_or(ProcId(0))
}

fn task_index(edit: &Edit, names: &Names) -> Option<usize> {
    names.task(edit.target.node(), edit.target.task())
}
