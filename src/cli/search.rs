//! `lockscope search`: looks for faults that break a scenario.

mod adversary;
mod crash_points;
mod exhaustive;
mod options;
mod outage;

use options::{Method, parse};

use super::output::Report;

/// The text for `--help`.
pub const HELP: &str = "\
lockscope search FILE [OPTION]...

Looks for the smallest attack on a variant of a lesson: first without a fault, then with one, then
with more. It leaves out the variant's own faults. For example:

  lockscope search fencing-tokens --goal any --faults all --max-faults 2

Attacks that a correct lock survives come first. Those that break every lease without fencing
stand apart.

  --goal GOAL       any, which is harm to the data, an outage or missed work; harm, corruption,
                    overlap, stall, missed, final or unfinished alone; or a condition such as
                    \"balance != 130 or wait_us_max > 30000000\". [harm]
  --faults LIST     all, or some of pause, crash, kill, drop, delay, cut, clock, restart, fail-over,
                    power-off and late-start, with commas. `crash` restarts the client, and `kill`
                    does not. KIND:WHO names the nodes: pause:servers, pause:tasks, delay:storage,
                    kill:client-a+client-b. [pause]
  --max-faults K    Faults in one run, up to 3. [1]
  --longest T       The longest pause, delay or cut. [longer than the run and its TTL]
  --budget EVENTS   The simulated events after which the answer is partial. [2000000000]
  --variant NAME    The variant. [base]
  --edit \"EDIT\"     One more edit in every run; may be repeated.
  --seed N          The random seed.
  --format FORMAT   text or json. [text]

The search uses all cores, and shows the time left on standard error. Ctrl+C gives the answer so far.

With only `pause` or only `crash`, one fault and the goal harm, corruption, overlap or stall, the
command counts every pause or every crash instead. So does a call without options. For the smallest
attack, write pause:clients or crash:clients.

Exit code: 0 no run reaches the goal; 1 one does, and the command that replays it is printed;
2 bad usage or input.
";

/// Runs the command.
pub fn command(arguments: &[&str]) -> Report {
    let options = match parse(arguments) {
        Ok(options) => options,
        Err(message) => return Report::usage(message),
    };
    let lesson = match options.lesson_args.lesson() {
        Ok(lesson) => lesson,
        Err(report) => return report,
    };
    let report = match &options.method {
        Method::EveryPause(goal) => exhaustive::search(&lesson, &options, *goal),
        Method::EveryCrash(goal) => crash_points::search(&lesson, &options, *goal),
        Method::Adversary(brief) => adversary::search(&lesson, &options, brief),
    };
    report.unwrap_or_else(|errors| options.lesson_args.refused(&lesson, &errors))
}
