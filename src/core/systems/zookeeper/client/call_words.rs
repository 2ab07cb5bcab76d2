//! Parses ZooKeeper's own calls in a program. A local holds a znode's sequence number.

use std::rc::Rc;

use crate::judge::LockId;
use crate::sim::{Expr, LineError, LocalNames, Scanner, is_quote, local_name};
use crate::systems::zookeeper::protocol::CreateMode;
use crate::systems::{OwnOp, Vocabulary};

type Parsed<T> = Result<T, LineError>;

/// What a znode's name begins with, unless the program chooses.
pub(super) const PREFIX: &str = "lock-";

/// A call as the program has written it.
#[derive(Debug)]
pub(super) struct Call {
    pub lock: LockId,
    pub kind: CallKind,
    /// The local for the result.
    pub into: Option<usize>,
}

#[derive(Debug)]
pub(super) enum CallKind {
    Create { prefix: Rc<str>, mode: CreateMode },
    GetChildren { watch: bool },
    Exists { number: Expr, watch: bool },
    Delete { number: Expr },
}

/// A choice among the numbers of the last listing.
#[derive(Debug)]
pub(super) struct Pick {
    pub is_highest: bool,
    pub below: Option<Expr>,
    pub above: Option<Expr>,
    pub into: usize,
}

/// The search for the client's own znode in the last listing.
#[derive(Debug)]
pub(super) struct PickOwn {
    pub into: usize,
}

/// `await as LOCAL`: an `await` that stores in the local `into` whether a watch fired.
#[derive(Debug)]
pub(super) struct AwaitAs {
    pub into: usize,
}

pub(super) fn await_as(
    s: &mut Scanner<'_>,
    names: &mut LocalNames,
    _: &mut Vocabulary,
) -> Parsed<OwnOp> {
    let into = names.local(local_name(s)?);
    Ok(OwnOp { sets: vec![into], ..OwnOp::new(AwaitAs { into }) })
}

fn op(lock: LockId, kind: CallKind, into: Option<usize>) -> OwnOp {
    let acquires = matches!(kind, CallKind::Create { .. });
    let ends_section = acquires || matches!(kind, CallKind::Delete { .. });
    let sets = Vec::from_iter(into);
    OwnOp { sets, acquires, ends_section, ..OwnOp::new(Call { lock, kind, into }) }
}

fn skip_quote(s: &mut Scanner<'_>) {
    if s.peek_text().starts_with(is_quote) {
        s.accept(s.peek_text());
    }
}

/// `lock`, `/lock` or `/locks/lock`, also after an opening quote.
fn parent(s: &mut Scanner<'_>, known: &Vocabulary) -> Parsed<LockId> {
    skip_quote(s);
    if s.accept("/") && s.peek_second() == "/" && s.accept("locks") {
        s.accept("/");
    }
    let is_unknown = s.peek().is_some() && !known.cells.iter().any(|cell| cell == s.peek_text());
    known.lock(s).map_err(|mut error| {
        if is_unknown && !error.message.ends_with('?') {
            error.message +=
                "; only a lock’s path has znodes, and only a lesson file can name more `locks`";
        }
        error
    })
}

/// `lock/NUMBER`, or the number alone for the first lock.
fn child(
    s: &mut Scanner<'_>,
    names: &mut LocalNames,
    known: &Vocabulary,
) -> Parsed<(LockId, Expr)> {
    let first = s.peek_text();
    let is_path = first == "/" || known.locks.iter().any(|lock| lock == first);
    let lock = if is_path { parent(s, known)? } else { LockId(0) };
    if is_path && !s.accept("/") || s.peek().is_none() || first.starts_with(is_quote) {
        return Err(s.expected(
            "a local with a znode’s number, as in `lock/mine`; a program cannot reach the parent",
        ));
    }
    Ok((lock, names.operand(s)?))
}

fn watch(s: &mut Scanner<'_>) -> bool {
    s.accept(",");
    if s.accept("with") {
        s.accept("a");
    }
    let is_named = s.accept_keyword("watch");
    s.accept("=");
    s.accept_keyword("true") || !s.accept_keyword("false") && is_named
}

fn result(s: &mut Scanner<'_>, names: &mut LocalNames) -> Parsed<Option<usize>> {
    Ok(if s.accept_keyword("as") { Some(names.local(local_name(s)?)) } else { None })
}

