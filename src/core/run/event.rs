//! The common event kinds, and accessors for an event's client, lock, grant, token and
//! weight.

use super::fault_table::FAULTS;
pub use crate::judge::Weight;
use crate::judge::{Ask, EventMeaning, EventSpec, Grant, LockId, Testimony, Token, TruthEnd};
use crate::sim::{Event, EventId, ProcId, Record, What};
use crate::systems::Locks;

/// The built-in kinds with one sentence each, in the order of the documentation.
const KINDS: &[(&str, &str)] = &[
    ("start", "A process starts."),
    ("acquire", "A client asks for a lock."),
    ("renew", "A client asks to renew its lease."),
    ("release", "A client sends its release."),
    ("fetch-token", "A client fetches a token for a grant that it already has."),
    ("ask-holder", "A client asks who holds a lock, for example before an unconditional release."),
    ("enter", "A ZooKeeper client sends an `acquire` that had to wait for its connection."),
    ("list", "A client lists the queue of a lock."),
    ("watch", "A client sets a watch on the entry ahead of it, or on the whole queue."),
    ("find", "A client checks whether it has an entry in the queue."),
    ("session", "A client's library reports the state of its session."),
    ("read", "A client sends a read."),
    ("write", "A client sends a write."),
    (
        "claim",
        "A client sends a claim, so that the resource knows its token before any read or write.",
    ),
    ("send", "A process sends any other message, such as a reply."),
    (
        "copy",
        "The network duplicates a message on a separate connection, without the sender's \
         knowledge.",
    ),
    ("deliver", "A message arrives."),
    ("lose", "A message is lost."),
    ("hold", "A cut link holds a message until the link is reconnected."),
    (
        "reset",
        "A process loses a connection because its peer crashed or restarted. A paused process \
         notices when it wakes up.",
    ),
    ("grant", "The lock service grants a lock, or a client declares or assumes one."),
    ("mint", "A grant gets a token, or a new one."),
    ("extend", "The lock service accepts a renewal."),
    (
        "shift",
        "A lease of the lease service or a Redis key now expires at another time, because a \
         server's clock has changed or other Redlock nodes make up the quorum. Nothing expires \
         while the clock is frozen.",
    ),
    ("refuse", "The lock service or the client's library refuses a request."),
    ("queue", "The lock service adds a client to its queue."),
    ("wake-up", "The lock service notifies a waiting client of a change."),
    ("expire", "A lock expires."),
    (
        "free",
        "The lock service frees a lock at its release, or as its transaction or session is closed.",
    ),
    ("remove", "The lock service frees a lock at the request of a client that does not hold it."),
    ("forget", "The lock service loses a lock, also through `evict`, or never granted it."),
    ("stand", "A server becomes the leader, becomes a follower or starts to look for a leader."),
    ("decide", "A change is committed because a majority of the servers has logged it."),
    ("line", "The queue of a lock changes."),
    ("watched", "A server registers a client's watch on a queue or one of its entries."),
    ("lapse", "A session times out because the server has not heard from its client."),
    ("lead", "A server takes over from another server in a failover."),
    ("evict", "A server evicts a lock, or deletes it for an administrator."),
    (
        "keep",
        "One of several independent servers sets, extends, deletes or loses its key for a lock.",
    ),
    ("decline", "One of several independent servers refuses a client's request."),
    (
        "count",
        "A client counts the replies of the independent servers and decides whether it \
        holds the lock.",
    ),
    ("answer", "A client's call to the lock service finishes, after any retries."),
    ("believe", "A client starts to think it holds the lock, at its grant or `locked` line."),
    (
        "doubt",
        "A client stops thinking it holds the lock, ignores a refused renewal or gives up \
         waiting.",
    ),
    ("check", "A client checks its own deadline."),
    ("begin", "A critical section begins."),
    ("job", "A client names the job of its critical section."),
    ("close", "A critical section ends."),
    ("serve", "The resource answers a read."),
    ("learn", "A client receives the result of a read."),
    ("mark", "The resource or its gateway accepts a claim. No cell changes."),
    ("admit", "A write passes the check of a resource or gateway, but is not applied yet."),
    ("forward", "A gateway forwards an operation to its resource."),
    ("void", "A write is never applied, because of a crash or a rollback."),
    (
        "inquire",
        "The resource asks the lock service whether a token belongs to the current holder.",
    ),
    ("accept", "The resource accepts a write."),
    ("reject", "The resource or its gateway rejects an operation."),
    ("hand", "A manual action arrives: a token at a resource, or a command at a server."),
    ("pass", "The resource accepts a token that was sent by hand."),
    ("block", "The resource rejects a token that was sent by hand."),
    ("told", "A client's write or claim returns, or its read fails."),
    ("work", "A task uses the processor."),
    ("sleep", "A task waits for a timer."),
    ("handle", "A notification starts a handler, or `spawn` starts a task."),
    (
        "end",
        "A task finishes, or another task stops it. When the main task ends, the whole program \
         ends without further events for its other tasks. A program that stops because it lost \
         the lock ends with its last handler.",
    ),
    ("pause", "A process is paused while its clocks keep running."),
    ("suspend", "A process's host is suspended, so its monotonic clock stops."),
    ("freeze", "A process's machine is frozen, so all its clocks stop."),
    ("resume", "A paused, suspended or frozen process wakes up."),
    ("wake", "A process's clocks run again, but another fault keeps the process paused."),
    ("pause-task", "One task of a process is paused while the other tasks keep running."),
    ("resume-task", "A paused task wakes up."),
    ("crash", "A process crashes or shuts down."),
    ("restart", "A process restarts."),
    ("cut", "A link between two nodes is cut."),
    ("heal", "A link between two nodes is reconnected."),
    ("clock", "A clock jumps or changes its rate."),
    ("set", "A setting changes."),
    (
        "limit",
        "The run ends because a program never waits or has an arithmetic error, or at a limit on \
         its events, instructions, stored data or scans.",
    ),
];

