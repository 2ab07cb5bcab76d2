//! `lockscope run`: runs one variant of a lesson with the user's edits, and prints the result.

use lockscope_core::run::Run;
use lockscope_core::sim::Micros;
use lockscope_diagram as diagram;
use lockscope_lesson::anchor;
use lockscope_narrate as narrate;

use super::lesson_args::{LessonArgs, OwnEdits};
use super::output::{Report, complain};
use super::program_notes::program_notes;

/// Run a lesson, judge it and print what happens.
#[derive(clap::Args)]
pub struct Options {
    #[command(flatten)]
    lesson_args: LessonArgs,
    /// What to do with the variant's own edits.
    #[arg(long, value_name = "WORD", default_value = "keep")]
    own_edits: OwnEdits,
    /// The time limit of the run, such as 20s.
    #[arg(long, value_name = "T", value_parser = duration)]
    until: Option<String>,
    /// What to print. Without it, the log; a long one then collapses repeated lines,
    /// such as heartbeats
    #[arg(long, verbatim_doc_comment)]
    format: Option<Format>,
    /// Print only the causes of that event, such as "reject resource#1".
    #[arg(long, value_name = "EVENT")]
    why: Option<String>,
}

#[derive(Clone, Copy, PartialEq, Eq, clap::ValueEnum)]
enum Format {
    Log,
    Json,
    Mermaid,
    Svg,
    StorySvg,
    TimingSvg,
    Markdown,
}

/// A scenario keeps its time limit as text.
fn duration(text: &str) -> Result<String, String> {
    let wrong = || format!("expected {}", Micros::wanted(text));
    Micros::parse(text).map(|_| text.into()).ok_or_else(wrong)
}

/// Runs the command.
pub fn command(options: &Options) -> Result<Report, Report> {
    let args = &options.lesson_args;
    let mut lesson = args.lesson()?;
    if let Some(until) = &options.until {
        lesson.scenario.until = until.clone();
    }
    if options.own_edits == OwnEdits::Drop {
        lesson.variants.iter_mut().for_each(|v| v.edits.clear());
    }
    let compiled = lesson.compile(&args.variant, &args.edits);
    let run = Run::of(compiled.map_err(|errors| args.refused(&lesson, &errors))?);
    // JSON is read by programs, so it keeps the raw names and numbers.
    if options.format != Some(Format::Json) {
        lesson.story_terms.attach_to(&run);
    }
    for note in program_notes(&run.compiled.scenario) {
        complain(&format!("{}: {note}", args.file));
    }
    let Some(event) = &options.why else { return Ok(printed(&run, options.format)) };
    let refused = |message| Report::refused(vec![format!("--why \"{event}\": {message}")]);
    Ok(Report::done(narrate::why_text(&run, anchor(&run, event).map_err(refused)?)))
}

fn printed(run: &Run, format: Option<Format>) -> Report {
    let Some(format) = format else { return Report::done(narrate::folded_log(run)) };
    let out = match format {
        Format::Json => return Report::streamed(&narrate::json(run)),
        Format::Mermaid => narrate::mermaid(run),
        Format::Svg => diagram::svg(run, &diagram::layout(run, diagram::FILE_WIDTH)),
        Format::StorySvg => {
            let layout =
                diagram::StoryLayout { width: 800, height: 450, tokens: true, told: Vec::new() };
            diagram::svg(run, &diagram::layout_story(run, &layout))
        }
        Format::TimingSvg => diagram::timing::svg(run),
        Format::Markdown => narrate::markdown(run),
        Format::Log => narrate::log(run),
    };
    let is_too_long = format == Format::Mermaid && !narrate::fits_mermaid(&out);
    let warning = is_too_long.then(|| narrate::TOO_LONG_FOR_MERMAID.into());
    Report { errors: warning.into_iter().collect(), ..Report::done(out) }
}
