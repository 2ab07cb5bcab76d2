//! Generates the random values that identify a client's lock attempts.

use crate::sim::{Cx, Purpose, up_to};
use crate::systems::Locks;

/// The values that a client has drawn. A duplicate also takes a slot, so the next draw differs.
#[derive(Clone, Default, Debug)]
pub(super) struct LockValues(Vec<i64>);

impl LockValues {
    /// The number of draws so far.
    pub(super) fn count(&self) -> u64 {
        self.0.len() as u64
    }

    /// A value that is unique among all attempts of all clients. Real values have 160 bits. Four
    /// digits keep the diagram readable and are just as unordered.
    pub(super) fn value(&mut self, cx: &Cx<'_, Locks>) -> i64 {
        const CLIENTS: u64 = 64;
        loop {
            let ordinal = self.count();
            let draw = up_to(cx.random(Purpose::LockValue, ordinal), 139.max(ordinal * 2));
            let value = 1_000 + (draw * CLIENTS + u64::from(cx.me().0) % CLIENTS) as i64;
            let fresh = !self.0.contains(&value);
            self.0.push(if fresh { value } else { -1 });
            if fresh {
                return value;
            }
        }
    }
}
