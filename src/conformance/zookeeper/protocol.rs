//! Decodes ZooKeeper messages, and tracks connections and session passwords.

use std::rc::Rc;

use lockscope_core::sim::{Micros, ProcId, Table};
use lockscope_core::systems::Body;
use lockscope_core::systems::zookeeper::{
    Change, Packet, Password, Path, Reply, Request, SessionId, Zxid,
};
use serde_json::Value;

use super::kazoo::AppLog;
use super::roles::{Roles, role};
use super::{answers, requests};
use crate::compare::{Difference, Symbols, any_order_after};
use crate::fields::StepFields;
use crate::protocol::{Decoded, Protocol};
use crate::runner::Runner;
use crate::testbed::Testbed;
use crate::transcript::{NotModelled, RecordedEvent, Step, Transcript};
use crate::value_text::describe_value;

/// Replays a ZooKeeper transcript.
pub type ZkRunner<'t> = Runner<'t, ZooKeeperProtocol>;

/// A push message to a client.
#[derive(Clone, Debug)]
pub enum Push {
    /// A watch has fired.
    Watch(Change, Path),
    /// A library's notifications to its application since the resume.
    Log(Value),
}

/// A client's connection.
#[derive(Clone, Default, Debug)]
pub struct ClientLink {
    /// The connected server. `None` if the connection is closed.
    pub server: Option<ProcId>,
    /// The server of the most recent connection.
    pub last: Option<ProcId>,
    /// Whether that server closed it.
    pub closed_by_server: bool,
    /// The latest transaction that the client has seen.
    pub seen: Zxid,
    /// The value of `seen` when the last connection was lost.
    pub seen_at_loss: Zxid,
    /// The time of the last request.
    pub asked: Micros,
}

/// The adapter's state: connections, passwords and server roles.
pub struct ZooKeeperProtocol {
    pub links: Table<ProcId, ClientLink>,
    pub passwords: Table<SessionId, Password>,
    /// The pending requests and their clients.
    pub asked: Table<u64, (ProcId, Rc<Request>)>,
    pub roles: Roles,
    pub app_logs: Table<ProcId, AppLog>,
}

impl Protocol for ZooKeeperProtocol {
    type Reply = (Rc<Reply>, Zxid);
    type Push = Push;
    type Answer = Value;

    /// A reply is immediate unless it waits for another server.
    const SETTLE: Micros = Micros::from_millis(20);
    const REPLY_TYPES: &[&str] = &answers::FORMS;
    const EVENT_TYPES: &[&str] = &["watch", "client_log"];

    fn decode(body: &Body) -> Option<Decoded<Self::Reply, Push>> {
        match body.get::<Packet>()? {
            Packet::Answer(reply, zxid) => {
                Some(Decoded::Answer(body.request, (reply.clone(), *zxid)))
            }
            Packet::Event(change, path) => Some(Decoded::Push(Push::Watch(*change, path.clone()))),
            Packet::Close => Some(Decoded::Close),
            Packet::Ask(_) => None,
        }
    }

    fn close_message() -> Body {
        Body::new("close", 0, Packet::Close)
    }

    fn on_reply(&mut self, request: u64, (reply, zxid): Self::Reply, before: usize) -> Value {
        let Some((client, asked)) = self.asked.remove(&request) else {
            return answers::answer(&Request::Ping, &reply, zxid, before);
        };
        if let Reply::Connected { session, password, .. } = &*reply {
            self.passwords.insert(*session, *password);
        }
        let link = self.links.entry(client).or_default();
        link.seen = link.seen.max(zxid);
        answers::answer(&asked, &reply, zxid, before)
    }

    fn lost(&mut self, client: ProcId, server: ProcId) {
        let link = self.links.entry(client).or_default();
        if link.server == Some(server) {
            (link.server, link.closed_by_server) = (None, true);
            link.seen_at_loss = link.seen;
        }
    }

    fn dropped(&mut self, client: ProcId, server: ProcId) {
        self.lost(client, server);
        self.links.entry(client).or_default().closed_by_server = false;
    }

    fn server_named<'a>(args: &StepFields<'a>) -> Result<Option<&'a str>, NotModelled> {
        for name in ["role", "server", "node"] {
            if let Some(named) = args.text(name)? {
                return Ok(Some(role(named)));
            }
        }
        Ok(None)
    }

    fn runs_library(&self, client: ProcId) -> bool {
        self.app_logs.contains_key(&client)
    }

    fn is_connected(&self, client: ProcId, server: ProcId) -> bool {
        self.links.get(&client).is_some_and(|link| link.server == Some(server))
    }

    fn server(&self, testbed: &Testbed, name: Option<&str>) -> Option<ProcId> {
        self.roles.find(testbed, name)
    }

    fn changes_nothing(&self, step: &Step) -> bool {
        requests::LOOKS.contains(&step.name.as_str())
    }

    fn any_order(transcript: &Transcript, step: &Step) -> bool {
        transcript.order.iter().any(|text| any_order_after(text) == Some(step.number))
    }

    fn awaited(transcript: &Transcript, step: &Step, client: &str) -> bool {
        let next = transcript.steps.iter().find(|next| next.number == step.number + 1);
        next.is_some_and(|next| {
            next.client == client && next.reply.get("events_before_reply").is_some()
        })
    }

    fn compare(recorded: &Value, said: &Value, symbols: &mut Symbols) -> Result<(), Difference> {
        answers::compare(recorded, said, symbols)
    }

    fn compare_push(
        event: &RecordedEvent,
        push: &Push,
        symbols: &mut Symbols,
    ) -> Result<(), Difference> {
        let said = match push {
            Push::Watch(change, path) => &answers::event(*change, path),
            Push::Log(log) => log,
        };
        answers::same("an event", &event.what, said, symbols)
    }

    fn function(name: &str, value: i128) -> Option<i128> {
        (name == "epoch").then_some(value >> 32)
    }

    fn describe(said: &Value) -> String {
        describe_value(said)
    }

    fn describe_push(push: &Push) -> String {
        match push {
            Push::Watch(change, path) => format!("{} {}", change.name(), path.as_str()),
            Push::Log(log) => describe_value(log),
        }
    }
}
