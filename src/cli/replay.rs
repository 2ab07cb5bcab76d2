//! `lockscope replay`: checks the simulated servers for conformance with transcripts of real
//! servers.

use lockscope_conformance::{Replayed, read, replay};
use lockscope_lesson::input;

use super::args::Args;
use super::output::{Report, clean};

/// The text for `--help`.
pub const HELP: &str = "\
lockscope replay FILE...

Replays transcripts of real servers (JSON Lines) against the simulated servers. Compares every reply,
every notification and every relation between values. Prints each difference as file:line, with the
recorded and the simulated result. Names each unmodelled feature and counts it as a failure.
The last line is

N passed, N failed, N not modelled

It counts the steps of all files, and the relations in each transcript's last line. A step passes if
its reply and the notifications after it match the recording. Errors are compared by their first word.

Exit code: 0 all passed; 1 some did not pass; 2 bad usage, or a file that is not a transcript.
";

/// Runs the command.
pub fn command(arguments: &[&str]) -> Report {
    let files = match Args::parse(arguments, &[]) {
        Ok(args) if args.plain.is_empty() => {
            return Report::usage("`lockscope replay` takes the FILE of a transcript.");
        }
        Ok(args) => args.plain,
        Err(message) => return Report::usage(message),
    };
    let (mut report, mut all) = (Report::default(), Replayed::default());
    for file in files {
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
    input::text(&bytes)
        .map_err(|error| format!("{}: {}", error.before.split('\n').count(), error.message))
}
