//! The reads and writes that have reached the storage, and what became of them.

use lockscope_core::judge::{CellId, Finding, Operation, Rejection, Section, Testimony, Token};
use lockscope_core::run::Run;
use lockscope_core::sim::{EventId, Micros, ProcId};
use lockscope_core::systems::Check;

/// What a client asks of the storage.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum AccessKind {
    /// It reads a cell.
    Read,
    /// It writes a cell.
    Write,
    /// It tells the storage its token before it reads.
    Claim,
}

/// What became of a request.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Fate {
    /// The storage carried it out.
    Accepted,
    /// The storage stored the write, and this later write replaced it without having read it.
    Lost(EventId),
    /// The storage rejected it.
    Rejected(Rejection),
}

/// A request that the storage has served or rejected.
#[derive(Clone, Copy, Debug)]
pub struct Access {
    /// The event in which the storage decided.
    pub event: EventId,
    /// The sender.
    pub client: ProcId,
    /// The sender's critical section.
    pub section: Section,
    /// The cell.
    pub cell: CellId,
    /// What the client asked for.
    pub kind: AccessKind,
    /// When a write was sent. For other requests, this equals `at`.
    pub sent: Micros,
    /// When the storage decided.
    pub at: Micros,
    /// The value that was read or written.
    pub value: Option<i64>,
    /// The token, if the storage looks at it.
    pub token: Option<Token>,
    /// What became of it.
    pub fate: Fate,
    /// Whether it is a write that arrived after another client had got the lock.
    pub is_stale: bool,
}

impl Access {
    /// Why the storage rejected the request, if it did.
    pub fn rejection(&self) -> Option<Rejection> {
        if let Fate::Rejected(why) = self.fate { Some(why) } else { None }
    }
}

/// Why a storage that checks writes has accepted one.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum PassedCheck {
    /// The storage had seen no token higher than this one.
    Token(Token),
    /// The cell still had the version that the client had read.
    Version,
}

impl PassedCheck {
    /// The check that the write accepted in this event has passed. `None` without a check, and for
    /// a check with a known flaw, which may let any write through.
    pub fn of(run: &Run, accepted: EventId) -> Option<PassedCheck> {
        let event = run.record.event(accepted);
        let Testimony::Accept(op, ..) = event.note()? else { return None };
        match run.check_at(event.at) {
            Check::TOKEN => op.token.map(PassedCheck::Token),
            Check::Version => Some(PassedCheck::Version),
            _ => None,
        }
    }
}

/// All accesses of a run, in the order of the storage's decisions.
pub(super) fn accesses(run: &Run) -> Vec<Access> {
    let ids = (0..run.record.events.len() as u32).map(EventId);
    let mut all = Vec::from_iter(ids.filter_map(|id| access(run, id)));
    for finding in &run.judgement.findings {
        let place = |id| all.binary_search_by_key(&id, |access| access.event).ok();
        match *finding {
            Finding::LostUpdate { event, lost }
                if let Some(index) = place(lost)
                    && all[index].fate == Fate::Accepted =>
            {
                all[index].fate = Fate::Lost(event);
            }
            Finding::StaleAccepted { event } | Finding::StaleRejected { event }
                if let Some(index) = place(event) =>
            {
                all[index].is_stale = true;
            }
            _ => {}
        }
    }
    all
}

fn access(run: &Run, id: EventId) -> Option<Access> {
    let event = run.record.event(id);
    let note = event.note()?;
    let (kind, message) = match *note {
        Testimony::Accept(.., message) | Testimony::Reject(_, Some((_, message)), _) => {
            (AccessKind::Write, Some(message))
        }
        Testimony::Mark(_) | Testimony::Reject(Operation { claims: true, .. }, ..) => {
            (AccessKind::Claim, None)
        }
        Testimony::Serve(..) | Testimony::Reject(..) => (AccessKind::Read, None),
        _ => return None,
    };
    let op = note.operation()?;
    let is_checked = || {
        run.check_at(event.at).keeps_mark()
            && (kind != AccessKind::Read || run.setting_at("resource.reads", event.at) == "token")
    };
    let sending = message.map(|message| run.record.event(run.record.message(message).sent));
    Some(Access {
        event: id,
        client: op.section.client,
        section: op.section,
        cell: op.cell,
        kind,
        sent: sending.unwrap_or(event).at,
        at: event.at,
        value: note.value(),
        token: op.token.filter(|_| op.fenced || is_checked()),
        fate: if let Testimony::Reject(.., why) = *note {
            Fate::Rejected(why)
        } else {
            Fate::Accepted
        },
        is_stale: false,
    })
}
