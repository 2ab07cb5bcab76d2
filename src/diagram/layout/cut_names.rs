//! Shortens a node's name to the width that it may take.

use lockscope_core::run::{NodeKind, Run};
use lockscope_core::sim::ProcId;

use crate::text_width::{SIZE, fit, width};

/// The first thing to go from a name that is too wide. Fifty lanes have room for `37`, and no more.
fn without_role(run: &Run, node: ProcId) -> String {
    let node = run.names().node(node);
    let rest = node.label.strip_prefix("Client ").filter(|_| node.kind == NodeKind::Client);
    rest.unwrap_or(&node.label).to_string()
}

/// Shortens a name to a width. Names with a common prefix keep their distinguishing end: `Paym… 1`
/// for `Payment worker 1`.
pub(crate) fn cut_short(run: &Run, node: ProcId, most: i32, size: i32, strong: bool) -> String {
    let (name, nodes) = (without_role(run, node), run.names().nodes.len() as u16);
    let cut = fit(&name, most, size, strong);
    if cut == name {
        return cut;
    }
    let others =
        (0..nodes).map(|other| without_role(run, ProcId(other))).filter(|other| *other != name);
    let alike = others.filter(|other| fit(other, most, size, strong) == cut);
    // Find the first word in which the names differ.
    let differ = |other: String| {
        let same = name.char_indices().zip(other.chars()).find(|((_, a), b)| a != b);
        let at = same.map_or(name.len().min(other.len()), |((at, _), _)| at);
        name.get(..at).and_then(|same| same.rfind([' ', '-'])).unwrap_or(0)
    };
    let Some((begin, end)) = alike.map(differ).min().and_then(|at| name.split_at_checked(at))
    else {
        return cut;
    };
    let room = most - width(end, size, strong, false);
    fit(&format!("{}{end}", fit(begin, room, size, strong)), most, size, strong).trim().into()
}

/// The short name of a client in a crowd.
pub(super) fn crowd_name(run: &Run, node: ProcId, most: i32) -> String {
    let name = without_role(run, node);
    if width(&name, SIZE, false, false) <= most + 2 {
        name
    } else {
        cut_short(run, node, most, SIZE, false)
    }
}
