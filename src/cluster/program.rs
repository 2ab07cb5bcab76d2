//! What the compiled programs do. The picture never searches their text, which may have comments.

use lockscope_core::run::Run;
use lockscope_core::sim::{Instr, Line, ProcId, Scanner};
use lockscope_core::systems::{Condition, Op};

/// The compiled lines of all tasks of a node.
pub(crate) fn lines(run: &Run, node: ProcId) -> impl Iterator<Item = &Line<Op>> {
    run.compiled.plan.procs[usize::from(node.0)].tasks.iter().flat_map(|task| &task.lines)
}

/// The conditions of all writes of all programs.
pub(crate) fn conditions(run: &Run) -> impl Iterator<Item = &Condition> {
    let nodes = (0..run.compiled.plan.procs.len() as u16).map(ProcId);
    nodes.flat_map(|node| lines(run, node)).filter_map(|line| match &line.instr {
        Instr::Call(Op::Write { condition, .. }) => condition.as_deref(),
        _ => None,
    })
}

/// The words and signs of a line, as the compiler reads them.
pub(crate) fn tokens(line: &str) -> Vec<&str> {
    let mut scanner = Scanner::new(line);
    let all = std::iter::from_fn(|| scanner.take("").ok().map(|token| token.text));
    all.take_while(|token| *token != "#").collect()
}

/// Tokens with the usual spaces between them: `write x = -(a + 1)`.
pub(crate) fn spelled<T: AsRef<str>>(tokens: &[T]) -> String {
    let is_value =
        |token: &str| token.ends_with(|c: char| c.is_alphanumeric() || "_)…".contains(c));
    let (mut text, mut before) = (String::new(), ["", ""]);
    for token in tokens.iter().map(AsRef::as_ref) {
        let is_sign = before[1] == "-" && !is_value(before[0]);
        let is_call = token == "(" && is_value(before[1]) && !SPACED.contains(&before[1]);
        let clings = [",", ")", ":"].contains(&token) || ["", "(", "!"].contains(&before[1]);
        if !(is_sign || is_call || clings) {
            text.push(' ');
        }
        text.push_str(token);
        before = [before[1], token];
    }
    text
}

/// A bracket after one of these words opens no call.
const SPACED: [&str; 5] = ["where", "and", "or", "not", "fence"];
