//! Command execution on a Redis server: dispatch, transactions and the propagation of changes.

use super::connection::Caller;
use super::keyspace::KeyEvent;
use super::persistence::{batch, next_save};
use super::protocol::{Command, Refusal, Reply};
use super::scripts::Script;
use super::server::{Server, alarm};
use super::string::Text;
use super::testimony::CommandContext;
use crate::sim::budget::Stored;
use crate::sim::{ClockKind, Cx, Local};
use crate::systems::Locks;

type Changes = Vec<(Text, KeyEvent)>;

impl Server {
    /// Executes a command. Returns `None` if the reply comes later or never.
    pub(super) fn perform(
        &mut self,
        cx: &mut Cx<'_, Locks>,
        caller: Caller,
        command: &Command,
    ) -> Option<Reply> {
        match command {
            Command::Multi => self.session(caller).queue = Some(Vec::new()),
            Command::Exec => return Some(self.exec(cx, caller)),
            Command::Discard => {
                let session = self.session(caller);
                if session.queue.is_none() {
                    return Some(Reply::Error(Refusal::DiscardAlone));
                }
                session.forget_transaction();
            }
            Command::Watch(keys) => {
                let now = Server::now(cx);
                for key in keys {
                    let over = self.keys.raw(key).is_some_and(|entry| entry.is_over(now));
                    self.session(caller).watch(key, over);
                }
            }
            Command::Unwatch => self.session(caller).unwatch(),
            Command::Wait { .. } | Command::WaitAof { .. } => {
                return self.wait(cx, caller, command);
            }
            Command::Shutdown(save) => {
                self.saves_on_exit = *save;
                cx.leave();
                return None;
            }
            _ => {
                if let Some(reply) = self.other_command(cx, caller, command) {
                    return reply;
                }
                let mut changes = Vec::new();
                let reply = self.carry_out(cx, command, &mut changes);
                self.changed(cx, &changes);
                if let (Command::Eval(Script::DropHold, call), Reply::Number(1)) = (command, &reply)
                    && let Some(channel) = call.keys.get(1)
                {
                    self.publish(cx, channel, &Text::Number(0));
                }
                return Some(reply);
            }
        }
        Some(Reply::OK)
    }

    /// Executes a non-blocking command that may also be part of a transaction.
    fn carry_out(&mut self, cx: &mut Cx<'_, Locks>, command: &Command, all: &mut Changes) -> Reply {
        match command {
            Command::EvalSha(script, _)
                if script.is_none_or(|script| !self.scripts[script as usize]) =>
            {
                return Reply::Error(Refusal::NoScript);
            }
            Command::Eval(script, call) | Command::EvalSha(Some(script), call) => {
                self.scripts[*script as usize] = true;
                let mut engine = self.engine(Server::now(cx));
                let reply = script.run(&mut engine, call).unwrap_or_else(Reply::Error);
                all.append(&mut engine.changes);
                return reply;
            }
            Command::ScriptLoad(script) => {
                self.scripts[*script as usize] = true;
                return Reply::Bulk(Text::Word(script.sha().into()));
            }
            Command::ScriptExists(scripts) => {
                let has = |s: &Option<Script>| s.is_some_and(|s| self.scripts[s as usize]);
                return Reply::Array(scripts.iter().map(|s| Reply::yes(has(s))).collect());
            }
            Command::ScriptFlush => self.scripts = Default::default(),
            Command::Role => return self.role(),
            Command::ReplicaOf(None) => self.lead(cx),
            Command::ReplicaOf(Some(master)) => self.follow(cx, *master),
            Command::FailOver(to) => return self.hand_over(cx, *to),
            Command::Save => self.snapshot(cx),
            Command::Unpause => self.resume(cx),
            Command::Pause { ms, writes_only } => {
                self.pause(cx, Server::now(cx).saturating_add(*ms), *writes_only)
            }
            _ => {
                let mut engine = self.engine(Server::now(cx));
                let reply = engine.run(command).unwrap_or(Reply::Error(Refusal::Unknown));
                all.append(&mut engine.changes);
                return reply;
            }
        }
        Reply::OK
    }

    /// Executes the transaction atomically, unless a watched key changed or expired.
    fn exec(&mut self, cx: &mut Cx<'_, Locks>, caller: Caller) -> Reply {
        let now = Server::now(cx);
        let session = self.session(caller);
        if session.queue.is_none() {
            return Reply::Error(Refusal::ExecAlone);
        }
        let (spoiled, mut dirty) = (session.spoiled, session.dirty);
        let watched = std::mem::take(&mut session.watched);
        let queue = session.forget_transaction();
        let is_over = |key: &Text| self.keys.raw(key).is_some_and(|entry| entry.is_over(now));
        dirty |= watched.iter().any(|(key, was_over)| !was_over && is_over(key));
        if spoiled {
            return Reply::Error(Refusal::Aborted);
        }
        if dirty {
            return Reply::NilArray;
        }
        let (mut changes, mut replies) = (Vec::new(), Vec::new());
        for command in queue {
            let command = command.as_ref();
            let reply = match command {
                Command::Wait { .. } | Command::WaitAof { .. } => {
                    self.wait_in_transaction(caller, command)
                }
                Command::Unwatch => Reply::OK,
                _ => match self.other_command(cx, caller, command) {
                    Some(reply) => reply.unwrap_or(Reply::Nil),
                    None => self.carry_out(cx, command, &mut changes),
                },
            };
            replies.push(reply);
        }
        self.changed(cx, &changes);
        Reply::Array(replies)
    }

    /// Propagates key changes to watchers, subscribers, files and replicas.
    pub(super) fn changed(&mut self, cx: &mut Cx<'_, Locks>, changes: &Changes) {
        if changes.is_empty() {
            return;
        }
        for (key, what) in changes {
            self.sessions.iter_mut().for_each(|session| session.touched(key, what.deletes()));
        }
        let context = self.context.unwrap_or(CommandContext::nobodys(cx.me()));
        self.witness.changed(cx, &self.keys, changes, context);
        cx.count_stored(context.by, Stored::Keys, self.keys.len());
        self.offset += 1;
        self.spread(cx, batch(changes, &self.keys));
        self.notify(cx, changes);
        self.plan_sweep(cx);
    }

    /// Executes an administrator's command, which has no connection and gets no reply.
    pub(super) fn by_hand(&mut self, cx: &mut Cx<'_, Locks>, command: &Command) {
        let mut changes = Vec::new();
        self.carry_out(cx, command, &mut changes);
        self.changed(cx, &changes);
    }

    /// Takes a snapshot.
    pub(super) fn snapshot(&mut self, cx: &mut Cx<'_, Locks>) {
        self.files.save(&self.keys);
        self.alarms.last_save = Server::now(cx);
        self.plan_save(cx);
    }

    pub(super) fn plan_save(&mut self, cx: &mut Cx<'_, Locks>) {
        if let Some(timer) = self.alarms.save.take() {
            cx.cancel(timer);
        }
        let how = &self.config.persistence;
        if let Some(at) = next_save(how, self.files.dirty, self.alarms.last_save) {
            let at = Local(at.saturating_add(1).saturating_mul(1_000));
            self.alarms.save = Some(cx.timer(ClockKind::Wall, at, alarm::SAVE));
        }
    }
}
