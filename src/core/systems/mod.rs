//! The simulated systems: lock services, their client libraries and the protected resource.
//!
//! A new system adds its own files and one line in [`Registry::standard`]. A system shows its state
//! as [`Fact`]s and reports events as [`Testimony`]. Both sets are closed, so the diagram,
//! inspector and judge need not know any system.

mod admin;
mod client;
pub mod consensus;
mod lease;
pub mod redis;
mod resource;
mod rules;
mod settings;
pub mod zookeeper;

use std::any::Any;
use std::fmt::Debug;
use std::rc::Rc;

pub use admin::AdminCommand;
pub use client::data_flow::link_origins;
pub use client::operations::{LockStep, Op, link_writes, parse_word};
pub use client::state::ClientState;
pub use client::{Client, LockClient, Requests};
pub use lease::Lease;
pub use resource::{Condition, Gateway, Resource, by_hand};
pub use rules::{Basis, RESOURCE_RULES, Rule, Rules, TranscriptSteps};
pub use settings::{COMMON, Preset, Setting, SettingKind, Settings, SettingsError};

use crate::judge::{CellId, LockId, Testimony, Token};
use crate::sim::{Actor, Domain, LineError, Micros, ProcId, Scanner, Set, instead};

/// The simulator's domain for distributed locks.
#[derive(Clone, Copy, Debug)]
pub struct Locks;

impl Domain for Locks {
    type Note = Testimony;
    type Body = Body;
    type Op = Op;
    type Fact = Fact;
    type Settings = Settings;
    type Commons = Commons;

    fn verb(op: &Op) -> &'static str {
        op.verb()
    }
}

/// The state of each system's omniscient observer. Used only for testimony.
#[derive(Clone, Default, Debug)]
pub struct Commons {
    /// The lock keys on each Redis server.
    polls: redis::RedisObserver,
    /// The queue of each lock in a ZooKeeper ensemble.
    queues: zookeeper::QueueObserver,
}

/// A message payload: name, request number, optional token and the system's own typed content.
#[derive(Clone, Debug)]
pub struct Body {
    /// The message's name in its protocol.
    pub name: &'static str,
    /// The number that a reply shares with its request.
    pub request: u64,
    /// The message's token, for display.
    pub token: Option<Token>,
    spell: Option<Spell>,
    content: Rc<dyn Content>,
}

/// Formats a message in full. `locks` are the lock names.
pub type Spell = fn(body: &Body, locks: &[String]) -> Option<String>;

/// Typed content of a message; every `'static` type is one.
pub trait Content: Any {}
impl<T: Any> Content for T {}

impl Debug for dyn Content {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str("Content")
    }
}

impl Body {
    /// A message with this content.
    pub fn new(name: &'static str, request: u64, content: impl Content) -> Body {
        Body { name, request, token: None, spell: None, content: Rc::new(content) }
    }

    /// The same message with a token to show.
    #[must_use]
    pub fn with_token(self, token: Option<Token>) -> Body {
        Body { token, ..self }
    }

    /// Attaches a formatter for the full text.
    #[must_use]
    pub fn spelled(self, spell: Spell) -> Body {
        Body { spell: Some(spell), ..self }
    }

    /// The full text, if the message has more to show than its name.
    pub fn in_full(&self, locks: &[String]) -> Option<String> {
        self.spell.and_then(|spell| spell(self, locks))
    }

    /// The content, if it is of this type.
    pub fn get<T: Content>(&self) -> Option<&T> {
        let content: &dyn Any = self.content.as_ref();
        content.downcast_ref()
    }
}

/// A resource's query to a lock service, or the reply. A service that supports the query replies
/// with the same request number. The reply is true only for the moment it is sent.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Inquiry {
    /// Does this token belong to a current holder of the lock?
    Holds(LockId, Token),
    /// Yes or no.
    Answer(bool),
    /// This server does not know. The resource must ask another server.
    Unknown,
}

