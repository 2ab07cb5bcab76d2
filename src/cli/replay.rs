//! `lockscope replay`: checks the simulated servers for conformance with transcripts of real
//! servers.

use lockscope_conformance::{Replayed, read, replay};
use lockscope_lesson::{FileKind, input};

use super::output::{Report, clean};

/// Compare the simulated servers with transcripts of real servers.
#[derive(clap::Args)]
#[command(after_help = "\
Compares every reply, every notification and every relation between values. Prints each difference
as file:line, with the recorded and the simulated result. Names each unmodelled feature and counts
it as a failure. The last line is

N passed, N failed, N not modelled

It counts the steps of all files, and the relations in each transcript's last line. A step passes if
its reply and the notifications after it match the recording. Errors are compared by their first word.

Exit code: 0 all passed; 1 some did not pass; 2 bad usage, or a file that is not a transcript.")]
pub struct Options {
    /// Transcripts of real servers, as JSON Lines.
    #[arg(value_name = "FILE", required = true)]
    files: Vec<String>,
}

/// Runs the command.
pub fn command(options: &Options) -> Report {
    let (mut report, mut all) = (Report::default(), Replayed::default());
    for file in &options.files {
        match text(file)
            .and_then(|text| read(&text).map_err(|e| format!("{}: {}", e.line, e.message)))
        {
            Ok(transcript) => {
                let replayed = replay(&transcript);
                for (line, difference) in &replayed.differences {
                    report.out += &(clean(&format!("{file}:{line}: {difference}")) + "\n");
                }
                report.out += &(clean(&format!("{file}: {}", sum(&replayed))) + "\n");
                all.passed += replayed.passed;
                all.failed += replayed.failed;
                all.not_modelled += replayed.not_modelled;
            }
            Err(why) => {
                report.code = 2;
                report.errors.push(format!("{file}:{why}"));
            }
        }
    }
    report.out += &sum(&all);
    report.out.push('\n');
    if all.failed + all.not_modelled > 0 {
        report.code = report.code.max(1);
    }
    report
}

fn sum(replayed: &Replayed) -> String {
    let Replayed { passed, failed, not_modelled, .. } = replayed;
    format!("{passed} passed, {failed} failed, {not_modelled} not modelled")
}

fn text(file: &str) -> Result<String, String> {
    let bytes = input::bytes(file).map_err(|why| format!(" this cannot be read: {why}"))?;
    let kind = FileKind::of(file, &bytes);
    if let Some(why) = kind.refusal(&[FileKind::Transcript], FileKind::Transcript.noun()) {
        return Err(format!("1: {why}"));
    }
    input::text(&bytes)
        .map_err(|error| format!("{}: {}", error.before.split('\n').count(), error.message))
}
