//! `lockscope attack`: lets the adversary attack a learner's solution of a problem.

mod json;
mod text;

use lockscope_editor::{Dialect, notes, remarks};
use lockscope_lesson::{FileKind, input};
use lockscope_problem::{Problem, RoleMistake, Verdict};

use super::output::Report;
use super::problem_file::problem;
use super::watched_search::watched_search;

/// Attack your own solution of a problem.
#[derive(clap::Args)]
#[command(after_help = "\
Prints the smallest attack, or the bounds of the pass.

Exit code: 0 a pass; 1 an attack, or a partial answer; 2 a mistake in a file, or bad usage.
`lockscope help problems` says more.")]
pub struct Options {
    /// A name or number from `lockscope list`, or a problem file.
    problem: String,
    /// A text file, or `-` for standard input. Give one for each role of the problem.
    #[arg(value_name = "PROGRAM")]
    programs: Vec<String>,
    /// log adds the events of the attack to the text.
    #[arg(long, default_value = "text")]
    format: Format,
    /// Print this part of the problem, and attack nothing.
    #[arg(long, value_name = "PART", conflicts_with = "programs")]
    show: Option<Part>,
}

#[derive(Clone, Copy, PartialEq, Eq, clap::ValueEnum)]
enum Format {
    Text,
    Json,
    Log,
}

#[derive(Clone, Copy, clap::ValueEnum)]
enum Part {
    Task,
    Hints,
}

/// Runs the command.
pub fn command(options: &Options) -> Result<Report, Report> {
    let (name, files, format) = (&options.problem, &options.programs, options.format);
    if files.iter().chain([name]).filter(|file| *file == "-").count() > 1 {
        return Err(Report::usage("Only one file can come from standard input."));
    }
    let problem = problem(name).map_err(Report::refused)?;
    match (options.show, format) {
        (None, _) => {}
        (Some(Part::Task), Format::Text) => return Ok(Report::done(text::task(&problem))),
        (Some(Part::Hints), Format::Text) => return Ok(Report::done(text::hints(&problem))),
        _ => return Err(Report::usage("`--show` prints only text. Leave out `--format`.")),
    }
    if files.len() != problem.roles.len() {
        let wanted = Vec::from_iter(
            problem.roles.iter().map(|role| format!("one PROGRAM for the {}", role.name)),
        );
        return Err(Report::refused(vec![
            format!("This problem takes {}.", wanted.join(", then ")),
            format!("`lockscope attack {name} --show task` prints the task."),
        ]));
    }
    let programs = files.iter().map(|file| program(file)).collect::<Result<Vec<_>, _>>()?;
    let brief = problem.brief(&programs).map_err(|mistakes| {
        let errors = complaints(&problem, files, &programs, &mistakes);
        let out =
            if format == Format::Json { json::refusal(&problem, &errors) } else { String::new() };
        Report { out, ..Report::refused(errors) }
    })?;
    let search = watched_search(&brief).map_err(|why| Report::refused(vec![why]))?;
    let report = lockscope_problem::Report::of(&problem, &programs, &search);
    let out = match format {
        Format::Json => json::report(&problem, &report, &search),
        Format::Log => text::events(&search) + &text::report(&problem, &programs, &report),
        Format::Text => text::report(&problem, &programs, &report),
    };
    // The text of a failure has them in its listing.
    let is_listed = format != Format::Json && matches!(report.verdict, Verdict::Failed(_));
    let remarks = files.iter().zip(&programs).filter(|_| !is_listed).flat_map(|(file, program)| {
        remarks(program)
            .into_iter()
            .map(move |note| format!("{file}:{}: {}", note.line + 1, note.message))
    });
    Ok(Report {
        out,
        errors: remarks.collect(),
        code: u8::from(!matches!(report.verdict, Verdict::Passed(_))),
    })
}

fn program(file: &str) -> Result<String, Report> {
    let text = input::bytes(file).and_then(|bytes| {
        let refusal = FileKind::of(file, &bytes).refusal(&[FileKind::Empty], "a program");
        refusal.map_or_else(|| input::text(&bytes).map_err(|e| e.message), Err)
    });
    let text = text.map_err(|why| Report::refused(vec![format!("{file}: {why}")]))?;
    // A program from a manual or a chat may still have its code fence. The lines keep their numbers.
    let lines = text.lines().map(|line| if line.starts_with("```") { "" } else { line });
    Ok(Vec::from_iter(lines).join("\n").replace('\t', "    "))
}

/// The editor's notes, as `file:line: …`.
fn complaints(
    problem: &Problem,
    files: &[String],
    programs: &[String],
    mistakes: &[RoleMistake],
) -> Vec<String> {
    let mut errors = Vec::new();
    for (role, (file, program)) in files.iter().zip(programs).enumerate() {
        let own = Vec::from_iter(
            mistakes.iter().filter(|one| one.role == role).map(|one| one.mistake.clone()),
        );
        let (words, compiles) = (problem.words(), |text: &str| problem.compiles(role, text));
        for note in notes(program, &own, Some(Dialect { words: &words, compiles: &compiles })) {
            let code =
                note.comparison.iter().flatten().map(|(name, code)| format!("\n\n{name}:\n{code}"));
            errors.push(format!(
                "{file}:{}: {}{}",
                note.line + 1,
                note.message,
                String::from_iter(code)
            ));
        }
    }
    errors
}
