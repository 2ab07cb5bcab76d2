//! Decodes etcd's messages, and remembers what later steps refer to.

use lockscope_core::sim::{Micros, ProcId, Table};
use lockscope_core::systems::Body;
use lockscope_core::systems::etcd::{Packet, Reply};
use serde_json::{Value, json};

use super::answers::{self, Shown};
use super::cluster::Roles;
use crate::compare::{Difference, Symbols, another_type};
use crate::fields::StepFields;
use crate::protocol::{Decoded, Protocol};
use crate::testbed::Testbed;
use crate::transcript::{NotModelled, RecordedEvent, Step};

pub struct EtcdProtocol {
    pub roles: Roles,
    /// The server for a watch that names none. The replay tries each one.
    pub watch_server: ProcId,
    pub turns: usize,
    /// The optional fields that each pending request has asked for.
    pub shown: Table<u64, Shown>,
    /// The open watches: client, server and id.
    pub watches: Vec<(ProcId, ProcId, u64)>,
    /// When each kind of step ran last.
    pub times: Table<String, Micros>,
}

impl Protocol for EtcdProtocol {
    type Reply = Reply;
    type Push = Value;
    type Answer = Value;

    const SETTLE: Micros = Micros::from_millis(300);
    const REPLY_TYPES: &[&str] = &["ok", "error", "watch_created", "raft_term", "counts"];
    const EVENT_TYPES: &[&str] = &["watch"];

    fn decode(body: &Body) -> Option<Decoded<Reply, Value>> {
        match body.get()? {
            Packet::Reply(reply) => Some(Decoded::Answer(body.request, reply.clone())),
            Packet::Watched(_, reply) => {
                Some(Decoded::Push(answers::reply(reply, &Shown::default())))
            }
            _ => None,
        }
    }

    fn close_message() -> Body {
        Packet::Close.body(0)
    }

    fn on_reply(&mut self, request: u64, reply: Reply, _: usize) -> Value {
        answers::reply(&reply, &self.shown.remove(&request).unwrap_or_default())
    }

    fn lost(&mut self, client: ProcId, server: ProcId) {
        self.watches.retain(|watch| (watch.0, watch.1) != (client, server));
    }

    fn server_named<'a>(args: &StepFields<'a>) -> Result<Option<&'a str>, NotModelled> {
        Ok(args.text("role")?.or(args.text("server")?).or(args.text("node")?))
    }

    /// The gateway's clients connect for each request.
    fn is_connected(&self, _: ProcId, _: ProcId) -> bool {
        true
    }

    fn server(&self, testbed: &Testbed, name: Option<&str>) -> Option<ProcId> {
        self.roles.find(testbed, name)
    }

    fn changes_nothing(&self, step: &Step) -> bool {
        ["range", "lease_ttl", "lease_list", "status"].contains(&step.name.as_str())
    }

    fn compare(recorded: &Value, said: &Value, symbols: &mut Symbols) -> Result<(), Difference> {
        let kind = recorded["type"].as_str().unwrap_or_default();
        if said["type"] != kind {
            return another_type(kind, Self::REPLY_TYPES);
        }
        // The recorder abbreviates a read that races with the server's catching up.
        if let Some(old) = recorded.get("value_is_not") {
            let differs = json!({ "type": "ok", "value_is_not": old });
            let is_new = said["kvs"][0]["value"] != *old;
            return if is_new {
                answers::same(recorded, &differs, symbols)
            } else {
                Err(Difference::Other)
            };
        }
        answers::same(recorded, said, symbols)
    }

    fn compare_push(
        event: &RecordedEvent,
        push: &Value,
        symbols: &mut Symbols,
    ) -> Result<(), Difference> {
        answers::same(&event.what, push, symbols)
    }

    fn describe(said: &Value) -> String {
        said.to_string()
    }

    fn describe_push(push: &Value) -> String {
        push.to_string()
    }
}
