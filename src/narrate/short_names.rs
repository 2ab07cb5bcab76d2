//! A node's name in both pictures, and in the words around them.

use lockscope_core::run::{NodeKind, Run};
use lockscope_core::sim::ProcId;

use super::articles::with_article;

/// `A` for `Client A` and `Consumer A`. `Client 7` is `C7`, because a bare number would read as a
/// place in the queue or as an amount.
pub fn short_name(run: &Run, node: ProcId) -> String {
    let node = run.names().node(node);
    let parts = node.label.split_once(' ').filter(|_| node.kind == NodeKind::Client);
    match parts.filter(|(_, own)| own.len() <= 2) {
        Some((role, own)) if own.starts_with(|c: char| c.is_ascii_digit()) => {
            role.chars().take(1).chain(own.chars()).collect()
        }
        Some((_, own)) if own.len() == 1 => own.into(),
        _ => node.label.clone(),
    }
}

/// `A`, `the storage`, `Client 7`.
pub fn name_in_sentence(run: &Run, node: ProcId) -> String {
    let short = short_name(run, node);
    if short.len() == 1 { short } else { with_article(&run.names().node(node).label) }
}
