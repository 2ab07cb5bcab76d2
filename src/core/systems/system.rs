//! The interface that a lock service implements.

use super::admin::AdminCommand;
use super::deployment::Deployment;
use super::domain::Locks;
use super::label::Labeller;
use super::mechanism::{Mechanism, TokenOrder};
use super::own_word::{OwnOp, OwnWord};
use super::rules::Rules;
use super::settings::{Preset, Setting, Settings};
use super::steps::Step;
use super::wording::{Wording, is_unordered};
use super::{Body, LockClient};
use crate::judge::{EventSpec, Hearing, Testimony};
use crate::sim::insides::RowNote;
use crate::sim::{Actor, Cut, Event, Micros, ProcId, one_per_line};

/// A named lock service: its servers and its client library.
pub trait System: Sync {
    /// The name that scenarios use.
    fn name(&self) -> &'static str;
    /// One sentence for the schema.
    fn about(&self) -> &'static str;
    /// The system's words under these settings.
    fn wording(&self, _settings: &Settings) -> Wording {
        Wording::default()
    }
    /// How the servers work together under these settings.
    fn deployment(&self, _settings: &Settings) -> Deployment {
        Deployment::Primary
    }
    /// What makes a client the holder under these settings.
    fn mechanism(&self, settings: &Settings) -> Mechanism {
        if self.deployment(settings).is_independent() {
            Mechanism::Quorum
        } else {
            Mechanism::Grant
        }
    }
    /// How the tokens compare under these settings. By default they rise, unless the wording calls
    /// them [`super::UNORDERED`].
    fn token_order(&self, settings: &Settings) -> TokenOrder {
        if is_unordered(self.wording(settings).token) {
            TokenOrder::Unordered
        } else {
            TokenOrder::Rising
        }
    }
    /// What the pictures write on the system's messages. Without a label, a message has its name.
    fn labeller(&self) -> Labeller {
        |_, _, _| None
    }
    /// The id in a reply, if it means nothing to a learner, such as an etcd lease id. Diagrams
    /// replace it with the name of the client that received it.
    fn opaque_id(&self, _reply: &Body) -> Option<String> {
        None
    }
    /// The system's own settings, in addition to [`super::COMMON`].
    fn settings(&self) -> &'static [Setting];
    /// The shortest and the longest TTL that the servers grant, if they change others silently.
    fn ttl_bounds(&self, _settings: &Settings) -> Option<[Micros; 2]> {
        None
    }
    /// The steps that the client library follows under these settings, if they are worth showing.
    fn steps(&self, _settings: &Settings) -> Vec<Step> {
        Vec::new()
    }
    /// The path under which the entries of a lock's queue stand, if the system has paths.
    fn queue_path(&self, _lock: &str) -> Option<String> {
        None
    }
    /// What the pictures call the entry of a queue that has this name and number.
    fn entry_label(&self, _name: &str, number: i64) -> String {
        format!("#{number}")
    }
    /// What the token is, if it has a name of its own that says nothing to a learner.
    fn token_meaning(&self) -> Option<&'static str> {
        None
    }
    /// What the system calls a session, if the cluster draws one for each client.
    fn session_noun(&self) -> Option<&'static str> {
        None
    }
    /// What the system calls the holder of a lock, if it has a word of its own.
    fn holder_noun(&self) -> Option<&'static str> {
        None
    }
    /// Adds who has committed these rows, and what they were before. No server remembers that.
    fn add_row_history(
        &self,
        _settings: &Settings,
        _past: &[Event<Testimony>],
        _rows: &mut [RowNote],
    ) {
    }
    /// The events whose marks would only repeat the request above them and its reply.
    fn evident_events(&self) -> &'static [EventSpec] {
        &[]
    }
    /// How long a server answers nobody after a restart, if at all.
    fn restart_delay(&self, _settings: &Settings) -> Option<Micros> {
        None
    }
    /// What a real server needs before it accepts this value of a setting.
    fn note_on_setting(&self, _key: &str, _value: &str) -> Option<&'static str> {
        None
    }
    /// Named bundles of settings.
    fn presets(&self) -> &'static [Preset] {
        &[]
    }
    /// The rules that the system follows, with their evidence, grouped by kind of node. A test
    /// demands a rule for every reply and statement of a server in a lesson.
    fn rules(&self) -> &'static [Rules] {
        &[]
    }
    /// The system's own kinds of events, which processes report as `Testimony::Own`.
    fn events(&self) -> &'static [EventSpec] {
        &[]
    }
    /// The judge's rules for the reports in those events.
    fn hearing(&self) -> Option<Hearing> {
        None
    }
    /// The system's own program words, which its library executes in [`LockClient::call`].
    fn words(&self) -> &'static [OwnWord] {
        &[]
    }
    /// How programs are cut into statements. The system names the function, so that a page loads
    /// the one for SQL and scripts only with a system that has them.
    fn cut(&self) -> Cut {
        one_per_line
    }
    /// The reason why servers with these settings cannot run one of those words.
    fn cannot_run(&self, _settings: &Settings, _op: &OwnOp) -> Option<&'static str> {
        None
    }
    /// The key that a line of a program takes as a lock, if the system has keys.
    fn key_taken_by<'l>(&self, _line: &'l str) -> Option<&'l str> {
        None
    }
    /// Whether a statement's script compares the value of a key.
    fn script_checks_owner(&self, _statement: &str) -> bool {
        false
    }

    /// Typical uses. The schema lists them, and the tests run, narrate and draw each one.
    fn examples(&self) -> &'static [Example] {
        &[]
    }
    /// Whether the first server keeps the scenario's `cells` ([`Settings::stored`]) in place of the
    /// node `resource`. Reads and writes then go through [`LockClient::access`].
    fn keeps_cells(&self, _settings: &Settings) -> bool {
        false
    }
    /// Whether the library renews a lock without a `renew` in the program.
    fn renews_itself(&self, _settings: &Settings) -> bool {
        false
    }
    /// The reason why the system has no shared locks, or `None` if it has them.
    fn exclusive(&self) -> Option<&'static str> {
        None
    }
    /// The reason why programs cannot use `enter`, `list`, `watch` and `await`, or `None` if they
    /// can.
    fn stepless(&self) -> Option<&'static str> {
        Some("this system has no such steps")
    }
    /// Whether the servers delete a lock at an administrator's [`AdminCommand::Evict`].
    fn deletes_locks(&self) -> bool {
        false
    }
    /// The reason why the servers can never execute this admin command, or `None` if they can.
    fn cannot(&self, _settings: &Settings, order: AdminCommand) -> Option<&'static str> {
        match order {
            AdminCommand::Lead { .. } => Some(AdminCommand::NO_REPLICA),
            AdminCommand::Evict(_) if self.deletes_locks() => None,
            AdminCommand::Terminate(_) | AdminCommand::Evict(_) => Some(AdminCommand::NOT_MODELLED),
        }
    }
    /// Creates the servers. The first server takes lane `first`, after all clients.
    fn servers(&self, settings: &Settings, locks: usize, first: ProcId) -> Vec<ServerSpec>;
    /// The servers that a resource can ask who holds a lock, in the order to try them.
    fn witnesses(&self, servers: &[ProcId]) -> Vec<ProcId> {
        servers.first().copied().into_iter().collect()
    }
    /// Creates the client library that talks to these servers.
    fn client(&self, settings: &Settings, servers: &[ProcId]) -> Box<dyn LockClient>;
}

