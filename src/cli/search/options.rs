//! The options of `lockscope search`, and the command that replays a finding under them.

use lockscope_adversary::{Allowance, BUDGET, Brief, MOST_FAULTS};
use lockscope_core::run::LONGEST;
use lockscope_core::search::SearchGoal;
use lockscope_core::sim::Micros;
use lockscope_lesson::BASE;

use crate::lesson_args::LessonArgs;
use crate::output::Format;
use crate::shell::quoted;

/// Count the pauses or crashes that break a scenario, or look for the smallest attack.
#[derive(clap::Args)]
#[command(after_help = "\
By default, the command tries every pause and counts the harmful ones. `--faults crash` does the same
for every crash. Both counts take one fault, and the goal harm, corruption, overlap or stall.

With other faults, goals or limits, it looks for the smallest attack: first without a fault, then
with one, then with more. It leaves out the variant's own faults. For example:

  lockscope search fencing-tokens --goal any --faults all --max-faults 2

For the smallest attack by pauses or crashes alone, write pause:clients or crash:clients.
Attacks that a correct lock survives come first. Those that break every lease without fencing
stand apart.

The search uses all cores, and shows the time left on standard error. Ctrl+C gives the answer so far.

Exit code: 0 no run reaches the goal; 1 one does, and the command that replays it is printed;
2 bad usage or input; 3 none was found, but the search was partial or a run is undecided.")]
pub struct SearchOptions {
    /// any, which is harm to the data, an outage or missed work; harm, corruption,
    /// overlap, stall, missed, final or unfinished alone; or a condition such as
    /// "balance != 130 or wait_us_max > 30000000"
    #[arg(long, default_value = "harm", verbatim_doc_comment)]
    pub goal: String,
    /// all, or some of pause, crash, kill, drop, delay, cut, clock, restart, fail-over,
    /// power-off and late-start, with commas. `crash` restarts the client, and `kill`
    /// does not. KIND:WHO names the nodes: pause:servers, pause:tasks, delay:storage,
    /// kill:client-a+client-b
    #[arg(long, value_name = "LIST", default_value = "pause", value_parser = faults)]
    #[arg(verbatim_doc_comment)]
    faults: Faults,
    /// Faults in one run, up to 3.
    #[arg(long, value_name = "K", default_value_t = 1, value_parser = max_faults)]
    max_faults: usize,
    /// The longest pause, delay or cut. Without it, longer than the run and its TTL.
    #[arg(long, value_name = "T", value_parser = longest)]
    longest: Option<Micros>,
    /// The simulated events after which the answer is partial.
    #[arg(long, value_name = "EVENTS", default_value_t = BUDGET, value_parser = budget)]
    budget: u64,
    #[command(flatten)]
    pub lesson_args: LessonArgs,
    /// What to print.
    #[arg(long, default_value = "text")]
    pub format: Format,
}

#[derive(Clone)]
struct Faults {
    allowed: Vec<Allowance>,
    /// The count that a bare `pause` or `crash` asks for. `pause:clients` allows the same faults.
    count: Option<fn(SearchGoal) -> Method>,
}

/// The two counts serve the calls of released versions, whose JSON has a row for each check or crash.
pub enum Method {
    EveryPause(SearchGoal),
    EveryCrash(SearchGoal),
    /// The brief has no target yet.
    Adversary(Brief),
}

impl SearchOptions {
    pub(super) fn method(&self) -> Method {
        let plain = Brief::new(Vec::new(), self.faults.allowed.clone(), 1);
        let brief = Brief {
            most_faults: self.max_faults,
            longest_us: self.longest.map(|span| span.0),
            budget: self.budget,
            ..plain.clone()
        };
        let goal = SearchGoal::ALL.into_iter().find(|(word, _)| *word == self.goal);
        match (self.faults.count, goal) {
            (Some(count), Some((_, goal))) if brief == plain => count(goal),
            _ => Method::Adversary(brief),
        }
    }
}

fn faults(text: &str) -> Result<Faults, String> {
    let allowed = Allowance::parse_list(text)?;
    let only = |word| text.split(',').all(|item| item.trim() == word);
    match allowed[..] {
        [] => Err("expected a list such as `pause,drop`".into()),
        _ if only("pause") => Ok(Faults { allowed, count: Some(Method::EveryPause) }),
        _ if only("crash") => Ok(Faults { allowed, count: Some(Method::EveryCrash) }),
        _ => Ok(Faults { allowed, count: None }),
    }
}

fn max_faults(text: &str) -> Result<usize, String> {
    let most = text.parse().ok().filter(|most| (1..=MOST_FAULTS).contains(most));
    most.ok_or(format!("expected 1 to {MOST_FAULTS}"))
}

fn longest(text: &str) -> Result<Micros, &'static str> {
    let span = Micros::parse(text).filter(|span| (Micros(1)..=LONGEST).contains(span));
    span.ok_or("expected a duration up to 24h, such as 20s")
}

fn budget(text: &str) -> Result<u64, &'static str> {
    text.replace([',', '_'], "").parse().map_err(|_| "expected a number of events")
}

/// A search that has found nothing passes only if it has left nothing open.
pub(super) fn exit_code(has_found: bool, is_decided: bool) -> u8 {
    match (has_found, is_decided) {
        (true, _) => 1,
        (false, true) => 0,
        (false, false) => 3,
    }
}

/// The note on a run that leaves the search's goal open.
pub(super) fn undecided_note(options: &SearchOptions, edits: &[String]) -> String {
    format!(
        "\nThis is no pass, because the verdict of this run leaves the goal open:\n  {}\n",
        replay(options, edits)
    )
}

/// The command that shows a schedule's run.
pub fn replay(options: &SearchOptions, edits: &[String]) -> String {
    let mut command =
        format!("lockscope run {} --own-edits drop", quoted(&options.lesson_args.file));
    if options.lesson_args.variant != BASE {
        command += &format!(" --variant {}", quoted(&options.lesson_args.variant));
    }
    if let Some(seed) = options.lesson_args.seed {
        command += &format!(" --seed {seed}");
    }
    for edit in edits {
        command += &format!(" --edit {}", quoted(edit));
    }
    command
}
