//! How labels name several nodes, a session and the value of a cell, and the order of the lanes.

use lockscope_core::judge::CellId;
use lockscope_core::run::{NodeKind, Run};
use lockscope_core::sim::{EventId, Micros, ProcId};
use lockscope_narrate as narrate;

/// Formats an access as `write 90`. It names the cell, as in `write x = 90`, if there are several
/// cells, or if the lesson gives the cell a label but no value format.
pub(crate) fn value(run: &Run, verb: &str, cell: CellId, value: i64) -> String {
    let has_format = narrate::cell_value(run, cell, value, Micros::ZERO).is_some();
    let value = narrate::pictured_value(run, cell, value, Micros::ZERO);
    match run.names().cells.len() {
        0 | 1 if has_format || !narrate::has_label(run, cell) => format!("{verb}{value}"),
        _ => format!("{verb}{} = {value}", narrate::cell_label(run, cell)),
    }
}

/// Names a session: `A’s session`. Adds an ordinal if the client had several sessions before the
/// event.
pub(crate) fn session(run: &Run, client: ProcId, which: u16, event: EventId) -> String {
    let (who, noun) = (narrate::short_name(run, client), run.names().wording.untimed_grant);
    let before = event.0.checked_sub(1).map(EventId);
    if which > 1 || before.is_some_and(|last| run.has_had_two_sessions(client, last)) {
        return format!("{who}’s {} {noun}", narrate::ordinal(which));
    }
    format!("{who}’s {noun}")
}

/// The name of one of a node's tasks.
pub(crate) fn task_name(run: &Run, node: ProcId, task: usize) -> String {
    let tasks = run.names().tasks.get(usize::from(node.0));
    tasks.and_then(|t| t.get(task)).cloned().unwrap_or_default()
}

/// Several nodes in few words: `A, B`, `Redis D, E`, or `Redis` for all servers of the group.
pub(crate) fn listed(run: &Run, nodes: &[ProcId]) -> String {
    let names = run.names();
    let others = nodes.iter().filter(|node| names.member(**node).is_none());
    let mut parts: Vec<String> = others.map(|node| narrate::short_name(run, *node)).collect();
    let members: Vec<&str> = nodes.iter().filter_map(|node| names.member(*node)).collect();
    if let Some(group) = names.group.filter(|_| !members.is_empty()) {
        let all = members.len() == names.of_kind(NodeKind::Service).count();
        parts.push(if all {
            group.each.trim().into()
        } else {
            format!("{}{}", group.each, members.join(", "))
        });
    }
    parts.join(", ")
}

/// The nodes from left to right. The lock service comes first, so that no write crosses its lane.
pub(crate) fn lane_order(run: &Run) -> Vec<ProcId> {
    let kinds = [NodeKind::Service, NodeKind::Client, NodeKind::Gateway, NodeKind::Resource];
    kinds.into_iter().flat_map(|kind| run.names().of_kind(kind)).collect()
}