/// One server of a system.
pub struct ServerSpec {
    /// The id in edits and assertions: `zk-a`.
    pub id: String,
    /// The label on its lane and in sentences: `ZooKeeper A`.
    pub label: String,
    /// The server's process.
    pub actor: Box<dyn Actor<Locks>>,
}

impl ServerSpec {
    /// A server with this id and label.
    pub fn new(id: &str, label: &str, actor: Box<dyn Actor<Locks>>) -> ServerSpec {
        ServerSpec { id: id.into(), label: label.into(), actor }
    }

    /// One of several servers. Its id and label end with a letter: `a` for index 0.
    pub fn lettered(
        id: &str,
        label: &str,
        index: usize,
        actor: Box<dyn Actor<Locks>>,
    ) -> ServerSpec {
        let letter = char::from(b'a' + (index % 26) as u8);
        let label = format!("{label} {}", letter.to_ascii_uppercase());
        ServerSpec { id: format!("{id}-{letter}"), label, actor }
    }
}

/// A small scenario: `client-a` and `client-b` run the same program, with one lock and a cell `x`.
#[derive(Clone, Copy, Debug)]
pub struct Example {
    /// The settings that differ from the defaults.
    pub settings: &'static [(&'static str, &'static str)],
    /// The lines of the program.
    pub program: &'static [&'static str],
    /// The faults.
    pub edits: &'static [&'static str],
}

impl Example {
    /// Each client increments the cell under the lock, and nothing goes wrong.
    pub const COUNTER: Example = Example {
        settings: &[],
        program: &["acquire", "read x", "work 3s", "write x = x + 1", "release"],
        edits: &[],
    };
}
