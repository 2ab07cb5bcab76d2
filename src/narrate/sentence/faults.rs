//! Sentences for faults: pauses, crashes, cuts, clock changes and changed settings.

use lockscope_core::judge::{IntervalKind, LockId, Testimony, TruthEnd};
use lockscope_core::run::{Edit, EditArgument};
use lockscope_core::sim::{CrashKind, EventId, Halt, ProcId, What};

use crate::edit::edit_text;
use crate::format::{and, one_line, span};
use crate::narrator::Narrator;

impl Narrator<'_> {
    /// The sentence for a simulator event about a process, message, link or clock.
    pub fn happening(&self, id: EventId, node: ProcId, what: &What<Testimony>) -> String {
        let me = self.name(node);
        match what {
            What::Reset(peer) => self.connection_reset(id, node, *peer),
            What::Halt(how, d) => {
                let d = span(*d);
                match how {
                    Halt::Pause => format!("{me} is paused for {d}."),
                    Halt::Suspend => {
                        format!("{me} is suspended for {d}, so its monotonic clock stops.")
                    }
                    Halt::Freeze => format!("{me} is frozen for {d}, so all its clocks stop."),
                }
            }
            What::Wake => format!("{me} is not running yet, but its clocks have resumed."),
            What::PauseTask(task, d) => {
                let task = self.task(node, *task);
                format!("{me}'s task {task} is paused for {} while its other tasks run.", span(*d))
            }
            What::ResumeTask(task) => {
                format!("{me}'s task {} wakes up.", self.task(node, *task))
            }
            What::Resume => format!("{me} wakes up.{}", self.still_believes(id, node)),
            What::Crash(how) => self.crash(id, node, *how),
            What::Restart => format!("{me} restarts.{}", self.forgotten(id)),
            What::Cut(to) => format!("The link from {me} to {} is cut.", self.name(*to)),
            What::Heal(to) => format!("The link from {me} to {} is back up.", self.name(*to)),
            What::Fault(word, index) => self
                .generic_fault(*index)
                .unwrap_or_else(|| format!("The fault “{word}” hits {me}.")),
            What::ClockRate(rate) => format!("{me}'s clocks now run at {rate} times normal speed."),
            What::Set(index) => self.set(*index),
            What::Outside(index) => self.by_hand(*index, &me),
            What::Send(..) | What::Copy(..) | What::Deliver(_) | What::Lose(_) | What::Hold(_) => {
                self.message_sentence(what)
            }
            What::Start
            | What::Work(_)
            | What::Sleep(_)
            | What::Handle(_)
            | What::End(_)
            | What::Limit(_) => self.program_sentence(node, &me, what),
            What::Note(_) => format!("{me} does something."),
        }
    }

    /// The sentence does not say that the node knows: a stopped process learns of the reset later.
    fn connection_reset(&self, id: EventId, node: ProcId, peer: ProcId) -> String {
        let (whose, label) = (self.whose(node), self.name(peer));
        let cause = self.run.record.event(id).causes.iter().next();
        let fate = match cause.map(|cause| (cause, &self.run.record.event(cause).what)) {
            Some((lost, What::Lose(_))) if self.down_at(peer, lost) => {
                format!("fails because {label} is down")
            }
            Some((_, What::Fault(..))) => "drops".into(),
            _ => format!("drops because {label} has stopped or restarted"),
        };
        format!("{whose} connection to {label} {fate}.")
    }

    /// The sentence that the fault table has for an edit's generic event.
    fn generic_fault(&self, index: usize) -> Option<String> {
        let edit = self.run.compiled.edits.get(index)?;
        Some(one_line(&edit_text(self.run.names(), edit, edit.fault.event.as_ref()?.sentence)))
    }

    fn set(&self, index: usize) -> String {
        match self.run.compiled.edits.get(index).and_then(Edit::setting) {
            Some((key, value, _)) => format!("The setting {key} changes to “{value}”."),
            None => "A setting changes.".into(),
        }
    }

    fn by_hand(&self, index: usize, me: &str) -> String {
        let names = self.run.names();
        let edit = self.run.compiled.edits.get(index);
        match edit.map(|e| (e.target.node(), &e.argument)) {
            Some((from, EditArgument::Successor(_))) => {
                let after = names.find(from).map_or_else(|| from.into(), |p| self.name(p));
                format!("{me} receives the failover command to take over from {after}.")
            }
            Some((_, EditArgument::Client(_))) => {
                format!("An administrator tells {me} to end a session.")
            }
            Some((_, EditArgument::Lock(lock))) => {
                let lock = names.locks.iter().position(|l| l == lock).unwrap_or(0);
                let lock = self.lock(LockId(lock as u16));
                match names.wording.evicts_by_itself {
                    true => format!("{me} runs low on memory and picks {lock} for eviction."),
                    false => format!("An administrator tells {me} to delete {lock}."),
                }
            }
            Some((_, EditArgument::Token(token))) => {
                format!("{me} receives token {token}, which was sent by hand.")
            }
            _ if let Some(edit) = edit => one_line(&edit_text(names, edit, edit.fault.says)) + ".",
            _ => format!("{me} receives a token that was sent by hand."),
        }
    }

    /// Describes a resumed client's belief in a grant that has ended.
    pub fn still_believes(&self, id: EventId, node: ProcId) -> String {
        let at = self.run.record.event(id).at;
        let mut beliefs = self.open_at(IntervalKind::Belief, id).filter(|i| i.client == node);
        let over = beliefs.find_map(|i| {
            let truth = self.interval(IntervalKind::Truth, i.grant)?;
            let ended = truth.ended.filter(|end| *end < id)?;
            let lapsed = matches!(
                self.run.record.event(ended).note(),
                Some(Testimony::Free(_, TruthEnd::Expired(_)))
            );
            let what = match lapsed && self.term(i.grant).is_some() {
                true => "its lease expired".into(),
                false => format!("it lost the {}", self.run.names().wording.lock),
            };
            let (me, lock, ago) = (self.name(node), self.lock(i.lock), self.ago(truth.to, at));
            Some(format!(" {me} still thinks it holds {lock}, but {what} {ago}."))
        });
        over.unwrap_or_default()
    }

    /// Names the high-water marks that a resource lost in this restart.
    pub fn forgotten(&self, restart: EventId) -> String {
        let me = self.actor(restart);
        let marks = lockscope_core::run::why::forgotten(self.run, restart);
        match marks.as_slice() {
            [] => String::new(),
            [(_, token)] => {
                format!(" {me} has forgotten that its highest token was {}.", self.figure(*token))
            }
            many => {
                let each = many
                    .iter()
                    .map(|(l, token)| format!("{} for {}", self.figure(*token), self.lock(*l)));
                let each: Vec<String> = each.collect();
                format!(" {me} has forgotten its highest tokens ({}).", and(&each))
            }
        }
    }

    fn crash(&self, id: EventId, node: ProcId, how: CrashKind) -> String {
        let me = self.name(node);
        let what = match how {
            CrashKind::Kill => "crashes",
            CrashKind::Power => "loses power",
            CrashKind::Clean => "shuts down",
        };
        let mut truths = self.open_at(IntervalKind::Truth, id);
        let held = truths.find(|i| i.client == node && i.began < id);
        let held = held.map_or_else(String::new, |i| {
            let service = self.service();
            format!(" {service} still lists {me} as the holder of {}.", self.lock(i.lock))
        });
        format!("{me} {what}.{held}")
    }

    /// Whether a node is dead once an event has happened.
    fn down_at(&self, node: ProcId, last: EventId) -> bool {
        let turn = self.previous(node, last, |what| matches!(what, What::Crash(_) | What::Restart));
        turn.is_some_and(|id| matches!(self.run.record.event(id).what, What::Crash(_)))
    }
}
