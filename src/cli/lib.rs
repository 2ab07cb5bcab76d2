//! The command-line interface: offers the page's functions as terminal commands.
//!
//! Exit codes:
//! - 0: success
//! - 1: the checked claim is false, such as a failing lesson
//! - 2: bad usage, unreadable input or a bad edit
//!
//! Results go to standard output. Errors go to standard error, in plain words.

mod attack;
mod build;
mod built_in;
mod check;
mod claims;
mod grade;
mod help;
mod lesson_args;
mod lesson_file;
mod link;
mod list;
mod new;
mod output;
mod problem_file;
mod program_notes;
mod progress;
mod race;
#[cfg(feature = "conformance")]
mod replay;
mod run;
mod search;
mod serve;
mod shell;
mod site_source;
mod sweep;
mod watched_search;

use std::ffi::OsString;
use std::process::ExitCode;

use clap::error::{ContextKind, ErrorKind};
use clap::{CommandFactory, FromArgMatches, Parser};
use output::{Report, clean};

/// Lockscope shows why a distributed lock is not a mutex.
#[derive(Parser)]
#[command(name = "lockscope", bin_name = "lockscope", version, after_help = help::OVERVIEW)]
// clap's own `help` knows no pages of the manual.
#[command(disable_help_subcommand = true)]
enum Command {
    Serve(serve::Options),
    List(list::Options),
    New(new::Options),
    Build(build::Options),
    Run(run::Options),
    Search(search::SearchOptions),
    Attack(attack::Options),
    Grade(grade::Options),
    Sweep(sweep::Options),
    Race(race::Options),
    Check(check::Options),
    #[cfg(feature = "conformance")]
    Replay(replay::Options),
    Link(link::Options),
    /// Print a lesson as the JSON that the page fetches.
    Pack {
        /// A lesson's file or name, or `-` for standard input.
        file: String,
    },
    /// Print the grammar of lessons and edits as JSON.
    #[command(after_help = "It covers programs and assertions too, with every system, setting, \
        kind of event and figure.")]
    Schema,
    /// Print the script with which a shell completes commands and flags.
    #[command(after_help = "`lockscope help command-line` says where each shell expects it.")]
    Completions {
        /// The shell that will read the script.
        shell: clap_complete::Shell,
    },
    /// Print the licences of the software that this program contains.
    Notices,
    /// Print this text, a command's help, or a page of the manual.
    Help {
        /// A command or a page.
        name: Option<String>,
    },
}

/// Carries out the command line of this process. `bundle` is what the program carries.
pub fn main(bundle: &'static [u8]) -> ExitCode {
    built_in::BUNDLE.get_or_init(|| bundle);
    let arguments = Vec::from_iter(std::env::args_os().skip(1));
    let Some(arguments) = arguments.iter().map(|a| a.to_str()).collect::<Option<Vec<_>>>() else {
        return Report::usage("An argument is not valid UTF-8.").print();
    };
    let mut report = match parse(help::as_command(&arguments)) {
        Ok(command) => carry_out(command).unwrap_or_else(|refusal| refusal),
        Err(error) => unparsed(error, &arguments),
    };
    // Word processors turn two hyphens into a dash, which makes a flag look like a file.
    let dashed = arguments.iter().find_map(|a| Some((a, a.strip_prefix(['–', '—'])?)));
    if let Some((found, name)) = dashed.filter(|_| report.code == 2) {
        report.errors.push(format!("Found `{found}`, expected `--{name}` with two plain hyphens."));
    }
    report.print()
}

/// The commands, with the settings that all of them share.
fn grammar() -> clap::Command {
    Command::command().no_binary_name(true).mut_subcommands(|command| {
        // Whatever follows a flag is its value, as in `--out -site`.
        let command = command
            .mut_args(|arg| if arg.is_positional() { arg } else { arg.allow_hyphen_values(true) });
        command.help_template("{usage}\n\n{about-with-newline}\n{all-args}{after-help}")
    })
}

fn parse(arguments: Vec<impl Into<OsString> + Clone>) -> Result<Command, clap::Error> {
    Command::from_arg_matches(&grammar().try_get_matches_from(arguments)?)
}

fn carry_out(command: Command) -> Result<Report, Report> {
    match command {
        Command::Serve(options) => serve::command(&options),
        Command::List(options) => list::command(&options),
        Command::New(options) => new::command(&options),
        Command::Build(options) => build::command(&options),
        Command::Run(options) => run::command(&options),
        Command::Search(options) => search::command(&options),
        Command::Attack(options) => attack::command(&options),
        Command::Grade(options) => grade::command(&options),
        Command::Sweep(options) => sweep::command(&options),
        Command::Race(options) => race::command(&options),
        Command::Check(options) => Ok(check::command(&options)),
        #[cfg(feature = "conformance")]
        Command::Replay(options) => Ok(replay::command(&options)),
        Command::Link(options) => link::command(&options),
        Command::Pack { file } => {
            let lesson = lesson_file::published(&file).map_err(Report::refused)?;
            Ok(Report::done(lockscope_lesson::pack(&lesson) + "\n"))
        }
        Command::Schema => Ok(Report::done(lockscope_lesson::schema() + "\n")),
        Command::Notices => built_in::notices().map(Report::done).map_err(Report::usage),
        Command::Completions { shell } => {
            // clap_complete would panic at a closed pipe, so it writes to memory.
            let mut script = Vec::new();
            clap_complete::generate(shell, &mut grammar(), "lockscope", &mut script);
            Ok(Report::done(String::from_utf8_lossy(&script).into()))
        }
        Command::Help { name } => help::command(grammar(), name.as_deref()),
    }
}

/// What clap says in place of a command: the version, or what is wrong with the arguments.
fn unparsed(error: clap::Error, arguments: &[&str]) -> Report {
    if !error.use_stderr() {
        return Report::done(error.to_string());
    }
    // The message quotes arguments, and a line break in one must not start a line.
    let error = parse(arguments.iter().map(|a| clean(a)).collect()).err().unwrap_or(error);
    let mut lines = Vec::from_iter(error.to_string().lines().map(String::from));
    let found = error.get(ContextKind::InvalidArg).map(ToString::to_string).unwrap_or_default();
    // A shell splits a value at its spaces, and cuts a link off at its `&`.
    let lacks_quotes = match error.kind() {
        ErrorKind::UnknownArgument => !found.starts_with(['-', '–', '—']),
        ErrorKind::MissingRequiredArgument => arguments.iter().any(|a| a.contains("://")),
        _ => false,
    };
    lines.extend(lacks_quotes.then(|| "Put quotes around a link, or a value with spaces.".into()));
    Report::refused(lines)
}
