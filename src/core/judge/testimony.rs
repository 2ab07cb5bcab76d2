//! Testimony: the closed, protocol-independent set of statements that systems report to the judge.
//!
//! Some statements exist for pictures and sentences, and never change who holds a lock:
//!
//! | pattern | testimony |
//! |---|---|
//! | a quorum of independent servers | `Keep`, `Decline`, `Count` |
//! | consensus | `Stand`, `Decide`, `Lapse` |
//! | a queue that clients manage | `Line`, `Watched`, `Wake` |
//!
//! The judge's metrics use `Wake` for wake-ups, and `Count` for failed attempts.
//! A system's own events for rows and messages carry a `Report`. The system names the judge's rules for
//! those in `System::hearing`, so only its lessons download them.

use std::rc::Rc;

use super::ids::{CellId, Grant, LockId, Section, Targets, Token};
use super::own_event::{EventMeaning, OwnEvent};
use super::terms::{
    Ask, Ballot, BeliefEnd, Mode, Operation, Reason, Rejection, Seat, SectionEnd, ServerRole,
    SessionState, TruthEnd, Weight, Write,
};
use super::work::Subject;
use crate::sim::{EventId, Local, Micros, MsgId, Outcome, ProcId};

/// A statement to the judge. The event that carries it supplies the time and the node.
#[derive(Clone, PartialEq, Debug)]
pub enum Testimony {
    /// A service grants a lock: a truth and a promise begin. `term` is the duration, if the grant
    /// has one. `expires` is the expiry time if the service's clock does not change. `asked` is
    /// false if no acquire instruction caused the grant. `woken` means that the service woke a
    /// waiter for it.
    #[allow(missing_docs, reason = "said above")]
    Grant {
        lock: LockId,
        client: ProcId,
        mode: Mode,
        token: Option<Token>,
        term: Option<Micros>,
        expires: Option<Micros>,
        asked: bool,
        woken: bool,
    },
    /// A grant that was made without a token gets one.
    Mint(Grant, Token),
    /// A service accepts a renewal. The fields are the grant, its new duration from now, its expiry
    /// time and the requester. The expiry time assumes that the service's clock does not change.
    /// The requester need not be the holder.
    Extend(Grant, Option<Micros>, Option<Micros>, ProcId),
    /// A change of the service's clock gives the truth a new expiry time. `None` while the clock is
    /// stopped.
    Expires(Grant, Option<Micros>),
    /// A service refuses a request, or the client library refuses it without sending anything.
    Refuse(LockId, ProcId, Ask, Reason),
    /// A service puts a client in its queue.
    Queue(LockId, ProcId, Reason),
    /// A service notifies a waiter of a change. The waiter wakes and checks whether it is next.
    Wake(LockId, ProcId),
    /// A truth ends.
    Free(Grant, TruthEnd),
    /// One server of a majority lock changes its record of the lock. A single record is not a
    /// truth. `of` is the owner and token on this server. `until` is the expiry time if the
    /// server's clock does not change. `ended` says how the previous record ended, if there was
    /// one.
    #[allow(missing_docs, reason = "said above")]
    Keep {
        lock: LockId,
        of: Option<(ProcId, Option<Token>)>,
        until: Option<Micros>,
        ended: Option<TruthEnd>,
    },
    /// A clock change on one server of a majority lock gives its record a new expiry time. `None`
    /// while the clock is stopped.
    Moves(LockId, Option<Micros>),
    /// One server of a majority lock votes no. Only the client's vote count can turn this into a
    /// refusal.
    Decline(LockId, ProcId, Ask),
    /// A client counts the votes for a majority lock. The first duration is the time since its
    /// first request, by its own clock. The second is the remaining validity that the client
    /// computed, or `None` if it may not act.
    Count(LockId, Ask, Ballot, Micros, Option<Micros>),
    /// A client sends a request. `first` is false for a retry of the same instruction. `within` is
    /// the request's timeout.
    #[allow(missing_docs, reason = "said above")]
    Ask { lock: LockId, ask: Ask, first: bool, within: Option<Micros> },
    /// A client library reports the state of its session.
    Session(SessionState),
    /// A client's instruction ends with this outcome. If an acquire runs out of time, this is the
    /// outcome of the last attempt. The client's program then sees `timeout` regardless.
    Answer(LockId, Ask, Outcome),
    /// A client consumes a grant: its belief begins.
    Believe(LockId, Grant, Mode),
    /// A client's belief ends.
    Doubt(LockId, BeliefEnd),
    /// A client checks by its own clock whether it still holds the lock, with this result and its
    /// deadline, if it has one.
    Check(LockId, bool, Option<Local>),
    /// A section begins.
    Begin(Section),
    /// A section names its job. Without a subject of its own, the job takes the task's message or
    /// row. If `writes` is true, a later write performs the job. Otherwise naming the job does.
    #[allow(missing_docs, reason = "said above")]
    Job { section: Section, job: u16, subject: Subject, writes: bool },
    /// A section ends.
    /// One that is cut short after a branch says again what it had still to write.
    Close(Section, SectionEnd, Option<Targets>),
    /// A client sends a read.
    Read(Operation),
    /// A client sends a write.
    Write(Operation, Write),
    /// The resource answers a read with this version and value.
    Serve(Operation, u32, i64),
    /// A client consumes a read's answer: that [`Testimony::Serve`] event.
    Learn(EventId),
    /// A client sends a claim: it wants the resource to know its token before it reads or writes.
    Claim(Operation),
    /// The resource takes a claim.
    Mark(Operation),
    /// A write passes the check but is not applied yet, so another write can still overtake it. The
    /// message id identifies this copy of the write.
    Admit(Operation, Write, MsgId),
    /// A gateway forwards an operation. For a write, the id names the incoming message.
    Forward(Operation, Option<(Write, MsgId)>),
    /// A received write is lost before it is applied, because the process that had it crashed.
    Void(Operation, Write, MsgId),
    /// A resource asks the lock service whether that token is the holder's.
    Inquire(LockId, Token),
    /// The resource accepts a write, which creates this version. The message id identifies the
    /// accepted copy.
    Accept(Operation, Write, u32, MsgId),
    /// The resource rejects a write or a read. For a write, the message id identifies the rejected
    /// copy.
    Reject(Operation, Option<(Write, MsgId)>, Rejection),
    /// A client consumes the answer to a write or a claim, or a refusal, or gives up waiting.
    /// A failed read also has its cell, and the value that its local keeps.
    Told(Section, Outcome, Option<(CellId, i64)>),
    /// A server takes a new role.
    Stand(ServerRole),
    /// A majority of servers has logged the entry with this number, which commits it. The ballot
    /// lists the servers that acknowledged.
    Decide(Token, Ballot),
    /// The new contents of a lock's queue, in order. Holders come first.
    Line(LockId, Rc<[Seat]>),
    /// A server registers a watch. The watch fires when the queue entry of client `of` is gone.
    /// Without `of`, it fires on any change to the queue.
    #[allow(missing_docs, reason = "said above")]
    Watched { lock: LockId, watcher: ProcId, of: Option<ProcId> },
    /// A server wants to expire the client's session number `which`. The server last heard from the
    /// session at `heard`. By its own clock the silence has lasted `silent`, which exceeds the
    /// session timeout `span`.
    #[allow(missing_docs, reason = "said above")]
    Lapse { client: ProcId, which: u16, heard: Micros, silent: Micros, span: Micros },
    /// A server takes over from the given server and is authoritative from now on.
    Lead(ProcId),
    /// A server evicts its record of a lock.
    Evict(LockId),
    /// A resource checks a token sent by hand, and accepts it or rejects it for this reason. The
    /// token belongs to no section and writes nothing.
    Hand(LockId, Token, Option<Rejection>),
    /// An event that the system defines for itself.
    Own(OwnEvent),
}

