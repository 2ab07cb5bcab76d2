//! Parses the Redis commands that a program writes by name. Each key is a lock of the scenario.

use super::version::Version;
use crate::judge::{Ask, LockId};
use crate::sim::Outcome::{self, Closed, Refused, Rejected, Timeout};
use crate::sim::{Expr, LineError, LocalNames, Micros, Scanner, local_name};
use crate::systems::{OwnOp, OwnWord, Vocabulary, WordDoc, WorkRole};

/// A command on a lock's key.
#[derive(Clone, Debug)]
pub(super) struct Instruction(pub LockId, pub Action);

#[derive(Clone, Debug)]
pub(super) enum Action {
    Set {
        value: Expr,
        only: Only,
        ms: Option<Expr>,
    },
    /// Reads into this local.
    Get(usize),
    Delete,
    DeleteIf(Expr),
    Expire(Expr),
}

#[derive(Clone, Debug)]
pub(super) enum Only {
    Always,
    Absent,
    Equal(Expr),
}

const fn doc(form: &'static str, about: &'static str) -> Option<WordDoc> {
    Some(WordDoc { form, outcomes: &[Outcome::Ok, Refused, Rejected, Timeout, Closed], about })
}

pub(super) const WORDS: &[OwnWord] = &[
    OwnWord {
        keywords: &["SET"],
        parse: set,
        doc: doc(
            "SET LOCK VALUE [NX|IFEQ VALUE] [PX MILLISECONDS]",
            "Sets the key: with `NX` only if it is absent, with `IFEQ` only if it has that value. \
             Without `PX`, the key never expires.",
        ),
    },
    OwnWord {
        keywords: &["GET"],
        parse: |s, names, known| {
            let lock = known.lock(s)?;
            if !s.accept("as") {
                return Err(s.expected("a local for the value, as in `GET lock as owner`"));
            }
            let place = names.local(local_name(s)?);
            Ok(OwnOp { sets: vec![place], ..op(lock, Action::Get(place), Ask::Holder) })
        },
        doc: doc("GET LOCK as LOCAL", "Reads the key. Refused: it is absent, and the local is 0."),
    },
    OwnWord {
        keywords: &["DEL"],
        parse: |s, _, known| Ok(op(known.lock(s)?, Action::Delete, Ask::Release)),
        doc: doc("DEL LOCK", "Deletes the key, whoever has set it."),
    },
    OwnWord {
        keywords: &["DELEX"],
        parse: |s, names, known| {
            let lock = known.lock(s)?;
            if !s.accept_keyword("IFEQ") {
                return Err(s.expected("a comparison, as in `DELEX lock IFEQ me`"));
            }
            Ok(op(lock, Action::DeleteIf(value(s, names)?), Ask::Release))
        },
        doc: doc("DELEX LOCK IFEQ VALUE", "Deletes the key only if it has that value."),
    },
    OwnWord {
        keywords: &["PEXPIRE"],
        parse: |s, names, known| {
            Ok(op(known.lock(s)?, Action::Expire(milliseconds(s, names)?), Ask::Renew))
        },
        doc: doc("PEXPIRE LOCK MILLISECONDS", "Gives the key a new TTL, whoever has set it."),
    },
];

/// The reason why a server of this version cannot run a command.
pub(super) fn missing(version: Version, op: &OwnOp) -> Option<&'static str> {
    let is_known = match op.get::<Instruction>()?.1 {
        Action::Set { only: Only::Equal(_), .. } => version.compares(),
        Action::DeleteIf(_) => version.since(804, 902),
        _ => true,
    };
    (!is_known)
        .then_some("this server is too old for that `IFEQ`; set `redis.version` to `redis-8.4`")
}

fn op(lock: LockId, action: Action, ask: Ask) -> OwnOp {
    OwnOp {
        acquires: ask == Ask::Acquire,
        ends_section: matches!(ask, Ask::Acquire | Ask::Release),
        role: WorkRole { ask: Some(ask), ..WorkRole::default() },
        ..OwnOp::new(Instruction(lock, action))
    }
}

fn set(
    s: &mut Scanner<'_>,
    names: &mut LocalNames,
    known: &mut Vocabulary,
) -> Result<OwnOp, LineError> {
    let (lock, new) = (known.lock(s)?, value(s, names)?);
    let (mut only, mut ms) = (Only::Always, None);
    while s.peek().is_some() {
        let is_open = matches!(only, Only::Always);
        if is_open && s.accept_keyword("NX") {
            only = Only::Absent;
        } else if is_open && s.accept_keyword("IFEQ") {
            only = Only::Equal(value(s, names)?);
        } else if ms.is_none() && s.accept_keyword("PX") {
            ms = Some(milliseconds(s, names)?);
        } else {
            return Err(s.expected("at most one of `NX` and `IFEQ VALUE`, and a TTL as `PX 5000`"));
        }
    }
    let ask =
        if matches!(&only, Only::Equal(old) if *old == new) { Ask::Renew } else { Ask::Acquire };
    Ok(op(lock, Action::Set { value: new, only, ms }, ask))
}

fn value(s: &mut Scanner<'_>, names: &LocalNames) -> Result<Expr, LineError> {
    let is_missing = ["", "NX", "PX", "IFEQ"].iter().any(|w| w.eq_ignore_ascii_case(s.peek_text()));
    Expr::parse(s, &names.locals).map_err(|error| match is_missing {
        true => s.expected("a value for the key: a number or a local"),
        false => error,
    })
}

fn milliseconds(s: &mut Scanner<'_>, names: &LocalNames) -> Result<Expr, LineError> {
    let text = s.peek_text();
    match Micros::parse(text).filter(|_| text.ends_with(char::is_alphabetic)) {
        Some(span) => {
            Err(s.expected(&format!("milliseconds without a unit: `{}`", span.0 / 1_000)))
        }
        None if text.is_empty() => Err(s.expected("milliseconds, such as `5000`")),
        None => Expr::parse(s, &names.locals),
    }
}
