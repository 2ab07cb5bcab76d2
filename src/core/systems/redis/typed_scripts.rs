//! Runs a program's own script on the server, at one reading of its clock.

use super::connection::Caller;
use super::instruction::{Action, NamedRequest};
use super::key_names::stored_key;
use super::keyspace::KeyEvent;
use super::lua::{Host, run};
use super::protocol::{Command, Reply};
use super::server::Server;
use super::signatures::Signature;
use super::string::Text;
use super::testimony::{CommandContext, LockKeys};
use crate::judge::{Ask, LockId};
use crate::sim::Cx;
use crate::systems::Locks;

impl Server {
    /// Returns `None` if the request is no script.
    pub(super) fn run_script(
        &mut self,
        cx: &mut Cx<'_, Locks>,
        Caller { peer: by, request, .. }: Caller,
        named: &NamedRequest,
    ) -> Option<Reply> {
        let Action::Script(script, _, locks) = &named.instruction.action else { return None };
        cx.charge_scan(script.size);
        let version = self.start.version;
        let mut engine = self.engine(Server::now(cx));
        let mut call = |signature: &Signature, mut arguments: Vec<Text>| {
            let keys = if signature.has_many_keys() { arguments.len() } else { 1 };
            arguments
                .iter_mut()
                .take(keys)
                .for_each(|key| *key = stored_key(&key.to_string(), locks));
            let command = signature.command(&arguments, version);
            let allowed = match command {
                Command::Rejected(refusal) => Err(refusal),
                _ if command.grows() => engine.may_write().and_then(|()| engine.may_grow()),
                _ if command.writes() => engine.may_write(),
                _ => Ok(()),
            };
            allowed.map_or_else(Reply::Error, |()| engine.run(&command).unwrap_or(Reply::Nil))
        };
        let result = run(
            script,
            Host { keys: &named.instruction.keys, arguments: &named.values, call: &mut call },
        );
        let changes = engine.changes;
        let (asks, extends) = (named.ask == Some(Ask::Acquire), named.ask != Some(Ask::Release));
        self.context = Some(CommandContext { by, asks, extends, request });
        self.changed(cx, &changes);
        let lock = named.instruction.lock.unwrap_or(LockId(0));
        let is_untouched = changes
            .iter()
            .all(|change| change.0 != LockKeys::lock(lock) || change.1 == KeyEvent::Expired);
        let reply = result.unwrap_or_else(|failure| {
            let ask = named.ask.unwrap_or(Ask::Holder);
            self.witness.refuses(cx, (lock, by), ask, Some(failure.text));
            Reply::Error(failure.refusal)
        });
        if let (Reply::Nil | Reply::Number(0), Some(ask)) = (&reply, named.ask)
            && is_untouched
        {
            self.witness.refuses(cx, (lock, by), ask, None);
        }
        Some(reply)
    }
}
