//! `lockscope link`: prints the URL that opens a run in the page.

use clap::builder::{PossibleValuesParser, TypedValueParser};
use lockscope_core::run::{Link, Run, node_ids};
use lockscope_core::systems::Registry;
use lockscope_lesson::{BASE, Lesson, Level, anchor};

use super::lesson_args::LessonArgs;
use super::lesson_file::published;
use super::output::Report;

/// Print the address that shows a run.
#[derive(clap::Args)]
#[command(after_help = "\
Prints the URL fragment, from `#` on, that opens a run of a lesson. The site must have the lesson.
`lockscope build` makes such a site.")]
pub struct Options {
    #[command(flatten)]
    lesson_args: LessonArgs,
    /// A task of the lesson.
    #[arg(long, value_parser = level())]
    level: Option<Level>,
    /// The event to open at: a name such as "grant client-b#1", or its number in
    /// `lockscope run --format json`
    #[arg(long, value_name = "EVENT", verbatim_doc_comment)]
    at: Option<String>,
    /// The address of the page, printed before the fragment.
    #[arg(long, value_name = "URL", value_parser = page_address)]
    base: Option<String>,
}

fn level() -> impl TypedValueParser<Value = Level> {
    PossibleValuesParser::new(Level::ALL.map(Level::word))
        .try_map(|word| Level::ALL.into_iter().find(|l| l.word() == word).ok_or("no such level"))
}

/// Rejects schemes that a browser might execute, and characters that split a URL.
fn page_address(base: &str) -> Result<String, &'static str> {
    let odd = |c: char| c.is_whitespace() || c.is_control();
    let scheme = base.split_once(':').map(|s| s.0).filter(|s| !s.contains(['/', '?', '#']));
    let known = |s: &str| ["http", "https", "file"].iter().any(|k| s.eq_ignore_ascii_case(k));
    let is_page = !base.contains(odd) && scheme.is_none_or(known);
    let wanted = "expected the address of the page, such as `https://example.org/`";
    is_page.then(|| base.into()).ok_or(wanted)
}

/// Runs the command.
pub fn command(options: &Options) -> Result<Report, Report> {
    let args = &options.lesson_args;
    // Load the file with its own seed, because a link omits that seed.
    let mut lesson = published(&args.file).map_err(Report::refused)?;
    let own_seed = lesson.scenario.seed;
    lesson.scenario.seed = args.seed.unwrap_or(own_seed);
    let compiled = lesson.compile(&args.variant, &args.edits);
    let run = Run::of(compiled.map_err(|errors| args.refused(&lesson, &errors))?);
    if let Some(level) = options.level.filter(|level| lesson.task(*level).is_none()) {
        return Err(Report::usage(format!("{} has no task `{}`.", args.file, level.word())));
    }
    let event = event(&run, options.at.as_deref());
    let event = event.map_err(|why| Report::usage(format!("--at: {why}")))?;
    // A link that names no run would open the race.
    let first = args.variant == BASE && options.level.is_none() && lesson.race.is_none();
    let own_edits = lesson.variant(&args.variant).into_iter().flat_map(|variant| &variant.edits);
    let edits = own_edits.map(|edit| edit.text.clone()).chain(args.edits.clone());
    let link = Link {
        variant: (!first).then(|| args.variant.clone()),
        level: options.level.map(|l| l.word().into()),
        seed: args.seed.filter(|seed| *seed != own_seed),
        event,
        edits: (!args.edits.is_empty()).then(|| edits.collect()),
        ..Link::default()
    };
    let base = options.base.as_deref().and_then(|base| base.split('#').next()).unwrap_or_default();
    Ok(Report::done(format!("{base}{}\n", fragment(&lesson, &run, link))))
}

/// Resolves an event number or an event name to an event number.
fn event(run: &Run, at: Option<&str>) -> Result<Option<u32>, String> {
    let Some(at) = at else { return Ok(None) };
    let all = run.record.events.len() as u32;
    match at.parse::<u32>() {
        Ok(number) if number < all => Ok(Some(number)),
        Ok(number) => Err(format!(
            "there is no event {number}; the run has events 0 to {}",
            all.saturating_sub(1)
        )),
        Err(_) => anchor(run, at).map(|event| Some(event.0)),
    }
}

/// The fragment that opens a run with any edits. `None` for a bare scenario, which has no page.
pub(crate) fn link_to(lesson: &Lesson, args: &LessonArgs, run: &Run) -> Option<String> {
    let link = Link {
        variant: Some(args.variant.clone()),
        seed: args.seed,
        edits: Some(run.compiled.edits.iter().map(ToString::to_string).collect()),
        ..Link::default()
    };
    (!lesson.beats.is_empty()).then(|| fragment(lesson, run, link))
}

fn fragment(lesson: &Lesson, run: &Run, link: Link) -> String {
    let nodes = node_ids(&run.compiled.scenario, &Registry::standard());
    Link { lesson: lesson.id.clone(), ..link }.of_edition(lesson.edition).write(&nodes, run.hash())
}