/// The kinds that all systems share, with one sentence each: the built-in ones, then the generic
/// events of faults.
pub fn common_kinds() -> Vec<(&'static str, &'static str)> {
    let of_faults = kinds(&[])
        .skip(KINDS.len())
        .filter_map(|kind| FAULTS.iter().find(|fault| fault.word == kind));
    let of_faults = of_faults.map(|fault| (fault.word, fault.docs.first().map_or("", |doc| doc.2)));
    KINDS.iter().copied().chain(of_faults).collect()
}

/// The kinds that a run can have: the common ones, then the system's own.
pub fn kinds(own: &'static [EventSpec]) -> impl Iterator<Item = &'static str> + Clone {
    // A constant leaves the sentences of `KINDS` out of the browser's download.
    const BUILT_IN: [&str; KINDS.len()] = {
        let (mut names, mut index) = ([""; KINDS.len()], 0);
        while index < names.len() {
            names[index] = KINDS[index].0;
            index += 1;
        }
        names
    };
    let mut common = BUILT_IN.to_vec();
    for fault in FAULTS.iter().filter(|fault| fault.event.is_some()) {
        if !common.contains(&fault.word) {
            common.push(fault.word);
        }
    }
    common.into_iter().chain(own.iter().map(|spec| spec.kind))
}

/// The kind of an event.
pub fn kind(event: &Event<Testimony>) -> &'static str {
    if let Some(note) = event.note() {
        return note.kind();
    }
    match event.what {
        What::Start => "start",
        What::Send(..) | What::Note(_) => "send",
        What::Deliver(_) => "deliver",
        What::Copy(..) => "copy",
        What::Lose(_) => "lose",
        What::Hold(_) => "hold",
        What::Reset(_) => "reset",
        What::Work(_) => "work",
        What::Sleep(_) => "sleep",
        What::Handle(_) => "handle",
        What::End(_) => "end",
        What::Halt(how, _) => how.word(),
        What::Resume => "resume",
        What::Wake => "wake",
        What::PauseTask(..) => "pause-task",
        What::ResumeTask(_) => "resume-task",
        What::Crash(_) => "crash",
        What::Restart => "restart",
        What::Cut(_) => "cut",
        What::Heal(_) => "heal",
        What::Fault(word, _) => word,
        What::ClockRate(_) => "clock",
        What::Set(_) => "set",
        What::Outside(_) => "hand",
        What::Limit(_) => "limit",
    }
}

/// The client that an event at another node refers to.
pub fn client(record: &Record<Locks>, event: &Event<Testimony>) -> Option<ProcId> {
    match event.note()? {
        // The client itself makes this statement.
        Testimony::Believe(..) => None,
        note => note.client().or_else(|| grantee(record, note.earlier_grant()?)),
    }
}

/// Whether an event refers to `node` as its client, or loses or holds one of that node's messages.
pub fn concerns(record: &Record<Locks>, event: &Event<Testimony>, node: ProcId) -> bool {
    match event.what {
        What::Lose(msg) | What::Hold(msg) => {
            let message = record.message(msg);
            message.from == node || message.to == node
        }
        _ => client(record, event) == Some(node),
    }
}

/// The client that received a grant.
pub fn grantee(record: &Record<Locks>, grant: Grant) -> Option<ProcId> {
    match note_at(record, grant.0)? {
        Testimony::Grant { client, .. } => Some(*client),
        _ => None,
    }
}

