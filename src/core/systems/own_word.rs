//! Program words that only one system has.
//!
//! A system lists its words in [`super::System::words`]. A word parses its line into an [`OwnOp`],
//! and the system's library executes that in [`super::LockClient::call`].

use std::any::Any;
use std::rc::Rc;

use super::message::Content;
use super::vocabulary::Vocabulary;
use super::writes_ahead::WritesAhead;
use crate::judge::{Ask, LockId, Targets};
use crate::sim::{Expr, LineError, LocalNames, Outcome, Scanner};

/// Parses the rest of a line, after the word's keywords.
pub type ParseWord =
    fn(&mut Scanner<'_>, &mut LocalNames, &mut Vocabulary) -> Result<OwnOp, LineError>;

/// A system's own program word. It takes precedence over a common word with the same keyword.
#[derive(Clone, Copy, Debug)]
pub struct OwnWord {
    /// The keywords that begin the line: `commit`, `insert into`. They match in any case.
    pub keywords: &'static [&'static str],
    /// The parser.
    pub parse: ParseWord,
    /// The reference for `lockscope schema` and the manual.
    pub doc: Option<WordDoc>,
}

/// The reference entry of a word.
#[derive(Clone, Copy, Debug)]
pub struct WordDoc {
    /// The syntax, with placeholders in capitals and optional parts in brackets.
    pub form: &'static str,
    /// The possible outcomes.
    pub outcomes: &'static [Outcome],
    /// The meaning.
    pub about: &'static str,
}

/// A parsed line of a system's own word.
#[derive(Clone, Debug)]
pub struct OwnOp {
    /// The system's own typed instruction.
    pub content: Rc<dyn Content>,
    /// The locals that the instruction sets.
    pub sets: Vec<usize>,
    /// Whether later writes belong to another section.
    pub ends_section: bool,
    /// Whether the instruction can get a grant with a token.
    pub acquires: bool,
    /// What the instruction means for the work that the judge follows.
    pub role: WorkRole,
}

/// What an instruction means for the work that the judge follows.
#[derive(Clone, Default, Debug)]
pub struct WorkRole {
    pub(crate) writes: Targets,
    /// What the program writes next in the same section, and afterwards in any section.
    pub(crate) then: WritesAhead,
    pub(crate) later: Targets,
    /// The program branches on whether this write was made.
    pub(crate) is_checked: bool,
    pub(crate) retry: crate::judge::Retry,
    /// A copy or a write keeps what it returns, even after the task has read again.
    pub(crate) is_kept: bool,
    /// The conditions on what it returns, if the program has no other use for that.
    pub(crate) guards: Option<Rc<[Expr]>>,
    /// The locals that a statement sends.
    pub(crate) uses: Vec<usize>,
    pub(crate) takes: Option<Source>,
    /// The one request about a lock that the instruction sends. It never tries again.
    pub(crate) ask: Option<Ask>,
    /// The verb by which edits name the instruction, if that is not its first keyword.
    pub(crate) verb: Option<&'static str>,
    /// The instruction is a statement with a number of rows.
    pub(crate) counts_rows: bool,
    /// The local that gets that number.
    pub(crate) rowcount: Option<usize>,
    /// The table that the instruction uses.
    pub(crate) table: Option<u16>,
    /// The lock whose key the instruction uses, and how.
    pub(crate) key: Option<(LockId, KeyUse)>,
    /// That table or key is a lock whose holders only `locked` lines tell.
    pub(crate) is_on_lock: bool,
    /// The instruction increments that key, and the client that counts to 1 holds the lock.
    pub(crate) counts_for_lock: bool,
    /// The instruction begins an attempt to take this hand-made lock.
    pub(crate) tries: Option<LockId>,
}

/// What an instruction can do to a lock's key.
#[derive(Clone, Copy, Debug)]
pub(crate) struct KeyUse {
    pub sets: bool,
    /// It adds 1.
    pub increments: bool,
    /// It adds another number, or subtracts.
    pub adds: bool,
    /// It deletes the key, or gives it a TTL.
    pub removes: bool,
}

/// Where an instruction gets a piece of work.
#[derive(Clone, Debug)]
pub(crate) enum Source {
    Queue,
    /// A table, and the rows that match while every local is 0.
    Table(u16, Option<Expr>),
}

impl OwnOp {
    /// An instruction that sets no local and stays in its section.
    pub fn new(content: impl Content) -> OwnOp {
        let (content, role) = (Rc::new(content), WorkRole::default());
        OwnOp { content, sets: Vec::new(), ends_section: false, acquires: false, role }
    }

    /// The instruction, if it is of this type.
    pub fn get<T: Content>(&self) -> Option<&T> {
        let content: &dyn Any = self.content.as_ref();
        content.downcast_ref()
    }
}