/// A piece of a fact. The renderer resolves ids to names.
#[derive(Clone, PartialEq, Eq, Debug)]
#[allow(missing_docs, reason = "the names say it")]
pub enum Piece {
    Word(&'static str),
    Lock(LockId),
    Client(ProcId),
    Cell(CellId),
    Token(Token),
    Number(i64),
    /// The number of a change, see [`Traffic::change`].
    Change(u64),
    Span(Micros),
    Moment(Micros),
}

/// A displayable part of a system's state. The set is closed, so every picture can draw every
/// system.
#[derive(Clone, PartialEq, Debug)]
#[allow(missing_docs, reason = "each variant says what its fields are")]
pub enum Fact {
    /// A table row.
    Row { key: Vec<Piece>, value: Vec<Piece> },
    /// A number between 0 and a maximum.
    Gauge { label: &'static str, value: u64, most: u64 },
    /// A countdown in true time: the deadline and the whole duration. `until` is `None` while the
    /// clock is stopped.
    Ring { lock: LockId, until: Option<Micros>, span: Micros },
    /// An `m` of `n` vote. Each answer is yes, no or pending.
    Ticks { label: &'static str, answers: Vec<Option<bool>> },
    /// The waiting clients, in order.
    Queue { lock: LockId, waiting: Vec<ProcId> },
    /// `watcher` waits for a change from `of`. For a watch on a whole queue, `of` is the server
    /// that stores the queue.
    Watch { watcher: ProcId, of: ProcId },
    /// An entry in a lock's queue, with its number and its record's name. Holders come first.
    Seat { lock: LockId, client: ProcId, number: i64, name: Rc<str>, holds: bool },
    /// A session that expires unless the client is heard from. `which` numbers the client's
    /// sessions. `until` is the expiry, or `None` while the clock is stopped. `span` is the session
    /// timeout. `rounded` is the most that rounding adds to the expiry.
    Session { client: ProcId, which: u16, until: Option<Micros>, span: Micros, rounded: Micros },
    /// A clock that does not show true time, with the difference in microseconds.
    Clock { ahead_us: i64 },
}

/// Servers that grant a lock only together. Pictures show them side by side under one name.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Group {
    /// The group's name: `Redis masters`.
    pub name: &'static str,
    /// The common prefix of the servers' labels. The rest of a label identifies the server.
    pub each: &'static str,
}

/// The label for a lock that a server grants to nobody until some moment. That moment follows the
/// label.
pub const CLOSED: &str = "nobody’s until";

/// The key of the rows that show the state that survives a server's crash.
pub const ON_DISK: &str = "on disk";

/// The display format of a number.
#[derive(Clone, Copy, PartialEq, Eq, Default, Debug)]
pub enum NumberFormat {
    /// `4294967300`.
    #[default]
    Decimal,
    /// `0x200000000140001`.
    Hex,
    /// Two 32-bit halves, the leader's term and a counter within it: `1:4`.
    Pair,
}

/// Describes a system's messages for the diagram.
#[derive(Clone, Copy, Default, Debug)]
pub struct Traffic {
    /// The names of heartbeat messages. Pictures omit them for lack of room.
    pub beats: &'static [&'static str],
    /// The three messages of a consensus round: the leader's proposal, the followers'
    /// acknowledgement and the commit. All three carry the change number as their token.
    pub round: Option<[&'static str; 3]>,
    /// The system's name for the change number: `zxid`, `index`.
    pub change: &'static str,
    /// The display format of the change number.
    pub figures: NumberFormat,
    /// The system's name for one leader's tenure: `epoch`, `term`.
    pub term: &'static str,
}

/// The name for an unordered token, which can only be compared for equality.
pub const UNORDERED: &str = "random value";

/// A named lock service: its servers and its client library.
pub trait System: Sync {
    /// The name that scenarios use.
    fn name(&self) -> &'static str;
    /// One sentence for the schema.
    fn about(&self) -> &'static str;
    /// The system's name for its token: `generation`, `zxid`, `revision`.
    fn token_word(&self) -> &'static str;
    /// The token's name under these settings. Some settings change the kind of token.
    fn token_word_under(&self, _settings: &Settings) -> &'static str {
        self.token_word()
    }
    /// The display format of tokens under these settings.
    fn figures_under(&self, _settings: &Settings) -> NumberFormat {
        NumberFormat::Decimal
    }
    /// The system's own settings, in addition to [`COMMON`].
    fn settings(&self) -> &'static [Setting];
    /// Named bundles of settings.
    fn presets(&self) -> &'static [Preset] {
        &[]
    }
    /// The rules that the system follows, with their evidence, grouped by kind of node.
    fn rules(&self) -> &'static [Rules] {
        &[]
    }
    /// The group that the servers form, if any.
    fn group(&self) -> Option<Group> {
        None
    }
    /// Describes the system's messages for the diagram.
    fn traffic(&self) -> Traffic {
        Traffic::default()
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
    /// The reason why the servers can never execute this admin command, or `None` if they can.
    fn cannot(&self, _settings: &Settings, order: AdminCommand) -> Option<&'static str> {
        Some(match order {
            AdminCommand::Lead { .. } => "there is no replica that could take a server’s place",
            AdminCommand::Evict(_) => "its servers throw out nothing that they were told",
        })
    }
    /// Creates the servers as (id, label, actor). The first server takes lane `first`, after all
    /// clients.
    fn servers(
        &self,
        settings: &Settings,
        locks: usize,
        first: ProcId,
    ) -> Vec<(String, String, Box<dyn Actor<Locks>>)>;
    /// The servers that a resource can ask who holds a lock, in the order to try them.
    fn witnesses(&self, servers: &[ProcId]) -> Vec<ProcId> {
        servers.first().copied().into_iter().collect()
    }
    /// Creates the client library that talks to these servers.
    fn client(&self, settings: &Settings, servers: &[ProcId]) -> Box<dyn LockClient>;
}