/// The grant that an event is about.
pub fn grant(id: EventId, event: &Event<Testimony>) -> Option<Grant> {
    match event.note()? {
        Testimony::Grant { .. } => Some(Grant(id)),
        note => note.earlier_grant().or_else(|| note.operation()?.grant),
    }
}

/// The token of an event's message, grant or operation.
pub fn token(record: &Record<Locks>, event: &Event<Testimony>) -> Option<Token> {
    token_with(record, event, &|grant| token_of(record, grant))
}

pub(super) fn token_with(
    record: &Record<Locks>,
    event: &Event<Testimony>,
    of_grant: &dyn Fn(Grant) -> Option<Token>,
) -> Option<Token> {
    if let Some(message) = event.message() {
        return record.message(message).body.token;
    }
    let note = event.note()?;
    note.token().or_else(|| of_grant(note.earlier_grant()?))
}

/// A grant's token, issued with the grant or later.
pub fn token_of(record: &Record<Locks>, grant: Grant) -> Option<Token> {
    match note_at(record, grant.0)? {
        Testimony::Grant { token: Some(token), .. } => Some(*token),
        _ => record.events.iter().find_map(|e| match e.note() {
            Some(Testimony::Mint(of, token)) if *of == grant => Some(*token),
            _ => None,
        }),
    }
}

/// The lock that an event is about.
pub fn lock(record: &Record<Locks>, id: EventId, event: &Event<Testimony>) -> Option<LockId> {
    event.note()?.lock().or_else(|| note_at(record, grant(id, event)?.0)?.lock())
}

/// The importance of an event.
pub fn weight(event: &Event<Testimony>) -> Weight {
    match event.note() {
        Some(note) => note.weight(),
        None => match event.what {
            What::Crash(_) | What::Halt(..) | What::Resume => Weight::Decision,
            What::Deliver(_) | What::Outside(_) | What::Send(..) | What::Start | What::End(_) => {
                Weight::Detail
            }
            _ => Weight::Step,
        },
    }
}

/// The value that an event reads, writes or computes.
pub fn value(record: &Record<Locks>, event: &Event<Testimony>) -> Option<i64> {
    source(record, event.note()?).value()
}

/// The statement that has the content: for a consumed read, the resource's answer.
pub fn source<'r>(record: &'r Record<Locks>, note: &'r Testimony) -> &'r Testimony {
    match note {
        Testimony::Learn(served) => note_at(record, *served).unwrap_or(note),
        _ => note,
    }
}

fn note_at(record: &Record<Locks>, id: EventId) -> Option<&Testimony> {
    record.events.get(id.0 as usize)?.note()
}

/// The first event that hands out the same work again. From there on, two writes may stand for one
/// update, so their amounts cannot be added up.
pub fn first_redelivery(events: &[Event<Testimony>]) -> Option<EventId> {
    let mut meanings = events.iter().map(|event| event.note()?.meaning());
    let index = meanings.position(|meaning| meaning == Some(EventMeaning::Redelivery))?;
    Some(EventId(index as u32))
}

/// Whether an event is a line `locked` for a lock in a table. No server has made that grant.
pub fn is_declared(event: &Event<Testimony>) -> bool {
    matches!(event.note(), Some(Testimony::Grant { client, term: None, .. }) if *client == event.node)
}

/// What a client wanted with the request that has led to a server's event.
pub fn ask_behind(record: &Record<Locks>, id: EventId) -> Option<Ask> {
    let cause = |id: &EventId| record.event(*id).causes.iter().next();
    std::iter::successors(Some(id), cause).find_map(|id| match record.event(id).note()? {
        Testimony::Ask { ask, .. } => Some(*ask),
        _ => None,
    })
}

/// Whether event `id` ends a grant because a request overwrote the lock's key with a new value.
pub fn is_overwrite(record: &Record<Locks>, id: EventId) -> bool {
    let Some(free) = record.events.get(id.0 as usize) else { return false };
    // The note of a neighbouring event, if it happened on the same node at the same time.
    let beside = |index: u32| {
        let event = record.events.get(index as usize)?;
        event.note().filter(|_| (event.node, event.at) == (free.node, free.at))
    };
    let Some(Testimony::Free(_, why @ (TruthEnd::Removed(_) | TruthEnd::Released))) = free.note()
    else {
        return false;
    };
    match (beside(id.0.wrapping_sub(1)), beside(id.0 + 1)) {
        // With a quorum lock, overwriting one server's key can end a grant without a new grant
        // following.
        (Some(Testimony::Keep { of: Some(_), ended: Some(_), .. }), _) => true,
        (_, Some(&Testimony::Grant { client, woken: false, asked, .. })) => {
            *why == TruthEnd::Removed(client) || *why == TruthEnd::Released && !asked
        }
        _ => false,
    }
}
