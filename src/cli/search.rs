//! `lockscope search`: looks for faults that break a scenario.

mod adversary;
mod crash_points;
mod exhaustive;
mod options;
mod outage;

use options::Method;
pub use options::SearchOptions;

use super::output::Report;

/// Runs the command.
pub fn command(options: &SearchOptions) -> Result<Report, Report> {
    let lesson = options.lesson_args.lesson()?;
    let report = match options.method() {
        Method::EveryPause(goal) => exhaustive::search(&lesson, options, goal),
        Method::EveryCrash(goal) => crash_points::search(&lesson, options, goal),
        Method::Adversary(brief) => adversary::search(&lesson, options, &brief),
    };
    report.map_err(|errors| options.lesson_args.refused(&lesson, &errors))
}
