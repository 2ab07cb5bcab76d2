//! The kinds of build.

/// The optimisation level.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Profile {
    /// Cargo's profile `dev`. It compiles quickly; the page is large and slower.
    Dev,
    /// Fully optimised, for publishing.
    Release,
    /// Optimised without Node.js, because `cargo install` may run no other installer.
    Install,
}