/// Everything that other rooms ask about a statement, except its sentence and its mark.
impl Testimony {
    /// The meaning of a system's own event.
    pub fn meaning(&self) -> Option<EventMeaning> {
        match self {
            Testimony::Own(own) => Some(own.spec.meaning),
            _ => None,
        }
    }

    /// The event kind. Logs, assertions, JSON and run hashes contain it, so it must never change.
    pub fn kind(&self) -> &'static str {
        match self {
            Testimony::Own(own) => own.spec.kind,
            Testimony::Grant { .. } => "grant",
            Testimony::Mint(..) => "mint",
            Testimony::Extend(..) => "extend",
            Testimony::Expires(..) | Testimony::Moves(..) => "shift",
            Testimony::Keep { .. } => "keep",
            Testimony::Decline(..) => "decline",
            Testimony::Count(..) => "count",
            Testimony::Refuse(..) => "refuse",
            Testimony::Queue(..) => "queue",
            Testimony::Wake(..) => "wake-up",
            Testimony::Free(_, why) => match why {
                TruthEnd::Expired(_) => "expire",
                TruthEnd::Released
                | TruthEnd::SessionEnded
                | TruthEnd::TransactionEnded
                | TruthEnd::LeftGroup => "free",
                TruthEnd::Removed(_) => "remove",
                TruthEnd::Forgotten => "forget",
            },
            Testimony::Stand(_) => "stand",
            Testimony::Decide(..) => "decide",
            Testimony::Line(..) => "line",
            Testimony::Watched { .. } => "watched",
            Testimony::Lapse { .. } => "lapse",
            Testimony::Lead(_) => "lead",
            Testimony::Evict(_) => "evict",
            Testimony::Ask { ask, .. } => ask.kind(),
            Testimony::Session(_) => "session",
            Testimony::Answer(..) => "answer",
            Testimony::Believe(..) => "believe",
            Testimony::Doubt(..) => "doubt",
            Testimony::Check(..) => "check",
            Testimony::Begin(_) => "begin",
            Testimony::Job { .. } => "job",
            Testimony::Close(..) => "close",
            Testimony::Read(_) => "read",
            Testimony::Write(..) => "write",
            Testimony::Claim(_) => "claim",
            Testimony::Mark(_) => "mark",
            Testimony::Admit(..) => "admit",
            Testimony::Forward(..) => "forward",
            Testimony::Void(..) => "void",
            Testimony::Inquire(..) => "inquire",
            Testimony::Serve(..) => "serve",
            Testimony::Learn(_) => "learn",
            Testimony::Accept(..) => "accept",
            Testimony::Reject(..) => "reject",
            Testimony::Told(..) => "told",
            Testimony::Hand(_, _, None) => "pass",
            Testimony::Hand(_, _, Some(_)) => "block",
        }
    }

    /// The client that a statement of another node names.
    pub fn client(&self) -> Option<ProcId> {
        match self {
            Testimony::Own(own) => own.client,
            Testimony::Grant { client, .. }
            | Testimony::Lapse { client, .. }
            | Testimony::Refuse(_, client, ..)
            | Testimony::Decline(_, client, _)
            | Testimony::Queue(_, client, _)
            | Testimony::Wake(_, client) => Some(*client),
            Testimony::Keep { of, .. } => of.map(|of| of.0),
            Testimony::Watched { watcher, .. } => Some(*watcher),
            _ => self.at_resource().map(|op| op.section.client),
        }
    }

    /// The lock that the statement names.
    pub fn lock(&self) -> Option<LockId> {
        match self {
            Testimony::Own(own) => own.lock,
            Testimony::Grant { lock, .. }
            | Testimony::Refuse(lock, ..)
            | Testimony::Queue(lock, ..)
            | Testimony::Wake(lock, _)
            | Testimony::Ask { lock, .. }
            | Testimony::Answer(lock, ..)
            | Testimony::Believe(lock, ..)
            | Testimony::Doubt(lock, _)
            | Testimony::Check(lock, ..)
            | Testimony::Keep { lock, .. }
            | Testimony::Moves(lock, _)
            | Testimony::Decline(lock, ..)
            | Testimony::Count(lock, ..)
            | Testimony::Inquire(lock, _)
            | Testimony::Evict(lock)
            | Testimony::Line(lock, _)
            | Testimony::Watched { lock, .. }
            | Testimony::Hand(lock, ..) => Some(*lock),
            _ => self.operation().map(|op| op.lock),
        }
    }

    /// The token that the statement names. A client's request leaves that to its message.
    pub fn token(&self) -> Option<Token> {
        match self {
            Testimony::Own(own) => own.token,
            Testimony::Grant { token, .. } => *token,
            Testimony::Mint(_, token)
            | Testimony::Hand(_, token, _)
            | Testimony::Decide(token, _) => Some(*token),
            Testimony::Keep { of, .. } => of.and_then(|of| of.1),
            _ => self.at_resource()?.token,
        }
    }

    /// The earlier grant that the statement changes or consumes. That grant names the lock, the
    /// client and the token.
    pub fn earlier_grant(&self) -> Option<Grant> {
        match self {
            Testimony::Mint(grant, _)
            | Testimony::Extend(grant, ..)
            | Testimony::Expires(grant, _)
            | Testimony::Free(grant, _)
            | Testimony::Believe(_, grant, _) => Some(*grant),
            _ => None,
        }
    }

    /// The value that is read or written. A check gives 1 for yes. A vote count gives the validity
    /// time in microseconds.
    pub fn value(&self) -> Option<i64> {
        match self {
            Testimony::Own(own) => own.value,
            Testimony::Write(_, write) | Testimony::Accept(_, write, ..) => Some(write.value),
            Testimony::Reject(_, write, _) => write.map(|w| w.0.value),
            Testimony::Serve(_, _, value) => Some(*value),
            Testimony::Check(_, holds, _) => Some(i64::from(*holds)),
            Testimony::Count(.., left) => Some(left.map_or(0, |left| left.0 as i64)),
            _ => None,
        }
    }

    /// The operation that the statement is about.
    pub fn operation(&self) -> Option<&Operation> {
        match self {
            Testimony::Read(op) | Testimony::Write(op, _) | Testimony::Claim(op) => Some(op),
            _ => self.at_resource(),
        }
    }

    /// The operation that a resource or a gateway deals with.
    fn at_resource(&self) -> Option<&Operation> {
        match self {
            Testimony::Serve(op, ..)
            | Testimony::Mark(op)
            | Testimony::Admit(op, ..)
            | Testimony::Forward(op, _)
            | Testimony::Void(op, ..)
            | Testimony::Accept(op, ..)
            | Testimony::Reject(op, ..) => Some(op),
            _ => None,
        }
    }

    /// The statement's importance for a learner.
    pub fn weight(&self) -> Weight {
        match self {
            Testimony::Own(own) => own.spec.weight,
            Testimony::Grant { .. }
            | Testimony::Accept(..)
            | Testimony::Reject(..)
            | Testimony::Admit(..)
            | Testimony::Mark(_)
            | Testimony::Void(..)
            | Testimony::Check(..)
            | Testimony::Hand(..)
            | Testimony::Lead(_)
            | Testimony::Stand(ServerRole::Leads(_))
            | Testimony::Lapse { .. }
            | Testimony::Evict(_)
            | Testimony::Session(SessionState::Unsure | SessionState::Over)
            | Testimony::Refuse(_, _, Ask::Renew, _) => Weight::Decision,
            Testimony::Free(_, why) if !why.is_routine() => Weight::Decision,
            Testimony::Doubt(_, why) => match why {
                BeliefEnd::Released | BeliefEnd::Exited | BeliefEnd::Crashed => Weight::Detail,
                _ => Weight::Decision,
            },
            // A server's lock record follows from its requests. Only its loss is worth a step.
            Testimony::Keep { ended: Some(TruthEnd::Removed(_) | TruthEnd::Forgotten), .. } => {
                Weight::Step
            }

            Testimony::Keep { .. }
            | Testimony::Moves(..)
            | Testimony::Decide(..)
            | Testimony::Line(..)
            | Testimony::Decline(..)
            | Testimony::Answer(..)
            | Testimony::Session(_)
            | Testimony::Begin(_)
            | Testimony::Close(..)
            | Testimony::Expires(..)
            | Testimony::Told(..) => Weight::Detail,
            _ => Weight::Step,
        }
    }

    /// Whether the statement's order relative to other nodes can affect the verdict.
    pub fn is_weighed(&self) -> bool {
        if let Testimony::Own(own) = self {
            return own.report.is_some();
        }
        matches!(
            self,
            Testimony::Grant { .. }
                | Testimony::Free(..)
                | Testimony::Believe(..)
                | Testimony::Doubt(..)
                | Testimony::Begin(_)
                | Testimony::Job { .. }
                | Testimony::Close(..)
                | Testimony::Write(..)
                | Testimony::Accept(..)
                | Testimony::Reject(..)
                | Testimony::Void(..)
                | Testimony::Learn(_)
        )
    }

    /// The remaining content as numbers, to compare what a node saw in two runs. Event ids are
    /// omitted because only an observer has them.
    pub fn details(&self) -> [i64; 3] {
        let at =
            |op: &Operation, value| [i64::from(op.cell.0), i64::from(op.section.number), value];
        let outcome = |o: Outcome| o as i64;
        match self {
            Testimony::Own(own) => {
                let other = own.other.map_or(-1, |other| i64::from(other.0));
                [other, own.value.unwrap_or(0), own.span.map_or(-1, |span| span.0 as i64)]
            }
            Testimony::Answer(_, ask, o) => [*ask as i64, outcome(*o), 0],
            Testimony::Told(section, o, _) => [i64::from(section.number), outcome(*o), 0],
            Testimony::Ask { ask, first, .. } => [*ask as i64, i64::from(*first), 0],
            Testimony::Session(state) => [*state as i64, 0, 0],
            Testimony::Check(_, holds, _) => [i64::from(*holds), 0, 0],
            Testimony::Doubt(_, why) => [*why as i64, 0, 0],
            Testimony::Close(section, why, _) => [i64::from(section.number), *why as i64, 0],
            Testimony::Begin(section) => [i64::from(section.number), 0, 0],
            Testimony::Job { job, .. } => [i64::from(*job), 0, 0],
            Testimony::Write(op, write) | Testimony::Accept(op, write, ..) => at(op, write.value),
            Testimony::Serve(op, version, value) => {
                [i64::from(op.cell.0), i64::from(*version), *value]
            }
            Testimony::Reject(op, write, _) => at(op, write.map_or(0, |w| w.0.value)),
            Testimony::Read(op) => at(op, 0),
            Testimony::Grant { term, mode, woken, .. } => {
                [term.map_or(0, |t| t.0 as i64), *mode as i64, i64::from(*woken)]
            }
            Testimony::Stand(ServerRole::Leads(term)) => [0, i64::from(*term), 0],
            Testimony::Stand(ServerRole::Follows(whom)) => [1, i64::from(whom.0), 0],
            Testimony::Stand(ServerRole::Seeks) => [2, 0, 0],
            Testimony::Decide(_, ballot) => [ballot.bits(), 0, 0],
            Testimony::Line(_, seats) => {
                let last = seats.last().map_or(0, |seat| seat.number);
                [seats.len() as i64, seats.first().map_or(0, |seat| seat.number), last]
            }
            Testimony::Watched { of, .. } => [of.map_or(-1, |of| i64::from(of.0)), 0, 0],
            Testimony::Lead(after) => [i64::from(after.0), 0, 0],
            Testimony::Decline(_, _, ask) => [*ask as i64, 0, 0],
            Testimony::Count(_, ask, ballot, elapsed, left) => {
                let left = left.map_or(-1, |left| left.0 as i64);
                [ballot.bits() << 8 | *ask as i64, elapsed.0 as i64, left]
            }
            Testimony::Extend(_, term, ..) => [term.map_or(0, |t| t.0 as i64), 0, 0],
            _ => [0; 3],
        }
    }
}
