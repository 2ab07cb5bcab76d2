//! The parts of a scene.

use std::rc::Rc;

use lockscope_core::judge::{CellId, LockId, Token};
use lockscope_core::sim::{Clock, Halt, Insides, LibraryTimer, Micros, MsgId, ProcId, Timer};
use lockscope_core::systems::TableRow;
use lockscope_diagram::Role;
use lockscope_narrate::account::{Attempt, Belief};

use crate::partition::Sides;
use crate::waiting_cost::Load;

/// What stands in place of the state of a server that is down.
pub const DOWN: &str = "down";

/// How things stand at one event.
#[derive(Default, Debug)]
pub struct Scene {
    /// Every place that is no client: lock servers, gateway and storage.
    pub servers: Vec<Server>,
    /// The clients, in the order of their ids.
    pub clients: Vec<Client>,
    /// The messages on a wire, oldest first.
    pub flights: Vec<Flight>,
    /// The cut wires, each with its upper end first.
    pub cuts: Vec<(ProcId, ProcId)>,
    /// Some link is cut, perhaps one that has no wire.
    pub has_cuts: bool,
    /// Who is cut off.
    pub sides: Sides,
    /// What waiting has cost so far, where many clients wait: `10 notifications`.
    pub cost: Option<String>,
    /// The chart of refused requests, in a run with many clients.
    pub load: Option<Load>,
    /// The steps of the lesson's saga.
    pub saga: Vec<SagaLink>,
}

/// One step of a saga, and how far it has got.
#[derive(Debug)]
pub struct SagaLink {
    /// What the step does.
    pub name: String,
    /// What its compensation does, if the program has one.
    pub undo: Option<String>,
    /// How often it has taken effect.
    pub done: u32,
    /// How often it was compensated.
    pub undone: u32,
    /// Its last write was rejected.
    pub is_rejected: bool,
}

/// The faults that a node suffers from.
#[derive(Default, Debug)]
pub struct Condition {
    /// The node has crashed.
    pub is_down: bool,
    /// The node is down because it was shut down.
    pub is_shut_down: bool,
    /// All its links are cut.
    pub is_isolated: bool,
    /// The short names of the nodes that a server cannot reach, where its wires do not make that plain.
    pub apart: Vec<String>,
    /// How the node is stopped, and since when.
    pub halt: Option<(Halt, Micros)>,
    /// The name of a task that is paused alone.
    pub paused_task: Option<String>,
    /// The clock that is wrong, unless the node ignores it. `None` while the node is down.
    pub clock: Option<Clock>,
    /// Which clock that is, if the node uses a right one while another is wrong: `monotonic`.
    pub clock_name: Option<&'static str>,
    /// Other faults in a few words, such as a wrong clock.
    pub notes: Vec<String>,
    /// A client's fault that has ended, and still explains what it does: `was paused 12 s`.
    pub past: Option<String>,
}

/// A few words on something that has just happened.
#[derive(Clone, Debug)]
pub struct News {
    /// The words.
    pub text: String,
    /// The time after which they are gone.
    pub until: Micros,
}

/// A server, or the servers that agree on one log. It has only the parts that its facts name.
#[derive(Default, Debug)]
pub struct Server {
    /// The place.
    pub node: ProcId,
    /// The name.
    pub name: String,
    /// The faults of a single server.
    pub condition: Condition,
    /// No server of this place runs, so nobody knows what it keeps.
    pub is_out_of_reach: bool,
    /// The restart delay, during which it answers nobody.
    pub silence: Option<Timer>,
    /// The servers of a group.
    pub members: Vec<Member>,
    /// The part that it plays beside other servers: `primary`.
    pub role: Option<String>,
    /// What has just happened here.
    pub news: Option<News>,
    /// A card for each holder, and for each free lock.
    pub keys: Vec<Key>,
    /// The queue of each lock, where clients take numbers.
    pub queues: Vec<(LockId, Vec<Entry>)>,
    /// The partitions of a log.
    pub partitions: Vec<Partition>,
    /// Its sessions, the notes on its rows, and its primary.
    pub insides: Insides,
    /// How its copy of that primary is doing.
    pub replication: Option<Replication>,
    /// The values of its cells.
    pub values: Vec<Value>,
    /// The senders of the emails so far, oldest first, if it is an inbox.
    pub inbox: Option<Vec<ProcId>>,
    /// Its tables.
    pub tables: Vec<Table>,
    /// What it checks before a write, and whether that is anything at all.
    pub check: Option<(String, bool)>,
    /// Harm that no wrong value shows: `job “receipt” never done`.
    pub harm: Option<String>,
    /// The name and state of the lesson's rule, if it is shown on this server.
    pub rule: Option<(String, RuleState)>,
    /// That harm needs a repair. Work that was only repeated does not.
    pub is_damaged: bool,
    /// The last writes, oldest first.
    pub writes: Vec<Write>,
}

