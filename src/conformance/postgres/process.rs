//! Runs the SQL server as a process of the testbed.

use std::collections::BTreeMap;
use std::rc::Rc;

use lockscope_core::sim::{Actor, ClockKind, ConnId, CrashKind, Cx, ProcId};
use lockscope_core::systems::{Body, Locks};
use sqlparser::ast;

use super::server::Server;

/// The server's place in the testbed. The clients follow it.
pub const SERVER: ProcId = ProcId(0);

/// A message to the server about the sender's connection.
#[derive(Clone, Debug)]
pub enum Request {
    Statement(Rc<ast::Statement>),
    Close,
    KillBackend,
}

/// The server and the routes to its clients.
#[derive(Clone)]
pub struct ServerProcess {
    server: Server,
    /// The clients' names, in the testbed's order.
    clients: Vec<String>,
    /// Each client's connection and last request.
    routes: BTreeMap<String, (ConnId, u64)>,
}

impl ServerProcess {
    pub fn new(server: Server, clients: Vec<String>) -> ServerProcess {
        ServerProcess { server, clients, routes: BTreeMap::new() }
    }

    /// Sends the server's messages and schedules its next timer. An outdated timer has no effect.
    fn flush(&mut self, cx: &mut Cx<'_, Locks>) {
        for (client, message) in self.server.take_messages() {
            if let Some(&(conn, request)) = self.routes.get(&client) {
                cx.send(conn, Body::new("reply", request, message), None);
            }
        }
        if let Some((at, ..)) = self.server.next_timer() {
            let deadline = cx.clock(ClockKind::Wall).plus(at.since(cx.now()));
            cx.timer(ClockKind::Wall, deadline, 0);
        }
    }
}

impl Actor<Locks> for ServerProcess {
    fn boxed(&self) -> Box<dyn Actor<Locks>> {
        Box::new(self.clone())
    }

    fn on_message(&mut self, cx: &mut Cx<'_, Locks>, from: ProcId, conn: ConnId, body: &Body) {
        let Some(client) = self.clients.get(usize::from(from.0) - 1) else { return };
        self.server.advance_to(cx.now());
        match body.get::<Request>() {
            Some(Request::Statement(sql)) => {
                self.routes.insert(client.clone(), (conn, body.request));
                self.server.submit(client, sql);
            }
            Some(Request::Close) => self.server.close(client),
            Some(Request::KillBackend) => self.server.kill_backend(client),
            None => {}
        }
        self.flush(cx);
    }

    fn on_timer(&mut self, cx: &mut Cx<'_, Locks>, _: u64) {
        self.server.advance_to(cx.now());
        self.flush(cx);
    }

    /// The adapter never crashes this process. A crash arrives as [`Request::KillBackend`].
    fn on_crash(&mut self, _: &mut Cx<'_, Locks>, _: CrashKind) {}
}
