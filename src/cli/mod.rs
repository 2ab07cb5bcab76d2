//! The command-line interface: offers the page's functions as terminal commands.
//!
//! Exit codes:
//! - 0: success
//! - 1: the checked claim is false, such as a failing lesson
//! - 2: bad usage, unreadable input or a bad edit
//!
//! Results go to standard output. Errors go to standard error, in plain words.

mod args;
mod check;
mod lesson_args;
mod lesson_file;
mod link;
mod output;
mod pack;
mod race;
mod replay;
mod run;
mod schema;
mod search;

use std::ffi::OsString;
use std::process::ExitCode;

use output::Report;

/// A command of the program. Its own file holds its options and its help text.
struct Subcommand {
    name: &'static str,
    help: &'static str,
    run: fn(&[&str]) -> Report,
}

const COMMANDS: &[Subcommand] = &[
    Subcommand { name: "run", help: run::HELP, run: run::command },
    Subcommand { name: "search", help: search::HELP, run: search::command },
    Subcommand { name: "race", help: race::HELP, run: race::command },
    Subcommand { name: "check", help: check::HELP, run: check::command },
    Subcommand { name: "replay", help: replay::HELP, run: replay::command },
    Subcommand { name: "link", help: link::HELP, run: link::command },
    Subcommand { name: "pack", help: pack::HELP, run: pack::command },
    Subcommand { name: "schema", help: schema::HELP, run: schema::command },
];

const HELP: &str = "\
Lockscope shows why a distributed lock is not a mutex.

lockscope run FILE      Run a lesson and print what happens.
lockscope search FILE   Try every pause at every instruction, and say which do harm.
lockscope race FILE     Apply the same faults to several designs, and print a scoreboard.
lockscope check PATH... Check lessons and run every assertion in them.
lockscope replay FILE.. Compare the simulated servers with transcripts of real servers.
lockscope link FILE     Print the address that shows a run.
lockscope pack FILE     Print a lesson as the page fetches it.
lockscope schema        Print the grammar of lessons and edits as JSON.
lockscope help          Print this text.

`lockscope run --help` says more about one command.
FILE may be `-` for standard input. Files and edits are described in lessons/README.md.

Exit code: 0 success; 1 a check or replay failed, or a search reached its goal;
           2 bad usage, unreadable input or a bad edit.
";

/// Planned commands. They get their own error, so that users do not look for a typo.
const PLANNED: [&str; 1] = ["sweep"];

/// Carries out the command line of this process.
pub fn main() -> ExitCode {
    let arguments: Vec<OsString> = std::env::args_os().skip(1).collect();
    dispatch(&arguments).print()
}

fn dispatch(arguments: &[OsString]) -> Report {
    let texts: Option<Vec<&str>> = arguments.iter().map(|a| a.to_str()).collect();
    let Some(texts) = texts else {
        return Report::usage("An argument is not valid UTF-8.");
    };
    let Some((first, rest)) = texts.split_first() else {
        return Report::refused(vec![HELP.trim_end().into()]);
    };
    let wants_help = rest.iter().any(|a| *a == "--help" || *a == "-h");
    match *first {
        "help" | "--help" | "-h" => match rest.first() {
            Some(name) => help_of(name),
            None => Report::done(HELP.into()),
        },
        "--version" | "-V" => Report::done(format!("lockscope {}\n", env!("CARGO_PKG_VERSION"))),
        name if wants_help => help_of(name),
        name => find(name).map_or_else(|| unknown(name), |command| (command.run)(rest)),
    }
}

fn help_of(name: &str) -> Report {
    match name {
        "help" | "--help" | "-h" => Report::done(HELP.into()),
        _ => find(name).map_or_else(|| unknown(name), |command| Report::done(command.help.into())),
    }
}

fn find(name: &str) -> Option<&'static Subcommand> {
    COMMANDS.iter().find(|command| command.name == name)
}

fn unknown(name: &str) -> Report {
    if PLANNED.contains(&name) {
        return Report::usage(format!("`lockscope {name}` is not implemented."));
    }
    let names = COMMANDS.iter().map(|command| command.name).chain(["help"]);
    let known = crate::sim::instead(name, "commands", names);
    Report::usage(format!("There is no command `{name}`{known}"))
}
