//! Lists the systems that have recordings, and hands each transcript to its system.

use super::replay::Replayed;
use super::system::{RecordedSystem, ShellOutput};
use super::transcript::Transcript;

/// The systems, in the order of the evidence page.
const SYSTEMS: &[RecordedSystem] =
    &[super::redis::SYSTEM, super::zookeeper::SYSTEM, super::postgres::SYSTEM, super::etcd::SYSTEM];

/// The system that transcripts call by this name.
pub fn find(name: &str) -> Option<&'static RecordedSystem> {
    SYSTEMS.iter().find(|system| system.names.contains(&name))
}

/// Known differences between the simulated and the real servers.
pub fn deviations() -> impl Iterator<Item = &'static str> {
    SYSTEMS.iter().flat_map(|system| system.deviations).copied()
}

/// Runs shell lines in order against simulated servers, and returns each line's output.
///
/// The lines go to the last listed system whose client they call, or else to the first system.
pub fn run_shell(lines: &[&str]) -> Vec<ShellOutput> {
    // A command can also be inside `$(…)`, a pipe or a loop.
    let commands = lines.iter().flat_map(|line| line.split(['(', '|', ';']));
    let programs = commands.filter_map(|one| one.split_whitespace().find(|word| *word != "do"));
    let programs = Vec::from_iter(programs);
    let system = SYSTEMS.iter().rfind(|system| programs.contains(&system.shell_client));
    (system.unwrap_or(&SYSTEMS[0]).run_shell)(lines)
}

/// Plays a transcript.
pub fn replay(transcript: &Transcript) -> Replayed {
    if let Some(field) = &transcript.unknown {
        return Replayed::none(transcript, &format!("a `meta` with {field}"));
    }
    let name = &transcript.system;
    match find(name) {
        Some(system) => (system.replay)(transcript),
        None => Replayed::none(transcript, &format!("the system `{name}`")),
    }
}
