//! What the runner must know about one system's messages and connections.

use std::fmt::Debug;

use lockscope_core::sim::{Micros, ProcId};
use lockscope_core::systems::Body;
use serde_json::Value;

use super::compare::{Difference, Symbols};
use super::fields::StepFields;
use super::testbed::Testbed;
use super::transcript::{NotModelled, RecordedEvent, Step, Transcript};

/// A decoded message to a client.
#[derive(Clone, Debug)]
pub enum Decoded<R, P> {
    /// The answer to that request.
    Answer(u64, R),
    /// A push message, sent without a request.
    Push(P),
    /// The server has closed the connection.
    Close,
}

/// One system's protocol: decodes messages, tracks connections and compares replies with the
/// recording.
pub trait Protocol: Sized {
    /// A server's reply.
    type Reply: Clone + Debug;
    /// A server's push message.
    type Push: Clone + Debug;
    /// The value compared with the recording: a reply with its context, or a client's conclusion
    /// from replies.
    type Answer: Clone + Debug;

    /// How long an answer may take before a step counts as blocked.
    const SETTLE: Micros;
    /// The reply types that only this system's transcripts contain.
    const REPLY_TYPES: &[&str];
    /// The types of push messages in this system's transcripts.
    const EVENT_TYPES: &[&str];

    /// Decodes a message. `None` if the message does not concern a client.
    fn decode(body: &Body) -> Option<Decoded<Self::Reply, Self::Push>>;

    /// The last message on a connection that a client closes.
    fn close_message() -> Body;

    /// Handles a reply. `before` counts the push messages received since the last step.
    fn on_reply(&mut self, request: u64, reply: Self::Reply, before: usize) -> Self::Answer;

    /// A connection of a client is gone, and its client did not end it.
    fn lost(&mut self, client: ProcId, server: ProcId);

    /// A client has dropped its connection. Most systems do not care who ended it.
    fn dropped(&mut self, client: ProcId, server: ProcId) {
        self.lost(client, server);
    }

    /// The server name in a step's arguments.
    ///
    /// # Errors
    /// The arguments give the server in another form than a name.
    fn server_named<'a>(args: &StepFields<'a>) -> Result<Option<&'a str>, NotModelled>;

    /// Whether a client is a process that runs a library. Other clients are raw connections.
    fn runs_library(&self, _client: ProcId) -> bool {
        false
    }

    /// Whether a client has a connection with a server.
    fn is_connected(&self, client: ProcId, server: ProcId) -> bool;

    /// The server of that name, or the only one.
    fn server(&self, testbed: &Testbed, name: Option<&str>) -> Option<ProcId> {
        testbed.server(name)
    }

    /// Records the state that later steps need, after a step has run.
    fn played(&mut self, _step: &Step) {}

    /// Whether a step that was not played is known to have changed nothing.
    fn changes_nothing(&self, step: &Step) -> bool;

    /// Whether the push messages after a step may come in any order.
    fn any_order(_transcript: &Transcript, _step: &Step) -> bool {
        false
    }

    /// Whether the recording lists this client's messages under its next step, before the reply.
    /// This happens when the clients were too fast for the recorder to check in between.
    fn awaited(_transcript: &Transcript, _step: &Step, _client: &str) -> bool {
        false
    }

    /// Compares a reply with the recording.
    ///
    /// # Errors
    /// The values differ, or the recording has an unknown form.
    fn compare(
        recorded: &Value,
        said: &Self::Answer,
        symbols: &mut Symbols,
    ) -> Result<(), Difference>;

    /// Compares a push message with a recorded event.
    ///
    /// # Errors
    /// The values differ, or the recording has an unknown form.
    fn compare_push(
        event: &RecordedEvent,
        push: &Self::Push,
        symbols: &mut Symbols,
    ) -> Result<(), Difference>;

    /// Evaluates a function in a relation of the last line, such as `epoch(zxid4)`.
    fn function(_name: &str, _value: i128) -> Option<i128> {
        None
    }

    /// Formats a reply as readable text.
    fn describe(said: &Self::Answer) -> String;

    /// Formats a push message as readable text.
    fn describe_push(push: &Self::Push) -> String;
}
