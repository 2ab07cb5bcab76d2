//! Testimony: the closed, protocol-independent set of statements that systems report to the judge.

use std::rc::Rc;

use crate::sim::{EventId, Micros, MsgId, Outcome, ProcId};

/// A lock: its index in the scenario.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct LockId(pub u16);

/// A named cell of a protected resource: its index in the scenario.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct CellId(pub u16);

/// A set of cells. A scenario has at most 64 cells.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Default, Debug)]
pub struct Cells(u64);

impl Cells {
    /// The set with only this cell.
    pub const fn one(cell: CellId) -> Cells {
        Cells(1 << (cell.0 & 63))
    }

    /// Whether the set contains the cell.
    pub const fn has(self, cell: CellId) -> bool {
        self.0 & Cells::one(cell).0 != 0
    }

    /// Adds the other cells. Returns true if any was new.
    pub fn join(&mut self, others: Cells) -> bool {
        let before = self.0;
        self.0 |= others.0;
        self.0 != before
    }

    /// The cells, in their order.
    pub fn iter(self) -> impl Iterator<Item = CellId> {
        (0..64).map(CellId).filter(move |cell| self.has(*cell))
    }
}

/// A number that a client sends with its operations: a generation, a zxid or a random value. A
/// token is negative if its counter overflowed.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct Token(pub i64);

/// The mode in which a client holds a lock.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Mode {
    /// No other client may hold the lock.
    Exclusive,
    /// Other clients may hold the lock in this mode too.
    Shared,
}

impl Mode {
    /// Whether two holders in these modes exclude each other.
    pub fn conflicts(self, other: Mode) -> bool {
        self == Mode::Exclusive || other == Mode::Exclusive
    }

    /// The mode's name.
    pub const fn word(self) -> &'static str {
        match self {
            Mode::Exclusive => "exclusive",
            Mode::Shared => "shared",
        }
    }
}

/// A grant, named by the event in which it was made.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct Grant(pub EventId);

/// One task's attempt at a unit of work: the n-th section of a client, from 1.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct Section {
    /// The client that runs the section.
    pub client: ProcId,
    /// The position among that client's sections.
    pub number: u32,
    /// The task of the client that does the work.
    pub task: u16,
}

/// The kind of request that a client sends to a lock service.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum Ask {
    /// Acquire the lock.
    Acquire,
    /// Extend the grant.
    Renew,
    /// End the client's own grant.
    Release,
    /// Fetch a token for a grant that was made without one.
    Token,
    /// Look up the lock's holder, before ending that holder's lease.
    Holder,
    /// Join the lock's queue as a separate step. The request is reported as [`Ask::Acquire`], and
    /// this variant names its reply.
    Enter,
    /// List the queue, to see whether the client is first.
    List,
    /// Request a notification when the preceding queue entry is gone.
    Watch,
    /// Request a notification on any change to the queue.
    WatchAll,
    /// Check whether the client has a queue entry, after the reply to its request was lost.
    Find,
}

/// Why a request is refused or has to wait.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Reason {
    /// The service records this client as the holder. If that is the requester, one of its earlier
    /// grants is still active.
    Held(ProcId),
    /// The lock is free, so there is nothing to renew or release.
    Free,
    /// The lock is free, but the service grants nothing for a while after an expiry. The value is
    /// the end of that delay if the service's clock does not change.
    Delay(Option<Micros>),
    /// The server refuses with this error message.
    Error(&'static str),
    /// The client library has nothing to renew or release, so it sends nothing.
    Nothing,
    /// The client library has reached this limit on extensions, so it sends nothing.
    Extended(u64),
}

/// The state of a client's session, as its library reports it.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum SessionState {
    /// The session has begun.
    Begun,
    /// The session continues on another connection.
    Resumed,
    /// The client is disconnected and cannot tell whether the session is alive.
    Unsure,
    /// The session has ended, along with everything bound to it.
    Over,
}

/// Why a truth ended.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum TruthEnd {
    /// The grant or its session expired by the service's clock, at this true time. A paused service
    /// reports the expiry only when it resumes.
    Expired(Micros),
    /// The holder released the lock.
    Released,
    /// A request from another client ended the grant.
    Removed(ProcId),
    /// The service lost the grant in a restart, failover or eviction.
    Forgotten,
}

/// Why a client library no longer holds a lock. The client's belief ends too, except for
/// [`BeliefEnd::Ignored`]. A client believes as long as its program acts as the holder.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum BeliefEnd {
    /// The client sent its release.
    Released,
    /// The client consumed a refusal.
    Refused,
    /// The client consumed a notice that the lock is lost.
    Notice,
    /// A renewal was refused, but the program still acts as the holder.
    Ignored,
    /// The client found that its own deadline had passed.
    Deadline,
    /// The client decided to treat the lock as lost, and sent no message.
    GivenUp,
    /// The client's program ended.
    Exited,
    /// The client crashed.
    Crashed,
}