/// The state of a lesson's named rule at one moment.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum RuleState {
    /// The rule applies to the end of the run, and has not been checked yet.
    Pending,
    /// Nothing has broken it.
    Holds,
    /// The judge has found it broken.
    Broken,
}

/// The state of the wire from a primary to its replica.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Replication {
    /// Nothing is wrong with it.
    Connected,
    /// A partition has cut it.
    Cut,
    /// The primary is down.
    Stopped,
}

/// One of the servers that agree on one log.
#[derive(Debug)]
pub struct Member {
    /// The server.
    pub node: ProcId,
    /// It is the leader.
    pub leads: bool,
    /// It is running, but cannot reach enough running servers for a quorum.
    pub lacks_quorum: bool,
    /// Its faults.
    pub condition: Condition,
}

/// A server's record of a lock.
#[derive(Debug)]
pub struct Key {
    /// The lock.
    pub lock: LockId,
    /// The client that the server names. `None` for a free lock, and for a replica's copy.
    pub holder: Option<ProcId>,
    /// The client truly holds the lock. One of several independent servers does not decide that.
    pub holds: bool,
    /// The holder's token.
    pub token: Option<Token>,
    /// What stands in place of a holder: `free`.
    pub vacancy: &'static str,
    /// The time until it expires, or until a closed lock opens.
    pub timer: Option<Timer>,
    /// The hold count of a re-entrant lock.
    pub hold_count: Option<i64>,
    /// The version of the record.
    pub version: Option<i64>,
    /// When its holder last wrote a record that the clients time themselves.
    pub renewed: Option<Micros>,
    /// The clients that wait for it at the server, in order.
    pub waiting: Vec<ProcId>,
    /// The holder whose record has just expired, and the time after which that is forgotten.
    pub expired: Option<(ProcId, Micros)>,
}

impl Key {
    /// Whether it has expired by now. A Redis node reports that only at its next sweep.
    pub fn has_run_out(&self, now: Micros) -> bool {
        let until = self.timer.and_then(|timer| timer.until);
        self.holder.is_some() && until.is_some_and(|until| until <= now)
    }
}

/// An entry of a queue.
#[derive(Default, Debug)]
pub struct Entry {
    /// The owner.
    pub client: ProcId,
    /// The number that orders the queue.
    pub number: i64,
    /// The name of its record.
    pub name: Rc<str>,
    /// The short form of that name: `lock-7`.
    pub label: String,
    /// The entry holds the lock.
    pub holds: bool,
    /// Its client has restarted or begun another session since, so nobody keeps it alive.
    pub is_old: bool,
    /// The token that came with the lock.
    pub token: Option<Token>,
    /// The session or lease that keeps the entry alive.
    pub timer: Option<Timer>,
    /// The owner of the entry that this one watches, or the server for the whole queue.
    pub watches: Option<ProcId>,
    /// The owner of the entry that this one has watched last, even if that watch has fired.
    pub watched: Option<ProcId>,
    /// Why the entry has just gone.
    pub gone: Option<News>,
}

/// The messages of a partition around its committed offset.
#[derive(Debug)]
pub struct Partition {
    /// The partition.
    pub lock: LockId,
    /// The offset of the first message.
    pub first: usize,
    /// The messages.
    pub messages: Vec<i64>,
    /// The committed offset.
    pub committed: usize,
}

/// The value of a cell.
#[derive(Debug)]
pub struct Value {
    /// The cell.
    pub cell: CellId,
    /// What it holds.
    pub value: i64,
    /// Its version, where writes name one: `version 1`.
    pub version: Option<String>,
    /// What it would hold without the harm so far, if that differs.
    pub expected: Option<i64>,
    /// A value that is written and not yet committed, with its writer.
    pub uncommitted: Option<(ProcId, i64)>,
    /// The values that clients see in their snapshots.
    pub snapshots: Vec<(ProcId, i64)>,
    /// The client whose transaction has locked its row.
    pub locked_by: Option<ProcId>,
}

