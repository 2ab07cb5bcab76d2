//! Parses Redis commands for Redlock's nodes. Each names its nodes: `on all`, or `on redis-a`.

use std::rc::Rc;

use super::instruction::Instruction;
use super::words::WORDS;
use crate::sim::Outcome::{self, Closed, Refused, Rejected, Timeout};
use crate::sim::{Expr, LineError, LocalNames, Scanner, local_name, script_in};
use crate::systems::{OwnOp, OwnWord, Vocabulary, WordDoc};

/// A command with the nodes that get it.
#[derive(Debug)]
pub(super) struct NodeCommand {
    /// The command as it would go to a single server.
    pub single: OwnOp,
    /// The number of its only node, from 1. `None` for all nodes.
    pub node: Option<Expr>,
    /// The local for the one reply, or for the number of nodes that say yes.
    pub into: Option<usize>,
}

const DOC: WordDoc = WordDoc {
    form: "COMMAND on all|NODE [as LOCAL]",
    outcomes: &[Outcome::Ok, Refused, Rejected, Timeout, Closed],
    about: "Sends one of Redis’s commands or `EVAL` to all nodes at once, or to one: `redis-a`, or \
            a number from 1. With `all`, the local counts the nodes that say yes, and `ok` means \
            that at least one has.",
};

pub(super) const REDLOCK_WORDS: &[OwnWord] = &{
    let mut words = [WORDS[0]; WORDS.len()];
    let mut index = 0;
    while index < words.len() {
        let doc = if index == 0 { Some(DOC) } else { None };
        words[index] = OwnWord { keywords: WORDS[index].keywords, parse, doc };
        index += 1;
    }
    words
};

/// The byte of the last `on` outside a script.
fn place_of_on(line: &str) -> Option<usize> {
    let is_script = Scanner::new(line).peek_text().eq_ignore_ascii_case("EVAL");
    let start = script_in(line).filter(|_| is_script).map_or(0, |script| script.1);
    let (mut s, mut found) = (Scanner::new(line), None);
    s.skip_to(start);
    while s.peek().is_some() {
        if s.peek_text().eq_ignore_ascii_case("on") {
            found = Some(line.len() - s.rest().len());
        }
        s.accept(s.peek_text());
    }
    found
}

fn parse(
    s: &mut Scanner<'_>,
    names: &mut LocalNames,
    known: &mut Vocabulary,
) -> Result<OwnOp, LineError> {
    let line = s.line();
    let on = place_of_on(line).unwrap_or(line.len());
    let mut command = Scanner::new(&line[..on]);
    let word = WORDS.iter().find(|word| command.accept_keyword(word.keywords[0]));
    let single = (word.ok_or_else(|| s.expected("a command"))?.parse)(&mut command, names, known)?;
    command.end()?;
    s.skip_to(on);
    if !s.accept_keyword("on") {
        return Err(s.expected("the nodes for this command: `on all`, or one as in `on redis-a`"));
    }
    let node = node(s, names)?;
    let into = match s.accept_keyword("as") {
        true => Some(names.local(local_name(s)?)),
        false => single.get::<Rc<Instruction>>().and_then(|instruction| instruction.into),
    };
    let sets = Vec::from_iter(into);
    Ok(OwnOp {
        sets,
        content: Rc::new(NodeCommand { single: single.clone(), node, into }),
        ..single
    })
}

fn node(s: &mut Scanner<'_>, names: &mut LocalNames) -> Result<Option<Expr>, LineError> {
    if s.accept_keyword("all") {
        s.accept_keyword("nodes");
        return Ok(None);
    }
    if let Some(&[letter @ b'a'..=b'z']) = s.peek_text().strip_prefix("redis-").map(str::as_bytes) {
        s.accept(s.peek_text());
        return Ok(Some(Expr::Const(i64::from(letter - b'a') + 1)));
    }
    let wrong = s.expected("`all`, a node such as `redis-a`, or its number from 1");
    names.operand(s).map(Some).map_err(|_| wrong)
}
