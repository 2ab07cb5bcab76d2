//! The options of `lockscope search`, and the command that replays a finding under them.

use lockscope_core::search::SearchGoal;
use lockscope_core::sim::list;
use lockscope_lesson::BASE;

use crate::args::Args;
use crate::lesson_args::LessonArgs;
use crate::shell::quoted;

const OPTIONS: [&str; 7] =
    ["--variant", "--edit", "--seed", "--goal", "--faults", "--max-faults", "--format"];
const FORMATS: [&str; 2] = ["text", "json"];
/// Faults that the search does not support yet.
const UNBUILT: [&str; 5] = ["cut", "delay", "drop", "duplicate", "clock"];

/// The parsed arguments.
pub struct SearchOptions<'a> {
    pub lesson_args: LessonArgs<'a>,
    pub goal_word: &'a str,
    pub goal: SearchGoal,
    pub crashes: bool,
    pub json: bool,
}

pub fn parse<'a>(arguments: &[&'a str]) -> Result<SearchOptions<'a>, String> {
    let args = Args::parse(arguments, &OPTIONS)?;
    let lesson_args = LessonArgs::of(&args, "search")?;
    let format = args.one("--format")?.unwrap_or("text");
    if !FORMATS.contains(&format) {
        return Err(format!("There is no format `{format}`; the formats are {}.", list(FORMATS)));
    }
    let (mut pauses, mut crashes) = (false, false);
    for fault in args.one("--faults")?.unwrap_or("pause").split(',') {
        match fault.trim() {
            "pause" => pauses = true,
            "crash" | "kill" => crashes = true,
            known if UNBUILT.contains(&known) => {
                return Err(format!(
                    "`--faults {known}` is not implemented; use `pause` or `crash`."
                ));
            }
            other => {
                return Err(format!(
                    "There is no fault `{other}` to search; use `pause` or `crash`."
                ));
            }
        }
    }
    if pauses && crashes {
        return Err("Searching pauses and crashes together is not implemented.".into());
    }
    match args.one("--max-faults")?.unwrap_or("1") {
        "1" => {}
        text if text.parse::<u64>().is_ok_and(|k| k > 1) => {
            return Err("Searching more than one fault at a time is not implemented.".into());
        }
        text => return Err(format!("Found `{text}` for --max-faults, expected 1.")),
    }
    let goal_word = args.one("--goal")?.unwrap_or("harm");
    let known = || list(SearchGoal::ALL.iter().map(|(word, _)| *word));
    let found = SearchGoal::ALL.into_iter().find(|(word, _)| *word == goal_word);
    let (goal_word, goal) = found
        .ok_or_else(|| format!("There is no goal `{goal_word}`; the goals are {}.", known()))?;
    Ok(SearchOptions { lesson_args, goal_word, goal, crashes, json: format == "json" })
}

/// The command that shows a schedule's run.
pub fn replay(options: &SearchOptions<'_>, edits: &[String]) -> String {
    let mut command =
        format!("lockscope run {} --own-edits drop", quoted(options.lesson_args.file));
    if options.lesson_args.variant != BASE {
        command += &format!(" --variant {}", quoted(options.lesson_args.variant));
    }
    if let Some(seed) = options.lesson_args.seed {
        command += &format!(" --seed {seed}");
    }
    for edit in edits {
        command += &format!(" --edit {}", quoted(edit));
    }
    command
}
