//! Events that only one system has, described as data.
//!
//! A system declares each kind once, as an [`EventSpec`]. The log, explanations, exports, lesson
//! assertions and the diagram all read that declaration. The judge reads only the event's report on
//! rows or messages. If an event also begins or ends a grant, the system says so in a second statement.

use std::rc::Rc;

use super::ids::{LockId, Section, Token};
use super::report::{Report, SealedReport, WaitFor};
use super::terms::Weight;
use crate::sim::{Micros, ProcId};

/// A kind of event that a system defines for itself.
#[derive(PartialEq, Eq, Debug)]
pub struct EventSpec {
    /// The name in assertions, JSON and run hashes: `rollback`. It must differ from all common
    /// kinds, and must never change.
    pub kind: &'static str,
    /// What happens in the event. Code that treats some events specially compares this, not `kind`.
    pub meaning: EventMeaning,
    /// One sentence for `lockscope schema`.
    pub about: &'static str,
    /// The importance for a learner. The log and Mermaid omit details.
    pub weight: Weight,
    /// The sentence: `{node} rolls back the transaction of {client}.`
    ///
    /// `{node}` is the reporting node. `{client}`, `{other}`, `{lock}`, `{token}`, `{value}`,
    /// `{span}`, `{text}` and `{detail}` are the fields of [`OwnEvent`]. The node's own perspective shows this
    /// sentence too, so it must say only what the node knows.
    pub says: &'static str,
    /// The mark on the node's lane in the diagram.
    pub mark: Option<EventMark>,
}

/// The events that explanations and pictures know, whichever system reports them.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum EventMeaning {
    /// A statement finds a row.
    Select,
    /// A statement inserts a row.
    Insert,
    /// A statement writes an existing row.
    Update,
    /// A statement deletes a row.
    Delete,
    /// A statement matches no row.
    NoRow,
    /// A table refuses a second row with one key.
    Conflict,
    /// A statement passes over a locked row.
    Skip,
    /// A client takes a value from a row.
    ReadColumn,
    /// A transaction writes a cell, which others do not see yet.
    Uncommitted,
    /// A transaction locks a row.
    RowLock,
    /// A statement waits for a row.
    RowWait,
    /// A statement's wait for a row ends.
    Proceed,
    /// The server cancels a statement to end a deadlock.
    Deadlock,
    /// A transaction or a consumer's offset is committed.
    Commit,
    /// A transaction is rolled back.
    Rollback,
    /// A write to a table is dropped with its transaction.
    Discard,
    /// A client has no connection for a statement.
    NotSent,
    /// A statement gets no reply.
    NoAnswer,
    /// The pool gives a client the session with the number `value`.
    PooledSession,
    /// A session ends with its connection.
    Disconnect,
    /// The server ends a session that is idle in a transaction.
    IdleTimeout,
    /// A client's lease or its time between polls has run out.
    Overdue,
    /// A queue stores a message.
    Append,
    /// A client takes a message from a queue.
    Consume,
    /// A system hands out the same work again.
    Redelivery,
    /// A command to all nodes ends with a count.
    Votes,
    /// A command names a node that does not exist.
    NoNode,
    /// Its sentence and its mark say all that is needed.
    Other,
}

impl EventSpec {
    /// An event of this kind with no fields set: `OwnEvent { client, ..ROLLBACK.event() }`.
    pub const fn event(&'static self) -> OwnEvent {
        OwnEvent {
            spec: self,
            client: None,
            other: None,
            lock: None,
            token: None,
            value: None,
            span: None,
            text: None,
            detail: None,
            report: None,
        }
    }
}

pub(crate) type RowDetail = Rc<[(Rc<str>, i64)]>;

/// One occurrence of a system's own event. Set every field that its sentence or its mark names.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct OwnEvent {
    /// The event's kind.
    pub spec: &'static EventSpec,
    /// The client concerned. Assertions find the event by this client or by the reporting node.
    pub client: Option<ProcId>,
    /// A further node, such as the client that blocks this one.
    pub other: Option<ProcId>,
    /// The lock concerned. It reads `the lock` if the scenario has only one.
    pub lock: Option<LockId>,
    /// A token. It reads as a number in the system's format. Assertions test it with `token`.
    pub token: Option<Token>,
    /// Any number. Assertions test it with `value`.
    pub value: Option<i64>,
    /// A duration.
    pub span: Option<Micros>,
    /// A text from the scenario, such as a table's name or a program line.
    pub text: Option<Rc<str>>,
    /// A row's values, each with the name of its column.
    pub detail: Option<RowDetail>,
    /// What the event means to the judge.
    pub report: Option<SealedReport>,
}

impl OwnEvent {
    /// The section whose row or message this event writes.
    pub fn writer(&self) -> Option<Section> {
        match &*self.report.as_ref()?.0 {
            Report::Changes(change, _) => Some(change.write.attempt.section),
            Report::Appends(attempt, ..) => Some(attempt.section),
            _ => None,
        }
    }

    /// Whether a statement of this client fails in the event.
    pub fn is_failure_of(&self, client: ProcId) -> bool {
        match self.report.as_ref().map(|report| &*report.0) {
            Some(Report::Fails(of) | Report::Overflows(of) | Report::Sacrifices(of)) => {
                *of == client
            }
            Some(Report::Collides(..)) => self.client == Some(client),
            _ => false,
        }
    }

    /// Whether the event appends a message to a queue.
    pub fn is_append(&self) -> bool {
        self.report.as_ref().is_some_and(|report| matches!(*report.0, Report::Appends(..)))
    }

    /// What this client begins to wait for.
    pub fn wait_of(&self, client: ProcId) -> Option<WaitFor> {
        match *self.report.as_ref()?.0 {
            Report::Waits(what, _, waiter, _) if waiter == client => Some(what),
            _ => None,
        }
    }
}

/// How the diagram marks an event.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct EventMark {
    /// The icon.
    pub icon: MarkIcon,
    /// The meaning that selects the colour.
    pub tone: MarkTone,
    /// At most three words, with the same placeholders as the event's sentence.
    pub label: &'static str,
    /// A longer label, which the story's picture prefers if it has room.
    pub long_label: Option<&'static str>,
}

impl EventMark {
    /// A mark without a longer label.
    pub const fn short(icon: MarkIcon, tone: MarkTone, label: &'static str) -> Option<EventMark> {
        Some(EventMark { icon, tone, label, long_label: None })
    }
}

/// The icons that a system or a fault can choose from.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum MarkIcon {
    /// The general sign for a notable event.
    Notice,
    /// Something expired.
    Hourglass,
    /// Something happened to a clock.
    Clock,
    /// No icon. The diagram drops the label if it does not fit.
    LabelOnly,
}

/// The meaning of a mark. A system names no colour, so each hue keeps one meaning in all lessons.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum MarkTone {
    /// Neither good nor bad.
    Neutral,
    /// Of secondary interest.
    Muted,
    /// A lock is held, or an operation succeeds.
    Hold,
    /// Something is outdated or late.
    Stale,
    /// Something does harm.
    Danger,
    /// An operation is safely rejected.
    Fenced,
}