/// A table of a database.
#[derive(Debug)]
pub struct Table {
    /// The name.
    pub name: Rc<str>,
    /// The names of the columns.
    pub columns: Vec<Rc<str>>,
    /// The newest rows.
    pub rows: Vec<TableRow>,
    /// The number of rows before them.
    pub earlier: usize,
}

/// A write that has reached the storage, or another request that it has checked.
#[derive(Debug)]
pub struct Write {
    /// The client, unless the request came by hand.
    pub client: Option<ProcId>,
    /// What has become of it, such as `rejected: no token`. It may be empty.
    pub fate: String,
    /// `A wrote 100 + 10`.
    pub text: String,
    /// `Hold` if it was accepted, `Stale` or `Danger` if it should not have been, `Fenced` if it was rejected.
    pub role: Role,
    /// Its token, if the storage has compared it.
    pub token: Option<Token>,
    /// The version that it named, if that is why it was rejected.
    pub version: Option<String>,
    /// A later write has erased it.
    pub is_erased: bool,
}

/// A client.
#[derive(Debug)]
pub struct Client {
    /// The node.
    pub node: ProcId,
    /// The short name: `A`.
    pub name: String,
    /// Its faults.
    pub condition: Condition,
    /// What it thinks.
    pub belief: Belief,
    /// The lock that it thinks it holds, if that is exactly one.
    pub lock: Option<LockId>,
    /// How its program has ended, if it has: `done`, `idle`, or why its write is missing.
    pub last_words: &'static str,
    /// The token that it sends.
    pub token: Option<Token>,
    /// The version that it has read, where writes name one.
    pub version: Option<String>,
    /// The result of a statement that it is acting on: `saw seats = 1`.
    pub result: Option<String>,
    /// Its current step, with the values that it has read.
    pub step: Option<String>,
    /// The written line of its main program that it is in. A client that is down is in none.
    pub line: Option<usize>,
    /// What it does and for how long, if that step is work or sleep.
    pub timed_step: Option<(&'static str, Micros)>,
    /// The index of its step in the lock's algorithm.
    pub algorithm_step: Option<usize>,
    /// The author's name for its current step.
    pub named_step: Option<String>,
    /// For each task that runs, the index of its current named step.
    pub named_places: Vec<Option<usize>>,
    /// The timers of its library.
    pub timers: Vec<LibraryTimer>,
    /// The current step of each further task that runs, with its name.
    pub tasks: Vec<String>,
    /// The answers of independent servers to its last request.
    pub votes: Vec<Option<bool>>,
    /// What became of the attempt that got these answers.
    pub attempt: Attempt,
    /// The deadline that it has computed for itself.
    pub deadline: Option<Micros>,
    /// The TTL, the time spent and the drift, which have given that deadline.
    pub validity: Option<[Micros; 3]>,
    /// It has released its last lock, and not asked again.
    pub has_released: bool,
    /// When and how it has lost the lock that it still thinks it has.
    pub loss: Option<(Micros, &'static str)>,
    /// The value that it has read from the only cell, until it sends its write.
    pub value_read: Option<i64>,
    /// The lock service has notified it since the queue last lost an entry.
    pub is_woken: bool,
}

/// A message on a wire.
#[derive(Debug)]
pub struct Flight {
    /// The message.
    pub id: MsgId,
    /// The wire, upper end first.
    pub wire: (ProcId, ProcId),
    /// It travels to the lower end.
    pub is_down: bool,
    /// The label. It is empty for routine traffic.
    pub label: String,
    /// The token that rides on it.
    pub token: Option<Token>,
    /// The version or the key that rides on it.
    pub rider: Option<String>,
    /// Its colour.
    pub role: Role,
    /// The time of sending.
    pub sent: Micros,
    /// The time of arrival, if it ever arrives.
    pub arrives: Option<Micros>,
    /// It was lost as it left.
    pub is_lost: bool,
    /// How long an edit holds it back, which it does half way.
    pub delay: Option<Micros>,
}