pub(super) fn create(
    s: &mut Scanner<'_>,
    names: &mut LocalNames,
    known: &mut Vocabulary,
) -> Parsed<OwnOp> {
    let (lock, mut prefix) = (parent(s, known)?, String::from(PREFIX));
    let (mut is_ephemeral, mut is_sequential) = (false, false);
    let is_flag = |word: &str| {
        let mut parts = word.split('_').map(str::to_ascii_lowercase);
        parts.all(|part| ["ephemeral", "sequential", "persistent"].contains(&&*part))
    };
    if s.accept("/") && s.peek_text().starts_with(char::is_alphabetic) && !is_flag(s.peek_text()) {
        // A hyphen parts the name from its number.
        prefix = format!("{}-", s.take("a name")?.text);
        s.accept("-");
    }
    skip_quote(s);
    while s.accept(",") || s.accept("|") || is_flag(s.peek_text()) {
        if is_flag(s.peek_text()) {
            let flag = s.take("a flag")?.text.to_ascii_lowercase();
            is_ephemeral |= flag.contains("ephemeral");
            is_sequential |= flag.contains("sequential");
        }
    }
    if !is_sequential {
        return Err(s.expected(
            "the flag `sequential`, as in `create lock ephemeral sequential as mine`; only \
             numbered znodes are simulated in programs",
        ));
    }
    let mode = match is_ephemeral {
        true => CreateMode::EphemeralSequential,
        false => CreateMode::PersistentSequential,
    };
    Ok(op(lock, CallKind::Create { prefix: prefix.into(), mode }, result(s, names)?))
}

pub(super) fn get_children(
    s: &mut Scanner<'_>,
    _: &mut LocalNames,
    known: &mut Vocabulary,
) -> Parsed<OwnOp> {
    let names_none = ["", "watch", "with", "as"].contains(&s.peek_text());
    let lock = if names_none { LockId(0) } else { parent(s, known)? };
    skip_quote(s);
    let watch = watch(s);
    if s.peek_text() == "as" {
        return Err(s.expected(
            "the end of the line; a local holds no list, so the client keeps it for `pick`, as in \
             `pick lowest as first`",
        ));
    }
    Ok(op(lock, CallKind::GetChildren { watch }, None))
}

pub(super) fn exists(
    s: &mut Scanner<'_>,
    names: &mut LocalNames,
    known: &mut Vocabulary,
) -> Parsed<OwnOp> {
    let (lock, number) = child(s, names, known)?;
    let kind = CallKind::Exists { number, watch: watch(s) };
    Ok(op(lock, kind, result(s, names)?))
}

pub(super) fn delete(
    s: &mut Scanner<'_>,
    names: &mut LocalNames,
    known: &mut Vocabulary,
) -> Parsed<OwnOp> {
    let (lock, number) = child(s, names, known)?;
    Ok(op(lock, CallKind::Delete { number }, None))
}

pub(super) fn pick(
    s: &mut Scanner<'_>,
    names: &mut LocalNames,
    _: &mut Vocabulary,
) -> Parsed<OwnOp> {
    if s.accept("own") {
        let into = picked_local(s, names)?;
        return Ok(OwnOp { sets: vec![into], ..OwnOp::new(PickOwn { into }) });
    }
    let is_highest = s.accept("highest");
    if !is_highest && !s.accept("lowest") {
        return Err(s.expected("`lowest`, `highest` or `own`"));
    }
    let (mut below, mut above) = (None, None);
    loop {
        if below.is_none() && s.accept("below") {
            below = Some(names.operand(s)?);
        } else if above.is_none() && s.accept("above") {
            above = Some(names.operand(s)?);
        } else {
            break;
        }
    }
    if !["", "as", "below", "above"].contains(&s.peek_text()) {
        return Err(s.expected(
"`below`, `above` or `as`; `pick` sees only numbers and no prefix, so a read-write lock \
             cannot be written with it, but `acquire shared` runs that recipe",
));
    }
    let into = picked_local(s, names)?;
    Ok(OwnOp { sets: vec![into], ..OwnOp::new(Pick { is_highest, below, above, into }) })
}

fn picked_local(s: &mut Scanner<'_>, names: &mut LocalNames) -> Parsed<usize> {
    result(s, names)?.ok_or_else(|| s.expected("`as` with a name for the number"))
}

/// Refuses `getData` and `setData`.
pub(super) fn data_call(
    s: &mut Scanner<'_>,
    _: &mut LocalNames,
    _: &mut Vocabulary,
) -> Parsed<OwnOp> {
    let message = "a program’s znodes have no data here; `exists lock/x watch` watches one";
    Err(LineError { at: s.line().len() - s.line().trim_start().len(), message: message.into() })
}
