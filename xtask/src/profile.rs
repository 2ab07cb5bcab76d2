//! The kinds of build.

use std::path::PathBuf;

use crate::workspace::root;

/// The optimisation level.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Profile {
    /// Cargo's profile `dev`. It compiles quickly; the page is one large module, and slower.
    Dev,
    /// Fully optimised and split into chunks, for publishing.
    Release,
    /// The same without Node.js, because `cargo install` may run no other installer.
    Install,
}

impl Profile {
    /// Where a program that was built in this clone looks for the bundle.
    pub fn bundle(self) -> PathBuf {
        root().join(if self == Profile::Dev {
            "target/dev.bundle"
        } else {
            "target/lockscope.bundle"
        })
    }
}