impl BeliefEnd {
    /// Whether the client learned or concluded that the lock is gone.
    pub const fn is_loss(self) -> bool {
        matches!(
            self,
            BeliefEnd::Refused | BeliefEnd::Notice | BeliefEnd::Ignored | BeliefEnd::Deadline
        )
    }
}

/// Why a section ended.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum SectionEnd {
    /// The client sent the release.
    Released,
    /// The client dropped its belief.
    Dropped,
    /// The client crashed.
    Crashed,
    /// The client began another section.
    StartedOver,
    /// The client aborted the section deliberately.
    Aborted,
    /// The client's program ended.
    Exited,
    /// A write's condition failed before the section had written anything. The next operation
    /// starts a new attempt.
    Refused,
    /// The client lost its lock and undid its writes as far as it could.
    Undone,
}

/// An operation at the resource, with its section, grant and token.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct Operation {
    /// The operation's section.
    pub section: Section,
    /// The target cell. For a claim, the first cell that the claim covers.
    pub cell: CellId,
    /// The lock that guards the cell.
    pub lock: LockId,
    /// The latest grant of that lock that the client consumed before sending the operation.
    pub grant: Option<Grant>,
    /// The token sent with the operation.
    pub token: Option<Token>,
    /// Whether this is a claim, which raises the resource's token mark and touches no cell.
    pub claims: bool,
}

/// One logical write of a section. Duplicates and retries share its number.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct Write {
    /// Which of the section's writes, from 0, in the order of first sending.
    pub number: u32,
    /// The value to write.
    pub value: i64,
    /// Another write of this section is still to come in the program.
    pub more: bool,
    /// The cells that its value and its condition were computed from.
    pub from: Cells,
    /// The cells that the resource reads to evaluate the write's condition.
    pub tests: Cells,
}

/// Why a resource refused.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Rejection {
    /// The resource has seen a higher token.
    Lower(Token),
    /// The resource accepts each token once and has already seen this one.
    Again(Token),
    /// The operation carries no token.
    Missing,
    /// The cell is no longer at the version that the writer read.
    Version,
    /// The resource compares versions, and the writer has read none.
    Unread,
    /// No client has sent a claim with this token.
    Unclaimed,
    /// The lock service reports a different holder, or none.
    NotHolder,
    /// The lock service did not answer the resource's inquiry.
    Unasked,
    /// The write's own condition does not hold.
    Unmet(Unmet),
}

/// Which condition of a write does not hold.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Unmet {
    /// The cell is no longer at the version that the writer read.
    Version,
    /// The cell was written before.
    Fresh,
    /// The write's predicate over the cells is false.
    Cells,
}

/// The votes of servers that decide by majority, by server index: yes, no or no reply.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Default, Debug)]
pub struct Ballot {
    yes: u8,
    no: u8,
    of: u8,
}

impl Ballot {
    /// Collects the votes of the first eight servers.
    pub fn of(answers: impl Iterator<Item = Option<bool>>) -> Ballot {
        let mut ballot = Ballot::default();
        for answer in answers.take(8) {
            let bit = 1 << ballot.of;
            match answer {
                Some(true) => ballot.yes |= bit,
                Some(false) => ballot.no |= bit,
                None => {}
            }
            ballot.of += 1;
        }
        ballot
    }

    /// The answers, in the order of the servers.
    pub fn answers(self) -> impl Iterator<Item = Option<bool>> {
        (0..self.of).map(move |place| match (self.yes >> place & 1, self.no >> place & 1) {
            (1, _) => Some(true),
            (_, 1) => Some(false),
            _ => None,
        })
    }

    /// How many said yes, how many said no, and how many were asked.
    pub const fn counts(self) -> [u32; 3] {
        [self.yes.count_ones(), self.no.count_ones(), self.of as u32]
    }

    /// Whether more than half of them said yes.
    pub const fn carried(self) -> bool {
        self.yes.count_ones() * 2 > self.of as u32
    }

    /// The ballot packed into a number, for comparisons.
    pub const fn bits(self) -> i64 {
        (self.yes as i64) << 16 | (self.no as i64) << 8 | self.of as i64
    }
}

/// A server's role in a group with a leader.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum ServerRole {
    /// The server is the leader in this term.
    Leads(u32),
    /// The server follows this leader.
    Follows(ProcId),
    /// The server knows of no leader.
    Seeks,
}

/// An entry in a lock's queue.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct Seat {
    /// The client that owns the entry.
    pub client: ProcId,
    /// The entry's sequence number.
    pub number: i64,
    /// Whether this entry holds the lock.
    pub holds: bool,
}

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
    /// A client checks by its own clock whether it still holds the lock, with this result.
    Check(LockId, bool),
    /// A section begins.
    Begin(Section),
    /// A section names its job. Performing a job twice is duplicate work. If `writes` is true, a
    /// later write performs the job. Otherwise naming the job performs it.
    #[allow(missing_docs, reason = "said above")]
    Job { section: Section, job: u16, writes: bool },
    /// A section ends.
    Close(Section, SectionEnd),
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
    Told(Section, Outcome),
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
}
