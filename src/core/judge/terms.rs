//! The terms that statements to the judge use: requests, reasons, endings, operations and votes.

use super::ids::{CellId, Cells, Grant, LockId, Section, Targets, Token};
use crate::sim::{Micros, ProcId};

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

impl Ask {
    /// The event kind of a request.
    pub const fn kind(self) -> &'static str {
        match self {
            Ask::Acquire => "acquire",
            Ask::Enter => "enter",
            Ask::Renew => "renew",
            Ask::Release => "release",
            Ask::Token => "fetch-token",
            Ask::Holder => "ask-holder",
            Ask::List => "list",
            Ask::Watch | Ask::WatchAll => "watch",
            Ask::Find => "find",
        }
    }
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
    /// The system explains the refusal with this clause.
    Because(&'static str),
    /// The request is no error, but returns false with a warning. This clause says why.
    Warning(&'static str),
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
    /// The session that held the lock was closed.
    SessionEnded,
    /// The transaction that held the lock committed or rolled back.
    TransactionEnded,
    /// The holder's library left its group while the program was still at work.
    LeftGroup,
}

impl TruthEnd {
    /// Whether a lock ends this way when nothing goes wrong.
    pub const fn is_routine(self) -> bool {
        matches!(self, TruthEnd::Released | TruthEnd::TransactionEnded)
    }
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
    /// The client closed the connection on which its lock depends.
    Disconnected,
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
            BeliefEnd::Refused
                | BeliefEnd::Notice
                | BeliefEnd::Disconnected
                | BeliefEnd::Ignored
                | BeliefEnd::Deadline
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
    /// The client sent the commit of its transaction.
    Committed,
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
    /// Whether the resource must check the token, whatever its settings say.
    pub fenced: bool,
}

/// One logical write of a section. Duplicates and retries share its number.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Default, Debug)]
pub struct Write {
    /// Which of the section's writes, from 0, in the order of first sending.
    pub number: u32,
    /// The value to write.
    pub value: i64,
    /// Another write of this section is still to come in the program.
    pub more: bool,
    /// Whether the program reads the cell and writes it again, if it gets no answer.
    pub retry: Retry,
    /// The program can try it again after a rejection, before it writes anything else.
    pub retries_rejection: bool,
    /// The version of its cell that its value was computed from, if the client has read another since.
    pub older_read: Option<u32>,
    /// The tables and queues that the section still has to write.
    pub then: Targets,
    /// The cells that its value and its condition were computed from.
    pub from: Cells,
    /// The cells that the resource reads to evaluate the write's condition.
    pub tests: Cells,
}

impl Write {
    /// All that its section still has to write.
    pub(crate) fn to_come(self) -> Targets {
        self.then.with(if self.more { Targets::CELLS } else { Targets::NONE })
    }
}

/// Whether a program comes back to a write that got no answer, or whose commit got none.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Default, Debug)]
pub enum Retry {
    /// Only as it would after a success.
    #[default]
    Never,
    /// It does, but a success would also lead there in the end.
    OrNextRound,
    /// It does, and a success would not.
    Surely,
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
    /// The database has ended the writer's session.
    NoSession,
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

/// The importance of an event for a learner who steps through a run.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum Weight {
    /// Bookkeeping implied by nearby events: arrivals, replies, ends of sections.
    Detail,
    /// An ordinary action.
    Step,
    /// A grant, an expiry, an accepted or refused write: a learner stops here.
    Decision,
}
