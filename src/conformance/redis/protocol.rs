//! Decodes Redis messages, and tracks connections and open transactions.

use lockscope_core::sim::{Micros, ProcId, Set};
use lockscope_core::systems::Body;
use lockscope_core::systems::redis::{Command, Packet, Reply, Version};
use serde_json::Value;

use super::answers::ServerAnswer;
use super::redlock::Tries;
use super::{answers, command_table};
use crate::compare::{Difference, Symbols};
use crate::fields::{StepFields, all_known};
use crate::protocol::{Decoded, Protocol};
use crate::testbed::Testbed;
use crate::transcript::{NotModelled, RecordedEvent, Step};

/// The adapter's state: open transactions, connections and Redlock vote counts.
pub struct RedisProtocol {
    pub version: Version,
    pub tries: Tries,
    /// The clients with an open transaction, each with its server.
    pub queueing: Vec<(String, Option<String>)>,
    /// The open connections, as client and server. The first command opens a connection.
    pub connections: Set<(ProcId, ProcId)>,
}

impl Protocol for RedisProtocol {
    type Reply = Reply;
    type Push = Reply;
    type Answer = ServerAnswer;

    const SETTLE: Micros = Micros::from_millis(150);
    const REPLY_TYPES: &[&str] = &answers::FORMS;
    const EVENT_TYPES: &[&str] = &["pubsub"];

    fn decode(body: &Body) -> Option<Decoded<Reply, Reply>> {
        match body.get::<Packet>()? {
            Packet::Answer(reply) => Some(Decoded::Answer(body.request, reply.clone())),
            Packet::Push(reply) => Some(Decoded::Push(reply.clone())),
            _ => None,
        }
    }

    fn close_message() -> Body {
        Body::new("close", 0, Packet::Close)
    }

    fn on_reply(&mut self, _: u64, reply: Reply, _: usize) -> ServerAnswer {
        ServerAnswer::Reply(reply)
    }

    fn lost(&mut self, client: ProcId, server: ProcId) {
        self.connections.remove(&(client, server));
    }

    fn is_connected(&self, client: ProcId, server: ProcId) -> bool {
        self.connections.contains(&(client, server))
    }

    fn server_named<'a>(args: &StepFields<'a>) -> Result<Option<&'a str>, NotModelled> {
        args.text("node")
    }

    /// Tracks open transactions, because a skipped command would be missing from them.
    fn played(&mut self, step: &Step) {
        let connection = (step.client.clone(), step.node.clone());
        match step.name.to_ascii_uppercase().as_str() {
            "MULTI" => self.queueing.push(connection),
            "EXEC" | "DISCARD" => self.queueing.retain(|queueing| *queueing != connection),
            _ => {}
        }
    }

    fn changes_nothing(&self, step: &Step) -> bool {
        let concluded = step.name.starts_with("REDLOCK_");
        let looks = step.argv.as_deref().is_some_and(command_table::changes_nothing);
        concluded || looks && !self.queueing.contains(&(step.client.clone(), step.node.clone()))
    }

    fn compare(
        recorded: &Value,
        said: &ServerAnswer,
        symbols: &mut Symbols,
    ) -> Result<(), Difference> {
        answers::compare(recorded, said, symbols)
    }

    fn compare_push(
        event: &RecordedEvent,
        push: &Reply,
        symbols: &mut Symbols,
    ) -> Result<(), Difference> {
        let unknown = Difference::NotModelled;
        all_known(&event.what, &["type", "message"], "an event").map_err(unknown)?;
        let message = event.what.get("message").cloned();
        let message = message.ok_or_else(|| unknown("an event without `message`".into()))?;
        let recorded = serde_json::json!({ "type": "array", "value": message });
        answers::answered(&recorded, push, symbols)
    }

    fn describe(said: &ServerAnswer) -> String {
        answers::describe(said)
    }

    fn describe_push(push: &Reply) -> String {
        answers::describe(&ServerAnswer::Reply(push.clone()))
    }
}

/// Sends a command and returns the number that its reply will carry.
pub fn send(testbed: &mut Testbed, client: ProcId, server: ProcId, command: Command) -> u64 {
    let request = testbed.next_request();
    let name = command.name();
    testbed.send(client, server, Body::new(name, request, Packet::Ask(command.into())));
    request
}
