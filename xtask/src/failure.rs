//! The error of a command.

/// Why a command failed.
#[derive(Debug)]
pub enum Failure {
    /// The command line makes no sense; exit code 2.
    Usage(String),
    /// The work was tried and failed; exit code 1.
    Work(String),
    /// The work failed and has printed its own last line; exit code 1.
    Told,
}

impl From<String> for Failure {
    fn from(message: String) -> Self {
        Failure::Work(message)
    }
}
