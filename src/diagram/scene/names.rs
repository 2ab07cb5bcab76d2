//! How labels name a client, a session and the value of a cell.

use crate::judge::CellId;
use crate::narrate;
use crate::run::{NodeKind, Run};
use crate::sim::{EventId, ProcId};

/// `write 90`, or `write x = 90` where there are several cells.
pub(crate) fn value(run: &Run, verb: &str, cell: CellId, value: i64) -> String {
    match run.names().cells.len() {
        0 | 1 => format!("{verb}{value}"),
        _ => format!("{verb}{} = {value}", run.names().cell(cell)),
    }
}

/// A client's name where there is little room: `A` for `Client A`.
pub(crate) fn short(run: &Run, node: ProcId) -> String {
    let node = run.names().node(node);
    let short = node.label.strip_prefix("Client ").filter(|_| node.kind == NodeKind::Client);
    short.unwrap_or(&node.label).to_string()
}

/// Names a session: `A’s session`. Adds an ordinal if the client had several sessions before the
/// event.
pub(crate) fn session(run: &Run, client: ProcId, which: u16, event: EventId) -> String {
    let who = short(run, client);
    let before = event.0.checked_sub(1).map(EventId);
    if which > 1 || before.is_some_and(|last| run.has_had_two_sessions(client, last)) {
        return format!("{who}’s {} session", narrate::ordinal(which));
    }
    format!("{who}’s session")
}
