//! Tells a mail service from a storage, so that the pictures show emails in place of its cells.

use lockscope_core::judge::{CellId, Testimony};
use lockscope_core::run::{NodeKind, Run};
use lockscope_core::sim::ProcId;
use lockscope_narrate::{cell_label, has_label};

/// What a write to an inbox's cell is called: `email`, unless the lesson has a label for the cell.
pub fn email_name(run: &Run, cell: CellId) -> &str {
    if has_label(run, cell) { cell_label(run, cell) } else { "email" }
}

/// Whether a node's label calls it a mail service, and each write to it is an email.
/// That is so if it has one cell, or if all its writes do a `job`.
pub fn is_inbox(run: &Run, node: ProcId) -> bool {
    let (names, is_mail) = (run.names(), |word: &str| {
        ["mail", "email"].iter().any(|mail| word.eq_ignore_ascii_case(mail))
    });
    let own = names.node(node);
    if own.kind != NodeKind::Resource || !own.label.split(' ').any(is_mail) {
        return false;
    }
    let notes = || run.record.events.iter().filter_map(|event| event.note());
    let does_job = |writer| {
        notes().any(|note| matches!(note, Testimony::Job { section, .. } if *section == writer))
    };
    names.homes.iter().filter(|home| **home == node).count() == 1
        || notes().all(|note| match note {
            Testimony::Write(op, _) if names.homes.get(usize::from(op.cell.0)) == Some(&node) => {
                does_job(op.section)
            }
            _ => true,
        })
}

/// Whether a write to this cell is an email.
pub(crate) fn is_email(run: &Run, cell: CellId) -> bool {
    run.names().homes.get(usize::from(cell.0)).is_some_and(|home| is_inbox(run, *home))
}
