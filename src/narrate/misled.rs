//! Explains why a client misread the lock queue.

use super::narrator::Narrator;
use crate::run::why as causes;
use crate::sim::EventId;

impl Narrator<'_> {
    /// A trailing clause on why a client assumed a lock that another client holds. Empty if the
    /// client has not listed a queue.
    pub fn misled(&self, id: EventId) -> String {
        let Some(causes::MisreadQueue { own, first, .. }) = causes::look(self.run, id) else {
            return String::new();
        };
        let (other, mine, before) = (self.label(first.client), own.number, first.number);
        if self.setting("lock.sort", id) == "name" {
            return format!(
                ": it sorts the queue by whole names, where its own comes first. By the numbers at their ends {other} \
                 ({before}) stands before it ({mine})"
            );
        }
        if mine == before {
            return format!(
                ": it has the same number as {other}, {mine}, because the counter goes no further, and by name its own \
                 comes first"
            );
        }
        format!(
            ": its number, {mine}, is lower than {before} of {other}, because the counter has run over"
        )
    }
}
