//! Finds a client that reads rows between two commits of another client's section, and then writes.
//!
//! Each commit is atomic, so there is a serial order. Whether the reader saw half of an update depends
//! on whether the writer meant them as one.

use super::ids::{RowId, Section};
use crate::sim::{EventId, Table};

/// Some columns of a row, at a commit or as of one.
type Access = (RowId, u64, EventId);

#[derive(Clone, Default, Debug)]
pub(super) struct SplitUpdates {
    reads: Table<Section, Vec<Access>>,
    changes: Table<Section, Vec<Access>>,
}

impl SplitUpdates {
    pub fn read(&mut self, section: Section, access: Access) {
        self.reads.entry(section).or_default().push(access);
    }

    pub fn change(&mut self, section: Section, access: Access) {
        self.changes.entry(section).or_default().push(access);
    }

    /// A writer, and a reader that has seen its change of one row and missed that of another.
    pub fn half_seen(&self, has_effect: impl Fn(Section) -> bool) -> Option<[Section; 2]> {
        let is_split = |all: &[Access]| all.iter().any(|one| one.2 != all[0].2);
        let writers = Vec::from_iter(self.changes.iter().filter(|(_, all)| is_split(all)));
        let mut readers = self.reads.iter().filter(|(own, all)| all.len() > 1 && has_effect(**own));
        readers.find_map(|(reader, reads)| {
            let has_seen = |&(row, columns, committed): &Access| {
                let last = reads.iter().rfind(|read| read.0 == row && read.1 & columns != 0)?;
                Some((row, committed <= last.2))
            };
            let (writer, _) = writers.iter().find(|(writer, changes)| {
                let views = || changes.iter().filter_map(has_seen);
                writer.client != reader.client
                    && views().any(|one| views().any(|two| one.0 != two.0 && one.1 != two.1))
            })?;
            Some([**writer, *reader])
        })
    }
}
