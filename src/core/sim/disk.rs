//! A simulated disk, which decides what survives a crash.

use super::domain::CrashKind;

/// Disk state in two layers: the operating system's cache and durable storage.
///
/// Actor state outside a `Disk` is volatile.
#[derive(Clone, PartialEq, Eq, Default, Debug)]
pub struct Disk<T> {
    cached: T,
    durable: T,
}

impl<T: Clone> Disk<T> {
    /// A disk that holds `value` durably.
    pub fn new(value: T) -> Disk<T> {
        Disk { cached: value.clone(), durable: value }
    }

    /// The current value, including unsynced writes.
    pub fn read(&self) -> &T {
        &self.cached
    }

    /// Gives write access to the cached value. A power loss discards unsynced changes.
    pub fn write(&mut self) -> &mut T {
        &mut self.cached
    }

    /// Makes everything written durable (`fsync`).
    pub fn sync(&mut self) {
        self.durable.clone_from(&self.cached);
    }

    /// Keeps only the data that survives this kind of crash.
    pub fn crash(&mut self, how: CrashKind) {
        match how {
            CrashKind::Kill => {}
            CrashKind::Power => self.cached.clone_from(&self.durable),
            CrashKind::Clean => self.sync(),
        }
    }
}
