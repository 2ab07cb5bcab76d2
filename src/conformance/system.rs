//! Describes a system that has recordings.

use serde_json::Value;

use super::replay::Replayed;
use super::transcript::{NotModelled, Step, Transcript};

/// The output of a shell line without its final line break, or the unmodelled feature.
pub type ShellOutput = Result<String, NotModelled>;

/// Everything that the rest of the program needs from one system's folder.
pub struct RecordedSystem {
    /// The values of `system` in its transcripts.
    pub names: &'static [&'static str],
    /// Known differences between the simulated and the real servers.
    pub deviations: &'static [&'static str],
    /// Plays a transcript.
    pub replay: fn(&Transcript) -> Replayed,
    /// The name of its command-line client.
    pub shell_client: &'static str,
    /// Runs a lesson's shell lines in order.
    pub run_shell: fn(&[&str]) -> Vec<ShellOutput>,
    /// Spells a transcript's server version for readers.
    pub version_text: fn(&str) -> String,
    /// The heading for a folder of recordings, from the system's name and the server version.
    pub heading: fn(&str, &str) -> String,
    /// Formats a client's request. `None` selects the shared format.
    pub request_text: fn(&Step) -> Option<String>,
    /// Formats a recorded reply. `None` selects the shared format.
    pub reply_text: fn(&Value) -> Option<String>,
    /// Formats a recorded push message. `None` selects the shared format.
    pub event_text: fn(&Value) -> Option<String>,
}
