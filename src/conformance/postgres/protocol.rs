//! Tells the runner about PostgreSQL's messages and connections.

use lockscope_core::sim::{Micros, ProcId, Set};
use lockscope_core::systems::Body;
use serde_json::Value;

use super::answers;
use super::process::Request;
use super::reply::{Message, Notification, Reply};
use crate::compare::{Difference, Symbols};
use crate::fields::{StepFields, all_known};
use crate::protocol::{Decoded, Protocol};
use crate::transcript::{NotModelled, RecordedEvent, Step};

/// The state of a replay, beside the server.
pub struct PostgresProtocol {
    /// The clients that have a connection.
    pub connected: Set<ProcId>,
    /// A backend was killed, and the transcript has not yet reported the recovery.
    pub is_recovering: bool,
}

impl Protocol for PostgresProtocol {
    type Reply = Reply;
    type Push = Notification;
    type Answer = Reply;

    const SETTLE: Micros = Micros::from_millis(600);
    const REPLY_TYPES: &[&str] = answers::REPLY_TYPES;
    const EVENT_TYPES: &[&str] = &["notify"];

    fn decode(body: &Body) -> Option<Decoded<Reply, Notification>> {
        Some(match body.get::<Message>()?.clone() {
            Message::Reply(reply) => Decoded::Answer(body.request, reply),
            Message::Notification(notification) => Decoded::Push(notification),
        })
    }

    fn close_message() -> Body {
        Body::new("close", 0, Request::Close)
    }

    fn on_reply(&mut self, _: u64, reply: Reply, _: usize) -> Reply {
        reply
    }

    fn lost(&mut self, client: ProcId, _: ProcId) {
        self.connected.remove(&client);
    }

    fn server_named<'a>(_: &StepFields<'a>) -> Result<Option<&'a str>, NotModelled> {
        Ok(None)
    }

    fn runs_library(&self, _: ProcId) -> bool {
        true
    }

    fn is_connected(&self, client: ProcId, _: ProcId) -> bool {
        self.connected.contains(&client)
    }

    /// Even a `SELECT` can take a lock or a snapshot.
    fn changes_nothing(&self, _: &Step) -> bool {
        false
    }

    fn compare(recorded: &Value, reply: &Reply, _: &mut Symbols) -> Result<(), Difference> {
        answers::compare(recorded, reply)
    }

    fn compare_push(
        event: &RecordedEvent,
        push: &Notification,
        _: &mut Symbols,
    ) -> Result<(), Difference> {
        all_known(&event.what, &["type", "channel", "payload"], "a notification")
            .map_err(Difference::NotModelled)?;
        let same = event.what["channel"] == push.channel && event.what["payload"] == push.payload;
        if same { Ok(()) } else { Err(Difference::Other) }
    }

    fn describe(reply: &Reply) -> String {
        answers::as_recorded(reply).to_string()
    }

    fn describe_push(push: &Notification) -> String {
        format!("the notification {:?} on `{}`", push.payload, push.channel)
    }
}
