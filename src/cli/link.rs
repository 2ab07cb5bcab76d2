//! `lockscope link`: prints the URL that opens a run in the page.

use lockscope_core::run::{Link, Run, node_ids};
use lockscope_core::sim::list;
use lockscope_core::systems::Registry;
use lockscope_lesson::{BASE, Lesson, Level, anchor};

use super::args::Args;
use super::lesson_args::LessonArgs;
use super::lesson_file::published;
use super::output::Report;

/// The text for `--help`.
pub const HELP: &str = "\
lockscope link FILE [OPTION]...

Prints the URL fragment, from `#` on, that opens a run of a lesson. The site must have the lesson.
`lockscope build` makes such a site.

  --variant NAME    The variant to run. [base]
  --edit \"EDIT\"     One more edit, after the variant's own; may be repeated.
  --seed N          The random seed.
  --level LEVEL     A task of the lesson: help or challenge.
  --at EVENT        The event to open at, by name: --at \"grant client-b#1\",
                    or by its number in `lockscope run --format json`.
  --base URL        The address of the page, printed before the fragment.
";

const OPTIONS: [&str; 6] = ["--variant", "--edit", "--seed", "--level", "--at", "--base"];

/// Runs the command.
pub fn command(arguments: &[&str]) -> Report {
    match parse(arguments) {
        Ok(options) => carry_out(&options),
        Err(message) => Report::usage(message),
    }
}

/// The parsed arguments.
struct LinkOptions<'a> {
    lesson_args: LessonArgs<'a>,
    level: Option<Level>,
    at: Option<&'a str>,
    base: &'a str,
}

fn parse<'a>(arguments: &[&'a str]) -> Result<LinkOptions<'a>, String> {
    let args = Args::parse(arguments, &OPTIONS)?;
    let lesson_args = LessonArgs::of(&args, "link")?;
    let level = args.one("--level")?.map(|text| {
        let level = Level::ALL.into_iter().find(|l| l.word() == text);
        let known = list(Level::ALL.map(Level::word));
        level.ok_or(format!("There is no level `{text}`; the levels are {known}."))
    });
    let base = args.one("--base")?.unwrap_or_default();
    if !leads_to_a_page(base) {
        return Err(format!(
            "Found `{base}` for --base, expected the address of the page, such as \
             `https://example.org/`."
        ));
    }
    Ok(LinkOptions { lesson_args, level: level.transpose()?, at: args.one("--at")?, base })
}

/// Whether `base` can be a page's URL. Rejects schemes that a browser might execute, and characters
/// that split a URL.
fn leads_to_a_page(base: &str) -> bool {
    let odd = |c: char| c.is_whitespace() || c.is_control();
    let scheme = base.split_once(':').map(|s| s.0).filter(|s| !s.contains(['/', '?', '#']));
    let known = |s: &str| ["http", "https", "file"].iter().any(|k| s.eq_ignore_ascii_case(k));
    !base.contains(odd) && scheme.is_none_or(known)
}

fn carry_out(options: &LinkOptions<'_>) -> Report {
    let lesson_args = &options.lesson_args;
    // Load the file with its own seed, because a link omits that seed.
    let mut lesson = match published(lesson_args.file) {
        Ok(lesson) => lesson,
        Err(errors) => return Report::refused(errors),
    };
    let own_seed = lesson.scenario.seed;
    lesson.scenario.seed = lesson_args.seed.unwrap_or(own_seed);
    let run = match lesson.compile(lesson_args.variant, &lesson_args.edits) {
        Ok(compiled) => Run::of(compiled),
        Err(errors) => return lesson_args.refused(&lesson, &errors),
    };
    if let Some(level) = options.level.filter(|level| lesson.task(*level).is_none()) {
        return Report::usage(format!("{} has no task `{}`.", lesson_args.file, level.word()));
    }
    match event(&run, options.at) {
        Ok(event) => Report::done(link(options, &lesson, own_seed, &run, event) + "\n"),
        Err(why) => Report::usage(format!("--at: {why}")),
    }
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

fn link(
    options: &LinkOptions<'_>,
    lesson: &Lesson,
    own_seed: u64,
    run: &Run,
    event: Option<u32>,
) -> String {
    let lesson_args = &options.lesson_args;
    let Some(variant) = lesson.variant(lesson_args.variant) else { return String::new() };
    // A link that names no run would open the race.
    let first = lesson_args.variant == BASE && options.level.is_none() && lesson.race.is_none();
    let mut edits: Vec<String> = variant.edits.iter().map(|e| e.text.clone()).collect();
    edits.extend_from_slice(&lesson_args.edits);
    let seed = lesson.scenario.seed;
    let link = Link {
        variant: (!first).then(|| lesson_args.variant.into()),
        level: options.level.map(|l| l.word().into()),
        seed: (seed != own_seed).then_some(seed),
        event,
        edits: (!lesson_args.edits.is_empty()).then_some(edits),
        ..Link::default()
    };
    let base = options.base.split('#').next().unwrap_or_default();
    format!("{base}{}", fragment(lesson, run, link))
}

/// The fragment that opens a run with any edits. `None` for a bare scenario, which has no page.
pub(crate) fn link_to(lesson: &Lesson, args: &LessonArgs<'_>, run: &Run) -> Option<String> {
    let link = Link {
        variant: Some(args.variant.into()),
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
