//! Generates the random values that identify a client's lock attempts.

use crate::sim::{Cx, Purpose, up_to};
use crate::systems::Locks;

/// The values that a client has drawn.
#[derive(Clone, Default, Debug)]
pub(super) struct LockValues {
    /// A duplicate counts too, so that the next draw differs.
    draws: u64,
    /// Whether each number has been drawn.
    taken: Vec<bool>,
}

impl LockValues {
    /// The number of draws so far.
    pub(super) fn count(&self) -> u64 {
        self.draws
    }

    /// A value that is unique among all attempts of all clients. Real values have 160 bits. Four
    /// digits keep the diagram readable and are just as unordered.
    pub(super) fn value(&mut self, cx: &Cx<'_, Locks>) -> i64 {
        const CLIENTS: u64 = 64;
        loop {
            let most = 139.max(self.draws * 2);
            let draw = up_to(cx.random(Purpose::LockValue, self.draws), most);
            self.draws += 1;
            self.taken.resize(most as usize + 1, false);
            if !std::mem::replace(&mut self.taken[draw as usize], true) {
                return 1_000 + (draw * CLIENTS + u64::from(cx.me().0) % CLIENTS) as i64;
            }
        }
    }
}
