//! The common event kinds, and accessors for an event's client, lock, grant, token and
//! weight.

use super::fault_table::FAULTS;
pub use crate::judge::Weight;
use crate::judge::{EventSpec, Grant, LockId, Testimony, Token};
use crate::sim::{Event, EventId, ProcId, Record, What};
use crate::systems::Locks;

/// The built-in kinds with one sentence each, in the order of the documentation.
const KINDS: &[(&str, &str)] = &[
    ("start", "A process starts."),
    ("acquire", "A client asks for a lock."),
    ("renew", "A client asks for more time."),
    ("release", "A client sends its release."),
    ("fetch-token", "A client fetches a token for a grant that it already has."),
    ("ask-holder", "A client asks who holds a lock, before it ends whatever lease there is."),
    ("enter", "A client that has asked for a lock asks for a place in its queue."),
    ("list", "A client asks who stands in the queue of a lock."),
    (
        "watch",
        "A client asks to be told when what stands before it in the queue is gone, or when anything changes there.",
    ),
    ("find", "A client looks whether it has a place in the queue after all."),
    ("session", "A client's library tells how its session with the service is."),
    ("read", "A client sends a read."),
    ("write", "A client sends a write."),
    ("claim", "A client sends a claim: the resource is to know its token before anything else."),
    ("send", "A process answers."),
    (
        "copy",
        "A copy of a message leaves on a connection of its own; its sender knows nothing of it.",
    ),
    ("deliver", "A message arrives."),
    ("lose", "A message is lost."),
    ("hold", "A cut holds a message until the link heals."),
    (
        "reset",
        "A process's connection to a peer is gone: the peer died or restarted. A process that stands \
         still learns of it when it goes on.",
    ),
    ("grant", "The service grants a lock: a truth and a promise begin."),
    ("mint", "A grant gets its token."),
    ("extend", "The service accepts a renewal."),
    (
        "shift",
        "The service's clock changed: a truth, or what one of several servers has, will now end at \
         another moment, or, while that clock stands still, at none.",
    ),
    ("refuse", "The service says no."),
    ("queue", "The service puts a client in its queue."),
    ("wake-up", "A service tells one who waits that something has changed."),
    ("expire", "A truth ends by time."),
    ("free", "A truth ends by its holder's release."),
    ("remove", "A truth is ended by somebody else's request."),
    ("forget", "The service loses a truth."),
    ("stand", "A server leads, follows or looks for a leader from now on."),
    ("decide", "A majority of the servers has logged a change: it is decided."),
    ("line", "The queue of a lock is another one than before."),
    ("watched", "A server will tell a client when another one's place in a queue is gone."),
    ("lapse", "A server has heard nothing of a client's session for too long."),
    ("lead", "A server takes the place of another one: what it says counts from now on."),
    ("evict", "A server throws out what it knew of a lock."),
    (
        "keep",
        "One of several servers, none of which grants alone, has the lock as another's than before, or \
         as nobody's, or for longer.",
    ),
    ("decline", "Such a server says no to a client."),
    ("count", "A client counts what such servers answered, and decides."),
    ("answer", "A client's request to the service is over."),
    ("believe", "A client consumes a grant: its belief begins."),
    ("doubt", "A client's belief ends."),
    ("check", "A client looks at its own deadline."),
    ("begin", "A section begins."),
    ("job", "A section's work gets a name."),
    ("close", "A section ends."),
    ("serve", "The resource answers a read."),
    ("learn", "A client consumes what it read."),
    ("mark", "The resource takes a claim, or a gateway does: no cell changes."),
    ("admit", "A write passes the check of a resource or gateway, and is not applied yet."),
    ("forward", "A gateway passes an operation on to its resource."),
    ("void", "A write that had come is forgotten before it was applied: whoever had it died."),
    ("inquire", "The resource asks the lock service whether a token is the holder's."),
    ("accept", "The resource accepts a write."),
    ("reject", "The resource refuses an operation, or its gateway does."),
    (
        "hand",
        "What somebody does by hand reaches its node: a token, nothing else, at a resource; an order at \
         a server.",
    ),
    ("pass", "The resource lets a token pass that was sent by hand."),
    ("block", "The resource rejects a token that was sent by hand."),
    ("told", "A client consumes the answer to a write or a claim, or gives up waiting."),
    ("work", "A task uses the processor."),
    ("sleep", "A task waits for a timer."),
    ("handle", "A notice starts a handler."),
    (
        "end",
        "A task ends by itself or is stopped by another. With the main one the whole program is over, \
         and nothing more is said of its other tasks; where it stops because the lock is gone, it is \
         over with its last handler.",
    ),
    ("pause", "A process stops; its clocks run on."),
    ("suspend", "A process's host sleeps: its monotonic clock stands still."),
    ("freeze", "A process's machine stops: all its clocks stand still."),
    ("resume", "A stopped process goes on."),
    ("wake", "Clocks that stood still run again, while their process is still stopped otherwise."),
    ("pause-task", "One task of a process stops; the others go on."),
    ("resume-task", "A task that was paused goes on."),
    ("crash", "A process dies."),
    ("restart", "A dead process starts again."),
    ("cut", "A way between two nodes is cut."),
    ("heal", "A way between two nodes is whole again."),
    ("clock", "A clock is stepped or changes its rate."),
    ("set", "A setting changes."),
    (
        "limit",
        "A program ran on without ever waiting, or the run has as many events as it may: it ends.",
    ),
];

/// The kinds that all systems share, with one sentence each: the built-in ones, then the generic
/// events of faults.
pub fn common_kinds() -> Vec<(&'static str, &'static str)> {
    let mut kinds = KINDS.to_vec();
    for fault in FAULTS {
        if fault.event.is_some() && kinds.iter().all(|kind| kind.0 != fault.word) {
            kinds.push((fault.word, fault.docs.first().map_or("", |(_, _, about)| about)));
        }
    }
    kinds
}

/// The kinds that a run can have: the common ones, then the system's own.
pub fn kinds(own: &'static [EventSpec]) -> impl Iterator<Item = &'static str> + Clone {
    common_kinds().into_iter().map(|kind| kind.0).chain(own.iter().map(|spec| spec.kind))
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
    if let Some(message) = event.message() {
        return record.message(message).body.token;
    }
    let note = event.note()?;
    note.token().or_else(|| token_of(record, note.earlier_grant()?))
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
pub(super) fn source<'r>(record: &'r Record<Locks>, note: &'r Testimony) -> &'r Testimony {
    match note {
        Testimony::Learn(served) => note_at(record, *served).unwrap_or(note),
        _ => note,
    }
}

fn note_at(record: &Record<Locks>, id: EventId) -> Option<&Testimony> {
    record.events.get(id.0 as usize)?.note()
}
