//! Rebuilds the history of a database's rows from a run's events, because no server stores it.

use super::{Report, Testimony};
use crate::sim::{Event, Micros, ProcId};

/// A change of a row that has been committed.
#[derive(Clone, Copy, Debug)]
pub struct CommittedChange<'e> {
    /// The time of the commit.
    pub at: Micros,
    /// The writer.
    pub client: Option<ProcId>,
    /// The index of the table.
    pub table: usize,
    /// The row's id.
    pub id: i64,
    /// The row's new values, or `None` for a deletion.
    pub values: Option<&'e [i64]>,
}

/// The row changes that were committed during `past`, in commit order. Empty if a failover lost any
/// commits.
pub fn committed_changes(past: &[Event<Testimony>]) -> Vec<CommittedChange<'_>> {
    let (mut open, mut committed) = (Vec::new(), Vec::new());
    for event in past {
        let Some(Testimony::Own(reported)) = event.note() else { continue };
        match reported.report.as_ref().map(|sealed| &*sealed.0) {
            Some(Report::Changes(row, transaction)) => {
                let change = CommittedChange {
                    at: event.at,
                    client: reported.client,
                    table: usize::from(row.write.query.table),
                    id: row.id,
                    values: row.values.as_deref(),
                };
                match transaction {
                    Some(transaction) => open.push((*transaction, change)),
                    None => committed.push(change),
                }
            }
            Some(Report::Commits(ended, _)) => {
                let changes = open.extract_if(.., |(transaction, _)| transaction == ended);
                committed
                    .extend(changes.map(|(_, change)| CommittedChange { at: event.at, ..change }));
            }
            Some(Report::RollsBack(ended, _)) => {
                open.retain(|(transaction, _)| transaction != ended)
            }
            // A failover undid some commits, so the earlier events are no longer a reliable
            // history.
            Some(Report::Loses(..)) => return Vec::new(),
            _ => {}
        }
    }
    committed
}
