//! The fencing check: compares each token with the mark, usually the highest token seen.
//!
//! The resource and the gateway each have a check. A setting decides which one is active.

use super::check::{Check, Tokens};
use super::protocol::{Request, Touch};
use crate::judge::{LockId, Operation, Rejection, Testimony, Token};
use crate::sim::{CrashKind, Cx, Disk, Table};
use crate::systems::{Body, Locks, Settings};

/// The highest token of each lock.
type Marks = Table<LockId, Token>;

/// The check that the setting `resource.check` selects, and the marks that it has stored.
#[derive(Clone, Default, Debug)]
pub(super) struct Guard {
    place: CheckedBy,
    pub check: Check,
    reads_carry_token: bool,
    /// An operation with `fence` has made it compare a token.
    pub has_fenced: bool,
    /// One mark for the tokens of all locks.
    shared: bool,
    /// Written in the same step as the data, so that a crash loses neither without the other.
    kept: Disk<Marks>,
    memory: Marks,
}

impl Guard {
    /// Checks an operation's token. Checks that need the data happen elsewhere.
    pub fn examine(&mut self, touch: Touch, op: &Operation) -> Result<(), Rejection> {
        if op.fenced && self.place == CheckedBy::Resource && !self.looks_at(touch) {
            let lock = if self.shared { LockId(0) } else { op.lock };
            self.has_fenced = true;
            return self.compare(lock, op.token.ok_or(Rejection::Missing)?, false);
        }
        self.token(touch, op.lock, op.token)
    }

    /// Accepts or rejects a token. `token` is `None` if the operation carries none.
    fn token(&mut self, touch: Touch, lock: LockId, token: Option<Token>) -> Result<(), Rejection> {
        let check = self.check;
        if !self.looks_at(touch) {
            return Ok(());
        }
        let token = token.ok_or(Rejection::Missing)?;
        let lock = if self.shared { LockId(0) } else { lock };
        match check {
            Check::Claim | Check::LastClaim if touch != Touch::Claim => self.claimed(lock, token),
            Check::LastClaim => {
                self.raise(lock, token);
                Ok(())
            }
            // Only a write needs an unused token, but a checked read or a claim uses one up too.
            _ => {
                let once = check == Check::Token(Tokens::Once) && touch == Touch::Write;
                self.compare(lock, token, once)
            }
        }
    }

    /// Compares the token with the highest seen, and stores it if it passes.
    fn compare(&mut self, lock: LockId, token: Token, once: bool) -> Result<(), Rejection> {
        match self.marks().get(&lock) {
            Some(highest) if token < *highest => return Err(Rejection::Lower(*highest)),
            Some(highest) if once && token == *highest => return Err(Rejection::Again(token)),
            _ => {}
        }
        self.raise(lock, token);
        Ok(())
    }

    fn raise(&mut self, lock: LockId, token: Token) {
        if self.check == Check::Token(Tokens::Volatile) {
            self.memory.insert(lock, token);
        } else {
            self.kept.write().insert(lock, token);
            self.kept.sync();
        }
    }

    /// Checks that this token is the currently claimed one.
    fn claimed(&self, lock: LockId, token: Token) -> Result<(), Rejection> {
        match self.marks().get(&lock) {
            Some(mark) if token == *mark => Ok(()),
            // If every claim succeeds, a lower token does not mean an older holder.
            Some(mark) if token < *mark && self.check == Check::Claim => {
                Err(Rejection::Lower(*mark))
            }
            _ => Err(Rejection::Unclaimed),
        }
    }

    /// Whether the settings make it check this kind of operation.
    fn looks_at(&self, touch: Touch) -> bool {
        match self.check {
            Check::Token(_) => touch != Touch::Read || self.reads_carry_token,
            Check::Claim | Check::LastClaim => true,
            _ => false,
        }
    }

    pub fn new(place: CheckedBy) -> Guard {
        Guard { place, ..Guard::default() }
    }

    pub fn configure(&mut self, settings: &Settings) {
        self.check = match (self.place, Check::of(settings)) {
            (CheckedBy::Gateway, Check::Gateway) => Check::Token(Tokens::Plain),
            (CheckedBy::Gateway, _) => Check::None,
            (CheckedBy::Resource, check) => check,
        };
        self.reads_carry_token = settings.choice("resource.reads") == "token";
        self.shared = settings.choice("resource.marks") == "shared";
    }

    pub(super) fn marks(&self) -> &Marks {
        match self.check {
            Check::Token(Tokens::Volatile) => &self.memory,
            _ => self.kept.read(),
        }
    }

    /// Checks a manually sent token as if a write carried it, and reports the result.
    pub fn by_hand(&mut self, cx: &mut Cx<'_, Locks>, body: &Body) {
        let Some(&Request::Try(lock, token)) = body.get() else { return };
        let checked = match self.check {
            // The sender has read nothing, so it knows no version.
            Check::Version => Err(Rejection::Unread),
            // This token belongs to no grant.
            Check::Session => Err(Rejection::NotHolder),
            _ => self.token(Touch::Write, lock, Some(token)),
        };
        cx.note(Testimony::Hand(lock, token, checked.err()));
    }

    /// Drops the state that does not survive this crash.
    pub fn crash(&mut self, how: CrashKind) {
        self.kept.crash(how);
        self.memory = Marks::new();
    }
}

/// The node that runs the check.
#[derive(Clone, Copy, PartialEq, Eq, Default, Debug)]
pub(super) enum CheckedBy {
    /// The resource itself.
    #[default]
    Resource,
    /// A gateway in front of the resource.
    Gateway,
}
