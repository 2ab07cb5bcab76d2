//! `lockscope replay`: checks the simulated servers for conformance with transcripts of real
//! servers.

use super::args::Args;
use super::{Report, clean};
use crate::conformance::{Replayed, read, replay};
use crate::input;

/// Runs the command.
pub fn command(arguments: &[&str]) -> Report {
    let files = match Args::sort(arguments, &[]) {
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
