//! `lockscope run`: runs one variant of a lesson with the user's edits, and prints the result.

use lockscope_core::run::Run;
use lockscope_core::sim::{Micros, list};
use lockscope_diagram as diagram;
use lockscope_lesson::anchor;
use lockscope_narrate as narrate;

use super::args::Args;
use super::lesson_args::LessonArgs;
use super::output::Report;

/// The text for `--help`.
pub const HELP: &str = "\
lockscope run FILE [OPTION]...

Runs a variant of a lesson, judges it and prints it. FILE may also be a name from `lockscope list`,
or a run that was exported as JSON.

  --variant NAME    The variant to run. [base]
  --edit \"EDIT\"     One more edit, after the variant's own; may be repeated.
                    Example: --edit \"at 3s pause client-a for 12s\"
  --own-edits WORD  keep the variant's own edits, or drop them. [keep]
  --seed N          The random seed.
  --until T         The time limit of the run, such as 20s.
  --format FORMAT   log, json, mermaid, svg or markdown. [the log; a long log collapses repeated
                    lines, such as heartbeats]
  --why EVENT       Print only the causes of that event.
                    Example: --why \"reject resource#1\"
";

const OPTIONS: [&str; 7] =
    ["--variant", "--edit", "--own-edits", "--seed", "--until", "--format", "--why"];
const FORMATS: [&str; 5] = ["log", "json", "mermaid", "svg", "markdown"];

/// Runs the command.
pub fn command(arguments: &[&str]) -> Report {
    match parse(arguments) {
        Ok(options) => carry_out(&options),
        Err(message) => Report::usage(message),
    }
}

/// The parsed arguments.
struct RunOptions<'a> {
    lesson_args: LessonArgs<'a>,
    until: Option<&'a str>,
    /// The output format. `None` selects the log with repetitions folded.
    format: Option<&'a str>,
    /// The event to explain instead of printing the run.
    why: Option<&'a str>,
}

fn parse<'a>(arguments: &[&'a str]) -> Result<RunOptions<'a>, String> {
    let args = Args::parse(arguments, &OPTIONS)?;
    let lesson_args = LessonArgs::of(&args, "run")?;
    let format = args.one("--format")?;
    if let Some(format) = format.filter(|format| !FORMATS.contains(format)) {
        let known = list(FORMATS);
        return Err(format!("There is no format `{format}`; the formats are {known}."));
    }
    let until = args.one("--until")?;
    if let Some(text) = until
        && Micros::parse(text).is_none()
    {
        return Err(format!("Found `{text}` for --until, expected {}.", Micros::wanted(text)));
    }
    Ok(RunOptions { lesson_args, until, format, why: args.one("--why")? })
}

fn carry_out(options: &RunOptions<'_>) -> Report {
    let lesson_args = &options.lesson_args;
    let mut lesson = match lesson_args.lesson() {
        Ok(lesson) => lesson,
        Err(report) => return report,
    };
    if let Some(until) = options.until {
        lesson.scenario.until = until.into();
    }
    if !lesson_args.own_edits {
        lesson.variants.iter_mut().for_each(|v| v.edits.clear());
    }
    match lesson.compile(lesson_args.variant, &lesson_args.edits) {
        Ok(compiled) => {
            let run = Run::of(compiled);
            match options.why {
                None => printed(&run, options.format),
                Some(event) => match anchor(&run, event) {
                    Ok(id) => Report::done(narrate::why_text(&run, id)),
                    Err(message) => Report::refused(vec![format!("--why \"{event}\": {message}")]),
                },
            }
        }
        Err(errors) => lesson_args.refused(&lesson, &errors),
    }
}

fn printed(run: &Run, format: Option<&str>) -> Report {
    let Some(format) = format else { return Report::done(narrate::folded_log(run)) };
    let out = match format {
        "json" => return Report::streamed(&narrate::json(run)),
        "mermaid" => narrate::mermaid(run),
        "svg" => diagram::svg(run, &diagram::layout(run, &diagram::Layout::default())),
        "markdown" => narrate::markdown(run),
        _ => narrate::log(run),
    };
    let is_too_long = format == "mermaid" && !narrate::fits_mermaid(&out);
    let warning = is_too_long.then(|| narrate::TOO_LONG_FOR_MERMAID.into());
    Report { errors: warning.into_iter().collect(), ..Report::done(out) }
}