/// The available systems.
#[derive(Clone)]
pub struct Registry {
    systems: Vec<&'static dyn System>,
}

impl Registry {
    /// All built-in systems.
    pub fn standard() -> Registry {
        Registry { systems: vec![&Lease, &redis::Redis, &redis::Redlock, &zookeeper::ZooKeeper] }
    }

    /// Adds a system.
    #[must_use]
    pub fn with(mut self, system: &'static dyn System) -> Registry {
        self.systems.push(system);
        self
    }

    /// The system with this name.
    pub fn find(&self, name: &str) -> Option<&'static dyn System> {
        self.systems.iter().copied().find(|s| s.name() == name)
    }

    /// All systems, in order.
    pub fn iter(&self) -> impl Iterator<Item = &'static dyn System> + '_ {
        self.systems.iter().copied()
    }
}

/// Names of a scenario that programs refer to.
#[derive(Clone, Default, Debug)]
pub struct Vocabulary {
    /// Locks, by [`LockId`].
    pub locks: Vec<String>,
    /// Cells, by [`CellId`].
    pub cells: Vec<String>,
    /// The lock that guards each cell.
    pub guards: Vec<LockId>,
    /// The lane of the resource that stores each cell.
    pub homes: Vec<ProcId>,
    /// The reason why the system has no shared locks, or `None` if it has them.
    pub exclusive: Option<&'static str>,
    /// The reason why programs cannot acquire locks step by step, or `None` if they can.
    pub stepless: Option<&'static str>,
    /// The gateway in front of all resources, if any.
    pub gateway: Option<ProcId>,
    /// Job names, collected while parsing programs.
    pub jobs: Vec<String>,
    /// Cells that programs access under a lock other than their guard. Collected while parsing
    /// programs.
    pub under: Set<(LockId, CellId)>,
}

impl Vocabulary {
    /// Parses a lock name.
    ///
    /// # Errors
    /// The name is unknown. The message suggests known names.
    pub fn lock(&self, s: &mut Scanner<'_>) -> Result<LockId, LineError> {
        lookup(s, &self.locks, "lock").map(|i| LockId(i as u16))
    }

    /// The cells that each lock covers: those it guards, and those a program accesses under it.
    pub fn locked(&self) -> Vec<(LockId, CellId)> {
        let guards = self.guards.iter().enumerate();
        let guards = guards.map(|(cell, lock)| (*lock, CellId(cell as u16)));
        guards.chain(self.under.iter().copied()).collect()
    }

    /// Parses a cell name.
    ///
    /// # Errors
    /// The name is unknown. The message suggests known names.
    pub fn cell(&self, s: &mut Scanner<'_>) -> Result<CellId, LineError> {
        lookup(s, &self.cells, "cell").map(|i| CellId(i as u16))
    }
}

fn lookup(s: &mut Scanner<'_>, names: &[String], what: &str) -> Result<usize, LineError> {
    let token = s.peek().ok_or_else(|| s.expected(&format!("the name of a {what}")))?;
    let place = names.iter().position(|n| n == token.text).ok_or_else(|| {
        let name = token.text;
        let known = match names {
            [] => format!(": the scenario has none; write `{what}s = {{ {name} = 0 }}` in it"),
            _ => instead(name, &format!("{what}s"), names.iter().map(String::as_str)),
        };
        s.wrong(token, format!("no {what} `{name}`{known}"))
    })?;
    s.take(what)?;
    Ok(place)
}
